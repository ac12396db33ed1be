//! The limit on faults that wait for pods, either because they match nothing now and stay armed, or
//! because they repeat on their own.

use super::database::quorum_decides;
use super::reach::has_opted_in;
use crate::fault::Lifetime;
use crate::inventory::{Group, GroupId, Labels};
use crate::policy::context::{LimitContext, Seen, is_endless};
use crate::policy::remedy::Culprit;
use crate::policy::spec::limits::{OptIn, OptInScope, Primary};
use crate::policy::{Reason, Violation};

/// An experiment that matches nothing now stays armed until it ends. One that repeats on its own
/// will also hit groups that have no pods now.
pub(super) fn armed(context: &LimitContext<'_>) -> Vec<Violation> {
    let acts = |seen: &&Seen<'_>| seen.fault.lifetime != Lifetime::Never;
    let acting = context.faults.iter().filter(acts);
    acting
        .flat_map(|seen| {
            let is_endless = seen.armed && is_endless(seen.fault);
            let endless = is_endless.then(|| endless(context, *seen));
            let known = context.addressable.iter();
            let known = known.filter(|(fault, _)| *fault == seen.index);
            let known = known.map(|(_, id)| (context.inventory().group(*id), Some(*id)));
            let known = known.filter(|(group, _)| is_strict(context, *seen, (*group, None)));
            let empty = context.empty.iter();
            let empty = empty.filter(|(fault, _)| *fault == seen.index);
            let empty =
                empty.filter(|(_, it)| is_strict(context, *seen, (&it.group, it.labels.as_ref())));
            let empty = empty.map(|(_, it)| (&it.group, None));
            let all = known.chain(empty);
            let later = all.map(|group| later(context, *seen, group));
            endless.into_iter().chain(later).collect::<Vec<_>>()
        })
        .collect()
}

/// Returns the violation for a protected group that could come into reach later.
fn later(
    context: &LimitContext<'_>,
    seen: Seen<'_>,
    (group, id): (&Group, Option<GroupId>),
) -> Violation {
    let culprit = Culprit::of(context, &[seen.index]);
    let (message, remedy) = if seen.armed {
        (
            format!("it matches no pods now, but could match pods of {group} while it waits"),
            "change the selector so that it matches existing pods",
        )
    } else {
        (
            format!(
                "{group} has no pods now, but the experiment keeps running and would hit them once they exist"
            ),
            "change the selector so that it excludes this workload",
        )
    };
    Violation {
        message,
        field: culprit.map(|it| it.selector_field()).unwrap_or_default(),
        remedy: remedy.to_owned(),
        group: id,
        ..waits(context)
    }
}

/// Returns true if the group has a pod that the policy does not allow to be hit, either at all or
/// while it is unknown which other pods would remain. Labels that a tool selects by are assumed not
/// to change, except for role labels, which move between members. If there are no pods yet,
/// `labels` are those that they will have.
fn is_strict(
    context: &LimitContext<'_>,
    seen: Seen<'_>,
    (group, labels): (&Group, Option<&Labels>),
) -> bool {
    let limits = &context.policy.limits;
    let will_opt_in = |it: &OptIn| {
        let wanted = Some(it.value.as_str());
        let of_pods = it.scope != OptInScope::Namespace;
        of_pods && labels.is_some_and(|labels| labels.get(&it.label) == wanted)
    };
    let closed = limits.opt_in.as_ref();
    let closed = closed
        .is_some_and(|it| !has_opted_in(context, group, &group.members, it) && !will_opt_in(it));
    let spared = limits.database.as_ref().zip(group.database.as_ref());
    let spared = spared.is_some_and(|(limits, database)| {
        // A fault that waits for the primary's label hits the next primary, when no standby may be
        // left to take over.
        let guarded = limits.primary == Primary::Never || seen.armed;
        guarded && !quorum_decides(limits, database)
    });
    let none = limits.max_pods == Some(0) || limits.max_share_percent == Some(0);
    limits.protected || none || closed || spared
}

fn waits(context: &LimitContext<'_>) -> Violation {
    Violation {
        measured: "no pod now".to_owned(),
        permitted: "at least one pod".to_owned(),
        ..context.violation(Reason::NoTarget, "protects")
    }
}

fn endless(context: &LimitContext<'_>, seen: Seen<'_>) -> Violation {
    let message = "it matches no pods now and would wait for matching pods indefinitely";
    let (field, remedy) = match seen.fault.lifetime {
        Lifetime::Forever => (&seen.fault.duration_field, "set a duration"),
        Lifetime::Instant | Lifetime::For(_) | Lifetime::Never => (
            &seen.fault.field,
            "change the selector so that it matches existing pods",
        ),
    };
    Violation {
        message: message.to_owned(),
        field: field.clone(),
        remedy: remedy.to_owned(),
        ..waits(context)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::json;

    use super::*;
    use crate::policy::fixture::Fixture;

    /// Returns a fixture whose fault matches no pods now.
    fn armed(lifetime: Lifetime, addressable: &[GroupId]) -> Fixture {
        let mut fixture = Fixture::new(3, 0);
        fixture.blast.impacts.clear();
        fixture.blast.faults[0].armed = true;
        fixture.blast.faults[0].addressable = addressable.to_vec();
        fixture.fault().lifetime = lifetime;
        fixture
    }

    #[test]
    fn what_matches_nothing_must_end_and_must_not_wait_for_protected_pods() {
        let minute = Lifetime::For(Duration::from_mins(1));
        armed(minute, &[]).keeps(&json!({}));
        armed(Lifetime::Never, &[GroupId(0)]).keeps(&json!({}));
        armed(minute, &[GroupId(0)]).keeps(&json!({}));
        armed(minute, &[GroupId(0)]).keeps(&json!({"optIn": {"label": "app", "value": "ledger"}}));
        for strict in [
            json!({"protected": true}),
            json!({"maxPods": 0}),
            json!({"maxSharePercent": 0}),
            json!({"optIn": {"label": "a", "value": "b"}}),
        ] {
            let found = armed(minute, &[GroupId(0)]).only(&strict);
            assert_eq!(
                (found.reason, found.group),
                (Reason::NoTarget, Some(GroupId(0)))
            );
        }
        armed(minute, &[GroupId(0)]).only(&json!({"maxDuration": "59s"}));
        let found = armed(Lifetime::Forever, &[]).only(&json!({}));
        assert_eq!(
            found.message,
            "it matches no pods now and would wait for matching pods indefinitely"
        );
        assert_eq!(found.field, "spec.duration");
        armed(Lifetime::Instant, &[]).only(&json!({}));
    }

    #[test]
    fn what_goes_on_by_itself_waits_for_those_that_have_no_pods_now() {
        let mut fixture = armed(Lifetime::Instant, &[GroupId(0)]);
        fixture.blast.faults[0].armed = false;
        fixture.keeps(&json!({}));
        let found = fixture.only(&json!({"protected": true}));
        assert_eq!(
            (found.reason, found.group),
            (Reason::NoTarget, Some(GroupId(0)))
        );
        assert!(found.message.contains("keeps running"), "{}", found.message);
    }
}
