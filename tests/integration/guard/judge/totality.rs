//! The judge is total and pure: every request gets a verdict, and always the same one.

use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::examples::now;
use firebreak::cluster::k8s::review;
use firebreak::guard::judge::{Decision, judge};
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::Inventory;
use serde_json::Value;

use crate::support::mangle::{collect_paths, odd_values};
use crate::support::world::World;

fn world() -> Inventory {
    World::example().inventory()
}

fn policies(name: &str) -> PolicySet {
    World::load(&format!("policies/{name}.yaml")).policies()
}

/// Returns the requests of all examples.
fn requests() -> Vec<Request> {
    let examples = examples::examples().unwrap();
    let request = |example: &examples::Example| {
        let body = serde_json::to_vec(&example.review).unwrap();
        review::read(&body).unwrap().1
    };
    examples.iter().map(request).collect()
}

#[test]
fn request_without_an_object_passes() {
    let inventory = world();
    let policies = policies("baseline");
    for mut request in requests() {
        request.object = None;
        request.old_object = None;
        let verdict = judge(&inventory, &policies, &request, now());
        assert_eq!(verdict.decision, Decision::Allow);
        assert!(verdict.passed.is_some());
    }
}

#[test]
fn malformed_status_gets_a_verdict() {
    let inventory = world();
    let policies = policies("baseline");
    for request in requests() {
        for oddity in odd_values() {
            let mut request = request.clone();
            let Some(object) = &request.object else {
                continue;
            };
            let mut value = object.value().clone();
            value["status"] = Value::from_iter([("experiment", oddity)]);
            request.object = Object::new(value).ok();
            let verdict = judge(&inventory, &policies, &request, now());
            assert!(!verdict.explain().is_empty());
        }
    }
}

mod long {
    use super::*;

    #[test]
    fn malformed_object_gets_a_deterministic_verdict() {
        let inventory = world();
        let policies = policies("strict");
        let mut denied = 0;
        for request in requests() {
            let Some(object) = &request.object else {
                continue;
            };
            let mut paths = Vec::new();
            collect_paths(object.value(), "", &mut paths);
            for path in paths.iter().filter(|path| path.starts_with("/spec")) {
                for oddity in odd_values() {
                    let mut value = object.value().clone();
                    *value.pointer_mut(path).unwrap() = oddity;
                    let request = Request::create(Object::new(value).unwrap(), User::default());
                    let verdict = judge(&inventory, &policies, &request, now());
                    let again = judge(&inventory, &policies, &request, now());
                    assert_eq!(verdict, again, "{path}");
                    assert!(!verdict.explain().is_empty());
                    denied += usize::from(verdict.decision == Decision::Deny);
                }
            }
        }
        assert!(denied > 10_000, "{denied}");
    }
}
