//! What Percona's operators have in common.

pub(super) mod image;
pub(super) mod defaults;
pub(super) mod members;
pub(super) mod resources;
pub(super) mod backups;
pub(super) mod restores;

use serde_json::Value;

use super::{
    ArchiveLocation, DefaultLogin, LoginNames, ProxyLabels, Settings, SqlDefaults, has_hard_rule,
    name_in,
};
use crate::base::advice::Advice;
use crate::base::object::Object;
use crate::model::inventory::objects::lenient::text;
use crate::model::inventory::{Need, Purpose};
use crate::operators::typed::Typed;

/// The ServiceAccounts of all four. They are one list, because the generated webhook configurations have them
/// in this order, and an upgrade should show no difference there.
pub(super) const SERVICE_ACCOUNTS: &[&str] = &[
    "percona-postgresql-operator",
    "percona-server-mongodb-operator",
    "percona-server-mysql-operator",
    "percona-xtradb-cluster-operator",
];

pub(super) const PROXIES: Option<ProxyLabels> = Some(ProxyLabels {
    database: "app.kubernetes.io/instance",
    role: "app.kubernetes.io/component",
    // Percona Server for MySQL calls both its HAProxy and its Router `proxy`.
    roles: &["haproxy", "mongos", "proxy", "proxysql", "router"],
});

pub(super) const SETTINGS: Settings = Settings {
    backups: || {
        Advice::from("create a bucket, and a Secret with its credentials").then("add `spec.backup.image`, `spec.backup.storages` and `spec.backup.schedule`; this may restart the members")
    },
    // The topology key defaults to the host name, and `advanced` replaces it.
    separates: |members| {
        let affinity = &members["affinity"];
        let advanced = &members["affinity"]["advanced"];
        let has_key = advanced.is_null() && affinity["antiAffinityTopologyKey"] != "none";
        Some(has_key || has_hard_rule(members, &advanced["podAntiAffinity"]))
    },
    stores: &["spec.backup.storages.*"],
    ..Settings::WORKLOAD
};

/// The names of XtraDB Cluster, from which those of Percona Server for MySQL differ little.
pub(super) const SQL: SqlDefaults = SqlDefaults {
    is_mysql: true,
    service: "{name}-haproxy",
    other_service: Some("{name}-proxysql"),
    server_name: Some("{name}-pxc"),
    database: "mysql",
    secret: "{name}-secrets",
    login: DefaultLogin::ReadOnly("monitor"),
    // mysqld presents the internal certificate. ProxySQL ends TLS itself, with the external one, and without
    // cert-manager each has a CA of its own.
    ca_secrets: &["{name}-ssl-internal", "{name}-ssl"],
    own_names: login_names,
};

fn login_names(cluster: &Value) -> LoginNames {
    let spec = &cluster["spec"];
    let certificates = [("sslInternalSecretName", "ssl-internal"), ("sslSecretName", "ssl")];
    let mut ca_secrets = Vec::new();
    if certificates.iter().any(|(field, _)| name_in(&spec[field]).is_some()) {
        let name = text(cluster, "/metadata/name");
        ca_secrets.extend(certificates.map(|(field, suffix)| {
            name_in(&spec[field]).unwrap_or_else(|| format!("{name}-{suffix}"))
        }));
    }
    LoginNames {
        secret: name_in(&spec["secretsName"]),
        has_other_proxy: spec["proxysql"]["enabled"] == true,
        ca_secrets,
        ..LoginNames::default()
    }
}

/// Returns the storage that backups already use: the first that an enabled entry of `list` names,
/// else the main one, else the first by name that is not used for PITR logs.
pub(super) fn storage<'d>(database: &'d Object, list: &str) -> Option<&'d str> {
    let backup = database.value().pointer("/spec/backup")?;
    let storages = backup.get("storages")?.as_object()?;
    let entries = backup.get(list).and_then(Value::as_array);
    let is_enabled = |it: &&Value| it.get("enabled") != Some(&Value::Bool(false));
    let named = entries.into_iter().flatten().filter(is_enabled);
    let mut named = named.filter_map(|it| it.get("storageName")?.as_str());
    let is_main = |it: &Value| it.get("main") == Some(&Value::Bool(true));
    let main = storages.iter().find(|(_, it)| is_main(it));
    let logs = backup.pointer("/pitr/storageName").and_then(Value::as_str);
    let names = storages.keys().map(String::as_str);
    named
        .find(|it| storages.contains_key(*it))
        .or(main.map(|(name, _)| name.as_str()))
        .or_else(|| names.min_by_key(|it| (Some(*it) == logs, *it)))
}

/// Finalizers of a Backup object that delete the backup's data, in current and older releases.
pub(super) const DELETE_BACKUP: &[&str] =
    &["percona.com/delete-backup", "delete-backup", "delete-s3-backup"];

pub(super) fn requested_store<'v>(request: &Value, spec: &'v Value) -> Option<&'v Value> {
    spec["backup"]["storages"].get(request["storageName"].as_str()?)
}

/// Returns the location of the S3 `storage` of a database's log, if point-in-time recovery is on. The names of the
/// files in it do not say which database they are from.
pub(super) fn log_archive(database: &Object, storage: &Value) -> Vec<ArchiveLocation> {
    let s3 = &storage["s3"];
    let bucket = text(s3, "/bucket");
    if database.value()["spec"]["backup"]["pitr"]["enabled"] != true || bucket.is_empty() {
        return Vec::new();
    }
    vec![ArchiveLocation::new(database, text(s3, "/endpointUrl"), &[bucket, text(s3, "/prefix")])]
}

/// Returns the Secrets with the passwords of the users in a resource's `spec.users`. The operator sets those in the
/// database, and generates the ones that name no Secret.
pub(super) fn client_logins(resource: &Object) -> Vec<Need> {
    let generated = format!("{}-custom-user-secret", resource.reference().name);
    let users = resources::Cluster::of(resource.value()).users;
    users
        .iter()
        .map(|user| match user.secret {
            Some(name) => Need::secret(name, Purpose::ClientLogin, false),
            None => Need::secret(&generated, Purpose::ClientLogin, true),
        })
        .collect()
}
