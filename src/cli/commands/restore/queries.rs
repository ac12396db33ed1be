//! Runs SQL with the engine's own client in a pod, so that the user needs no password and no route to the pod.

use std::time::Duration;

use anyhow::{anyhow, bail};
use k8s_openapi::api::core::v1::Pod;
use kube::Api;
use kube::api::AttachParams;
use tokio::io::{AsyncRead, AsyncReadExt as _};
use tokio::time::timeout;

use super::Restorer;
use crate::base::advice::{Command, command};
use crate::model::inventory::{EngineFacts, Inventory, PodId};
use crate::run::restore::checks::Answer;
use crate::run::restore::reason::one_line;

const QUERY_TIMEOUT: Duration = Duration::from_mins(10);
const MAX_OUTPUT: u64 = 1 << 16;

/// Starts a program of MySQL as root. The images and the operator have the password in a variable or in this file, and
/// each has its socket in another place.
const AS_MYSQL_ROOT: &str = r#"MYSQL_PWD=${MYSQL_ROOT_PASSWORD:-$(cat /etc/mysql/mysql-users-secret/root)} exec "$0" --host="$HOSTNAME" --user=root "$@""#;

/// A container that runs a database.
pub(super) struct Server {
    pub(super) pod: String,
    pub(super) container: String,
    pub(super) is_postgres: bool,
}

impl Server {
    pub(super) fn of_member(member: PodId, engine: &str, inventory: &Inventory) -> Option<Self> {
        let pod = inventory.pod(member);
        Some(Self {
            pod: pod.name.to_string(),
            container: pod.server()?.0.to_owned(),
            is_postgres: EngineFacts(engine).base_name() == "postgresql",
        })
    }

    /// Returns the start of the command line of one of the engine's programs, logged in as its administrator.
    fn program<'p>(&self, name: &'p str) -> Vec<&'p str> {
        if self.is_postgres {
            vec![name, "--username=postgres"]
        } else {
            vec!["sh", "-c", AS_MYSQL_ROOT, name]
        }
    }
}

async fn read(stream: Option<impl AsyncRead + Unpin>) -> String {
    let mut bytes = Vec::new();
    if let Some(stream) = stream {
        // The status of the command says whether its output is whole.
        drop(stream.take(MAX_OUTPUT).read_to_end(&mut bytes).await);
    }
    String::from_utf8_lossy(&bytes).trim_end().to_owned()
}

impl Restorer<'_, '_> {
    /// Returns the command with which the user runs a program of the engine.
    pub(super) fn exec_command(
        &self,
        server: &Server,
        options: Option<&str>,
        program: &str,
    ) -> Command {
        command!("kubectl exec")
            .args(options)
            .append(command!(
                "--namespace {} {} --container {} --",
                self.namespace,
                server.pod,
                server.container
            ))
            .args(server.program(program))
    }

    /// Returns the only value of a query. The outer error means that the client could not be run.
    pub(super) async fn query(
        &self,
        server: &Server,
        database: &str,
        sql: &str,
    ) -> anyhow::Result<Answer> {
        let sql = sql.trim().trim_end_matches(';');
        let statement;
        let mut command;
        if server.is_postgres {
            statement = format!(
                "SET TIME ZONE 'UTC'; SET DateStyle = ISO; SELECT left(v::text, 1024) FROM (\n{sql}\n) AS q (v) LIMIT 2"
            );
            command = server.program("psql");
            command.extend(["-XqAt", "--command", &statement, "--dbname", database]);
        } else {
            statement = format!("SET time_zone = '+00:00', sql_select_limit = 2; {sql}");
            command = server.program("mysql");
            command.extend([
                "--batch",
                "--skip-column-names",
                "--execute",
                &statement,
                "--database",
                database,
            ]);
        }
        let pods: Api<Pod> = Api::namespaced(self.session.client.client(), self.namespace);
        let run = async {
            let params = AttachParams::default().container(&server.container);
            let mut process = pods.exec(&server.pod, command, &params).await?;
            let status = process.take_status();
            let (out, err) = tokio::join!(read(process.stdout()), read(process.stderr()));
            let Some(status) = status else { bail!("it reported no status") };
            let Some(status) = status.await else { bail!("the connection was lost") };
            Ok(match out.as_str() {
                _ if status.status.as_deref() != Some("Success") => {
                    Err(one_line(err.lines().find(|line| line.contains("ERROR")).unwrap_or(&err)))
                }
                "" | "NULL" => Ok(None),
                _ if out.contains(['\n', '\t']) => {
                    Err("it returned more than one value".to_owned())
                }
                _ => Ok(Some(out)),
            })
        };
        let answer = timeout(QUERY_TIMEOUT, run).await.map_err(anyhow::Error::from).flatten();
        answer.map_err(|error| anyhow!("failed to run a query in the pod {}: {error}", server.pod))
    }

    /// Returns the name of the database inside a server, if its users have created exactly one.
    pub(super) async fn only_database(&self, server: &Server) -> Option<String> {
        let (database, sql) = if server.is_postgres {
            (
                "postgres",
                "SELECT min(datname::text) FROM pg_database WHERE NOT datistemplate AND datname <> 'postgres' HAVING count(*) = 1",
            )
        } else {
            (
                "mysql",
                "SELECT min(schema_name) FROM information_schema.schemata WHERE schema_name NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys') HAVING count(*) = 1",
            )
        };
        self.query(server, database, sql).await.ok()?.ok()?.filter(|name| !name.is_empty())
    }

    /// Returns the database inside a server that most likely has the user's tables.
    pub(super) async fn largest_database(&self, server: &Server) -> Option<String> {
        let (database, sql) = if server.is_postgres {
            (
                "postgres",
                "SELECT datname FROM pg_database WHERE NOT datistemplate ORDER BY datname = 'postgres', pg_database_size(oid) DESC LIMIT 1",
            )
        } else {
            (
                "mysql",
                "SELECT table_schema FROM information_schema.tables WHERE table_schema NOT IN ('information_schema', 'mysql', 'performance_schema', 'sys') GROUP BY 1 ORDER BY sum(data_length) DESC LIMIT 1",
            )
        };
        self.query(server, database, sql).await.ok()?.ok()?
    }
}
