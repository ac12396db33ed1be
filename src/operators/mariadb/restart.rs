//! Starts a MariaDB on its old volumes.

use serde_json::Value;

use super::resources::{Reference, Spec};
use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose};
use crate::operators::typed::Typed;
use crate::operators::{Restart, StartRule};

pub(super) const RESTART: Restart = Restart {
    // With Galera, the operator notices the old claims, and recovers from the member with the newest data.
    rule: |spec| Some(if replicates(spec) { StartRule::NamedPrimary } else { StartRule::Together }),
    step: |spec| {
        replicates(spec).then_some(
            "Set `spec.replication.primary.podIndex: {ordinal}` in its manifest. Any other member would lead without the last writes.",
        )
    },
    secrets,
    ..Restart::UNKNOWN
};

fn replicates(spec: &Value) -> bool {
    Spec::of(spec).replicates
}

/// The operator generates these without an owner, so they go only with the namespace.
fn secrets(resource: &Object) -> Vec<Need> {
    let name = &resource.reference().name;
    let spec = Spec::of_database(resource.value());
    let named = |reference: &Reference<'_>, suffix: &str| {
        reference.name.map_or_else(|| format!("{name}-{suffix}"), str::to_owned)
    };

    let mut names = Vec::new();
    if !spec.has_empty_root_password {
        names.push(named(&spec.root_secret, "root"));
    }
    if let Some(secret) = &spec.user_secret {
        names.push(named(secret, "password"));
    }
    if spec.replicates {
        names.push(named(&spec.replication_secret, "repl-password"));
    }
    names.into_iter().map(|secret| Need::secret(secret, Purpose::Passwords, false)).collect()
}
