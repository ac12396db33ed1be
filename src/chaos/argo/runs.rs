//! Counts how often each fragment of a workflow may run.

use serde_json::Value;

use crate::chaos::Overlap;

/// Caller index, callee index, and the number of calls for each run of the caller.
pub(super) type Edge = (usize, usize, Overlap);

/// Returns the maximum number of attempts of a template.
pub(super) fn attempts(template: &Value) -> Overlap {
    let strategy = template.get("retryStrategy").filter(|it| it.is_object());
    let Some(strategy) = strategy else {
        return Overlap::AtMost(1);
    };
    let limit = match strategy.get("limit") {
        Some(Value::String(text)) => text.trim().parse().ok(),
        Some(Value::Number(number)) => number.as_u64().and_then(|it| u32::try_from(it).ok()),
        _ => None,
    };
    limit.map_or(Overlap::Unbounded, |limit: u32| Overlap::AtMost(limit.saturating_add(1)))
}

/// Returns the number of runs of each fragment. A fragment without callers runs once, and each run
/// is multiplied by the fragment's `attempts`. Fragments in a cycle are unbounded.
pub(super) fn count(attempts: &[Overlap], edges: &[Edge]) -> Vec<Overlap> {
    let mut runs: Vec<Option<Overlap>> = vec![None; attempts.len()];
    let mut in_degree = vec![0_usize; attempts.len()];
    let mut calls: Vec<Vec<(usize, Overlap)>> = vec![Vec::new(); attempts.len()];
    for (from, to, copies) in edges {
        if let (Some(calls), Some(in_degree)) = (calls.get_mut(*from), in_degree.get_mut(*to)) {
            calls.push((*to, *copies));
            *in_degree = in_degree.saturating_add(1);
        }
    }
    let mut ready: Vec<usize> =
        (0..in_degree.len()).filter(|index| in_degree[*index] == 0).collect();
    let mut totals = vec![Overlap::Unbounded; attempts.len()];
    while let Some(index) = ready.pop() {
        let total = runs[index].unwrap_or(Overlap::AtMost(1)).times(attempts[index]);
        totals[index] = total;
        for (to, copies) in &calls[index] {
            let added = total.times(*copies);
            runs[*to] = Some(runs[*to].map_or(added, |before| before.plus(added)));
            in_degree[*to] = in_degree[*to].saturating_sub(1);
            if in_degree[*to] == 0 {
                ready.push(*to);
            }
        }
    }
    totals
}

#[cfg(test)]
mod tests {
    use super::*;

    const ONCE: Overlap = Overlap::AtMost(1);
    const TWICE: Overlap = Overlap::AtMost(2);

    #[test]
    fn runs_multiply_along_a_path_and_add_up_across_paths() {
        let edges = [(0, 1, TWICE), (0, 2, ONCE), (1, 3, TWICE), (2, 3, ONCE)];
        let runs = count(&[ONCE, ONCE, TWICE, ONCE], &edges);
        let expected = [1, 2, 2, 6].map(Overlap::AtMost);
        assert_eq!(runs, expected);
    }

    #[test]
    fn cycle_and_its_callees_are_unbounded() {
        let edges = [(0, 1, ONCE), (1, 1, ONCE), (1, 2, ONCE)];
        let runs = count(&[ONCE; 3], &edges);
        assert_eq!(runs, [ONCE, Overlap::Unbounded, Overlap::Unbounded]);
    }

    #[test]
    fn retry_strategy_without_a_limit_is_unbounded() {
        let attempts = |text: &str| super::attempts(&serde_json::from_str(text).unwrap());
        assert_eq!(attempts("{}"), ONCE);
        assert_eq!(attempts(r#"{"retryStrategy": {"limit": "2"}}"#), Overlap::AtMost(3));
        assert_eq!(attempts(r#"{"retryStrategy": {}}"#), Overlap::Unbounded);
    }
}
