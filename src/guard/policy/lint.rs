//! Finds mistakes in valid policies and exemptions: a policy that selects nothing, and an exemption
//! that names a policy or reason that does not exist.

use super::spelling::{did_you_mean, is_typo_of, nearest};
use super::windows::PolicyWindows;
use super::{Policy, PolicySet};
use crate::api::policy::permit;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::advice::{Advice, advice};
use crate::base::object::Object;
use crate::chaos::Action;
use crate::model::inventory::Inventory;

/// A likely mistake in a policy or exemption.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Lint {
    /// Path of the field.
    pub(crate) field: String,
    /// Description of the mistake, which is complete without the field.
    pub(crate) message: Advice,
}

/// Returns the likely mistakes in a policy or exemption. `known` are the policies that an exemption
/// can name. Other objects, and invalid ones, have none.
pub(crate) fn lint(object: &Object, known: &[&PolicySet], inventory: &Inventory) -> Vec<Lint> {
    if !object.is(GROUP, POLICY) && !object.is(GROUP, EXEMPTION) {
        return Vec::new();
    }
    let own = PolicySet::compile([object]).unwrap_or_default();
    let policies = own.policies().iter();
    let mut lints: Vec<Lint> = policies.filter_map(|it| unmatched(it, inventory)).collect();
    if lints.is_empty() {
        lints.extend(own.policies().iter().filter_map(|policy| misspelled(policy, inventory)));
    }
    if let Some(policy) = own.policies().first() {
        lints.extend(ignored_namespace(policy, object));
        lints.extend(ignored_archive_lag(policy, object));
        lints.extend(misspelled_actions(policy, object));
    }
    lints.extend(own.exemptions().iter().filter_map(|exemption| unapproved(exemption, known)));
    // Nothing can be said to be missing from a set that is incomplete.
    let is_complete = |it: &&PolicySet| it.broken().is_empty() && !it.is_outdated();
    if known.iter().all(is_complete) {
        let known: Vec<&Policy> = known.iter().flat_map(|it| it.policies()).collect();
        for exemption in
            own.exemptions().iter().filter(|exemption| exemption.spec().overrides.is_none())
        {
            lints.extend(unknown_policies(exemption, &known));
            lints.extend(unknown_permits(exemption, &known));
        }
    }
    lints
}

/// Returns a lint if an object is a policy that selects nothing.
pub(crate) fn selects_nothing(object: &Object, inventory: &Inventory) -> Option<Lint> {
    let own = PolicySet::compile([object]).unwrap_or_default();
    unmatched(own.policies().first()?, inventory)
}

/// Returns a lint if the policy selects nothing. The built-in policies, which `init policy` drafts,
/// are meant for any cluster, with or without the namespaces and databases that they name.
fn unmatched(policy: &Policy, inventory: &Inventory) -> Option<Lint> {
    let (field, problem) = policy.protects.unmatched(inventory)?;
    let is_same = |built_in: &Policy| {
        built_in.protects == policy.protects
            && built_in.limits_databases() == policy.limits_databases()
    };
    (!PolicySet::built_in().policies().iter().any(is_same)).then(|| Lint {
        field: format!("spec.protects.{field}"),
        message: format!("policy {} selects {problem}", policy.name).into(),
    })
}

/// Returns a lint if a policy selects some of its namespaces, and seems to miss another by a typo.
fn misspelled(policy: &Policy, inventory: &Inventory) -> Option<Lint> {
    let (listed, meant) = policy.protects.misspelled_namespace(inventory)?;
    Some(Lint {
        field: "spec.protects.namespaces".to_owned(),
        message: format!(
            "policy {} names the unknown namespace {listed:?}{}",
            policy.name,
            did_you_mean(Some(meant))
        )
        .into(),
    })
}

/// The API server drops the namespace of a cluster-scoped object, so a policy with one protects more than it seems to.
fn ignored_namespace(policy: &Policy, object: &Object) -> Option<Lint> {
    let namespace =
        object.at(&["metadata", "namespace"])?.as_str().filter(|name| !name.is_empty())?;
    Some(Lint {
        field: "metadata.namespace".to_owned(),
        message: format!(
            "policy {} is cluster-scoped, so its namespace {namespace:?} is ignored; spec.protects.namespaces says where it applies",
            policy.name
        ).into(),
    })
}

fn ignored_archive_lag(policy: &Policy, object: &Object) -> Option<Lint> {
    let backup = &object.value()["spec"]["limits"]["database"]["backup"];
    if backup["maxArchiveLag"].is_null() || backup["requirePointInTime"] == true {
        return None;
    }

    Some(Lint {
        field: "spec.limits.database.backup.maxArchiveLag".to_owned(),
        message: format!(
            "the maxArchiveLag of policy {} has no effect without `requirePointInTime: true`",
            policy.name
        )
        .into(),
    })
}

/// CEL compares the name of an action as any other text, so a rule with a typo in one would never apply.
fn misspelled_actions(policy: &Policy, object: &Object) -> Vec<Lint> {
    let names = || Action::ALL.iter().map(|action| action.name());
    let rules = object.value()["spec"]["rules"].as_array().into_iter().flatten();

    let mut lints = Vec::new();
    for (index, rule) in rules.enumerate() {
        let expression = rule["expression"].as_str().unwrap_or_default();
        // The object itself has its tool's names for the actions.
        if !expression.contains(".action") || expression.contains("object.") {
            continue;
        }

        for text in expression.split(['\'', '"']).skip(1).step_by(2) {
            // Chaos tools write `pod-kill` for `PodKill`.
            let joined = text.replace('-', "");
            let is_meant =
                |name: &&str| name.eq_ignore_ascii_case(&joined) || is_typo_of(name, text);
            if names().all(|name| name != text)
                && let Some(meant) = names().find(is_meant)
            {
                lints.push(Lint {
                    field: format!("spec.rules[{index}].expression"),
                    message: format!(
                        "a rule of policy {} names the unknown action {text:?}{}",
                        policy.name,
                        did_you_mean(Some(meant))
                    )
                    .into(),
                });
            }
        }
    }
    lints
}

fn unapproved(exemption: &super::Exemption, known: &[&PolicySet]) -> Option<Lint> {
    let name = &exemption.name;
    let spec = exemption.spec();
    let guards = known.iter().flat_map(|set| set.guarding_exemptions());
    let guard = guards.max_by_key(|guard| spec.policies.contains(&guard.name));
    let message = match guard.filter(|_| !exemption.has_second_person) {
        Some(Policy { name: policy, .. }) if spec.policies.contains(policy) => advice![
            format!("Exemption {name} lifts nothing under policy {policy} yet: "),
            exemption.approval_hint()
        ],
        Some(Policy { name: policy, .. }) => advice![
            format!(
                "Exemption {name} lifts nothing yet for the pods that policy {policy} protects: "
            ),
            exemption.approval_hint()
        ],
        None if spec.approved_by == super::NOT_APPROVED && !exemption.has_second_person => {
            format!("Exemption {name} takes effect although it is {}", super::NOT_APPROVED).into()
        }
        None => return None,
    };
    Some(Lint { field: "spec.approvedBy".to_owned(), message })
}

fn unknown_policies(exemption: &super::Exemption, known: &[&Policy]) -> Vec<Lint> {
    let names = || known.iter().map(|it| it.name.as_str());
    let listed = exemption.spec().policies.iter().enumerate();
    let unknown = listed.filter(|(_, name)| names().all(|it| it != *name));
    let lint = |(index, name): (usize, &String)| Lint {
        field: format!("spec.policies[{index}]"),
        message: format!(
            "Exemption {} names the unknown policy {name:?}{}",
            exemption.name,
            did_you_mean(nearest(name, names()))
        )
        .into(),
    };
    unknown.map(lint).collect()
}

fn unknown_permits(exemption: &super::Exemption, known: &[&Policy]) -> Vec<Lint> {
    let spec = exemption.spec();
    let mut of_policies: Vec<String> = Vec::new();
    for policy in known.iter().filter(|policy| spec.policies.contains(&policy.name)) {
        of_policies.extend(policy.rules.permits());
        of_policies.extend(policy.windows.iter().flat_map(PolicyWindows::permits));
    }

    let listed = spec.permits.iter().map(|it| &it.0).enumerate();
    let unknown = listed.filter(|(_, it)| !permit::is_built_in(it) && !of_policies.contains(it));
    let lint = |(index, name): (usize, &String)| {
        let mut candidates: Vec<&str> = permit::built_in().collect();
        candidates.extend(of_policies.iter().map(String::as_str));
        Lint {
            field: format!("spec.permits[{index}]"),
            message: format!(
                "Exemption {} permits {name:?}, which is not a reason, limit or rule of its policies{}",
                exemption.name,
                did_you_mean(nearest(name, candidates))
            ).into(),
        }
    };
    unknown.map(lint).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::fixture::{Fixture, object, policy};
    use super::*;
    use crate::model::inventory::Origin;

    fn messages(object: &Object, known: &PolicySet, inventory: &Inventory) -> Vec<String> {
        let lints = lint(object, &[known], inventory).into_iter();
        lints.map(|it| format!("{}: {}", it.field, it.message.plain())).collect()
    }

    fn shop() -> Inventory {
        let namespace = |name: &str| {
            json!({"apiVersion": "v1", "kind": "Namespace",
                "metadata": {"name": name, "labels": {"environment": "production"}}})
        };
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "web", "namespace": "shop", "labels": {"tier": "frontend"}}});
        let objects = [namespace("shop"), namespace("idle"), pod].map(object);
        Inventory::from_objects(&objects, Origin::Recorded)
    }

    fn of_protects(protects: &Value, inventory: &Inventory) -> Vec<String> {
        let policy = policy(&json!({"protects": protects}));
        messages(&policy, &PolicySet::default(), inventory)
    }

    #[test]
    fn policy_that_selects_nothing_is_reported_with_its_selector() {
        let cases = [
            (
                json!({"namespaces": {"matchLabels": {"enviroment": "production"}}}),
                "namespaces: policy production selects no namespace: none matches \
                 enviroment=production; did you mean `environment`?",
            ),
            (
                json!({"namespaces": ["shpo"]}),
                "namespaces: policy production selects no namespace: none matches \
                 kubernetes.io/metadata.name=shpo; did you mean `shop`?",
            ),
            (
                json!({"namespaces": ["idle"]}),
                "namespaces: policy production selects no pods: there are none in the namespaces \
                 that match kubernetes.io/metadata.name=idle",
            ),
            (
                json!({"pods": {"matchLabels": {"tier": "front-end"}}}),
                "pods: policy production selects no pods: none matches tier=front-end; \
                 did you mean `frontend`?",
            ),
            (
                json!({"databases": ["MariaDB"]}),
                "databases: policy production selects no database: no selected pod belongs to one \
                 of the kinds [MariaDB]",
            ),
        ];
        for (protects, expected) in cases {
            let expected = format!("spec.protects.{expected}");
            assert_eq!(of_protects(&protects, &shop()), [expected]);
            let empty = Inventory::from_objects(&[], Origin::Manifests);
            for inventory in [empty, Inventory::new_unavailable("not listed yet")] {
                assert_eq!(of_protects(&protects, &inventory), [""; 0]);
            }
        }
        for protects in [json!({}), json!({"namespaces": ["shop", "elsewhere"]})] {
            assert_eq!(of_protects(&protects, &shop()), [""; 0]);
        }
    }

    #[test]
    fn typo_in_a_list_of_namespaces_is_reported() {
        let of = |names: &[&str]| of_protects(&json!({"namespaces": names}), &shop());
        assert_eq!(
            of(&["shop", "idel"]),
            [
                "spec.protects.namespaces: policy production names the unknown namespace \"idel\"; did you mean `idle`?"
            ]
        );
        let mistyped = policy(&json!({"protects": {"namespaces": ["shop", "idel"]}}));
        assert_eq!(selects_nothing(&mistyped, &shop()), None);

        // A numbered namespace may only be in another cluster, and one that is listed too is not missed.
        assert_eq!(of(&["shop", "idle2"]), [""; 0]);
        assert_eq!(of(&["shop", "idle", "idel"]), [""; 0]);
    }

    #[test]
    fn setting_or_rule_that_can_have_no_effect_is_reported() {
        let rule = |expression: &str| json!({"rules": [{"name": "a", "expression": expression}]});
        let backup = |settings: Value| json!({"limits": {"database": {"backup": settings}}});

        for (spec, expected) in [
            (rule("!('Podkill' in experiment.actions)"), Some("did you mean `PodKill`?")),
            (rule("!('PodKill' in experiment.actions)"), None),
            (backup(json!({"maxArchiveLag": "5m"})), Some("without `requirePointInTime: true`")),
            (backup(json!({"maxArchiveLag": "5m", "requirePointInTime": true})), None),
        ] {
            let empty = Inventory::from_objects(&[], Origin::Manifests);
            let found = messages(&policy(&spec), &PolicySet::default(), &empty);
            assert_eq!(found.len(), usize::from(expected.is_some()), "{spec}: {found:?}");
            assert!(found.iter().zip(expected).all(|(message, end)| message.ends_with(end)));
        }
    }

    #[test]
    fn selector_is_judged_by_the_namespaces_whose_labels_are_known() {
        let protects = json!({"namespaces": {"matchLabels": {"team": "shop"}}});
        let objects = [
            json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a", "namespace": "b"}}),
            json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "c"}}),
        ];
        let objects = objects.map(object);
        let of =
            |objects| of_protects(&protects, &Inventory::from_objects(objects, Origin::Recorded));
        assert_eq!(of(&objects[..1]), [""; 0]);
        assert!(of(&objects)[0].contains("no namespace whose labels are known"));
    }

    #[test]
    fn built_in_policies_are_not_reported() {
        let policies = super::super::built_in_policies();
        assert_eq!(policies.len(), 2);
        for policy in policies {
            assert_eq!(messages(policy, &PolicySet::default(), &shop()), [""; 0]);
        }
    }

    #[test]
    fn unknown_policies_and_reasons_of_an_exemption_are_reported() {
        let rules = json!([{"name": "owner", "expression": "true", "reason": "OwnerMissing"}]);
        let known = PolicySet::compile(&[policy(&json!({"rules": rules}))]).unwrap();
        let exemption = object(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
            "metadata": {"name": "drill"},
            "spec": {"reason": "drill", "approvedBy": "dba", "objects": {"names": ["*"]},
                "policies": ["production", "prodution"],
                "permits": ["OwnerMissing", "rule owner", "maxPods", "QuorumLoss", "rule ownr"],
                "from": "2026-11-21T10:00:00Z", "until": "2026-11-21T17:00:00Z"},
        }));
        let inventory = Fixture::new(3, 1).inventory;
        assert_eq!(
            messages(&exemption, &known, &inventory),
            [
                "spec.policies[1]: Exemption drill names the unknown policy \"prodution\"; \
                 did you mean `production`?",
                "spec.permits[3]: Exemption drill permits \"QuorumLoss\", which is not a reason, \
                 limit or rule of its policies; did you mean `QuorumLost`?",
                "spec.permits[4]: Exemption drill permits \"rule ownr\", which is not a reason, \
                 limit or rule of its policies; did you mean `rule owner`?",
            ]
        );
        for incomplete in [known.outdated(), PolicySet::unknown("forbidden")] {
            assert_eq!(messages(&exemption, &incomplete, &inventory), [""; 0]);
        }
    }
}
