//! Derives the faults of kubectl commands from their arguments.

use super::call::{Call, Reach, is_name, is_resolved};
use super::fault;
use super::kinds::{Kind, is_crd, kind_of};
use super::patch::Patch;
use crate::fault::shell::Command;
use crate::fault::{
    Action, Aim, DATABASE_RESOURCES, DatabaseResource, Effect, Fault, Lifetime, Mode, Namespaces,
    NodeQuery, NodeTarget, OwnerQuery, POLICY_LABELS, PodField, PodQuery, Scaling, Target,
};
use crate::selector::Operator;

/// Subcommands that disrupt nothing.
const HARMLESS: &[&str] = &[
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
const ENDED: &[&str] = &["status.phase=Failed", "status.phase=Succeeded"];

/// A resource as written, and the names of its objects unless flags select them.
type Named<'w> = (&'w str, Option<Vec<String>>);

const KILL: (Action, Effect) = (Action::PodKill, Effect::Down);
const DAMAGE: (Action, Effect) = (Action::VolumeLoss, Effect::Corrupting);
const SCALE: (Action, Effect) = (Action::Scale, Effect::Down);
const DRAIN: (Action, Effect) = (Action::NodeDrain, Effect::Down);

/// Returns the faults of a command whose default namespace is `namespace`; `None` if its effect
/// cannot be determined.
pub(super) fn read(
    namespace: &str,
    command: &Command,
    field: &str,
    reach: Reach,
) -> Option<Vec<Fault>> {
    let arguments = command.words.get(1..)?;
    let mut call = Call::read(namespace, arguments, field)?;
    call.reach = reach;
    // The shell may split a run-time value into more flags, or into another verb.
    let resolved = || arguments.iter().take_while(|word| is_resolved(word));
    if reach == Reach::Possible && resolved().count() < arguments.len() {
        let is_resolved = |word: &String| resolved().any(|it| it == word);
        let is_harmless = match call.words.as_slice() {
            // Further arguments can only be more names, unless they specify their own kinds.
            [verb, kind, ..] if verb == "delete" => {
                is_resolved(kind)
                    && !kind.contains(['/', ','])
                    && kind_of(kind) == Some(Kind::Nothing)
            }
            [verb, ..] => is_resolved(verb) && HARMLESS.contains(&verb.as_str()),
            [] => false,
        };
        return is_harmless.then(Vec::new);
    }
    if call.dry {
        return Some(Vec::new());
    }
    let words: Vec<&str> = call.words.iter().map(String::as_str).collect();
    if let [verb, ..] = words.as_slice()
        && HARMLESS.contains(verb)
    {
        return Some(Vec::new());
    }
    call.told.then_some(())?;
    match words.as_slice() {
        ["rollout", "status" | "history", ..]
        | ["auth", "can-i" | "whoami", ..]
        | ["config", "view" | "current-context" | "get-contexts", ..] => Some(Vec::new()),
        ["rollout", "restart", rest @ ..] => {
            // Without a name, all workloads of the kind are restarted.
            call.all = matches!(rest, [kind] if !kind.contains('/'));
            call.restarted(rest)
        }
        ["patch", rest @ ..] => call.patched(rest),
        ["delete", rest @ ..] => call.delete(rest),
        ["scale", rest @ ..] => call.scaled(rest),
        ["drain", nodes @ ..] => call.drained(nodes),
        ["taint", "node" | "nodes" | "no", rest @ ..] => call.taint(rest),
        ["apply" | "create" | "replace"] => call.apply(command.input.as_deref()?),
        _ => None,
    }
}

impl Call<'_> {
    fn query(&self) -> PodQuery {
        PodQuery {
            namespaces: self.namespaces.clone(),
            ..PodQuery::default()
        }
    }

    fn hits(&self, query: PodQuery, kind: (Action, Effect), lifetime: Lifetime) -> Fault {
        let aim = Aim::Pods(Target::all_of(query, self.field));
        fault(self.field, kind, aim, lifetime)
    }

    /// Returns the faults of `delete` with `TYPE NAME...`, `TYPE/NAME...` or `TYPE,TYPE`.
    fn delete(&self, words: &[&str]) -> Option<Vec<Fault>> {
        let objects = self.objects(words)?;
        let mut faults = Vec::new();
        for (resource, names) in objects {
            let known = DATABASE_RESOURCES.iter();
            let databases: Vec<_> = known.clone().filter(|it| it.is_called(resource)).collect();
            if !databases.is_empty() {
                self.is_unfiltered().then_some(())?;
                let deleted = |it| self.database_deleted(it, names.clone(), self.query());
                faults.extend(databases.into_iter().map(deleted));
            } else if is_crd(resource) && self.reach == Reach::Certain {
                let names = names?;
                let defined =
                    known.filter(|it| names.contains(&format!("{}.{}", it.plural(), it.group)));
                faults
                    .extend(defined.map(|it| self.database_deleted(it, None, PodQuery::default())));
            } else if let Some(found) = kind_of(resource).and_then(|it| self.deleted(it, names)) {
                faults.extend(found);
            } else if self.reach == Reach::Possible {
                return None;
            }
        }
        Some(faults)
    }

    /// Returns the fault of deleting the custom resources of databases.
    fn database_deleted(
        &self,
        resource: &DatabaseResource,
        names: Option<Vec<String>>,
        pods: PodQuery,
    ) -> Fault {
        let owner = Some(OwnerQuery {
            kind: format!("{}.{}", resource.singular, resource.group),
            names,
            scaled: None,
        });
        self.hits(PodQuery { owner, ..pods }, DAMAGE, Lifetime::Forever)
    }

    /// Returns false if the evidence depends on a selector that cannot be followed. The worst case ignores it.
    fn is_unfiltered(&self) -> bool {
        self.reach == Reach::Possible || self.selector.is_none() && self.fields.is_none()
    }

    /// Returns the pods that the label and field selectors choose.
    fn selected(&self, names: Option<Vec<String>>) -> Option<PodQuery> {
        let mut query = PodQuery {
            names,
            labels: self.selector.clone().unwrap_or_default(),
            ..self.query()
        };
        let fields = self.fields.iter().filter(|_| self.reach == Reach::Certain);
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
    fn selected_through(&self) -> Option<PodQuery> {
        if self.is_unfiltered() {
            return Some(self.query());
        }
        let mut requirements = self.selector.iter().flat_map(|it| &it.requirements);
        let requires_value = requirements.any(|it| it.operator == Operator::In);
        self.selected(None).filter(|_| requires_value)
    }

    fn deleted(&self, kind: Kind, names: Option<Vec<String>>) -> Option<Vec<Fault>> {
        // Pods that are deleted along with another object keep their own grace period.
        let is_direct = [Kind::Pod, Kind::Everything].contains(&kind);
        let (query, kind, lifetime) = match kind {
            Kind::Nothing => return Some(Vec::new()),
            // Deleting any other NetworkPolicy may cut off the traffic that it allowed.
            Kind::NetworkPolicy => return self.ends_chaos().then(Vec::new),
            Kind::Node => {
                let names: Vec<String> = names.unwrap_or_default();
                let names: Vec<&str> = names.iter().map(String::as_str).collect();
                return self.nodes(&names, DRAIN);
            }
            Kind::Pod if self.spares_what_runs() => return Some(Vec::new()),
            Kind::Pod => (self.selected(names)?, KILL, Lifetime::Instant),
            Kind::Everything => (self.selected_through()?, KILL, Lifetime::Forever),
            Kind::Workload(_) if self.leaves_pods() => return Some(Vec::new()),
            Kind::Workload(kind) => (self.owned(kind, names)?, KILL, Lifetime::Forever),
            Kind::Namespace => {
                let labels = self.selector.clone().filter(|_| !self.is_unfiltered());
                (self.is_unfiltered() || self.fields.is_none()).then_some(())?;
                let unnamed = labels.map_or(Namespaces::All, Namespaces::Labelled);
                let namespaces = names.map_or(unnamed, Namespaces::Named);
                let query = PodQuery {
                    namespaces,
                    ..PodQuery::default()
                };
                (query, DAMAGE, Lifetime::Forever)
            }
            Kind::Claim => {
                let query = PodQuery {
                    claims: names,
                    ..self.selected_through()?
                };
                (query, DAMAGE, Lifetime::Forever)
            }
        };
        let mut fault = self.hits(query, kind, lifetime);
        fault.intensity.grace = self.haste.of_deleted().filter(|_| is_direct);
        Some(vec![fault])
    }

    /// Returns the pods of workloads of a kind. The inventory has the labels of Deployments and StatefulSets only.
    fn owned(&self, kind: &str, names: Option<Vec<String>>) -> Option<PodQuery> {
        let mut scaled = None;
        if !self.is_unfiltered() {
            let has_labels = ["deployment", "statefulset"].contains(&kind);
            (has_labels && self.fields.is_none()).then_some(())?;
            scaled = Some(Scaling {
                labels: self.selector.clone()?,
                percent: 100,
                keeps: None,
            });
        }
        let owner = Some(OwnerQuery {
            kind: kind.to_owned(),
            names,
            scaled,
        });
        Some(PodQuery {
            owner,
            ..self.query()
        })
    }

    /// Returns true if the field selector matches only terminated pods. Any other field may match
    /// all pods.
    fn spares_what_runs(&self) -> bool {
        let mut fields = self.fields.iter().flat_map(|text| text.split(','));
        fields.any(|field| ENDED.contains(&field.replace("==", "=").as_str()))
    }

    /// Returns true if deleting an owner orphans its pods, as is done before recreating it.
    fn leaves_pods(&self) -> bool {
        matches!(self.cascade.as_deref(), Some("orphan" | "false"))
    }

    /// Returns true if the selector uses only chaos labels, so that the call cleans up after chaos.
    fn ends_chaos(&self) -> bool {
        let requirements = self.selector.iter().flat_map(|it| &it.requirements);
        requirements.clone().count() > 0
            && requirements
                .into_iter()
                .all(|it| POLICY_LABELS.contains(&it.key.as_str()))
    }

    /// Returns the faults of `rollout restart`.
    fn restarted(&self, words: &[&str]) -> Option<Vec<Fault>> {
        let hit = |pods: PodQuery| self.hits(pods, KILL, Lifetime::Instant);
        Some(self.workloads(words)?.into_iter().map(hit).collect())
    }

    /// Returns the faults of `scale`, which hit the pods above the new replica count.
    fn scaled(&self, words: &[&str]) -> Option<Vec<Fault>> {
        let hit = |pods: PodQuery| self.hits(above(pods, self.keeps), SCALE, Lifetime::Forever);
        Some(self.workloads(words)?.into_iter().map(hit).collect())
    }

    /// Returns the faults of `patch`, which hit the pods that are replaced or scaled away.
    fn patched(&self, words: &[&str]) -> Option<Vec<Fault>> {
        let patch = Patch::read(self.patch.as_deref()?)?;
        let mut faults = Vec::new();
        for pods in self.workloads(words)? {
            if patch.replaces {
                faults.push(self.hits(pods.clone(), KILL, Lifetime::Instant));
            }
            if patch.keeps.is_some() {
                faults.push(self.hits(above(pods, patch.keeps), SCALE, Lifetime::Forever));
            }
        }
        Some(faults)
    }

    /// Returns the pods of each workload in the arguments; `None` if any argument is not a
    /// workload.
    fn workloads(&self, words: &[&str]) -> Option<Vec<PodQuery>> {
        let pods = |(of, names): Named<'_>| match kind_of(of)? {
            Kind::Workload(of) => self.owned(of, names),
            Kind::Everything
            | Kind::Pod
            | Kind::Namespace
            | Kind::Node
            | Kind::Claim
            | Kind::NetworkPolicy
            | Kind::Nothing => None,
        };
        self.objects(words)?.into_iter().map(pods).collect()
    }

    /// Returns the resources in the arguments, each with its object names, or without names if
    /// flags select the objects.
    fn objects<'w>(&self, words: &[&'w str]) -> Option<Vec<Named<'w>>> {
        if self.file.is_some() {
            return None;
        }
        let slashed = |word: &&'w str| -> Option<Named<'w>> {
            let (kind, name) = word.split_once('/')?;
            is_name(name).then_some(())?;
            Some((kind, Some(vec![name.to_owned()])))
        };
        let (first, names) = words.split_first()?;
        if first.contains('/') {
            return words.iter().map(slashed).collect();
        }
        let chosen = self.all || self.selector.is_some() || self.fields.is_some();
        if names.is_empty() != chosen || !names.iter().all(|name| is_name(name)) {
            return None;
        }
        let names: Vec<String> = names.iter().map(|name| (*name).to_owned()).collect();
        let named = |kind| (kind, (!chosen).then(|| names.clone()));
        Some(first.split(',').map(named).collect())
    }

    fn nodes(&self, names: &[&str], kind: (Action, Effect)) -> Option<Vec<Fault>> {
        let bare = |name: &&str| {
            let name = name.strip_prefix("node/").unwrap_or(name);
            is_name(name).then(|| name.to_owned())
        };
        let names: Vec<String> = names.iter().map(bare).collect::<Option<_>>()?;
        let query = NodeQuery {
            names,
            labels: self.selector.clone(),
            ..NodeQuery::default()
        };
        let some = !query.names.is_empty() || query.labels.is_some();
        (some || self.all).then_some(())?;
        (self.reach == Reach::Possible || self.fields.is_none()).then_some(())?;
        let target = NodeTarget {
            nodes: some.then_some(query),
            hosting: None,
            mode: Mode::All,
            field: self.field.to_owned(),
        };
        let aim = Aim::Nodes(target);
        Some(vec![fault(self.field, kind, aim, Lifetime::Forever)])
    }

    /// Returns the faults of `drain`, which evicts all pods from the nodes.
    fn drained(&self, names: &[&str]) -> Option<Vec<Fault>> {
        let mut faults = self.nodes(names, DRAIN)?;
        for fault in &mut faults {
            fault.intensity.grace = self.haste.of_drained();
        }
        Some(faults)
    }

    /// Returns the faults of `taint`. The arguments are nodes followed by taints; a trailing `-`
    /// removes a taint.
    fn taint(&self, words: &[&str]) -> Option<Vec<Fault>> {
        let is_taint = |word: &&&str| word.contains([':', '=']) || word.ends_with('-');
        let taints: Vec<&&str> = words.iter().filter(is_taint).collect();
        let nodes: Vec<&str> = words.iter().filter(|it| !is_taint(it)).copied().collect();
        if taints.is_empty() {
            return None;
        }
        // Other taints only affect scheduling and evict no pods.
        let evicts = taints.iter().any(|it| it.ends_with(":NoExecute"));
        if evicts {
            self.nodes(&nodes, DRAIN)
        } else {
            Some(Vec::new())
        }
    }
}

/// Narrows a query for the pods of workloads to those above `replicas` in each; all pods if
/// `replicas` is unknown.
fn above(pods: PodQuery, keeps: Option<u32>) -> PodQuery {
    let owner = pods.owner.map(|it| OwnerQuery {
        scaled: Some(Scaling {
            percent: 100,
            keeps,
            ..it.scaled.unwrap_or_default()
        }),
        ..it
    });
    PodQuery { owner, ..pods }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::{Value, json};

    use super::*;

    fn told(text: &str, input: Option<&Value>) -> Option<Vec<Fault>> {
        let command = Command {
            words: text.split(' ').map(str::to_owned).collect(),
            input: input.map(Value::to_string),
            ..Command::default()
        };
        read("db", &command, "", Reach::Possible)
    }

    #[test]
    fn the_time_to_stop_is_that_of_pods_that_are_deleted_or_drained_themselves() {
        for (text, grace) in [
            ("kubectl delete pod pg-0", None),
            ("kubectl delete pod pg-0 --force", Some(Duration::ZERO)),
            ("kubectl delete all --all --force", Some(Duration::ZERO)),
            ("kubectl delete sts pg --force", None),
            ("kubectl delete node n1 --force", None),
            ("kubectl drain n1 --force", None),
            ("kubectl drain n1 --grace-period=0", Some(Duration::ZERO)),
        ] {
            let faults = told(text, None).unwrap();
            assert_eq!(faults.len(), 1, "{text}");
            assert_eq!(faults[0].intensity.grace, grace, "{text}");
        }
    }

    #[test]
    fn objects_are_named_or_chosen_by_flags_and_never_both_or_neither() {
        for (text, is_told) in [
            ("kubectl delete pod pg-0", true),
            ("kubectl delete pod -l app=pg", true),
            ("kubectl delete pod", false),
            ("kubectl delete pod pg-0 -l app=pg", false),
            ("kubectl delete pod $POD", false),
        ] {
            assert_eq!(told(text, None).is_some(), is_told, "{text}");
        }
    }

    #[test]
    fn an_object_that_is_refused_is_not_told_when_it_is_applied() {
        let is_told = |percent: &str| {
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
            told("kubectl apply -f -", Some(&engine)).is_some()
        };
        assert!(is_told("50"));
        assert!(!is_told("50%"));
    }

    #[test]
    fn a_list_is_not_told_whatever_it_calls_itself() {
        let mut policy = json!({
            "apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": "x"}, "spec": {"podSelector": {}}
        });
        assert!(told("kubectl apply -f -", Some(&policy)).is_some());
        policy["items"] = json!([{"apiVersion": "batch/v1", "kind": "Job"}]);
        assert!(told("kubectl apply -f -", Some(&policy)).is_none());
    }
}
