//! Fuzzes the chaos readers with arbitrary manifests. Reading an object is deterministic, with and
//! without the other objects as references. The blast radius of every experiment can be measured,
//! both in the example cluster and in one built from the input.

#![no_main]

use std::sync::LazyLock;

use firebreak::base::object::Object;
use firebreak::chaos;
use firebreak::chaos::ReferencedObjects;
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::blast::measure;
use firebreak::model::inventory::{Inventory, Origin};
use libfuzzer_sys::fuzz_target;

static CLUSTER: LazyLock<Inventory> = LazyLock::new(|| {
    let world = examples::world().expect("examples should load").into_iter();
    let world: Vec<Object> = world.map(|it| it.object).collect();
    Inventory::from_objects(&world, Origin::Recorded)
});

fuzz_target!(|data: &str| {
    let read = ManifestReader::default().read_text("file.yaml", data);
    let objects: Vec<Object> = read.manifests.into_iter().map(|it| it.object).collect();
    let referenced = ReferencedObjects::of(&objects);
    let fuzzed = Inventory::from_objects(&objects, Origin::Recorded);
    for object in &objects {
        for references in [ReferencedObjects::NONE, &referenced] {
            let reading = chaos::read(object, references);
            assert_eq!(reading, chaos::read(object, references));
            if let Ok(Some(experiment)) = reading {
                for cluster in [&fuzzed, &*CLUSTER] {
                    let blast = measure(&experiment, cluster);
                    assert_eq!(blast, measure(&experiment, cluster));
                }
            }
        }
        let _ = chaos::read_removal(object, None);
    }
    for pair in objects.windows(2) {
        let _ = chaos::read_change(&pair[0], &pair[1]);
    }
});
