//! Finds what is left of a deleted database, and asks the planner what its volumes would give back.

use std::collections::{BTreeMap, BTreeSet};

use super::Undeleter;
use super::wait::is_going;
use crate::api::history::database_record::{DatabaseRecord, RecordedVolume, objects};
use crate::base::object::Object;
use crate::cli::terminal::columns::short_list;
use crate::cluster::k8s::database_records::{INSPECTION_PREFIX, claim_ref, volume_ref};
use crate::cluster::k8s::dynamic::{Consistency, named_ref};
use crate::model::assessment::{Layout, Remnants, Start, WayBack, split_ordinal, whole_members};
use crate::model::inventory::{Inventory, Need, Origin, Purpose, UNDELETED_FROM, Volume};
use crate::operators::{DatabaseOperator, StartRule};
use crate::run::restore::portable::disk_of;

/// What is left of a database.
pub(super) struct Remains<'r> {
    pub(super) record: &'r DatabaseRecord,
    pub(super) volumes: Vec<Remaining<'r>>,
    /// The volumes that exist and cannot be used, each with the cause.
    pub(super) unusable: Vec<(&'r RecordedVolume, String)>,
    /// What it needs to start on its volumes, and does not have.
    pub(super) missing: BTreeSet<Need>,
}

/// A volume that still has the data of its claim.
pub(super) struct Remaining<'r> {
    pub(super) recorded: &'r RecordedVolume,
    pub(super) volume: Object,
    /// Whether a claim that stays has it.
    pub(super) is_claimed: bool,
    /// Whether an earlier run has given it a claim, or has reserved it for one.
    pub(super) is_rebound: bool,
    /// Whether a claim that the record does not know has had it since.
    pub(super) was_reused: bool,
}

/// Returns what the objects of a record need to start on its volumes.
pub(super) fn needs_of_record(record: &DatabaseRecord) -> BTreeSet<Need> {
    // An operator that firebreak does not know creates the workloads, and perhaps what they refer to.
    if record.operated_by.is_some() && DatabaseOperator::of(&record.reference().group).is_none() {
        return BTreeSet::new();
    }
    objects(&record.manifests).flat_map(|object| Need::all_of(&object)).collect()
}

/// Returns the name that a member, or its claim, would have as the first one of its StatefulSet.
pub(super) fn as_first(name: &str, record: &DatabaseRecord) -> String {
    let start = record.resource().and_then(|own| own.value()["spec"]["ordinals"]["start"].as_u64());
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

impl Undeleter<'_, '_> {
    pub(super) async fn remains<'r>(
        &self,
        record: &'r DatabaseRecord,
    ) -> anyhow::Result<Remains<'r>> {
        let nodes =
            self.client.list(&named_ref("", "v1", "Node", "", ""), "", Consistency::Cached).await;
        if let Err(error) = &nodes {
            self.say(&format!("The nodes could not be listed, so a volume below may be on one that is gone: {error}"))?;
        }
        let cluster = Inventory::from_objects(&nodes.unwrap_or_default(), Origin::Recorded);
        let mut volumes = Vec::new();
        let mut unusable = Vec::new();
        let mut needs = needs_of_record(record);
        for recorded in &record.volumes {
            let Some(volume) = self.get(&volume_ref(&recorded.volume)).await? else { continue };
            if let Some(claim) = foreign_claim(&volume, recorded, record) {
                unusable.push((
                    recorded,
                    format!("now belongs to the claim {claim}, which may have overwritten it"),
                ));
                continue;
            }
            let Some(remaining) = self.remaining(volume, recorded, record).await? else { continue };
            let facts = Volume::from_object(&remaining.volume);
            if cluster.lacks_node_of(&facts) {
                let cause = "is unreachable: its `nodeAffinity` matches no node; bring that node back under its old name";
                unusable.push((recorded, cause.to_owned()));
                continue;
            }
            needs.extend(facts.secret.map(|name| Need::secret(name.as_str(), Purpose::Key, false)));
            volumes.push(remaining);
        }
        Ok(Remains { record, volumes, unusable, missing: self.missing(record, needs).await? })
    }

    /// Returns `None` if the volume is about to go, or has another disk by now.
    async fn remaining<'r>(
        &self,
        volume: Object,
        recorded: &'r RecordedVolume,
        record: &DatabaseRecord,
    ) -> anyhow::Result<Option<Remaining<'r>>> {
        let spec = &volume.value()["spec"];
        let holder = &spec["claimRef"];
        let holder_name = holder["name"].as_str().unwrap_or(&recorded.claim);
        let claim_name = holder_name.trim_start_matches(INSPECTION_PREFIX);
        let has_other_disk = !recorded.disk.is_empty() && recorded.disk != disk_of(&volume);
        if has_other_disk || volume.is_terminating() {
            return Ok(None);
        }
        let claim = self.get(&claim_ref(&record.namespace, claim_name)).await?;
        let claim = claim.filter(|own| {
            !is_going(own, record) && own.value()["spec"]["volumeName"] == recorded.volume
        });
        let is_reclaimed = spec["persistentVolumeReclaimPolicy"] != "Retain"
            && volume.value()["status"]["phase"] != "Available";
        if claim.is_none() && is_reclaimed {
            return Ok(None);
        }
        let is_inspected = holder_name != claim_name;
        let is_reserved = holder.is_object() && holder["uid"].is_null() && !is_inspected;
        let is_rebound = is_reserved
            || claim.iter().any(|own| own.annotation(UNDELETED_FROM) == Some(&record.uid));
        let has_other_uid = holder["uid"].as_str().is_some_and(|uid| uid != recorded.claim_uid);
        let was_reused = has_other_uid && !is_rebound && !is_inspected;
        Ok(Some(Remaining {
            recorded,
            is_claimed: claim.is_some(),
            is_rebound,
            was_reused,
            volume,
        }))
    }
}

impl<'r> Remains<'r> {
    fn is_left(&self, volume: &RecordedVolume) -> bool {
        self.volumes.iter().any(|own| own.recorded == volume)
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

    /// Plans the way back from the volumes, starting from the member that the user or an earlier run has chosen.
    pub(super) fn way_back(&self, chosen: Option<&str>) -> WayBack {
        let record = self.record;
        // A database that has run on these volumes since may have failed over.
        let has_run_since = record.restored || self.volumes.iter().any(|own| own.was_reused);
        let primary =
            record.primary.as_deref().filter(|_| record.primary_is_final && !has_run_since);
        Remnants {
            rule: self.rule(),
            members: self.members(),
            primary,
            chosen,
            missing: self.missing.clone(),
        }
        .plan()
    }

    /// Says what each source would bring back.
    pub(super) fn describe(&self) -> String {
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
            let doubt = if record.primary_is_final { "" } else { ", when firebreak last saw it" };
            lines.push(format!("  primary: {primary}{doubt}"));
        }
        lines.push(format!("  backup:  {}", describe_backup(record)));
        for volume in record.volumes.iter().filter(|volume| !self.is_left(volume)) {
            if let Some((_, cause)) = self.unusable.iter().find(|(own, _)| *own == volume) {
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
            .filter(|own| !self.is_left(own))
            .map(|own| &own.claim)
            .collect();
        let left = if gone.is_empty() {
            format!("{count} of {count} are left")
        } else {
            format!("{count} are left, but not those of {}", short_list(gone))
        };
        let way = self.way_back(None);
        if let Some(key) = way.lost_key() {
            format!("{left}, and are unreadable without {key}")
        } else if way.has_every_write() {
            format!("{left}, with every write up to the deletion")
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
