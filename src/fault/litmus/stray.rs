//! Litmus fault images that run without a ChaosEngine, so that their targets are unknown.

use super::engine::ENGINE;
use super::values::fault_image;
use crate::fault::workload::{experiment, image, untold};
use crate::fault::writes::STOP_LABEL;
use crate::fault::{Reading, Surroundings, Tool};
use crate::object::{Object, ObjectRef};
use crate::request::User;

const UNTOLD: &str =
    "the container runs Litmus faults without a ChaosEngine (the targets are unknown)";

/// Reads the containers of a workload that run a Litmus fault image.
pub(in crate::fault) fn read(object: &Object, around: &Surroundings) -> Reading {
    let faults = untold(object, UNTOLD, |it| fault_image(image(it)))?;
    let strays = !faults.is_empty() && !is_of_engine(object, around);
    Ok(strays.then(|| experiment(object, Tool::Litmus, faults)))
}

/// Whether the object was created by an engine, which has already been judged. Engines of a
/// schedule carry the schedule's label and pass it on. If ChaosEngines are not available, the label
/// is trusted.
fn is_of_engine(object: &Object, around: &Surroundings) -> bool {
    let Some(label) = object.label(STOP_LABEL).filter(|it| !it.is_empty()) else {
        return false;
    };
    !around.knows(ENGINE) || around.all(ENGINE).any(|engine| makes(engine, label))
}

/// Whether an engine sets this label value on the objects it creates.
fn makes(engine: &Object, label: &str) -> bool {
    engine.uid() == Some(label) || engine.label(STOP_LABEL) == Some(label)
}

/// Returns the object without its engine label, unless `user` is that engine's ServiceAccount. Any
/// user could copy the engine's UID into the label.
pub(in crate::fault) fn disowned(
    object: &Object,
    user: &str,
    around: &Surroundings,
) -> Option<Object> {
    let label = object.label(STOP_LABEL)?;
    let writes = |engine: &Object| makes(engine, label) && account(engine) == user;
    let is_its_own = around.all(ENGINE).any(writes);
    (!is_its_own).then(|| object.clone().without_label(STOP_LABEL))
}

/// Returns true if `engine` is a ChaosEngine whose experiments run as this user.
pub(crate) fn is_account_of_engine(user: &User, engine: &ObjectRef, around: &Surroundings) -> bool {
    let found = around.find(ENGINE, &engine.namespace, &engine.name);
    engine.kind == ENGINE.1 && found.is_some_and(|it| account(it) == user.name)
}

/// Returns the username of the ServiceAccount that the engine's pods run as.
fn account(engine: &Object) -> String {
    let name = engine.spec().get("chaosServiceAccount").text();
    let name = name.ok().flatten().filter(|it| !it.is_empty());
    User::service_account(&engine.reference().namespace, name.unwrap_or("default")).name
}
