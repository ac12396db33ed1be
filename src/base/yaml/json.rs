//! JSON parsing with source positions.
//!
//! serde_json reports the position of errors but not of values. It reads no further than the first
//! character of the value that it is about to deserialize, so a reader that tracks its own position
//! can supply it.

use std::cell::{Cell, RefCell};
use std::fmt;
use std::io;

use serde::de::{DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use super::position::{Position, Positions};
use super::scalar;
use super::{Document, DuplicateKey, ParsedDocument, SyntaxError, explain};

/// Parses consecutive JSON values in `text`, which starts at line `first_line` of its file.
pub(super) fn read(text: &str, first_line: usize) -> Result<Vec<ParsedDocument>, JsonError> {
    read_values(text, first_line).or_else(|error| match replace_lone_surrogates(text) {
        Some(replaced) => read_values(&replaced, first_line),
        None => Err(error),
    })
}

/// Replaces the escape of each unpaired surrogate with that of U+FFFD, as kubectl does. Returns
/// `None` if there is none.
fn replace_lone_surrogates(text: &str) -> Option<String> {
    const ESCAPE_BYTES: usize = r"\u0000".len();
    let code_unit = |at: usize| {
        let digits = text.get(at..at + ESCAPE_BYTES)?.strip_prefix(r"\u")?;
        u16::from_str_radix(digits, 16).ok()
    };
    let mut replaced = None::<String>;
    let mut next = 0;
    for (at, _) in text.match_indices('\\') {
        if at < next {
            continue;
        }
        next = at + 2;
        match (code_unit(at), code_unit(at + ESCAPE_BYTES)) {
            (Some(0xd800..=0xdbff), Some(0xdc00..=0xdfff)) => next = at + 2 * ESCAPE_BYTES,
            (Some(0xd800..=0xdfff), _) => replaced
                .get_or_insert_with(|| text.to_owned())
                .replace_range(at..at + ESCAPE_BYTES, r"\ufffd"),
            _ => {}
        }
    }
    replaced
}

fn read_values(text: &str, first_line: usize) -> Result<Vec<ParsedDocument>, JsonError> {
    let input = TrackingReader::new(text, first_line);
    let mut json = serde_json::Deserializer::from_reader(&input);
    let mut values = Vec::new();
    while json.end().is_err() {
        let (value, positions) = ValueSeed(&input)
            .deserialize(&mut json)
            .map_err(|error| JsonError::new(&error, first_line))?;
        let line = positions.start().line;
        values.push(ParsedDocument {
            document: Document { value, line, positions },
            duplicates: input.duplicates.take(),
        });
    }
    Ok(values)
}

/// Input that is not JSON, or JSON that is not allowed in a manifest.
pub(super) struct JsonError {
    /// Whether the input is not JSON, in which case it may be YAML.
    pub(super) is_not_json: bool,
    pub(super) error: SyntaxError,
}

impl JsonError {
    fn new(error: &serde_json::Error, first_line: usize) -> Self {
        let stopped = Position {
            line: first_line.saturating_add(error.line()).saturating_sub(1),
            column: error.column().max(1),
        };
        let full = error.to_string();
        // Strip serde_json's line number: it is relative to this chunk, while the position is
        // relative to the file.
        let message = full.rsplit_once(" at line ").map_or(full.as_str(), |(message, _)| message);
        Self { is_not_json: !error.is_data(), error: stopped.error(explain(message)) }
    }
}

/// Reads a string byte by byte and tracks the position.
struct TrackingReader<'t> {
    rest: Cell<&'t [u8]>,
    /// Position of the last byte read.
    position: Cell<Position>,
    after_newline: Cell<bool>,
    /// Duplicate keys of the current document.
    duplicates: RefCell<Vec<DuplicateKey>>,
}

impl<'t> TrackingReader<'t> {
    fn new(text: &'t str, first_line: usize) -> Self {
        let position = Position { line: first_line, column: 0 };
        Self {
            rest: Cell::new(text.as_bytes()),
            position: Cell::new(position),
            after_newline: Cell::new(false),
            duplicates: RefCell::default(),
        }
    }

    fn advance(&self, byte: u8) {
        // UTF-8 continuation bytes do not advance the column.
        const CONTINUATION_BYTES: std::ops::RangeInclusive<u8> = 0x80..=0xbf;
        let mut position = self.position.get();
        if self.after_newline.replace(byte == b'\n') {
            position.line = position.line.saturating_add(1);
            position.column = 0;
        }
        if !CONTINUATION_BYTES.contains(&byte) {
            position.column = position.column.saturating_add(1);
        }
        self.position.set(position);
    }
}

impl io::Read for &TrackingReader<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let (Some(slot), Some((&byte, rest))) = (buffer.first_mut(), self.rest.get().split_first())
        else {
            return Ok(0);
        };
        *slot = byte;
        self.rest.set(rest);
        self.advance(byte);
        Ok(1)
    }
}

/// Deserializes the value that starts at the reader's current position.
#[derive(Clone, Copy)]
struct ValueSeed<'t>(&'t TrackingReader<'t>);

impl<'de> DeserializeSeed<'de> for ValueSeed<'_> {
    type Value = (Value, Positions);

    fn deserialize<D: Deserializer<'de>>(self, json: D) -> Result<Self::Value, D::Error> {
        let position = self.0.position.get();
        let reader = ValueVisitor { input: self.0, position };
        json.deserialize_any(reader)
    }
}

/// Visitor for one value.
struct ValueVisitor<'t> {
    input: &'t TrackingReader<'t>,
    position: Position,
}

impl ValueVisitor<'_> {
    fn scalar(&self, value: Value) -> (Value, Positions) {
        (value, Positions::of_scalar(self.position))
    }
}

impl<'de> Visitor<'de> for ValueVisitor<'_> {
    type Value = (Value, Positions);

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::Null))
    }

    fn visit_bool<E>(self, boolean: bool) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::Bool(boolean)))
    }

    fn visit_i64<E>(self, integer: i64) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::from(integer)))
    }

    fn visit_u64<E>(self, integer: u64) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::from(integer)))
    }

    fn visit_f64<E: serde::de::Error>(self, float: f64) -> Result<Self::Value, E> {
        let value = scalar::number(float).ok_or_else(|| E::custom("number out of range"))?;
        Ok(self.scalar(value))
    }

    fn visit_str<E>(self, text: &str) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::from(text)))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Self::Value, A::Error> {
        let mut items = Vec::new();
        let mut positions = Vec::new();
        while let Some((value, position)) = list.next_element_seed(ValueSeed(self.input))? {
            items.push(value);
            positions.push(position);
        }
        Ok((Value::Array(items), Positions::of_list(self.position, positions)))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut entries = Map::new();
        let mut positions = Vec::new();
        while let Some((key, key_position)) = map.next_key_seed(ValueSeed(self.input))? {
            let Value::String(key) = key else {
                return Err(A::Error::custom("invalid key, expected a string"));
            };
            if entries.contains_key(&key) {
                self.input
                    .duplicates
                    .borrow_mut()
                    .push(DuplicateKey { key: key.clone(), position: key_position.start() });
            }
            let (value, value_positions) = map.next_value_seed(ValueSeed(self.input))?;
            positions.push((key.as_str().into(), value_positions.moved_to(key_position.start())));
            entries.insert(key, value);
        }
        Ok((Value::Object(entries), Positions::of_map(self.position, positions)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_have_their_source_positions() {
        let text =
            "{\"spec\": {\n  \"mode\" : \"all\",\n\t\"ü\": 1, \"list\": [1,\n {\"x\": 2}]}}\n[1]";
        let values = read(text, 10).ok().unwrap();
        let positions = &values[0].document.positions;
        let at = |path: &str| positions.locate(path).to_string();
        assert_eq!(at(""), "10:1");
        assert_eq!(at("spec"), "10:2");
        assert_eq!(at("spec.mode"), "11:3");
        assert_eq!(at("spec.ü"), "12:2");
        assert_eq!(at("spec.list"), "12:10");
        assert_eq!(at("spec.list[0]"), "12:19");
        assert_eq!(at("spec.list[1].x"), "13:3");
        assert_eq!(values[1].document.positions.start().to_string(), "14:1");
    }
}
