//! Plans how tables come back from a restored copy into the original. Nothing there is dropped or overwritten: a table
//! whose name is taken is loaded beside it.
//!
//! The names that a user gives are only compared with those of the copy, and never become part of a statement.

pub(crate) mod catalog;
mod toc;
pub(crate) mod postgres;
pub(crate) mod mysql;

use serde::Deserialize;

use crate::guard::deletion::name_list;
use crate::guard::policy::{did_you_mean, nearest};

/// The longest name that both engines take, in bytes.
const MAX_NAME_LEN: usize = 63;

/// A table of the copy.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
pub(crate) struct Table {
    /// Its schema in PostgreSQL, and its database in MySQL.
    pub(crate) schema: String,
    pub(crate) name: String,
    /// Its OID in PostgreSQL.
    #[serde(default)]
    pub(crate) oid: u32,
}

/// Where the rows of one table go.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Placement {
    /// Its name in the copy, and the one that it gets in the original, as SQL writes them.
    pub(crate) source: String,
    pub(crate) target: String,
    /// Why it cannot come back as it was. It then gets only its columns and its rows, under another name.
    pub(crate) obstacle: Option<String>,
}

/// The numbers of rows of one table, in the copy and in the original.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct RowCounts {
    pub(crate) in_copy: u64,
    pub(crate) loaded: u64,
}

/// Starts each line of output that has the [`RowCounts`] of a table.
const COUNTS_MARK: &str = "firebreak-rows";

/// The obstacle of a table whose user wants it beside the original in any case.
const ASKED_FOR: &str = "you gave --beside";

impl Table {
    /// Returns the ways in which a user may write its name.
    fn spellings(&self) -> Vec<String> {
        let forms = |name: &str| [name.to_owned(), quote('"', name), quote('`', name)];
        let mut spellings = forms(&self.name).to_vec();
        for schema in forms(&self.schema) {
            spellings.extend(forms(&self.name).map(|name| format!("{schema}.{name}")));
        }
        spellings
    }

    fn qualified(&self) -> String {
        format!("{}.{}", self.schema, self.name)
    }
}

/// Quotes a name or a string, in which the quote is written twice.
fn quote(mark: char, text: &str) -> String {
    format!("{mark}{}{mark}", text.replace(mark, &format!("{mark}{mark}")))
}

/// Finds the tables that a user has named. A name matches as it is written, and otherwise in any case.
pub(crate) fn find(wanted: &[String], all: &[Table], database: &str) -> Result<Vec<Table>, String> {
    let mut tables = Vec::new();
    for name in wanted {
        let matching = |is_same: fn(&str, &str) -> bool| -> Vec<&Table> {
            let has_name =
                |table: &&Table| table.spellings().iter().any(|spelling| is_same(spelling, name));
            all.iter().filter(has_name).collect()
        };
        let mut found = matching(|one, other| one == other);
        if found.is_empty() {
            found = matching(|one, other| one.to_lowercase() == other.to_lowercase());
        }

        match found.as_slice() {
            [table] if tables.contains(*table) => {}
            [table] => tables.push(Table::clone(table)),
            [] => {
                let hint = did_you_mean(nearest(name, all.iter().map(|table| table.name.as_str())));
                return Err(format!(
                    "the copy has no table {name:?} in its database {database}{hint}"
                ));
            }
            several => {
                let names: Vec<String> = several.iter().map(|table| table.qualified()).collect();
                let names = name_list(names.iter().map(String::as_str));
                return Err(format!("{name:?} may be any of {names}; give one of those"));
            }
        }
    }
    Ok(tables)
}

/// Returns a name for a table beside the one of this name.
fn free_name(name: &str, is_taken: impl Fn(&str) -> bool) -> String {
    let mut suffix = "_restored".to_owned();
    for number in 2.. {
        let stem = &name[..name.floor_char_boundary(MAX_NAME_LEN - suffix.len())];
        let candidate = format!("{stem}{suffix}");
        if !is_taken(&candidate) {
            return candidate;
        }
        suffix = format!("_restored_{number}");
    }
    suffix
}

/// Reads the numbers of rows that a load has printed, in the order of its tables.
pub(crate) fn row_counts(output: &str) -> Vec<RowCounts> {
    let read = |line: &str| {
        let (in_copy, loaded) = line.strip_prefix(COUNTS_MARK)?.trim().split_once(' ')?;
        Some(RowCounts { in_copy: in_copy.parse().ok()?, loaded: loaded.parse().ok()? })
    };
    output.lines().filter_map(read).collect()
}

/// Reads the output of a query that prints one JSON value on each line.
pub(crate) fn rows<T: serde::de::DeserializeOwned>(output: &str) -> Result<Vec<T>, String> {
    let values = serde_json::Deserializer::from_str(output).into_iter();
    values.collect::<Result<_, _>>().map_err(|error| format!("failed to read its catalog: {error}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn table(schema: &str, name: &str) -> Table {
        Table { schema: schema.to_owned(), name: name.to_owned(), oid: 0 }
    }

    #[test]
    fn name_matches_as_written_before_it_matches_in_another_case() {
        let all = [
            table("public", "Invoice"),
            table("public", "invoice"),
            table("public", "Order Lines"),
            table("public", "prices"),
            table("old", "prices"),
        ];
        for (name, position) in [
            ("Invoice", 0),
            ("\"Invoice\"", 0),
            ("public.\"Invoice\"", 0),
            ("invoice", 1),
            ("order lines", 2),
            ("`Order Lines`", 2),
            ("old.prices", 4),
        ] {
            assert_eq!(
                find(&[name.to_owned()], &all, "shop"),
                Ok(vec![all[position].clone()]),
                "{name}"
            );
        }
        for (name, cause) in
            [("prices", "public.prices, old.prices"), ("INVOICE", "any of"), ("pricse", "prices")]
        {
            assert!(find(&[name.to_owned()], &all, "shop").unwrap_err().contains(cause), "{name}");
        }
    }

    #[test]
    fn free_name_is_never_too_long() {
        let long = "é".repeat(40);
        let name = free_name(&long, |name| name.ends_with("_restored"));
        assert!(name.len() <= MAX_NAME_LEN && name.ends_with("é_restored_2"), "{name}");
    }
}
