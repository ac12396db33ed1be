//! Checks that `matchConditions` only filter out requests that the webhook would allow without any
//! lookup, and that every injection reaches the webhook.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::base::yaml;
use firebreak::chaos;
use firebreak::chaos::Accounts;
use firebreak::chaos::ReferencedObjects;
use firebreak::cluster::k8s::resources::{AdmissionClass, of_kind};
use firebreak::guard::judge::{RequestClass, classify_request};
use firebreak::guard::policy::rules::{CompiledExpression, RuleInputs};
use firebreak::model::inventory::Inventory;
use firebreak::server::manifests::entries::{DELETIONS, ENTRIES, WebhookEntry};
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::support::examples::recorded_requests;
use crate::support::source::sources;

const ENGINEER: &str = "engineer";
const OPERATOR: &str = "system:serviceaccount:cnpg-system:cnpg-manager";
const CONTROLLER: &str = "system:serviceaccount:kube-system:replicaset-controller";
const KUBELET: &str = "system:node:worker-1";
const TOOL: &str = "system:serviceaccount:chaos-mesh:chaos-controller-manager";

#[test]
fn conditions_filter_only_requests_allowed_without_lookup() {
    let mut decisive = BTreeSet::new();
    let mut delivered = 0;
    let mut generated = 0;
    let synthetic = generated_requests(|_| true).inspect(|_| generated += 1);
    for (description, request) in recorded_requests().into_iter().chain(synthetic) {
        let matching: Vec<&WebhookEntry> =
            ENTRIES.iter().filter(|it| matches(it, &request)).collect();
        if matching.is_empty() {
            continue;
        }
        let mut reached = 0;
        for entry in matching {
            let failed: Vec<&str> = entry
                .conditions
                .iter()
                .filter(|it| !condition_holds(&it.expression(), &request, &description))
                .map(|it| it.name())
                .collect();
            if failed.is_empty() {
                reached += 1;
            }
            if let [only] = failed[..] {
                decisive.insert((entry.name, only));
            }
        }
        assert!(reached < 2, "{description} reaches the webhook {reached} times");
        assert!(
            reached == 1 || is_allowed_without_lookup(&request),
            "{description} is filtered out, but is classified as {:?}",
            classify_request(&request, Accounts::BUILT_IN)
        );
        delivered += reached;
    }
    assert!(generated > 1000, "only {generated} requests");
    assert!(delivered > 100, "only {delivered} requests reach the webhook");
    for entry in ENTRIES {
        for condition in entry.conditions {
            let used = (entry.name, condition.name());
            assert!(
                decisive.contains(&used),
                "{used:?} is never the only condition that filters out a request"
            );
        }
    }
}

#[test]
fn every_recorded_injection_reaches_the_webhook() {
    let mut injections = 0;
    for (file, request) in recorded_requests() {
        let injects =
            !is_allowed_without_lookup(&request) && request.operation != Operation::Delete;
        let guarded = of_kind(&request.target.group, &request.target.kind)
            .iter()
            .any(|row| row.guard != AdmissionClass::Unguarded);
        if injects && guarded && request.subresource.is_empty() {
            assert_eq!(entries_reached(&request, &file), 1, "{file}");
            injections += 1;
        }
    }
    assert!(injections >= 20, "only {injections} injections");
}

#[test]
fn terminating_objects_are_not_blocked_when_webhook_is_down() {
    let all = generated_requests(|change| change == "terminating, spec unchanged");
    let terminating =
        all.filter(|(description, _)| description.contains(", terminating, spec unchanged, "));
    let mut policies = 0;
    for (description, request) in terminating {
        let waits = |entry: &&WebhookEntry| {
            let mut conditions = entry.conditions.iter();
            conditions.all(|it| condition_holds(&it.expression(), &request, &description))
        };
        let mut closed = ENTRIES.iter().filter(|it| it.closed);
        let waiting = closed.find(|it| matches(it, &request) && waits(it));
        assert!(waiting.is_none(), "{description} is blocked by {waiting:?}");
        policies += usize::from(request.target.group == "firebreak.dev");
    }
    assert!(policies > 0);
}

#[test]
fn filtered_pod_deletions_would_be_allowed_without_lookup() {
    let mut decisive = BTreeSet::new();
    let mut delivered = 0;
    for (description, request) in recorded_requests().into_iter().chain(removals()) {
        let plural = if request.subresource.is_empty() { "pods" } else { "pods/eviction" };
        let pod = request.target.kind == "Pod" || request.target.kind == "Eviction";
        let removal =
            DELETIONS.iter().find(|it| it.operation == verb(&request) && it.resource == plural);
        let Some(removal) = removal.filter(|_| pod) else {
            continue;
        };
        let conditions = removal.conditions.iter();
        let failed: Vec<&str> = conditions
            .filter(|it| !condition_holds(&it.expression(), &request, &description))
            .map(|it| it.name())
            .collect();
        assert!(
            failed.is_empty() || is_allowed_without_lookup(&request),
            "{description}: {failed:?}"
        );
        delivered += usize::from(failed.is_empty());
        if let [only] = failed[..] {
            decisive.insert((removal.name, only));
        }
    }
    assert!(delivered > 0);
    for removal in DELETIONS {
        for condition in removal.conditions {
            let used = (removal.name, condition.name());
            assert!(
                decisive.contains(&used),
                "{used:?} is never the only condition that filters out a request"
            );
        }
    }
}

/// Returns the number of webhook entries that the request reaches.
fn entries_reached(request: &Request, description: &str) -> usize {
    let matching = ENTRIES.iter().filter(|it| matches(it, request));
    let all = |it: &&WebhookEntry| {
        it.conditions.iter().all(|it| condition_holds(&it.expression(), request, description))
    };
    matching.filter(all).count()
}

/// Whether the rules of a webhook entry match the request.
fn matches(entry: &WebhookEntry, request: &Request) -> bool {
    let rows = of_kind(&request.target.group, &request.target.kind);
    let guarded = rows.iter().any(|row| entry.guards.contains(&row.guard));
    guarded && request.subresource.is_empty() && entry.operations.contains(&verb(request))
}

fn verb(request: &Request) -> &'static str {
    match request.operation {
        Operation::Create => "CREATE",
        Operation::Update => "UPDATE",
        Operation::Delete => "DELETE",
        Operation::Connect => "CONNECT",
    }
}

/// Cache of compiled expressions. A few expressions are evaluated for thousands of requests.
static COMPILED: Mutex<BTreeMap<String, Arc<CompiledExpression>>> = Mutex::new(BTreeMap::new());

fn compile(expression: &str) -> Arc<CompiledExpression> {
    let mut cache = COMPILED.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(compiled) = cache.get(expression) {
        return Arc::clone(compiled);
    }
    let compiled = CompiledExpression::compile(expression);
    let compiled = Arc::new(compiled.unwrap_or_else(|error| panic!("{expression}: {error}")));
    cache.insert(expression.to_owned(), Arc::clone(&compiled));
    compiled
}

/// Evaluates a match condition. Panics if it fails, because an error is worse than `false`.
pub(crate) fn condition_holds(expression: &str, request: &Request, description: &str) -> bool {
    let inventory = Inventory::new_unavailable("no cluster in this test");
    let unknown = "not needed by match conditions".to_owned();
    let now = Timestamp::UNIX_EPOCH;
    let facts =
        RuleInputs::for_request(request, &inventory, now, Err(unknown.clone()), Err(unknown));
    // Only the API server has an authorizer. Here, only the default ServiceAccounts of the chaos
    // tools may delete pods.
    let is_authorized =
        chaos::TOOLS.iter().any(|(name, ..)| *name == request.user.name).to_string();
    let check = "authorizer.group('').resource('pods').check('delete').allowed()";
    match compile(&expression.replace(check, &is_authorized)).evaluate(&facts) {
        Ok(Value::Bool(truth)) => truth,
        result => panic!("{description}: {expression}: {result:?}"),
    }
}

/// Whether the webhook allows the request without any lookup.
fn is_allowed_without_lookup(request: &Request) -> bool {
    let none = |reading: Result<Option<_>, _>| matches!(reading, Ok(None));
    match classify_request(request, Accounts::BUILT_IN) {
        RequestClass::Pass(_) => true,
        RequestClass::Injection(object) => {
            none(chaos::read(object, ReferencedObjects::NONE)) && is_foreign(object)
        }
        RequestClass::Change { old, new } => none(chaos::read_change(old, new)),
        RequestClass::Rule(_) | RequestClass::Removal(_) | RequestClass::Forged(_) => false,
    }
}

/// Whether the object can be interpreted without reference to other objects.
fn is_foreign(object: &Object) -> bool {
    let rows = of_kind(&object.reference().group, &object.reference().kind);
    rows.iter().all(|row| row.guard == AdmissionClass::Foreign)
}

/// Generates a CREATE and the `wanted` UPDATEs of every sample object, for every type of user. The
/// iterator is lazy because there are too many requests to hold in memory.
fn generated_requests(wanted: fn(&str) -> bool) -> impl Iterator<Item = (String, Request)> {
    sample_objects().into_iter().flat_map(move |(file, object)| {
        let mut changes = changes(&object);
        changes.retain(|(change, _)| wanted(change));
        let mut requests = Vec::new();
        for user in [ENGINEER, OPERATOR, CONTROLLER, KUBELET, TOOL] {
            for (change, new) in &changes {
                let update = Request {
                    operation: Operation::Update,
                    old_object: Some(object.clone()),
                    ..Request::create(new.clone(), User::named(user))
                };
                requests.push((format!("{file}, {change}, by {user}"), update));
            }
            let created = Request::create(object.clone(), User::named(user));
            requests.push((format!("{file}, created by {user}"), created));
        }
        requests
    })
}

fn changes(object: &Object) -> Vec<(&'static str, Object)> {
    let changed = |change: fn(&mut Value)| {
        let mut value = object.value().clone();
        change(&mut value);
        Object::new(value).unwrap()
    };
    vec![
        ("unchanged", changed(|_| {})),
        ("labelled", changed(|it| it["metadata"]["labels"]["kube-monkey/mtbf"] = json!("1"))),
        ("declared", changed(|it| it["metadata"]["labels"]["chaos-type"] = json!("x"))),
        ("respecified", changed(|it| it["spec"]["replicas"] = json!(7))),
        ("without a spec", changed(|it| drop(it.as_object_mut().unwrap().remove("spec")))),
        (
            "tainted",
            changed(|it| it["spec"]["taints"] = json!([{"key": "x", "effect": "NoExecute"}])),
        ),
        (
            "terminating, spec unchanged",
            changed(|it| {
                it["metadata"]["deletionTimestamp"] = json!("2026-01-01T00:00:00Z");
                it["metadata"]["labels"]["kube-monkey/mtbf"] = json!("1");
            }),
        ),
        (
            "terminating",
            changed(|it| {
                it["metadata"]["deletionTimestamp"] = json!("2026-01-01T00:00:00Z");
                it["spec"]["replicas"] = json!(8);
                it["spec"]["taints"] = json!([{"key": "y", "effect": "NoExecute"}]);
                it["metadata"]["labels"]["kube-monkey/enabled"] = json!("enabled");
            }),
        ),
        ("status changed", changed(|it| it["status"]["phase"] = json!("x"))),
    ]
}

/// Returns the objects of the examples and their cluster, plus samples of kinds that they lack.
fn sample_objects() -> Vec<(String, Object)> {
    let files = sources("examples").into_iter();
    let files = files.filter(|it| Path::new(&it.path).extension().is_some_and(|end| end == "yaml"));
    let mut all: Vec<(String, Object)> = files
        .flat_map(|file| {
            let documents = yaml::read(&file.text, yaml::MAX_DOCUMENT_BYTES).into_iter();
            let values = documents.map(|document| document.unwrap().value);
            let objects = values.filter(|it| it["kind"] != "AdmissionReview");
            let named = move |value| Some((file.path.clone(), Object::new(value).ok()?));
            objects.filter_map(named).collect::<Vec<_>>()
        })
        .collect();
    let more = [
        ("cilium.io/v2", "CiliumNetworkPolicy"),
        ("policy.networking.k8s.io/v1alpha1", "AdminNetworkPolicy"),
        ("networking.istio.io/v1", "VirtualService"),
        ("networking.k8s.io/v1", "NetworkPolicy"),
        ("chaos-mesh.org/v1alpha1", "PodNetworkChaos"),
        ("chaos-mesh.org/v1alpha1", "WorkflowNode"),
        ("argoproj.io/v1alpha1", "Workflow"),
        ("v1", "Node"),
        ("v1", "Pod"),
        ("v1", "ReplicationController"),
        ("apps/v1", "ReplicaSet"),
        ("apps/v1", "Deployment"),
        ("batch/v1", "Job"),
        ("firebreak.dev/v1alpha1", "BlastRadiusPolicy"),
    ];
    for (api_version, kind) in more {
        for labels in [json!({}), json!({"chaos-type": "x"}), json!({"experiment": "x"})] {
            let metadata = json!({"name": "x", "namespace": "db", "labels": labels});
            let value =
                json!({"apiVersion": api_version, "kind": kind, "metadata": metadata, "spec": {}});
            all.push((kind.to_owned(), Object::new(value).unwrap()));
        }
    }
    all
}

/// Returns pod deletions and evictions by every type of user.
fn removals() -> Vec<(String, Request)> {
    let pod = |metadata: Value| {
        Object::new(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata})).unwrap()
    };
    let running = pod(json!({"name": "pg-0", "namespace": "db"}));
    let terminating = pod(
        json!({"name": "pg-0", "namespace": "db", "deletionTimestamp": "2026-01-01T00:00:00Z"}),
    );
    let eviction = json!({
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": {"name": "pg-0", "namespace": "db"},
    });
    let eviction = Object::new(eviction).unwrap();
    let mut requests = Vec::new();
    for user in [ENGINEER, OPERATOR, CONTROLLER, KUBELET, TOOL] {
        for old in [&running, &terminating] {
            let deletion = Request {
                operation: Operation::Delete,
                object: None,
                old_object: Some(old.clone()),
                ..Request::create(running.clone(), User::named(user))
            };
            requests.push((format!("pg-0 deleted by {user}"), deletion));
        }
        let evicted = Request {
            subresource: "eviction".to_owned(),
            ..Request::create(eviction.clone(), User::named(user))
        };
        requests.push((format!("pg-0 evicted by {user}"), evicted));
    }
    requests
}
