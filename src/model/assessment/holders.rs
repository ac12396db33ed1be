//! The objects that the backups of a database cannot do without, and the database that has replaced a deleted one.

use std::time::Duration;

use jiff::Timestamp;

use super::{Assessment, Loss, Placement, age_of};
use crate::base::object::Object;
use crate::model::inventory::{BackupSource, CLAIM, Owner, Pod, UNDELETED_FROM};
use crate::operators::BackupPlugin;
use crate::operators::DatabaseOperator;

/// Time for which a database counts as the successor of one whose volumes are gone.
const SUCCESSOR_PERIOD: Duration = Duration::from_hours(7 * 24);

fn object(api_group: &str, kind: &str, name: &str) -> Owner {
    Owner { api_group: api_group.into(), kind: kind.into(), name: name.into() }
}

/// Whether a new database is configured to start from existing data, and so does not start empty.
pub(crate) fn starts_from_data(resource: &Object) -> bool {
    const SOURCES: [&str; 6] = [
        "/spec/bootstrap/recovery",
        "/spec/bootstrap/pg_basebackup",
        "/spec/bootstrapFrom",
        "/spec/clone",
        "/spec/dataSource",
        "/spec/initDB",
    ];
    resource.annotation(UNDELETED_FROM).is_some()
        || SOURCES.iter().any(|field| resource.value().pointer(field).is_some())
}

impl Assessment<'_> {
    /// Whether the deletion of its resource deletes the data of its latest backup.
    pub(crate) fn loses_backups_with_resource(self, orphans: bool) -> bool {
        let resource = self.definition().and_then(|definition| definition.resource.as_deref());
        // A finalizer empties the repositories, whichever object owns them.
        if resource.and_then(DatabaseOperator::repository_finalizer_of).is_some() {
            return true;
        }
        let data = self.id().and_then(|id| self.inventory.data(id));
        let mut repositories = data.into_iter().flat_map(|data| &data.repositories);
        // The garbage collector spares an orphan, and a retained volume outlives its claim.
        if orphans
            || repositories
                .any(|claim| self.inventory.retains_volume_of(&self.group.namespace, claim))
        {
            return false;
        }
        let best = self.best_against(Loss::Resource);
        best.is_some_and(|(_, survival)| survival.outlives(Loss::Resource) == Some(false))
    }

    fn backup_object(self, name: &str) -> Option<Owner> {
        let operator = DatabaseOperator::of(&self.group.api_group)?;
        Some(object(operator.group, operator.backup.as_ref()?.kind, name))
    }

    /// Returns the bases and claims of the backups that it relies on.
    fn backup_parts(self) -> Vec<Owner> {
        let mut parts = Vec::new();
        for point in self.relied_on().map(|backup| backup.point) {
            parts.extend(point.base.as_deref().and_then(|name| self.backup_object(name)));
            let claim =
                point.destination.as_deref().and_then(|address| address.strip_prefix("pvc/"));
            parts.extend(claim.map(|name| object("", CLAIM, name)));
        }
        parts
    }

    /// Whether a backup that it relies on needs this object of its namespace, as its base, its claim or its store.
    pub(crate) fn backup_needs(self, needed: &Owner) -> bool {
        let mut stores =
            self.definition().into_iter().flat_map(|definition| &definition.backup_objects);
        let is_store = BackupPlugin::is_store(&needed.kind)
            && stores.any(|store| needed.name == store.reference().name);
        is_store && self.relied_on().any(|backup| backup.point.source.is_operators())
            || self.backup_parts().contains(needed)
    }

    /// Returns the objects whose deletion would delete such a backup, even when the database is gone.
    pub(crate) fn backup_holders(self) -> Vec<Owner> {
        let mut holders = self.backup_parts();
        for source in self.relied_on().map(|backup| &backup.point.source) {
            if let BackupSource::Finalized { name, .. } = source {
                holders.extend(self.backup_object(name));
            } else if let BackupSource::Snapshot { name, is_retained: None | Some(false), .. } =
                source
            {
                holders.push(object("snapshot.storage.k8s.io", "VolumeSnapshot", name));
            }
        }
        let repositories = self
            .id()
            .and_then(|id| self.inventory.data(id))
            .into_iter()
            .flat_map(|data| &data.repositories);
        holders.extend(
            repositories
                .filter(|claim| !self.has_backup_outside(claim))
                .map(|claim| object("", CLAIM, claim)),
        );
        holders.sort();
        holders.dedup();
        holders
    }

    /// Whether it has backups, and all of them are with a server whose pods `is_lost` selects.
    pub(crate) fn has_backups_only_in(self, is_lost: impl Fn(&Pod) -> bool) -> bool {
        self.backups().next().is_some()
            && self.backups().all(|backup| backup.point.source.is_operators())
            && matches!(self.placement(), Placement::Inside(pods) if !pods.is_empty() && pods.iter().all(|pod| is_lost(self.inventory.pod(*pod))))
    }

    /// Returns when its predecessor was deleted, if it started empty in the place of that.
    pub(crate) fn replaced_deletion(self) -> Option<Timestamp> {
        let data = self.inventory.data(self.id()?)?;
        let resource = self.definition().and_then(|definition| definition.resource.as_deref());
        let is_restored = self.group.annotations.contains_key(UNDELETED_FROM)
            || resource.is_some_and(starts_from_data);
        let oldest = data.volumes.iter().map(|volume| volume.created).min()??;
        let released = self.inventory.released_volumes().iter().filter(|old| {
            old.namespace == self.group.namespace
                && data.volumes.iter().any(|own| own.claim == old.claim)
        });
        let noticed = data.predecessor_deleted.filter(|time| {
            Some(oldest) >= data.created && age_of(*time, self.now) < Some(SUCCESSOR_PERIOD)
        });
        // The volume of a member that was replaced is released while those of the others exist.
        released
            .filter_map(|old| old.since)
            .filter(|since| *since <= oldest)
            .max()
            .or(noticed)
            .filter(|_| !is_restored)
    }
}
