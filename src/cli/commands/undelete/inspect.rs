//! Runs the pods that read the volumes of a deleted database, to find the member with the newest data.

use anyhow::{anyhow, ensure};

use super::Undeleter;
use super::wait::Goal;
use crate::api::history::database_record::DatabaseRecord;
use crate::cli::terminal::columns::columns;
use crate::cluster::k8s::database_records::{claim_ref, volume_ref};
use crate::cluster::k8s::dynamic::named_ref;
use crate::model::inventory::{INSPECTION_PREFIX, UNDELETED_FROM};
use crate::recover::undelete::Planner;
use crate::recover::undelete::compare::{Comparison, Reading, report};
use crate::recover::undelete::remains::Remains;

impl Undeleter<'_, '_> {
    /// Returns the member to start from, unless the command ends here.
    pub(super) async fn inspect(
        &self,
        planner: Planner<'_>,
        remains: &Remains<'_>,
        record: &DatabaseRecord,
    ) -> anyhow::Result<Option<String>> {
        let readings = planner.readings(remains).map_err(|refusal| self.stop(refusal))?;
        self.say("\nPlan: mount each member's volume read-only in a pod that runs pg_controldata, and release it again.")?;
        if !self.args.inspect {
            self.say(
                "Then plan how to bring it back from the member that was the primary at the end.",
            )?;
        }
        if !self.is_agreed()? {
            return Ok(None);
        }

        let mut reports = Vec::new();
        for reading in &readings {
            reports.push((reading.member, Box::pin(self.read_volume(reading, record)).await?));
        }
        let comparison = Comparison::new(&reports).map_err(|refusal| self.stop(refusal))?;
        self.say(&format!("\n{}", columns(&comparison.table())))?;

        let (member, way_back) =
            planner.last_primary(remains, &comparison).map_err(|refusal| self.stop(refusal))?;
        let conclusion = comparison.conclusion(member);
        if self.args.inspect {
            self.say(&format!("{conclusion} {}", self.session.text(&way_back)))?;
            return Ok(None);
        }
        self.say(&conclusion)?;
        Ok(Some(member.to_owned()))
    }

    async fn read_volume(
        &self,
        reading: &Reading<'_>,
        record: &DatabaseRecord,
    ) -> anyhow::Result<String> {
        self.carry_out(&reading.steps, record).await?;
        let pod = self.create(&reading.pod, record).await?;
        let ended = self
            .wait_for(pod.reference(), Goal::Finished, |stored| {
                stored.is_none_or(|pod| report(pod).is_some())
            })
            .await?;

        self.end_inspection(reading.claim, record).await?;
        Ok(ended.as_ref().and_then(report).unwrap_or_default().to_owned())
    }

    /// Deletes the pod and the claim with which a volume was read, also after an interruption.
    pub(super) async fn end_inspection(
        &self,
        claim: &str,
        record: &DatabaseRecord,
    ) -> anyhow::Result<()> {
        let name = format!("{INSPECTION_PREFIX}{claim}");
        for object in [
            named_ref("", "v1", "Pod", &record.namespace, &name),
            claim_ref(&record.namespace, &name),
        ] {
            let stored = self.get(&object).await?;
            let Some(claim) = stored.filter(|claim| {
                claim.annotation(UNDELETED_FROM).is_some() && !claim.is_terminating()
            }) else {
                continue;
            };
            let volume = self
                .get(&volume_ref(claim.value()["spec"]["volumeName"].as_str().unwrap_or_default()))
                .await?;
            ensure!(
                volume
                    .is_none_or(|volume| volume.value()["spec"]["persistentVolumeReclaimPolicy"]
                        == "Retain"),
                "the volume of {object} is no longer retained; set it to Retain, and run this again"
            );
            self.client
                .delete(&object, claim.uid().unwrap_or_default(), None)
                .await
                .map_err(|error| anyhow!("failed to delete {object}: {error}"))?;
            self.say(&format!("done: deleted {object}"))?;
        }
        Ok(())
    }
}
