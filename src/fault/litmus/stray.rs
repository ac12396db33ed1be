//! The programs of Litmus, run without an engine: faults of which nothing says whom they hit.

use super::engine::ENGINE;
use super::values::fault_image;
use crate::fault::workload::{experiment, image, untold};
use crate::fault::writes::STOP_LABEL;
use crate::fault::{Reading, Surroundings, Tool};
use crate::object::{Object, ObjectRef};
use crate::request::User;

const UNTOLD: &str =
    "it runs faults of Litmus without a ChaosEngine, so that nobody can tell whom they hit";

/// Reads what runs in the pods of a workload.
pub(in crate::fault) fn read(object: &Object, around: &Surroundings) -> Reading {
    let faults = untold(object, UNTOLD, |it| fault_image(image(it)))?;
    let strays = !faults.is_empty() && !is_of_engine(object, around);
    Ok(strays.then(|| experiment(object, Tool::Litmus, faults)))
}

/// Whether an engine made it, which was judged. Those of a schedule bear the label of that, and hand it on. Where no
/// engine is in view, the label is believed.
fn is_of_engine(object: &Object, around: &Surroundings) -> bool {
    let Some(label) = object.label(STOP_LABEL).filter(|it| !it.is_empty()) else {
        return false;
    };
    !around.knows(ENGINE) || around.all(ENGINE).any(|engine| makes(engine, label))
}

/// Whether an engine gives this label to what it makes.
fn makes(engine: &Object, label: &str) -> bool {
    engine.uid() == Some(label) || engine.label(STOP_LABEL) == Some(label)
}

/// The object without the label by which it says that an engine made it, where `user` is not the account by which that
/// engine writes. Anybody may write down its uid.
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

/// The account of all that an engine starts.
fn account(engine: &Object) -> String {
    let name = engine.spec().get("chaosServiceAccount").text();
    let name = name.ok().flatten().filter(|it| !it.is_empty());
    User::service_account(&engine.reference().namespace, name.unwrap_or("default")).name
}
