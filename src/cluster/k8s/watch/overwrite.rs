//! Parses a watch event into the value of an earlier one. Objects of one kind have mostly the same
//! fields, so this avoids allocating and freeing hundreds of maps and strings for each pod.

use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

use crate::cluster::k8s::strip_managed_fields::MAX_DEPTH;

/// Maximum number of entries of a map. Checking the keys takes quadratic time.
const MAX_KEYS: usize = 128;

/// Replaces `target` with the event in `line`, without the `managedFields` of its object.
///
/// Returns `None`, and leaves an arbitrary value, if the event is invalid or unusual: nested too
/// deeply, or with escaped, repeated or very many keys.
pub(super) fn event(line: &[u8], target: &mut Value) -> Option<()> {
    let mut json = serde_json::Deserializer::from_str(std::str::from_utf8(line).ok()?);
    let overwrite = Overwrite {
        target,
        keys: &mut Vec::with_capacity(MAX_KEYS),
        skipped: &["object", "metadata", "managedFields"],
        levels: MAX_DEPTH,
    };
    overwrite.deserialize(&mut json).ok()?;
    json.end().ok()
}

/// Deserializes into an existing value.
struct Overwrite<'a, 'de> {
    target: &'a mut Value,
    /// Keys read so far, of each enclosing map.
    keys: &'a mut Vec<&'de str>,
    /// Path from this value to the field to skip, or empty.
    skipped: &'static [&'static str],
    /// Levels of nesting left.
    levels: u8,
}

impl<'de> DeserializeSeed<'de> for Overwrite<'_, 'de> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Overwrite<'_, 'de> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value")
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        *self.target = Value::Null;
        Ok(())
    }

    fn visit_bool<E>(self, value: bool) -> Result<(), E> {
        *self.target = Value::from(value);
        Ok(())
    }

    fn visit_i64<E>(self, number: i64) -> Result<(), E> {
        *self.target = Value::from(number);
        Ok(())
    }

    fn visit_u64<E>(self, number: u64) -> Result<(), E> {
        *self.target = Value::from(number);
        Ok(())
    }

    fn visit_f64<E>(self, number: f64) -> Result<(), E> {
        *self.target = Value::from(number);
        Ok(())
    }

    fn visit_str<E>(self, text: &str) -> Result<(), E> {
        if let Value::String(old) = self.target {
            text.clone_into(old);
        } else {
            *self.target = Value::from(text);
        }
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut source: A) -> Result<(), A::Error> {
        let levels = self.levels.checked_sub(1).ok_or_else(unusual::<A::Error>)?;
        let Value::Array(items) = self.target else {
            *self.target = Value::Array(Vec::new());
            return self.visit_seq(source);
        };
        for index in 0.. {
            if index == items.len() {
                items.push(Value::Null);
            }
            let item =
                Overwrite { target: &mut items[index], keys: self.keys, skipped: &[], levels };
            if source.next_element_seed(item)?.is_none() {
                items.truncate(index);
                break;
            }
        }
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut source: A) -> Result<(), A::Error> {
        let levels = self.levels.checked_sub(1).ok_or_else(unusual::<A::Error>)?;
        let Value::Object(fields) = self.target else {
            *self.target = Value::Object(Map::new());
            return self.visit_map(source);
        };
        let start = self.keys.len();
        while let Some(key) = source.next_key::<&str>()? {
            if self.skipped == [key] {
                source.next_value::<IgnoredAny>()?;
                continue;
            }
            let earlier = &self.keys[start..];
            if earlier.len() == MAX_KEYS || earlier.contains(&key) {
                return Err(unusual());
            }
            self.keys.push(key);
            let target = match fields.get_mut(key) {
                Some(old) => old,
                None => fields.entry(key).or_insert(Value::Null),
            };
            let path = self.skipped.split_first();
            let path = path.filter(|(first, _)| **first == key);
            source.next_value_seed(Overwrite {
                target,
                keys: self.keys,
                skipped: path.map(|(_, rest)| rest).unwrap_or_default(),
                levels,
            })?;
        }
        let read = &self.keys[start..];
        if fields.len() > read.len() {
            fields.retain(|key, _| read.contains(&key.as_str()));
        }
        self.keys.truncate(start);
        Ok(())
    }
}

fn unusual<E: Error>() -> E {
    E::custom("the event needs the general decoder")
}
