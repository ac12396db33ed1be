//! The Job of a drill that loads an SQL dump into a server with the image of its source.

use super::dump_download::Download;
use crate::cli::terminal::yaml_text::{document, scalar};
use crate::model::inventory::{Group, Inventory, basename};
use crate::run::suite::experiments::{MYSQL_TABLES, POSTGRES_TABLES};

/// What the official image of an engine and that of Bitnami have in common.
struct Server {
    images: &'static [&'static str],
    login: &'static str,
    password_variable: &'static str,
    database_variable: &'static str,
    client_password_variable: &'static str,
    port: u16,
    /// While an image initializes, its temporary server does not listen on the pod's address.
    load: &'static str,
    tables: &'static str,
}

const SERVERS: [Server; 2] = [
    Server {
        images: &["mysql"],
        login: "engine: MySQL, username: root, tls: Encrypt",
        password_variable: "MYSQL_ROOT_PASSWORD",
        database_variable: "MYSQL_DATABASE",
        client_password_variable: "MYSQL_PWD",
        port: 3306,
        load: "until mysqladmin -h $POD_IP -u root ping; do sleep 2; done; mysql -h $POD_IP -u root restored </dump/dump.sql",
        tables: MYSQL_TABLES,
    },
    Server {
        images: &["postgres", "postgresql"],
        login: "engine: PostgreSQL, username: postgres, tls: Disable",
        password_variable: "POSTGRES_PASSWORD",
        database_variable: "POSTGRES_DB",
        client_password_variable: "PGPASSWORD",
        port: 5432,
        load: "until pg_isready -h $POD_IP -U postgres; do sleep 2; done; psql -h $POD_IP -U postgres -v ON_ERROR_STOP=1 -f /dump/dump.sql restored",
        tables: POSTGRES_TABLES,
    },
];

/// Placeholder for the database that the assertions query, if the dump has several.
pub(crate) const UNCHOSEN_DATABASE: &str = "DATABASE";
pub(super) const DATABASE_STEP: &str =
    "replace DATABASE with the one to check: the dump has every database of the server";

pub(super) const STEP: &str = "replace the command of the container `fetch` with one that writes the latest dump to /dump/dump.sql";

/// Returns the query that counts tables, and the fields `sql` and `job`. The copy's password is that of the
/// CronJob, or else in the Secret `name`.
pub(super) fn draft(
    group: &Group,
    name: &str,
    download: Option<&Download>,
    inventory: &Inventory,
) -> Option<(&'static str, String)> {
    let (_, image) = inventory.pod(*group.members.first()?).server()?;
    let Server {
        login,
        password_variable,
        database_variable,
        client_password_variable,
        port,
        load,
        tables,
        ..
    } = SERVERS
        .iter()
        .find(|server| group.api_group == "apps" && server.images.contains(&basename(image)))?;
    let secret = |field: &str| download?.password.as_ref()?[field].as_str();
    let [image, name, key, load] =
        [image, secret("name").unwrap_or(name), secret("key").unwrap_or("password"), load]
            .map(scalar);
    let fetch = fetch_container(download, &image);
    let is_of_whole_server = download.is_some_and(|download| download.is_of_whole_server);
    let database = if is_of_whole_server { UNCHOSEN_DATABASE } else { "restored" };
    let password = format!("valueFrom: {{secretKeyRef: {{name: {name}, key: {key}}}}}");
    let fields = format!(
        r"      sql: {{{login}, database: {database}, credentialsSecret: {name}, passwordKey: {key}}}
      # The pod of this Job is the scratch instance. Mount only backups, and read-only.
      job:
        template:
          spec:
            initContainers:
              {fetch}
            containers:
              - name: server
                image: {image}
                env:
                  - {{name: {database_variable}, value: restored}}
                  - {{name: {password_variable}, {password}}}
                readinessProbe: {{tcpSocket: {{port: {port}}}}}
              - name: restore
                image: {image}
                command: [sh, -ec, {load}]
                env:
                  - {{name: POD_IP, valueFrom: {{fieldRef: {{fieldPath: status.podIP}}}}}}
                  - {{name: {client_password_variable}, {password}}}
                volumeMounts: [{{name: dump, mountPath: /dump}}]
            volumes: [{{name: dump, emptyDir: {{}}}}]
"
    );
    Some((tables, fields))
}

/// Returns the entry of `initContainers`, without the indentation of its first line.
fn fetch_container(download: Option<&Download>, image: &str) -> String {
    let text = match download {
        Some(download) => {
            format!("- {}", document(&download.container).trim_end().replace('\n', "\n  "))
        }
        None => format!(
            r#"# The library's R04 fetches a dump from S3, and R05 reads one from a volume.
- name: fetch
  image: {image}
  command: [sh, -c, "echo 'replace this with a download to /dump/dump.sql' >/dev/termination-log; exit 1"]
  volumeMounts: [{{name: dump, mountPath: /dump}}]"#
        ),
    };
    text.replace('\n', "\n              ")
}
