//! The members that a commit waits for, and the replicas that can never confirm one.

use super::patroni;
use super::release::DatabaseRelease;
use super::topology::Topology;
use crate::model::inventory::profile::VoterSet;
use crate::model::inventory::{Database, PodId, Writer, to_u32};
use crate::model::inventory::{PodCounts, SharedStr};

/// Annotation that declares the replication mode of a database without a built-in operator.
pub(crate) const SYNCHRONOUS: &str = "firebreak.dev/synchronous";

/// Engines in which every member takes part in every commit.
const GALERA_ENGINES: [&str; 2] = ["mariadb-galera", "percona-xtradb-cluster"];

/// The members that must confirm a commit.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum CommitWait {
    /// None, or any majority, which the quorum covers.
    #[default]
    Never,
    /// Particular standbys. The database chooses them, so each standby may be one.
    Chosen,
    /// Any standbys of this number.
    Any(u32),
    /// Every member, as in Galera.
    All,
}

/// The one member that takes the writes of a database whose quorum is checked instead of a primary.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SoleWriter {
    /// Every member could, but a proxy or a Service sends them to the probable one.
    Routed,
    /// The members elect it, and nothing in Kubernetes marks it.
    Unmarked,
}

/// Facts about the replication of a database.
#[derive(Debug, Clone, PartialEq, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the facts are independent of each other")]
pub(crate) struct Replication {
    pub(crate) waits_for: CommitWait,
    /// Whether the mode is not visible, and `waits_for` is the engine's usual synchronous mode.
    pub(crate) is_guess: bool,
    /// Whether commits stop waiting once the operator sees that standbys are gone.
    pub(crate) is_relaxed: bool,
    pub(crate) sole_writer: Option<SoleWriter>,
    /// The members to which a proxy may send the writes, if its settings do not single one out.
    pub(crate) possible_writers: Vec<PodId>,
    /// The masters and the data nodes of a search cluster.
    pub(crate) node_groups: Vec<VoterSet>,
    /// Replicas that never confirm a commit.
    pub(crate) never_confirm: Vec<PodId>,
    /// The members that count for the quorum, if others are on an old timeline.
    pub(crate) current_timeline: Option<VoterSet>,
    /// Standbys whose old timeline their operator may have read before they followed the last failover.
    pub(crate) unverified: Vec<PodId>,
    /// Replicas that were still on an old timeline long after it. They count as down.
    pub(crate) stuck: Vec<PodId>,
    /// Members that are Ready, and say themselves that they do not work, each with a clause on why. They count as down.
    pub(crate) reported_faults: Vec<(PodId, String)>,
    /// Names of the members of earlier scale-downs that count for the quorum.
    pub(crate) former_members: Vec<String>,
    /// Whether a member that is scaled away keeps its vote, and leaves no claim by which to count it.
    pub(crate) is_scaled_down_without_trace: bool,
    /// Members beyond the size of their StatefulSet, which stops them one after another.
    pub(crate) leaving: Vec<PodId>,
    /// Whether its operator says that it is changing the primary, while only the old one has the role.
    pub(crate) is_switching: bool,
    /// Whether Kubernetes is replacing the members one by one.
    pub(crate) is_rolling_out: bool,
    /// What each of its StatefulSets reports, by their names.
    pub(crate) counts: Vec<(SharedStr, PodCounts)>,
    /// Members that count as down only because an admitted request is about to take them.
    pub(crate) reserved: Vec<PodId>,
    /// Whether its operator finds no member with a server, although their pods may be Ready.
    pub(crate) has_no_server: bool,
    /// The facts that link a database to its replica clusters and its source.
    pub(crate) topology: Option<Box<Topology>>,
}

impl From<CommitWait> for Replication {
    fn from(waits_for: CommitWait) -> Self {
        Self { waits_for, ..Self::default() }
    }
}

impl CommitWait {
    /// Parses the value of [`SYNCHRONOUS`]. An invalid one counts as `first`, which permits least.
    fn parse(value: &str) -> Self {
        let value = value.to_lowercase();
        match value.split_whitespace().collect::<Vec<_>>()[..] {
            ["none" | "off" | "false"] | ["any" | "first", "0"] => Self::Never,
            ["all"] => Self::All,
            ["any", number] => number.parse().map_or(Self::Chosen, Self::Any),
            _ => Self::Chosen,
        }
    }
}

/// Stops counting the `outdated` members as standbys. They still count as healthy, because after a
/// failover a working replica may report its old timeline for minutes.
pub(super) fn exclude_old_timelines(
    database: &mut Database,
    members: &[PodId],
    outdated: &[PodId],
) {
    let Writer::Known(primaries) = &database.writer else {
        return;
    };
    let (mut current, outdated): (Vec<PodId>, Vec<PodId>) =
        members.iter().partition(|member| primaries.contains(member) || !outdated.contains(member));
    current.sort_unstable();
    database.standbys.retain(|member| !outdated.contains(member));
    if !outdated.is_empty() && database.quorum.needs() > 1 {
        database.replication.current_timeline = Some(VoterSet {
            name: "members on the current timeline".to_owned(),
            size: to_u32(current.len()),
            members: current,
            domains: Vec::new(),
            quorum: database.quorum,
        });
    }
    database.replication.never_confirm.extend(outdated);
}

/// Adds the replication facts to a database without a built-in operator.
pub(super) fn add_to_release(database: &mut Database, release: &DatabaseRelease<'_>) {
    let mut workloads = release.workloads.iter();
    let declared = workloads.find_map(|workload| workload.set.annotation_or_label(SYNCHRONOUS));
    database.replication = match declared {
        Some(value) => CommitWait::parse(value).into(),
        None => by_profile_or_engine(database),
    };
    let all_write = database.replication.waits_for == CommitWait::All
        || database.profile.as_ref().is_some_and(|facts| facts.is_multi_primary);
    if matches!(database.writer, Writer::Any { .. })
        && super::engine::has_sole_writer(&database.engine)
        && !all_write
    {
        database.replication.sole_writer = Some(SoleWriter::Unmarked);
    }
    super::search_cluster::set_quorums(database, release);
    if is_postgres(database) {
        let members = release.members().map(|member| (member.id, member.pod));
        patroni::apply_member_status(database, members);
    }
}

fn is_postgres(database: &Database) -> bool {
    database.engine.starts_with("postgresql")
}

fn by_profile_or_engine(database: &Database) -> Replication {
    let guess = |waits_for: CommitWait| Replication { is_guess: true, ..waits_for.into() };
    let engine = database.engine.as_str();
    match database.profile.as_ref().and_then(|facts| facts.synchronous) {
        Some(0) => CommitWait::Never.into(),
        Some(_) if is_postgres(database) => CommitWait::Chosen.into(),
        Some(_) if matches!(database.writer, Writer::Any { .. }) => CommitWait::All.into(),
        Some(number) => CommitWait::Any(number).into(),
        None if GALERA_ENGINES.contains(&engine) => CommitWait::All.into(),
        None if is_postgres(database) => guess(CommitWait::Chosen),
        None if ["mariadb", "mysql"].contains(&engine) => guess(CommitWait::Any(1)),
        None => Replication::default(),
    }
}
