//! Custom resources of the supported database operators.

/// The custom resource with which an operator describes a database.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct DatabaseResource {
    pub(crate) group: &'static str,
    /// Kind in lower case.
    pub(crate) singular: &'static str,
    short_names: &'static [&'static str],
}

const fn resource(
    group: &'static str,
    singular: &'static str,
    short_names: &'static [&'static str],
) -> DatabaseResource {
    DatabaseResource {
        group,
        singular,
        short_names,
    }
}

/// One row for each operator.
pub(crate) const DATABASE_RESOURCES: &[DatabaseResource] = &[
    resource("acid.zalan.do", "postgresql", &["pg"]),
    resource("k8s.mariadb.com", "mariadb", &["mdb"]),
    resource("mysql.oracle.com", "innodbcluster", &["ic", "ics"]),
    resource("pgv2.percona.com", "perconapgcluster", &["pg"]),
    resource("postgres-operator.crunchydata.com", "postgrescluster", &[]),
    resource("postgresql.cnpg.io", "cluster", &[]),
    resource("ps.percona.com", "perconaservermysql", &["ps"]),
    resource("psmdb.percona.com", "perconaservermongodb", &["psmdb"]),
    resource("pxc.percona.com", "perconaxtradbcluster", &["pxc", "pxcs"]),
];

impl DatabaseResource {
    /// Returns the resource name used in URLs and RBAC rules.
    pub(crate) fn plural(&self) -> String {
        format!("{}s", self.singular)
    }

    /// Returns true if kubectl takes `name`, such as `pxc` or `clusters.postgresql.cnpg.io`, for this resource.
    pub(super) fn is_called(&self, name: &str) -> bool {
        let name = name.to_ascii_lowercase();
        let (name, qualifier) = name.split_once('.').unwrap_or((&name, self.group));
        let without_version = qualifier.split_once('.').map(|it| it.1);
        (qualifier == self.group || without_version == Some(self.group))
            && (name == self.singular || name == self.plural() || self.short_names.contains(&name))
    }
}
