//! Updates in which a chaos tool's controller saves its own state.

use serde_json::Value;

use super::LITMUS;
use super::writes::{RECORDS, arms, is_bookkeeping, is_internal, read_without_notes};
use crate::base::object::Object;
use crate::base::words::quotable_error;

/// Returns Chaos Mesh's records of the targets of an experiment.
pub(crate) fn records(object: &Object) -> &[Value] {
    let records = object.at(RECORDS).and_then(Value::as_array);
    records.map_or(&[], Vec::as_slice)
}

/// Returns the namespace and name of each recorded pod; `None` for a record of anything else, such as a machine.
pub(crate) fn recorded_pods(object: &Object) -> impl Iterator<Item = Option<(&str, &str)>> {
    records(object).iter().map(recorded_pod)
}

/// Returns the namespace and name of the pod of one record.
pub(crate) fn recorded_pod(record: &Value) -> Option<(&str, &str)> {
    let mut parts = record.get("id")?.as_str()?.split('/');
    let is_name = |it: &&str| it.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
    Some((parts.next().filter(is_name)?, parts.next()?))
}

/// Returns Chaos Mesh's error for a target that it last failed to inject or to recover.
pub(crate) fn recorded_error(object: &Object) -> Option<String> {
    let error = records(object).iter().find_map(|record| {
        let last = record["events"].as_array()?.last()?;
        (last["type"] == "Failed").then(|| last["message"].as_str())?
    });
    error.map(quotable_error)
}

/// Returns true if an update leaves the spec, the labels and the annotations as they are.
pub(crate) fn writes_only_status(old: &Object, new: &Object) -> bool {
    let paths: [&[&str]; 3] = [&["spec"], &["metadata", "labels"], &["metadata", "annotations"]];
    paths.into_iter().all(|path| old.at(path) == new.at(path))
}

/// Returns true if the tool may select pods again after an update.
pub(crate) fn may_select_again(old: &Object, new: &Object) -> bool {
    let drops_records = records(new).len() < records(old).len();
    drops_records || arms(old, new) || !describes_same_faults(old, new)
}

/// Returns true for an update that a tool's controller makes itself.
///
/// This is narrower than [`is_bookkeeping`], because it applies to every user with a controller's
/// permissions. A GitOps agent has them too, and is judged when it widens a spec or lifts a pause.
pub(crate) fn is_controller_update(old: &Object, new: &Object) -> bool {
    if new.reference().group == LITMUS {
        return is_bookkeeping(old, new);
    }
    let status = new.at(&["status"]).and_then(Value::as_object);
    let saves_status =
        status.is_some_and(|it| !it.is_empty()) && old.at(&["status"]) != new.at(&["status"]);
    // A Schedule passes its own pause on to its children.
    let is_child = old.controller().is_some();
    is_internal(new)
        || saves_status
        || writes_only_status(old, new)
        || describes_same_faults(old, new) && (is_child || !arms(old, new))
}

fn describes_same_faults(old: &Object, new: &Object) -> bool {
    old.at(&["spec"]) == new.at(&["spec"]) || read_without_notes(old) == read_without_notes(new)
}
