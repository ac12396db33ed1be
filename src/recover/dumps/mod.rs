//! Restores the SQL dumps that a CronJob uploads, with a Job whose server has the image of the source.

mod download;

use std::time::Duration;

use serde_json::{Value, json};

use super::checks::{MYSQL_TABLES, POSTGRES_TABLES};
use crate::api::common::values::DurationString;
use crate::api::experiment::restore::{AssertionSpec, RestoreSpec};
use crate::base::object::Object;
use crate::model::assessment::{Assessment, DEFAULT_BACKUP_MAX_AGE};
use crate::model::inventory::{Group, Inventory, basename};
use crate::operators::{DatabaseOperator, OperatorDump};
pub(crate) use download::move_keys_to_secret;
use download::{Download, containers_of};

/// The database of the copy into which a dump of one database is loaded. Such a dump does not have its name.
pub(crate) const RESTORED_DATABASE: &str = "restored";
/// Placeholder for the database that the assertions query, if the dump has several.
pub(crate) const UNCHOSEN_DATABASE: &str = "DATABASE";

/// What the official image of an engine and that of Bitnami have in common.
struct Server {
    images: &'static [&'static str],
    /// The engine, the user and the mode of TLS with which the queries log in.
    login: [&'static str; 3],
    password_variable: &'static str,
    database_variable: &'static str,
    client_password_variable: &'static str,
    port: u16,
    /// It connects to the pod's address, because the temporary server of an image that initializes does not listen there.
    load: &'static str,
    tables: &'static str,
}

const MYSQL: Server = Server {
    images: &["mysql"],
    login: ["MySQL", "root", "Encrypt"],
    password_variable: "MYSQL_ROOT_PASSWORD",
    database_variable: "MYSQL_DATABASE",
    client_password_variable: "MYSQL_PWD",
    port: 3306,
    load: include_str!("load-mysql.sh"),
    tables: MYSQL_TABLES,
};

const POSTGRES: Server = Server {
    images: &["postgres", "postgresql"],
    login: ["PostgreSQL", "postgres", "Disable"],
    password_variable: "POSTGRES_PASSWORD",
    database_variable: "POSTGRES_DB",
    client_password_variable: "PGPASSWORD",
    port: 5432,
    load: include_str!("load-postgres.sh"),
    tables: POSTGRES_TABLES,
};

/// The fields of a drill that loads a dump.
pub(crate) struct DumpDrill {
    pub(crate) tables_query: &'static str,
    pub(crate) sql: Value,
    pub(crate) job: Value,
    /// Whether the download of the dump is known. Otherwise the user has to write it.
    pub(crate) has_download: bool,
    /// Whether the copy has the password of the CronJob. Otherwise the user has to create its Secret.
    has_password: bool,
}

impl DumpDrill {
    /// Returns `None` unless the database is a workload with a known image, or its operator takes dumps. `cron_jobs` are
    /// those of its namespace, and `secret` has the copy's password if the CronJob has none.
    pub(crate) fn of(
        group: &Group,
        cron_jobs: &[Object],
        secret: &str,
        inventory: &Inventory,
    ) -> Option<Self> {
        let (_, image) = inventory.pod(*group.members.first()?).server()?;
        let (server, download, of_operator) = if group.api_group == "apps" {
            let mut servers = [&MYSQL, &POSTGRES].into_iter();
            let server = servers.find(|server| server.images.contains(&basename(image)))?;
            (server, download_of(group, cron_jobs, inventory), None)
        } else {
            let (uploader, dump) = dump_of_operator(group, cron_jobs)?;
            (&POSTGRES, Download::of_operator(uploader, &dump), Some(dump))
        };

        let of_cron_job = download.as_ref().and_then(|download| download.password.as_ref());
        let password = match of_cron_job {
            Some(reference) => json!({"name": reference["name"], "key": reference["key"]}),
            None => json!({"name": secret, "key": "password"}),
        };

        let names_its_databases =
            download.as_ref().is_some_and(|download| download.names_its_databases);
        let of_application = group.login.as_ref().and_then(|names| names.database.as_deref());
        let database = if names_its_databases {
            of_application.unwrap_or(UNCHOSEN_DATABASE)
        } else {
            RESTORED_DATABASE
        };

        let [engine, username, tls] = server.login;
        let sql = json!({
            "engine": engine, "username": username, "tls": tls,
            "database": database,
            "credentialsSecret": password["name"], "passwordKey": password["key"],
        });
        Some(Self {
            tables_query: server.tables,
            job: server.job(image, &password, download.as_ref(), of_operator),
            sql,
            has_download: download.is_some(),
            has_password: of_cron_job.is_some(),
        })
    }

    /// Whether the user has to say which of the dump's databases the assertions query.
    pub(crate) fn needs_database(&self) -> bool {
        self.sql["database"] == UNCHOSEN_DATABASE
    }
}

impl Server {
    fn job(
        &self,
        image: &str,
        password: &Value,
        download: Option<&Download>,
        of_operator: Option<OperatorDump>,
    ) -> Value {
        let mounts = json!([{"name": "dump", "mountPath": "/dump"}]);
        let fetch = download.map_or_else(
            || {
                let script = "echo 'replace this with a download to /dump/dump.sql' >/dev/termination-log; exit 1";
                json!({"name": "fetch", "image": image, "command": ["sh", "-c", script], "volumeMounts": mounts})
            },
            |download| download.container.clone(),
        );

        let with_password = |name| json!({"name": name, "valueFrom": {"secretKeyRef": password}});
        let mut variables = vec![
            json!({"name": self.database_variable, "value": RESTORED_DATABASE}),
            with_password(self.password_variable),
        ];
        let mut server = json!({"name": "server", "image": image, "readinessProbe": {"tcpSocket": {"port": self.port}}});
        if let Some(dump) = of_operator {
            server["command"] = json!(["bash", "-ec", dump.server_script]);
            variables.extend(dump.server_variables);
        }
        server["env"] = json!(variables);

        let address =
            json!({"name": "POD_IP", "valueFrom": {"fieldRef": {"fieldPath": "status.podIP"}}});
        let load = json!({
            "name": "restore", "image": image, "command": ["bash", "-c", self.load],
            "env": [address, with_password(self.client_password_variable)],
            "volumeMounts": mounts,
        });

        let volumes = json!([{"name": "dump", "emptyDir": {}}]);
        json!({"template": {"spec": {"initContainers": [fetch], "containers": [server, load], "volumes": volumes}}})
    }
}

/// Returns the container with which its operator dumps a database, and how to restore those dumps.
fn dump_of_operator<'c>(
    group: &Group,
    cron_jobs: &'c [Object],
) -> Option<(&'c Value, OperatorDump)> {
    let operator = DatabaseOperator::of_database(group)?;
    cron_jobs.iter().flat_map(containers_of).find_map(|container| {
        let dump = (operator.data.dump_of)(container, &group.name)?;
        Some((container, dump))
    })
}

fn download_of(group: &Group, cron_jobs: &[Object], inventory: &Inventory) -> Option<Download> {
    let name = Assessment::lasting(inventory, group)?
        .schedules()
        .find_map(|schedule| schedule.cron_job.as_ref())?;
    Download::of(cron_jobs.iter().find(|cron_job| cron_job.reference().name == *name)?)
}

/// Returns the drill that `init drill` drafts, if that needs no editing.
pub(crate) fn default_drill(
    group: &Group,
    cron_jobs: &[Object],
    inventory: &Inventory,
) -> Option<RestoreSpec> {
    let mut spec = RestoreSpec {
        rto: Some(DurationString(Duration::from_hours(1))),
        rpo: Some(DurationString(DEFAULT_BACKUP_MAX_AGE)),
        ..RestoreSpec::default()
    };

    let of_operator =
        DatabaseOperator::of_database(group).and_then(|operator| operator.drill.as_ref());
    let tables_query = if let Some(drill) = of_operator {
        drill.tables_query
    } else {
        let dump =
            DumpDrill::of(group, cron_jobs, "", inventory).filter(|dump| dump.has_password)?;
        spec.sql = serde_json::from_value(dump.sql).ok();
        spec.job = Some(dump.job);
        dump.tables_query
    };

    spec.assertions.push(AssertionSpec {
        name: "has-tables".to_owned(),
        query: tables_query.to_owned(),
        min: Some(1.0),
        ..AssertionSpec::default()
    });
    Some(spec)
}
