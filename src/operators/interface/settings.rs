//! The fields with which an operator's user makes a database resilient.
//!
//! In a path, `[]` stands for the entry of a list that holds the members.

use std::time::Duration;

use serde_json::Value;

use super::Vitals;
use crate::base::advice::{ANY_DATABASE, Advice, Command, Destination, advice};
use crate::base::object::Object;

/// An operator's own fields, and instructions for what has no single field.
#[derive(Debug)]
#[allow(clippy::struct_excessive_bools, reason = "each is an independent fact about an operator")]
pub(crate) struct Settings {
    /// Path of the number of members. `None` if more pods would not join the database by themselves.
    pub(crate) size: Option<&'static str>,
    pub(crate) spread: SpreadSetting,
    pub(crate) budget: BudgetSetting,
    /// Instruction to take backups, with its prerequisites first.
    pub(crate) backups: fn() -> Advice,
    /// Setting that decides which standbys a commit waits for.
    pub(crate) synchronous: &'static str,
    /// The edit with which commits no longer wait once the last standby is gone.
    pub(crate) without_standbys: Option<fn() -> Advice>,
    pub(crate) switchover: fn(Standby<'_>) -> Promotion,
    /// Whether the operator switches over by itself when the primary's node is cordoned.
    pub(crate) leaves_cordoned_node: bool,
    /// Whether a resource has its operator stop the server in the pod of this name.
    pub(crate) is_fenced: Option<fn(&Object, &str) -> bool>,
    /// Whether a former primary must archive its log before it starts as a standby.
    pub(crate) archives_before_rejoining: bool,
    /// Path, for [`values_at`], of the members' part of the resource.
    pub(crate) members: &'static str,
    /// Whether that part keeps members on different nodes. `None` if it does not decide that.
    pub(crate) separates: fn(&Value) -> Option<bool>,
    /// Paths of the backup stores, in the resource or in its backup objects.
    pub(crate) stores: &'static [&'static str],
    /// Whether those paths apply to the resource too, and not only to its backup objects.
    pub(crate) resource_names_stores: bool,
    /// Whether the operator writes to the spec by itself, so that a new generation shows no edit by a user.
    pub(crate) operator_writes_spec: bool,
    pub(crate) smart_shutdown: Option<SmartShutdown>,
    /// Instruction to find out whether the standbys of a database replicate, given its namespace and its name.
    pub(crate) verify_standbys: fn(&str, &str) -> Advice,
    /// Instruction to create a replica cluster in another region, if firebreak can link one to its source.
    pub(crate) replica_cluster: Option<&'static str>,
    pub(crate) vitals: Vitals,
}

/// A standby that is to become the primary.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Standby<'s> {
    pub(crate) namespace: &'s str,
    pub(crate) database: &'s str,
    pub(crate) pod: &'s str,
    /// Whether commits wait for some standby, which need not be this one.
    pub(crate) is_replication_synchronous: bool,
}

/// The way to make a standby the primary.
#[derive(Debug, Clone)]
pub(crate) enum Promotion {
    Command(Command),
    ByHand(Advice),
}

impl From<Promotion> for Advice {
    fn from(promotion: Promotion) -> Self {
        match promotion {
            Promotion::Command(command) => command.into(),
            Promotion::ByHand(instruction) => instruction,
        }
    }
}

impl Promotion {
    /// Returns the bare command or the instruction, for a line of its own.
    pub(crate) fn line(&self, destination: &Destination) -> String {
        match self {
            Self::Command(command) => command.line(destination),
            Self::ByHand(instruction) => instruction.sentence(destination),
        }
    }
}

/// The time in which a primary that shuts down serves its open connections, but accepts no new one and
/// no longer archives.
#[derive(Debug)]
pub(crate) struct SmartShutdown {
    /// Field of the spec with the number of seconds.
    pub(crate) field: &'static str,
    pub(crate) default_seconds: u64,
}

impl SmartShutdown {
    /// Returns the time for a resource, or the default if the resource is unknown.
    pub(crate) fn timeout(&self, resource: Option<&Object>) -> Duration {
        let seconds = resource.and_then(|resource| resource.value()["spec"][self.field].as_u64());
        Duration::from_secs(seconds.unwrap_or(self.default_seconds))
    }
}

/// The way to make the scheduler keep members apart.
#[derive(Debug, Clone, Copy)]
pub(crate) enum SpreadSetting {
    /// The pod template of the workload.
    Template,
    /// Path of a pod's `affinity`.
    Affinity(&'static str),
    /// Path of Percona's `affinity`, which takes a topology key unless it has `advanced` rules.
    TopologyKey(&'static str),
    /// CloudNativePG's `spec.affinity`.
    AntiAffinityType,
    /// An instruction that no patch of the resource can follow. `{key}` is a topology key.
    Instruction(&'static str),
}

/// The way to allow one eviction at a time.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BudgetSetting {
    /// The user writes the PodDisruptionBudget.
    Own,
    /// Path of the flag for the operator's two budgets, of the primary and of the standbys.
    Flag(&'static str),
    /// Path of a spec that the operator keeps its budget equal to.
    Spec(&'static str),
    /// Path of a spec from which the operator creates its budget once.
    InitialSpec(&'static str),
    /// Path of the number of members that must stay available.
    MinAvailable(&'static str),
}

impl Settings {
    /// The settings of a database without a built-in operator.
    pub(crate) const WORKLOAD: Self = Self {
        size: None,
        spread: SpreadSetting::Template,
        budget: BudgetSetting::Own,
        backups: || {
            advice![
                "take backups to storage outside the cluster; if a CronJob stores them there, and not only in an emptyDir, give it the annotation ",
                Advice::edit("firebreak.dev/backs-up", ANY_DATABASE)
            ]
        },
        synchronous: "the database's replication settings",
        without_standbys: None,
        switchover: |Standby { pod, .. }| {
            Promotion::ByHand(format!("promote {pod} with the database's own tools").into())
        },
        leaves_cordoned_node: false,
        is_fenced: None,
        archives_before_rejoining: false,
        members: "spec",
        separates: |members| Some(has_hard_rule(members, &members["affinity"]["podAntiAffinity"])),
        stores: &[],
        resource_names_stores: true,
        operator_writes_spec: false,
        smart_shutdown: None,
        verify_standbys: |_, _| "check the replication with the database's own tools".into(),
        replica_cluster: None,
        vitals: Vitals::NONE,
    };
}

/// Whether an anti-affinity, or a spread constraint of the members, binds the scheduler.
pub(in crate::operators) fn has_hard_rule(members: &Value, anti_affinity: &Value) -> bool {
    let size = ["instances", "replicas", "size"].iter().find_map(|key| members[key].as_u64());
    // Without enough `minDomains`, members may share a node once there are fewer nodes.
    let binds = |rule: &&Value| {
        rule["whenUnsatisfiable"] == "DoNotSchedule"
            && rule["maxSkew"] == 1
            && rule["minDomains"].as_u64() >= size.or(Some(2))
    };
    !anti_affinity["requiredDuringSchedulingIgnoredDuringExecution"][0].is_null()
        || values_at(members, "topologySpreadConstraints.*").iter().any(binds)
}

/// Returns the values at a dotted path, in which `*` stands for every entry of a list or map.
pub(crate) fn values_at<'v>(root: &'v Value, path: &str) -> Vec<&'v Value> {
    let mut found = vec![root];
    for key in path.split('.') {
        for parent in std::mem::take(&mut found) {
            match (key, parent) {
                ("*", Value::Array(items)) => found.extend(items),
                ("*", Value::Object(fields)) => found.extend(fields.values()),
                _ => found.extend(parent.get(key).filter(|value| !value.is_null())),
            }
        }
    }
    found
}
