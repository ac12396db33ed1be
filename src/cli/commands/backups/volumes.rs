//! `firebreak backups --volumes`: lists the volumes that firebreak has retained. It needs nothing but volumes, so it also
//! works after an uninstall.

use std::io::{self, Write};
use std::path::Path;

use anyhow::anyhow;
use jiff::Timestamp;
use serde::Serialize;
use serde_json::json;

use super::BackupsArgs;
use crate::api::history::database_record::DatabaseRecord;
use crate::base::calendar::format_age;
use crate::base::object::Object;
use crate::base::shell::shell_quote;
use crate::cli::inputs::kubectl::ClusterFlags;
use crate::cli::report::VERSION;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::columns::columns;
use crate::cli::terminal::output::TableFormat;
use crate::cli::terminal::sanitize::{print_diagnostic, write_sanitized};
use crate::cluster::k8s::database_records::{
    INSPECTION_PREFIX, WITHOUT_EXISTING, page, volume_ref,
};
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient};
use crate::model::assessment::age_of;
use crate::model::inventory::FIRST_POLICY;
use crate::run::restore::portable::disk_of;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct KeptVolume<'v> {
    name: &'v str,
    namespace: &'v str,
    claim: &'v str,
    size: &'v str,
    phase: &'v str,
    since: Option<Timestamp>,
    first_policy: &'v str,
    /// Another volume on the same disk, whose data would go too.
    shares_disk_with: Option<&'v str>,
    /// The deleted database whose data it has, unless that is back.
    needed_by: Option<String>,
    /// Gives it its first policy back, which frees it if it is released.
    command: Option<String>,
}

impl<'v> KeptVolume<'v> {
    fn of(volume: &'v Object, disks: &[(&'v str, String)], flags: &ClusterFlags) -> Option<Self> {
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
        // The test makes the command fail if the volume has been bound or released since.
        let patch = json!([
            {"op": "test", "path": "/status/phase", "value": text("/status/phase")},
            {"op": "replace", "path": "/spec/persistentVolumeReclaimPolicy", "value": first_policy},
            {"op": "remove", "path": format!("/metadata/annotations/{}", FIRST_POLICY.replace('/', "~1"))},
        ]);
        Some(Self {
            name,
            namespace: text("/spec/claimRef/namespace"),
            claim: text("/spec/claimRef/name").trim_start_matches(INSPECTION_PREFIX),
            size: text("/spec/capacity/storage"),
            phase: text("/status/phase"),
            since: text("/status/lastPhaseTransitionTime").parse().ok(),
            first_policy,
            shares_disk_with,
            needed_by: None,
            command: shares_disk_with.is_none().then(|| {
                format!(
                    "kubectl{flags} patch pv {} --type json -p {}",
                    shell_quote(name),
                    shell_quote(&patch.to_string())
                )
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
            (volumes, client.list(&page(""), WITHOUT_EXISTING, Consistency::Latest).await)
        })?;
        let all = listed.map_err(|error| anyhow!("failed to list PersistentVolumes: {error}"))?;
        let disks: Vec<_> =
            all.iter().map(|volume| (volume.reference().name.as_str(), disk_of(volume))).collect();
        let flags = ClusterFlags::of(live);
        let mut kept: Vec<_> =
            all.iter().filter_map(|volume| KeptVolume::of(volume, &disks, &flags)).collect();
        kept.retain(|volume| {
            self.namespace.as_ref().is_none_or(|wanted| wanted == volume.namespace)
        });
        let records = pages.iter().flatten().filter_map(|page| DatabaseRecord::of(page.value()));
        for record in records.filter(|record| !record.restored) {
            for volume in kept
                .iter_mut()
                .filter(|volume| record.volumes.iter().any(|own| own.volume == volume.name))
            {
                volume.needed_by = Some(format!("{}/{}", record.namespace, record.database));
            }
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
            write_sanitized(out, |out| {
                write_text(out, &kept, self.now.unwrap_or_else(Timestamp::now))
            })?;
        }
        Ok(Outcome::from_counts(self.warn_of_reset_volumes(&all, &flags), 0))
    }

    /// Names the volumes that firebreak retained and something has reset, and returns their number.
    fn warn_of_reset_volumes(&self, all: &[Object], flags: &ClusterFlags) -> usize {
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
            let name = shell_quote(&volume.reference().name);
            print_diagnostic(&format!(
                r#"warning: the volume {name} is no longer retained; to keep it again: kubectl{flags} patch pv {name} -p '{{"spec":{{"persistentVolumeReclaimPolicy":"Retain"}}}}'"#
            ));
        }
        reset.len()
    }
}

fn write_text(out: &mut dyn Write, volumes: &[KeptVolume<'_>], now: Timestamp) -> io::Result<()> {
    let mut rows =
        vec![["NAMESPACE", "CLAIM", "VOLUME", "SIZE", "STATE", "FOR"].map(str::to_owned)];
    for volume in volumes {
        let age =
            volume.since.and_then(|since| age_of(since, now)).map_or("-".to_owned(), format_age);
        rows.push(
            [volume.namespace, volume.claim, volume.name, volume.size, volume.phase, &age]
                .map(str::to_owned),
        );
    }
    write!(out, "{}", columns(&rows))?;
    let headings = [
        (
            true,
            "To free a released volume, which destroys its data for good (first see in `firebreak backups --deleted` whether its database is back):",
        ),
        (
            false,
            "To give a volume in use its first reclaim policy back, once no policy has keepVolumes for it:",
        ),
    ];
    for (is_released, heading) in headings {
        let mut own =
            volumes.iter().filter(|volume| (volume.phase == "Released") == is_released).peekable();
        if own.peek().is_some() {
            writeln!(out, "\n{heading}")?;
        }
        for volume in own {
            if let Some(database) = &volume.needed_by {
                writeln!(
                    out,
                    "  # {database} is deleted and not back, so the next volume may have the only copy of its data"
                )?;
            }
            match &volume.command {
                Some(command) => writeln!(out, "  {command}")?,
                None => writeln!(
                    out,
                    "  # leave {} as it is: {} has the same path or handle, and would lose its data",
                    volume.name,
                    volume.shares_disk_with.unwrap_or_default()
                )?,
            }
        }
    }
    Ok(())
}
