//! Checks that a database has a recent backup, which has been restored and would outlive it.

use std::time::Duration;

use super::backup_stores::check_stores;
use super::finding::{Findings, Proof};
use super::{Limits, Reason, Severity, Subject};
use crate::base::advice::{Advice, advice, command};
use crate::base::calendar::{format_age, format_duration};
use crate::base::object::short_list;
use crate::guard::deletion::confirmation::{CONFIRM, Confirmation};
use crate::guard::deletion::{self, Effect};
use crate::model::assessment::{
    Assessment, Loss, NoBackup, Plan, Problem, SharedArchives, Thresholds, age_of, gap_beyond,
    is_cache,
};
use crate::model::inventory::{BackupLink, Group, Inventory, PlannedBackup};
use crate::operators::{DatabaseOperator, Settings};

const REPAIR_SCHEDULE: &str = "resume its backup schedule, or add one that uses its store";

impl Reason {
    /// Returns the reason under which a problem is reported, and can be accepted.
    pub(crate) fn of_problem(problem: &Problem<'_>) -> Self {
        match problem {
            Problem::NoBackup(NoBackup::Missing) => Self::NoBackup,
            Problem::NoBackup(NoBackup::Unknown(_)) => Self::BackupUnknown,
            Problem::NoBackup(NoBackup::Unusable(_))
            | Problem::Stale { .. }
            | Problem::ArchiveFailing(_)
            | Problem::ArchiveStalled { .. }
            | Problem::Unscheduled(_) => Self::BackupStale,
            Problem::DrillFailed(_) => Self::RestoreDrillFailed,
            Problem::Stuck { .. } => Self::BackupStuck,
        }
    }
}

pub(super) fn check(subject: &Subject<'_>, limits: Limits, findings: &mut Findings) {
    let Some(database) = Assessment::of_data(subject.inventory, subject.group, limits.now) else {
        return;
    };
    for problem in
        database.problems(Thresholds { max_age: limits.backup_age, ..Thresholds::DEFAULT })
    {
        // That no manifest shows a completed backup is said once, by the report.
        if problem.is_unknown() && subject.inventory.is_from_manifests() {
            report_plan(subject, database, &problem, limits, findings);
        } else {
            report(subject, database, &problem, findings);
        }
    }
    if database.latest().is_ok() {
        check_restores(database, limits, findings);
    }
    if let Some(time) = database.replaced_deletion() {
        let Group { namespace, name, .. } = subject.group;
        findings
            .add(
                Reason::EmptySuccessor,
                format!(
                    "a database of this name was deleted at {time:.0}, and this one has new volumes"
                ),
            )
            .fix(advice![
                "to get the old data back, run ",
                command!("firebreak undelete {}/{}", namespace, name),
                "; if it is not needed, accept this risk"
            ]);
    }
    check_secrets(subject.group, subject.inventory, findings);
    check_stores(subject, database, findings);
    check_deletions(subject, limits, findings);
}

fn report(
    subject: &Subject<'_>,
    database: Assessment<'_>,
    problem: &Problem<'_>,
    findings: &mut Findings,
) {
    let minutes = |age: &Duration| format_duration(Duration::from_mins(age.as_secs().div_ceil(60)));
    let is_archive = matches!(problem, Problem::ArchiveFailing(_));
    let evidence = match problem {
        Problem::NoBackup(NoBackup::Missing) => "no backup has completed".to_owned(),
        Problem::NoBackup(NoBackup::Unusable(flaw)) => {
            format!("its latest backup does not count: {flaw}")
        }
        Problem::NoBackup(NoBackup::Unknown(_)) => database.describe(problem),
        Problem::Stale { age, limit } => format!(
            "the latest backup is {} old, and the limit is {}",
            minutes(age),
            format_duration(*limit)
        ),
        Problem::ArchiveFailing(cause) if is_postgres(subject) => format!(
            "its log archive does not work: {cause}; PostgreSQL keeps all WAL until it does, so the volume will fill"
        ),
        Problem::ArchiveFailing(cause) => format!("its log archive does not work: {cause}"),
        Problem::ArchiveStalled { lag, .. } => format!(
            "its log archive has stalled: the latest restorable time is {} ago",
            minutes(lag)
        ),
        Problem::Unscheduled(None) => "it has no active backup schedule".to_owned(),
        Problem::Unscheduled(Some(cause)) => format!("it has no active backup schedule: {cause}"),
        Problem::DrillFailed(drill) => format!("the drill {} failed: {}", drill.run, drill.message),
        Problem::Stuck { backup, age } => format!("{backup}, after {}", format_age(*age)),
    };
    let has_nothing =
        matches!(problem, Problem::Unscheduled(_)) && database.is_declared_without_store();
    let reason = if has_nothing { Reason::NoBackup } else { Reason::of_problem(problem) };
    let proof = if matches!(problem, Problem::DrillFailed(_)) {
        Proof::FailedDrill
    } else {
        Proof::Restore
    };
    let finding = findings.add(reason, evidence).proof(proof);
    if is_archive {
        // It is broken now, and it is the cause of the other problems.
        finding.is_present = true;
        finding.evidence.rotate_right(1);
        finding.fix = repair_archive(subject).then(std::mem::take(&mut finding.fix));
    }

    if problem.is_unknown() {
        finding.about("age");
    } else if matches!(problem, Problem::Unscheduled(_)) {
        finding.about("schedule");
    }
    finding.fix(fix(subject, database, problem));
}

fn is_postgres(subject: &Subject<'_>) -> bool {
    subject.database.engine.starts_with("postgresql")
}

/// An operator's status has little more than an exit code, and the log of the primary has the error.
fn repair_archive(subject: &Subject<'_>) -> Advice {
    let correct =
        "correct what it names, which is usually the credentials or the address of the store";
    match subject.primaries().first() {
        Some(primary) if is_postgres(subject) => {
            let pod = subject.inventory.pod(*primary);
            let logs = command!(
                "kubectl logs {} --namespace {} --all-containers --tail 100",
                pod.name,
                pod.namespace
            );
            advice!["read the error of the archiver in ", logs].then(correct)
        }
        Some(_) | None => Advice::from("read the error in the log of its archiver").then(correct),
    }
}

/// Returns how to set backups up. The commands that do so need a live cluster.
fn setup_steps(subject: &Subject<'_>) -> Advice {
    let operator = DatabaseOperator::of_database(subject.group);
    match operator.and_then(|operator| operator.backup_plugin.as_ref()) {
        Some(plugin) if subject.inventory.is_from_manifests() => (plugin.manual_setup)(),
        Some(_) | None => (subject.settings().backups)(),
    }
}

fn fix(subject: &Subject<'_>, database: Assessment<'_>, problem: &Problem<'_>) -> Advice {
    if let Some(remedy) = database.remedy(problem) {
        return remedy.into();
    }
    let configure = setup_steps(subject);
    match problem {
        Problem::NoBackup(NoBackup::Missing) | Problem::Stale { .. } => match database.plan() {
            Plan::Scheduled | Plan::OfTool(_) => {
                "take a backup, and find out why its schedule has produced no recent one".into()
            }
            Plan::Ineffective(cause) => {
                format!("correct or resume its schedule, and take a backup: {cause}").into()
            }
            Plan::StoreOnly => REPAIR_SCHEDULE.into(),
            Plan::Missing | Plan::PossibleDump | Plan::Unseen => configure,
        },
        Problem::NoBackup(NoBackup::Unusable(_)) => {
            let operator = DatabaseOperator::of_database(subject.group);
            match operator.and_then(|operator| operator.backup.as_ref()?.from_primary) {
                Some((field, value)) => {
                    format!("take a new backup, with `{field}: {value}`").into()
                }
                None => "take a new backup".into(),
            }
        }
        Problem::NoBackup(NoBackup::Unknown(_)) if subject.inventory.list_errors().is_empty() => {
            if let Plan::Ineffective(cause) = database.plan() {
                format!("correct or resume its schedule: {cause}").into()
            } else {
                advice!["if it has no backups, ", configure]
            }
        }
        Problem::NoBackup(NoBackup::Unknown(_)) => advice![
            "read the cluster with the permission to list its backups; if it has none, ",
            configure
        ],
        Problem::ArchiveFailing(_) | Problem::ArchiveStalled { .. } => repair_archive(subject),
        Problem::Unscheduled(Some(cause)) => {
            format!("correct or resume its schedule: {cause}").into()
        }
        Problem::Unscheduled(None) => REPAIR_SCHEDULE.into(),
        Problem::DrillFailed(drill) => advice![
            "fix what ",
            command!("firebreak status {}/{}", subject.group.namespace, drill.run),
            " shows, and run the drill again"
        ],
        Problem::Stuck { .. } => {
            "make sure that it no longer copies data, and then delete its Backup object or Job"
                .into()
        }
    }
}

/// Reports what manifests lack for a first backup.
fn report_plan(
    subject: &Subject<'_>,
    database: Assessment<'_>,
    unknown: &Problem<'_>,
    limits: Limits,
    findings: &mut Findings,
) {
    match database.plan() {
        Plan::StoreOnly if !database.is_paused() => findings
            .add(Reason::BackupStale, "it has a store and no active backup schedule")
            .about("schedule")
            .proof(Proof::Restore)
            .fix(REPAIR_SCHEDULE),
        Plan::Scheduled => {
            report_gap(
                gap_beyond(database.schedules(), limits.backup_age, limits.now),
                limits,
                findings,
            );
            if let Some(store) = database.undeclared_store() {
                findings
                    .add(Reason::BackupStale, format!("its backups go to the ObjectStore {store}, which the manifests do not have"))
                    .about("store")
                    .fix("add that ObjectStore or correct its name; if it is deployed from elsewhere, accept this risk");
            }
        }
        // An ineffective schedule is a problem of its own.
        Plan::Ineffective(_) | Plan::StoreOnly => {}
        Plan::OfTool(planned) => report_planned(subject.group, planned, limits, findings),
        Plan::Missing if subject.is_assumed => findings
            .add(Reason::NoBackup, "the manifests configure no backup")
            .proof(Proof::Restore)
            .fix(setup_steps(subject)),
        Plan::PossibleDump => report(subject, database, unknown, findings),
        Plan::Missing | Plan::Unseen => report_unplanned(database.engine(), findings),
    }
}

/// Reports the keys that the backups of a database need, and that the manifests leave out of their Secret.
pub(super) fn check_secrets(group: &Group, inventory: &Inventory, findings: &mut Findings) {
    for needed in inventory.backup_secrets(group) {
        let Some(key) = &needed.key else { continue };
        let Some(secret) = inventory.declared_secret(&group.namespace, &needed.secret) else {
            continue;
        };
        let Some(keys) = secret.keys.as_ref().filter(|keys| !keys.contains(key)) else {
            continue;
        };

        let evidence = format!(
            "its backups need the key {key} of the Secret {}, and {} declares only {}",
            needed.secret,
            secret.declared_by,
            short_list(keys)
        );
        findings
            .add(Reason::BackupStale, evidence)
            .about(format!("secret/{}/{key}", needed.secret))
            .fix("add that key to the Secret, or correct its name in the backup settings");
    }
}

fn report_gap(gap: Option<Duration>, limits: Limits, findings: &mut Findings) {
    let Some(gap) = gap else { return };
    let limit = format_duration(limits.backup_age);
    let evidence = format!(
        "its schedule leaves {} between two backups, and the limit is {limit}",
        format_age(gap)
    );
    let finding = findings.add(Reason::BackupInfrequent, evidence).about("interval");
    // Whoever accepts stale backups accepts rare ones too.
    finding.accepted_with = Some(Reason::BackupStale);
    finding.fix("run its schedule more often, or accept this risk if the interval is meant");
}

/// Reports the other databases that are configured with an archive of this one.
pub(super) fn check_archive(
    subject: &Subject<'_>,
    archives: &SharedArchives<'_>,
    findings: &mut Findings,
) {
    let Some(shared) = archives.shared_by(subject.group) else { return };
    let others = match shared.others.as_slice() {
        [] => return,
        [other] => format!("{other} writes"),
        [first, rest @ ..] => format!("{first} and {} more write", rest.len()),
    };
    let evidence = format!(
        "{others} to the same archive, {}, so at most one of them has usable backups",
        shared.location.path
    );
    findings.add(Reason::BackupArchiveShared, evidence).proof(Proof::Restore).fix(format!(
        "give each of them a new `{}` of its own, and then take a backup of each; keep the old archive until those have been restored",
        shared.setting
    ));
}

fn check_deletions(subject: &Subject<'_>, limits: Limits, findings: &mut Findings) {
    let group = subject.group;
    let mut fatal =
        deletion::exposure(subject.id, subject.inventory).into_iter().filter_map(|loss| {
            let gap =
                deletion::backup_gap(&loss, subject.inventory, limits.backup_age, limits.now)?;
            let destroys_data = [Effect::AllData, Effect::UpToOperator].contains(&loss.effect);
            (destroys_data && gap.is_total && !loss.is_kept_by_firebreak()).then_some((loss, gap))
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
    let remedy = gap.obstacle.unwrap_or("store its backups outside the cluster");
    findings.add(Reason::DeletionUnrecoverable, evidence).about(deleted).fix(format!(
        "{confirmed}{remedy}; until then, only the guard on data stands between one request and the loss"
    ));
}

/// Reports another tool's schedule that only may back up a database.
pub(super) fn report_planned(
    group: &Group,
    planned: &PlannedBackup,
    limits: Limits,
    findings: &mut Findings,
) {
    let evidence = format!(
        "{} may back it up, but manifests do not show whether that holds its data",
        planned.name
    );
    match planned.link {
        BackupLink::Target => report_gap(
            gap_beyond([&planned.schedule].into_iter(), limits.backup_age, limits.now),
            limits,
            findings,
        ),
        BackupLink::Namespace => {
            findings.add(Reason::BackupUnknown, evidence).fix(advice![
                "verify that with ",
                command!("firebreak backups"),
                " in the cluster"
            ]);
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
}

pub(super) fn report_unplanned(engine: &str, findings: &mut Findings) {
    findings
        .add(Reason::BackupUnknown, "the manifests show no backup of it")
        .fix((Settings::WORKLOAD.backups)());
    if is_cache(engine) {
        findings.lower(Reason::BackupUnknown, Severity::Low);
    }
}

fn check_restores(database: Assessment<'_>, limits: Limits, findings: &mut Findings) {
    if let Err(cause) = database.passed_drill() {
        return findings
            .add(Reason::BackupUnknown, cause)
            .about("restores")
            .fix("grant the permission to list RestoreTests");
    }
    let restored = database.last_restore();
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
