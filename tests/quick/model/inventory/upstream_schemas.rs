//! The custom resources in the test worlds hold only what an API server would store, according to
//! the CRDs that the database operators publish.

use std::collections::BTreeMap;
use std::fs;

use firebreak::base::object::Object;
use firebreak::base::yaml;
use firebreak::model::inventory::families;
use firebreak::model::inventory::typed_fields;
use serde_json::{Value, json};

use crate::support::source::root;
use crate::support::spec::{OFF_SCHEMA_WORLD, sections, spec_files};
use crate::support::upstream_crds::{entries, problems, schemas, violations};
use crate::support::world::World;

/// Returns the location and objects of each world, and whether it is marked as off-schema.
fn worlds() -> Vec<(String, Vec<Object>, bool)> {
    let mut worlds = Vec::new();
    for path in spec_files(&root().join("tests/spec/databases")) {
        let text = fs::read_to_string(&path).unwrap();
        let blocks = sections(&text).into_iter().flat_map(|it| it.blocks);
        for block in blocks.filter(|it| it.info.starts_with("yaml world")) {
            let line = text[..block.range.start].lines().count();
            let location = format!("{}:{line}", path.display());
            let objects = World::from_yaml(&text[block.range]).to_objects();
            worlds.push((location, objects, block.info == OFF_SCHEMA_WORLD));
        }
    }
    for directory in ["examples/world", "tests/data/worlds", "tests/data/experiments/world"] {
        for path in entries(&root().join(directory)) {
            let text = fs::read_to_string(&path).unwrap();
            let documents = yaml::read(&text, usize::MAX).into_iter();
            let values = documents.map(|it| it.unwrap().value).flat_map(|value| {
                let items = value["items"].as_array().cloned();
                items.unwrap_or_else(|| vec![value])
            });
            let objects = values.map(|it| Object::new(it).unwrap()).collect();
            worlds.push((path.display().to_string(), objects, false));
        }
    }
    worlds
}

#[test]
#[ignore = "needs upstream"]
fn custom_resources_in_worlds_fit_their_crds() {
    let schemas = schemas();
    for family in families() {
        let mut known = schemas.keys();
        let has_crd = known.any(|[group, kind, _]| group == family.group && kind == family.kind);
        assert!(has_crd, "no CRD for {}", family.kind);
    }
    let mut checked = 0;
    let mut failures = Vec::new();
    for (location, objects, is_off_schema) in worlds() {
        let found: Vec<_> = objects.iter().filter_map(|it| problems(&schemas, it)).collect();
        checked += found.len();
        match (is_off_schema, found.concat().as_slice()) {
            (true, []) => failures.push(format!("{location}: is marked as off-schema, but fits")),
            (true, _) => {}
            (false, found) => failures.extend(found.iter().map(|it| format!("{location}: {it}"))),
        }
    }
    println!("checked {checked} custom resources");
    assert!(checked > 400, "only {checked} custom resources were found");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn pruned_fields_and_wrong_types_are_violations() {
    let schema = json!({"properties": {
        "spec": {"x-kubernetes-preserve-unknown-fields": true},
        "status": {"properties": {"sizes": {"type": "array", "items": {"type": "integer"}}}}}});
    let value = json!({"spec": {"any": 1}, "status": {"observedGeneration": 1, "sizes": [1, "2"]}});
    let expected =
        [".status.observedGeneration would be pruned", ".status.sizes[] cannot be \"2\""];
    assert_eq!(violations(&schema, &value, ""), expected);
}

/// Whether a schema has a field at these steps. One that lists no properties may have any.
fn has_field(schema: &Value, steps: &[&str]) -> bool {
    let Some((step, rest)) = steps.split_first() else { return true };

    if let Some(properties) = schema["properties"].as_object() {
        let mut fields = properties.iter().filter(|(name, _)| *step == "*" || name == step);
        return fields.any(|(_, field)| has_field(field, rest));
    }
    match [&schema["items"], &schema["additionalProperties"]]
        .into_iter()
        .find(|entry| entry.is_object())
    {
        Some(entry) => has_field(entry, rest),
        None => schema["type"] == "object",
    }
}

/// A misspelled key would read as absent.
#[test]
#[ignore = "needs upstream"]
fn each_field_that_is_read_into_a_struct_is_in_a_crd() {
    let schemas = schemas();
    let mut is_found = BTreeMap::<&str, bool>::new();

    for (group, kind, fields) in typed_fields() {
        // The kinds of a plugin have a group of their own, in the same domain.
        let (_, domain) = group.split_once('.').unwrap();
        let of_kind = schemas.iter().filter(|(key, _)| key[0].ends_with(domain) && key[1] == kind);
        let versions: Vec<&Value> = of_kind.map(|(_, schema)| schema).collect();
        assert!(!versions.is_empty(), "no CRD of {kind}");

        for field in fields {
            let steps: Vec<&str> = field.pointer.split('/').skip(1).collect();
            *is_found.entry(field.name.unwrap()).or_default() |=
                versions.iter().any(|schema| has_field(schema, &steps));
        }
    }

    assert!(is_found.len() > 150, "only {} fields", is_found.len());
    is_found.retain(|_, is_found| !*is_found);

    // The operator for MongoDB has added `status.snapshots` since the release whose CRDs these are.
    let newer = "firebreak::operators::percona::resources::Snapshot.name";
    assert_eq!(is_found.into_keys().collect::<Vec<_>>(), [newer]);
}
