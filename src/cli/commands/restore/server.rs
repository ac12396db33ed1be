//! Runs the engine's own clients in a pod, so that the user needs no password and no route to the pod.

use std::time::Duration;

use anyhow::{Context as _, anyhow, bail};
use k8s_openapi::api::core::v1::Pod;
use kube::Api;
use kube::api::{AttachParams, AttachedProcess};
use tokio::io::{
    AsyncBufReadExt as _, AsyncRead, AsyncReadExt as _, AsyncWrite, AsyncWriteExt as _, BufReader,
    BufWriter,
};
use tokio::time::timeout;

use super::Restorer;
use crate::base::advice::{Command, command};
use crate::recover::checks::Answer;
use crate::recover::reason::one_line;

const QUERY_TIMEOUT: Duration = Duration::from_mins(10);
const BUFFER_SIZE: usize = 256 << 10;

/// Prints the first of the variables that is set, or the file that its `_FILE` variant names.
const READ_VARIABLE: &str = r#"v() { for n; do printenv "$n" || { f=$(printenv "${n}_FILE") && cat "$f"; } && return; done; }; "#;

/// Starts a program of PostgreSQL as the administrator that the official image, or Bitnami's, has created.
const AS_POSTGRES_ADMIN: &str = r#"p=$(v POSTGRES_POSTGRES_PASSWORD POSTGRESQL_POSTGRES_PASSWORD) || { u=$(v POSTGRES_USER POSTGRESQL_USERNAME); p=$(v POSTGRES_PASSWORD POSTGRESQL_PASSWORD); }; PGUSER=${u:-postgres} PGPASSWORD=$p exec "$0" "$@""#;

/// Starts a program of MySQL as root. XtraDB's file follows a change of the password, and its variable does not. Each
/// image has its socket in another place.
const AS_MYSQL_ROOT: &str = r#"MYSQL_PWD=$(cat /etc/mysql/mysql-users-secret/root 2>/dev/null || v MYSQL_ROOT_PASSWORD) exec "$0" --host="$HOSTNAME" --user=root "$@""#;

/// Prints the database that an image has created for the application.
const APPLICATION_DATABASE: &str =
    "v POSTGRES_DB POSTGRES_DATABASE POSTGRESQL_DATABASE MYSQL_DATABASE POSTGRES_USER || true";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::cli::commands) enum Engine {
    /// PostgreSQL under an operator, which lets its own system user in.
    OperatedPostgres,
    Postgres,
    Mysql,
}

/// A container that runs a database.
pub(in crate::cli::commands) struct Server {
    pub(in crate::cli::commands) pod: String,
    pub(in crate::cli::commands) container: String,
    pub(in crate::cli::commands) engine: Engine,
}

/// What a program has printed.
pub(super) struct Output {
    pub(super) stdout: String,
    /// Its first error, if it has failed.
    pub(super) failure: Option<String>,
}

/// A program whose output is a part of the input of another.
pub(super) struct Feed<'f> {
    pub(super) command: Vec<String>,
    pub(super) input: &'f str,
    /// The start of some lines, and what to replace it with.
    pub(super) renaming: Option<&'f (String, String)>,
}

fn words<const N: usize>(all: [&str; N]) -> Vec<String> {
    all.map(str::to_owned).into()
}

impl Server {
    pub(super) fn is_postgres(&self) -> bool {
        self.engine != Engine::Mysql
    }

    /// Returns the command line of one of the engine's programs, logged in as its administrator.
    pub(super) fn program(&self, name: &str, arguments: &[impl AsRef<str>]) -> Vec<String> {
        let mut command = match self.engine {
            Engine::OperatedPostgres => words(["env", "PGUSER=postgres", name]),
            Engine::Postgres => {
                words(["sh", "-c", &[READ_VARIABLE, AS_POSTGRES_ADMIN].concat(), name])
            }
            Engine::Mysql => words(["sh", "-c", &[READ_VARIABLE, AS_MYSQL_ROOT].concat(), name]),
        };
        command.extend(arguments.iter().map(|argument| argument.as_ref().to_owned()));
        command
    }

    /// Like [`Self::program`], for one database of the server. As an argument, PostgreSQL would read a name with `=` as
    /// settings of the connection.
    pub(super) fn program_in(&self, database: &str, name: &str, arguments: &[&str]) -> Vec<String> {
        if !self.is_postgres() {
            return self.program(
                name,
                &[&[format!("--database={database}").as_str()], arguments].concat(),
            );
        }
        let variable = format!("PGDATABASE={database}");
        match self.engine {
            Engine::OperatedPostgres => self.program(&variable, &[&[name], arguments].concat()),
            Engine::Postgres | Engine::Mysql => {
                self.program("env", &[&[&variable, name], arguments].concat())
            }
        }
    }

    /// Returns the command line of its client, which prints only values, and stops at the first error.
    pub(super) fn client(&self, database: &str, arguments: &[&str]) -> Vec<String> {
        let (name, options): (_, &[&str]) = if self.is_postgres() {
            ("psql", &["-XqAt", "--set=ON_ERROR_STOP=1"])
        } else {
            (
                "mysql",
                &["--batch", "--raw", "--skip-column-names", "--default-character-set=utf8mb4"],
            )
        };
        self.program_in(database, name, &[options, arguments].concat())
    }

    /// Returns a database that every server has.
    pub(super) fn system_database(&self) -> &'static str {
        if self.is_postgres() { "postgres" } else { "information_schema" }
    }
}

async fn read(stream: Option<impl AsyncRead + Unpin>) -> String {
    let mut bytes = Vec::new();
    if let Some(mut stream) = stream {
        // The status of the program says whether its output is whole.
        drop(stream.read_to_end(&mut bytes).await);
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Waits for the end of a program whose standard output is read elsewhere. Returns its first error, if it has failed.
async fn failure_of(process: &mut AttachedProcess) -> anyhow::Result<Option<String>> {
    let status = process.take_status().context("it reports no status")?;
    let errors = read(process.stderr()).await;
    let status = status.await.context("the connection was lost")?;
    if status.status.as_deref() == Some("Success") {
        return Ok(None);
    }

    let first_error = errors.lines().find(|line| line.to_lowercase().contains("error"));
    let cause = first_error.or(errors.lines().last()).or(status.message.as_deref());
    Ok(Some(one_line(cause.unwrap_or("it failed"))))
}

/// Writes the input of a program. Closing it would end the whole connection to an older API server.
async fn write_input<W: AsyncWrite + Unpin>(stdin: Option<W>, input: &str) -> Option<W> {
    let mut stdin = stdin?;
    // A program that has ended early says why in its status.
    drop(stdin.write_all(input.as_bytes()).await);
    Some(stdin)
}

impl Restorer<'_, '_> {
    /// Returns the command with which the user runs a command line in a server's container.
    pub(super) fn exec_command(
        &self,
        server: &Server,
        options: Option<&str>,
        line: Vec<String>,
    ) -> Command {
        let Server { pod, container, .. } = server;
        command!("kubectl exec")
            .args(options)
            .append(command!("--namespace {} {} --container {} --", self.namespace, pod, container))
            .args(line)
    }

    async fn start(
        &self,
        server: &Server,
        command: Vec<String>,
        has_input: bool,
    ) -> anyhow::Result<AttachedProcess> {
        let pods: Api<Pod> = Api::namespaced(self.session.client.client(), self.namespace);
        let params = AttachParams::default()
            .container(&server.container)
            .stdin(has_input)
            .max_stdin_buf_size(BUFFER_SIZE)
            .max_stdout_buf_size(BUFFER_SIZE);
        Ok(pods.exec(&server.pod, command, &params).await?)
    }

    /// Runs a program to its end. The error means that it could not be run.
    pub(super) async fn run(
        &self,
        server: &Server,
        command: Vec<String>,
        input: &str,
    ) -> anyhow::Result<Output> {
        let run = async {
            let mut process = self.start(server, command, !input.is_empty()).await?;
            let (stdin, stdout) = (process.stdin(), process.stdout());
            let (_stdin, stdout, failure) =
                tokio::join!(write_input(stdin, input), read(stdout), failure_of(&mut process));
            Ok(Output { stdout, failure: failure? })
        };
        let output = timeout(QUERY_TIMEOUT, run).await.map_err(anyhow::Error::from).flatten();
        output.map_err(|error| anyhow!("failed to run a query in the pod {}: {error}", server.pod))
    }

    /// Returns what a program prints, and fails if it does.
    pub(super) async fn output(
        &self,
        server: &Server,
        command: Vec<String>,
        input: &str,
    ) -> anyhow::Result<String> {
        let Output { stdout, failure } = self.run(server, command, input).await?;
        match failure {
            Some(cause) => bail!("a query in the pod {} failed: {cause}", server.pod),
            None => Ok(stdout),
        }
    }

    /// Returns what a query prints, and fails if it does.
    pub(in crate::cli::commands) async fn select(
        &self,
        server: &Server,
        database: &str,
        sql: &str,
    ) -> anyhow::Result<String> {
        let option = if server.is_postgres() { "--command" } else { "--execute" };
        self.output(server, server.client(database, &[option, sql]), "").await
    }

    /// Returns the only value of a query. The outer error means that the client could not be run.
    pub(super) async fn query(
        &self,
        server: &Server,
        database: &str,
        sql: &str,
    ) -> anyhow::Result<Answer> {
        let sql = sql.trim().trim_end_matches(';');
        let (option, statement) = if server.is_postgres() {
            let limited = format!("SELECT left(v::text, 1024) FROM (\n{sql}\n) AS q (v) LIMIT 2");
            ("--command", format!("SET TIME ZONE 'UTC'; SET DateStyle = ISO; {limited}"))
        } else {
            ("--execute", format!("SET time_zone = '+00:00', sql_select_limit = 2; {sql}"))
        };

        let output = self.run(server, server.client(database, &[option, &statement]), "").await?;
        Ok(match (output.failure, output.stdout.trim_end()) {
            (Some(cause), _) => Err(cause),
            (None, "" | "NULL") => Ok(None),
            (None, text) if text.contains(['\n', '\t']) => {
                Err("it returned more than one value".to_owned())
            }
            (None, text) => Ok(Some(text.to_owned())),
        })
    }

    /// Returns the database that the variables of a server's container name.
    pub(super) async fn database_of_image(
        &self,
        server: &Server,
    ) -> anyhow::Result<Option<String>> {
        let script = [READ_VARIABLE, APPLICATION_DATABASE].concat();
        let name = self.output(server, words(["sh", "-c", &script]), "").await?;
        Ok(name.lines().next().map(str::to_owned))
    }

    /// Runs a program in `target` whose input is `before`, the output of each feed in `source`, and `after`. It gets the
    /// last part only if every feed has succeeded.
    pub(super) async fn transfer(
        &self,
        source: &Server,
        feeds: &[Feed<'_>],
        target: &Server,
        command: Vec<String>,
        [before, after]: [&str; 2],
    ) -> anyhow::Result<Output> {
        let mut process = self.start(target, command, true).await?;
        let stdin = process.stdin().context("it takes no input")?;
        let write = async {
            let mut stdin = BufWriter::with_capacity(BUFFER_SIZE, stdin);
            stdin.write_all(before.as_bytes()).await?;
            for feed in feeds {
                self.feed(source, feed, &mut stdin).await?;
            }
            stdin.write_all(after.as_bytes()).await?;
            stdin.flush().await?;
            Ok::<_, anyhow::Error>(stdin)
        };

        let stdout = process.stdout();
        let (written, stdout, failure) =
            tokio::join!(write, read(stdout), failure_of(&mut process));
        let failure = match (written, failure) {
            // A write fails once the program has ended, and that knows the cause.
            (Err(error), Ok(Some(cause))) if error.is::<std::io::Error>() => Some(cause),
            (Err(error), _) => Some(error.to_string()),
            (Ok(_), failure) => failure?,
        };
        Ok(Output { stdout, failure })
    }

    async fn feed(
        &self,
        server: &Server,
        feed: &Feed<'_>,
        to: &mut (impl AsyncWrite + Unpin),
    ) -> anyhow::Result<()> {
        let mut process = self.start(server, feed.command.clone(), !feed.input.is_empty()).await?;
        let stdin = process.stdin();
        let mut stdout =
            BufReader::with_capacity(BUFFER_SIZE, process.stdout().context("it has no output")?);
        let pass_on = async {
            let Some((old, new)) = feed.renaming else {
                tokio::io::copy_buf(&mut stdout, to).await?;
                return Ok(());
            };
            let mut line = Vec::new();
            while stdout.read_until(b'\n', &mut line).await? > 0 {
                let rest = line.strip_prefix(old.as_bytes());
                if rest.is_some() {
                    to.write_all(new.as_bytes()).await?;
                }
                to.write_all(rest.unwrap_or(&line)).await?;
                line.clear();
            }
            Ok::<_, anyhow::Error>(())
        };

        let write = async { Ok(write_input(stdin, feed.input).await) };
        let (_stdin, (), failure) = tokio::try_join!(write, pass_on, failure_of(&mut process))?;
        match failure {
            Some(cause) => bail!("failed to read the copy: {cause}"),
            None => Ok(()),
        }
    }
}
