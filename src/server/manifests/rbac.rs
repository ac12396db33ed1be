//! firebreak's own RBAC rules, following least privilege.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::user_roles::{
    approver_rules, author_rules, console_rules, on_call_namespace_rules, on_call_rules,
    stop_viewer_rules, suite_author_rules, team_rules, viewer_rules,
};
use super::{NAME, NAMESPACE, metadata};
use crate::api::experiment::restore::RestoreMethod;
use crate::api::policy::GROUP;
use crate::backup;
use crate::chaos;
use crate::cluster::k8s::resources::{ANY, AdmissionClass, Resource, of_kind, resources};
use crate::model::inventory::{Inventory, watched_group_kinds};
use crate::operators::DatabaseOperator;
use crate::recover::Drill;
use crate::run::pin;
use crate::server::controller::audit::{REPORT_APIS, ReportApi};
use crate::server::controller::notify::DEFAULT_SECRET;
use crate::server::controller::run;

/// Label that aggregates a ClusterRole into firebreak's, so that more kinds can be watched.
pub const AGGREGATE_LABEL: &str = "firebreak.dev/aggregate-to-firebreak";

const RBAC_API_VERSION: &str = "rbac.authorization.k8s.io/v1";
/// Name of the backup storage Secret that drafts use, and that firebreak may read in every namespace.
pub(crate) const BACKUP_SECRET: &str = "backup-credentials";

pub(super) const CONFIGURATION_NAMES: [&str; 3] =
    [NAME, super::PODS_GUARD_NAME, super::data_guard::NAME];
const HISTORY: &str = "firebreak-history";
const NOTIFICATIONS: &str = "firebreak-notifications";

pub(crate) const WATCH_VERBS: &[&str] = &["list", "watch"];

/// Returns the roles and bindings, in apply order.
#[must_use]
pub fn roles_and_bindings() -> Vec<Value> {
    let mut watch = role("ClusterRole", "firebreak-watch", &watch_rules(WATCH_VERBS));
    watch["metadata"]["labels"][AGGREGATE_LABEL] = json!("true");
    vec![
        aggregated_role(),
        watch,
        role("ClusterRole", "firebreak-webhooks", &webhook_rules()),
        role("ClusterRole", "firebreak-backups", &secret_rules()),
        role("ClusterRole", "firebreak-companions", &companion_rules()),
        role("ClusterRole", "firebreak-experiments", &experiment_rules()),
        part_of_runs("firebreak-injections", &injection_rules()),
        part_of_runs("firebreak-restores", &restore_rules()),
        part_of_runs("firebreak-suites", &suite_rules()),
        role("ClusterRole", "firebreak-stops", &stop_rules()),
        role("ClusterRole", "firebreak-audits", &report_rules()),
        role("ClusterRole", HISTORY, &history_rules()),
        role("ClusterRole", NOTIFICATIONS, &route_rules()),
        part_of_runs("firebreak-viewer", &viewer_rules()),
        role("ClusterRole", "firebreak-console", &console_rules()),
        role("ClusterRole", "firebreak-team-viewer", &team_rules(&[])),
        role("ClusterRole", "firebreak-author", &author_rules()),
        role("ClusterRole", "firebreak-approver", &approver_rules()),
        role("ClusterRole", "firebreak-suite-author", &suite_author_rules()),
        role("ClusterRole", "firebreak-stop-viewer", &stop_viewer_rules()),
        role("ClusterRole", "firebreak-on-call", &on_call_rules()),
        with_firebreak_namespace(role("Role", "firebreak-on-call", &on_call_namespace_rules())),
        with_firebreak_namespace(role("Role", NOTIFICATIONS, &route_secret_rules())),
        with_firebreak_namespace(role("Role", NAME, &namespace_rules())),
        binding("ClusterRole", NAME),
        binding("ClusterRole", "firebreak-webhooks"),
        binding("ClusterRole", "firebreak-backups"),
        binding("ClusterRole", "firebreak-companions"),
        binding("ClusterRole", "firebreak-experiments"),
        binding("ClusterRole", "firebreak-stops"),
        binding("ClusterRole", "firebreak-audits"),
        binding("ClusterRole", HISTORY),
        binding("ClusterRole", NOTIFICATIONS),
        with_firebreak_namespace(binding("Role", NOTIFICATIONS)),
        with_firebreak_namespace(binding("Role", NAME)),
    ]
}

/// Grants `verbs` on the watched kinds and on firebreak's own kinds.
pub(super) fn watch_rules(verbs: &[&str]) -> Value {
    let own = resources().filter(|row| row.guard == AdmissionClass::Rule);
    let kinds = watched_group_kinds().chain(own.map(|row| (row.group, row.kind)));
    let mut rules = rules_by_group(kinds, verbs);
    for rule in &mut rules {
        // The wildcard sorts first.
        if rule["resources"][0] == ANY {
            rule["resources"] = json!([ANY]);
        }
    }
    Value::Array(rules)
}

/// Whether the installation has the permission to retain volumes.
pub(crate) fn may_keep_volumes(inventory: &Inventory) -> bool {
    let kind = ("rbac.authorization.k8s.io", "ClusterRoleBinding");
    inventory.referenced_objects().find(kind, "", "firebreak-volumes").is_some()
}

fn history_rules() -> Value {
    json!([
        rule(GROUP, &["historypages"], &["create", "delete", "get", "list", "update", "watch"]),
        // The notice of a deleted database, in its namespace.
        rule(GROUP, &["restoretests"], &["create"])
    ])
}

fn route_rules() -> Value {
    json!([
        rule(GROUP, &["notificationroutes"], &["get", "list", "watch"]),
        rule(GROUP, &["notificationroutes/status"], &["update"]),
    ])
}

fn route_secret_rules() -> Value {
    json!([with_resource_names(rule("", &["secrets"], &["get"]), &[DEFAULT_SECRET])])
}

/// Cluster-wide rules of the webhook server. It injects the CA into its own webhook configurations
/// only, watches CRDs to discover kinds, updates the status of its own kinds, and emits Events for
/// denials. SubjectAccessReviews recognize controllers.
fn webhook_rules() -> Value {
    let group = "admissionregistration.k8s.io";
    let configurations = rule(
        group,
        &["mutatingwebhookconfigurations", "validatingwebhookconfigurations"],
        &["get", "patch"],
    );
    let crds = rule("apiextensions.k8s.io", &["customresourcedefinitions"], &["list", "watch"]);
    let statuses = [
        "backupdefaults/status",
        "blastradiuspolicies/status",
        "databaseprofiles/status",
        "exemptions/status",
    ];
    json!([
        with_resource_names(configurations, &CONFIGURATION_NAMES),
        crds,
        rule("firebreak.dev", &statuses, &["patch"]),
        rule("events.k8s.io", &["events"], &["create", "patch"]),
        rule("authorization.k8s.io", &["subjectaccessreviews"], &["create"]),
    ])
}

/// Grants `list`, in all namespaces, on the storage Secrets that drafted BackupDefaults name.
/// RBAC cannot allow checking that a Secret exists without allowing reading it. Probes use `get`, so
/// the API server refuses them these Secrets.
fn secret_rules() -> Value {
    json!([with_resource_names(rule("", &["secrets"], &["list"]), &[BACKUP_SECRET])])
}

/// Rules for the backup objects that are created alongside databases, in all namespaces.
fn companion_rules() -> Value {
    let verbs = ["create", "delete", "patch"];
    let mut kinds = backup::COMPANIONS.to_vec();
    kinds.sort_unstable();
    let rows = kinds.iter().flat_map(|(group, kind)| of_kind(group, kind));
    rows.map(|row| rule(row.group, &[row.plural], &verbs)).collect()
}

/// Rules for the kinds of sanctioned experiments, their status and Events, and their target pods.
/// They do not allow injecting faults.
fn experiment_rules() -> Value {
    let group = "firebreak.dev";
    let statuses = [
        "emergencystops/status",
        "experimentruns/status",
        "experimentsuites/status",
        "sanctionedexperiments/status",
    ];
    json!([
        rule(group, &["sanctionedexperiments"], &["get", "list", "watch"]),
        rule(group, &["experimentruns"], &["create", "delete", "get", "list", "patch", "watch"]),
        rule(group, &["experimentsuites"], WATCH_VERBS),
        rule(group, &["emergencystops"], &["create", "list"]),
        rule(group, &statuses, &["update"]),
        // These are too numerous to watch, so they are listed while an EmergencyStop exists.
        rule("argoproj.io", &["workflows"], &["list"]),
        rule("", &["events"], &["create"]),
        rule("", &["pods"], &["get"]),
    ])
}

/// Rules for injecting and reverting the faults of sanctioned experiments. They apply only in the
/// namespaces that are labelled for runs.
fn injection_rules() -> Value {
    let lifecycle_verbs = ["create", "delete", "get", "patch"];
    let mut rules = vec![
        rule("", &["pods"], &["delete", "patch"]),
        rule("", &["pods/eviction"], &["create"]),
        rule("", &["nodes"], &["get", "patch"]),
        rule("apps", &["deployments", "statefulsets"], &["get", "patch"]),
        rule("batch", &["jobs"], &lifecycle_verbs),
        rule("batch", &["cronjobs"], &["get"]),
        rule("networking.k8s.io", &["networkpolicies"], &lifecycle_verbs),
    ];
    let annotated = DatabaseOperator::all().filter(|operator| operator.manual_backup.is_some());
    rules.extend(
        annotated.map(|operator| rule(operator.group, &[&operator.plural()], &["get", "patch"])),
    );
    rules.extend(rules_by_group(pin::kinds(), &lifecycle_verbs));
    let pod_rules = chaos::POD_RULE_KINDS.map(|(_, kind)| ("chaos-mesh.org", kind));
    rules.extend(rules_by_group(pod_rules.into_iter(), &["patch"]));
    rules.extend(rules_by_group(run::backup_kinds(), &["create", "get"]));
    Value::Array(rules)
}

/// Rules for the experiments of suites. The role is not bound by default.
fn suite_rules() -> Value {
    json!([rule(GROUP, &["sanctionedexperiments"], &["create", "delete", "update"])])
}

/// Rules for the scratch instances of restore drills, and for their results. The role is not bound
/// by default.
fn restore_rules() -> Value {
    let kinds = RestoreMethod::all().flat_map(RestoreMethod::kinds);
    let kinds = kinds.map(|(group, _, kind)| (*group, *kind));
    let mut rules = rules_by_group(kinds, &["create", "delete", "get"]);
    let patched = DatabaseOperator::all()
        .filter(|operator| operator.drill.as_ref().is_some_and(Drill::patches));
    rules.extend(patched.map(|operator| rule(operator.group, &[&operator.plural()], &["patch"])));
    rules.extend([
        rule("", &["persistentvolumeclaims"], &["create", "delete", "list"]),
        rule("", &["events"], &["list"]),
        rule("", &["pods/log"], &["get"]),
        rule("batch", &["jobs"], &["patch"]),
        rule("networking.k8s.io", &["networkpolicies"], &["create", "delete"]),
        rule(GROUP, &["restoretests"], &["create", "get", "patch"]),
    ]);
    Value::Array(rules)
}

/// Rules for ending the chaos of other tools, in all namespaces.
///
/// Chaos Mesh's own webhook admits an update only from a user who may create the lower-cased kind. For
/// a Schedule or Workflow that is no real resource, so the rule grants nothing else. For an experiment
/// it would allow injecting faults, so an experiment is deleted instead, which that webhook does not check.
pub(super) fn stop_rules() -> Value {
    let is_experiment = |row: &Resource| {
        row.group == "chaos-mesh.org"
            && row.kind.ends_with("Chaos")
            && !chaos::INTERNAL.contains(&row.kind)
    };
    let experiments: Vec<&str> = resources().filter(is_experiment).map(|row| row.plural).collect();
    json!([
        rule("chaos-mesh.org", &experiments, &["delete", "patch"]),
        rule("chaos-mesh.org", &["schedules", "workflows"], &["patch"]),
        rule("chaos-mesh.org", &["schedule", "workflow"], &["create"]),
        rule("litmuschaos.io", &["chaosengines", "chaosschedules"], &["patch"]),
        rule("argoproj.io", &["cronworkflows", "workflows"], &["patch"]),
        rule("chaosblade.io", &["chaosblades"], &["delete", "patch"]),
        rule("batch", &["cronjobs", "jobs"], &["patch"]),
        rule("networking.k8s.io", &["networkpolicies"], &["delete", "patch"]),
        // This verb grants nothing. By it, the API server knows whose patches to confine.
        rule(GROUP, &["experimentruns"], &["stop"]),
    ])
}

/// Rules for audit reports, in each supported report API. RBAC cannot restrict `create` to
/// firebreak's own reports.
fn report_rules() -> Value {
    let verbs = ["create", "delete", "list", "update"];
    let rule = |it: &ReportApi| rule(it.group, &it.kinds.map(|(_, plural)| plural), &verbs);
    REPORT_APIS.iter().map(rule).collect()
}

/// Builds one rule per API group.
pub(super) fn rules_by_group(
    kinds: impl Iterator<Item = (&'static str, &'static str)>,
    verbs: &[&str],
) -> Vec<Value> {
    let mut groups = BTreeMap::<&str, BTreeSet<&str>>::new();
    for (group, kind) in kinds {
        let plurals = of_kind(group, kind).into_iter().map(|row| row.plural);
        groups.entry(group).or_default().extend(plurals);
    }
    let rule = |(group, plurals): (&str, BTreeSet<&str>)| {
        let plurals: Vec<&str> = plurals.into_iter().collect();
        rule(group, &plurals, verbs)
    };
    groups.into_iter().map(rule).collect()
}

/// Rules for firebreak's own namespace. RBAC cannot restrict `create` by resource name.
fn namespace_rules() -> Value {
    let group = "coordination.k8s.io";
    json!([
        rule(group, &["leases"], &["create"]),
        with_resource_names(rule(group, &["leases"], &["get", "update"]), &[NAME]),
        rule("", &["secrets"], &["create"]),
        with_resource_names(rule("", &["secrets"], &["get", "update"]), &["firebreak-tls"]),
        rule(
            "firebreak.dev",
            &["blastledgers"],
            &["create", "delete", "get", "list", "update", "watch"]
        ),
    ])
}

pub(super) fn rule(group: &str, resources: &[&str], verbs: &[&str]) -> Value {
    json!({"apiGroups": [group], "resources": resources, "verbs": verbs})
}

pub(super) fn with_resource_names(mut rule: Value, names: &[&str]) -> Value {
    rule["resourceNames"] = json!(names);
    rule
}

/// Builds the ClusterRole that aggregates all roles labelled with `AGGREGATE_LABEL`.
fn aggregated_role() -> Value {
    let mut role = role("ClusterRole", NAME, &Value::Null);
    if let Some(role) = role.as_object_mut() {
        role.remove("rules");
    }
    role["aggregationRule"] =
        json!({"clusterRoleSelectors": [{"matchLabels": {AGGREGATE_LABEL: "true"}}]});
    role
}

/// Builds a ClusterRole that the role `firebreak-run-access` aggregates.
fn part_of_runs(name: &str, rules: &Value) -> Value {
    let mut part = role("ClusterRole", name, rules);
    part["metadata"]["labels"]["firebreak.dev/aggregate-to-runs"] = json!("true");
    part
}

fn role(kind: &str, name: &str, rules: &Value) -> Value {
    json!({
        "apiVersion": RBAC_API_VERSION,
        "kind": kind,
        "metadata": metadata(name),
        "rules": rules,
    })
}

fn binding(kind: &str, name: &str) -> Value {
    json!({
        "apiVersion": RBAC_API_VERSION,
        "kind": format!("{kind}Binding"),
        "metadata": metadata(name),
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": kind, "name": name},
        "subjects": [{"kind": "ServiceAccount", "name": NAME, "namespace": NAMESPACE}],
    })
}

fn with_firebreak_namespace(mut object: Value) -> Value {
    object["metadata"]["namespace"] = json!(NAMESPACE);
    object
}
