//! Builds the record of a database that exists, from the inventory and from its objects.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::Hash;
use std::time::Duration;

use jiff::Timestamp;

use super::deletion_record;
use super::view::View;
use crate::api::common::values::Rfc3339Time;
use crate::api::history::database_record::{DatabaseRecord, RecordedVolume};
use crate::api::history::deletion::RecordedBackup;
use crate::base::object::Object;
use crate::guard::deletion;
use crate::guard::deletion::confirmation::{CONFIRM, CONFIRMED_AT, CONFIRMED_BY, Confirmation};
use crate::guard::policy::Enforcement;
use crate::model::assessment::{Assessment, Primary};
use crate::model::inventory::{
    DatabaseData, DatabaseIdentity, Group, GroupId, Inventory, SharedStr,
};
use crate::operators::{BackupPlugin, Undelete};
use crate::recover::portable;

/// The database of one resource, which may have several units.
pub(crate) struct Recordable<'v> {
    pub(crate) inventory: &'v Inventory,
    pub(crate) identity: &'v DatabaseIdentity,
    pub(crate) group: &'v Group,
    pub(crate) data: &'v DatabaseData,
    units: Vec<GroupId>,
    pub(crate) is_guarded: bool,
    pub(crate) keeps_volumes: bool,
    /// For how long a confirmation counts, if a policy denies the loss of its data.
    confirmation_limit: Option<Duration>,
}

impl<'v> Recordable<'v> {
    /// Returns those that may have changed, by their UIDs.
    pub(crate) fn changed(
        view: &'v View,
        since: &crate::model::inventory::Revision,
    ) -> BTreeMap<&'v str, Self> {
        let inventory = &*view.inventory;
        let mut all = BTreeMap::new();
        for (id, group) in inventory.changed_groups(since).filter(|(_, group)| !group.is_scratch) {
            let Some((identity, data)) = group.identity().zip(inventory.data(id)) else { continue };
            let own = all.entry(identity.uid.as_str()).or_insert(Self {
                inventory,
                identity,
                group,
                data,
                units: Vec::new(),
                is_guarded: false,
                keeps_volumes: false,
                confirmation_limit: None,
            });
            own.units.push(id);
            for (policy, rule) in view.policies.deletion_rules(group, inventory) {
                own.is_guarded = true;
                own.keeps_volumes |= rule.keep_volumes;
                if policy.deletion_enforcement() == Enforcement::Deny {
                    let limit = rule.max_confirmation_age.0;
                    own.confirmation_limit =
                        Some(own.confirmation_limit.map_or(limit, |other| other.min(limit)));
                }
            }
        }
        all
    }

    /// Returns the claims of its data and of its backup repositories.
    pub(crate) fn claims(&self) -> BTreeSet<&'v SharedStr> {
        let all = self.units.iter().filter_map(|id| self.inventory.data(*id));
        all.flat_map(|data| {
            data.volumes.iter().map(|volume| &volume.claim).chain(&data.repositories)
        })
        .collect()
    }

    pub(crate) fn cached_resource(&self) -> Option<&'v Object> {
        self.inventory.definition(self.units[0])?.resource.as_deref()
    }

    /// Whether `undelete` can create it again by itself.
    pub(crate) fn is_recreatable(&self) -> bool {
        let group = &self.data.resource.api_group;
        group.as_str() == "apps" || Undelete::of(group).is_some()
    }

    pub(crate) fn primary(&self) -> Primary {
        Assessment::lasting(self.inventory, self.group)
            .map_or(Primary::Unknown, Assessment::recorded_primary)
    }

    pub(crate) fn has_all_members(&self) -> bool {
        crate::model::assessment::Health::of(self.inventory, self.group)
            .is_some_and(|health| !health.lacks_members())
    }

    /// Returns the Secrets that must outlive a denied deletion. Once the loss is confirmed, they may go with the database.
    fn protected_secrets(&self, now: Timestamp) -> BTreeSet<String> {
        let Some(limit) = self.confirmation_limit else { return BTreeSet::new() };
        if Confirmation::of(None, self.units[0], self.inventory).is_fresh(limit, now) {
            return BTreeSet::new();
        }
        self.assessments().flat_map(Assessment::vital_secrets).collect()
    }

    fn assessments(&self) -> impl Iterator<Item = Assessment<'v>> {
        let inventory = self.inventory;
        self.units.iter().filter_map(move |id| Assessment::lasting(inventory, inventory.group(*id)))
    }

    /// Returns the volumes that healthy standbys have now.
    fn standby_volumes(&self) -> BTreeSet<String> {
        self.assessments()
            .flat_map(Assessment::standby_volumes)
            .filter_map(|volume| self.inventory.volume_of(&self.group.namespace, &volume.claim))
            .map(|(name, _)| name.to_string())
            .collect()
    }

    /// Adds to a new record the standby volumes of an earlier one, unless they are gone or their member leads by now.
    pub(crate) fn keep_standby_volumes(&self, record: &mut DatabaseRecord, old: &DatabaseRecord) {
        let claimed = self.inventory.claimed_volumes_in(&self.group.namespace);
        let existing: BTreeSet<&str> = claimed
            .map(|(_, volume)| volume.name.as_str())
            .chain(self.inventory.released_volumes().iter().map(|volume| volume.name.as_str()))
            .collect();

        for name in &old.standby_volumes {
            let leads = record.volumes.iter().any(|volume| {
                volume.volume == *name && record.primary.as_ref() == Some(&volume.member)
            });
            if existing.contains(name.as_str()) && !leads {
                record.standby_volumes.insert(name.clone());
            }
        }
    }

    /// Returns what changes whenever the record would.
    pub(crate) fn version(&self, now: Timestamp) -> impl Hash {
        let namespace = &self.group.namespace;
        let volume = |claim: &'v SharedStr| {
            (
                claim,
                self.inventory.volume_of(namespace, claim),
                self.inventory.retains_volume_of(namespace, claim),
            )
        };
        let volumes: Vec<_> = self.claims().into_iter().map(volume).collect();
        let metadata: Vec<_> =
            self.group.labels.iter().chain(self.group.annotations.iter()).collect();
        let backups = Assessment::of_data(self.inventory, self.group, now).map(|own| {
            (own.backed_up_at(), own.schedules().map(|schedule| &schedule.cron).collect::<Vec<_>>())
        });
        let companions =
            self.inventory.definition(self.units[0]).into_iter().flat_map(|own| &own.companions);
        let around = self.stores().chain(companions.map(AsRef::as_ref));
        let around: Vec<_> =
            around.map(|object| (&object.reference().name, object.generation())).collect();
        let services: Vec<_> =
            self.inventory.services_of(namespace, &self.group.members).into_iter().collect();
        (
            // Another release may have kept other fields, so its records are written again.
            env!("CARGO_PKG_VERSION"),
            self.data.generation,
            self.primary(),
            (self.has_all_members(), self.standby_volumes()),
            (self.keeps_volumes, self.protected_secrets(now)),
            volumes,
            metadata,
            self.inventory.namespace(namespace).map(|own| &own.labels),
            backups,
            around,
            services,
        )
    }

    fn stores(&self) -> impl Iterator<Item = &'v Object> {
        let all = self
            .inventory
            .definition(self.units[0])
            .into_iter()
            .flat_map(|own| &own.backup_objects);
        all.map(AsRef::as_ref).filter(|store| BackupPlugin::is_store(&store.reference().kind))
    }

    /// Returns a record that has only its names.
    pub(crate) fn names(&self) -> DatabaseRecord {
        DatabaseRecord {
            api_version: self.identity.api_version.clone(),
            kind: self.identity.kind.clone(),
            namespace: self.group.namespace.to_string(),
            name: self.identity.name.clone(),
            uid: self.identity.uid.clone(),
            database: self.group.name.to_string(),
            engine: self
                .group
                .database
                .as_ref()
                .map(|database| database.engine.clone())
                .unwrap_or_default(),
            created_at: self.data.created.map(Rfc3339Time),
            ..DatabaseRecord::default()
        }
    }

    /// Takes the objects to create again, in that order, and the pod of a member.
    pub(crate) fn record(
        &self,
        objects: &[Object],
        volumes: Vec<RecordedVolume>,
        pod: Option<&Object>,
        now: Timestamp,
    ) -> DatabaseRecord {
        let mut left_out = Vec::new();
        let stores: Vec<&Object> = self.stores().collect();
        let manifests = stores
            .into_iter()
            .chain(objects)
            .map(|object| portable::manifest(object, &mut left_out).to_string())
            .collect();
        let holders = Assessment::of_data(self.inventory, self.group, now)
            .map(Assessment::backup_holders)
            .unwrap_or_default();
        let losses = deletion::exposure(self.units[0], self.inventory);
        let backup =
            losses.last().and_then(|loss| deletion_record::backup(loss, self.inventory, now));
        let operated_by = (!self.is_recreatable())
            .then(|| format!("{} {}", self.data.resource.kind, self.data.resource.name));
        DatabaseRecord {
            primary: if let Primary::Settled(name) = self.primary() { Some(name) } else { None },
            pod: pod
                .map(|pod| portable::pod_settings(&pod.value()["spec"]).to_string())
                .unwrap_or_default(),
            // What is at stake depends on the time of the deletion.
            backup: backup.map(|own| RecordedBackup { minutes_at_stake: None, ..own }),
            backup_holders: holders
                .iter()
                .map(|holder| format!("{}/{}/{}", holder.api_group, holder.kind, holder.name))
                .collect(),
            confirmation: [CONFIRM, CONFIRMED_AT, CONFIRMED_BY]
                .iter()
                .filter_map(|key| {
                    Some(((*key).to_owned(), self.group.annotations.get(key)?.to_owned()))
                })
                .collect(),
            start_rule: self.group.profile().and_then(|facts| facts.profile.start_rule),
            standby_volumes: self.standby_volumes(),
            protected_secrets: self.protected_secrets(now),
            volumes,
            manifests,
            left_out,
            operated_by,
            ..self.names()
        }
    }

    pub(crate) fn volume(
        &self,
        claim: &Object,
        volume: Option<&Object>,
        left_out: &mut Vec<String>,
    ) -> RecordedVolume {
        let name = &claim.reference().name;
        let is_repository = self.data.repositories.iter().any(|own| own == name);
        let mut volumes = self
            .units
            .iter()
            .filter_map(|id| self.inventory.data(*id))
            .flat_map(|data| &data.volumes);
        let member =
            volumes.find(|own| own.claim == *name).map_or(name.as_str(), |own| &own.member_name);
        RecordedVolume {
            claim: name.clone(),
            claim_uid: claim.uid().unwrap_or_default().to_owned(),
            volume: volume.map(|own| own.reference().name.clone()).unwrap_or_default(),
            disk: volume.map(portable::disk_of).unwrap_or_default(),
            member: if is_repository { "" } else { member }.to_owned(),
            retained: volume.is_some_and(|own| {
                own.value()["spec"]["persistentVolumeReclaimPolicy"] == "Retain"
            }),
            manifest: portable::manifest(claim, left_out).to_string(),
        }
    }
}
