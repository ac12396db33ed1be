//! Limits on which pods may be reached, by which users, and with which actions and effects.

use crate::api::common::values::{ActionName, EffectName};
use crate::api::policy::limits::{Actions, OptIn, OptInScope};
use crate::base::selector::Labelled;
use crate::chaos::{Action, Effect};
use crate::guard::policy::account::matches_user;
use crate::guard::policy::context::{ApplicableFault, LimitContext, ReachedGroup};
use crate::guard::policy::remedy::LargestFault;
use crate::guard::policy::{Reason, Violation};
use crate::model::inventory::{Group, PodId};

/// Remedy for arbitrary code whose effect is unknown.
const ARBITRARY_CODE_REMEDY: &str =
    "use a chaos object that selects pods, so that its blast radius can be computed";

/// An unresolvable target exceeds every limit of every policy, because it may hit any pod.
pub(super) fn unresolvable(context: &LimitContext<'_>) -> Vec<Violation> {
    let unknown = context.case.blast.unknown.iter();
    let violation = |it: &crate::guard::blast::UnresolvedItem| {
        let fault = it.fault;
        let fault = fault.and_then(|fault| context.case.experiment.faults.get(fault));
        // Custom code can usually be replaced by a chaos object that firebreak understands.
        let is_arbitrary_code = fault.is_some_and(|fault| fault.action == Action::ArbitraryCode);
        let remedy = if is_arbitrary_code { ARBITRARY_CODE_REMEDY } else { "" };
        Violation {
            message: format!("the blast radius is unknown: {}", it.what),
            measured: it.what.clone(),
            permitted: "a target that can be resolved".to_owned(),
            field: fault.map(|it| it.field.clone()).unwrap_or_default(),
            remedy: remedy.into(),
            ..context.violation(Reason::Unresolvable, "every limit")
        }
    };
    unknown.map(violation).collect()
}

/// Completes a violation that only a different selector can resolve.
fn with_selector_field(
    context: &LimitContext<'_>,
    reached: ReachedGroup<'_>,
    violation: Violation,
) -> Violation {
    let largest = LargestFault::of(context, &reached.impact.faults);
    Violation {
        field: largest.map(|it| it.selector_field()).unwrap_or_default(),
        group: Some(reached.impact.group),
        ..violation
    }
}

pub(super) fn protected(context: &LimitContext<'_>) -> Vec<Violation> {
    if !context.policy.limits.protected {
        return Vec::new();
    }
    let violation = |reached: &ReachedGroup<'_>| {
        let group = reached.group;
        let hit = reached.impact.candidates;
        let violation = Violation {
            measured: hit.to_string(),
            permitted: "0".to_owned(),
            message: format!(
                "{group} is protected from all chaos, but the experiment can hit {hit} of its pods"
            ),
            remedy: format!(
                "change the target so that it excludes namespace {}",
                reached.group.namespace
            )
            .into(),
            ..context.violation(Reason::ProtectedTarget, "protected")
        };
        with_selector_field(context, *reached, violation)
    };
    let listed = context.reached.iter().map(violation);
    listed.chain(super::unlisted::protected(context)).collect()
}

pub(super) fn opt_in(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(opt_in) = &context.policy.limits.opt_in else {
        return Vec::new();
    };
    let label = format!("{}={}", opt_in.label, opt_in.value);
    let denied = context.reached.iter();
    let denied = denied.filter(|reached| {
        let pods = context.hit(reached.impact.group);
        !has_opted_in(context, reached.group, pods, opt_in)
    });
    let violation = |reached: &ReachedGroup<'_>| {
        let labelled = match opt_in.scope {
            OptInScope::Namespace => format!("namespace {}", reached.group.namespace),
            OptInScope::Pod => "every pod that can be hit".to_owned(),
            OptInScope::Either => {
                format!("namespace {} or to every pod that can be hit", reached.group.namespace)
            }
        };
        let violation = Violation {
            measured: format!("no label {label}"),
            permitted: label.clone(),
            message: format!("{} has not opted in to chaos", reached.group),
            remedy: format!("add the label {label} to {labelled}").into(),
            ..context.violation(Reason::OptInMissing, "optIn")
        };
        with_selector_field(context, *reached, violation)
    };
    denied.map(violation).collect()
}

/// Returns true if the namespace or all of these pods have the opt-in label, depending on the
/// scope.
pub(super) fn has_opted_in(
    context: &LimitContext<'_>,
    group: &Group,
    pods: &[PodId],
    opt_in: &OptIn,
) -> bool {
    let inventory = context.inventory();
    let wanted = Some(opt_in.value.as_str());
    let has = |labels: &dyn Labelled| labels.value_of(&opt_in.label) == wanted;
    let namespace = inventory.namespace(&group.namespace);
    let namespace = namespace.is_some_and(|namespace| has(&namespace.labels));
    let pods = !pods.is_empty() && pods.iter().all(|pod| has(&inventory.pod(*pod).labels));
    match opt_in.scope {
        OptInScope::Namespace => namespace,
        OptInScope::Pod => pods,
        OptInScope::Either => namespace || pods,
    }
}

pub(super) fn accounts(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(accounts) = &context.policy.limits.accounts else {
        return Vec::new();
    };
    let user = &context.case.request.user;
    if matches_user(&accounts.allow, user) {
        return Vec::new();
    }
    let reason = Reason::AccountDenied;
    let permitted =
        permitted_or_exemption(&accounts.allow.join(" or "), "send the request as ", reason);
    // The author of the parent is no longer known, and may never have been checked against this
    // policy.
    let parent = context.parent().filter(|_| !user.name.is_empty());
    let parent_hint = parent.map(|parent| {
        format!(
            "this object is created for {parent} by {}; add that user to accounts.allow",
            user.name
        )
    });
    let remedies: Vec<String> = [permitted].into_iter().chain(parent_hint).collect();
    vec![Violation {
        measured: user.name.clone(),
        permitted: accounts.allow.join(", "),
        message: format!("user {:?} is not allowed to start chaos on these pods", user.name),
        remedy: remedies.join("; ").into(),
        ..context.violation(reason, "accounts")
    }]
}

/// Returns advice to use one of the permitted values, or an Exemption if the policy permits none.
fn permitted_or_exemption(permitted: &str, prefix: &str, reason: Reason) -> String {
    if permitted.is_empty() {
        return format!("create an Exemption that permits {}", reason.name());
    }
    format!("{prefix}{permitted}")
}

pub(super) fn actions(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(actions) = &context.policy.limits.actions else {
        return Vec::new();
    };
    let denied = context.faults.iter();
    let denied = denied.filter(|applicable| !permits(actions, ActionName(applicable.fault.action)));
    let violation = |applicable: &ApplicableFault<'_>| Violation {
        measured: applicable.fault.action.name().to_owned(),
        permitted: describe_permitted(actions),
        message: format!("action {} is not allowed", applicable.fault.action.name()),
        field: applicable.fault.field.clone(),
        remedy: permitted_or_exemption(
            &describe_permitted(actions),
            "use an allowed action: ",
            Reason::ActionDenied,
        )
        .into(),
        ..context.violation(Reason::ActionDenied, "actions")
    };
    denied.map(violation).collect()
}

fn permits(actions: &Actions, action: ActionName) -> bool {
    let lists = |list: &Option<Vec<ActionName>>| list.as_ref().map(|list| list.contains(&action));
    lists(&actions.allow) != Some(false) && lists(&actions.deny) != Some(true)
}

fn describe_permitted(actions: &Actions) -> String {
    match (&actions.allow, &actions.deny) {
        (Some(allow), _) => join(allow),
        (None, deny) => format!("any but {}", join(deny.as_deref().unwrap_or_default())),
    }
}

fn join<T: ToString>(items: &[T]) -> String {
    let items: Vec<String> = items.iter().map(ToString::to_string).collect();
    items.join(", ")
}

pub(super) fn effects(context: &LimitContext<'_>) -> Vec<Violation> {
    let default_effects = [Effect::Down, Effect::Isolated, Effect::Degraded].map(EffectName);
    let permitted = context.policy.limits.effects.as_deref();
    let permitted = permitted.unwrap_or(&default_effects);
    let violation = |applicable: &ApplicableFault<'_>| {
        if permitted.contains(&EffectName(applicable.fault.effect)) {
            return check_corruption(context, applicable);
        }
        let effect = applicable.fault.effect.name();
        let action = applicable.fault.action.name();
        Some(Violation {
            measured: effect.to_owned(),
            permitted: join(permitted),
            message: format!("{action} has the effect {effect}, which is not allowed"),
            field: applicable.fault.field.clone(),
            remedy: permitted_or_exemption(
                &join(permitted),
                "use a fault with an allowed effect: ",
                Reason::EffectDenied,
            )
            .into(),
            ..context.violation(Reason::EffectDenied, "effects")
        })
    };
    context.faults.iter().filter_map(violation).collect()
}

/// A fault that can corrupt a database always requires an Exemption, with its reason and expiry,
/// even if the policy lists the effect.
fn check_corruption(
    context: &LimitContext<'_>,
    applicable: &ApplicableFault<'_>,
) -> Option<Violation> {
    if applicable.fault.effect != Effect::Corrupting {
        return None;
    }
    let now = context.reached.iter();
    let now = now.filter(|it| it.impact.faults.contains(&applicable.index));
    // `addressable` includes databases without pods. Other workloads without pods are not
    // databases.
    let later = context.addressable.iter();
    let later = later.filter(|(fault, _)| *fault == applicable.index);
    let mut all = now.map(|it| it.group).chain(later.map(|(_, id)| context.inventory().group(*id)));
    let database = all.find(|group| group.database.is_some())?;
    let effect = applicable.fault.effect.name();
    let action = applicable.fault.action.name();
    Some(Violation {
        measured: effect.to_owned(),
        permitted: "an Exemption".to_owned(),
        message: format!(
            "{action} has the effect {effect}, which no policy can allow on a database such as {database}"
        ),
        field: applicable.fault.field.clone(),
        remedy: "create an Exemption that permits EffectDenied".into(),
        ..context.violation(Reason::EffectDenied, "effects")
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::chaos::{Fault, FaultTarget, Lifetime};
    use crate::guard::blast::{BlastRadius, FaultReach, UnresolvedItem};
    use crate::guard::policy::fixture::{Fixture, object, without_pods};
    use crate::model::inventory::GroupId;

    #[test]
    fn protected_pods_may_not_be_reached() {
        Fixture::new(3, 1).assert_satisfies(&json!({"protected": false}));
        let violation = Fixture::new(3, 1).single_violation(&json!({"protected": true}));
        assert_eq!(violation.reason, Reason::ProtectedTarget);
        assert_eq!(violation.remedy, "change the target so that it excludes namespace shop".into());
    }

    #[test]
    fn opt_in_label_must_be_on_namespace_or_every_pod() {
        let limits = |label: &str, value: &str, scope: &str| json!({"optIn": {"label": label, "value": value, "scope": scope}});
        let fixture = Fixture::new(3, 1);
        fixture.assert_satisfies(&limits("environment", "production", "Namespace"));
        fixture.assert_satisfies(&limits("environment", "production", "Either"));
        fixture.assert_satisfies(&limits("app", "ledger", "Pod"));
        fixture.assert_satisfies(&limits("app", "ledger", "Either"));
        fixture.single_violation(&limits("environment", "production", "Pod"));
        fixture.single_violation(&limits("app", "ledger", "Namespace"));
        let some_pods = fixture.single_violation(&limits("role", "replica", "Either"));
        assert_eq!(some_pods.reason, Reason::OptInMissing);
        assert!(
            some_pods.remedy.plain().ends_with(
                "add the label role=replica to namespace shop or to every pod that can be hit"
            ),
            "{}",
            some_pods.remedy.plain()
        );
    }

    #[test]
    fn only_listed_accounts_may_start_chaos() {
        let mut fixture = Fixture::new(3, 1);
        let limits = json!({"accounts": {"allow": ["group:sre", "eva"]}});
        fixture.request.user.name = "adam".to_owned();
        assert_eq!(
            fixture.single_violation(&limits).message,
            "user \"adam\" is not allowed to start chaos on these pods"
        );
        fixture.request.user.groups.push("sre".to_owned());
        fixture.assert_satisfies(&limits);
    }

    #[test]
    fn remedy_for_scheduled_run_names_the_account_to_allow() {
        let mut fixture = Fixture::new(3, 1);
        let limits = json!({"accounts": {"allow": ["group:sre"]}});
        let owner = json!({"kind": "Schedule", "name": "nightly", "controller": true});
        fixture.request.object = Some(object(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "nightly-x7f2p", "namespace": "db", "ownerReferences": [owner]},
        })));
        let tool = crate::chaos::TOOLS[0].0;
        for (user, names_parent) in [(tool, true), ("adam", false)] {
            fixture.request.user.name = user.to_owned();
            let remedy = fixture.single_violation(&limits).remedy;
            assert!(remedy.plain().starts_with("send the request as group:sre"));
            assert_eq!(remedy.plain().contains("Schedule db/nightly"), names_parent, "{remedy:?}");
            assert_eq!(remedy.plain().contains(user), names_parent, "{remedy:?}");
        }
    }

    #[test]
    fn remedy_for_empty_allow_list_is_an_exemption() {
        let nothing = [
            (json!({"accounts": {"allow": []}}), "AccountDenied"),
            (json!({"actions": {"allow": []}}), "ActionDenied"),
            (json!({"effects": []}), "EffectDenied"),
        ];
        for (limits, reason) in nothing {
            let remedy = Fixture::new(3, 1).single_violation(&limits).remedy;
            let expected = format!("create an Exemption that permits {reason}");
            assert_eq!(remedy, expected.into(), "{limits}");
        }
    }

    #[test]
    fn actions_are_allowed_or_denied_by_name() {
        let mut fixture = Fixture::new(3, 1);
        fixture.assert_satisfies(&json!({"actions": {"allow": ["PodFailure"]}}));
        fixture.assert_satisfies(&json!({"actions": {"deny": ["KernelFault"]}}));
        fixture.fault().action = Action::KernelFault;
        let violation = fixture.single_violation(&json!({"actions": {"allow": ["PodFailure"]}}));
        assert_eq!(violation.remedy, "use an allowed action: PodFailure".into());
        let violation = fixture.single_violation(&json!({"actions": {"deny": ["KernelFault"]}}));
        assert_eq!(violation.permitted, "any but KernelFault");
    }

    #[test]
    fn corrupting_effect_must_be_listed_explicitly() {
        let mut fixture = Fixture::new(3, 1);
        fixture.assert_satisfies(&json!({}));
        fixture.fault().effect = Effect::Corrupting;
        assert_eq!(fixture.single_violation(&json!({})).reason, Reason::EffectDenied);
        fixture.assert_satisfies(&json!({"effects": ["Corrupting"]}));
        fixture.fault().effect = Effect::Down;
        fixture.single_violation(&json!({"effects": ["Degraded"]}));
    }

    #[test]
    fn no_policy_allows_corrupting_a_database() {
        let limits = json!({"effects": ["Down", "Corrupting"]});
        let mut fixture = Fixture::database(3, 1);
        fixture.assert_satisfies(&limits);
        fixture.fault().effect = Effect::Corrupting;
        let violation = fixture.single_violation(&limits);
        assert_eq!(violation.reason, Reason::EffectDenied);
        assert_eq!(
            violation.message,
            "PodFailure has the effect Corrupting, which no policy can allow on a database such \
             as StatefulSet shop/ledger"
        );
        // A different fault of the experiment hits the database.
        fixture.impact().faults.clear();
        fixture.assert_satisfies(&limits);
    }

    #[test]
    fn no_policy_allows_corrupting_a_database_without_pods() {
        let mut fixture = Fixture::new(3, 1);
        fixture.inventory = without_pods("postgresql");
        fixture.fault().effect = Effect::Corrupting;
        let waits =
            FaultReach { armed: true, addressable: vec![GroupId(0)], ..FaultReach::default() };
        fixture.blast = BlastRadius { faults: vec![waits], ..BlastRadius::default() };
        let violation = fixture.single_violation(&json!({"effects": ["Corrupting"]}));
        assert_eq!(violation.reason, Reason::EffectDenied);
        assert_eq!(violation.permitted, "an Exemption");
    }

    #[test]
    fn unresolvable_target_violates_every_policy() {
        let mut fixture = Fixture::new(3, 1);
        fixture.blast.unknown.push(UnresolvedItem {
            fault: Some(0),
            what: "a disk of the cloud is detached".to_owned(),
        });
        let violation = fixture.single_violation(&json!({}));
        assert_eq!(violation.reason, Reason::Unresolvable);
        assert_eq!(
            violation.message,
            "the blast radius is unknown: a disk of the cloud is detached"
        );
        assert_eq!(violation.remedy, "".into());
    }

    #[test]
    fn arbitrary_code_has_a_remedy() {
        let mut fixture = Fixture::new(3, 1);
        fixture.fault().action = Action::ArbitraryCode;
        fixture.blast.unknown.push(UnresolvedItem { fault: Some(0), what: "a script".to_owned() });
        assert_eq!(fixture.single_violation(&json!({})).remedy, ARBITRARY_CODE_REMEDY.into());
    }

    #[test]
    fn a_fault_that_reaches_only_others_is_not_judged() {
        let mut fixture = Fixture::new(3, 1);
        let endless = Fault {
            aim: FaultTarget::Pods(fixture.target().clone()),
            lifetime: Lifetime::Forever,
            ..fixture.fault().clone()
        };
        fixture.experiment.faults.push(endless);
        fixture.blast.faults.push(FaultReach::default());
        fixture.assert_satisfies(&json!({"maxDuration": "5m"}));
        fixture.blast.faults[1].candidates = vec![crate::model::inventory::PodId(2)];
        fixture.single_violation(&json!({"maxDuration": "5m"}));
        fixture.blast.faults[1].candidates.clear();
        fixture.impact().faults.push(1);
        fixture.single_violation(&json!({"maxDuration": "5m"}));
    }
}
