//! Computes the state of a database without an operator.

use std::collections::BTreeMap;

use super::engine::{self, Way};
use super::outside::Outside;
use super::part::{self, Part};
use super::role::{Role, role};
use super::sentinel::{self, Sentinels};
use super::set::{INSTANCES, Set};
use super::unless_followed;
use crate::inventory::untold::forget_records;
use crate::inventory::world::World;
use crate::inventory::{Database, Group, Pod, PodId, Quorum, Writer, narrow};

/// One workload of a database, and the reason it was detected as such.
pub(super) struct Share<'s> {
    pub(super) set: Set<'s>,
    pub(super) engine: String,
    pub(super) part: Part,
    /// Desired number of pods.
    pub(super) size: u32,
    /// Whether its pods also coordinate the other members.
    pub(super) decides: bool,
    pub(super) reason: String,
    pub(super) doubt: Option<String>,
}

/// The workloads of one database without an operator.
pub(super) struct Release<'s> {
    pub(super) engine: String,
    /// Desired number of pods over all workloads.
    pub(super) size: u32,
    name: String,
    unit: String,
    pub(super) shares: Vec<Share<'s>>,
}

/// A member and the workload that it belongs to.
pub(super) struct Member<'m> {
    pub(super) share: &'m Share<'m>,
    pub(super) id: PodId,
    pub(super) pod: &'m Pod,
}

impl Share<'_> {
    /// Whether this is a core workload, of which a database has only one.
    fn is_core(&self) -> bool {
        match engine::way(&self.engine) {
            Way::Follow => part::is_primary(&self.engine, &self.set.words()),
            Way::Vote => self.part == Part::Member,
            Way::Spread => false,
        }
    }
}

impl<'s> Release<'s> {
    /// Groups the workloads of one Helm release and engine into databases. If the release includes
    /// a chart more than once there are several, distinguished by workload name.
    pub(super) fn of_shares(shares: Vec<Share<'s>>) -> Vec<Self> {
        if shares.iter().filter(|it| it.is_core()).count() < 2 {
            return Self::new(shares, None).into_iter().collect();
        }
        let mut by_stem = BTreeMap::<String, Vec<Share<'s>>>::new();
        for share in shares {
            let stem = part::stem(&share.set.owner.name).to_owned();
            by_stem.entry(stem).or_default().push(share);
        }
        let releases = by_stem.into_iter();
        let release = |(stem, shares)| Self::new(shares, Some(stem));
        releases.filter_map(release).collect()
    }

    fn new(shares: Vec<Share<'s>>, stem: Option<String>) -> Option<Self> {
        let first = shares.first()?;
        let sizes = shares.iter().map(|it| it.size);
        let shard = first.set.label("shard");
        let several = shares.len() > 1;
        let name = match stem {
            _ if !several => first.set.owner.name.to_string(),
            Some(stem) => stem,
            None => first.set.first_label(&INSTANCES).to_owned(),
        };
        let unit = (several && !shard.is_empty()).then(|| format!("shard {shard}"));
        Some(Self {
            engine: first.engine.clone(),
            size: sizes.fold(0, u32::saturating_add),
            name,
            unit: unit.unwrap_or_default(),
            shares,
        })
    }

    /// Returns the database as a group. `all` holds the releases in its namespace, which may
    /// include its Sentinels.
    pub(super) fn group(&self, world: &World<'_>, all: &[Self]) -> Option<Group> {
        let owner = &self.shares.first()?.set.owner;
        let mut members: Vec<PodId> = self.members().map(|it| it.id).collect();
        members.sort_unstable();
        world.missed.take();
        let mut database = self.database(world, all);
        if let Some(why) = world.missed.take() {
            forget_records(&mut database, &why);
        }
        let serving = self.members().filter(|it| it.pod.healthy);
        let serving: Vec<PodId> = serving.map(|it| it.id).collect();
        unless_followed(&mut database, |id| serving.contains(&id));
        Some(Group {
            kind: owner.kind.clone(),
            api_group: owner.api_group.clone(),
            namespace: self.namespace().into(),
            name: self.name.as_str().into(),
            unit: self.unit.as_str().into(),
            size: self.size,
            database: Some(Box::new(database)),
            members,
        })
    }

    fn database(&self, world: &World<'_>, all: &[Self]) -> Database {
        let watched = sentinel::is_watched(&self.engine) && !self.elects();
        let sentinels = watched.then(|| sentinel::of(self, all)).flatten();
        let stand = sentinels.is_some_and(Sentinels::stand);
        let role = role(self, world, self.elects() || sentinels.is_some());
        let promoted = self.elects() || if watched { stand } else { role.moves };
        let writer = self.writer(&role, self.elects() || stand);
        let outside = Outside::of(world, self, all);
        Database {
            engine: self.engine.clone(),
            recognised_by: self.recognised_by(&writer, promoted),
            doubt: self.doubt(&role),
            standbys: self.standbys(&writer, promoted),
            quorum: self.quorum(&writer, role.moves),
            writer,
            unhealthy: self.unhealthy(sentinels),
            busy: outside.running(),
            mending: false,
            paused: self.shares.iter().all(|it| it.set.is_scaled_to_nothing()),
            lag: None,
            backup: outside.newest(),
            restored: outside.restored(),
            point_in_time: None,
            backed_up_by: outside.backed_up_by(),
            backup_schedules: outside.schedules(),
        }
    }

    pub(super) fn namespace(&self) -> &'s str {
        self.shares.first().map_or("", |it| it.set.namespace)
    }

    pub(super) fn name(&self) -> &str {
        &self.name
    }

    pub(super) fn instance(&self) -> &'s str {
        let first = self.shares.first();
        first.map_or("", |it| it.set.first_label(&INSTANCES))
    }

    pub(super) fn members(&self) -> impl Iterator<Item = Member<'_>> {
        let of_share = |share| Share::members(share);
        self.shares.iter().flat_map(of_share)
    }

    /// Returns the replication model. Coordinators always use consensus.
    pub(super) fn way(&self) -> Way {
        match self.shares.first().map(|it| it.part) {
            Some(Part::Council) => Way::Vote,
            Some(Part::Member | Part::Voter | Part::Beside) | None => engine::way(&self.engine),
        }
    }

    /// Whether the members elect the primary themselves.
    pub(super) fn elects(&self) -> bool {
        let inside = || self.shares.iter().all(|it| sentinel::runs_one(&it.set));
        self.way() != Way::Follow || (sentinel::is_watched(&self.engine) && inside())
    }

    fn recognised_by(&self, writer: &Writer, promoted: bool) -> String {
        let reason = self.shares.first().map_or("", |it| &it.reason);
        let fixed = matches!(writer, Writer::Known(_)) && !promoted && self.members().count() > 1;
        let note = if fixed { "; no automatic failover" } else { "" };
        format!("{reason}{note}")
    }

    fn doubt(&self, role: &Role) -> Option<String> {
        let mut doubts = self.shares.iter().filter_map(|it| it.doubt.clone());
        role.doubt.clone().or_else(|| doubts.next())
    }

    /// Determines the primary. A sole data-bearing member is the primary. Among several, any member
    /// may be if there is an election; otherwise one is, but it is unknown which.
    fn writer(&self, role: &Role, agreed: bool) -> Writer {
        let holds = |it: &Member<'_>| it.share.part != Part::Voter;
        let mut holders = self.members().filter(holds);
        let probable = self
            .members()
            .filter(holds)
            .min_by_key(|it| super::ordinal(it.pod));
        let probable = probable.map(|it| it.id);
        match (holders.next(), holders.next()) {
            _ if !role.writers.is_empty() => Writer::Known(role.writers.clone()),
            (Some(only), None) if !self.is_replica(&only) => Writer::Known(vec![only.id]),
            _ if agreed => Writer::Any { probable },
            _ => Writer::Untold { probable },
        }
    }

    /// Whether a member belongs to a replica-only workload.
    fn is_replica(&self, member: &Member<'_>) -> bool {
        let words = member.share.set.words();
        part::is_fixed(&self.engine, &words) && !part::is_primary(&self.engine, &words)
    }

    /// Returns the data-bearing members that can take over from the primary.
    fn standbys(&self, writer: &Writer, promoted: bool) -> Vec<PodId> {
        let leads = |id: PodId| matches!(writer, Writer::Known(known) if known.contains(&id));
        let able = |it: &Member<'_>| promoted && it.share.part != Part::Voter && !leads(it.id);
        let mut standbys: Vec<PodId> = self.members().filter(able).map(|it| it.id).collect();
        standbys.sort_unstable();
        standbys
    }

    fn quorum(&self, writer: &Writer, moves: bool) -> Quorum {
        let votes = self.size.max(narrow(self.members().count()));
        match self.way() {
            Way::Spread => Quorum::AtLeast(votes.saturating_sub(self.spare(votes))),
            Way::Follow if !self.elects() && !self.may_vote(writer, moves) => Quorum::None,
            Way::Follow | Way::Vote => self.majority(votes),
        }
    }

    /// Whether a primary-replica database may in fact use consensus. A MySQL primary that can
    /// change may belong to a replication group, and so may an unknown primary.
    fn may_vote(&self, writer: &Writer, moves: bool) -> bool {
        let groups = ["mariadb", "mysql"].contains(&self.engine.as_str());
        match writer {
            Writer::Known(_) => moves && groups,
            Writer::Any { .. } | Writer::Untold { .. } => true,
        }
    }

    /// Returns a quorum of more than half of the votes that includes at least one data-bearing
    /// member.
    fn majority(&self, votes: u32) -> Quorum {
        let voters = self.pods_of(|it| it.part == Part::Voter);
        if voters > votes / 2 {
            return Quorum::AtLeast(voters.saturating_add(1));
        }
        Quorum::Majority(votes)
    }

    /// Returns how many members of a sharded database may be lost: one, assuming three copies of
    /// the data, or none if that would leave no majority.
    fn spare(&self, votes: u32) -> u32 {
        let deciding = self.pods_of(|it| it.decides);
        let decided = deciding == 0 || deciding > 2;
        u32::from(votes > 2 && decided)
    }

    fn pods_of(&self, which: impl Fn(&Share<'_>) -> bool) -> u32 {
        let shares = self.shares.iter().filter(|it| which(it));
        shares.map(|it| it.size).fold(0, u32::saturating_add)
    }

    fn unhealthy(&self, sentinels: Option<Sentinels>) -> Option<String> {
        let off = |it: &&Share<'_>| it.is_core() && it.set.is_scaled_to_nothing();
        let off = self.shares.iter().find(off).filter(|_| self.size > 0);
        let off = off.map(|it| format!("its workload {} is scaled to zero", it.set.owner.name));
        let mut members = self.members().peekable();
        let headless = members.peek().is_some() && members.all(|it| self.is_replica(&it));
        let headless = headless.then(|| "all of its pods are replicas".to_owned());
        off.or(headless).or_else(|| sentinels?.too_few())
    }
}

impl Share<'_> {
    fn members(&self) -> impl Iterator<Item = Member<'_>> {
        let member = |(id, pod)| Member {
            share: self,
            id,
            pod,
        };
        self.set.members().map(member)
    }
}
