//! The sets into which a PostgresCluster divides its members.

use std::collections::BTreeSet;

use serde_json::Value;

use crate::base::object::Object;
use crate::operators::{InstanceSets, pgbackrest, values_at};

pub(super) const LABEL: &str = "postgres-operator.crunchydata.com/instance-set";

pub(super) const INSTANCE_SETS: InstanceSets =
    InstanceSets { label: LABEL, names, removes_repositories: pgbackrest::removes_repositories };

/// Returns the names of the instance sets of a PostgresCluster.
fn names(cluster: &Object) -> BTreeSet<String> {
    let sets = values_at(cluster.value(), "spec.instances.*").into_iter().enumerate();
    sets.map(|(position, set)| name_of(position, set)).collect()
}

/// Returns the name of an instance set, which is its position by default.
pub(super) fn name_of(position: usize, set: &Value) -> String {
    match set["name"].as_str() {
        None | Some("") => format!("{position:02}"),
        Some(name) => name.to_owned(),
    }
}
