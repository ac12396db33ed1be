//! Fake Chaos Mesh controller for objects that select pods by name. Each reconcile makes one write,
//! in the order observed from the real controller.

use jiff::{SignedDuration, Timestamp};
use kube::ResourceExt as _;
use kube::api::{DeleteParams, DynamicObject};
use serde_json::{Value, json};

use super::{FakeController, ToolBehaviour, WriteErrors, is_deleted, record_error};

const FINALIZER: &str = "chaos-mesh/records";
const PAUSE: &str = "experiment.chaos-mesh.org/pause";
const CLEAN_FINALIZER: &str = "chaos-mesh.chaos-mesh.org/cleanFinalizer";

/// Time by which a fault is extended while its run has not observed it. The host may stall for 30
/// seconds, and a leader must then be elected again. A run that takes longer misses the fault.
const MAX_EXTENSION: SignedDuration = SignedDuration::from_secs(45);

/// Reconciles every object of one kind.
pub(super) async fn reconcile_all(controller: &FakeController, errors: &WriteErrors) {
    for object in controller.objects().await {
        record_error(errors, reconcile(controller, object).await);
    }
}

async fn reconcile(controller: &FakeController, mut object: DynamicObject) -> kube::Result<()> {
    let before = (object.metadata.finalizers.clone(), object.data.clone());
    advance(controller, &mut object).await?;
    if (&object.metadata.finalizers, &object.data) == (&before.0, &before.1) {
        return Ok(());
    }
    controller.save(&object).await
}

/// Applies the next change to the object.
async fn advance(controller: &FakeController, object: &mut DynamicObject) -> kube::Result<()> {
    let has_finalizer = object.metadata.finalizers.is_some();
    if !has_finalizer && !is_deleted(object) {
        object.metadata.finalizers = Some(vec![FINALIZER.to_owned()]);
        return Ok(());
    }
    if is_deleted(object) && annotation(object, CLEAN_FINALIZER) == "forced" {
        object.metadata.finalizers = None;
        return Ok(());
    }
    let phase = desired_phase(controller, object).await;
    let experiment = &object.data["status"]["experiment"];
    if experiment["desiredPhase"] != phase {
        object.data["status"]["experiment"]["desiredPhase"] = json!(phase);
    } else if !experiment["containerRecords"].is_array() {
        let records = records(controller, object).await?;
        object.data["status"]["experiment"]["containerRecords"] = records;
    } else if !act(controller, object, phase).await? {
        update_conditions(object);
    }
    Ok(())
}

/// Updates the conditions, or removes the finalizer of a deleted object once they are current.
fn update_conditions(object: &mut DynamicObject) {
    let conditions = conditions(object);
    if object.data["status"]["conditions"] != conditions {
        object.data["status"]["conditions"] = conditions;
    } else if is_deleted(object) && (is_instant(object) || all_records_in(object, "Not Injected")) {
        object.metadata.finalizers = None;
    }
}

fn annotation<'o>(object: &'o DynamicObject, key: &str) -> &'o str {
    object.annotations().get(key).map_or("", String::as_str)
}

fn action(object: &DynamicObject) -> &str {
    object.data["spec"]["action"].as_str().unwrap_or_default()
}

/// Whether the fault is a kill, which cannot be reverted and ignores pauses and durations.
fn is_instant(object: &DynamicObject) -> bool {
    ["pod-kill", "container-kill"].contains(&action(object))
}

/// Returns the desired phase of the object.
async fn desired_phase(controller: &FakeController, object: &DynamicObject) -> &'static str {
    let paused = annotation(object, PAUSE) == "true";
    let over = match overdue_by(object) {
        Some(past) if past < MAX_EXTENSION => !controller.is_awaited(object).await,
        past => past.is_some(),
    };
    if is_deleted(object) || !is_instant(object) && (over || paused) { "Stop" } else { "Run" }
}

/// Returns the time since the object's duration, counted from its creation, has elapsed. Returns
/// `None` before that.
fn overdue_by(object: &DynamicObject) -> Option<SignedDuration> {
    let created = object.metadata.creation_timestamp.as_ref()?.0;
    let duration = object.data["spec"]["duration"].as_str()?;
    let duration: SignedDuration = duration.parse().ok()?;
    let past = Timestamp::now().duration_since(created + duration);
    (!past.is_negative()).then_some(past)
}

/// Returns a record for each selected pod, or for one container of each if the fault targets
/// containers. None is injected yet.
async fn records(controller: &FakeController, object: &DynamicObject) -> kube::Result<Value> {
    let spec = &object.data["spec"];
    let targets_pods = ["pod-kill", "pod-failure"].contains(&action(object))
        || controller.resource.kind == "NetworkChaos";
    let mut records = Vec::new();
    for (namespace, pods) in spec["selector"]["pods"].as_object().into_iter().flatten() {
        for pod in pods.as_array().into_iter().flatten() {
            let pod = pod.as_str().expect("the pod name should be a string");
            let mut id = format!("{namespace}/{pod}");
            if !targets_pods {
                let current = controller.pods(namespace).get(pod).await?;
                let first = current.spec.map(|it| it.containers[0].name.clone());
                let named = spec["containerNames"][0].as_str().map(str::to_owned);
                id = format!("{id}/{}", named.or(first).unwrap_or_default());
            }
            records.push(json!({"id": id, "selectorKey": ".", "phase": "Not Injected",
                "injectedCount": 0, "recoveredCount": 0}));
        }
    }
    Ok(records.into())
}

/// Injects or recovers one pod, then updates its record. Returns whether there was such a pod.
async fn act(
    controller: &FakeController,
    object: &mut DynamicObject,
    phase: &str,
) -> kube::Result<bool> {
    let (from, to, counter, step) = match phase {
        "Run" => ("Not Injected", "Injected", "injectedCount", "inject"),
        _ => ("Injected", "Not Injected", "recoveredCount", "recover"),
    };
    let behaviour = controller.behaviour(object);
    let instant = is_instant(object);
    let action = action(object).to_owned();
    let recovers = phase == "Stop";
    if !controller.is_due(object, step, 0)
        || recovers && (instant || behaviour == ToolBehaviour::Stuck)
    {
        return Ok(false);
    }
    let records = &mut object.data["status"]["experiment"]["containerRecords"];
    let mut records = records.as_array_mut().into_iter().flatten();
    let Some(record) = records.find(|it| it["phase"] == from) else {
        return Ok(false);
    };
    let id = record["id"].as_str().unwrap_or_default();
    let mut parts = id.split('/');
    let pod = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
    match action.as_str() {
        _ if behaviour == ToolBehaviour::Lying => {}
        "pod-kill" => {
            let pods = controller.pods(pod.0);
            pods.delete(pod.1, &DeleteParams::default()).await?;
        }
        "container-kill" => controller.restart_containers(pod).await?,
        "pod-failure" => controller.set_ready(pod, recovers).await?,
        // Other faults have no effect that is visible in the API server.
        _ => {}
    }
    record["phase"] = json!(to);
    record[counter] = json!(record[counter].as_u64().unwrap_or_default() + 1);
    Ok(true)
}

fn all_records_in(object: &DynamicObject, phase: &str) -> bool {
    let records = &object.data["status"]["experiment"]["containerRecords"];
    let mut records = records.as_array().into_iter().flatten();
    records.all(|it| it["phase"] == phase)
}

/// Returns the conditions of the real controller, which also reports `AllRecovered` before anything
/// was injected.
fn conditions(object: &DynamicObject) -> Value {
    let paused = annotation(object, PAUSE) == "true";
    let rows = [
        ("Selected", true),
        ("AllInjected", all_records_in(object, "Injected")),
        ("AllRecovered", all_records_in(object, "Not Injected")),
        ("Paused", paused),
    ];
    let condition = |(name, holds): (&str, bool)| json!({"type": name, "status": if holds { "True" } else { "False" }});
    rows.map(condition).into_iter().collect()
}
