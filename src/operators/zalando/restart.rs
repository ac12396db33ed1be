//! Starts a postgresql resource on its old volumes. The operator deletes the state of Patroni with the resource.

use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose};
use crate::operators::{Restart, StartRule};

pub(super) const RESTART: Restart = Restart {
    rule: |_| Some(StartRule::PrimaryFirst),
    step: |_| {
        Some("Start it with `numberOfInstances: 1`, and add the others once that is the primary.")
    },
    secrets,
    password_reset: None,
};

/// Returns the Secrets of the users that the operator and Patroni log in as, under their default names.
fn secrets(resource: &Object) -> Vec<Need> {
    let name = &resource.reference().name;
    let secret = |user| format!("{user}.{name}.credentials.postgresql.acid.zalan.do");
    ["postgres", "standby"].map(|user| Need::secret(secret(user), Purpose::Passwords, true)).into()
}
