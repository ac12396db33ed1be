//! Classifies a request by whether it could inject a fault.
//!
//! Chaos tools store their own state in the objects that users write, so most requests come from
//! their controllers and update finalizers, records or phases. Denying one of those makes the tool
//! inject again or never recover. They pass before any lookup, and so do all deletions of chaos
//! objects.

use super::Pass;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::object::Object;
use crate::base::request::{Operation, Request, User};
use crate::chaos::{self, Accounts, ControllerTrust, Recognition, Unreadable};

/// Classification of a request.
#[derive(Debug, Clone, PartialEq)]
pub enum RequestClass<'a> {
    /// The request injects nothing, or its sender is trusted.
    Pass(Pass),
    /// The request may inject the faults that this object describes.
    Injection(&'a Object),
    /// The request writes this policy or exemption.
    Rule(&'a Object),
    /// The request deletes or evicts this pod, which is itself a fault.
    Removal(&'a Object),
    /// The request updates an object that is not a chaos object, and the update may be a fault.
    Change {
        /// The object before the update.
        old: &'a Object,
        /// The object after the update.
        new: &'a Object,
    },
    /// The request sets a field that only the chaos tool may set, which would bypass the selector.
    Forged(Unreadable),
}

/// Classifies `request`, given the configured accounts.
#[must_use]
pub fn classify_request<'r>(request: &'r Request, accounts: &Accounts) -> RequestClass<'r> {
    let recognition = Recognition::Unchecked;
    classify(request, ControllerTrust { accounts, recognition })
}

pub(super) fn classify<'r>(request: &'r Request, trust: ControllerTrust<'_>) -> RequestClass<'r> {
    match request.operation {
        Operation::Create => classify_create(request, trust),
        Operation::Update => classify_update(request, trust),
        Operation::Delete => classify_delete(request, trust),
        Operation::Connect => RequestClass::Pass(Pass::not_checked("a connection")),
    }
}

fn classify_create<'r>(request: &'r Request, trust: ControllerTrust<'_>) -> RequestClass<'r> {
    let Some(object) = &request.object else {
        return RequestClass::Pass(Pass::not_checked("no object"));
    };
    if request.subresource == "eviction" {
        // The API server checks evictions against PodDisruptionBudgets, but those do not know which
        // pod is the primary.
        return classify_pod_removal(request, object, trust);
    }
    if !request.subresource.is_empty() {
        return RequestClass::Pass(Pass::not_checked("a subresource"));
    }
    if is_policy_or_exemption(object) {
        return RequestClass::Rule(object);
    }
    if chaos::is_internal(object) && trust.is_controller(&request.user, &object.reference().group) {
        return RequestClass::Pass(CONTROLLER_WRITE);
    }
    if is_operator_write(request, object, trust) {
        return RequestClass::Pass(OPERATOR_WRITE);
    }
    match chaos::forged_status(object) {
        Some(problem) => RequestClass::Forged(problem),
        None => RequestClass::Injection(object),
    }
}

fn classify_update<'r>(request: &'r Request, trust: ControllerTrust<'_>) -> RequestClass<'r> {
    let (Some(new), Some(old)) = (&request.object, &request.old_object) else {
        return RequestClass::Pass(Pass::not_checked("no object"));
    };
    if !request.subresource.is_empty() {
        return RequestClass::Pass(Pass::not_checked("a subresource"));
    }
    if is_controller_write(&request.user, old, new, trust) {
        return RequestClass::Pass(CONTROLLER_WRITE);
    }
    // A finalizer can delay the deletion for a long time, and spec changes still take effect until
    // then.
    if new.is_terminating() && !differs(old, new, "spec") {
        return RequestClass::Pass(Pass::harmless("it is being deleted"));
    }
    if is_policy_or_exemption(new) {
        let is_changed = differs(old, new, "spec");
        return if is_changed {
            RequestClass::Rule(new)
        } else {
            RequestClass::Pass(Pass::harmless("its spec is unchanged"))
        };
    }
    if let Some(problem) = chaos::forged_change(old, new) {
        return RequestClass::Forged(problem);
    }
    if chaos::stops(old, new) {
        return RequestClass::Pass(if chaos::acts_through_others(new) {
            Pass::harmless("it ends the workflow, not the chaos that it has applied")
        } else {
            Pass::harmless("it stops an experiment")
        });
    }
    if is_operator_write(request, new, trust) {
        return RequestClass::Pass(OPERATOR_WRITE);
    }
    let by_change = chaos::acts_by_change(new);
    if chaos::is_system_account(&request.user) && (by_change || chaos::is_workload(new)) {
        // A controller applies what was already judged, and must be able to revert it.
        return RequestClass::Pass(HOUSEKEEPING);
    }
    if by_change {
        return RequestClass::Change { old, new };
    }
    if chaos::only_suspends(old, new) {
        return RequestClass::Pass(Pass::harmless("it starts nothing any more"));
    }
    if differs(old, new, "spec") || chaos::arms(old, new) && !changes_nothing(old, new) {
        return RequestClass::Injection(new);
    }
    RequestClass::Pass(INJECTS_NOTHING)
}

const CONTROLLER_WRITE: Pass = Pass::harmless("the tool's own bookkeeping");
const DELETION: &str = "a deletion";
pub(super) const HOUSEKEEPING: Pass = Pass::not_checked("the cluster's own housekeeping");
pub(super) const INJECTS_NOTHING: Pass = Pass::harmless("nothing in it injects");

/// Returns true if a chaos tool's controller makes one of its routine updates. Any other change by
/// its ServiceAccount is judged normally, because user-created pods may run as that ServiceAccount.
fn is_controller_write(
    user: &User,
    old: &Object,
    new: &Object,
    trust: ControllerTrust<'_>,
) -> bool {
    let group = &new.reference().group;
    trust.is_tool(user) && chaos::executes_fault(old, new)
        || trust.is_named_controller(user, group) && chaos::is_bookkeeping(old, new)
        || trust.is_controller(user, group) && chaos::is_controller_update(old, new)
        || user.as_service_account().is_some() && chaos::saves_state_of_unsupported(old, new)
}

/// Returns true if the object is a BlastRadiusPolicy or an Exemption.
fn is_policy_or_exemption(object: &Object) -> bool {
    object.is(GROUP, POLICY) || object.is(GROUP, EXEMPTION)
}

fn classify_delete<'r>(request: &'r Request, trust: ControllerTrust<'_>) -> RequestClass<'r> {
    let Some(object) = &request.old_object else {
        return RequestClass::Pass(Pass::not_checked(DELETION));
    };
    if chaos::acts_through_others(object) {
        return RequestClass::Pass(Pass::harmless(
            "a deletion, which does not end the chaos that it has applied",
        ));
    }
    if chaos::is_tool_object(object) {
        return RequestClass::Pass(Pass::harmless(DELETION));
    }
    if !request.subresource.is_empty() || !object.is("", "Pod") {
        return RequestClass::Pass(Pass::not_checked(DELETION));
    }
    if object.is_terminating() {
        return RequestClass::Pass(Pass::harmless("it is being deleted"));
    }
    classify_pod_removal(request, object, trust)
}

/// Classifies a pod deletion or eviction. The control plane, chaos tools and database operators are
/// always allowed to do this.
fn classify_pod_removal<'a>(
    request: &Request,
    object: &'a Object,
    trust: ControllerTrust<'_>,
) -> RequestClass<'a> {
    if chaos::is_system_account(&request.user) {
        return RequestClass::Pass(HOUSEKEEPING);
    }
    classify_judged_removal(&request.user, object, trust)
}

/// Classifies a pod deletion or eviction by a user who is not trusted as part of the control plane.
pub(super) fn classify_judged_removal<'a>(
    user: &User,
    object: &'a Object,
    trust: ControllerTrust<'_>,
) -> RequestClass<'a> {
    if trust.is_tool(user) {
        return RequestClass::Pass(HOUSEKEEPING);
    }
    if trust.is_operator(user) {
        return RequestClass::Pass(OPERATOR_WRITE);
    }
    RequestClass::Removal(object)
}

const OPERATOR_WRITE: Pass = Pass::not_checked("a database operator's own work");

/// Returns true if a database operator writes a workload.
fn is_operator_write(request: &Request, object: &Object, trust: ControllerTrust<'_>) -> bool {
    trust.is_operator(&request.user) && chaos::is_workload(object)
}

/// Whether an update is one of those with which a GitOps controller looks for drift.
fn changes_nothing(old: &Object, new: &Object) -> bool {
    let is_same = |key: &&str| old.at(&["metadata", key]) == new.at(&["metadata", key]);
    !differs(old, new, "status") && ["annotations", "finalizers", "labels"].iter().all(is_same)
}

fn differs(old: &Object, new: &Object, key: &str) -> bool {
    let [old, new] = [old, new].map(|it| it.at(&[key]).filter(|value| !value.is_null()));
    old != new
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    const ARGO: &str = "system:serviceaccount:argo:argo";
    const LITMUS: &str = "system:serviceaccount:litmus:litmus-admin";

    /// Returns true if the request passes when `user` changes an object from the first spec to the
    /// second.
    fn passes(user: &str, api_version: &str, kind: &str, specs: [&Value; 2]) -> bool {
        let object = |spec: &Value| {
            let metadata = json!({"name": "a", "namespace": "db"});
            let value = json!({"apiVersion": api_version, "kind": kind,
                "metadata": metadata, "spec": spec});
            Object::new(value).unwrap()
        };
        let [old, new] = specs.map(object);
        let request = Request {
            operation: Operation::Update,
            old_object: Some(old),
            ..Request::create(new, User::named(user))
        };
        matches!(classify_request(&request, Accounts::BUILT_IN), RequestClass::Pass(_))
    }

    #[test]
    fn tool_account_passes_only_for_routine_updates() {
        let engine = |state: &str, label: &str| {
            json!({"engineState": state,
                "appinfo": {"appns": "db", "applabel": label, "appkind": "statefulset"},
                "experiments": [{"name": "pod-delete"}]})
        };
        let runs = engine("active", "app=a");
        let stopped = engine("stop", "app=a");
        let other = engine("active", "app=b");
        let mut rewritten = runs.clone();
        rewritten["components"] = json!({"runner": {"resources": {}}});
        let mut earlier = runs.clone();
        earlier["annotationCheck"] = json!("false");
        let api = "litmuschaos.io/v1alpha1";
        let kind = "ChaosEngine";
        assert!(passes(LITMUS, api, kind, [&earlier, &rewritten]));
        assert!(passes(LITMUS, api, kind, [&runs, &stopped]));
        assert!(!passes(LITMUS, api, kind, [&stopped, &runs]));
        assert!(!passes(LITMUS, api, kind, [&runs, &other]));
        assert!(!passes(ARGO, api, kind, [&runs, &rewritten]));

        let open = json!({"ingress": [{}]});
        let closed = json!({"podSelector": {}});
        let few = json!({"replicas": 1});
        let many = json!({"replicas": 3});
        let idle = json!({"template": {}});
        let busy = json!({"template": {"spec": {}}});
        for user in [ARGO, LITMUS] {
            assert!(
                !passes(user, "networking.k8s.io/v1", "NetworkPolicy", [&open, &closed]),
                "{user}"
            );
            assert!(!passes(user, "batch/v1", "Job", [&idle, &busy]), "{user}");
            assert!(passes(user, "apps/v1", "StatefulSet", [&few, &many]), "{user}");
            assert!(!passes(user, "apps/v1", "StatefulSet", [&idle, &busy]), "{user}");
        }
    }

    #[test]
    fn litmus_scheduler_may_update_schedule_state() {
        const SCHEDULER: &str = "system:serviceaccount:litmus:scheduler";
        let schedule = |state: &str, label: &str| {
            json!({"scheduleState": state, "schedule": {"now": true}, "engineTemplateSpec": {
                "appinfo": {"appns": "db", "applabel": label, "appkind": "statefulset"},
                "experiments": [{"name": "pod-delete"}]}})
        };
        let api = "litmuschaos.io/v1alpha1";
        let kind = "ChaosSchedule";
        let original = schedule("", "app=a");
        for state in ["active", "complete"] {
            let updated = schedule(state, "app=a");
            assert!(passes(SCHEDULER, api, kind, [&original, &updated]), "{state}");
        }
        let other = schedule("active", "app=b");
        assert!(!passes(SCHEDULER, api, kind, [&original, &other]));
    }

    #[test]
    fn chaos_experiment_change_by_tool_account_is_judged() {
        let definition = |fault: &str| {
            json!({"definition": {"image": "litmuschaos/go-runner:3.20.0", "command": ["/bin/bash"],
                "args": ["-c", format!("./experiments -name {fault}")]}})
        };
        let api = "litmuschaos.io/v1alpha1";
        let kind = "ChaosExperiment";
        let kills = definition("pod-delete");
        let drains = definition("node-drain");
        assert!(!passes(LITMUS, api, kind, [&kills, &drains]));
        assert!(passes(LITMUS, api, kind, [&kills, &kills]));
    }

    #[test]
    fn terminating_object_passes_only_with_unchanged_spec() {
        let policy = |spec: &Value| {
            let metadata = json!({"name": "a", "namespace": "db",
                "deletionTimestamp": "2026-01-01T00:00:00Z", "finalizers": ["example.com/held"]});
            let value = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
                "metadata": metadata, "spec": spec});
            Object::new(value).unwrap()
        };
        let open = policy(&json!({"podSelector": {}, "ingress": [{}]}));
        let closed = policy(&json!({"podSelector": {}}));
        let update = |new: &Object| Request {
            operation: Operation::Update,
            old_object: Some(open.clone()),
            ..Request::create(new.clone(), User::named("engineer"))
        };
        let same = update(&open);
        let other = update(&closed);
        let class_of = |request| classify_request(request, Accounts::BUILT_IN);
        assert_eq!(class_of(&same), RequestClass::Pass(Pass::harmless("it is being deleted")));
        assert!(matches!(class_of(&other), RequestClass::Injection(_)));
    }

    #[test]
    fn pod_attach_and_binding_pass() {
        for (operation, subresource, kind, reason) in [
            (Operation::Connect, "attach", "PodAttachOptions", "a connection"),
            (Operation::Create, "binding", "Binding", "a subresource"),
        ] {
            let object = Object::new(json!({"apiVersion": "v1", "kind": kind})).unwrap();
            let request = Request {
                operation,
                subresource: subresource.to_owned(),
                ..Request::create(object, User::named("jane"))
            };
            let class = classify_request(&request, Accounts::BUILT_IN);
            assert!(
                matches!(class, RequestClass::Pass(pass) if pass.reason == reason),
                "{class:?}"
            );
        }
    }
}
