//! Starts a PerconaServerMySQL on its old volumes. No rule says which member the operator would start from.

use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose, has_finalizer};
use crate::operators::Restart;
use crate::operators::percona::resources::Cluster;
use crate::operators::typed::Typed;

pub(super) const RESTART: Restart = Restart { secrets, ..Restart::UNKNOWN };

/// Finalizer that deletes the claims, and with them the Secret of the users.
pub(super) const DELETE_CLAIMS: &str = "percona.com/delete-mysql-pvc";

fn secrets(resource: &Object) -> Vec<Need> {
    let default = format!("{}-secrets", resource.reference().name);
    let name = Cluster::of(resource.value()).secret.unwrap_or(&default);
    vec![Need::secret(name, Purpose::Passwords, has_finalizer(resource, DELETE_CLAIMS))]
}
