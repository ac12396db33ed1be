//! The signs of the commonest outages, in a database that may still serve. They are facts of today, and no forecast.

use std::time::Duration;

use jiff::SignedDuration;
use serde_json::Value;

use super::{Assessment, age_of};
use crate::model::inventory::{ContainerTrouble, Pod, quantity_bytes};
use crate::operators::{Certificate, WalSettings, values_at};

/// A kill for memory counts for this long. The load that caused it often comes once a week.
const MEMORY_KILL_AGE: Duration = Duration::from_hours(7 * 24);
/// A container keeps restarting if it has done so this often, and last within this time.
const MANY_RESTARTS: u32 = 5;
const RESTART_AGE: Duration = Duration::from_hours(24);

/// A certificate is near its end this long before. cert-manager renews one of 90 days when 30 are left.
const CERTIFICATE_NOTICE: SignedDuration = SignedDuration::from_hours(14 * 24);
/// An operator renews its own a week before their end, so only then is something wrong.
const RENEWAL_OVERDUE: SignedDuration = SignedDuration::from_hours(3 * 24);

/// The parameter that limits the log which replication slots keep.
const SLOT_LIMIT: &str = "max_slot_wal_keep_size";
/// The parameters that each let the log grow to their size.
const LOG_SIZES: [&str; 4] = ["max_wal_size", "min_wal_size", "wal_keep_size", SLOT_LIMIT];

pub(crate) enum Omen<'a> {
    KilledForMemory(&'a Pod, &'a ContainerTrouble),
    KeepsRestarting(&'a Pod, &'a ContainerTrouble),
    /// The parameter at this path lets the log grow to `allowed` bytes, on a volume of `volume` bytes.
    LogExceedsVolume {
        parameter: String,
        allowed: u64,
        volume: u64,
    },
    /// A standby is away, and no limit at this path keeps its slot from filling the volume.
    SlotWithoutLimit {
        parameter: String,
        volume: Option<u64>,
    },
    CertificateEnds(Certificate),
}

impl<'a> Assessment<'a> {
    pub(crate) fn omens(self) -> Vec<Omen<'a>> {
        let mut omens = Vec::new();
        for pod in self.group.members.iter().map(|member| self.inventory.pod(*member)) {
            omens.extend(pod.troubles.iter().filter_map(|trouble| self.of_restarts(pod, trouble)));
        }

        let Some((resource, vitals)) = self.vitals() else { return omens };
        if let Some(settings) = &vitals.wal {
            omens.extend(self.of_log(resource, settings));
        }
        for certificate in (vitals.certificates)(resource) {
            let notice = if certificate.is_renewed { RENEWAL_OVERDUE } else { CERTIFICATE_NOTICE };
            if certificate.expires.duration_since(self.now) < notice {
                omens.push(Omen::CertificateEnds(certificate));
            }
        }
        omens
    }

    fn of_restarts(self, pod: &'a Pod, trouble: &'a ContainerTrouble) -> Option<Omen<'a>> {
        let age = age_of(trouble.exit.as_ref()?.time?, self.now)?;
        if trouble.is_out_of_memory() && age <= MEMORY_KILL_AGE {
            Some(Omen::KilledForMemory(pod, trouble))
        } else if trouble.restarts >= MANY_RESTARTS && age <= RESTART_AGE {
            Some(Omen::KeepsRestarting(pod, trouble))
        } else {
            None
        }
    }

    fn of_log(self, resource: &Value, settings: &WalSettings) -> Vec<Omen<'a>> {
        let parameter = |name: &str| {
            let mut paths = settings.parameters.iter().map(|path| format!("{path}.{name}"));
            paths.find_map(|path| Some((setting_bytes(values_at(resource, &path).first()?)?, path)))
        };

        // A claim that was grown by hand is larger than the resource says.
        let of_claims =
            self.group.members.iter().filter_map(|member| self.log_volume(*member)?.bytes).min();
        let declared = settings.volume_size.iter().find_map(|path| {
            values_at(resource, path).into_iter().filter_map(quantity_bytes).min()
        });
        let volume = of_claims.max(declared);

        let mut omens = Vec::new();
        for (allowed, parameter) in LOG_SIZES.into_iter().filter_map(parameter) {
            if let Some(volume) = volume.filter(|volume| allowed >= *volume) {
                omens.push(Omen::LogExceedsVolume { parameter, allowed, volume });
            }
        }

        let health = self.health();
        let lacks_standby = health.lacks_members() && health.is_serving() == Some(true);
        if lacks_standby && (settings.has_slots)(resource) && parameter(SLOT_LIMIT).is_none() {
            let parameter = format!("{}.{SLOT_LIMIT}", settings.parameters[0]);
            omens.push(Omen::SlotWithoutLimit { parameter, volume });
        }
        omens
    }
}

/// Reads a size of the log as PostgreSQL does: without a unit it is in megabytes. Returns `None` for -1, which sets no limit.
fn setting_bytes(value: &Value) -> Option<u64> {
    let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
    let text = text.trim();
    let (number, unit) =
        text.split_at(text.find(|letter: char| !letter.is_ascii_digit()).unwrap_or(text.len()));

    let shift = match unit.trim_start() {
        "B" => 0,
        "kB" => 10,
        "" | "MB" => 20,
        "GB" => 30,
        "TB" => 40,
        _ => return None,
    };
    Some(number.parse::<u64>().ok()?.saturating_mul(1 << shift))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn size_is_read_in_the_units_of_postgresql() {
        for (value, bytes) in [
            (json!("2GB"), Some(2 << 30)),
            (json!(" 512 MB"), Some(512 << 20)),
            (json!(1024), Some(1 << 30)),
            (json!("-1"), None),
            (json!("2Gi"), None),
        ] {
            assert_eq!(setting_bytes(&value), bytes, "{value}");
        }
    }

    #[test]
    fn random_text_is_a_size_only_if_it_starts_with_a_digit() {
        let pieces = ["9", "99999999999999999999", "-", " ", "GB", "TB", "é", "."];
        let mut rng = fastrand::Rng::with_seed(113);
        for _ in 0..2_000 {
            let text: String = (0..rng.usize(..5)).map(|_| rng.choice(pieces).unwrap()).collect();
            let is_size = setting_bytes(&json!(text)).is_some();
            assert!(!is_size || text.trim().starts_with('9'), "{text:?}");
        }
    }
}
