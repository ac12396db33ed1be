//! API types for `spec.deletions` of a BlastRadiusPolicy.

use std::time::Duration;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::EnforcementAction;
use crate::api::common::values::DurationString;

/// The section `deletions` of a policy.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct DeletionsSpec {
    /// Action to take on a request that violates these rules. Defaults to `spec.enforcement`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(with = "EnforcementAction")]
    pub(crate) enforcement: Option<EnforcementAction>,
    /// `Backup` admits a request if a recent backup would outlive it, or if the loss is confirmed.
    /// `Confirmation` admits it only if the loss is confirmed. Defaults to `Confirmation`.
    #[serde(default)]
    pub(crate) require: Requirement,
    /// Age up to which a backup counts as recent. Defaults to `26h`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) max_backup_age: Option<DurationString>,
    /// If true, a confirmation counts only if two people agree. ServiceAccounts do not count.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) second_person: bool,
    /// Age at which a confirmation lapses. One in the database's first manifest is ignored. Defaults to `24h`.
    #[serde(default = "one_day")]
    pub(crate) max_confirmation_age: DurationString,
    /// If true, `require` also applies to the deletion of a database whose claims or volumes stay. Defaults to true.
    #[serde(default = "enabled")]
    pub(crate) even_if_data_stays: bool,
    /// If true, firebreak sets the volumes of the databases to `Retain`, so that `firebreak undelete` can bring them
    /// back. It does so in Audit mode too. Defaults to true.
    #[serde(default = "enabled")]
    pub(crate) keep_volumes: bool,
}

fn one_day() -> DurationString {
    DurationString(Duration::from_hours(24))
}

fn enabled() -> bool {
    true
}

/// What a request that destroys data needs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum Requirement {
    Backup,
    #[default]
    Confirmation,
}
