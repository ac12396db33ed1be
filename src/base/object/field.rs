//! Typed access to the fields of an object.
//!
//! Every reader goes through [`Field`], so that a value of the wrong type is reported with the path
//! of the field, what was found there and what would be accepted.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::Value;

use super::Unreadable;

/// A field of an object: its path, and its value if that is present and not null.
///
/// The path is formatted lazily, when it or a child field is requested, because most fields are
/// read once and never appear in an error.
#[derive(Debug, Clone)]
pub struct Field<'a> {
    /// Path of the parent field, and the step from there to this one.
    parent: Option<(Rc<str>, Step<'a>)>,
    path: OnceCell<Rc<str>>,
    value: Option<&'a Value>,
}

/// A step from a parent field to a child.
#[derive(Debug, Clone, Copy)]
enum Step<'a> {
    Key(&'a str),
    Index(usize),
}

impl<'a> Field<'a> {
    /// Creates a standalone field at `path`.
    #[must_use]
    pub fn at(path: impl Into<Rc<str>>, value: &'a Value) -> Self {
        Self { parent: None, path: OnceCell::from(path.into()), value: non_null(Some(value)) }
    }

    fn child(&self, step: Step<'a>, value: Option<&'a Value>) -> Self {
        Self {
            parent: Some((Rc::clone(self.shared_path()), step)),
            path: OnceCell::new(),
            value: non_null(value),
        }
    }

    /// Returns the path from the root of the object, such as `spec.selector.namespaces[0]`.
    #[must_use]
    pub fn path(&self) -> &str {
        self.shared_path()
    }

    fn shared_path(&self) -> &Rc<str> {
        let origin = self.parent.as_ref();
        let format_path =
            || origin.map_or_else(Rc::default, |(parent, step)| step.append_to(parent));
        self.path.get_or_init(format_path)
    }

    /// Returns the value, unless it is absent or null.
    #[must_use]
    pub(crate) fn value(&self) -> Option<&'a Value> {
        self.value
    }

    /// Whether the field is present and not null.
    #[must_use]
    pub(crate) fn is_set(&self) -> bool {
        self.value.is_some()
    }

    /// Returns the entry `key` of this map.
    #[must_use]
    pub fn get(&self, key: &'a str) -> Self {
        self.child(Step::Key(key), self.value.and_then(|value| value.get(key)))
    }

    /// Returns the value of the entry `key` of this map. Unlike [`Self::get`], it formats no path,
    /// so it suits checks that run on every pod and report no errors.
    pub(crate) fn peek(&self, key: &str) -> Option<&'a Value> {
        self.value?.get(key)
    }

    /// Creates an error with this field's path and value, and a description of what is accepted.
    #[must_use]
    pub(crate) fn unreadable(&self, expected: impl Into<String>) -> Unreadable {
        let found = self.value.map_or_else(|| "missing".to_owned(), abbreviate);
        Unreadable::new(self.path(), found, expected)
    }

    /// Like [`Self::unreadable`], for a command, an address or other text that may hold a credential.
    #[must_use]
    pub(crate) fn unreadable_unquoted(&self, expected: impl Into<String>) -> Unreadable {
        let found = if self.is_set() { "another value" } else { "missing" };
        Unreadable::new(self.path(), found, expected)
    }

    /// Returns the string, or `None` if the field is absent.
    ///
    /// # Errors
    /// Fails if the value is not a string.
    pub fn string(&self) -> Result<Option<&'a str>, Unreadable> {
        match self.value {
            None => Ok(None),
            Some(Value::String(text)) => Ok(Some(text)),
            Some(_) => Err(self.unreadable("a string")),
        }
    }

    /// Returns the string, which must be present.
    ///
    /// # Errors
    /// Fails if the value is missing or not a string.
    pub(crate) fn required_string(&self) -> Result<&'a str, Unreadable> {
        self.string()?.ok_or_else(|| self.unreadable("a string"))
    }

    /// Returns the integer, or `None` if the field is absent.
    ///
    /// # Errors
    /// Fails if the value is not a 64-bit integer.
    pub(crate) fn integer(&self) -> Result<Option<i64>, Unreadable> {
        match self.value {
            None => Ok(None),
            Some(value) => value.as_i64().map(Some).ok_or_else(|| self.unreadable("an integer")),
        }
    }

    /// Returns the boolean, or `None` if the field is absent.
    ///
    /// # Errors
    /// Fails if the value is not a boolean.
    pub(crate) fn boolean(&self) -> Result<Option<bool>, Unreadable> {
        match self.value {
            None => Ok(None),
            Some(Value::Bool(value)) => Ok(Some(*value)),
            Some(_) => Err(self.unreadable("true or false")),
        }
    }

    /// Returns the items of the list; empty if the field is absent.
    ///
    /// # Errors
    /// Fails if the value is not a list.
    pub fn items(&self) -> Result<Vec<Field<'a>>, Unreadable> {
        let Some(value) = self.value else {
            return Ok(Vec::new());
        };
        let items = value.as_array().ok_or_else(|| self.unreadable("a list"))?;
        let field = |(index, item)| self.child(Step::Index(index), Some(item));
        Ok(items.iter().enumerate().map(field).collect())
    }

    /// Returns the list of strings, or `None` if the field is absent.
    ///
    /// # Errors
    /// Fails if the value is not a list, or an item is not a string.
    pub(crate) fn strings(&self) -> Result<Option<Vec<String>>, Unreadable> {
        let Some(value) = self.value else {
            return Ok(None);
        };
        let items = value.as_array().ok_or_else(|| self.unreadable("a list"))?;
        let text = |(index, item): (usize, &'a Value)| {
            let error = || self.child(Step::Index(index), Some(item)).unreadable("a string");
            item.as_str().map(str::to_owned).ok_or_else(error)
        };
        let strings: Result<_, _> = items.iter().enumerate().map(text).collect();
        strings.map(Some)
    }

    /// Returns the entries of the map in key order; empty if the field is absent.
    ///
    /// # Errors
    /// Fails if the value is not a map.
    pub fn entries(&self) -> Result<Vec<(&'a str, Field<'a>)>, Unreadable> {
        let Some(value) = self.value else {
            return Ok(Vec::new());
        };
        let map = value.as_object().ok_or_else(|| self.unreadable("a map"))?;
        Ok(map.keys().map(|key| (key.as_str(), self.get(key))).collect())
    }

    /// Returns the keys of the map in order; empty if the field is absent.
    ///
    /// # Errors
    /// Fails if the value is not a map.
    pub(crate) fn keys(&self) -> Result<impl Iterator<Item = &'a str> + use<'a>, Unreadable> {
        let map = match self.value {
            None => None,
            Some(Value::Object(map)) => Some(map),
            Some(_) => return Err(self.unreadable("a map")),
        };
        let keys = map.into_iter().flat_map(serde_json::Map::keys);
        Ok(keys.map(String::as_str))
    }

    /// Returns the map of strings, or `None` if the field is absent.
    ///
    /// # Errors
    /// Fails if the value is not a map, or an entry is not a string.
    pub(crate) fn string_map(&self) -> Result<Option<BTreeMap<String, String>>, Unreadable> {
        if !self.is_set() {
            return Ok(None);
        }
        let mut map = BTreeMap::new();
        for (key, field) in self.entries()? {
            map.insert(key.to_owned(), field.required_string()?.to_owned());
        }
        Ok(Some(map))
    }
}

impl Step<'_> {
    /// Appends this step to the path `parent`.
    fn append_to(self, parent: &str) -> Rc<str> {
        let key = match self {
            Self::Index(index) => return format!("{parent}[{index}]").into(),
            Self::Key(key) => key,
        };
        let needs_quotes = key.bytes().any(|byte| matches!(byte, b'.' | b'/' | b'['));
        let (before, after) = match (needs_quotes, parent) {
            (true, _) => ("[\"", "\"]"),
            (false, "") => return key.into(),
            (false, _) => (".", ""),
        };
        let mut path = String::with_capacity(parent.len() + key.len() + 4);
        path.extend([parent, before, key, after]);
        path.into()
    }
}

fn non_null(value: Option<&Value>) -> Option<&Value> {
    value.filter(|value| !value.is_null())
}

/// Formats a value for an error message, truncating it if it is long.
pub(super) fn abbreviate(value: &Value) -> String {
    const MAX_CHARS: usize = 60;
    let text = value.to_string();
    if text.chars().count() <= MAX_CHARS {
        return text;
    }
    let truncated: String = text.chars().take(MAX_CHARS).collect();
    format!("{truncated}…")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::base::object::Object;

    #[test]
    fn wrong_type_is_reported_with_its_path() {
        let object = Object::new(json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "metadata": {"name": "x"}, "spec": {"selector": {"namespaces": ["db", 3]}}
        }))
        .unwrap();
        let error = object.spec().get("selector").get("namespaces").strings().unwrap_err();
        assert_eq!(error.to_string(), "spec.selector.namespaces[1]: 3, expected a string");
    }

    #[test]
    fn null_is_absent() {
        let value = json!({"a": null});
        assert!(!Field::at("", &value).get("a").is_set());
    }

    #[test]
    fn absent_field_has_no_keys() {
        let value = json!({"a": 1});
        assert_eq!(Field::at("", &value).get("b").keys().unwrap().count(), 0);
    }
}
