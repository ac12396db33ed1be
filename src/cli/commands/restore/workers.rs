//! Keeps a new database from doing the work of its original a second time.
//!
//! The restored data has the original's subscriptions and jobs, and a real database starts them. Two subscribers of one
//! replication slot each get a part of the changes, and neither reports an error.

use serde::Deserialize;

use super::Restorer;
use super::original::Original;
use super::server::Server;
use crate::base::advice::Advice;
use crate::cli::inputs::session::Stop;

/// Returns [`ServerWorkers`] as JSON. Every database of a server sees the subscriptions of all.
const WORKERS_QUERY: &str = "SELECT json_build_object(
    'subscriptions', (SELECT coalesce(json_agg(json_build_object('database', datname, 'name', quote_ident(subname))
            ORDER BY datname, subname), '[]')
        FROM pg_subscription JOIN pg_database ON pg_database.oid = subdbid WHERE subenabled),
    'cronDatabase', (SELECT datname FROM pg_database WHERE datname = current_setting('cron.database_name', true)))";

/// Returns the IDs of the active jobs of `pg_cron`, separated by commas. A server can load that library without having
/// its table, so the inner query is parsed only if the table is there.
const JOBS_QUERY: &str = "SELECT CASE WHEN to_regclass('cron.job') IS NOT NULL THEN (xpath('//ids/text()', query_to_xml(
    'SELECT string_agg(jobid::text, '','' ORDER BY jobid) AS ids FROM cron.job WHERE active', false, true, '')))[1] END";

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ServerWorkers {
    subscriptions: Vec<Subscription>,
    cron_database: Option<String>,
}

#[derive(Deserialize)]
struct Subscription {
    database: String,
    /// Quoted for SQL.
    name: String,
}

/// A statement that stops some work of the original.
struct Statement {
    database: String,
    sql: String,
}

fn not_asked(cause: &str) -> String {
    format!(
        "It starts the subscriptions and scheduled jobs that its data has. Whether the original runs them too is unknown, because {cause}."
    )
}

fn refusal_without_answer(original: &Original<'_>, error: &anyhow::Error) -> anyhow::Error {
    Stop(vec![
        format!(
            "{} is running, but it could not be asked for its subscriptions and jobs of pg_cron, which a new database would start too: {error}",
            original.database.group
        ),
        "Run this command again once it answers. If you know that it has none, --dry-run prints the manifests of the new database, which you can apply yourself. A copy, without --new-database, starts nothing.".to_owned(),
        "Nothing was changed.".to_owned(),
    ])
    .into()
}

impl Restorer<'_, '_> {
    /// Refuses a new database while the original subscribes or runs jobs. Returns a line for the plan.
    pub(super) async fn check_workers(&self, original: &Original<'_>) -> anyhow::Result<String> {
        // A database that is down is a usual reason for a restore, so that cannot be refused.
        let Some(primary) = original.primary() else {
            return Ok(not_asked("no primary works"));
        };
        let statements = match self.statements_that_stop_workers(&primary).await {
            Ok(statements) => statements,
            // A dry run starts nothing, and is the way on for a user who may not run commands in pods.
            Err(error) if self.args.dry_run => return Ok(not_asked(&error.to_string())),
            Err(error) => return Err(refusal_without_answer(original, &error)),
        };
        if statements.is_empty() {
            return Ok("It starts the subscriptions and the jobs of pg_cron that were enabled at that time. The original runs none now.".to_owned());
        }

        let commands = statements.into_iter().map(|Statement { database, sql }| {
            let psql = primary.program_in(&database, "psql", &["-c", &sql]);
            self.exec_command(&primary, None, psql)
        });
        let step = Advice::from("Stop them in the original, and then run this command again:");
        Err(Stop(vec![
            format!(
                "{} has enabled subscriptions or jobs of pg_cron, which a new database would start too. A job would run twice, and each subscriber would miss the changes that the other gets.",
                original.database.group
            ),
            self.session.text(&step.with_commands(commands)),
            "The new database does not get the changes that a subscription of the original has received after the time of the restore. A copy, without --new-database, starts nothing.".to_owned(),
            "Nothing was changed.".to_owned(),
        ])
        .into())
    }

    async fn statements_that_stop_workers(
        &self,
        primary: &Server,
    ) -> anyhow::Result<Vec<Statement>> {
        let answer = self.select(primary, primary.system_database(), WORKERS_QUERY).await?;
        let workers: ServerWorkers = serde_json::from_str(&answer)?;

        let mut statements = Vec::new();
        for Subscription { database, name } in workers.subscriptions {
            statements
                .push(Statement { database, sql: format!("ALTER SUBSCRIPTION {name} DISABLE") });
        }

        if let Some(database) = workers.cron_database {
            let ids = self.select(primary, &database, JOBS_QUERY).await?;
            let ids = ids.trim();
            // With the IDs, the command also records which jobs were active.
            if !ids.is_empty() {
                let sql = format!("UPDATE cron.job SET active = false WHERE jobid IN ({ids})");
                statements.push(Statement { database, sql });
            }
        }
        Ok(statements)
    }
}
