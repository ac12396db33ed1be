//! Generates the CRDs of BlastRadiusPolicy and Exemption from their Rust types, and embeds the
//! generated CRDs of all kinds.

use std::sync::LazyLock;

use k8s_openapi::apiextensions_apiserver::pkg::apis::apiextensions::v1::{
    CustomResourceDefinition, JSONSchemaProps, JSONSchemaPropsOrArray, JSONSchemaPropsOrBool,
};
use kube::CustomResourceExt as _;
use serde_json::Value;

use super::policy::BlastRadiusPolicy;
use super::policy::exemption::Exemption;
use crate::base::yaml;

/// firebreak's CRDs. A test generates these files and keeps them current. They are embedded because
/// the generator is several times their size and the binary does not otherwise need it.
pub(crate) static CRD_FILES: [&str; 12] = [
    include_str!("../../manifests/crds/blastradiuspolicies.yaml"),
    include_str!("../../manifests/crds/exemptions.yaml"),
    include_str!("../../manifests/crds/backupdefaults.yaml"),
    include_str!("../../manifests/crds/blastledgers.yaml"),
    include_str!("../../manifests/crds/sanctionedexperiments.yaml"),
    include_str!("../../manifests/crds/experimentruns.yaml"),
    include_str!("../../manifests/crds/emergencystops.yaml"),
    include_str!("../../manifests/crds/databaseprofiles.yaml"),
    include_str!("../../manifests/crds/restoretests.yaml"),
    include_str!("../../manifests/crds/historypages.yaml"),
    include_str!("../../manifests/crds/notificationroutes.yaml"),
    include_str!("../../manifests/crds/experimentsuites.yaml"),
];

/// Returns firebreak's kinds, sorted, without parsing their schemas.
pub(crate) fn own_kinds() -> &'static [&'static str] {
    static KINDS: LazyLock<Vec<&str>> = LazyLock::new(|| {
        let mut kinds: Vec<&str> = CRD_FILES
            .iter()
            .filter_map(|file| file.lines().find_map(|line| line.strip_prefix("    kind: ")))
            .collect();
        kinds.sort_unstable();
        kinds
    });
    &KINDS
}

/// Returns each of firebreak's kinds with the schema of its objects.
pub(crate) fn schemas() -> &'static [(String, Value)] {
    static SCHEMAS: LazyLock<Vec<(String, Value)>> = LazyLock::new(|| {
        let documents = CRD_FILES.iter().flat_map(|it| yaml::read(it, usize::MAX));
        let entry = |crd: &Value| {
            let kind = crd.pointer("/spec/names/kind")?.as_str()?;
            let schema = crd.pointer("/spec/versions/0/schema/openAPIV3Schema")?;
            Some((kind.to_owned(), schema.clone()))
        };
        documents.filter_map(|it| entry(&it.ok()?.value)).collect()
    });
    &SCHEMAS
}

/// Returns the schema of the `spec` of one of firebreak's kinds.
pub(crate) fn spec_schema(kind: &str) -> Option<&'static Value> {
    let (_, schema) = schemas().iter().find(|(name, _)| name == kind)?;
    schema.pointer("/properties/spec")
}

/// Returns the CRDs of BlastRadiusPolicy and Exemption.
#[must_use]
pub(crate) fn crds() -> Vec<CustomResourceDefinition> {
    vec![tidied(BlastRadiusPolicy::crd()), tidied(Exemption::crd())]
}

/// Returns the CRD without the schema generator's annotations that Kubernetes does not use.
#[must_use]
pub(crate) fn tidied(mut crd: CustomResourceDefinition) -> CustomResourceDefinition {
    let (key, wave) = crate::base::gitops::SYNC_WAVE;
    let annotations = crd.metadata.annotations.get_or_insert_default();
    annotations.insert(key.to_owned(), wave.to_owned());
    // Flux would otherwise delete the policies and the records when firebreak is removed from Git.
    annotations.insert("kustomize.toolkit.fluxcd.io/prune".to_owned(), "disabled".to_owned());

    for version in &mut crd.spec.versions {
        let schema = version.schema.as_mut();
        if let Some(root) = schema.and_then(|schema| schema.open_api_v3_schema.as_mut()) {
            tidy(root);
        }
    }
    crd
}

/// Removes number formats that the API server does not recognize, `nullable`, and defaults.
fn tidy(schema: &mut JSONSchemaProps) {
    if schema.format.as_deref().is_some_and(|format| format.starts_with("uint")) {
        schema.format = None;
        schema.minimum.get_or_insert(0.0);
    }
    schema.nullable = None;

    // The API server would store a default. It would then look like the user's choice, and win over a safer one later.
    schema.default = None;

    for property in schema.properties.iter_mut().flat_map(|map| map.values_mut()) {
        tidy(property);
    }
    if let Some(JSONSchemaPropsOrArray::Schema(items)) = &mut schema.items {
        tidy(items);
    }
    if let Some(JSONSchemaPropsOrBool::Schema(values)) = &mut schema.additional_properties {
        tidy(values);
    }
}
