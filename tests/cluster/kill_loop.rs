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

use crate::agreement::example_guard;
use crate::harness::balancer::Mode;
use crate::harness::webhook::registrations;
use crate::harness::{Bed, until};

const PLACE: &str = "kill-loop";
const CONTROLLER: (&str, &str) = ("chaos-mesh", "chaos-controller-manager");
/// Number of attempts before the fake controller gives up. The real one never does.
const ROUNDS: usize = 5;
/// Webhook timeout in seconds. A write that waits for the webhook takes this long before the API
/// server continues without it. It is long because other writes can also be slow on a busy machine.
const WAITS: u64 = 30;
const HELD_UP: Duration = Duration::from_secs(WAITS - 1);
/// Name of the webhook that could block the controller's writes.
const UPDATES: &str = "update.chaos.firebreak.dev";

/// Fake Chaos Mesh controller that handles a single pod-kill.
struct Controller {
    chaos: Api<DynamicObject>,
    pods: Api<Pod>,
}

/// Record of what the controller did.
#[derive(Default)]
struct Story {
    /// UIDs of the killed pods.
    killed: BTreeSet<String>,
    refused: Vec<String>,
    slowest: Duration,
}

impl Controller {
    fn new(bed: &Bed) -> Self {
        let (namespace, name) = CONTROLLER;
        let client = bed.client(&bed.account(namespace, name));
        bed.may_do_everything(&format!("system:serviceaccount:{namespace}:{name}"));
        let kind = GroupVersionKind::gvk("chaos-mesh.org", "v1alpha1", "PodChaos");
        let resource = ApiResource::from_gvk_with_plural(&kind, "podchaos");
        Self {
            chaos: Api::namespaced_with(client.clone(), PLACE, &resource),
            pods: Api::namespaced(client, PLACE),
        }
    }

    /// Reconciles until the status is saved, retrying on errors.
    async fn run(&self, name: &str) -> Story {
        let mut story = Story::default();
        for _ in 0..ROUNDS {
            match self.reconcile(name, &mut story).await {
                Ok(()) => break,
                Err(error) => story.refused.push(error.to_string()),
            }
        }
        story
    }

    /// Reconciles once, in the same order as the real controller: it injects, then saves the
    /// records.
    async fn reconcile(&self, name: &str, story: &mut Story) -> kube::Result<()> {
        let mut object = self.chaos.get(name).await?;
        if object.metadata.finalizers.is_none() {
            object.metadata.finalizers = Some(vec!["chaos-mesh/records".to_owned()]);
            object = self.save(object, story).await?;
        }
        if object.data["status"]["experiment"]["containerRecords"].is_array() {
            return Ok(());
        }
        let pods = self.pods.list(&kube::api::ListParams::default()).await?;
        let alive = pods
            .items
            .into_iter()
            .filter(|pod| pod.metadata.deletion_timestamp.is_none());
        let fresh = |pod: &Pod| {
            !story
                .killed
                .contains(pod.metadata.uid.as_deref().unwrap_or_default())
        };
        let victim = alive
            .into_iter()
            .find(fresh)
            .expect("a pod is left to kill");
        let pod = victim.metadata.name.unwrap_or_default();
        self.pods.delete(&pod, &DeleteParams::default()).await?;
        story.killed.extend(victim.metadata.uid);
        object.data["status"] = records(&pod);
        self.save(object, story).await?;
        Ok(())
    }

    /// Removes the finalizer, as the controller does after recovery.
    async fn release(&self, name: &str, story: &mut Story) -> kube::Result<()> {
        let mut object = self.chaos.get(name).await?;
        object.metadata.finalizers = None;
        self.save(object, story).await.map(drop)
    }

    async fn save(&self, object: DynamicObject, story: &mut Story) -> kube::Result<DynamicObject> {
        let name = object.metadata.name.clone().unwrap_or_default();
        let begun = Instant::now();
        let saved = self
            .chaos
            .replace(&name, &PostParams::default(), &object)
            .await;
        story.slowest = story.slowest.max(begun.elapsed());
        saved
    }
}

fn records(pod: &str) -> Value {
    json!({"experiment": {"desiredPhase": "Run", "containerRecords": [{
        "id": format!("{PLACE}/{pod}"), "selectorKey": ".", "phase": "Injected",
        "injectedCount": 1, "recoveredCount": 0,
    }]}})
}

fn pod_kill(name: &str) -> Value {
    json!({
        "apiVersion": "chaos-mesh.org/v1alpha1",
        "kind": "PodChaos",
        "metadata": {"name": name, "namespace": PLACE},
        "spec": {
            "action": "pod-kill", "mode": "one", "duration": "30s",
            "selector": {"namespaces": [PLACE], "labelSelectors": {"app": "db"}},
        },
    })
}

/// Creates the target StatefulSet and an already admitted experiment.
fn scene(bed: &Bed, name: &str) {
    bed.define_kinds();
    bed.nodes();
    bed.stateful_set(PLACE, "db", 3);
    bed.apply(pod_kill(name).to_string());
    bed.may_do_everything("engineer");
}

fn create(bed: &Bed, object: &Value) -> Result<(), String> {
    let create = bed.kubectl(&["create", "-f", "-"]).by("engineer");
    let ended = create.input(object.to_string()).at_once();
    if ended.code == Some(0) {
        Ok(())
    } else {
        Err(ended.err)
    }
}

/// Checks that, with the load balancer in `mode`, the controller kills once and saves every update,
/// new experiments by users are rejected, and the existing one can be deleted.
fn with_a_guard_that(bed: &Bed, mode: Mode) {
    scene(bed, "kill");
    let controller = Controller::new(bed);
    let guard = bed.stand_in(example_guard());
    let authority = Some(guard.authority.as_str());
    let files = ["webhooks.yaml", "deletions.yaml"];
    let mut all: Vec<Value> = files.into_iter().flat_map(registrations).collect();
    let webhooks = all[0]["webhooks"].as_array_mut().unwrap();
    let updates = webhooks.iter_mut().find(|it| it["name"] == UPDATES);
    updates.expect("the update webhook is shipped")["timeoutSeconds"] = json!(WAITS);
    let _registered = bed.register(all, guard.balancer.port(), authority);
    guard.balancer.set_mode(mode);

    let story = bed.wait(controller.run("kill"));
    assert!(story.refused.is_empty(), "{:?}", story.refused);
    assert_eq!(
        story.killed.len(),
        1,
        "the controller must kill exactly one pod"
    );
    assert!(
        story.slowest < HELD_UP,
        "an update took {:?}",
        story.slowest
    );

    let refusal = create(bed, &pod_kill("another"))
        .expect_err("creation must fail while the webhook is down");
    assert!(refusal.contains("failed calling webhook"), "{refusal}");

    let place = format!("--namespace={PLACE}");
    let delete = ["delete", "podchaos", "kill", &place, "--wait=false"];
    bed.kubectl(&delete).by("engineer").succeeds();
    let mut story = Story::default();
    bed.wait(controller.release("kill", &mut story))
        .expect("the finalizer is removed");
    assert!(
        story.slowest < HELD_UP,
        "removing the finalizer took {:?}",
        story.slowest
    );
    until("the experiment is gone", || {
        let get = bed.kubectl(&["get", "podchaos", "kill", &place]).run();
        if get.err.contains("NotFound") {
            Ok(())
        } else {
            Err(get.told())
        }
    });
    bed.forget(PLACE);
}

pub(crate) fn a_guard_that_is_away_holds_up_no_controller(bed: &Bed) {
    with_a_guard_that(bed, Mode::Refuse);
}

pub(crate) fn a_guard_that_never_answers_holds_up_no_controller(bed: &Bed) {
    with_a_guard_that(bed, Mode::Hold);
}

/// Control case that shows that the other tests can fail: a webhook that fails closed on every
/// update causes repeated kills.
pub(crate) fn a_registration_that_fails_closed_on_updates_would_kill_again(bed: &Bed) {
    scene(bed, "kill");
    let controller = Controller::new(bed);
    let guard = bed.stand_in(example_guard());
    let mut naive = registrations("webhooks.yaml");
    for webhook in naive[0]["webhooks"].as_array_mut().unwrap() {
        webhook["failurePolicy"] = json!("Fail");
        webhook.as_object_mut().unwrap().remove("matchConditions");
        webhook["timeoutSeconds"] = json!(1);
    }
    naive[0]["webhooks"].as_array_mut().unwrap().truncate(2);
    let registered = bed.register(naive, guard.balancer.port(), Some(&guard.authority));
    // Add the finalizer before the webhook goes down, so that the failing update is the one that
    // saves the records.
    let mut object = bed.wait(controller.chaos.get("kill")).unwrap();
    object.metadata.finalizers = Some(vec!["chaos-mesh/records".to_owned()]);
    bed.wait(controller.save(object, &mut Story::default()))
        .unwrap();
    guard.balancer.set_mode(Mode::Refuse);
    let story = bed.wait(controller.run("kill"));
    assert!(story.killed.len() > 1, "{:?}", story.refused);
    drop(registered);
    bed.wait(controller.release("kill", &mut Story::default()))
        .unwrap();
    bed.forget(PLACE);
}
