//! Chaos tools without a reader.

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::cli::inputs::examples;
use firebreak::guard::judge::Decision;
use serde_json::{Value, json};

use super::{ALLOWED, Shop};

const DATADOG: &str = "chaos.datadoghq.com/v1beta1";
const CONTROLLER: &str = "system:serviceaccount:chaos-engineering:chaos-controller";

fn drill_object(api_version: &str, kind: &str) -> Value {
    json!({"apiVersion": api_version, "kind": kind,
        "metadata": {"name": "drill", "namespace": "shop"}, "spec": {"count": "100%"}})
}

/// Whether `user` may make this change to an object.
fn may_update(user: &str, old: &Value, change: impl Fn(&mut Value)) -> bool {
    let mut new = old.clone();
    change(&mut new);
    let request = Request {
        operation: Operation::Update,
        old_object: Some(Object::new(old.clone()).unwrap()),
        ..Request::create(Object::new(new).unwrap(), User::named(user))
    };
    Shop::new().judge_request(&request).decision == Decision::Allow
}

#[test]
fn objects_of_unsupported_tools_are_denied() {
    for (api_version, kind) in [
        (DATADOG, "Disruption"),
        (DATADOG, "DisruptionCron"),
        (DATADOG, "DisruptionRollout"),
        ("chaostoolkit.org/v1", "ChaosToolkitExperiment"),
        ("chaosmeta.io/v1alpha1", "Experiment"),
        ("khaos.stackzoo.io/v1alpha1", "PodDestroyer"),
    ] {
        let violation = Shop::new().violation(&drill_object(api_version, kind), "Unresolvable");
        assert!(violation.message.contains("does not understand"), "{kind}");
        assert!(
            violation.remedy.plain().contains("Unresolvable, EffectDenied and DurationMissing")
        );
    }
    let measurement = drill_object("chaosmeta.io/v1alpha1", "CommonMeasure");
    assert_eq!(Shop::new().reasons(&measurement), ALLOWED);
}

#[test]
fn exemption_admits_an_object_of_an_unsupported_tool() {
    let until = examples::now() + std::time::Duration::from_hours(1);
    let exemption = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
        "metadata": {"name": "datadog"},
        "spec": {"reason": "drill", "approvedBy": "dba",
            "policies": ["baseline", "baseline-system"],
            "permits": ["Unresolvable", "EffectDenied", "DurationMissing"], "objects": {"kinds": ["Disruption"]},
            "from": examples::now().to_string(), "until": until.to_string()}});
    let mut shop = Shop::new();
    shop.policies.push(Object::new(exemption).unwrap());
    assert_eq!(shop.reasons(&drill_object(DATADOG, "Disruption")), ALLOWED);
    assert_ne!(shop.reasons(&drill_object(DATADOG, "DisruptionCron")), ALLOWED);
}

#[test]
fn status_and_finalizer_updates_pass_even_if_the_controller_rewrites_the_spec() {
    let old = drill_object(DATADOG, "Disruption");
    let finalize = |it: &mut Value| {
        it["metadata"]["finalizers"] = json!(["finalizer.chaos.datadoghq.com"]);
        it["spec"]["triggers"] = json!({});
    };
    assert!(may_update(CONTROLLER, &old, finalize));
    assert!(!may_update("engineer", &old, finalize));
    assert!(
        may_update(CONTROLLER, &old, |it| it["status"] = json!({"injectionStatus": "Injected"}))
    );
    assert!(!may_update("engineer", &old, |it| it["spec"]["count"] = json!(1)));
}

#[test]
fn stopping_and_deleting_pass() {
    let cron = drill_object(DATADOG, "DisruptionCron");
    assert!(may_update("engineer", &cron, |it| it["spec"]["paused"] = json!(true)));
    let experiment = drill_object("chaosmeta.io/v1alpha1", "Experiment");
    assert!(may_update("engineer", &experiment, |it| it["spec"]["targetPhase"] = json!("recover")));
    let cron = Object::new(cron).unwrap();
    let deletion = Request {
        operation: Operation::Delete,
        object: None,
        old_object: Some(cron.clone()),
        ..Request::create(cron, User::named("engineer"))
    };
    assert_eq!(Shop::new().judge_request(&deletion).decision, Decision::Allow);
}

#[test]
fn existing_object_does_not_block_other_chaos() {
    let shop = Shop::new().with(drill_object(DATADOG, "Disruption"));
    let delete = super::blade("pod pod delete", &[("names", "pg-1")]);
    assert_eq!(shop.reasons(&delete), ALLOWED);
}
