//! Whatever field holds a credential, the filter for snapshots, recordings and records drops it.

use std::collections::BTreeSet;

use base64::Engine as _;
use base64::prelude::{BASE64_STANDARD, BASE64_STANDARD_NO_PAD};
use firebreak::model::redact::{Redactor, remove_unlisted};
use serde_json::{Map, Value, json};

use crate::support::examples::example_requests;
use crate::support::objects::{blast_radius_policy, object, ready_pod, resource};
use crate::support::planted::Markers;
use crate::support::seeds::seeds;
use crate::support::spec::all_spec_objects;
use crate::support::upstream_crds::schemas;
use crate::support::world::World;

/// Returns objects of each kind that firebreak reads.
fn corpus() -> Vec<Value> {
    let mut objects = World::example().objects;
    for path in [
        "examples/databases",
        "tests/data/worlds/pxc-cluster1.json",
        "tests/data/restore-sources.yaml",
    ] {
        objects.extend(World::load(path).objects);
    }

    let requested = example_requests().into_iter().filter_map(|(_, request)| request.object);
    objects.extend(requested.chain(all_spec_objects()).map(|object| object.value().clone()));
    objects.retain(|object| {
        object["metadata"].is_object() && object["kind"] != "CustomResourceDefinition"
    });
    objects
}

/// Returns an object as a recording, a snapshot and a record have it.
fn written(value: &Value) -> String {
    let (requested, _) = Redactor::default().request(Some(&object(value.clone())), None);
    let snapshot = World::new([value.clone()]).snapshot().to_list();
    let mut record = value.clone();
    remove_unlisted(&mut record);

    json!([requested.unwrap().value(), snapshot, record]).to_string()
}

/// Plants markers in the fields that `chooses` picks, and returns the places of those that `write` lets through.
fn leaks(
    mut value: Value,
    chooses: &mut impl FnMut(bool) -> bool,
    write: fn(&Value) -> String,
) -> BTreeSet<String> {
    let mut markers = Markers::default();
    markers.plant(&mut value, chooses);
    markers.leaks(&write(&value))
}

#[test]
fn marker_in_every_field_stays_only_in_the_listed_ones() {
    let corpus = corpus();
    assert!(corpus.len() > 1_000, "only {} objects", corpus.len());

    let found: BTreeSet<String> =
        corpus.into_iter().flat_map(|value| leaks(value, &mut |_| true, written)).collect();
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn markers_in_the_commands_addresses_and_variables_of_valid_objects_stay_nowhere() {
    let found: BTreeSet<String> =
        corpus().into_iter().flat_map(|value| leaks(value, &mut |_| false, written)).collect();
    assert!(found.is_empty(), "{found:#?}");
}

/// A reader gets further into an object of which most is valid, and may then need more of its text.
#[test]
fn markers_in_a_few_fields_stay_only_in_the_listed_ones() {
    let corpus = corpus();
    let mut found = BTreeSet::new();

    for seed in seeds(crate::support::seeds::cases() * 5) {
        let mut rng = fastrand::Rng::with_seed(seed);
        let value = rng.choice(&corpus).unwrap().clone();
        found.extend(leaks(value, &mut |is_kept| !is_kept && rng.u8(..4) == 0, written));
    }
    assert!(found.is_empty(), "{found:#?}");
}

/// Returns a value that has every field of a schema.
fn instance(schema: &Value) -> Value {
    if schema["type"] == "array" {
        return json!([instance(&schema["items"])]);
    }
    if schema["type"] == "string" || schema["x-kubernetes-int-or-string"] == true {
        return "text".into();
    }

    let properties = schema["properties"].as_object().into_iter().flatten();
    let mut fields: Map<String, Value> =
        properties.map(|(key, field)| (key.clone(), instance(field))).collect();
    if schema["additionalProperties"].is_object() {
        fields.insert("free-form".to_owned(), instance(&schema["additionalProperties"]));
    } else if schema["x-kubernetes-preserve-unknown-fields"] == true {
        fields.insert("free-form".to_owned(), "text".into());
    }
    fields.into()
}

#[test]
#[ignore = "needs upstream"]
fn marker_in_every_field_of_the_operators_crds_stays_only_in_the_listed_ones() {
    let schemas = schemas();
    assert!(schemas.len() > 40, "only {} schemas", schemas.len());

    let mut found = BTreeSet::new();
    for ([group, kind, version], schema) in schemas {
        let mut value = instance(&schema);
        value["apiVersion"] = format!("{group}/{version}").into();
        value["kind"] = kind.into();
        value["metadata"] = json!({"name": "orders", "namespace": "shop"});
        found.extend(leaks(value, &mut |_| true, written));
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn markers_are_found_in_an_object_that_was_not_filtered() {
    let spec = json!({"spec": {"bootstrap": {"initdb": {"postInitSQL": ["CREATE ROLE app"]}}}});
    let cluster = resource("postgresql.cnpg.io/v1", "Cluster", "shop/orders", &spec);

    let found = leaks(cluster, &mut |_| true, Value::to_string);
    let expected = [
        "Cluster spec bootstrap initdb postInitSQL",
        "a new annotation",
        "the last applied configuration",
    ];
    assert_eq!(Vec::from_iter(found), expected);
}

#[test]
fn script_keeps_only_the_words_that_its_reader_needs() {
    let script = "psql -c \"ALTER ROLE app PASSWORD 'hunter2'\"\nkubectl --token=hunter3 delete pod orders-1";
    let container = json!({"name": "main", "image": "tools", "command": ["sh", "-c", script]});
    let spec = json!({"spec": {"template": {"spec": {"restartPolicy": "Never", "containers": [container]}}}});
    let job = object(resource("batch/v1", "Job", "shop/kill", &spec));

    let filtered = Redactor::default().object(&job);
    let script = filtered.value().pointer("/spec/template/spec/containers/0/command/2").unwrap();
    let script = script.as_str().unwrap();
    assert!(script.ends_with("delete pod orders-1") && !script.contains("hunter"), "{script}");
}

#[test]
fn manifest_in_base64_keeps_only_the_words_that_its_reader_needs() {
    let headers = json!({"replace": {"headers": {"Authorization": "Bearer hunter2"}}});
    let mut fault = json!({"target": "Request", "port": 80, "mode": "one", "selector": {"namespaces": ["shop"]}});
    json_patch::merge(&mut fault, &headers);
    let chaos =
        resource("chaos-mesh.org/v1alpha1", "HTTPChaos", "shop/auth", &json!({"spec": fault}));

    let script = format!(
        "echo {} | base64 -d | kubectl apply -f -",
        BASE64_STANDARD.encode(chaos.to_string())
    );
    let step =
        json!({"name": "apply", "container": {"image": "tools", "command": ["sh", "-c", script]}});
    let spec = json!({"spec": {"entrypoint": "apply", "templates": [step]}});
    let workflow = object(resource("argoproj.io/v1alpha1", "Workflow", "shop/auth", &spec));

    let filtered = Redactor::default().object(&workflow);
    let script = filtered.value().pointer("/spec/templates/0/container/command/2").unwrap();
    let encoded = script.as_str().unwrap().split([' ', '=']).max_by_key(|word| word.len()).unwrap();
    let decoded = String::from_utf8(BASE64_STANDARD_NO_PAD.decode(encoded).unwrap()).unwrap();
    assert!(decoded.contains("HTTPChaos") && !decoded.contains("hunter"), "{decoded}");
}

#[test]
fn annotation_stays_only_if_a_rule_names_it() {
    let annotations = json!({"metadata": {"annotations": {"tier": "gold", "dsn": "hunter2"}}});
    let rule = json!({"name": "Gold", "expression": "blast.pods.all(pod, pod.annotations['tier'] != 'gold')"});
    let world = World::new([ready_pod("shop/api", &annotations)]);
    let annotations_in =
        |world: &World| world.snapshot().objects[0]["metadata"]["annotations"].clone();

    assert_eq!(annotations_in(&world), json!({"tier": "(omitted)", "dsn": "(omitted)"}));

    let world = world.and(blast_radius_policy("gold", &json!({"rules": [rule]})));
    assert_eq!(annotations_in(&world), json!({"tier": "gold", "dsn": "(omitted)"}));
}

#[test]
fn update_still_differs_where_an_omitted_value_has_changed() {
    let cluster = |password: &str| {
        let env = json!([{"name": "SAME", "value": "hunter1"}, {"name": "NEW", "value": password}]);
        object(resource(
            "postgresql.cnpg.io/v1",
            "Cluster",
            "shop/orders",
            &json!({"spec": {"env": env}}),
        ))
    };

    let (new, old) =
        Redactor::default().request(Some(&cluster("hunter3")), Some(&cluster("hunter2")));
    let [new, old] = [new, old].map(|object| object.unwrap().value()["spec"]["env"].clone());
    assert_eq!(new[0], old[0]);
    assert_ne!(new[1], old[1]);
    assert!(!json!([new, old]).to_string().contains("hunter"));
}

#[test]
fn configuration_that_a_profile_searches_keeps_only_the_setting_it_looks_for() {
    let lines = ["min-replicas-to-write 1", "requirepass hunter2"];
    let spec = json!({"spec": {"redis": {"customConfig": lines}}});
    let failover = resource("databases.spotahome.com/v1", "RedisFailover", "shop/cache", &spec);

    let snapshot = World::new([failover]).snapshot();
    assert_eq!(
        snapshot.objects[0]["spec"]["redis"]["customConfig"],
        json!([lines[0], "(omitted)"])
    );
}

#[test]
fn option_that_is_called_secret_is_not_taken_for_the_name_of_one() {
    let global = json!({"repo1-s3-key-secret": "hunter2", "repo1-path": "/orders"});
    let spec = json!({"spec": {"backups": {"pgbackrest": {"global": global}}}});
    let cluster = resource(
        "postgres-operator.crunchydata.com/v1beta1",
        "PostgresCluster",
        "shop/orders",
        &spec,
    );

    let written = written(&cluster);
    assert!(written.contains("/orders") && !written.contains("hunter2"), "{written}");
}
