//! Selects the pods that a policy protects. Matching uses the affected pods, never the namespace of
//! the chaos object.

use crate::inventory::{EmptyWorkload, FamilyKind, Group, Inventory, Namespace, PodId, families};
use crate::object::{Field, Unreadable};
use crate::selector::LabelSelector;
use crate::selector_text::read_valid;

/// The compiled `spec.protects` of a policy.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ProtectedSelector {
    namespaces: LabelSelector,
    pods: LabelSelector,
    databases: Option<Vec<String>>,
}

impl ProtectedSelector {
    pub(super) fn compile(
        field: &Field<'_>,
        databases: Option<Vec<String>>,
    ) -> Result<Self, Unreadable> {
        if databases.as_ref().is_some_and(Vec::is_empty) {
            let accepted = "at least one kind, or `*` for every database";
            return Err(field.get("databases").unreadable(accepted));
        }
        for kind in field.get("databases").items()? {
            validate_kind(&kind)?;
        }
        Ok(Self {
            namespaces: read_valid(&field.get("namespaces"))?,
            pods: read_valid(&field.get("pods"))?,
            databases,
        })
    }

    /// Returns true if the policy protects this database or workload. `others` are its pods that
    /// are not members.
    #[must_use]
    pub fn covers(&self, group: &Group, others: &[PodId], inventory: &Inventory) -> bool {
        let namespace = inventory.namespace(&group.namespace);
        self.covers_in(group, namespace, others, inventory)
    }

    /// Like [`Self::covers`], for a group whose namespace has already been looked up.
    pub(super) fn covers_in(
        &self,
        group: &Group,
        namespace: Option<&Namespace>,
        others: &[PodId],
        inventory: &Inventory,
    ) -> bool {
        self.covers_kind(group)
            && self.covers_namespace(namespace)
            && self.covers_pods(group.members.iter().chain(others), inventory)
    }

    /// Like [`Self::covers`], for a workload without pods. Its future pods will have the labels of
    /// its template.
    pub(super) fn covers_empty(&self, workload: &EmptyWorkload, inventory: &Inventory) -> bool {
        let EmptyWorkload { group, labels, .. } = workload;
        self.covers_kind(group)
            && self.covers_namespace(inventory.namespace(&group.namespace))
            && labels.as_ref().is_none_or(|it| self.pods.matches(it))
    }

    /// A namespace that is not in the inventory could have any labels, so every policy covers it.
    /// If only its pods were observed, only its name label is known.
    fn covers_namespace(&self, namespace: Option<&Namespace>) -> bool {
        let Some(Namespace { labels, known, .. }) = namespace else {
            return true;
        };
        let may_have = |key: &String| !known && !labels.contains_key(key);
        let mut requirements = self.namespaces.requirements.iter();
        requirements.all(|it| it.matches(labels) || may_have(&it.key))
    }

    /// A workload whose pods are unknown could have any labels, so it is covered.
    fn covers_pods<'a>(
        &self,
        pods: impl Iterator<Item = &'a PodId>,
        inventory: &Inventory,
    ) -> bool {
        if self.pods.is_empty() {
            return true;
        }
        let mut pods = pods.map(|pod| &inventory.pod(*pod).labels).peekable();
        pods.peek().is_none() || pods.any(|labels| self.pods.matches(labels))
    }

    fn covers_kind(&self, group: &Group) -> bool {
        let Some(kinds) = &self.databases else {
            return true;
        };
        let named = |kind: &String| match kind.split_once('.') {
            Some((kind, api_group)) => group.kind == kind && group.api_group == api_group,
            None => kind == "*" || group.kind == *kind,
        };
        group.database.is_some() && kinds.iter().any(named)
    }
}

/// Workload kinds that identify databases which are not managed by an operator.
const WORKLOAD_KINDS: [&str; 5] = [
    "DaemonSet",
    "Deployment",
    "Pod",
    "ReplicaSet",
    "StatefulSet",
];

/// Rejects a kind that no database can have, because the policy would silently protect nothing. An
/// unknown kind is accepted if its API group is unknown too.
fn validate_kind(field: &Field<'_>) -> Result<(), Unreadable> {
    let text = field.required_string()?;
    let is_valid = match text.split_once('.') {
        Some((kind, api_group)) => {
            let related = families().filter(|it| it.kind == kind || it.group == api_group);
            let related: Vec<_> = related.collect();
            let is_exact = |it: &FamilyKind| it.kind == kind && it.group == api_group;
            related.is_empty() || related.iter().any(is_exact)
        }
        None => {
            text == "*" || WORKLOAD_KINDS.contains(&text) || families().any(|it| it.kind == text)
        }
    };
    if is_valid {
        return Ok(());
    }
    let kinds: Vec<&str> = families().map(|it| it.kind).chain(WORKLOAD_KINDS).collect();
    Err(field.unreadable(format!(
        "\"*\", one of {}, or another kind qualified with its API group",
        kinds.join(", ")
    )))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::PolicySet;
    use super::super::fixture::{Fixture, object, policy};
    use crate::inventory::{EmptyWorkload, Inventory, Labels, Origin};

    /// Returns true if a policy with this `protects` covers the StatefulSet shop/ledger, as a
    /// database or as a plain workload.
    fn covers(protects: &Value, is_database: bool) -> bool {
        let fixture = if is_database {
            Fixture::database(3, 1)
        } else {
            Fixture::new(3, 1)
        };
        let set = PolicySet::compile(&[policy(&json!({"protects": protects}))]).unwrap();
        let protected = &set.policies()[0].protects;
        protected.covers(&fixture.group, &[], &fixture.inventory)
    }

    #[test]
    fn group_matches_by_its_namespace_and_any_of_its_pods() {
        let cases = [
            (json!({}), true),
            (
                json!({"namespaces": {"matchLabels": {"environment": "production"}}}),
                true,
            ),
            (
                json!({"namespaces": {"matchLabels": {"kubernetes.io/metadata.name": "shop"}}}),
                true,
            ),
            (
                json!({"namespaces": {"matchLabels": {"environment": "staging"}}}),
                false,
            ),
            (json!({"pods": {"matchLabels": {"role": "primary"}}}), true),
            (json!({"pods": {"matchLabels": {"role": "arbiter"}}}), false),
            (json!({"namespaces": {}, "pods": {}}), true),
            (
                json!({"namespaces": {"matchLabels": {"environment": "production"}},
                "pods": {"matchLabels": {"role": "arbiter"}}}),
                false,
            ),
        ];
        for (protects, expected) in cases {
            assert_eq!(covers(&protects, false), expected, "{protects}");
        }
    }

    #[test]
    fn database_policy_does_not_cover_plain_workloads() {
        let cases = [
            (json!({"databases": ["*"]}), true),
            (json!({"databases": ["StatefulSet"]}), true),
            (json!({"databases": ["StatefulSet.apps"]}), true),
            (
                json!({"databases": ["PerconaXtraDBCluster", "StatefulSet"]}),
                true,
            ),
            (json!({"databases": ["StatefulSet.other.dev"]}), false),
            (json!({"databases": ["PerconaXtraDBCluster"]}), false),
        ];
        for (protects, expected) in cases {
            assert_eq!(covers(&protects, true), expected, "{protects}");
            assert!(!covers(&protects, false), "{protects}");
        }
    }

    #[test]
    fn a_workload_without_pods_is_covered_by_its_kind_and_its_namespace() {
        let fixture = Fixture::new(3, 1);
        let workload = EmptyWorkload {
            group: fixture.group.clone(),
            labels: None,
            annotations: Labels::default(),
        };
        let cases = [
            (json!({}), true),
            (json!({"databases": ["*"]}), false),
            (
                json!({"namespaces": {"matchLabels": {"environment": "staging"}}}),
                false,
            ),
        ];
        for (protects, expected) in cases {
            let set = PolicySet::compile(&[policy(&json!({"protects": protects}))]).unwrap();
            let protected = &set.policies()[0].protects;
            let covers = protected.covers_empty(&workload, &fixture.inventory);
            assert_eq!(covers, expected, "{protects}");
        }
    }

    #[test]
    fn unknown_namespace_matches_any_selector() {
        let mut fixture = Fixture::new(3, 1);
        fixture.group.namespace = "elsewhere".into();
        let staging = json!({"namespaces": {"matchLabels": {"environment": "staging"}}});
        let set = PolicySet::compile(&[policy(&json!({"protects": staging}))]).unwrap();
        let protected = &set.policies()[0].protects;
        assert!(protected.covers(&fixture.group, &[], &fixture.inventory));
    }

    #[test]
    fn inferred_namespace_matches_any_label_except_another_name() {
        let mut fixture = Fixture::new(3, 1);
        let pod = json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "ledger-0", "namespace": "shop"}});
        fixture.inventory = Inventory::from_objects(&[object(pod)], Origin::Recorded);
        let cases = [
            (json!({"environment": "staging"}), true),
            (json!({"kubernetes.io/metadata.name": "shop"}), true),
            (json!({"kubernetes.io/metadata.name": "other"}), false),
            (
                json!({"environment": "staging", "kubernetes.io/metadata.name": "other"}),
                false,
            ),
        ];
        for (labels, expected) in cases {
            let protects = json!({"namespaces": {"matchLabels": labels}});
            let set = PolicySet::compile(&[policy(&json!({"protects": protects}))]).unwrap();
            let protected = &set.policies()[0].protects;
            let covers = protected.covers(&fixture.group, &[], &fixture.inventory);
            assert_eq!(covers, expected, "{protects}");
        }
    }
}
