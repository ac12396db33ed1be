//! The CEL variable `experiment`: the faults and targets of the chaos object, independent of its
//! tool.

use std::collections::BTreeSet;
use std::time::Duration;

use super::record::{
    boolean, int, items, nullable_duration, nullable_record, record, string_list, text, view,
};
use crate::cel::Value;
use crate::chaos::{
    Experiment, Fault, FaultTarget, Intensity, Lifetime, Mode, Namespaces, NodeQuery, PodQuery,
    Recurrence, Target, Tool,
};

/// CEL view of an experiment.
#[derive(Debug)]
pub(super) struct ExperimentView<'c> {
    experiment: &'c Experiment,
    faults: Vec<FaultView<'c>>,
    targets: Vec<TargetView<'c>>,
}

/// CEL view of a fault.
#[derive(Debug)]
struct FaultView<'c>(&'c Fault);

/// CEL view of a target, as specified in the chaos object.
#[derive(Debug)]
struct TargetView<'c> {
    of: &'static str,
    field: &'c str,
    mode: Mode,
    queries: &'c [PodQuery],
    nodes: Option<&'c NodeQuery>,
}

impl<'c> ExperimentView<'c> {
    pub(super) fn new(experiment: &'c Experiment) -> Self {
        Self {
            experiment,
            faults: experiment.faults.iter().map(FaultView).collect(),
            targets: experiment.faults.iter().flat_map(fault_targets).collect(),
        }
    }

    /// Returns the duration of the longest fault, or `None` if any fault never ends.
    fn duration(&self) -> Option<Duration> {
        let mut durations = self.experiment.faults.iter().map(|it| fault_duration(it.lifetime));
        let longest = |longest: Duration, length: Option<Duration>| Some(longest.max(length?));
        durations.try_fold(Duration::ZERO, longest)
    }
}

/// Returns the duration of a fault, or `None` if it never ends.
fn fault_duration(lifetime: Lifetime) -> Option<Duration> {
    match lifetime {
        Lifetime::For(duration) => Some(duration),
        Lifetime::Instant | Lifetime::Never => Some(Duration::ZERO),
        Lifetime::Forever => None,
    }
}

/// Returns the targets of a fault, if they are selections.
fn fault_targets(fault: &Fault) -> Vec<TargetView<'_>> {
    match &fault.aim {
        FaultTarget::Pods(target) | FaultTarget::Each { target, .. } => {
            vec![TargetView::pods(target)]
        }
        FaultTarget::Cut { from, to } => vec![TargetView::pods(from), TargetView::pods(to)],
        FaultTarget::Nodes(target) => vec![TargetView {
            of: "Nodes",
            field: &target.field,
            mode: target.mode,
            queries: target.hosting.as_ref().map_or(&[], |it| &it.queries),
            nodes: target.nodes.as_ref(),
        }],
        FaultTarget::Isolation(_) | FaultTarget::Unknown(_) => Vec::new(),
    }
}

impl<'c> TargetView<'c> {
    fn pods(target: &'c Target) -> Self {
        Self {
            of: "Pods",
            field: &target.selector_field,
            mode: target.mode,
            queries: &target.selection.queries,
            nodes: None,
        }
    }

    /// Returns the listed namespaces, or `None` if any query is not limited to a list.
    fn namespaces(&self) -> Option<BTreeSet<&'c str>> {
        let named = self.queries.iter().map(|query| match &query.namespaces {
            Namespaces::Named(names) | Namespaces::Annotated { of: Some(names), .. } => Some(names),
            Namespaces::All | Namespaces::Labelled(_) | Namespaces::Annotated { of: None, .. } => {
                None
            }
        });
        let named: Option<Vec<_>> = named.collect();
        let names = named.filter(|all| !all.is_empty())?.into_iter().flatten();
        Some(names.map(String::as_str).collect())
    }

    fn names(&self) -> impl Iterator<Item = &'c str> {
        let pods = self.queries.iter().flat_map(|query| query.names.iter().flatten());
        let nodes = self.nodes.into_iter().flat_map(|nodes| &nodes.names);
        pods.chain(nodes).map(String::as_str)
    }

    /// Returns the label selector of each query, in `kubectl --selector` syntax.
    fn labels(&self) -> Vec<Value<'c>> {
        let pods = self.queries.iter().map(|query| query.labels.to_string());
        let nodes = self.nodes.into_iter().flat_map(|nodes| &nodes.labels);
        let nodes = nodes.map(ToString::to_string);
        let selectors = pods.chain(nodes).filter(|text| !text.is_empty());
        selectors.map(Value::text).collect()
    }
}

/// Returns the count or percentage of a mode.
fn mode_value(mode: Mode) -> Option<i64> {
    match mode {
        Mode::One | Mode::All => None,
        Mode::Fixed(count) => Some(i64::try_from(count).unwrap_or(i64::MAX)),
        Mode::Percent(percent)
        | Mode::UpToPercent(percent)
        | Mode::AtLeastOne(percent)
        | Mode::Nearest { percent, .. } => Some(percent.into()),
    }
}

fn mode_name(mode: Mode) -> &'static str {
    match mode {
        Mode::One => "one",
        Mode::All => "all",
        Mode::Fixed(_) => "fixed",
        Mode::Percent(_) | Mode::AtLeastOne(_) | Mode::Nearest { .. } => "fixed-percent",
        Mode::UpToPercent(_) => "random-max-percent",
    }
}

/// Returns the tool's name as it appears in rules.
fn tool_name(tool: Tool) -> &'static str {
    match tool {
        Tool::ChaosMesh => "ChaosMesh",
        Tool::Litmus => "Litmus",
        Tool::Argo => "Argo",
        Tool::ChaosBlade => "ChaosBlade",
        Tool::Krkn => "Krkn",
        Tool::KubeMonkey => "KubeMonkey",
        Tool::Chaoskube => "Chaoskube",
        Tool::Kubernetes => "Kubernetes",
    }
}

record! {
    /// The intensity of a fault. Values that the tool does not specify are absent or `null`.
    INTENSITY = "Intensity" of Intensity {
        "cpuPercent": "int", |it| it.cpu_percent.and_then(int),
            "CPU load, as a percentage of what the pod or node may use.",
            "experiment.faults.all(fault, fault.intensity.?cpuPercent.orValue(0) <= 80)";
        "memoryPercent": "int", |it| it.memory_percent.and_then(int),
            "Memory consumed, as a percentage of the limit.",
            "experiment.faults.all(fault, fault.intensity.?memoryPercent.orValue(0) <= 80)";
        "diskFillPercent": "int", |it| it.disk_fill_percent.and_then(int),
            "Percentage of the disk that is filled.",
            "experiment.faults.all(fault, fault.intensity.?diskFillPercent.orValue(0) <= 80)";
        "lossPercent": "int", |it| it.loss_percent.and_then(int),
            "Percentage of packets that are lost or corrupted.",
            "experiment.faults.all(fault, fault.intensity.?lossPercent.orValue(0) <= 50)";
        "latency": "duration", |it| nullable_duration(it.latency),
            "Delay added to each packet or call.",
            "experiment.faults.all(fault, fault.intensity.latency == null || fault.intensity.latency <= duration('2s'))";
        "grace": "duration", |it| nullable_duration(it.grace),
            "Termination grace period of a deleted pod; also `null` if it cannot be determined, as for a container that calls the API with `curl`.",
            "experiment.faults.all(fault, fault.intensity.grace != duration('0s'))";
    }
}

record! {
    /// A single fault of an experiment.
    FAULT = "Fault" of FaultView<'_> {
        "action": "string", |it| text(it.0.action.name()),
            "Type of the fault, under the same name for all tools; see docs/guides/policies.md.",
            "experiment.faults.all(fault, fault.action != 'KernelFault')";
        "effect": "string", |it| text(it.0.effect.name()),
            "Effect on a pod that is hit: `Degraded`, `Isolated`, `Down` or `Corrupting`.",
            "!experiment.faults.exists(fault, fault.effect == 'Corrupting')";
        "duration": "duration", |it| nullable_duration(fault_duration(it.0.lifetime)),
            "Duration of the fault; zero if it is instantaneous, `null` if it never ends.",
            "experiment.faults.all(fault, fault.duration != null && fault.duration <= duration('10m'))";
        "later": "bool", |it| boolean(it.0.later),
            "True if the fault selects its targets some time after admission.",
            "!experiment.faults.exists(fault, fault.later && fault.effect == 'Down')";
        "field": "string", |it| text(&it.0.field),
            "Path of the field in the chaos object that defines the fault.",
            "experiment.faults.all(fault, fault.field.startsWith('spec'))";
        "intensity": "Intensity", |it| view(&it.0.intensity),
            "Intensity of the fault, as far as the tool specifies it.",
            "experiment.faults.all(fault, fault.intensity.?cpuPercent.orValue(0) <= 80)";
    }
}

record! {
    /// The target of a fault, as specified in the chaos object.
    TARGET = "Target" of TargetView<'_> {
        "of": "string", |it| text(it.of),
            "Type of the target: `Pods` or `Nodes`.",
            "experiment.targets.all(target, target.of == 'Pods')";
        "mode": "string", |it| text(mode_name(it.mode)),
            "Selection mode: `one`, `all`, `fixed`, `fixed-percent` or `random-max-percent`.",
            "experiment.targets.all(target, target.mode != 'all')";
        "value": "int", |it| mode_value(it.mode).and_then(int),
            "Count or percentage for the mode; absent for `one` and `all`.",
            "experiment.targets.all(target, target.?value.orValue(1) <= 50)";
        "namespaces": "list(string)", |it| it.namespaces().and_then(string_list),
            "Namespaces that the selector lists; absent if it is not limited to a list.",
            "experiment.targets.all(target, has(target.namespaces) && target.namespaces.size() == 1)";
        "names": "list(string)", |it| string_list(it.names()),
            "Pods or nodes that are selected by name; empty for other selectors.",
            "experiment.targets.all(target, target.names.size() <= 3)";
        "labels": "list(string)", |it| Some(Value::list(it.labels())),
            "Label selectors, in `kubectl --selector` syntax.",
            "experiment.targets.all(target, target.labels != [] || target.names != [])";
        "field": "string", |it| text(it.field),
            "Path of the field in the chaos object that holds the selector.",
            "experiment.targets.all(target, target.field.startsWith('spec'))";
    }
}

record! {
    /// The schedule of a recurring experiment.
    SCHEDULE = "Schedule" of Recurrence {
        "schedules": "list(string)", |it| items(&it.schedules),
            "Schedules as specified in the chaos object.",
            "experiment.schedule == null || experiment.schedule.schedules.size() == 1";
        "timeZone": "string", |it| text(it.time_zone.as_deref().unwrap_or_default()),
            "IANA time zone; empty if the object specifies none.",
            "experiment.schedule == null || experiment.schedule.timeZone != ''";
        "shortestGap": "duration", |it| nullable_duration(Some(it.shortest_gap)),
            "Shortest interval between two runs.",
            "experiment.schedule == null || experiment.schedule.shortestGap >= duration('1h')";
    }
}

record! {
    /// The faults and targets of the chaos object.
    EXPERIMENT = "Experiment" of ExperimentView<'_> {
        "source": "string", |it| text(tool_name(it.experiment.tool)),
            "Chaos tool: `ChaosMesh`, `Litmus`, `Argo`, `ChaosBlade`, `Krkn`, `KubeMonkey`, `Chaoskube`, or `Kubernetes` itself.",
            "experiment.source in ['ChaosMesh', 'Litmus']";
        "kind": "string", |it| text(&it.experiment.object.kind),
            "Kind of the chaos object.", "experiment.kind != 'Workflow'";
        "namespace": "string", |it| text(&it.experiment.object.namespace),
            "Namespace of the chaos object; empty if it is cluster-scoped.",
            "experiment.namespace == 'chaos-testing'";
        "name": "string", |it| text(&it.experiment.object.name),
            "Name of the chaos object; empty until `generateName` is resolved.",
            "experiment.name.matches('^(drill|game-day)-')";
        "actions": "list(string)", |it| {
                let actions = it.experiment.faults.iter().map(|fault| fault.action.name());
                string_list(actions.collect::<BTreeSet<_>>())
            },
            "Distinct actions of its faults; see docs/guides/policies.md.",
            "!('KernelFault' in experiment.actions)";
        "effects": "list(string)", |it| {
                let effects = it.experiment.faults.iter().map(|fault| fault.effect.name());
                string_list(effects.collect::<BTreeSet<_>>())
            },
            "Distinct effects of its faults on pods: `Degraded`, `Isolated`, `Down`, `Corrupting`.",
            "experiment.effects.all(effect, effect in ['Degraded', 'Isolated'])";
        "duration": "duration", |it| nullable_duration(it.duration()),
            "Duration of the longest fault; `null` if any fault never ends.",
            "experiment.duration != null && experiment.duration <= duration('10m')";
        "faults": "list(Fault)", |it| items(&it.faults),
            "All faults that may be live, including every step of a sequence.",
            "experiment.faults.size() <= 3";
        "targets": "list(Target)", |it| items(&it.targets),
            "Targets of its faults, as specified in the chaos object.",
            "experiment.targets.all(target, target.mode == 'one')";
        "schedule": "Schedule", |it| nullable_record(it.experiment.schedule.as_ref()),
            "Recurrence schedule; `null` if the experiment does not recur.",
            "experiment.schedule == null";
        "dormant": "bool", |it| boolean(it.experiment.dormant),
            "True if applying the object injects nothing, because it is paused or stopped.",
            "!experiment.dormant";
        "declared": "bool", |it| boolean(it.experiment.declared),
            "True if the object is declared as chaos; false for a manual pod deletion, for example.",
            "experiment.declared";
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::selector::{LabelSelector, Requirement};

    #[test]
    fn only_count_and_percent_modes_have_a_value() {
        let modes = [Mode::One, Mode::All, Mode::Fixed(3), Mode::Percent(50)];
        assert_eq!(modes.map(mode_value), [None, None, Some(3), Some(50)]);
        let percentages = [Mode::UpToPercent(20), Mode::AtLeastOne(30)];
        assert_eq!(percentages.map(mode_value), [Some(20), Some(30)]);
    }

    #[test]
    fn mode_and_tool_names_match_rule_values() {
        let modes = [Mode::One, Mode::All, Mode::Fixed(3), Mode::Percent(50)];
        assert_eq!(modes.map(mode_name), ["one", "all", "fixed", "fixed-percent"]);
        assert_eq!(mode_name(Mode::UpToPercent(50)), "random-max-percent");
        let tools = [Tool::ChaosMesh, Tool::Litmus, Tool::Kubernetes];
        assert_eq!(tools.map(tool_name), ["ChaosMesh", "Litmus", "Kubernetes"]);
        let tools = [Tool::Argo, Tool::ChaosBlade, Tool::Krkn];
        assert_eq!(tools.map(tool_name), ["Argo", "ChaosBlade", "Krkn"]);
        let tools = [Tool::KubeMonkey, Tool::Chaoskube];
        assert_eq!(tools.map(tool_name), ["KubeMonkey", "Chaoskube"]);
    }

    #[test]
    fn query_without_labels_yields_no_selector() {
        let labelled = PodQuery {
            labels: LabelSelector { requirements: vec![Requirement::equals("app", "pg")] },
            ..PodQuery::default()
        };
        let target = TargetView {
            of: "Pods",
            field: "spec.selector",
            mode: Mode::All,
            queries: &[labelled, PodQuery::default()],
            nodes: None,
        };
        let labels = format!("{:?}", target.labels());
        assert_eq!(labels, r#"[String("app=pg")]"#);
    }

    #[test]
    fn annotated_namespaces_are_reported_only_if_listed() {
        for (of, expected) in
            [(Some(vec!["db".to_owned()]), Some(BTreeSet::from(["db"]))), (None, None)]
        {
            let annotation = ("chaos-mesh.org/inject".to_owned(), "enabled".to_owned());
            let queries = [PodQuery {
                namespaces: Namespaces::Annotated { annotation, of },
                ..PodQuery::default()
            }];
            let target = TargetView {
                of: "Pods",
                field: "spec.selector",
                mode: Mode::All,
                queries: &queries,
                nodes: None,
            };
            assert_eq!(target.namespaces(), expected);
        }
    }
}
