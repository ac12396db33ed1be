//! The report of `firebreak databases`. Its JSON form is a stable API.

use jiff::Timestamp;
use serde::Serialize;

use super::assessment::AssessmentReport;
use crate::base::calendar::format_duration;
use crate::cli::report::outage::OutageReport;
use crate::model::assessment::{Assessment, Health, NoBackup};
use crate::model::inventory::{
    Database, Group, Inventory, PodId, Quorum, SoleWriter, Sources, TestedSystem, Writer,
};

#[derive(Serialize)]
pub(super) struct DatabasesReport {
    pub(super) version: &'static str,
    /// The databases that take no writes.
    pub(super) outages: Vec<OutageReport>,
    pub(super) databases: Vec<DatabaseReport>,
    /// The databases whose data goes with their pods, each as `ENGINE in KIND NAMESPACE/NAME`.
    #[serde(rename = "withoutVolume")]
    pub(super) without_volume: Vec<String>,
    /// Number of workloads among which they were looked for.
    pub(super) workloads: usize,
}

/// The facts about one database.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct DatabaseReport {
    pub(super) kind: String,
    pub(super) namespace: String,
    pub(super) name: String,
    pub(super) unit: Option<String>,
    pub(super) engine: String,
    pub(super) profile: Option<String>,
    /// Desired number of members.
    pub(super) size: u32,
    pub(super) members: Vec<MemberReport>,
    pub(super) leader: LeaderState,
    /// Whether its members elect a primary that nothing marks, so that `leader` is `Any`.
    pub(super) has_unmarked_primary: bool,
    /// The members to which a proxy may be sending the writes, if every member could take them.
    pub(super) proxy_writers: Vec<String>,
    pub(super) quorums: Vec<QuorumReport>,
    /// Number of members other than the leader that may be lost now, whichever they are.
    pub(super) may_lose: u32,
    pub(super) unhealthy: Option<String>,
    pub(super) busy: Option<String>,
    pub(super) paused: bool,
    pub(super) lag: Option<String>,
    pub(super) last_backup: Option<Timestamp>,
    /// A message for each fact that is unknown or in doubt.
    pub(super) unknown: Vec<String>,
    /// A clause for each fact that the quorum relies on and that firebreak did not read.
    pub(super) assumptions: Vec<String>,
    /// A problem with its profile or operator that verdicts repeat.
    pub(super) warning: Option<String>,
    /// How well firebreak knows its system.
    pub(super) tested: TestedReport,
    #[serde(with = "SourcesReport")]
    pub(super) sources: Sources,
    pub(super) assessment: AssessmentReport,
}

#[derive(Serialize)]
pub(super) struct TestedReport {
    level: &'static str,
    pub(super) summary: String,
}

#[derive(Serialize)]
#[serde(remote = "Sources")]
struct SourcesReport {
    members: String,
    leader: String,
    standbys: String,
    quorum: String,
    health: String,
    lag: String,
    backup: String,
}

#[derive(Serialize)]
pub(super) struct MemberReport {
    pub(super) name: String,
    pub(super) node: String,
    pub(super) healthy: bool,
    pub(super) leader: bool,
    pub(super) standby: bool,
}

/// Whether a database has a leader.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
pub(super) enum LeaderState {
    /// Its members say which of them lead.
    Known,
    /// Any member may lead, so the quorum decides.
    Any,
    /// Every member is protected as the leader.
    Unknown,
}

#[derive(Serialize)]
pub(super) struct QuorumReport {
    /// Plural noun for the voters; `members` for all.
    pub(super) voters: String,
    pub(super) size: u32,
    pub(super) healthy: usize,
    pub(super) needs: u32,
}

impl DatabaseReport {
    /// Returns `None` for a workload that is not a database.
    pub(crate) fn new(group: &Group, inventory: &Inventory, now: Timestamp) -> Option<Self> {
        let assessment = Assessment::of(inventory, group, now)?;
        let needs_backup = Assessment::of_data(inventory, group, now).is_some();
        let database = group.database.as_deref()?;
        let (leader, leaders) = match &database.writer {
            Writer::Known(leaders) => (LeaderState::Known, leaders.as_slice()),
            Writer::Any { .. } => (LeaderState::Any, &[][..]),
            Writer::Unknown { .. } => (LeaderState::Unknown, &[][..]),
        };
        let member = |id: &PodId| {
            let pod = inventory.pod(*id);
            MemberReport {
                name: pod.name.to_string(),
                node: pod.node_name.to_string(),
                healthy: assessment.health().is_up(*id),
                leader: leaders.contains(id),
                standby: database.standbys.contains(id),
            }
        };
        let system = TestedSystem::of_database(group, inventory);
        Some(Self {
            kind: group.kind.to_string(),
            namespace: group.namespace.to_string(),
            name: group.name.to_string(),
            unit: (!group.unit.is_empty()).then(|| group.unit.to_string()),
            engine: database.engine.clone(),
            profile: group.profile().map(|it| it.profile.name.clone()),
            size: group.size,
            members: group.members.iter().map(member).collect(),
            leader,
            has_unmarked_primary: database.replication.sole_writer == Some(SoleWriter::Unmarked),
            proxy_writers: database
                .writers_behind_proxy()
                .iter()
                .map(|id| inventory.pod(*id).name.to_string())
                .collect(),
            quorums: quorums(group, database, inventory),
            may_lose: Health::of(inventory, group).map_or(0, Health::spare_members),
            unhealthy: assessment.health().complaint().map(str::to_owned),
            busy: assessment.operation().map(str::to_owned),
            paused: database.paused,
            lag: database.lag.map(format_duration),
            last_backup: assessment.backed_up_at(),
            assessment: AssessmentReport::new(assessment, needs_backup),
            unknown: unknown(database, assessment, needs_backup),
            assumptions: database.assumptions().to_vec(),
            warning: database.warning.clone(),
            tested: TestedReport { level: system.level.name(), summary: system.to_string() },
            sources: inventory.sources(group, database),
        })
    }
}

fn quorums(group: &Group, database: &Database, inventory: &Inventory) -> Vec<QuorumReport> {
    let is_healthy = |id: PodId| inventory.pod(id).healthy;
    let report = |voters: &str, healthy, size, quorum: Quorum| QuorumReport {
        voters: voters.to_owned(),
        size,
        healthy,
        needs: quorum.needs(),
    };
    let sets = database.voter_sets().iter();
    let mut all: Vec<_> = sets
        .map(|set| report(&set.name, set.votes(is_healthy) as usize, set.size, set.quorum))
        .collect();
    // The quorum of all members is left out if that of a subset implies it.
    let needs = database.quorum.needs();
    if needs > all.iter().map(|it| it.needs).max().unwrap_or(0) {
        let healthy = group.members.iter().filter(|id| is_healthy(**id)).count();
        all.insert(0, report("members", healthy, group.size, database.quorum));
    }
    all
}

fn unknown(database: &Database, assessment: Assessment<'_>, needs_backup: bool) -> Vec<String> {
    let mut unknown = match &database.profile {
        Some(facts) => facts.errors.clone(),
        None => database.doubt.iter().cloned().collect(),
    };
    if matches!(database.writer, Writer::Unknown { .. }) {
        unknown
            .push("the primary is unknown, so every member is protected as the primary".to_owned());
    }
    unknown.extend(assessment.health().unverified_standbys());
    unknown.extend(assessment.health().replica_remark());
    if needs_backup && let Err(NoBackup::Unknown(reason)) = assessment.latest() {
        unknown.push(format!("the last backup is unknown: {reason}"));
    }
    unknown
}
