//! Records, which expose Rust values to rules. Each field is declared with its type, getter,
//! description and an example rule.

#![expect(clippy::unnecessary_wraps, reason = "any field may be absent")]

use std::collections::BTreeMap;
use std::time::Duration;

use jiff::Timestamp;

use crate::cel::{Instant, List, ListView, Map, RecordView, Value};
use crate::model::inventory::SharedStr;

/// Declares a record and the getter of each field. A field whose getter returns `None` is absent.
macro_rules! record {
    ($(#[doc = $says:literal])+ $shape:ident = $name:literal of $type:ty {
        $($field:literal: $kind:literal, $get:expr, $meaning:literal, $example:literal;)+
    }) => {
        $(#[doc = $says])+
        pub(super) const $shape: $crate::cel::RecordDecl = $crate::cel::RecordDecl {
            name: $name,
            says: concat!($($says),+).trim_ascii(),
            fields: &[$($crate::cel::Declaration {
                name: $field,
                kind: $kind,
                says: $meaning,
                example: $example,
            }),+],
        };

        impl $crate::cel::RecordView for $type {
            fn names(&self) -> Vec<&str> {
                let names = [$($field),+];
                names.into_iter().filter(|name| self.get(name).is_some()).collect()
            }

            fn get(&self, name: &str) -> Option<$crate::cel::Value<'_>> {
                type Get<T> = for<'v> fn(&'v T) -> Option<$crate::cel::Value<'v>>;
                let fields: &[(&str, Get<Self>)] = &[$(($field, $get)),+];
                let (_, get) = fields.iter().find(|(own, _)| *own == name)?;
                get(self)
            }
        }
    };
}

pub(super) use record;

/// Converts a string.
pub(super) fn text(text: &str) -> Option<Value<'_>> {
    Some(Value::text(text))
}

/// Converts a string; the field is absent if it is empty.
pub(super) fn non_empty_string(text: &str) -> Option<Value<'_>> {
    (!text.is_empty()).then(|| Value::text(text))
}

/// Converts an integer.
pub(super) fn int<'v>(number: impl Into<i64>) -> Option<Value<'v>> {
    Some(Value::Int(number.into()))
}

/// Converts a bool.
pub(super) fn boolean<'v>(value: bool) -> Option<Value<'v>> {
    Some(Value::Bool(value))
}

/// Converts a duration; `None` becomes `null`.
pub(super) fn nullable_duration<'v>(duration: Option<Duration>) -> Option<Value<'v>> {
    let nanoseconds = |it: Duration| i64::try_from(it.as_nanos()).unwrap_or(i64::MAX);
    Some(duration.map_or(Value::Null, |it| Value::Duration(nanoseconds(it))))
}

/// Converts a timestamp; `None` becomes `null`.
pub(super) fn nullable_timestamp<'v>(time: Option<Timestamp>) -> Option<Value<'v>> {
    Some(time.and_then(timestamp).unwrap_or(Value::Null))
}

/// Converts a timestamp to a CEL value. Returns `None` before the year 1.
pub(super) fn timestamp<'v>(time: Timestamp) -> Option<Value<'v>> {
    // Before 1970, the subsecond nanoseconds are negative.
    let nanos = time.subsec_nanosecond();
    let borrow = i64::from(nanos < 0);
    let nanos = nanos.rem_euclid(1_000_000_000);
    Instant::from_unix(time.as_second() - borrow, nanos).map(Value::Timestamp)
}

/// Exposes a record or map as a field.
pub(super) fn view(fields: &dyn RecordView) -> Option<Value<'_>> {
    Some(map_value(fields))
}

/// Wraps a record or map in a CEL value.
pub(super) fn map_value(fields: &dyn RecordView) -> Value<'_> {
    Value::Map(Map::View(fields))
}

/// Exposes a record; `None` becomes `null`.
pub(super) fn nullable_record<'v, F: RecordView + 'v>(fields: Option<&'v F>) -> Option<Value<'v>> {
    fields.map_or(Some(Value::Null), |fields| view(fields))
}

/// Exposes a list without copying it.
pub(super) fn items(items: &dyn ListView) -> Option<Value<'_>> {
    Some(Value::List(List::View(items)))
}

/// Builds a list of strings when the field is read.
pub(super) fn string_list<'v>(texts: impl IntoIterator<Item = &'v str>) -> Option<Value<'v>> {
    Some(Value::list(texts.into_iter().map(Value::text).collect()))
}

impl ListView for Vec<String> {
    fn len(&self) -> usize {
        self.as_slice().len()
    }

    fn get(&self, index: usize) -> Option<Value<'_>> {
        self.as_slice().get(index).map(|text| Value::text(&**text))
    }
}

impl ListView for Vec<SharedStr> {
    fn len(&self) -> usize {
        self.as_slice().len()
    }

    fn get(&self, index: usize) -> Option<Value<'_>> {
        self.as_slice().get(index).map(|text| Value::text(&**text))
    }
}

impl RecordView for BTreeMap<String, String> {
    fn names(&self) -> Vec<&str> {
        self.keys().map(String::as_str).collect()
    }

    fn get(&self, name: &str) -> Option<Value<'_>> {
        BTreeMap::get(self, name).map(|text| Value::text(&**text))
    }
}

impl RecordView for BTreeMap<String, Vec<String>> {
    fn names(&self) -> Vec<&str> {
        self.keys().map(String::as_str).collect()
    }

    fn get(&self, name: &str) -> Option<Value<'_>> {
        BTreeMap::get(self, name).and_then(|texts| items(texts))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::guard::policy::fixture::Fixture;
    use crate::model::inventory::PodId;

    #[test]
    fn string_list_exposes_all_items() {
        let strings: Vec<String> = ["a", "b"].into_iter().map(str::to_owned).collect();
        let shared: Vec<SharedStr> = ["a", "b"].into_iter().map(SharedStr::from).collect();
        let lists: [&dyn ListView; 2] = [&strings, &shared];
        for list in lists {
            assert_eq!(list.len(), 2);
            assert_eq!(format!("{:?}", list.get(1)), r#"Some(String("b"))"#);
            assert!(list.get(2).is_none());
        }
    }

    #[test]
    fn map_exposes_its_keys_and_values() {
        let texts = BTreeMap::from([("a".to_owned(), "b".to_owned())]);
        let lists = BTreeMap::from([("a".to_owned(), vec!["b".to_owned()])]);
        let maps: [(&dyn RecordView, &str); 2] =
            [(&texts, r#"Some(String("b"))"#), (&lists, r#"Some(List([String("b")]))"#)];
        for (map, value) in maps {
            assert_eq!(map.names(), ["a"]);
            assert_eq!(format!("{:?}", map.get("a")), value);
            assert!(map.get("b").is_none());
        }
    }

    #[test]
    fn labels_expose_their_keys() {
        let fixture = Fixture::new(1, 1);
        let labels = &fixture.inventory.pod(PodId(0)).labels;
        let names = ["app", "cnpg.io/instanceRole", "role"];
        assert_eq!(RecordView::names(labels), names);
    }

    #[test]
    fn subseconds_are_positive_before_1970() {
        for text in ["1969-12-31T23:59:58.5Z", "2026-11-21T10:00:00.5Z"] {
            let expected = Instant::parse(text).map(Value::Timestamp);
            let found = timestamp(text.parse().unwrap());
            assert_eq!(format!("{found:?}"), format!("{expected:?}"));
        }
    }
}
