//! Fields that the CRDs have and the public structs lack, because callers construct those structs.

use schemars::generate::SchemaSettings;
use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};

use super::values::{ActionName, DurationString};
use crate::api::policy::edition::Edition;
use crate::api::policy::limits::Primary;
use crate::api::policy::{EXEMPTION, EnforcementAction, POLICY};

pub(crate) const EDITION: &str = "/edition";
pub(crate) const TEAMS: &str = "/teams";
pub(crate) const DRAINS: &str = "/drains";
pub(crate) const DELETIONS: &str = "/deletions";
pub(crate) const UPDATES: &str = "/updates";
pub(crate) const REQUIRE_RECOGNITION: &str = "/limits/requireRecognition";
pub(crate) const WRITE_STALLS: &str = "/limits/database/writeStalls";
pub(crate) const PRIMARY_IN_RUNS: &str = "/limits/database/primaryInRuns";
pub(crate) const DEPENDENCIES: &str = "/limits/database/dependencies";
pub(crate) const OVERRIDE: &str = "/override";
pub(crate) const ONLY: &str = "/only";
pub(crate) const CA_KEY: &str = "/storage/s3/caKey";

const BACKUP_DEFAULTS: &str = "BackupDefaults";

/// A field that a public struct lacks.
struct AddedField {
    kind: &'static str,
    /// JSON pointer into the spec.
    pointer: &'static str,
    add_to_schema: fn(&mut Schema, &str),
}

const fn field<T: JsonSchema>(kind: &'static str, pointer: &'static str) -> AddedField {
    AddedField { kind, pointer, add_to_schema: add::<T> }
}

/// A row here puts a field into the CRD, and keeps it out of the public struct.
const FIELDS: &[AddedField] = &[
    field::<Edition>(POLICY, EDITION),
    field::<TeamsSpec>(POLICY, TEAMS),
    field::<DrainsSpec>(POLICY, DRAINS),
    field::<DeletionsSpec>(POLICY, DELETIONS),
    field::<UpdatesSpec>(POLICY, UPDATES),
    field::<RequireRecognition>(POLICY, REQUIRE_RECOGNITION),
    field::<PrimaryInRuns>(POLICY, PRIMARY_IN_RUNS),
    field::<WriteStalls>(POLICY, WRITE_STALLS),
    field::<DependencyLosses>(POLICY, DEPENDENCIES),
    field::<ExemptionScope>(EXEMPTION, ONLY),
    field::<OverrideSpec>(EXEMPTION, OVERRIDE),
    field::<CaKey>(BACKUP_DEFAULTS, CA_KEY),
];

/// Returns the added fields of a kind, as JSON pointers into its spec.
pub(crate) fn fields_of(kind: &str) -> impl Iterator<Item = &'static str> {
    FIELDS.iter().filter(move |field| field.kind == kind).map(|field| field.pointer)
}

/// Rules for evictions and deletions of the members of protected databases. They need `guardPods`.
#[derive(Debug, Clone, Copy, Default, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct DrainsSpec {
    /// `Maintenance` asks only whether the database keeps serving and keeps its data, one member at a
    /// time. `Chaos` applies every limit, window and rule of the policy. Defaults to `Chaos`.
    #[serde(default, skip_serializing_if = "JudgeAs::is_default")]
    pub(crate) judge_as: JudgeAs,
    /// Action to take if neither a retry nor a switchover can make an eviction satisfy the limits, as
    /// with a single member. `Deny` blocks the drain. Defaults to `Warn`.
    #[serde(default)]
    pub(crate) when_stuck: Strictness,
    /// If true, evictions by autoscalers and node managers in any namespace are judged too, such as
    /// those of Karpenter, cluster-autoscaler and the descheduler, and all from `kube-system`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) judge_autoscalers: bool,
}

/// How a policy judges the eviction or the deletion of a pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum JudgeAs {
    #[default]
    Chaos,
    Maintenance,
}

impl JudgeAs {
    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

/// Makes the exemption an override, which lifts every denial of updating a database, or of evicting or deleting its pods, in
/// `objects.namespaces`, and admits no chaos. `firebreak exempt --override` creates one.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(deny_unknown_fields)]
pub(crate) struct OverrideSpec {
    /// Name of the one database. Defaults to all.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) database: Option<String>,
    /// If true, it also lifts denials of requests that destroy data.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) data: bool,
}

/// Rules for requests that destroy the data of protected databases. They need `guardData`.
#[derive(Debug, Clone, Copy, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct DeletionsSpec {
    /// Action to take on a request that violates these rules. Defaults to `spec.enforcement`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "EnforcementAction")]
    pub(crate) enforcement: Option<EnforcementAction>,
    /// `Backup` admits a request if a recent backup would outlive it, or if the loss is confirmed.
    /// `Confirmation` admits it only if the loss is confirmed. Required, unless the policy has an edition.
    pub(crate) require: Requirement,
    /// Age up to which a backup counts as recent. Defaults to `26h`.
    pub(crate) max_backup_age: Option<DurationString>,
    /// If true, a confirmation counts only if two people agree. ServiceAccounts do not count.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) second_person: bool,
    /// Age at which a confirmation lapses. If set, a confirmation in the database's first manifest is ignored.
    pub(crate) max_confirmation_age: Option<DurationString>,
    /// If true, `require` also applies to the deletion of a database whose claims or volumes stay.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) even_if_data_stays: bool,
    /// If true, firebreak sets the volumes of the databases to `Retain`, so that `firebreak undelete` can bring them
    /// back. This needs the chart value `rbac.keepVolumes`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) keep_volumes: bool,
}

/// Rules for updates, and for other requests that leave a protected database worse off.
#[derive(Debug, Clone, Copy, Default, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct UpdatesSpec {
    /// Action to take on an unconfirmed request after which a database would not serve, not start again,
    /// lose its data or lose its backups. What is plainly meant, such as a pause, only ever gets a warning.
    /// Defaults to `Warn`.
    #[schemars(with = "Strictness")]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) when_harmful: Option<Strictness>,
}

/// What a request that destroys data needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum Requirement {
    Backup,
    Confirmation,
}

/// Whether a finding is a warning or a violation.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum Strictness {
    #[default]
    Warn,
    Deny,
}

/// If true, chaos may reach a StatefulSet with volumes only if it is recognized as a database or
/// annotated with `firebreak.dev/database: none`. Otherwise it gets a warning.
#[derive(Default, Deserialize, JsonSchema)]
pub(crate) struct RequireRecognition(pub(crate) bool);

/// Replaces `primary` for the runs of sanctioned experiments. With `WithHealthyStandby`, they may test a
/// failover while all other chaos must spare the primary. Defaults to `primary`.
#[derive(Clone, Copy, Deserialize, JsonSchema)]
pub(crate) enum PrimaryInRuns {
    Never,
    WithHealthyStandby,
}

impl From<PrimaryInRuns> for Primary {
    fn from(limit: PrimaryInRuns) -> Self {
        match limit {
            PrimaryInRuns::Never => Self::Never,
            PrimaryInRuns::WithHealthyStandby => Self::WithHealthyStandby,
        }
    }
}

/// Action to take if a fault can block commits although quorum is kept, as isolating a synchronous
/// standby does. Defaults to `Warn`.
#[derive(Default, Deserialize, JsonSchema)]
pub(crate) struct WriteStalls(pub(crate) Strictness);

/// Action to take if chaos can take down the proxies, the storage or the operator that a database
/// depends on. Defaults to `Warn`.
#[derive(Default, Deserialize, JsonSchema)]
pub(crate) struct DependencyLosses(pub(crate) Strictness);

/// Rules for a cluster that several teams share. They apply only with the enforcement `Deny`.
#[derive(Debug, Clone, Default, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct TeamsSpec {
    /// `Deny` applies these rules, and `Warn` and `Audit` turn them off. Defaults to `spec.enforcement`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "EnforcementAction")]
    pub(crate) enforcement: Option<EnforcementAction>,
    /// Isolates the namespaces that `protects.namespaces` selects. An object in another namespace cannot
    /// back up, restore or reserve their databases, and the author of a SanctionedExperiment needs the
    /// RBAC permission for its fault.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) isolate: bool,
    /// If true, a SanctionedExperiment in another namespace may target the protected namespaces only if
    /// they trust it, whoever its author is. The same holds for other chaos that Flux or Argo CD applies.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) require_consent: bool,
    /// Namespaces whose objects may still back up, restore, reserve and target those databases.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 64))]
    pub(crate) trusted_namespaces: Vec<String>,
    /// Objects that a second user must approve: `Runs` that can hit the protected pods, and
    /// `Exemptions` for those pods, from any policy.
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
    /// Actions that the exempt chaos may have, such as `PodKill`. Defaults to all.
    #[schemars(length(min = 1))]
    pub(crate) actions: Option<Vec<ActionName>>,
}

/// Key of `credentialsSecret` with the PEM bundle of the CAs to trust for the endpoint, such as
/// `ca.crt`. Defaults to the public CAs.
#[derive(Deserialize, JsonSchema)]
pub(crate) struct CaKey(
    #[schemars(length(max = 253), regex(pattern = r"^[A-Za-z0-9._-]+$"))] pub(crate) String,
);

pub(crate) fn add_to_s3(schema: &mut Schema) {
    add_children(schema, BACKUP_DEFAULTS, "/storage/s3");
}

pub(in crate::api) fn add_to_policy(schema: &mut Schema) {
    add_children(schema, POLICY, "");
    // An edition supplies `deletions.require`, so only a policy without one has to set it.
    remove_keyword(schema, "/properties/deletions", "required");
    schema.insert(
        "x-kubernetes-validations".to_owned(),
        serde_json::json!([{
            "rule": "has(self.edition) || !has(self.deletions) || has(self.deletions.require)",
            "message": "deletions.require must be set in a policy without an edition",
        }]),
    );
}

pub(in crate::api) fn add_to_limits(schema: &mut Schema) {
    add_children(schema, POLICY, "/limits");
}

pub(in crate::api) fn add_to_database_limits(schema: &mut Schema) {
    add_children(schema, POLICY, "/limits/database");
    // The API server would store this default, which then looks like a choice against that of the edition.
    remove_keyword(schema, "/properties/state", "default");
}

fn remove_keyword(schema: &mut Schema, pointer: &str, keyword: &str) {
    if let Some(field) = schema.pointer_mut(pointer).and_then(serde_json::Value::as_object_mut) {
        field.remove(keyword);
    }
}

pub(in crate::api) fn add_to_exemption(schema: &mut Schema) {
    add_children(schema, EXEMPTION, "");
}

/// Adds the fields directly below `parent` to its schema.
fn add_children(schema: &mut Schema, kind: &str, parent: &str) {
    for field in FIELDS.iter().filter(|field| field.kind == kind) {
        if field.pointer.rsplit_once('/').is_some_and(|(own_parent, _)| own_parent == parent) {
            (field.add_to_schema)(schema, field.pointer);
        }
    }
}

pub(crate) fn add<T: JsonSchema>(schema: &mut Schema, pointer: &str) {
    let settings = SchemaSettings::openapi3().with(|settings| settings.inline_subschemas = true);
    if let Some((properties, field)) = schema.get_mut("properties").zip(pointer.rsplit('/').next())
    {
        properties[field] = T::json_schema(&mut settings.into_generator()).into();
    }
}

/// An override as commands and pages show it.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub(crate) struct Override {
    pub(crate) name: String,
    /// What it admits, and for which databases.
    pub(crate) effect: String,
    pub(crate) author: Option<String>,
    pub(crate) approver: Option<String>,
    /// How to get the approval of a second person, while a policy requires one.
    pub(crate) pending: Option<String>,
    pub(crate) reason: String,
    pub(crate) until: jiff::Timestamp,
    /// Empty if it covers all.
    pub(crate) namespaces: Vec<String>,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_added_field_is_in_its_crd() {
        for field in FIELDS {
            let spec = crate::api::crds::spec_schema(field.kind).unwrap();
            let schema = spec.pointer(&field.pointer.replace('/', "/properties/"));
            assert!(schema.is_some(), "the parent of {} does not call add_children", field.pointer);
        }
    }
}
