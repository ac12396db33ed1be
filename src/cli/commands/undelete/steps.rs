//! The writes that bring a database back. The claims come before the resource, which would otherwise start empty.

use std::time::Duration;

use anyhow::{anyhow, ensure};
use serde_json::{Value, json};
use tokio::time::sleep;

use super::plan::{HELM_RELEASE, Plan, Starter};
use super::remains::Remaining;
use super::wait::Goal;
use super::{Source, Undeleter};
use crate::api::history::database_record::{DatabaseRecord, objects};
use crate::base::gitops::Deployer;
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::database_records::{claim_ref, namespace_ref};
use crate::model::assessment::{Start, split_ordinal};
use crate::model::inventory::{CLAIM, UNDELETED_FROM, VOLUME_CREATED, Volume};
use crate::operators::{CompanionKinds, Undelete};
use crate::run::restore::fields::{merged, pick};

/// The binder can lose a race with itself, and then waits for its next resync unless the claim changes.
const BINDER_PAUSE: Duration = Duration::from_millis(500);

/// Annotation of a resource that does not have its standbys yet.
const PRIMARY_ONLY: &str = "firebreak.dev/undelete-primary-only";

pub(super) fn is_ready(resource: &Object) -> bool {
    let status = &resource.value()["status"];
    if let Some(undelete) = Undelete::of(&resource.reference().group) {
        return (undelete.is_ready)(status);
    }
    if resource.reference().group != "apps" {
        return status["state"] == "ready" || resource.has_condition(&["Ready"]);
    }
    status["readyReplicas"].as_u64().unwrap_or(0)
        >= resource.value()["spec"]["replicas"].as_u64().unwrap_or(1)
}

fn has_phase(object: Option<&Object>, phase: &str) -> bool {
    object.is_some_and(|own| own.value()["status"]["phase"] == phase)
}

impl Remaining<'_> {
    pub(super) fn claim_metadata(&self) -> Value {
        let claim: Value = serde_json::from_str(&self.recorded.manifest).unwrap_or_default();
        pick(&claim["metadata"], &["annotations", "labels"])
    }

    /// Whether its claim is a manifest of a chart or a sync. A StatefulSet copies no such marks to its claims.
    fn is_deployed(&self) -> bool {
        let claim = serde_json::from_str(&self.recorded.manifest)
            .ok()
            .and_then(|value| Object::new(value).ok());
        claim.is_some_and(|claim| {
            claim.annotation(HELM_RELEASE).is_some() || Deployer::of(&claim).is_some()
        })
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

/// Returns the fields of a spec with which only the member that has the data starts. An empty one could otherwise win
/// the election.
fn primary_only(resource: &Object, plan: &Plan<'_>) -> Option<Value> {
    let Start::Alone(member) = &plan.start else { return None };
    if resource.is("apps", "StatefulSet") {
        let (workload, ordinal) = split_ordinal(member)?;
        if workload != resource.reference().name {
            return Some(json!({"replicas": 0}));
        }
        return Some(json!({"replicas": 1, "ordinals": {"start": ordinal}}));
    }
    let first = Undelete::of_resource(resource)?.primary_first.as_ref()?;
    let claims: Vec<Value> =
        plan.bindings.iter().map(|binding| binding.own.claim_metadata()).collect();
    Some(json!({first.field: (first.only)(resource, &claims)}))
}

impl Undeleter<'_, '_> {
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

    /// Reserves a volume for a claim of this name. It is never without a `claimRef`, or any claim could take it.
    async fn reserve(
        &self,
        own: &Remaining<'_>,
        name: &str,
        record: &DatabaseRecord,
    ) -> anyhow::Result<()> {
        let claim = self.wait_until_settled(&claim_ref(&record.namespace, name), record).await?;
        if claim.is_some_and(|claim| claim.value()["spec"]["volumeName"].is_string()) {
            return Ok(());
        }
        let volume = own.volume.reference();
        let free =
            self.wait_for(volume, Goal::Released, |stored| !has_phase(stored, "Bound")).await?;
        let free = free.ok_or_else(|| anyhow!("{volume} has been deleted"))?;
        let holder = &free.value()["spec"]["claimRef"];
        if holder["uid"].is_string() || holder["name"] != name {
            let reservation = json!({
                "metadata": pick(&free.value()["metadata"], &["resourceVersion"]),
                "spec": {"claimRef": {"namespace": record.namespace, "name": name, "uid": null, "resourceVersion": null}},
            });
            self.patch(volume, &reservation, &format!("reserved {volume} for the claim {name}"))
                .await?;
        }
        // The binder would otherwise look at the claim again only after 15 seconds.
        self.wait_for(volume, Goal::Available, |stored| !has_phase(stored, "Released")).await?;
        Ok(())
    }

    /// Gives a volume a claim of this name.
    pub(super) async fn bind(
        &self,
        own: &Remaining<'_>,
        name: &str,
        metadata: Value,
        record: &DatabaseRecord,
    ) -> anyhow::Result<()> {
        self.reserve(own, name, record).await?;
        let mut marks = json!({"name": name, "namespace": record.namespace, "annotations": {UNDELETED_FROM: record.uid}});
        if let Some(created) = Volume::from_object(&own.volume).created {
            marks["labels"] = json!({VOLUME_CREATED: created.as_second().to_string()});
        }
        let manifest = json!({"apiVersion": "v1", "kind": CLAIM, "metadata": merged(metadata, &marks), "spec": own.claim_spec()});
        let stored = self.create(manifest, record).await?;
        let claim = stored.reference();
        if !has_phase(Some(&stored), "Bound") {
            sleep(BINDER_PAUSE).await;
            let touch = json!({"metadata": {"annotations": {"firebreak.dev/rebound": "true"}}});
            // Without it, the wait is only longer.
            drop(self.client.patch(claim, &touch).await);
        }
        let bound = self.wait_for(claim, Goal::Bound, |stored| has_phase(stored, "Bound")).await?;
        ensure!(
            bound.is_some_and(|stored| stored.value()["spec"]["volumeName"] == own.recorded.volume),
            "{claim} has another volume, because something else has created it meanwhile; run this again"
        );
        Ok(())
    }

    pub(super) async fn carry_out(&self, plan: &Plan<'_>) -> anyhow::Result<()> {
        self.restore_namespace(plan.record).await?;
        Box::pin(self.restore_claims(plan)).await?;
        // A backup that starts before the database is ready fails.
        let (schedules, others): (Vec<&Object>, Vec<&Object>) =
            plan.objects.iter().partition(|object| CompanionKinds::is_schedule(object));
        Box::pin(self.start(&others, plan)).await?;
        for schedule in schedules {
            let stored = self.create(schedule.value().clone(), plan.record).await?;
            // One that this command has created starts a backup by itself.
            if stored.annotation(UNDELETED_FROM) != Some(&plan.record.uid)
                && let Some(companions) = CompanionKinds::of(schedule)
                && let Some(backup) = (companions.first_backup)(&stored, &plan.record.uid)
            {
                self.create(backup, plan.record).await?;
            }
        }
        Ok(())
    }

    async fn restore_claims(&self, plan: &Plan<'_>) -> anyhow::Result<()> {
        let record = plan.record;
        // A claim goes only after its pod, so no old member runs beside the new ones.
        for own in &record.volumes {
            self.wait_until_settled(&claim_ref(&record.namespace, &own.claim), record).await?;
            self.end_inspection(&own.claim, record).await?;
        }
        let primary_labels = Undelete::of(&record.reference().group)
            .map(|own| own.primary_labels)
            .unwrap_or_default();
        let is_handed_over = matches!(plan.starter, Starter::Helm(_) | Starter::Sync(_));
        for binding in &plan.bindings {
            if is_handed_over && binding.own.is_deployed() {
                self.reserve(binding.own, &binding.claim, record).await?;
                continue;
            }
            let mut metadata = binding.own.claim_metadata();
            for &(key, value) in primary_labels {
                metadata = merged(metadata, &json!({"labels": {key: value}}));
            }
            self.bind(binding.own, &binding.claim, metadata, record).await?;
        }
        Ok(())
    }

    /// Creates the database, and waits until it serves. The members without data are added only then.
    async fn start(&self, objects: &[&Object], plan: &Plan<'_>) -> anyhow::Result<()> {
        let record = plan.record;
        let resource = record.reference();
        let mut workloads = Vec::new();
        let mut held_back = Vec::new();
        for object in objects {
            let mut manifest = object.value().clone();
            let reduced = primary_only(object, plan).filter(|_| plan.source == Source::Volumes);
            if let Some(spec) = &reduced {
                manifest = merged(
                    manifest,
                    &json!({"metadata": {"annotations": {PRIMARY_ONLY: "true"}}, "spec": spec}),
                );
            }
            let stored = self.create(manifest, record).await?;
            let is_resource = *object.reference() == resource;
            ensure!(
                !is_resource || stored.annotation(UNDELETED_FROM) == Some(&record.uid),
                "something else has created {resource} meanwhile; run this again"
            );
            if is_resource || object.reference().group == "apps" {
                workloads.push(object.reference().clone());
            }
            if let Some(Value::Object(fields)) =
                reduced.filter(|_| stored.annotation(PRIMARY_ONLY).is_some())
            {
                held_back.push((object, fields));
            }
        }
        if plan.starter == Starter::AlreadyCreated {
            workloads.push(resource);
        }
        for workload in &workloads {
            self.wait_for(workload, Goal::Ready, |stored| stored.is_some_and(is_ready)).await?;
        }
        for (object, mut fields) in held_back {
            for (field, value) in &mut fields {
                *value = object.value()["spec"][field].clone();
            }
            let patch = json!({"metadata": {"annotations": {PRIMARY_ONLY: null}}, "spec": fields});
            self.patch(object.reference(), &patch, "added the standbys").await?;
        }
        Ok(())
    }
}
