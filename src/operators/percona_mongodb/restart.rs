//! Starts a PerconaServerMongoDB on its old volumes, whose files the operator encrypts by default.

use crate::base::object::Object;
use crate::model::inventory::objects::lenient::{list, text};
use crate::model::inventory::{Need, Purpose, has_finalizer};
use crate::operators::{Restart, StartRule, percona};
use serde_json::Value;

pub(super) const RESTART: Restart =
    Restart { rule: |_| Some(StartRule::Together), secrets, ..Restart::UNKNOWN };

/// Finalizers that delete the claims, and with them the Secrets that the operator has generated.
pub(super) const DELETE_CLAIMS: &[&str] = &["percona.com/delete-psmdb-pvc", "delete-psmdb-pvc"];

fn deletes_secrets(resource: &Object) -> bool {
    DELETE_CLAIMS.iter().any(|finalizer| has_finalizer(resource, finalizer))
}

/// Returns the Secret with the key of the data files, unless they are not encrypted or Vault has the key.
pub(super) fn encryption_key(resource: &Object) -> Option<Need> {
    let spec = &resource.value()["spec"];
    let is_plain =
        |replset: &Value| text(replset, "/configuration").contains("enableEncryption: false");
    if !text(spec, "/secrets/vault").is_empty() || list(spec, "/replsets").iter().all(is_plain) {
        return None;
    }
    let default = format!("{}-mongodb-encryption-key", resource.reference().name);
    let name = spec["secrets"]["encryptionKey"].as_str().unwrap_or(&default);
    Some(Need::secret(name, Purpose::Key, name == default && deletes_secrets(resource)))
}

fn secrets(resource: &Object) -> Vec<Need> {
    let users = resource.value()["spec"]["secrets"]["users"].as_str();
    let users = users.unwrap_or("percona-server-mongodb-users");
    let passwords = Need::secret(users, Purpose::Passwords, deletes_secrets(resource));
    encryption_key(resource)
        .into_iter()
        .chain([passwords])
        .chain(percona::client_logins(resource))
        .collect()
}
