//! Reader for a ChaosExperiment that is being created or updated. It injects nothing by itself, but
//! it determines what engines do. The engines and schedules in its namespace that refer to it are
//! therefore judged as if they were written again.

use super::definition::{Definition, Program, elsewhere};
use super::engine::{ENGINE, Found, SCHEDULE, engine};
use super::env::Env;
use super::hub::HubFault;
use super::number;
use super::schedule;
use super::values::is_number;
use crate::fault::{Reading, Surroundings, Unreadable};
use crate::object::{Field, Object};

/// Variables that would override the targets of every engine that refers to the ChaosExperiment.
const AIMS: &[&str] = &["CHAOS_NAMESPACE", "TARGETS", "TARGET_PODS"];

/// Numeric variables that never reach a shell.
const NUMBERS: &[&str] = &[
    "APP_AFFECT_PERC",
    "CHAOS_INTERVAL",
    "NODES_AFFECTED_PERC",
    "PODS_AFFECTED_PERC",
    "RAMP_TIME",
    "REPLICA_COUNT",
    DURATION,
];
const DURATION: &str = "TOTAL_CHAOS_DURATION";

/// Reads a ChaosExperiment.
pub(in crate::fault) fn read(object: &Object, surroundings: &Surroundings) -> Reading {
    let mut found = Found::default();
    let definition = Definition::own(object);
    words(&definition, &mut found)?;
    numbers(&definition.env(), &mut found);
    let users = Users {
        object,
        surroundings: &surroundings.with([object]),
    };
    for used in surroundings.within(ENGINE, &object.reference().namespace) {
        users.engine(used, &mut found);
    }
    for used in surroundings.within(SCHEDULE, &object.reference().namespace) {
        users.schedule(used, &mut found);
    }
    if found.faults.is_empty() {
        found.note(
            "spec.definition",
            "injects nothing by itself; each ChaosEngine that refers to it is evaluated when it is created or updated",
        );
    }
    Ok(Some(found.experiment(object)))
}

/// Checks that the image is a Litmus fault image and that the arguments name a fault.
fn words(definition: &Definition<'_>, found: &mut Found) -> Result<(), Unreadable> {
    if definition.faults()?.is_none() {
        let accepted = "the Litmus go-runner or py-runner image, from any registry: other images can run arbitrary code";
        found.refusals.push(definition.image().unreadable(accepted));
    }
    let accepted = match definition.program()? {
        Program::Fault(name) if HubFault::run_as(name).is_some() => return Ok(()),
        Program::Fault(_) => "-name followed by a Litmus hub fault, such as pod-delete",
        Program::Commands => {
            "./experiments -name followed by a Litmus hub fault, and no other command"
        }
    };
    found.refusals.push(definition.args().unreadable(accepted));
    Ok(())
}

/// Rejects variables that set targets, and numbers that Litmus would not parse as written.
fn numbers(list: &Field<'_>, found: &mut Found) {
    let env = match Env::alone(list) {
        Ok(env) => env,
        Err(refusal) => {
            found.refusals.push(refusal);
            return;
        }
    };
    for name in env.names() {
        let text = env.text(name).unwrap_or_default();
        let number = NUMBERS.contains(&name) || is_number(name);
        if AIMS.contains(&name) && !text.is_empty() {
            let accepted = "no such variable in a ChaosExperiment: set targets in the ChaosEngine";
            found.refusals.push(env.unreadable(name, accepted));
        } else if number && !text.is_empty() && !number::read(text, true).plain {
            let accepted = "an integer of up to 9 digits without a unit, or a range such as 20-40";
            found.refusals.push(env.unreadable(name, accepted));
        } else if name == DURATION && number::digits(text) == Some(0) {
            found
                .refusals
                .push(env.unreadable(name, "at least 1 second"));
        }
    }
}

/// Evaluates the engines and schedules that use the ChaosExperiment being written.
struct Users<'a> {
    object: &'a Object,
    surroundings: &'a Surroundings,
}

impl Users<'_> {
    /// Adds what an engine would do with the new ChaosExperiment, unless the engine is stopped.
    fn engine(&self, used: &Object, found: &mut Found) {
        let spec = elsewhere(used);
        if self.names(&spec) {
            add(engine(&spec, self.namespace(), self.surroundings), found);
        }
    }

    /// Adds what the engines of a schedule would do, unless it is halted.
    fn schedule(&self, used: &Object, found: &mut Found) {
        let spec = elsewhere(used);
        if self.names(&spec.get("engineTemplateSpec")) {
            add(
                schedule::spec(&spec, self.namespace(), self.surroundings),
                found,
            );
        }
    }

    fn namespace(&self) -> &str {
        &self.object.reference().namespace
    }

    /// Whether an engine spec refers to the ChaosExperiment. An invalid spec is assumed to.
    fn names(&self, spec: &Field<'_>) -> bool {
        let wanted = self.object.reference().name.as_str();
        let Ok(items) = spec.get("experiments").items() else {
            return true;
        };
        let is_it = |item: &Field<'_>| {
            item.get("name")
                .text()
                .is_ok_and(|name| name == Some(wanted))
        };
        items.iter().any(is_it)
    }
}

/// Merges the findings of one dependent. A stopped one is skipped, because it is judged when it is
/// restarted.
fn add(used: Result<Found, Unreadable>, found: &mut Found) {
    match used {
        Ok(used) if used.stopped => {}
        Ok(used) => {
            found.faults.extend(used.faults);
            found.notes.extend(used.notes);
            found.refusals.extend(used.refusals);
        }
        Err(refusal) => {
            found.untold(
                refusal.field.clone(),
                "an object that may run this ChaosExperiment cannot be parsed",
            );
            found.refusals.push(refusal);
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn only_a_number_has_to_be_a_plain_one() {
        let is_refused = |name: &str, value: &str| {
            let list = json!([{"name": name, "value": value}]);
            let mut found = Found::default();
            numbers(&Field::at("env", &list), &mut found);
            !found.refusals.is_empty()
        };
        assert!(is_refused("RAMP_TIME", "50%"));
        assert!(!is_refused("RAMP_TIME", ""));
        assert!(!is_refused("SEQUENCE", "parallel"));
    }

    #[test]
    fn an_engine_runs_the_definitions_that_it_names() {
        let object = Object::new(json!({
            "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
            "metadata": {"name": "pod-delete", "namespace": "db"}
        }))
        .unwrap();
        let users = Users {
            object: &object,
            surroundings: Surroundings::NONE,
        };
        let is_named = |experiments: &Value| {
            let spec = json!({"experiments": experiments});
            users.names(&Field::at("spec", &spec))
        };
        let (own, other) = (json!({"name": "pod-delete"}), json!({"name": "disk-fill"}));
        assert!(is_named(&json!([other, own])));
        assert!(!is_named(&json!([other])));
        assert!(is_named(&json!("a text where a list belongs")));
    }
}
