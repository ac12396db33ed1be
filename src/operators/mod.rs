//! The facts about each database operator, in one file for each.
//!
//! Code that reads or writes an operator's own objects is in a file of its name: in
//! `inventory::database`, `backup::dialect` and `run::restore`.

mod interface;
pub(crate) mod cnpg;
pub(crate) mod crunchy;
pub(crate) mod mariadb;
pub(crate) mod oracle;
pub(crate) mod percona;
pub(crate) mod zalando;
pub(crate) mod percona_postgresql;
mod pgbackrest;
pub(crate) mod percona_mysql;
pub(crate) mod percona_mongodb;
pub(crate) mod percona_xtradb;
pub(crate) mod velero;

use serde_json::Value;

use crate::base::object::Object;
pub(crate) use interface::data::{ClaimDeletion, LogicalDatabase};
use interface::data::{DataFacts, RestoreResource};
pub(crate) use interface::settings::{BudgetSetting, Settings, SpreadSetting, values_at};

/// A database operator, and the custom resource with which it describes a database.
#[derive(Debug)]
pub(crate) struct DatabaseOperator {
    pub(crate) group: &'static str,
    pub(crate) kind: &'static str,
    /// Kind in lower case.
    pub(crate) singular: &'static str,
    short_names: &'static [&'static str],
    /// Values of the label `app.kubernetes.io/name` on the operator's own pods.
    pub(crate) app_names: &'static [&'static str],
    /// Name of its chart. Helm puts the release name in front.
    pub(crate) chart: Option<&'static str>,
    /// The namespaced kinds that firebreak may watch, with their resources, by API group.
    pub(crate) watched: &'static [(&'static str, &'static [(&'static str, &'static str)])],
    pub(crate) cluster_scoped: &'static [&'static str],
    pub(crate) sources: FactSources,
    /// Whether the members elect their primary through the API server.
    pub(crate) needs_api_server: bool,
    /// Whether the operator promotes a standby as soon as the primary's pod object is gone.
    pub(crate) needs_grace_period: bool,
    /// Whether no standby is promoted while the operator is down.
    pub(crate) performs_failover: bool,
    pub(crate) proxies: Option<ProxyLabels>,
    /// Label with a different value on each member, if they are not those of a StatefulSet.
    pub(crate) member_label: Option<&'static str>,
    /// Label of the VolumeSnapshots that the operator takes.
    pub(crate) snapshot_label: Option<&'static str>,
    pub(crate) sql: Option<SqlDefaults>,
    pub(crate) backup: Option<BackupResource>,
    pub(crate) settings: Settings,
    pub(crate) data: DataFacts,
}

/// The labels that identify the proxies of a database.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ProxyLabels {
    /// Label whose value they share with its members.
    pub(crate) database: &'static str,
    pub(crate) role: &'static str,
    /// Values of `role` that mean proxy.
    pub(crate) roles: &'static [&'static str],
}

/// The fields from which the facts about a database are read, in words.
#[derive(Debug)]
pub(crate) struct FactSources {
    pub(crate) leader: &'static str,
    pub(crate) quorum: &'static str,
    pub(crate) backup: &'static str,
}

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
        let operator = DATABASE_OPERATORS
            .iter()
            .find(|operator| resource.is(operator.group, operator.kind))?;
        Some((operator.sql.as_ref()?.own_names)(resource.value()))
            .filter(|names| *names != Self::default())
    }
}

fn name_in(value: &Value) -> Option<String> {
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

/// The custom resource that requests a backup.
#[derive(Debug)]
pub(crate) struct BackupResource {
    pub(crate) kind: &'static str,
    pub(crate) version: &'static str,
    /// Builds the spec from the database and the backups in its namespace. Returns `None` if no
    /// backup storage is configured.
    pub(crate) spec: fn(&Object, &[Object]) -> Option<Value>,
    pub(crate) completion: Completion,
}

/// The way in which a backup object reports completion.
#[derive(Debug)]
pub(crate) enum Completion {
    /// A state field and a completion timestamp.
    StateField {
        state: &'static str,
        succeeded: &'static str,
        failed: &'static [&'static str],
        finished: &'static str,
    },
    /// A `Complete` condition, which is also true for a failed backup. The inventory must therefore
    /// also show that the backup produced data.
    CompleteCondition,
}

/// All operators, in the order of their API groups.
pub(crate) const DATABASE_OPERATORS: &[DatabaseOperator] = &[
    zalando::OPERATOR,
    mariadb::OPERATOR,
    oracle::OPERATOR,
    percona::POSTGRESQL,
    crunchy::OPERATOR,
    cnpg::OPERATOR,
    percona::MYSQL,
    percona::MONGODB,
    percona::XTRADB,
];

/// ServiceAccount names of database operators, from their manifests and charts. They may be in any
/// namespace. Operators are free to act on their databases: one that cannot replace a pod never
/// finishes a rollout and leaves the database half updated.
pub const OPERATORS: &[&str] = &[
    // Percona
    "percona-postgresql-operator",
    "percona-server-mongodb-operator",
    "percona-server-mysql-operator",
    "percona-xtradb-cluster-operator",
    // CloudNativePG: from its manifest, and from its chart with the documented release names
    "cloudnative-pg",
    "cnpg-cloudnative-pg",
    "cnpg-manager",
    // Crunchy
    "pgo",
    "postgres-operator-crunchydata",
    // Zalando
    "postgres-operator",
    "zalando-postgres-operator",
    // Oracle
    "mysql-operator-sa",
    // MariaDB
    "mariadb-operator",
    "mariadb-operator-controller-manager",
];

impl DatabaseOperator {
    /// The values of the fields that an operator's file omits.
    const PLAIN: Self = Self {
        group: "",
        kind: "",
        singular: "",
        short_names: &[],
        app_names: &[],
        chart: None,
        watched: &[],
        cluster_scoped: &[],
        sources: FactSources { leader: "", quorum: "", backup: "" },
        needs_api_server: false,
        needs_grace_period: false,
        performs_failover: false,
        proxies: None,
        member_label: None,
        snapshot_label: None,
        sql: None,
        backup: None,
        settings: Settings::WORKLOAD,
        data: DataFacts::NONE,
    };

    /// Returns the operator of an API group.
    pub(crate) fn of(group: &str) -> Option<&'static Self> {
        DATABASE_OPERATORS.iter().find(|operator| operator.group == group)
    }

    /// Returns the resource name used in URLs and RBAC rules.
    pub(crate) fn plural(&self) -> String {
        format!("{}s", self.singular)
    }

    /// Returns true if kubectl takes `name`, such as `pxc` or `clusters.postgresql.cnpg.io`, for this resource.
    pub(crate) fn is_called(&self, name: &str) -> bool {
        let name = name.to_ascii_lowercase();
        let (name, qualifier) = name.split_once('.').unwrap_or((&name, self.group));
        let without_version = qualifier.split_once('.').map(|it| it.1);
        (qualifier == self.group || without_version == Some(self.group))
            && (name == self.singular || name == self.plural() || self.short_names.contains(&name))
    }
}
