//! Any JSON as the ledger of a database: it is refused, or it is kept as it was read, and whoever holds
//! something in it can be counted.

#![no_main]

use std::sync::LazyLock;

use firebreak::cli::examples;
use firebreak::inventory::{Inventory, Origin};
use firebreak::object::Object;
use firebreak::ledger::Ledger;
use libfuzzer_sys::fuzz_target;

static CLUSTER: LazyLock<Inventory> = LazyLock::new(|| {
    let world = examples::world().expect("the examples").into_iter();
    let world: Vec<Object> = world.map(|it| it.object).collect();
    Inventory::from_objects(&world, Origin::Recorded)
});

fuzz_target!(|data: &[u8]| {
    let Ok(kept) = serde_json::from_slice(data) else {
        return;
    };
    let Ok(ledger) = Ledger::read(kept) else {
        return;
    };
    let again = Ledger::read(ledger.write()).expect("what was written");
    assert_eq!(again, ledger);
    for reservation in &ledger.reservations {
        let _ = reservation.live(&CLUSTER);
    }
});
