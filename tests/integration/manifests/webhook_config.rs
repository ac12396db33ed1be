//! Checks that the webhook configurations and RBAC rules cover every kind that is read or watched,
//! cannot block the cluster, and match the files in `manifests`.
//! `UPDATE=1 cargo test webhook_config` regenerates those files.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use firebreak::base::yaml;
use firebreak::cli::commands::manifests::{ManifestPart, to_yaml};
use firebreak::cluster::k8s::resources::{ANY, AdmissionClass, of_kind, resources};
use firebreak::model::inventory::watched_group_kinds;
use firebreak::server::manifests::backups::mutating_configuration;
use firebreak::server::manifests::entries::{ENTRIES, WebhookEntry};
use firebreak::server::manifests::webhooks::{deletion_configuration, validating_configuration};
use firebreak::{backup, chaos};
use serde_json::{Value, json};

use crate::support::source::{root, source};
use crate::support::upstream;

/// The generated files, which are in `manifests` and in the chart.
const GENERATED: &[(&str, ManifestPart)] = &[
    ("rbac.yaml", ManifestPart::Rbac),
    ("webhooks.yaml", ManifestPart::Webhooks),
    ("backups.yaml", ManifestPart::Backups),
    ("guard-pods.yaml", ManifestPart::Pods),
    ("guard-data.yaml", ManifestPart::Data),
];

#[test]
fn generated_manifests_are_up_to_date() {
    for (name, part) in GENERATED {
        let generated = format!(
            "# Generated; do not edit. Also printed by `firebreak manifests`.\n{}",
            to_yaml(*part).unwrap()
        );
        assert_up_to_date(&format!("manifests/{name}"), &generated);
        assert_up_to_date(&format!("manifests/chart/files/{name}"), &generated);
    }
}

#[test]
fn data_webhooks_get_no_secrets_and_fail_open() {
    let text = to_yaml(ManifestPart::Data).unwrap();
    assert!(!text.contains("secrets"));
    assert!(!text.contains("resources:\n    - \"*\""));

    // Only a write of a confirmation's signature waits for firebreak, or it could be forged in an outage.
    for webhook in text.split("\n- ") {
        assert_eq!(
            webhook.contains("failurePolicy: Fail"),
            webhook.contains("name: sign.confirmation.")
        );
    }
}

/// Asserts that the file at `path` contains `generated`. With `UPDATE=1`, writes it first.
pub(crate) fn assert_up_to_date(path: &str, generated: &str) {
    let file = root().join(path);
    if std::env::var_os("UPDATE").is_some() {
        fs::write(&file, generated).unwrap();
    }
    let stored = fs::read_to_string(&file).unwrap_or_default();
    let same = stored == generated;
    assert!(same, "{path} is out of date; regenerate it with UPDATE=1");
}

#[test]
fn every_kind_with_a_reader_is_sent_to_the_webhook() {
    for (group, kind) in chaos::kinds() {
        let rows = of_kind(group, kind);
        assert!(!rows.is_empty(), "{kind} in group \"{group}\" is not in the resource table");
        for row in rows {
            let covered = ENTRIES.iter().any(|entry| entry.guards.contains(&row.guard));
            assert!(covered, "no webhook entry covers {} in group \"{group}\"", row.plural);
        }
    }
}

#[test]
fn rbac_grants_list_and_watch_on_exactly_the_watched_kinds() {
    let role = document("manifests/rbac.yaml", "ClusterRole", "firebreak-watch");
    let mut granted = BTreeSet::new();
    for rule in role["rules"].as_array().unwrap() {
        assert_eq!(rule["verbs"], json!(["list", "watch"]), "{rule}");
        assert_eq!(rule.as_object().unwrap().len(), 3, "{rule}");
        for resource in string_list(&rule["resources"]) {
            granted.insert((string_list(&rule["apiGroups"])[0].clone(), resource));
        }
    }
    let rules = resources().filter(|row| row.guard == AdmissionClass::Rule);
    let mut needed: BTreeSet<(String, String)> = watched_group_kinds()
        .flat_map(|(group, kind)| {
            let rows = of_kind(group, kind);
            assert!(!rows.is_empty(), "{kind} in group \"{group}\" is not in the resource table");
            rows
        })
        .chain(rules)
        .map(|row| (row.group.to_owned(), row.plural.to_owned()))
        .collect();
    let wildcard_groups: BTreeSet<String> =
        needed.iter().filter(|(_, plural)| plural == ANY).map(|(group, _)| group.clone()).collect();
    needed.retain(|(group, plural)| plural == ANY || !wildcard_groups.contains(group));
    assert_eq!(granted, needed);
}

#[test]
fn resource_table_has_one_row_per_kind() {
    let mut kinds = BTreeSet::new();
    for row in resources() {
        assert!(kinds.insert((row.group, row.kind)), "duplicate row for {}", row.kind);
    }
}

#[test]
#[ignore = "needs upstream"]
fn resource_plurals_and_scopes_match_upstream_crds() {
    let dir = upstream::require();
    let mut checked = 0;
    for value in find_crds(&dir) {
        let spec = &value["spec"];
        let group = as_string(&spec["group"]);
        let kind = as_string(&spec["names"]["kind"]);
        let row = resources().find(|row| row.group == group && row.kind == kind);
        if let Some(row) = row {
            assert_eq!(row.plural, as_string(&spec["names"]["plural"]), "{kind} of {group}");
            assert_eq!(row.scope.as_str(), as_string(&spec["scope"]), "{kind} of {group}");
            checked += 1;
        }
    }
    assert!(checked > 40, "only {checked} CRDs were checked");
}

#[test]
fn only_chaos_and_policy_webhooks_fail_closed() {
    let configuration = validating_configuration();
    for webhook in configuration["webhooks"].as_array().unwrap() {
        let name = as_string(&webhook["name"]);
        let fail_closed = webhook["failurePolicy"] == "Fail";
        for rule in webhook["rules"].as_array().unwrap() {
            let native = ["", "apps", "batch", "networking.k8s.io"]
                .contains(&as_string(&rule["apiGroups"][0]));
            let narrow =
                !webhook["objectSelector"].is_null() || !webhook["matchConditions"].is_null();
            assert!(!(fail_closed && native) || narrow, "{name} can block the cluster");
            assert!(!(fail_closed && rule["operations"] == json!(["UPDATE"])), "{name}");
        }
    }
}

/// Without this annotation AKS adds a namespace selector to the configuration, and chaos in a
/// namespace with the `control-plane` label would bypass the webhook.
#[test]
fn configurations_opt_out_of_the_aks_admissions_enforcer() {
    for configuration in
        [validating_configuration(), deletion_configuration(), mutating_configuration()]
    {
        let annotations = &configuration["metadata"]["annotations"];
        assert_eq!(annotations["admissions.enforcer/disabled"], "true", "{annotations}");
    }
}

#[test]
fn webhooks_are_narrowly_scoped() {
    let all = [validating_configuration(), deletion_configuration()];
    for webhook in all.iter().flat_map(|it| it["webhooks"].as_array().unwrap()) {
        let name = as_string(&webhook["name"]);
        assert_eq!(webhook["matchPolicy"], "Equivalent", "{name}");
        assert_eq!(webhook["sideEffects"], "NoneOnDryRun", "{name}");
        assert!(webhook["timeoutSeconds"].as_u64().unwrap() <= 5, "{name}");
        assert!(webhook["matchConditions"].as_array().is_none_or(|it| it.len() <= 64), "{name}");
        for rule in webhook["rules"].as_array().unwrap() {
            let [group] = &string_list(&rule["apiGroups"])[..] else {
                panic!("{name}: more than one group in a rule");
            };
            assert_ne!(group, ANY, "{name}");
            let is_chaos_group =
                resources().any(|row| row.group == group && row.guard == AdmissionClass::Chaos);
            for resource in string_list(&rule["resources"]) {
                let exact = !resource.contains(ANY) && !resource.contains('/');
                assert!(
                    exact || is_chaos_group || resource == "pods/eviction",
                    "{name}: {resource}"
                );
                assert!(resource == ANY || !resource.contains(ANY), "{name}: {resource}");
            }
        }
    }
    let matches_delete = |it: &WebhookEntry| it.operations.contains(&"DELETE");
    assert!(!ENTRIES.iter().any(matches_delete), "deleting chaos must not depend on the webhook");
}

#[test]
fn backup_webhook_matches_only_databases_and_fails_open() {
    let databases: BTreeSet<(String, String)> = backup::kinds()
        .flat_map(|it| of_kind(it.group, it.kind))
        .map(|row| (row.group.to_owned(), row.plural.to_owned()))
        .collect();
    assert_eq!(databases.len(), backup::kinds().count());
    let configuration = mutating_configuration();
    let webhooks = configuration["webhooks"].as_array().unwrap();
    let mut operations = Vec::new();
    // The others record users on firebreak's own kinds, and keep stopped chaos stopped.
    let is_for_backups = |webhook: &&Value| {
        let mut rules = webhook["rules"].as_array().unwrap().iter();
        webhook["name"] != "hold.chaos.firebreak.dev"
            && rules.any(|rule| rule["apiGroups"] != json!(["firebreak.dev"]))
    };
    for webhook in webhooks.iter().filter(is_for_backups) {
        let fixed = [
            ("failurePolicy", "Ignore"),
            ("matchPolicy", "Equivalent"),
            ("reinvocationPolicy", "IfNeeded"),
            ("sideEffects", "None"),
        ];
        for (key, value) in fixed {
            assert_eq!(webhook[key], value, "{key}");
        }
        assert!(webhook["timeoutSeconds"].as_u64().unwrap() <= 5);
        assert!(webhook["matchConditions"].is_array());
        let excluded = &webhook["namespaceSelector"]["matchExpressions"][0];
        assert!(string_list(&excluded["values"]).contains(&"firebreak".to_owned()));
        let mut matched = BTreeSet::new();
        for rule in webhook["rules"].as_array().unwrap() {
            let group = string_list(&rule["apiGroups"]).remove(0);
            let plurals = string_list(&rule["resources"]).into_iter();
            matched.extend(plurals.map(|plural| (group.clone(), plural)));
        }
        assert_eq!(matched, databases);
        operations.extend(string_list(&webhook["rules"][0]["operations"]));
    }
    operations.dedup();
    assert_eq!(operations, ["CREATE", "UPDATE"]);
}

/// A rule without `resourceNames` would grant access to all Secrets.
#[test]
fn rbac_grants_only_the_secret_of_drafted_backup_defaults() {
    let role = document("manifests/rbac.yaml", "ClusterRole", "firebreak-backups");
    let rule = json!({"apiGroups": [""], "resources": ["secrets"], "verbs": ["list"],
        "resourceNames": ["backup-credentials"]});
    assert_eq!(role["rules"], json!([rule]));
}

#[test]
fn cluster_critical_resources_are_not_sent_to_the_webhook() {
    let groups = [
        "authentication.k8s.io",
        "authorization.k8s.io",
        "coordination.k8s.io",
        "events.k8s.io",
        "admissionregistration.k8s.io",
        "apiextensions.k8s.io",
        "apiregistration.k8s.io",
        "certificates.k8s.io",
        "rbac.authorization.k8s.io",
    ];
    let core = [
        "configmaps",
        "endpoints",
        "events",
        "namespaces",
        "secrets",
        "serviceaccounts",
        "services",
    ];
    for row in resources() {
        let is_critical =
            groups.contains(&row.group) || row.group.is_empty() && core.contains(&row.plural);
        assert!(!is_critical || row.guard == AdmissionClass::Unguarded, "{}", row.plural);
    }
}

/// Returns all CRDs under a directory, recursively.
fn find_crds(dir: &Path) -> Vec<Value> {
    let mut crds = Vec::new();
    let mut pending = vec![dir.to_owned()];
    while let Some(dir) = pending.pop() {
        for entry in fs::read_dir(dir).unwrap() {
            let path: PathBuf = entry.unwrap().path();
            if path.is_dir() {
                pending.push(path);
                continue;
            }
            let text = String::from_utf8_lossy(&fs::read(&path).unwrap()).into_owned();
            if text.contains("\nkind: CustomResourceDefinition") {
                let documents = yaml::read(&text, usize::MAX).into_iter().flatten();
                crds.extend(documents.map(|document| document.value));
            }
        }
    }
    crds.retain(|value| value["kind"] == "CustomResourceDefinition");
    crds
}

/// Returns the object with this kind and name from a file of the repository.
fn document(path: &str, kind: &str, name: &str) -> Value {
    let text = source(path).text;
    let mut documents = yaml::read(&text, yaml::MAX_DOCUMENT_BYTES)
        .into_iter()
        .map(|document| document.unwrap().value);
    let found = documents.find(|it| it["kind"] == kind && it["metadata"]["name"] == name);
    found.unwrap_or_else(|| panic!("{path}: no {kind} {name}"))
}

pub(crate) fn string_list(value: &Value) -> Vec<String> {
    let texts = value.as_array().unwrap().iter();
    texts.map(|text| as_string(text).to_owned()).collect()
}

pub(crate) fn as_string(value: &Value) -> &str {
    value.as_str().unwrap_or_else(|| panic!("{value} is not a string"))
}
