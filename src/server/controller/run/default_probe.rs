//! Decides whether a run adds the default probe. The probe reads a Secret for the author, who has not asked for it,
//! so a missing permission only leaves the probe out.

use serde_json::json;

use super::Scheduler;
use crate::admit::view::View;
use crate::api::experiment::probe::ProbeSpec;
use crate::api::experiment::status::{DefaultProbeStatus, RunPhase};
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::run::{default_probe, logins};

impl Scheduler {
    /// Returns the decision, if a run needs the probe and has not decided yet.
    pub(super) async fn decide_on_default_probe(
        &self,
        loaded: &LoadedRun,
        view: &View,
    ) -> Option<DefaultProbeStatus> {
        let run = &loaded.run;
        let is_first_check =
            run.status.phase == RunPhase::Preflight && run.status.checks.is_empty();
        if !is_first_check || run.status.default_probe.is_some() || run.spec.dry_run {
            return None;
        }

        let names = logins::names_of(&loaded.spec, &run.namespace, &view.inventory)?;
        let probe = default_probe::for_run(&loaded.spec, &run.namespace, &names)?;

        // A retry would also hold up the stop of the run, so an error only costs the probe.
        let message = match self.obstacle_to_probe(loaded, &probe, view).await {
            Ok(obstacle) => obstacle,
            Err(error) => Some(format!("the permissions of its author were not checked: {error}")),
        };
        Some(DefaultProbeStatus { enabled: message.is_none(), message })
    }

    /// Says why the author could not have written this probe into the experiment.
    async fn obstacle_to_probe(
        &self,
        loaded: &LoadedRun,
        probe: &ProbeSpec,
        view: &View,
    ) -> Result<Option<String>, ApiError> {
        let Some(experiment) = self.experiment_of(loaded).await? else {
            return Ok(Some("its experiment has changed".to_owned()));
        };

        let mut with_probe = experiment.value().clone();
        with_probe["spec"]["safety"]["probes"] = json!([probe]);
        let with_probe =
            Object::new(with_probe).map_err(|error| ApiError::Unavailable(error.to_string()))?;
        self.lacking_permission(&with_probe, view).await
    }
}
