//! The report of `firebreak backups`. Its JSON form is a stable API.

use jiff::Timestamp;
use serde::Serialize;

use crate::api::policy::limits::{BackupRule, OnUnknown};
use crate::base::advice::{Destination, advice, command};
use crate::guard::policy::Reason;
use crate::model::assessment::{
    self, Archive, Assessment, Evidence, Loss, NoBackup, Placement, Remains, Scenario, Survival,
};
use crate::model::inventory::Inventory;
use crate::risk;

#[derive(Serialize)]
pub(super) struct BackupsReport {
    version: &'static str,
    /// Time at which ages are measured.
    pub(super) now: Timestamp,
    pub(super) databases: Vec<DatabaseBackups>,
    pub(super) summary: Summary,
    /// Number of workloads among which the databases were looked for.
    pub(super) workloads: usize,
    /// The databases that manifests only declare, so that their backups are unknown.
    #[serde(rename = "notAssessed", skip_serializing_if = "Vec::is_empty")]
    pub(super) not_assessed: Vec<String>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Summary {
    pub(super) databases: usize,
    pub(super) with_problems: usize,
}

/// The backups of one database.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct DatabaseBackups {
    pub(super) kind: String,
    pub(super) namespace: String,
    pub(super) name: String,
    pub(super) unit: Option<String>,
    pub(super) engine: String,
    paused: bool,
    pub(super) schedules: Vec<Schedule>,
    /// Whether a backup exists; `None` if that is unknown.
    pub(super) backed_up: Option<bool>,
    /// Whether it has never been backed up, and a backup is running.
    pub(super) awaits_first_backup: bool,
    pub(crate) last_backup: Option<Timestamp>,
    pub(super) last_backup_age_seconds: Option<u64>,
    pub(super) recovery_window: RecoveryWindow,
    pub(super) last_restore_test: Option<RestoreTestReport>,
    /// The run of the latest failure that no drill has cleared.
    pub(super) failed_drill: Option<String>,
    /// Whether it has backups, of which none counts.
    pub(super) unusable: bool,
    /// What a recent backup would outlive; `None` without one.
    pub(super) outlives: Option<Outlives>,
    pub(super) evidence: Option<BackupEvidence>,
    pub(crate) problems: Vec<Problem>,
    /// What is unknown about a backup that counts.
    pub(super) warnings: Vec<String>,
}

/// Whether a backup would outlive each loss; `None` if that is unknown.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Outlives {
    resource: Option<bool>,
    namespace: Option<bool>,
    cluster: Option<bool>,
    /// The smallest loss that it is not known to outlive, with a question mark if it may.
    pub(super) lost_with: Option<String>,
    pub(super) cause: Option<String>,
}

impl From<Survival> for Outlives {
    fn from(survival: Survival) -> Self {
        let lost_with = survival.first_threat().map(|loss| {
            let mark = if survival.outlives(loss).is_none() { "?" } else { "" };
            format!("{}{mark}", loss.name())
        });
        Self {
            resource: survival.outlives(Loss::Resource),
            namespace: survival.outlives(Loss::Namespace),
            cluster: survival.outlives(Loss::Cluster),
            lost_with,
            cause: survival.first_threat().and_then(|loss| survival.cause(loss)).map(str::to_owned),
        }
    }
}

impl Outlives {
    /// Names a node or zone in place of the cluster, if that holds both the data and its backups.
    fn with_placement(self, database: Assessment<'_>, inventory: &Inventory) -> Self {
        if self.namespace != Some(true) || self.cluster != Some(false) {
            return self;
        }
        for scenario in [Scenario::Node, Scenario::Zone] {
            if let Remains::Nothing(cause) = database.remains(scenario) {
                return Self {
                    lost_with: Some(scenario.name().to_owned()),
                    cause: Some(cause),
                    ..self
                };
            }
        }
        // A team reads neither the nodes nor the pods of a store in another namespace.
        let mut nodes = database.group.members.iter().filter_map(|pod| inventory.pod(*pod).node);
        if nodes.any(|node| !inventory.node(node).known) {
            let cause =
                self.cause.as_ref().map(|cause| format!("{cause}, and the nodes were not read"));
            return Self { lost_with: Some("node?".to_owned()), cause, ..self };
        }
        self
    }
}

/// The strongest evidence that the backups of a database exist.
#[derive(Debug, Clone, Copy, Serialize)]
pub(super) enum BackupEvidence {
    /// A drill has restored one.
    Restored,
    /// The operator or a backup tool records a success.
    Recorded,
    /// An annotation, a CronJob or a profile says so.
    Declared,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Schedule {
    pub(super) cron: String,
    pub(super) time_zone: Option<String>,
}

/// The times that a database can be restored to.
#[derive(Serialize)]
pub(super) struct RecoveryWindow {
    pub(super) state: WindowState,
    pub(super) from: Option<Timestamp>,
    /// `None` if the window is open and no time is reported.
    pub(super) until: Option<Timestamp>,
    /// Whether `until` is only the last time at which the archive was verified.
    #[serde(skip)]
    pub(super) may_end_later: bool,
}

#[derive(Clone, Copy, Serialize)]
pub(super) enum WindowState {
    Open,
    Off,
    Broken,
    Unknown,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct RestoreTestReport {
    restored_at: Timestamp,
    pub(super) age_seconds: u64,
    pub(super) run: String,
    restore_seconds: Option<u32>,
    data_age_seconds: Option<u32>,
    pub(super) data_checked: bool,
}

#[derive(Serialize)]
pub(crate) struct Problem {
    /// The reason with which a policy would deny chaos.
    reason: &'static str,
    /// The name that `risks` has for it. It differs only for a missing backup, which policies call stale.
    pub(crate) finding: &'static str,
    pub(crate) message: String,
}

impl BackupsReport {
    pub(super) fn new(databases: Vec<DatabaseBackups>, now: Timestamp, workloads: usize) -> Self {
        let with_problems = databases.iter().filter(|it| it.has_problems());
        Self {
            workloads,
            version: crate::cli::report::VERSION,
            now,
            summary: Summary { databases: databases.len(), with_problems: with_problems.count() },
            databases,
            not_assessed: Vec::new(),
        }
    }
}

impl DatabaseBackups {
    pub(crate) fn has_problems(&self) -> bool {
        !self.problems.is_empty()
    }

    pub(crate) fn new(
        database: Assessment<'_>,
        rule: BackupRule,
        inventory: &Inventory,
        destination: &Destination,
    ) -> Self {
        let group = database.group;
        let latest = database.latest();
        let backup = latest.as_ref().ok();
        let drill = database.passed_drill().ok().flatten();
        Self {
            kind: group.kind.to_string(),
            namespace: group.namespace.to_string(),
            name: group.name.to_string(),
            unit: (!group.unit.is_empty()).then(|| group.unit.to_string()),
            engine: database.engine().to_owned(),
            paused: database.is_paused(),
            schedules: database
                .schedules()
                .map(|schedule| Schedule {
                    cron: schedule.cron.clone(),
                    time_zone: schedule.time_zone.clone(),
                })
                .collect(),
            backed_up: (!matches!(latest, Err(NoBackup::Unknown(_)))).then_some(latest.is_ok()),
            awaits_first_backup: database.awaits_first_backup(),
            unusable: matches!(latest, Err(NoBackup::Unusable(_))),
            last_backup: backup.map(|backup| backup.point.time),
            last_backup_age_seconds: backup.map(|backup| backup.age.as_secs()),
            recovery_window: recovery_window(database),
            failed_drill: database.failed_drill().map(|drill| drill.run.clone()),
            last_restore_test: drill.map(|(drill, age)| RestoreTestReport {
                restored_at: drill.restored_at,
                age_seconds: age.as_secs(),
                run: drill.run.clone(),
                restore_seconds: drill.restore_seconds,
                data_age_seconds: drill.data_age_seconds,
                data_checked: drill.is_checked,
            }),
            outlives: database
                .best_survival(rule.thresholds().max_age)
                .map(|survival| Outlives::from(survival).with_placement(database, inventory)),
            evidence: backup.map(|backup| match database.evidence(*backup) {
                Evidence::Restored => BackupEvidence::Restored,
                Evidence::Recorded => BackupEvidence::Recorded,
                Evidence::Declared => BackupEvidence::Declared,
            }),
            problems: problems(database, rule, inventory),
            warnings: Vec::from_iter(
                backup.and_then(|_| unknown_store_warning(database, destination)),
            ),
        }
    }
}

/// `risks` reports this as `BackupUnknown`. It fails no check here, because the backup is recent.
fn unknown_store_warning(database: Assessment<'_>, destination: &Destination) -> Option<String> {
    if !matches!(database.placement(), Placement::Unknown | Placement::Variable(_)) {
        return None;
    }

    let name = format!("{}/{}", database.group.namespace, database.group.name);
    let doubt = format!(
        "it is unknown where the backups of {name} are stored, and so whether they would outlive it"
    );
    Some(advice![doubt, "; see ", command!("firebreak risks {}", name)].text(destination))
}

fn recovery_window(database: Assessment<'_>) -> RecoveryWindow {
    let without_times =
        |state| RecoveryWindow { state, from: None, until: None, may_end_later: false };
    match database.archive() {
        Archive::Open { from, until } => {
            let has_no_known_end = database.reach().is_ok_and(|reach| reach.until.is_none());
            let may_end_later = until.is_some() && has_no_known_end;
            RecoveryWindow { state: WindowState::Open, from, until, may_end_later }
        }
        Archive::Off => without_times(WindowState::Off),
        Archive::WithoutBase(_) if database.awaits_first_backup() => {
            without_times(WindowState::Unknown)
        }
        Archive::Failing(_) | Archive::WithoutBase(_) | Archive::Stalled(_) => {
            without_times(WindowState::Broken)
        }
        Archive::Unknown(_) => without_times(WindowState::Unknown),
    }
}

/// Returns the problems of the assessment, and what the rule requires beyond them.
fn problems(database: Assessment<'_>, rule: BackupRule, inventory: &Inventory) -> Vec<Problem> {
    let allows_unknown = rule.on_unknown == OnUnknown::Allow;
    let is_required_anyway = |problem: &assessment::Problem<'_>| {
        rule.require_point_in_time
            && matches!(
                problem,
                assessment::Problem::ArchiveFailing(_) | assessment::Problem::ArchiveStalled { .. }
            )
    };
    let found = database
        .problems(rule.thresholds())
        .into_iter()
        .filter(|problem| !(is_required_anyway(problem) || allows_unknown && problem.is_unknown()))
        .map(|problem| {
            let finding = risk::Reason::of_problem(&problem);
            let reason =
                if finding == risk::Reason::NoBackup { risk::Reason::BackupStale } else { finding };
            Problem {
                reason: reason.name(),
                finding: finding.name(),
                message: database.describe(&problem),
            }
        });
    let required =
        [rule.check_point_in_time(database), rule.check_restore_test(database, inventory)]
            .into_iter()
            .flatten()
            .filter(|problem| !allows_unknown || problem.reason != Reason::BackupUnknown)
            .map(|problem| Problem {
                reason: problem.reason.name(),
                finding: problem.reason.name(),
                message: problem.message,
            });
    found.chain(required).collect()
}
