//! Document values under construction.

use std::collections::BTreeSet;

use serde_json::{Map, Value};

use super::position::{Position, Positions};
use super::{DuplicateKey, SyntaxError, scalar};

/// Size of a value, which is the cost of copying it.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Size {
    pub(super) nodes: usize,
    pub(super) bytes: usize,
}

impl Size {
    /// Returns the size of a single node that holds `text`.
    pub(super) fn of_text(text: &str) -> Self {
        Self { nodes: 1, bytes: text.len() }
    }

    fn add(&mut self, other: Self) {
        self.nodes = self.nodes.saturating_add(other.nodes);
        self.bytes = self.bytes.saturating_add(other.bytes);
    }

    /// Subtracts `cost`, or returns `None` if it exceeds this size.
    pub(super) fn checked_sub(self, cost: Self) -> Option<Self> {
        Some(Self {
            nodes: self.nodes.checked_sub(cost.nodes)?,
            bytes: self.bytes.checked_sub(cost.bytes)?,
        })
    }
}

/// A finished value and its source positions.
#[derive(Debug, Clone)]
pub(super) struct Node {
    pub(super) value: Value,
    pub(super) positions: Positions,
    pub(super) size: Size,
    /// Nesting depth of the value.
    pub(super) height: usize,
}

impl Node {
    pub(super) fn scalar(value: Value, size: Size, position: Position) -> Self {
        let positions = Positions::of_scalar(position);
        Self { value, positions, size, height: 0 }
    }
}

/// A list or a map that has not been closed yet.
#[derive(Debug)]
pub(super) struct OpenCollection {
    start: Position,
    /// Anchor ID, or 0 for none.
    pub(super) anchor: usize,
    size: Size,
    height: usize,
    shape: CollectionContent,
}

#[derive(Debug)]
enum CollectionContent {
    List {
        items: Vec<Value>,
        positions: Vec<Positions>,
    },
    Map {
        entries: Map<String, Value>,
        positions: Vec<(Box<str>, Positions)>,
        /// Keys merged in with `<<`, which may be overridden.
        merged: BTreeSet<String>,
        key: Option<Key>,
    },
}

/// A key whose value has not been read yet.
#[derive(Debug)]
enum Key {
    Merge,
    Named(String, Position),
}

impl OpenCollection {
    pub(super) fn list(position: Position, anchor: usize) -> Self {
        let shape = CollectionContent::List { items: Vec::new(), positions: Vec::new() };
        Self::new(position, anchor, shape)
    }

    pub(super) fn map(position: Position, anchor: usize) -> Self {
        let shape = CollectionContent::Map {
            entries: Map::new(),
            positions: Vec::new(),
            merged: BTreeSet::new(),
            key: None,
        };
        Self::new(position, anchor, shape)
    }

    fn new(position: Position, anchor: usize, shape: CollectionContent) -> Self {
        Self { start: position, anchor, size: Size { nodes: 1, bytes: 0 }, height: 0, shape }
    }

    /// Accepts `<<` as a merge key if a key is expected. Anywhere else it is an ordinary string.
    pub(super) fn take_merge_key(&mut self) -> bool {
        match &mut self.shape {
            CollectionContent::Map { key, .. } if key.is_none() => {
                *key = Some(Key::Merge);
                true
            }
            CollectionContent::Map { .. } | CollectionContent::List { .. } => false,
        }
    }

    /// Adds the next item, key or value. A key that the map already has is added to `duplicates`.
    pub(super) fn push(
        &mut self,
        node: Node,
        duplicates: &mut Vec<DuplicateKey>,
    ) -> Result<(), SyntaxError> {
        self.size.add(node.size);
        self.height = self.height.max(node.height.saturating_add(1));
        match &mut self.shape {
            CollectionContent::List { items, positions } => {
                items.push(node.value);
                positions.push(node.positions);
                Ok(())
            }
            CollectionContent::Map { key, .. } => match key.take() {
                None => {
                    let position = node.positions.start();
                    let name = scalar::key(node.value).map_err(|error| position.error(error.0))?;
                    *key = Some(Key::Named(name, position));
                    Ok(())
                }
                Some(Key::Named(name, position)) => {
                    duplicates.extend(self.insert(name, position, node));
                    Ok(())
                }
                Some(Key::Merge) => self.merge(node),
            },
        }
    }

    fn insert(&mut self, name: String, position: Position, node: Node) -> Option<DuplicateKey> {
        let CollectionContent::Map { entries, positions, merged, .. } = &mut self.shape else {
            return None;
        };
        let is_duplicate = entries.contains_key(&name) && !merged.remove(&name);
        let duplicate = is_duplicate.then(|| DuplicateKey { key: name.clone(), position });
        positions.push((name.as_str().into(), node.positions.moved_to(position)));
        entries.insert(name, node.value);
        duplicate
    }

    /// Merges a map, or a list of maps in which earlier ones take precedence.
    fn merge(&mut self, node: Node) -> Result<(), SyntaxError> {
        let position = node.positions.start();
        let invalid = || position.error("invalid value for <<, expected a map or a list of maps");
        match node.value {
            Value::Object(entries) => self.merge_map(entries, &node.positions),
            Value::Array(items) => {
                for (item, positions) in items.into_iter().zip(node.positions.items()).rev() {
                    let Value::Object(entries) = item else {
                        return Err(invalid());
                    };
                    self.merge_map(entries, positions);
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
                return Err(invalid());
            }
        }
        Ok(())
    }

    /// Merges one map. As in kubectl, it overrides earlier keys and is overridden by later ones.
    fn merge_map(&mut self, from: Map<String, Value>, from_positions: &Positions) {
        if let CollectionContent::Map { entries, positions, merged, .. } = &mut self.shape {
            merged.extend(from.keys().cloned());
            entries.extend(from);
            positions.extend(from_positions.members().iter().cloned());
        }
    }

    /// Returns the finished value.
    pub(super) fn close(self) -> Node {
        let (value, positions) = match self.shape {
            CollectionContent::List { items, positions } => {
                (Value::Array(items), Positions::of_list(self.start, positions))
            }
            CollectionContent::Map { entries, positions, .. } => {
                (Value::Object(entries), Positions::of_map(self.start, positions))
            }
        };
        Node { value, positions, size: self.size, height: self.height }
    }
}
