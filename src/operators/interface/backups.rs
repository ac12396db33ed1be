//! How a backup is requested from an operator, and the plugin that takes it.

use serde_json::Value;

use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::model::inventory::Kind;
use crate::run::observed::BackupState;

/// The custom resource that requests a backup.
#[derive(Debug)]
pub(crate) struct BackupResource {
    pub(crate) kind: &'static str,
    pub(crate) version: &'static str,
    /// Builds the spec from the database and the backups in its namespace. Returns `None` if no
    /// backup storage is configured.
    pub(crate) spec: fn(&Object, &[Object]) -> Option<Value>,
    /// Field and value that have the primary take the backup, if a standby's would be complete only later.
    pub(crate) from_primary: Option<(&'static str, &'static str)>,
    pub(crate) completion: Completion,
}

/// The way in which a backup object reports completion.
#[derive(Debug)]
pub(crate) enum Completion {
    /// A state field and a completion timestamp.
    StateField {
        state: &'static str,
        succeeded: &'static str,
        failed: &'static [&'static str],
        finished: &'static str,
    },
    /// A `Complete` condition, which is also true for a failed backup. The inventory must therefore
    /// also show that the backup produced data.
    CompleteCondition,
}

/// Backups that an annotation of the database requests, for an operator without a backup resource.
pub(crate) struct ManualBackup {
    /// API version in which the database is read and patched.
    pub(crate) version: &'static str,
    /// Annotation that triggers one backup for each new value.
    pub(crate) annotation: &'static str,
    /// Path of the settings without which the annotation has no effect.
    pub(crate) settings: &'static str,
    /// Returns the state of the backup that was requested under a name, once the status reports it.
    pub(crate) reported_state: fn(&Object, &str) -> Option<BackupState>,
}

/// A program that is installed beside an operator, and takes its backups.
pub(crate) struct BackupPlugin {
    /// Instruction to take backups with it, for a database whose manifests are edited by hand.
    pub(crate) manual_setup: fn() -> Advice,
    /// Label of the Services of the operator's plugins.
    pub(crate) label: &'static str,
    /// Value of that label for this plugin.
    pub(crate) name: &'static str,
    /// Name of the chart that installs it, and of the Service in that chart.
    pub(crate) chart: &'static str,
    pub(crate) service: &'static str,
    /// Kind of the objects that describe its stores, and their API version.
    pub(crate) store: Kind,
    pub(crate) store_version: &'static str,
    /// Returns the name of the store that a database's resource refers to.
    pub(crate) store_of: fn(&Object) -> Option<&str>,
    /// Label selector of the pods that may run its sidecar.
    pub(crate) sidecar_pods: &'static str,
}

impl BackupPlugin {
    pub(crate) fn all() -> impl Iterator<Item = &'static Self> {
        super::DatabaseOperator::all().filter_map(|operator| operator.backup_plugin.as_ref())
    }

    /// Whether an object is the Service of any plugin of such an operator.
    pub(crate) fn is_service(object: &Object) -> bool {
        object.is("", "Service") && Self::all().any(|plugin| object.label(plugin.label).is_some())
    }

    /// Whether objects of this kind describe the stores of a plugin.
    pub(crate) fn is_store(kind: &str) -> bool {
        Self::all().any(|plugin| plugin.store.name() == kind)
    }
}
