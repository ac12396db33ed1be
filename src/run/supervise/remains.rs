//! What is left of chaos that was asked to stop, and the command that ends it without its tool.

use super::existing::ChaosObject;
use crate::base::advice::{Command, command};
use crate::base::object::{Object, escape_to_one_line};
use crate::chaos::{self, PodRules, STOP_LABEL};
use crate::run::tool::chaos_mesh;

const UNCONFIRMED: &str = "not yet confirmed as ended";

pub(super) struct Remains {
    /// Continues a sentence such as "paused, but".
    pub(super) description: String,
    /// `None` if only the tool can go on.
    pub(super) command: Option<Command>,
}

impl Remains {
    pub(super) fn of(chaos: &ChaosObject<'_>) -> Self {
        let object = chaos.object;
        let reference = chaos.reference();
        let by_label = |kinds: &str, key: &str, value: &str| {
            Some(command!(
                "kubectl delete {} -n {} -l {}={}",
                kinds,
                reference.namespace,
                key,
                value
            ))
        };
        if let Some(rules) = PodRules::of(object) {
            return Self::of_rules(object, rules);
        }
        let (description, command) = match (reference.group.as_str(), reference.kind.as_str()) {
            (_, "ChaosEngine") if chaos.has_running_workloads() => (
                "its pods still run; if Litmus' operator is down, delete them",
                by_label("pod,job", STOP_LABEL, object.uid().unwrap_or_default()),
            ),
            (_, "ChaosEngine") => (
                "Litmus' operator has not confirmed that; no pod of the engine is known to run",
                None,
            ),
            ("argoproj.io", "Workflow") => {
                (UNCONFIRMED, by_label("pod", "workflows.argoproj.io/workflow", &reference.name))
            }
            ("batch", "Job") => (UNCONFIRMED, by_label("pod", "job-name", &reference.name)),
            ("chaos-mesh.org", "Workflow") if !object.is_terminating() => {
                (UNCONFIRMED, Some(command!("kubectl delete").object(reference)))
            }
            ("chaos-mesh.org", _) => return Self::of_experiment(chaos),
            _ => (UNCONFIRMED, None),
        };
        Self { description: description.to_owned(), command }
    }

    fn of_experiment(chaos: &ChaosObject<'_>) -> Self {
        let description = match chaos_mesh::error(chaos.object) {
            Some(error) => failed(&error),
            None if affected_pods(chaos).is_empty() => UNCONFIRMED.to_owned(),
            None => format!("{UNCONFIRMED}; if Chaos Mesh is down, restore it"),
        };
        Self { description, command: None }
    }

    fn of_rules(object: &Object, rules: PodRules<'_>) -> Self {
        let (description, command) = match (rules.failure(), rules.removal(None)) {
            (Some(error), _) => (failed(&format!("Chaos Mesh reports: {error}")), None),
            (None, Some(patch)) => (
                "its rules are still in effect on the pod, and no live experiment will remove them"
                    .to_owned(),
                Some(
                    command!("kubectl patch")
                        .object(object.reference())
                        .append(command!("--type merge -p {}", patch)),
                ),
            ),
            (None, None) => {
                ("Chaos Mesh has not yet removed its rules from the pod".to_owned(), None)
            }
        };
        Self { description, command }
    }
}

fn failed(error: &str) -> String {
    format!("{}; restore the chaos-daemon on that node", escape_to_one_line(error))
}

/// Returns the namespace and name of the pods in which a Chaos Mesh fault is in effect. It ends with
/// them, but `replacement` decides which may be deleted.
pub(super) fn affected_pods<'a>(chaos: &ChaosObject<'a>) -> Vec<(&'a str, &'a str)> {
    let object = chaos.object;
    let reference = object.reference();
    if PodRules::of(object).is_some() {
        return vec![(&reference.namespace, &reference.name)];
    }
    let action = object.value()["spec"]["action"].as_str().unwrap_or_default();
    if reference.group != "chaos-mesh.org" || action.ends_with("-kill") {
        return Vec::new();
    }
    let records = chaos::records(object).iter();
    records
        .filter(|record| record["phase"] != "Not Injected")
        .filter_map(chaos::recorded_pod)
        .collect()
}
