//! Deserializes objects without `managedFields`, which are skipped while parsing and never held in
//! memory. They are a large part of an object, and no verdict depends on them.

use std::fmt;
use std::marker::PhantomData;

use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::{Map, Value};

/// An object without `managedFields`.
pub(crate) struct StrippedObject(pub(crate) Value);

/// A stored object without `managedFields`. Values nested beyond `MAX_DEPTH` are replaced by a
/// placeholder string, so that one such field cannot hide the rest of the object, or other objects.
pub(crate) struct TruncatedObject(pub(crate) Value);

impl<'de> Deserialize<'de> for StrippedObject {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let object = deserializer.deserialize_map(ObjectVisitor::<Value>(PhantomData))?;
        Ok(Self(object))
    }
}

impl<'de> Deserialize<'de> for TruncatedObject {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let object = deserializer.deserialize_map(ObjectVisitor::<TruncatedValue>(PhantomData))?;
        Ok(Self(object))
    }
}

/// Visits an object, deserializing each field as a `V`.
struct ObjectVisitor<V>(PhantomData<V>);

impl<'de, V: Deserialize<'de> + Into<Value>> Visitor<'de> for ObjectVisitor<V> {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Value, A::Error> {
        let mut fields = Map::new();
        while let Some(key) = map.next_key::<String>()? {
            let value = match key.as_str() {
                "metadata" => map.next_value_seed(MetadataVisitor::<V>(PhantomData))?,
                _ => map.next_value::<V>()?.into(),
            };
            fields.insert(key, value);
        }
        Ok(Value::Object(fields))
    }
}

/// Visits `metadata`, skipping `managedFields` and deserializing each other field as a `V`.
struct MetadataVisitor<V>(PhantomData<V>);

impl<'de, V: Deserialize<'de> + Into<Value>> DeserializeSeed<'de> for MetadataVisitor<V> {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_map(self)
    }
}

impl<'de, V: Deserialize<'de> + Into<Value>> Visitor<'de> for MetadataVisitor<V> {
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
pub(super) const MAX_DEPTH: u8 = 120;

/// Placeholder for a value beyond `MAX_DEPTH`. No reader accepts a string in place of a map or a
/// list.
const TOO_DEEP: &str = "nested too deeply to parse";

/// A value truncated at `MAX_DEPTH`.
struct TruncatedValue(Value);

impl From<TruncatedValue> for Value {
    fn from(truncated: TruncatedValue) -> Self {
        truncated.0
    }
}

impl<'de> Deserialize<'de> for TruncatedValue {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = DepthLimit(MAX_DEPTH).deserialize(deserializer)?;
        Ok(Self(value))
    }
}

/// Deserializes a value with this many levels of nesting left.
struct DepthLimit(u8);

impl<'de> DeserializeSeed<'de> for DepthLimit {
    type Value = Value;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<Value, D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for DepthLimit {
    type Value = Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value")
    }

    fn visit_unit<E>(self) -> Result<Value, E> {
        Ok(Value::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Value, E> {
        Ok(Value::from(value))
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
        let Some(remaining) = self.0.checked_sub(1) else {
            while items.next_element::<IgnoredAny>()?.is_some() {}
            return Ok(Value::from(TOO_DEEP));
        };
        let mut all = Vec::new();
        while let Some(item) = items.next_element_seed(Self(remaining))? {
            all.push(item);
        }
        Ok(Value::Array(all))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Value, A::Error> {
        let Some(remaining) = self.0.checked_sub(1) else {
            while map.next_entry::<IgnoredAny, IgnoredAny>()?.is_some() {}
            return Ok(Value::from(TOO_DEEP));
        };
        let mut fields = Map::new();
        while let Some(key) = map.next_key::<String>()? {
            fields.insert(key, map.next_value_seed(Self(remaining))?);
        }
        Ok(Value::Object(fields))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_object_is_truncated_only_beyond_max_depth() {
        let text = |field: &str| {
            let metadata = r#"{"name":"a","managedFields":[1],"labels":{"a":"b"}}"#;
            format!(
                r#"{{"metadata":{metadata},"spec":{{"a":{field},"b":[null,true,-1,2,0.5,{{}}]}}}}"#
            )
        };
        let plain = text("\"x\"");
        let StrippedObject(stripped) = serde_json::from_str(&plain).unwrap();
        let TruncatedObject(truncated) = serde_json::from_str(&plain).unwrap();
        assert_eq!(truncated, stripped);
        for (open, close) in [("[", "]"), (r#"{"a":"#, "}")] {
            let field = format!("{}1{}", open.repeat(10_000), close.repeat(10_000));
            let deep = text(&field);
            assert!(serde_json::from_str::<StrippedObject>(&deep).is_err());
            let TruncatedObject(mut truncated) = serde_json::from_str(&deep).unwrap();
            assert!(truncated.to_string().contains(TOO_DEEP));
            truncated["spec"]["a"] = stripped["spec"]["a"].clone();
            assert_eq!(truncated, stripped);
        }
    }
}
