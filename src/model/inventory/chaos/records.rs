//! Reads the records in which Chaos Mesh keeps the state of each target of an experiment.

use jiff::Timestamp;
use serde_json::Value;

use crate::base::object::Object;
use crate::chaos::{Experiment, FaultTarget, Lifetime};
use crate::model::inventory::{Inventory, PodId};

/// Returns the injection times from the events in the records.
pub(crate) fn injection_times(records: &[Value]) -> impl Iterator<Item = Timestamp> {
    let events = records.iter().filter_map(|it| it.get("events")?.as_array());
    let has_field = |it: &Value, key: &str, expected: &str| {
        it.get(key).and_then(Value::as_str) == Some(expected)
    };
    let applied = events.flatten().filter(move |it| {
        has_field(it, "operation", "Apply") && has_field(it, "type", "Succeeded")
    });
    applied.filter_map(|it| it.get("timestamp")?.as_str()?.parse().ok())
}

/// Returns the Chaos Mesh records of the pods that an experiment affects.
pub(crate) fn records(object: &Object) -> Option<&[Value]> {
    let records = object.value().pointer("/status/experiment/containerRecords");
    records.and_then(Value::as_array).map(Vec::as_slice)
}

/// Whether the records show that a fault is, or will be, injected.
pub(super) fn is_injecting(experiment: &Experiment, records: &[Value], stopped: bool) -> bool {
    let phase = |record: &Value| record.get("phase").and_then(Value::as_str).map(str::to_owned);
    let all = |wanted: &str| records.iter().all(|record| phase(record).as_deref() == Some(wanted));
    let instant = experiment.faults.iter().all(|fault| fault.lifetime == Lifetime::Instant);
    if instant { !all("Injected") } else { !(stopped && all("Not Injected")) }
}

/// Whether its records name machines, or pods of another cluster. Its targets in this cluster then
/// follow from its spec alone.
pub(super) fn hits_machines(experiment: &Experiment) -> bool {
    let mut faults = experiment.faults.iter();
    faults.any(|fault| matches!(fault.aim, FaultTarget::Nodes(_) | FaultTarget::Unknown(_)))
}

/// Returns the pods that the records name, as `namespace/pod` or `namespace/pod/container`.
pub(crate) fn pods(records: &[Value], inventory: &Inventory) -> Vec<PodId> {
    let found = records.iter().filter_map(|record| pod(record, inventory));
    let mut pods: Vec<PodId> = found.collect();
    pods.sort_unstable();
    pods.dedup();
    pods
}

pub(crate) fn pod(record: &Value, inventory: &Inventory) -> Option<PodId> {
    let mut parts = record.get("id")?.as_str()?.split('/');
    inventory.find_pod(parts.next()?, parts.next()?)
}
