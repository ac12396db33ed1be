//! What a commit changes out of the gate's sight: inputs that could not be read, and stores that it does not know.

use std::collections::BTreeSet;

use serde_json::Value;

use super::changes::Change;
use super::{Judgement, Placed};
use crate::base::object::{Object, short_list};
use crate::guard::deletion::may_hold_data;
use crate::model::inventory::DECLARATION;
use crate::operators::DatabaseOperator;

/// The keys with which workloads, custom resources and the values of charts ask for a volume.
const VOLUME_KEYS: [&str; 8] = [
    "existingClaim",
    "persistence",
    "persistentVolumeClaim",
    "storage",
    "storageClass",
    "storageClassName",
    "volumeClaimTemplate",
    "volumeClaimTemplates",
];

/// A file, a kustomization or a chart that could not be rendered.
pub(crate) struct UnreadInput {
    pub(crate) file: String,
    /// Why not, and what to do about it.
    pub(crate) problem: String,
    /// In either revision.
    pub(crate) may_hold_database: bool,
    pub(crate) edit: InputEdit,
}

/// What a commit does to an input, or to what that is rendered from.
#[derive(Clone, Copy)]
pub(crate) enum InputEdit {
    Untouched,
    Touched,
    Removed,
}

/// Fails each input that the commit changes and that may hold a database. The others get one line.
pub(super) fn judge_unread(inputs: &[UnreadInput], judgement: &mut Judgement) {
    let mut untouched = Vec::new();
    let mut without_database = Vec::new();

    for UnreadInput { file, problem, may_hold_database, edit } in inputs {
        match edit {
            _ if !may_hold_database => without_database.push(file),
            InputEdit::Untouched => untouched.push(file),
            InputEdit::Touched => {
                let message = format!("the change touches this, and it was not judged: {problem}");
                judgement.unjudged.push((file.clone(), message));
            }
            // Nothing else would show that it is gone, because none of its objects was read.
            InputEdit::Removed => {
                let message = format!(
                    "the change removes this, which may hold a database and was not judged: {problem}"
                );
                judgement.unjudged.push((file.clone(), message));
            }
        }
    }

    if !untouched.is_empty() {
        judgement.remarks.push(format!(
            "not rendered, and untouched by the change ({}): {}; leave out --base to see why",
            untouched.len(),
            short_list(untouched)
        ));
    }
    if !without_database.is_empty() {
        judgement.remarks.push(format!(
            "not rendered, but naming no database ({}): {}",
            without_database.len(),
            short_list(without_database)
        ));
    }
}

/// Whether an object runs something that keeps data on a volume, and nothing says that this is no database.
pub(super) fn may_be_store(object: &Object) -> bool {
    let group = &object.reference().group;

    // Claims are judged by what uses them, a job keeps nothing, and the kinds of a known operator are all accounted for.
    if group.is_empty() || group == "batch" || DatabaseOperator::of(group).is_some() {
        return false;
    }

    let is_declared_as_none =
        [object.annotation(DECLARATION), object.label(DECLARATION)].contains(&Some("none"));
    !is_declared_as_none && asks_for_volume(&object.value()["spec"])
}

pub(super) fn asks_for_volume(value: &Value) -> bool {
    match value {
        Value::Object(fields) => fields
            .iter()
            .any(|(key, field)| VOLUME_KEYS.contains(&key.as_str()) || asks_for_volume(field)),
        Value::Array(entries) => entries.iter().any(asks_for_volume),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => false,
    }
}

/// Returns the line that names the changed objects which may be databases.
pub(super) fn unknown_stores(judgement: &Judgement) -> Option<String> {
    let stores = &judgement.unknown_stores;
    if stores.is_empty() {
        return None;
    }

    Some(format!(
        "not checked, because they have volumes but are not recognized as databases ({}): {}; if one is a database, give its workload the annotation `{DECLARATION}: ENGINE`",
        stores.len(),
        short_list(stores)
    ))
}

/// Returns the line that names the changed PersistentVolumes.
pub(super) fn unknown_volumes(judgement: &Judgement) -> Option<String> {
    let volumes = &judgement.unknown_volumes;
    if volumes.is_empty() {
        return None;
    }

    Some(format!(
        "warning: not checked, because only a cluster shows what a PersistentVolume holds ({}): {}; specify --context or --world",
        volumes.len(),
        short_list(volumes)
    ))
}

/// Returns the line that names the databases whose deployer moves to another directory. Many repositories
/// have a directory for each cluster, and nothing in the files says so.
pub(super) fn moved_deployers(changes: &[(&Placed, Change<'_>)]) -> Option<String> {
    let mut moved = BTreeSet::new();
    for (old, change) in changes {
        let Change::Kept(new) = change else { continue };
        let reference = old.object.reference();

        if old.deployer.is_some()
            && old.part.parent() != new.part.parent()
            && !reference.namespace.is_empty()
            && may_hold_data(&old.object)
        {
            moved.insert(format!("{reference} to {}", new.part.display()));
        }
    }
    if moved.is_empty() {
        return None;
    }

    Some(format!(
        "warning: not checked, because their deployer moves to another directory ({}): {}; if that is of another cluster, the old cluster loses them",
        moved.len(),
        short_list(&moved)
    ))
}
