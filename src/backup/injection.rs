//! Result of backup injection: a patch, warnings, and the reason why nothing was added.

use serde_json::Value;

use super::merge::{Patch, applied, difference};
use crate::base::object::Object;

/// Maximum length of a warning in bytes, so that no client truncates it.
pub const MAX_WARNING_LEN: usize = 255;

/// Reason why nothing is added to an object.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum BackupSkipReason {
    /// The request does not create or update a supported database.
    NotAsked,
    /// The API version or structure of the object is not recognized.
    Unreadable,
    /// The database is being deleted.
    Deleted,
    /// The request comes from the database's operator.
    Operator,
    /// The database is owned by another database.
    Owned,
    /// The database or its namespace has the opt-out annotation.
    OptedOut,
    /// The database already exists, and either injection is limited to new databases or the
    /// operator would restart it.
    Update,
    /// No BackupDefaults match the database.
    NoDefaults,
    /// Information that the decision needs is unavailable.
    Unknown,
    /// The database is paused, hibernated or shut down.
    Resting,
    /// A restore is in progress.
    Restoring,
    /// The log archive is, or was, used by another database.
    SamePlace,
    /// The storage Secret does not exist or lacks a key.
    Secret,
    /// The storage is unreachable, or has not been verified to be reachable.
    Storage,
    /// No backup image is configured for the database.
    Image,
    /// The operator cannot express what the defaults specify.
    Impossible,
    /// The database disables backups explicitly.
    Off,
    /// The operator would reject the database's backup configuration.
    Incomplete,
    /// There is nothing to add.
    Complete,
    /// Backups are configured in separate companion objects.
    Companions,
}

impl BackupSkipReason {
    /// All reasons.
    #[cfg(test)]
    pub(crate) const ALL: [Self; 20] = [
        Self::NotAsked,
        Self::Unreadable,
        Self::Deleted,
        Self::Operator,
        Self::Owned,
        Self::OptedOut,
        Self::Update,
        Self::NoDefaults,
        Self::Unknown,
        Self::Resting,
        Self::Restoring,
        Self::SamePlace,
        Self::Secret,
        Self::Storage,
        Self::Image,
        Self::Impossible,
        Self::Off,
        Self::Incomplete,
        Self::Complete,
        Self::Companions,
    ];

    /// Returns the reason in PascalCase.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::NotAsked => "NotAsked",
            Self::Unreadable => "Unreadable",
            Self::Deleted => "Deleted",
            Self::Operator => "Operator",
            Self::Owned => "Owned",
            Self::OptedOut => "OptedOut",
            Self::Update => "Update",
            Self::NoDefaults => "NoDefaults",
            Self::Unknown => "Unknown",
            Self::Resting => "Resting",
            Self::Restoring => "Restoring",
            Self::SamePlace => "SamePlace",
            Self::Secret => "Secret",
            Self::Storage => "Storage",
            Self::Image => "Image",
            Self::Impossible => "Impossible",
            Self::Off => "Off",
            Self::Incomplete => "Incomplete",
            Self::Complete => "Complete",
            Self::Companions => "Companions",
        }
    }

    /// Whether the user gets a warning for this reason.
    fn warns_user(self) -> bool {
        match self {
            Self::NotAsked
            | Self::Deleted
            | Self::Operator
            | Self::Owned
            | Self::OptedOut
            | Self::Update
            | Self::NoDefaults
            | Self::Off
            | Self::Complete
            | Self::Companions => false,
            Self::Unreadable
            | Self::Unknown
            | Self::Resting
            | Self::Restoring
            | Self::SamePlace
            | Self::Secret
            | Self::Storage
            | Self::Image
            | Self::Impossible
            | Self::Incomplete => true,
        }
    }
}

/// Reason and message for a skipped injection.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BackupSkip {
    /// Machine-readable reason.
    pub why: BackupSkipReason,
    /// The cause, as a sentence that names the field, without a final period.
    pub message: String,
}

impl BackupSkip {
    pub(crate) fn new(reason: BackupSkipReason, message: impl Into<String>) -> Self {
        Self { why: reason, message: message.into() }
    }

    /// Returns the cause, and what follows from it if the user must know.
    pub(crate) fn describe(&self) -> String {
        if self.why.warns_user() {
            format!("{}; no backups are added", self.message)
        } else {
            self.message.clone()
        }
    }
}

/// Result of backup injection for one request.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Injection {
    /// JSON Patch with the additions, or the removal of earlier ones. Empty if nothing changes.
    pub patch: Patch,
    /// Warnings for the user, each a single line of fewer than 256 characters.
    pub warnings: Vec<String>,
    /// Reason why nothing is added, if injection was skipped.
    pub left: Option<BackupSkip>,
    /// Name of the BackupDefaults that were applied.
    pub(crate) defaults: Option<String>,
}

impl Injection {
    /// Creates a result without a patch. Adds the message of `skip` to the warnings if its reason
    /// calls for one.
    pub(super) fn skipped(skip: BackupSkip, warnings: Vec<String>) -> Self {
        let warning = skip.why.warns_user().then(|| skip.describe());
        Self {
            warnings: warnings.into_iter().chain(warning).map(truncate_warning).collect(),
            left: Some(skip),
            ..Self::default()
        }
    }

    /// Creates a result that applies `patch`.
    pub(crate) fn added(patch: Patch, warnings: Vec<String>, defaults: Option<String>) -> Self {
        Self {
            patch,
            warnings: warnings.into_iter().map(truncate_warning).collect(),
            left: None,
            defaults,
        }
    }

    /// Creates a result that turns `object` into `after`.
    pub(super) fn changed(
        object: &Object,
        after: &Value,
        warnings: Vec<String>,
        skip: Option<BackupSkip>,
    ) -> Self {
        Self { left: skip, ..Self::added(difference(object.value(), after), warnings, None) }
    }

    pub(crate) fn warn(&mut self, warning: String) {
        self.warnings.push(truncate_warning(warning));
    }

    /// Returns `object` with the patch applied.
    #[must_use]
    pub fn applied(&self, object: &Object) -> Option<Value> {
        applied(object.value(), &self.patch)
    }
}

/// Turns `text` into a single line of at most [`MAX_WARNING_LEN`] bytes.
#[must_use]
pub(crate) fn truncate_warning(text: String) -> String {
    let text = if text.contains(['\n', '\r']) { text.replace(['\n', '\r'], " ") } else { text };
    if text.len() <= MAX_WARNING_LEN {
        return text;
    }
    let end = text.floor_char_boundary(MAX_WARNING_LEN - '…'.len_utf8());
    format!("{}…", &text[..end])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn warning_is_one_line_below_256_bytes() {
        assert_eq!(truncate_warning("a\nb".to_owned()), "a b");
        let longest = "x".repeat(MAX_WARNING_LEN);
        assert_eq!(truncate_warning(longest.clone()), longest);
        for (start, remaining_chars) in [("", 126), ("x", 125)] {
            let long = truncate_warning(format!("{start}{}", "ä".repeat(300)));
            assert_eq!(long, format!("{start}{}…", "ä".repeat(remaining_chars)));
        }
    }

    #[test]
    fn reason_names_are_unique() {
        let names: std::collections::BTreeSet<_> =
            BackupSkipReason::ALL.iter().map(|reason| reason.name()).collect();
        assert_eq!(names.len(), BackupSkipReason::ALL.len());
    }
}
