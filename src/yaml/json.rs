//! JSON parsing with source positions.
//!
//! serde_json reports the position of errors but not of values. It reads no further than the first
//! character of the value that it is about to deserialize, so a reader that tracks its own position
//! can supply it.

use std::cell::Cell;
use std::fmt;
use std::io;

use serde::de::{DeserializeSeed, Deserializer, Error as _, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use super::node::{Node, Size};
use super::position::{Position, Positions};
use super::scalar;
use super::{SyntaxError, explained};

/// Parses consecutive JSON values in `text`, which starts at line `first_line` of its file.
pub(super) fn read(text: &str, first_line: usize) -> Result<Vec<Node>, Refused> {
    let tape = Tape::new(text, first_line);
    let mut json = serde_json::Deserializer::from_reader(&tape);
    let mut values = Vec::new();
    while json.end().is_err() {
        let (value, positions) = At(&tape)
            .deserialize(&mut json)
            .map_err(|error| Refused::new(&error, first_line, tape.blamed.get()))?;
        values.push(Node {
            value,
            positions,
            size: Size::default(),
            height: 0,
        });
    }
    Ok(values)
}

/// Input that is not JSON, or JSON that is not allowed in a manifest.
pub(super) struct Refused {
    /// Whether the input is not JSON, in which case it may be YAML.
    pub(super) is_no_json: bool,
    pub(super) error: SyntaxError,
}

impl Refused {
    fn new(error: &serde_json::Error, first_line: usize, blamed: Option<Position>) -> Self {
        let stopped = Position {
            line: first_line.saturating_add(error.line()).saturating_sub(1),
            column: error.column().max(1),
        };
        let full = error.to_string();
        // Strip serde_json's line number: it is relative to this chunk, while the position is
        // relative to the file.
        let message = full
            .rsplit_once(" at line ")
            .map_or(full.as_str(), |(message, _)| message);
        Self {
            is_no_json: !error.is_data(),
            error: blamed.unwrap_or(stopped).error(explained(message)),
        }
    }
}

/// Reads a string byte by byte and tracks the position.
struct Tape<'t> {
    rest: Cell<&'t [u8]>,
    /// Position of the last byte read.
    here: Cell<Position>,
    broken: Cell<bool>,
    /// Position of the error, if it is not that of the last byte read.
    blamed: Cell<Option<Position>>,
}

impl<'t> Tape<'t> {
    fn new(text: &'t str, first_line: usize) -> Self {
        let here = Position {
            line: first_line,
            column: 0,
        };
        Self {
            rest: Cell::new(text.as_bytes()),
            here: Cell::new(here),
            broken: Cell::new(false),
            blamed: Cell::new(None),
        }
    }

    fn pass(&self, byte: u8) {
        // UTF-8 continuation bytes do not advance the column.
        const CONTINUES: std::ops::RangeInclusive<u8> = 0x80..=0xbf;
        let mut here = self.here.get();
        if self.broken.replace(byte == b'\n') {
            here.line = here.line.saturating_add(1);
            here.column = 0;
        }
        if !CONTINUES.contains(&byte) {
            here.column = here.column.saturating_add(1);
        }
        self.here.set(here);
    }
}

impl io::Read for &Tape<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let (Some(slot), Some((&byte, rest))) = (buffer.first_mut(), self.rest.get().split_first())
        else {
            return Ok(0);
        };
        *slot = byte;
        self.rest.set(rest);
        self.pass(byte);
        Ok(1)
    }
}

/// Deserializes the value that starts at the reader's current position.
#[derive(Clone, Copy)]
struct At<'t>(&'t Tape<'t>);

impl<'de> DeserializeSeed<'de> for At<'_> {
    type Value = (Value, Positions);

    fn deserialize<D: Deserializer<'de>>(self, json: D) -> Result<Self::Value, D::Error> {
        let here = self.0.here.get();
        let reader = Reader { tape: self.0, here };
        json.deserialize_any(reader)
    }
}

/// Visitor for one value.
struct Reader<'t> {
    tape: &'t Tape<'t>,
    here: Position,
}

impl Reader<'_> {
    fn scalar(&self, value: Value) -> (Value, Positions) {
        (value, Positions::of_scalar(self.here))
    }
}

impl<'de> Visitor<'de> for Reader<'_> {
    type Value = (Value, Positions);

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a JSON value")
    }

    fn visit_unit<E>(self) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::Null))
    }

    fn visit_bool<E>(self, truth: bool) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::Bool(truth)))
    }

    fn visit_i64<E>(self, whole: i64) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::from(whole)))
    }

    fn visit_u64<E>(self, whole: u64) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::from(whole)))
    }

    fn visit_f64<E: serde::de::Error>(self, float: f64) -> Result<Self::Value, E> {
        let value = scalar::number(float).ok_or_else(|| E::custom("number out of range"))?;
        Ok(self.scalar(value))
    }

    fn visit_str<E>(self, text: &str) -> Result<Self::Value, E> {
        Ok(self.scalar(Value::from(text)))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Self::Value, A::Error> {
        let (mut items, mut positions) = (Vec::new(), Vec::new());
        while let Some((value, position)) = list.next_element_seed(At(self.tape))? {
            items.push(value);
            positions.push(position);
        }
        Ok((
            Value::Array(items),
            Positions::of_list(self.here, positions),
        ))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let (mut entries, mut positions) = (Map::new(), Vec::new());
        while let Some((key, at)) = map.next_key_seed(At(self.tape))? {
            let Value::String(key) = key else {
                return Err(A::Error::custom("invalid key, expected a string"));
            };
            if entries.contains_key(&key) {
                self.tape.blamed.set(Some(at.start()));
                let twice = format!("duplicate key {key:?}");
                return Err(A::Error::custom(twice));
            }
            let (value, below) = map.next_value_seed(At(self.tape))?;
            positions.push((key.as_str().into(), below.moved_to(at.start())));
            entries.insert(key, value);
        }
        Ok((
            Value::Object(entries),
            Positions::of_map(self.here, positions),
        ))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_stand_where_they_were_written() {
        let text =
            "{\"spec\": {\n  \"mode\" : \"all\",\n\t\"ü\": 1, \"list\": [1,\n {\"x\": 2}]}}\n[1]";
        let values = read(text, 10).ok().unwrap();
        let positions = &values[0].positions;
        let at = |path: &str| positions.locate(path).to_string();
        assert_eq!(at(""), "10:1");
        assert_eq!(at("spec"), "10:2");
        assert_eq!(at("spec.mode"), "11:3");
        assert_eq!(at("spec.ü"), "12:2");
        assert_eq!(at("spec.list"), "12:10");
        assert_eq!(at("spec.list[0]"), "12:19");
        assert_eq!(at("spec.list[1].x"), "13:3");
        assert_eq!(values[1].positions.start().to_string(), "14:1");
    }
}
