//! What is left of chaos that was asked to stop, and the command that ends it without its tool.

use std::collections::{BTreeMap, BTreeSet};

use super::existing::ChaosObject;
use super::stop::{kubectl_name, shell_quote};
use crate::fault::{self, PodRules, STOP_LABEL};
use crate::object::{Object, escape_to_one_line};
use crate::run::tool::chaos_mesh;

const UNCONFIRMED: &str = "not yet confirmed as ended";

pub(super) struct Remains {
    /// Continues a sentence such as "paused, but".
    pub(super) description: String,
    /// `None` if only the tool can go on.
    pub(super) command: Option<String>,
}

impl Remains {
    pub(super) fn of(chaos: &ChaosObject<'_>) -> Self {
        let object = chaos.object;
        let reference = chaos.reference();
        let by_label = |kinds: &str, key: &str, value: &str| {
            let namespace = shell_quote(&reference.namespace);
            let selector = shell_quote(&format!("{key}={value}"));
            Some(format!("kubectl delete {kinds} -n {namespace} -l {selector}"))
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
                (UNCONFIRMED, Some(format!("kubectl delete {}", kubectl_name(reference))))
            }
            ("chaos-mesh.org", _) => return Self::of_experiment(object),
            _ => (UNCONFIRMED, None),
        };
        Self { description: description.to_owned(), command }
    }

    /// A Chaos Mesh fault lives in its pods, and ends with them.
    fn of_experiment(object: &Object) -> Self {
        let records = fault::records(object).iter();
        let affected = records.filter(|record| record["phase"] != "Not Injected");
        let is_kill = object.value()["spec"]["action"]
            .as_str()
            .is_some_and(|action| action.ends_with("-kill"));
        let command = delete_pods(affected.filter_map(fault::recorded_pod));
        let command = if is_kill { None } else { command };
        let description = match (chaos_mesh::error(object), &command) {
            (Some(error), _) => failed(&error),
            (None, Some(_)) => format!(
                "{UNCONFIRMED}; if Chaos Mesh is down, restore it or delete the affected pods"
            ),
            (None, None) => UNCONFIRMED.to_owned(),
        };
        Self { description, command }
    }

    fn of_rules(object: &Object, rules: PodRules<'_>) -> Self {
        let reference = object.reference();
        let pod = || delete_pods([(&*reference.namespace, &*reference.name)].into_iter());
        let (description, command) = match (rules.failure(), rules.removal(None)) {
            (Some(error), _) => (failed(&format!("Chaos Mesh reports: {error}")), pod()),
            (None, Some(patch)) => (
                "its rules are still in effect on the pod, and no live experiment will remove them"
                    .to_owned(),
                Some(format!(
                    "kubectl patch {} --type merge -p '{patch}'",
                    kubectl_name(reference)
                )),
            ),
            (None, None) => {
                ("Chaos Mesh has not yet removed its rules from the pod".to_owned(), pod())
            }
        };
        Self { description, command }
    }
}

fn failed(error: &str) -> String {
    format!(
        "{}; restore the chaos-daemon on that node, or delete the affected pods",
        escape_to_one_line(error)
    )
}

/// Returns the command that deletes pods, given by namespace and name.
fn delete_pods<'p>(pods: impl Iterator<Item = (&'p str, &'p str)>) -> Option<String> {
    let mut by_namespace = BTreeMap::<&str, BTreeSet<String>>::new();
    for (namespace, name) in pods {
        by_namespace.entry(namespace).or_default().insert(shell_quote(&format!("pod/{name}")));
    }
    let commands = by_namespace.into_iter().map(|(namespace, names)| {
        let names = Vec::from_iter(names).join(" ");
        format!("kubectl delete {names} -n {}", shell_quote(namespace))
    });
    commands.reduce(|all, next| format!("{all} && {next}"))
}
