//! `restore --drill`: checks a copy as a drill does, discards it, and reports.

use anyhow::bail;

use super::Restorer;
use super::follow::{Failure, Restored};
use super::original::Original;
use super::server::Server;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::status::{CheckOutcome, RunOutcome};
use crate::cli::inputs::session::Stop;
use crate::recover::plan::Plan;
use crate::recover::reason::{ASSERTION_FAILED, Ending, QUERIES_INCOMPLETE, outcome};
use crate::recover::target::Target;

impl Restorer<'_, '_> {
    /// Returns the database inside the copy that the queries are about.
    async fn checked_database(
        &self,
        original: &Original<'_>,
        copy: &Server,
    ) -> anyhow::Result<String> {
        let databases = self.inner_databases(original, copy, None).await?;
        databases.to_check().map_err(anyhow::Error::msg)
    }

    async fn check(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        restored: &Restored,
    ) -> anyhow::Result<Ending> {
        let mut spec = original.drill.clone();
        let mut answers = Vec::new();
        let queries = spec.queries();
        if !queries.is_empty() {
            let Some(server) = &restored.server else { bail!("the copy has no server to query") };
            let database = self.checked_database(original, server).await?;
            self.session.say(&format!("checking the database {database}"))?;
            for query in &queries {
                answers.push(self.query(server, &database, query).await?);
            }
        }

        let mut failed = None;
        for (assertion, answer) in spec.assertions.iter().zip(&answers) {
            let check = assertion.check(answer);
            let line = format!("{}: {}", check.name, check.seen);
            self.session.say(&line)?;
            if check.result != CheckOutcome::Good {
                failed = failed.or(Some(line));
            }
        }
        if let Some(line) = failed {
            return Ok(Ending::new(ASSERTION_FAILED, line));
        }

        let mut status = plan.status.clone();
        status.restore_seconds = Some(restored.took.as_secs());
        let last_transaction = restored.replay.last_transaction.map(Rfc3339Time);
        status.backup_finished_at = status.backup_finished_at.max(last_transaction);

        // The draft's RPO is for the latest backup, and the user has asked for other data.
        if matches!(self.args.drill, Some(None)) && plan.target != Target::Latest {
            spec.rpo = None;
        }
        Ok(spec.conclude(&mut status, &answers))
    }

    pub(super) async fn finish_drill(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        result: Result<Restored, Failure>,
    ) -> anyhow::Result<()> {
        let ending = match result {
            Ok(restored) => {
                let checked = self.check(original, plan, &restored).await;
                checked.unwrap_or_else(|error| Ending::new(QUERIES_INCOMPLETE, error.to_string()))
            }
            Err(failure) => failure.ending,
        };
        self.discard(plan.copy(self.namespace), plan.method).await?;
        let outcome = outcome(ending.reason);
        let line = format!("{outcome:?} ({}): {}", ending.reason, ending.message);
        if outcome != RunOutcome::Passed {
            bail!(Stop(vec![line]));
        }
        self.session.say(&format!("\n{line}"))
    }
}
