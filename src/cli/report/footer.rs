//! Footer of text output: skipped inputs and totals.

use std::io::{self, Write};

use crate::base::source::SourceLocation;
use crate::cli::inputs::location::InputFailure;
use crate::cli::terminal::style::Paint;

/// Returns the line that counts the findings which a base revision has too, if there are any.
pub(crate) fn known_line(base: &str, count: usize) -> Option<String> {
    (count > 0).then(|| {
        format!(
            "already in {base}, and so no failure (findings: {count}); leave out --base to see them"
        )
    })
}

/// Returns the last line of a comparison with a base revision, which names what fails it.
pub(crate) fn gate_line(base: &str, failing: impl Iterator<Item = String>) -> String {
    let base = crate::base::object::escape_to_one_line(base);
    match crate::base::object::short_list(failing).as_str() {
        "" => format!("passed: nothing new since {base} fails the gate"),
        names => format!("failed, new since {base}: {names}"),
    }
}

/// Number of skipped files that the summary names.
const MAX_SKIPPED_NAMES: usize = 3;

/// Summarizes the skipped inputs on one line, and lists every unreadable input with the reason.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn write_skipped(
    out: &mut dyn Write,
    skipped: &[SourceLocation],
    failures: &[InputFailure],
) -> io::Result<()> {
    if !skipped.is_empty() {
        let named = skipped.iter().take(MAX_SKIPPED_NAMES);
        let mut names = named.map(ToString::to_string).collect::<Vec<_>>().join(", ");
        if skipped.len() > MAX_SKIPPED_NAMES {
            names = format!("{names} and {} more", skipped.len() - MAX_SKIPPED_NAMES);
        }
        writeln!(out, "skipped, not Kubernetes objects: {names}")?;
    }
    for failure in failures {
        writeln!(out, "{}", Paint::failure(&failure.to_string()))?;
    }
    Ok(())
}

/// Formats the totals on one line: the number of objects read, every count in `always`, and the
/// nonzero counts in `if_nonzero`.
#[must_use]
pub(crate) fn counts_line(
    read: usize,
    always: &[(usize, &str)],
    if_nonzero: &[(usize, &str)],
) -> String {
    let present = if_nonzero.iter().filter(|(count, _)| *count > 0);
    let parts = always.iter().chain(present);
    let parts: Vec<String> = parts.map(|(count, label)| format!("{count} {label}")).collect();
    format!("{read} read: {}", parts.join(", "))
}
