//! Finds another database in the place of the deleted one, and says how to move it aside. firebreak never changes it.

use std::collections::BTreeSet;

use anyhow::{anyhow, bail};

use super::remains::{Remaining, Remains};
use super::steps::is_ready;
use super::wait::is_going;
use super::{Stop, Undeleter};
use crate::api::history::database_record::{DatabaseRecord, objects};
use crate::base::advice::{Command, command};
use crate::base::gitops::{Deployer, FIELD_MANAGER};
use crate::base::object::Object;
use crate::cluster::k8s::database_records::claim_ref;
use crate::cluster::k8s::dynamic::Consistency;
use crate::guard::deletion::confirmation::CONFIRM;
use crate::model::inventory::UNDELETED_FROM;
use crate::operators::StartRule;
use crate::run::restore::fields::items;

/// What has the name of the deleted database, if that is no obstacle.
pub(super) enum Successor<'r> {
    /// Nothing, or what an earlier run has created.
    None,
    /// Someone has created it on some of its old volumes, and it cannot start without these.
    Unfinished(Vec<&'r Remaining<'r>>),
}

fn volume_name(claim: &Object) -> Option<&str> {
    claim.value()["spec"]["volumeName"].as_str()
}

fn is_owned_by(claim: &Object, owner: Option<&Object>) -> bool {
    let mut owners = items(&claim.value()["metadata"]["ownerReferences"]);
    owner.is_some_and(|owner| owners.any(|own| own["uid"].as_str() == owner.uid()))
}

/// Returns the volumes without which a database that runs on some of its old ones cannot start. Returns `None` if it
/// has none of them.
fn unbound_volumes<'r>(remains: &'r Remains<'r>) -> Option<Vec<&'r Remaining<'r>>> {
    let of_members = || remains.volumes.iter().filter(|own| !own.recorded.member.is_empty());
    let in_use: BTreeSet<&str> =
        of_members().filter(|own| own.is_claimed).map(|own| own.recorded.member.as_str()).collect();
    if in_use.is_empty() {
        return None;
    }
    let is_moved = of_members().any(|own| own.is_claimed && own.holder() != own.recorded.claim);
    let others_copy = match remains.rule() {
        Some(StartRule::Together | StartRule::TogetherAfterFirst | StartRule::NamedPrimary) => {
            is_moved
        }
        Some(StartRule::PrimaryAlone | StartRule::PrimaryFirst) => true,
        None => in_use.len() == 1,
    };
    let needed =
        of_members().filter(|own| !others_copy || in_use.contains(own.recorded.member.as_str()));
    Some(needed.filter(|own| !own.is_claimed).collect())
}

impl Undeleter<'_, '_> {
    /// Stops if another database has the name or the claims of the deleted one.
    pub(super) async fn successor<'r>(
        &self,
        remains: &'r Remains<'r>,
    ) -> anyhow::Result<Successor<'r>> {
        let record = remains.record;
        let present = self.get(&record.reference()).await?.filter(|own| !own.is_terminating());
        if present.iter().any(|own| own.annotation(UNDELETED_FROM) == Some(&record.uid)) {
            self.say("An earlier run has created it again. This one only adds what is still missing of the plan.")?;
            return Ok(Successor::None);
        }
        let new_claims = self.new_claims(record, present.as_ref()).await?;
        if let Some((present, unbound)) = present.as_ref().zip(unbound_volumes(remains)) {
            if unbound.is_empty() {
                bail!(self.exists_again(present));
            }
            let has_new_volume = |own: &&Remaining<'_>| {
                new_claims.iter().any(|claim| {
                    claim.reference().name == own.recorded.claim && volume_name(claim).is_some()
                })
            };
            if !unbound.iter().any(has_new_volume) {
                return Ok(Successor::Unfinished(unbound));
            }
        }
        if present.is_none() && new_claims.is_empty() {
            return Ok(Successor::None);
        }
        let heading = if new_claims.is_empty() && present.iter().any(is_ready) {
            "A database of its name runs, but the claims of the old volumes are gone or being deleted. Delete it, and run this again."
        } else {
            "Another database has its name or its claims now, and firebreak does not touch that one. Move it aside, and run this again."
        };
        let mut lines = vec![heading.to_owned()];
        if let Some(deployer) = present.as_ref().and_then(Deployer::of) {
            let [pause, _] = deployer.pause_and_resume();
            lines.extend([
                format!("Pause {deployer}, or it creates the database again:"),
                self.session.line(&pause),
            ]);
        }
        lines.push(
            "Keep its volumes, because clients may have written to it, and delete it:".to_owned(),
        );
        lines.extend(self.how_to_delete(record, present.as_ref(), &new_claims));
        bail!(Stop(lines))
    }

    /// Returns the claims that have the names of the old ones, or belong to a successor, and have no old volume.
    async fn new_claims(
        &self,
        record: &DatabaseRecord,
        present: Option<&Object>,
    ) -> anyhow::Result<Vec<Object>> {
        let listed =
            self.client.list(&claim_ref(&record.namespace, ""), "", Consistency::Latest).await;
        let mut claims = listed.map_err(|error| anyhow!("failed to list claims: {error}"))?;
        claims.retain(|claim| {
            let has_old_name = record.volumes.iter().any(|own| own.claim == claim.reference().name);
            let has_old_volume =
                record.volumes.iter().any(|own| volume_name(claim) == Some(&own.volume));
            (has_old_name || is_owned_by(claim, present))
                && !has_old_volume
                && !is_going(claim, record)
        });
        Ok(claims)
    }

    fn exists_again(&self, present: &Object) -> Stop {
        let reference = present.reference();
        if is_ready(present) {
            return Stop(vec![format!(
                "{reference} exists again on its old volumes, so there is nothing to do."
            )]);
        }
        Stop(vec![
            format!(
                "{reference} exists again, and has its old volumes. If it does not become ready, these say why:"
            ),
            self.session.line(&command!("kubectl describe").object(reference)),
            self.session.line(&command!(
                "kubectl get events --namespace {} --field-selector type=Warning",
                reference.namespace
            )),
        ])
    }

    /// Returns the commands that delete a database and these claims, and keep their volumes.
    pub(super) fn how_to_delete(
        &self,
        record: &DatabaseRecord,
        present: Option<&Object>,
        claims: &[Object],
    ) -> Vec<String> {
        let mut lines = Vec::new();
        for volume in claims.iter().filter_map(volume_name) {
            let retain = r#"{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}"#;
            lines.push(self.session.line(&command!(
                "kubectl patch pv {} --type merge -p {}",
                volume,
                retain
            )));
        }
        let mut deleted: Vec<Object> = present.into_iter().cloned().collect();
        if present.is_some() {
            let is_other_workload = |own: &Object| {
                own.reference().group == "apps" && own.reference().name != record.name
            };
            deleted.extend(objects(&record.manifests).filter(is_other_workload));
        }
        deleted.extend(claims.iter().filter(|claim| !is_owned_by(claim, present)).cloned());
        let confirmation = format!("{CONFIRM}={}", record.database);
        for object in &deleted {
            let name = Command::default().object(object.reference());
            // An old confirmation may have lapsed, and writing the same one again does not renew it.
            if object.annotation(CONFIRM).is_some() {
                lines.push(self.session.line(
                    &command!("kubectl annotate").append(name.clone()).arg(format!("{CONFIRM}-")),
                ));
            }
            let annotate =
                command!("kubectl annotate --overwrite --field-manager={}", FIELD_MANAGER);
            lines.push(self.session.line(&annotate.append(name.clone()).arg(&confirmation)));
            lines.push(self.session.line(&command!("kubectl delete").append(name)));
        }
        let primary = Command::default().flag("--primary", &self.args.primary);
        lines.extend(["Then:".to_owned(), self.command(&record.uid, primary)]);
        lines
    }
}
