//! Detects databases without an operator from the labels, containers and volumes of workloads.

use std::collections::BTreeMap;

use super::container_summary::ContainerSummary;
use super::engine::{self, ReplicationModel, SENTINEL};
use super::pod_set::{CHART_LABELS, INSTANCE_LABELS, NAME_LABELS, PodSet, idle_sets, pod_sets};
use super::release::{DatabaseRelease, DatabaseWorkload};
use super::search_cluster::SearchNode;
use super::sentinel;
use super::workload_role::{self, WorkloadRole};
use crate::model::inventory::cache::world::World;
use crate::model::inventory::profile::groups;
use crate::model::inventory::profile::{Evaluator, ProfileIndex};
use crate::model::inventory::{Group, Pod};

/// Annotation or label that declares pods to be a database of the named engine, or not a database.
const OVERRIDE: &str = "firebreak.dev/database";
/// Value of that annotation or label for pods that are not a database.
const NONE: &str = "none";

const VOWELS: [char; 5] = ['A', 'E', 'I', 'O', 'U'];

/// Returns the databases among the pods that no operator claims.
pub(super) fn groups(world: &World<'_>, pods: &[Pod], claimed: &[bool]) -> Vec<Group> {
    let mut found = BTreeMap::<(&str, String), Vec<DatabaseWorkload<'_>>>::new();
    let index = ProfileIndex::new(&world.store.profiles);
    let mut sets = pod_sets(world, pods, claimed);
    let idle = idle_sets(world, &index, pods);
    let mut releases = groups::take_releases(world, &index, &mut sets, idle);
    for set in sets {
        if let Some(workload) = recognise(set, world) {
            let key = (workload.set.namespace, grouping_key(&workload));
            found.entry(key).or_default().push(workload);
        }
    }
    releases.extend(found.into_values().flat_map(DatabaseRelease::from_workloads));
    releases.sort_by_key(DatabaseRelease::namespace);
    let evaluators: Vec<Evaluator> = index.profiles.iter().map(|_| Evaluator::default()).collect();
    let evaluators = evaluators.as_slice();
    // Each release scans all the releases passed to it, and only those in its namespace are
    // relevant.
    let namespaces = releases.chunk_by(|one, other| one.namespace() == other.namespace());
    let groups = namespaces
        .flat_map(|all| all.iter().filter_map(move |it| it.group(world, all, evaluators)));
    groups.collect()
}

/// Returns the key that groups workloads into a database: the Helm release if the database spans
/// several workloads, otherwise the workload itself.
fn grouping_key(workload: &DatabaseWorkload<'_>) -> String {
    let DatabaseWorkload { set, engine, role: part, .. } = workload;
    if let Some(node) = SearchNode::of(set, engine) {
        return format!("cluster {}", node.cluster);
    }
    let instance = set.first_label(&INSTANCE_LABELS);
    let components = set.components();
    let spans_workloads = match engine::replication_model(engine) {
        _ if *part == WorkloadRole::Coordinator => false,
        ReplicationModel::Sharded => true,
        ReplicationModel::PrimaryReplica => workload_role::has_fixed_role(engine, &components),
        ReplicationModel::Consensus => workload_role::votes_with_others(engine, &components),
    };
    if spans_workloads && !instance.is_empty() {
        return format!("release {instance} {engine} {}", set.label("shard"));
    }
    if workload_role::has_fixed_role(engine, &components)
        && let Some(name) = set.application()
    {
        return format!("application {name} {engine}");
    }
    format!("{} {}", set.owner.kind, set.owner.name)
}

/// The detected engine of a workload, and the reason for it.
struct Detection {
    engine: String,
    reason: String,
    /// Whether the detection is a guess that may be wrong.
    is_guess: bool,
}

impl Detection {
    fn certain(engine: &str, reason: String) -> Self {
        Self { engine: engine.to_owned(), reason, is_guess: false }
    }
}

fn recognise<'s>(set: PodSet<'s>, world: &World<'_>) -> Option<DatabaseWorkload<'s>> {
    let detection = match declared_engine(&set, world) {
        Some((NONE, _)) => None,
        Some((declared, location)) => Some(declared_detection(&set, declared, location)),
        None => detect(&set),
    }?;
    let role = match SearchNode::of(&set, &detection.engine) {
        Some(node) => node.is_member().then_some(WorkloadRole::Member)?,
        None => workload_role::classify(&detection.engine, &set.components()),
    };
    let coordinates = role == WorkloadRole::Coordinator;
    let also_holds_data = coordinates && !is_dedicated(&set);
    let doubt = detection.is_guess.then(|| {
        let Detection { engine, reason, .. } = &detection;
        format!("it is assumed to be {engine} because it is {reason}; annotate it with {OVERRIDE}")
    });
    let probably = if detection.is_guess { "probably: " } else { "" };
    Some(DatabaseWorkload {
        reason: format!("{probably}{}", detection.reason),
        engine: detection.engine,
        doubt,
        role: if also_holds_data { WorkloadRole::Member } else { role },
        size: set.size(world),
        coordinates,
        set,
    })
}

/// Returns the detection for a declared engine. An unknown engine is taken to elect its leader, so
/// a misspelled one would remove the protection of a detected primary. It is ignored then.
fn declared_detection(set: &PodSet<'_>, declared: &str, location: &str) -> Detection {
    let known = engine::by_name(declared);
    let has_primary =
        |it: &Detection| engine::replication_model(&it.engine) == ReplicationModel::PrimaryReplica;
    let is_unknown = known.is_none() && !engine::engines().contains(&declared);
    match is_unknown.then(|| detect(set)).flatten().filter(has_primary) {
        Some(detected) => Detection {
            reason: format!("{}, and {declared:?} is not a known engine", detected.reason),
            is_guess: true,
            ..detected
        },
        None => Detection::certain(
            known.unwrap_or(declared),
            format!("{OVERRIDE}={declared}{location}"),
        ),
    }
}

/// Whether the user declared that a workload is not a database.
pub(in crate::model::inventory) fn is_opted_out(set: &PodSet<'_>, world: &World<'_>) -> bool {
    let own = set.annotation_or_label(OVERRIDE);
    own.or_else(|| set.namespace_annotation_or_label(world, OVERRIDE)) == Some(NONE)
}

/// Returns the engine that the user declared, and a message suffix for where it was declared.
fn declared_engine<'m>(set: &PodSet<'m>, world: &World<'m>) -> Option<(&'m str, &'static str)> {
    if let Some(mark) = set.annotation_or_label(OVERRIDE) {
        return Some((mark, ""));
    }
    let is_stateful = set.is_stateful() || set.has_persistent_volumes();
    let mark = set.namespace_annotation_or_label(world, OVERRIDE)?;
    (is_stateful && !is_auxiliary(set)).then_some((mark, " on its namespace"))
}

/// Whether a workload is a batch job, or supports a database instead of being one.
fn is_auxiliary(set: &PodSet<'_>) -> bool {
    // An application called `metrics` may be the exporter of a database, or the database that stores them.
    let main_image = set.containers().first().map(|container| &container.image);
    let runs_engine =
        set.is_stateful() && main_image.is_some_and(|image| engine::by_image(image).is_some());
    let names = NAME_LABELS.iter().map(|key| set.label(key));
    let names = names.filter(|name| !(runs_engine && *name == "metrics"));

    let components: Vec<&str> = set.components().into_iter().chain(names).collect();
    set.is_batch() || workload_role::is_auxiliary(&components)
}

/// Detects the engine from a workload's labels, images and ports.
fn detect(set: &PodSet<'_>) -> Option<Detection> {
    if is_auxiliary(set) {
        return None;
    }
    let components = set.components();
    let named = engine_from_labels(set)
        .map(|(engine, label)| (engine::component_engine(engine, &components), label));
    if sentinel::is_sentinel(set, named.as_ref().map(|it| it.0)) {
        return Some(Detection::certain(SENTINEL, "pods that run a Sentinel".to_owned()));
    }
    let part = named.as_ref().map(|it| workload_role::classify(it.0, &components));
    if part == Some(WorkloadRole::Auxiliary) {
        return None;
    }
    let search_node = named.as_ref().and_then(|(engine, _)| SearchNode::of(set, engine));
    let votes = set.is_stateful()
        && (part == Some(WorkloadRole::Voter) || search_node.is_some_and(SearchNode::only_votes));
    if !votes && !set.has_persistent_volumes() {
        return None;
    }
    let kind = &set.owner.kind;
    let article = if kind.starts_with(VOWELS) { "an" } else { "a" };
    let with_volumes = |engine, rest: String, probable| Detection {
        is_guess: probable,
        ..Detection::certain(engine, format!("{article} {kind} with volumes{rest}"))
    };
    if let Some((engine, label)) = named {
        let rest = format!(", labelled {label}");
        return Some(with_volumes(engine, rest, !set.is_stateful()));
    }
    let (engine, clue) = guess_engine(set)?;
    Some(with_volumes(engine, format!(" that {clue}"), true))
}

/// Returns the engine that a label names, and that label.
fn engine_from_labels(set: &PodSet<'_>) -> Option<(&'static str, String)> {
    let found = |key: &&str, read: fn(&str) -> Option<&'static str>| {
        let value = set.label(key);
        Some((read(value)?, format!("{key}={value}")))
    };
    let names = NAME_LABELS.iter().find_map(|key| found(key, engine::by_name));
    names.or_else(|| CHART_LABELS.iter().find_map(|key| found(key, engine::by_chart)))
}

/// Guesses the engine from an image, or failing that from a port or a variable.
fn guess_engine(set: &PodSet<'_>) -> Option<(&'static str, String)> {
    let is_server =
        |it: &&ContainerSummary| !workload_role::is_auxiliary(&[engine::basename(&it.image)]);
    let by_image = |container: &ContainerSummary| {
        let image = &container.image;
        Some((engine::by_image(image)?, format!("runs \"{image}\"")))
    };
    let by_port = |container: &ContainerSummary| {
        let mut ports = container.ports.iter().map(|it| it.number);
        ports.find_map(|port| Some((engine::by_port(port)?, format!("listens on port {port}"))))
    };
    let containers = || set.containers().iter().filter(is_server);
    let found = containers().find_map(by_image);
    // A later container with the variable is a sidecar that reads the files.
    let by_variable = || {
        let name = set.containers().first().filter(is_server)?.data_variable.as_ref()?;
        Some((engine::by_variable(name)?, format!("sets {name}")))
    };
    found.or_else(|| containers().find_map(by_port)).or_else(by_variable)
}

/// Whether the pods only coordinate other members and hold no data.
fn is_dedicated(set: &PodSet<'_>) -> bool {
    let containers = set.containers().iter();
    let dedicated = containers.clone().any(|it| it.dedicated);
    // A Kafka controller that is not also a broker only listens for other controllers.
    let mut ports = containers.flat_map(|it| &it.ports).peekable();
    let listens = ports.peek().is_some();
    let controller_ports = ["controller", "metrics"];
    let controller_only = listens && ports.all(|it| controller_ports.contains(&it.name.as_str()));
    dedicated || controller_only
}
