//! Spec of probes and circuit breakers.

use schemars::{JsonSchema, Schema};
use serde::{Deserialize, Serialize};

use super::sanctioned::TargetRole;
use super::sql::SqlFields;
use crate::api::common::values::DurationString;

/// A periodic check that succeeds or fails. Exactly one of `http`, `tcp`, `exec`, `sql`,
/// `prometheus` and `condition` must be set.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(extend("x-kubernetes-validations" = [{
    "rule": "[has(self.http), has(self.tcp), has(self.exec), has(self.sql), has(self.prometheus), has(self.condition)].filter(it, it).size() == 1",
    "message": "exactly one of http, tcp, exec, sql, prometheus and condition must be set",
}]))]
pub struct ProbeSpec {
    /// Name of the probe, unique within the experiment.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) name: String,
    /// Interval between attempts, at least `100ms`. Defaults to `5s`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) interval: Option<DurationString>,
    /// Timeout of one attempt, at most `interval`. Defaults to `2s`, or to `interval` if that is
    /// shorter.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) timeout: Option<DurationString>,
    /// Percentage of failed attempts above which the probe is breached while an experiment runs.
    /// Defaults to 25, and to no limit for `prometheus`, which has its own bounds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(max = 100))]
    pub(crate) max_failed_percent: Option<u32>,
    /// Sliding window over which `maxFailedPercent` is evaluated, from `interval` to `1h`. Defaults
    /// to `60s`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) over: Option<DurationString>,
    /// Sends an HTTP GET request.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) http: Option<HttpSpec>,
    /// Opens a TCP connection.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) tcp: Option<TcpSpec>,
    /// Runs a command in a pod.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) exec: Option<ExecSpec>,
    /// Runs a SQL query, or writes a row and reads it back.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) sql: Option<SqlSpec>,
    /// Checks that the result of a PromQL query is within bounds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) prometheus: Option<QuerySpec>,
    /// Checks a status condition of an object.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) condition: Option<ConditionProbeSpec>,
}

/// An HTTP GET request that must succeed.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
#[schemars(transform = add_authority_secret)]
pub(crate) struct HttpSpec {
    /// URL to request, with scheme `http` or `https`.
    #[schemars(length(min = 1, max = 2048))]
    pub(crate) url: String,
    /// Expected status code. Defaults to any from 200 to 299.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(range(min = 100, max = 599))]
    pub(crate) status: Option<u16>,
    /// Text that the response body must contain. By default the body is not checked.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 1024))]
    pub(crate) contains: Option<String>,
    /// Name of a ConfigMap or Secret whose `ca.crt` is the CA that signed the server's certificate.
    /// Defaults to the public CAs.
    #[serde(default, alias = "authoritySecret", skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) ca_secret: Option<String>,
    /// Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) ca_key: Option<String>,
    /// Token to send in the `Authorization` header.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) bearer_token: Option<SecretKeySpec>,
    /// Username and password to send in the `Authorization` header.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) basic_auth: Option<BasicAuthSpec>,
    /// Additional request headers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub(crate) headers: Vec<HeaderSpec>,
}

/// A value in a Secret.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct SecretKeySpec {
    /// Name of a Secret in the experiment's namespace.
    #[schemars(length(min = 1, max = 253))]
    pub(crate) secret: String,
    /// Key of the value. Defaults to `token`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) key: Option<String>,
}

/// Credentials for HTTP basic authentication.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct BasicAuthSpec {
    /// Name of a Secret in the experiment's namespace.
    #[schemars(length(min = 1, max = 253))]
    pub(crate) secret: String,
    /// Key of the username. Defaults to `username`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) username_key: Option<String>,
    /// Key of the password. Defaults to `password`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) password_key: Option<String>,
}

/// An HTTP request header. Exactly one of `value` and `valueFrom` must be set.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct HeaderSpec {
    /// Name of the header.
    #[schemars(length(min = 1, max = 128))]
    pub(crate) name: String,
    /// Value of the header.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(max = 4096))]
    pub(crate) value: Option<String>,
    /// Secret that holds the value of the header.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) value_from: Option<SecretKeySpec>,
}

/// The fields for authentication that `http` and `prometheus` probes share.
#[derive(Debug, Clone)]
pub(crate) struct HttpAuth {
    pub(crate) bearer_token: Option<SecretKeySpec>,
    pub(crate) basic_auth: Option<BasicAuthSpec>,
    pub(crate) headers: Vec<HeaderSpec>,
    pub(crate) ca_secret: Option<String>,
    pub(crate) ca_key: Option<String>,
}

impl From<&HttpSpec> for HttpAuth {
    fn from(spec: &HttpSpec) -> Self {
        Self {
            bearer_token: spec.bearer_token.clone(),
            basic_auth: spec.basic_auth.clone(),
            headers: spec.headers.clone(),
            ca_secret: spec.ca_secret.clone(),
            ca_key: spec.ca_key.clone(),
        }
    }
}

impl From<&QuerySpec> for HttpAuth {
    fn from(spec: &QuerySpec) -> Self {
        Self {
            bearer_token: spec.bearer_token.clone(),
            basic_auth: spec.basic_auth.clone(),
            headers: spec.headers.clone(),
            ca_secret: spec.ca_secret.clone(),
            ca_key: spec.ca_key.clone(),
        }
    }
}

/// Stored experiments may have the field under this name, which the API server would otherwise drop.
fn add_authority_secret(schema: &mut Schema) {
    let Some(properties) = schema.get_mut("properties") else {
        return;
    };
    properties["authoritySecret"] = properties["caSecret"].clone();
    properties["authoritySecret"]["description"] = "Deprecated alias of `caSecret`.".into();
}

/// A TCP connection that must be accepted.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct TcpSpec {
    /// Host to connect to.
    #[schemars(length(min = 1, max = 253))]
    pub(crate) host: String,
    /// Port to connect to.
    #[schemars(range(min = 1, max = 65535))]
    pub(crate) port: u16,
}

/// A command in a pod that must exit with status 0.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ExecSpec {
    /// Role of the member in which the command runs: `Replicas`, `Primary` or `Any`. The first
    /// ready member by name with that role is used.
    #[serde(default)]
    pub(crate) member: TargetRole,
    /// Container in which the command runs. Defaults to the one that `kubectl exec` would use.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) container: Option<String>,
    /// The command and its arguments. It is not run in a shell.
    #[schemars(length(min = 1, max = 64))]
    pub(crate) command: Vec<String>,
}

/// A SQL statement that must succeed. An empty string stands for an omitted field, whose default
/// comes from the operator of the experiment's database.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(from = "SqlFields", into = "SqlFields")]
pub(crate) struct SqlSpec {
    /// Wire protocol. It has no meaning if `engine_omitted` is set.
    pub(crate) engine: SqlEngine,
    /// Whether the spec omits `engine`.
    pub(crate) engine_omitted: bool,
    /// Host of the database server.
    pub(crate) host: String,
    /// Port of the database server. Defaults to the engine's standard port.
    pub(crate) port: Option<u16>,
    /// Name of the database.
    pub(crate) database: String,
    /// Name of the Secret with the username and password.
    pub(crate) credentials_secret: String,
    /// TLS mode.
    pub(crate) tls: SqlTlsMode,
    /// Operation to perform.
    pub(crate) mode: SqlProbeMode,
    /// Name of the user, if the Secret holds only a password.
    pub(crate) username: Option<String>,
    /// Key of the username in the Secret.
    pub(crate) username_key: Option<String>,
    /// Key of the password in the Secret.
    pub(crate) password_key: Option<String>,
    /// Name of a ConfigMap or Secret with the CA.
    pub(crate) ca_secret: Option<String>,
    /// Key of the CA certificate.
    pub(crate) ca_key: Option<String>,
    /// Name that certificates must have.
    pub(crate) server_name: Option<String>,
    /// Whether to read the replication state of each member.
    pub(crate) member_health: Option<bool>,
    /// Port of the database server in the members' pods.
    pub(crate) member_port: Option<u16>,
}

/// Wire protocol of a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum SqlEngine {
    /// PostgreSQL.
    PostgreSQL,
    /// MySQL, MariaDB and Percona.
    MySQL,
}

/// TLS mode of a SQL connection.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum SqlTlsMode {
    /// Encrypt, and verify the server's certificate.
    #[default]
    Verify,
    /// Encrypt without verifying the server's certificate.
    Encrypt,
    /// Do not encrypt.
    Disable,
}

/// Operation that a SQL probe performs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum SqlProbeMode {
    /// Select a constant.
    #[default]
    Read,
    /// Write a numbered row to the probe's own table `firebreak_probe` and read it back. At the
    /// end, report which rows were lost, duplicated or late.
    WriteThenRead,
}

/// A PromQL query and the bounds of its result. A missing result counts as a breach.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct QuerySpec {
    /// URL of the Prometheus server, with scheme `http` or `https`.
    #[schemars(length(min = 1, max = 2048))]
    pub(crate) url: String,
    /// The PromQL query. Every value in the result is checked.
    #[schemars(length(min = 1, max = 4096))]
    pub(crate) query: String,
    /// Upper bound: a value above this number is a breach.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) over: Option<f64>,
    /// Lower bound: a value below this number is a breach.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) under: Option<f64>,
    /// Time for which the value must be out of bounds to count as a breach. Defaults to three
    /// consecutive results. Missing results always count after three in a row.
    #[serde(default, skip_serializing_if = "Option::is_none", rename = "for")]
    pub(crate) lasting: Option<DurationString>,
    /// Name of a ConfigMap or Secret with the CA that signed the server's certificate. Defaults to
    /// the public CAs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) ca_secret: Option<String>,
    /// Key of the CA certificate in `caSecret`. Defaults to `ca.crt`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 253))]
    pub(crate) ca_key: Option<String>,
    /// Token to send in the `Authorization` header.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) bearer_token: Option<SecretKeySpec>,
    /// Username and password to send in the `Authorization` header.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) basic_auth: Option<BasicAuthSpec>,
    /// Additional request headers.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[schemars(length(max = 16))]
    pub(crate) headers: Vec<HeaderSpec>,
}

/// A status condition that an object must have.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct ConditionProbeSpec {
    /// API version of the object, including the group.
    #[schemars(length(min = 1, max = 253))]
    pub(crate) api_version: String,
    /// Kind of the object.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) kind: String,
    /// Name of the object.
    #[schemars(length(min = 1, max = 253))]
    pub(crate) name: String,
    /// Namespace of the object. Defaults to the experiment's namespace.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) namespace: Option<String>,
    /// Type of the condition.
    #[serde(rename = "type")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) of_type: String,
    /// Expected status of the condition. Defaults to `True`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schemars(length(min = 1, max = 63))]
    pub(crate) status: Option<String>,
}

/// A circuit breaker: a metric that must stay within its bounds while an experiment runs.
#[derive(Debug, Clone, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct BreakerSpec {
    /// Name of the circuit breaker, unique within the experiment.
    #[schemars(length(min = 1, max = 63))]
    pub(crate) name: String,
    /// The PromQL query and its bounds.
    pub(crate) prometheus: QuerySpec,
}
