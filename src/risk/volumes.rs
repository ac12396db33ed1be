//! Checks that the data of a database is on volumes, and that those exist.

use super::finding::Findings;
use super::{Reason, Severity, Subject};
use crate::base::advice::{Advice, advice, command};
use crate::model::assessment::{Assessment, VolumeHazard, is_cache, volume_hazard};
use crate::model::inventory::{ClaimState, PodId};

pub(super) fn check(subject: &Subject<'_>, findings: &mut Findings) {
    let inventory = subject.inventory;
    let namespace = &subject.group.namespace;
    for volume in inventory.data(subject.id).iter().flat_map(|data| &data.volumes) {
        let claim = &volume.claim;
        let (evidence, fix) = if volume.is_lost {
            ("has lost its volume", "restore the volume; only if other members have the data, delete the claim and its pod, so that the member gets a new one".into())
        } else if volume.state == ClaimState::Empty && volume.member.is_some() {
            (
                "waits for a volume",
                advice![
                    "find out why from ",
                    command!("kubectl describe pvc {} --namespace {}", claim, namespace)
                ],
            )
        } else if let (ClaimState::Terminating, Some(member)) = (volume.state, volume.member) {
            ("is being deleted, and goes when its pod stops", fix_for_doomed(subject, member))
        } else {
            continue;
        };
        findings
            .add(Reason::ClaimUnbound, format!("PersistentVolumeClaim {claim} {evidence}"))
            .about(format!("pvc/{claim}"))
            .fix(fix);
    }
    match volume_hazard(inventory, subject.id) {
        None => check_directory(subject, findings),
        Some(VolumeHazard::EmptyDir) => report_ephemeral(
            &subject.database.engine,
            "its members keep their data in an emptyDir, which goes with its pod".to_owned(),
            findings,
        ),
        Some(VolumeHazard::HostPath) => report_ephemeral(
            &subject.database.engine,
            "its members keep their data in a hostPath, and start empty on any other node".to_owned(),
            findings,
        ),
        Some(VolumeHazard::Unmounted(directory)) => report_unmounted(directory, findings),
        Some(VolumeHazard::SecondServer) => findings
            .add(Reason::UpdateStartsSecondServer, "a rolling update starts a second server on its claim, which ReadWriteOnce allows on one node")
            .fix(advice!["set ", Advice::edit("spec.strategy", "{type: Recreate, rollingUpdate: null}"), " in its Deployment, which restarts nothing"]),
    }
}

fn report_unmounted(directory: &str, findings: &mut Findings) {
    let evidence =
        format!("its data directory {directory} is on none of its claims, so it goes with its pod");
    findings.add(Reason::DataNotPersistent, evidence).fix(move_to_claim(directory));
}

fn move_to_claim(directory: &str) -> Advice {
    Advice::from("dump its data, because the next step restarts it empty").then(format!(
        "mount its claim with `mountPath: {directory}` and a `subPath`, and load the dump"
    ))
}

/// Reports a data directory that only a variable from `envFrom` could put on a claim.
fn check_directory(subject: &Subject<'_>, findings: &mut Findings) {
    let Some(directory) = subject.inventory.unmoved_directory(subject.group) else { return };
    let path = &directory.path;
    if directory.is_certain {
        return report_unmounted(path, findings);
    }

    let evidence = format!(
        "its data directory {path} is on none of its claims, unless `envFrom` sets PGDATA, which the manifests do not show"
    );
    let finding = findings.add(Reason::DataNotPersistent, evidence);
    finding.severity = Severity::Unknown;
    finding.fix(advice![
        "if the running server has PGDATA on its claim, set the same value in `env`; otherwise ",
        move_to_claim(path)
    ]);
}

fn fix_for_doomed(subject: &Subject<'_>, member: PodId) -> Advice {
    let database = Assessment::lasting(subject.inventory, subject.group);
    let pod = &subject.inventory.pod(member).name;
    match database {
        Some(database) if database.count_lasting() == 0 => Advice::from(
            "do not delete or restart any of its pods, because no healthy member keeps its claim",
        )
        .then("dump its data")
        .then("create the database under another name, and load the dump"),
        Some(database) if database.is_primary(member) => {
            Advice::from("switch over to a member that keeps its claim")
                .then(format!("delete {pod}, so that it gets a new claim"))
        }
        Some(_) | None => {
            Advice::from(format!("do not promote {pod}; if it is the primary, switch over"))
                .then(format!("delete {pod}, so that it gets a new claim"))
        }
    }
}

pub(super) fn report_ephemeral(engine: &str, evidence: String, findings: &mut Findings) {
    findings.add(Reason::DataNotPersistent, evidence).fix(
        Advice::from("dump any data that matters, because the next step restarts it empty")
            .then("give it a PersistentVolumeClaim; if it is a cache, accept this risk"),
    );
    if is_cache(engine) {
        findings.lower(Reason::DataNotPersistent, Severity::Low);
    }
}
