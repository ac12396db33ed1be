//! Limits on which pods may be reached, by which users, and with which actions and effects.

use crate::fault::{Action, Effect};
use crate::inventory::{Group, PodId};
use crate::policy::account::listed;
use crate::policy::context::{LimitContext, Reached, Seen};
use crate::policy::remedy::Culprit;
use crate::policy::spec::limits::{Actions, OptIn, OptInScope};
use crate::policy::spec::values::{ActionName, EffectName};
use crate::policy::{Reason, Violation};
use crate::selector::Labelled;

/// Remedy for arbitrary code whose effect is unknown.
const UNDERSTOOD: &str =
    "use a chaos object that selects pods, so that its blast radius can be computed";

/// An unresolvable target exceeds every limit of every policy, because it may hit any pod.
pub(super) fn unresolvable(context: &LimitContext<'_>) -> Vec<Violation> {
    let unknown = context.case.blast.unknown.iter();
    let violation = |it: &crate::blast::Unknown| {
        let fault = it.fault;
        let fault = fault.and_then(|fault| context.case.experiment.faults.get(fault));
        // Custom code can usually be replaced by a chaos object that firebreak understands.
        let is_program = fault.is_some_and(|fault| fault.action == Action::ArbitraryCode);
        let remedy = if is_program { UNDERSTOOD } else { "" };
        Violation {
            message: format!("the blast radius is unknown: {}", it.what),
            measured: it.what.clone(),
            permitted: "a target that can be resolved".to_owned(),
            field: fault.map(|it| it.field.clone()).unwrap_or_default(),
            remedy: remedy.to_owned(),
            ..context.violation(Reason::Unresolvable, "every limit")
        }
    };
    unknown.map(violation).collect()
}

/// Completes a violation that only a different selector can resolve.
fn selected(context: &LimitContext<'_>, reached: Reached<'_>, violation: Violation) -> Violation {
    let culprit = Culprit::of(context, &reached.impact.faults);
    Violation {
        field: culprit.map(|it| it.selector_field()).unwrap_or_default(),
        group: Some(reached.impact.group),
        ..violation
    }
}

pub(super) fn protected(context: &LimitContext<'_>) -> Vec<Violation> {
    if !context.policy.limits.protected {
        return Vec::new();
    }
    let violation = |reached: &Reached<'_>| {
        let (place, hit) = (reached.group, reached.impact.candidates);
        let violation = Violation {
            measured: hit.to_string(),
            permitted: "0".to_owned(),
            message: format!(
                "{place} is protected from all chaos, but the experiment can hit {hit} of its pods"
            ),
            remedy: format!(
                "change the target so that it excludes namespace {}",
                reached.group.namespace
            ),
            ..context.violation(Reason::ProtectedTarget, "protected")
        };
        selected(context, *reached, violation)
    };
    context.reached.iter().map(violation).collect()
}

pub(super) fn opt_in(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(opt_in) = &context.policy.limits.opt_in else {
        return Vec::new();
    };
    let label = format!("{}={}", opt_in.label, opt_in.value);
    let refused = context.reached.iter();
    let refused = refused.filter(|reached| {
        let pods = context.hit(reached.impact.group);
        !has_opted_in(context, reached.group, pods, opt_in)
    });
    let violation = |reached: &Reached<'_>| {
        let bearer = match opt_in.scope {
            OptInScope::Namespace => format!("namespace {}", reached.group.namespace),
            OptInScope::Pod => "every pod that can be hit".to_owned(),
            OptInScope::Either => format!(
                "namespace {} or to every pod that can be hit",
                reached.group.namespace
            ),
        };
        let violation = Violation {
            measured: format!("no label {label}"),
            permitted: label.clone(),
            message: format!("{} has not opted in to chaos", reached.group),
            remedy: format!("add the label {label} to {bearer}"),
            ..context.violation(Reason::OptInMissing, "optIn")
        };
        selected(context, *reached, violation)
    };
    refused.map(violation).collect()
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
    if listed(&accounts.allow, user) {
        return Vec::new();
    }
    let reason = Reason::AccountDenied;
    let permitted = either(&accounts.allow.join(" or "), "send the request as ", reason);
    // The author of the parent is no longer known, and may never have been checked against this
    // policy.
    let maker = context.maker().filter(|_| !user.name.is_empty());
    let listed = maker.map(|maker| {
        format!(
            "this object is created for {maker} by {}; add that user to accounts.allow",
            user.name
        )
    });
    let remedies: Vec<String> = [permitted].into_iter().chain(listed).collect();
    vec![Violation {
        measured: user.name.clone(),
        permitted: accounts.allow.join(", "),
        message: format!(
            "user {:?} is not allowed to start chaos on these pods",
            user.name
        ),
        remedy: remedies.join("; "),
        ..context.violation(reason, "accounts")
    }]
}

/// Returns advice to use one of the permitted values, or an Exemption if the policy permits none.
fn either(permitted: &str, before: &str, reason: Reason) -> String {
    if permitted.is_empty() {
        return format!("create an Exemption that permits {}", reason.name());
    }
    format!("{before}{permitted}")
}

pub(super) fn actions(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(actions) = &context.policy.limits.actions else {
        return Vec::new();
    };
    let refused = context.faults.iter();
    let refused = refused.filter(|seen| !permits(actions, ActionName(seen.fault.action)));
    let violation = |seen: &Seen<'_>| Violation {
        measured: seen.fault.action.name().to_owned(),
        permitted: permitted(actions),
        message: format!("action {} is not allowed", seen.fault.action.name()),
        field: seen.fault.field.clone(),
        remedy: either(
            &permitted(actions),
            "use an allowed action: ",
            Reason::ActionDenied,
        ),
        ..context.violation(Reason::ActionDenied, "actions")
    };
    refused.map(violation).collect()
}

fn permits(actions: &Actions, action: ActionName) -> bool {
    let lists = |list: &Option<Vec<ActionName>>| list.as_ref().map(|list| list.contains(&action));
    lists(&actions.allow) != Some(false) && lists(&actions.deny) != Some(true)
}

fn permitted(actions: &Actions) -> String {
    match (&actions.allow, &actions.deny) {
        (Some(allow), _) => join(allow),
        (None, deny) => format!("any but {}", join(deny.as_deref().unwrap_or_default())),
    }
}

fn join<T: ToString>(words: &[T]) -> String {
    let words: Vec<String> = words.iter().map(ToString::to_string).collect();
    words.join(", ")
}

pub(super) fn effects(context: &LimitContext<'_>) -> Vec<Violation> {
    let standing = [Effect::Down, Effect::Isolated, Effect::Degraded].map(EffectName);
    let permitted = context.policy.limits.effects.as_deref();
    let permitted = permitted.unwrap_or(&standing);
    let violation = |seen: &Seen<'_>| {
        if permitted.contains(&EffectName(seen.fault.effect)) {
            return damage(context, seen);
        }
        let (effect, action) = (seen.fault.effect.name(), seen.fault.action.name());
        Some(Violation {
            measured: effect.to_owned(),
            permitted: join(permitted),
            message: format!("{action} has the effect {effect}, which is not allowed"),
            field: seen.fault.field.clone(),
            remedy: either(
                &join(permitted),
                "use a fault with an allowed effect: ",
                Reason::EffectDenied,
            ),
            ..context.violation(Reason::EffectDenied, "effects")
        })
    };
    context.faults.iter().filter_map(violation).collect()
}

/// A fault that can corrupt a database always requires an Exemption, with its reason and expiry,
/// even if the policy lists the effect.
fn damage(context: &LimitContext<'_>, seen: &Seen<'_>) -> Option<Violation> {
    if seen.fault.effect != Effect::Corrupting {
        return None;
    }
    let now = context.reached.iter();
    let now = now.filter(|it| it.impact.faults.contains(&seen.index));
    // `addressable` includes databases without pods. Other workloads without pods are not
    // databases.
    let later = context.addressable.iter();
    let later = later.filter(|(fault, _)| *fault == seen.index);
    let mut all = now
        .map(|it| it.group)
        .chain(later.map(|(_, id)| context.inventory().group(*id)));
    let database = all.find(|group| group.database.is_some())?;
    let (effect, action) = (seen.fault.effect.name(), seen.fault.action.name());
    Some(Violation {
        measured: effect.to_owned(),
        permitted: "an Exemption".to_owned(),
        message: format!(
            "{action} has the effect {effect}, which no policy can allow on a database such as {database}"
        ),
        field: seen.fault.field.clone(),
        remedy: "create an Exemption that permits EffectDenied".to_owned(),
        ..context.violation(Reason::EffectDenied, "effects")
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::blast::{BlastRadius, FaultReach, Unknown};
    use crate::fault::{Aim, Fault, Lifetime};
    use crate::inventory::GroupId;
    use crate::policy::fixture::{Fixture, object, without_pods};

    #[test]
    fn what_is_protected_may_not_be_reached_at_all() {
        Fixture::new(3, 1).keeps(&json!({"protected": false}));
        let found = Fixture::new(3, 1).only(&json!({"protected": true}));
        assert_eq!(found.reason, Reason::ProtectedTarget);
        assert_eq!(
            found.remedy,
            "change the target so that it excludes namespace shop"
        );
    }

    #[test]
    fn an_opt_in_is_borne_by_the_namespace_or_by_every_pod() {
        let limits = |label: &str, value: &str, scope: &str| json!({"optIn": {"label": label, "value": value, "scope": scope}});
        let fixture = Fixture::new(3, 1);
        fixture.keeps(&limits("environment", "production", "Namespace"));
        fixture.keeps(&limits("environment", "production", "Either"));
        fixture.keeps(&limits("app", "ledger", "Pod"));
        fixture.keeps(&limits("app", "ledger", "Either"));
        fixture.only(&limits("environment", "production", "Pod"));
        fixture.only(&limits("app", "ledger", "Namespace"));
        let some_pods = fixture.only(&limits("role", "replica", "Either"));
        assert_eq!(some_pods.reason, Reason::OptInMissing);
        assert!(
            some_pods.remedy.ends_with(
                "add the label role=replica to namespace shop or to every pod that can be hit"
            ),
            "{}",
            some_pods.remedy
        );
    }

    #[test]
    fn only_listed_accounts_may_start_chaos() {
        let mut fixture = Fixture::new(3, 1);
        let limits = json!({"accounts": {"allow": ["group:sre", "eva"]}});
        fixture.request.user.name = "adam".to_owned();
        assert_eq!(
            fixture.only(&limits).message,
            "user \"adam\" is not allowed to start chaos on these pods"
        );
        fixture.request.user.groups.push("sre".to_owned());
        fixture.keeps(&limits);
    }

    #[test]
    fn runs_of_a_schedule_are_told_who_has_to_be_listed() {
        let mut fixture = Fixture::new(3, 1);
        let limits = json!({"accounts": {"allow": ["group:sre"]}});
        let owner = json!({"kind": "Schedule", "name": "nightly", "controller": true});
        fixture.request.object = Some(object(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "nightly-x7f2p", "namespace": "db", "ownerReferences": [owner]},
        })));
        let tool = crate::fault::TOOLS[0].0;
        for (user, told) in [(tool, true), ("adam", false)] {
            fixture.request.user.name = user.to_owned();
            let remedy = fixture.only(&limits).remedy;
            assert!(remedy.starts_with("send the request as group:sre"));
            assert_eq!(remedy.contains("Schedule db/nightly"), told, "{remedy}");
            assert_eq!(remedy.contains(user), told, "{remedy}");
        }
    }

    #[test]
    fn where_nothing_is_permitted_an_exemption_is() {
        let nothing = [
            (json!({"accounts": {"allow": []}}), "AccountDenied"),
            (json!({"actions": {"allow": []}}), "ActionDenied"),
            (json!({"effects": []}), "EffectDenied"),
        ];
        for (limits, reason) in nothing {
            let remedy = Fixture::new(3, 1).only(&limits).remedy;
            let expected = format!("create an Exemption that permits {reason}");
            assert_eq!(remedy, expected, "{limits}");
        }
    }

    #[test]
    fn actions_are_allowed_or_denied_by_name() {
        let mut fixture = Fixture::new(3, 1);
        fixture.keeps(&json!({"actions": {"allow": ["PodFailure"]}}));
        fixture.keeps(&json!({"actions": {"deny": ["KernelFault"]}}));
        fixture.fault().action = Action::KernelFault;
        let found = fixture.only(&json!({"actions": {"allow": ["PodFailure"]}}));
        assert_eq!(found.remedy, "use an allowed action: PodFailure");
        let found = fixture.only(&json!({"actions": {"deny": ["KernelFault"]}}));
        assert_eq!(found.permitted, "any but KernelFault");
    }

    #[test]
    fn corruption_is_permitted_only_where_it_is_named() {
        let mut fixture = Fixture::new(3, 1);
        fixture.keeps(&json!({}));
        fixture.fault().effect = Effect::Corrupting;
        assert_eq!(fixture.only(&json!({})).reason, Reason::EffectDenied);
        fixture.keeps(&json!({"effects": ["Corrupting"]}));
        fixture.fault().effect = Effect::Down;
        fixture.only(&json!({"effects": ["Degraded"]}));
    }

    #[test]
    fn no_policy_permits_to_damage_the_data_of_a_database() {
        let limits = json!({"effects": ["Down", "Corrupting"]});
        let mut fixture = Fixture::database(3, 1);
        fixture.keeps(&limits);
        fixture.fault().effect = Effect::Corrupting;
        let found = fixture.only(&limits);
        assert_eq!(found.reason, Reason::EffectDenied);
        assert_eq!(
            found.message,
            "PodFailure has the effect Corrupting, which no policy can allow on a database such \
             as StatefulSet shop/ledger"
        );
        // A different fault of the experiment hits the database.
        fixture.impact().faults.clear();
        fixture.keeps(&limits);
    }

    #[test]
    fn nor_that_of_a_database_that_has_no_pods_yet() {
        let mut fixture = Fixture::new(3, 1);
        fixture.inventory = without_pods("postgresql");
        fixture.fault().effect = Effect::Corrupting;
        let waits = FaultReach {
            armed: true,
            addressable: vec![GroupId(0)],
            ..FaultReach::default()
        };
        fixture.blast = BlastRadius {
            faults: vec![waits],
            ..BlastRadius::default()
        };
        let found = fixture.only(&json!({"effects": ["Corrupting"]}));
        assert_eq!(found.reason, Reason::EffectDenied);
        assert_eq!(found.permitted, "an Exemption");
    }

    #[test]
    fn what_cannot_be_resolved_is_over_every_limit() {
        let mut fixture = Fixture::new(3, 1);
        fixture.blast.unknown.push(Unknown {
            fault: Some(0),
            what: "a disk of the cloud is detached".to_owned(),
        });
        let found = fixture.only(&json!({}));
        assert_eq!(found.reason, Reason::Unresolvable);
        assert_eq!(
            found.message,
            "the blast radius is unknown: a disk of the cloud is detached"
        );
        assert_eq!(found.remedy, "");
    }

    #[test]
    fn a_program_that_cannot_be_told_has_a_way_to_be_judged() {
        let mut fixture = Fixture::new(3, 1);
        fixture.fault().action = Action::ArbitraryCode;
        fixture.blast.unknown.push(Unknown {
            fault: Some(0),
            what: "a script".to_owned(),
        });
        assert_eq!(fixture.only(&json!({})).remedy, UNDERSTOOD);
    }

    #[test]
    fn a_fault_that_reaches_only_others_is_not_judged() {
        let mut fixture = Fixture::new(3, 1);
        let endless = Fault {
            aim: Aim::Pods(fixture.target().clone()),
            lifetime: Lifetime::Forever,
            ..fixture.fault().clone()
        };
        fixture.experiment.faults.push(endless);
        fixture.blast.faults.push(FaultReach::default());
        fixture.keeps(&json!({"maxDuration": "5m"}));
        fixture.blast.faults[1].candidates = vec![crate::inventory::PodId(2)];
        fixture.only(&json!({"maxDuration": "5m"}));
        fixture.blast.faults[1].candidates.clear();
        fixture.impact().faults.push(1);
        fixture.only(&json!({"maxDuration": "5m"}));
    }
}
