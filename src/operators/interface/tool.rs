//! What general code may ask of a tool that backs up any workload.

use super::kinds::{OperatorKind, OtherResource};
use crate::model::inventory::{
    CopyKind, DataVolumes, Dumps, NamespaceBackups, PlannedBackups, Pod, World,
};

/// A backup tool that is not a database's operator.
pub(crate) struct BackupTool {
    /// Name in messages.
    pub(crate) name: &'static str,
    pub(crate) kinds: &'static [OperatorKind],
    pub(crate) other_resources: &'static [OtherResource],
    /// The kinds that record its copies of PersistentVolumeClaims.
    pub(crate) copies: &'static [CopyKind],
    /// Label of the VolumeSnapshots that it deletes again as a part of taking a backup.
    pub(crate) working_snapshot_label: Option<&'static str>,
    /// Label of the objects that it has restored.
    pub(crate) restored_label: Option<&'static str>,
    /// Finds its backups and restores of the namespace of these volumes and members.
    pub(crate) namespace_backups: Option<FindBackups>,
    /// Finds the dumps that it has taken of these members.
    pub(crate) dumps: Option<fn(&World<'_>, &[&Pod]) -> Dumps>,
    /// Adds the backups that manifests schedule with it.
    pub(crate) add_planned: fn(&World<'_>, &mut PlannedBackups),
}

pub(crate) type FindBackups =
    for<'w> fn(&World<'w>, &DataVolumes, &[&Pod]) -> Box<dyn NamespaceBackups + 'w>;

impl BackupTool {
    /// Returns a tool that has none of the optional parts.
    pub(in crate::operators) const fn named(name: &'static str) -> Self {
        Self {
            name,
            kinds: &[],
            other_resources: &[],
            copies: &[],
            working_snapshot_label: None,
            restored_label: None,
            namespace_backups: None,
            dumps: None,
            add_planned: |_, _| {},
        }
    }

    pub(crate) fn all() -> std::slice::Iter<'static, Self> {
        crate::operators::BACKUP_TOOLS.iter()
    }

    /// Whether it keeps its copies in a repository of its own.
    pub(crate) fn has_repository(&self) -> bool {
        self.copies.iter().any(CopyKind::is_in_repository)
    }
}
