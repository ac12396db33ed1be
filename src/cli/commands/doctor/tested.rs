//! Names the databases whose systems firebreak's tests have not run for real.

use std::collections::BTreeSet;

use super::report::{Check, Finding, Status};
use crate::model::inventory::{Inventory, TestLevel, TestedSystem};

pub(super) fn check(inventory: &Inventory) -> Option<Finding> {
    // The units of one database, such as its shards, give one line.
    let mut lines = BTreeSet::new();
    for (_, group) in inventory.groups().filter(|(_, group)| group.database.is_some()) {
        let system = TestedSystem::of_database(group, inventory);
        if system.level != TestLevel::Real {
            let name = format!("{} {}/{}", group.kind, group.namespace, group.name);
            lines.insert((system.has_run(), format!("{name}: {system}")));
        }
    }
    if lines.is_empty() {
        return None;
    }

    let message = "some databases are of systems that firebreak's tests have not run for real";
    let finding = Check::Databases
        .finding(Status::Note, message)
        .details(lines.into_iter().map(|(_, line)| line))
        .fix("before you rely on a verdict or on `undelete` for one of them, try that on a test database");
    Some(finding)
}
