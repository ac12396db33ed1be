//! Fixture for tests of chaos that firebreak did not create: namespaces of their own, and a
//! database whose members and roles the test controls.

use std::cell::RefCell;
use std::fmt::Display;
use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::nodes::stateful_set;
use crate::harness::{TestCluster, api_request, within};
use crate::support::guarded::PODS;
use crate::support::runs::text;
use crate::support::tools::{self, ToolBehaviour};

/// Time limit for firebreak or a controller to react.
const REACTION_TIMEOUT: Duration = Duration::from_mins(1);

pub(crate) const PAUSE: &str = "experiment.chaos-mesh.org/pause";
pub(crate) const STOPPED_BY: &str = "firebreak.dev/stopped-by";

/// Name of the database in each namespace, and the members that tests give a part to.
pub(crate) const DATABASE: &str = "pg";
const PRIMARY: &str = "pg-0";
pub(crate) const TARGET: &str = "pg-1";
pub(crate) const OTHER_STANDBY: &str = "pg-2";

/// Polls until `poll` returns `Ok`, for at most [`REACTION_TIMEOUT`].
pub(crate) fn soon<T, E: Display>(condition: &str, poll: impl FnMut() -> Result<T, E>) -> T {
    within(REACTION_TIMEOUT, condition, poll)
}

/// Returns `Ok` if a condition holds, and otherwise what was observed.
pub(crate) fn ensure(holds: bool, observed: impl Display) -> Result<(), String> {
    holds.then_some(()).ok_or_else(|| observed.to_string())
}

/// Returns an annotation, or an empty string if there is none.
pub(crate) fn annotation<'v>(object: &'v Value, key: &str) -> &'v str {
    let value = object["metadata"]["annotations"][key].as_str();
    value.unwrap_or_default()
}

/// Returns the API path of an object.
pub(crate) fn path_of(object: &Value) -> String {
    let name = text(object, "/metadata/name");
    format!("{}/{name}", collection_of(object))
}

/// Returns the API path at which an object is created.
pub(crate) fn collection_of(object: &Value) -> String {
    let kind = text(object, "/kind").to_lowercase();
    let plural = match kind.strip_suffix('y') {
        Some(stem) => format!("{stem}ies"),
        None if kind.ends_with("chaos") => kind,
        None => format!("{kind}s"),
    };
    let version = text(object, "/apiVersion");
    let root = if version.contains('/') { "apis" } else { "api" };
    match text(object, "/metadata/namespace") {
        "" => format!("/{root}/{version}/{plural}"),
        namespace => format!("/{root}/{version}/namespaces/{namespace}/{plural}"),
    }
}

/// Returns a policy that protects one namespace and has its name.
///
/// It only reports a breach, so that chaos which a test has set up stays until the test ends it.
pub(crate) fn policy(namespace: &str, limits: &Value) -> Value {
    let selector = json!({"matchLabels": {"kubernetes.io/metadata.name": namespace}});
    json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": namespace},
        "spec": {"protects": {"namespaces": selector}, "onBreach": "Report", "limits": limits}})
}

/// Returns a policy that allows chaos on one standby of a healthy database.
pub(crate) fn database_policy(namespace: &str) -> Value {
    let database = json!({"primary": "Never", "state": "Healthy"});
    let limits = json!({"minHealthy": 2, "maxDuration": "1h", "database": database});
    policy(namespace, &limits)
}

/// Returns a pod-failure on [`TARGET`], which the fake Chaos Mesh controller injects.
pub(crate) fn standby_failure(namespace: &str) -> Value {
    let mut metadata = ToolBehaviour::Prompt.metadata();
    metadata["name"] = json!("failure");
    metadata["namespace"] = json!(namespace);
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": metadata,
        "spec": {"action": "pod-failure", "mode": "all", "duration": "30m",
            "selector": {"pods": {namespace: [TARGET]}}}})
}

/// The objects that a test has created, which are deleted on drop.
pub(crate) struct Sandbox<'a> {
    pub(crate) cluster: &'a TestCluster,
    created: RefCell<Vec<Value>>,
}

impl<'a> Sandbox<'a> {
    pub(crate) fn new(cluster: &'a TestCluster) -> Self {
        cluster.install_crds();
        cluster.ensure_nodes();
        Self { cluster, created: RefCell::default() }
    }

    /// Creates an object and returns it as stored. Retries, because the webhook's cache may lag, or
    /// the API server may still call the webhook of the previous test.
    pub(crate) fn create(&self, object: &Value) -> Value {
        self.delete_on_drop(object);
        let path = path_of(object);
        soon(&format!("{path} is created"), || {
            let created = self.cluster.request("POST", &collection_of(object), Some(object));
            match created {
                Err(error) if error.contains("already exists") => {
                    self.cluster.request("GET", &path, None)
                }
                result => result,
            }
        })
    }

    /// Registers an object that is created in another way.
    pub(crate) fn delete_on_drop(&self, object: &Value) {
        self.created.borrow_mut().push(object.clone());
    }

    pub(crate) fn create_namespace(&self, name: &str) {
        self.create(&json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}));
    }

    /// Applies a merge patch as admin.
    pub(crate) fn patch(&self, path: &str, patch: &Value) {
        soon(&format!("{path} is patched"), || self.cluster.request("PATCH", path, Some(patch)));
    }

    /// Applies a merge patch as the ServiceAccount `namespace:name` of a tool's controller.
    pub(crate) fn patch_as(&self, account: &str, path: &str, patch: &Value) {
        let client = tools::client(self.cluster, account);
        soon(&format!("{account} patches {path}"), || {
            let request = api_request(&client, "PATCH", path, Some(patch));
            self.cluster.block_on(request)
        });
    }

    pub(crate) fn delete(&self, object: &Value) {
        let path = path_of(object);
        let deleted = self.cluster.request("DELETE", &path, None);
        deleted.unwrap_or_else(|error| panic!("failed to delete {path}: {error}"));
    }

    /// Creates each namespace with a three-member database, and waits until it has a primary.
    pub(crate) fn create_databases(&self, namespaces: &[String]) {
        for namespace in namespaces {
            self.create_namespace(namespace);
            let mut database = stateful_set(namespace, DATABASE, PODS);
            database["metadata"]["annotations"] = json!({
                "firebreak.dev/database": "postgresql", "firebreak.dev/role-label": "role=primary"});
            self.create(&database);
        }
        for namespace in namespaces {
            self.cluster.wait_pods_ready(namespace, DATABASE, PODS);
            self.set_role(namespace, PRIMARY, "primary");
            self.set_role(namespace, TARGET, "replica");
            self.set_role(namespace, OTHER_STANDBY, "replica");
        }
    }

    /// Moves the primary's role label to a standby.
    pub(crate) fn promote(&self, namespace: &str, pod: &str) {
        self.set_role(namespace, pod, "primary");
        self.set_role(namespace, PRIMARY, "replica");
    }

    fn set_role(&self, namespace: &str, pod: &str, role: &str) {
        let path = format!("/api/v1/namespaces/{namespace}/pods/{pod}");
        self.patch(&path, &json!({"metadata": {"labels": {"role": role}}}));
    }

    /// Makes a pod unready, as the kubelet would.
    pub(crate) fn fail_pod(&self, namespace: &str, pod: &str) {
        let path = format!("/api/v1/namespaces/{namespace}/pods/{pod}/status");
        let conditions = json!([{"type": "Ready", "status": "False"}]);
        self.patch(&path, &json!({"status": {"conditions": conditions}}));
    }

    /// Waits until the [`standby_failure`] of a namespace is recorded as injected.
    pub(crate) fn wait_injected(&self, namespace: &str) {
        let path = path_of(&standby_failure(namespace));
        soon(&format!("{path} is injected"), || {
            let chaos = self.cluster.get(&path);
            let phase = text(&chaos, "/status/experiment/containerRecords/0/phase");
            ensure(phase == "Injected", &chaos["status"])
        });
    }

    /// Returns the messages of the Events with this reason in a namespace.
    pub(crate) fn events(&self, namespace: &str, reason: &str) -> Vec<String> {
        let path = format!("/api/v1/namespaces/{namespace}/events?fieldSelector=reason={reason}");
        let events = self.cluster.list(&path);
        let messages = events.iter().map(|it| text(it, "/message").to_owned());
        messages.collect()
    }
}

impl Drop for Sandbox<'_> {
    /// Deletes everything, and waits until the namespaces and CRDs are gone. The fake controllers
    /// may have stopped, so this removes their finalizers.
    fn drop(&mut self) {
        let no_finalizers = json!({"metadata": {"finalizers": null}});
        let mut slow = Vec::new();
        let created = self.created.take();
        let is_own = |namespace: &Value| {
            created.iter().any(|object| {
                object["kind"] == "Namespace" && object["metadata"]["name"] == *namespace
            })
        };
        for object in created.iter().rev() {
            let kind = text(object, "/kind");
            let path = path_of(object);
            if ["Namespace", "CustomResourceDefinition"].contains(&kind) {
                slow.push(format!("{kind}/{}", text(object, "/metadata/name")));
            } else if kind.contains("Chaos") || object["metadata"]["namespace"].is_null() {
                drop(self.cluster.request("DELETE", &path, None));
                drop(self.cluster.request("PATCH", &path, Some(&no_finalizers)));
            } else if !is_own(&object["metadata"]["namespace"]) {
                drop(self.cluster.request("DELETE", &path, None));
            }
        }
        let mut delete = vec!["delete", "--ignore-not-found", "--timeout=5m"];
        delete.extend(slow.iter().map(String::as_str));
        drop(self.cluster.kubectl(&delete).run());
    }
}
