//! Reads the members of a run's database, with the logins of its SQL probes.

use super::Prober;
use super::monitor::ReplicationMonitor;
use crate::api::experiment::probe::ProbeSpec;
use crate::api::experiment::sanctioned::SanctionedExperimentSpec;
use crate::run::observed::RunSubject;
use crate::run::replication::ReplicationHealth;
use crate::run::sql_endpoint::{SqlEndpoint, may_serve};

/// A run and the database that it targets.
pub struct RunDatabase<'a> {
    /// UID of the run.
    pub uid: &'a str,
    /// Namespace of the experiment, from which Secrets are read.
    pub namespace: &'a str,
    /// Spec of the experiment.
    pub spec: &'a SanctionedExperimentSpec,
    /// Engine of the database, as the inventory names it.
    pub engine: &'a str,
    /// Current state of the database's pods.
    pub subject: &'a RunSubject,
}

impl RunDatabase<'_> {
    /// Returns the distinct logins of the SQL probes that may be used on the members.
    pub(super) fn endpoints(&self) -> Vec<SqlEndpoint> {
        let spec = self.spec;
        let lists = [&spec.safety.probes, &spec.recovery.probes, &spec.preflight.probes];
        let resolve = |it: &ProbeSpec| {
            SqlEndpoint::resolve(it.sql.as_ref()?, spec.database.as_ref(), self.namespace).ok()
        };
        let mut endpoints = Vec::new();
        for it in lists.into_iter().flatten().filter_map(resolve) {
            let applies = it.member_port.is_some() && may_serve(self.engine, it.engine);
            if applies && !endpoints.contains(&it) {
                endpoints.push(it);
            }
        }
        endpoints
    }
}

impl Prober {
    /// Returns the health of a database according to its members, and starts to sample them on the
    /// first call. Returns `None` if the run has no SQL probe that can log in to them.
    ///
    /// The run's pre-flight checks have read the members `answered`. One of those that is cut off when
    /// a new leader takes over must hold up the recovery.
    #[must_use]
    pub fn replication(
        &self,
        run: &RunDatabase<'_>,
        answered: &[&str],
    ) -> Option<ReplicationHealth> {
        let endpoints = run.endpoints();
        if endpoints.is_empty() {
            return None;
        }
        let mut runs = self.runs();
        let state = runs.entry(run.uid.to_owned()).or_default();
        let monitor = state.monitor.get_or_insert_with(|| {
            let secrets = self.secrets(run.namespace);
            ReplicationMonitor::start(&endpoints, &run.subject.members, secrets, self.now.clone())
        });
        monitor.add_answered(answered.iter().copied());
        Some(monitor.health(run.subject))
    }
}
