//! Fields that the CRDs have and the public structs lack, because callers construct those structs.

use schemars::generate::SchemaSettings;
use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};

use super::{EXEMPTION, POLICY};

/// Returns the name of the added field in the spec of a kind.
pub(crate) fn field_of(kind: &str) -> Option<&'static str> {
    match kind {
        POLICY => Some("teams"),
        EXEMPTION => Some("only"),
        _ => None,
    }
}

/// Rules for a cluster that several teams share. They apply only with the enforcement `Deny`.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct TeamsSpec {
    /// Isolates the namespaces that `protects.namespaces` selects. An object in another namespace cannot
    /// back up, restore or reserve their databases, and the author of a SanctionedExperiment needs the
    /// RBAC permission for its fault.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) isolate: bool,
    /// Namespaces whose objects may still back up, restore and reserve those databases.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    pub(crate) trusted_namespaces: Vec<String>,
    /// Objects that a second user must approve: `Runs` on the protected pods, and `Exemptions` from
    /// this policy.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 2))]
    pub(crate) second_person: Vec<Approvable>,
}

/// Objects that can need approval.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum Approvable {
    Runs,
    Exemptions,
}

/// Narrows the exemption further than `objects` can.
#[derive(Debug, Clone, PartialEq, Default, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct ExemptionScope {
    /// Name of the SanctionedExperiment whose runs are exempt. Defaults to any chaos.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) experiment: Option<String>,
    /// Databases and workloads for which violations are lifted, each as `KIND/NAMESPACE/NAME`.
    /// Defaults to all.
    #[schemars(length(min = 1))]
    pub(crate) targets: Option<Vec<String>>,
}

pub(super) fn add_to_policy(schema: &mut Schema) {
    add::<TeamsSpec>(schema, POLICY);
}

pub(super) fn add_to_exemption(schema: &mut Schema) {
    add::<ExemptionScope>(schema, EXEMPTION);
}

fn add<T: JsonSchema>(schema: &mut Schema, kind: &str) {
    let settings = SchemaSettings::openapi3().with(|settings| settings.inline_subschemas = true);
    if let Some((properties, field)) = schema.get_mut("properties").zip(field_of(kind)) {
        properties[field] = T::json_schema(&mut settings.into_generator()).into();
    }
}
