//! The custom resources whose deletion can take the data of a database that has a shipped profile.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde_json::Value;

use crate::model::inventory::manifests::declared::TABLE;
use crate::model::inventory::{Group, Inventory, Owner, shipped_profiles};

/// Returns the name that a kind's resource has by the usual rule.
pub(crate) fn usual_plural(kind: &str) -> String {
    let kind = kind.to_lowercase();
    match kind.strip_suffix('y') {
        Some(stem) if !stem.ends_with(['a', 'e', 'o']) => format!("{stem}ies"),
        _ if kind.ends_with(['s', 'x']) || kind.ends_with("ch") => format!("{kind}es"),
        _ => format!("{kind}s"),
    }
}

/// Returns the name of each resource, by its API group and kind.
pub(crate) fn owner_kinds() -> &'static BTreeMap<(&'static str, &'static str), String> {
    static KINDS: LazyLock<BTreeMap<(&str, &str), String>> = LazyLock::new(|| {
        let declared =
            TABLE["resources"].as_object().into_iter().flatten().map(|(key, _)| key.as_str());
        let parts = TABLE["parts"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let listed = declared.chain(parts).filter_map(|key| {
            let (kind, group) = key.split_once('.')?;
            Some((
                (group, kind),
                TABLE["plurals"][key].as_str().map_or_else(|| usual_plural(kind), str::to_owned),
            ))
        });
        let read = shipped_profiles().iter().flat_map(|profile| &profile.resource);
        listed
            .chain(read.filter_map(|own| {
                Some(((own.group.as_str(), own.kind.as_str()), own.plural.clone()?))
            }))
            .collect()
    });
    &KINDS
}

/// Returns the topmost resource of a database, if only a label shows it.
pub(super) fn owner_by_label(group: &Group, inventory: &Inventory) -> Option<Owner> {
    let entry = &TABLE["topmost"][group.profile()?.profile.name.as_str()];
    let (kind, api_group) = entry[0].as_str()?.split_once('.')?;
    let labels =
        group.members.first().map_or(&group.labels, |member| &inventory.pod(*member).labels);
    Some(Owner {
        api_group: api_group.into(),
        kind: kind.into(),
        name: labels.get(entry[1].as_str()?)?.into(),
    })
}
