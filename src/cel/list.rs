//! CEL lists: borrowed from JSON, built by an expression, or backed by a lazy view.

use std::fmt;
use std::sync::Arc;

use super::map::{Map, RecordView};
use super::value::Value;

/// A list.
#[derive(Clone)]
pub enum List<'a> {
    /// Borrowed from a JSON array.
    Json(&'a [serde_json::Value]),
    /// Built by an expression.
    Built(Arc<[Value<'a>]>),
    /// Backed by a lazy view.
    View(&'a (dyn ListView + 'a)),
}

/// A list whose elements are created on access.
pub trait ListView: Send + Sync {
    /// Returns the number of elements.
    fn len(&self) -> usize;

    /// Returns the element at a zero-based index, or `None` if it is out of range.
    fn get(&self, index: usize) -> Option<Value<'_>>;
}

impl<F: RecordView> ListView for Vec<F> {
    fn len(&self) -> usize {
        self.as_slice().len()
    }

    fn get(&self, index: usize) -> Option<Value<'_>> {
        Some(Value::Map(Map::View(self.as_slice().get(index)?)))
    }
}

impl<'a> List<'a> {
    /// Returns the number of elements.
    #[must_use]
    pub fn len(&self) -> usize {
        match self {
            Self::Json(items) => items.len(),
            Self::Built(items) => items.len(),
            Self::View(items) => items.len(),
        }
    }

    /// Whether the list is empty.
    #[must_use]
    pub(crate) fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the element at a zero-based index.
    #[must_use]
    pub(crate) fn get(&self, index: usize) -> Option<Value<'a>> {
        match self {
            Self::Json(items) => items.get(index).map(Value::from_json),
            Self::Built(items) => items.get(index).cloned(),
            Self::View(items) => items.get(index),
        }
    }

    /// Iterates over the elements in order.
    pub fn iter(&self) -> impl Iterator<Item = Value<'a>> + '_ {
        (0..self.len()).map_while(|index| self.get(index))
    }
}

impl fmt::Debug for List<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.iter()).finish()
    }
}
