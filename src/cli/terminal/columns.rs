//! Aligned columns of text.

use std::sync::atomic::{AtomicBool, Ordering};

use crate::base::object::escape_to_one_line;

static HAS_HEADERS: AtomicBool = AtomicBool::new(true);

/// Applies `--no-headers` to the command of this process.
pub(crate) fn leave_out_headers() {
    HAS_HEADERS.store(false, Ordering::Relaxed);
}

/// Whether a table has its header, and the totals and hints below it.
pub(crate) fn has_headers() -> bool {
    HAS_HEADERS.load(Ordering::Relaxed)
}

/// Like [`columns`], for rows of which the first is the header.
pub(crate) fn table<const N: usize>(rows: &[[String; N]]) -> String {
    columns(if has_headers() { rows } else { rows.get(1..).unwrap_or_default() })
}

/// Formats rows as lines, with each column as wide as its widest cell.
pub(crate) fn columns<const N: usize>(rows: &[[String; N]]) -> String {
    let rows: Vec<_> =
        rows.iter().map(|row| row.each_ref().map(|it| escape_to_one_line(it))).collect();
    let width = |column: usize| rows.iter().map(|row| row[column].chars().count()).max();
    let widths: [usize; N] = std::array::from_fn(|column| width(column).unwrap_or_default());
    let line = |row: &[String; N]| {
        let cells = row.iter().zip(widths).map(|(cell, width)| format!("{cell:<width$}"));
        format!("{}\n", cells.collect::<Vec<_>>().join("  ").trim_end())
    };
    rows.iter().map(line).collect()
}

/// Formats a name as `NAMESPACE/NAME`, or as `NAME` if there is no namespace.
pub(crate) fn qualified(namespace: &str, name: &str) -> String {
    match namespace {
        "" => name.to_owned(),
        namespace => format!("{namespace}/{name}"),
    }
}

/// Returns the first few of the different names on one line, and the number of the others.
pub(crate) fn short_list<N: AsRef<str>>(names: impl IntoIterator<Item = N>) -> String {
    const MAX_NAMED: usize = 4;
    let mut seen = std::collections::BTreeSet::new();
    let names =
        names.into_iter().map(|name| crate::base::object::escape_to_one_line(name.as_ref()));
    let names: Vec<String> = names.filter(|name| seen.insert(name.clone())).collect();
    match names.split_at(names.len().min(MAX_NAMED)) {
        (named, []) => named.join(", "),
        (named, others) => format!("{} and {} more", named.join(", "), others.len()),
    }
}
