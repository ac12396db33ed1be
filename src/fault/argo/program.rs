//! Reads the containers of a workflow's templates as the Pods in which they run.

use serde_json::{Map, Value, json};

use super::Pass;
use super::carrier::{Cargo, rename};
use super::commands::{containers, is_chaos, meddles, plain};
use super::piece::Piece;
use super::scope::UNTOLD;
use super::walk::texts;
use crate::fault::workload::join;
use crate::fault::{self, Experiment, Surroundings, Unreadable};
use crate::object::Object;
use crate::yaml;

/// Pod fields that a template sets, or else inherits from the workflow.
const OF_POD: &[&str] = &[
    "activeDeadlineSeconds",
    "affinity",
    "automountServiceAccountToken",
    "nodeSelector",
    "securityContext",
    "serviceAccountName",
    "tolerations",
];

/// Pod field that only the workflow sets, for all its pods.
const NETWORK: &str = "hostNetwork";

/// Pod field for which the workflow's and the template's values are combined.
const VOLUMES: &str = "volumes";

/// Container lists of a pod spec.
const LISTS: [&str; 2] = ["containers", "initContainers"];

/// Label that declares a workload as chaos.
const MARK: &str = "chaos-experiment";

/// Reader of the containers of one workflow.
pub(super) struct Programs<'a> {
    pub(super) surroundings: &'a Surroundings,
    pub(super) namespace: &'a str,
    /// Workflow specs, whose settings apply to all templates.
    pub(super) specs: Vec<&'a Value>,
    /// True if the workflow is declared or suspected to be chaos.
    pub(super) suspicious: bool,
    pub(super) pass: Pass,
}

/// A container with its path.
struct Program {
    path: String,
    container: Value,
    /// True if the container is disruptive, so that it counts as chaos when its effect is unknown.
    marked: bool,
}

impl Programs<'_> {
    /// Adds the faults of a fragment's containers.
    pub(super) fn read(&self, piece: &Piece, cargo: &mut Cargo) -> Result<(), Unreadable> {
        let pod = self.pod(&piece.content);
        for program in self.programs(piece) {
            let there = |field: &str| moved(field, &piece.path, &program.path);
            let found = self.run(&pod, &program).map_err(|error| Unreadable {
                field: there(&error.field),
                ..error
            })?;
            let is_chaos = |it: &Experiment| it.declared || self.pass == Pass::Declared;
            let strikes = |it: &Experiment| is_chaos(it) && it.faults.iter().any(fault::strikes);
            let harms = found.as_ref().is_some_and(strikes);
            if (harms || program.marked) && is_untold(&pod, &program.container) {
                cargo.declared |= found.is_some_and(|it| it.declared);
                cargo.run_untold(&program.path, piece.runs);
            } else if let Some(mut experiment) = found {
                for fault in &mut experiment.faults {
                    rename(fault, |field| *field = there(field));
                }
                cargo.run(&program.path, experiment, piece.runs);
            }
        }
        Ok(())
    }

    /// Returns the containers of a fragment, those that `podSpecPatch` adds, and the command that
    /// Argo's executor runs for it.
    fn programs(&self, piece: &Piece) -> Vec<Program> {
        let template = &piece.content;
        let own = containers(template).into_iter();
        let mut found: Vec<Program> = own
            .map(|(at, container)| {
                self.program(format!("{}.{at}", piece.path), runnable(container))
            })
            .collect();
        if !found.is_empty() {
            for patch in self.patches(template) {
                let lists = LISTS.iter().filter_map(|key| patch.get(*key)?.as_array());
                let path = format!("{}.podSpecPatch", piece.path);
                let patched = lists.flatten().cloned();
                found.extend(patched.map(|container| self.program(path.clone(), container)));
            }
        }
        found.extend(self.by_client(piece));
        found
    }

    /// Returns the kubectl command with which Argo deletes or patches the objects in a resource
    /// template's `flags`, or else the workload in its manifest.
    fn by_client(&self, piece: &Piece) -> Option<Program> {
        let resource = piece.content.get("resource")?;
        let text = |key: &str| resource.get(key).and_then(Value::as_str);
        let action = text("action").filter(|it| ["delete", "patch"].contains(it))?;
        let manifest = text("manifest").unwrap_or_default();
        let flags = resource.get("flags").and_then(Value::as_array);
        let flags = flags.into_iter().flatten().filter_map(Value::as_str);
        let flags: Vec<&str> = flags.collect();
        let named = plain(flags.iter().copied()).first().copied();
        let (field, workload) = match named {
            // Deleting a chaos object ends it, and patches of chaos objects are reported elsewhere.
            Some(kind) if is_chaos(kind) => return None,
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
        Some(Program {
            path: format!("{}.resource.{field}", piece.path),
            marked: self.suspicious,
            container: json!({"name": "main", "command": words}),
        })
    }

    fn program(&self, path: String, container: Value) -> Program {
        Program {
            path,
            marked: self.suspicious && meddles(&container),
            container,
        }
    }

    /// Returns the pod spec of a template, without containers.
    fn pod(&self, template: &Value) -> Map<String, Value> {
        let mut pod = Map::new();
        pod.insert("restartPolicy".to_owned(), json!("Never"));
        let sources = || [template].into_iter().chain(self.specs.iter().copied());
        for key in OF_POD {
            if let Some(value) = sources().find_map(|it| it.get(*key)) {
                pod.insert((*key).to_owned(), value.clone());
            }
        }
        let network = self.specs.iter().find_map(|it| it.get(NETWORK));
        pod.extend(network.map(|it| (NETWORK.to_owned(), it.clone())));
        pod.extend(self.patches(template).into_iter().flatten());
        let patched = pod.get(VOLUMES).cloned();
        let lists = sources().filter_map(|it| it.get(VOLUMES));
        let volumes = volumes(patched.iter().chain(lists));
        pod.insert(VOLUMES.to_owned(), volumes);
        pod.retain(|key, _| !LISTS.contains(&key.as_str()));
        pod
    }

    /// Returns the `podSpecPatch` values that apply to a template, in order of increasing
    /// precedence.
    fn patches(&self, template: &Value) -> Vec<Map<String, Value>> {
        let holders = self.specs.iter().rev().copied().chain([template]);
        let texts = holders.filter_map(|it| it.get("podSpecPatch")?.as_str());
        let values = texts.flat_map(|text| yaml::read(text, yaml::LARGEST));
        let maps = values.filter_map(|document| document.ok()?.value.as_object().cloned());
        maps.collect()
    }

    fn run(
        &self,
        pod: &Map<String, Value>,
        program: &Program,
    ) -> Result<Option<Experiment>, Unreadable> {
        let mut spec = pod.clone();
        spec.insert("containers".to_owned(), json!([program.container]));
        let labels = if program.marked {
            json!({MARK: "argo"})
        } else {
            json!({})
        };
        let metadata = json!({"name": "argo", "namespace": self.namespace, "labels": labels});
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec});
        let Ok(pod) = Object::new(pod) else {
            return Ok(None);
        };
        let read = fault::read(&pod, self.surroundings)?;
        let worst_case = || fault::read_suspicion(&pod, self.surroundings);
        Ok(
            match (
                (self.pass != Pass::Evidence).then(worst_case).flatten(),
                read,
            ) {
                (Some(worst_case), Some(read)) if read.declared => Some(join(worst_case, read)),
                (worst_case, read) => worst_case.or(read),
            },
        )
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
fn is_untold(pod: &Map<String, Value>, container: &Value) -> bool {
    let own = ["command", "args", "image"].map(|key| container.get(key));
    let mut texts = own
        .into_iter()
        .flatten()
        .chain(pod.values())
        .flat_map(|it| texts(it, ""));
    texts.any(|(_, text)| text.contains(UNTOLD))
}

/// Converts a script template into the container that runs it.
fn runnable(container: &Value) -> Value {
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
    let document = yaml::read(manifest, yaml::LARGEST).into_iter().next()?;
    let object = Object::new(document.ok()?.value).ok()?;
    let reference = object.reference();
    let resource = format!("{}.{}", reference.kind.to_lowercase(), reference.group);
    let mut words = vec![format!(
        "{}/{}",
        resource.trim_end_matches('.'),
        reference.name
    )];
    if !reference.namespace.is_empty() {
        words.extend(["-n".to_owned(), reference.namespace.clone()]);
    }
    (!object.is("", "Pod") && !fault::is_of_a_tool(&object)).then_some(words)
}

/// Maps the path of a Pod field to its path in the template.
fn moved(field: &str, piece: &str, program: &str) -> String {
    if let Some(rest) = field.strip_prefix("spec.containers[0]") {
        return format!("{program}{rest}");
    }
    match field.strip_prefix("spec") {
        Some(rest) => format!("{piece}{rest}"),
        None => format!("{program}: {field}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn of_two_volumes_with_one_name_the_first_counts() {
        let first = json!([{"name": "a", "emptyDir": {}}]);
        let second = json!([{"name": "a", "hostPath": {}}, {"name": "b"}]);
        let both = volumes([&first, &second].into_iter());
        assert_eq!(both, json!([{"name": "a", "emptyDir": {}}, {"name": "b"}]));
    }

    #[test]
    fn a_field_of_a_pod_is_told_by_its_place_in_the_template() {
        for (field, expected) in [
            ("spec.containers[0].args", "t.script.args"),
            ("spec.nodeName", "t.nodeName"),
            ("metadata.labels", "t.script: metadata.labels"),
        ] {
            assert_eq!(moved(field, "t", "t.script"), expected);
        }
    }
}
