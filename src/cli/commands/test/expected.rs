//! Expected verdicts, and their comparison with actual ones.
//!
//! A verdict is written as a decision followed by one line per reason. A reason is compared only as
//! far as it is written: the reason name alone, with the limit, or with the full message. `...`
//! matches any other reasons.

use serde::Serialize;

use crate::guard::judge::Verdict;
use crate::guard::policy::Violation;

/// The decisions that a verdict can start with. `NotJudged` is distinct from `Allow`.
pub(crate) const DECISIONS: [&str; 4] = ["Allow", "Warn", "Deny", "NotJudged"];

/// Wildcard that matches any reasons that are not listed.
pub(crate) const WILDCARD: &str = "...";

/// Actual verdict on one request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub(crate) struct ActualVerdict {
    /// One of [`DECISIONS`].
    pub(crate) decision: &'static str,
    /// One item per violation: its reason, policy, limit and message, with the remedy on a second
    /// line.
    pub(crate) reasons: Vec<String>,
}

/// Expected verdict on one request.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct ExpectedVerdict {
    /// One of [`DECISIONS`].
    pub(crate) decision: String,
    /// Prefix of each expected reason.
    pub(crate) reasons: Vec<String>,
    /// Whether additional reasons are accepted.
    pub(crate) open: bool,
}

/// A line of a diff.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct DiffLine {
    /// `-` if only expected, `+` if only actual, a space if both.
    pub(crate) sign: char,
    /// The decision, or a reason.
    pub(crate) text: String,
}

impl From<&Verdict> for ActualVerdict {
    fn from(verdict: &Verdict) -> Self {
        match verdict.passed {
            Some(pass) => Self { decision: "NotJudged", reasons: vec![pass.reason.to_owned()] },
            None => Self {
                decision: verdict.decision.name(),
                reasons: verdict.violations.iter().map(format_violation).collect(),
            },
        }
    }
}

fn format_violation(violation: &Violation) -> String {
    let Violation { policy, limit, message, field, remedy, .. } = violation;
    let field = (!field.is_empty()).then(|| format!("at {field}"));
    let remedy = Some(remedy.plain()).filter(|it| !it.is_empty());
    let lifted = violation.exempted_by.as_ref();
    let lifted = lifted.map(|exemption| format!("lifted by Exemption {exemption}"));
    let hints: Vec<String> = [field, remedy, lifted].into_iter().flatten().collect();
    let name = violation.reason_name();
    let line = format!("{name}  {policy} {limit}: {message}");
    match hints.as_slice() {
        [] => line,
        hints => format!("{line}\n  {}", hints.join("; ")),
    }
}

/// Whether `reason` starts with `prefix`, and the prefix ends at a word boundary.
fn matches_prefix(prefix: &str, reason: &str) -> bool {
    let rest = reason.strip_prefix(prefix);
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with([' ', ':', ';', ',', '\n']))
}

/// Parses a sequence of expected verdicts.
///
/// # Errors
/// Returns the index of a line that belongs to no verdict, and a message that lists what is
/// accepted there.
pub(crate) fn parse(text: &str) -> Result<Vec<ExpectedVerdict>, (usize, String)> {
    let mut all: Vec<ExpectedVerdict> = Vec::new();
    for (index, line) in text.lines().map(str::trim_end).enumerate() {
        if DECISIONS.contains(&line) {
            all.push(ExpectedVerdict { decision: line.to_owned(), ..ExpectedVerdict::default() });
        } else if let Some(expected) = all.last_mut() {
            expected.add(line);
        } else if !line.is_empty() {
            let message = format!("{line:?}, expected {}", DECISIONS.join(", "));
            return Err((index, message));
        }
    }
    for expected in &mut all {
        // An expectation without reasons accepts any reasons.
        expected.open |= expected.reasons.is_empty();
    }
    Ok(all)
}

impl ExpectedVerdict {
    fn add(&mut self, line: &str) {
        match self.reasons.last_mut() {
            _ if line.is_empty() => {}
            _ if line == WILDCARD => self.open = true,
            Some(reason) if line.starts_with(' ') => {
                reason.push('\n');
                reason.push_str(line);
            }
            _ => self.reasons.push(line.trim_start().to_owned()),
        }
    }

    /// Compares the expectation with the actual verdict.
    #[must_use]
    pub(crate) fn diff(&self, actual: &ActualVerdict) -> Vec<DiffLine> {
        let line = |sign, text: &str| DiffLine { sign, text: text.to_owned() };
        let same = self.decision == actual.decision;
        let mut lines = if same {
            vec![line(' ', actual.decision)]
        } else {
            vec![line('-', &self.decision), line('+', actual.decision)]
        };
        for prefix in &self.reasons {
            let matched = actual.reasons.iter().any(|reason| matches_prefix(prefix, reason));
            lines.push(line(if matched { ' ' } else { '-' }, prefix));
        }
        // If the decision differs, show all reasons, because they explain why.
        if !self.open || !same {
            let expected =
                |reason: &&String| self.reasons.iter().any(|prefix| matches_prefix(prefix, reason));
            let others = actual.reasons.iter().filter(|reason| !expected(reason));
            lines.extend(others.map(|reason| line('+', reason)));
        }
        lines
    }

    /// Whether the reasons are written with full messages. `None` if there are no reasons.
    #[must_use]
    pub(crate) fn has_full_messages(&self) -> Option<bool> {
        let mut reasons = self.reasons.iter();
        (!self.reasons.is_empty()).then(|| reasons.any(|reason| reason.contains("  ")))
    }

    /// Builds the expectation that matches a verdict, with full messages if `full` is set, and with
    /// reason names only otherwise.
    #[must_use]
    pub(crate) fn from_actual(actual: &ActualVerdict, full: bool) -> Self {
        let mut reasons: Vec<String> = Vec::new();
        for reason in &actual.reasons {
            let name = reason.split("  ").next().unwrap_or(reason);
            let prefix = if full { reason } else { name };
            if !reasons.iter().any(|existing| existing == prefix) {
                reasons.push(prefix.to_owned());
            }
        }
        Self { decision: actual.decision.to_owned(), reasons, open: false }
    }

    /// Returns the lines of the `text expected` block for this expectation.
    pub(crate) fn lines(&self) -> impl Iterator<Item = &str> {
        let reasons = self.reasons.iter().flat_map(|reason| reason.lines());
        let others = self.open && !self.reasons.is_empty();
        let others = others.then_some(WILDCARD);
        [self.decision.as_str()].into_iter().chain(reasons).chain(others)
    }
}

/// Compares expected and actual verdicts pairwise. If the counts differ, the extra ones are
/// reported as missing or unexpected.
#[must_use]
pub(crate) fn compare(expected: &[ExpectedVerdict], actual: &[ActualVerdict]) -> Vec<DiffLine> {
    let mut lines = Vec::new();
    for index in 0..expected.len().max(actual.len()) {
        match (expected.get(index), actual.get(index)) {
            (Some(expected), Some(actual)) => lines.extend(expected.diff(actual)),
            (Some(expected), None) => lines.extend(diff_lines('-', expected)),
            (None, Some(actual)) => {
                lines.extend(diff_lines('+', &ExpectedVerdict::from_actual(actual, true)));
            }
            (None, None) => {}
        }
    }
    lines
}

fn diff_lines(sign: char, expected: &ExpectedVerdict) -> Vec<DiffLine> {
    let lines = expected.lines().map(|text| DiffLine { sign, text: text.to_owned() });
    lines.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sample_verdict() -> ActualVerdict {
        let reasons = [
            "BudgetExceeded  default respectBudgets: 2 is over the 1\n  at spec.value; 33 or less",
            "MaxShareExceeded  default maxSharePercent: 67 is over 50",
        ];
        ActualVerdict { decision: "Deny", reasons: reasons.map(str::to_owned).to_vec() }
    }

    /// Returns the diff between the expectation in `text` and the sample verdict.
    fn difference(text: &str) -> String {
        let lines = compare(&parse(text).unwrap(), &[sample_verdict()]);
        let signed = lines.iter().filter(|line| line.sign != ' ');
        let signed = signed.map(|line| format!("{}{}", line.sign, line.text));
        signed.collect::<Vec<_>>().join("|")
    }

    #[test]
    fn reasons_are_compared_by_prefix() {
        let matching = [
            "Deny\n",
            "Deny\nMaxShareExceeded\nBudgetExceeded\n",
            "Deny\nBudgetExceeded\n...\n",
            "Deny\nBudgetExceeded  default\nMaxShareExceeded  default maxSharePercent\n",
            "Deny\nBudgetExceeded  default respectBudgets: 2 is over the 1\n  at spec.value\n...",
        ];
        for text in matching {
            assert_eq!(difference(text), "", "{text}");
        }
        assert_eq!(
            difference(
                &ExpectedVerdict::from_actual(&sample_verdict(), true)
                    .lines()
                    .collect::<Vec<_>>()
                    .join("\n")
            ),
            ""
        );
    }

    #[test]
    fn diff_shows_missing_and_unexpected_reasons() {
        let share = "+MaxShareExceeded  default maxSharePercent: 67 is over 50";
        assert_eq!(difference("Deny\nBudgetExceeded\n"), share);
        assert_eq!(difference("Deny\nBudget\n...\n"), "-Budget");
        assert_eq!(
            difference("Deny\nMaxShareExceeded  default maxSharePercent: 67 is over 5\n..."),
            "-MaxShareExceeded  default maxSharePercent: 67 is over 5"
        );
        let allowed = difference("Allow\nBudgetExceeded\n...\n");
        assert_eq!(allowed, format!("-Allow|+Deny|{share}"));
        assert!(difference("").starts_with("+Deny|+BudgetExceeded  default"));
        assert_eq!(difference("Deny\nAllow\n"), "-Allow");
    }

    #[test]
    fn expectation_is_generated_with_names_or_full_messages() {
        let lines = |full| {
            ExpectedVerdict::from_actual(&sample_verdict(), full)
                .lines()
                .map(str::to_owned)
                .collect()
        };
        let names: Vec<String> = lines(false);
        assert_eq!(names, ["Deny", "BudgetExceeded", "MaxShareExceeded"]);
        let full: Vec<String> = lines(true);
        assert_eq!(full[2], "  at spec.value; 33 or less");
    }

    #[test]
    fn expectation_without_a_decision_is_rejected() {
        let error = parse("\nDenied\n").unwrap_err();
        assert_eq!(error, (1, "\"Denied\", expected Allow, Warn, Deny, NotJudged".to_owned()));
        assert_eq!(parse(""), Ok(Vec::new()));
    }
}
