//! Starts a postgresql resource on its old volumes. The operator deletes the state of Patroni with the resource.

use std::collections::BTreeMap;

use serde_json::Value;

use super::login::secret_name;
use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose};
use crate::operators::typed::{Typed, typed};
use crate::operators::{Restart, StartRule, TypedFields};

typed! {
    struct Cluster<'v> {
        users: BTreeMap<&'v str, &'v Value> = "/spec/users",
        databases: BTreeMap<&'v str, PreparedDatabase<'v>> = "/spec/preparedDatabases",
        has_pooler: bool = "/spec/enableConnectionPooler",
        has_replica_pooler: bool = "/spec/enableReplicaConnectionPooler",
        pooler_user: Option<&'v str> = "/spec/connectionPooler/user",
    }

    struct PreparedDatabase<'v> {
        has_default_users: bool = "/defaultUsers",
        schemas: BTreeMap<&'v str, PreparedSchema> = "/schemas",
    }

    struct PreparedSchema {
        has_default_users: bool = "/defaultUsers",
    }
}

pub(super) fn typed_fields() -> TypedFields {
    vec![("postgresql", Cluster::pointers())]
}

const SYSTEM_USERS: [&str; 2] = ["postgres", "standby"];

pub(super) const RESTART: Restart = Restart {
    rule: |_| Some(StartRule::PrimaryFirst),
    step: |_| {
        Some("Start it with `numberOfInstances: 1`, and add the others once that is the primary.")
    },
    secrets,
    ..Restart::UNKNOWN
};

/// Returns the Secrets of the users that the operator and Patroni log in as, and those of the clients, under their
/// default names.
fn secrets(resource: &Object) -> Vec<Need> {
    let name = &resource.reference().name;
    let secret = |user: &str, purpose| Need::secret(secret_name(user, name), purpose, true);

    let of_system = SYSTEM_USERS.iter().map(|user| secret(user, Purpose::Passwords));
    let clients = clients(&Cluster::of(resource.value()));
    of_system.chain(clients.iter().map(|user| secret(user, Purpose::ClientLogin))).collect()
}

/// Returns the users whose passwords the operator generates for clients.
fn clients(cluster: &Cluster<'_>) -> Vec<String> {
    let listed = cluster.users.keys().filter(|user| !SYSTEM_USERS.contains(user));
    let mut users: Vec<String> = listed.map(|user| (*user).to_owned()).collect();

    let mut add_default_users = |prefix: &str| {
        users.extend(["owner", "reader", "writer"].map(|role| format!("{prefix}_{role}_user")));
    };
    for (name, database) in &cluster.databases {
        for (schema, _) in database.schemas.iter().filter(|(_, schema)| schema.has_default_users) {
            add_default_users(&format!("{name}_{schema}"));
        }
        if database.has_default_users {
            add_default_users(name);
        }
    }

    if cluster.has_pooler || cluster.has_replica_pooler {
        users.push(cluster.pooler_user.unwrap_or("pooler").to_owned());
    }
    users
}
