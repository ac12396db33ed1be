//! The signs of an outage in a Cluster: a full disk, and the ends of its certificates.

use jiff::Timestamp;
use serde_json::Value;

use crate::operators::{Certificate, Vitals, WalSettings};

pub(super) const VITALS: Vitals = Vitals {
    is_disk_full: |cluster| cluster["status"]["phase"] == "Not enough disk space",
    fence: Some("cnpg.io/fencedInstances"),
    memory_limit: Some("spec.resources.limits.memory"),
    certificates,
    wal: Some(WalSettings {
        parameters: &["spec.postgresql.parameters"],
        volume_size: &[
            "spec.walStorage.size",
            "spec.walStorage.pvcTemplate.resources.requests.storage",
            "spec.storage.size",
            "spec.storage.pvcTemplate.resources.requests.storage",
        ],
        has_slots: |cluster| {
            cluster["spec"]["replicationSlots"]["highAvailability"]["enabled"] != false
        },
    }),
};

fn certificates(cluster: &Value) -> Vec<Certificate> {
    let own = cluster["spec"]["certificates"].as_object();
    let is_named =
        |secret: &str| own.is_some_and(|fields| fields.values().any(|name| name == secret));

    let mut certificates = Vec::new();
    for (secret, end) in
        cluster["status"]["certificates"]["expirations"].as_object().into_iter().flatten()
    {
        // Go's default format, in which the name of the zone follows its offset.
        let without_zone =
            end.as_str().and_then(|text| text.rsplit_once(' ')).unwrap_or_default().0;
        if let Ok(expires) = Timestamp::strptime("%Y-%m-%d %H:%M:%S%.f %z", without_zone) {
            certificates.push(Certificate {
                secret: secret.clone(),
                expires,
                is_renewed: !is_named(secret),
            });
        }
    }
    certificates
}
