//! Reads the pools that Rook's CephBlockPools and CephFilesystems define.

use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::objects::lenient::{count, is_true, list, text};
use crate::model::inventory::{Inventory, Pod};

/// The name of a pool in Ceph, and its spec.
pub(super) type NamedPool<'w> = (String, &'w Value);

pub(super) fn block_pool(pool: &Object) -> NamedPool<'_> {
    let spec = &pool.value()["spec"];
    (spec["name"].as_str().unwrap_or(&pool.reference().name).to_owned(), spec)
}

/// Returns the pools of a CephFilesystem: first that of the metadata, and then those of the data.
pub(super) fn filesystem_pools<'w>(filesystem: &'w Object) -> Vec<NamedPool<'w>> {
    let prefix = &filesystem.reference().name;
    let spec = &filesystem.value()["spec"];
    let named = |pool: &'w Value, default: &str| match text(pool, "/name") {
        "" => (format!("{prefix}-{default}"), pool),
        name if is_true(spec, "/preservePoolNames") => (name.to_owned(), pool),
        name => (format!("{prefix}-{name}"), pool),
    };
    let mut pools = vec![named(&spec["metadataPool"], "metadata")];
    for (index, pool) in list(spec, "/dataPools").iter().enumerate() {
        pools.push(named(pool, &format!("data{index}")));
    }
    pools
}

/// How a Ceph pool spreads its data.
pub(super) struct Pool<'w> {
    copies: usize,
    /// The number of copies below which it blocks reads and writes.
    min_copies: usize,
    copies_per_domain: usize,
    pub(super) failure_domain: &'w str,
    pub(super) device_class: &'w str,
}

impl<'w> Pool<'w> {
    /// Reads the spec of a pool. What it omits is as by default in Rook and Ceph.
    pub(super) fn read(spec: &'w Value) -> Self {
        let number = |pointer| count(spec, pointer).filter(|number| *number > 0);
        let chunks = number("/erasureCoded/dataChunks").zip(number("/erasureCoded/codingChunks"));
        let replicas = number("/replicated/size").unwrap_or(3);
        let copies = chunks.map_or(replicas, |(data, coding)| data.saturating_add(coding));
        let by_default = chunks.map_or(replicas - replicas / 2, |(data, coding)| {
            data.saturating_add(u32::from(coding > 1))
        });
        Self {
            copies: copies as usize,
            min_copies: number("/parameters/min_size").unwrap_or(by_default) as usize,
            copies_per_domain: number("/replicated/replicasPerFailureDomain").unwrap_or(1) as usize,
            failure_domain: spec["failureDomain"]
                .as_str()
                .filter(|name| !name.is_empty())
                .unwrap_or("host"),
            device_class: text(spec, "/deviceClass"),
        }
    }

    /// Returns how many of these failure domains it can lose. Some of the data has its copies in each one that fails.
    pub(super) fn spare_domains(&self, domains: usize) -> usize {
        let placed = self.copies.min(domains.saturating_mul(self.copies_per_domain));
        placed.saturating_sub(self.min_copies) / self.copies_per_domain
    }

    /// Returns the failure domain of an OSD. One on a portable volume is a host of its own.
    pub(super) fn domain_of<'p>(&self, osd: &'p Pod, inventory: &'p Inventory) -> &'p str {
        let of_node = || {
            let node = inventory.node(osd.node?);
            match self.failure_domain {
                "osd" => Some(osd.name.as_str()),
                "zone" => Some(node.zone.as_str()).filter(|zone| !zone.is_empty()),
                _ => Some(node.name.as_str()),
            }
        };
        let labelled = osd.labels.get(&format!("topology-location-{}", self.failure_domain));
        labelled.or_else(of_node).or(osd.labels.get("failure-domain")).unwrap_or(&osd.name)
    }
}
