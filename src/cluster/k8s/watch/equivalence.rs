//! Tests that any sequence of changes gives the same facts, assessments and verdicts as a fresh build.

use std::collections::BTreeMap;
use std::path::Path;

use fastrand::Rng;
use jiff::Timestamp;
use serde_json::{Value, json};

use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Request, User};
use crate::base::yaml;
use crate::guard::judge::judge;
use crate::guard::policy::PolicySet;
use crate::model::assessment::{Assessment, Thresholds};
use crate::model::inventory::{ClusterCache, GroupId, Inventory, PodId, Updater};
use crate::recover::fields::merged;

const NOW: Timestamp = Timestamp::constant(1_796_000_000, 0);

const WITHOUT_ISOLATION: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: open}
spec: {limits: {database: {primary: Never}}}
";

fn parse(text: &str) -> Vec<Object> {
    yaml::read(text, usize::MAX)
        .into_iter()
        .flatten()
        .flat_map(|document| {
            document.value["items"].as_array().cloned().unwrap_or(vec![document.value])
        })
        .filter_map(|value| Object::new(value).ok())
        .collect()
}

/// Adds the objects of each directory that has pods.
fn read_worlds(directory: &Path, worlds: &mut BTreeMap<String, Vec<Object>>) {
    let mut paths: Vec<_> =
        std::fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()).collect();
    paths.sort();
    let mut objects = Vec::new();
    for path in paths {
        if path.is_dir() {
            read_worlds(&path, worlds);
        } else if path.extension().is_some_and(|extension| extension == "yaml") {
            objects.extend(parse(&std::fs::read_to_string(path).unwrap()));
        }
    }
    if objects.iter().any(|object| object.is("", "Pod")) {
        worlds.insert(directory.display().to_string(), objects);
    }
}

fn core_object(kind: &str, name: &str) -> Object {
    Object::new(json!({"apiVersion": "v1", "kind": kind, "metadata": {"name": name}})).unwrap()
}

/// Adds the nodes and namespaces that a world only names, so that each namespace gets its own section.
fn completed(world: Vec<Object>) -> Vec<Object> {
    let nodes = world
        .iter()
        .filter_map(|object| object.value()["spec"]["nodeName"].as_str())
        .chain(["a", "z"]);
    let namespaces = world
        .iter()
        .map(|object| object.reference().namespace.as_str())
        .filter(|name| !name.is_empty())
        .chain(["a"]);
    let mut added: Vec<Object> = nodes
        .map(|name| core_object("Node", name))
        .chain(namespaces.map(|name| core_object("Namespace", name)))
        .collect();
    added.retain(|object| world.iter().all(|own| own.reference() != object.reference()));
    added.sort_by_key(|object| object.reference().clone());
    added.dedup();
    [added, world].concat()
}

/// Returns another version of an object, or a copy with another name.
fn varied(object: &Object, random: &mut Rng) -> Object {
    let patches = [
        json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}}),
        json!({"status": null}),
        json!({"metadata": {"labels": null, "annotations": null}}),
        json!({"metadata": {"deletionTimestamp": NOW}}),
        json!({"metadata": {"name": format!("a{}", object.reference().name)}}),
        json!({"metadata": {"namespace": object.value()["metadata"].get("namespace").map(|_| "m")}}),
        json!({"spec": {"nodeName": "a", "unschedulable": true}}),
    ];
    Object::new(merged(object.value().clone(), &random.choice(patches).unwrap())).unwrap()
}

/// Replaces the IDs of one type in a `Debug` text with names, since the two builds number differently.
fn with_names(text: &str, start: &str, name: impl Fn(u32) -> String) -> String {
    let mut parts = text.split(start);
    let mut named = parts.next().unwrap().to_owned();
    for (id, rest) in parts.filter_map(|part| part.split_once(')')) {
        named.extend([&name(id.parse().unwrap()), rest]);
    }
    named
}

fn describe(inventory: &Inventory, policies: &PolicySet, request: &Request) -> Vec<String> {
    let mut lines = vec![
        format!("{:?}", judge(inventory, policies, request, NOW)),
        format!("{:?}", inventory.active()),
        format!("{:?}", inventory.unreadable()),
        format!("{:?}", inventory.past().len()),
        format!("{:?}", inventory.other_policy_api()),
        format!("{:?}", inventory.empty_workloads()),
        format!("{:?}", inventory.paused_databases()),
        format!("{:?}", inventory.released_volumes()),
        format!("{:?}", (inventory.budgets(), inventory.dependencies())),
    ];
    lines.extend(
        inventory.nodes().map(|(id, node)| format!("{node:?} {}", inventory.is_cordoned(id))),
    );
    lines.extend(
        inventory
            .pods()
            .map(|(id, pod)| format!("{:?}", (id, pod.group, pod.node, pod.healthy, &pod.owner))),
    );
    for (name, namespace) in inventory.namespaces() {
        let budgets: Vec<_> =
            inventory.budgets_in(name).map(|index| inventory.budget(index)).collect();
        let services: Vec<_> = inventory.services_in(name).collect();
        lines.push(format!(
            "{:?}",
            (namespace, budgets, services, inventory.network_policies_in(name))
        ));
    }
    for (id, group) in inventory.groups() {
        let supported: Vec<usize> = inventory.dependencies_in(id).collect();
        lines.push(format!(
            "{:?}",
            (
                group,
                inventory.data(id),
                inventory.definition(id),
                inventory.is_unrecognized(id),
                supported
            )
        ));
        if let Some(database) = Assessment::of_data(inventory, group, NOW) {
            lines.extend(database.health().problem());
            lines.extend(
                database
                    .problems(Thresholds::DEFAULT)
                    .iter()
                    .map(|problem| database.describe(problem)),
            );
        }
    }
    without_ids(&lines, inventory)
}

fn without_ids(lines: &[String], inventory: &Inventory) -> Vec<String> {
    let pod_name = |id| {
        let pod = inventory.pod(PodId(id));
        format!("{}/{}", pod.namespace, pod.name)
    };
    lines
        .iter()
        .map(|line| with_names(line, "PodId(", pod_name))
        .map(|line| with_names(&line, "GroupId(", |id| inventory.group_name(GroupId(id))))
        .collect()
}

/// Returns a fault in the pods of a namespace or a node, or the eviction of a pod.
fn random_request(world: &[Object], random: &mut Rng) -> Request {
    let pods: Vec<&Object> = world.iter().filter(|object| object.is("", "Pod")).collect();
    let pod = random.choice(pods).unwrap();
    let reference = pod.reference();
    let selector: Value = match random.u8(..3) {
        0 => return Request::eviction(&reference.namespace, &reference.name).unwrap(),
        1 => json!({"namespaces": [reference.namespace, "m"]}),
        _ => json!({"nodes": [pod.value()["spec"]["nodeName"]]}),
    };
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": {"name": "kill", "namespace": reference.namespace},
        "spec": {"action": "pod-kill", "mode": "fixed", "value": "2", "selector": selector}});
    Request::create(Object::new(chaos).unwrap(), User::named("engineer"))
}

/// Returns each change as an object, and whether it exists afterwards. Each object goes or changes once. Most come back
/// at once, so that the world keeps its databases.
fn random_changes(world: &[Object], random: &mut Rng) -> Vec<(Object, bool)> {
    let mut order: Vec<&Object> = world.iter().collect();
    random.shuffle(&mut order);

    let mut changes = Vec::new();
    for object in order {
        if random.bool() {
            changes.push((object.clone(), false));
        } else {
            changes.push((varied(object, random), true));
        }
        if random.u8(..8) > 0 {
            changes.push((object.clone(), true));
        }
    }
    changes
}

/// Replaces the kind of `object` with a new list, as after a watch has expired.
fn relist<'o>(
    object: &Object,
    present: impl Iterator<Item = &'o Object>,
    cluster: &mut ClusterCache,
    updater: &mut Updater,
) {
    let ObjectRef { group, kind, .. } = object.reference();
    let mut list = ClusterCache::default();
    for object in present.filter(|other| other.is(group, kind)) {
        list.put_borrowed(object);
    }

    for key in cluster.replace_kind(group, kind, list) {
        updater.note_at((group, kind), &key);
    }
}

fn check_changes(name: &str, world: &[Object], policies: &[PolicySet; 2], seed: u64) {
    let mut random = Rng::with_seed(seed);
    let mut cluster = ClusterCache::default();
    let mut updater = Updater::default();
    for object in world {
        cluster.put_borrowed(object);
    }
    updater.inventory(&cluster, |_, _| false);

    let changes = random_changes(world, &mut random);
    let mut is_isolated = false;
    let mut present: BTreeMap<&ObjectRef, &Object> =
        world.iter().map(|object| (object.reference(), object)).collect();
    for (object, exists) in &changes {
        if *exists {
            present.insert(object.reference(), object);
        } else {
            present.remove(object.reference());
        }

        if random.u8(..4) == 0 {
            relist(object, present.values().copied(), &mut cluster, &mut updater);
        } else if *exists {
            updater.note(object.reference());
            cluster.put_borrowed(object);
        } else {
            updater.note(object.reference());
            cluster.remove(object.reference());
        }
        if random.u8(..5) == 0 {
            continue;
        }
        is_isolated ^= random.u8(..8) == 0;
        let request = random_request(world, &mut random);
        let policies = &policies[usize::from(is_isolated)];
        let updated = updater.inventory(&cluster, |claim, inventory| {
            policies.excludes(&claim.target, &claim.source, inventory)
        });
        let updated = describe(&updated, policies, &request);
        let fresh = describe(&policies.isolate(&cluster.inventory()), policies, &request);
        for index in 0..updated.len().max(fresh.len()) {
            assert_eq!(
                updated.get(index),
                fresh.get(index),
                "{name}, after {}, FIREBREAK_SEED={seed}",
                object.reference()
            );
        }
    }
}

#[test]
fn any_changes_give_what_a_fresh_build_gives() {
    let seed = std::env::var("FIREBREAK_SEED").map_or(1, |text| text.parse().unwrap());
    let policies = [WITHOUT_ISOLATION, crate::guard::policy::BUILT_IN_POLICIES]
        .map(|text| PolicySet::in_force(&parse(text)));
    let mut worlds = BTreeMap::new();
    for directory in ["assessment", "assurance", "backup-evidence", "deletions", "risks", "teams"] {
        read_worlds(
            &Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/data").join(directory),
            &mut worlds,
        );
    }
    assert!(worlds.len() > 50, "{:?}", worlds.keys());
    for (name, world) in worlds {
        check_changes(&name, &completed(world), &policies, seed);
    }
}

#[test]
fn only_the_namespace_of_a_changed_pod_is_built_again() {
    let mut cluster = ClusterCache::default();
    let mut updater = Updater::default();
    let pods = ["cart", "shop", "web"]
        .map(|namespace| core_object("Pod", "server").in_namespace(namespace));
    for object in completed(pods.to_vec()) {
        cluster.put(object);
    }
    let before = updater.inventory(&cluster, |_, _| false);
    updater.note(pods[1].reference());
    updater.note(core_object("Node", "a").reference());
    let after = updater.inventory(&cluster, |_, _| false);
    let changed: Vec<String> =
        after.changed_groups(&before.revision()).map(|(_, group)| group.to_string()).collect();
    assert_eq!(changed, ["Pod shop/server"]);
}

#[test]
fn relist_builds_only_the_namespaces_in_which_it_differs() {
    let mut cluster = ClusterCache::default();
    let mut updater = Updater::default();
    let pod = |namespace, name| core_object("Pod", name).in_namespace(namespace);
    for object in completed(vec![pod("cart", "server"), pod("shop", "server")]) {
        cluster.put(object);
    }
    let before = updater.inventory(&cluster, |_, _| false);

    let listed = [pod("cart", "server"), pod("shop", "successor")];
    relist(&listed[0], listed.iter(), &mut cluster, &mut updater);
    let after = updater.inventory(&cluster, |_, _| false);

    let changed: Vec<String> =
        after.changed_groups(&before.revision()).map(|(_, group)| group.to_string()).collect();
    assert_eq!(changed, ["Pod shop/successor"]);
}
