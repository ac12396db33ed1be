//! The rules of the unbound roles for users.

use serde_json::{Value, json};

use super::rbac::{
    CONFIGURATION_NAMES, WATCH_VERBS, rule, rules_by_group, stop_rules, watch_rules,
    with_resource_names,
};
use crate::admit::ping::DRY_RUN_NAME;
use crate::api::policy::GROUP;
use crate::cluster::k8s::watch::TEAM_RESOURCES;

/// Rules for read-only users of a live cluster: the watched kinds, SanctionedExperiments, Argo
/// Workflows, and CRDs, whose schemas show which backup settings a database supports.
pub(super) fn viewer_rules() -> Value {
    let crds = rule("apiextensions.k8s.io", &["customresourcedefinitions"], &["list"]);
    let experiments = rule(GROUP, &["experimentsuites", "sanctionedexperiments"], &["get", "list"]);
    let read_rules = watch_rules(&["get", "list"]);
    let watched = read_rules.as_array().into_iter().flatten().cloned();
    let workflows = rule("argoproj.io", &["workflows"], &["list"]);
    watched.chain([crds, experiments, workflows]).collect()
}

/// Rules for users of the console, reports and the history of denials. They allow no action.
pub(super) fn console_rules() -> Value {
    let own = [
        "blastledgers",
        "experimentruns",
        "experimentsuites",
        "historypages",
        "sanctionedexperiments",
    ];
    let watched = watch_rules(WATCH_VERBS);
    let watched = watched.as_array().into_iter().flatten().cloned();
    let crds = rule("apiextensions.k8s.io", &["customresourcedefinitions"], WATCH_VERBS);
    watched.chain([crds, rule(GROUP, &own, &["get", "list", "watch"])]).collect()
}

/// Rules for reading a team's namespace, followed by `actions`. Its Events hold the denials.
pub(super) fn team_rules(actions: &[Value]) -> Value {
    let kinds = TEAM_RESOURCES.iter().map(|row| (row.group, row.kind));
    let mut rules = rules_by_group(kinds, &["get", "list", "watch"]);
    rules.push(rule("", &["events"], &["list"]));
    rules.extend_from_slice(actions);
    Value::Array(rules)
}

pub(super) fn author_rules() -> Value {
    let write = ["create", "delete", "patch", "update"];
    team_rules(&[
        rule(GROUP, &["sanctionedexperiments"], &write),
        rule(GROUP, &["experimentruns"], &["create", "patch"]),
    ])
}

/// The webhook also requires of a suite's author the permissions for its experiments.
pub(super) fn suite_author_rules() -> Value {
    let verbs = ["create", "delete", "get", "list", "patch", "update", "watch"];
    json!([rule(GROUP, &["experimentsuites"], &verbs)])
}

/// Rules that a team's `status` needs outside its namespace.
pub(super) fn stop_viewer_rules() -> Value {
    json!([rule(GROUP, &["emergencystops"], &["get", "list"])])
}

/// The webhook checks the custom verb `approve` on runs. By that verb on experiments, the API server knows
/// whose patches to confine to the approval.
pub(super) fn approver_rules() -> Value {
    let verbs = ["approve", "patch"];
    team_rules(&[
        rule(GROUP, &["experimentruns"], &verbs),
        rule(GROUP, &["sanctionedexperiments"], &verbs),
    ])
}

/// Rules for every step of the runbook that is firebreak's own. Those up to the one for Exemptions are safe
/// only because the API server confines them, so an installation without confinement leaves them out.
pub(super) fn on_call_rules() -> Value {
    let mut rules = stop_rules().as_array().cloned().unwrap_or_default();
    // The verb `override` grants nothing. By it, the API server knows whose writes to confine.
    rules.push(rule(GROUP, &["exemptions"], &["create", "delete", "override", "patch"]));
    rules.extend(console_rules().as_array().into_iter().flatten().cloned());
    let configurations = ["mutatingwebhookconfigurations", "validatingwebhookconfigurations"];
    rules.extend([
        rule("argoproj.io", &["workflows"], &["list"]),
        rule("", &["events"], &["list"]),
        rule(GROUP, &["emergencystops"], &["create", "delete", "get"]),
        rule(GROUP, &["experimentruns"], &["patch"]),
        rule("apiregistration.k8s.io", &["apiservices"], &["list"]),
        rule("discovery.k8s.io", &["endpointslices"], &["get", "list"]),
        rule(GROUP, &["notificationroutes"], &["get", "list"]),
        with_resource_names(
            rule("admissionregistration.k8s.io", &configurations, &["get"]),
            &CONFIGURATION_NAMES,
        ),
        with_resource_names(rule("", &["pods/eviction"], &["create"]), &[DRY_RUN_NAME]),
        rule("authorization.k8s.io", &["subjectaccessreviews"], &["create"]),
    ]);
    // kubectl gets a named object, which shows no more than a list does.
    for rule in rules.iter_mut().filter(|rule| rule["verbs"] == json!(WATCH_VERBS)) {
        rule["verbs"] = json!(["get", "list", "watch"]);
    }
    Value::Array(rules)
}

/// Rules of on-call in firebreak's own namespace. A ClusterRole would show the logs of every pod.
pub(super) fn on_call_namespace_rules() -> Value {
    json!([
        rule("", &["configmaps", "pods/log"], &["get"]),
        rule("coordination.k8s.io", &["leases"], &["get", "list"]),
        rule("cert-manager.io", &["certificates"], &["get", "list"]),
    ])
}
