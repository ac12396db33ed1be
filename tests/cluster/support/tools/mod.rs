//! Fake controllers of the chaos tools.
//!
//! They write what the real controllers were observed to write, under the same ServiceAccounts. An
//! annotation on each chaos object selects their behaviour, so that tests can simulate tools that
//! are down, slow, stuck or wrong. They produce only those effects of a fault that are visible in
//! the API server.

pub(crate) mod authorization;
mod chaos_mesh;
mod litmus;

pub(crate) use litmus::RUNNER;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use futures::future::join_all;
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use kube::api::{Api, ApiResource, DynamicObject, ListParams, Patch, PatchParams, PostParams};
use kube::core::GroupVersionKind;
use serde_json::{Value, json};

use crate::harness::{BackgroundTask, TestCluster, api_request, is_timeout, lock};
use crate::support::guarded::GUARDED_NAMESPACE;
use crate::support::runs::RUN_UID;

/// Annotation on a chaos object that selects a [`ToolBehaviour`].
const BEHAVIOUR_ANNOTATION: &str = "behaviour";

/// Delay of every action of a slow controller.
const SLOW_DELAY: Duration = Duration::from_secs(4);

const POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Behaviour of a fake controller towards one chaos object.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ToolBehaviour {
    /// Acts immediately.
    Prompt,
    /// Acts after a delay.
    Slow,
    /// Injects, but never recovers and never removes its finalizer.
    Stuck,
    /// Reports that it has injected, but has not.
    Lying,
    /// Ignores the object, as if the controller were down.
    Down,
}

impl ToolBehaviour {
    const ALL: [Self; 5] = [Self::Prompt, Self::Slow, Self::Stuck, Self::Lying, Self::Down];

    /// Returns the metadata that selects this behaviour, for a chaos object or its template.
    pub(crate) fn metadata(self) -> Value {
        json!({"annotations": {BEHAVIOUR_ANNOTATION: format!("{self:?}")}})
    }

    /// Returns the behaviour that an object selects, if any.
    fn from_annotation(object: &DynamicObject) -> Option<Self> {
        let value = object.annotations().get(BEHAVIOUR_ANNOTATION)?;
        Self::ALL.into_iter().find(|it| *value == format!("{it:?}"))
    }
}

/// Errors that the controllers got. The guard must never deny their bookkeeping writes.
type WriteErrors = Arc<Mutex<Vec<String>>>;

/// Kinds of Chaos Mesh and their resource names.
const KINDS: [(&str, &str); 6] = [
    ("PodChaos", "podchaos"),
    ("NetworkChaos", "networkchaos"),
    ("StressChaos", "stresschaos"),
    ("IOChaos", "iochaos"),
    ("DNSChaos", "dnschaos"),
    ("TimeChaos", "timechaos"),
];

/// The fake controllers, which run until dropped.
pub(crate) struct FakeTools {
    errors: WriteErrors,
    _tasks: [BackgroundTask; 2],
}

impl FakeTools {
    /// Starts the controllers for tests. They ignore objects that select no behaviour.
    pub(crate) fn start(cluster: &TestCluster) -> Self {
        cluster.apply(litmus::POD_DELETE);
        let runner = format!("{GUARDED_NAMESPACE}:{RUNNER}");
        Self::spawn(cluster, &KINDS[..1], &runner, ToolBehaviour::Down)
    }

    /// Starts the controllers for the playground. By default they act immediately.
    pub(crate) fn start_prompt(cluster: &TestCluster) -> Self {
        Self::spawn(cluster, &KINDS, "litmus:litmus-admin", ToolBehaviour::Prompt)
    }

    fn spawn(
        cluster: &TestCluster,
        kinds: &[(&str, &str)],
        runner: &str,
        default_behaviour: ToolBehaviour,
    ) -> Self {
        let errors = WriteErrors::default();
        let controller = client(cluster, "chaos-mesh:chaos-controller-manager");
        let mesh: Vec<FakeController> = kinds
            .iter()
            .map(|kind| {
                FakeController::new(
                    cluster,
                    &controller,
                    "chaos-mesh.org",
                    *kind,
                    default_behaviour,
                )
            })
            .collect();
        let litmus = FakeController::new(
            cluster,
            &client(cluster, "litmus:litmus"),
            "litmuschaos.io",
            ("ChaosEngine", "chaosengines"),
            default_behaviour,
        );
        let runner = litmus::Runner(client(cluster, runner));
        let mesh_errors = Arc::clone(&errors);
        let litmus_errors = Arc::clone(&errors);
        Self {
            errors,
            _tasks: [
                cluster.spawn(async move {
                    loop {
                        let passes =
                            mesh.iter().map(|it| chaos_mesh::reconcile_all(it, &mesh_errors));
                        join_all(passes).await;
                        tokio::time::sleep(POLL_INTERVAL).await;
                    }
                }),
                cluster.spawn(async move {
                    loop {
                        for object in litmus.objects().await {
                            record_error(
                                &litmus_errors,
                                litmus::reconcile(&litmus, &runner, object).await,
                            );
                        }
                        tokio::time::sleep(POLL_INTERVAL).await;
                    }
                }),
            ],
        }
    }

    /// Asserts that none of the controllers' writes was denied.
    pub(crate) fn assert_none_denied(&self) {
        let errors = lock(&self.errors);
        assert!(errors.is_empty(), "{errors:?}");
    }
}

/// Records an error. NotFound, conflicts and timeouts are ignored, because the next pass retries
/// them.
fn record_error(errors: &WriteErrors, result: kube::Result<()>) {
    match result {
        Err(kube::Error::Api(status)) if [404, 409].contains(&status.code) => {}
        Err(error) if is_timeout(&error.to_string()) => {}
        Err(error) => lock(errors).push(error.to_string()),
        Ok(()) => {}
    }
}

/// Clients and state of a fake controller for one kind.
struct FakeController {
    client: kube::Client,
    /// Client that writes pod statuses in place of the kubelet.
    kubelet: kube::Client,
    resource: ApiResource,
    /// Behaviour for objects that select none.
    default_behaviour: ToolBehaviour,
    /// Time at which each action was first requested, by object UID and action.
    requested_at: Mutex<BTreeMap<(String, &'static str), Instant>>,
}

impl FakeController {
    fn new(
        cluster: &TestCluster,
        client: &kube::Client,
        group: &str,
        (kind, plural): (&str, &str),
        default_behaviour: ToolBehaviour,
    ) -> Self {
        let kind = GroupVersionKind::gvk(group, "v1alpha1", kind);
        Self {
            client: client.clone(),
            kubelet: cluster.admin_client(),
            resource: ApiResource::from_gvk_with_plural(&kind, plural),
            default_behaviour,
            requested_at: Mutex::default(),
        }
    }

    fn behaviour(&self, object: &DynamicObject) -> ToolBehaviour {
        ToolBehaviour::from_annotation(object).unwrap_or(self.default_behaviour)
    }

    fn pods(&self, namespace: &str) -> Api<Pod> {
        Api::namespaced(self.client.clone(), namespace)
    }

    /// Lists the chaos objects that the controller does not ignore.
    async fn objects(&self) -> Vec<DynamicObject> {
        let all: Api<DynamicObject> = Api::all_with(self.client.clone(), &self.resource);
        let list = all.list(&ListParams::default()).await;
        let items = list.map(|it| it.items).unwrap_or_default().into_iter();
        items.filter(|it| self.behaviour(it) != ToolBehaviour::Down).collect()
    }

    /// Whether an action on an object was first requested at least `seconds` ago, plus the delay of
    /// a slow controller.
    fn is_due(&self, object: &DynamicObject, action: &'static str, seconds: u64) -> bool {
        let is_slow = self.behaviour(object) == ToolBehaviour::Slow;
        let wait = Duration::from_secs(seconds) + if is_slow { SLOW_DELAY } else { Duration::ZERO };
        let uid = object.metadata.uid.clone().unwrap_or_default();
        let mut requested_at = lock(&self.requested_at);
        let started = requested_at.entry((uid, action)).or_insert_with(Instant::now);
        started.elapsed() >= wait
    }

    /// Whether the run that created an object has not observed its effect yet. The fault is then
    /// extended, because the run would miss it entirely if the host stalled for its whole duration.
    async fn is_awaited(&self, object: &DynamicObject) -> bool {
        let Some(run) = object.labels().get(RUN_UID) else {
            return false;
        };
        let path = "/apis/firebreak.dev/v1alpha1/experimentruns";
        let Ok(all) = api_request(&self.client, "GET", path, None).await else {
            return true;
        };
        let mut all = all["items"].as_array().into_iter().flatten();
        all.any(|it| it["metadata"]["uid"] == **run && it["status"]["phase"] == "Injecting")
    }

    /// Replaces the object with a `resourceVersion` precondition, as all real controllers do.
    async fn save(&self, object: &DynamicObject) -> kube::Result<()> {
        let namespace = object.namespace().unwrap_or_default();
        let api: Api<DynamicObject> =
            Api::namespaced_with(self.client.clone(), &namespace, &self.resource);
        let params = PostParams::default();
        api.replace(&object.name_any(), &params, object).await.map(drop)
    }

    /// Sets a pod's Ready condition, as the kubelet would after its image was replaced.
    async fn set_ready(&self, (namespace, name): (&str, &str), ready: bool) -> kube::Result<()> {
        let status = if ready { "True" } else { "False" };
        let conditions = json!([{"type": "Ready", "status": status}]);
        self.patch_pod_status(namespace, name, json!({"conditions": conditions})).await
    }

    /// Increments the restart counts of a pod's containers, as the kubelet would.
    async fn restart_containers(&self, (namespace, name): (&str, &str)) -> kube::Result<()> {
        let current = self.pods(namespace).get(name).await?;
        let statuses = current.status.and_then(|it| it.container_statuses);
        let statuses = statuses.into_iter().flatten();
        let restarted =
            statuses.map(|it| json!({"name": it.name, "restartCount": it.restart_count + 1}));
        let restarted: Vec<Value> = restarted.collect();
        self.patch_pod_status(namespace, name, json!({"containerStatuses": restarted})).await
    }

    async fn patch_pod_status(
        &self,
        namespace: &str,
        name: &str,
        status: Value,
    ) -> kube::Result<()> {
        let kubelet: Api<Pod> = Api::namespaced(self.kubelet.clone(), namespace);
        let patch = Patch::Strategic(json!({"status": status}));
        match kubelet.patch_status(name, &PatchParams::default(), &patch).await {
            // The fault ended when the pod was deleted.
            Err(kube::Error::Api(status)) if status.code == 404 => Ok(()),
            result => result.map(drop),
        }
    }
}

/// Returns a client that authenticates as a ServiceAccount and has all permissions.
pub(crate) fn client(cluster: &TestCluster, account: &str) -> kube::Client {
    let name = format!("system:serviceaccount:{account}");
    cluster.client(&cluster.control_plane().cert_kubeconfig(&name, Some("system:masters")))
}

/// Whether the object has a deletion timestamp.
fn is_deleted(object: &DynamicObject) -> bool {
    object.metadata.deletion_timestamp.is_some()
}
