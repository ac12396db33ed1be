//! JSON output of `plan`. The format is a stable API.

use jiff::Timestamp;
use serde::Serialize;

use crate::base::object::ObjectRef;
use crate::base::source::SourceLocation;
use crate::cli::inputs::location::InputFailure;
use crate::cli::report::{Passes, ReportedObject};
use crate::guard::judge::Assessment;
use crate::model::inventory::{Inventory, PodId};

/// Output of `plan --format json`.
#[derive(Debug, Serialize)]
pub(crate) struct PlanReport {
    /// Version of the report format.
    pub(crate) version: &'static str,
    /// One plan per chaos object, sorted by file and line.
    pub(crate) results: Vec<Plan>,
    /// Documents in directories that are not Kubernetes objects and were not measured.
    pub(crate) skipped: Vec<SourceLocation>,
    /// Inputs that could not be read.
    pub(crate) failures: Vec<InputFailure>,
    /// Counts.
    pub(crate) summary: PlanSummary,
}

/// Counts over all inputs of `plan`.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct PlanSummary {
    /// Objects read, whether measured or not.
    pub(crate) read: usize,
    /// Chaos objects measured.
    pub(crate) measured: usize,
    /// Chaos objects that cannot be read or resolved, and inputs that could not be read.
    pub(crate) failed: usize,
    /// Documents in directories that are not Kubernetes objects.
    pub(crate) skipped: usize,
    /// Objects about which no policy was asked.
    #[serde(flatten)]
    pub(crate) passes: Passes,
}

/// Blast radius of one chaos object.
#[derive(Debug, Serialize)]
pub(crate) struct Plan {
    /// Source location of the object.
    pub(crate) source: SourceLocation,
    /// Identity of the object.
    pub(crate) object: ReportedObject,
    /// Worst case for each database or workload that it can reach.
    pub(crate) groups: Vec<GroupPlan>,
    /// Every candidate pod, `namespace/name`.
    pub(crate) pods: Vec<String>,
    /// Every candidate node.
    pub(crate) nodes: Vec<String>,
    /// Duration, such as `5m` or `once`; `null` if unbounded.
    pub(crate) duration: Option<String>,
    /// Effect classes.
    pub(crate) effects: Vec<&'static str>,
    /// Actions.
    pub(crate) actions: Vec<&'static str>,
    /// The pods of one worst draw.
    pub(crate) witness: Vec<String>,
    /// One message for each part that cannot be read or resolved.
    pub(crate) unreadable: Vec<String>,
    /// Warnings for the author of the object.
    pub(crate) warnings: Vec<String>,
    /// Whether pods were assumed from manifests.
    pub(crate) assumed: bool,
}

/// The worst case for one database or workload.
#[derive(Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct GroupPlan {
    /// Kind.
    pub(crate) kind: String,
    /// Namespace.
    pub(crate) namespace: String,
    /// Name.
    pub(crate) name: String,
    /// Part of the resource, such as a replica set; `null` if the resource is a single database.
    pub(crate) unit: Option<String>,
    /// Database engine; `null` for a workload.
    pub(crate) engine: Option<String>,
    /// Evidence by which it was recognized as a database; `null` for a workload.
    pub(crate) recognised_by: Option<String>,
    /// Completion time of the latest backup; `null` if there is none or it is unknown.
    pub(crate) backup: Option<String>,
    /// Time of the latest restore from its backups; `null` if none is known. For a restore into a
    /// new database, this is the creation time of that database.
    pub(crate) restored: Option<String>,
    /// Desired number of members.
    pub(crate) size: u32,
    /// Number of members that are currently healthy.
    pub(crate) healthy: u32,
    /// Maximum number of members hit at once.
    pub(crate) hits: u32,
    /// Minimum number of healthy members remaining.
    pub(crate) remaining: u32,
    /// Whether a member that may be the primary can be hit.
    pub(crate) primary_at_risk: bool,
    /// Whether quorum is preserved; `null` if the group has no quorum.
    pub(crate) quorum_kept: Option<bool>,
}

impl PlanSummary {
    /// Counts a plan. A plan that hits no known group and has unresolved parts counts as failed.
    pub(crate) fn count(&mut self, plan: &Plan) {
        if plan.groups.is_empty() && !plan.unreadable.is_empty() {
            self.failed += 1;
        } else {
            self.measured += 1;
        }
    }
}

/// Builds the plan for an object that was read and measured.
pub(super) fn plan(
    source: SourceLocation,
    assessment: &Assessment,
    inventory: &Inventory,
    now: Timestamp,
) -> Plan {
    let experiment = &assessment.experiment;
    let blast = &assessment.blast;
    let names = |pods: &[PodId]| pods.iter().map(|pod| pod_name(inventory, *pod)).collect();
    let faults = &experiment.faults;
    let nodes = blast.faults.iter().flat_map(|fault| &fault.nodes);
    let errors = experiment.refusals.iter().map(ToString::to_string);
    let notes = experiment.notes.iter();
    let notes = notes.map(|note| format!("{}: {}", note.field, note.message));
    let unknown = blast.unknown.iter().map(|unknown| unknown.what.clone());
    Plan {
        source,
        object: ReportedObject::from(&experiment.object),
        groups: blast.impacts.iter().map(|impact| group(impact, inventory, now)).collect(),
        pods: names(&blast.candidates),
        nodes: sorted(nodes.map(|node| inventory.node(*node).name.to_string()).collect()),
        duration: blast.lifetime.and_then(duration),
        effects: sorted(faults.iter().map(|fault| fault.effect.name()).collect()),
        actions: sorted(faults.iter().map(|fault| fault.action.name()).collect()),
        witness: names(&blast.witness),
        unreadable: errors.chain(unknown).collect(),
        warnings: notes.chain(assessment.state_warnings(inventory)).collect(),
        assumed: inventory.assumed(),
    }
}

/// Builds the plan for an object that cannot be read.
#[must_use]
pub(crate) fn unreadable(source: SourceLocation, object: &ObjectRef, problem: &str) -> Plan {
    Plan {
        source,
        object: ReportedObject::from(object),
        groups: Vec::new(),
        pods: Vec::new(),
        nodes: Vec::new(),
        duration: None,
        effects: Vec::new(),
        actions: Vec::new(),
        witness: Vec::new(),
        unreadable: vec![problem.to_owned()],
        warnings: Vec::new(),
        assumed: false,
    }
}

fn group(impact: &crate::guard::blast::Impact, inventory: &Inventory, now: Timestamp) -> GroupPlan {
    let group = inventory.group(impact.group);
    let database = group.database.as_ref();
    GroupPlan {
        kind: group.kind.to_string(),
        namespace: group.namespace.to_string(),
        name: group.name.to_string(),
        unit: Some(group.unit.to_string()).filter(|unit| !unit.is_empty()),
        engine: database.map(|it| it.engine.clone()),
        recognised_by: database.map(|it| it.recognised_by.clone()),
        backup: crate::model::assessment::Assessment::of(inventory, group, now)
            .and_then(|database| Some(database.backed_up_at()?.to_string())),
        restored: database.and_then(|it| it.restored).map(|at| at.to_string()),
        size: impact.size,
        healthy: impact.healthy,
        hits: impact.hits,
        remaining: impact.remaining,
        primary_at_risk: impact.primary,
        quorum_kept: impact.quorum_kept,
    }
}

/// `namespace/name` of a pod.
#[must_use]
pub(crate) fn pod_name(inventory: &Inventory, pod: PodId) -> String {
    let pod = inventory.pod(pod);
    format!("{}/{}", pod.namespace, pod.name)
}

fn duration(lifetime: crate::chaos::Lifetime) -> Option<String> {
    use crate::chaos::Lifetime;
    match lifetime {
        Lifetime::For(duration) => Some(crate::base::calendar::duration::format_duration(duration)),
        Lifetime::Instant => Some("once".to_owned()),
        Lifetime::Never => Some("0s".to_owned()),
        Lifetime::Forever => None,
    }
}

fn sorted<T: Ord>(mut items: Vec<T>) -> Vec<T> {
    items.sort_unstable();
    items.dedup();
    items
}
