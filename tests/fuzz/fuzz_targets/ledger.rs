//! Fuzzes ledger parsing from JSON. A ledger is rejected, or it round-trips and each of its
//! reservations can be resolved against a cluster.

#![no_main]

use std::sync::LazyLock;

use firebreak::base::object::Object;
use firebreak::cli::inputs::examples;
use firebreak::guard::ledger::Ledger;
use firebreak::model::inventory::{Inventory, Origin};
use libfuzzer_sys::fuzz_target;

static CLUSTER: LazyLock<Inventory> = LazyLock::new(|| {
    let world = examples::world().expect("examples should load").into_iter();
    let world: Vec<Object> = world.map(|it| it.object).collect();
    Inventory::from_objects(&world, Origin::Recorded)
});

fuzz_target!(|data: &[u8]| {
    let Ok(spec) = serde_json::from_slice(data) else {
        return;
    };
    let Ok(ledger) = Ledger::from_spec(spec) else {
        return;
    };
    let reparsed = Ledger::from_spec(ledger.to_spec()).expect("serialized ledger should parse");
    assert_eq!(reparsed, ledger);
    for reservation in &ledger.reservations {
        let _ = reservation.live(&CLUSTER);
    }
});
