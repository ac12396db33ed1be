//! The names with which a probe logs in to a database.

use serde_json::Value;

use super::DatabaseOperator;
use crate::base::object::Object;

/// Default names that an SQL probe needs. `{name}` and `{namespace}` are those of the database.
#[derive(Debug)]
pub(crate) struct SqlDefaults {
    /// Whether the protocol is MySQL's, and not PostgreSQL's.
    pub(crate) is_mysql: bool,
    /// Service that leads to the primary.
    pub(crate) service: &'static str,
    /// Service of a proxy that a resource can enable in place of the operator's default.
    pub(crate) other_service: Option<&'static str>,
    /// Name in the members' certificates, if they do not have that of the Service.
    pub(crate) server_name: Option<&'static str>,
    pub(crate) database: &'static str,
    pub(crate) secret: &'static str,
    pub(crate) login: DefaultLogin,
    /// Secrets with the CAs of the members and of a proxy. All that exist are trusted.
    pub(crate) ca_secrets: &'static [&'static str],
    /// Reads the names that a resource gives in place of `database` and `secret`.
    pub(crate) own_names: fn(&Value) -> LoginNames,
}

/// The names that a database's resource sets for its application's login.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct LoginNames {
    pub(crate) database: Option<String>,
    pub(crate) secret: Option<String>,
    /// The user, if its Secret holds only a password.
    pub(crate) username: Option<String>,
    pub(crate) password_key: Option<String>,
    /// Whether its servers accept no TLS.
    pub(crate) lacks_tls: bool,
    /// Whether clients connect to `other_service`.
    pub(crate) has_other_proxy: bool,
    /// The Secrets in place of `ca_secrets`, if the resource names any.
    pub(crate) ca_secrets: Vec<String>,
}

impl LoginNames {
    /// Returns those of a database's custom resource, if it sets any.
    pub(crate) fn of(resource: &Object) -> Option<Self> {
        let operator = DatabaseOperator::of_resource(resource)?;
        Some((operator.sql.as_ref()?.own_names)(resource.value()))
            .filter(|names| *names != Self::default())
    }
}

pub(in crate::operators) fn name_in(value: &Value) -> Option<String> {
    value.as_str().filter(|name| !name.is_empty()).map(str::to_owned)
}

/// The login in an operator's Secret.
#[derive(Debug, Clone, Copy)]
pub(crate) enum DefaultLogin {
    /// The application's user, whose name is under this key.
    Application(&'static str),
    /// The application's user, which exists only if the resource names it.
    NamedInResource,
    /// This read-only user, whose name is also the key of its password.
    ReadOnly(&'static str),
}
