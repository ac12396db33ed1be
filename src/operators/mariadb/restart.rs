//! Starts a MariaDB on its old volumes.

use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose};
use crate::operators::{Restart, StartRule};
use serde_json::Value;

pub(super) const RESTART: Restart = Restart {
    // With Galera, the operator notices the old claims, and recovers from the member with the newest data.
    rule: |spec| Some(if replicates(spec) { StartRule::NamedPrimary } else { StartRule::Together }),
    step: |spec| {
        replicates(spec).then_some(
            "Set `spec.replication.primary.podIndex: {ordinal}` in its manifest. Any other member would lead without the last writes.",
        )
    },
    secrets,
    password_reset: None,
};

fn replicates(spec: &Value) -> bool {
    spec["replication"]["enabled"] == true
}

/// The operator generates these without an owner, so they go only with the namespace.
fn secrets(resource: &Object) -> Vec<Need> {
    let name = &resource.reference().name;
    let spec = &resource.value()["spec"];
    let named = |reference: &Value, suffix: &str| {
        reference["name"].as_str().map_or_else(|| format!("{name}-{suffix}"), str::to_owned)
    };
    let mut names = Vec::new();
    if spec["rootEmptyPassword"] != true {
        names.push(named(&spec["rootPasswordSecretKeyRef"], "root"));
    }
    if spec["passwordSecretKeyRef"].is_object() {
        names.push(named(&spec["passwordSecretKeyRef"], "password"));
    }
    if replicates(spec) {
        names.push(named(
            &spec["replication"]["replica"]["replPasswordSecretKeyRef"],
            "repl-password",
        ));
    }
    names.into_iter().map(|secret| Need::secret(secret, Purpose::Passwords, false)).collect()
}
