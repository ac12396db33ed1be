//! Groups of pods: a pod belongs to a database, or else to a workload.

use std::fmt;
use std::time::Duration;

use jiff::Timestamp;

use super::cache::intern::SharedStr;
use super::database::Replication;
use super::database::replication::SoleWriter;
use super::profile::{ProfileFacts, VoterSet};
use super::{BackupFacts, DatabaseIdentity, Inventory, Owner, PodId};

/// A database or a workload.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Group {
    /// Kind of the resource: `PerconaXtraDBCluster`, `StatefulSet`, `Pod` for a bare pod, ...
    pub kind: SharedStr,
    /// API group of that kind, empty for the core group.
    #[allow(clippy::struct_field_names, reason = "an API group is another kind of group")]
    pub(crate) api_group: SharedStr,
    /// Namespace.
    pub namespace: SharedStr,
    /// Name.
    pub name: SharedStr,
    /// Part of the resource, such as a replica set, if the resource comprises several databases
    /// that fail independently. Otherwise empty.
    pub(crate) unit: SharedStr,
    /// Desired number of members.
    pub size: u32,
    /// Member pods, sorted by name. Finished pods are excluded.
    pub members: Vec<PodId>,
    /// Database state, if the group is a database.
    pub database: Option<Box<Database>>,
    pub(super) identity: Option<Box<DatabaseIdentity>>,
    /// Whether it is the scratch database of a restore drill.
    pub(crate) is_scratch: bool,
    /// Labels of a database's custom resource and workloads.
    pub(crate) labels: super::Labels,
    /// Their annotations that start with `firebreak.dev/`.
    pub(crate) annotations: super::Labels,
    /// The names that a database's custom resource sets for its application's login.
    pub(crate) login: Option<Box<crate::operators::LoginNames>>,
}

/// State of a database, other than its pods.
#[derive(Debug, Clone, PartialEq)]
pub struct Database {
    /// Engine, such as `mysql`.
    pub engine: String,
    /// Phrase that explains why it was recognized as a database.
    pub recognised_by: String,
    /// Phrase that explains why firebreak may be misinterpreting the operator's fields.
    pub doubt: Option<String>,
    /// Members that may be the primary.
    pub writer: Writer,
    /// Members that could take over from the primary when they are healthy.
    pub standbys: Vec<PodId>,
    /// Number of members that it needs to serve.
    pub quorum: Quorum,
    /// The reason, if the database reports itself as unhealthy.
    pub unhealthy: Option<String>,
    /// Whether it is paused, hibernated or suspended.
    pub paused: bool,
    /// Phrase about its operator that verdicts repeat. Unlike a doubt, it does not block runs.
    pub warning: Option<String>,
    pub(crate) replication: Replication,
    /// Replication lag, if reported.
    pub lag: Option<Duration>,
    /// Time of the last successful restore of its backups, if known: in place, or into a new
    /// database, in which case this is that database's creation time. A successful backup is not a
    /// tested restore.
    pub(crate) restored: Option<Timestamp>,
    pub(crate) backup_facts: BackupFacts,
    /// The operation in progress, other than a backup.
    pub(crate) operation: Option<String>,
    /// Whether that operation only recovers missing members.
    pub(crate) is_repairing: bool,
    /// Namespace and name of the CronJob that takes its backups, if any. It can be triggered on
    /// demand.
    pub(crate) backed_up_by: Option<(String, String)>,
    /// Further facts, if a DatabaseProfile recognized it.
    pub(crate) profile: Option<Box<ProfileFacts>>,
}

impl Database {
    /// Returns a database of which only the backups are known.
    pub(crate) fn with_backups(backup_facts: BackupFacts) -> Self {
        Self {
            engine: String::new(),
            recognised_by: String::new(),
            doubt: None,
            writer: Writer::Unknown { probable: None },
            standbys: Vec::new(),
            quorum: Quorum::None,
            unhealthy: None,
            paused: false,
            warning: None,
            replication: Replication::default(),
            lag: None,
            restored: None,
            backup_facts,
            operation: None,
            is_repairing: false,
            backed_up_by: None,
            profile: None,
        }
    }

    /// Whether it has data of its own. Sentinels have none.
    pub(crate) fn holds_data(&self) -> bool {
        self.engine != super::database::SENTINEL
    }

    /// Returns the members to which a proxy may be sending the writes. A database without such a proxy has none.
    pub(crate) fn writers_behind_proxy(&self) -> &[PodId] {
        if self.replication.sole_writer == Some(SoleWriter::Routed) {
            self.routed_writers()
        } else {
            &[]
        }
    }

    /// Returns the members that clients may be writing to, in a database in which every member could take writes.
    pub(crate) fn routed_writers(&self) -> &[PodId] {
        match &self.writer {
            Writer::Any { probable } if self.replication.possible_writers.is_empty() => {
                probable.as_slice()
            }
            Writer::Any { .. } => &self.replication.possible_writers,
            Writer::Known(_) | Writer::Unknown { .. } => &[],
        }
    }

    /// Returns a clause for each fact that its quorum relies on and that firebreak did not read.
    pub(crate) fn assumptions(&self) -> &[String] {
        match (&self.profile, self.quorum) {
            (Some(facts), _) => &facts.assumptions,
            (None, _) if !self.replication.node_groups.is_empty() => {
                super::database::engine_assumptions(&self.engine)
            }
            (None, Quorum::AtLeast(2..)) => super::database::engine_assumptions(&self.engine),
            (None, _) => &[],
        }
    }

    /// Returns the subsets of its members that have a quorum of their own.
    pub(crate) fn voter_sets(&self) -> &[VoterSet] {
        match &self.profile {
            Some(facts) if !facts.voter_sets.is_empty() => &facts.voter_sets,
            _ if !self.replication.node_groups.is_empty() => &self.replication.node_groups,
            _ => self.replication.current_timeline.as_slice(),
        }
    }
}

/// The members of a database that may be the primary.
#[derive(Debug, Clone, PartialEq)]
pub enum Writer {
    /// These members are primaries (more than one during a switchover).
    Known(Vec<PodId>),
    /// Any member may accept writes. If a majority is required, the quorum applies instead of a
    /// primary.
    Any {
        /// The member that the proxy most likely sends writes to.
        probable: Option<PodId>,
    },
    /// There is one primary, but it is unknown. Every member is protected as if it were the
    /// primary.
    Unknown {
        /// The most likely primary.
        probable: Option<PodId>,
    },
}

/// Number of members that a database needs to serve.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Quorum {
    /// More than half of this many votes.
    Majority(u32),
    /// At least this many members, no matter which: data is replicated across them, or not all of
    /// them hold it.
    AtLeast(u32),
    /// At least this many healthy members, plus one if the primary is lost.
    Standbys(u32),
    /// No quorum requirement.
    None,
}

impl fmt::Display for Group {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}/{}", self.kind, self.namespace, self.name)?;
        if self.unit.is_empty() {
            return Ok(());
        }
        write!(f, " ({})", self.unit)
    }
}

impl Group {
    /// Whether it has fewer pods than it should.
    pub(crate) fn lacks_a_member(&self) -> bool {
        super::to_u32(self.members.len()) < self.size
    }

    /// Returns the identity of its resource: API group, kind, namespace and name.
    #[must_use]
    pub fn resource(&self) -> [&str; 4] {
        [&self.api_group, &self.kind, &self.namespace, &self.name]
    }

    /// Whether it is the twin of a rehearsal, which exists to be broken.
    pub(crate) fn is_twin(&self) -> bool {
        self.is_scratch && super::is_twin_name(&self.name)
    }

    pub(crate) fn is_resource(&self, object: &crate::base::object::ObjectRef) -> bool {
        self.resource() == [&object.group, &object.kind, &object.namespace, &object.name]
    }

    /// Returns the object that a RestoreTest of this database must name. Returns `None` for a
    /// workload, and if that object or its UID is not in the inventory.
    #[must_use]
    pub fn identity(&self) -> Option<&DatabaseIdentity> {
        self.identity.as_deref()
    }

    /// Returns the facts from its DatabaseProfile, if it has one.
    pub(crate) fn profile(&self) -> Option<&ProfileFacts> {
        self.database.as_ref()?.profile.as_deref()
    }

    /// Returns the owner of each member.
    pub(crate) fn workloads<'i>(
        &self,
        inventory: &'i Inventory,
    ) -> impl Iterator<Item = &'i Owner> {
        let members = self.members.iter();
        members.filter_map(|id| inventory.pod(*id).owner.as_deref())
    }

    /// Whether it has this kind, which may end in an API group. A database with a profile also has
    /// the kinds of all its workloads and of its custom resource, and the profile's name.
    pub(crate) fn has_kind(&self, kind: &str) -> bool {
        let by_profile = |facts: &ProfileFacts| {
            let mut workloads = facts.workload_kinds.iter();
            let mut resources = facts.profile.resource.iter();
            facts.profile.name == kind
                || workloads.any(|(group, own)| names_kind(kind, group, own))
                || resources.any(|it| names_kind(kind, &it.group, &it.kind))
        };
        names_kind(kind, &self.api_group, &self.kind) || self.profile().is_some_and(by_profile)
    }

    /// Returns the closest way in which a kind and a name refer to it. `None` stands for any.
    pub(crate) fn name_match(
        &self,
        kind: Option<&str>,
        name: Option<&str>,
        inventory: &Inventory,
    ) -> Option<NameMatch> {
        let is_name = |own: &str| name.is_none_or(|it| it == own);
        let is = |api_group: &str, own_kind: &str, own_name: &str| {
            is_name(own_name) && kind.is_none_or(|it| names_kind(it, api_group, own_kind))
        };
        if is(&self.api_group, &self.kind, &self.name) {
            return Some(NameMatch::Own);
        }
        let mut workloads = self.workloads(inventory);
        if workloads.any(|it| is(&it.api_group, &it.kind, &it.name)) {
            return Some(NameMatch::Workload);
        }
        let has_name = is_name(&self.name) || is_name(&self.profile()?.name);
        (has_name && kind.is_none_or(|it| self.has_kind(it))).then_some(NameMatch::Profile)
    }
}

/// The ways in which a kind and a name can refer to a group, the closest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum NameMatch {
    /// They are its own.
    Own,
    /// They are those of a workload that owns a member.
    Workload,
    /// Its profile gives it the kind, or the name from the `groupBy` labels.
    Profile,
}

/// Whether `text`, such as `Cluster` or `Cluster.postgresql.cnpg.io`, names this kind.
pub(crate) fn names_kind(text: &str, api_group: &str, kind: &str) -> bool {
    text == kind || text.split_once('.') == Some((kind, api_group))
}

impl Quorum {
    /// Returns the minimum number of healthy members with which the database still serves.
    #[must_use]
    pub fn needs(self) -> u32 {
        match self {
            Self::Majority(votes) => votes / 2 + 1,
            Self::AtLeast(members) => members,
            Self::Standbys(standbys) => standbys.saturating_add(1),
            Self::None => 0,
        }
    }
}

impl Inventory {
    /// Returns all units of the resource that this database is a unit of, or only the database
    /// itself if it is not a unit.
    pub(crate) fn units(&self, id: super::GroupId) -> impl Iterator<Item = super::GroupId> {
        let group = self.group(id);
        let index = id.position();
        let same_resource =
            |other: &&Group| !group.unit.is_empty() && other.resource() == group.resource();
        let (before, rest) = self.contents_of(id).groups.split_at(index);
        let before = before.iter().rev().take_while(same_resource).count();
        let after = rest.iter().skip(1).take_while(same_resource).count();
        (id.0 - super::to_u32(before)..=id.0 + super::to_u32(after)).map(super::GroupId)
    }
}
