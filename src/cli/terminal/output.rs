//! The values of `-o` that all commands share. A command renders only JSON, and [`YamlWriter`] converts
//! that for `-o yaml`.

use std::io::{self, Write};
use std::mem::take;
use std::path::Path;

use anyhow::ensure;
use clap::ValueEnum;
use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser as _, ValueParser};
use serde_json::{Deserializer, Value};

use super::Format;
use super::yaml_text::document;

/// Output format of a command that prints a table.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum TableFormat {
    /// A table.
    #[default]
    #[value(alias = "table")]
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
/// that has nothing to add.
pub(crate) fn format_parser<T: ValueEnum + Send + Sync + 'static>() -> ValueParser {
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
    let parse = move |name: String| match name.as_str() {
        "yaml" => T::from_str("json", false),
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

/// Takes JSON documents, and writes them as a YAML stream whenever it is flushed.
pub(crate) struct YamlWriter<W> {
    out: W,
    json: Vec<u8>,
    separator: &'static str,
}

impl<W> YamlWriter<W> {
    pub(crate) fn new(out: W) -> Self {
        Self { out, json: Vec::new(), separator: "" }
    }
}

impl<W: Write> Write for YamlWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.json.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        for value in Deserializer::from_slice(&take(&mut self.json)).into_iter::<Value>() {
            write!(self.out, "{}{}", self.separator, document(&value?))?;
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
        let mut writer = YamlWriter::new(Vec::new());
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
