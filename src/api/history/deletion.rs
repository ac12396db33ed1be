//! The record of an admitted request that deleted a database or destroyed its data.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::api::common::values::Rfc3339Time;
use crate::base::advice::{Destination, advice, command};

/// What one request did to one database. It holds names of Secrets, and no secret.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct DeletionRecord {
    /// Time at which the request was admitted.
    pub(crate) time: Rfc3339Time,
    /// Name of the user who sent it.
    pub(crate) user: String,
    /// The request, such as `delete Namespace shop`.
    pub(crate) request: String,
    /// Kind of the database.
    pub(crate) kind: String,
    /// Namespace of the database.
    pub(crate) namespace: String,
    /// Name of the database.
    pub(crate) name: String,
    /// UID of the database's resource.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) uid: String,
    /// What the request did to the data.
    pub(crate) effect: String,
    /// True if the data stayed in volumes.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) data_kept: bool,
    /// Users who confirmed the loss.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) confirmed_by: Vec<String>,
    /// Exemptions that lifted a violation.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) exemptions: Vec<String>,
    /// The latest backup, if one is known.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) backup: Option<RecordedBackup>,
}

/// The latest backup of a deleted database, and what a restore needs.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase")]
pub(crate) struct RecordedBackup {
    /// Time at which it completed.
    pub(crate) time: Rfc3339Time,
    /// Where it is stored.
    pub(crate) location: String,
    /// Why it may have been lost with the database.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) threat: Option<String>,
    /// Minutes of acknowledged writes that a restore may lack.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) minutes_at_stake: Option<u64>,
    /// The fields that were left out of `manifests`, because they may hold a credential.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) left_out: Vec<String>,
    /// Names of the Secrets that a restore needs.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) secrets: Vec<String>,
    /// How the operator restores a backup into a new database.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) method: String,
    /// The database's version and backup settings, as JSON.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub(crate) settings: String,
    /// The objects that restore it, each as JSON.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) manifests: Vec<String>,
}

impl DeletionRecord {
    /// Describes it in a few lines.
    pub(crate) fn summary(&self, destination: &Destination) -> Vec<String> {
        let Self { user, request, effect, namespace, name, .. } = self;
        let mut lines = vec![if user.is_empty() {
            format!("It was deleted, which {effect}.")
        } else {
            format!("{user} was allowed to {request}, which {effect}.")
        }];
        if self.data_kept {
            let undelete = advice![
                "Its volumes have newer data than any backup: ",
                command!("firebreak undelete {}/{}", namespace, name),
                " says what they give back."
            ];
            lines.push(undelete.sentence(destination));
        }

        let list = |label: &str, names: &[String]| {
            (!names.is_empty()).then(|| format!("{label}: {}", names.join(", ")))
        };
        lines.extend(list("Confirmed by", &self.confirmed_by));
        lines.extend(list("Exemptions", &self.exemptions));
        let Some(backup) = &self.backup else {
            lines.push("No backup is known.".to_owned());
            return lines;
        };
        lines.push(format!("Last backup: {:.0}, in {}", backup.time.0, backup.location));
        lines.extend(
            backup.threat.iter().map(|threat| format!("That backup may be lost too: {threat}")),
        );
        lines.extend(list("Secrets that a restore needs", &backup.secrets));
        lines.extend(list("Left out as possible credentials", &backup.left_out));
        lines
    }
}
