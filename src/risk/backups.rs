//! Checks that a database has a recent backup, which has been restored and would outlive it.

use std::time::Duration;

use serde_json::Value;

use super::finding::{Findings, Proof};
use super::{Domain, Limits, Reason, Severity, Subject, volumes};
use crate::calendar::format_duration;
use crate::deletion::confirmation::{CONFIRM, Confirmation};
use crate::deletion::{self, Effect};
use crate::inventory::{
    BackupLink, CEPH_MONITORS, Definition, Group, Inventory, LastBackup, LogArchive, Loss, PodId,
    Unusable, store_endpoint, store_is_volume,
};
use crate::operators::Settings;
use crate::policy::spec::limits::BackupRule;
use crate::policy::spec::values::DurationString;
use crate::policy::{self, Freshness, age_of};

pub(super) fn check(subject: &Subject<'_>, limits: Limits, findings: &mut Findings) {
    let freshness = Freshness::of(subject.inventory, subject.group, limits.now);
    // The monitors of Ceph rebuild their store from one another.
    let Some(freshness) = freshness.filter(|_| subject.database.engine != CEPH_MONITORS) else {
        return;
    };

    let stores =
        subject.inventory.definition(subject.id).map(Definition::stores).unwrap_or_default();
    if let Some(Unusable { cause, remedy }) = &subject.database.recovery.unusable {
        let evidence = format!("its latest backup does not count: {cause}");
        findings.add(Reason::BackupStale, evidence).proof(Proof::Restore).fix(*remedy);
    } else {
        check_age(subject, freshness, limits, !stores.is_empty(), findings);
    }
    check_schedule(subject, !stores.is_empty(), findings);
    if freshness.last_backup().is_some() {
        if let LogArchive::Broken(cause) = &subject.database.recovery.log {
            let evidence = format!("its log archive does not work: {cause}");
            findings
                .add(Reason::BackupStale, evidence)
                .proof(Proof::Restore)
                .fix("repair the log archiver");
        }
        check_restores(freshness, limits, findings);
        if stores.is_empty() {
            findings
                .add(
                    Reason::BackupUnknown,
                    "no object that was read says where its backups are stored",
                )
                .about("store")
                .fix(
                    "verify that the backups are stored outside the cluster, and accept this risk",
                );
        }
    }
    check_stores(subject, &stores, findings);
    check_deletions(subject, limits, findings);
}

fn check_deletions(subject: &Subject<'_>, limits: Limits, findings: &mut Findings) {
    let group = subject.group;
    let mut fatal =
        deletion::exposure(subject.id, subject.inventory).into_iter().filter_map(|loss| {
            let gap =
                deletion::backup_gap(&loss, subject.inventory, limits.backup_age, limits.now)?;
            let destroys_data = [Effect::AllData, Effect::UpToOperator].contains(&loss.effect);
            (destroys_data && gap.is_total).then_some((loss, gap))
        });
    let Some((loss, gap)) = fatal.next() else {
        return;
    };
    let deleted = match loss.event {
        Some(Loss::Resource) => format!("{} {}", loss.data.resource.kind, loss.data.resource.name),
        Some(Loss::Namespace | Loss::Cluster) | None => format!("Namespace {}", group.namespace),
    };
    let evidence = format!("the deletion of {deleted} {}, and {}", loss.describe(), gap.message);
    let confirmed = if Confirmation::of(None, subject.id, subject.inventory).is_given {
        format!("remove its annotation {CONFIRM}, and ")
    } else {
        String::new()
    };
    findings.add(Reason::DeletionUnrecoverable, evidence).about(deleted).fix(format!(
        "{confirmed}store its backups outside the cluster; until then, only a policy with `spec.deletions` denies the deletion"
    ));
}

fn check_schedule(subject: &Subject<'_>, has_store: bool, findings: &mut Findings) {
    let database = subject.database;
    let is_missing_in_manifests = subject.is_assumed
        && has_store
        && database.backup_schedules.is_empty()
        && !database.recovery.may_be_dumped;
    if (is_missing_in_manifests || database.recovery.is_unscheduled) && !database.paused {
        let evidence = if subject.is_assumed {
            "it has a store and no active backup schedule, not counting BackupDefaults"
        } else {
            "it has no active backup schedule"
        };
        findings
            .add(Reason::BackupStale, evidence)
            .about("schedule")
            .proof(Proof::Restore)
            .fix("resume its backup schedule, or add one that uses its store");
    }
}

fn check_age(
    subject: &Subject<'_>,
    freshness: Freshness<'_>,
    limits: Limits,
    has_store: bool,
    findings: &mut Findings,
) {
    let database = subject.database;
    let configure = subject.settings().backups;
    let rule =
        BackupRule { max_age: Some(DurationString(limits.backup_age)), ..BackupRule::default() };
    let repair = if database.backup_schedules.is_empty() {
        configure
    } else {
        "take a backup, and find out why its schedule has produced no recent one"
    };
    let is_unconfigured = subject.is_assumed
        && !subject.settings().stores.is_empty()
        && !has_store
        && !database.recovery.may_be_dumped
        && database.backup_schedules.is_empty()
        && freshness.last_backup().is_none();
    let is_unknown_in_manifests =
        subject.inventory.is_from_manifests() && matches!(database.backup, LastBackup::Unknown(_));
    if is_unknown_in_manifests && !database.recovery.may_be_dumped {
        // That no manifest shows a completed backup is said once, by the report.
        if has_store
            || !database.backup_schedules.is_empty()
            || is_planned(subject.group, subject.inventory, findings)
        {
            return;
        }
        if !is_unconfigured {
            return report_unplanned(&database.engine, findings);
        }
    }
    if is_unconfigured || database.backup == LastBackup::Never {
        let evidence = if is_unconfigured {
            "the manifests configure no backup, not counting BackupDefaults"
        } else {
            "no backup has completed"
        };
        findings.add(Reason::NoBackup, evidence).proof(Proof::Restore).fix(repair);
    } else if let Some(problem) = freshness.check_age(rule) {
        if problem.reason == policy::ReasonCode::BackupUnknown {
            let fix = if subject.inventory.list_errors().is_empty() {
                format!("if it has no backups, {configure}")
            } else {
                format!(
                    "read the cluster with the permission to list its backups; if it has none, {configure}"
                )
            };
            findings
                .add(Reason::BackupUnknown, problem.message)
                .about("age")
                .proof(Proof::Restore)
                .fix(fix);
        } else {
            let (_, age) = freshness.last_backup().unwrap_or_default();
            let evidence = format!(
                "the latest backup is {} old, and the limit is {}",
                format_duration(Duration::from_mins(age.as_secs().div_ceil(60))),
                problem.permitted
            );
            findings.add(Reason::BackupStale, evidence).proof(Proof::Restore).fix(repair);
        }
    }
}

/// Whether the manifests have another tool back up a database. Reports one that only may.
pub(super) fn is_planned(group: &Group, inventory: &Inventory, findings: &mut Findings) -> bool {
    let Some(planned) = inventory.planned_backup(group) else {
        return false;
    };
    let evidence = format!(
        "{} may back it up, but manifests do not show whether that holds its data",
        planned.name
    );
    match planned.link {
        BackupLink::Target => {}
        BackupLink::Namespace => {
            findings
                .add(Reason::BackupUnknown, evidence)
                .fix("verify that with `firebreak backups` in the cluster");
            findings.lower(Reason::BackupUnknown, Severity::Low);
        }
        BackupLink::Name => {
            // The name of a release alone would also cover its other databases.
            let is_subchart = group.members.is_empty() && !group.unit.is_empty();
            let suffix = if is_subchart { format!("-{}", group.unit) } else { String::new() };
            findings.add(Reason::BackupUnknown, evidence).fix(format!(
                "if it does, give it the annotation `firebreak.dev/backs-up: {}/{}{suffix}`; otherwise set up backups",
                group.namespace, group.name
            ));
        }
    }
    true
}

pub(super) fn report_unplanned(engine: &str, findings: &mut Findings) {
    findings
        .add(Reason::BackupUnknown, "the manifests show no backup of it")
        .fix(Settings::WORKLOAD.backups);
    if volumes::is_cache(engine) {
        findings.lower(Reason::BackupUnknown, Severity::Low);
    }
}

fn check_restores(freshness: Freshness<'_>, limits: Limits, findings: &mut Findings) {
    let drill = match freshness.last_drill() {
        Ok(drill) => drill.map(|(drill, _)| drill.restored_at),
        Err(cause) => {
            return findings
                .add(Reason::BackupUnknown, cause)
                .about("restores")
                .fix("grant the permission to list RestoreTests");
        }
    };
    let restored = drill.max(freshness.database.restored);
    let finding = match restored.and_then(|time| Some((time, age_of(time, limits.now)?))) {
        Some((_, age)) if age <= limits.test_age => return,
        Some((time, _)) => {
            findings.add(Reason::RestoreNotRecent, format!("the last restore was at {time}"))
        }
        None => findings.add(
            Reason::BackupNeverRestored,
            "no successful restore or restore drill is on record",
        ),
    };
    finding.proof(Proof::Restore).fix("schedule a restore drill");
}

/// Returns the pods that hold a store, as far as they are known, or `None` if it is outside the cluster.
fn holders(subject: &Subject<'_>, store: &Value) -> Option<Vec<PodId>> {
    let Subject { inventory, group, .. } = subject;
    if store_is_volume(store) {
        let repo_host =
            inventory.find_pod(&group.namespace, &format!("{}-repo-host-0", group.name));
        return Some(repo_host.into_iter().collect());
    }
    inventory.backends_of_url(store_endpoint(store)?, &group.namespace)
}

fn check_stores(subject: &Subject<'_>, stores: &[(&str, &Value)], findings: &mut Findings) {
    let mut endpoints = stores.iter().filter_map(|(_, store)| store_endpoint(store));
    if let Some(variable) = endpoints.find(|url| url.contains(['$', '{'])) {
        findings
            .add(
                Reason::BackupUnknown,
                format!("the endpoint of its store has a variable: {variable}"),
            )
            .about("store")
            .fix("read the rendered manifests, or the live cluster");
        return findings.lower(Reason::BackupUnknown, Severity::Low);
    }
    let holders: Option<Vec<Vec<PodId>>> =
        stores.iter().map(|(_, store)| holders(subject, store)).collect();
    let (Some(holders), Some((path, _))) = (holders, stores.first()) else {
        return;
    };
    let mut pods = holders.concat();
    pods.sort_unstable();
    pods.dedup();
    let shared = [Domain::Node, Domain::Zone].into_iter().find_map(|domain| {
        let name = domain.of_pod(*subject.healthy.first()?, subject.inventory)?;
        let is_inside = |pod: &PodId| domain.of_pod(*pod, subject.inventory) == Some(name);
        subject
            .healthy
            .iter()
            .chain(&pods)
            .all(is_inside)
            .then(|| format!("{}/{name}", domain.name()))
    });
    let names = subject.names(&pods);
    let finding = if holders.iter().any(Vec::is_empty) {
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
    let field = path.split(".*").next().unwrap_or(path);
    finding
        .proof(Proof::Restore)
        .fix(format!("first create a bucket outside the cluster, and a Secret with its credentials; then name it in `{field}` of the {owner} and take a backup, and keep the old store until that has been restored"));
}
