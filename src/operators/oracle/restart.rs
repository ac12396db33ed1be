//! Starts an InnoDBCluster on its old volumes. No rule says which member the operator would start from.

use super::resources::Cluster;
use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose};
use crate::operators::Restart;
use crate::operators::typed::Typed;

pub(super) const RESTART: Restart = Restart {
    step: |_| {
        Some(
            "If the group does not form again, run `dba.rebootClusterFromCompleteOutage()` on the member with the most transactions.",
        )
    },
    secrets,
    ..Restart::UNKNOWN
};

fn secrets(resource: &Object) -> Vec<Need> {
    let name = &resource.reference().name;
    let of_root = Cluster::of(resource.value()).root_secret;
    // The resource owns those of the operator's own accounts.
    let generated = ["backup", "privsecrets", "router"]
        .map(|account| Need::secret(format!("{name}-{account}"), Purpose::Passwords, true));
    of_root
        .map(|secret| Need::secret(secret, Purpose::Passwords, false))
        .into_iter()
        .chain(generated)
        .collect()
}
