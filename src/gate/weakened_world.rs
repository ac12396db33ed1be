//! Finds the edits of workloads, labels or a snapshot by which the same policies come to allow more.

use std::collections::BTreeMap;

use serde_json::json;

use super::files::is_missing_from;
use super::weakened_policies::{RELAXED_BECAUSE, with_reason};
use super::{Commit, Finding, World};
use crate::api::policy::edition::effective_spec;
use crate::api::policy::{GROUP, POLICY};
use crate::base::object::{Object, api_version, short_list};
use crate::guard::policy::{Enforcement, Reason, Violation};
use crate::model::inventory::{Group, GroupId, Inventory, Labels, Namespace, TRUSTED_NAMESPACES};

/// The API group, kind, namespace and name of what was edited.
type Subject = [String; 4];

/// What allows more about one object.
#[derive(Default)]
struct Edit {
    changes: Vec<String>,
    /// The new reason that the object gives.
    reason: Option<String>,
}

/// One cluster, at the base and after the change.
struct Worlds<'w> {
    base: &'w World<'w>,
    before: &'w Inventory,
    after: &'w Inventory,
    /// The world of the changed files, if they declare a database that their snapshot lacks.
    declared: Option<&'w Inventory>,
    /// Whether either of them is a snapshot. In files alone, a missing database is judged as a removal.
    has_snapshot: bool,
    /// The labels by which the policies of the base let pods opt in.
    opt_ins: Vec<(String, String)>,
    /// The text of their CEL expressions.
    expressions: String,
}

/// Takes each cluster of the base with its successor.
pub(super) fn find(commit: &Commit<'_>, pairs: &[(&World<'_>, &World<'_>)]) -> Vec<Finding> {
    let has_snapshot = commit.before.has_snapshot || commit.after.has_snapshot;
    let mut edits = BTreeMap::new();
    for (base, head) in pairs.iter().filter(|(base, _)| !base.identity.is_manual) {
        Worlds::of(base, head, has_snapshot).compare(&mut edits);
    }

    let mut found = Vec::new();
    for ([group, kind, namespace, name], edit) in edits {
        let metadata = if namespace.is_empty() {
            json!({"name": name})
        } else {
            json!({"name": name, "namespace": namespace})
        };
        let subject =
            json!({"apiVersion": api_version(&group, "v1"), "kind": kind, "metadata": metadata});
        let Ok(subject) = Object::new(subject) else { continue };
        let manifest = commit.after.objects.iter().find(|placed| {
            let own = placed.object.reference();
            [&own.kind, &own.namespace, &own.name] == [&kind, &namespace, &name]
        });
        let remedy = match manifest {
            Some(_) if !commit.after.has_snapshot => format!(
                "if that is meant, give it the annotation `{RELAXED_BECAUSE}` with a new reason"
            ),
            Some(_) | None => {
                "if that is meant, give .firebreak.yaml a new reason, as `relaxedBecause: REASON`"
                    .to_owned()
            }
        };
        let violation = Violation {
            message: format!("the change allows more: {}", short_list(edit.changes)),
            remedy: remedy.into(),
            enforcement: Enforcement::Deny,
            ..Violation::new(Reason::PolicyWeakened)
        };
        let source =
            manifest.map_or_else(|| commit.project_file.clone(), |placed| placed.source.clone());
        found.push(Finding::of(source, &subject, with_reason(violation, edit.reason.as_deref())));
    }
    found
}

fn new_reason(old: Option<&str>, new: Option<&str>) -> Option<String> {
    new.filter(|reason| !reason.trim().is_empty() && new != old).map(str::to_owned)
}

impl<'w> Worlds<'w> {
    fn of(base: &'w World<'w>, head: &'w World<'w>, has_snapshot: bool) -> Self {
        let mut worlds = Self {
            base,
            before: base.inventory,
            after: head.inventory,
            declared: head.declared,
            has_snapshot,
            opt_ins: Vec::new(),
            expressions: String::new(),
        };
        let applied = base.documents.applied.iter().map(|applied| applied.located.0);
        for policy in applied.filter(|object| object.is(GROUP, POLICY)) {
            let spec = effective_spec(policy);
            let opt_in = ["label", "value"].map(|field| spec["limits"]["optIn"][field].as_str());
            if let [Some(label), Some(value)] = opt_in {
                worlds.opt_ins.push((label.to_owned(), value.to_owned()));
            }
            let lists = ["matchConditions", "rules", "variables"].map(|list| spec[list].as_array());
            let expressions = lists
                .into_iter()
                .flatten()
                .flatten()
                .filter_map(|entry| entry["expression"].as_str());
            worlds.expressions.extend(expressions);
        }
        worlds
    }

    fn compare(&self, edits: &mut BTreeMap<Subject, Edit>) {
        let mut add = |subject: [&str; 4], changes: Vec<String>, reason: Option<String>| {
            if !changes.is_empty() {
                let edit = edits.entry(subject.map(str::to_owned)).or_default();
                edit.changes.extend(changes);
                edit.reason = reason;
            }
        };
        let reason_of_namespace = |name: &str| {
            let [old, new] = [self.before, self.after].map(|world| {
                Some(world.namespace(name)?.annotations.get(RELAXED_BECAUSE)?.as_str())
            });
            new_reason(old, new)
        };
        for (name, old) in self.before.namespaces() {
            if let Some(new) = self.after.namespace(name) {
                add(
                    ["", "Namespace", "", name],
                    self.of_namespace(old, new),
                    reason_of_namespace(name),
                );
            }
        }
        for (_, old) in self.before.groups().filter(|(_, group)| !group.is_scratch) {
            let mut others = self.after.groups_in(&old.namespace);
            let Some((id, new)) =
                others.find(|(_, new)| new.resource() == old.resource() && new.unit == old.unit)
            else {
                add(old.resource(), Vec::from_iter(self.of_missing(old)), None);
                continue;
            };
            let reason = new_reason(
                old.annotations.get(RELAXED_BECAUSE),
                new.annotations.get(RELAXED_BECAUSE),
            );
            let mut changes = self.of_database(old, id, new);
            changes.extend(self.of_pod_labels(old, new));
            let unprotected = self.unprotected(old, new);
            let [was, is] = [self.before, self.after]
                .map(|world| world.namespace(&old.namespace).map(|own| (&own.labels, own.known)));
            if was != is && is.is_some_and(|(_, is_known)| is_known) {
                add(
                    ["", "Namespace", "", &old.namespace],
                    unprotected,
                    reason_of_namespace(&old.namespace),
                );
            } else {
                changes.extend(unprotected);
            }
            add(old.resource(), changes, reason);
        }
    }

    fn of_namespace(&self, old: &Namespace, new: &Namespace) -> Vec<String> {
        let keys = old.labels.keys().chain(new.labels.keys());
        let mut changes: Vec<String> = keys
            .filter_map(|key| {
                self.of_label(
                    key,
                    old.labels.get(key).map(String::as_str),
                    new.labels.get(key).map(String::as_str),
                )
            })
            .collect();
        let [was_trusted, trusted] = [old, new].map(|own| {
            let list = own.annotations.get(TRUSTED_NAMESPACES).map_or("", String::as_str);
            list.split(',').map(str::trim).filter(|name| !name.is_empty()).collect::<Vec<_>>()
        });
        let added = trusted.into_iter().filter(|name| !was_trusted.contains(name));
        changes.extend(added.map(|name| format!("it now trusts namespace {name}")));
        changes
    }

    fn of_label(&self, key: &str, old: Option<&str>, new: Option<&str>) -> Option<String> {
        let is_quoted = |quote: char| self.expressions.contains(&format!("{quote}{key}{quote}"));
        if old == new {
            None
        } else if self.opt_ins.iter().any(|(label, value)| label == key && new == Some(value)) {
            Some(format!("it opts in to chaos with the label {key}"))
        } else if is_quoted('"')
            || is_quoted('\'')
            || self.expressions.contains(&format!("abels.{key}"))
        {
            Some(format!("a rule reads its label {key}"))
        } else {
            None
        }
    }

    /// Compares the labels that all pods of a group have. The others belong to a member or its role.
    fn of_pod_labels(&self, old: &Group, new: &Group) -> Vec<String> {
        if self.opt_ins.is_empty() && self.expressions.is_empty() {
            return Vec::new();
        }
        let [before, after] = [(self.before, old), (self.after, new)].map(|(world, group)| {
            let mut pods = group.members.iter().map(|member| &world.pod(*member).labels);
            let mut common: BTreeMap<&str, &str> =
                pods.next().into_iter().flat_map(Labels::iter).collect();
            for labels in pods {
                common.retain(|key, value| labels.get(key) == Some(*value));
            }
            common
        });
        let keys = before.keys().chain(after.keys());
        keys.filter_map(|key| self.of_label(key, before.get(key).copied(), after.get(key).copied()))
            .collect()
    }

    fn of_missing(&self, old: &Group) -> Option<String> {
        let is_declared = self.declared.is_some_and(|declared| !is_missing_from(declared, old));
        let is_scaled_down = self
            .after
            .empty_workloads()
            .iter()
            .any(|empty| empty.group.resource() == old.resource());
        let is_hidden =
            old.database.is_some() && self.has_snapshot && !is_declared && !is_scaled_down;
        is_hidden.then(|| {
            "the world no longer has this database, so later checks cannot protect it".to_owned()
        })
    }

    fn of_database(&self, old: &Group, id: GroupId, new: &Group) -> Vec<String> {
        let change = match (&old.database, &new.database) {
            // The loss of its volume is judged as a removal.
            (Some(_), None) if self.after.engine_without_volume(id).is_none() => {
                "it is no longer recognized as a database, so its primary, its quorum and its data are not guarded".to_owned()
            }
            // An operator's own settings change the database. A profile or an annotation changes only how it is read.
            (Some(before), Some(after))
                if old.size == new.size
                    && after.quorum.needs() < before.quorum.needs()
                    && (before.profile.is_some() || before.recognised_by != after.recognised_by) =>
            {
                format!("its quorum counts as {} members, and no longer as {}", after.quorum.needs(), before.quorum.needs())
            }
            _ => return Vec::new(),
        };
        vec![change]
    }

    /// Names the policies of the base that protect a group only as it was.
    fn unprotected(&self, old: &Group, new: &Group) -> Vec<String> {
        // Without pods, a group counts as protected by every policy that its labels might match.
        let is_scaled_up = old.members.is_empty() && !new.members.is_empty();
        if is_scaled_up || old.database.is_some() && new.database.is_none() {
            return Vec::new();
        }
        let policies = self.base.policies.policies().iter();
        policies
            .filter(|policy| policy.strictest_enforcement() != Enforcement::Audit)
            .filter(|policy| {
                policy.protects.covers(old, &[], self.before)
                    && !policy.protects.covers(new, &[], self.after)
            })
            .map(|policy| format!("policy {} no longer protects {old}", policy.name))
            .collect()
    }
}
