//! Starts a PerconaServerMongoDB on its old volumes, whose files the operator encrypts by default.

use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose, has_finalizer};
use crate::operators::TypedFields;
use crate::operators::percona::resources as shared;
use crate::operators::typed::{Typed, typed};
use crate::operators::{Restart, StartRule, percona};

typed! {
    struct Cluster<'v> {
        replsets: Vec<Replset<'v>> = "/spec/replsets",
        users_secret: Option<&'v str> = "/spec/secrets/users",
        key_secret: Option<&'v str> = "/spec/secrets/encryptionKey",
        vault_secret: &'v str = "/spec/secrets/vault",
    }

    struct Replset<'v> {
        configuration: &'v str = "/configuration",
    }
}

pub(super) fn typed_fields() -> TypedFields {
    vec![
        ("PerconaServerMongoDB", [Cluster::pointers(), shared::Cluster::pointers()].concat()),
        ("PerconaServerMongoDBBackup", shared::Backup::pointers()),
        ("PerconaServerMongoDBRestore", shared::Restore::pointers()),
    ]
}

pub(super) const RESTART: Restart = Restart {
    rule: |_| Some(StartRule::Together),
    secrets,
    // The reconcile in which the operator deletes the Secrets goes on to generate them again.
    regenerated_copy: Some("internal-{name}-users"),
    ..Restart::UNKNOWN
};

/// Finalizers that delete the claims, and with them the Secrets that the operator has generated.
pub(super) const DELETE_CLAIMS: &[&str] = &["percona.com/delete-psmdb-pvc", "delete-psmdb-pvc"];

fn deletes_secrets(resource: &Object) -> bool {
    DELETE_CLAIMS.iter().any(|finalizer| has_finalizer(resource, finalizer))
}

/// Returns the Secret with the key of the data files, unless they are not encrypted or Vault has the key.
pub(super) fn encryption_key(resource: &Object) -> Option<Need> {
    let cluster = Cluster::of(resource.value());
    let is_plain =
        |replset: &Replset<'_>| replset.configuration.contains("enableEncryption: false");
    if !cluster.vault_secret.is_empty() || cluster.replsets.iter().all(is_plain) {
        return None;
    }
    let default = format!("{}-mongodb-encryption-key", resource.reference().name);
    let name = cluster.key_secret.unwrap_or(&default);
    Some(Need::secret(name, Purpose::Key, name == default && deletes_secrets(resource)))
}

fn secrets(resource: &Object) -> Vec<Need> {
    let users = Cluster::of(resource.value()).users_secret;
    let users = users.unwrap_or("percona-server-mongodb-users");
    let passwords = Need::secret(users, Purpose::Passwords, deletes_secrets(resource));
    encryption_key(resource)
        .into_iter()
        .chain([passwords])
        .chain(percona::client_logins(resource))
        .collect()
}
