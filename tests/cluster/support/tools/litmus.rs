//! Fake Litmus operator and runner, for a ChaosEngine that names its pods or its node. They update
//! the engine, create its Job, and act on the named targets.

use k8s_openapi::api::batch::v1::Job;
use k8s_openapi::api::core::v1::{Node, Pod};
use kube::api::{
    Api, ApiResource, DeleteParams, DynamicObject, GroupVersionKind, ListParams, Patch,
    PatchParams, PostParams,
};
use kube::{Client, ResourceExt as _};
use serde_json::{Value, json};

use super::{FakeController, ToolBehaviour, is_deleted};

const FINALIZER: &str = "chaosengine.litmuschaos.io/finalizer";
/// Label by which the operator finds the objects that it has to stop.
const ENGINE_UID_LABEL: &str = "chaosUID";
/// The ChaosExperiment from the hub. Without it the guard cannot determine what the experiment
/// does.
pub(super) const POD_DELETE: &str = r#"
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosExperiment
metadata: {name: pod-delete, namespace: guarded}
spec:
  definition:
    scope: Namespaced
    image: litmuschaos.docker.scarf.sh/litmuschaos/go-runner:latest
    command: [/bin/bash]
    args: ["-c", "./experiments -name pod-delete"]
    env:
      - {name: TOTAL_CHAOS_DURATION, value: "15"}
      - {name: CHAOS_INTERVAL, value: "5"}
      - {name: FORCE, value: "true"}
      - {name: PODS_AFFECTED_PERC, value: ""}
      - {name: TARGET_PODS, value: ""}
      - {name: SEQUENCE, value: parallel}
"#;

/// ServiceAccount that engines specify for their runner.
pub(crate) const RUNNER: &str = "litmus-admin";

/// The runner of engines, which has a different identity than the operator.
pub(super) struct Runner(pub(super) Client);

impl Runner {
    fn jobs(&self, engine: &DynamicObject) -> Api<Job> {
        Api::namespaced(self.0.clone(), &engine.namespace().unwrap_or_default())
    }

    fn pods(&self, engine: &DynamicObject) -> Api<Pod> {
        Api::namespaced(self.0.clone(), &engine.namespace().unwrap_or_default())
    }

    /// Creates the experiment's Job, with all labels of its engine.
    async fn create_job(&self, engine: &DynamicObject) -> kube::Result<()> {
        let name = job_name(engine);
        let fault = experiment(engine);
        let mut labels = engine.labels().clone();
        labels.insert("name".to_owned(), fault.to_owned());
        labels.insert(ENGINE_UID_LABEL.to_owned(), engine.uid().unwrap_or_default());
        let job = json!({"apiVersion": "batch/v1", "kind": "Job",
            "metadata": {"name": name, "namespace": engine.namespace(), "labels": labels},
            "spec": {"template": {"metadata": {"labels": labels}, "spec": {
                "restartPolicy": "Never", "serviceAccountName": RUNNER,
                "containers": [{"name": name, "image": "litmuschaos/go-runner:3.20.0",
                    "command": ["/bin/bash"], "args": ["-c", format!("./experiments -name {fault}")]}]}}}});
        let job: Job = serde_json::from_value(job).expect("the manifest should be a valid Job");
        let jobs = self.jobs(engine);
        match jobs.create(&PostParams::default(), &job).await {
            Err(kube::Error::Api(status)) if status.reason == "AlreadyExists" => Ok(()),
            other => other.map(drop),
        }
    }

    /// Creates the experiment's ChaosResult, which also gets all labels of its engine.
    async fn create_result(&self, engine: &DynamicObject) -> kube::Result<()> {
        let kind = GroupVersionKind::gvk("litmuschaos.io", "v1alpha1", "ChaosResult");
        let resource = ApiResource::from_gvk(&kind);
        let spec = json!({"spec": {"engine": engine.name_any(), "experiment": experiment(engine)}});
        let mut result = DynamicObject::new(&job_name(engine), &resource).data(spec);
        result.metadata.labels = Some(engine.labels().clone());
        let namespace = engine.namespace().unwrap_or_default();
        let results: Api<DynamicObject> =
            Api::namespaced_with(self.0.clone(), &namespace, &resource);
        match results.create(&PostParams::default(), &result).await {
            Err(kube::Error::Api(status)) if status.reason == "AlreadyExists" => Ok(()),
            other => other.map(drop),
        }
    }

    /// Applies the effects that are visible in the API server to the engine's target pods or node.
    async fn inject(
        &self,
        controller: &FakeController,
        engine: &DynamicObject,
    ) -> kube::Result<()> {
        let pods = self.pods(engine);
        match experiment(engine) {
            "pod-delete" => {
                for pod in env_var(engine, "TARGET_PODS").split(',') {
                    pods.delete(pod, &DeleteParams::default()).await?;
                }
            }
            "node-restart" => {
                let on_node = format!("spec.nodeName={}", env_var(engine, "TARGET_NODE"));
                for pod in pods.list(&ListParams::default().fields(&on_node)).await? {
                    let namespace = pod.namespace().unwrap_or_default();
                    controller.restart_containers((&namespace, &pod.name_any())).await?;
                }
            }
            "node-taint" => self.taint(engine, true).await?,
            _ => {}
        }
        Ok(())
    }

    /// Taints the engine's target node, or removes its taints.
    async fn taint(&self, engine: &DynamicObject, tainted: bool) -> kube::Result<()> {
        let parsed = env_var(engine, "TAINTS").split_once(['=', ':']);
        let (key, rest) = parsed.unwrap_or_default();
        let (value, effect) = rest.split_once(':').unwrap_or_default();
        let taint = json!({"key": key, "value": value, "effect": effect});
        let taints = if tainted { vec![taint] } else { Vec::new() };
        let patch = Patch::Merge(json!({"spec": {"taints": taints}}));
        let nodes: Api<Node> = Api::all(self.0.clone());
        let node = env_var(engine, "TARGET_NODE");
        let patched = nodes.patch(node, &PatchParams::default(), &patch).await;
        patched.map(drop)
    }

    /// Reverts lasting effects.
    async fn recover(&self, engine: &DynamicObject) -> kube::Result<()> {
        match experiment(engine) {
            "node-taint" => self.taint(engine, false).await,
            _ => Ok(()),
        }
    }

    /// Deletes the Jobs that were created for an engine.
    async fn delete_jobs(&self, engine: &DynamicObject) -> kube::Result<()> {
        let uid = engine.uid().unwrap_or_default();
        let selector = ListParams::default().labels(&format!("{ENGINE_UID_LABEL}={uid}"));
        let params = DeleteParams::background();
        let jobs = self.jobs(engine);
        jobs.delete_collection(&params, &selector).await.map(drop)
    }
}

fn job_name(engine: &DynamicObject) -> String {
    format!("{}-{}", experiment(engine), engine.name_any())
}

/// Returns the name of the engine's only experiment.
fn experiment(engine: &DynamicObject) -> &str {
    let name = &engine.data["spec"]["experiments"][0]["name"];
    name.as_str().unwrap_or_default()
}

/// Returns an environment variable of the engine's only experiment.
fn env_var<'e>(engine: &'e DynamicObject, name: &str) -> &'e str {
    let all = &engine.data["spec"]["experiments"][0]["spec"]["components"]["env"];
    let mut all = all.as_array().into_iter().flatten();
    let found = all.find(|it| it["name"] == name);
    found.and_then(|it| it["value"].as_str()).unwrap_or_default()
}

/// Reconciles an engine, with at most one write to it.
pub(super) async fn reconcile(
    controller: &FakeController,
    runner: &Runner,
    mut engine: DynamicObject,
) -> kube::Result<()> {
    let text = |value: &Value| value.as_str().unwrap_or_default().to_owned();
    let engine_status = text(&engine.data["status"]["engineStatus"]);
    let ending = is_deleted(&engine) || engine.data["spec"]["engineState"] == "stop";
    let changed = match (ending, engine_status.as_str()) {
        (false, "") => {
            engine.metadata.finalizers = Some(vec![FINALIZER.to_owned()]);
            engine.data["status"] = json!({"engineStatus": "initialized", "experiments": null});
            true
        }
        (false, "initialized") => advance(controller, runner, &mut engine).await?,
        (true, "initialized") => stop(controller, runner, &mut engine).await?,
        // A completed engine must also be stopped in its spec, or it would start again.
        (false, "completed") => {
            engine.data["spec"]["engineState"] = json!("stop");
            true
        }
        _ if is_deleted(&engine) => {
            runner.delete_jobs(&engine).await?;
            engine.metadata.finalizers.take().is_some()
        }
        _ => false,
    };
    if changed {
        return controller.save(&engine).await;
    }
    Ok(())
}

/// Advances the experiment. Returns whether the status changed.
async fn advance(
    controller: &FakeController,
    runner: &Runner,
    engine: &mut DynamicObject,
) -> kube::Result<bool> {
    let lying = controller.behaviour(engine) == ToolBehaviour::Lying;
    let duration = env_var(engine, "TOTAL_CHAOS_DURATION").parse().expect("seconds");
    let before = engine.data["status"]["experiments"][0]["status"].as_str();
    let (status, verdict) = match before.unwrap_or_default() {
        "" => ("Waiting for Job Creation", "N/A"),
        "Running" if !controller.is_due(engine, "complete", duration) => return Ok(false),
        "Running" if lying => ("Completed", "Fail"),
        "Running" => {
            runner.recover(engine).await?;
            ("Completed", "Pass")
        }
        _ if !controller.is_due(engine, "begin", 0) => return Ok(false),
        _ => {
            runner.create_job(engine).await?;
            runner.create_result(engine).await?;
            if !lying {
                runner.inject(controller, engine).await?;
            }
            ("Running", "Awaited")
        }
    };
    set_experiment_status(engine, status, verdict);
    if status == "Completed" {
        engine.data["status"]["engineStatus"] = json!("completed");
    }
    Ok(true)
}

/// Aborts the experiment. Returns whether it has stopped.
async fn stop(
    controller: &FakeController,
    runner: &Runner,
    engine: &mut DynamicObject,
) -> kube::Result<bool> {
    if controller.behaviour(engine) == ToolBehaviour::Stuck || !controller.is_due(engine, "stop", 0)
    {
        return Ok(false);
    }
    runner.recover(engine).await?;
    runner.delete_jobs(engine).await?;
    set_experiment_status(engine, "Forcefully Aborted", "Stopped");
    engine.data["status"]["engineStatus"] = json!("stopped");
    engine.metadata.finalizers = None;
    Ok(true)
}

fn set_experiment_status(engine: &mut DynamicObject, status: &str, verdict: &str) {
    let runner = format!("{}-runner", engine.name_any());
    let experiments = json!([{"name": experiment(engine), "runner": runner,
        "experimentPod": job_name(engine), "status": status, "verdict": verdict}]);
    engine.data["status"]["experiments"] = experiments;
}
