//! Custom resources of databases with an unexpected value in each field in turn.

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::model::inventory::{Inventory, Origin};

use crate::support::mangle::{collect_paths, odd_values};
use crate::support::source;
use crate::support::spec::sections;
use crate::support::world::World;

/// Returns every object in the `yaml world` blocks of `tests/spec/databases`.
fn spec_objects() -> Vec<Object> {
    let root = source::root().join("tests/spec/databases");
    let mut found: Vec<Object> = Vec::new();
    for entry in std::fs::read_dir(root).unwrap() {
        let path = entry.unwrap().path();
        let text = std::fs::read_to_string(&path).unwrap();
        let blocks = sections(&text).into_iter().flat_map(|it| it.blocks);
        for block in blocks.filter(|block| block.info.starts_with("yaml world")) {
            found.extend(World::from_yaml(&text[block.range]).to_objects());
        }
    }
    found
}

#[test]
fn malformed_resources_still_produce_an_inventory() {
    const PATH_PREFIXES: [&str; 3] = ["/spec", "/status", "/metadata/"];
    let oddities = odd_values();
    let mut seen = BTreeSet::new();
    let mut group_count = 0;
    for object in spec_objects() {
        let mut paths = Vec::new();
        collect_paths(object.value(), "", &mut paths);
        paths.retain(|path| PATH_PREFIXES.iter().any(|top| path.starts_with(top)));
        paths.retain(|path| seen.insert((object.reference().kind.clone(), path.clone())));
        for (path, oddity) in
            paths.iter().flat_map(|path| oddities.iter().map(move |odd| (path, odd)))
        {
            let mut value = object.value().clone();
            *value.pointer_mut(path).unwrap() = oddity.clone();
            // Skip mutations that leave the object without a valid name.
            let Ok(mangled) = Object::new(value) else {
                continue;
            };
            for origin in [Origin::Recorded, Origin::Manifests] {
                let inventory = Inventory::from_objects(std::slice::from_ref(&mangled), origin);
                group_count += inventory.groups().len();
            }
        }
    }
    assert!(group_count > 1_000, "{group_count}");
}
