//! Pins Chaos Mesh objects: a list of pod names replaces the whole selector, and the mode becomes
//! `all`.

use std::collections::BTreeMap;

use serde_json::{Map, Value, json};

use super::Victim;
use crate::base::object::Unreadable;
use crate::chaos::Experiment;

/// Chaos Mesh kinds that select pods.
pub(crate) const KINDS: &[&str] = &[
    "PodChaos",
    "NetworkChaos",
    "StressChaos",
    "IOChaos",
    "TimeChaos",
    "KernelChaos",
    "DNSChaos",
    "HTTPChaos",
    "JVMChaos",
    "BlockChaos",
];

pub(super) fn pin(
    value: &mut Value,
    victims: &[Victim<'_>],
    _: &Experiment,
) -> Result<(), Unreadable> {
    let spec = value.get_mut("spec").and_then(Value::as_object_mut);
    let spec = spec.ok_or_else(|| Unreadable::new("spec.template.spec", "missing", "a map"))?;
    select_only(spec, victims);
    Ok(())
}

/// Replaces the selection in a spec, or in the `target` of a NetworkChaos.
pub(crate) fn select_only(spec: &mut Map<String, Value>, victims: &[Victim<'_>]) {
    let mut names: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for victim in victims {
        names.entry(victim.namespace).or_default().push(victim.name);
    }
    spec.insert("selector".to_owned(), json!({"pods": names}));
    spec.insert("mode".to_owned(), json!("all"));
    spec.remove("value");
}
