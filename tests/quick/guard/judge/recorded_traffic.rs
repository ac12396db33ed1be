//! Recorded admission traffic of the chaos tools. The controllers' bookkeeping writes pass without
//! being judged, and every injection by a user is judged.

use crate::support::examples::recorded_requests;

use firebreak::base::request::{Operation, Request};
use firebreak::chaos::Accounts;
use firebreak::guard::judge::{RequestClass, classify_request};

fn is_controller(request: &Request) -> bool {
    request.user.name.starts_with("system:serviceaccount:")
}

#[test]
fn every_update_by_a_controller_passes() {
    for (file, request) in recorded_requests() {
        if is_controller(&request) && request.operation != Operation::Create {
            let class = classify_request(&request, Accounts::BUILT_IN);
            assert!(matches!(class, RequestClass::Pass(_)), "{file}: {class:?}");
        }
    }
}

#[test]
fn internal_objects_pass_only_if_the_tool_creates_them() {
    let mut count = 0;
    for (file, mut request) in recorded_requests() {
        let internal = ["PodNetworkChaos", "WorkflowNode"].contains(&request.target.kind.as_str());
        if request.operation == Operation::Create && internal {
            assert!(
                matches!(classify_request(&request, Accounts::BUILT_IN), RequestClass::Pass(_)),
                "{file}"
            );
            request.user.name = "engineer".to_owned();
            assert!(
                matches!(
                    classify_request(&request, Accounts::BUILT_IN),
                    RequestClass::Injection(_)
                ),
                "{file}, created by a user"
            );
            count += 1;
        }
    }
    assert_eq!(count, 9);
}

#[test]
fn every_experiment_a_controller_creates_is_judged_again() {
    let mut count = 0;
    for (file, request) in recorded_requests() {
        if request.operation == Operation::Create && request.target.kind == "PodChaos" {
            let judged = matches!(
                classify_request(&request, Accounts::BUILT_IN),
                RequestClass::Injection(_) | RequestClass::Forged(_)
            );
            assert!(judged, "{file}");
            count += 1;
        }
    }
    assert_eq!(count, 13);
}

#[test]
fn no_deletion_of_a_chaos_object_is_judged() {
    for (file, request) in recorded_requests() {
        if request.operation == Operation::Delete && request.target.group == "chaos-mesh.org" {
            assert!(
                matches!(classify_request(&request, Accounts::BUILT_IN), RequestClass::Pass(_)),
                "{file}"
            );
        }
    }
}

#[test]
fn update_that_injects_a_fault_is_judged() {
    let injections = [
        "04-pause-unpause",
        "06-replace-without-status",
        "11-schedule-pause",
        "23-litmus-reactivate",
    ];
    for scenario in injections {
        let user_updates = recorded_requests().into_iter().filter(|(file, request)| {
            file.contains(scenario)
                && request.operation == Operation::Update
                && request.user.name == "engineer"
        });
        let judged = user_updates
            .filter(|(_, request)| {
                !matches!(classify_request(request, Accounts::BUILT_IN), RequestClass::Pass(_))
            })
            .count();
        assert!(judged > 0, "no update of {scenario} was judged");
    }
}

#[test]
fn records_written_by_a_user_are_forged() {
    let forged = recorded_requests().into_iter().find(|(file, request)| {
        file.contains("08-forged-records") && request.operation == Operation::Create
    });
    let (_, request) = forged.unwrap();
    assert!(matches!(classify_request(&request, Accounts::BUILT_IN), RequestClass::Forged(_)));
}

#[test]
fn stopping_an_engine_is_never_judged() {
    let mut count = 0;
    for (file, request) in recorded_requests() {
        if file.contains("22-litmus-stop") && request.user.name == "engineer" {
            assert!(
                matches!(classify_request(&request, Accounts::BUILT_IN), RequestClass::Pass(_)),
                "{file}"
            );
            count += 1;
        }
    }
    assert!(count > 0);
}
