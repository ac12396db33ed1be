//! The pods of a Job that was already judged are not separate experiments.

use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples::now;
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::guard::policy::{PolicySet, Violation};
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

use crate::support::objects::blast_radius_policy;
use crate::support::world::World;

const CONTROLLER: &str = "system:serviceaccount:kube-system:job-controller";

/// Returns the pod template of the drill, which stresses its node's CPU until the Job ends.
fn template() -> Value {
    json!({"metadata": {"labels": {"chaos-experiment": "drill"}},
        "spec": {"restartPolicy": "Never", "containers": [{"name": "drill", "image": "stress-ng",
            "command": ["stress-ng", "--cpu", "2"]}]}})
}

/// Builds an inventory with a database and, if `job_is_live`, the drill's Job.
fn world(job_is_live: bool) -> Inventory {
    let job = json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "drill", "namespace": "db",
        "labels": {"chaos-experiment": "drill"}},
        "spec": {"activeDeadlineSeconds": 300, "template": template()}, "status": {"active": 1}});
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "pg", "namespace": "db"},
        "spec": {"replicas": 1, "selector": {"matchLabels": {"app": "pg"}}}});
    let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "db"}});
    let all = [namespace, set].into_iter().chain(job_is_live.then_some(job));
    World::new(all).live_inventory()
}

/// Judges a pod that names the drill's Job as its owner.
fn judge_pod(user: &str, job_is_live: bool) -> Verdict {
    let pod = job_pod("drill", template());
    judge(&world(job_is_live), &policies(), &create_request(user, pod), now())
}

/// Builds the pod that a Job creates from its template.
fn job_pod(job: &str, template: Value) -> Value {
    let mut pod = template;
    pod["apiVersion"] = json!("v1");
    pod["kind"] = json!("Pod");
    pod["metadata"]["name"] = json!(format!("{job}-x7k2p"));
    pod["metadata"]["namespace"] = json!("db");
    pod["metadata"]["ownerReferences"] =
        json!([{"apiVersion": "batch/v1", "kind": "Job", "name": job, "controller": true}]);
    pod
}

fn policies() -> PolicySet {
    let policy = blast_radius_policy(
        "drills",
        &json!({"limits": {"maxDuration": "10m", "maxConcurrent": 1}}),
    );
    World::new([policy]).policies()
}

fn create_request(user: &str, object: Value) -> Request {
    Request::create(Object::new(object).unwrap(), User::named(user))
}

#[test]
fn pod_passes_if_the_job_controller_creates_it_for_a_live_job() {
    let passed = judge_pod(CONTROLLER, true);
    assert_eq!(passed.decision, Decision::Allow, "{}", passed.explain());
    assert!(passed.passed.is_some());
    // Without the Job, the pod has no deadline. Any user can set an owner reference.
    for (user, job_is_live) in [(CONTROLLER, false), ("jane", true)] {
        let denied = judge_pod(user, job_is_live);
        assert_eq!(denied.decision, Decision::Deny, "{user}");
        let reasons: Vec<&str> = denied.violations.iter().map(Violation::reason_name).collect();
        assert!(reasons.contains(&"DurationMissing"), "{reasons:?}");
    }
}

/// The Job has no chaos label and writes to the PVC of a database's only member.
#[test]
fn pod_of_an_undeclared_job_passes_if_the_controller_creates_it() {
    let labels = json!({"app": "postgresql"});
    let pvc_volume =
        |pvc: &str| json!([{"name": "v", "persistentVolumeClaim": {"claimName": pvc}}]);
    let set = json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "pg", "namespace": "db", "labels": labels},
        "spec": {"replicas": 1, "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
            "template": {"metadata": {"labels": labels}}}});
    let member = json!({"apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "pg-0", "namespace": "db", "labels": labels, "ownerReferences":
            [{"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "pg", "controller": true}]},
        "spec": {"containers": [{"name": "db"}], "volumes": pvc_volume("data-pg-0")},
        "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}});
    let template = json!({"metadata": {}, "spec": {"restartPolicy": "Never", "volumes": pvc_volume("data-pg-0"),
        "containers": [{"name": "a", "image": "a", "command": ["rm", "-r", "/v/pgdata"], "volumeMounts": [{"name": "v", "mountPath": "/v"}]}]}});
    let job = json!({"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "repair", "namespace": "db"},
        "spec": {"activeDeadlineSeconds": 300, "template": template}});
    let inventory = |objects: &[&Value]| {
        let objects = objects.iter().map(|it| Object::new((*it).clone()).unwrap());
        Inventory::from_objects(&objects.collect::<Vec<_>>(), Origin::Recorded)
    };
    let without = inventory(&[&set, &member]);
    let with = inventory(&[&set, &member, &job]);
    let decision = |inventory: &Inventory, user: &str, object: Value| {
        judge(inventory, &policies(), &create_request(user, object), now()).decision
    };
    let pod = job_pod("repair", template);
    assert_eq!(decision(&with, CONTROLLER, pod.clone()), Decision::Allow);
    assert_eq!(decision(&with, "jane", pod.clone()), Decision::Deny);
    assert_eq!(decision(&without, CONTROLLER, pod), Decision::Warn);
}
