//! PersistentVolumeClaims, stored as facts.

use std::sync::Arc;

use serde_json::Value;

use super::lenient::{list, string_map, text};
use crate::base::object::{Object, group_version};
use crate::cel::functions::approximate_quantity;
use crate::model::inventory::Owner;
use crate::model::inventory::cache::intern::{Interner, Labels};

/// A PersistentVolumeClaim.
#[derive(Debug, Clone, PartialEq)]
pub(in crate::model::inventory) struct StoredClaim {
    /// All of its owners, not only its controller. It is garbage-collected when the last one is gone.
    pub(in crate::model::inventory) owners: Box<[Arc<Owner>]>,
    pub(in crate::model::inventory) labels: Labels,
    pub(crate) bytes: Option<u64>,
    /// Whether it still waits for a volume.
    pub(crate) is_pending: bool,
    /// Whether its volume is gone.
    pub(in crate::model::inventory) is_lost: bool,
    pub(crate) is_terminating: bool,
}

impl StoredClaim {
    pub(in crate::model::inventory) fn from_object(
        object: &Object,
        interner: &mut Interner,
    ) -> Self {
        let claim = object.value();
        let owners = list(claim, "/metadata/ownerReferences").iter().map(|owner| {
            interner.owner(Owner {
                api_group: group_version(text(owner, "/apiVersion")).0.into(),
                kind: text(owner, "/kind").into(),
                name: text(owner, "/name").into(),
            })
        });
        Self {
            owners: owners.collect(),
            labels: interner.labels(&string_map(claim, "/metadata/labels")),
            bytes: storage_bytes(&claim["status"]["capacity"])
                .or_else(|| storage_bytes(&claim["spec"]["resources"]["requests"])),
            is_pending: claim["status"]["phase"] == "Pending",
            is_lost: claim["status"]["phase"] == "Lost",
            is_terminating: object.is_terminating(),
        }
    }
}

/// Returns the claims that the pods of a CronJob mount.
pub(crate) fn mounted_claims(cron_job: &Object) -> impl Iterator<Item = &str> {
    let volumes = list(cron_job.value(), "/spec/jobTemplate/spec/template/spec/volumes").iter();
    volumes.filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str())
}

/// Returns the `storage` in a list of resources.
pub(super) fn storage_bytes(resources: &Value) -> Option<u64> {
    quantity_bytes(&resources["storage"])
}

/// Returns a quantity, such as `10Gi`, as a number of bytes.
#[expect(
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "the conversion saturates"
)]
pub(crate) fn quantity_bytes(quantity: &Value) -> Option<u64> {
    let bytes = quantity.as_str().map_or(quantity.as_f64(), approximate_quantity)?;
    Some(bytes.round() as u64)
}
