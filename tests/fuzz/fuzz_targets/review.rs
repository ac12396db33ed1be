//! Fuzzes AdmissionReview handling. A request body is rejected, or yields a deterministic verdict
//! with a serializable response. Applying the suggestion of a denial makes the request allowed.

#![no_main]

use std::sync::LazyLock;

use firebreak::base::object::Object;
use firebreak::base::request::Request;
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::examples::now;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::cluster::k8s::review;
use firebreak::guard::judge::{Decision, apply, judge};
use firebreak::guard::policy::BUILT_IN_POLICIES;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, Origin};
use libfuzzer_sys::fuzz_target;

/// The example cluster and the default policies.
static FIXTURE: LazyLock<(Inventory, PolicySet)> = LazyLock::new(|| {
    let world = examples::world().expect("examples should load").into_iter();
    let world: Vec<Object> = world.map(|it| it.object).collect();
    let defaults = ManifestReader::default().read_text("policies", BUILT_IN_POLICIES);
    let defaults: Vec<Object> = defaults.manifests.into_iter().map(|it| it.object).collect();
    let policies = PolicySet::compile(&defaults).expect("default policies should compile");
    (Inventory::from_objects(&world, Origin::Recorded), policies)
});

fuzz_target!(|data: &[u8]| {
    let Ok((uid, request)) = review::read(data) else {
        return;
    };
    let (inventory, policies) = &*FIXTURE;
    let verdict = judge(inventory, policies, &request, now());
    assert_eq!(verdict, judge(inventory, policies, &request, now()));
    assert!(!verdict.explain().is_empty());
    let response = serde_json::to_value(review::verdict_response(uid, &verdict))
        .expect("response should serialize");
    let denied = verdict.decision == Decision::Deny;
    assert_eq!(response["response"]["allowed"], !denied);
    if let (Some(suggestion), Some(object)) = (&verdict.suggestion, &request.object) {
        let changed = apply(object, &suggestion.changes).expect("suggested changes should apply");
        let request = Request { object: Some(changed), ..request.clone() };
        let verdict = judge(inventory, policies, &request, now());
        assert_ne!(verdict.decision, Decision::Deny, "{}", verdict.explain());
    }
});
