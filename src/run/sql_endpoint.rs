//! Resolves an SQL probe to the server and Secrets that it uses. Omitted fields come from
//! the names that operators give their Services and Secrets by default.

use crate::api::experiment::probe::{SqlEngine, SqlProbeMode, SqlSpec, SqlTlsMode};
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::operators::{DatabaseOperator, DefaultLogin, SqlDefaults};

/// Default Secret keys.
pub(crate) const USERNAME_KEY: &str = "username";
pub(crate) const PASSWORD_KEY: &str = "password";
pub(crate) const CA_KEY: &str = "ca.crt";

/// Joins the names of an operator's CA Secrets in the `caSecret` of a probe. No name of a Secret has it.
pub(super) const CA_SEPARATOR: &str = ",";

/// Ports of poolers and proxies, on which members do not listen: Patroni's HAProxy, PgBouncer,
/// Pgpool-II, the HAProxy of the Percona operators, MaxScale, ProxySQL and MySQL Router.
const PROXY_PORTS: [u16; 10] = [5000, 5001, 6432, 9999, 3307, 3309, 4006, 6033, 6446, 6447];

/// An SQL server and the way to log in to it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SqlEndpoint {
    pub(crate) engine: SqlEngine,
    pub(crate) host: String,
    pub(crate) port: u16,
    /// Port on the members' pods; `None` if the probe must not log in to them.
    pub(crate) member_port: Option<u16>,
    pub(crate) database: String,
    pub(crate) tls: SqlTlsMode,
    /// Name that the certificate must have.
    pub(crate) server_name: String,
    pub(crate) login: SqlLogin,
    /// Whether it is the operator's own address for writes, and not one that may lead to a replica.
    pub(crate) leads_to_writer: bool,
}

/// Locations of the credentials and the CA.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SqlLogin {
    pub(crate) secret: String,
    /// Name of the user. If `None`, it is under `username_key`.
    pub(crate) username: Option<String>,
    pub(crate) username_key: String,
    pub(crate) password_key: String,
    pub(crate) ca_key: String,
    pub(crate) ca: CaSource,
}

/// Source of the CA, in addition to the credentials Secret.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum CaSource {
    /// The credentials Secret, or else the public CAs.
    Credentials,
    /// The credentials Secret, or else all of these Secrets of the operator that exist.
    Operator(Vec<String>),
    /// This ConfigMap or Secret.
    Named(String),
}

/// A field that is omitted and has no default.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct MissingField {
    pub(crate) name: &'static str,
    pub(crate) expected: String,
}

/// An operator's defaults, applied to one database.
struct Defaults<'a> {
    operator: &'static SqlDefaults,
    engine: SqlEngine,
    name: &'a str,
    namespace: &'a str,
}

impl<'a> Defaults<'a> {
    fn of(database: &'a SubjectSpec, namespace: &'a str) -> Option<Self> {
        let operator = operator_defaults(database)?;
        Some(Self {
            operator,
            engine: if operator.is_mysql { SqlEngine::MySQL } else { SqlEngine::PostgreSQL },
            name: &database.name,
            namespace: database.namespace.as_deref().unwrap_or(namespace),
        })
    }

    fn expand(&self, template: &str) -> String {
        let named = template.replace("{name}", self.name);
        named.replace("{namespace}", self.namespace)
    }

    fn host_of(&self, service: &str) -> String {
        format!("{}.{}.svc", self.expand(service), self.namespace)
    }

    /// Whether `host` is a name of one of the operator's Services, with or without the cluster's domain.
    fn is_service(&self, host: &str) -> bool {
        let services = [Some(self.operator.service), self.operator.other_service];
        services.into_iter().flatten().any(|service| {
            let full = self.host_of(service);
            let rest = host.strip_prefix(&full);
            rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
                || full.strip_suffix(".svc") == Some(host)
        })
    }
}

/// Returns what firebreak knows about the logins of a database's operator.
pub(super) fn operator_defaults(database: &SubjectSpec) -> Option<&'static SqlDefaults> {
    let (kind, group) = database.kind_and_group();
    let operator = DatabaseOperator::all().find(|operator| {
        operator.kind == kind && group.is_none_or(|group| group == operator.group)
    })?;
    operator.sql.as_ref()
}

/// Returns the host of the proxy that a database's resource can enable in place of the default one.
pub(super) fn other_proxy_host(database: &SubjectSpec, namespace: &str) -> Option<String> {
    let defaults = Defaults::of(database, namespace)?;
    Some(defaults.host_of(defaults.operator.other_service?))
}

impl SqlEndpoint {
    /// Resolves a probe of an experiment in `namespace` whose `spec.database` is `database`.
    pub(crate) fn resolve(
        spec: &SqlSpec,
        database: Option<&SubjectSpec>,
        namespace: &str,
    ) -> Result<Self, Vec<MissingField>> {
        let defaults = database.and_then(|it| Defaults::of(it, namespace));
        // The defaults describe the target, so they do not apply to a probe of another engine.
        let defaults = defaults.filter(|it| spec.engine_omitted || it.engine == spec.engine);
        let defaults = defaults.as_ref();
        let missing = missing_fields(spec, defaults, namespace);
        if !missing.is_empty() {
            return Err(missing);
        }
        let engine = defaults.map_or(spec.engine, |it| it.engine);
        let standard_port = match engine {
            SqlEngine::PostgreSQL => 5432,
            SqlEngine::MySQL => 3306,
        };
        let direct_port = spec.port.filter(|it| !PROXY_PORTS.contains(it));
        let member_port = spec.member_port.or(direct_port).unwrap_or(standard_port);
        let host = or_default(&spec.host, defaults.map(|it| it.host_of(it.operator.service)));
        let default_name = defaults
            .filter(|_| spec.host.is_empty())
            .and_then(|it| Some(it.expand(it.operator.server_name?)));
        let server_name = spec.server_name.clone().or(default_name);
        let database = defaults.map(|it| it.expand(it.operator.database));
        Ok(Self {
            engine,
            port: spec.port.unwrap_or(standard_port),
            member_port: (spec.member_health != Some(false)).then_some(member_port),
            database: or_default(&spec.database, database),
            tls: spec.tls,
            server_name: server_name.unwrap_or_else(|| host.clone()),
            login: login(spec, &host, defaults.filter(|it| it.namespace == namespace)),
            leads_to_writer: defaults.is_some_and(|defaults| defaults.is_service(&host))
                && spec.port.is_none_or(|port| port == standard_port),
            host,
        })
    }
}

fn or_default(value: &str, default: Option<String>) -> String {
    let default = default.filter(|_| value.is_empty());
    default.unwrap_or_else(|| value.to_owned())
}

fn login(spec: &SqlSpec, host: &str, defaults: Option<&Defaults<'_>>) -> SqlLogin {
    let default_login = defaults.filter(|_| spec.credentials_secret.is_empty());
    let (username, username_key, password_key) = match default_login.map(|it| it.operator.login) {
        None | Some(DefaultLogin::NamedInResource) => (None, USERNAME_KEY, PASSWORD_KEY),
        Some(DefaultLogin::Application(key)) => (None, key, PASSWORD_KEY),
        Some(DefaultLogin::ReadOnly(user)) => {
            let user = spec.username.as_deref().unwrap_or(user);
            (Some(user), USERNAME_KEY, user)
        }
    };
    let key = |set: &Option<String>, default: &str| set.as_deref().unwrap_or(default).to_owned();
    let username = username.filter(|_| spec.username_key.is_none());
    let secret = default_login.map(|it| it.expand(it.operator.secret));
    let ca = match (&spec.ca_secret, defaults) {
        _ if spec.tls != SqlTlsMode::Verify => CaSource::Credentials,
        (Some(names), Some(defaults))
            if names.contains(CA_SEPARATOR) && defaults.is_service(host) =>
        {
            CaSource::Operator(names.split(CA_SEPARATOR).map(str::to_owned).collect())
        }
        (Some(name), _) => CaSource::Named(name.clone()),
        (None, Some(it)) if it.is_service(host) && !it.operator.ca_secrets.is_empty() => {
            CaSource::Operator(it.operator.ca_secrets.iter().map(|name| it.expand(name)).collect())
        }
        (None, _) => CaSource::Credentials,
    };
    SqlLogin {
        secret: or_default(&spec.credentials_secret, secret),
        username: spec.username.as_deref().or(username).map(str::to_owned),
        username_key: key(&spec.username_key, username_key),
        password_key: key(&spec.password_key, password_key),
        ca_key: key(&spec.ca_key, CA_KEY),
        ca,
    }
}

fn missing_fields(
    spec: &SqlSpec,
    defaults: Option<&Defaults<'_>>,
    namespace: &str,
) -> Vec<MissingField> {
    let secret = ("credentialsSecret", spec.credentials_secret.is_empty(), "the name of a Secret");
    let database = ("database", spec.database.is_empty(), "a database");
    let writes = spec.mode == SqlProbeMode::WriteThenRead;
    let (required, reason) = match defaults {
        None => {
            let engine = ("engine", spec.engine_omitted, "PostgreSQL or MySQL");
            let host = ("host", spec.host.is_empty(), "a host");
            let kinds = DatabaseOperator::by_group()
                .filter(|operator| operator.sql.is_some())
                .map(|operator| operator.kind)
                .collect::<Vec<_>>()
                .join(", ");
            let reason = format!("it has a default only if spec.database is one of: {kinds}");
            (vec![engine, host, database, secret], reason)
        }
        Some(it) if writes && matches!(it.operator.login, DefaultLogin::ReadOnly(_)) => {
            let reason = "the operator creates no user or database for writes";
            (vec![database, secret], reason.to_owned())
        }
        Some(it) if it.namespace != namespace => {
            let reason = "probes read Secrets only in the experiment's namespace";
            (vec![secret], reason.to_owned())
        }
        Some(_) => return Vec::new(),
    };
    let missing = required.into_iter().filter(|(_, omitted, _)| *omitted);
    let field = |(name, _, expected): (&'static str, bool, &str)| MissingField {
        name,
        expected: format!("{expected}, because {reason}"),
    };
    missing.map(field).collect()
}

/// Whether the members of a database with the inventory's `engine` may be servers of `protocol`.
/// An engine that a user named freely may be either.
pub(crate) fn may_serve(engine: &str, protocol: SqlEngine) -> bool {
    let has = |parts: &[&str]| parts.iter().any(|it| engine.contains(it));
    if has(&["postgres"]) {
        protocol == SqlEngine::PostgreSQL
    } else if has(&["mysql", "mariadb", "percona"]) {
        protocol == SqlEngine::MySQL
    } else {
        !crate::model::inventory::engines().contains(&engine)
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn resolve(kind: &str, spec: Value) -> SqlEndpoint {
        let database = serde_json::from_value(json!({"kind": kind, "name": "db"})).unwrap();
        let spec = serde_json::from_value(spec).unwrap();
        SqlEndpoint::resolve(&spec, Some(&database), "shop").unwrap()
    }

    #[test]
    fn empty_probe_gets_the_names_of_the_operator() {
        let pgo = "db-primary.shop.svc:5432/db as db-pguser-db[user,password], \
                   db-primary.shop.svc by Operator([\"db-cluster-cert\"])";
        for (kind, expected) in [
            (
                "Cluster.postgresql.cnpg.io",
                "db-rw.shop.svc:5432/app as db-app[username,password], \
                 db-rw.shop.svc by Operator([\"db-ca\"])",
            ),
            ("PostgresCluster", pgo),
            ("PerconaPGCluster", pgo),
            (
                "PerconaXtraDBCluster",
                "db-haproxy.shop.svc:3306/mysql as db-secrets[monitor,monitor], \
                 db-pxc by Operator([\"db-ssl-internal\", \"db-ssl\"])",
            ),
            (
                "PerconaServerMySQL",
                "db-haproxy.shop.svc:3306/mysql as db-secrets[monitor,monitor], \
                 db-mysql-0.db-mysql.shop.svc by Operator([\"db-ssl\"])",
            ),
        ] {
            let it = resolve(kind, json!({}));
            let login = it.login;
            let user = login.username.unwrap_or(login.username_key);
            let found = format!(
                "{}:{}/{} as {}[{user},{}], {} by {:?}",
                it.host,
                it.port,
                it.database,
                login.secret,
                login.password_key,
                it.server_name,
                login.ca
            );
            assert_eq!(found, expected);
        }
    }

    #[test]
    fn operator_ca_applies_only_to_its_service() {
        let operator = || CaSource::Operator(vec!["db-ca".to_owned()]);
        for (spec, expected) in [
            (json!({"host": "db-rw.shop"}), operator()),
            (json!({"host": "db-rw.shop.svc.cluster.local"}), operator()),
            (json!({"host": "db-rw.shop.com"}), CaSource::Credentials),
            (json!({"host": "other-rw.shop"}), CaSource::Credentials),
            (json!({"tls": "Encrypt"}), CaSource::Credentials),
            (json!({"caSecret": "own"}), CaSource::Named("own".into())),
        ] {
            assert_eq!(resolve("Cluster", spec).login.ca, expected);
        }
    }

    #[test]
    fn only_the_operators_address_for_writes_leads_to_the_writer() {
        for (spec, expected) in [
            (json!({}), true),
            (json!({"host": "db-proxysql.shop"}), true),
            (json!({"host": "db-haproxy-replicas.shop"}), false),
            (json!({"port": 3307}), false),
        ] {
            assert_eq!(resolve("PerconaXtraDBCluster", spec).leads_to_writer, expected);
        }
    }

    #[test]
    fn own_secret_has_the_standard_keys() {
        for kind in ["PostgresCluster", "PerconaXtraDBCluster"] {
            let login = resolve(kind, json!({"credentialsSecret": "own"})).login;
            let keys = [login.username_key, login.password_key];
            assert_eq!(keys, [USERNAME_KEY, PASSWORD_KEY]);
            assert_eq!((login.secret.as_str(), login.username), ("own", None));
        }
    }

    #[test]
    fn members_are_not_reached_on_a_pooler_port() {
        for (spec, expected) in [
            (json!({"port": 5433}), Some(5433)),
            (json!({"port": 6432}), Some(5432)),
            (json!({"port": 6432, "memberPort": 5433}), Some(5433)),
            (json!({"memberHealth": false}), None),
        ] {
            assert_eq!(resolve("Cluster", spec).member_port, expected);
        }
    }

    #[test]
    fn members_of_another_engine_are_not_sql_servers() {
        for (engine, expected) in [
            ("postgresql-ha", [true, false]),
            ("mariadb-galera", [false, true]),
            ("redis", [false, false]),
            ("vitess", [false, false]),
            ("patroni", [true, true]),
        ] {
            let found = [SqlEngine::PostgreSQL, SqlEngine::MySQL].map(|it| may_serve(engine, it));
            assert_eq!(found, expected, "{engine}");
        }
    }
}
