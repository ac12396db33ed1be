//! Litmus fault images that run without a ChaosEngine, so that their targets are unknown.

use super::engine::ENGINE;
use super::shell_safety::is_fault_image;
use crate::base::object::{Object, ObjectRef};
use crate::base::request::User;
use crate::chaos::workload::{experiment, image, unresolved_faults};
use crate::chaos::writes::STOP_LABEL;
use crate::chaos::{ReadResult, ReferencedObjects, Tool};

const UNKNOWN_TARGETS: &str =
    "the container runs Litmus faults without a ChaosEngine (the targets are unknown)";

/// Reads the containers of a workload that run a Litmus fault image.
pub(in crate::chaos) fn read(object: &Object, referenced: &ReferencedObjects) -> ReadResult {
    let faults = unresolved_faults(object, UNKNOWN_TARGETS, |it| is_fault_image(image(it)))?;
    let is_standalone = !faults.is_empty() && !is_created_by_engine(object, referenced);
    Ok(is_standalone.then(|| experiment(object, Tool::Litmus, faults)))
}

/// Whether the object was created by an engine, which has already been judged. Engines of a
/// schedule carry the schedule's label and pass it on. If ChaosEngines are not available, the label
/// is trusted.
fn is_created_by_engine(object: &Object, referenced: &ReferencedObjects) -> bool {
    let Some(label) = object.label(STOP_LABEL).filter(|it| !it.is_empty()) else {
        return false;
    };
    !referenced.knows(ENGINE) || referenced.all(ENGINE).any(|engine| sets_label(engine, label))
}

/// Whether an engine sets this label value on the objects it creates.
fn sets_label(engine: &Object, label: &str) -> bool {
    engine.uid() == Some(label) || engine.label(STOP_LABEL) == Some(label)
}

/// Whether an object in `namespace` with this `chaosUID` label was created for an engine.
pub(crate) fn is_created_for_engine(namespace: &str, label: &str, engine: &Object) -> bool {
    engine.is(ENGINE.0, ENGINE.1)
        && engine.reference().namespace == namespace
        && sets_label(engine, label)
}

/// Returns the object without its engine label, unless `user` is that engine's ServiceAccount. Any
/// user could copy the engine's UID into the label.
pub(in crate::chaos) fn strip_unverified_label(
    object: &Object,
    user: &str,
    referenced: &ReferencedObjects,
) -> Option<Object> {
    let label = object.label(STOP_LABEL)?;
    let is_creator =
        |engine: &Object| sets_label(engine, label) && service_account_user(engine) == user;
    let is_verified = referenced.all(ENGINE).any(is_creator);
    (!is_verified).then(|| object.clone().without_label(STOP_LABEL))
}

/// Returns true if `engine` is a ChaosEngine whose experiments run as this user.
pub(crate) fn is_account_of_engine(
    user: &User,
    engine: &ObjectRef,
    referenced: &ReferencedObjects,
) -> bool {
    let stored = referenced.find(ENGINE, &engine.namespace, &engine.name);
    engine.kind == ENGINE.1 && stored.is_some_and(|it| service_account_user(it) == user.name)
}

/// Returns the username of the ServiceAccount that the engine's pods run as.
fn service_account_user(engine: &Object) -> String {
    let name = engine.spec().get("chaosServiceAccount").string();
    let name = name.ok().flatten().filter(|it| !it.is_empty());
    User::service_account(&engine.reference().namespace, name.unwrap_or("default")).name
}
