//! Starts a postgresql resource on its old volumes. The operator deletes the state of Patroni with the resource.

use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::{Need, Purpose};
use crate::operators::{Restart, StartRule};

const SYSTEM_USERS: [&str; 2] = ["postgres", "standby"];

pub(super) const RESTART: Restart = Restart {
    rule: |_| Some(StartRule::PrimaryFirst),
    step: |_| {
        Some("Start it with `numberOfInstances: 1`, and add the others once that is the primary.")
    },
    secrets,
    password_reset: None,
};

/// Returns the Secrets of the users that the operator and Patroni log in as, and those of the clients, under their
/// default names.
fn secrets(resource: &Object) -> Vec<Need> {
    let name = &resource.reference().name;
    let secret = |user: &str, purpose| {
        let user = user.replace('_', "-");
        Need::secret(format!("{user}.{name}.credentials.postgresql.acid.zalan.do"), purpose, true)
    };

    let of_system = SYSTEM_USERS.iter().map(|user| secret(user, Purpose::Passwords));
    let clients = clients(&resource.value()["spec"]);
    of_system.chain(clients.iter().map(|user| secret(user, Purpose::ClientLogin))).collect()
}

/// Returns the users whose passwords the operator generates for clients.
fn clients(spec: &Value) -> Vec<String> {
    let mut users: Vec<String> = entries(&spec["users"]).map(|(user, _)| user.clone()).collect();
    users.retain(|user| !SYSTEM_USERS.contains(&user.as_str()));

    for (database, settings) in entries(&spec["preparedDatabases"]) {
        let schemas = entries(&settings["schemas"])
            .map(|(schema, settings)| (format!("{database}_{schema}"), settings));
        for (prefix, settings) in schemas.chain([(database.clone(), settings)]) {
            if settings["defaultUsers"] == true {
                users.extend(
                    ["owner", "reader", "writer"].map(|role| format!("{prefix}_{role}_user")),
                );
            }
        }
    }

    if spec["enableConnectionPooler"] == true || spec["enableReplicaConnectionPooler"] == true {
        users.push(spec["connectionPooler"]["user"].as_str().unwrap_or("pooler").to_owned());
    }
    users
}

fn entries(map: &Value) -> impl Iterator<Item = (&String, &Value)> {
    map.as_object().into_iter().flatten()
}
