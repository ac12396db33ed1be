//! Source positions of the fields of a document.

use std::fmt;
use std::sync::Arc;

/// A position in a file. Line and column start at 1.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// The line.
    pub line: usize,
    /// The column, in characters.
    pub(crate) column: usize,
}

impl fmt::Display for Position {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.line, self.column)
    }
}

/// Source positions of a value and everything nested in it. Cheap to clone.
///
/// A map member is located at its key, and a list item at its first character.
#[derive(Debug, Clone)]
pub struct Positions {
    start: Position,
    children: Children,
}

/// Positions of the children of a value, in source order.
#[derive(Debug, Clone)]
enum Children {
    Leaf,
    Items(Arc<Vec<Positions>>),
    Members(Arc<Vec<(Box<str>, Positions)>>),
}

impl Positions {
    /// Returns positions that locate a value and all of its fields at `start`.
    pub(crate) fn of_scalar(start: Position) -> Self {
        let children = Children::Leaf;
        Self { start, children }
    }

    pub(super) fn of_list(start: Position, items: Vec<Positions>) -> Self {
        let children = Children::Items(Arc::new(items));
        Self { start, children }
    }

    pub(super) fn of_map(start: Position, members: Vec<(Box<str>, Positions)>) -> Self {
        let children = Children::Members(Arc::new(members));
        Self { start, children }
    }

    /// Relocates the value to its key or to an alias. Its children keep their positions.
    pub(super) fn moved_to(mut self, start: Position) -> Self {
        self.start = start;
        self
    }

    /// Returns the members of a map in source order. Empty for other values.
    pub(super) fn members(&self) -> &[(Box<str>, Positions)] {
        match &self.children {
            Children::Members(members) => members,
            Children::Leaf | Children::Items(_) => &[],
        }
    }

    /// Returns the items of a list. Empty for other values.
    #[must_use]
    pub(crate) fn items(&self) -> &[Positions] {
        match &self.children {
            Children::Items(items) => items,
            Children::Leaf | Children::Members(_) => &[],
        }
    }

    /// Returns the position at which the value starts.
    #[must_use]
    pub fn start(&self) -> Position {
        self.start
    }

    /// Returns the position of the field at `path`, in the format of
    /// [`Field::path`](crate::base::object::Field::path).
    ///
    /// A missing field is located at its nearest existing ancestor, so that every message about it
    /// has a line to point at.
    #[must_use]
    pub fn locate(&self, path: &str) -> Position {
        self.walk(path).0.start
    }

    /// Returns the positions of the field at `path` and its children, if the field exists.
    #[must_use]
    pub fn below(&self, path: &str) -> Option<&Positions> {
        let (found, rest) = self.walk(path);
        rest.is_empty().then_some(found)
    }

    fn walk<'p>(&self, path: &'p str) -> (&Positions, &'p str) {
        let mut found = self;
        let mut rest = path;
        while let Some((next, after)) = found.step(rest) {
            (found, rest) = (next, after);
        }
        (found, rest)
    }

    /// Follows one segment of `path`. Paths do not escape keys, so each key is tried in the form
    /// that it would have in a path. The last match wins, as it does for merged keys.
    fn step<'p>(&self, path: &'p str) -> Option<(&Positions, &'p str)> {
        if let Some((index, after)) = index(path) {
            return Some((self.items().get(index)?, after));
        }
        let mut members = self.members().iter().rev();
        members.find_map(|(key, children)| Some((children, after_key(path, key)?)))
    }
}

/// Splits `[3].name` into the index and the rest.
fn index(path: &str) -> Option<(usize, &str)> {
    let (digits, after) = path.strip_prefix('[')?.split_once(']')?;
    Some((digits.parse().ok()?, after))
}

/// Returns the rest of `path` if it starts with `key`.
fn after_key<'p>(path: &'p str, key: &str) -> Option<&'p str> {
    let bracketed =
        |path: &'p str| path.strip_prefix("[\"")?.strip_prefix(key)?.strip_prefix("\"]");
    let after = if key.contains(['.', '/', '[']) {
        bracketed(path)?
    } else {
        path.strip_prefix('.').unwrap_or(path).strip_prefix(key)?
    };
    // After a colon, the path continues inside the string value of this field.
    (after.is_empty() || after.starts_with(['.', '[', ':'])).then_some(after)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(line: usize) -> Position {
        Position { line, column: 1 }
    }

    fn sample() -> Positions {
        let scalar = |line| Positions::of_scalar(at(line));
        let labels = vec![("a.b/c".into(), scalar(4)), ("app".into(), scalar(5))];
        let item = Positions::of_map(at(7), vec![("mode".into(), scalar(8))]);
        let root = vec![
            ("labels".into(), Positions::of_map(at(3), labels)),
            ("list".into(), Positions::of_list(at(6), vec![scalar(6), item])),
        ];
        Positions::of_map(at(2), root)
    }

    #[test]
    fn path_locates_its_field() {
        let lines = [
            ("", 2),
            ("labels", 3),
            ("labels[\"a.b/c\"]", 4),
            ("labels.app", 5),
            ("list[0]", 6),
            ("list[1].mode", 8),
        ];
        for (path, line) in lines {
            assert_eq!(sample().locate(path), at(line), "{path}");
            assert!(sample().below(path).is_some(), "{path}");
        }
    }

    #[test]
    fn missing_field_is_located_at_its_nearest_ancestor() {
        let lines = [
            ("spec.mode", 2),
            ("labels.application", 3),
            ("list[9].mode", 6),
            ("list[1].mode: spec.mode", 8),
            ("list[1].mode.deeper[0]", 8),
            ("list[", 6),
        ];
        for (path, line) in lines {
            assert_eq!(sample().locate(path), at(line), "{path}");
            assert!(sample().below(path).is_none(), "{path}");
        }
    }
}
