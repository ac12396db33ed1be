//! Tells the engine from the name of a chart, a kind or an image.

use std::collections::BTreeSet;

use serde_json::Value;

use super::declared::TABLE;
use crate::base::object::Object;
use crate::model::inventory::database::{basename, by_name, engines};
use crate::operators::DatabaseOperator;

pub(super) fn is_listed(list: &str, name: &str) -> bool {
    TABLE[list].as_array().into_iter().flatten().any(|listed| listed == name)
}

pub(super) fn is_tool(name: &str) -> bool {
    name.split(['-', '_']).any(|word| is_listed("tools", word))
}

/// Returns the engine that the kind of an unknown operator's resource names, as `Kafka` or `RedisCluster` do. That of a mere
/// `Cluster` starts its API group.
pub(super) fn engine_of_kind(object: &Object) -> Option<&'static str> {
    let reference = object.reference();
    let kind = reference.kind.to_lowercase();
    let is_cloud_service = object.value()["spec"].get("forProvider").is_some()
        || reference.group.contains("cloud.google.com");
    let is_candidate = reference.group.contains('.')
        && DatabaseOperator::of(&reference.group).is_none()
        && !is_cloud_service;
    if !is_candidate {
        return None;
    }

    match kind.strip_suffix("cluster").unwrap_or(&kind) {
        "" => by_name(reference.group.split('.').next()?),
        name => by_name(name),
    }
}

/// Returns the name of a store that firebreak knows nothing else about.
fn other_store(name: &str) -> Option<&'static str> {
    TABLE["others"].as_array()?.iter().filter_map(Value::as_str).find(|other| *other == name)
}

/// Returns the store that an image runs, if firebreak knows nothing else about it.
pub(in crate::model::inventory) fn other_store_of_image(image: &str) -> Option<&'static str> {
    other_store(basename(image))
}

/// Whether text that cannot be parsed names an engine, or a chart that brings one.
pub(crate) fn mentions_database(text: &str) -> bool {
    let text = text.to_lowercase();
    let words = text.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-');
    let words: BTreeSet<&str> = words.collect();
    words.into_iter().any(|word| {
        word == "statefulset"
            || !TABLE["bundles"][word].is_null()
            // A chart with `keys` has a name that is too common to tell.
            || !is_listed("withoutData", word) && engine_of(word, Some(&Value::Null)).is_some()
    })
}

/// Returns the engine that a chart of this name installs. Its values are `None` if some are unknown.
pub(super) fn engine_of<'c>(chart: &'c str, values: Option<&Value>) -> Option<&'c str> {
    let entry = &TABLE["charts"][chart];
    if let Some((keys, values)) = entry["keys"].as_array().zip(values) {
        keys.iter().filter_map(Value::as_str).find(|key| !values[key].is_null())?;
    }
    let by_word = || {
        chart
            .split('-')
            .chain([chart])
            .filter_map(by_name)
            .rfind(|engine| engines().contains(engine))
    };
    entry["engine"]
        .as_str()
        .or_else(|| other_store(chart))
        .or_else(|| if is_tool(chart) { None } else { by_word() })
}
