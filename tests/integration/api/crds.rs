//! Checks that the CRDs in `manifests/crds` match those generated from the Rust types.
//! `UPDATE=1 cargo test manifests::crds` regenerates them.

use std::path::PathBuf;

use firebreak::api::all_crds;
use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::CustomResourceDefinition;
use serde_json::Value;

use crate::support::command::firebreak_command;

/// Fields that preserve unknown fields: chaos objects of any kind, and operator-specific sections.
const FREE_FORM_FIELDS: [&str; 10] = [
    "EmergencyStop.status.objects[].arguments",
    "HistoryPage.spec.denials[].remedy",
    "ExperimentSuite.spec.steps[].experiment",
    "BlastLedger.spec.reservations[].object",
    "BackupDefaults.spec.overrides[]",
    "SanctionedExperiment.spec.template",
    "SanctionedExperiment.spec.native.restore.job",
    "ExperimentRun.spec.frozen.template",
    "ExperimentRun.spec.frozen.native.restore.job",
    "ExperimentRun.status.chaosObject.object",
];

/// Fields that take a list or a map. Only a field that preserves unknown fields may omit its type.
const NAMESPACE_FIELDS: [&str; 4] = [
    "ExperimentSuite.spec.selector.namespaces",
    "BackupDefaults.spec.appliesTo.namespaces",
    "BlastRadiusPolicy.spec.protects.namespaces",
    "EmergencyStop.spec.scope.namespaces",
];

fn schemas() -> Vec<(String, Value)> {
    let all = all_crds().into_iter().flat_map(|crd| {
        let name = crd.spec.names.kind.clone();
        crd.spec.versions.into_iter().map(move |version| (name.clone(), version.schema))
    });
    all.map(|(name, schema)| {
        (name, serde_json::to_value(schema).unwrap()["openAPIV3Schema"].clone())
    })
    .collect()
}

/// Calls `visit` with the path of `schema` and of every schema nested in it.
fn walk(path: &str, schema: &Value, visit: &mut dyn FnMut(&str, &Value)) {
    visit(path, schema);
    for (name, property) in schema["properties"].as_object().into_iter().flatten() {
        walk(&format!("{path}.{name}"), property, visit);
    }
    for inner in ["items", "additionalProperties"] {
        if schema[inner].is_object() {
            walk(&format!("{path}[]"), &schema[inner], visit);
        }
    }
}

fn to_yaml(crd: &CustomResourceDefinition) -> String {
    serde_saphyr::to_string(&serde_json::to_value(crd).unwrap()).unwrap()
}

#[test]
fn crd_files_are_up_to_date() {
    let dir = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("manifests/crds");
    for crd in all_crds() {
        let path = dir.join(format!("{}.yaml", crd.spec.names.plural));
        let generated = format!(
            "# Generated from the `spec` types in src; do not edit. Also printed by `firebreak crds`.\n{}",
            to_yaml(&crd)
        );
        if std::env::var_os("UPDATE").is_some() {
            std::fs::write(&path, &generated).unwrap();
        }
        let stored = std::fs::read_to_string(&path).unwrap_or_default();
        assert!(
            stored == generated,
            "{} is out of date; regenerate it with UPDATE=1",
            path.display()
        );
    }
}

#[test]
fn crds_command_prints_every_crd() {
    let printed = firebreak_command(&["crds"]).output().unwrap().stdout;
    let generated = all_crds();
    let generated = generated.iter().map(|crd| format!("---\n{}", to_yaml(crd)));
    // The binary embeds the files, so it only has the regenerated ones after the next build.
    let updating = std::env::var_os("UPDATE").is_some();
    assert!(
        updating || String::from_utf8(printed).unwrap() == generated.collect::<String>(),
        "the output of `firebreak crds` differs from the generated CRDs; check the list in src/cli/commands/crds.rs"
    );
}

/// A stored default would look like the user's choice.
#[test]
fn no_crd_has_a_default() {
    for (kind, schema) in schemas() {
        walk(&kind, &schema, &mut |path, field| {
            assert!(field.get("default").is_none(), "{path} has a default");
        });
    }
}

#[test]
fn every_crd_field_has_a_type_and_description() {
    for (kind, schema) in schemas() {
        walk(&kind, &schema, &mut |path, schema| {
            let typed = schema["type"].is_string()
                || schema["x-kubernetes-int-or-string"] == Value::Bool(true);
            let list_or_map = NAMESPACE_FIELDS.contains(&path);
            assert_eq!(typed, !list_or_map, "type of {path}");
            let free_form = FREE_FORM_FIELDS.contains(&path) || list_or_map;
            assert!(
                schema["x-kubernetes-preserve-unknown-fields"].is_null() || free_form,
                "{path} preserves unknown fields"
            );
            for combined in ["anyOf", "oneOf", "allOf", "not", "$ref", "nullable"] {
                assert!(schema[combined].is_null(), "{path} uses {combined}");
            }
            let leaf = path.ends_with("[]") || path == format!("{kind}.metadata");
            let described = schema["description"].as_str().is_some_and(|text| !text.is_empty());
            assert!(leaf || described, "{path} has no description");
        });
    }
}
