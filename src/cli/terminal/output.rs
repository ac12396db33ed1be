//! The values of `-o` that all commands share. A command renders only JSON, and [`ConvertingWriter`] converts
//! that for `-o yaml` and `-o name`.

use std::collections::BTreeSet;
use std::io::{self, Write};
use std::mem::take;
use std::path::Path;

use anyhow::ensure;
use clap::ValueEnum;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser as _, ValueParser};
use serde_json::{Deserializer, Value};

use super::Format;
use super::columns::qualified;
use super::sanitize::sanitize_text;
use super::yaml_text::document;
use crate::base::object::escape_to_one_line;

/// Output format of a command that prints a table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum TableFormat {
    /// A table.
    #[default]
    Text,
    /// A table with more columns.
    Wide,
    /// JSON with a versioned schema.
    Json,
}

impl TableFormat {
    /// Empties all but the first `narrow` cells of a row, unless the format is wide.
    pub(crate) fn cells<T: Default, const N: usize>(
        self,
        mut row: [T; N],
        narrow: usize,
    ) -> [T; N] {
        if self != Self::Wide {
            row[narrow..].fill_with(T::default);
        }
        row
    }
}

impl From<TableFormat> for Format {
    fn from(format: TableFormat) -> Self {
        match format {
            TableFormat::Text | TableFormat::Wide => Self::Text,
            TableFormat::Json => Self::Json,
        }
    }
}

/// Returns a parser for the formats of `T` that also takes `yaml` for `json`, and `wide` for a `text`
/// that has nothing to add. With `has_names`, it takes `name` too.
pub(crate) fn format_parser<T: ValueEnum + Send + Sync + 'static>(has_names: bool) -> ValueParser {
    let is_own = |name: &str| T::from_str(name, false).is_ok();
    let mut values = Vec::new();
    for value in T::value_variants().iter().filter_map(T::to_possible_value) {
        let added = match value.get_name() {
            "json" => Some(PossibleValue::new("yaml").help("The same data as JSON")),
            "text" if !is_own("wide") => Some(PossibleValue::new("wide").hide(true)),
            _ => None,
        };
        values.push(value);
        values.extend(added);
    }
    if has_names {
        values.push(PossibleValue::new("name").help("Only NAMESPACE/NAME, one on each line"));
    }
    let parse = move |name: String| match name.as_str() {
        "yaml" | "name" => T::from_str("json", false),
        "wide" if !is_own("wide") => T::from_str("text", false),
        name => T::from_str(name, false),
    };
    PossibleValuesParser::new(values).try_map(parse).into()
}

/// Interprets the `-o` of a command that can write to a directory: the name of a format is never a path.
pub(crate) fn directory_or_format<'o>(
    output: Option<&'o Path>,
    supported: &[&str],
) -> anyhow::Result<(Option<&'o Path>, Option<&'o str>)> {
    let Some(format @ ("json" | "yaml" | "wide")) = output.and_then(Path::to_str) else {
        return Ok((output, None));
    };
    ensure!(
        supported.contains(&format),
        "unsupported format {format:?}, expected {}; for a directory of that name, write ./{format}",
        supported.join(" or ")
    );
    Ok((None, Some(format)))
}

/// A format that is derived from the JSON of a command.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Conversion {
    Yaml,
    Names,
}

impl Conversion {
    pub(crate) fn named(format: &str) -> Option<Self> {
        match format {
            "yaml" => Some(Self::Yaml),
            "name" => Some(Self::Names),
            _ => None,
        }
    }
}

/// Returns the names in the list of a report, each once. `risks` lists the databases that have a finding.
fn names(report: &Value) -> String {
    let lists = ["findings", "databases", "deletions", "runs"];
    let items = lists.iter().find_map(|list| report[list].as_array()).into_iter().flatten();
    let mut seen = BTreeSet::new();
    let names = items.filter_map(|item| {
        Some(qualified(item["namespace"].as_str().unwrap_or_default(), item["name"].as_str()?))
    });
    let names = names.filter(|name| seen.insert(name.clone()));
    names.map(|name| sanitize_text(&escape_to_one_line(&name)) + "\n").collect()
}

/// Takes JSON documents, and writes them converted whenever it is flushed.
pub(crate) struct ConvertingWriter<W> {
    out: W,
    conversion: Conversion,
    json: Vec<u8>,
    separator: &'static str,
}

impl<W> ConvertingWriter<W> {
    pub(crate) fn new(out: W, conversion: Conversion) -> Self {
        Self { out, conversion, json: Vec::new(), separator: "" }
    }
}

impl<W: Write> Write for ConvertingWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.json.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        for value in Deserializer::from_slice(&take(&mut self.json)).into_iter::<Value>() {
            match self.conversion {
                Conversion::Yaml => write!(self.out, "{}{}", self.separator, document(&value?))?,
                Conversion::Names => write!(self.out, "{}", names(&value?))?,
            }
            self.separator = "---\n";
        }
        self.out.flush()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn each_json_document_becomes_a_yaml_document_with_the_same_value() {
        let values = [
            json!({"a": [{"b": [], "c": {"no": "no"}}, [1, [2.5, null]], "007"], "d": {}, "": true}),
            json!({"::error::x": "one\n::error::two\n---\n##[error]\u{1b}[8m"}),
        ];
        let mut writer = ConvertingWriter::new(Vec::new(), Conversion::Yaml);
        for value in &values {
            writeln!(writer, "{value:#}").unwrap();
            writer.flush().unwrap();
        }
        let text = String::from_utf8(writer.out).unwrap();
        let read = crate::base::yaml::read(&text, usize::MAX).into_iter();
        let read: Vec<Value> = read.map(|document| document.unwrap().value).collect();
        assert_eq!(read, values, "{text}");
        assert_eq!(crate::cli::terminal::sanitize::sanitize_text(&text), text);
    }
}
