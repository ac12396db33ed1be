//! CEL maps: borrowed from JSON, built by an expression, or backed by a lazy view.

use std::cmp::Ordering;
use std::fmt;
use std::sync::Arc;

use super::value::Value;

/// A map.
#[derive(Clone)]
pub enum Map<'a> {
    /// Borrowed from a JSON object.
    Json(&'a serde_json::Map<String, serde_json::Value>),
    /// Built by an expression; sorted by key.
    Built(Arc<[(MapKey<'a>, Value<'a>)]>),
    /// Backed by a lazy view.
    View(&'a (dyn RecordView + 'a)),
}

/// A record whose field values are created on access.
pub trait RecordView: Send + Sync {
    /// Returns the names of the fields that are present, in order.
    fn names(&self) -> Vec<&str>;

    /// Returns a field, or `None` if it is absent.
    fn get(&self, name: &str) -> Option<Value<'_>>;
}

/// A map key: a bool, int, uint or string.
#[derive(Debug, Clone)]
pub struct MapKey<'a>(Value<'a>);

impl<'a> MapKey<'a> {
    /// Wraps `value`, or returns `None` if its type cannot be a key.
    #[must_use]
    pub fn new(value: Value<'a>) -> Option<Self> {
        matches!(value, Value::Bool(_) | Value::Int(_) | Value::Uint(_) | Value::String(_))
            .then_some(Self(value))
    }

    /// Returns the key as a value.
    #[must_use]
    pub(crate) fn value(&self) -> &Value<'a> {
        &self.0
    }

    /// Compares two keys. Ints and uints compare by numeric value.
    #[must_use]
    pub(crate) fn order(&self, other: &Value<'_>) -> Ordering {
        compare_keys(&self.0, other)
    }
}

fn compare_keys(a: &Value<'_>, b: &Value<'_>) -> Ordering {
    match (a, b) {
        (Value::String(a), Value::String(b)) => (**a).cmp(&**b),
        (Value::Bool(a), Value::Bool(b)) => a.cmp(b),
        _ => match (as_integer(a), as_integer(b)) {
            (Some(a), Some(b)) => a.cmp(&b),
            _ => type_rank(a).cmp(&type_rank(b)),
        },
    }
}

fn as_integer(value: &Value<'_>) -> Option<i128> {
    match value {
        Value::Int(number) => Some(i128::from(*number)),
        Value::Uint(number) => Some(i128::from(*number)),
        // A double with an integral value matches the numerically equal key.
        #[expect(clippy::cast_possible_truncation, reason = "the bounds are checked")]
        Value::Double(number) if number.fract() == 0.0 && number.abs() < 1e30 => {
            Some(*number as i128)
        }
        _ => None,
    }
}

fn type_rank(value: &Value<'_>) -> u8 {
    match value {
        Value::Bool(_) => 0,
        Value::Int(_) | Value::Uint(_) => 1,
        Value::String(_) => 2,
        _ => 3,
    }
}

impl<'a> Map<'a> {
    /// Builds a map. If a key is repeated, the last entry wins.
    #[must_use]
    pub(crate) fn last_wins(mut entries: Vec<(MapKey<'a>, Value<'a>)>) -> Self {
        entries.reverse();
        entries.sort_by(|a, b| a.0.order(&b.0.0));
        entries.dedup_by(|b, a| a.0.order(&b.0.0) == Ordering::Equal);
        Self::Built(entries.into())
    }

    /// Builds a map with unique keys.
    ///
    /// # Errors
    ///
    /// Returns the duplicate key.
    pub fn build(mut entries: Vec<(MapKey<'a>, Value<'a>)>) -> Result<Self, MapKey<'a>> {
        entries.sort_by(|a, b| a.0.order(&b.0.0));
        let duplicate = entries
            .windows(2)
            .find(|pair| matches!(pair, [a, b] if a.0.order(&b.0.0) == Ordering::Equal));
        match duplicate {
            Some([(key, _), ..]) => Err(key.clone()),
            _ => Ok(Self::Built(entries.into())),
        }
    }

    /// Returns the number of entries.
    #[must_use]
    pub fn len(&self) -> usize {
        match self {
            Self::Json(entries) => entries.len(),
            Self::Built(entries) => entries.len(),
            Self::View(fields) => fields.names().len(),
        }
    }

    /// Whether the map is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the value of a field.
    #[must_use]
    pub(crate) fn field(&self, name: &str) -> Option<Value<'a>> {
        match self {
            Self::Json(entries) => entries.get(name).map(Value::from_json),
            Self::View(fields) => fields.get(name),
            Self::Built(_) => self.get(&Value::text(name)),
        }
    }

    /// Returns the value for a key.
    #[must_use]
    pub fn get(&self, key: &Value<'_>) -> Option<Value<'a>> {
        match (self, key) {
            (Self::Json(_) | Self::View(_), Value::String(name)) => self.field(name),
            (Self::Json(_) | Self::View(_), _) => None,
            (Self::Built(entries), key) => entries
                .binary_search_by(|(candidate, _)| candidate.order(key))
                .ok()
                .and_then(|index| entries.get(index))
                .map(|(_, value)| value.clone()),
        }
    }

    /// Iterates over the keys in order. Keys are created lazily, because a caller that stops early
    /// has not been charged for the rest.
    #[must_use]
    pub(crate) fn keys(&self) -> Box<dyn Iterator<Item = Value<'a>> + '_> {
        match self {
            Self::Json(entries) => Box::new(entries.keys().map(|key| Value::text(key.as_str()))),
            Self::Built(entries) => Box::new(entries.iter().map(|(key, _)| key.0.clone())),
            Self::View(fields) => Box::new(fields.names().into_iter().map(Value::text)),
        }
    }

    /// Iterates over the entries in key order.
    pub fn entries(&self) -> impl Iterator<Item = (Value<'a>, Value<'a>)> + '_ {
        self.keys().filter_map(|key| self.get(&key).map(|value| (key, value)))
    }
}

impl fmt::Debug for Map<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.entries()).finish()
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};

    use super::*;

    /// Counts field accesses.
    struct Counting(AtomicUsize);

    impl RecordView for Counting {
        fn names(&self) -> Vec<&str> {
            vec!["a", "b", "c"]
        }

        fn get(&self, _: &str) -> Option<Value<'_>> {
            self.0.fetch_add(1, Relaxed);
            Some(Value::Null)
        }
    }

    #[test]
    fn entries_are_created_lazily() {
        let counting = Counting(AtomicUsize::new(0));
        assert!(Map::View(&counting).entries().next().is_some());
        assert_eq!(counting.0.load(Relaxed), 1);
    }
}
