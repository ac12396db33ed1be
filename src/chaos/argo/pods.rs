//! Reads the containers of a workflow's templates as the Pods in which they run.

use serde_json::{Map, Value, json};

use super::Pass;
use super::commands::{containers, is_chaos_kind, is_disruptive, positional_args};
use super::embedded::{WorkflowFindings, map_field_paths};
use super::fragment::Fragment;
use super::walk::all_strings;
use crate::base::object::Object;
use crate::base::yaml;
use crate::chaos::shell::RUNTIME_VALUE;
use crate::chaos::workload::merge;
use crate::chaos::{self, Experiment, ReferencedObjects, Unreadable};

/// Pod fields that a template sets, or else inherits from the workflow.
const POD_FIELDS: &[&str] = &[
    "activeDeadlineSeconds",
    "affinity",
    "automountServiceAccountToken",
    "nodeSelector",
    "securityContext",
    "serviceAccountName",
    "tolerations",
];

/// Pod field that only the workflow sets, for all its pods.
const HOST_NETWORK: &str = "hostNetwork";

/// Pod field for which the workflow's and the template's values are combined.
const VOLUMES: &str = "volumes";

/// Container lists of a pod spec.
const CONTAINER_LISTS: [&str; 2] = ["containers", "initContainers"];

/// Label that declares a workload as chaos.
const CHAOS_LABEL: &str = "chaos-experiment";

/// Reader of the containers of one workflow.
pub(super) struct PodReader<'a> {
    pub(super) referenced: &'a ReferencedObjects,
    pub(super) namespace: &'a str,
    /// Workflow specs, whose settings apply to all templates.
    pub(super) specs: Vec<&'a Value>,
    /// True if the workflow is declared or suspected to be chaos.
    pub(super) suspicious: bool,
    pub(super) pass: Pass,
}

/// A container with its path.
struct StepContainer {
    path: String,
    container: Value,
    /// True if the container is disruptive, so that it counts as chaos when its effect is unknown.
    marked: bool,
}

impl PodReader<'_> {
    /// Adds the faults of a fragment's containers.
    pub(super) fn read(
        &self,
        fragment: &Fragment,
        findings: &mut WorkflowFindings,
    ) -> Result<(), Unreadable> {
        let pod = self.pod(&fragment.content);
        for step in self.step_containers(fragment) {
            let to_template_path = |field: &str| template_path(field, &fragment.path, &step.path);
            let reading = self
                .read_as_pod(&pod, &step)
                .map_err(|error| Unreadable { field: to_template_path(&error.field), ..error })?;
            let is_chaos = |it: &Experiment| it.declared || self.pass == Pass::Declared;
            let injects =
                |it: &Experiment| is_chaos(it) && it.faults.iter().any(chaos::is_active_fault);
            let is_harmful = reading.as_ref().is_some_and(injects);
            if (is_harmful || step.marked) && has_runtime_value(&pod, &step.container) {
                findings.declared |= reading.is_some_and(|it| it.declared);
                findings.add_unresolved_container(&step.path, fragment.runs);
            } else if let Some(mut experiment) = reading {
                for fault in &mut experiment.faults {
                    map_field_paths(fault, |field| *field = to_template_path(field));
                }
                findings.add_container(&step.path, experiment, fragment.runs);
            }
        }
        Ok(())
    }

    /// Returns the containers of a fragment, those that `podSpecPatch` adds, and the command that
    /// Argo's executor runs for it.
    fn step_containers(&self, fragment: &Fragment) -> Vec<StepContainer> {
        let template = &fragment.content;
        let own = containers(template).into_iter();
        let mut found: Vec<StepContainer> = own
            .map(|(relative_path, container)| {
                self.step_container(
                    format!("{}.{relative_path}", fragment.path),
                    as_container(container),
                )
            })
            .collect();
        if !found.is_empty() {
            for patch in self.patches(template) {
                let lists = CONTAINER_LISTS.iter().filter_map(|key| patch.get(*key)?.as_array());
                let path = format!("{}.podSpecPatch", fragment.path);
                let patched = lists.flatten().cloned();
                found.extend(patched.map(|container| self.step_container(path.clone(), container)));
            }
        }
        found.extend(self.executor_command(fragment));
        found
    }

    /// Returns the kubectl command with which Argo deletes or patches the objects in a resource
    /// template's `flags`, or else the workload in its manifest.
    fn executor_command(&self, fragment: &Fragment) -> Option<StepContainer> {
        let resource = fragment.content.get("resource")?;
        let text = |key: &str| resource.get(key).and_then(Value::as_str);
        let action = text("action").filter(|it| ["delete", "patch"].contains(it))?;
        let manifest = text("manifest").unwrap_or_default();
        let flags = resource.get("flags").and_then(Value::as_array);
        let flags = flags.into_iter().flatten().filter_map(Value::as_str);
        let flags: Vec<&str> = flags.collect();
        let first_arg = positional_args(flags.iter().copied()).first().copied();
        let (field, workload) = match first_arg {
            // Deleting a chaos object ends it, and patches of chaos objects are reported elsewhere.
            Some(kind) if is_chaos_kind(kind) => return None,
            Some(_) => ("flags", Vec::new()),
            // In a chaos workflow, the object of the manifest already counts as an unknown fault.
            None if self.suspicious => return None,
            None => ("manifest", workload(manifest)?),
        };
        let mut words = vec!["kubectl", action];
        words.extend(flags);
        words.extend(workload.iter().map(String::as_str));
        if action == "patch" {
            words.extend(["-p", manifest]);
        }
        Some(StepContainer {
            path: format!("{}.resource.{field}", fragment.path),
            marked: self.suspicious,
            container: json!({"name": "main", "command": words}),
        })
    }

    fn step_container(&self, path: String, container: Value) -> StepContainer {
        StepContainer { path, marked: self.suspicious && is_disruptive(&container), container }
    }

    /// Returns the pod spec of a template, without containers.
    fn pod(&self, template: &Value) -> Map<String, Value> {
        let mut pod = Map::new();
        pod.insert("restartPolicy".to_owned(), json!("Never"));
        let sources = || [template].into_iter().chain(self.specs.iter().copied());
        for key in POD_FIELDS {
            if let Some(value) = sources().find_map(|it| it.get(*key)) {
                pod.insert((*key).to_owned(), value.clone());
            }
        }
        let network = self.specs.iter().find_map(|it| it.get(HOST_NETWORK));
        pod.extend(network.map(|it| (HOST_NETWORK.to_owned(), it.clone())));
        pod.extend(self.patches(template).into_iter().flatten());
        let patched = pod.get(VOLUMES).cloned();
        let lists = sources().filter_map(|it| it.get(VOLUMES));
        let volumes = volumes(patched.iter().chain(lists));
        pod.insert(VOLUMES.to_owned(), volumes);
        pod.retain(|key, _| !CONTAINER_LISTS.contains(&key.as_str()));
        pod
    }

    /// Returns the `podSpecPatch` values that apply to a template, in order of increasing
    /// precedence.
    fn patches(&self, template: &Value) -> Vec<Map<String, Value>> {
        let sources = self.specs.iter().rev().copied().chain([template]);
        let texts = sources.filter_map(|it| it.get("podSpecPatch")?.as_str());
        let values = texts.flat_map(|text| yaml::read(text, yaml::MAX_DOCUMENT_BYTES));
        let maps = values.filter_map(|document| document.ok()?.value.as_object().cloned());
        maps.collect()
    }

    fn read_as_pod(
        &self,
        pod: &Map<String, Value>,
        step: &StepContainer,
    ) -> Result<Option<Experiment>, Unreadable> {
        let mut spec = pod.clone();
        spec.insert("containers".to_owned(), json!([step.container]));
        let labels = if step.marked { json!({CHAOS_LABEL: "argo"}) } else { json!({}) };
        let metadata = json!({"name": "argo", "namespace": self.namespace, "labels": labels});
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec});
        let Ok(pod) = Object::new(pod) else {
            return Ok(None);
        };
        let read = chaos::read(&pod, self.referenced)?;
        let worst_case = || chaos::read_suspicion(&pod, self.referenced);
        Ok(match ((self.pass != Pass::Evidence).then(worst_case).flatten(), read) {
            (Some(worst_case), Some(read)) if read.declared => Some(merge(worst_case, read)),
            (worst_case, read) => worst_case.or(read),
        })
    }
}

/// Merges lists of volumes. If two volumes have the same name, the first wins.
fn volumes<'v>(lists: impl Iterator<Item = &'v Value>) -> Value {
    let mut found: Vec<&Value> = Vec::new();
    for volume in lists.filter_map(Value::as_array).flatten() {
        let name = volume.get("name");
        if !found.iter().any(|it| it.get("name") == name) {
            found.push(volume);
        }
    }
    Value::Array(found.into_iter().cloned().collect())
}

/// Returns true if a container's command, image or pod spec is only known at run time.
fn has_runtime_value(pod: &Map<String, Value>, container: &Value) -> bool {
    let own = ["command", "args", "image"].map(|key| container.get(key));
    let mut texts =
        own.into_iter().flatten().chain(pod.values()).flat_map(|it| all_strings(it, ""));
    texts.any(|(_, text)| text.contains(RUNTIME_VALUE))
}

/// Converts a script template into the container that runs it.
fn as_container(container: &Value) -> Value {
    let Some(source) = container.get("source") else {
        return container.clone();
    };
    let mut container = container.clone();
    let words = container.get("command").and_then(Value::as_array);
    let shell = words.and_then(|words| words.first()).cloned();
    if let (Some(shell), Some(map)) = (shell, container.as_object_mut()) {
        map.insert("command".to_owned(), json!([shell, "-c"]));
        map.insert("args".to_owned(), json!([source]));
    }
    container
}

/// Returns the kubectl arguments that name the object of a manifest. Pods and chaos objects are
/// left to `EmbeddedReader`.
fn workload(manifest: &str) -> Option<Vec<String>> {
    let document = yaml::read(manifest, yaml::MAX_DOCUMENT_BYTES).into_iter().next()?;
    let object = Object::new(document.ok()?.value).ok()?;
    let reference = object.reference();
    let resource = format!("{}.{}", reference.kind.to_lowercase(), reference.group);
    let mut words = vec![format!("{}/{}", resource.trim_end_matches('.'), reference.name)];
    if !reference.namespace.is_empty() {
        words.extend(["-n".to_owned(), reference.namespace.clone()]);
    }
    (!object.is("", "Pod") && !chaos::is_tool_object(&object)).then_some(words)
}

/// Maps the path of a Pod field to its path in the template.
fn template_path(field: &str, fragment_path: &str, container_path: &str) -> String {
    if let Some(rest) = field.strip_prefix("spec.containers[0]") {
        return format!("{container_path}{rest}");
    }
    match field.strip_prefix("spec") {
        Some(rest) => format!("{fragment_path}{rest}"),
        None => format!("{container_path}: {field}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn first_volume_with_a_name_wins() {
        let first = json!([{"name": "a", "emptyDir": {}}]);
        let second = json!([{"name": "a", "hostPath": {}}, {"name": "b"}]);
        let both = volumes([&first, &second].into_iter());
        assert_eq!(both, json!([{"name": "a", "emptyDir": {}}, {"name": "b"}]));
    }

    #[test]
    fn pod_field_is_reported_by_its_path_in_the_template() {
        for (field, expected) in [
            ("spec.containers[0].args", "t.script.args"),
            ("spec.nodeName", "t.nodeName"),
            ("metadata.labels", "t.script: metadata.labels"),
        ] {
            assert_eq!(template_path(field, "t", "t.script"), expected);
        }
    }
}
