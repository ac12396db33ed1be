//! Adds the health that a database reports through SQL to the observation of a run.

use super::Scheduler;
use crate::api::experiment::status::RunPhase;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::model::inventory::{Database, Group, SoleWriter};
use crate::run::advance::members_read_in_preflight;
use crate::run::observed::{Observation, Observed, RunSubject};
use crate::server::probes::RunDatabase;

impl Scheduler {
    /// Marks the member that a proxy really writes to as the primary. If the proxy cannot be asked, each member that may
    /// be the writer stays marked.
    pub(super) async fn with_writer_of_proxy(
        &self,
        loaded: &LoadedRun,
        group: &Group,
        subject: &RunSubject,
    ) -> RunSubject {
        let mut marked = subject.clone();
        if let Some(database) = &group.database
            && database.replication.sole_writer == Some(SoleWriter::Routed)
            && let Some(writers) =
                self.prober.proxy_writers(&run_database(loaded, database, subject)).await
        {
            for member in &mut marked.members {
                member.primary = writers.contains(&member.name);
            }
        }
        marked
    }

    /// Adds the replication state of `group`, from pre-flight until recovery.
    pub(super) fn add_replication(&self, loaded: &LoadedRun, group: &Group, into: &mut Observed) {
        let (Some(database), Observation::Seen(subject)) = (&group.database, &mut into.subject)
        else {
            return;
        };
        if !(RunPhase::Preflight..=RunPhase::Verifying).contains(&loaded.run.status.phase) {
            return;
        }
        let run = run_database(loaded, database, subject);
        let answered = members_read_in_preflight(&loaded.run.status);
        let Some(health) = self.prober.replication(&run, &answered) else {
            return;
        };
        // The lower bound of the recovery time must not be later than the sample that failed.
        let is_failing = !health.broken.is_empty()
            || !health.unsettled.is_empty()
            || health.lag.as_ref().is_some_and(|it| it.1 > loaded.run.plan.max_lag);
        if is_failing && subject.has_all_members() {
            into.started_at = into.started_at.into_iter().chain(health.sampled_at).min();
        }
        subject.set_replication(health);
    }
}

fn run_database<'a>(
    loaded: &'a LoadedRun,
    database: &'a Database,
    subject: &'a RunSubject,
) -> RunDatabase<'a> {
    RunDatabase {
        uid: &loaded.run.uid,
        namespace: &loaded.run.namespace,
        spec: &loaded.spec,
        engine: &database.engine,
        subject,
    }
}
