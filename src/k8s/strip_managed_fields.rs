//! Deserializes objects without `managedFields`, which are skipped while parsing and never held in
//! memory. They are a large part of an object, and no verdict depends on them.

use std::fmt;
use std::marker::PhantomData;

use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

/// An object without `managedFields`.
pub(crate) struct Kept(pub(crate) Value);

/// A stored object without `managedFields`. Values nested beyond `MAX_DEPTH` are replaced by a
/// placeholder string, so that one such field cannot hide the rest of the object, or other objects.
pub(crate) struct Cut(pub(crate) Value);

impl<'de> Deserialize<'de> for Kept {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let whole = from.deserialize_map(Whole::<Value>(PhantomData))?;
        Ok(Self(whole))
    }
}

impl<'de> Deserialize<'de> for Cut {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let whole = from.deserialize_map(Whole::<Shallow>(PhantomData))?;
        Ok(Self(whole))
    }
}

/// Visits an object, deserializing each field as a `V`.
struct Whole<V>(PhantomData<V>);

impl<'de, V: Deserialize<'de> + Into<Value>> Visitor<'de> for Whole<V> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Value, A::Error> {
        let mut fields = Map::new();
        while let Some(key) = map.next_key::<String>()? {
            let value = match key.as_str() {
                "metadata" => map.next_value_seed(Metadata::<V>(PhantomData))?,
                _ => map.next_value::<V>()?.into(),
            };
            fields.insert(key, value);
        }
        Ok(Value::Object(fields))
    }
}

/// Visits `metadata`, skipping `managedFields` and deserializing each other field as a `V`.
struct Metadata<V>(PhantomData<V>);

impl<'de, V: Deserialize<'de> + Into<Value>> DeserializeSeed<'de> for Metadata<V> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Value, D::Error> {
        from.deserialize_map(self)
    }
}

impl<'de, V: Deserialize<'de> + Into<Value>> Visitor<'de> for Metadata<V> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("metadata")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Value, A::Error> {
        let mut fields = Map::new();
        while let Some(key) = map.next_key::<String>()? {
            if key == "managedFields" {
                map.next_value::<IgnoredAny>()?;
            } else {
                fields.insert(key, map.next_value::<V>()?.into());
            }
        }
        Ok(Value::Object(fields))
    }
}

/// Maximum nesting depth of a field. `serde_json` reads at most 127 levels, and the enclosing list
/// and object use some of them.
const DEEPEST: u8 = 120;

/// Placeholder for a value beyond `MAX_DEPTH`. No reader accepts a string in place of a map or a
/// list.
const TOO_DEEP: &str = "nested too deeply to parse";

/// A value truncated at `MAX_DEPTH`.
struct Shallow(Value);

impl From<Shallow> for Value {
    fn from(shallow: Shallow) -> Self {
        shallow.0
    }
}

impl<'de> Deserialize<'de> for Shallow {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let value = Within(DEEPEST).deserialize(from)?;
        Ok(Self(value))
    }
}

/// Deserializes a value with this many levels of nesting left.
struct Within(u8);

impl<'de> DeserializeSeed<'de> for Within {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Value, D::Error> {
        from.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Within {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, truth: bool) -> Result<Value, E> {
        Ok(Value::from(truth))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Value, E> {
        Ok(Value::from(number))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Value, E> {
        Ok(Value::from(number))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Value, E> {
        Ok(Value::from(number))
    }

    fn visit_str<E>(self, text: &str) -> Result<Value, E> {
        Ok(Value::from(text))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<Value, A::Error> {
        let Some(below) = self.0.checked_sub(1) else {
            while items.next_element::<IgnoredAny>()?.is_some() {}
            return Ok(Value::from(TOO_DEEP));
        };
        let mut all = Vec::new();
        while let Some(item) = items.next_element_seed(Self(below))? {
            all.push(item);
        }
        Ok(Value::Array(all))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Value, A::Error> {
        let Some(below) = self.0.checked_sub(1) else {
            while map.next_entry::<IgnoredAny, IgnoredAny>()?.is_some() {}
            return Ok(Value::from(TOO_DEEP));
        };
        let mut fields = Map::new();
        while let Some(key) = map.next_key::<String>()? {
            fields.insert(key, map.next_value_seed(Self(below))?);
        }
        Ok(Value::Object(fields))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_stored_is_read_as_it_is_but_for_what_is_nested_too_deep() {
        let text = |field: &str| {
            let metadata = r#"{"name":"a","managedFields":[1],"labels":{"a":"b"}}"#;
            format!(
                r#"{{"metadata":{metadata},"spec":{{"a":{field},"b":[null,true,-1,2,0.5,{{}}]}}}}"#
            )
        };
        let plain = text("\"x\"");
        let Kept(kept) = serde_json::from_str(&plain).unwrap();
        let Cut(cut) = serde_json::from_str(&plain).unwrap();
        assert_eq!(cut, kept);
        for (open, close) in [("[", "]"), (r#"{"a":"#, "}")] {
            let field = format!("{}1{}", open.repeat(10_000), close.repeat(10_000));
            let deep = text(&field);
            assert!(serde_json::from_str::<Kept>(&deep).is_err());
            let Cut(mut cut) = serde_json::from_str(&deep).unwrap();
            assert!(cut.to_string().contains(TOO_DEEP));
            cut["spec"]["a"] = kept["spec"]["a"].clone();
            assert_eq!(cut, kept);
        }
    }
}
