//! `firebreak init profile`: drafts a DatabaseProfile from the labels of a workload's pods.

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::io::Write;

use anyhow::bail;
use clap::Args;

use crate::cli::inputs::cluster::ClusterArgs;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::yaml_text::{UniqueNames, comment, list, scalar};
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::inventory::{Inventory, Pod, shipped_profiles};

/// Ends of label keys that identify a pod, a revision, a version or a failure domain.
const VOLATILE_KEYS: [&str; 10] = [
    "chart", "hash", "index", "ordinal", "pod-name", "rack", "rack-id", "revision", "version",
    "zone",
];
/// Ends of label keys that name one instance of a system, the most likely first.
const INSTANCE_KEYS: [&str; 6] = ["cluster", "cluster-name", "instance", "release", "tenant", "cr"];
/// Starts of label values that mark a leader.
const LEADER_VALUES: [&str; 6] = ["active", "lead", "master", "primary", "true", "writer"];

const NAME_LABEL: &str = "app.kubernetes.io/name";
const RELEASE_LABELS: [&str; 2] = ["app.kubernetes.io/instance", "release"];

type Label<'p> = (&'p str, &'p str);

/// Arguments of `init profile`.
#[derive(Debug, Clone, Args)]
pub(super) struct ProfileArgs {
    /// Workload whose pods are members, as NAME or NAMESPACE/NAME
    workload: String,
    #[command(flatten)]
    pub(super) cluster: ClusterArgs,
    /// Namespace of the workload. By default, all are searched
    #[arg(long, short)]
    namespace: Option<String>,
}

impl ProfileArgs {
    pub(super) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let inventory = self.cluster.read_inventory(&[])?;
        let (namespace, name) = match self.workload.split_once('/') {
            Some((namespace, name)) => (Some(namespace), name),
            None => (self.namespace.as_deref(), self.workload.as_str()),
        };
        let pods = workload_pods(&inventory, namespace, name)?;
        out.write_all(draft(name, &pods, &inventory)?.as_bytes())?;
        Ok(Outcome::Fine)
    }
}

fn owner_name(pod: &Pod) -> &str {
    pod.owner.as_ref().map_or(&pod.name, |it| &it.name)
}

fn workload_pods<'i>(
    inventory: &'i Inventory,
    namespace: Option<&str>,
    name: &str,
) -> anyhow::Result<Vec<&'i Pod>> {
    let pods = inventory.pods().map(|(_, pod)| pod);
    let pods = pods.filter(|it| !it.is_finished() && namespace.is_none_or(|ns| it.namespace == ns));
    let (found, others): (Vec<&Pod>, Vec<&Pod>) = pods.partition(|it| owner_name(it) == name);
    let namespaces: BTreeSet<&str> = found.iter().map(|it| it.namespace.as_str()).collect();
    match Vec::from_iter(namespaces).as_slice() {
        [] => {
            let hint = did_you_mean(nearest(name, others.into_iter().map(owner_name)));
            bail!("no pods of a workload {name:?} were found{hint}")
        }
        [_] => Ok(found),
        several => bail!(
            "the workload {name:?} exists in several namespaces; specify one of {}",
            several.join(", ")
        ),
    }
}

fn draft(workload: &str, pods: &[&Pod], inventory: &Inventory) -> anyhow::Result<String> {
    let labels = pods.iter().flat_map(|it| it.labels.iter());
    let labels = labels.filter(|(key, _)| !VOLATILE_KEYS.iter().any(|it| key.ends_with(it)));
    let (shared, varying): (Vec<Label<'_>>, Vec<Label<'_>>) =
        labels.collect::<BTreeSet<_>>().into_iter().partition(|it| count(pods, *it) == pods.len());
    let instance = instance_label(workload, &shared);
    // Labels that name the instance, its workload or the current role do not identify the system.
    let names_system = |label: &&Label<'_>| match instance {
        Some(instance) if has_word(label.1, instance.1) => label.0 == NAME_LABEL,
        Some(_) | None => !label.0.ends_with("role") || pods.len() > 1,
    };
    let members: Vec<Label<'_>> = shared.iter().filter(names_system).copied().collect();
    let selector = match (members.as_slice(), instance) {
        ([], None) => bail!("the pods of {workload:?} share no label that a profile could select"),
        ([], Some((key, _))) => {
            format!("matchExpressions: [{{key: {}, operator: Exists}}]", scalar(key))
        }
        (labels, _) => format!("matchLabels: {}", map(labels)),
    };
    let system = members.iter().find(|it| [NAME_LABEL, "app"].contains(&it.0));
    let name = UniqueNames::default().next(system.map_or(workload, |it| it.1), "", 50);
    // A profile that is named like a shipped one would replace it.
    let name = match name.trim_end_matches('-') {
        name if shipped_profiles().iter().any(|it| it.name == name) => format!("{name}-custom"),
        name => name.to_owned(),
    };
    let mut text = header(workload, pods, inventory);
    let name = scalar(&name);
    let _ = writeln!(text, "metadata: {{name: {name}}}\nspec:\n  members:\n    {selector}");
    match instance {
        Some((key, _)) => drop(writeln!(text, "  groupBy: {}", list([key]))),
        None => text.push_str("  # Each workload is one database. To join several, set groupBy.\n"),
    }
    text.push_str(&leader(pods, &varying));
    text.push_str("  # Or allBut: 1. If the replicas of a leader do not vote, atLeast: 1.\n");
    Ok(text + "  quorum: [{majority: true}]\n")
}

/// Returns the label that names the instance: one whose value is in the workload's name, or else
/// that of its Helm release.
fn instance_label<'p>(workload: &str, shared: &[Label<'p>]) -> Option<Label<'p>> {
    let named = || shared.iter().filter(|(_, value)| !value.is_empty());
    let keyed = |end| named().filter(move |(key, _)| key.ends_with(end));
    let mut candidates = INSTANCE_KEYS.into_iter().flat_map(keyed);
    let own = candidates.find(|(_, value)| workload.contains(value));
    own.or_else(|| named().find(|(key, _)| RELEASE_LABELS.contains(key))).copied()
}

/// Whether `word` is one or more of the parts that dashes separate in `text`.
fn has_word(text: &str, word: &str) -> bool {
    format!("-{text}-").contains(&format!("-{word}-"))
}

fn header(workload: &str, pods: &[&Pod], inventory: &Inventory) -> String {
    let mut text = comment(&format!(
        "Drafted from the pods of {workload}. Check it with `firebreak databases --profile FILE`."
    ));
    let group = pods.first().map(|it| inventory.group(it.group));
    if let Some(database) = group.and_then(|it| it.database.as_ref()) {
        let engine = &database.engine;
        let reason = &database.recognised_by;
        text += &comment(&format!("They are already recognized as {engine}: {reason}."));
        text += &comment(&format!(
            "This profile REPLACES that. Without `leader`, chaos on the primary is then allowed, and members in other workloads become another database. To mark only the primary, annotate the workload with {}=KEY=VALUE instead.",
            crate::model::inventory::ROLE_LABEL
        ));
    }
    text + "apiVersion: firebreak.dev/v1alpha1\nkind: DatabaseProfile\n"
}

/// Returns the `leader` field, from a label that one pod has and that reads like a leader's.
fn leader(pods: &[&Pod], varying: &[Label<'_>]) -> String {
    let unique: Vec<&Label<'_>> = varying.iter().filter(|it| count(pods, **it) == 1).collect();
    let marks_leader = |(_, value): &&&Label<'_>| {
        let value = value.to_lowercase();
        LEADER_VALUES.iter().any(|it| value.starts_with(it))
    };
    // A label that has another value on every pod identifies the pod, not its role.
    let is_role = |label: &&&Label<'_>| unique.iter().filter(|it| it.0 == label.0).count() == 1;
    let found = unique.iter().find(marks_leader);
    match found.or_else(|| unique.iter().find(is_role)) {
        Some(label) => format!(
            "  # Only one pod has this label. Check that it moves to the new leader in a failover.\n  leader:\n    matchLabels: {}\n",
            map(&[**label])
        ),
        None => "  # No label marks a leader. If there is one, set leader; otherwise only the quorum is protected.\n"
            .to_owned(),
    }
}

fn count(pods: &[&Pod], (key, value): Label<'_>) -> usize {
    let labelled = pods.iter().filter(|it| it.labels.get(key) == Some(value));
    labelled.count()
}

fn map(labels: &[Label<'_>]) -> String {
    let entry = |(key, value): &Label<'_>| format!("{}: {}", scalar(key), scalar(value));
    let entries: Vec<String> = labels.iter().map(entry).collect();
    format!("{{{}}}", entries.join(", "))
}
