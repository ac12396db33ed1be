//! Reconciles a restore drill in the same order as any other run: observe, decide, store the status,
//! and only then act.

use serde_json::{Value, json};

use super::checks::preflight_checks;
use super::drill_observe::{restore_test_ref, scratch_of};
use super::emergency_stop::{Stops, stop_reason};
use super::observe::unobserved;
use super::{ReplicaRole, Scheduler};
use crate::api::experiment::status::RunPhase;
use crate::api::restore_test::{RestoreTestSpec, TestedDatabase};
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs::{LoadedRun, resource_version};
use crate::model::inventory::UNCHECKED_ANNOTATION;
use crate::recover::diagnosis::failure_record;
use crate::run::advance::{DrillEffect, advance_drill};
use crate::run::drill::failed_experiments;
use crate::run::drill::warnings::checks_nothing;
use crate::run::observed::{Observation, Observed};
use crate::server::controller::queue::Requeue;

impl Scheduler {
    /// Advances a drill by one step. A replica that is not the leader only ends it.
    pub(super) async fn reconcile_drill(
        &self,
        mut loaded: LoadedRun,
        stops: &Stops,
        role: ReplicaRole,
    ) -> Result<Requeue, ApiError> {
        // A drill whose spec cannot be read is aborted, and its instance is still deleted.
        let spec = loaded.spec.restore().cloned().unwrap_or_default();
        let (drill, probes) = match self.observe_drill(&loaded, &spec, role).await {
            Ok((drill, probes)) => (Observation::Seen(drill), probes),
            Err(failure) => (Observation::Blind(failure.to_string()), Vec::new()),
        };

        let view = self.views.view((self.now)());
        let mut checks = preflight_checks(&loaded, &view.inventory, self.skew.ahead());
        checks.extend(Box::pin(self.check_author(&loaded, &view)).await);

        let observed = Observed {
            stopped: stop_reason(stops, &loaded.spec, &loaded.run.namespace, &[], &view.inventory),
            checks,
            probes,
            ..unobserved()
        };
        let (step, effect) = advance_drill(&loaded.run, &spec, &observed, &drill, (self.now)());
        let may_act = role == ReplicaRole::Leader || step.status.phase == RunPhase::Reverting;
        if !may_act || !self.store(&mut loaded, &step).await? {
            return Ok(self.requeue_at(Some((self.now)())));
        }
        if step.status.phase >= RunPhase::Reverting {
            self.prober.stop_run(&loaded.run.uid);
        }
        for effect in &step.effects {
            self.execute(&loaded, effect).await;
        }
        match effect {
            Some(DrillEffect::Create(objects)) if self.is_unchanged(&loaded).await? => {
                for object in &objects {
                    self.client.create(object, false).await?;
                }
            }
            Some(DrillEffect::Delete(objects)) => {
                for object in objects.iter().rev() {
                    self.client.delete_scratch(scratch_of(&loaded), object).await?;
                }
            }
            Some(DrillEffect::Nudge(object, patch)) => {
                self.client.patch(object.reference(), &patch).await?;
            }
            Some(DrillEffect::Record) => self.record_restore_test(&loaded).await?,
            Some(DrillEffect::Create(_)) | None => {}
        }
        Ok(self.requeue_at(step.wake))
    }

    /// Writes the RestoreTest. The database owns it, so that it outlives the run and the experiment.
    async fn record_restore_test(&self, loaded: &LoadedRun) -> Result<(), ApiError> {
        let run = &loaded.run;
        let status = &loaded.run.status;
        let restore = status.restore.as_ref();
        let source = restore.and_then(|it| it.source.as_ref());
        let (Some(restore), Some(source), Some(revert)) = (restore, source, &status.revert) else {
            return Ok(());
        };
        let target = restore_test_ref(&run.namespace, source);
        let stored = self.client.get(&target).await?;
        let earlier = stored.as_ref().map(RestoreTestSpec::read).unwrap_or_default();
        let list_after = |failure| {
            let exists = |name: &str| self.may_have_experiment(&run.namespace, name);
            failed_experiments::after_drill(
                earlier.failed_experiments,
                &run.spec.experiment,
                failure,
                exists,
            )
        };

        let mut patch = if let Some(mut spec) = failure_record(&run.name, status) {
            if spec.other_failure.is_some() {
                spec.failed_experiments = list_after(spec.other_failure.clone());
            }
            json!({"spec": spec})
        } else {
            let mut spec = json!(RestoreTestSpec {
                database: TestedDatabase { name: source.name.clone(), uid: source.uid.clone() },
                restored_at: Some(revert.requested_at),
                run: Some(run.name.clone()),
                restore_seconds: restore.restore_seconds,
                data_age_seconds: restore.data_age_seconds,
                failure: None,
                other_failure: None,
                failed_experiments: list_after(None),
            });
            // Null removes what an earlier drill found, and this one did not.
            for field in ["dataAgeSeconds", "failure", "otherFailure", "failedExperiments"] {
                if spec.get(field).is_none() {
                    spec[field] = Value::Null;
                }
            }

            let unchecked = checks_nothing(&loaded.spec).then_some("true");
            json!({"metadata": {"annotations": {UNCHECKED_ANNOTATION: unchecked}}, "spec": spec})
        };

        if let Some(stored) = &stored {
            // Another drill of the database may end at the same time.
            patch["metadata"]["resourceVersion"] = json!(resource_version(stored));
            return self.client.patch(&target, &patch).await;
        }
        let mut object = json!({"apiVersion": target.api_version(), "kind": target.kind,
            "metadata": {"name": target.name, "namespace": target.namespace, "ownerReferences": [source]}});
        json_patch::merge(&mut object, &patch);
        let object =
            Object::new(object).map_err(|error| ApiError::Unavailable(error.to_string()))?;
        self.client.create(&object, false).await.map(drop)
    }

    /// Whether a SanctionedExperiment exists, or the cache cannot show that it does not.
    fn may_have_experiment(&self, namespace: &str, name: &str) -> bool {
        self.caches.experiments.last_known().is_none_or(|experiments| {
            experiments.iter().any(|experiment| {
                let reference = experiment.reference();
                reference.namespace == namespace && reference.name == name
            })
        })
    }
}
