//! Runs the example in the documentation of the library, which is a copy of the test's body.

use crate::support::source::source;

#[test]
fn example_gives_a_verdict() -> Result<(), Box<dyn std::error::Error>> {
    use firebreak::inventory::{Inventory, Origin};
    use firebreak::judge::{Decision, judge};
    use firebreak::object::Object;
    use firebreak::policy::PolicySet;
    use firebreak::request::{Request, User};
    use serde_json::json;

    let pod = Object::new(json!({
        "apiVersion": "v1", "kind": "Pod",
        "metadata": {"name": "web-0", "namespace": "shop", "labels": {"app": "web"}},
        "status": {"phase": "Running"},
    }))?;
    let policy = Object::new(json!({
        "apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"name": "short-faults"},
        "spec": {"limits": {"maxDuration": "5m"}},
    }))?;
    let chaos = Object::new(json!({
        "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "fail-web", "namespace": "shop"},
        "spec": {
            "action": "pod-failure", "mode": "one", "duration": "1h",
            "selector": {"labelSelectors": {"app": "web"}},
        },
    }))?;

    let inventory = Inventory::from_objects(&[pod], Origin::Recorded);
    let policies = PolicySet::compile(&[policy]).expect("the policy is valid");
    let request = Request::create(chaos, User::named("alice"));
    let verdict = judge(&inventory, &policies, &request, "2026-01-05T10:00:00Z".parse()?);

    assert_eq!(verdict.decision, Decision::Deny);
    assert_eq!(verdict.violations[0].limit, "maxDuration");
    Ok(())
}

#[test]
fn documentation_has_the_tested_example() {
    let own = source("tests/integration/docs/library_example.rs").text;
    let (_, body) = own.split_once("Error>> {\n").unwrap();
    let (body, _) = body.split_once("    Ok(())\n").unwrap();
    let tested: Vec<&str> = body.lines().map(|line| line.get(4..).unwrap_or_default()).collect();
    let library = source("src/lib.rs").text;
    let (_, example) = library.split_once("//! ```\n").unwrap();
    let (example, _) = example.split_once("//! # Ok::<").unwrap();
    let documented: Vec<&str> =
        example.lines().map(|line| line.get(4..).unwrap_or_default()).collect();
    assert_eq!(documented, tested);
}
