//! The fields in which two versions of an object differ, and the patterns that name such fields.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde_json::Value;

use super::glob::Syntax;
use super::object::escape_to_one_line;

/// Fields that tell the entries of a list apart. One volume may be mounted twice, so the path comes before the name.
const ENTRY_KEYS: [&str; 2] = ["mountPath", "name"];

/// One step from a value to a part of it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step<'v> {
    Field(&'v str),
    /// The entry of a list that has this name.
    Named(&'v str),
    Position(usize),
    /// The entry of a list of strings. It may hold a credential, so it is never shown.
    Text(&'v str),
}

/// A field that has no further parts, with its two values. One that is absent is null.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ChangedField<'v> {
    pub(crate) path: Vec<Step<'v>>,
    pub(crate) old: &'v Value,
    pub(crate) new: &'v Value,
}

impl ChangedField<'_> {
    /// Whether a field of a volume's claim is its size. Operators use either name.
    pub(crate) fn is_size_of_claim(&self) -> bool {
        self.path.last().is_some_and(|step| ["size", "storage"].contains(&step.text()))
    }
}

impl<'v> Step<'v> {
    pub(crate) fn text(self) -> &'v str {
        match self {
            Self::Field(text) | Self::Named(text) | Self::Text(text) => text,
            Self::Position(_) => "",
        }
    }

    fn of(self, parent: &Value) -> &Value {
        match self {
            Self::Field(name) => &parent[name],
            Self::Position(position) => &parent[position],
            Self::Named(name) | Self::Text(name) => entries(parent)
                .iter()
                .find(|entry| name_of(entry) == Some(name))
                .unwrap_or(&Value::Null),
        }
    }
}

/// Returns the value at a path, or null.
pub(crate) fn resolve<'r>(root: &'r Value, path: &[Step<'_>]) -> &'r Value {
    path.iter().fold(root, |parent, step| step.of(parent))
}

/// Returns the fields below `spec` that differ.
pub(crate) fn of_spec<'v>(old: &'v Value, new: &'v Value) -> Vec<ChangedField<'v>> {
    let mut changed = Vec::new();
    compare(&old["spec"], &new["spec"], &mut vec![Step::Field("spec")], &mut changed);
    changed
}

fn entries(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

fn name_of(entry: &Value) -> Option<&str> {
    entry.as_str().or_else(|| ENTRY_KEYS.iter().find_map(|key| entry[key].as_str()))
}

/// Returns the entries of a list by their names, if each has one. Only strings may be repeated.
fn by_name(list: &Value) -> Option<BTreeMap<&str, &Value>> {
    let mut named = BTreeMap::new();
    for entry in entries(list) {
        if named.insert(name_of(entry)?, entry).is_some() && !entry.is_string() {
            return None;
        }
    }
    Some(named)
}

fn compare<'v>(
    old: &'v Value,
    new: &'v Value,
    path: &mut Vec<Step<'v>>,
    changed: &mut Vec<ChangedField<'v>>,
) {
    if old == new {
        return;
    }

    let found_before = changed.len();
    for (step, old, new) in parts(old, new) {
        path.push(step);
        compare(old, new, path, changed);
        path.pop();
    }

    // Without a differing part, it is a plain value, an empty object such as `emptyDir`, or a list in another order.
    let is_empty_list =
        |value: &Value| value.is_null() || value.as_array().is_some_and(Vec::is_empty);
    if changed.len() == found_before && !(is_empty_list(old) && is_empty_list(new)) {
        changed.push(ChangedField { path: path.clone(), old, new });
    }
}

/// Pairs the parts of two values. It is empty if they are of different types.
fn parts<'v>(old: &'v Value, new: &'v Value) -> Vec<(Step<'v>, &'v Value, &'v Value)> {
    let both_are = |has_type: fn(&Value) -> bool| {
        [old, new].into_iter().all(|value| has_type(value) || value.is_null())
    };

    if both_are(Value::is_object) {
        let objects = [old, new].into_iter().filter_map(Value::as_object);
        let keys: BTreeSet<&str> = objects.flatten().map(|(key, _)| key.as_str()).collect();
        return keys.into_iter().map(|key| (Step::Field(key), &old[key], &new[key])).collect();
    }
    if !both_are(Value::is_array) {
        return Vec::new();
    }

    let Some((before, after)) = by_name(old).zip(by_name(new)) else {
        let length = entries(old).len().max(entries(new).len());
        return (0..length)
            .map(|index| (Step::Position(index), &old[index], &new[index]))
            .collect();
    };

    let names: BTreeSet<&str> = before.keys().chain(after.keys()).copied().collect();
    let mut pairs = Vec::new();
    for name in names {
        let [old, new] =
            [&before, &after].map(|all| all.get(name).copied().unwrap_or(&Value::Null));
        let step =
            if old.is_string() || new.is_string() { Step::Text(name) } else { Step::Named(name) };
        pairs.push((step, old, new));
    }
    pairs
}

/// Returns a path as users write it, such as `spec.containers[db].image`.
pub(crate) fn describe(path: &[Step<'_>]) -> String {
    let parts = path.iter().map(|step| match step {
        Step::Field(name) => format!(".{name}"),
        Step::Named(name) => format!("[{name}]"),
        Step::Position(position) => format!("[{position}]"),
        Step::Text(_) => String::new(),
    });
    escape_to_one_line(parts.collect::<String>().trim_start_matches('.'))
}

/// A dotted path that names a field and everything below it. A step may list alternatives, as in `wal|data`. One that has
/// a `*` matches any text there, whatever its case.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct FieldPattern(Vec<String>);

/// How closely a pattern names a field. The greater one decides.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Closeness {
    pub(crate) steps: usize,
    names_last_step: bool,
}

impl Closeness {
    /// Returns the closeness of a pattern that was matched below so many steps.
    pub(crate) fn below(self, steps: usize) -> Self {
        Self { steps: self.steps + steps, ..self }
    }
}

impl FieldPattern {
    /// Returns `None` if a step is empty, or is written as an index.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let steps: Vec<String> = text.split('.').map(str::to_owned).collect();
        let is_valid = |name: &str| !name.is_empty() && !name.contains(['[', ']']);
        steps.iter().flat_map(|step| step.split('|')).all(is_valid).then_some(Self(steps))
    }

    /// Returns `None` unless it names the field, or one above it.
    pub(crate) fn closeness(&self, path: &[Step<'_>]) -> Option<Closeness> {
        let is_match = self.0.len() <= path.len() && self.agrees_with(path);
        let names_last_step = self.0.last().is_some_and(|last| last != "*");
        is_match.then_some(Closeness { steps: self.0.len(), names_last_step })
    }

    /// Whether it names a part of this field.
    pub(crate) fn is_below(&self, path: &[Step<'_>]) -> bool {
        self.0.len() > path.len() && self.agrees_with(path)
    }

    /// Returns the length of each start of the pattern that ends in any entry of a list or a map.
    pub(crate) fn entry_depths(&self) -> impl Iterator<Item = usize> {
        (1..=self.0.len()).filter(|depth| self.0[depth - 1] == "*")
    }

    fn agrees_with(&self, path: &[Step<'_>]) -> bool {
        self.0.iter().zip(path).all(|(pattern, step)| step_matches(pattern, step.text()))
    }

    /// Returns the paths of the values that it names in an object.
    pub(crate) fn paths_in<'v>(&self, root: &'v Value) -> Vec<Vec<Step<'v>>> {
        let mut found = vec![(Vec::new(), root)];
        for pattern in &self.0 {
            for (path, parent) in std::mem::take(&mut found) {
                let matching =
                    parts(parent, &Value::Null).into_iter().filter(|(step, value, _)| {
                        !value.is_null() && step_matches(pattern, step.text())
                    });
                found.extend(
                    matching.map(|(step, value, _)| ([path.as_slice(), &[step]].concat(), value)),
                );
            }
        }
        found.into_iter().map(|(path, _)| path).collect()
    }
}

impl fmt::Display for FieldPattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join("."))
    }
}

fn step_matches(pattern: &str, text: &str) -> bool {
    pattern.split('|').any(|name| match name {
        "*" => true,
        _ if name.contains('*') => Syntax::Star.matches(&name.to_lowercase(), &text.to_lowercase()),
        _ => name == text,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn changed(old: &Value, new: &Value) -> Vec<String> {
        let [old, new] = [old, new].map(|spec| json!({"spec": spec}));
        of_spec(&old, &new).iter().map(|field| describe(&field.path)).collect()
    }

    #[test]
    fn entries_are_paired_by_name_and_texts_are_not_shown() {
        let old = json!({"env": [{"name": "A", "value": "1"}], "args": ["-a"]});
        let new = json!({"env": [{"name": "B"}, {"name": "A", "value": "1"}], "args": ["-a", "-phunter2"]});

        assert_eq!(changed(&old, &new), ["spec.args", "spec.env[B].name"]);
    }

    #[test]
    fn another_order_an_empty_object_and_another_type_are_changes() {
        assert_eq!(changed(&json!({"a": ["x", "y"]}), &json!({"a": ["y", "x"]})), ["spec.a"]);
        assert_eq!(changed(&json!({}), &json!({"emptyDir": {}})), ["spec.emptyDir"]);
        assert_eq!(changed(&json!({"a": 1}), &json!({"a": {"b": 1}})), ["spec.a"]);
    }

    fn random_value(random: &mut fastrand::Rng, depth: usize) -> Value {
        let key = |random: &mut fastrand::Rng| random.choice(["name", "a", "é.b"]).unwrap();
        match random.usize(..if depth == 0 { 2 } else { 4 }) {
            0 => json!(random.u8(..2)),
            1 => json!(key(random)),
            2 => (0..random.usize(1..4)).map(|_| random_value(random, depth - 1)).collect(),
            _ => (0..random.usize(..3))
                .map(|_| (key(random), random_value(random, depth - 1)))
                .collect(),
        }
    }

    #[test]
    fn random_values_differ_exactly_if_a_field_is_reported() {
        let mut random = fastrand::Rng::with_seed(1);
        for _ in 0..5000 {
            let [old, new] = [(); 2].map(|()| json!({"spec": random_value(&mut random, 3)}));
            let fields = of_spec(&old, &new);

            assert_eq!(fields.is_empty(), old == new, "{old} {new}");
            for field in fields {
                assert_eq!(resolve(&old, &field.path), field.old, "{old} {new}");
            }
        }
    }

    #[test]
    fn random_patterns_find_only_paths_that_they_match() {
        let mut random = fastrand::Rng::with_seed(2);
        for _ in 0..5000 {
            let pieces = ["a", "name", "*", ".", ".", "|", "é", "["];
            let text: String =
                (0..random.usize(..6)).filter_map(|_| random.choice(pieces)).collect();
            let Some(pattern) = FieldPattern::parse(&text) else { continue };

            assert_eq!(pattern.to_string(), text);
            for path in pattern.paths_in(&random_value(&mut random, 3)) {
                assert_eq!(pattern.closeness(&path).map(|found| found.steps), Some(path.len()));
            }
        }
    }
}
