//! Executes the effects that a run requests. Every effect is idempotent. An effect that injects a
//! fault is executed only if the stored run is unchanged since the effect was decided.

use serde_json::{Value, json};

use super::{Scheduler, backups, changes, removal};
use crate::k8s::dynamic::Failure;
use crate::k8s::stored_runs::{Open, Stored, own, reference};
use crate::k8s::{run_target, stored_runs};
use crate::object::Object;
use crate::run::effect::Effect;
use crate::run::spec::sanctioned::SubjectSpec;
use crate::run::spec::status::ChaosObject;
use crate::run::state::FINALIZER;
use crate::run::tool;

/// Annotation of a run with the name of the EmergencyStop that it created.
const HALTED: &str = "firebreak.dev/halted-by";

impl Scheduler {
    /// Executes an effect. If it fails, the next reconcile requests it again.
    pub(super) async fn carry_out(&self, open: &Open, effect: &Effect) {
        let done = Box::pin(self.done(open, effect)).await;
        if hits(effect) || *effect == Effect::Reserve {
            self.note_try(&open.run.uid, &done);
        }
        if let Err(failure) = done {
            let run = open.stored.object.reference();
            tracing::warn!(%run, effect = name(effect), %failure, "failed to execute effect of ExperimentRun");
        }
    }

    /// Records why reserving or injecting failed, so that the run can report it if no later attempt
    /// succeeds.
    fn note_try(&self, uid: &str, tried: &Result<(), Failure>) {
        match tried {
            Ok(()) => self.last_failure.forget(uid),
            Err(failure) => self.last_failure.note(uid, failure.to_string()),
        }
    }

    async fn done(&self, open: &Open, effect: &Effect) -> Result<(), Failure> {
        if hits(effect) {
            self.may_hit()?;
            if !self.is_still(open).await? {
                return Ok(());
            }
        }
        match effect {
            Effect::Hold => self.hold(open, true).await,
            Effect::LetGo => self.hold(open, false).await,
            Effect::BackUp(name) => self.back_up(open, name).await,
            Effect::Reserve => {
                let now = (self.now)();
                let view = self.outlook.view(now);
                Ok(self.promises.reserve(open, &view, now).await?)
            }
            Effect::Release => Ok(self.promises.release(open).await?),
            Effect::Create(object) => self.create(object).await,
            Effect::Apply => {
                changes::apply(&self.reach, open).await?;
                removal::remove(&self.reach, open).await
            }
            Effect::Stop(object) => self.stop(object).await,
            Effect::Delete(object) => self.delete(object).await,
            Effect::Force(object) => self.force(object).await,
            Effect::PutBack(undo) => changes::put_back(&self.reach, (undo, &open.run.uid)).await,
            Effect::Sweep => self.sweep_run(open).await,
            Effect::Halt { reason } => self.halt(open, reason).await,
            Effect::Tell { reason, message } => {
                let told = (reason.as_str(), message.as_str());
                // Do not wait for the Event: a request that hangs must not delay the end of a
                // fault.
                drop(self.tell(&open.stored.object, told));
                Ok(())
            }
        }
    }

    /// Fails while any policy is invalid. This also covers actions that no webhook would deny.
    fn may_hit(&self) -> Result<(), Failure> {
        let view = self.outlook.view((self.now)());
        match view.policies.broken().first() {
            Some(broken) => Err(Failure::Silent(format!("a policy is invalid: {broken}"))),
            None => Ok(()),
        }
    }

    /// Whether the stored run still has the same `resourceVersion`. This keeps a replica that
    /// stalled from acting on an outdated decision.
    async fn is_still(&self, open: &Open) -> Result<bool, Failure> {
        let found = self.reach.get(open.stored.object.reference()).await?;
        let version = open.stored.version();
        Ok(found.is_some_and(|it| !version.is_empty() && stored_runs::version(&it) == version))
    }

    /// Adds or removes firebreak's finalizer.
    async fn hold(&self, open: &Open, on: bool) -> Result<(), Failure> {
        let it = open.stored.object.reference();
        let Some(found) = self.reach.get(it).await? else {
            return Ok(());
        };
        if found.uid() != Some(open.run.uid.as_str()) {
            return Ok(());
        }
        let Ok(found) = Stored::read(found) else {
            return Ok(());
        };
        if found.is_held() == on {
            return Ok(());
        }
        let mut finalizers = found.finalizers();
        if on {
            finalizers.push(FINALIZER);
        } else {
            finalizers.retain(|it| *it != FINALIZER);
        }
        let patch = json!({"metadata": {
            "resourceVersion": found.version(), "finalizers": finalizers}});
        match self.reach.patch(it, &patch).await {
            Err(gone) if gone.is_missing() || gone.is_conflict() => Ok(()),
            other => other,
        }
    }

    async fn back_up(&self, open: &Open, name: &str) -> Result<(), Failure> {
        let view = self.outlook.view((self.now)());
        let found = run_target::find(&open.spec, &open.run.namespace, &view.inventory);
        let id = found.map_err(Failure::Silent)?;
        let group = view.inventory.group(id);
        let beside = self.outlook.beside();
        let made = backups::make(&self.reach, open, (name, group, &beside)).await;
        made.inspect_err(|refused| {
            if refused.is_final() {
                self.unmade.note(&open.run.uid, refused.to_string());
            }
        })
    }

    /// Creates the chaos object. If the name exists, the next reconcile observes that object.
    async fn create(&self, object: &ChaosObject) -> Result<(), Failure> {
        let made = Object::new(object.object.clone());
        let made = made.map_err(|error| Failure::Silent(error.to_string()))?;
        match self.reach.create(&made, false).await {
            Ok(_) => Ok(()),
            Err(there) if there.is_conflict() => Ok(()),
            Err(other) => Err(other),
        }
    }

    /// Asks the chaos tool to end the fault, or deletes the object if only deletion ends it.
    async fn stop(&self, object: &ChaosObject) -> Result<(), Failure> {
        let Some(found) = self.found(object).await? else {
            return Ok(());
        };
        match tool::stop(&found) {
            Some(patch) => self.change(&found, patch).await,
            None => self.delete(object).await,
        }
    }

    /// Forces the release of a chaos object that its tool still holds.
    async fn force(&self, object: &ChaosObject) -> Result<(), Failure> {
        let found = self.found(object).await?;
        match found.and_then(|it| Some((tool::force(&it)?, it))) {
            Some((patch, found)) => self.change(&found, patch).await,
            None => Ok(()),
        }
    }

    /// Gets the run's chaos object. Returns `None` if it is gone or was replaced by one with
    /// another UID.
    async fn found(&self, object: &ChaosObject) -> Result<Option<Object>, Failure> {
        let found = self.reach.get(&reference(object)).await?;
        Ok(found.filter(|it| it.uid() == object.uid.as_deref()))
    }

    /// Patches an object with a UID precondition.
    async fn change(&self, found: &Object, mut patch: Value) -> Result<(), Failure> {
        patch["metadata"]["uid"] = json!(found.uid());
        self.reach.patch(found.reference(), &patch).await
    }

    async fn delete(&self, object: &ChaosObject) -> Result<(), Failure> {
        let uid = object.uid.as_deref().unwrap_or_default();
        self.reach.delete(&reference(object), uid, None).await
    }

    /// Creates an EmergencyStop for the run's database, once. A user deletes it after
    /// investigating, possibly while the run is still open, so an annotation on the run keeps the
    /// next leader from recreating it.
    async fn halt(&self, open: &Open, reason: &str) -> Result<(), Failure> {
        let aimed = open.spec.aimed_at().cloned().map(|it| SubjectSpec {
            namespace: it.namespace.or(Some(open.run.namespace.clone())),
            ..it
        });
        let it = own(
            stored_runs::STOP,
            ("", &stop_of((&open.run.name, &open.run.uid))),
        );
        let run = &open.stored.object;
        if run.annotation(HALTED) == Some(it.name.as_str()) {
            return Ok(());
        }
        let stop = Object::new(json!({"apiVersion": it.api_version(), "kind": it.kind,
            "metadata": {"name": it.name},
            "spec": {"reason": reason, "scope": {"database": aimed}}}));
        let stop = stop.map_err(|error| Failure::Silent(error.to_string()))?;
        match self.reach.create(&stop, false).await {
            Err(other) if !other.is_conflict() => return Err(other),
            Ok(_) | Err(_) => {}
        }
        let made = json!({"metadata": {"annotations": {HALTED: it.name}}});
        self.change(run, made).await
    }

    /// Deletes the leftover objects that have the run's label.
    async fn sweep_run(&self, open: &Open) -> Result<(), Failure> {
        for (it, uid) in self.left(open).await? {
            self.reach.delete(&it, &uid, None).await?;
        }
        Ok(())
    }

    /// Sets `spec.abort` on a run, as a user would.
    pub(super) async fn abort(&self, (namespace, name): (&str, &str)) -> Result<(), Failure> {
        let it = own(stored_runs::RUN, (namespace, name));
        let patch = json!({"spec": {"abort": true}});
        self.reach.patch(&it, &patch).await
    }
}

/// Whether the effect injects a fault.
fn hits(effect: &Effect) -> bool {
    matches!(effect, Effect::Create(_) | Effect::Apply)
}

/// Returns the name of the EmergencyStop for a run. It includes part of the UID, because runs in
/// other namespaces or on other days may have the same name, and the stop of one does not cover the
/// others.
fn stop_of((name, uid): (&str, &str)) -> String {
    let part = uid.split('-').next().unwrap_or_default();
    format!("{name}-{part}")
}

/// Returns the name of an effect for logging.
fn name(effect: &Effect) -> &'static str {
    match effect {
        Effect::Hold => "add finalizer",
        Effect::LetGo => "remove finalizer",
        Effect::BackUp(_) => "back up",
        Effect::Reserve => "reserve",
        Effect::Release => "release",
        Effect::Create(_) => "create",
        Effect::Apply => "apply",
        Effect::Stop(_) => "stop",
        Effect::Delete(_) => "delete",
        Effect::Force(_) => "force",
        Effect::PutBack(_) => "revert",
        Effect::Sweep => "sweep",
        Effect::Halt { .. } => "halt",
        Effect::Tell { .. } => "emit event",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn runs_that_are_called_alike_have_a_stop_each() {
        let of = |uid: &str| stop_of(("drill-29384120", uid));
        assert_eq!(of("1c2f03aa-77b1-4f0e"), "drill-29384120-1c2f03aa");
        assert_ne!(of("1c2f03aa-77b1-4f0e"), of("9e0b51d4-77b1-4f0e"));
    }
}
