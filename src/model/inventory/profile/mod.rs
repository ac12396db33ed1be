//! DatabaseProfiles, which declare the members, leader and quorum of a stateful system.
//!
//! This module parses profiles and finds the one that matches a pod. `groups` puts
//! the matching pods into databases, and `facts` evaluates a profile for each.

mod expression;
mod variables;
mod read;
mod set;
pub(super) mod groups;
mod members;
pub(super) mod facts;
mod quorum;
mod updates;
mod update_rule;

use super::cache::intern::SharedStr;
use super::{PodId, Quorum};
use crate::api::profile::ProfileStartRule;
use crate::base::selector::LabelSelector;
pub(crate) use expression::Expression;
pub(super) use expression::{Bindings, Evaluator, MemberView, Related, Resource};
pub(crate) use set::{
    PROFILE, is_profile, profile_resources, shipped_profile_objects, shipped_profiles,
};
pub(super) use set::{ProfileIndex, StoredProfile, is_custom_group, stored_profile};
pub(crate) use update_rule::UpdateRule;
pub(crate) use updates::{Meaning, Shape, UpdateTable};

/// A parsed DatabaseProfile.
#[derive(Debug, PartialEq, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent fields of the spec")]
pub(crate) struct Profile {
    pub(crate) name: String,
    pub(crate) is_shipped: bool,
    pub(crate) disabled: bool,
    pub(crate) engine: String,
    pub(crate) members: LabelSelector,
    /// Further conditions on members, of which one must hold if there are any.
    pub(crate) require_one_of: Vec<MemberRequirement>,
    /// Name of the Helm chart whose StatefulSets match under any name.
    pub(crate) chart: Option<String>,
    pub(crate) group_by: Vec<String>,
    pub(crate) part_of: Option<Expression>,
    pub(crate) shard_by: Vec<String>,
    pub(crate) leader: Option<MemberSelector>,
    /// Whether the quorum alone decides if no member matches `leader`.
    pub(crate) leader_is_optional: bool,
    pub(crate) multi_primary: Option<Expression>,
    pub(crate) standbys: Option<MemberSelector>,
    pub(crate) down: Option<MemberSelector>,
    pub(crate) synchronous: Option<Expression>,
    pub(crate) assumptions: Vec<Assumption>,
    pub(crate) quorum: Vec<QuorumRule>,
    pub(crate) resource: Option<ResourceKind>,
    pub(crate) related: Vec<ResourceKind>,
    pub(crate) size: Option<Expression>,
    pub(crate) healthy: Option<Expression>,
    pub(crate) busy: Option<Expression>,
    pub(crate) lag: Option<Expression>,
    pub(crate) last_backup: Option<Expression>,
    pub(crate) peer_ports: Vec<u32>,
    pub(crate) needs_api_server: bool,
    /// Labels of the operator's pods, if it performs the failover.
    pub(crate) failover_by: Option<LabelSelector>,
    pub(crate) data_volumes: Vec<String>,
    pub(crate) start_rule: Option<ProfileStartRule>,
    pub(crate) updates: Vec<UpdateTable>,
}

/// A condition that distinguishes members from other pods with their labels. All parts must hold.
#[derive(Debug, PartialEq)]
pub(crate) struct MemberRequirement {
    /// Kind that owns the pod or its workload, which may end in an API group.
    pub(crate) owner: Option<String>,
    /// Whether the workload needs a PersistentVolumeClaim.
    pub(crate) volume: bool,
    pub(crate) labels: LabelSelector,
}

/// A fact that a profile relies on and cannot read.
#[derive(Debug, PartialEq)]
pub(crate) struct Assumption {
    pub(crate) text: String,
    pub(crate) when: Option<Expression>,
}

/// Selects members of a database. Both parts must match.
#[derive(Debug, PartialEq)]
pub(crate) struct MemberSelector {
    pub(crate) labels: LabelSelector,
    pub(crate) expression: Option<Expression>,
}

/// The number of voters that must remain.
#[derive(Debug, PartialEq)]
pub(crate) struct QuorumRule {
    /// Plural noun for its voters.
    pub(crate) name: String,
    /// The members that it counts; `None` for all.
    pub(crate) voters: Option<MemberSelector>,
    pub(crate) count: QuorumCount,
    /// Condition under which it applies.
    pub(crate) when: Option<Expression>,
    /// Computes the failure domain of a voter, if the rule counts those instead of members.
    pub(crate) count_by: Option<Expression>,
}

/// Formula for the number of voters that must remain.
#[derive(Debug, PartialEq)]
pub(crate) enum QuorumCount {
    Majority,
    AllBut(u32),
    AtLeast(u32),
    Expression(Box<Expression>),
}

/// The kind of custom resource that a profile's expressions read.
#[derive(Debug, PartialEq)]
pub(crate) struct ResourceKind {
    pub(crate) group: String,
    pub(crate) kind: String,
    /// Name of the resource in RBAC rules, if the profile gives it.
    pub(crate) plural: Option<String>,
    /// Computes the name of a member's resource.
    pub(crate) name: Option<Expression>,
    /// Whether the database has the kind and the name of this resource.
    pub(crate) names_database: bool,
    /// Whether a pod is a member only if such a resource owns it or its workload.
    pub(crate) owns_members: bool,
}

/// The facts about a database that only a profile provides.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ProfileFacts {
    pub(crate) profile: std::sync::Arc<Profile>,
    /// Name from the `groupBy` labels. A database with one workload is shown under that workload's.
    pub(crate) name: String,
    /// API group and kind of each workload that owns members.
    pub(crate) workload_kinds: Vec<(SharedStr, SharedStr)>,
    /// Quorums of subsets of the members, in addition to the database's own.
    pub(crate) voter_sets: Vec<VoterSet>,
    /// Members that do not serve, whatever their readiness.
    pub(crate) down: Vec<PodId>,
    pub(crate) is_multi_primary: bool,
    /// Number of standbys that must confirm a commit, if known.
    pub(crate) synchronous: Option<u32>,
    /// A clause for each assumption that applies.
    pub(crate) assumptions: Vec<String>,
    /// Names of the custom resources that were found.
    pub(crate) resources: Vec<String>,
    /// A message for each fact that could not be determined.
    pub(crate) errors: Vec<String>,
}

/// Members with a quorum of their own.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct VoterSet {
    /// Plural noun for them.
    pub(crate) name: String,
    /// The voters, ascending.
    pub(crate) members: Vec<PodId>,
    /// The voters by failure domain, if `size` and `quorum` count domains. Otherwise empty.
    pub(crate) domains: Vec<Vec<PodId>>,
    /// Desired number of voters.
    pub(crate) size: u32,
    pub(crate) quorum: Quorum,
}

impl Profile {
    /// Returns every kind of custom resource that it reads, the main one first.
    pub(crate) fn kinds(&self) -> impl Iterator<Item = &ResourceKind> {
        self.resource.iter().chain(&self.related)
    }

    /// Returns the kind of resource whose name its databases have, unless they have that of a workload.
    pub(crate) fn naming_resource(&self) -> Option<&ResourceKind> {
        self.resource.as_ref().filter(|resource| resource.names_database)
    }
}

impl VoterSet {
    /// Counts the voters that serve, or the failure domains in which all do.
    pub(crate) fn votes(&self, serves: impl Fn(PodId) -> bool) -> u32 {
        let is_intact = |domain: &&Vec<PodId>| domain.iter().all(|id| serves(*id));
        super::to_u32(if self.domains.is_empty() {
            self.members.iter().filter(|id| serves(**id)).count()
        } else {
            self.domains.iter().filter(is_intact).count()
        })
    }
}

impl std::fmt::Display for MemberRequirement {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let parts = [
            self.owner.as_ref().map(|kind| format!("the owner {kind}")),
            self.volume.then(|| "a volume".to_owned()),
            (!self.labels.is_empty()).then(|| self.labels.to_string()),
        ];
        let parts: Vec<String> = parts.into_iter().flatten().collect();
        f.write_str(&parts.join(" and "))
    }
}

impl std::fmt::Display for MemberSelector {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match (&self.expression, self.labels.is_empty()) {
            (None, _) => write!(f, "{}", self.labels),
            (Some(expression), true) => write!(f, "{expression}"),
            (Some(expression), false) => write!(f, "{} and {expression}", self.labels),
        }
    }
}
