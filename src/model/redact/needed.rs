//! Finds the part of free text that a reader draws on, by asking the reader.
//!
//! A script that deletes a pod has to say so in a snapshot too, and may have a password in its next
//! line. So text is taken away, first by values and then by words, for as long as the object reads
//! the same. What is left are programs, targets and the like, which a verdict would name anyway.

use std::collections::BTreeSet;
use std::ops::Range;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD_NO_PAD;
use serde_json::Value;

use super::named::NamedFields;
use super::omissions::{self, Omission};
use crate::base::object::{Object, Unreadable};
use crate::base::words;
use crate::chaos::{self, Experiment, ReferencedObjects};
use crate::model::inventory::{Need, trim_for_recording};

/// All that firebreak draws from the free text of an object.
#[derive(PartialEq)]
pub(super) struct Reading {
    chaos: Vec<Result<Option<Experiment>, Unreadable>>,
    /// The facts of a workload, which its trimmed form stands for.
    facts: Option<Value>,
    needs: BTreeSet<Need>,
}

impl Reading {
    pub(super) fn of(object: &Object, referenced: &ReferencedObjects) -> Self {
        let mut chaos = Vec::new();
        for variant in std::iter::once(object).chain(&sample_workflows(object)) {
            // The cache decides what is live without the other objects, and verdicts with them.
            for referenced in [ReferencedObjects::NONE, referenced] {
                chaos.push(chaos::read(variant, referenced));
                chaos.push(Ok(chaos::read_suspicion(variant, referenced)));
            }
        }

        let trimmed = if chaos::is_workload(object) { trim_for_recording(object) } else { None };
        let facts = trimmed.map(|trimmed| {
            let omissions = omissions::find(trimmed.value(), &NamedFields::default());
            omissions::apply(trimmed.value(), &omissions)
        });
        Self { chaos, facts, needs: Need::all_of(object) }
    }
}

/// Returns two workflows that run the steps of a template, with its defaults and with every
/// parameter set. The template itself is read only as far as it holds for every caller.
fn sample_workflows(object: &Object) -> Vec<Object> {
    if !chaos::acts_through_others(object) || !object.reference().kind.ends_with("Template") {
        return Vec::new();
    }

    let mut with_defaults = object.value().clone();
    with_defaults["kind"] = "Workflow".into();
    let mut with_parameters = with_defaults.clone();
    set_parameters(&mut with_parameters);

    [with_defaults, with_parameters]
        .into_iter()
        .filter_map(|value| Object::new(value).ok())
        .collect()
}

fn set_parameters(value: &mut Value) {
    match value {
        Value::Object(fields) => fields.values_mut().for_each(set_parameters),
        Value::Array(entries) => entries.iter_mut().for_each(set_parameters),
        // This is a valid name, namespace and number.
        Value::String(text) => *text = words::with_templates_set_to(text, "1"),
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

/// Tries versions of an object, and compares how they read.
struct Trials<'t> {
    object: Object,
    referenced: &'t ReferencedObjects,
    expected: Reading,
    remaining: usize,
}

/// Puts the words that readers need back into the replacements of `omissions`. `budget` is the
/// number of bytes that may be read for that. Once it is spent, the rest of the text is omitted.
pub(super) fn keep_needed(
    object: &Object,
    omissions: &mut [Omission],
    referenced: &ReferencedObjects,
    budget: usize,
) {
    let expected = Reading::of(object, referenced);
    let remaining = (budget / object.value().to_string().len()).max(1);
    let mut trials = Trials { object: object.clone(), referenced, expected, remaining };

    for omission in omissions.iter_mut() {
        trials.omit_within_base64(omission);
    }

    let is_omitted = trials.omit_all_possible(omissions.len(), |is_omitted, value| {
        for (omission, _) in omissions.iter().zip(is_omitted).filter(|(_, omitted)| **omitted) {
            set(value, omission, omission.replacement.clone());
        }
    });

    let mut needed = Vec::new();
    let mut settled = Vec::new();
    for (omission, is_omitted) in omissions.iter_mut().zip(is_omitted) {
        if is_omitted {
            settled.push(&*omission);
        } else {
            needed.push(NeededText::new(omission));
        }
    }
    if needed.is_empty() {
        return;
    }

    let count = needed.iter().map(|text| text.words.len()).sum();
    let is_omitted = trials.omit_all_possible(count, |is_omitted, value| {
        for omission in &settled {
            set(value, omission, omission.replacement.clone());
        }
        let mut is_omitted = is_omitted.iter().copied();
        for text in &needed {
            set(value, text.omission, text.without(&mut is_omitted));
        }
    });

    let mut is_omitted = is_omitted.into_iter();
    for text in needed {
        text.omission.replacement = text.without(&mut is_omitted);
    }
}

fn set(object: &mut Value, omission: &Omission, new: Value) {
    if let Some(field) = object.pointer_mut(&omission.pointer) {
        *field = new;
    }
}

/// A value without which the object reads differently.
struct NeededText<'o> {
    omission: &'o mut Omission,
    /// The words that its replacement lacks.
    words: Vec<Range<usize>>,
}

impl<'o> NeededText<'o> {
    fn new(omission: &'o mut Omission) -> Self {
        let kept = omission.replacement.as_str().unwrap_or_default();
        let known = words::places(kept).iter().map(|word| words::part(kept, word)).collect();
        let words = words::unknown_words(omission.original.as_str().unwrap_or_default(), &known);
        Self { omission, words }
    }

    /// Returns the value without some of its words. It takes one flag for each of them.
    fn without(&self, is_omitted: &mut impl Iterator<Item = bool>) -> Value {
        let Some(original) = self.omission.original.as_str() else {
            return self.omission.original.clone();
        };

        let omitted = self.words.iter().filter(|_| is_omitted.next() != Some(false));
        words::without_words(original, omitted.cloned()).into()
    }
}

impl Trials<'_> {
    /// Takes the unneeded words out of what a value has in base64. An encoded manifest is a single
    /// word, which would otherwise stay whole as soon as a reader needs any of it.
    fn omit_within_base64(&mut self, omission: &mut Omission) {
        let original = omission.original.as_str().unwrap_or_default().to_owned();

        for (encoded, decoded) in chaos::find_encoded(&original) {
            let text = omission.original.as_str().unwrap_or_default().to_owned();
            let places = words::unknown_words(&decoded, &BTreeSet::new());
            let without = |is_omitted: &[bool]| -> Value {
                let omitted = places.iter().zip(is_omitted).filter(|(_, omitted)| **omitted);
                let rest = words::without_words(&decoded, omitted.map(|(place, _)| place.clone()));
                text.replace(encoded, &BASE64_STANDARD_NO_PAD.encode(rest)).into()
            };

            let is_omitted = self.omit_all_possible(places.len(), |is_omitted, value| {
                set(value, omission, without(is_omitted));
            });
            omission.original = without(&is_omitted);

            let mut value = self.object.value().clone();
            set(&mut value, omission, omission.original.clone());
            self.object = self.object.with_value(value);
        }
    }

    /// Returns which of `count` parts can be omitted together. `omit` takes some of them out of a
    /// copy of the object. Few parts are needed, so it tries many at once, and halves on a failure.
    fn omit_all_possible(&mut self, count: usize, omit: impl Fn(&[bool], &mut Value)) -> Vec<bool> {
        let mut is_omitted = vec![false; count];
        let mut pending = Vec::from_iter((count > 0).then_some(0..count));

        while let Some(range) = pending.pop() {
            is_omitted[range.clone()].fill(true);
            if self.remaining == 0 {
                continue;
            }

            self.remaining -= 1;
            let mut value = self.object.value().clone();
            omit(&is_omitted, &mut value);
            if Reading::of(&self.object.with_value(value), self.referenced) == self.expected {
                continue;
            }

            is_omitted[range.clone()].fill(false);
            if range.len() > 1 {
                let middle = range.start + range.len() / 2;
                pending.extend([middle..range.end, range.start..middle]);
            }
        }
        is_omitted
    }
}
