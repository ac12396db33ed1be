//! Finds another database in the place of the deleted one, and says how to move it aside. firebreak never changes it.

use std::collections::BTreeSet;

use super::found::is_going;
use super::remains::{Remaining, Remains};
use super::steps::is_ready;
use super::{Planner, Refusal};
use crate::api::history::database_record::{DatabaseRecord, objects};
use crate::base::advice::{Advice, Command, command};
use crate::base::gitops::{Deployer, FIELD_MANAGER};
use crate::base::object::{Object, short_list};
use crate::guard::deletion::confirmation::CONFIRM;
use crate::model::inventory::{CLAIM, INSPECTION_PREFIX, UNDELETED_FROM};
use crate::operators::StartRule;
use crate::recover::fields::items;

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
    owner.is_some_and(|owner| owners.any(|reference| reference["uid"].as_str() == owner.uid()))
}

/// Returns the volumes without which a database that runs on some of its old ones cannot start. Returns `None` if it
/// has none of them.
fn unbound_volumes<'r>(remains: &'r Remains<'r>) -> Option<Vec<&'r Remaining<'r>>> {
    let of_members = || remains.volumes.iter().filter(|volume| !volume.recorded.member.is_empty());
    let in_use: BTreeSet<&str> = of_members()
        .filter(|volume| volume.is_claimed)
        .map(|volume| volume.recorded.member.as_str())
        .collect();
    if in_use.is_empty() {
        return None;
    }
    let is_moved =
        of_members().any(|volume| volume.is_claimed && volume.holder() != volume.recorded.claim);
    let others_copy = match remains.rule() {
        Some(StartRule::Together | StartRule::TogetherAfterFirst | StartRule::NamedPrimary) => {
            is_moved
        }
        Some(StartRule::PrimaryAlone | StartRule::PrimaryFirst) => true,
        None => in_use.len() == 1,
    };
    let needed = of_members()
        .filter(|volume| !others_copy || in_use.contains(volume.recorded.member.as_str()));
    Some(needed.filter(|volume| !volume.is_claimed).collect())
}

fn exists_again(present: &Object) -> Advice {
    let reference = present.reference();
    if is_ready(present) {
        return format!("{reference} exists again on its old volumes, so there is nothing to do.")
            .into();
    }

    let heading = format!(
        "{reference} exists again, and has its old volumes. If it does not become ready, these say why:"
    );
    Advice::from(heading).with_commands([
        command!("kubectl describe").object(reference),
        command!(
            "kubectl get events --namespace {} --field-selector type=Warning",
            reference.namespace
        ),
    ])
}

fn mounts_old_claim(pod: &Object, record: &DatabaseRecord) -> bool {
    items(&pod.value()["spec"]["volumes"]).any(|volume| {
        let claim = &volume["persistentVolumeClaim"]["claimName"];
        record.volumes.iter().any(|volume| !volume.member.is_empty() && *claim == volume.claim)
    })
}

impl<'p> Planner<'p> {
    fn present(self, record: &DatabaseRecord) -> Option<&'p Object> {
        self.found.get(&record.reference()).filter(|resource| !resource.is_terminating())
    }

    /// Whether an earlier run has created the database again.
    pub(super) fn is_resumed(self, record: &DatabaseRecord) -> bool {
        self.present(record)
            .is_some_and(|resource| resource.annotation(UNDELETED_FROM) == Some(&record.uid))
    }

    /// Stops while members have outlived their resource. They still take writes, so no other may start beside them.
    pub(super) fn require_stopped_members(self, record: &DatabaseRecord) -> Result<(), Refusal> {
        if self.present(record).is_some() {
            return Ok(());
        }

        let runs = |pod: &&Object| {
            pod.value()["status"]["phase"] == "Running"
                && !pod.reference().name.starts_with(INSPECTION_PREFIX)
                && mounts_old_claim(pod, record)
                && self.found.stays(pod, record)
        };
        let running =
            short_list(self.found.all("", "Pod").filter(runs).map(|pod| &pod.reference().name));
        if running.is_empty() {
            return Ok(());
        }

        Err(Refusal::Blocked(Advice::lines([
            format!(
                "Its members still run, and have the newest data: {running}. Nothing was changed."
            ),
            format!(
                "If only {} was deleted, apply its manifest again, which takes them back.",
                record.reference()
            ),
            "If its operator is still deleting them, run this again once they are gone.".to_owned(),
        ])))
    }

    /// Stops if another database has the name or the claims of the deleted one.
    pub(super) fn successor(self, remains: &'p Remains<'p>) -> Result<Successor<'p>, Refusal> {
        let record = remains.record;
        if self.is_resumed(record) {
            return Ok(Successor::None);
        }

        let present = self.present(record);
        let new_claims = self.new_claims(record, present);
        if let Some((present, unbound)) = present.zip(unbound_volumes(remains)) {
            if unbound.is_empty() {
                return Err(Refusal::Blocked(exists_again(present)));
            }
            let has_new_volume = |volume: &&Remaining<'_>| {
                new_claims.iter().any(|claim| {
                    claim.reference().name == volume.recorded.claim && volume_name(claim).is_some()
                })
            };
            if !unbound.iter().any(has_new_volume) {
                return Ok(Successor::Unfinished(unbound));
            }
        }
        if present.is_none() && new_claims.is_empty() {
            return Ok(Successor::None);
        }

        let mut advice = Advice::from(if new_claims.is_empty() && present.is_some_and(is_ready) {
            "A database of its name runs, but the claims of the old volumes are gone or being deleted. Delete it, and run this again."
        } else {
            "Another database has its name or its claims now, and firebreak does not touch that one. Move it aside, and run this again."
        });
        if let Some(deployer) = present.and_then(Deployer::of) {
            let [pause, _] = deployer.pause_and_resume();
            let purpose = format!("Pause {deployer}, or it creates the database again:");
            advice = advice.next(Advice::run(purpose, pause));
        }
        let purpose = "Keep its volumes, because clients may have written to it, and delete it:";
        Err(Refusal::Blocked(advice.next(self.how_to_delete(
            purpose,
            record,
            present,
            &new_claims,
        ))))
    }

    /// Returns the claims that have the names of the old ones, or belong to a successor, and have no old volume.
    fn new_claims(self, record: &DatabaseRecord, present: Option<&Object>) -> Vec<&'p Object> {
        let is_new = |claim: &&Object| {
            let has_old_name =
                record.volumes.iter().any(|recorded| recorded.claim == claim.reference().name);
            let has_old_volume =
                record.volumes.iter().any(|recorded| volume_name(claim) == Some(&recorded.volume));
            (has_old_name || is_owned_by(claim, present))
                && !has_old_volume
                && !is_going(claim, record)
        };
        self.found.all("", CLAIM).filter(is_new).collect()
    }

    /// Returns the commands that delete a database and these claims, and keep their volumes.
    pub(super) fn how_to_delete(
        self,
        purpose: &str,
        record: &DatabaseRecord,
        present: Option<&Object>,
        claims: &[&Object],
    ) -> Advice {
        let mut commands = Vec::new();
        for volume in claims.iter().filter_map(|claim| volume_name(claim)) {
            let retain = r#"{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}"#;
            commands.push(command!("kubectl patch pv {} --type merge -p {}", volume, retain));
        }

        let mut deleted: Vec<Object> = present.into_iter().cloned().collect();
        if present.is_some() {
            let is_other_workload = |workload: &Object| {
                workload.reference().group == "apps" && workload.reference().name != record.name
            };
            deleted.extend(objects(&record.manifests).filter(is_other_workload));
        }
        deleted
            .extend(claims.iter().copied().filter(|claim| !is_owned_by(claim, present)).cloned());

        let confirmation = format!("{CONFIRM}={}", record.database);
        for object in &deleted {
            let name = Command::default().object(object.reference());
            // An old confirmation may have lapsed, and writing the same one again does not renew it.
            if object.annotation(CONFIRM).is_some() {
                commands.push(
                    command!("kubectl annotate").append(name.clone()).arg(format!("{CONFIRM}-")),
                );
            }
            let annotate =
                command!("kubectl annotate --overwrite --field-manager={}", FIELD_MANAGER);
            commands.push(annotate.append(name.clone()).arg(&confirmation));
            commands.push(command!("kubectl delete").append(name));
        }

        let primary = Command::default().flag("--primary", &self.request.primary);
        let again = Advice::run("Then:", self.request.command(&record.uid, primary));
        Advice::from(purpose).with_commands(commands).next(again)
    }
}
