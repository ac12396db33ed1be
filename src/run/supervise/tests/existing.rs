//! Selection of the objects that a stop or an abort ends.

use serde_json::{Value, json};

use super::{
    Cluster, argo_workflow, blade, chaos_schedule, chaoskube, condition, cron_job, cron_workflow,
    deployment, emergency_stop, engine, failure, job, kill, labelled, network_policy, object,
    owned, paused, pod, recorded, resource, run_of, schedule, step, with_labels, with_spec,
    with_status, workflow,
};
use crate::model::inventory::ActiveStop;
use crate::run::supervise::existing::ChaosObject;

const NONE: [&str; 0] = [];

fn names(objects: &[&ChaosObject<'_>]) -> Vec<String> {
    let mut names: Vec<_> = objects.iter().map(|it| it.reference().name.clone()).collect();
    names.sort();
    names
}

/// Returns the names of the objects that a stop with this spec covers.
fn covered(objects: &[Value], spec: &Value) -> Vec<String> {
    let cluster = Cluster::with(objects);
    let stop = object(&emergency_stop(spec));
    names(&cluster.chaos().covered_by(&ActiveStop::read(&stop), &cluster.inventory))
}

fn all_covered(objects: &[Value]) -> Vec<String> {
    covered(objects, &json!({}))
}

/// Returns the names of the objects that are stopped together with one object.
fn family(objects: &[Value], name: &str) -> Vec<String> {
    let cluster = Cluster::with(objects);
    names(&cluster.chaos().active_families(|it| it.reference().name == name))
}

#[test]
fn stop_covers_active_chaos_of_every_tool() {
    let suspended = with_spec(&labelled(&job("a")), &json!({"suspend": true}));
    for chaos in [
        failure("a"),
        kill("a"),
        paused(&kill("a")),
        paused(&recorded(&failure("a"), &[1], "Injected")),
        with_spec(&failure("a"), &json!({"mode": "unknown"})),
        schedule("a"),
        workflow("a"),
        engine("a", "role=replica"),
        chaos_schedule("a"),
        blade("a"),
        chaoskube("a"),
        labelled(&network_policy("a")),
        labelled(&job("a")),
        with_status(&suspended, &json!({"active": 1})),
        with_status(&suspended, &json!({"terminating": 1})),
        labelled(&cron_job("a")),
        labelled(&argo_workflow("a")),
        with_spec(&labelled(&argo_workflow("a")), &json!({"suspend": true})),
        labelled(&cron_workflow("a")),
    ] {
        assert_eq!(all_covered(std::slice::from_ref(&chaos)), ["a"], "{chaos}");
    }
}

#[test]
fn stop_skips_chaos_that_has_ended() {
    let suspend = json!({"suspend": true});
    for chaos in [
        recorded(&failure("a"), &[1], "Not Injected"),
        recorded(&kill("a"), &[1], "Injected"),
        paused(&schedule("a")),
        with_status(&workflow("a"), &condition("Accomplished")),
        with_spec(&engine("a", "role=replica"), &json!({"engineState": "stop"})),
        with_spec(&chaos_schedule("a"), &json!({"scheduleState": "halt"})),
        with_status(&labelled(&job("a")), &condition("Complete")),
        with_spec(&labelled(&job("a")), &suspend),
        with_spec(&labelled(&cron_job("a")), &suspend),
        with_status(&labelled(&argo_workflow("a")), &json!({"phase": "Failed"})),
    ] {
        assert_eq!(all_covered(std::slice::from_ref(&chaos)), NONE, "{chaos}");
    }
}

#[test]
fn stop_never_covers_ordinary_objects() {
    let web = deployment("web", "nginx");
    let replica_set = resource("apps/v1", "ReplicaSet", "web-1", &web["spec"]);
    let template = &argo_workflow("a")["spec"];
    let objects = [
        network_policy("default-deny"),
        with_labels(&network_policy("opted-out"), &json!({"chaos": "disabled"})),
        job("migrate"),
        with_labels(&job("opted-out"), &json!({"chaos-experiment": "false"})),
        with_labels(&job("orphan"), &json!({"chaosUID": "no-such-engine"})),
        cron_job("backup"),
        owned(&job("backup-1"), &cron_job("backup")),
        pod("debug"),
        labelled(&owned(&pod("web-1-a"), &replica_set)),
        argo_workflow("etl"),
        cron_workflow("nightly-etl"),
        labelled(&resource(super::ARGO, "WorkflowTemplate", "template", template)),
        resource(super::LITMUS, "ChaosResult", "result", &json!({})),
        web,
    ];
    assert_eq!(all_covered(&objects), NONE);
}

/// Operators copy the labels of a database to its Jobs. Suspending this one keeps a member away.
#[test]
fn stop_does_not_cover_an_operators_job_that_inherits_a_label() {
    let cluster = resource("postgresql.cnpg.io/v1", "Cluster", "orders", &json!({"instances": 3}));
    let join = labelled(&owned(&job("orders-2-join"), &cluster));
    assert_eq!(all_covered(&[join]), NONE);
}

#[test]
fn scoped_stop_covers_only_chaos_that_reaches_its_scope() {
    let objects = [failure("a"), schedule("b")];
    let scope = |name: &str| json!({"scope": {"database": {"kind": "StatefulSet", "namespace": "db", "name": name}}});
    assert_eq!(covered(&objects, &scope("pg")), ["a", "b"]);
    assert_eq!(covered(&objects, &scope("other")), NONE);
}

#[test]
fn family_of_a_run_is_its_schedule_and_the_other_active_runs() {
    let parent = schedule("s");
    let objects = [
        run_of(&failure("s-1"), &parent),
        run_of(&failure("s-2"), &parent),
        run_of(&recorded(&failure("s-3"), &[1], "Not Injected"), &parent),
        run_of(&failure("other-1"), &schedule("other")),
        schedule("other"),
        parent,
    ];
    for name in ["s", "s-1"] {
        assert_eq!(family(&objects, name), ["s", "s-1", "s-2"]);
    }
    assert_eq!(family(&objects[..2], "s-1"), ["s-1"]);
}

#[test]
fn family_of_a_step_includes_its_workflow_and_the_schedule_of_that() {
    let parents = [schedule("s"), run_of(&workflow("w"), &schedule("s"))];
    let objects = [parents, step("a", "w", 1), step("b", "w", 2)].concat();
    assert_eq!(family(&objects, "a"), ["a", "b", "s", "w"]);
}

#[test]
fn objects_that_own_each_other_are_all_covered() {
    let a = schedule("a");
    let b = schedule("b");
    let objects = [owned(&a, &b), owned(&b, &a), owned(&schedule("c"), &schedule("c"))];
    assert_eq!(all_covered(&objects), ["a", "b", "c"]);
    assert!(family(&objects, "a").contains(&"a".to_owned()));
}

#[test]
fn job_and_helper_of_a_scheduled_engine_are_covered_even_after_the_engine_has_stopped() {
    let of_schedule = |it: Value| with_labels(&it, &json!({"chaosUID": "uid-s"}));
    let mut objects =
        [engine("e", "role=replica"), job("job"), pod("helper")].map(of_schedule).to_vec();
    objects.push(chaos_schedule("s"));
    assert_eq!(family(&objects, "e"), ["e", "helper", "job", "s"]);
    objects[0]["spec"]["engineState"] = json!("stop");
    objects[3]["spec"]["scheduleState"] = json!("halt");
    assert_eq!(all_covered(&objects), ["helper", "job"]);
}

#[test]
fn job_of_a_labelled_cron_job_is_covered_even_after_that_is_suspended() {
    let mut objects = [labelled(&cron_job("c")), owned(&job("c-1"), &cron_job("c"))];
    assert_eq!(all_covered(&objects), ["c", "c-1"]);
    objects[0]["spec"]["suspend"] = json!(true);
    assert_eq!(all_covered(&objects), ["c-1"]);
}

#[test]
fn workflow_of_a_labelled_cron_workflow_is_covered() {
    let parent = labelled(&cron_workflow("c"));
    let objects = [owned(&argo_workflow("c-1"), &parent), parent];
    assert_eq!(all_covered(&objects), ["c", "c-1"]);
}

/// The NetworkPolicy of an experiment also has the label `chaosUID`. Deletion cannot be undone.
#[test]
fn stop_does_not_cover_a_network_policy_of_the_litmus_installation() {
    let labels = json!({"app.kubernetes.io/part-of": "litmus"});
    assert_eq!(all_covered(&[with_labels(&network_policy("portal"), &labels)]), NONE);
}
