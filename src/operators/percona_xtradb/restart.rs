//! Starts a PerconaXtraDBCluster on its old volumes.

use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose, has_finalizer};
use crate::operators::percona::resources::Cluster;
use crate::operators::typed::Typed;
use crate::operators::{Restart, StartRule, percona};

pub(super) const RESTART: Restart = Restart {
    rule: |_| Some(StartRule::TogetherAfterFirst),
    step: |_| {
        Some(
            "Leave `spec.pxc.autoRecovery` on, so that the operator starts from the member with the newest data.",
        )
    },
    secrets,
    password_reset: Some(
        "put an `ALTER USER` statement for each user of the new Secret into the key init.sql of a Secret {name}-mysql-init, which each member runs when it starts",
    ),
    regenerated_copy: None,
};

/// Finalizers that delete the claims, and with them the Secret of the users.
pub(super) const DELETE_CLAIMS: &[&str] = &["percona.com/delete-pxc-pvc", "delete-pxc-pvc"];

fn secrets(resource: &Object) -> Vec<Need> {
    let default = format!("{}-secrets", resource.reference().name);
    let name = Cluster::of(resource.value()).secret.unwrap_or(&default);
    let is_deleted = DELETE_CLAIMS.iter().any(|finalizer| has_finalizer(resource, finalizer));
    let mut needs = vec![Need::secret(name, Purpose::Passwords, is_deleted)];
    needs.extend(percona::client_logins(resource));
    needs
}
