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
    /// Name in the members' certificates, if they do not have that of the Service.
    pub(crate) server_name: Option<&'static str>,
    pub(crate) database: &'static str,
    pub(crate) secret: &'static str,
    pub(crate) login: DefaultLogin,
    /// Secrets with the CA, of which the first that exists is used.
    pub(crate) ca_secrets: &'static [&'static str],
    /// Reads the names that a resource gives in place of `database` and `secret`.
    pub(crate) own_names: fn(&Value) -> LoginNames,
}

/// The names that a database's resource sets for its application's login.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct LoginNames {
    pub(crate) database: Option<String>,
    pub(crate) secret: Option<String>,
    pub(crate) proxy: Option<OtherProxy>,
}

/// A proxy that a resource enables in place of its operator's default. The names follow that of the resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct OtherProxy {
    pub(crate) service: &'static str,
    pub(crate) ca_secret: &'static str,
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
    /// This read-only user, whose name is also the key of its password.
    ReadOnly(&'static str),
}
