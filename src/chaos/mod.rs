//! Reads the objects of any chaos tool into a common [`Experiment`], through a table with one
//! reader per kind.

// Tool-independent model of chaos objects.
pub(crate) mod experiment;
pub(crate) mod target;
mod spillover;
mod referenced;
mod recurrence;
mod bandwidth;
mod destination;
mod network_policy;
mod labels;
mod shell;

// Readers: one per tool, then those for plain Kubernetes objects.
pub mod chaos_mesh;
mod litmus;
mod argo;
mod chaosblade;
mod krkn;
mod unsupported;
mod workload;
mod chaoskube;
mod kube_monkey;
mod raw;
mod nodes;
mod removal;
pub(crate) mod run_job;
mod parent;

// Classification of writes, and the users whose writes are never denied.
mod writes;
mod bookkeeping;
mod accounts;

pub(crate) use crate::operators::OPERATORS;
pub(crate) use accounts::is_autoscaler;
pub(crate) use accounts::is_system_account;
pub use accounts::{Accounts, Recognition, TOOLS};
pub(crate) use accounts::{ControllerTrust, Permission, has_operator_name, has_tool_name};
pub(crate) use argo::encoded::find_encoded;
pub(crate) use bookkeeping::{
    is_controller_update, may_select_again, recorded_error, recorded_pod, recorded_pods, records,
    writes_only_status,
};
pub(crate) use chaos_mesh::{POD_RULE_KINDS, PodRules};
pub(crate) use chaosblade::honors_blade_timeout;
pub use experiment::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Overlap, Tool,
};
pub(crate) use experiment::{DependencyClass, EXTREME_LOSS, Isolation, Note, Recurrence};
pub(crate) use krkn::RUNS as RUNS_OF_KRKN;
pub(crate) use labels::NEGATIVE_VALUES;
pub(crate) use labels::{POLICY_LABELS, PROGRAM_LABELS};
pub(crate) use litmus::{
    StatusCheck, has_random_interval, is_account_of_engine, is_created_for_engine, is_litmus_fault,
    waits_for_recovery,
};
pub(crate) use network_policy::{NetworkPolicy, Peer, Port, PortNumber, Rule};
pub(crate) use parent::{child_creator_account, parent_of};
pub(crate) use raw::read_opened;
pub(crate) use raw::{
    ApiAccess, granted_resources, is_granted, is_granted_on, is_marked as is_labelled_as_chaos,
};
pub use referenced::ReferencedObjects;
pub(crate) use removal::force_note;
pub use removal::read_removal;
pub use spillover::Spillover;
pub use target::{
    Listing, Mode, Namespaces, NodeQuery, NodeTarget, OwnerQuery, Phases, PodField, PodQuery,
    Selection, SetGrouping, Target,
};
pub(crate) use target::{NO_EXECUTE, Scaling, Taint};
pub(crate) use unsupported::{UNSUPPORTED_KINDS, is_unsupported, saves_state_of_unsupported};
pub(crate) use workload::{erases_claim, runs_for_audit, writes_to_claim};
pub(crate) use workload::{is_active_fault, is_workload, may_be_live, runs_once};
pub(crate) use writes::STOP_LABEL;
pub(crate) use writes::{
    INTERNAL, PAUSE, arms, awaits_schedule, engine_is_busy, executes_fault, forged_change,
    forged_status, is_bookkeeping, is_internal, is_paused, only_suspends, stops,
};

pub use crate::base::object::Unreadable;

use crate::base::object::{Object, ObjectRef};

const CHAOS_MESH: &str = "chaos-mesh.org";
/// Also the API group of TiDB Operator, whose databases are not chaos objects.
const CHAOS_MESH_LEGACY: &str = "pingcap.com";
const LITMUS: &str = "litmuschaos.io";
const CHAOSBLADE: &str = "chaosblade.io";
const KRKN: &str = "krkn.krkn-chaos.dev";
const KRKN_LEGACY: &str = "krkn-chaos.krkn-chaos.dev";

/// Result of a reader; `None` if the object is not a chaos object.
type ReadResult = Result<Option<Experiment>, Unreadable>;

/// Reads the objects of one kind.
#[derive(Clone, Copy)]
struct Reader {
    group: &'static str,
    kind: &'static str,
    read: ReadFn,
}

/// The function of a reader, by the inputs that it needs.
#[derive(Clone, Copy)]
enum ReadFn {
    /// Needs only the object.
    Standalone(fn(&Object) -> ReadResult),
    /// Also needs the objects that it refers to.
    WithReferences(fn(&Object, &ReferencedObjects) -> ReadResult),
}

/// Matches every kind of a group that has no earlier row.
const ANY_KIND: &str = "*";

/// Readers by API group and kind. The first matching row is used.
const READERS: &[Reader] = &[
    reader(CHAOS_MESH, "PodChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "NetworkChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "IOChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "StressChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "TimeChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "DNSChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "KernelChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "HTTPChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "JVMChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "BlockChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "AWSChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "AzureChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "GCPChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "PhysicalMachineChaos", chaos_mesh::read),
    reader(CHAOS_MESH, "Schedule", chaos_mesh::read_schedule),
    reader(CHAOS_MESH, "Workflow", chaos_mesh::read_workflow),
    reader(CHAOS_MESH, "WorkflowNode", chaos_mesh::read_node),
    reader(CHAOS_MESH, "PodNetworkChaos", chaos_mesh::read_network),
    reader(CHAOS_MESH, "PodIOChaos", chaos_mesh::read_io),
    reader(CHAOS_MESH, "PodHttpChaos", chaos_mesh::read_http),
    reader(CHAOS_MESH, "RemoteCluster", chaos_mesh::read_cluster),
    reader(CHAOS_MESH, "PhysicalMachine", chaos_mesh::read_harmless),
    reader(CHAOS_MESH, "StatusCheck", chaos_mesh::read_check),
    reader(CHAOS_MESH, ANY_KIND, chaos_mesh::read_unknown),
    reader(CHAOS_MESH_LEGACY, "IoChaos", chaos_mesh::read_unknown),
    reader(CHAOS_MESH_LEGACY, "KernelChaos", chaos_mesh::read_unknown),
    reader(CHAOS_MESH_LEGACY, "NetworkChaos", chaos_mesh::read_unknown),
    reader(CHAOS_MESH_LEGACY, "PodChaos", chaos_mesh::read_unknown),
    reader(CHAOS_MESH_LEGACY, "StressChaos", chaos_mesh::read_unknown),
    reader(CHAOS_MESH_LEGACY, "TimeChaos", chaos_mesh::read_unknown),
    reader_with_refs(LITMUS, "ChaosEngine", litmus::read),
    reader_with_refs(LITMUS, "ChaosSchedule", litmus::read_schedule),
    reader_with_refs(LITMUS, "ChaosExperiment", litmus::read_definition),
    reader(LITMUS, "ChaosResult", litmus::read_result),
    reader(LITMUS, ANY_KIND, litmus::read_unknown),
    reader_with_refs(argo::GROUP, "Workflow", argo::read),
    reader_with_refs(argo::GROUP, "CronWorkflow", argo::read),
    reader_with_refs(argo::GROUP, "WorkflowTemplate", argo::read),
    reader_with_refs(argo::GROUP, "ClusterWorkflowTemplate", argo::read),
    reader(CHAOSBLADE, "ChaosBlade", chaosblade::read),
    reader(CHAOSBLADE, ANY_KIND, chaosblade::read),
    reader(KRKN, "KrknAIRun", krkn::read_object),
    reader(KRKN, "KrknGraphRun", krkn::read_object),
    reader(KRKN, "KrknScenarioRun", krkn::read_object),
    reader(KRKN, ANY_KIND, krkn::read_object),
    reader(KRKN_LEGACY, ANY_KIND, krkn::read_object),
    reader_with_refs("networking.k8s.io", "NetworkPolicy", raw::read_policy),
    reader("cilium.io", "CiliumClusterwideNetworkPolicy", raw::read_third_party_policy),
    reader("cilium.io", "CiliumNetworkPolicy", raw::read_third_party_policy),
    reader("crd.projectcalico.org", "GlobalNetworkPolicy", raw::read_third_party_policy),
    reader("crd.projectcalico.org", "NetworkPolicy", raw::read_third_party_policy),
    reader("projectcalico.org", "GlobalNetworkPolicy", raw::read_third_party_policy),
    reader("projectcalico.org", "NetworkPolicy", raw::read_third_party_policy),
    reader("policy.networking.k8s.io", ANY_KIND, raw::read_third_party_policy),
    reader("networking.istio.io", "VirtualService", raw::read_third_party_policy),
    reader_with_refs("", "Pod", workload::read),
    reader_with_refs("", "ReplicationController", workload::read),
    reader_with_refs("apps", "DaemonSet", workload::read),
    reader_with_refs("apps", "Deployment", workload::read),
    reader_with_refs("apps", "ReplicaSet", workload::read),
    reader_with_refs("apps", "StatefulSet", workload::read),
    reader_with_refs("batch", "CronJob", workload::read),
    reader_with_refs("batch", "Job", workload::read),
];

/// Returns the rows of [`READERS`], then one for each kind of an unsupported tool.
fn readers() -> impl Iterator<Item = Reader> {
    let unsupported = UNSUPPORTED_KINDS.iter();
    let unsupported = unsupported.map(|it| reader(it.group, it.kind, unsupported::read));
    READERS.iter().copied().chain(unsupported)
}

/// Reads the effect of an update on the cluster from the old and new object.
type ReadChange = fn(&Object, &Object) -> ReadResult;

/// Kinds that are not chaos objects but whose updates can be chaos: API group, kind and reader.
const CHANGE_READERS: &[(&str, &str, ReadChange)] = &[("", "Node", nodes::read_change)];

/// Creates a reader for self-contained objects.
const fn reader(
    group: &'static str,
    kind: &'static str,
    read: fn(&Object) -> ReadResult,
) -> Reader {
    let read = ReadFn::Standalone(read);
    Reader { group, kind, read }
}

/// Creates a reader for objects that refer to others.
const fn reader_with_refs(
    group: &'static str,
    kind: &'static str,
    read: fn(&Object, &ReferencedObjects) -> ReadResult,
) -> Reader {
    let read = ReadFn::WithReferences(read);
    Reader { group, kind, read }
}

/// Whether an object declares itself as chaos, by its kind, its labels or what it runs.
pub(crate) fn is_declared(object: &Object) -> bool {
    is_tool_object(object)
        || is_labelled_as_chaos(object)
        || matches!(read(object, ReferencedObjects::NONE), Ok(Some(experiment)) if experiment.declared)
}

/// Reads a chaos object into an experiment, or returns `None` if it is not a chaos object. Objects
/// that it refers to are looked up in `referenced`.
///
/// For an object that declares itself as chaos, the faults are an upper bound. For any other object
/// they are only the actions that were parsed and have a definite target.
///
/// # Errors
/// Fails if a chaos object has a field that cannot be interpreted. Such an object exceeds every
/// limit.
pub fn read(object: &Object, referenced: &ReferencedObjects) -> ReadResult {
    let reference = object.reference();
    let applies = |reader: &Reader| {
        reader.group == reference.group && [ANY_KIND, &reference.kind].contains(&reader.kind)
    };
    let Some(reader) = readers().find(applies) else {
        return Ok(None);
    };
    match reader.read {
        ReadFn::Standalone(read) => read(object),
        ReadFn::WithReferences(read) => {
            let with_undo = run_job::with_undo_container(object);
            let object = with_undo.as_ref().unwrap_or(object);
            Ok(run_job::with_target(read(object, referenced)?, object))
        }
    }
}

/// Reads an object again if it has a Litmus fault without a known end. One that hits a percentage of
/// its targets in turn ends once their number is known, which `listed` returns for its target.
pub(crate) fn with_serial_durations(
    experiment: Experiment,
    object: &Object,
    referenced: &ReferencedObjects,
    listed: impl Fn(&Fault) -> usize,
) -> Experiment {
    let is_open = |fault: &&Fault| fault.lifetime == Lifetime::Forever && is_litmus_fault(fault);
    match experiment.faults.iter().filter(is_open).map(listed).max() {
        None | Some(0) => experiment,
        Some(listed) => {
            let again = read(object, &referenced.with_listed_targets(listed));
            again.ok().flatten().unwrap_or(experiment)
        }
    }
}

/// Reads the worst case of an object that does not declare itself as chaos: what its unresolved commands, its RBAC
/// permissions and its access to nodes would allow. Returns `None` if that is no more than [`read`] finds.
pub(crate) fn read_suspicion(
    object: &Object,
    referenced: &ReferencedObjects,
) -> Option<Experiment> {
    let read = if argo::is_argo_kind(object) {
        argo::read_suspicion(object, referenced)
    } else if is_workload(object) {
        raw::read_suspicion(object, referenced)
    } else {
        return None;
    };
    read.ok().flatten()
}

/// Whether updates of this object may be chaos, although the object itself is not.
#[must_use]
pub(crate) fn acts_by_change(object: &Object) -> bool {
    CHANGE_READERS.iter().any(|(group, kind, _)| object.is(group, kind))
}

/// Reads the effect of an update; `None` if it has none.
///
/// # Errors
/// Fails if the update cannot be interpreted.
pub fn read_change(old: &Object, new: &Object) -> ReadResult {
    let applies = |(group, kind, _): &&(&str, &str, ReadChange)| new.is(group, kind);
    match CHANGE_READERS.iter().find(applies) {
        None => Ok(None),
        Some((_, _, read)) => read(old, new),
    }
}

/// Returns the API group and kind of every reader, in table order. The kind `*` matches every kind
/// of a group that has no earlier row; such objects are denied.
pub fn kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    let readers = readers().map(|reader| (reader.group, reader.kind));
    readers.chain(CHANGE_READERS.iter().map(|(group, kind, _)| (*group, *kind)))
}

/// Whether firebreak reads a kind only to find chaos. Argo's group also has Rollouts, which are workloads.
pub(crate) fn is_tool_kind(group: &str, kind: &str) -> bool {
    TOOL_GROUPS.contains(&group) || group == argo::GROUP && kind.contains("Workflow")
}

/// API groups of chaos tools, whose objects serve only for chaos.
pub(crate) const TOOL_GROUPS: &[&str] = &[
    CHAOS_MESH,
    LITMUS,
    CHAOSBLADE,
    KRKN,
    KRKN_LEGACY,
    unsupported::DATADOG,
    unsupported::CHAOS_TOOLKIT,
    unsupported::CHAOSMETA,
    unsupported::CHAOSMETA_LEGACY,
    unsupported::KHAOS,
];

/// Whether the object belongs to a chaos tool, as opposed to a Kubernetes object that may be chaos.
#[must_use]
pub(crate) fn is_tool_object(object: &Object) -> bool {
    TOOL_GROUPS.contains(&object.reference().group.as_str())
}

/// Whether there is a reader for this API group and kind.
#[must_use]
pub(crate) fn has_reader(group: &str, kind: &str) -> bool {
    readers().any(|reader| reader.group == group && [ANY_KIND, kind].contains(&reader.kind))
}

/// Returns the API group and kind of every object that may be live, in table order.
pub fn live_kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    let readers = readers().map(|reader| (reader.group, reader.kind));
    readers.filter(|kind| *kind != argo::WORKFLOW)
}

/// Whether an object does harm only through the objects that it creates. It is never live itself,
/// and each of those is judged and counted separately.
#[must_use]
pub(crate) fn acts_through_others(object: &Object) -> bool {
    argo::is_argo_kind(object)
}

/// Label by which Chaos Mesh links the objects of a workflow to the workflow.
const WORKFLOW_LABEL: &str = "chaos-mesh.org/workflow";

/// Returns the name of the Chaos Mesh workflow that an object is labelled as a step of.
#[must_use]
pub(crate) fn workflow_of(object: &Object) -> Option<&str> {
    let of_tool = object.reference().group == CHAOS_MESH;
    object.label(WORKFLOW_LABEL).filter(|_| of_tool)
}

/// Whether an object is labelled as a workflow step and `other`, which may be that workflow or one
/// of its WorkflowNodes, describes its steps. Each step is a separate object that is either live
/// itself or judged on creation.
#[must_use]
pub(crate) fn is_step_of(object: &Object, other: &ObjectRef) -> bool {
    let own = object.reference();
    let same_scope = own.group == other.group && own.namespace == other.namespace;
    let describes_step = |workflow: &str| {
        other.kind == "WorkflowNode" || other.kind == "Workflow" && other.name == workflow
    };
    same_scope && workflow_of(object).is_some_and(describes_step)
}

/// Returns a workload or NetworkPolicy without the label that attributes it to a ChaosEngine,
/// unless `user` is the ServiceAccount of that engine. Returns `None` if there is no label to
/// remove.
#[must_use]
pub(crate) fn strip_forged_engine_label(
    object: &Object,
    user: &str,
    referenced: &ReferencedObjects,
) -> Option<Object> {
    let may_belong_to_engine =
        is_workload(object) || object.is("networking.k8s.io", "NetworkPolicy");
    let strip = || litmus::strip_unverified_label(object, user, referenced);
    may_belong_to_engine.then(strip).flatten()
}

/// Returns the faults that an experiment injects directly, leaving out scheduled runs, which are
/// separate objects. For a workflow with a Schedule step, the other steps remain. For any other
/// recurring experiment, nothing does.
#[must_use]
pub(crate) fn without_scheduled_faults(mut experiment: Experiment) -> Option<Experiment> {
    if experiment.schedule.is_none() {
        return Some(experiment);
    }
    let ObjectRef { group, kind, .. } = &experiment.object;
    if group != CHAOS_MESH || kind != "Workflow" {
        return None;
    }
    experiment.faults.retain(|it| !chaos_mesh::recurs(it));
    (!experiment.faults.is_empty()).then_some(experiment)
}

/// Whether an object is a run of a Schedule that may be a step of `other`. The run does not name
/// its workflow.
#[must_use]
pub(crate) fn may_be_run_in(object: &Object, other: &Experiment) -> bool {
    let own = object.reference();
    let parent = &other.object;
    let same_scope = own.group == parent.group && own.namespace == parent.namespace;
    let has_schedule = parent.kind == "Workflow" && other.schedule.is_some();
    let is_run = || object.controller().is_some_and(|it| it.0 == "Schedule");
    same_scope && has_schedule && is_run()
}

/// Whether a ChaosEngine is the one that a ChaosSchedule starts. The schedule starts no other while
/// an engine with its name exists.
#[must_use]
pub(crate) fn is_engine_of(engine: &Object, schedule: &ObjectRef) -> bool {
    let own = engine.reference();
    let named = own.namespace == schedule.namespace && own.name == schedule.name;
    let starts = schedule.group == LITMUS && schedule.kind == "ChaosSchedule";
    named && starts && engine.is(LITMUS, "ChaosEngine")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn object(api_version: &str, kind: &str) -> Object {
        let metadata = json!({"name": "x", "namespace": "db"});
        let value = json!({"apiVersion": api_version, "kind": kind, "metadata": metadata});
        Object::new(value).unwrap()
    }

    #[test]
    fn database_in_legacy_chaos_mesh_group_is_not_chaos() {
        let database = object("pingcap.com/v1alpha1", "TidbCluster");
        assert_eq!(read(&database, ReferencedObjects::NONE), Ok(None));
        assert!(!has_reader("pingcap.com", "TidbCluster"));
        let chaos = object("pingcap.com/v1alpha1", "PodChaos");
        assert!(read(&chaos, ReferencedObjects::NONE).is_err());
    }

    #[test]
    fn krkn_runs_are_tool_objects_in_both_api_groups() {
        for group in [KRKN, KRKN_LEGACY] {
            let run = object(&format!("{group}/v1alpha1"), "KrknScenarioRun");
            assert!(is_tool_object(&run), "{group}");
        }
    }

    #[test]
    fn object_of_unrelated_group_is_not_chaos() {
        let object = object("rbac.authorization.k8s.io/v1", "Role");
        assert_eq!(read(&object, ReferencedObjects::NONE), Ok(None));
    }

    #[test]
    fn unknown_chaos_mesh_kind_is_unreadable() {
        let error = read(&object("chaos-mesh.org/v1alpha1", "MoonChaos"), ReferencedObjects::NONE)
            .unwrap_err();
        assert_eq!(error.field, "kind");
        assert_eq!(error.found, "\"MoonChaos\" in chaos-mesh.org");
    }

    #[test]
    fn engine_belongs_to_schedule_of_same_name() {
        let of_litmus = |kind: &str| object("litmuschaos.io/v1alpha1", kind);
        let engine = of_litmus("ChaosEngine");
        let schedule = of_litmus("ChaosSchedule");
        assert!(is_engine_of(&engine, schedule.reference()));
        assert!(!is_engine_of(&engine, engine.reference()));
    }

    #[test]
    fn step_belongs_to_workflow_in_its_label() {
        let mut step = object("chaos-mesh.org/v1", "PodChaos").value().clone();
        step["metadata"]["labels"] = json!({"chaos-mesh.org/workflow": "x"});
        let step = Object::new(step).unwrap();
        let workflow = object("chaos-mesh.org/v1", "Workflow");
        let mut workflow = workflow.reference().clone();
        assert!(is_step_of(&step, &workflow));
        let elsewhere = ObjectRef { namespace: "web".to_owned(), ..workflow.clone() };
        assert!(!is_step_of(&step, &elsewhere));
        workflow.name = "y".to_owned();
        assert!(!is_step_of(&step, &workflow));
    }

    /// Returns a workflow with a one-off pod kill and a Schedule of pod kills.
    fn recurring() -> Experiment {
        let kill = json!({"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["db"]}});
        let schedule = json!({"schedule": "@every 1h", "concurrencyPolicy": "Forbid",
            "type": "PodChaos", "podChaos": kill});
        let mut workflow = object("chaos-mesh.org/v1alpha1", "Workflow").value().clone();
        workflow["spec"] = json!({"entry": "all", "templates": [
            {"name": "all", "templateType": "Parallel", "children": ["once", "again"]},
            {"name": "once", "templateType": "PodChaos", "deadline": "1m", "podChaos": kill},
            {"name": "again", "templateType": "Schedule", "deadline": "9h", "schedule": schedule}
        ]});
        let read = read(&Object::new(workflow).unwrap(), ReferencedObjects::NONE);
        read.unwrap().unwrap()
    }

    #[test]
    fn schedule_step_faults_are_left_to_its_runs() {
        let fields = |experiment: Experiment| -> Vec<String> {
            let faults = experiment.faults.into_iter();
            faults.map(|fault| fault.field).collect()
        };
        let once = "spec.templates[1].podChaos";
        let again = "spec.templates[2].schedule.podChaos";
        assert_eq!(fields(recurring()), [once, again]);
        assert_eq!(fields(without_scheduled_faults(recurring()).unwrap()), [once]);
    }

    #[test]
    fn run_may_belong_to_any_scheduled_workflow_in_namespace() {
        let mut run = object("chaos-mesh.org/v1alpha1", "PodChaos").value().clone();
        run["metadata"]["ownerReferences"] =
            json!([{"kind": "Schedule", "name": "again", "controller": true}]);
        let run = Object::new(run).unwrap();
        let workflow = recurring();
        assert!(may_be_run_in(&run, &workflow));
        let once = Experiment { schedule: None, ..workflow.clone() };
        let mut elsewhere = workflow.clone();
        elsewhere.object.namespace = "web".to_owned();
        let mut schedule = workflow;
        schedule.object.kind = "Schedule".to_owned();
        for other in [once, elsewhere, schedule] {
            assert!(!may_be_run_in(&run, &other), "{}", other.object);
        }
    }

    #[test]
    fn unknown_litmus_or_krkn_kind_is_unreadable() {
        for group in [LITMUS, KRKN] {
            let unknown = object(&format!("{group}/v1alpha1"), "Moon");
            let error = read(&unknown, ReferencedObjects::NONE).unwrap_err();
            assert_eq!(error.field, "kind", "{group}");
        }
    }

    #[test]
    fn update_without_change_reader_is_not_chaos() {
        let map = object("v1", "ConfigMap");
        assert_eq!(read_change(&map, &map), Ok(None));
    }
}
