//! Limits on duration, frequency and concurrency.

use std::time::Duration;

use crate::blast;
use crate::calendar::format_duration;
use crate::fault::{Action, Lifetime};
use crate::inventory::{Active, Past};
use crate::policy::context::{LimitContext, Reached, Seen, begins_later};
use crate::policy::spec::values::{ActionName, Span};
use crate::policy::{Policy, Reason, Violation};

pub(super) fn max_concurrent(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(limit) = context.policy.limits.max_concurrent else {
        return Vec::new();
    };
    let crowded = context.reached.iter().filter_map(|reached| {
        let others: Vec<String> = context
            .others(reached.impact.group)
            .map(|other| other.experiment.object.to_string())
            .collect();
        let live = u32::try_from(others.len())
            .unwrap_or(u32::MAX)
            .saturating_add(1);
        (live > limit).then(|| Violation {
            measured: live.to_string(),
            permitted: limit.to_string(),
            message: format!(
                "{live} concurrent experiments on {} exceed the limit of {limit}; {} may already be running",
                reached.group,
                others.join(", ")
            ),
            remedy: "retry after the other experiments have ended".to_owned(),
            group: Some(reached.impact.group),
            ..context.violation(Reason::ConcurrencyExceeded, "maxConcurrent")
        })
    });
    crowded.collect()
}

/// Tolerance on `minInterval` after an experiment that has ended: Kubernetes timestamps have a
/// resolution of one second, and controllers do not create objects exactly on time.
const SLACK: Duration = Duration::from_secs(5);

pub(super) fn min_interval(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(Span(limit)) = context.policy.limits.min_interval else {
        return Vec::new();
    };
    let schedule = context.case.experiment.schedule.as_ref();
    let own = schedule.filter(|schedule| schedule.shortest_gap < limit);
    let own = own.map(|schedule| Violation {
        message: format!(
            "the interval of {} between runs is below the minimum of {}",
            format_duration(schedule.shortest_gap),
            format_duration(limit)
        ),
        field: schedule.field.clone(),
        remedy: format!(
            "increase the interval to {} or more",
            format_duration(limit)
        ),
        ..interval(context, &format_duration(schedule.shortest_gap), limit)
    });
    let mut all: Vec<Violation> = own.into_iter().collect();
    for reached in &context.reached {
        all.extend(follows(context, *reached, limit));
        all.extend(comes_after(context, *reached, limit));
    }
    all
}

fn interval(context: &LimitContext<'_>, measured: &str, limit: Duration) -> Violation {
    Violation {
        measured: measured.to_owned(),
        permitted: format_duration(limit),
        ..context.violation(Reason::IntervalTooShort, "minInterval")
    }
}

/// Returns a violation for each live experiment on the group that started too recently.
fn follows(context: &LimitContext<'_>, reached: Reached<'_>, limit: Duration) -> Vec<Violation> {
    let others = context.others(reached.impact.group);
    let recent = others.filter_map(|other| {
        let since = other
            .started
            .map(|start| context.case.now.duration_since(start));
        // A start time in the future counts as now.
        let since = since.map(|since| Duration::try_from(since).unwrap_or_default());
        if since.is_some_and(|since| since >= limit) {
            return None;
        }
        Some(too_soon(context, (reached, other), since, limit))
    });
    recent.collect()
}

/// Returns a violation if the last finished experiment on the group hit it too recently. Schedules
/// are skipped, because each run is judged when it is created. Undeclared requests such as pod
/// deletions are skipped too, because they may be repairing the damage.
fn comes_after(
    context: &LimitContext<'_>,
    reached: Reached<'_>,
    limit: Duration,
) -> Option<Violation> {
    let (case, inventory) = (context.case, context.inventory());
    let strikes_now = !begins_later(case.experiment) && !case.experiment.dormant;
    if !strikes_now || !case.experiment.declared {
        return None;
    }
    let since = |past: &Past| {
        let since = case.now.duration_since(past.struck);
        Duration::try_from(since).unwrap_or_default()
    };
    let is_recent = |past: &&Past| since(past).saturating_add(SLACK) < limit;
    let recent = inventory.past().iter().take_while(is_recent);
    let mut here = recent.filter(|it| blast::reaches(it, reached.impact.group, inventory));
    // An experiment whose reservation lasts until its pods have recovered still counts as live.
    let last =
        here.find(|it| !is_kin(context, it) && !inventory.is_live(&it.was.experiment.object))?;
    let since = Some(since(last));
    Some(too_soon(context, (reached, &last.was), since, limit))
}

/// Returns true if a finished experiment is this same one being continued, or has the same parent
/// schedule or workflow, whose intervals were judged with the parent. An object that does not exist
/// yet has no children, even if other objects name it as their parent.
fn is_kin(context: &LimitContext<'_>, past: &Past) -> bool {
    let own = &context.case.experiment.object;
    let inventory = context.inventory();
    let outermost = |maker| inventory.outermost(maker);
    let maker = context.maker().map(outermost);
    let other = past.maker.as_ref().map(outermost);
    let made_alike = maker.is_some() && other == maker;
    let made_by_own = other == Some(own) && inventory.has_seen(own);
    // A restarted Litmus ChaosEngine runs all of its experiments again.
    let anew = own.kind == "ChaosEngine" && context.case.request.old_object.is_some();
    past.was.experiment.object == *own && !anew || made_by_own || made_alike
}

fn too_soon(
    context: &LimitContext<'_>,
    (reached, other): (Reached<'_>, &Active),
    since: Option<Duration>,
    limit: Duration,
) -> Violation {
    let measured = since.map_or_else(|| "an unknown time".to_owned(), format_duration);
    let left = since.map(|since| format_duration(limit.saturating_sub(since)));
    let remedy = left.map(|left| format!("retry in {left}"));
    Violation {
        message: format!(
            "{} started on {} {measured} ago, but the minimum interval is {}",
            other.experiment.object,
            reached.group,
            format_duration(limit)
        ),
        remedy: remedy.unwrap_or_default(),
        group: Some(reached.impact.group),
        ..interval(context, &measured, limit)
    }
}

/// Returns true if a policy limits the duration of any action.
pub(super) fn bounds_durations(policy: &Policy) -> bool {
    policy.limits.max_duration.is_some() || !policy.limits.max_durations.is_empty()
}

pub(super) fn max_duration(context: &LimitContext<'_>) -> Vec<Violation> {
    let over = context.faults.iter().filter_map(|seen| {
        let (limit, bound) = bound(context, seen.fault.action)?;
        too_long(context, *seen, (limit, bound))
    });
    over.collect()
}

/// The limit that a maximum duration comes from.
#[derive(Clone, Copy)]
enum Bound {
    General,
    Own,
}

/// Returns the smaller of the duration limits for an action, and its source.
fn bound(context: &LimitContext<'_>, action: Action) -> Option<(Bound, Duration)> {
    let limits = &context.policy.limits;
    let general = limits.max_duration.map(|span| (Bound::General, span.0));
    let own = limits.max_durations.get(&ActionName(action));
    let own = own.map(|span| (Bound::Own, span.0));
    match (general, own) {
        (Some(general), Some(own)) if general.1 < own.1 => Some(general),
        (general, own) => own.or(general),
    }
}

fn too_long(
    context: &LimitContext<'_>,
    seen: Seen<'_>,
    (limit, bound): (Bound, Duration),
) -> Option<Violation> {
    let action = seen.fault.action.name();
    let (reason, measured) = match seen.fault.lifetime {
        Lifetime::Instant | Lifetime::Never => return None,
        Lifetime::For(lasts) if lasts <= bound => return None,
        Lifetime::For(lasts) => (Reason::DurationExceeded, Some(format_duration(lasts))),
        Lifetime::Forever => (Reason::DurationMissing, None),
    };
    let permitted = format_duration(bound);
    let message = match &measured {
        Some(lasts) => format!("{action} lasts {lasts}, which exceeds the limit of {permitted}"),
        None => format!("{action} never ends, but the maximum duration is {permitted}"),
    };
    let limit = match limit {
        Bound::General => "maxDuration".to_owned(),
        Bound::Own => format!("maxDurations.{action}"),
    };
    Some(Violation {
        measured: measured.unwrap_or_else(|| "no end".to_owned()),
        message,
        remedy: format!("set the duration to {permitted} or less"),
        permitted,
        field: match seen.fault.duration_field.as_str() {
            "" => seen.fault.field.clone(),
            field => field.to_owned(),
        },
        ..context.violation(reason, &limit)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::inventory::live;
    use crate::policy::fixture::{Fixture, every_ten_minutes, object};

    #[test]
    fn the_smaller_bound_on_the_duration_counts() {
        let mut fixture = Fixture::new(3, 1);
        let limits = json!({"maxDuration": "10m", "maxDurations": {"PodFailure": "5m"}});
        fixture.keeps(&limits);
        fixture.fault().lifetime = Lifetime::For(Duration::from_secs(301));
        let found = fixture.only(&limits);
        assert_eq!(
            found.message,
            "PodFailure lasts 5m1s, which exceeds the limit of 5m"
        );
        assert_eq!(found.limit, "maxDurations.PodFailure");
        assert_eq!(
            (found.field.as_str(), found.remedy.as_str()),
            ("spec.duration", "set the duration to 5m or less")
        );
        fixture.keeps(&json!({"maxDurations": {"NetworkPartition": "1m"}}));
        let found =
            fixture.only(&json!({"maxDuration": "1m", "maxDurations": {"PodFailure": "5m"}}));
        assert_eq!(found.limit, "maxDuration");
        // If both limits are equal, the one for the action is reported.
        let found =
            fixture.only(&json!({"maxDuration": "5m", "maxDurations": {"PodFailure": "5m"}}));
        assert_eq!(found.limit, "maxDurations.PodFailure");
    }

    #[test]
    fn what_nothing_ends_is_over_every_bound_and_an_instant_is_under_all() {
        let mut fixture = Fixture::new(3, 1);
        fixture.fault().lifetime = Lifetime::Forever;
        let found = fixture.only(&json!({"maxDuration": "24h"}));
        assert_eq!(found.reason, Reason::DurationMissing);
        for lifetime in [Lifetime::Instant, Lifetime::Never] {
            fixture.fault().lifetime = lifetime;
            fixture.keeps(&json!({"maxDuration": "1s"}));
        }
    }

    #[test]
    fn experiments_on_one_group_are_counted_with_the_new_one() {
        let fixture = Fixture::new(3, 1).live(None);
        fixture.keeps(&json!({"maxConcurrent": 2}));
        let found = fixture.only(&json!({"maxConcurrent": 1}));
        assert_eq!(found.reason, Reason::ConcurrencyExceeded);
        assert!(
            found.message.contains("PodChaos chaos-testing/other"),
            "{}",
            found.message
        );
        Fixture::new(3, 1).keeps(&json!({"maxConcurrent": 1}));
    }

    #[test]
    fn an_experiment_may_not_follow_another_too_soon() {
        let limits = json!({"minInterval": "10m"});
        let at = |text: &str| Some(text.parse().unwrap());
        Fixture::new(3, 1)
            .live(at("2026-11-21T09:50:00Z"))
            .keeps(&limits);
        let found = Fixture::new(3, 1)
            .live(at("2026-11-21T09:51:00Z"))
            .only(&limits);
        assert_eq!(found.remedy, "retry in 1m");
        Fixture::new(3, 1)
            .live(at("2026-11-21T10:01:00Z"))
            .only(&limits);
        assert_eq!(
            Fixture::new(3, 1).live(None).only(&limits).measured,
            "an unknown time"
        );
    }

    #[test]
    fn an_experiment_that_is_changed_does_not_follow_itself() {
        let event = json!({"operation": "Apply", "type": "Succeeded",
            "timestamp": "2026-11-21T09:55:00Z"});
        let record = json!({"id": "shop/ledger-0", "phase": "Injected", "events": [event]});
        let over = object(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "kill-half", "namespace": "chaos-testing"},
            "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["shop"]}},
            "status": {"experiment": {"containerRecords": [record], "desiredPhase": "Run"}},
        }));
        let mut fixture = Fixture::new(3, 1);
        let live = live(std::slice::from_ref(&over), &fixture.inventory);
        fixture.inventory = fixture.inventory.with_live(live);
        fixture.request.old_object = Some(over);
        let limits = json!({"minInterval": "10m"});
        fixture.keeps(&limits);
        fixture.experiment.object.name = "another".to_owned();
        assert_eq!(fixture.only(&limits).measured, "5m");
    }

    #[test]
    fn runs_of_a_schedule_keep_their_distance() {
        let mut fixture = Fixture::new(3, 1);
        fixture.experiment.schedule = Some(every_ten_minutes());
        fixture.keeps(&json!({"minInterval": "10m"}));
        assert_eq!(
            fixture.only(&json!({"minInterval": "11m"})).field,
            "spec.schedule"
        );
    }
}
