//! Builds the ValidatingWebhookConfigurations.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::conditions::MatchCondition;
use super::entries::{DELETIONS, ENTRIES, WebhookEntry};
use super::{NAME, NAMESPACE, annotations, labels};
use crate::admit::ping;
use crate::api::policy::GROUP;
use crate::cluster::k8s::resources::{ANY, AdmissionClass, Resource, Scope, resources};

/// Suffix of all webhook names, which must be fully qualified.
pub(crate) const DOMAIN: &str = "firebreak.dev";

/// Builds the configuration of the guard on chaos.
#[must_use]
pub fn validating_configuration() -> Value {
    let mut webhooks: Vec<Value> = ENTRIES.iter().map(webhook).collect();
    webhooks.push(ping_webhook("ping.stop", "true"));
    configuration(NAME, &webhooks)
}

/// Builds the webhook through which a user who may only create EmergencyStops can check that firebreak
/// responds. Real stops lack the label, so they never wait for it.
pub(super) fn ping_webhook(name: &str, label: &str) -> Value {
    let rule = rule(GROUP, ANY, &["CREATE"], &["emergencystops"], Scope::Cluster);
    let mut webhook = validating_webhook(name, &json!([rule]), false, 2);
    webhook["objectSelector"] = json!({"matchLabels": {ping::ANNOTATION: label}});
    webhook
}

/// Builds the configuration of the guard on pods.
#[must_use]
pub fn deletion_configuration() -> Value {
    let entries = DELETIONS.iter().map(|removal| {
        let group = "";
        let version = "v1";
        let rule =
            rule(group, version, &[removal.operation], &[removal.resource], Scope::Namespaced);
        let mut webhook = validating_webhook(removal.name, &json!([rule]), false, 1);
        if !removal.conditions.is_empty() {
            webhook["matchConditions"] = match_conditions(removal.conditions);
        }
        webhook
    });
    configuration(super::PODS_GUARD_NAME, &entries.collect::<Vec<_>>())
}

/// Builds the rules of an entry, one per group, version and scope.
#[must_use]
pub(crate) fn rules(entry: &WebhookEntry) -> Value {
    let mut rules = BTreeMap::<(&str, Scope), Vec<&str>>::new();
    for Resource { group, plural, scope, .. } in covered_resources(entry.guards) {
        rules.entry((group, scope)).or_default().push(plural);
    }
    let rule = |((group, scope), mut plurals): ((&str, Scope), Vec<&str>)| {
        plurals.sort_unstable();
        rule(group, version(group), entry.operations, &plurals, scope)
    };
    rules.into_iter().map(rule).collect()
}

/// Returns the resources of `guards`. For a group that has a wildcard row, only that row is
/// returned.
fn covered_resources(guards: &[AdmissionClass]) -> impl Iterator<Item = Resource> {
    let has_wildcard = |group: &str| resources().any(|row| row.group == group && row.plural == ANY);
    let guarded = resources().filter(|row| guards.contains(&row.guard));
    guarded.filter(move |row| row.plural == ANY || !has_wildcard(row.group))
}

/// Returns the API version to match. Built-in kinds are read as `v1`, to which the API server
/// converts other versions. Other groups match all versions, so that an unknown version is denied.
fn version(group: &str) -> &'static str {
    match group {
        "" | "apps" | "batch" | "networking.k8s.io" => "v1",
        _ => ANY,
    }
}

pub(super) fn rule(
    group: &str,
    version: &str,
    operations: &[&str],
    resources: &[&str],
    scope: Scope,
) -> Value {
    json!({
        "apiGroups": [group],
        "apiVersions": [version],
        "operations": operations,
        "resources": resources,
        "scope": scope.as_str(),
    })
}

fn webhook(entry: &WebhookEntry) -> Value {
    let mut webhook = validating_webhook(entry.name, &rules(entry), entry.closed, entry.seconds);
    if !entry.conditions.is_empty() {
        webhook["matchConditions"] = match_conditions(entry.conditions);
    }
    if entry.spares {
        webhook["namespaceSelector"] = namespace_selector();
    }
    webhook
}

/// Returns a selector that excludes the system namespaces needed for cluster startup, and
/// firebreak's own. A user who can create pods there already controls the cluster or firebreak.
/// Chaos objects and objects labelled as chaos are still judged there.
pub(super) fn namespace_selector() -> Value {
    let values = ["kube-node-lease", "kube-system", NAMESPACE];
    json!({"matchExpressions": [{
        "key": "kubernetes.io/metadata.name",
        "operator": "NotIn",
        "values": values,
    }]})
}

pub(super) fn match_conditions(conditions: &[MatchCondition]) -> Value {
    let condition = |it: &MatchCondition| json!({"name": it.name(), "expression": it.expression()});
    conditions.iter().map(condition).collect()
}

pub(super) fn validating_webhook(
    name: &str,
    rules: &Value,
    fail_closed: bool,
    timeout_seconds: u32,
) -> Value {
    let mut webhook = base_webhook(name, "/validate", rules, fail_closed, timeout_seconds);
    webhook["sideEffects"] = json!("NoneOnDryRun");
    webhook
}

/// Builds the fields common to validating and mutating webhooks.
pub(super) fn base_webhook(
    name: &str,
    path: &str,
    rules: &Value,
    fail_closed: bool,
    timeout_seconds: u32,
) -> Value {
    json!({
        "name": format!("{name}.{DOMAIN}"),
        "admissionReviewVersions": ["v1"],
        "clientConfig": {"service": {
            "name": NAME,
            "namespace": NAMESPACE,
            "path": path,
            "port": 443,
        }},
        "failurePolicy": if fail_closed { "Fail" } else { "Ignore" },
        "matchPolicy": "Equivalent",
        "rules": rules,
        "timeoutSeconds": timeout_seconds,
    })
}

pub(super) fn configuration(name: &str, webhooks: &[Value]) -> Value {
    json!({
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": name, "labels": labels(), "annotations": annotations()},
        "webhooks": webhooks,
    })
}
