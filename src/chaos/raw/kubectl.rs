//! Derives the faults of kubectl commands from their arguments.

use super::call::{Certainty, KubectlCall, is_name, is_resolved};
use super::kinds::{ResourceKind, is_crd, kind_of};
use super::patch::WorkloadPatch;
use super::{FaultKind, fault};
use crate::base::selector::Operator;
use crate::chaos::shell::Command;
use crate::chaos::{
    Action, Effect, Fault, FaultTarget, Lifetime, Mode, Namespaces, NodeQuery, NodeTarget,
    OwnerQuery, POLICY_LABELS, PodField, PodQuery, Scaling, Target,
};
use crate::operators::DatabaseOperator;

/// Subcommands that disrupt nothing.
const HARMLESS_VERBS: &[&str] = &[
    "api-resources",
    "api-versions",
    "cluster-info",
    // Cordoning evicts no pods.
    "cordon",
    "describe",
    "diff",
    "events",
    "explain",
    "get",
    "logs",
    "top",
    "uncordon",
    "version",
    "wait",
];

/// Field selectors for terminated pods, which are safe to delete.
const TERMINATED_SELECTORS: &[&str] = &["status.phase=Failed", "status.phase=Succeeded"];

/// A resource as written, and the names of its objects unless flags select them.
type ResourceArg<'w> = (&'w str, Option<Vec<String>>);

const KILL: FaultKind = FaultKind::new(Action::PodKill, Effect::Down);
const VOLUME_LOSS: FaultKind = FaultKind::new(Action::VolumeLoss, Effect::Corrupting);
const SCALE: FaultKind = FaultKind::new(Action::Scale, Effect::Down);
const DRAIN: FaultKind = FaultKind::new(Action::NodeDrain, Effect::Down);

/// Returns the faults of a command whose default namespace is `namespace`; `None` if its effect
/// cannot be determined.
pub(super) fn read(
    namespace: &str,
    command: &Command,
    field: &str,
    certainty: Certainty,
) -> Option<Vec<Fault>> {
    let arguments = command.words.get(1..)?;
    let mut call = KubectlCall::parse(namespace, arguments, field)?;
    call.certainty = certainty;
    // The shell may split a run-time value into more flags, or into another verb.
    let resolved = || arguments.iter().take_while(|arg| is_resolved(arg));
    if certainty == Certainty::Possible && resolved().count() < arguments.len() {
        let is_resolved = |arg: &String| resolved().any(|it| it == arg);
        let is_harmless = match call.positional.as_slice() {
            // Further arguments can only be more names, unless they specify their own kinds.
            [verb, kind, ..] if verb == "delete" => {
                is_resolved(kind)
                    && !kind.contains(['/', ','])
                    && kind_of(kind) == Some(ResourceKind::Harmless)
            }
            [verb, ..] => is_resolved(verb) && HARMLESS_VERBS.contains(&verb.as_str()),
            [] => false,
        };
        return is_harmless.then(Vec::new);
    }
    if call.dry_run {
        return Some(Vec::new());
    }
    let positional: Vec<&str> = call.positional.iter().map(String::as_str).collect();
    if let [verb, ..] = positional.as_slice()
        && HARMLESS_VERBS.contains(verb)
    {
        return Some(Vec::new());
    }
    call.understood.then_some(())?;
    match positional.as_slice() {
        ["rollout", "status" | "history", ..]
        | ["auth", "can-i" | "whoami", ..]
        | ["config", "view" | "current-context" | "get-contexts", ..] => Some(Vec::new()),
        ["rollout", "restart", rest @ ..] => {
            // Without a name, all workloads of the kind are restarted.
            call.all = matches!(rest, [kind] if !kind.contains('/'));
            call.restart(rest)
        }
        ["patch", rest @ ..] => call.patch(rest),
        ["delete", rest @ ..] => call.delete(rest),
        ["scale", rest @ ..] => call.scale(rest),
        ["drain", nodes @ ..] => call.drain(nodes),
        ["taint", "node" | "nodes" | "no", rest @ ..] => call.taint(rest),
        ["apply" | "create" | "replace"] => call.apply(command.input.as_deref()?),
        _ => None,
    }
}

impl KubectlCall<'_> {
    fn query(&self) -> PodQuery {
        PodQuery { namespaces: self.namespaces.clone(), ..PodQuery::default() }
    }

    fn pod_fault(&self, query: PodQuery, kind: FaultKind, lifetime: Lifetime) -> Fault {
        let targets = FaultTarget::Pods(Target::all_of(query, self.field));
        fault(self.field, kind, targets, lifetime)
    }

    /// Returns the faults of `delete` with `TYPE NAME...`, `TYPE/NAME...` or `TYPE,TYPE`.
    fn delete(&self, args: &[&str]) -> Option<Vec<Fault>> {
        let objects = self.objects(args)?;
        let mut faults = Vec::new();
        for (resource, names) in objects {
            let supported = DatabaseOperator::by_group();
            let databases: Vec<_> = supported.clone().filter(|it| it.is_called(resource)).collect();
            if !databases.is_empty() {
                self.is_unfiltered().then_some(())?;
                let deleted = |it| self.delete_database(it, names.clone(), self.query());
                faults.extend(databases.into_iter().map(deleted));
            } else if is_crd(resource) && self.certainty == Certainty::Certain {
                let names = names?;
                let defined =
                    supported.filter(|it| names.contains(&format!("{}.{}", it.plural(), it.group)));
                faults
                    .extend(defined.map(|it| self.delete_database(it, None, PodQuery::default())));
            } else if let Some(found) = kind_of(resource).and_then(|it| self.delete_kind(it, names))
            {
                faults.extend(found);
            } else if self.certainty == Certainty::Possible {
                return None;
            }
        }
        Some(faults)
    }

    /// Returns the fault of deleting the custom resources of databases.
    fn delete_database(
        &self,
        resource: &DatabaseOperator,
        names: Option<Vec<String>>,
        pods: PodQuery,
    ) -> Fault {
        let owner = Some(OwnerQuery {
            kind: format!("{}.{}", resource.singular, resource.group),
            names,
            scaled: None,
        });
        self.pod_fault(PodQuery { owner, ..pods }, VOLUME_LOSS, Lifetime::Forever)
    }

    /// Returns false if the evidence depends on a selector that cannot be followed. The worst case ignores it.
    fn is_unfiltered(&self) -> bool {
        self.certainty == Certainty::Possible
            || self.selector.is_none() && self.field_selector.is_none()
    }

    /// Returns the pods that the label and field selectors choose.
    fn selected_pods(&self, names: Option<Vec<String>>) -> Option<PodQuery> {
        let mut query =
            PodQuery { names, labels: self.selector.clone().unwrap_or_default(), ..self.query() };
        let fields = self.field_selector.iter().filter(|_| self.certainty == Certainty::Certain);
        for field in fields.flat_map(|text| text.split(',')) {
            match field.replace("==", "=").split_once('=')? {
                ("status.phase", "Running") => {}
                ("metadata.name", name) => query.fields.push((PodField::Name, name.to_owned())),
                _ => return None,
            }
        }
        Some(query)
    }

    /// Returns the pods behind a selector on other objects. PVCs and the objects of `all` are assumed to have the labels
    /// of their pods, which only a selector that requires a value can rely on.
    fn indirectly_selected_pods(&self) -> Option<PodQuery> {
        if self.is_unfiltered() {
            return Some(self.query());
        }
        let mut requirements = self.selector.iter().flat_map(|it| &it.requirements);
        let requires_value = requirements.any(|it| it.operator == Operator::In);
        self.selected_pods(None).filter(|_| requires_value)
    }

    fn delete_kind(&self, kind: ResourceKind, names: Option<Vec<String>>) -> Option<Vec<Fault>> {
        // Pods that are deleted along with another object keep their own grace period.
        let is_direct = [ResourceKind::Pod, ResourceKind::All].contains(&kind);
        let (query, kind, lifetime) = match kind {
            ResourceKind::Harmless => return Some(Vec::new()),
            // Deleting any other NetworkPolicy may cut off the traffic that it allowed.
            ResourceKind::NetworkPolicy => return self.ends_chaos().then(Vec::new),
            ResourceKind::Node => {
                let names: Vec<String> = names.unwrap_or_default();
                let names: Vec<&str> = names.iter().map(String::as_str).collect();
                return self.node_faults(&names, DRAIN);
            }
            ResourceKind::Pod if self.selects_only_terminated() => return Some(Vec::new()),
            ResourceKind::Pod => (self.selected_pods(names)?, KILL, Lifetime::Instant),
            ResourceKind::All => (self.indirectly_selected_pods()?, KILL, Lifetime::Forever),
            ResourceKind::Workload(_) if self.orphans_pods() => return Some(Vec::new()),
            ResourceKind::Workload(kind) => {
                (self.owned_pods(kind, names)?, KILL, Lifetime::Forever)
            }
            ResourceKind::Namespace => {
                let labels = self.selector.clone().filter(|_| !self.is_unfiltered());
                (self.is_unfiltered() || self.field_selector.is_none()).then_some(())?;
                let unnamed = labels.map_or(Namespaces::All, Namespaces::Labelled);
                let namespaces = names.map_or(unnamed, Namespaces::Named);
                let query = PodQuery { namespaces, ..PodQuery::default() };
                (query, VOLUME_LOSS, Lifetime::Forever)
            }
            ResourceKind::Pvc => {
                let query = PodQuery { claims: names, ..self.indirectly_selected_pods()? };
                (query, VOLUME_LOSS, Lifetime::Forever)
            }
        };
        let mut fault = self.pod_fault(query, kind, lifetime);
        fault.intensity.grace = self.grace.for_delete().filter(|_| is_direct);
        Some(vec![fault])
    }

    /// Returns the pods of workloads of a kind. The inventory has the labels of Deployments and StatefulSets only.
    fn owned_pods(&self, kind: &str, names: Option<Vec<String>>) -> Option<PodQuery> {
        let mut scaled = None;
        if !self.is_unfiltered() {
            let has_labels = ["deployment", "statefulset"].contains(&kind);
            (has_labels && self.field_selector.is_none()).then_some(())?;
            scaled = Some(Scaling { labels: self.selector.clone()?, percent: 100, keeps: None });
        }
        let owner = Some(OwnerQuery { kind: kind.to_owned(), names, scaled });
        Some(PodQuery { owner, ..self.query() })
    }

    /// Returns true if the field selector matches only terminated pods. Any other field may match
    /// all pods.
    fn selects_only_terminated(&self) -> bool {
        let mut fields = self.field_selector.iter().flat_map(|text| text.split(','));
        fields.any(|field| TERMINATED_SELECTORS.contains(&field.replace("==", "=").as_str()))
    }

    /// Returns true if deleting an owner orphans its pods, as is done before recreating it.
    fn orphans_pods(&self) -> bool {
        matches!(self.cascade.as_deref(), Some("orphan" | "false"))
    }

    /// Returns true if the selector uses only chaos labels, so that the call cleans up after chaos.
    fn ends_chaos(&self) -> bool {
        let requirements = self.selector.iter().flat_map(|it| &it.requirements);
        requirements.clone().count() > 0
            && requirements.into_iter().all(|it| POLICY_LABELS.contains(&it.key.as_str()))
    }

    /// Returns the faults of `rollout restart`.
    fn restart(&self, args: &[&str]) -> Option<Vec<Fault>> {
        let to_fault = |pods: PodQuery| self.pod_fault(pods, KILL, Lifetime::Instant);
        Some(self.workloads(args)?.into_iter().map(to_fault).collect())
    }

    /// Returns the faults of `scale`, which hit the pods above the new replica count.
    fn scale(&self, args: &[&str]) -> Option<Vec<Fault>> {
        let to_fault = |pods: PodQuery| {
            self.pod_fault(surplus_pods(pods, self.replicas), SCALE, Lifetime::Forever)
        };
        Some(self.workloads(args)?.into_iter().map(to_fault).collect())
    }

    /// Returns the faults of `patch`, which hit the pods that are replaced or scaled away.
    fn patch(&self, args: &[&str]) -> Option<Vec<Fault>> {
        let patch = WorkloadPatch::parse(self.patch.as_deref()?)?;
        let mut faults = Vec::new();
        for pods in self.workloads(args)? {
            if patch.replaces_pods {
                faults.push(self.pod_fault(pods.clone(), KILL, Lifetime::Instant));
            }
            if patch.replicas.is_some() {
                faults.push(self.pod_fault(
                    surplus_pods(pods, patch.replicas),
                    SCALE,
                    Lifetime::Forever,
                ));
            }
        }
        Some(faults)
    }

    /// Returns the pods of each workload in the arguments; `None` if any argument is not a
    /// workload.
    fn workloads(&self, args: &[&str]) -> Option<Vec<PodQuery>> {
        let pods = |(resource, names): ResourceArg<'_>| match kind_of(resource)? {
            ResourceKind::Workload(resource) => self.owned_pods(resource, names),
            ResourceKind::All
            | ResourceKind::Pod
            | ResourceKind::Namespace
            | ResourceKind::Node
            | ResourceKind::Pvc
            | ResourceKind::NetworkPolicy
            | ResourceKind::Harmless => None,
        };
        self.objects(args)?.into_iter().map(pods).collect()
    }

    /// Returns the resources in the arguments, each with its object names, or without names if
    /// flags select the objects.
    fn objects<'w>(&self, args: &[&'w str]) -> Option<Vec<ResourceArg<'w>>> {
        if self.file.is_some() {
            return None;
        }
        let parse_slashed = |arg: &&'w str| -> Option<ResourceArg<'w>> {
            let (kind, name) = arg.split_once('/')?;
            is_name(name).then_some(())?;
            Some((kind, Some(vec![name.to_owned()])))
        };
        let (first, names) = args.split_first()?;
        if first.contains('/') {
            return args.iter().map(parse_slashed).collect();
        }
        let by_flags = self.all || self.selector.is_some() || self.field_selector.is_some();
        if names.is_empty() != by_flags || !names.iter().all(|name| is_name(name)) {
            return None;
        }
        let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
        let named = |kind| (kind, (!by_flags).then(|| names.clone()));
        Some(first.split(',').map(named).collect())
    }

    fn node_faults(&self, names: &[&str], kind: FaultKind) -> Option<Vec<Fault>> {
        let node_name = |name: &&str| {
            let name = name.strip_prefix("node/").unwrap_or(name);
            is_name(name).then(|| name.to_owned())
        };
        let names: Vec<String> = names.iter().map(node_name).collect::<Option<_>>()?;
        let query = NodeQuery { names, labels: self.selector.clone(), ..NodeQuery::default() };
        let is_narrowed = !query.names.is_empty() || query.labels.is_some();
        (is_narrowed || self.all).then_some(())?;
        (self.certainty == Certainty::Possible || self.field_selector.is_none()).then_some(())?;
        let target = NodeTarget {
            nodes: is_narrowed.then_some(query),
            hosting: None,
            mode: Mode::All,
            field: self.field.to_owned(),
        };
        let targets = FaultTarget::Nodes(target);
        Some(vec![fault(self.field, kind, targets, Lifetime::Forever)])
    }

    /// Returns the faults of `drain`, which evicts all pods from the nodes.
    fn drain(&self, names: &[&str]) -> Option<Vec<Fault>> {
        let mut faults = self.node_faults(names, DRAIN)?;
        for fault in &mut faults {
            fault.intensity.grace = self.grace.for_drain();
        }
        Some(faults)
    }

    /// Returns the faults of `taint`. The arguments are nodes followed by taints; a trailing `-`
    /// removes a taint.
    fn taint(&self, args: &[&str]) -> Option<Vec<Fault>> {
        let is_taint = |arg: &&&str| arg.contains([':', '=']) || arg.ends_with('-');
        let taints: Vec<&&str> = args.iter().filter(is_taint).collect();
        let nodes: Vec<&str> = args.iter().filter(|it| !is_taint(it)).copied().collect();
        if taints.is_empty() {
            return None;
        }
        // Other taints only affect scheduling and evict no pods.
        let evicts = taints.iter().any(|it| it.ends_with(":NoExecute"));
        if evicts { self.node_faults(&nodes, DRAIN) } else { Some(Vec::new()) }
    }
}

/// Narrows a query for the pods of workloads to those above `replicas` in each; all pods if
/// `replicas` is unknown.
fn surplus_pods(pods: PodQuery, replicas: Option<u32>) -> PodQuery {
    let owner = pods.owner.map(|it| OwnerQuery {
        scaled: Some(Scaling { percent: 100, keeps: replicas, ..it.scaled.unwrap_or_default() }),
        ..it
    });
    PodQuery { owner, ..pods }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::{Value, json};

    use super::*;

    fn faults_of(text: &str, input: Option<&Value>) -> Option<Vec<Fault>> {
        let command = Command {
            words: text.split(' ').map(str::to_owned).collect(),
            input: input.map(Value::to_string),
            ..Command::default()
        };
        read("db", &command, "", Certainty::Possible)
    }

    #[test]
    fn grace_period_applies_only_to_direct_deletes_and_drains() {
        for (text, grace) in [
            ("kubectl delete pod pg-0", None),
            ("kubectl delete pod pg-0 --force", Some(Duration::ZERO)),
            ("kubectl delete all --all --force", Some(Duration::ZERO)),
            ("kubectl delete sts pg --force", None),
            ("kubectl delete node n1 --force", None),
            ("kubectl drain n1 --force", None),
            ("kubectl drain n1 --grace-period=0", Some(Duration::ZERO)),
        ] {
            let faults = faults_of(text, None).unwrap();
            assert_eq!(faults.len(), 1, "{text}");
            assert_eq!(faults[0].intensity.grace, grace, "{text}");
        }
    }

    #[test]
    fn delete_needs_exactly_one_of_names_and_selector() {
        for (text, is_understood) in [
            ("kubectl delete pod pg-0", true),
            ("kubectl delete pod -l app=pg", true),
            ("kubectl delete pod", false),
            ("kubectl delete pod pg-0 -l app=pg", false),
            ("kubectl delete pod $POD", false),
        ] {
            assert_eq!(faults_of(text, None).is_some(), is_understood, "{text}");
        }
    }

    #[test]
    fn apply_of_a_rejected_object_is_unresolved() {
        let is_understood = |percent: &str| {
            let variable = json!({"name": "PODS_AFFECTED_PERC", "value": percent});
            let spec = json!({"components": {"env": [variable]}});
            let engine = json!({
                "apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
                "metadata": {"name": "x"},
                "spec": {
                    "appinfo": {"appns": "db", "applabel": "app=pg", "appkind": "statefulset"},
                    "experiments": [{"name": "pod-delete", "spec": spec}]
                }
            });
            faults_of("kubectl apply -f -", Some(&engine)).is_some()
        };
        assert!(is_understood("50"));
        assert!(!is_understood("50%"));
    }

    #[test]
    fn apply_of_a_list_is_unresolved_whatever_its_kind() {
        let mut policy = json!({
            "apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "x"}, "spec": {"podSelector": {}}
        });
        assert!(faults_of("kubectl apply -f -", Some(&policy)).is_some());
        policy["items"] = json!([{"apiVersion": "batch/v1", "kind": "Job"}]);
        assert!(faults_of("kubectl apply -f -", Some(&policy)).is_none());
    }
}
