//! The assessment of a database, as `firebreak databases` and the console show it.

use jiff::Timestamp;
use serde::Serialize;

use crate::base::calendar::format_age;
use crate::model::assessment::{
    Assessment, DataGone, Loss, Problem, Remains, Scenario, Thresholds,
};

/// An answer of `None` is unknown.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct AssessmentReport {
    pub(super) state: String,
    /// Why it is not healthy and idle.
    pub(super) cause: Option<String>,
    needs_attention: bool,
    pub(super) serving: Option<bool>,
    pub(super) redundant: Option<bool>,
    pub(super) needs_backup: bool,
    pub(super) backed_up: Option<bool>,
    pub(super) backup_problems: Vec<String>,
    pub(super) losses: Vec<LossReport>,
}

/// What one loss would leave.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct LossReport {
    loss: &'static str,
    /// `Members`, `Backup`, `Unknown` or `Nothing`.
    remains: &'static str,
    backup: Option<Timestamp>,
    pub(super) lost: &'static str,
    pub(super) left: String,
    pub(super) gone: String,
}

impl AssessmentReport {
    pub(super) fn new(database: Assessment<'_>, needs_backup: bool) -> Self {
        let health = database.health();
        let problems =
            if needs_backup { database.problems(Thresholds::DEFAULT) } else { Vec::new() };
        let backup = database.backup_within(Thresholds::DEFAULT.max_age);
        let scenarios = Scenario::ALL.into_iter().filter(|_| needs_backup);
        Self {
            state: format!("{:?}", database.state()),
            cause: database.disturbance().filter(|_| !database.is_paused()),
            needs_attention: health.needs_attention(),
            serving: health.is_serving(),
            redundant: database.is_redundant(),
            needs_backup,
            backed_up: (!backup.as_ref().is_err_and(Problem::is_unknown)).then_some(backup.is_ok()),
            backup_problems: problems
                .iter()
                .filter(|problem| !problem.is_unknown())
                .map(|problem| database.describe(problem))
                .collect(),
            losses: scenarios
                .map(|scenario| LossReport::new(scenario, &database.remains(scenario)))
                .collect(),
        }
    }
}

impl LossReport {
    fn new(scenario: Scenario, remains: &Remains<'_>) -> Self {
        let lost = match scenario {
            Scenario::Claim => "a claim",
            Scenario::Node => "a node",
            Scenario::Zone => "a zone",
            Scenario::Whole(Loss::Resource) => "its resource",
            Scenario::Whole(Loss::Namespace) => "its namespace",
            Scenario::Whole(Loss::Cluster) => "the cluster",
        };
        let row = |remains, left: String, gone: &str| Self {
            loss: scenario.name(),
            remains,
            backup: None,
            lost,
            left,
            gone: gone.to_owned(),
        };
        match remains {
            Remains::Members(count) => {
                let noun = if *count == 1 { "member" } else { "members" };
                row("Members", format!("{count} {noun}"), "unreplicated writes")
            }
            Remains::Backup(backup, gone) => {
                let gone = match gone {
                    DataGone::Unarchived => "unarchived writes".to_owned(),
                    DataGone::AtMost(span) => format!("about {} of writes", format_age(*span)),
                };
                let left = format!("{}, from {} ago", backup.point.name, format_age(backup.age));
                Self { backup: Some(backup.point.time), ..row("Backup", left, &gone) }
            }
            Remains::Unknown(cause) => row("Unknown", format!("unknown: {cause}"), "unknown"),
            Remains::Nothing(cause) => row("Nothing", format!("nothing: {cause}"), "all data"),
        }
    }
}
