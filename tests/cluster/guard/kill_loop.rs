//! Tests that an unavailable or slow webhook cannot make a chaos tool kill repeatedly.
//!
//! Chaos Mesh injects first and records its targets afterwards. If that update is rejected, it has
//! no record of them, selects new targets and kills again. So no write of its controller may wait
//! for the webhook.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use k8s_openapi::api::core::v1::Pod;
use kube::api::{Api, ApiResource, DeleteParams, DynamicObject, PostParams};
use kube::core::GroupVersionKind;
use serde_json::{Value, json};

use crate::guard::agreement::example_guard;
use crate::harness::balancer::Mode;
use crate::harness::webhook::webhook_configurations;
use crate::harness::{TestCluster, until};

const NAMESPACE: &str = "kill-loop";
const CONTROLLER: (&str, &str) = ("chaos-mesh", "chaos-controller-manager");
/// Number of attempts before the fake controller gives up. The real one never does.
const MAX_ATTEMPTS: usize = 5;
/// Webhook timeout in seconds. A write that waits for the webhook takes this long before the API
/// server continues without it. It is long because other writes can also be slow on a busy machine.
const WEBHOOK_TIMEOUT_SECONDS: u64 = 30;
const BLOCKED_THRESHOLD: Duration = Duration::from_secs(WEBHOOK_TIMEOUT_SECONDS - 1);
/// Name of the webhook that could block the controller's writes.
const UPDATE_WEBHOOK: &str = "update.chaos.firebreak.dev";

/// Fake Chaos Mesh controller that handles a single pod-kill.
struct Controller {
    chaos: Api<DynamicObject>,
    pods: Api<Pod>,
}

/// Record of what the controller did.
#[derive(Default)]
struct Activity {
    /// UIDs of the killed pods.
    killed: BTreeSet<String>,
    errors: Vec<String>,
    slowest: Duration,
}

impl Controller {
    fn new(cluster: &TestCluster) -> Self {
        let (namespace, name) = CONTROLLER;
        let client = cluster.client(&cluster.service_account_kubeconfig(namespace, name));
        cluster.grant_cluster_admin(&format!("system:serviceaccount:{namespace}:{name}"));
        let kind = GroupVersionKind::gvk("chaos-mesh.org", "v1alpha1", "PodChaos");
        let resource = ApiResource::from_gvk_with_plural(&kind, "podchaos");
        Self {
            chaos: Api::namespaced_with(client.clone(), NAMESPACE, &resource),
            pods: Api::namespaced(client, NAMESPACE),
        }
    }

    /// Reconciles until the status is saved, retrying on errors.
    async fn run(&self, name: &str) -> Activity {
        let mut activity = Activity::default();
        for _ in 0..MAX_ATTEMPTS {
            match self.reconcile(name, &mut activity).await {
                Ok(()) => break,
                Err(error) => activity.errors.push(error.to_string()),
            }
        }
        activity
    }

    /// Reconciles once, in the same order as the real controller: it injects, then saves the
    /// records.
    async fn reconcile(&self, name: &str, activity: &mut Activity) -> kube::Result<()> {
        let mut object = self.chaos.get(name).await?;
        if object.metadata.finalizers.is_none() {
            object.metadata.finalizers = Some(vec!["chaos-mesh/records".to_owned()]);
            object = self.save(object, activity).await?;
        }
        if object.data["status"]["experiment"]["containerRecords"].is_array() {
            return Ok(());
        }
        let pods = self.pods.list(&kube::api::ListParams::default()).await?;
        let alive = pods.items.into_iter().filter(|pod| pod.metadata.deletion_timestamp.is_none());
        let fresh =
            |pod: &Pod| !activity.killed.contains(pod.metadata.uid.as_deref().unwrap_or_default());
        let victim = alive.into_iter().find(fresh).expect("a pod is left to kill");
        let pod = victim.metadata.name.unwrap_or_default();
        self.pods.delete(&pod, &DeleteParams::default()).await?;
        activity.killed.extend(victim.metadata.uid);
        object.data["status"] = records(&pod);
        self.save(object, activity).await?;
        Ok(())
    }

    /// Removes the finalizer, as the controller does after recovery.
    async fn release(&self, name: &str, activity: &mut Activity) -> kube::Result<()> {
        let mut object = self.chaos.get(name).await?;
        object.metadata.finalizers = None;
        self.save(object, activity).await.map(drop)
    }

    async fn save(
        &self,
        object: DynamicObject,
        activity: &mut Activity,
    ) -> kube::Result<DynamicObject> {
        let name = object.metadata.name.clone().unwrap_or_default();
        let started = Instant::now();
        let saved = self.chaos.replace(&name, &PostParams::default(), &object).await;
        activity.slowest = activity.slowest.max(started.elapsed());
        saved
    }
}

fn records(pod: &str) -> Value {
    json!({"experiment": {"desiredPhase": "Run", "containerRecords": [{
        "id": format!("{NAMESPACE}/{pod}"), "selectorKey": ".", "phase": "Injected",
        "injectedCount": 1, "recoveredCount": 0,
    }]}})
}

fn pod_kill(name: &str) -> Value {
    json!({
        "apiVersion": "chaos-mesh.org/v1alpha1",
        "kind": "PodChaos",
        "metadata": {"name": name, "namespace": NAMESPACE},
        "spec": {
            "action": "pod-kill", "mode": "one", "duration": "30s",
            "selector": {"namespaces": [NAMESPACE], "labelSelectors": {"app": "db"}},
        },
    })
}

/// Creates the target StatefulSet and an already admitted experiment.
fn set_up(cluster: &TestCluster, name: &str) {
    cluster.install_crds();
    cluster.ensure_nodes();
    cluster.create_stateful_set(NAMESPACE, "db", 3);
    cluster.apply(pod_kill(name).to_string());
    cluster.grant_cluster_admin("engineer");
}

fn create(cluster: &TestCluster, object: &Value) -> Result<(), String> {
    let create = cluster.kubectl(&["create", "-f", "-"]).impersonate("engineer");
    let output = create.input(object.to_string()).run_once();
    if output.code == Some(0) { Ok(()) } else { Err(output.stderr) }
}

/// Checks that, with the load balancer in `mode`, the controller kills once and saves every update,
/// new experiments by users are rejected, and the existing one can be deleted.
fn check_controller_is_not_blocked(cluster: &TestCluster, mode: Mode) {
    set_up(cluster, "kill");
    let controller = Controller::new(cluster);
    let guard = cluster.start_in_process_guard(example_guard());
    let ca = Some(guard.ca.as_str());
    let files = ["webhooks.yaml", "guard-pods.yaml"];
    let mut all: Vec<Value> = files.into_iter().flat_map(webhook_configurations).collect();
    let webhooks = all[0]["webhooks"].as_array_mut().unwrap();
    let updates = webhooks.iter_mut().find(|it| it["name"] == UPDATE_WEBHOOK);
    updates.expect("the update webhook is shipped")["timeoutSeconds"] =
        json!(WEBHOOK_TIMEOUT_SECONDS);
    let _registered = cluster.register(all, guard.balancer.port(), ca);
    guard.balancer.set_mode(mode);

    let activity = cluster.block_on(controller.run("kill"));
    assert!(activity.errors.is_empty(), "{:?}", activity.errors);
    assert_eq!(activity.killed.len(), 1, "the controller must kill exactly one pod");
    assert!(activity.slowest < BLOCKED_THRESHOLD, "an update took {:?}", activity.slowest);

    let error = create(cluster, &pod_kill("another"))
        .expect_err("creation must fail while the webhook is down");
    assert!(error.contains("failed calling webhook"), "{error}");

    let namespace_flag = format!("--namespace={NAMESPACE}");
    let delete = ["delete", "podchaos", "kill", &namespace_flag, "--wait=false"];
    cluster.kubectl(&delete).impersonate("engineer").succeeds();
    let mut activity = Activity::default();
    cluster.block_on(controller.release("kill", &mut activity)).expect("the finalizer is removed");
    assert!(
        activity.slowest < BLOCKED_THRESHOLD,
        "removing the finalizer took {:?}",
        activity.slowest
    );
    until("the experiment is gone", || {
        let get = cluster.kubectl(&["get", "podchaos", "kill", &namespace_flag]).run();
        if get.stderr.contains("NotFound") { Ok(()) } else { Err(get.describe()) }
    });
    cluster.delete_namespace(NAMESPACE);
}

pub(crate) fn unreachable_guard_does_not_block_the_controller(cluster: &TestCluster) {
    check_controller_is_not_blocked(cluster, Mode::Refuse);
}

pub(crate) fn hanging_guard_does_not_block_the_controller(cluster: &TestCluster) {
    check_controller_is_not_blocked(cluster, Mode::Hold);
}

/// Control case that shows that the other tests can fail: a webhook that fails closed on every
/// update causes repeated kills.
pub(crate) fn failing_closed_on_updates_causes_repeated_kills(cluster: &TestCluster) {
    set_up(cluster, "kill");
    let controller = Controller::new(cluster);
    let guard = cluster.start_in_process_guard(example_guard());
    let mut naive = webhook_configurations("webhooks.yaml");
    for webhook in naive[0]["webhooks"].as_array_mut().unwrap() {
        webhook["failurePolicy"] = json!("Fail");
        webhook.as_object_mut().unwrap().remove("matchConditions");
        webhook["timeoutSeconds"] = json!(1);
    }
    naive[0]["webhooks"].as_array_mut().unwrap().truncate(2);
    let registered = cluster.register(naive, guard.balancer.port(), Some(&guard.ca));
    // Add the finalizer before the webhook goes down, so that the failing update is the one that
    // saves the records.
    let mut object = cluster.block_on(controller.chaos.get("kill")).unwrap();
    object.metadata.finalizers = Some(vec!["chaos-mesh/records".to_owned()]);
    cluster.block_on(controller.save(object, &mut Activity::default())).unwrap();
    guard.balancer.set_mode(Mode::Refuse);
    let activity = cluster.block_on(controller.run("kill"));
    assert!(activity.killed.len() > 1, "{:?}", activity.errors);
    drop(registered);
    cluster.block_on(controller.release("kill", &mut Activity::default())).unwrap();
    cluster.delete_namespace(NAMESPACE);
}
