//! The login of a probe. It is never root, who can write to a read-only replica and would break its replication.

use serde_json::Value;

use crate::model::inventory::objects::lenient::text;
use crate::operators::{DefaultLogin, LoginNames, SqlDefaults, name_in};

pub(super) const SQL: SqlDefaults = SqlDefaults {
    is_mysql: true,
    service: "{name}-primary",
    // A standalone server has only this one.
    other_service: Some("{name}"),
    server_name: None,
    database: "",
    secret: "{name}-password",
    login: DefaultLogin::NamedInResource,
    ca_secrets: &["{name}-ca-bundle"],
    own_names,
};

fn own_names(mariadb: &Value) -> LoginNames {
    let spec = &mariadb["spec"];
    let has_replicas = spec["replication"]["enabled"] == true || spec["galera"]["enabled"] == true;
    let mut names = LoginNames {
        // The operator turns TLS on only if the whole section is missing.
        lacks_tls: spec["tls"].is_object() && spec["tls"]["enabled"] != true,
        has_other_proxy: !has_replicas,
        ..LoginNames::default()
    };

    // A user with a hashed password or a plugin has no password that a probe could send.
    let has_password = spec["passwordHashSecretKeyRef"].is_null()
        && spec["passwordPlugin"]["pluginNameSecretKeyRef"].is_null();
    if has_password
        && let Some(username) = name_in(&spec["username"])
        && let Some(database) = name_in(&spec["database"])
    {
        let reference = &spec["passwordSecretKeyRef"];
        let generated = format!("{}-password", text(mariadb, "/metadata/name"));
        names.secret = Some(name_in(&reference["name"]).unwrap_or(generated));
        names.password_key = name_in(&reference["key"]);
        names.username = Some(username);
        names.database = Some(database);
    }
    names
}
