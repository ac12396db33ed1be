//! Works out what is left of a deleted database, and what to make of it.

use std::collections::BTreeSet;

use anyhow::{bail, ensure};
use serde_json::{Value, json};

use super::{Session, Source, Stop};
use crate::api::history::database_record::{DatabaseRecord, RecordedVolume, objects};
use crate::base::object::Object;
use crate::cli::terminal::columns::short_list;
use crate::cluster::k8s::database_records::{INSPECTION_PREFIX, claim_ref, volume_ref};
use crate::model::inventory::UNDELETED_FROM;
use crate::operators::{CompanionKinds, Undelete};
use crate::run::restore::fields::merged;
use crate::run::restore::portable::disk_of;

/// A volume that still has the data of its claim.
pub(super) struct Remaining<'r> {
    pub(super) recorded: &'r RecordedVolume,
    pub(super) volume: Object,
    /// Whether this command has given it its claim back.
    is_rebound: bool,
    /// Whether a claim that the record does not know has had it since.
    was_reused: bool,
}

pub(super) struct Plan<'p> {
    pub(super) record: &'p DatabaseRecord,
    pub(super) source: Source,
    pub(super) volumes: Vec<&'p Remaining<'p>>,
    /// The number of volumes that are left alone.
    pub(super) spare: usize,
    /// What to create after the claims, in order. It is empty if the user has to do that.
    pub(super) objects: Vec<Object>,
    pub(super) left_out: &'p [String],
}

/// Whether its operator makes standbys from the primary.
pub(super) fn clones_standbys(record: &DatabaseRecord) -> bool {
    Undelete::of(&record.reference().group).is_some()
}

/// Returns the members of which every volume is left.
pub(super) fn whole_members<'r>(
    record: &'r DatabaseRecord,
    remains: &[Remaining<'_>],
) -> BTreeSet<&'r str> {
    let is_left = |volume: &RecordedVolume| remains.iter().any(|own| own.recorded == volume);
    let members = record
        .volumes
        .iter()
        .map(|volume| volume.member.as_str())
        .filter(|member| !member.is_empty());
    members
        .filter(|member| {
            record.volumes.iter().filter(|volume| volume.member == *member).all(is_left)
        })
        .collect()
}

/// Says what each source would bring back.
pub(super) fn describe_remains(record: &DatabaseRecord, remains: &[Remaining<'_>]) -> String {
    let time = record
        .gone_at
        .map(|time| format!(", as firebreak noted at {:.0}", time.0))
        .unwrap_or_default();
    let missing: Vec<&RecordedVolume> = record
        .volumes
        .iter()
        .filter(|volume| remains.iter().all(|own| own.recorded != *volume))
        .collect();
    let volumes = match (remains.len(), missing.len()) {
        (0, _) => "none is left".to_owned(),
        (count, 0) => format!("{count} of {count} are left, with every write up to the deletion"),
        (count, _) => format!(
            "{count} are left, but not those of {}; a standby's may lack the last writes",
            short_list(missing.iter().map(|volume| &volume.claim))
        ),
    };
    let backup = record.backup.as_ref().map_or("none is known".to_owned(), |backup| {
        let loss = backup.minutes_at_stake.map_or(
            "the later writes that were not archived".to_owned(),
            |minutes| {
                format!("up to {minutes} minute{} of writes", if minutes == 1 { "" } else { "s" })
            },
        );
        let threat = backup
            .threat
            .as_ref()
            .map(|threat| format!("; it may be gone: {threat}"))
            .unwrap_or_default();
        format!("from {:.0}, in {}; a restore loses {loss}{threat}", backup.time.0, backup.location)
    });
    let mut lines = vec![
        format!("{} was deleted{time}.", record.reference()),
        format!("  volumes: {volumes}"),
        format!("  backup:  {backup}"),
    ];
    let retained = missing.iter().filter(|volume| volume.retained && !volume.disk.is_empty());
    lines.extend(retained.map(|volume| {
        format!(
            "  {} was on the disk {}, which may still exist unless it was freed",
            volume.claim, volume.disk
        )
    }));
    lines.join("\n")
}

impl Session<'_> {
    pub(super) async fn remains<'r>(
        &self,
        record: &'r DatabaseRecord,
    ) -> anyhow::Result<Vec<Remaining<'r>>> {
        let mut remains = Vec::new();
        for recorded in &record.volumes {
            let Some(volume) = self.get(&volume_ref(&recorded.volume)).await? else { continue };
            let spec = &volume.value()["spec"];
            let holder = &spec["claimRef"];
            let holder_name = holder["name"].as_str().unwrap_or_default();
            let is_own = holder.is_null()
                || holder["namespace"] == record.namespace
                    && holder_name.trim_start_matches(INSPECTION_PREFIX) == recorded.claim;
            let claim = self.get(&claim_ref(&record.namespace, &recorded.claim)).await?;
            let claim = claim.filter(|own| {
                !super::steps::is_going(own, record)
                    && own.value()["spec"]["volumeName"] == recorded.volume
            });
            let is_rebound =
                claim.iter().any(|own| own.annotation(UNDELETED_FROM) == Some(&record.uid));
            let was_reused = !is_rebound
                && holder_name == recorded.claim
                && holder["uid"].as_str().is_some_and(|uid| uid != recorded.claim_uid);
            let stays = !volume.is_terminating()
                && (claim.is_some() || spec["persistentVolumeReclaimPolicy"] == "Retain");
            if is_own && stays && (recorded.disk.is_empty() || recorded.disk == disk_of(&volume)) {
                remains.push(Remaining { recorded, volume, is_rebound, was_reused });
            }
        }
        Ok(remains)
    }

    pub(super) async fn plan<'p>(
        &self,
        record: &'p DatabaseRecord,
        remains: &'p [Remaining<'p>],
    ) -> anyhow::Result<Plan<'p>> {
        let has_volumes = !whole_members(record, remains).is_empty();
        let present = self.get(&record.reference()).await?;
        let is_in_use = |own: &Remaining<'_>| {
            own.is_rebound || own.volume.value()["status"]["phase"] == "Bound"
        };
        // An earlier run may have chosen already.
        let begun = match present {
            Some(_) if !remains.iter().any(is_in_use) => Some(Source::Backup),
            _ => remains.iter().any(|own| own.is_rebound).then_some(Source::Volumes),
        };
        let source = self.args.from.or(begun).unwrap_or(if has_volumes {
            Source::Volumes
        } else {
            Source::Backup
        });
        ensure!(
            begun.is_none_or(|begun| begun == source),
            "an earlier run began with the other source; leave out --from, or first delete what it has created"
        );
        ensure!(
            self.args.primary.is_none() || source == Source::Volumes && clones_standbys(record),
            "--primary applies only to the volumes of {}; leave it out",
            Undelete::operator_names()
        );
        if source == Source::Backup {
            return from_backup(record, remains.len());
        }
        ensure!(has_volumes, Stop(vec!["No member has all of its volumes left.".to_owned()]));
        let mut volumes: Vec<&Remaining<'_>> = remains.iter().collect();
        if clones_standbys(record) {
            let primary = self.primary(record, remains)?;
            volumes.retain(|own| ["", primary].contains(&own.recorded.member.as_str()));
        }
        // A member that starts empty beside the others could become the one that they copy.
        let is_whole = clones_standbys(record) || remains.len() == record.volumes.len();
        let lacks_settings = record.left_out.iter().any(|field| field.contains(": spec."));
        let creates = is_whole && record.operated_by.is_none() && !lacks_settings;
        let objects =
            objects(&record.manifests).filter(|object| creates && !object.is("", "Namespace"));
        Ok(Plan {
            record,
            source,
            spare: remains.len() - volumes.len(),
            volumes,
            objects: prepared(objects, record, source)?,
            left_out: &record.left_out,
        })
    }

    /// The operator makes a primary of whichever member it is given, and nothing would show the rows that it lacks.
    fn primary<'p>(
        &'p self,
        record: &'p DatabaseRecord,
        remains: &'p [Remaining<'p>],
    ) -> anyhow::Result<&'p str> {
        let whole = whole_members(record, remains);
        let members: BTreeSet<&str> = record
            .volumes
            .iter()
            .map(|own| own.member.as_str())
            .filter(|member| !member.is_empty())
            .collect();
        let rebound = remains
            .iter()
            .find(|own| own.is_rebound && !own.recorded.member.is_empty())
            .map(|own| own.recorded.member.as_str());
        if let Some(chosen) = self.args.primary.as_deref().or(rebound) {
            ensure!(
                whole.contains(chosen),
                "--primary {chosen:?} is no member whose volumes are left, expected one of {}",
                short_list(&whole)
            );
            ensure!(
                rebound.is_none_or(|earlier| earlier == chosen),
                "an earlier run has bound another member's claims; leave out --primary, or first delete those claims"
            );
            return Ok(chosen);
        }
        let is_current = record.primary_is_final
            && !record.restored
            && !remains.iter().any(|own| own.was_reused);
        let known = record
            .primary
            .as_deref()
            .filter(|_| is_current)
            .or(members.first().copied().filter(|_| members.len() == 1));
        let cause = match known {
            Some(primary) if whole.contains(primary) => return Ok(primary),
            Some(primary) => format!("The volumes of its primary, {primary}, are gone."),
            None => "firebreak did not see which member was the primary at the end.".to_owned(),
        };
        bail!(Stop(vec![
            format!(
                "{cause} Starting from a member that is behind would lose rows without a sign."
            ),
            "To find out which has the newest data, run this, which mounts the volumes read-only:"
                .to_owned(),
            self.command(&record.uid, " --inspect"),
        ]))
    }
}

fn from_backup(record: &DatabaseRecord, spare: usize) -> anyhow::Result<Plan<'_>> {
    let Some(backup) = &record.backup else {
        bail!(Stop(vec![
            "No backup of it is on record, so firebreak cannot restore it.".to_owned()
        ]));
    };
    let name = format!("{}/{}", record.namespace, record.database);
    ensure!(
        !backup.manifests.is_empty(),
        Stop(vec!["firebreak cannot restore this kind of backup by itself. This prints its place and its settings:".to_owned(), format!("  firebreak backups --deleted {name}")])
    );
    let others = objects(&record.manifests).filter(|object| CompanionKinds::of(object).is_some());
    let objects = prepared(objects(&backup.manifests).chain(others), record, Source::Backup)?;
    Ok(Plan {
        record,
        source: Source::Backup,
        volumes: Vec::new(),
        spare,
        objects,
        left_out: &backup.left_out,
    })
}

/// Marks the objects, and removes what must not apply a second time.
fn prepared(
    objects: impl Iterator<Item = Object>,
    record: &DatabaseRecord,
    source: Source,
) -> anyhow::Result<Vec<Object>> {
    let prepare = |object: Object| {
        let spec = match object.reference().kind.as_str() {
            "Service" if object.value()["spec"]["clusterIP"] != "None" => {
                json!({"clusterIP": null, "clusterIPs": null})
            }
            "Deployment" | "Service" | "StatefulSet" => json!({}),
            kind => match Undelete::all()
                .find_map(|own| (own.prepare)(kind, source == Source::Volumes))
            {
                Some(spec) => spec,
                None => bail!("the record has a {kind}, which firebreak does not write there"),
            },
        };
        let patch: Value = json!({"metadata": {"namespace": record.namespace, "annotations": {UNDELETED_FROM: record.uid}}, "spec": spec});
        Ok(Object::new(merged(object.into_value(), &patch))?)
    };
    objects.map(prepare).collect()
}

impl Plan<'_> {
    pub(super) fn resource(&self) -> Option<&Object> {
        self.objects.iter().find(|object| *object.reference() == self.record.reference())
    }

    pub(super) fn describe(&self) -> String {
        let source = if self.source == Source::Volumes {
            "its volumes"
        } else {
            "its backup, without the last writes"
        };
        let mut lines = vec![
            format!("\nPlan: bring it back from {source}."),
            format!(
                "  create the namespace {} if it is gone, and give it its labels back",
                self.record.namespace
            ),
        ];
        lines.extend(self.volumes.iter().map(|own| {
            format!("  bind the volume {} to the claim {}", own.recorded.volume, own.recorded.claim)
        }));
        lines.extend(self.objects.iter().map(|object| format!("  create {}", object.reference())));
        let has_schedule = self.objects.iter().any(CompanionKinds::is_schedule);
        lines.extend(
            (self.source == Source::Backup && has_schedule)
                .then(|| "  start a first backup to its new archive".to_owned()),
        );
        lines.extend((self.spare > 0).then(|| {
            format!("  leave its other volumes ({}) as they are, as a second chance", self.spare)
        }));
        lines.extend(
            self.objects.is_empty().then(|| "  leave it to you to apply its manifest".to_owned()),
        );
        lines.extend(
            self.left_out
                .iter()
                .map(|field| format!("Not in the record, because it may be a credential: {field}")),
        );
        lines.join("\n")
    }
}
