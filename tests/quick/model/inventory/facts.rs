//! The inventory stores everything that a decision needs, whether its objects come from watches or
//! from a recording.

use std::fs;

use fastrand::Rng;
use firebreak::api::policy::GROUP;
use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request};
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::cli::terminal::yaml_text::to_yaml;
use firebreak::guard::judge::{Decision, Verdict, judge};
use firebreak::model::inventory::{
    ClusterCache, Inventory, families, trim_for_recording, watched_group_kinds, watched_kinds,
};
use serde_json::{Value, json};

use crate::support::examples::{default_policies, example_objects, example_requests};
use crate::support::objects::object;
use crate::support::upstream;
use crate::support::world::World;

/// Returns the recorded worlds in the repository.
fn worlds() -> Vec<Vec<Object>> {
    vec![
        example_objects(),
        World::from_yaml(include_str!("../../../data/worlds/pxc-cluster1.json")).to_objects(),
    ]
}

/// Returns the recorded worlds in the upstream data.
fn upstream_worlds() -> Vec<Vec<Object>> {
    let files = fs::read_dir(upstream::require().join("worlds")).unwrap();
    let mut paths: Vec<_> = files.map(|file| file.unwrap().path()).collect();
    paths.retain(|it| it.extension() == Some("json".as_ref()));
    paths.sort();
    assert!(!paths.is_empty(), "no upstream worlds found");
    let texts = paths.iter().map(|it| fs::read_to_string(it).unwrap());
    texts.map(|text| World::from_yaml(&text).to_objects()).collect()
}

fn recorded(objects: &[Object]) -> Inventory {
    World::from_objects(objects).live_inventory()
}

fn assert_same(one: &Inventory, other: &Inventory) {
    assert!(one.pods().eq(other.pods()));
    assert!(one.nodes().eq(other.nodes()));
    assert!(one.groups().eq(other.groups()));
    assert!(one.namespaces().eq(other.namespaces()));
    assert_eq!(one.budgets(), other.budgets());
    assert_eq!(one.active(), other.active());
    assert_eq!(one.unreadable(), other.unreadable());
    assert_eq!(one.referenced_objects(), other.referenced_objects());
}

/// Returns a copy of the object with fields that API servers, tools and users commonly add and that
/// firebreak does not read.
fn noisy(object: &Object) -> Object {
    let mut value = object.value().clone();
    let fields = json!({"f:metadata": {"f:labels": {"f:app": {}}}});
    value["metadata"]["managedFields"] = json!([{"manager": "kubectl", "fieldsV1": fields}]);
    value["metadata"]["annotations"]["kubectl.kubernetes.io/last-applied-configuration"] =
        json!(object.value().to_string());
    let containers = match object.reference().kind.as_str() {
        "Pod" => "/spec/containers",
        _ => "/spec/template/spec/containers",
    };
    let containers = value.pointer_mut(containers).and_then(Value::as_array_mut);
    for container in containers.into_iter().flatten() {
        container["resources"]["limits"]["cpu"] = json!("2");
        container["resources"]["claims"] = json!([{"name": "gpu"}]);
        if let Some(Value::Array(mounts)) = container.get_mut("volumeMounts") {
            mounts.push(json!({"name": "kube-api-access", "mountPath": "/var/run"}));
        }
        container["terminationMessagePath"] = json!("/dev/termination-log");
    }
    if object.is("", "Node") {
        value["status"]["images"] = json!([{"names": ["example/a@sha256:1"], "sizeBytes": 1}]);
    }
    if object.is("", "Pod") {
        value["status"]["containerStatuses"] = json!([{"name": "main", "restartCount": 0}]);
    }
    Object::new(value).unwrap()
}

#[test]
fn dropped_fields_do_not_affect_inventory_or_verdicts() {
    check_dropped_fields(&worlds());
}

#[test]
#[ignore = "needs upstream"]
fn dropped_fields_do_not_affect_inventory_or_verdicts_in_upstream_worlds() {
    check_dropped_fields(&upstream_worlds());
}

fn check_dropped_fields(worlds: &[Vec<Object>]) {
    let policies = default_policies();
    let requests = example_requests();
    for world in worlds {
        let noisy: Vec<Object> = world.iter().map(noisy).collect();
        let quiet = World::from_objects(world).cache();
        let loud = World::from_objects(&noisy).cache();
        let quiet = quiet.inventory();
        let loud = loud.inventory();
        assert!(quiet.pods().eq(loud.pods()));
        assert!(quiet.nodes().eq(loud.nodes()));
        assert!(quiet.groups().eq(loud.groups()));
        assert_eq!(quiet.budgets(), loud.budgets());
        assert_eq!(quiet.active(), loud.active());
        for (file, request) in &requests {
            let verdict = |inventory| judge(inventory, &policies, request, examples::now());
            assert_eq!(verdict(&quiet).explain(), verdict(&loud).explain(), "{file}");
        }
    }
}

#[test]
fn watched_and_recorded_inventories_are_equal() {
    check_watched_equals_recorded(&worlds());
}

#[test]
#[ignore = "needs upstream"]
fn watched_and_recorded_inventories_are_equal_in_upstream_worlds() {
    check_watched_equals_recorded(&upstream_worlds());
}

fn check_watched_equals_recorded(worlds: &[Vec<Object>]) {
    let mut rng = Rng::with_seed(7);
    for world in worlds {
        let expected = recorded(world);
        let mut shuffled = world.clone();
        rng.shuffle(&mut shuffled);
        let mut cluster = World::from_objects(&shuffled).cache();
        assert_same(&cluster.inventory(), &expected);
        // Remove and re-add half of the objects, put the rest again, and add and remove a stray
        // pod.
        for object in shuffled.iter().take(world.len() / 2) {
            cluster.remove(object.reference());
        }
        for object in shuffled {
            cluster.put(object);
        }
        let stray = object(json!({
            "apiVersion": "v1", "kind": "Pod", "metadata": {"name": "stray", "namespace": "db"}
        }));
        cluster.put(stray.clone());
        cluster.remove(stray.reference());
        assert_same(&cluster.inventory(), &expected);
    }
}

#[test]
fn trimmed_objects_give_the_same_inventory_and_round_trip() {
    check_trimmed_objects(&worlds());
}

#[test]
#[ignore = "needs upstream"]
fn trimmed_objects_give_the_same_inventory_and_round_trip_in_upstream_worlds() {
    check_trimmed_objects(&upstream_worlds());
}

fn check_trimmed_objects(worlds: &[Vec<Object>]) {
    for world in worlds {
        let noisy: Vec<Object> = world.iter().map(noisy).collect();
        let excerpts: Vec<Object> = noisy.iter().filter_map(trim_for_recording).collect();
        assert_same(&recorded(&excerpts), &recorded(&noisy));
        assert_same(&World::from_objects(&excerpts).cache().inventory(), &recorded(&noisy));
        let again: Vec<Object> = excerpts.iter().filter_map(trim_for_recording).collect();
        assert_eq!(again, excerpts);
        let mut text = String::new();
        for excerpt in &excerpts {
            text += "---\n";
            text += &to_yaml(excerpt).unwrap();
        }
        let read = ManifestReader::default().read_text("world.yaml", &text);
        assert_eq!(read.failures, []);
        let read: Vec<Object> = read.manifests.into_iter().map(|it| it.object).collect();
        assert_eq!(read, excerpts);
    }
}

/// Strings that YAML could parse as something else.
const AMBIGUOUS_STRINGS: &[&str] = &[
    "",
    " ",
    "n",
    "y",
    "on",
    "No",
    "~",
    "null",
    "007",
    "0o7",
    "0x1f",
    "1e3",
    "1_000",
    "12:30",
    "1:2:3",
    ".5",
    "5.",
    "-",
    "- a",
    "a: b",
    "a #b",
    "#b",
    "*a",
    "&a",
    "!a",
    "%a",
    "@a",
    "`a",
    "'a'",
    "\"a\"",
    "{a}",
    "[a]",
    "a\nb",
    "a\n",
    "\n",
    "\ta",
    "a\tb",
    "a ",
    " a",
    "---",
    "...",
    "=",
    "<<",
    "?",
    "? a",
    ":",
    "|",
    ">",
    ".inf",
    ".NaN",
    "2026-11-21",
    "2026-11-21T10:00:00Z",
    "+1",
    "-1",
    "1.0",
    "a\u{85}b",
    "\u{feff}a",
    "é",
    "a\u{2028}b",
    "a\rb",
    "\u{7}",
    "TRUE",
    "a,b",
    "1e400",
    "0b1",
    "a\n\n b\n",
];

#[test]
fn ambiguous_strings_round_trip_through_yaml() {
    let long = "word ".repeat(60);
    for text in AMBIGUOUS_STRINGS.iter().copied().chain([long.as_str()]) {
        let metadata =
            json!({"name": "a", "namespace": "b", "annotations": {text: text, "k": text}});
        let value = json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {"list": [text, [text]]}});
        let original = object(value);
        let read = ManifestReader::default().read_text("a.yaml", &to_yaml(&original).unwrap());
        assert_eq!(read.failures, [], "{text:?}");
        assert_eq!(read.manifests[0].object, original, "{text:?}");
    }
}

#[test]
fn relist_replaces_cached_objects_of_its_kind() {
    check_relist(&worlds());
}

#[test]
#[ignore = "needs upstream"]
fn relist_replaces_cached_objects_of_its_kind_in_upstream_worlds() {
    check_relist(&upstream_worlds());
}

fn check_relist(worlds: &[Vec<Object>]) {
    for world in worlds {
        let expected = recorded(world);
        let mut cluster = ClusterCache::default();
        let mut kinds: Vec<(&str, &str)> = world
            .iter()
            .map(|it| (it.reference().group.as_str(), it.reference().kind.as_str()))
            .collect();
        kinds.sort_unstable();
        kinds.dedup();
        for (group, kind) in kinds {
            let of_kind = world.iter().filter(|it| it.is(group, kind)).cloned();
            let of_kind: Vec<Object> = of_kind.collect();
            cluster.replace_kind(group, kind, World::from_objects(&of_kind).cache());
        }
        assert_same(&cluster.inventory(), &expected);
        assert_eq!(cluster.count("", "Pod"), expected.pods().len());
        cluster.replace_kind("", "Pod", ClusterCache::default());
        assert_eq!(cluster.inventory().pods().len(), 0);
    }
}

#[test]
fn reservations_count_in_addition_to_live_chaos() {
    let kill = request_named("api-pod-kill");
    let mut objects = example_objects();
    objects.push(kill.object.clone().unwrap());
    let inventory = recorded(&objects);
    assert_eq!(inventory.active().len(), 1);
    let more = inventory.with_reserved(inventory.active().to_vec(), vec!["unreadable".to_owned()]);
    assert_eq!((inventory.active().len(), more.active().len()), (1, 2));
    assert_eq!(more.unreadable(), ["unreadable"]);
    assert!(more.pods().eq(inventory.pods()));
    let none = inventory.with_reserved(Vec::new(), vec!["unreadable".to_owned()]);
    assert_eq!(none.active(), inventory.active());
    assert_eq!(none.unreadable(), ["unreadable"]);
}

#[test]
fn removed_objects_are_neither_counted_nor_recorded() {
    let rows = [
        ("v1", "Node", "", 1),
        ("v1", "Service", "db", 1),
        ("rbac.authorization.k8s.io/v1", "Role", "db", 1),
        ("v1", "ConfigMap", "db", 0),
    ];
    for (version, kind, namespace, per_object) in rows {
        let named = |name: &str| {
            object(json!({"apiVersion": version, "kind": kind,
                "metadata": {"name": name, "namespace": namespace}}))
        };
        let first = named("a");
        let group = first.reference().group.as_str();
        let counts = |cluster: &ClusterCache| {
            let recorded = cluster.inventory().trimmed_objects().unwrap().objects(|_| true);
            [cluster.count(group, kind), recorded.len()]
        };
        let mut cluster = ClusterCache::recording();
        cluster.put(first.clone());
        cluster.put(named("b"));
        let list = cluster.clone();
        cluster.remove(first.reference());
        assert_eq!(counts(&cluster), [per_object; 2], "{kind}");
        cluster.put(named("c"));
        cluster.put(named("d"));
        cluster.replace_kind(group, kind, list);
        assert_eq!(counts(&cluster), [2 * per_object; 2], "{kind}");
    }
}

fn request_named(name: &str) -> Request {
    let mut all = example_requests().into_iter();
    let found = all.find(|(file, _)| file.contains(name));
    found.unwrap_or_else(|| panic!("example {name} not found")).1
}

/// Ranks the decision of a verdict; `Allow` is the lowest.
fn strictness(verdict: &Verdict) -> u8 {
    match verdict.decision {
        Decision::Allow => 0,
        Decision::Warn => 1,
        Decision::Deny => 2,
    }
}

/// Returns a Chaos Mesh object as it is stored some time after it was applied, with its fault
/// injected.
fn injected(chaos: &Object, inventory: &Inventory) -> Object {
    let experiment = firebreak::chaos::read(chaos, inventory.referenced_objects());
    let experiment = experiment.unwrap().unwrap();
    let blast = firebreak::guard::blast::measure(&experiment, inventory);
    let record = |id: &firebreak::model::inventory::PodId| {
        let pod = inventory.pod(*id);
        json!({"id": format!("{}/{}", pod.namespace, pod.name), "phase": "Injected"})
    };
    let records: Vec<Value> = blast.witness.iter().map(record).collect();
    let mut value = chaos.value().clone();
    value["metadata"]["creationTimestamp"] = json!("2026-11-21T09:58:00Z");
    value["status"]["experiment"] = json!({"containerRecords": records, "desiredPhase": "Run"});
    object(value)
}

#[test]
fn updated_chaos_object_is_not_counted_twice() {
    let world = example_objects();
    let policies = default_policies();
    let inventory = recorded(&world);
    let mut rejudged = 0;
    for (file, request) in example_requests() {
        let Some(chaos) = request.object.clone() else {
            continue;
        };
        if !chaos.is("chaos-mesh.org", "PodChaos") && !chaos.is("chaos-mesh.org", "NetworkChaos") {
            continue;
        }
        let first = judge(&inventory, &policies, &request, examples::now());
        let live = injected(&chaos, &inventory);
        let objects: Vec<Object> = world.iter().chain([&live]).cloned().collect();
        let with_live = recorded(&objects);
        let update = Request {
            operation: Operation::Update,
            old_object: Some(object({
                let mut value = live.value().clone();
                value["metadata"]["annotations"]["experiment.chaos-mesh.org/pause"] = json!("true");
                value
            })),
            object: Some(live),
            ..request
        };
        let second = judge(&with_live, &policies, &update, examples::now());
        assert!(strictness(&second) <= strictness(&first), "{file}: {}", second.explain());
        rejudged += usize::from(second.passed.is_none());
    }
    assert!(rejudged > 10, "only {rejudged} updates were judged");
}

#[test]
fn objects_with_the_same_name_differ_by_creation_time() {
    let chaos = request_named("api-pod-kill").object.unwrap();
    let mut objects = example_objects();
    let live = injected(&chaos, &recorded(&objects));
    objects.push(live.clone());
    let inventory = recorded(&objects);
    let created_at = |at: &str| {
        let mut value = live.value().clone();
        value["metadata"]["creationTimestamp"] = json!(at);
        object(value)
    };
    let other_live_count = |object: &Object| inventory.without(object).active().len();
    let all = inventory.active().len();
    assert_eq!(other_live_count(&live), all.saturating_sub(1));
    assert_eq!(
        other_live_count(&chaos),
        all.saturating_sub(1),
        "an object without a creationTimestamp matches by name"
    );
    assert_eq!(other_live_count(&created_at("2026-11-21T09:59:00Z")), all);
}

#[test]
fn every_kind_that_is_read_is_watched() {
    let all = watched_kinds();
    assert!(all.is_sorted_by_key(|it| (it.group, it.kind)));
    let is_watched =
        |group: &str, kind: &str| all.iter().any(|it| (it.group, it.kind) == (group, kind));
    for family in families() {
        assert!(is_watched(family.group, family.kind), "{family:?}");
    }
    for (group, kind) in firebreak::chaos::live_kinds() {
        assert!(is_watched(group, kind), "{kind} in group {group} is not watched");
    }
    for kind in ["BlastRadiusPolicy", "Exemption"] {
        assert!(is_watched(GROUP, kind));
    }
    assert!(!is_watched("", "Secret") && !is_watched("argoproj.io", "Workflow"));
    assert!(all.iter().all(|it| !it.why.is_empty()));
    let built_in = |kind: &str| all.iter().any(|it| it.kind == kind && it.is_built_in());
    assert!(built_in("Pod") && built_in("PodDisruptionBudget"));
    assert!(!built_in("VolumeSnapshot") && !built_in("PodChaos"));
    assert_eq!(watched_group_kinds().count(), all.len());
}

#[test]
fn dropped_annotation_matches_any_selector_value() {
    let mut objects = example_objects();
    objects.retain(|it| !it.is("chaos-mesh.org", "PodChaos"));
    let chaos = |annotation: &str| {
        object(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "x", "namespace": "percona"},
            "spec": {"action": "pod-kill", "mode": "all", "selector": {
                "namespaces": ["percona"], "annotationSelectors": {annotation: "x"}
            }}
        }))
    };
    let inventory = recorded(&objects);
    let hit = |annotation: &str| {
        let chaos = chaos(annotation);
        let read = firebreak::chaos::read(&chaos, inventory.referenced_objects());
        firebreak::guard::blast::measure(&read.unwrap().unwrap(), &inventory).pods
    };
    assert_eq!(hit("example.com/none"), 0);
    assert!(hit("kubectl.kubernetes.io/last-applied-configuration") > 5);
    assert!(hit("cni.projectcalico.org/podIP") > 5);
}

/// The judge relies on this to ignore live chaos in other namespaces.
#[test]
fn pods_of_a_group_or_pdb_are_in_its_namespace() {
    check_pod_namespaces(&worlds());
}

#[test]
#[ignore = "needs upstream"]
fn pods_of_a_group_or_pdb_are_in_its_namespace_in_upstream_worlds() {
    check_pod_namespaces(&upstream_worlds());
}

fn check_pod_namespaces(worlds: &[Vec<Object>]) {
    for inventory in worlds.iter().map(|objects| recorded(objects)) {
        let all_in = |namespace: &str, pods: &[firebreak::model::inventory::PodId]| {
            pods.iter().all(|pod| inventory.pod(*pod).namespace == namespace)
        };
        for (_, group) in inventory.groups() {
            assert!(all_in(&group.namespace, &group.members), "{group}");
        }
        for budget in inventory.budgets() {
            assert!(all_in(&budget.namespace, &budget.pods), "{}", budget.name);
        }
        for (_, pod) in inventory.pods() {
            assert_eq!(pod.namespace, inventory.group(pod.group).namespace);
        }
    }
}
