//! The RestoreTest custom resource. The inventory parses it; these types define its schema.

use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::{
    CustomResourceColumnDefinition, CustomResourceDefinition, JSONSchemaProps,
    JSONSchemaPropsOrArray,
};
use kube::{CustomResource, CustomResourceExt as _};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::common::values::Rfc3339Time;

/// The last restore drill that passed for one database. Only firebreak writes it.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema, CustomResource)]
#[kube(
    group = "firebreak.dev",
    version = "v1alpha1",
    kind = "RestoreTest",
    plural = "restoretests",
    namespaced,
    category = "firebreak",
    derive = "PartialEq",
    doc = "The last restore drill that passed for one database in this namespace, and later ones that failed; or the notice that it was deleted. Written only by firebreak.",
    printcolumn = r#"{"name": "Database", "type": "string", "jsonPath": ".spec.database.name"}"#,
    printcolumn = r#"{"name": "Restored", "type": "date", "jsonPath": ".spec.restoredAt"}"#,
    printcolumn = r#"{"name": "Seconds", "type": "integer", "jsonPath": ".spec.restoreSeconds"}"#,
    printcolumn = r#"{"name": "Run", "type": "string", "jsonPath": ".spec.run"}"#
)]
#[serde(rename_all = "camelCase")]
pub struct RestoreTestSpec {
    /// The database whose backup was restored.
    pub database: TestedDatabase,
    /// Time at which the drill finished. A time in the future proves nothing.
    pub restored_at: Rfc3339Time,
    /// Name of the ExperimentRun, which may since have been deleted.
    pub run: String,
    /// Duration of the restore, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub restore_seconds: Option<u64>,
    /// Age of the recovered data, in seconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub data_age_seconds: Option<u64>,
}

/// Reference to the database of a RestoreTest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct TestedDatabase {
    /// Name of the database. Informational.
    pub name: String,
    /// UID of the operator's custom resource, or else of the workload. The test does not count for
    /// a database that was recreated, and so has another UID.
    pub uid: String,
}

/// The fields of the spec that record a failed drill: one that found damage, and any other.
pub(crate) const FAILURE_FIELDS: [&str; 2] = ["failure", "otherFailure"];

/// The field of the spec that lists the last failure of each experiment, until that experiment passes.
pub(crate) const FAILED_EXPERIMENTS: &str = "failedExperiments";

/// Returns the CRD with the fields for failures, which the released struct lacks. A database whose drills
/// have only failed has no other field but `spec.database`.
pub(crate) fn crd() -> CustomResourceDefinition {
    let property = |kind: &str, description: &str| JSONSchemaProps {
        type_: Some(kind.to_owned()),
        description: Some(description.to_owned()),
        ..JSONSchemaProps::default()
    };
    let fields = [
        ("startedAt", "Time at which the restore started."),
        ("run", "Name of the ExperimentRun, which may since have been deleted."),
        ("message", "What is wrong with the backup, or else the reason of the run."),
    ];
    let fields = fields.map(|(name, meaning)| (name.to_owned(), property("string", meaning)));
    let failure = |meaning| JSONSchemaProps {
        properties: Some(fields.clone().into()),
        ..property("object", meaning)
    };
    let failures = [
        "A drill that found the latest backup damaged or incomplete. Backups until then do not count. A drill that passes removes it.",
        "A drill that failed in another way, such as an assertion. A drill that passes removes it.",
    ]
    .map(failure);
    let mut entry = failure("The last drill of one experiment.");
    entry
        .properties
        .get_or_insert_default()
        .insert("experiment".to_owned(), property("string", "Name of the SanctionedExperiment."));
    let failed_experiments = JSONSchemaProps {
        items: Some(JSONSchemaPropsOrArray::Schema(Box::new(entry))),
        ..property("array", "The experiments whose last drill failed without finding damage.")
    };
    let mut crd = RestoreTest::crd();
    for version in &mut crd.spec.versions {
        let root = version.schema.as_mut().and_then(|schema| schema.open_api_v3_schema.as_mut());
        if let Some(spec) = root.and_then(|root| root.properties.as_mut()?.get_mut("spec")) {
            spec.required = Some(vec!["database".to_owned()]);
            let names = FAILURE_FIELDS.map(str::to_owned);
            let properties = spec.properties.get_or_insert_default();
            properties.extend(names.into_iter().zip(failures.clone()));
            properties.insert(FAILED_EXPERIMENTS.to_owned(), failed_experiments.clone());
        }
        version.additional_printer_columns.get_or_insert_default().push(
            CustomResourceColumnDefinition {
                name: "Failed".to_owned(),
                type_: "date".to_owned(),
                json_path: ".spec.failure.startedAt".to_owned(),
                ..CustomResourceColumnDefinition::default()
            },
        );
    }
    crd
}
