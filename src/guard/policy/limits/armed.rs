//! The limit on faults that wait for pods, either because they match nothing now and stay armed, or
//! because they repeat on their own.

use super::database::quorum_decides;
use super::reach::has_opted_in;
use crate::api::policy::limits::{DatabaseState, OptIn, OptInScope, Primary};
use crate::chaos::Lifetime;
use crate::guard::policy::context::{ApplicableFault, LimitContext};
use crate::guard::policy::remedy::LargestFault;
use crate::guard::policy::{Reason, Violation};
use crate::model::inventory::{Group, GroupId, Labels};

/// An experiment that matches nothing now stays armed until it ends. One that repeats on its own
/// will also hit groups that have no pods now.
pub(super) fn armed(context: &LimitContext<'_>) -> Vec<Violation> {
    let takes_effect =
        |applicable: &&ApplicableFault<'_>| applicable.fault.lifetime != Lifetime::Never;
    let effective = context.faults.iter().filter(takes_effect);
    effective
        .flat_map(|applicable| {
            let is_endless = context.waits_forever(*applicable);
            let endless = is_endless.then(|| endless_wait_violation(context, *applicable));
            let addressable = context.addressable.iter();
            let addressable = addressable.filter(|(fault, _)| *fault == applicable.index);
            let addressable =
                addressable.map(|(_, id)| (context.inventory().group(*id), Some(*id)));
            let addressable =
                addressable.filter(|(group, _)| is_strict(context, *applicable, group, None));
            let empty = context.empty.iter();
            let empty = empty.filter(|(fault, _)| *fault == applicable.index);
            let empty = empty
                .filter(|(_, it)| is_strict(context, *applicable, &it.group, it.labels.as_ref()));
            let empty = empty.map(|(_, it)| (&it.group, None));
            let all = addressable.chain(empty);
            let later =
                all.map(|(group, id)| later_match_violation(context, *applicable, group, id));
            endless.into_iter().chain(later).collect::<Vec<_>>()
        })
        .collect()
}

/// Returns the violation for a protected group that could come into reach later.
fn later_match_violation(
    context: &LimitContext<'_>,
    applicable: ApplicableFault<'_>,
    group: &Group,
    id: Option<GroupId>,
) -> Violation {
    let largest = LargestFault::of(context, &[applicable.index]);
    let (message, remedy) = if applicable.armed {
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
        field: largest.map(|it| it.selector_field()).unwrap_or_default(),
        remedy: remedy.into(),
        group: id,
        ..no_target_violation(context)
    }
}

/// Returns true if the group has a pod that the policy does not allow to be hit, either at all or
/// while it is unknown which other pods would remain. Labels that a tool selects by are assumed not
/// to change, except for role labels, which move between members. If there are no pods yet,
/// `labels` are those that they will have.
fn is_strict(
    context: &LimitContext<'_>,
    applicable: ApplicableFault<'_>,
    group: &Group,
    labels: Option<&Labels>,
) -> bool {
    let limits = &context.policy.limits;
    let will_opt_in = |it: &OptIn| {
        let wanted = Some(it.value.as_str());
        let of_pods = it.scope != OptInScope::Namespace;
        of_pods && labels.is_some_and(|labels| labels.get(&it.label) == wanted)
    };
    let lacks_opt_in = limits.opt_in.as_ref();
    let lacks_opt_in = lacks_opt_in
        .is_some_and(|it| !has_opted_in(context, group, &group.members, it) && !will_opt_in(it));
    let protects_primary = limits.database.as_ref().zip(group.database.as_ref());
    let protects_primary = protects_primary.is_some_and(|(limits, database)| {
        // A fault that waits for the primary's label hits the next primary, when no standby may be
        // left to take over.
        let guarded = context.policy.primary_for(context.case.request) == Some(Primary::Never)
            || applicable.armed;
        guarded && !quorum_decides(limits, database)
    });
    // The fault may be waiting for the member that is missing, and would then hit a database that is still recovering.
    let must_recover = group.database.is_some()
        && group.lacks_a_member()
        && limits.database.as_ref().is_some_and(|limits| limits.state == DatabaseState::Healthy);
    let allows_no_pods = limits.max_pods == Some(0) || limits.max_share_percent == Some(0);
    limits.protected
        || allows_no_pods
        || lacks_opt_in
        || protects_primary
        || (applicable.armed && must_recover)
}

fn no_target_violation(context: &LimitContext<'_>) -> Violation {
    Violation {
        measured: "no pod now".to_owned(),
        permitted: "at least one pod".to_owned(),
        ..context.violation(Reason::NoTarget, "protects")
    }
}

fn endless_wait_violation(
    context: &LimitContext<'_>,
    applicable: ApplicableFault<'_>,
) -> Violation {
    let message = "it matches no pods now and would wait for matching pods indefinitely";
    let (field, remedy) = match applicable.fault.lifetime {
        Lifetime::Forever => (&applicable.fault.duration_field, "set a duration"),
        Lifetime::Instant | Lifetime::For(_) | Lifetime::Never => {
            (&applicable.fault.field, "change the selector so that it matches existing pods")
        }
    };
    Violation {
        message: message.to_owned(),
        field: field.clone(),
        remedy: remedy.into(),
        ..no_target_violation(context)
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::json;

    use super::*;
    use crate::guard::policy::fixture::Fixture;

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
    fn armed_fault_must_end_and_not_wait_for_protected_pods() {
        let minute = Lifetime::For(Duration::from_mins(1));
        armed(minute, &[]).assert_satisfies(&json!({}));
        armed(Lifetime::Never, &[GroupId(0)]).assert_satisfies(&json!({}));
        armed(minute, &[GroupId(0)]).assert_satisfies(&json!({}));
        armed(minute, &[GroupId(0)])
            .assert_satisfies(&json!({"optIn": {"label": "app", "value": "ledger"}}));
        for strict in [
            json!({"protected": true}),
            json!({"maxPods": 0}),
            json!({"maxSharePercent": 0}),
            json!({"optIn": {"label": "a", "value": "b"}}),
        ] {
            let violation = armed(minute, &[GroupId(0)]).single_violation(&strict);
            assert_eq!((violation.reason, violation.group), (Reason::NoTarget, Some(GroupId(0))));
        }
        armed(minute, &[GroupId(0)]).single_violation(&json!({"maxDuration": "59s"}));
        let violation = armed(Lifetime::Forever, &[]).single_violation(&json!({}));
        assert_eq!(
            violation.message,
            "it matches no pods now and would wait for matching pods indefinitely"
        );
        assert_eq!(violation.field, "spec.duration");
        armed(Lifetime::Instant, &[]).single_violation(&json!({}));
    }

    #[test]
    fn repeating_fault_can_reach_groups_without_pods() {
        let mut fixture = armed(Lifetime::Instant, &[GroupId(0)]);
        fixture.blast.faults[0].armed = false;
        fixture.assert_satisfies(&json!({}));
        let violation = fixture.single_violation(&json!({"protected": true}));
        assert_eq!((violation.reason, violation.group), (Reason::NoTarget, Some(GroupId(0))));
        assert!(violation.message.contains("keeps running"), "{}", violation.message);
    }
}
