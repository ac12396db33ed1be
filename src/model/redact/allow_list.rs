//! The list of the fields whose values may be written out. `fields.yaml` describes its format.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use serde_json::Value;

use crate::base::glob::Syntax;
use crate::base::yaml;
use crate::operators;

/// What may be kept of a listed field. A field with several matches gets the first of these.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum FieldClass {
    Never,
    Document,
    Whole,
    Error,
    Name,
    Keyword,
}

const CLASSES: [(&str, FieldClass); 6] = [
    ("never", FieldClass::Never),
    ("documents", FieldClass::Document),
    ("whole", FieldClass::Whole),
    ("errors", FieldClass::Error),
    ("names", FieldClass::Name),
    ("keywords", FieldClass::Keyword),
];

const FILES: [&str; 2] = [include_str!("fields.yaml"), operators::FIELDS];

static ENTRIES: LazyLock<Vec<Entry>> = LazyLock::new(|| {
    let mut entries = Vec::new();
    for document in FILES.iter().flat_map(|file| yaml::read(file, usize::MAX)).flatten() {
        entries.extend(document.value.as_array().into_iter().flatten().map(Entry::parse));
    }
    entries
});

/// The patterns that apply to some kinds.
#[derive(Default)]
struct Entry {
    /// Patterns of `GROUP/KIND`.
    kinds: Vec<String>,
    /// Patterns whose last step has no `*`, by that step. Every field of every pod is looked up.
    by_last_step: BTreeMap<String, Vec<Pattern>>,
    with_wildcard: Vec<Pattern>,
}

struct Pattern {
    steps: Vec<Step>,
    class: FieldClass,
}

enum Step {
    Exact(String),
    Affixes { prefix: String, suffix: String },
}

/// The part of the list that applies to one kind.
pub(super) struct AllowList(Vec<&'static Entry>);

impl AllowList {
    pub(super) fn of_kind(group: &str, kind: &str) -> Self {
        let name = format!("{group}/{kind}");
        let entries = ENTRIES.iter().filter(|entry| {
            entry.kinds.is_empty()
                || entry.kinds.iter().any(|pattern| Syntax::Star.matches(pattern, &name))
        });
        Self(entries.collect())
    }

    /// Returns the class of the field at `path`, if it is listed. A field that the user has named,
    /// such as a variable called `name`, is not the field that a pattern of one step means.
    pub(super) fn class_of(&self, path: &[&str], is_named_by_user: bool) -> Option<FieldClass> {
        let last = path.last()?;
        let least_steps = if is_named_by_user { 2 } else { 1 };

        let candidates = self.0.iter().flat_map(|entry| {
            entry.by_last_step.get(*last).into_iter().flatten().chain(&entry.with_wildcard)
        });
        candidates
            .filter(|pattern| pattern.steps.len() >= least_steps && pattern.matches(path))
            .map(|pattern| pattern.class)
            .min()
    }
}

impl Entry {
    fn parse(value: &Value) -> Self {
        let kinds = value["kinds"].as_array().into_iter().flatten().filter_map(Value::as_str);
        let mut entry = Self { kinds: kinds.map(str::to_owned).collect(), ..Self::default() };

        for (key, class) in CLASSES {
            for text in value[key].as_str().unwrap_or_default().split_whitespace() {
                let pattern = Pattern { steps: text.split(':').map(Step::parse).collect(), class };
                if let Some(Step::Exact(last)) = pattern.steps.last() {
                    entry.by_last_step.entry(last.clone()).or_default().push(pattern);
                } else {
                    entry.with_wildcard.push(pattern);
                }
            }
        }
        entry
    }
}

impl Pattern {
    fn matches(&self, path: &[&str]) -> bool {
        let mut from_the_end = self.steps.iter().rev().zip(path.iter().rev());
        self.steps.len() <= path.len() && from_the_end.all(|(step, name)| step.matches(name))
    }
}

impl Step {
    fn parse(text: &str) -> Self {
        match text.split_once('*') {
            None => Self::Exact(text.to_owned()),
            Some((prefix, suffix)) => {
                Self::Affixes { prefix: prefix.to_owned(), suffix: suffix.to_owned() }
            }
        }
    }

    fn matches(&self, name: &str) -> bool {
        match self {
            Self::Exact(exact) => exact == name,
            Self::Affixes { prefix, suffix } => name
                .strip_prefix(prefix.as_str())
                .is_some_and(|rest| rest.ends_with(suffix.as_str())),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn assert_valid(key: &str, value: &serde_json::Value) {
        if key == "kinds" {
            assert!(value.is_array(), "{value}");
            return;
        }

        assert!(CLASSES.iter().any(|(known, _)| *known == key), "{key}");
        for step in value.as_str().unwrap().split([' ', ':']) {
            assert!(step.matches('*').count() <= 1, "{step}");
        }
    }

    #[test]
    fn files_have_only_known_keys_and_one_wildcard_in_a_step() {
        for file in FILES {
            let document = yaml::read(file, usize::MAX).remove(0).unwrap();
            let entries = document.value.as_array().unwrap();
            for (key, value) in entries.iter().flat_map(|entry| entry.as_object().unwrap()) {
                assert_valid(key, value);
            }
        }
    }

    #[test]
    fn variable_is_not_taken_for_a_field_of_its_name() {
        let list = AllowList::of_kind("", "Pod");

        assert_eq!(list.class_of(&["env", "name"], false), Some(FieldClass::Name));
        assert_eq!(list.class_of(&["env", "name"], true), None);
        assert_eq!(list.class_of(&["env", "PGDATA"], true), Some(FieldClass::Name));
    }
}
