//! Serialized form of an SQL probe, in which the engine is optional.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator};
use serde::{Deserialize, Serialize};

use super::probe::{SqlEngine, SqlProbeMode, SqlSpec, SqlTlsMode};

/// A SQL statement that must succeed. Its login is also used to read the replication state of each
/// member. For databases of the CloudNativePG, Crunchy, Zalando, MariaDB and Percona operators, all
/// fields have defaults. For others, `engine`, `host`, `database` and `credentialsSecret` are required.
#[derive(Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(super) struct SqlFields {
    /// Wire protocol: `PostgreSQL`, or `MySQL` for MySQL, MariaDB and Percona.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    engine: Option<SqlEngine>,
    /// Host of the database server. Defaults to the operator's Service for writes.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[schemars(length(min = 1, max = 253))]
    host: String,
    /// Port of the database server. Defaults to the engine's standard port.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1, max = 65535))]
    port: Option<u16>,
    /// Name of the database. Defaults to the one that the database's resource names, or else that
    /// its operator creates.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[schemars(length(min = 1, max = 63))]
    database: String,
    /// Name of a Secret in the experiment's namespace with the username and password. Defaults to
    /// the one that the database's resource names, or else that its operator creates.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    #[schemars(length(min = 1, max = 253))]
    credentials_secret: String,
    /// `Verify` encrypts and verifies the server's certificate, `Encrypt` encrypts without
    /// verifying, and `Disable` turns TLS off. Defaults to `Verify`.
    #[serde(default)]
    tls: SqlTlsMode,
    /// `Read` selects a constant. `WriteThenRead` writes numbered rows to the table
    /// `firebreak_probe` and reads them back, to detect lost, duplicated or late rows. Defaults to
    /// `Read`.
    #[serde(default)]
    mode: SqlProbeMode,
    /// Name of the user, if `credentialsSecret` holds only a password.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 128))]
    username: Option<String>,
    /// Key of the username in `credentialsSecret`. Defaults to `username`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    username_key: Option<String>,
    /// Key of the password in `credentialsSecret`. Defaults to `password`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    password_key: Option<String>,
    /// Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
    /// the CA in `credentialsSecret`, then to the operator's CA if the host is the operator's
    /// Service, then to the public CAs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    ca_secret: Option<String>,
    /// Key of the CA certificate. Defaults to `ca.crt`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    ca_key: Option<String>,
    /// Name that the certificates of the server and of the members must have. Defaults to `host`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    server_name: Option<String>,
    /// Whether to log in to each member of the target to read its replication state. Defaults to
    /// true.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    member_health: Option<bool>,
    /// Port of the database server in the members' pods. Defaults to `port`, or to the engine's
    /// standard port if `port` is that of a well-known pooler or proxy.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 1, max = 65535))]
    member_port: Option<u16>,
}

impl From<SqlFields> for SqlSpec {
    fn from(it: SqlFields) -> Self {
        Self {
            engine: it.engine.unwrap_or(SqlEngine::PostgreSQL),
            engine_omitted: it.engine.is_none(),
            host: it.host,
            port: it.port,
            database: it.database,
            credentials_secret: it.credentials_secret,
            tls: it.tls,
            mode: it.mode,
            username: it.username,
            username_key: it.username_key,
            password_key: it.password_key,
            ca_secret: it.ca_secret,
            ca_key: it.ca_key,
            server_name: it.server_name,
            member_health: it.member_health,
            member_port: it.member_port,
        }
    }
}

impl Default for SqlSpec {
    fn default() -> Self {
        SqlFields::default().into()
    }
}

impl From<SqlSpec> for SqlFields {
    fn from(it: SqlSpec) -> Self {
        Self {
            engine: (!it.engine_omitted).then_some(it.engine),
            host: it.host,
            port: it.port,
            database: it.database,
            credentials_secret: it.credentials_secret,
            tls: it.tls,
            mode: it.mode,
            username: it.username,
            username_key: it.username_key,
            password_key: it.password_key,
            ca_secret: it.ca_secret,
            ca_key: it.ca_key,
            server_name: it.server_name,
            member_health: it.member_health,
            member_port: it.member_port,
        }
    }
}

impl JsonSchema for SqlSpec {
    fn schema_name() -> Cow<'static, str> {
        "SqlSpec".into()
    }

    fn json_schema(generator: &mut SchemaGenerator) -> Schema {
        SqlFields::json_schema(generator)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn serialization_adds_no_field() {
        for text in [
            r#"{"engine":"MySQL","host":"db","port":1,"database":"app","credentialsSecret":"login","tls":"Verify","mode":"Read"}"#,
            r#"{"tls":"Verify","mode":"Read"}"#,
        ] {
            let spec: SqlSpec = serde_json::from_str(text).unwrap();
            assert_eq!(serde_json::to_string(&spec).unwrap(), text);
        }
    }
}
