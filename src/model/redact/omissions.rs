//! Finds the values of an object that the allow-list does not cover.

use std::collections::BTreeSet;
use std::fmt::Write as _;

use serde_json::{Map, Value};

use super::allow_list::{AllowList, FieldClass};
use super::named::NamedFields;
use crate::base::address::without_credentials;
use crate::base::object::{OMITTED, group_version};
use crate::base::words;
use crate::base::yaml;

/// Numbers below this are counts, ports and seconds. A larger one has to be listed.
const LARGE_NUMBER: f64 = 100_000.0;

/// Maximum depth of documents within documents.
const MAX_NESTING: usize = 4;

/// A value that may not be written out.
#[derive(Debug)]
pub(super) struct Omission {
    /// JSON pointer to the value.
    pub(super) pointer: String,
    /// Its path for people, in which the entries of lists have their names.
    pub(super) path: String,
    /// The key of the annotation that it is.
    pub(super) annotation: Option<String>,
    pub(super) original: Value,
    /// The harmless part of the value, or [`OMITTED`].
    pub(super) replacement: Value,
}

/// Returns the omissions of an object.
pub(super) fn find(object: &Value, named: &NamedFields<'_>) -> Vec<Omission> {
    let mut walk = Walk::new(kind_of(object).unwrap_or_default(), named);
    walk.value(object, false);
    walk.found
}

/// Returns a copy of a value with each of the omissions replaced.
pub(super) fn apply(value: &Value, omissions: &[Omission]) -> Value {
    let mut copy = value.clone();
    for omission in omissions {
        if let Some(field) = copy.pointer_mut(&omission.pointer) {
            field.clone_from(&omission.replacement);
        }
    }
    copy
}

/// Returns the name of an entry of a list in a path: its `name`, or else its position.
pub(crate) fn entry_label(position: usize, entry: &Value) -> String {
    entry["name"].as_str().map_or_else(|| position.to_string(), str::to_owned)
}

fn kind_of(object: &Value) -> Option<(&str, &str)> {
    let (group, _) = group_version(object["apiVersion"].as_str()?);
    Some((group, object["kind"].as_str()?))
}

/// The place of a walk through an object, and what it has found so far.
struct Walk<'v> {
    kind: (&'v str, &'v str),
    list: AllowList,
    named: &'v NamedFields<'v>,
    /// The steps that patterns are matched with.
    steps: Vec<&'v str>,
    pointer: String,
    path: String,
    nesting: usize,
    found: Vec<Omission>,
}

impl<'v> Walk<'v> {
    fn new((group, kind): (&'v str, &'v str), named: &'v NamedFields<'v>) -> Self {
        Self {
            kind: (group, kind),
            list: AllowList::of_kind(group, kind),
            named,
            steps: Vec::new(),
            pointer: String::new(),
            path: String::new(),
            nesting: 0,
            found: Vec::new(),
        }
    }

    fn value(&mut self, value: &'v Value, is_variable: bool) {
        if value.is_null() || value.is_boolean() {
            return;
        }

        let is_annotation = self.steps.iter().rev().nth(1) == Some(&"annotations");
        let class = self.list.class_of(&self.steps, is_variable || is_annotation);
        if class == Some(FieldClass::Whole) {
            return;
        }

        match value {
            Value::Object(fields) => self.fields(fields),
            Value::Array(entries) => self.entries(entries, is_variable),
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {
                let is_named = self.named.contains(&self.steps, is_annotation);
                let Some(replacement) = self.replacement(value, class, is_named) else { return };

                let annotation = self.steps.last().filter(|_| is_annotation);
                self.found.push(Omission {
                    pointer: self.pointer.clone(),
                    path: self.path.trim_start_matches('.').to_owned(),
                    annotation: annotation.map(|key| (*key).to_owned()),
                    original: value.clone(),
                    replacement: replacement.into(),
                });
            }
        }
    }

    fn fields(&mut self, fields: &'v Map<String, Value>) {
        let (pointer_len, path_len) = (self.pointer.len(), self.path.len());
        let name = fields.get("name").and_then(Value::as_str);

        for (key, value) in fields {
            let variable = name.filter(|_| key == "value");
            let step = if key.ends_with("Annotations") { "annotations" } else { key };
            self.steps.push(variable.unwrap_or(step));
            self.pointer.push('/');
            self.pointer.push_str(&key.replace('~', "~0").replace('/', "~1"));
            self.path.push('.');
            self.path.push_str(key);

            self.value(value, variable.is_some());

            self.steps.pop();
            self.pointer.truncate(pointer_len);
            self.path.truncate(path_len);
        }
    }

    fn entries(&mut self, entries: &'v [Value], is_variable: bool) {
        let (pointer_len, path_len) = (self.pointer.len(), self.path.len());

        for (position, entry) in entries.iter().enumerate() {
            // Writing to a string cannot fail.
            let _ = write!(self.pointer, "/{position}");
            // A list of plain values, such as a command, is one setting.
            if entry.is_object() || entry.is_array() {
                let _ = write!(self.path, "[{}]", entry_label(position, entry));
            }

            self.value(entry, is_variable);

            self.pointer.truncate(pointer_len);
            self.path.truncate(path_len);
        }
    }

    /// Returns what has to stand for a number or a text, or `None` if it may stay.
    fn replacement(
        &self,
        value: &Value,
        class: Option<FieldClass>,
        is_named: bool,
    ) -> Option<String> {
        let Some(text) = value.as_str() else {
            let is_small = value.as_f64().is_some_and(|number| number.abs() < LARGE_NUMBER);
            let may_stay = is_small || is_named || class.is_some();
            return (!may_stay).then(|| OMITTED.to_owned());
        };
        if text == OMITTED || words::is_harmless(text) {
            return None;
        }

        let kept = match class {
            Some(FieldClass::Document) => self.document(text),
            Some(FieldClass::Error) => Some(words::quotable_error(text)),
            Some(FieldClass::Name) => {
                let name = without_credentials(text);
                let is_one_word =
                    !name.contains(|letter: char| letter.is_whitespace() || letter == '=');
                (is_one_word || words::is_keywords(&name)).then_some(name)
            }
            Some(FieldClass::Keyword) if words::is_keywords(text) => return None,
            Some(FieldClass::Keyword | FieldClass::Never | FieldClass::Whole) | None => None,
        };

        let is_kept_whole = kept.as_deref() == Some(text);
        let kept = if is_named
            && !is_kept_whole
            && !matches!(class, Some(FieldClass::Document | FieldClass::Error))
        {
            self.named.named_part(&self.steps, text)
        } else {
            kept
        };
        Some(kept.unwrap_or_else(|| OMITTED.to_owned())).filter(|kept| kept != text)
    }

    /// Returns a document without its own omissions, or `None` if the text is none.
    fn document(&self, text: &str) -> Option<String> {
        if self.nesting >= MAX_NESTING {
            return None;
        }

        if let Ok(document @ Value::Object(_)) = serde_json::from_str(text) {
            let omissions = self.omissions_within(&document);
            if omissions.is_empty() {
                return Some(text.to_owned());
            }
            return Some(apply(&document, &omissions).to_string());
        }

        // A template is valid YAML only once its parameters are set. So its text is not written
        // again, but loses the words that the filtered document lacks.
        let mut filtered = Vec::new();
        for document in yaml::read(&words::with_templates_set_to(text, "1"), usize::MAX) {
            let document = document.ok()?.value;
            filtered.push(apply(&document, &self.omissions_within(&document)));
        }

        let mut kept = String::new();
        for document in &filtered {
            append_texts(document, &mut kept);
        }
        let known: BTreeSet<&str> =
            words::places(&kept).iter().map(|word| words::part(&kept, word)).collect();
        Some(words::without_words(text, words::unknown_words(text, &known)))
    }

    fn omissions_within(&self, document: &Value) -> Vec<Omission> {
        let mut walk = Walk::new(kind_of(document).unwrap_or(self.kind), self.named);
        walk.nesting = self.nesting + 1;
        walk.steps.extend(self.steps.last());
        walk.value(document, false);
        walk.found
    }
}

/// Appends the keys and the values of a document, one on each line.
fn append_texts(value: &Value, texts: &mut String) {
    match value {
        Value::Object(fields) => {
            for (key, field) in fields {
                texts.extend([key, "\n"]);
                append_texts(field, texts);
            }
        }
        Value::Array(entries) => {
            for entry in entries {
                append_texts(entry, texts);
            }
        }
        Value::String(text) => texts.extend([text, "\n"]),
        Value::Null | Value::Bool(_) | Value::Number(_) => {
            texts.extend([value.to_string(), "\n".to_owned()]);
        }
    }
}
