//! Loads a recorded cluster into the test cluster, including statuses and owner references.

use std::collections::BTreeMap;

use firebreak::cli::inputs::examples;
use kube::api::{Api, DynamicObject, Patch, PatchParams};
use kube::core::GroupVersionKind;
use kube::discovery::{ApiCapabilities, ApiResource, Scope, pinned_kind, verbs};
use serde_json::{Value, json};

use super::{TestCluster, until};

/// Metadata fields that were set by the API server of the recording.
const SERVER_FIELDS: [&str; 6] =
    ["creationTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "uid"];

/// Group, kind, namespace and name.
type Key = (String, String, String, String);

struct Loader {
    client: kube::Client,
    resources: BTreeMap<(String, String), (ApiResource, ApiCapabilities)>,
    uids: BTreeMap<Key, String>,
}

impl TestCluster {
    /// Creates the objects, owners before their dependents, and then writes their statuses.
    pub(crate) fn load_world(&self, objects: &[Value]) {
        let mut loader = Loader {
            client: self.admin_client(),
            resources: BTreeMap::new(),
            uids: BTreeMap::new(),
        };
        let mut objects: Vec<Value> = objects.to_vec();
        let all = objects.clone();
        objects.sort_by_key(|object| creation_order(object, &all));
        // Controllers would otherwise reconcile the partly loaded state.
        self.control_plane.kill("kube-controller-manager");
        for object in &objects {
            let adapted = adapt(object, &all);
            self.block_on(loader.create(adapted));
        }
        for object in objects.iter().filter(|object| object["status"].is_object()) {
            if kind(object) == "Pod" {
                self.wait_pod_started(object);
            }
            self.block_on(loader.write_status(object));
        }
        self.control_plane.launch("kube-controller-manager");
    }

    /// Deletes the namespaces of these objects. Built-in namespaces are kept, but the workloads in
    /// `default` and `kube-system` are deleted.
    pub(crate) fn delete_world(&self, objects: &[Value]) {
        let mut delete = vec!["delete", "--ignore-not-found", "--timeout=5m"];
        let is_deletable = |name: &&str| *name != "default" && !name.starts_with("kube-");
        let names = objects.iter().filter(|object| kind(object) == "Namespace");
        let names: Vec<String> = names.map(|it| text(&it["metadata"]["name"])).collect();
        let arguments: Vec<String> = names
            .iter()
            .map(String::as_str)
            .filter(is_deletable)
            .map(|name| format!("namespace/{name}"))
            .collect();
        delete.extend(arguments.iter().map(String::as_str));
        self.kubectl(&delete).succeeds();
        for namespace in ["default", "kube-system"] {
            let namespace = format!("--namespace={namespace}");
            let kinds = "statefulset,deployment,replicaset,daemonset,cronjob,job,pod,poddisruptionbudget,persistentvolumeclaim";
            self.kubectl(&["delete", kinds, "--all", &namespace]).succeeds();
        }
    }

    /// Waits until KWOK has written a pod's status, so that the recorded status can replace it.
    fn wait_pod_started(&self, pod: &Value) {
        let name = text(&pod["metadata"]["name"]);
        let path = format!("/api/v1/namespaces/{}/pods/{name}", namespace(pod));
        // A pod on the host network has no IP address of its own.
        let field = match pod["spec"]["hostNetwork"].as_bool() {
            Some(true) => "phase",
            Some(false) | None => "podIP",
        };
        until(&format!("pod {name} has status.{field}"), || {
            let current = self.get(&path);
            if ["", "Pending"].contains(&text(&current["status"][field]).as_str()) {
                Err(current["status"].to_string())
            } else {
                Ok(())
            }
        });
    }
}

impl Loader {
    async fn create(&mut self, mut object: Value) {
        let owners = object["metadata"]["ownerReferences"].take();
        let owner_namespace = namespace(&object);
        let owners = owners.as_array().into_iter().flatten();
        let references: Vec<Value> =
            owners.filter_map(|owner| self.remap_owner(owner, &owner_namespace)).collect();
        if references.is_empty() {
            object["metadata"].as_object_mut().expect("metadata").remove("ownerReferences");
        } else {
            object["metadata"]["ownerReferences"] = references.into();
        }
        let api = self.api(&object).await;
        let name = text(&object["metadata"]["name"]);
        let as_recorded = PatchParams::apply("recording").force();
        let created = api.patch(&name, &as_recorded, &Patch::Apply(&object)).await;
        let created = created.unwrap_or_else(|error| panic!("{error}: {object}"));
        let uid = created.metadata.uid.unwrap_or_default();
        self.uids.insert(key(&object), uid);
    }

    /// Returns the owner reference with the UID in this cluster. Returns `None` if the owner was
    /// not recorded, because the garbage collector would treat it as deleted.
    fn remap_owner(&self, owner: &Value, owner_namespace: &str) -> Option<Value> {
        let group = group(&text(&owner["apiVersion"]));
        let uid_in = |owner_namespace: &str| {
            let name = text(&owner["name"]);
            self.uids.get(&(group.clone(), text(&owner["kind"]), owner_namespace.to_owned(), name))
        };
        let uid = uid_in(owner_namespace).or_else(|| uid_in(""))?;
        let mut owner = owner.clone();
        owner["uid"] = json!(uid);
        Some(owner)
    }

    async fn write_status(&mut self, object: &Value) {
        let api = self.api(object).await;
        let name = text(&object["metadata"]["name"]);
        let mut status = complete_status(&object["status"]);
        // firebreak connects to the targets of a partition, so pods keep KWOK's loopback addresses.
        if let Some(status) = status.as_object_mut() {
            status.retain(|field, _| !field.starts_with("podIP"));
        }
        let patch = Patch::Merge(json!({"status": status}));
        let params = PatchParams::default();
        let capabilities = &self.resources[&self::type_key(object)].1;
        let has_status = |(resource, _): &(ApiResource, _)| resource.plural == "status";
        let patched = if capabilities.subresources.iter().any(has_status) {
            api.patch_status(&name, &params, &patch).await
        } else {
            api.patch(&name, &params, &patch).await
        };
        patched.unwrap_or_else(|error| panic!("failed to write the status of {name}: {error}"));
    }

    async fn api(&mut self, object: &Value) -> Api<DynamicObject> {
        let (api_version, kind) = type_key(object);
        let (group, version) = api_version.rsplit_once('/').unwrap_or(("", &api_version));
        let kind = GroupVersionKind::gvk(group, version, &kind);
        if !self.resources.contains_key(&type_key(object)) {
            let discovered = pinned_kind(&self.client, &kind).await;
            let discovered = discovered.unwrap_or_else(|error| panic!("{kind:?}: {error}"));
            assert!(discovered.1.supports_operation(verbs::PATCH), "{kind:?}");
            self.resources.insert(type_key(object), discovered);
        }
        let (resource, capabilities) = &self.resources[&type_key(object)];
        match capabilities.scope {
            Scope::Cluster => Api::all_with(self.client.clone(), resource),
            Scope::Namespaced => {
                Api::namespaced_with(self.client.clone(), &namespace(object), resource)
            }
        }
    }
}

/// Returns the creation order: namespaces, nodes, objects without an owner, then their dependents.
fn creation_order(object: &Value, all: &[Value]) -> usize {
    match kind(object).as_str() {
        "Namespace" => 0,
        "Node" => 1,
        _ => 2 + owner_depth(object, all, 0),
    }
}

/// Returns the length of an object's owner chain.
fn owner_depth(object: &Value, all: &[Value], level: usize) -> usize {
    match find_owner(object, all) {
        Some(owner) if level < 5 => owner_depth(owner, all, level + 1),
        _ => level,
    }
}

fn find_owner<'a>(object: &Value, all: &'a [Value]) -> Option<&'a Value> {
    let reference = object["metadata"]["ownerReferences"].get(0)?;
    all.iter().find(|other| {
        kind(other) == text(&reference["kind"])
            && other["metadata"]["name"] == reference["name"]
            && namespace(other) == namespace(object)
    })
}

/// Adapts a recorded object so that this API server and its controllers accept it, without changing
/// its meaning.
fn adapt(object: &Value, all: &[Value]) -> Value {
    let mut object = object.clone();
    let metadata = object["metadata"].as_object_mut().expect("metadata");
    metadata.retain(|field, _| !SERVER_FIELDS.contains(&field.as_str()));
    object.as_object_mut().expect("the manifest should be an object").remove("status");
    match kind(&object).as_str() {
        // Handwritten recordings omit the template of a ReplicaSet.
        "ReplicaSet" if object["spec"]["template"].is_null() => {
            if let Some(deployment) = find_owner(&object, all) {
                let mut template = deployment["spec"]["template"].clone();
                let labels = object["spec"]["selector"]["matchLabels"].as_object();
                let template_labels = template["metadata"]["labels"].as_object_mut();
                template_labels.expect("labels").extend(labels.cloned().unwrap_or_default());
                object["spec"]["template"] = template;
            }
        }
        // The pods were not created from this template, so the controller would replace them, and
        // with volumes that do not exist here.
        "StatefulSet" | "DaemonSet" => {
            let spec = object["spec"].as_object_mut().expect("the workload should have a spec");
            spec.remove("volumeClaimTemplates");
            spec.insert("updateStrategy".to_owned(), json!({"type": "OnDelete"}));
        }
        // The CronJob would otherwise run the last schedule that it missed since the recording.
        "CronJob" => object["spec"]["startingDeadlineSeconds"] = json!(10),
        "Service" if object["spec"]["clusterIP"] != "None" => {
            let spec = object["spec"].as_object_mut().expect("the Service should have a spec");
            spec.retain(|field, _| !field.starts_with("clusterIP"));
        }
        _ => {}
    }
    object
}

/// Adds the condition fields that CRDs require and handwritten recordings omit.
fn complete_status(status: &Value) -> Value {
    let mut status = status.clone();
    let conditions = status["conditions"].as_array_mut().into_iter().flatten();
    for condition in conditions.filter_map(Value::as_object_mut) {
        for (field, value) in [("lastTransitionTime", examples::NOW), ("message", "")] {
            let field = condition.entry(field);
            field.or_insert_with(|| value.into());
        }
    }
    status
}

fn type_key(object: &Value) -> (String, String) {
    (text(&object["apiVersion"]), kind(object))
}

fn key(object: &Value) -> Key {
    let name = text(&object["metadata"]["name"]);
    let namespace = text(&object["metadata"]["namespace"]);
    (group(&text(&object["apiVersion"])), kind(object), namespace, name)
}

fn group(api_version: &str) -> String {
    let group = api_version.rsplit_once('/').map(|(group, _)| group);
    group.unwrap_or_default().to_owned()
}

fn kind(object: &Value) -> String {
    text(&object["kind"])
}

fn namespace(object: &Value) -> String {
    text(&object["metadata"]["namespace"])
}

fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}
