//! Deletes a copy, and nothing else.

use std::time::Duration;

use anyhow::{anyhow, bail};
use tokio::time::{Instant, sleep};

use super::Restorer;
use crate::api::experiment::RUN_LABEL;
use crate::api::experiment::restore::RestoreMethod;
use crate::base::advice::{Advice, command};
use crate::base::calendar::format_duration;
use crate::cli::inputs::session::Stop;
use crate::cluster::k8s::database_records::volume_ref;
use crate::cluster::k8s::dynamic::named_ref;
use crate::model::inventory::SCRATCH_PREFIX;
use crate::recover::Scratch;

const POLL_INTERVAL: Duration = Duration::from_millis(500);
const DELETION_TIMEOUT: Duration = Duration::from_mins(10);

impl Restorer<'_, '_> {
    pub(super) async fn discard_named(&self, name: &str) -> anyhow::Result<()> {
        let namespace = self.namespace;
        let mut unread = None;
        for method in RestoreMethod::all() {
            let (group, version, kind) = method.kinds()[0];
            match self
                .session
                .client
                .list_one(&named_ref(group, version, kind, namespace, name))
                .await
            {
                Ok(Some(object)) => {
                    let Some(copy) = Scratch::of_copy(&object) else {
                        bail!(
                            "{} is no copy that `firebreak restore` has made, so it stays",
                            object.reference()
                        );
                    };
                    return self.discard(copy, method).await;
                }
                Ok(None) => {}
                // A user may have no rights for the operators that they do not use.
                Err(error) => unread = Some(error),
            }
        }

        // A command that was killed may have created only the copy's network policies.
        if let Some(uid) = name.strip_prefix(SCRATCH_PREFIX) {
            let copy = Scratch { namespace, run: None, uid };
            let client = &self.session.client;
            let policies = client.policies_of_scratch(copy).await.unwrap_or_default();
            if !policies.is_empty()
                && unread.is_none()
                && policies.iter().all(|policy| policy.label(RUN_LABEL).is_none())
            {
                for policy in &policies {
                    client.delete_scratch(copy, policy).await?;
                }
                return self.session.say(&format!("The copy {name} is discarded."));
            }
        }

        match unread {
            Some(error) => bail!(
                "found no copy {namespace}/{name} among the kinds that could be read: {error}"
            ),
            None => bail!("found no copy {namespace}/{name}"),
        }
    }

    /// Deletes the objects of a copy, and waits until its pods and claims are gone.
    pub(in crate::cli::commands) async fn discard(
        &self,
        copy: Scratch<'_>,
        method: RestoreMethod,
    ) -> anyhow::Result<()> {
        let client = &self.session.client;
        let name = copy.name();
        let failed = |error| anyhow!("failed to discard the copy {name}: {error}");
        let started = Instant::now();
        let mut remains = client.remains_of_scratch(copy, Some(method)).await.map_err(failed)?;
        let claims = remains.claims.iter();
        let volumes: Vec<String> = claims
            .filter_map(|claim| Some(claim.value()["spec"]["volumeName"].as_str()?.to_owned()))
            .collect();
        while !(remains.objects.is_empty() && remains.pods.is_empty() && remains.claims.is_empty())
        {
            for object in remains.objects.iter().rev() {
                if !object.is_terminating() {
                    client.delete_scratch(copy, object).await.map_err(failed)?;
                } else if let Some(patch) =
                    Scratch::patch_while_terminating(object, started.elapsed())
                {
                    client.patch(object.reference(), &patch).await.map_err(failed)?;
                }
            }
            if started.elapsed() > DELETION_TIMEOUT {
                bail!(Stop(vec![format!(
                    "The pods or claims with the label {} are still being deleted after {}.",
                    copy.selector(method),
                    format_duration(DELETION_TIMEOUT)
                )]));
            }
            sleep(POLL_INTERVAL).await;
            remains = client.remains_of_scratch(copy, Some(method)).await.map_err(failed)?;
        }
        // They isolate its pods until the end.
        for policy in &remains.policies {
            client.delete_scratch(copy, policy).await.map_err(failed)?;
        }
        self.session.say(&format!("The copy {name} is discarded."))?;
        for volume in volumes {
            self.mention_if_retained(&volume).await?;
        }
        Ok(())
    }

    async fn mention_if_retained(&self, volume: &str) -> anyhow::Result<()> {
        let lead = match self.session.client.list_one(&volume_ref(volume)).await {
            Ok(Some(stored))
                if stored.value()["spec"]["persistentVolumeReclaimPolicy"] == "Retain" =>
            {
                format!(
                    "Its volume {volume} still has the data, because its reclaim policy is Retain. To delete that too:"
                )
            }
            Ok(_) => return Ok(()),
            // A team's role does not cover volumes.
            Err(_) => format!(
                "Its volume {volume} could not be read. If its reclaim policy is Retain, it still has the data, and an administrator deletes it with:"
            ),
        };
        let patch = r#"{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}"#;
        let free = command!("kubectl patch persistentvolume {} --patch {}", volume, patch);
        self.session.say(&self.session.text(&Advice::run(lead, free)))
    }
}
