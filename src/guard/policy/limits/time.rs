//! Limits on duration, frequency and concurrency.

use std::time::Duration;

use crate::api::common::values::{ActionName, DurationString};
use crate::base::calendar::format_duration;
use crate::chaos::{Action, Lifetime};
use crate::guard::blast;
use crate::guard::policy::context::{ApplicableFault, LimitContext, ReachedGroup, starts_later};
use crate::guard::policy::{Policy, Reason, Violation};
use crate::model::inventory::{ActiveExperiment, PastExperiment};

pub(super) fn max_concurrent(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(limit) = context.policy.limits.max_concurrent else {
        return Vec::new();
    };
    let violations = context.reached.iter().filter_map(|reached| {
        let all: Vec<_> = context.others(reached.impact.group).collect();
        let others: Vec<String> = all
            .iter()
            .filter(|other| !is_counted_elsewhere(other, &all))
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
            remedy: "retry after the other experiments have ended".into(),
            group: Some(reached.impact.group),
            ..context.violation(Reason::ConcurrencyExceeded, "maxConcurrent")
        })
    });
    violations.collect()
}

/// Whether others among `all` stand for an experiment. A Chaos Mesh Workflow counts as its live
/// steps, and its WorkflowNodes as the Workflow.
fn is_counted_elsewhere(active: &ActiveExperiment, all: &[&ActiveExperiment]) -> bool {
    let own = &active.experiment.object;
    let is_step = |other: &ActiveExperiment| !other.experiment.object.kind.starts_with("Workflow");
    let mut others = all.iter().filter(|other| {
        let other = &other.experiment.object;
        (&other.group, &other.namespace) == (&own.group, &own.namespace)
    });
    match own.kind.as_str() {
        "Workflow" => others.any(|step| is_step(step) && step.workflow.as_ref() == Some(&own.name)),
        "WorkflowNode" => others.any(|workflow| {
            let workflow = &workflow.experiment.object;
            workflow.kind == "Workflow" && active.workflow.as_ref() == Some(&workflow.name)
        }),
        _ => false,
    }
}

/// Tolerance on `minInterval` after an experiment that has ended: Kubernetes timestamps have a
/// resolution of one second, and controllers do not create objects exactly on time.
const INTERVAL_TOLERANCE: Duration = Duration::from_secs(5);

pub(super) fn min_interval(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(DurationString(limit)) = context.policy.limits.min_interval else {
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
        remedy: format!("increase the interval to {} or more", format_duration(limit)).into(),
        ..interval_violation(context, &format_duration(schedule.shortest_gap), limit)
    });
    let mut all: Vec<Violation> = own.into_iter().collect();
    for reached in &context.reached {
        all.extend(check_interval_after_live(context, *reached, limit));
        all.extend(check_interval_after_finished(context, *reached, limit));
    }
    all
}

fn interval_violation(context: &LimitContext<'_>, measured: &str, limit: Duration) -> Violation {
    Violation {
        measured: measured.to_owned(),
        permitted: format_duration(limit),
        ..context.violation(Reason::IntervalTooShort, "minInterval")
    }
}

/// Returns a violation for each live experiment on the group that started too recently.
fn check_interval_after_live(
    context: &LimitContext<'_>,
    reached: ReachedGroup<'_>,
    limit: Duration,
) -> Vec<Violation> {
    let others = context.others(reached.impact.group);
    let recent = others.filter_map(|other| {
        let since = other.started.map(|start| context.case.now.duration_since(start));
        // A start time in the future counts as now.
        let since = since.map(|since| Duration::try_from(since).unwrap_or_default());
        if since.is_some_and(|since| since >= limit) {
            return None;
        }
        Some(too_soon_violation(context, reached, other, since, limit))
    });
    recent.collect()
}

/// Returns a violation if the last finished experiment on the group hit it too recently. Schedules
/// are skipped, because each run is judged when it is created. Undeclared requests such as pod
/// deletions are skipped too, because they may be repairing the damage.
fn check_interval_after_finished(
    context: &LimitContext<'_>,
    reached: ReachedGroup<'_>,
    limit: Duration,
) -> Option<Violation> {
    let case = context.case;
    let inventory = context.inventory();
    let starts_now = !starts_later(case.experiment) && !case.experiment.dormant;
    if !starts_now || !case.experiment.declared {
        return None;
    }
    let since = |past: &PastExperiment| {
        let since = case.now.duration_since(past.struck);
        Duration::try_from(since).unwrap_or_default()
    };
    let is_recent = |past: &&PastExperiment| since(past).saturating_add(INTERVAL_TOLERANCE) < limit;
    let recent = inventory.past().iter().take_while(is_recent);
    let mut on_group = recent.filter(|it| blast::reaches(it, reached.impact.group, inventory));
    // An experiment whose reservation lasts until its pods have recovered still counts as live.
    let last = on_group
        .find(|it| !is_related(context, it) && !inventory.is_live(&it.was.experiment.object))?;
    let since = Some(since(last));
    Some(too_soon_violation(context, reached, &last.was, since, limit))
}

/// Returns true if a finished experiment is this same one being continued, or has the same parent
/// schedule or workflow, whose intervals were judged with the parent. An object that does not exist
/// yet has no children, even if other objects name it as their parent.
fn is_related(context: &LimitContext<'_>, past: &PastExperiment) -> bool {
    let own = &context.case.experiment.object;
    let inventory = context.inventory();
    let outermost = |parent| inventory.root_parent(parent);
    let parent = context.parent().map(outermost);
    let other = past.maker.as_ref().map(outermost);
    let is_sibling = parent.is_some() && other == parent;
    let is_child = other == Some(own) && inventory.has_chaos_object(own);
    // A restarted Litmus ChaosEngine runs all of its experiments again.
    let is_restart = own.kind == "ChaosEngine" && context.case.request.old_object.is_some();
    past.was.experiment.object == *own && !is_restart || is_child || is_sibling
}

fn too_soon_violation(
    context: &LimitContext<'_>,
    reached: ReachedGroup<'_>,
    other: &ActiveExperiment,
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
        remedy: remedy.unwrap_or_default().into(),
        group: Some(reached.impact.group),
        ..interval_violation(context, &measured, limit)
    }
}

/// Returns true if a policy limits the duration of any action.
pub(super) fn limits_duration(policy: &Policy) -> bool {
    policy.limits.max_duration.is_some() || !policy.limits.max_durations.is_empty()
}

pub(super) fn max_duration(context: &LimitContext<'_>) -> Vec<Violation> {
    let violations = context.faults.iter().filter_map(|applicable| {
        let (limit, bound) = duration_limit(context, applicable.fault.action)?;
        check_duration(context, *applicable, limit, bound)
    });
    violations.collect()
}

/// The limit that a maximum duration comes from.
#[derive(Clone, Copy)]
enum DurationLimit {
    General,
    PerAction,
}

/// Returns the smaller of the duration limits for an action, and its source.
fn duration_limit(context: &LimitContext<'_>, action: Action) -> Option<(DurationLimit, Duration)> {
    let limits = &context.policy.limits;
    let general = limits.max_duration.map(|span| (DurationLimit::General, span.0));
    let own = limits.max_durations.get(&ActionName(action));
    let own = own.map(|span| (DurationLimit::PerAction, span.0));
    match (general, own) {
        (Some(general), Some(own)) if general.1 < own.1 => Some(general),
        (general, own) => own.or(general),
    }
}

/// Returns advice to shorten a fault, in the unit that its duration field takes.
fn shorter_duration_remedy(field: &str, bound: Duration) -> String {
    let permitted = format_duration(bound);
    if field.is_empty() {
        format!(
            "this fault has no duration field; use a fault that has one, or a SanctionedExperiment that ends it within {permitted}"
        )
    } else if field.ends_with("Seconds") {
        format!("set it to {} (seconds) or less", bound.as_secs())
    } else {
        format!("set the duration to {permitted} or less")
    }
}

fn check_duration(
    context: &LimitContext<'_>,
    applicable: ApplicableFault<'_>,
    limit: DurationLimit,
    bound: Duration,
) -> Option<Violation> {
    let action = applicable.fault.action.name();
    let (reason, measured) = match applicable.fault.lifetime {
        Lifetime::Instant | Lifetime::Never => return None,
        Lifetime::For(lasts) if lasts <= bound => return None,
        Lifetime::For(lasts) => (Reason::DurationExceeded, Some(format_duration(lasts))),
        Lifetime::Forever => (Reason::DurationMissing, None),
    };
    let permitted = format_duration(bound);
    // A fault without a duration field has its own path there.
    let own_field =
        Some(applicable.fault.duration_field.as_str()).filter(|it| *it != applicable.fault.field);
    let message = match &measured {
        Some(lasts) => format!("{action} lasts {lasts}, which exceeds the limit of {permitted}"),
        None => format!("{action} never ends, but the maximum duration is {permitted}"),
    };
    let limit = match limit {
        DurationLimit::General => "maxDuration".to_owned(),
        DurationLimit::PerAction => format!("maxDurations.{action}"),
    };
    Some(Violation {
        measured: measured.unwrap_or_else(|| "no end".to_owned()),
        message,
        remedy: shorter_duration_remedy(own_field.unwrap_or_default(), bound).into(),
        permitted,
        field: match applicable.fault.duration_field.as_str() {
            "" => applicable.fault.field.clone(),
            field => field.to_owned(),
        },
        ..context.violation(reason, &limit)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::guard::policy::fixture::{Fixture, every_ten_minutes, object};
    use crate::model::inventory::find_live;

    #[test]
    fn duration_remedy_fits_the_field() {
        let remedy = |field| shorter_duration_remedy(field, Duration::from_mins(10));
        assert_eq!(remedy("spec.duration"), "set the duration to 10m or less");
        assert_eq!(remedy("spec.activeDeadlineSeconds"), "set it to 600 (seconds) or less");
        assert!(remedy("").starts_with("this fault has no duration field"));
    }

    #[test]
    fn smaller_duration_limit_applies() {
        let mut fixture = Fixture::new(3, 1);
        let limits = json!({"maxDuration": "10m", "maxDurations": {"PodFailure": "5m"}});
        fixture.assert_satisfies(&limits);
        fixture.fault().lifetime = Lifetime::For(Duration::from_secs(301));
        let violation = fixture.single_violation(&limits);
        assert_eq!(violation.message, "PodFailure lasts 5m1s, which exceeds the limit of 5m");
        assert_eq!(violation.limit, "maxDurations.PodFailure");
        assert_eq!(
            (violation.field.as_str(), violation.remedy.plain().as_str()),
            ("spec.duration", "set the duration to 5m or less")
        );
        fixture.assert_satisfies(&json!({"maxDurations": {"NetworkPartition": "1m"}}));
        let violation = fixture
            .single_violation(&json!({"maxDuration": "1m", "maxDurations": {"PodFailure": "5m"}}));
        assert_eq!(violation.limit, "maxDuration");
        // If both limits are equal, the one for the action is reported.
        let violation = fixture
            .single_violation(&json!({"maxDuration": "5m", "maxDurations": {"PodFailure": "5m"}}));
        assert_eq!(violation.limit, "maxDurations.PodFailure");
    }

    #[test]
    fn endless_fault_exceeds_any_duration_and_instant_fault_none() {
        let mut fixture = Fixture::new(3, 1);
        fixture.fault().lifetime = Lifetime::Forever;
        let violation = fixture.single_violation(&json!({"maxDuration": "24h"}));
        assert_eq!(violation.reason, Reason::DurationMissing);
        for lifetime in [Lifetime::Instant, Lifetime::Never] {
            fixture.fault().lifetime = lifetime;
            fixture.assert_satisfies(&json!({"maxDuration": "1s"}));
        }
    }

    #[test]
    fn concurrency_includes_the_new_experiment() {
        let fixture = Fixture::new(3, 1).with_live_experiment(None);
        fixture.assert_satisfies(&json!({"maxConcurrent": 2}));
        let violation = fixture.single_violation(&json!({"maxConcurrent": 1}));
        assert_eq!(violation.reason, Reason::ConcurrencyExceeded);
        assert!(
            violation.message.contains("PodChaos chaos-testing/other"),
            "{}",
            violation.message
        );
        Fixture::new(3, 1).assert_satisfies(&json!({"maxConcurrent": 1}));
    }

    #[test]
    fn an_experiment_may_not_follow_another_too_soon() {
        let limits = json!({"minInterval": "10m"});
        let at = |text: &str| Some(text.parse().unwrap());
        Fixture::new(3, 1)
            .with_live_experiment(at("2026-11-21T09:50:00Z"))
            .assert_satisfies(&limits);
        let violation = Fixture::new(3, 1)
            .with_live_experiment(at("2026-11-21T09:51:00Z"))
            .single_violation(&limits);
        assert_eq!(violation.remedy, "retry in 1m".into());
        Fixture::new(3, 1)
            .with_live_experiment(at("2026-11-21T10:01:00Z"))
            .single_violation(&limits);
        assert_eq!(
            Fixture::new(3, 1).with_live_experiment(None).single_violation(&limits).measured,
            "an unknown time"
        );
    }

    #[test]
    fn updated_experiment_does_not_follow_itself() {
        let event = json!({"operation": "Apply", "type": "Succeeded",
            "timestamp": "2026-11-21T09:55:00Z"});
        let record = json!({"id": "shop/ledger-0", "phase": "Injected", "events": [event]});
        let finished = object(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "kill-half", "namespace": "chaos-testing"},
            "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["shop"]}},
            "status": {"experiment": {"containerRecords": [record], "desiredPhase": "Run"}},
        }));
        let mut fixture = Fixture::new(3, 1);
        let live = find_live(std::slice::from_ref(&finished), &fixture.inventory);
        fixture.inventory = fixture.inventory.with_live(live);
        fixture.request.old_object = Some(finished);
        let limits = json!({"minInterval": "10m"});
        fixture.assert_satisfies(&limits);
        fixture.experiment.object.name = "another".to_owned();
        assert_eq!(fixture.single_violation(&limits).measured, "5m");
    }

    #[test]
    fn schedule_must_respect_min_interval() {
        let mut fixture = Fixture::new(3, 1);
        fixture.experiment.schedule = Some(every_ten_minutes());
        fixture.assert_satisfies(&json!({"minInterval": "10m"}));
        assert_eq!(fixture.single_violation(&json!({"minInterval": "11m"})).field, "spec.schedule");
    }
}
