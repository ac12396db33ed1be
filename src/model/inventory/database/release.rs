//! Computes the state of a database without an operator.

use std::collections::BTreeMap;

use super::engine::{self, ReplicationModel};
use super::pod_set::{INSTANCE_LABELS, PodSet};
use super::reset_stale_primary;
use super::role::{LabelledPrimary, labelled_primary};
use super::search_cluster::SearchNode;
use super::sentinel::{self, Sentinels};
use super::workload_role::{self, WorkloadRole};
use crate::model::inventory::backups::external;
use crate::model::inventory::cache::unlistable::assume_worst_case;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::objects::workload::ANNOTATION_PREFIX;
use crate::model::inventory::profile::facts::ProfileContext;
use crate::model::inventory::profile::groups::ProfileMatch;
use crate::model::inventory::profile::{Evaluator, ResourceKind};
use crate::model::inventory::{
    Database, DatabaseIdentity, Group, Labels, Pod, PodId, Quorum, RESTORE_DRILL_LABEL,
    SCRATCH_PREFIX, Writer, to_u32,
};

/// One workload of a database, and the reason it was detected as such.
pub(in crate::model::inventory) struct DatabaseWorkload<'s> {
    pub(crate) set: PodSet<'s>,
    pub(crate) engine: String,
    pub(crate) role: WorkloadRole,
    /// Desired number of pods.
    pub(crate) size: u32,
    /// Whether its pods also coordinate the other members.
    pub(in crate::model::inventory) coordinates: bool,
    pub(crate) reason: String,
    pub(in crate::model::inventory) doubt: Option<String>,
}

/// The workloads of one database without an operator.
pub(in crate::model::inventory) struct DatabaseRelease<'s> {
    pub(crate) engine: String,
    /// Desired number of pods over all workloads.
    pub(crate) size: u32,
    pub(crate) name: String,
    pub(crate) unit: String,
    pub(in crate::model::inventory) workloads: Vec<DatabaseWorkload<'s>>,
    /// The profile that declares it, if any.
    pub(crate) profile: Option<ProfileMatch<'s>>,
}

/// A member and the workload that it belongs to.
pub(in crate::model::inventory) struct ReleaseMember<'m> {
    pub(crate) workload: &'m DatabaseWorkload<'m>,
    pub(crate) id: PodId,
    pub(crate) pod: &'m Pod,
}

impl DatabaseWorkload<'_> {
    /// Whether this is a core workload, of which a database has only one.
    fn is_core(&self) -> bool {
        match engine::replication_model(&self.engine) {
            ReplicationModel::PrimaryReplica => {
                workload_role::is_primary(&self.engine, &self.set.components())
            }
            ReplicationModel::Consensus => self.role == WorkloadRole::Member,
            ReplicationModel::Sharded => false,
        }
    }
}

impl<'s> DatabaseRelease<'s> {
    /// Groups the workloads of one Helm release and engine into databases. If the release includes
    /// a chart more than once there are several, distinguished by workload name.
    pub(super) fn from_workloads(workloads: Vec<DatabaseWorkload<'s>>) -> Vec<Self> {
        if workloads.iter().filter(|it| it.is_core()).count() < 2 {
            return Self::new(workloads, None).into_iter().collect();
        }
        let mut by_stem = BTreeMap::<String, Vec<DatabaseWorkload<'s>>>::new();
        for workload in workloads {
            let stem = workload_role::stem(&workload.set.owner.name).to_owned();
            by_stem.entry(stem).or_default().push(workload);
        }
        let releases = by_stem.into_iter();
        let release = |(stem, workloads)| Self::new(workloads, Some(stem));
        releases.filter_map(release).collect()
    }

    fn new(workloads: Vec<DatabaseWorkload<'s>>, stem: Option<String>) -> Option<Self> {
        let first = workloads.first()?;
        let sizes = workloads.iter().map(|it| it.size);
        let shard = first.set.label("shard");
        let several = workloads.len() > 1;
        let name = match stem {
            _ if !several => first.set.owner.name.to_string(),
            Some(stem) => stem,
            None => match SearchNode::of(&first.set, &first.engine) {
                Some(node) => node.cluster.to_string(),
                None => match first.set.first_label(&INSTANCE_LABELS) {
                    "" => first.set.application().unwrap_or_default().to_owned(),
                    instance => instance.to_owned(),
                },
            },
        };
        let unit = (several && !shard.is_empty()).then(|| format!("shard {shard}"));
        Some(Self {
            engine: first.engine.clone(),
            size: sizes.fold(0, u32::saturating_add),
            name,
            unit: unit.unwrap_or_default(),
            workloads,
            profile: None,
        })
    }

    /// Returns the database as a group. `all` holds the releases in its namespace, which may
    /// include its Sentinels. `evaluators` has one entry for each profile.
    pub(crate) fn group(
        &self,
        world: &World<'_>,
        all: &[Self],
        evaluators: &[Evaluator],
    ) -> Option<Group> {
        let set = &self.workloads.first()?.set;
        let mut members: Vec<PodId> = self.members().map(|it| it.id).collect();
        members.sort_unstable();
        world.unlistable_lookups.take();
        let ((mut database, size), resource) = match &self.profile {
            Some(matched) => {
                let evaluator = evaluators.get(matched.position)?;
                let backups = external::of_release(world, self, all);
                let mut context = ProfileContext::new(world, self, matched, evaluator);
                (context.database(world, backups), context.sole_resource())
            }
            None => ((self.database(world, all), self.size), None),
        };
        super::replication::add_to_release(&mut database, self);
        super::membership::apply(&mut database, self, world);
        let unlistable = world.unlistable_lookups.take();
        if let Some(reason) = &unlistable {
            assume_worst_case(&mut database, reason);
        }
        let down = database.profile.as_ref().map_or(&[][..], |facts| &facts.down);
        let serving =
            self.members().filter(|member| member.pod.healthy && !down.contains(&member.id));
        let serving: Vec<PodId> = serving.map(|it| it.id).collect();
        reset_stale_primary(&mut database, |id| serving.contains(&id));
        let workloads = || self.workloads.iter().filter_map(|own| own.set.workload);
        let (api_group, kind) = match self.naming_resource() {
            Some(resource) => (resource.group.as_str().into(), resource.kind.as_str().into()),
            None => (set.owner.api_group.clone(), set.owner.kind.clone()),
        };
        let identity = match resource {
            Some(resource) => DatabaseIdentity::of(resource),
            None if unlistable.is_none() && self.needs_its_resource() => None,
            None => set.identity(),
        };

        Some(Group {
            kind,
            api_group,
            namespace: self.namespace().into(),
            name: self.name.as_str().into(),
            unit: self.unit.as_str().into(),
            size,
            database: Some(Box::new(database)),
            identity: identity.map(Box::new),
            labels: Labels::merged(
                workloads().map(|workload| &workload.labels),
                resource,
                "/metadata/labels",
                "",
            ),
            annotations: Labels::merged(
                workloads().map(|workload| &workload.annotations),
                resource,
                "/metadata/annotations",
                ANNOTATION_PREFIX,
            ),
            login: None,
            is_scratch: !set.label(RESTORE_DRILL_LABEL).is_empty()
                && set.owner.name.starts_with(SCRATCH_PREFIX),
            members,
        })
    }

    fn naming_resource(&self) -> Option<&ResourceKind> {
        self.profile.as_ref()?.profile.naming_resource()
    }

    /// Whether its workloads are no database without their resource. Strimzi's pods outlive their Kafka, and are then
    /// what is left of that database, and not a successor.
    fn needs_its_resource(&self) -> bool {
        self.naming_resource().is_some()
            && self.workloads.iter().all(|workload| workload.set.owner.api_group != "apps")
    }

    fn database(&self, world: &World<'_>, all: &[Self]) -> Database {
        let needs_sentinels = sentinel::needs_sentinels(&self.engine) && !self.elects_primary();
        let sentinels = needs_sentinels.then(|| sentinel::find_for(self, all)).flatten();
        let sentinel_quorum = sentinels.is_some_and(Sentinels::has_quorum);
        let role = labelled_primary(self, world, self.elects_primary() || sentinels.is_some());
        let fails_over =
            self.elects_primary() || if needs_sentinels { sentinel_quorum } else { role.moves };
        let writer = self.writer(&role, self.elects_primary() || sentinel_quorum);
        Database {
            engine: self.engine.clone(),
            recognised_by: self.recognised_by(&writer, fails_over),
            doubt: self.doubt(&role),
            standbys: self.standbys(&writer, fails_over),
            quorum: self.quorum(&writer, role.moves),
            writer,
            unhealthy: self.unhealthy(&role, sentinels),
            paused: self.workloads.iter().all(|it| it.set.is_scaled_to_zero()),
            ..external::of_release(world, self, all)
        }
    }

    pub(crate) fn namespace(&self) -> &'s str {
        self.workloads.first().map_or("", |it| it.set.namespace)
    }

    pub(crate) fn name(&self) -> &str {
        &self.name
    }

    pub(crate) fn instance(&self) -> &'s str {
        let first = self.workloads.first();
        first.map_or("", |it| it.set.first_label(&INSTANCE_LABELS))
    }

    pub(crate) fn members(&self) -> impl Iterator<Item = ReleaseMember<'_>> {
        let of_workload = |workload| DatabaseWorkload::members(workload);
        self.workloads.iter().flat_map(of_workload)
    }

    /// Returns the replication model. Coordinators always use consensus.
    pub(in crate::model::inventory) fn replication_model(&self) -> ReplicationModel {
        if let Some(matched) = &self.profile {
            return matched.replication_model();
        }
        match self.workloads.first().map(|it| it.role) {
            Some(WorkloadRole::Coordinator) => ReplicationModel::Consensus,
            Some(WorkloadRole::Member | WorkloadRole::Voter | WorkloadRole::Auxiliary) | None => {
                engine::replication_model(&self.engine)
            }
        }
    }

    /// Whether the members elect the primary themselves.
    pub(super) fn elects_primary(&self) -> bool {
        let has_sentinel_sidecars =
            || self.workloads.iter().all(|it| sentinel::runs_sentinel(&it.set));
        self.replication_model() != ReplicationModel::PrimaryReplica
            || (sentinel::needs_sentinels(&self.engine) && has_sentinel_sidecars())
    }

    fn recognised_by(&self, writer: &Writer, fails_over: bool) -> String {
        let reason = self.workloads.first().map_or("", |it| &it.reason);
        let fixed = matches!(writer, Writer::Known(_)) && !fails_over && self.members().count() > 1;
        let note = if fixed { "; no automatic failover" } else { "" };
        format!("{reason}{note}")
    }

    fn doubt(&self, role: &LabelledPrimary) -> Option<String> {
        let mut doubts = self.workloads.iter().filter_map(|it| it.doubt.clone());
        role.doubt.clone().or_else(|| doubts.next())
    }

    /// Determines the primary. A sole data-bearing member is the primary. Among several, any member
    /// may be if there is an election; otherwise one is, but it is unknown which.
    fn writer(&self, role: &LabelledPrimary, elected: bool) -> Writer {
        let holds_data = |it: &ReleaseMember<'_>| it.workload.role != WorkloadRole::Voter;
        let mut holders = self.members().filter(holds_data);
        let probable = self.members().filter(holds_data).min_by_key(|it| super::ordinal(it.pod));
        let probable = probable.map(|it| it.id);
        match (holders.next(), holders.next()) {
            _ if !role.writers.is_empty() => Writer::Known(role.writers.clone()),
            (Some(only), None) if !self.is_replica(&only) => Writer::Known(vec![only.id]),
            _ if elected && !engine::has_primary(&self.engine) => Writer::Any { probable },
            _ => Writer::Unknown { probable },
        }
    }

    /// Whether a member belongs to a replica-only workload.
    fn is_replica(&self, member: &ReleaseMember<'_>) -> bool {
        let components = member.workload.set.components();
        workload_role::has_fixed_role(&self.engine, &components)
            && !workload_role::is_primary(&self.engine, &components)
    }

    /// Returns the data-bearing members that can take over from the primary.
    fn standbys(&self, writer: &Writer, fails_over: bool) -> Vec<PodId> {
        let is_primary =
            |id: PodId| matches!(writer, Writer::Known(primaries) if primaries.contains(&id));
        let eligible = |it: &ReleaseMember<'_>| {
            fails_over && it.workload.role != WorkloadRole::Voter && !is_primary(it.id)
        };
        let mut standbys: Vec<PodId> = self.members().filter(eligible).map(|it| it.id).collect();
        standbys.sort_unstable();
        standbys
    }

    fn quorum(&self, writer: &Writer, primary_moves: bool) -> Quorum {
        let votes = self.size.max(to_u32(self.members().count()));
        match self.replication_model() {
            ReplicationModel::Sharded => {
                Quorum::AtLeast(votes.saturating_sub(self.tolerated_losses(votes)))
            }
            ReplicationModel::PrimaryReplica
                if !self.elects_primary() && !self.may_use_consensus(writer, primary_moves) =>
            {
                Quorum::None
            }
            ReplicationModel::PrimaryReplica | ReplicationModel::Consensus => self.majority(votes),
        }
    }

    /// Whether a primary-replica database may in fact use consensus. A MySQL primary that can
    /// change may belong to a replication group, and so may an unknown primary.
    fn may_use_consensus(&self, writer: &Writer, primary_moves: bool) -> bool {
        let supports_groups = ["mariadb", "mysql"].contains(&self.engine.as_str());
        match writer {
            Writer::Known(_) => primary_moves && supports_groups,
            Writer::Any { .. } | Writer::Unknown { .. } => true,
        }
    }

    /// Returns a quorum of more than half of the votes that includes at least one data-bearing
    /// member.
    fn majority(&self, votes: u32) -> Quorum {
        let voters = self.count_pods(|it| it.role == WorkloadRole::Voter);
        if voters > votes / 2 {
            return Quorum::AtLeast(voters.saturating_add(1));
        }
        Quorum::Majority(votes)
    }

    /// Returns how many members of a sharded database may be lost: one, assuming three copies of
    /// the data, or none if that would leave no majority.
    fn tolerated_losses(&self, votes: u32) -> u32 {
        let coordinators = self.count_pods(|it| it.coordinates);
        let keeps_majority = coordinators == 0 || coordinators > 2;
        // The data nodes of a search cluster do not vote, and one copy of an index is enough.
        let only_data = self.workloads.iter().all(|own| own.set.components() == ["data"]);
        u32::from(votes > 2 && keeps_majority || votes == 2 && only_data)
    }

    fn count_pods(&self, predicate: impl Fn(&DatabaseWorkload<'_>) -> bool) -> u32 {
        let workloads = self.workloads.iter().filter(|it| predicate(it));
        workloads.map(|it| it.size).fold(0, u32::saturating_add)
    }

    fn unhealthy(&self, role: &LabelledPrimary, sentinels: Option<Sentinels>) -> Option<String> {
        let scaled_down = |it: &&DatabaseWorkload<'_>| it.is_core() && it.set.is_scaled_to_zero();
        let scaled_down = self.workloads.iter().find(scaled_down).filter(|_| self.size > 0);
        let scaled_down =
            scaled_down.map(|it| format!("its workload {} is scaled to zero", it.set.owner.name));
        let mut members = self.members().peekable();
        let no_primary = role.writers.is_empty()
            && members.peek().is_some()
            && members.all(|it| self.is_replica(&it));
        let no_primary = no_primary.then(|| "all of its pods are replicas".to_owned());
        scaled_down.or(no_primary).or_else(|| sentinels?.missing_quorum())
    }
}

impl DatabaseWorkload<'_> {
    fn members(&self) -> impl Iterator<Item = ReleaseMember<'_>> {
        let member = |(id, pod)| ReleaseMember { workload: self, id, pod };
        self.set.members().map(member)
    }
}
