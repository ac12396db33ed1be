//! Selects the pods that a policy protects. Matching uses the affected pods, never the namespace of
//! the chaos object.

use std::collections::BTreeSet;

use super::spelling::{did_you_mean, is_typo_of, nearest};
use crate::api::policy::{ExceptedDatabase, Protects};
use crate::base::object::{Field, Unreadable};
use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::base::selector_text::{NAMESPACE_NAME_LABEL, read_namespaces, read_valid};
use crate::model::assessment::ephemeral_engine;
use crate::model::inventory::Declared;
use crate::model::inventory::{
    EmptyWorkload, FamilyKind, Group, Inventory, Namespace, Pod, PodId, by_image, families,
    shipped_profiles,
};

/// The compiled `spec.protects` of a policy.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct ProtectedSelector {
    namespaces: LabelSelector,
    pods: LabelSelector,
    databases: Option<Vec<String>>,
    /// Those of `databases` that also select the engine of that name and its variants, such as `postgresql-ha`.
    engines: Vec<String>,
    except: Vec<ExceptedDatabase>,
}

impl ProtectedSelector {
    pub(super) fn compile(field: &Field<'_>, spec: Protects) -> Result<Self, Vec<Unreadable>> {
        let databases = spec.databases;
        let except = spec.except.unwrap_or_default();
        let kinds = field.get("databases").items().unwrap_or_default();
        let is_engine = |name: &str| by_image(name) == Some(name);
        let engines = databases.iter().flatten().filter(|name| is_engine(name)).cloned().collect();
        let others = kinds.iter().filter(|kind| !kind.required_string().is_ok_and(is_engine));
        let mut errors: Vec<_> = others.filter_map(|kind| validate_kind(kind).err()).collect();
        if databases.as_ref().is_some_and(Vec::is_empty) {
            let accepted = "at least one kind, or `*` for every database";
            errors.push(field.get("databases").unreadable(accepted));
        }
        for entry in field.get("except").items().unwrap_or_default() {
            for part in ["namespace", "name", "reason"].map(|name| entry.get(name)) {
                if part.required_string().is_ok_and(|text| text.trim().is_empty()) {
                    errors.push(part.unreadable("text that is not blank"));
                }
            }
        }
        let namespaces = read_namespaces(&field.get("namespaces"));
        match (namespaces, read_valid(&field.get("pods"))) {
            (Ok(namespaces), Ok(pods)) if errors.is_empty() => {
                Ok(Self { namespaces, pods, databases, engines, except })
            }
            (namespaces, pods) => {
                errors.extend(namespaces.err().into_iter().flatten().chain(pods.err()));
                Err(errors)
            }
        }
    }

    /// If nothing in the inventory is protected, returns the field that is responsible and a phrase
    /// that follows "selects". Returns `None` without namespaces or pods to judge by.
    pub(super) fn unmatched(&self, inventory: &Inventory) -> Option<(&'static str, String)> {
        let Self { namespaces, pods, .. } = self;
        inventory.namespaces().next().filter(|_| inventory.unavailable().is_none())?;
        let all = || inventory.namespaces().map(|(_, it)| it);
        let may_match = all().any(|it| self.covers_namespace(Some(it)));
        // Files often declare only some of their namespaces. The others may have any labels, and
        // must not hide a selector that matches none of those that are declared.
        let has_known = all().any(|it| it.known);
        if !may_match || has_known && !all().any(|it| namespaces.matches(&it.labels)) {
            let labels = all().flat_map(|it| &it.labels);
            let labels = labels.map(|(key, value)| (key.as_str(), value.as_str()));
            let hint = misspelling(namespaces, &labels.collect());
            let which = if may_match { " whose labels are known" } else { "" };
            let problem = format!("no namespace{which}: none matches {namespaces}{hint}");
            return Some(("namespaces", problem));
        }
        let groups = || inventory.groups().map(|(_, group)| group);
        let mut empty = inventory.empty_workloads().iter();
        // A proxy is not a member of its database, but its labels select the database too.
        let has_labels = |it: &&Pod| pods.matches(&it.labels);
        let is_selected = |name: &str| self.covers_namespace(inventory.namespace(name));
        let candidates =
            || inventory.pods().map(|(_, it)| it).filter(|it| is_selected(&it.namespace));
        let matching: BTreeSet<&str> =
            candidates().filter(has_labels).map(|it| it.namespace.as_str()).collect();
        let is_covered = |it: &Group| {
            self.covers(it, &[], inventory)
                || self.covers_kind(it, inventory) && matching.contains(it.namespace.as_str())
        };
        if inventory.pods().len() == 0
            || groups().any(is_covered)
            || empty.any(|it| self.covers_empty(it, inventory))
        {
            return None;
        }
        if candidates().next().is_none() {
            let problem =
                format!("no pods: there are none in the namespaces that match {namespaces}");
            return Some(("namespaces", problem));
        }
        if matching.is_empty() {
            let labels = candidates().flat_map(|it| it.labels.iter());
            let hint = misspelling(pods, &labels.collect());
            return Some(("pods", format!("no pods: none matches {pods}{hint}")));
        }
        let kinds = self.databases.as_ref()?.join(", ");
        let problem = format!("no database: no selected pod belongs to one of the kinds [{kinds}]");
        Some(("databases", problem))
    }

    /// Returns a listed namespace that does not exist, with an unlisted one whose name is one letter away.
    pub(super) fn misspelled_namespace<'s>(
        &'s self,
        inventory: &'s Inventory,
    ) -> Option<(&'s str, &'s str)> {
        let by_name = self.namespaces.requirements.iter().find(|requirement| {
            requirement.key == NAMESPACE_NAME_LABEL && requirement.operator == Operator::In
        })?;

        for listed in by_name.values.iter().filter(|name| inventory.namespace(name).is_none()) {
            let mut existing = inventory.namespaces().map(|(name, _)| name);
            let meant = existing.find(|name| {
                is_typo_of(listed, name) && by_name.values.iter().all(|other| other != name)
            });
            if let Some(meant) = meant {
                return Some((listed, meant));
            }
        }
        None
    }

    /// Returns the selectors on namespaces and on pods, unless only databases are protected.
    pub(super) fn label_selectors(&self) -> Option<(&LabelSelector, &LabelSelector)> {
        let selectors = (&self.namespaces, &self.pods);
        self.databases.is_none().then_some(selectors)
    }

    /// Returns true if the policy protects this database or workload. `others` are its pods that
    /// are not members.
    #[must_use]
    pub(crate) fn covers(&self, group: &Group, others: &[PodId], inventory: &Inventory) -> bool {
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
        self.covers_kind(group, inventory)
            && self.covers_namespace(namespace)
            && self.covers_pods(group.members.iter().chain(others), inventory)
    }

    /// Like [`Self::covers`], for a workload without pods. Its future pods will have the labels of
    /// its template.
    pub(super) fn covers_empty(&self, workload: &EmptyWorkload, inventory: &Inventory) -> bool {
        let EmptyWorkload { group, labels, .. } = workload;
        self.covers_kind(group, inventory)
            && self.covers_namespace(inventory.namespace(&group.namespace))
            && labels.as_ref().is_none_or(|it| self.pods.matches(it))
    }

    /// Like [`Self::covers`], for a database of which only the declaration is known. Its pods could have any labels.
    pub(crate) fn covers_declared(&self, declared: &Declared, inventory: &Inventory) -> bool {
        let group = &declared.group;
        self.exception(group).is_none()
            && self.covers_engine(group, Some(&declared.engine))
            && self.covers_namespace(inventory.namespace(&group.namespace))
    }

    /// A namespace that is not in the inventory could have any labels, so every policy covers it.
    /// If only its pods were observed, only its name label is known.
    pub(crate) fn covers_namespace(&self, namespace: Option<&Namespace>) -> bool {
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

    /// Returns the reason for which the policy leaves this database out. An application of the same name stays protected.
    pub(crate) fn exception(&self, group: &Group) -> Option<&str> {
        if group.database.is_none() && group.api_group == "apps" {
            return None;
        }
        let mut entries = self.except.iter();
        let entry = entries.find(|entry| {
            group.namespace == entry.namespace.as_str() && group.name == entry.name.as_str()
        })?;
        Some(&entry.reason)
    }

    fn covers_kind(&self, group: &Group, inventory: &Inventory) -> bool {
        if self.exception(group).is_some() || group.is_twin() {
            return false;
        }
        if self.databases.is_none() {
            return true;
        }

        let engine = group.database.as_ref().map(|database| database.engine.as_str());
        self.covers_engine(group, engine.or_else(|| ephemeral_engine(inventory, group)))
    }

    fn covers_engine(&self, group: &Group, engine: Option<&str>) -> bool {
        let Some(kinds) = &self.databases else { return true };
        let Some(own) = engine else { return false };

        let named = |kind: &String| kind == "*" || group.has_kind(kind) || own == kind;
        let is_variant = |engine: &String| {
            let rest = own.strip_prefix(engine.as_str());
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('-'))
        };
        kinds.iter().any(named) || self.engines.iter().any(is_variant)
    }

    /// Whether it is known to protect all that `other` does, in any cluster.
    pub(super) fn includes(&self, other: &Self) -> bool {
        let has_kinds = match (&self.databases, &other.databases) {
            (None, _) => true,
            (Some(_), None) => false,
            (Some(own), Some(_)) if own.iter().any(|kind| kind == "*") => true,
            (Some(own), Some(kinds)) => kinds.iter().all(|kind| own.contains(kind)),
        };
        let is_left_out_by_other = |own: &ExceptedDatabase| {
            let mut others = other.except.iter();
            others.any(|entry| entry.namespace == own.namespace && entry.name == own.name)
        };
        has_kinds
            && self.except.iter().all(is_left_out_by_other)
            && implies(&other.namespaces, &self.namespaces)
            && implies(&other.pods, &self.pods)
    }
}

/// Whether all labels that match `narrow` are known to match `wide`.
fn implies(narrow: &LabelSelector, wide: &LabelSelector) -> bool {
    let follows = |wanted: &Requirement, given: &Requirement| {
        let is_wanted = |value: &String| wanted.values.contains(value);
        match (given.operator, wanted.operator) {
            (Operator::In, Operator::In) => given.values.iter().all(is_wanted),
            (Operator::In, Operator::NotIn) => !given.values.iter().any(is_wanted),
            (Operator::NotIn, Operator::NotIn) => {
                wanted.values.iter().all(|value| given.values.contains(value))
            }
            (Operator::In | Operator::Exists, Operator::Exists)
            | (Operator::DoesNotExist, Operator::DoesNotExist | Operator::NotIn) => true,
            _ => false,
        }
    };
    wide.requirements.iter().all(|wanted| {
        narrow.requirements.iter().any(|given| given.key == wanted.key && follows(wanted, given))
    })
}

/// Suggests the key or value among `labels` that a selector was probably meant to have.
fn misspelling(selector: &LabelSelector, labels: &BTreeSet<(&str, &str)>) -> String {
    let meant = selector.requirements.iter().find_map(|wanted| {
        let with_key = labels.iter().filter(|(key, _)| *key == wanted.key);
        let values: Vec<&str> = with_key.map(|(_, value)| *value).collect();
        if values.is_empty() {
            return nearest(&wanted.key, labels.iter().map(|(key, _)| *key));
        }
        let mut absent = wanted.values.iter().filter(|it| !values.contains(&it.as_str()));
        absent.find_map(|it| nearest(it, values.iter().copied()))
    });
    did_you_mean(meant)
}

/// Workload kinds that identify databases which are not managed by an operator.
pub(crate) const WORKLOAD_KINDS: [&str; 5] =
    ["DaemonSet", "Deployment", "Pod", "ReplicaSet", "StatefulSet"];

/// Rejects a kind that no database can have, because the policy would silently protect nothing. An
/// unknown kind is accepted if its API group is unknown too.
fn validate_kind(field: &Field<'_>) -> Result<(), Unreadable> {
    let text = field.required_string()?;
    let kinds: Vec<&str> = families().map(|it| it.kind).chain(WORKLOAD_KINDS).collect();
    let mut resources = shipped_profiles().iter().flat_map(|it| &it.resource);
    let is_valid = match text.split_once('.') {
        Some((kind, api_group)) => {
            let related = families().filter(|it| it.kind == kind || it.group == api_group);
            let related: Vec<_> = related.collect();
            let is_exact = |it: &FamilyKind| it.kind == kind && it.group == api_group;
            related.is_empty() || related.iter().any(is_exact)
        }
        None => {
            text == "*"
                || kinds.contains(&text)
                || resources.any(|it| it.kind == text)
                || may_name_profile(text, &kinds)
        }
    };
    if is_valid {
        return Ok(());
    }
    Err(field.unreadable(format!(
        "\"*\", one of {}, another kind qualified with its API group, or the name of a profile or engine{}",
        kinds.join(", "),
        did_you_mean(nearest(text, kinds.iter().copied()))
    )))
}

/// Whether a name can be that of a profile or an engine, and is not a kind in the wrong case.
fn may_name_profile(name: &str, kinds: &[&str]) -> bool {
    let is_valid = |it: char| it.is_ascii_lowercase() || it.is_ascii_digit() || it == '-';
    let singular = name.strip_suffix('s').unwrap_or(name);
    let is_kind = |kind: &&str| [name, singular].contains(&kind.to_lowercase().as_str());
    !name.is_empty() && name.chars().all(is_valid) && !kinds.iter().any(is_kind)
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::PolicySet;
    use super::super::fixture::{Fixture, object, policy};
    use crate::model::inventory::{EmptyWorkload, Inventory, Labels, Origin};

    /// Returns true if a policy with this `protects` covers the StatefulSet shop/ledger, as a
    /// database or as a plain workload.
    fn covers(protects: &Value, is_database: bool) -> bool {
        let fixture = if is_database { Fixture::database(3, 1) } else { Fixture::new(3, 1) };
        let set = PolicySet::compile(&[policy(&json!({"protects": protects}))]).unwrap();
        let protected = &set.policies()[0].protects;
        protected.covers(&fixture.group, &[], &fixture.inventory)
    }

    #[test]
    fn group_matches_by_its_namespace_and_any_of_its_pods() {
        let cases = [
            (json!({}), true),
            (json!({"namespaces": {"matchLabels": {"environment": "production"}}}), true),
            (json!({"namespaces": {"matchLabels": {"kubernetes.io/metadata.name": "shop"}}}), true),
            (json!({"namespaces": {"matchLabels": {"environment": "staging"}}}), false),
            (json!({"pods": {"matchLabels": {"role": "primary"}}}), true),
            (json!({"pods": {"matchLabels": {"role": "arbiter"}}}), false),
            (json!({"namespaces": {}, "pods": {}}), true),
            (json!({"namespaces": ["other", "shop"]}), true),
            (json!({"namespaces": ["other"]}), false),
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
            (json!({"databases": ["PerconaXtraDBCluster", "StatefulSet"]}), true),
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
            (json!({"namespaces": {"matchLabels": {"environment": "staging"}}}), false),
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
            (json!({"environment": "staging", "kubernetes.io/metadata.name": "other"}), false),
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
