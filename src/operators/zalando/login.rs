//! The login of a probe.

use serde_json::Value;

use crate::model::inventory::objects::lenient::text;
use crate::operators::{DefaultLogin, LoginNames, SqlDefaults};

pub(super) const SQL: SqlDefaults = SqlDefaults {
    is_mysql: false,
    service: "{name}",
    other_service: None,
    server_name: None,
    database: "postgres",
    secret: "postgres.{name}.credentials.postgresql.acid.zalan.do",
    login: DefaultLogin::Application("username"),
    // Each member makes a self-signed certificate when it starts.
    ca_secrets: &[],
    own_names,
};

/// Returns the default name of the Secret with a user's password.
pub(super) fn secret_name(user: &str, cluster: &str) -> String {
    format!("{}.{cluster}.credentials.postgresql.acid.zalan.do", user.replace('_', "-"))
}

/// The superuser is used only if no database has an owner that can log in.
fn own_names(cluster: &Value) -> LoginNames {
    let spec = &cluster["spec"];

    for (database, owner) in spec["databases"].as_object().into_iter().flatten() {
        if let Some(owner) = owner.as_str()
            && has_secret(owner, spec)
        {
            return LoginNames {
                database: Some(database.clone()),
                secret: Some(secret_name(owner, text(cluster, "/metadata/name"))),
                ..LoginNames::default()
            };
        }
    }
    LoginNames::default()
}

fn has_secret(user: &str, spec: &Value) -> bool {
    let Some(flags) = spec["users"].get(user) else { return false };
    let mut flags = flags.as_array().into_iter().flatten().filter_map(Value::as_str);

    // With a dot in its name, a user may have its Secret in another namespace.
    !user.contains('.') && !flags.any(|flag| flag.eq_ignore_ascii_case("nologin"))
}
