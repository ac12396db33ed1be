//! A real database with the data of a restore, which runs beside the original and takes none of its traffic.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::copy::RESTORED_FROM;
use super::fields::{items, merged, pick};
use super::network::Isolation;
use super::reason::{Ending, NOT_ISOLATED, UNSUPPORTED};
use super::{Manifests, Restore, strings};
use crate::api::experiment::restore::RestoreMethod;
use crate::base::object::Object;
use crate::base::selector::{LabelSelector, Operator};
use crate::operators::{CompanionKinds, Undelete};

/// Parts of the labels by which a deployer would take a new database for its own, and prune it.
const DEPLOYER_LABELS: [&str; 5] = [
    "app.kubernetes.io/instance",
    "app.kubernetes.io/managed-by",
    "argoproj.io/",
    "fluxcd.io/",
    "helm.sh/",
];

/// How an operator restores into a real database.
pub(crate) struct Replacement {
    /// Takes the spec that restores a deleted database, and gives it the target of this restore.
    pub(crate) with_target: fn(&Restore<'_>, Value) -> Result<Value, Ending>,
    /// The fields of a spec, or of a companion's, that only the original may have: a JSON pointer, and the reason.
    pub(crate) exclusive_fields: &'static [(&'static str, &'static str)],
    /// Returns the fields that the operator fills in by itself, with their values.
    pub(crate) defaults: fn() -> Value,
    /// Takes the name of a database, its spec and its companions. Returns the labels that the operator gives each sort of
    /// its pods.
    pub(crate) pod_labels: fn(&str, &Value, &[Object]) -> Vec<Value>,
}

pub(super) struct NewDatabase {
    pub(super) manifests: Manifests,
    pub(super) companions: Vec<Object>,
    pub(super) differences: Vec<String>,
}

/// A Service or a PodDisruptionBudget.
pub(super) struct Selecting<'s> {
    object: &'s Object,
    selector: LabelSelector,
}

pub(super) fn build(
    restore: &Restore<'_>,
    method: RestoreMethod,
    name: &str,
) -> Result<NewDatabase, Ending> {
    let source = &restore.source;
    let unsupported = || {
        let message = format!(
            "firebreak cannot create a new database from the backups of {}; leave out --new-database",
            source.name
        );
        Ending::new(UNSUPPORTED, message)
    };
    let replacement = method.drill().and_then(|drill| drill.replacement.as_ref());
    let original = source.surroundings.resource(source.name);
    let (replacement, original) = replacement.zip(original).ok_or_else(unsupported)?;
    let undelete = Undelete::of_resource(original).ok_or_else(unsupported)?;

    // It is what `undelete` creates from a backup, and so archives to a new path.
    let suffix = format!("-as-{name}-{:.8}", restore.scratch.uid);
    let spec = (undelete.restored_spec)(original, &original.value()["spec"], &suffix);
    let mut spec = (replacement.with_target)(restore, spec.ok_or_else(unsupported)?)?;
    remove_defaults(&mut spec, &(replacement.defaults)());

    let mut objects = vec![renamed(original, name, spec)?];
    if let Some(kinds) = &undelete.companions {
        objects.extend(companions(restore, undelete, kinds, name)?);
    }

    let selecting = selecting_objects(restore, &objects);
    let mut differences = BTreeSet::new();
    for object in &mut objects {
        let mut manifest = object.value().clone();
        for (pointer, reason) in replacement.exclusive_fields {
            if remove_field(&mut manifest["spec"], pointer) {
                let field = pointer.replace('/', ".");
                differences.insert(format!("It lacks spec{field}, because {reason}."));
            }
        }
        remove_selected_labels(&mut manifest, &selecting, &mut differences);
        *object = object.with_value(manifest);
    }

    let companions = objects.split_off(1);
    for labels in (replacement.pod_labels)(name, &objects[0].value()["spec"], &companions) {
        require_unselected(&labels, &selecting, "the new database")?;
    }
    Ok(NewDatabase {
        manifests: Manifests {
            policies: Vec::new(),
            isolation: Isolation::Unverified,
            objects,
            claims: Vec::new(),
        },
        companions,
        differences: differences.into_iter().collect(),
    })
}

/// Returns the manifest of an object under another name.
fn renamed(original: &Object, name: &str, spec: Value) -> Result<Object, Ending> {
    let mut manifest = pick(original.value(), &["apiVersion", "kind"]);
    manifest["metadata"] = json!({"name": name, "namespace": original.reference().namespace});
    manifest["spec"] = spec;

    let mut labels = strings(&original.value()["metadata"]["labels"]);
    labels.retain(|key, _| !DEPLOYER_LABELS.iter().any(|part| key.contains(part)));
    if !labels.is_empty() {
        manifest["metadata"]["labels"] = json!(labels);
    }
    Object::new(manifest).map_err(|error| Ending::new(UNSUPPORTED, error.to_string()))
}

/// Returns the schedules and poolers of the original, for a database of another name.
fn companions(
    restore: &Restore<'_>,
    undelete: &Undelete,
    kinds: &CompanionKinds,
    name: &str,
) -> Result<Vec<Object>, Ending> {
    let source = &restore.source;
    let existing = &source.surroundings.companions;
    let is_of = |companion: &Object, database: &str| {
        companion.value().pointer(kinds.database).is_some_and(|name| name == database)
    };

    let mut copies = Vec::new();
    for original in existing.iter().filter(|companion| is_of(companion, source.name)) {
        let reference = original.reference();
        let prefix = format!("{}-", source.name);
        let suffix = reference.name.strip_prefix(&prefix).unwrap_or(&reference.name);

        let mut manifest = original.value().clone();
        if let Some(database) = manifest.pointer_mut(kinds.database) {
            *database = name.into();
        }
        let changes = (undelete.prepare)(&reference.kind, false).unwrap_or_else(|| json!({}));
        let spec = merged(manifest["spec"].take(), &changes);
        copies.push(renamed(original, &format!("{name}-{suffix}"), spec)?);
    }

    for other in existing {
        let is_of_earlier_run = is_of(other, name) && other.annotation(RESTORED_FROM).is_some();
        let has_same_name = copies.iter().any(|copy| copy.reference() == other.reference());
        if !is_of_earlier_run && (is_of(other, name) || has_same_name) {
            let message = format!(
                "{} exists already, and is not from this restore; choose another name",
                other.reference()
            );
            return Err(Ending::new(NOT_ISOLATED, message));
        }
    }
    Ok(copies)
}

/// Returns the Services and budgets of the namespace, except for those that an earlier run has given the new objects.
pub(super) fn selecting_objects<'r>(restore: &Restore<'r>, new: &[Object]) -> Vec<Selecting<'r>> {
    let surroundings = restore.source.surroundings;
    let mut all = Vec::new();
    for service in &surroundings.services {
        let selector = LabelSelector::equalities(&strings(&service.value()["spec"]["selector"]));
        // A Service without a selector selects nothing, but a budget with an empty one selects everything.
        if !selector.is_empty() {
            all.push(Selecting { object: service, selector });
        }
    }
    for budget in &surroundings.budgets {
        if budget.value()["spec"]["selector"].is_object()
            && let Ok(selector) = LabelSelector::read(&budget.spec().get("selector"))
        {
            all.push(Selecting { object: budget, selector });
        }
    }

    let is_new = |owner: &Value| {
        new.iter()
            .map(Object::reference)
            .any(|reference| owner["kind"] == reference.kind && owner["name"] == reference.name)
    };
    all.retain(|other| !items(&other.object.value()["metadata"]["ownerReferences"]).any(is_new));
    all
}

/// Removes the labels by which anything selects pods. An operator may pass any label of its resource on to them.
fn remove_selected_labels(
    value: &mut Value,
    selecting: &[Selecting<'_>],
    differences: &mut BTreeSet<String>,
) {
    if let Some(entries) = value.as_array_mut() {
        for entry in entries {
            remove_selected_labels(entry, selecting, differences);
        }
        return;
    }
    let Some(fields) = value.as_object_mut() else { return };

    if let Some(Value::Object(labels)) = fields.get_mut("labels") {
        labels.retain(|key, value| {
            let Some(other) = selecting.iter().find(|other| other.asks_for(key, value)) else {
                return true;
            };
            let selecting = other.object.reference();
            differences
                .insert(format!("It lacks the label {key}, because {selecting} selects by that."));
            false
        });
    }
    for field in fields.values_mut() {
        remove_selected_labels(field, selecting, differences);
    }
}

impl Selecting<'_> {
    fn asks_for(&self, key: &str, value: &Value) -> bool {
        let mut requirements = self.selector.requirements.iter();
        requirements.any(|requirement| {
            let accepts = match requirement.operator {
                Operator::In => requirement.values.iter().any(|listed| value == listed),
                Operator::Exists => true,
                Operator::NotIn | Operator::DoesNotExist => false,
            };
            requirement.key == key && accepts
        })
    }
}

/// The operator's own labels cannot be left out.
pub(super) fn require_unselected(
    labels: &Value,
    selecting: &[Selecting<'_>],
    database: &str,
) -> Result<(), Ending> {
    let labels = strings(labels);
    let Some(other) = selecting.iter().find(|other| other.selector.matches(&labels)) else {
        return Ok(());
    };
    let message = format!(
        "{} would select the pods of {database} too; first narrow its selector to the pods that it is meant for",
        other.object.reference()
    );
    Err(Ending::new(NOT_ISOLATED, message))
}

/// Returns whether the field was there.
fn remove_field(value: &mut Value, pointer: &str) -> bool {
    let Some((parent, field)) = pointer.rsplit_once('/') else { return false };
    let fields = value.pointer_mut(parent).and_then(Value::as_object_mut);
    fields.and_then(|fields| fields.remove(field)).is_some()
}

/// Removes the fields that have their defaults, so that the manifest is about as short as the one that a user wrote.
fn remove_defaults(value: &mut Value, defaults: &Value) {
    let Some(fields) = value.as_object_mut() else { return };
    fields.retain(|name, field| {
        let Some(default) = defaults.get(name) else { return true };
        if !default.is_object() {
            return field != default;
        }
        remove_defaults(field, default);
        *field != json!({})
    });
}
