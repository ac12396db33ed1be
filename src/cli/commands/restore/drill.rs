//! `restore --drill`: checks a copy as a drill does, discards it, and reports.

use anyhow::bail;

use super::Restorer;
use super::follow::{Failure, Restored};
use super::original::Original;
use super::plan::Plan;
use crate::api::common::values::Rfc3339Time;
use crate::api::experiment::restore::RestoreStatus;
use crate::api::experiment::status::{CheckOutcome, RunOutcome};
use crate::cli::commands::init::dump_drill::UNCHOSEN_DATABASE;
use crate::cli::inputs::session::Stop;
use crate::run::restore::Scratch;
use crate::run::restore::reason::{ASSERTION_FAILED, Ending, QUERIES_INCOMPLETE, outcome};

impl Restorer<'_, '_> {
    async fn check(
        &self,
        original: &Original<'_>,
        plan: &Plan,
        restored: &Restored,
    ) -> anyhow::Result<Ending> {
        let mut answers = Vec::new();
        let queries = plan.spec.queries();
        if !queries.is_empty() {
            let Some(server) = &restored.server else { bail!("the copy has no server to query") };
            let named = plan.spec.sql.as_ref().map(|login| login.database.clone());
            let named = named.filter(|name| !name.is_empty() && name != UNCHOSEN_DATABASE);
            let Some(database) = named.or(self.largest_database(server).await) else {
                bail!("failed to find a database with tables in the pod {}", server.pod);
            };
            self.session.say(&format!("checking the database {database}"))?;
            for query in &queries {
                answers.push(self.query(server, &database, query).await?);
            }
        }
        let mut failed = None;
        for (assertion, answer) in plan.spec.assertions.iter().zip(&answers) {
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
        let backed_up_at = plan.manifests.backup_finished_at.or(original.database.backed_up_at());
        // With a named backup, the time of the latest one says nothing about the data.
        let newest = if self.args.backup.is_some() {
            restored.last_transaction
        } else {
            restored.last_transaction.max(backed_up_at)
        };
        let mut status = RestoreStatus {
            method: plan.method,
            instance: plan.name.clone(),
            source: None,
            started_at: Rfc3339Time(self.now),
            point_in_time: plan.spec.point_in_time,
            backup_finished_at: newest.map(Rfc3339Time),
            created: true,
            waiting_for: None,
            restore_seconds: Some(restored.took.as_secs()),
            data_time: None,
            data_age_seconds: None,
        };
        let mut spec = plan.spec.clone();
        // The draft's RPO is for the latest backup, and the user has asked for other data.
        if matches!(self.args.drill, Some(None))
            && (spec.point_in_time.is_some() || self.args.backup.is_some())
        {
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
        self.discard(Scratch { namespace: self.namespace, run: "", uid: &plan.id }, plan.method)
            .await?;
        let outcome = outcome(ending.reason);
        let line = format!("{outcome:?} ({}): {}", ending.reason, ending.message);
        if outcome != RunOutcome::Passed {
            bail!(Stop(vec![line]));
        }
        self.session.say(&format!("\n{line}"))
    }
}
