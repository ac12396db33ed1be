//! The writes that bring a database back. The claims come before the resource, which would otherwise start empty.

use std::time::Duration;

use anyhow::{anyhow, ensure};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use super::plan::{Plan, Remaining};
use super::{Session, Source, Stop};
use crate::api::history::database_record::{DatabaseRecord, objects};
use crate::base::calendar::format_duration;
use crate::base::gitops::Deployer;
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::database_records::{claim_ref, namespace_ref};
use crate::model::inventory::{CLAIM, UNDELETED_FROM};
use crate::operators::{CompanionKinds, DatabaseOperator, PrimaryFirst, Undelete};
use crate::run::restore::fields::{items, merged, pick};
use crate::run::supervise::stop::kubectl_name;

const POLL_INTERVAL: Duration = Duration::from_millis(300);

/// Annotation of a resource that does not have its standbys yet.
const PRIMARY_ONLY: &str = "firebreak.dev/undelete-primary-only";

/// Whether an object is being deleted, or waits for the garbage collector.
pub(super) fn is_going(object: &Object, record: &DatabaseRecord) -> bool {
    object.is_terminating()
        || items(&object.value()["metadata"]["ownerReferences"])
            .any(|owner| owner["uid"] == record.uid)
}

fn is_ready(resource: &Object) -> bool {
    let status = &resource.value()["status"];
    match Undelete::of(&resource.reference().group) {
        Some(undelete) => (undelete.is_ready)(status),
        None => {
            status["readyReplicas"].as_u64().unwrap_or(0)
                >= resource.value()["spec"]["replicas"].as_u64().unwrap_or(1)
        }
    }
}

impl Remaining<'_> {
    pub(super) fn claim_metadata(&self) -> Value {
        let claim: Value = serde_json::from_str(&self.recorded.manifest).unwrap_or_default();
        pick(&claim["metadata"], &["annotations", "labels"])
    }

    /// Returns the spec of a claim that fits this volume, and no other.
    fn claim_spec(&self) -> Value {
        let volume = &self.volume.value()["spec"];
        let old: Value = serde_json::from_str(&self.recorded.manifest).unwrap_or_default();
        let own = json!({
            "volumeName": self.recorded.volume,
            "storageClassName": volume["storageClassName"].as_str().unwrap_or_default(),
            "resources": {"requests": volume["capacity"]},
        });
        let spec =
            merged(pick(volume, &["accessModes", "volumeAttributesClassName", "volumeMode"]), &own);
        merged(spec, &pick(&old["spec"], &["accessModes", "resources", "selector"]))
    }
}

/// Returns a resource with only the member that has the data. An empty one could otherwise win the election.
fn primary_only(resource: &Object, first: &PrimaryFirst, plan: &Plan<'_>) -> Value {
    let claims: Vec<Value> = plan.volumes.iter().map(|own| own.claim_metadata()).collect();
    let members = (first.only)(resource, &claims);
    merged(
        resource.value().clone(),
        &json!({"metadata": {"annotations": {PRIMARY_ONLY: "true"}}, "spec": {first.field: members}}),
    )
}

impl Session<'_> {
    /// Waits until an object, or its absence, meets a condition, and returns it.
    pub(super) async fn wait_for(
        &self,
        object: &ObjectRef,
        goal: &str,
        is_met: impl Fn(Option<&Object>) -> bool,
    ) -> anyhow::Result<Option<Object>> {
        let started = Instant::now();
        let mut shown = None;
        loop {
            let current = self.get(object).await?;
            if is_met(current.as_ref()) {
                return Ok(current);
            }
            let phase = current.as_ref().and_then(|own| own.value()["status"]["phase"].as_str());
            let line = format!(
                "waiting for {object} {goal}{}",
                phase.map(|phase| format!(" ({phase})")).unwrap_or_default()
            );
            if started.elapsed() > Duration::from_secs(1)
                && shown.replace(line.clone()).as_ref() != Some(&line)
            {
                self.say(&line)?;
            }
            ensure!(
                started.elapsed() < self.args.timeout,
                Stop(vec![
                    format!(
                        "Still {line} after {}. See why, and run this again:",
                        format_duration(self.args.timeout)
                    ),
                    self.kubectl(&format!("describe {}", kubectl_name(object)))
                ])
            );
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Creates an object once its predecessor is gone, unless it exists. Returns the one in the cluster.
    pub(super) async fn create(
        &self,
        object: Value,
        record: &DatabaseRecord,
    ) -> anyhow::Result<Object> {
        let object = Object::new(object)?;
        let reference = object.reference();
        if let Some(present) = self.wait_until_settled(reference, record).await? {
            return Ok(present);
        }
        let created = self
            .client
            .create(&object, false)
            .await
            .map_err(|error| anyhow!("failed to create {reference}: {error}"))?;
        self.say(&format!("done: created {reference}"))?;
        Ok(created)
    }

    pub(super) async fn wait_until_settled(
        &self,
        object: &ObjectRef,
        record: &DatabaseRecord,
    ) -> anyhow::Result<Option<Object>> {
        self.wait_for(object, "to finish being deleted", |own| {
            own.is_none_or(|own| !is_going(own, record))
        })
        .await
    }

    async fn patch(&self, object: &ObjectRef, patch: &Value, effect: &str) -> anyhow::Result<()> {
        self.client
            .patch(object, patch)
            .await
            .map_err(|error| anyhow!("failed to change {object}: {error}"))?;
        self.say(&format!("done: {effect}"))
    }

    /// Creates the namespace, or gives one that is younger than the database the labels that it lacks. Policies select by those.
    pub(super) async fn restore_namespace(&self, record: &DatabaseRecord) -> anyhow::Result<()> {
        let recorded = objects(&record.manifests).find(|object| object.is("", "Namespace"));
        let metadata = recorded
            .map_or(json!({}), |own| pick(&own.value()["metadata"], &["annotations", "labels"]));
        let namespace = json!({"apiVersion": "v1", "kind": "Namespace", "metadata": merged(metadata.clone(), &json!({"name": record.namespace}))});
        let present = self.create(namespace, record).await?;
        let created = present.value()["metadata"]["creationTimestamp"]
            .as_str()
            .and_then(|time| time.parse().ok());
        let mut labels = metadata["labels"].as_object().cloned().unwrap_or_default();
        labels.retain(|key, _| present.label(key).is_none());
        if !labels.is_empty() && created > record.created_at.map(|time| time.0) {
            self.patch(
                &namespace_ref(&record.namespace),
                &json!({"metadata": {"labels": labels}}),
                "gave the namespace its labels back",
            )
            .await?;
        }
        Ok(())
    }

    /// Gives a volume a claim of this name. The volume is never without a `claimRef`, or any claim could take it.
    pub(super) async fn bind(
        &self,
        own: &Remaining<'_>,
        name: &str,
        metadata: Value,
        record: &DatabaseRecord,
    ) -> anyhow::Result<()> {
        let claim = claim_ref(&record.namespace, name);
        let volume = own.volume.reference();
        if self.wait_until_settled(&claim, record).await?.is_none() {
            let free = self
                .wait_for(volume, "to be released", |stored| {
                    stored.is_none_or(|stored| stored.value()["status"]["phase"] != "Bound")
                })
                .await?;
            let free = free.ok_or_else(|| anyhow!("{volume} has been deleted"))?;
            let holder = &free.value()["spec"]["claimRef"];
            if holder["uid"].is_string() || holder["name"] != name {
                let reservation = json!({
                    "metadata": pick(&free.value()["metadata"], &["resourceVersion"]),
                    "spec": {"claimRef": {"namespace": record.namespace, "name": name, "uid": null, "resourceVersion": null}},
                });
                self.patch(
                    volume,
                    &reservation,
                    &format!("reserved {volume} for the claim {name}"),
                )
                .await?;
            }
            // The binder would otherwise look at the claim again only after 15 seconds.
            self.wait_for(volume, "to be available", |stored| {
                stored.is_none_or(|stored| stored.value()["status"]["phase"] != "Released")
            })
            .await?;
        }
        let metadata = merged(
            metadata,
            &json!({"name": name, "namespace": record.namespace, "annotations": {UNDELETED_FROM: record.uid}}),
        );
        let stored = self.create(json!({"apiVersion": "v1", "kind": CLAIM, "metadata": metadata, "spec": own.claim_spec()}), record).await?;
        // The binder can lose a race with itself, and then waits for its next resync unless the claim changes.
        if stored.value()["status"]["phase"] != "Bound" {
            tokio::time::sleep(std::time::Duration::from_millis(500)).await;
            let touch = json!({"metadata": {"annotations": {"firebreak.dev/rebound": "true"}}});
            self.client.patch(&claim, &touch).await.ok();
        }
        let bound = self
            .wait_for(&claim, "to be bound", |stored| {
                stored.is_some_and(|stored| stored.value()["status"]["phase"] == "Bound")
            })
            .await?;
        ensure!(
            bound.is_some_and(|stored| stored.value()["spec"]["volumeName"] == volume.name),
            "{claim} has another volume, because something else has created it meanwhile; run this again"
        );
        Ok(())
    }

    pub(super) async fn carry_out(&self, plan: &Plan<'_>) -> anyhow::Result<()> {
        let record = plan.record;
        let resource = record.reference();
        let undelete = Undelete::of(&resource.group);
        self.restore_namespace(record).await?;
        // A claim goes only after its pod, so no old member runs beside the new ones.
        for own in &record.volumes {
            self.wait_until_settled(&claim_ref(&record.namespace, &own.claim), record).await?;
            self.end_inspection(&own.claim, record).await?;
        }
        for own in &plan.volumes {
            let mut metadata = own.claim_metadata();
            for &(key, value) in undelete.iter().flat_map(|own| own.primary_labels) {
                metadata = merged(metadata, &json!({"labels": {key: value}}));
            }
            Box::pin(self.bind(own, &own.recorded.claim, metadata, record)).await?;
        }
        // A backup that starts before the database is ready fails.
        let (schedules, first): (Vec<&Object>, Vec<&Object>) =
            plan.objects.iter().partition(|object| CompanionKinds::is_schedule(object));
        for object in first {
            let value = match Undelete::of_resource(object)
                .and_then(|own| own.primary_first.as_ref())
            {
                Some(first) if plan.source == Source::Volumes => primary_only(object, first, plan),
                Some(_) | None => object.value().clone(),
            };
            let stored = self.create(value, record).await?;
            ensure!(
                *object.reference() != resource
                    || stored.annotation(UNDELETED_FROM) == Some(&record.uid),
                "something else has created {resource} meanwhile; run this again"
            );
        }
        if let Some(wanted) = plan.resource() {
            let ready = self
                .wait_for(&resource, "to be ready", |stored| stored.is_some_and(is_ready))
                .await?;
            if ready.is_some_and(|own| own.annotation(PRIMARY_ONLY).is_some())
                && let Some(first) = undelete.and_then(|own| own.primary_first.as_ref())
            {
                let patch = json!({"metadata": {"annotations": {PRIMARY_ONLY: null}}, "spec": pick(&wanted.value()["spec"], &[first.field])});
                self.patch(&resource, &patch, "added the standbys").await?;
            }
        }
        for schedule in schedules {
            let stored = self.create(schedule.value().clone(), record).await?;
            if plan.source == Source::Backup
                && let Some(companions) = CompanionKinds::of(schedule)
                && let Some(backup) = (companions.first_backup)(&stored, &record.uid)
            {
                self.create(backup, record).await?;
            }
        }
        self.say(&self.what_is_left(plan).join("\n"))
    }

    fn what_is_left(&self, plan: &Plan<'_>) -> Vec<String> {
        let record = plan.record;
        let name = format!("{}/{}", record.namespace, record.database);
        let mut lines = Vec::new();
        if let Some(resource) = plan.resource() {
            lines.push(format!("\n{} is back. Check your data, and that `firebreak backups {name}` shows a new backup.", record.reference()));
            if plan.source == Source::Backup
                && let Some(undelete) = Undelete::of_resource(resource)
            {
                lines.push((undelete.after_restore)(resource));
            }
        } else {
            let owner = record
                .operated_by
                .clone()
                .unwrap_or_else(|| format!("{} {}", record.kind, record.name));
            lines.push(format!("\nThe claims of {name} are back, and it does not run yet. Left to do: create its Secrets as they were, and apply the manifest of {owner} with the same names and sizes."));
            let of_operator =
                DatabaseOperator::of_kind(&record.kind).and_then(|own| own.data.restart_caution);
            let caution = match (record.engine.as_str(), of_operator) {
                ("kafka", _) => Some(
                    "Strimzi needs the old `status.clusterId` before it reconciles; it is in meta.properties on each volume.",
                ),
                (_, Some(caution)) => Some(caution),
                _ if plan.volumes.len() + plan.spare < record.volumes.len() => Some(
                    "Some members will start empty, so make sure that one with data becomes the primary.",
                ),
                _ => None,
            };
            lines.extend(caution.map(str::to_owned));
        }
        lines.extend((plan.spare > 0).then(|| "Once you are sure, `firebreak backups --volumes` says how to free its other volumes.".to_owned()));
        if let Some(deployer) = record.resource().as_ref().and_then(Deployer::of) {
            let [_, resume] = deployer.pause_and_resume();
            lines.extend([format!("Make sure that it is in Git again. If you have paused {deployer}, then resume it:"), self.kubectl(&resume)]);
        }
        lines
    }
}
