//! Aligned columns of text.

use std::io::Write as _;
use std::sync::atomic::{AtomicBool, Ordering};

use tabwriter::TabWriter;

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
    let mut writer = TabWriter::new(Vec::new()).minwidth(0).padding(2);
    for row in rows {
        // Escaping also removes the tabs and line breaks at which the writer would end a cell.
        let cells = row.each_ref().map(|cell| escape_to_one_line(cell));
        // Writing to a `Vec` cannot fail.
        let _ = writeln!(writer, "{}", cells.join("\t"));
    }
    let aligned = writer.into_inner().unwrap_or_default();

    // A row whose last cells are empty ends in padding.
    String::from_utf8_lossy(&aligned).lines().flat_map(|line| [line.trim_end(), "\n"]).collect()
}

/// Formats a name as `NAMESPACE/NAME`, or as `NAME` if there is no namespace.
pub(crate) fn qualified(namespace: &str, name: &str) -> String {
    match namespace {
        "" => name.to_owned(),
        namespace => format!("{namespace}/{name}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_as_wide_as_their_widest_cell_on_the_screen() {
        let rows = [["a", "名前", "x"], ["", "b\tc", ""], ["b", "é", "y"]]
            .map(|row| row.map(str::to_owned));
        assert_eq!(columns(&rows), "a  名前     x\n   b\\u{9}c\nb  é        y\n");
        assert_eq!(columns::<2>(&[]), "");
    }
}
