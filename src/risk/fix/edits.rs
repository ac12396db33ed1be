//! Collects the changes of a plan, both as requests and as the clauses of a sentence.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::layout::Layout;
use super::{Action, Change, Remedy};
use crate::base::advice::Advice;
use crate::base::object::{Object, ObjectRef};
use crate::base::selector::LabelSelector;
use crate::model::inventory::PodId;
use crate::operators::DatabaseOperator;
use crate::risk::Subject;

/// Labels that identify the members of a database, and that no failover or upgrade changes.
const STABLE_LABELS: [&str; 10] = [
    "app",
    "app.kubernetes.io/component",
    "app.kubernetes.io/instance",
    "app.kubernetes.io/name",
    "app.kubernetes.io/replset",
    "application",
    "cluster-name",
    "component",
    "name",
    "release",
];

pub(super) struct Edits<'a, 'i> {
    pub(super) subject: &'a Subject<'i>,
    original: Option<&'i Object>,
    /// A copy of the resource with the edits so far.
    edited: Option<Value>,
    merge_patch: Value,
    /// The pointer of the list entry that was edited. A merge patch would replace its whole list.
    entry: Option<String>,
    /// `path: value` of each field that is set.
    settings: Vec<String>,
    clauses: Vec<String>,
    /// The changes to other objects, which follow the resource's.
    others: Vec<Change>,
    /// Whether a clause is only a goal, so that the requests alone would not end the finding.
    has_goal: bool,
    pub(super) restarts_members: bool,
}

impl<'a, 'i> Edits<'a, 'i> {
    pub(super) fn new(subject: &'a Subject<'i>) -> Self {
        let definition =
            subject.inventory.definition(subject.id).filter(|_| subject.operator.is_some());
        let original = definition.and_then(|definition| definition.resource.as_deref());
        Self {
            subject,
            original,
            edited: original.map(|resource| resource.value().clone()),
            merge_patch: json!({}),
            entry: None,
            settings: Vec::new(),
            clauses: Vec::new(),
            others: Vec::new(),
            has_goal: false,
            restarts_members: false,
        }
    }

    pub(super) fn resource(&self) -> Option<&Value> {
        self.edited.as_ref()
    }

    /// Replaces `[]` in a path with the index of the members' entry. Fails if no single entry is theirs.
    fn resolve(&self, path: &str) -> Option<(String, Option<String>)> {
        let pointer = |path: &str| format!("/{}", path.replace('.', "/"));
        let Some((list, rest)) = path.split_once("[].") else {
            return Some((pointer(path), None));
        };
        let entries = self.resource()?.pointer(&pointer(list))?.as_array()?;
        let unit = &self.subject.group.unit;
        let named = entries.iter().position(|entry| entry["name"] == unit.as_str());
        let index = named.or((unit.is_empty() && entries.len() == 1).then_some(0))?;
        let entry = format!("{}/{index}", pointer(list));
        Some((format!("{entry}{}", pointer(rest)), Some(entry)))
    }

    /// Returns a field of the resource, which is `null` if it is not set.
    pub(super) fn get(&self, path: &str) -> Option<Value> {
        Some(self.resource()?.pointer(&self.resolve(path)?.0).cloned().unwrap_or_default())
    }

    /// Sets a field without a clause. `null` removes it. Returns whether that is a change.
    pub(super) fn write(&mut self, path: &str, value: Value) -> Option<bool> {
        if self.get(path)? == value {
            return Some(false);
        }
        let (pointer, entry) = self.resolve(path)?;
        let base = entry.clone().unwrap_or_default();
        let keys = pointer.strip_prefix(&base)?.rsplit('/').filter(|key| !key.is_empty());
        let patch = keys.fold(value, |inner, key| json!({key: inner}));
        json_patch::merge(self.edited.as_mut()?.pointer_mut(&base)?, &patch);
        if entry.is_none() {
            add_to_patch(&mut self.merge_patch, patch);
        }
        self.entry = entry.or(self.entry.take());
        Some(true)
    }

    /// Sets a field, and says so unless it has that value already.
    pub(super) fn set(&mut self, path: &str, value: Value) -> Option<bool> {
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let is_changed = self.write(path, value)?;
        if is_changed {
            self.settings.push(format!("`{}: {text}`", self.display(path)));
        }
        Some(is_changed)
    }

    /// Returns a path as a user would look it up.
    pub(super) fn display(&self, path: &str) -> String {
        let entry = self.resolve(path).and_then(|(_, entry)| entry).unwrap_or_default();
        path.replace("[]", &format!("[{}]", entry.rsplit('/').next().unwrap_or_default()))
    }

    pub(super) fn say(&mut self, clause: String) {
        self.clauses.push(clause);
    }

    pub(super) fn change(&mut self, clause: String, object: ObjectRef, action: Action) {
        self.say(clause);
        self.others.push(Change { object, action });
    }

    pub(super) fn goal(&mut self, clause: String) {
        self.say(clause);
        self.has_goal = true;
    }

    /// Sets the number of members. Fails if the operator has no field for it.
    pub(super) fn resize(&mut self, size: u32) -> Option<()> {
        let present = self.subject.group.size;
        if size != present {
            let path = self.subject.settings().size?;
            // Arbiters and the like are members that this field does not count.
            let counted = self.get(path)?.as_u64().unwrap_or(present.into());
            self.set(path, json!(counted.saturating_add((size - present).into())))?;
        }
        Some(())
    }

    /// Returns labels that select all members, and no other pod.
    pub(super) fn selector(&self) -> Option<Value> {
        let Subject { inventory, group, .. } = self.subject;
        let members = || group.members.iter().map(|member| inventory.pod(*member));
        let first = members().next()?;
        let of_operators = DatabaseOperator::all().flat_map(|operator| operator.pods.stable_labels);
        let labels: BTreeMap<String, String> = STABLE_LABELS
            .into_iter()
            .chain(of_operators.copied())
            .filter_map(|key| Some((key, first.labels.get(key)?)))
            .filter(|(key, value)| members().all(|member| member.label(key) == *value))
            .map(|(key, value)| (key.to_owned(), value.to_owned()))
            .collect();
        let selected: Vec<PodId> =
            inventory.pods_matching(&group.namespace, &LabelSelector::equalities(&labels));
        (!labels.is_empty() && selected == group.members).then(|| json!({"matchLabels": labels}))
    }

    fn resource_change(&self) -> Option<Change> {
        let (original, edited) = self
            .original
            .zip(self.edited.as_ref())
            .filter(|(original, edited)| original.value() != *edited)?;
        let action = match &self.entry {
            None => Action::MergePatch(self.merge_patch.clone()),
            Some(entry) => {
                let pointer = format!("{entry}/name");
                let is_same_entry = edited
                    .pointer(&pointer)
                    .map(|name| json!({"op": "test", "path": pointer, "value": name}));
                let changes = json_patch::diff(original.value(), edited)
                    .0
                    .into_iter()
                    .map(|change| json!(change));
                Action::JsonPatch(is_same_entry.into_iter().chain(changes).collect())
            }
        };
        let namespace = self.subject.group.namespace.to_string();
        Some(Change { object: ObjectRef { namespace, ..original.reference().clone() }, action })
    }

    /// Returns the fix as a sentence and as data.
    pub(super) fn finish(self, layout: Layout) -> (Advice, Remedy) {
        let is_ready =
            !self.has_goal && (layout.prerequisites.is_empty() || self.subject.is_assumed);
        let resource = self.resource_change();
        let settings =
            (!self.settings.is_empty()).then(|| format!("set {}", self.settings.join(" and ")));
        let mut action =
            settings.into_iter().chain(self.clauses).collect::<Vec<_>>().join(", and ");
        if self.restarts_members {
            action += "; this restarts every member, which interrupts writes";
        }

        let mut text =
            layout.prerequisites.iter().chain([&action]).fold(Advice::default(), Advice::then);
        if text.is_empty() {
            text = "its settings are right, but not in effect: check that its operator runs, and read its Events".into();
        }
        let changes = resource.into_iter().chain(self.others).filter(|_| is_ready).collect();
        (
            text,
            Remedy {
                prerequisites: layout.prerequisites,
                changes,
                restarts_members: self.restarts_members,
            },
        )
    }
}

/// Combines two merge patches. Unlike applying one, this keeps its `null`s.
fn add_to_patch(patch: &mut Value, more: Value) {
    match (patch, more) {
        (Value::Object(fields), Value::Object(more)) => {
            for (key, value) in more {
                add_to_patch(fields.entry(key).or_insert(Value::Null), value);
            }
        }
        (patch, more) => *patch = more,
    }
}
