//! Reader for a ChaosExperiment that is being created or updated. It injects nothing by itself, but
//! it determines what engines do. The engines and schedules in its namespace that refer to it are
//! therefore judged as if they were written again.

use super::chaos_experiment::{ExperimentCommand, ExperimentDefinition, referenced_spec};
use super::engine::{ENGINE, EngineFindings, SCHEDULE, read_engine_spec};
use super::env::Env;
use super::hub::HubFault;
use super::number;
use super::release::Release;
use super::schedule;
use super::shell_safety::is_number;
use super::variables::ReleasedFault;
use crate::base::object::{Field, Object};
use crate::chaos::{ReadResult, ReferencedObjects, Unreadable};

/// Variables that would override the targets of every engine that refers to the ChaosExperiment.
const TARGET_VARS: &[&str] = &["CHAOS_NAMESPACE", "TARGETS", "TARGET_PODS"];

/// Numeric variables that never reach a shell.
const NON_SHELL_NUMBERS: &[&str] = &[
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
pub(in crate::chaos) fn read(object: &Object, referenced: &ReferencedObjects) -> ReadResult {
    let mut findings = EngineFindings::default();
    let definition = ExperimentDefinition::from_object(object);
    let hub = check_command(&definition, &mut findings)?;
    let release = definition.litmus_image()?.map(Release::of);
    let fault = hub.zip(release);
    let fault = fault.map(|(hub, release)| ReleasedFault { hub, release });
    check_env(&definition.env(), fault, &mut findings);
    let dependents = Dependents { object, referenced: &referenced.with([object]) };
    for dependent in referenced.within(ENGINE, &object.reference().namespace) {
        dependents.add_engine(dependent, &mut findings);
    }
    for dependent in referenced.within(SCHEDULE, &object.reference().namespace) {
        dependents.add_schedule(dependent, &mut findings);
    }
    if findings.faults.is_empty() {
        findings.note(
            "spec.definition",
            "injects nothing by itself; each ChaosEngine that refers to it is evaluated when it is created or updated",
        );
    }
    Ok(Some(findings.into_experiment(object)))
}

/// Checks that the image is a Litmus fault image and that the arguments name a fault, and returns
/// that fault.
fn check_command(
    definition: &ExperimentDefinition<'_>,
    findings: &mut EngineFindings,
) -> Result<Option<&'static HubFault>, Unreadable> {
    if definition.litmus_image()?.is_none() {
        let accepted = "the Litmus go-runner or py-runner image, from any registry: other images can run arbitrary code";
        findings.errors.push(definition.image().unreadable(accepted));
    }
    let accepted = match definition.command()? {
        ExperimentCommand::Fault(name) => match HubFault::by_argument(name) {
            Some(fault) => return Ok(Some(fault)),
            None => "-name followed by a Litmus hub fault, such as pod-delete",
        },
        ExperimentCommand::Custom => {
            "./experiments -name followed by a Litmus hub fault, and no other command"
        }
    };
    findings.errors.push(definition.args().unreadable_unquoted(accepted));
    Ok(None)
}

/// Rejects variables that set targets, and numbers that Litmus would not parse as written.
fn check_env(list: &Field<'_>, fault: Option<ReleasedFault>, findings: &mut EngineFindings) {
    let env = match Env::from_list(list, fault) {
        Ok(env) => env,
        Err(error) => {
            findings.errors.push(error);
            return;
        }
    };
    findings.notes.extend(env.diagnostics().0);
    for name in env.names() {
        let text = env.text(name).unwrap_or_default();
        let number = NON_SHELL_NUMBERS.contains(&name) || is_number(name);
        if TARGET_VARS.contains(&name) && !text.is_empty() {
            let accepted = "no such variable in a ChaosExperiment: set targets in the ChaosEngine";
            findings.errors.push(env.unreadable(name, accepted));
        } else if number && !text.is_empty() && !number::parse(text, true).well_formed {
            let accepted = "an integer of up to 9 digits without a unit, or a range such as 20-40";
            findings.errors.push(env.unreadable(name, accepted));
        } else if name == DURATION && number::parse_digits(text) == Some(0) {
            findings.errors.push(env.unreadable(name, "at least 1 second"));
        }
    }
}

/// Evaluates the engines and schedules that use the ChaosExperiment being written.
struct Dependents<'a> {
    object: &'a Object,
    referenced: &'a ReferencedObjects,
}

impl Dependents<'_> {
    /// Adds what an engine would do with the new ChaosExperiment, unless the engine is stopped.
    fn add_engine(&self, dependent: &Object, findings: &mut EngineFindings) {
        let spec = referenced_spec(dependent);
        if self.refers_to_experiment(&spec) {
            merge(read_engine_spec(&spec, self.namespace(), self.referenced), findings);
        }
    }

    /// Adds what the engines of a schedule would do, unless it is halted.
    fn add_schedule(&self, dependent: &Object, findings: &mut EngineFindings) {
        let spec = referenced_spec(dependent);
        if self.refers_to_experiment(&spec.get("engineTemplateSpec")) {
            merge(schedule::read_schedule_spec(&spec, self.namespace(), self.referenced), findings);
        }
    }

    fn namespace(&self) -> &str {
        &self.object.reference().namespace
    }

    /// Whether an engine spec refers to the ChaosExperiment. An invalid spec is assumed to.
    fn refers_to_experiment(&self, spec: &Field<'_>) -> bool {
        let wanted = self.object.reference().name.as_str();
        let Ok(items) = spec.get("experiments").items() else {
            return true;
        };
        let is_wanted =
            |item: &Field<'_>| item.get("name").string().is_ok_and(|name| name == Some(wanted));
        items.iter().any(is_wanted)
    }
}

/// Merges the findings of one dependent. A stopped one is skipped, because it is judged when it is
/// restarted.
fn merge(dependent: Result<EngineFindings, Unreadable>, findings: &mut EngineFindings) {
    match dependent {
        Ok(dependent) if dependent.stopped => {}
        Ok(dependent) => {
            findings.faults.extend(dependent.faults);
            findings.notes.extend(dependent.notes);
            findings.errors.extend(dependent.errors);
        }
        Err(error) => {
            findings.add_unknown_fault(
                error.field.clone(),
                "an object that may run this ChaosExperiment cannot be parsed",
            );
            findings.errors.push(error);
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    #[test]
    fn only_numeric_variables_must_be_well_formed() {
        let is_rejected = |name: &str, value: &str| {
            let list = json!([{"name": name, "value": value}]);
            let mut findings = EngineFindings::default();
            check_env(&Field::at("env", &list), None, &mut findings);
            !findings.errors.is_empty()
        };
        assert!(is_rejected("RAMP_TIME", "50%"));
        assert!(!is_rejected("RAMP_TIME", ""));
        assert!(!is_rejected("SEQUENCE", "parallel"));
    }

    #[test]
    fn engine_depends_on_the_experiments_it_names() {
        let object = Object::new(json!({
            "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosExperiment",
            "metadata": {"name": "pod-delete", "namespace": "db"}
        }))
        .unwrap();
        let dependents = Dependents { object: &object, referenced: ReferencedObjects::NONE };
        let is_named = |experiments: &Value| {
            let spec = json!({"experiments": experiments});
            dependents.refers_to_experiment(&Field::at("spec", &spec))
        };
        let own = json!({"name": "pod-delete"});
        let other = json!({"name": "disk-fill"});
        assert!(is_named(&json!([other, own])));
        assert!(!is_named(&json!([other])));
        assert!(is_named(&json!("a text where a list belongs")));
    }
}
