//! Labels by which an object declares itself as chaos.

use serde_json::Value;

/// Labels that declare a workload or an Argo workflow as chaos. Other common labels also mark victims.
pub(crate) const PROGRAM_LABELS: &[&str] = &["chaos-experiment", "chaos-type"];

/// Labels that declare a network policy as chaos.
pub(crate) const POLICY_LABELS: &[&str] = &["chaos-experiment", "chaos-type", "chaos"];

/// Label values that declare that the object is not chaos.
pub(crate) const NEGATIVE_VALUES: &[&str] =
    &["disabled", "Disabled", "false", "False", "no", "none", "off"];

/// Returns true if `metadata` has one of these labels with a value that is not negative.
pub(super) fn declares_chaos(metadata: Option<&Value>, keys: &[&str]) -> bool {
    let Some(labels) = metadata.and_then(|it| it.get("labels")) else {
        return false;
    };
    let is_negative = |value: &Value| match value.as_str() {
        Some(text) => NEGATIVE_VALUES.contains(&text),
        // Unquoted `no` and `off` are booleans in YAML.
        None => value.is_null() || *value == false,
    };
    let mut values = keys.iter().filter_map(|key| labels.get(key));
    values.any(|value| !is_negative(value))
}
