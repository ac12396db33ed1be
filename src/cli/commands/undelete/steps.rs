//! Carries out the steps of a plan. Each first looks whether an earlier run has made its write.

use std::time::Duration;

use anyhow::{anyhow, ensure};
use serde_json::{Value, json};
use tokio::time::sleep;

use super::Undeleter;
use super::wait::Goal;
use crate::api::history::database_record::DatabaseRecord;
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::database_records::{claim_ref, volume_ref};
use crate::model::inventory::UNDELETED_FROM;
use crate::recover::fields::pick;
use crate::recover::undelete::steps::{PRIMARY_ONLY, Step, first_backup, is_ready, lacking_labels};

/// The binder can lose a race with itself, and then waits for its next resync unless the claim changes.
const BINDER_PAUSE: Duration = Duration::from_millis(500);

fn has_phase(object: Option<&Object>, phase: &str) -> bool {
    object.is_some_and(|object| object.value()["status"]["phase"] == phase)
}

impl Undeleter<'_, '_> {
    pub(super) async fn carry_out(
        &self,
        steps: &[Step],
        record: &DatabaseRecord,
    ) -> anyhow::Result<()> {
        for step in steps {
            Box::pin(self.take(step, record)).await?;
        }
        Ok(())
    }

    async fn take(&self, step: &Step, record: &DatabaseRecord) -> anyhow::Result<()> {
        match step {
            Step::RestoreNamespace(wanted) => {
                let present = self.create(wanted, record).await?;
                if let Some(patch) = lacking_labels(wanted, &present, record) {
                    self.patch(present.reference(), &patch, "gave the namespace its labels back")
                        .await?;
                }
            }
            Step::ClearClaim(claim) => {
                self.wait_until_settled(&claim_ref(&record.namespace, claim), record).await?;
                self.end_inspection(claim, record).await?;
            }
            Step::Reserve { volume, claim } => {
                self.reserve(&volume_ref(volume), claim, record).await?;
            }
            Step::Bind(claim) => self.bind(claim, record).await?,
            Step::Create(manifest) => {
                self.create(manifest, record).await?;
            }
            Step::CreateResource(manifest) => {
                let stored = self.create(manifest, record).await?;
                ensure!(
                    stored.annotation(UNDELETED_FROM) == Some(&record.uid),
                    "something else has created {} meanwhile; run this again",
                    stored.reference()
                );
            }
            Step::WaitUntilReady(workload) => {
                self.wait_for(workload, Goal::Ready, |stored| stored.is_some_and(is_ready)).await?;
            }
            Step::AddStandbys { resource, patch } => {
                if self
                    .get(resource)
                    .await?
                    .is_some_and(|stored| stored.annotation(PRIMARY_ONLY).is_some())
                {
                    self.patch(resource, patch, "added the standbys").await?;
                }
            }
            Step::ResumeBackups(schedule) => {
                let stored = self.create(schedule.value(), record).await?;
                if let Some(backup) = first_backup(&stored, record) {
                    self.create(&backup, record).await?;
                }
            }
        }
        Ok(())
    }

    /// Creates an object once its predecessor is gone, unless it exists. Returns the one in the cluster.
    pub(super) async fn create(
        &self,
        manifest: &Value,
        record: &DatabaseRecord,
    ) -> anyhow::Result<Object> {
        let object = Object::new(manifest.clone())?;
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

    async fn reserve(
        &self,
        volume: &ObjectRef,
        name: &str,
        record: &DatabaseRecord,
    ) -> anyhow::Result<()> {
        let claim = self.wait_until_settled(&claim_ref(&record.namespace, name), record).await?;
        if claim.is_some_and(|claim| claim.value()["spec"]["volumeName"].is_string()) {
            return Ok(());
        }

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

    async fn bind(&self, manifest: &Value, record: &DatabaseRecord) -> anyhow::Result<()> {
        let stored = self.create(manifest, record).await?;
        let claim = stored.reference();
        if !has_phase(Some(&stored), "Bound") {
            sleep(BINDER_PAUSE).await;
            let touch = json!({"metadata": {"annotations": {"firebreak.dev/rebound": "true"}}});
            // Without it, the wait is only longer.
            drop(self.client.patch(claim, &touch).await);
        }

        let bound = self.wait_for(claim, Goal::Bound, |stored| has_phase(stored, "Bound")).await?;
        let wanted = &manifest["spec"]["volumeName"];
        ensure!(
            bound.is_some_and(|stored| stored.value()["spec"]["volumeName"] == *wanted),
            "{claim} has another volume, because something else has created it meanwhile; run this again"
        );
        Ok(())
    }
}
