//! Fuzzes DatabaseProfiles. Any YAML is added to a small cluster, and each database that results has
//! only its own members as leaders and standbys. No pod is a member of two groups.

#![no_main]

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::base::yaml;
use firebreak::model::inventory::{Inventory, Origin, Writer};
use libfuzzer_sys::fuzz_target;

const PODS: &str = include_str!("../../../docs/examples/profiles/pods.yaml");

fuzz_target!(|text: &str| {
    let documents = [PODS, text].map(|it| yaml::read(it, 1 << 20));
    let documents = documents.into_iter().flatten().flatten();
    let objects: Vec<Object> = documents.filter_map(|it| Object::new(it.value).ok()).collect();
    let inventory = Inventory::from_objects(&objects, Origin::Recorded);
    let mut seen = BTreeSet::new();
    for (_, group) in inventory.groups() {
        assert!(group.members.iter().all(|it| seen.insert(*it)), "{group}");
        let Some(database) = &group.database else {
            continue;
        };
        let leaders = match &database.writer {
            Writer::Known(leaders) => leaders.as_slice(),
            Writer::Any { .. } | Writer::Unknown { .. } => &[],
        };
        let mut named = leaders.iter().chain(&database.standbys);
        assert!(named.all(|it| group.members.contains(it)), "{group}");
    }
});
