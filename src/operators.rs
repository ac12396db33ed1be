//! The facts about each database operator that several modules need.
//!
//! Code that reads or writes an operator's own objects is in a file of its name: in
//! `inventory::database`, `backup::dialect` and `run::restore`.

/// A database operator, and the custom resource with which it describes a database.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct DatabaseOperator {
    pub(crate) group: &'static str,
    /// Kind in lower case.
    pub(crate) singular: &'static str,
    short_names: &'static [&'static str],
    /// Values of the label `app.kubernetes.io/name` on the operator's own pods.
    pub(crate) app_names: &'static [&'static str],
    /// Whether the members elect their primary through the API server.
    pub(crate) needs_api_server: bool,
    /// Whether the operator does not notice that a force-killed primary is gone.
    pub(crate) needs_grace_period: bool,
    pub(crate) proxies: Option<ProxyLabels>,
    /// Label with a different value on each member, if they are not those of a StatefulSet.
    pub(crate) member_label: Option<&'static str>,
    /// Label of the VolumeSnapshots that the operator takes.
    pub(crate) snapshot_label: Option<&'static str>,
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

const fn operator(
    group: &'static str,
    singular: &'static str,
    short_names: &'static [&'static str],
    app_names: &'static [&'static str],
) -> DatabaseOperator {
    DatabaseOperator {
        group,
        singular,
        short_names,
        app_names,
        needs_api_server: false,
        needs_grace_period: false,
        proxies: None,
        member_label: None,
        snapshot_label: None,
    }
}

const PERCONA_PROXIES: Option<ProxyLabels> = Some(ProxyLabels {
    database: "app.kubernetes.io/instance",
    role: "app.kubernetes.io/component",
    roles: &["haproxy", "mongos", "proxysql", "router"],
});
const PGBOUNCER: Option<ProxyLabels> = Some(ProxyLabels {
    database: "postgres-operator.crunchydata.com/cluster",
    role: "postgres-operator.crunchydata.com/role",
    roles: &["pgbouncer"],
});

/// API group of CloudNativePG's Barman Cloud plugin.
pub(crate) const BARMAN_PLUGIN_GROUP: &str = "barmancloud.cnpg.io";
/// Label of the Service of a CloudNativePG plugin.
pub(crate) const PLUGIN_LABEL: &str = "cnpg.io/pluginName";

/// One row for each operator.
#[rustfmt::skip]
pub(crate) const DATABASE_OPERATORS: &[DatabaseOperator] = &[
    DatabaseOperator {
        needs_api_server: true,
        ..operator("acid.zalan.do", "postgresql", &["pg"], &["postgres-operator"])
    },
    DatabaseOperator {
        snapshot_label: Some("physicalbackup.k8s.mariadb.com/name"),
        ..operator("k8s.mariadb.com", "mariadb", &["mdb"], &["mariadb-operator"])
    },
    DatabaseOperator {
        proxies: Some(ProxyLabels { database: "mysql.oracle.com/cluster", role: "component", roles: &["mysqlrouter"] }),
        ..operator("mysql.oracle.com", "innodbcluster", &["ic", "ics"], &["mysql-operator"])
    },
    DatabaseOperator {
        needs_api_server: true,
        proxies: PGBOUNCER,
        ..operator("pgv2.percona.com", "perconapgcluster", &["pg"], &["percona-postgresql-operator", "pg-operator"])
    },
    DatabaseOperator {
        needs_api_server: true,
        proxies: PGBOUNCER,
        ..operator("postgres-operator.crunchydata.com", "postgrescluster", &[], &["pgo", "postgres-operator"])
    },
    DatabaseOperator {
        needs_api_server: true,
        needs_grace_period: true,
        proxies: Some(ProxyLabels { database: "cnpg.io/cluster", role: "cnpg.io/podRole", roles: &["pooler"] }),
        member_label: Some("cnpg.io/instanceName"),
        snapshot_label: Some("cnpg.io/backupName"),
        ..operator("postgresql.cnpg.io", "cluster", &[], &["cloudnative-pg"])
    },
    DatabaseOperator {
        proxies: PERCONA_PROXIES,
        ..operator("ps.percona.com", "perconaservermysql", &["ps"], &["percona-server-mysql-operator", "ps-operator"])
    },
    DatabaseOperator {
        proxies: PERCONA_PROXIES,
        ..operator("psmdb.percona.com", "perconaservermongodb", &["psmdb"], &["percona-server-mongodb-operator", "psmdb-operator"])
    },
    DatabaseOperator {
        proxies: PERCONA_PROXIES,
        ..operator("pxc.percona.com", "perconaxtradbcluster", &["pxc", "pxcs"], &["percona-xtradb-cluster-operator", "pxc-operator"])
    },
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

/// Chart names of operators. Helm puts the release name in front.
pub(crate) const OPERATOR_CHARTS: &[&str] = &[
    "cloudnative-pg",
    "mariadb-operator",
    "pg-operator",
    "postgres-operator",
    "ps-operator",
    "psmdb-operator",
    "pxc-operator",
];

impl DatabaseOperator {
    /// Returns the operator of an API group.
    pub(crate) fn of(group: &str) -> Option<&'static Self> {
        DATABASE_OPERATORS
            .iter()
            .find(|operator| operator.group == group)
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
