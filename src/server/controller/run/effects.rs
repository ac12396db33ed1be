//! Executes the effects that a run requests. Every effect is idempotent. An effect that injects a
//! fault is executed only if the stored run is unchanged since the effect was decided.

use serde_json::{Value, json};

use super::{Scheduler, backups, changes, pending_rules, removal};
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::api::experiment::status::ChaosObject;
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::ApiError;
use crate::cluster::k8s::stored_runs;
use crate::cluster::k8s::stored_runs::{LoadedRun, StoredRun, chaos_object_ref, firebreak_ref};
use crate::model::inventory::Inventory;
use crate::run::effect::RunEffect;
use crate::run::sanctioned::RUN_KIND;
use crate::run::state::FINALIZER;
use crate::run::suite::SUITE_LABEL;
use crate::run::{target, tool};

/// Annotation of a run with the name of the EmergencyStop that it created.
const HALTED_BY_ANNOTATION: &str = "firebreak.dev/halted-by";

impl Scheduler {
    /// Executes an effect. If it fails, the next reconcile requests it again.
    pub(super) async fn execute(&self, loaded: &LoadedRun, effect: &RunEffect) {
        let result = Box::pin(self.try_execute(loaded, effect)).await;
        if injects(effect) || *effect == RunEffect::Reserve {
            self.record_attempt(&loaded.run.uid, &result);
        }
        if let Err(failure) = result {
            let run = loaded.stored.object.reference();
            tracing::warn!(%run, effect = effect_name(effect), %failure, "failed to execute effect of ExperimentRun");
            if failure.lacks_permission() {
                let name = effect_name(effect);
                let message = failure.with_injection_hint();
                drop(self.events.emit(&loaded.stored.object, "Forbidden", name, &message));
            }
        }
    }

    /// Records why reserving or injecting failed, so that the run can report it if no later attempt
    /// succeeds.
    fn record_attempt(&self, uid: &str, result: &Result<(), ApiError>) {
        match result {
            Ok(()) => self.last_failure.forget(uid),
            Err(failure) => self.last_failure.record(uid, failure.with_injection_hint()),
        }
    }

    async fn try_execute(&self, loaded: &LoadedRun, effect: &RunEffect) -> Result<(), ApiError> {
        if injects(effect) {
            self.ensure_policies_valid()?;
            if !self.is_unchanged(loaded).await? {
                return Ok(());
            }
        }
        match effect {
            RunEffect::Hold => self.set_finalizer(loaded, true).await,
            RunEffect::LetGo => self.set_finalizer(loaded, false).await,
            RunEffect::BackUp(name) => self.back_up(loaded, name).await,
            RunEffect::Reserve => {
                let now = (self.now)();
                let view = self.views.view(now);
                Ok(self.reservations.reserve(loaded, &view, &self.denials, now).await?)
            }
            RunEffect::Release => Ok(self.reservations.release(loaded).await?),
            RunEffect::Create(object) => self.create(object).await,
            RunEffect::Apply => {
                changes::apply(&self.client, loaded).await?;
                removal::remove(&self.client, loaded).await
            }
            RunEffect::Stop(object) => self.stop(object).await,
            RunEffect::Delete(object) => self.delete(object).await,
            RunEffect::Force(object) => self.force(object).await,
            RunEffect::PutBack(undo) => changes::revert(&self.client, undo, &loaded.run.uid).await,
            RunEffect::Sweep => self.sweep_run(loaded).await,
            RunEffect::Halt { reason } => self.halt(loaded, reason).await,
            RunEffect::Tell { reason, message } => {
                // Do not wait for the Event: a request that hangs must not delay the end of a
                // fault.
                drop(self.events.emit(&loaded.stored.object, reason, (), message));
                Ok(())
            }
        }
    }

    /// Fails while any policy is invalid. This also covers actions that no webhook would deny.
    fn ensure_policies_valid(&self) -> Result<(), ApiError> {
        let view = self.views.view((self.now)());
        match view.policies.broken().first() {
            Some(broken) => Err(ApiError::Unavailable(format!("a policy is invalid: {broken}"))),
            None => Ok(()),
        }
    }

    /// Whether the stored run still has the same `resourceVersion`. This keeps a replica that
    /// stalled from acting on an outdated decision.
    pub(super) async fn is_unchanged(&self, loaded: &LoadedRun) -> Result<bool, ApiError> {
        let found = self.client.get(loaded.stored.object.reference()).await?;
        let version = loaded.stored.resource_version();
        Ok(found
            .is_some_and(|it| !version.is_empty() && stored_runs::resource_version(&it) == version))
    }

    /// Adds or removes firebreak's finalizer.
    async fn set_finalizer(&self, loaded: &LoadedRun, present: bool) -> Result<(), ApiError> {
        let it = loaded.stored.object.reference();
        let Some(found) = self.client.get(it).await? else {
            return Ok(());
        };
        if found.uid() != Some(loaded.run.uid.as_str()) {
            return Ok(());
        }
        let Ok(found) = StoredRun::read(found) else {
            return Ok(());
        };
        if found.has_finalizer() == present {
            return Ok(());
        }
        let mut finalizers = found.finalizers();
        if present {
            finalizers.push(FINALIZER);
        } else {
            self.archive_suite_run(&found).await?;
            finalizers.retain(|it| *it != FINALIZER);
        }
        let patch = json!({"metadata": {
            "resourceVersion": found.resource_version(), "finalizers": finalizers}});
        match self.client.patch(it, &patch).await {
            Err(error) if error.is_not_found() || error.is_conflict() => Ok(()),
            other => other,
        }
    }

    /// Archives a run of a suite while its finalizer holds it, so that deleting the suite loses no result.
    async fn archive_suite_run(&self, run: &StoredRun) -> Result<(), ApiError> {
        if run.object.label(SUITE_LABEL).is_none() {
            return Ok(());
        }
        match crate::cluster::k8s::history::archive(&self.client.client(), &[run]).await {
            Err(error) if error.is_permanent() => Ok(()),
            other => other,
        }
    }

    async fn back_up(&self, loaded: &LoadedRun, name: &str) -> Result<(), ApiError> {
        let view = self.views.view((self.now)());
        let found = target::find(&loaded.spec, &loaded.run.namespace, &view.inventory);
        let id = found.map_err(ApiError::Unavailable)?;
        let group = view.inventory.group(id);
        let cache = self.views.beside();
        let result = backups::request(&self.client, loaded, name, group, &cache).await;
        result.inspect_err(|error| {
            if error.is_permanent() {
                self.backup_errors.record(&loaded.run.uid, error.with_injection_hint());
            }
        })
    }

    /// Creates the chaos object. If the name exists, the next reconcile observes that object.
    async fn create(&self, object: &ChaosObject) -> Result<(), ApiError> {
        let desired = Object::new(object.object.clone());
        let desired = desired.map_err(|error| ApiError::Unavailable(error.to_string()))?;
        match self.client.create(&desired, false).await {
            Ok(_) => Ok(()),
            Err(conflict) if conflict.is_conflict() => Ok(()),
            Err(other) => Err(other),
        }
    }

    /// Asks the chaos tool to end the fault, or deletes the object if only deletion ends it.
    async fn stop(&self, object: &ChaosObject) -> Result<(), ApiError> {
        let Some(found) = self.get_chaos_object(object).await? else {
            return Ok(());
        };
        match tool::stop(&found) {
            Some(patch) => self.patch_with_uid_precondition(&found, patch).await?,
            None => self.delete(object).await?,
        }
        pending_rules::withdraw(&self.client, &found).await
    }

    /// Forces the release of a chaos object that its tool still holds.
    async fn force(&self, object: &ChaosObject) -> Result<(), ApiError> {
        let found = self.get_chaos_object(object).await?;
        match found.and_then(|it| Some((tool::force(&it)?, it))) {
            Some((patch, found)) => self.patch_with_uid_precondition(&found, patch).await,
            None => Ok(()),
        }
    }

    /// Gets the run's chaos object. Returns `None` if it is gone or was replaced by one with
    /// another UID.
    async fn get_chaos_object(&self, object: &ChaosObject) -> Result<Option<Object>, ApiError> {
        let found = self.client.get(&chaos_object_ref(object)).await?;
        Ok(found.filter(|it| it.uid() == object.uid.as_deref()))
    }

    /// Patches an object with a UID precondition.
    async fn patch_with_uid_precondition(
        &self,
        found: &Object,
        mut patch: Value,
    ) -> Result<(), ApiError> {
        patch["metadata"]["uid"] = json!(found.uid());
        self.client.patch(found.reference(), &patch).await
    }

    async fn delete(&self, object: &ChaosObject) -> Result<(), ApiError> {
        let uid = object.uid.as_deref().unwrap_or_default();
        self.client.delete(&chaos_object_ref(object), uid, None).await
    }

    /// Creates an EmergencyStop for the run's database, once. A user deletes it after
    /// investigating, possibly while the run is still open, so an annotation on the run keeps the
    /// next leader from recreating it.
    async fn halt(&self, loaded: &LoadedRun, reason: &str) -> Result<(), ApiError> {
        let target = stop_scope(loaded, &self.views.view((self.now)()).inventory);
        let it = firebreak_ref(
            stored_runs::EMERGENCY_STOP,
            "",
            &stop_name(&loaded.run.name, &loaded.run.uid),
        );
        let run = &loaded.stored.object;
        if run.annotation(HALTED_BY_ANNOTATION) == Some(it.name.as_str()) {
            return Ok(());
        }
        let stop = Object::new(json!({"apiVersion": it.api_version(), "kind": it.kind,
            "metadata": {"name": it.name},
            "spec": {"reason": reason, "scope": {"database": target}}}));
        let stop = stop.map_err(|error| ApiError::Unavailable(error.to_string()))?;
        match self.client.create(&stop, false).await {
            Err(other) if !other.is_conflict() => return Err(other),
            Ok(_) | Err(_) => {}
        }
        let patch = json!({"metadata": {"annotations": {HALTED_BY_ANNOTATION: it.name}}});
        self.patch_with_uid_precondition(run, patch).await
    }

    /// Deletes the leftover objects that have the run's label.
    async fn sweep_run(&self, loaded: &LoadedRun) -> Result<(), ApiError> {
        for (it, uid) in self.list_leftovers(loaded).await? {
            self.client.delete(&it, &uid, None).await?;
        }
        Ok(())
    }

    /// Sets `spec.abort` on a run, as a user would.
    pub(super) async fn abort(&self, namespace: &str, name: &str) -> Result<(), ApiError> {
        let it = firebreak_ref(RUN_KIND, namespace, name);
        let patch = json!({"spec": {"abort": true}});
        self.client.patch(&it, &patch).await
    }
}

/// Returns the scope of a stop for the target of a run. If the run names a database by one of its
/// workloads, the scope names the database, because that workload may be gone by then.
fn stop_scope(loaded: &LoadedRun, inventory: &Inventory) -> Option<SubjectSpec> {
    let mut scope = loaded.spec.subject()?.clone();
    let run = &loaded.run;
    scope.namespace.get_or_insert_with(|| run.namespace.clone());
    let before = &run.status.before;
    let found = target::find_for_run(&loaded.spec, &run.namespace, before, inventory);
    let group = found.ok().map(|id| inventory.group(id));
    let (kind, _) = scope.kind_and_group();
    if let Some(group) = group.filter(|it| it.kind != kind || it.name != scope.name.as_str()) {
        scope.kind = group.kind.to_string();
        scope.name = group.name.to_string();
        scope.unit = Some(group.unit.to_string()).filter(|it| !it.is_empty());
    }
    Some(scope)
}

/// Whether the effect injects a fault.
fn injects(effect: &RunEffect) -> bool {
    matches!(effect, RunEffect::Create(_) | RunEffect::Apply)
}

/// Returns the name of the EmergencyStop for a run. It includes part of the UID, because runs in
/// other namespaces or on other days may have the same name, and the stop of one does not cover the
/// others.
fn stop_name(name: &str, uid: &str) -> String {
    let part = uid.split('-').next().unwrap_or_default();
    format!("{name}-{part}")
}

/// Returns the name of an effect for logging.
fn effect_name(effect: &RunEffect) -> &'static str {
    match effect {
        RunEffect::Hold => "add finalizer",
        RunEffect::LetGo => "remove finalizer",
        RunEffect::BackUp(_) => "back up",
        RunEffect::Reserve => "reserve",
        RunEffect::Release => "release",
        RunEffect::Create(_) => "create",
        RunEffect::Apply => "apply",
        RunEffect::Stop(_) => "stop",
        RunEffect::Delete(_) => "delete",
        RunEffect::Force(_) => "force",
        RunEffect::PutBack(_) => "revert",
        RunEffect::Sweep => "sweep",
        RunEffect::Halt { .. } => "halt",
        RunEffect::Tell { .. } => "emit event",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_with_the_same_name_get_distinct_stops() {
        let of = |uid: &str| stop_name("drill-29384120", uid);
        assert_eq!(of("1c2f03aa-77b1-4f0e"), "drill-29384120-1c2f03aa");
        assert_ne!(of("1c2f03aa-77b1-4f0e"), of("9e0b51d4-77b1-4f0e"));
    }
}
