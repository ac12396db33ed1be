//! Checks that the backups of a database are stored where they would outlive it.

use super::finding::{Findings, Proof};
use super::{Domain, Reason, Severity, Subject};
use crate::base::advice::Advice;
use crate::model::assessment::{Assessment, Placement};
use crate::model::inventory::{Definition, PodId};

pub(super) fn check_stores(
    subject: &Subject<'_>,
    database: Assessment<'_>,
    findings: &mut Findings,
) {
    match database.placement() {
        Placement::Unknown if database.latest().is_ok() => findings
            .add(Reason::BackupUnknown, "no object that was read says where its backups are stored")
            .about("store")
            .fix("verify that the backups are stored outside the cluster, and accept this risk"),
        Placement::Outside | Placement::Unknown => {}
        Placement::Variable(address) => {
            findings
                .add(
                    Reason::BackupUnknown,
                    format!("the endpoint of its store has a variable: {address}"),
                )
                .about("store")
                .fix("read the rendered manifests, or the live cluster");
            findings.lower(Reason::BackupUnknown, Severity::Low);
        }
        Placement::Inside(pods) => report_in_cluster(subject, &super::distinct(pods), findings),
    }
}

/// Reports backups that these pods hold, or unknown ones.
pub(super) fn report_in_cluster(subject: &Subject<'_>, pods: &[PodId], findings: &mut Findings) {
    let shared = [Domain::Node, Domain::Zone].into_iter().find_map(|domain| {
        let name = domain.of_pod(*subject.healthy.first()?, subject.inventory)?;
        let is_inside = |pod: &PodId| domain.of_pod(*pod, subject.inventory) == Some(name);
        subject
            .healthy
            .iter()
            .chain(pods)
            .all(is_inside)
            .then(|| format!("{}/{name}", domain.name()))
    });
    let names = subject.names(pods);
    let finding = if pods.is_empty() {
        findings.add(
            Reason::BackupInCluster,
            "its backups are in a volume or Service of this cluster, on unknown nodes",
        )
    } else if let Some(place) = shared {
        let evidence = format!("{place} holds all members, and the backups in {names}");
        findings.add(Reason::BackupLostWithDatabase, evidence).about(place)
    } else {
        findings
            .add(Reason::BackupInCluster, format!("its backups are in {names}, in this cluster"))
    };
    let owner = subject
        .inventory
        .definition(subject.id)
        .and_then(|definition| definition.backup_objects.first())
        .map_or(subject.group.kind.as_str(), |object| &object.reference().kind);
    let stores =
        subject.inventory.definition(subject.id).map(Definition::stores).unwrap_or_default();
    let path = stores.first().map_or("spec", |(path, _)| path);
    let field = path.split(".*").next().unwrap_or(path);
    finding
        .proof(Proof::Restore)
        .fix(Advice::from("create a bucket outside the cluster, and a Secret with its credentials").then(format!("name it in `{field}` of the {owner} and take a backup, and keep the old store until that has been restored")));
}
