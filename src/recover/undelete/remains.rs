//! Finds what is left of a deleted database, and asks the planner what its volumes would give back.

use std::collections::{BTreeMap, BTreeSet};

use super::Planner;
use super::found::{VOLUME, is_going};
use super::plan::objects_of_backup;
use crate::api::history::database_record::{
    DatabaseRecord, RecordedVolume, RemovedObject, objects,
};
use crate::base::object::{Object, ObjectRef, short_list};
use crate::model::assessment::{
    LastPrimary, Layout, Remnants, Start, WayBack, split_ordinal, whole_members,
};
use crate::model::inventory::{
    INSPECTION_PREFIX, Inventory, Need, Origin, Purpose, UNDELETED_FROM, Volume,
};
use crate::operators::{DatabaseOperator, StartRule};
use crate::recover::portable::disk_of;

/// What is left of a database.
pub(crate) struct Remains<'r> {
    pub(super) record: &'r DatabaseRecord,
    pub(super) volumes: Vec<Remaining<'r>>,
    /// The volumes that exist and cannot be used, each with the cause.
    pub(super) unusable: Vec<(&'r RecordedVolume, String)>,
    /// What it needs to start on its volumes, and does not have.
    pub(super) missing: BTreeSet<Need>,
}

/// A volume that still has the data of its claim.
pub(crate) struct Remaining<'r> {
    pub(super) recorded: &'r RecordedVolume,
    pub(super) volume: &'r Object,
    /// Whether a claim that stays has it.
    pub(super) is_claimed: bool,
    /// Whether an earlier run has given it a claim, or has reserved it for one.
    pub(super) is_rebound: bool,
    /// Whether a claim that the record does not know has had it since.
    pub(super) was_reused: bool,
}

/// Returns what the objects of a record need to start on its volumes.
pub(crate) fn needs_of_record(record: &DatabaseRecord) -> BTreeSet<Need> {
    // An operator that firebreak does not know creates the workloads, and perhaps what they refer to.
    if record.operated_by.is_some() && DatabaseOperator::of(&record.reference().group).is_none() {
        return BTreeSet::new();
    }
    objects(&record.manifests).flat_map(|object| Need::all_of(&object)).collect()
}

/// Returns the name that a member, or its claim, would have as the first one of its StatefulSet.
pub(super) fn as_first(name: &str, record: &DatabaseRecord) -> String {
    let start = record
        .resource()
        .and_then(|resource| resource.value()["spec"]["ordinals"]["start"].as_u64());
    match split_ordinal(name) {
        Some((stem, _)) => format!("{stem}-{}", start.unwrap_or(0)),
        None => name.to_owned(),
    }
}

/// Returns the claim of another owner that has taken a volume.
fn foreign_claim(
    volume: &Object,
    recorded: &RecordedVolume,
    record: &DatabaseRecord,
) -> Option<String> {
    let holder = &volume.value()["spec"]["claimRef"];
    let (namespace, name) = holder["namespace"].as_str().zip(holder["name"].as_str())?;
    let claim = name.trim_start_matches(INSPECTION_PREFIX);
    let is_own = namespace == record.namespace
        && (claim == recorded.claim || claim == as_first(&recorded.claim, record));
    (!is_own).then(|| format!("{namespace}/{name}"))
}

impl Remaining<'_> {
    /// Returns the name of the claim that it has, or had last.
    pub(super) fn holder(&self) -> &str {
        self.volume.value()["spec"]["claimRef"]["name"].as_str().unwrap_or_default()
    }
}

/// Returns the objects that a plan for this record may create.
pub(crate) fn objects_to_read(record: &DatabaseRecord) -> BTreeSet<ObjectRef> {
    let removed = record.removed.iter().filter_map(RemovedObject::object);
    let all = objects(&record.manifests).chain(removed).chain(objects_of_backup(record));
    all.filter(|object| !object.is("", "Namespace"))
        .map(|object| object.in_namespace(&record.namespace).reference().clone())
        .collect()
}

/// Returns the Secret with which the storage driver decrypts a volume.
fn key_of(volume: &Object) -> Option<Need> {
    Volume::from_object(volume).secret.map(|name| Need::secret(name.as_str(), Purpose::Key, false))
}

impl<'p> Planner<'p> {
    /// Returns all that a plan for this record may need, from either source.
    pub(crate) fn needs_to_read(self, record: &DatabaseRecord) -> BTreeSet<Need> {
        let volumes = record
            .volumes
            .iter()
            .filter_map(|recorded| self.found.named("", VOLUME, &recorded.volume));
        let mut needs = needs_of_record(record);
        needs.extend(volumes.filter_map(key_of));
        needs.extend(objects_of_backup(record).flat_map(|object| Need::all_of(&object)));
        needs
    }

    pub(crate) fn remains(self, record: &'p DatabaseRecord) -> Remains<'p> {
        let nodes: Vec<Object> = self.found.all("", "Node").cloned().collect();
        let cluster = Inventory::from_objects(&nodes, Origin::Recorded);
        let mut volumes = Vec::new();
        let mut unusable = Vec::new();
        let mut needs = needs_of_record(record);

        for recorded in &record.volumes {
            let Some(volume) = self.found.named("", VOLUME, &recorded.volume) else { continue };
            if let Some(claim) = foreign_claim(volume, recorded, record) {
                let cause =
                    format!("now belongs to the claim {claim}, which may have overwritten it");
                unusable.push((recorded, cause));
                continue;
            }

            let Some(remaining) = self.remaining(volume, recorded, record) else { continue };
            if cluster.lacks_node_of(&Volume::from_object(volume)) {
                let cause = "is unreachable: its `nodeAffinity` matches no node; bring that node back under its old name";
                unusable.push((recorded, cause.to_owned()));
                continue;
            }
            needs.extend(key_of(volume));
            volumes.push(remaining);
        }
        Remains { record, volumes, unusable, missing: self.found.missing(record, needs) }
    }

    /// Returns `None` if the volume is about to go, or has another disk by now.
    fn remaining(
        self,
        volume: &'p Object,
        recorded: &'p RecordedVolume,
        record: &DatabaseRecord,
    ) -> Option<Remaining<'p>> {
        let spec = &volume.value()["spec"];
        let holder = &spec["claimRef"];
        let holder_name = holder["name"].as_str().unwrap_or(&recorded.claim);
        let claim_name = holder_name.trim_start_matches(INSPECTION_PREFIX);
        let has_other_disk = !recorded.disk.is_empty() && recorded.disk != disk_of(volume);
        if has_other_disk || volume.is_terminating() {
            return None;
        }

        let claim = self.found.claim(claim_name).filter(|claim| {
            !is_going(claim, record) && claim.value()["spec"]["volumeName"] == recorded.volume
        });
        let is_reclaimed = spec["persistentVolumeReclaimPolicy"] != "Retain"
            && volume.value()["status"]["phase"] != "Available";
        if claim.is_none() && is_reclaimed {
            return None;
        }

        let is_inspected = holder_name != claim_name;
        let is_reserved = holder.is_object() && holder["uid"].is_null() && !is_inspected;
        let is_rebound = is_reserved
            || claim.is_some_and(|claim| claim.annotation(UNDELETED_FROM) == Some(&record.uid));
        let has_other_uid = holder["uid"].as_str().is_some_and(|uid| uid != recorded.claim_uid);
        let was_reused = has_other_uid && !is_rebound && !is_inspected;
        Some(Remaining { recorded, is_claimed: claim.is_some(), is_rebound, was_reused, volume })
    }
}

impl<'r> Remains<'r> {
    fn is_left(&self, volume: &RecordedVolume) -> bool {
        self.volumes.iter().any(|remaining| remaining.recorded == volume)
    }

    /// Returns each member, and whether all of its volumes are left.
    pub(super) fn members(&self) -> BTreeMap<&'r str, bool> {
        let of_members = self.record.volumes.iter().filter(|volume| !volume.member.is_empty());
        whole_members(of_members.map(|volume| (volume.member.as_str(), self.is_left(volume))))
    }

    pub(super) fn whole_members(&self) -> Vec<&'r str> {
        self.members()
            .into_iter()
            .filter(|(_, is_whole)| *is_whole)
            .map(|(member, _)| member)
            .collect()
    }

    pub(super) fn rule(&self) -> Option<StartRule> {
        Layout::of_record(self.record, self.record.resource().as_ref()).start_rule(&self.members())
    }

    fn last_primary(&self) -> LastPrimary<'r> {
        let record = self.record;

        // A database that has run on these volumes since may have failed over.
        let has_run_since = record.restored || self.volumes.iter().any(|volume| volume.was_reused);
        let last_seen =
            record.primary.as_deref().filter(|_| record.primary_is_final && !has_run_since);
        Layout::of_record(record, record.resource().as_ref())
            .last_primary(&self.members(), last_seen)
    }

    /// Plans the way back from the volumes, starting from the member that the user or an earlier run has chosen.
    pub(crate) fn way_back(&self, chosen: Option<&str>) -> WayBack {
        Remnants {
            rule: self.rule(),
            members: self.members(),
            primary: self.last_primary(),
            chosen,
            missing: self.missing.clone(),
            is_tested: Layout::of_record(self.record, None).is_tested(),
        }
        .plan()
    }

    /// Says what each source would bring back.
    pub(crate) fn describe(&self) -> String {
        let record = self.record;
        let time = record
            .gone_at
            .map(|time| format!(", as firebreak noted at {:.0}", time.0))
            .unwrap_or_default();
        let mut lines = vec![
            format!("{} was deleted{time}.", record.reference()),
            format!("  volumes: {}", self.describe_volumes()),
        ];
        if let Some(primary) = record.primary.as_ref().filter(|_| self.members().len() > 1) {
            let is_certain = matches!(self.last_primary(), LastPrimary::Certain(_));
            let doubt = if is_certain { "" } else { ", when firebreak last saw it" };
            lines.push(format!("  primary: {primary}{doubt}"));
        }
        lines.push(format!("  backup:  {}", describe_backup(record)));
        for volume in record.volumes.iter().filter(|volume| !self.is_left(volume)) {
            if let Some((_, cause)) = self.unusable.iter().find(|(unusable, _)| *unusable == volume)
            {
                lines.push(format!("  the volume {} of {} {cause}", volume.volume, volume.claim));
            } else if volume.retained && !volume.disk.is_empty() {
                lines.push(format!(
                    "  {} was on the disk {}, which may still exist unless it was freed",
                    volume.claim, volume.disk
                ));
            }
        }
        lines.join("\n")
    }

    fn describe_volumes(&self) -> String {
        let count = self.volumes.len();
        if count == 0 {
            return if self.unusable.is_empty() { "none is left" } else { "none can be used" }
                .to_owned();
        }
        let gone: Vec<&String> = self
            .record
            .volumes
            .iter()
            .filter(|volume| !self.is_left(volume))
            .map(|volume| &volume.claim)
            .collect();
        let left = if gone.is_empty() {
            format!("{count} of {count} are left")
        } else {
            format!("{count} are left, but not those of {}", short_list(gone))
        };
        let way = self.way_back(None);
        if let Some(key) = way.lost_key() {
            format!("{left}, and are unreadable without {key}")
        } else if way.start == Start::AfterComparison {
            format!("{left}; a comparison will show which has the last writes")
        } else if way.may_miss_failover() {
            format!(
                "{left}; if another member took over during the deletion, only that one has the last writes"
            )
        } else if way.has_every_write() {
            format!("{left}, with every write up to the deletion")
        } else if way.is_untested() {
            format!(
                "{left}; no such database has come back in firebreak's tests, so check the last writes"
            )
        } else if way.start == Start::Impossible {
            format!("{left}; no member has all of its own")
        } else {
            format!("{left}; a member that was behind lacks the last writes")
        }
    }
}

fn describe_backup(record: &DatabaseRecord) -> String {
    let Some(backup) = &record.backup else { return "none is known".to_owned() };
    let loss = match backup.minutes_at_stake {
        None => "the later writes that were not archived".to_owned(),
        Some(1) => "up to 1 minute of writes".to_owned(),
        Some(minutes) => format!("up to {minutes} minutes of writes"),
    };
    let threat = backup
        .threat
        .as_ref()
        .map(|threat| format!("; it may be gone: {threat}"))
        .unwrap_or_default();
    format!("from {:.0}, in {}; a restore loses {loss}{threat}", backup.time.0, backup.location)
}
