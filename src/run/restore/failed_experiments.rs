//! The list in a RestoreTest of the experiments whose last drill failed. One experiment may check
//! more than another, so only its own pass clears its failure.

use serde_json::{Value, json};

/// Maximum number of entries. The oldest go first.
const MAX_ENTRIES: usize = 50;

/// Returns the list after a drill of `experiment`, or null if it is empty. `failure` is what that
/// drill adds. A drill that adds nothing also drops the experiments that were deleted.
pub(crate) fn after_drill(
    stored: &Value,
    experiment: &str,
    failure: Option<&Value>,
    exists: impl Fn(&str) -> bool,
) -> Value {
    let mut entries = stored.as_array().cloned().unwrap_or_default();
    entries.retain(|entry| {
        let name = entry["experiment"].as_str().unwrap_or_default();
        name != experiment && (failure.is_some() || exists(name))
    });
    if let Some(failure) = failure {
        let mut entry = failure.clone();
        entry["experiment"] = json!(experiment);
        entries.push(entry);
    }
    entries.drain(..entries.len().saturating_sub(MAX_ENTRIES));
    if entries.is_empty() { Value::Null } else { entries.into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failure_replaces_that_of_its_experiment_and_the_oldest_of_a_full_list() {
        let fail = |stored: Value, number: usize| {
            after_drill(&stored, &number.to_string(), Some(&json!({"run": "run"})), |_| true)
        };
        let full = (0..MAX_ENTRIES).fold(Value::Null, fail);
        for (number, oldest) in [(1, "0"), (MAX_ENTRIES, "1")] {
            let list = fail(full.clone(), number);
            assert_eq!(list.as_array().unwrap().len(), MAX_ENTRIES);
            assert_eq!(list[0]["experiment"], oldest);
            assert_eq!(list[MAX_ENTRIES - 1]["experiment"], number.to_string());
        }
    }
}
