//! The list in a RestoreTest of the experiments whose last drill failed. One experiment may check
//! more than another, so only its own pass clears its failure.

use crate::api::restore_test::{FailedDrill, FailedExperiment};

/// Maximum number of entries. The oldest go first.
const MAX_ENTRIES: usize = 50;

/// Returns the list after a drill of `experiment`. `failure` is what that
/// drill adds. A drill that adds nothing also drops the experiments that were deleted.
pub(crate) fn after_drill(
    mut entries: Vec<FailedExperiment>,
    experiment: &str,
    failure: Option<FailedDrill>,
    exists: impl Fn(&str) -> bool,
) -> Vec<FailedExperiment> {
    entries.retain(|entry| {
        let name = entry.experiment.as_deref().unwrap_or_default();
        name != experiment && (failure.is_some() || exists(name))
    });

    if let Some(drill) = failure {
        entries.push(FailedExperiment { experiment: Some(experiment.to_owned()), drill });
    }

    entries.drain(..entries.len().saturating_sub(MAX_ENTRIES));
    entries
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn failure_replaces_that_of_its_experiment_and_the_oldest_of_a_full_list() {
        let fail = |stored, number: usize| {
            after_drill(stored, &number.to_string(), Some(FailedDrill::default()), |_| true)
        };
        let full = (0..MAX_ENTRIES).fold(Vec::new(), fail);
        for (number, oldest) in [(1, "0"), (MAX_ENTRIES, "1")] {
            let list = fail(full.clone(), number);
            assert_eq!(list.len(), MAX_ENTRIES);
            assert_eq!(list[0].experiment.as_deref(), Some(oldest));
            assert_eq!(list[MAX_ENTRIES - 1].experiment, Some(number.to_string()));
        }
    }
}
