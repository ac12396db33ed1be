//! `firebreak backups --volumes`: lists the volumes that firebreak has retained. It needs nothing but volumes, so it also
//! works after an uninstall.

use std::io::Write;
use std::path::Path;

use anyhow::{anyhow, bail, ensure};
use jiff::Timestamp;
use serde::Serialize;
use serde_json::{Value, json};

use super::BackupsArgs;
use super::volumes_text::Listing;
use crate::api::history::database_record::DatabaseRecord;
use crate::base::advice::{Advice, AdvisedError, Destination, advice, command};
use crate::base::object::{Object, short_list};
use crate::cli::report::VERSION;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::{print_diagnostic, write_sanitized};
use crate::cluster::k8s::database_records::{NAMESPACE_LABEL, page, volume_ref};
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient};
use crate::model::assessment::{has_data_of, split_ordinal};
use crate::model::inventory::{FIRST_POLICY, INSPECTION_PREFIX};
use crate::recover::portable::disk_of;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct KeptVolume<'v> {
    pub(super) name: &'v str,
    pub(super) namespace: &'v str,
    pub(super) claim: &'v str,
    pub(super) size: &'v str,
    pub(super) phase: &'v str,
    pub(super) since: Option<Timestamp>,
    pub(super) first_policy: &'v str,
    /// Another volume on the same disk, whose data would go too.
    pub(super) shares_disk_with: Option<&'v str>,
    /// The deleted database whose data it has, unless that is back.
    needed_by: Option<String>,
    /// Gives it its first policy back, which frees it if it is released.
    command: Option<String>,
    /// Name of its database, or that of its claim if no record has it.
    pub(super) database: String,
    pub(super) role: Role,
    #[serde(skip)]
    created: Option<Timestamp>,
}

/// What a volume is to its database.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(super) enum Role {
    InUse,
    /// Its database replicates, and runs on other volumes that continue its data.
    Spare,
    /// Nothing shows that its data is anywhere else.
    OnlyCopy,
}

/// Returns the operations of a JSON patch that give a volume its first reclaim policy back.
pub(super) fn hand_back(phase: &str, first_policy: &str) -> Vec<Value> {
    vec![
        // The test makes the command fail if the volume has been bound or released since.
        json!({"op": "test", "path": "/status/phase", "value": phase}),
        json!({"op": "replace", "path": "/spec/persistentVolumeReclaimPolicy", "value": first_policy}),
        json!({"op": "remove", "path": annotation_path(FIRST_POLICY)}),
    ]
}

pub(super) fn annotation_path(key: &str) -> String {
    format!("/metadata/annotations/{}", key.replace('/', "~1"))
}

/// Whether two claims are those of different members of one database, or of the same member.
fn are_alike(one: &str, other: &str) -> bool {
    let without_ordinal = |claim: &str| {
        let (member, suffix) =
            claim.strip_suffix("-wal").map_or((claim, ""), |member| (member, "-wal"));
        split_ordinal(member).map(|(stem, _)| (stem.to_owned(), suffix))
    };
    without_ordinal(one).is_some() && without_ordinal(one) == without_ordinal(other)
}

/// Finds the database of each volume, and whether that has its data elsewhere.
fn classify(volumes: &mut [KeptVolume<'_>], records: &[DatabaseRecord]) {
    let has_volume =
        |record: &DatabaseRecord, name: &str| record.volumes.iter().any(|own| own.volume == name);
    let mut in_use = Vec::new();
    for volume in volumes.iter().filter(|volume| volume.phase == "Bound") {
        let live = records
            .iter()
            .find(|record| record.gone_at.is_none() && has_volume(record, volume.name));
        if let Some(record) = live {
            in_use.push((record, volume.claim, volume.created));
        }
    }
    for volume in volumes {
        let own: Vec<&DatabaseRecord> =
            records.iter().filter(|record| has_volume(record, volume.name)).collect();
        let deleted = own.iter().find(|record| record.gone_at.is_some() && !record.restored);
        volume.needed_by =
            deleted.map(|record| format!("{}/{}", record.namespace, record.database));
        let successor = in_use.iter().find(|(live, claim, created)| {
            // A database that was restored from a backup has none of the old volumes, and lacks their last writes.
            let continues =
                |old: &&DatabaseRecord| old.volumes.iter().any(|one| has_volume(live, &one.volume));
            // No record has the volume of a member that was replaced while the others ran.
            let has_replaced = live.namespace == volume.namespace
                && are_alike(claim, volume.claim)
                && created.is_some()
                && *created <= volume.since;
            if own.is_empty() { has_replaced } else { own.iter().any(continues) }
        });
        if let Some(record) = own.first().or(successor.map(|(live, ..)| live)) {
            volume.database.clone_from(&record.database);
        }
        let is_needed = own.iter().any(|record| !record.restored);
        if volume.phase == "Bound" {
            volume.role = Role::InUse;
        } else if volume.phase == "Released"
            && !is_needed
            && successor.is_some_and(|(live, ..)| has_data_of(live, volume.name, &own))
        {
            volume.role = Role::Spare;
        }
    }
}

impl<'v> KeptVolume<'v> {
    fn of(
        volume: &'v Object,
        disks: &[(&'v str, String)],
        destination: &Destination,
    ) -> Option<Self> {
        let text = |field: &str| {
            volume.value().pointer(field).and_then(|value| value.as_str()).unwrap_or_default()
        };
        let first_policy = volume
            .annotation(FIRST_POLICY)
            .filter(|_| text("/spec/persistentVolumeReclaimPolicy") == "Retain")?;
        let name = volume.reference().name.as_str();
        let disk = disk_of(volume);
        let overlaps = |other: &String| {
            !disk.is_empty() && other.starts_with(&disk) && Path::new(other).starts_with(&disk)
        };
        let shares_disk_with = disks
            .iter()
            .find(|(other, own)| *other != name && overlaps(own))
            .map(|(other, _)| *other);
        let patch = Value::from(hand_back(text("/status/phase"), first_policy));
        let claim = text("/spec/claimRef/name").trim_start_matches(INSPECTION_PREFIX);
        Some(Self {
            name,
            namespace: text("/spec/claimRef/namespace"),
            claim,
            database: claim.to_owned(),
            role: Role::OnlyCopy,
            created: text("/metadata/creationTimestamp").parse().ok(),
            size: text("/spec/capacity/storage"),
            phase: text("/status/phase"),
            since: text("/status/lastPhaseTransitionTime").parse().ok(),
            first_policy,
            shares_disk_with,
            needed_by: None,
            command: shares_disk_with.is_none().then(|| {
                command!("kubectl patch pv {} --type json -p {}", name, patch).line(destination)
            }),
        })
    }
}

impl BackupsArgs {
    pub(super) fn run_volumes(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let live = &self.cluster.live;
        let (listed, pages) = live.with_client(async |client| {
            let client = DynamicClient::new(client);
            let volumes = client.list(&volume_ref(""), "", Consistency::Latest).await;
            (volumes, client.list(&page(""), NAMESPACE_LABEL, Consistency::Latest).await)
        })?;
        let all = listed.map_err(|error| anyhow!("failed to list PersistentVolumes: {error}"))?;
        let disks: Vec<_> =
            all.iter().map(|volume| (volume.reference().name.as_str(), disk_of(volume))).collect();
        let destination = live.destination();
        let mut kept: Vec<_> =
            all.iter().filter_map(|volume| KeptVolume::of(volume, &disks, &destination)).collect();
        kept.retain(|volume| {
            self.namespace.as_ref().is_none_or(|wanted| wanted == volume.namespace)
        });
        // Without the records, every released volume counts as an only copy.
        let records = pages.iter().flatten().filter_map(|page| DatabaseRecord::of(page.value()));
        classify(&mut kept, &records.collect::<Vec<_>>());
        if let Some(name) = &self.name {
            kept.retain(|own| {
                *name == own.database || *name == format!("{}/{}", own.namespace, own.database)
            });
            if kept.is_empty() {
                bail!(AdvisedError(advice![
                    format!("firebreak keeps no volume of {name}; "),
                    command!("firebreak backups --volumes"),
                    " lists all"
                ]));
            }
            ensure!(
                kept.iter().all(|own| own.namespace == kept[0].namespace),
                "several namespaces have a database {name}, expected NAMESPACE/NAME"
            );
        }
        kept.sort_by_key(|volume| (volume.namespace, volume.claim, volume.since));
        if self.format == TableFormat::Json {
            crate::cli::report::write(out, &json!({"version": VERSION, "volumes": kept}))?;
        } else if kept.is_empty() {
            writeln!(
                out,
                "firebreak keeps no volume here. Volumes that were read: {}.",
                all.len()
            )?;
        } else {
            let listing = Listing { args: self, volumes: &kept, destination: &destination };
            write_sanitized(out, |out| writeln!(out, "{}", listing.text()))?;
        }
        self.mention_retained_volumes(&all);
        Ok(Outcome::from_counts(self.warn_of_reset_volumes(&all, &destination), 0))
    }

    /// Names the released volumes that stay by their own reclaim policy. They hold data too, but are not firebreak's.
    fn mention_retained_volumes(&self, all: &[Object]) {
        let retained = all.iter().filter(|volume| {
            let spec = &volume.value()["spec"];
            volume.value()["status"]["phase"] == "Released"
                && spec["persistentVolumeReclaimPolicy"] == "Retain"
                && volume.annotation(FIRST_POLICY).is_none()
                && self.namespace.iter().all(|wanted| spec["claimRef"]["namespace"] == **wanted)
        });
        let names = short_list(retained.map(|volume| {
            let claim = |field: &str| {
                volume.value()["spec"]["claimRef"][field].as_str().unwrap_or_default()
            };
            format!(
                "{} (of the claim {}/{})",
                volume.reference().name,
                claim("namespace"),
                claim("name")
            )
        }));
        if !names.is_empty() && self.name.is_none() {
            print_diagnostic(&format!(
                "note: these released volumes stay too, by their own reclaim policy: {names}; firebreak does not manage them"
            ));
        }
    }

    /// Names the volumes that firebreak retained and something has reset, and returns their number.
    fn warn_of_reset_volumes(&self, all: &[Object], destination: &Destination) -> usize {
        let is_reset = |volume: &&Object| {
            let spec = &volume.value()["spec"];
            volume.annotation(FIRST_POLICY).is_some()
                && spec["persistentVolumeReclaimPolicy"] != "Retain"
                && self
                    .namespace
                    .as_ref()
                    .is_none_or(|wanted| spec["claimRef"]["namespace"] == *wanted)
        };
        let reset: Vec<&Object> = all.iter().filter(is_reset).collect();
        for volume in &reset {
            let name = &volume.reference().name;
            let retain = command!(
                "kubectl patch pv {} -p {}",
                name,
                r#"{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}"#
            );
            let warning =
                format!("warning: the volume {name} is no longer retained; to keep it again");
            print_diagnostic(&Advice::run(warning, retain).sentence(destination));
        }
        reset.len()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::api::common::values::Rfc3339Time;
    use crate::api::history::database_record::RecordedVolume;

    /// Returns the record of a StatefulSet `db` whose members have these volumes.
    fn record(engine: &str, volumes: &[&str]) -> DatabaseRecord {
        let volume = |(ordinal, name): (usize, &&str)| RecordedVolume {
            volume: (*name).to_owned(),
            member: format!("db-{ordinal}"),
            ..RecordedVolume::default()
        };
        DatabaseRecord {
            api_version: "apps/v1".to_owned(),
            kind: "StatefulSet".to_owned(),
            namespace: "shop".to_owned(),
            database: "db".to_owned(),
            engine: engine.to_owned(),
            volumes: volumes.iter().enumerate().map(volume).collect(),
            ..DatabaseRecord::default()
        }
    }

    /// Whether the released volume `old` is spare, while `first` and `second` are in use.
    fn is_spare(records: &[DatabaseRecord]) -> bool {
        let volume = |name, claim, phase| KeptVolume {
            name,
            namespace: "shop",
            claim,
            size: "1Gi",
            phase,
            since: Some(Timestamp::MAX),
            first_policy: "Delete",
            shares_disk_with: None,
            needed_by: None,
            command: None,
            database: String::new(),
            role: Role::OnlyCopy,
            created: Some(Timestamp::MIN),
        };
        let mut volumes = [
            volume("old", "data-db-1", "Released"),
            volume("first", "data-db-0", "Bound"),
            volume("second", "data-db-1", "Bound"),
        ];
        classify(&mut volumes, records);
        volumes[0].role == Role::Spare
    }

    #[test]
    fn volume_of_a_replaced_member_is_spare_only_if_the_others_have_its_data() {
        assert!(is_spare(&[record("etcd", &["first", "second"])]));
        for engine in ["cassandra", "mariadb"] {
            assert!(!is_spare(&[record(engine, &["first", "second"])]), "{engine}");
        }
        assert!(!is_spare(&[]));
    }

    #[test]
    fn volume_that_may_be_of_a_former_primary_is_never_spare() {
        let mut cluster = DatabaseRecord {
            api_version: "postgresql.cnpg.io/v1".to_owned(),
            kind: "Cluster".to_owned(),
            ..record("postgresql", &["first", "second"])
        };
        assert!(!is_spare(std::slice::from_ref(&cluster)));

        cluster.standby_volumes.insert("old".to_owned());
        assert!(is_spare(&[cluster]));
    }

    #[test]
    fn volume_of_a_deleted_database_is_spare_only_once_that_runs_on_another_of_its_volumes() {
        let with_deleted = |volumes: &[&str], restored| {
            let deleted = DatabaseRecord {
                gone_at: Some(Rfc3339Time(Timestamp::MAX)),
                restored,
                ..record("etcd", volumes)
            };
            is_spare(&[deleted, record("etcd", &["first", "second"])])
        };
        assert!(with_deleted(&["first", "old"], true));
        assert!(!with_deleted(&["first", "old"], false));
        assert!(!with_deleted(&["gone", "old"], true));
    }
}
