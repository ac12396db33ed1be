//! Says what a request would destroy.

use super::{DataLoss, Effect};
use crate::model::inventory::{ClaimState, DataVolume, Writer};

/// Number of names in a list, after which the rest is counted.
pub(super) const MAX_NAMED: usize = 5;

/// Formats a size in the largest binary unit that it has, as Kubernetes writes quantities.
#[expect(clippy::cast_precision_loss, reason = "only one decimal is shown")]
pub(crate) fn format_size(bytes: u64) -> String {
    let units = [(40, "Ti"), (30, "Gi"), (20, "Mi"), (10, "Ki")];
    let Some((shift, unit)) = units.into_iter().find(|(shift, _)| bytes >> shift > 0) else {
        return bytes.to_string();
    };
    let amount = format!("{:.1}", bytes as f64 / f64::from(shift).exp2());
    format!("{}{unit}", amount.trim_end_matches(".0"))
}

pub(crate) fn name_list<'n>(names: impl IntoIterator<Item = &'n str>) -> String {
    let mut names: Vec<&str> = names.into_iter().collect();
    names.dedup();
    match names.split_at_checked(MAX_NAMED) {
        Some((named, rest)) if !rest.is_empty() => {
            format!("{} and {} more", named.join(", "), rest.len())
        }
        Some(_) | None => names.join(", "),
    }
}

fn volume_list(volumes: &[&DataVolume]) -> String {
    let mut volumes = volumes.to_vec();
    volumes.sort_by_key(|volume| &volume.claim);
    volumes.dedup_by_key(|volume| volume.claim.clone());
    let noun = if volumes.len() == 1 { "volume" } else { "volumes" };
    let bytes: Option<u64> = volumes.iter().map(|volume| volume.bytes).sum();
    let size = bytes.map(|bytes| format!(" of {}", format_size(bytes))).unwrap_or_default();
    let total = if volumes.len() > 1 && bytes.is_some() { " in all" } else { "" };
    let names = name_list(volumes.iter().map(|volume| volume.claim.as_str()));
    format!("{} {noun}{size}{total} ({names})", volumes.len())
}

impl DataLoss<'_> {
    /// Returns the volumes that hold data and are not destroyed.
    pub(crate) fn kept_volumes(&self) -> Vec<&DataVolume> {
        let holding = self.data.volumes.iter().filter(|own| own.state == ClaimState::InUse);
        holding.filter(|own| self.volumes.iter().all(|lost| lost.claim != own.claim)).collect()
    }

    /// Describes the loss, as a sentence whose subject is the request.
    pub(crate) fn describe(&self) -> String {
        let group = self.group;
        let volumes = if self.volumes.is_empty() {
            "its volumes".to_owned()
        } else {
            volume_list(&self.volumes)
        };
        if let Some(key) = self.lost_key() {
            return format!(
                "makes all data of {group} unreadable, because {key} goes too: {volumes}"
            );
        }
        match &self.effect {
            Effect::Kept => self.describe_kept(),
            Effect::Detached => {
                format!("takes a claim that the database needs, but {}", self.describe_kept())
            }
            Effect::SpareCopy if self.volumes.is_empty() => format!("destroys no data of {group}"),
            Effect::SpareCopy
                if group.database.iter().any(|own| {
                    own.standbys.is_empty() && matches!(own.writer, Writer::Known(_))
                }) =>
            {
                format!(
                    "destroys a replica's copy of {group}, which you may have to seed again from the primary: {volumes}"
                )
            }
            Effect::AllData if self.is_kept_by_firebreak() => {
                format!("takes all data from {group}, and leaves it in kept volumes: {volumes}")
            }
            Effect::SpareCopy => format!("destroys a copy that {group} can rebuild: {volumes}"),
            Effect::AllData => format!("destroys all data of {group}: {volumes}"),
            Effect::UpToOperator => {
                format!("lets the operator of {group} delete all its data: {volumes}")
            }
            Effect::Primary => format!(
                "destroys the data of a member that may be the primary of {group}: {volumes}"
            ),
            Effect::LastCopy => format!(
                "may destroy the last good copy of {group}, because no other member is healthy and keeps its volumes: {volumes}"
            ),
            Effect::Quorum => {
                format!("destroys a copy that the quorum of {group} needs: {volumes}")
            }
            Effect::Overwrite => format!("replaces the data of {group} with a backup"),
            Effect::Drop(name) => format!("drops the database {name} in {group}"),
            Effect::Backup => format!("deletes the data of the latest backup of {group}"),
        }
    }

    fn describe_kept(&self) -> String {
        let group = self.group;
        let kept = self.kept_volumes();
        let retained: Option<Vec<&str>> =
            kept.iter().map(|volume| volume.retained_as.as_deref()).collect();
        match retained {
            _ if self.data.volumes.is_empty() => format!("keeps the volumes of {group}"),
            _ if kept.is_empty() => format!("destroys no data of {group}, whose claims hold none"),
            Some(names) => {
                format!(
                    "keeps the data of {group} in the retained PersistentVolumes {}",
                    name_list(names)
                )
            }
            None => format!("keeps the data of {group} in {}", volume_list(&kept)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn size_has_the_largest_unit_and_at_most_one_decimal() {
        let sizes = [512, 1 << 20, 1536 << 20, 40 << 30, 1_000_000_000_000];
        assert_eq!(sizes.map(format_size), ["512", "1Mi", "1.5Gi", "40Gi", "931.3Gi"]);
    }
}
