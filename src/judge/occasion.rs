//! Classifies a request by whether it could inject a fault.
//!
//! Chaos tools store their own state in the objects that users write, so most requests come from
//! their controllers and update finalizers, records or phases. Denying one of those makes the tool
//! inject again or never recover. They pass before any lookup, and so do all deletions of chaos
//! objects.

use crate::fault::{self, Accounts, Recognition, Trust, Unreadable};
use crate::object::Object;
use crate::policy::spec::{EXEMPTION, GROUP, POLICY};
use crate::request::{Operation, Request, User};

/// Classification of a request.
#[derive(Debug, Clone, PartialEq)]
pub enum Occasion<'a> {
    /// The request injects nothing. The string is the reason, which reports use as a key.
    Pass(&'static str),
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
pub fn occasion<'r>(request: &'r Request, accounts: &Accounts) -> Occasion<'r> {
    let recognition = Recognition::Unchecked;
    classify(
        request,
        Trust {
            accounts,
            recognition,
        },
    )
}

pub(super) fn classify<'r>(request: &'r Request, trust: Trust<'_>) -> Occasion<'r> {
    match request.operation {
        Operation::Create => creation(request, trust),
        Operation::Update => update(request, trust),
        Operation::Delete => removal(request, trust),
        Operation::Connect => Occasion::Pass("a connection"),
    }
}

fn creation<'r>(request: &'r Request, trust: Trust<'_>) -> Occasion<'r> {
    let Some(object) = &request.object else {
        return Occasion::Pass("no object");
    };
    if request.subresource == "eviction" {
        // The API server checks evictions against PodDisruptionBudgets, but those do not know which
        // pod is the primary.
        return taken_away(request, object, trust);
    }
    if !request.subresource.is_empty() {
        return Occasion::Pass("a subresource");
    }
    if is_rule(object) {
        return Occasion::Rule(object);
    }
    if fault::is_internal(object) && trust.is_controller(&request.user, &object.reference().group) {
        return Occasion::Pass(BOOKKEEPING);
    }
    if is_own_work(request, object, trust) {
        return Occasion::Pass(OWN_WORK);
    }
    match fault::forged_status(object) {
        Some(problem) => Occasion::Forged(problem),
        None => Occasion::Injection(object),
    }
}

fn update<'r>(request: &'r Request, trust: Trust<'_>) -> Occasion<'r> {
    let (Some(new), Some(old)) = (&request.object, &request.old_object) else {
        return Occasion::Pass("no object");
    };
    if !request.subresource.is_empty() {
        return Occasion::Pass("a subresource");
    }
    if is_controller_write(&request.user, (old, new), trust) {
        return Occasion::Pass(BOOKKEEPING);
    }
    // A finalizer can delay the deletion for a long time, and spec changes still take effect until
    // then.
    if new.is_leaving() && !differs(old, new, "spec") {
        return Occasion::Pass("it is being deleted");
    }
    if is_rule(new) {
        return Occasion::Rule(new);
    }
    if let Some(problem) = fault::forged_change(old, new) {
        return Occasion::Forged(problem);
    }
    if fault::stops(old, new) {
        return Occasion::Pass(if fault::acts_through_others(new) {
            "it ends the workflow, not the chaos that it has applied"
        } else {
            "it stops an experiment"
        });
    }
    if is_own_work(request, new, trust) {
        return Occasion::Pass(OWN_WORK);
    }
    let by_change = fault::acts_by_change(new);
    if fault::is_system_account(&request.user) && (by_change || fault::is_workload(new)) {
        // A controller applies what was already judged, and must be able to revert it.
        return Occasion::Pass("the cluster's own housekeeping");
    }
    if by_change {
        return Occasion::Change { old, new };
    }
    if fault::rests(old, new) {
        return Occasion::Pass("it starts nothing any more");
    }
    if differs(old, new, "spec") || fault::arms(old, new) {
        return Occasion::Injection(new);
    }
    Occasion::Pass("nothing in it injects")
}

const BOOKKEEPING: &str = "the tool's own bookkeeping";

/// Returns true if a chaos tool's controller makes one of its routine updates. Any other change by
/// its ServiceAccount is judged normally, because user-created pods may run as that ServiceAccount.
fn is_controller_write(user: &User, (old, new): (&Object, &Object), trust: Trust<'_>) -> bool {
    let group = &new.reference().group;
    trust.is_tool(user) && fault::carries_out(old, new)
        || trust.is_named_controller(user, group) && fault::is_bookkeeping(old, new)
        || trust.is_controller(user, group) && fault::is_controller_update(old, new)
}

/// Returns true if the object is a BlastRadiusPolicy or an Exemption.
fn is_rule(object: &Object) -> bool {
    object.is(GROUP, POLICY) || object.is(GROUP, EXEMPTION)
}

fn removal<'r>(request: &'r Request, trust: Trust<'_>) -> Occasion<'r> {
    let Some(object) = &request.old_object else {
        return Occasion::Pass("a deletion");
    };
    if fault::acts_through_others(object) {
        return Occasion::Pass("a deletion, which does not end the chaos that it has applied");
    }
    if !request.subresource.is_empty() || !object.is("", "Pod") {
        return Occasion::Pass("a deletion");
    }
    if object.is_leaving() {
        return Occasion::Pass("it is being deleted");
    }
    taken_away(request, object, trust)
}

/// Classifies a pod deletion or eviction. The control plane, chaos tools and database operators are
/// always allowed to do this.
fn taken_away<'a>(request: &Request, object: &'a Object, trust: Trust<'_>) -> Occasion<'a> {
    let user = &request.user;
    if fault::is_system_account(user) || trust.is_tool(user) {
        return Occasion::Pass("the cluster's own housekeeping");
    }
    if trust.is_operator(user) {
        return Occasion::Pass(OWN_WORK);
    }
    Occasion::Removal(object)
}

const OWN_WORK: &str = "a database operator's own work";

/// Returns true if a database operator writes a workload.
fn is_own_work(request: &Request, object: &Object, trust: Trust<'_>) -> bool {
    trust.is_operator(&request.user) && fault::is_workload(object)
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
    fn passes(user: &str, (api_version, kind): (&str, &str), specs: [&Value; 2]) -> bool {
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
        matches!(occasion(&request, Accounts::BUILT_IN), Occasion::Pass(_))
    }

    #[test]
    fn a_tool_keeps_its_own_books_and_what_else_its_account_changes_is_judged() {
        let engine = |state: &str, label: &str| {
            json!({"engineState": state,
                "appinfo": {"appns": "db", "applabel": label, "appkind": "statefulset"},
                "experiments": [{"name": "pod-delete"}]})
        };
        let (runs, stopped) = (engine("active", "app=a"), engine("stop", "app=a"));
        let other = engine("active", "app=b");
        let mut rewritten = runs.clone();
        rewritten["components"] = json!({"runner": {"resources": {}}});
        let mut earlier = runs.clone();
        earlier["annotationCheck"] = json!("false");
        let of_litmus = ("litmuschaos.io/v1alpha1", "ChaosEngine");
        assert!(passes(LITMUS, of_litmus, [&earlier, &rewritten]));
        assert!(passes(LITMUS, of_litmus, [&runs, &stopped]));
        assert!(!passes(LITMUS, of_litmus, [&stopped, &runs]));
        assert!(!passes(LITMUS, of_litmus, [&runs, &other]));
        assert!(!passes(ARGO, of_litmus, [&runs, &rewritten]));

        let (open, closed) = (json!({"ingress": [{}]}), json!({"podSelector": {}}));
        let policy = ("networking.k8s.io/v1", "NetworkPolicy");
        let (few, many) = (json!({"replicas": 1}), json!({"replicas": 3}));
        let (idle, busy) = (json!({"template": {}}), json!({"template": {"spec": {}}}));
        for user in [ARGO, LITMUS] {
            assert!(!passes(user, policy, [&open, &closed]), "{user}");
            assert!(!passes(user, ("batch/v1", "Job"), [&idle, &busy]), "{user}");
            let set = ("apps/v1", "StatefulSet");
            assert!(passes(user, set, [&few, &many]), "{user}");
            assert!(!passes(user, set, [&idle, &busy]), "{user}");
        }
    }

    #[test]
    fn what_starts_engines_notes_down_in_its_schedule_that_it_has() {
        const SCHEDULER: &str = "system:serviceaccount:litmus:scheduler";
        let schedule = |state: &str, label: &str| {
            json!({"scheduleState": state, "schedule": {"now": true}, "engineTemplateSpec": {
                "appinfo": {"appns": "db", "applabel": label, "appkind": "statefulset"},
                "experiments": [{"name": "pod-delete"}]}})
        };
        let kind = ("litmuschaos.io/v1alpha1", "ChaosSchedule");
        let written = schedule("", "app=a");
        for state in ["active", "complete"] {
            let noted = schedule(state, "app=a");
            assert!(passes(SCHEDULER, kind, [&written, &noted]), "{state}");
        }
        let other = schedule("active", "app=b");
        assert!(!passes(SCHEDULER, kind, [&written, &other]));
    }

    #[test]
    fn what_a_definition_has_engines_do_is_judged_whoever_changes_it() {
        let definition = |fault: &str| {
            json!({"definition": {"image": "litmuschaos/go-runner:3.20.0", "command": ["/bin/bash"],
                "args": ["-c", format!("./experiments -name {fault}")]}})
        };
        let kind = ("litmuschaos.io/v1alpha1", "ChaosExperiment");
        let (kills, drains) = (definition("pod-delete"), definition("node-drain"));
        assert!(!passes(LITMUS, kind, [&kills, &drains]));
        assert!(passes(LITMUS, kind, [&kills, &kills]));
    }

    #[test]
    fn what_is_being_deleted_passes_as_long_as_its_spec_is_as_it_was() {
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
        let (same, other) = (update(&open), update(&closed));
        let of = |request| occasion(request, Accounts::BUILT_IN);
        assert_eq!(of(&same), Occasion::Pass("it is being deleted"));
        assert!(matches!(of(&other), Occasion::Injection(_)));
    }

    #[test]
    fn neither_a_connection_to_a_pod_nor_its_binding_injects_anything() {
        for (operation, subresource, kind, why) in [
            (
                Operation::Connect,
                "attach",
                "PodAttachOptions",
                "a connection",
            ),
            (Operation::Create, "binding", "Binding", "a subresource"),
        ] {
            let object = Object::new(json!({"apiVersion": "v1", "kind": kind})).unwrap();
            let request = Request {
                operation,
                subresource: subresource.to_owned(),
                ..Request::create(object, User::named("jane"))
            };
            assert_eq!(occasion(&request, Accounts::BUILT_IN), Occasion::Pass(why));
        }
    }
}
