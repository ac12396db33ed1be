//! Status records, which list the pods that an experiment has selected. Once records exist, Chaos
//! Mesh does not evaluate the selector again: a running or resumed experiment acts on the recorded
//! pods.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::base::object::Object;
use crate::chaos::writes::RECORDS;
use crate::chaos::{Fault, FaultTarget, Mode, Namespaces, PodQuery, Selection, Target};

/// `selectorKey` of the records for the `target` side of a NetworkChaos.
const TARGET_SELECTOR_KEY: &str = ".Target";

/// Field path of the selector for the `target` side.
const TARGET_SELECTOR_PATH: &str = "spec.target.selector";

/// Retargets the faults at the pods in the records of `object`, if it has any.
pub(super) fn retarget(faults: &mut [Fault], object: &Object) {
    let records = object.at(RECORDS).and_then(Value::as_array);
    let Some(records) = records.filter(|records| !records.is_empty()) else {
        return;
    };
    let text = |record: &Value, key: &str| {
        let value = record.get(key).and_then(Value::as_str);
        value.unwrap_or_default().to_owned()
    };
    let (targets, sources): (Vec<&Value>, Vec<&Value>) =
        records.iter().partition(|record| text(record, "selectorKey") == TARGET_SELECTOR_KEY);
    let ids = |records: &[&Value]| records.iter().map(|it| text(it, "id")).collect::<Vec<_>>();
    let mut sources = ids(&sources);
    let mut targets = ids(&targets);
    // If one side has no records, Chaos Mesh disrupts all traffic of the other.
    if sources.is_empty() {
        std::mem::swap(&mut sources, &mut targets);
    }
    let sides = [sources.as_slice(), targets.as_slice()];
    for fault in faults {
        match &mut fault.aim {
            FaultTarget::Pods(target) => select_recorded_pods(target, sides),
            FaultTarget::Cut { from, to } => {
                select_recorded_pods(from, sides);
                select_recorded_pods(to, sides);
                if targets.is_empty() && !to.selection.queries.iter().any(has_addresses) {
                    fault.aim = FaultTarget::Pods(from.clone());
                }
            }
            FaultTarget::Each { .. }
            | FaultTarget::Nodes(_)
            | FaultTarget::Isolation(_)
            | FaultTarget::Unknown(_) => {}
        }
    }
}

fn has_addresses(query: &PodQuery) -> bool {
    query.addresses.is_some()
}

/// Replaces the selection with the pods recorded for its side, as `namespace/pod` or
/// `namespace/pod/container`. Pods behind external addresses have no records.
fn select_recorded_pods(target: &mut Target, [sources, targets]: [&[String]; 2]) {
    let is_target_side = target.selector_field == TARGET_SELECTOR_PATH;
    let queries = &target.selection.queries;
    let addresses: Vec<PodQuery> = queries.iter().filter(|it| has_addresses(it)).cloned().collect();
    let ids = if is_target_side || !addresses.is_empty() { targets } else { sources };
    if ids.is_empty() {
        return;
    }
    let mut names: BTreeMap<&str, Vec<String>> = BTreeMap::new();
    for id in ids {
        let mut parts = id.split('/');
        if let (Some(namespace), Some(name)) = (parts.next(), parts.next()) {
            names.entry(namespace).or_default().push(name.to_owned());
        }
    }
    let query = |(namespace, names): (&str, Vec<String>)| PodQuery {
        namespaces: Namespaces::Named(vec![namespace.to_owned()]),
        names: Some(names),
        ..PodQuery::default()
    };
    for field in [&mut target.mode_field, &mut target.value_field, &mut target.selector_field] {
        *field = RECORDS.join(".");
    }
    target.mode = Mode::All;
    target.selection = Selection {
        queries: names.into_iter().map(query).chain(addresses).collect(),
        ..Selection::default()
    };
}
