//! Gives SQL probes and drills the names that their database's resource sets, and finds what keeps a
//! probe from logging in.

use std::collections::BTreeSet;

use super::drill::warnings::may_read_secret;
use super::sql_endpoint::{CA_SEPARATOR, CaSource, SqlEndpoint, other_proxy_host};
use super::target;
use crate::api::experiment::probe::{ProbeSpec, SqlProbeMode, SqlSpec, SqlTlsMode};
use crate::api::experiment::sanctioned::{SanctionedExperimentSpec, SubjectSpec};
use crate::api::policy::GROUP;
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::guard::policy;
use crate::model::inventory::Inventory;
use crate::operators::LoginNames;

/// Returns the spec of an experiment in `namespace`, with the names of its database filled in.
pub(crate) fn with_real_names(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
) -> SanctionedExperimentSpec {
    let mut spec = spec.clone();
    if let Some(names) = names_of(&spec, namespace, inventory) {
        fill(&mut spec, namespace, &names);
    }
    spec
}

/// Returns the names that an experiment's target sets, or `None` if that is not found.
pub(crate) fn names_of(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
) -> Option<LoginNames> {
    let group = inventory.group(target::find(spec, namespace, inventory).ok()?);
    Some(group.login.as_deref().cloned().unwrap_or_default())
}

/// Makes the probes that run before a fault log in without writing.
pub(crate) fn only_read(spec: &mut SanctionedExperimentSpec) {
    let probes = spec.preflight.probes.iter_mut().chain(&mut spec.safety.probes);
    for sql in probes.filter_map(|probe| probe.sql.as_mut()) {
        sql.mode = SqlProbeMode::default();
    }
}

/// Puts `names` in place of the operator's defaults.
pub(crate) fn fill(spec: &mut SanctionedExperimentSpec, namespace: &str, names: &LoginNames) {
    let Some(database) = spec.database.clone().filter(|_| *names != LoginNames::default()) else {
        return;
    };
    let lists = [&mut spec.preflight.probes, &mut spec.safety.probes, &mut spec.recovery.probes];
    let probes = lists.into_iter().flatten().filter_map(|probe| probe.sql.as_mut());
    for sql in probes {
        fill_login(sql, &database, namespace, names);
        fill_server(sql, &database, namespace, names);
    }
    if let Some(drill) = spec.native.as_mut().and_then(|native| native.restore.as_mut()) {
        fill_login(drill.sql.get_or_insert_default(), &database, namespace, names);
    }
}

fn fill_server(sql: &mut SqlSpec, database: &SubjectSpec, namespace: &str, names: &LoginNames) {
    let Ok(default) = SqlEndpoint::resolve(sql, Some(database), namespace) else {
        return;
    };
    if names.has_other_proxy
        && sql.host.is_empty()
        && let Some(host) = other_proxy_host(database, namespace)
    {
        // Certificates that name the Service do not have the name of a Service that does not exist.
        if default.server_name != default.host {
            sql.server_name = Some(default.server_name);
        }
        sql.host = host;
    }
    if matches!(default.login.ca, CaSource::Operator(_)) && !names.ca_secrets.is_empty() {
        sql.ca_secret = Some(names.ca_secrets.join(CA_SEPARATOR));
    }
}

fn fill_login(sql: &mut SqlSpec, database: &SubjectSpec, namespace: &str, names: &LoginNames) {
    // A login that omits a field and resolves all the same is one of the target.
    let Ok(SqlEndpoint { login, .. }) = SqlEndpoint::resolve(sql, Some(database), namespace) else {
        return;
    };
    if let Some(name) = names.database.as_ref().filter(|_| sql.database.is_empty()) {
        sql.database.clone_from(name);
    }
    if let Some(name) = names.secret.as_ref().filter(|_| sql.credentials_secret.is_empty()) {
        sql.credentials_secret.clone_from(name);
        // The Secret has the keys of the operator's default one.
        let username = login.username.or_else(|| names.username.clone());
        sql.username_key = username.is_none().then_some(login.username_key);
        sql.username = username;
        if sql.password_key.is_none() {
            sql.password_key = Some(names.password_key.clone().unwrap_or(login.password_key));
        }
    }
}

/// Returns the names of the Secrets with which an experiment's SQL probes log in. Any other object
/// has none.
pub(crate) fn secrets(object: &Object, inventory: &Inventory) -> BTreeSet<String> {
    let namespace = &object.reference().namespace;
    let spec = object.is(GROUP, super::sanctioned::KIND).then(|| policy::read(object).ok());
    let Some(spec) = spec.flatten().map(|spec| with_real_names(&spec, namespace, inventory)) else {
        return BTreeSet::new();
    };
    let lists = [&spec.preflight.probes, &spec.safety.probes, &spec.recovery.probes];
    let logins = lists.into_iter().flatten().filter_map(|probe| probe.sql.as_ref());
    let endpoints =
        logins.flat_map(|sql| SqlEndpoint::resolve(sql, spec.database.as_ref(), namespace));
    endpoints.map(|endpoint| endpoint.login.secret).collect()
}

/// Describes the safety probes if they all measure other databases than the experiment's target.
pub(crate) fn wrong_database(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
) -> Option<String> {
    let target = inventory.group(target::find(spec, namespace, inventory).ok()?);
    target.database.as_ref()?;
    let describe = |probe: &ProbeSpec| {
        let backends = inventory.backends_of_url(&probe.sql.as_ref()?.host, namespace)?;
        let other = inventory.group(inventory.pod(*backends.first()?).group);
        // The units of one resource, such as its shards, have its name.
        let is_other = other.database.is_some()
            && super::region::replica_cluster(spec) != Some(other.name.as_str())
            && (&other.namespace, &other.name) != (&target.namespace, &target.name)
            && !backends.iter().any(|pod| target.members.contains(pod));
        is_other.then(|| format!("the probe {} measures {other}, and not {target}", probe.name))
    };
    let probes = spec.safety.probes.iter();
    let clients = probes.filter(|probe| probe.is_client());
    clients.map(describe).collect::<Option<Vec<_>>>()?.into_iter().next()
}

/// Warns of each Secret of an experiment's SQL probes that RBAC does not let firebreak read.
pub(crate) fn permission_warnings(object: &Object, inventory: &Inventory) -> Vec<Advice> {
    let namespace = &object.reference().namespace;
    let is_forbidden = |name: &String| {
        may_read_secret("get", namespace, name, inventory.referenced_objects()) == Some(false)
    };
    let forbidden = secrets(object, inventory).into_iter().filter(is_forbidden);
    let warning = |name| {
        Advice::from(format!(
            "runs will be skipped, because firebreak may not get Secret {namespace}/{name} for a probe"
        ))
        .and(crate::run::enabling::advice(namespace))
    };
    forbidden.map(warning).collect()
}

/// Warns of each SQL probe whose Service is missing, or whose server's certificate it cannot verify.
pub(crate) fn connection_warnings(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
) -> Vec<String> {
    let spec = with_real_names(spec, namespace, inventory);
    let describe = |probe: &ProbeSpec| {
        let sql = probe.sql.as_ref()?;
        let endpoint = SqlEndpoint::resolve(sql, spec.database.as_ref(), namespace).ok()?;
        let problem = missing_service(&endpoint.host, inventory).or_else(|| {
            inventory.backends_of_url(&endpoint.host, namespace)?;
            let lacks_ca = endpoint.tls == SqlTlsMode::Verify && endpoint.login.ca == CaSource::Credentials && sql.ca_key.is_none() && sql.server_name.is_none();
            lacks_ca.then(|| format!("no public CA signs the certificate of a Service; set caSecret, or caKey if Secret {} has the CA, or tls: Encrypt", endpoint.login.secret))
        })?;
        Some(format!("the probe {} may not connect: {problem}", probe.name))
    };
    [&spec.preflight.probes, &spec.safety.probes, &spec.recovery.probes]
        .into_iter()
        .flatten()
        .filter_map(describe)
        .collect()
}

/// A namespace without any Service may be one whose Services were not read.
fn missing_service(host: &str, inventory: &Inventory) -> Option<String> {
    let ([name, namespace] | [name, namespace, "svc", ..]) =
        host.split('.').collect::<Vec<_>>()[..]
    else {
        return None;
    };
    let names: Vec<&str> = inventory.services_in(namespace).map(|(name, _)| name).collect();
    (!inventory.is_from_manifests() && !names.is_empty() && !names.contains(&name)).then(|| {
        format!(
            "Service {namespace}/{name} does not exist; set its host to one of {}",
            names.join(", ")
        )
    })
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::model::inventory::Origin;

    fn default_endpoint(api_version: &str, kind: &str, spec: &Value) -> SqlEndpoint {
        let resource = json!({"apiVersion": api_version, "kind": kind, "spec": spec,
            "metadata": {"name": "orders", "namespace": "shop"}});
        let inventory =
            Inventory::from_objects(&[Object::new(resource).unwrap()], Origin::Recorded);
        let experiment = json!({"hypothesis": "it holds", "database": {"kind": kind, "name": "orders"},
            "safety": {"probes": [{"name": "reads", "sql": {}}]}});
        let filled =
            with_real_names(&serde_json::from_value(experiment).unwrap(), "shop", &inventory);
        let sql = filled.safety.probes[0].sql.as_ref().unwrap();
        SqlEndpoint::resolve(sql, filled.database.as_ref(), "shop").unwrap()
    }

    #[test]
    fn probe_behind_proxysql_trusts_the_cas_of_the_proxy_and_of_the_members() {
        let enabled = json!({"enabled": true});
        for (spec, expected) in [
            (json!({"proxysql": enabled}), ["orders-ssl-internal", "orders-ssl"]),
            (
                json!({"proxysql": enabled, "sslSecretName": "outer"}),
                ["orders-ssl-internal", "outer"],
            ),
            (
                json!({"proxysql": enabled, "sslInternalSecretName": "inner"}),
                ["inner", "orders-ssl"],
            ),
        ] {
            let endpoint = default_endpoint("pxc.percona.com/v1", "PerconaXtraDBCluster", &spec);
            assert_eq!(endpoint.host, "orders-proxysql.shop.svc");
            assert_eq!(endpoint.login.ca, CaSource::Operator(expected.map(str::to_owned).into()));
        }
    }

    /// Returns the database, the Secret and its key of the password that a default probe uses.
    fn login(api_version: &str, kind: &str, spec: &Value) -> [String; 3] {
        let endpoint = default_endpoint(api_version, kind, spec);
        let user = endpoint.login.username.unwrap_or(endpoint.login.username_key);
        [
            endpoint.database,
            endpoint.login.secret,
            format!("{user}/{}", endpoint.login.password_key),
        ]
    }

    #[test]
    fn zalando_probe_logs_in_as_an_owner_or_else_as_the_superuser() {
        let zalando = |spec: Value| login("acid.zalan.do/v1", "postgresql", &spec);
        let secret = |user: &str| format!("{user}.orders.credentials.postgresql.acid.zalan.do");

        let databases = json!({"audit": "archive", "sales": "sales_app"});
        let users = json!({"archive": ["NOLOGIN"], "sales_app": []});
        assert_eq!(
            zalando(json!({"databases": databases, "users": users})),
            ["sales", &secret("sales-app"), "username/password"]
        );
        assert_eq!(
            zalando(json!({"databases": databases})),
            ["postgres", &secret("postgres"), "username/password"]
        );
    }

    #[test]
    fn mariadb_probe_logs_in_as_the_user_of_the_resource() {
        let password = json!({"name": "logins", "key": "till"});
        let mut spec =
            json!({"username": "till", "database": "sales", "passwordSecretKeyRef": password});
        assert_eq!(
            login("k8s.mariadb.com/v1alpha1", "MariaDB", &spec),
            ["sales", "logins", "till/till"]
        );

        let standalone = default_endpoint("k8s.mariadb.com/v1alpha1", "MariaDB", &spec);
        assert_eq!([standalone.host, standalone.server_name], ["orders.shop.svc"; 2]);

        spec["replication"] = json!({"enabled": true});
        let replicated = default_endpoint("k8s.mariadb.com/v1alpha1", "MariaDB", &spec);
        assert_eq!(replicated.host, "orders-primary.shop.svc");
    }

    #[test]
    fn default_probe_uses_the_names_in_the_resource() {
        let cnpg = |spec: Value| login("postgresql.cnpg.io/v1", "Cluster", &spec);
        assert_eq!(cnpg(json!({"instances": 3})), ["app", "orders-app", "username/password"]);
        let own = json!({"database": "sales", "secret": {"name": "owner"}});
        for method in ["initdb", "recovery"] {
            assert_eq!(
                cnpg(json!({"bootstrap": {method: own}})),
                ["sales", "owner", "username/password"]
            );
        }
        let users = json!({"users": [{"name": "postgres", "databases": ["postgres"]}, {"name": "audit"},
            {"name": "till", "databases": ["sales"]}]});
        assert_eq!(
            login("postgres-operator.crunchydata.com/v1beta1", "PostgresCluster", &users),
            ["sales", "orders-pguser-till", "user/password"]
        );
        let users =
            json!({"users": [{"name": "till", "databases": ["sales"], "secretName": "till"}]});
        assert_eq!(
            login("pgv2.percona.com/v2", "PerconaPGCluster", &users),
            ["sales", "till", "user/password"]
        );
        assert_eq!(
            login("pxc.percona.com/v1", "PerconaXtraDBCluster", &json!({"secretsName": "system"})),
            ["mysql", "system", "monitor/monitor"]
        );
    }
}
