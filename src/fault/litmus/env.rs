//! Environment variables of a Litmus fault: their effective values, and diagnostics for values that
//! Litmus does not parse as the author intended.

use std::cell::RefCell;
use std::collections::BTreeMap;

use serde_json::Value;

use super::number::{self, Span};
use super::values::{grammar, is_harmless, is_number};
use crate::fault::{Note, Unreadable};
use crate::object::Field;

/// The environment variables of one experiment of an engine.
///
/// The engine's variables override those of the ChaosExperiment. If the ChaosExperiment is not
/// available, a variable that the engine does not set may have the default of either the published
/// ChaosExperiment or the binary. An empty value selects the binary's default, not the published
/// one.
pub(super) struct Env {
    /// Field path of the engine's `env` list.
    path: String,
    settings: BTreeMap<String, Setting>,
    /// Whether the ChaosExperiment is available, so that a variable missing here is known to be
    /// unset.
    complete: bool,
    /// Notes and errors about the numbers read so far, by variable name.
    told: RefCell<BTreeMap<String, Told>>,
}

struct Setting {
    value: Written,
    /// Whether the value comes from the ChaosExperiment and not from the engine.
    inherited: bool,
}

enum Written {
    Text(String),
    /// A `valueFrom` reference to a Secret, ConfigMap or field, whose value is not in this object.
    Elsewhere,
}

/// The note and the error for one variable.
#[derive(Default)]
struct Told {
    note: Option<String>,
    refusal: Option<Unreadable>,
}

/// A numeric environment variable and its defaults.
#[derive(Clone, Copy)]
pub(super) struct Knob {
    pub(super) name: &'static str,
    /// Default in the published ChaosExperiment.
    pub(super) chart: u32,
    /// Default that the binary uses for an empty value.
    pub(super) program: u32,
    /// Whether `20-40` means a random number in that range.
    pub(super) ranged: bool,
    /// Whether 0 still selects one target.
    pub(super) at_least_one: bool,
}

impl Knob {
    /// Creates a variable whose two defaults are equal.
    pub(super) const fn new(name: &'static str, default: u32) -> Self {
        Self {
            name,
            chart: default,
            program: default,
            ranged: false,
            at_least_one: false,
        }
    }

    /// Creates a percentage of a list, from which at least one item is selected.
    pub(super) const fn share(name: &'static str, default: u32) -> Self {
        Self {
            at_least_one: true,
            ..Self::new(name, default)
        }
    }

    /// Sets a default for the binary that differs from the chart's.
    pub(super) const fn program(mut self, default: u32) -> Self {
        self.program = default;
        self
    }

    /// Marks the variable as accepting ranges.
    pub(super) const fn ranged(mut self) -> Self {
        self.ranged = true;
        self
    }

    fn accepted(self) -> &'static str {
        if self.ranged {
            "an integer of up to 9 digits without a unit, or a range such as 20-40"
        } else {
            "an integer of up to 9 digits without a unit"
        }
    }
}

/// Variables that would let an experiment impersonate another.
const IDENTITY: &[&str] = &["CHAOSENGINE", "CHAOS_UID", "EXPERIMENT_NAME"];

impl Env {
    /// Reads the variables of an engine's experiment, layered over those of its `definition`.
    pub(super) fn of(
        experiment: &Field<'_>,
        definition: Option<&Field<'_>>,
    ) -> Result<Self, Unreadable> {
        let own = experiment.get("spec").get("components").get("env");
        let mut env = Self::empty(&own, definition.is_some());
        if let Some(definition) = definition {
            env.read(definition, true)?;
        }
        env.read(&own, false)?;
        env.refuse_unsafe()?;
        Ok(env)
    }

    /// Reads the variables at `field`, with no inherited values.
    pub(super) fn alone(field: &Field<'_>) -> Result<Self, Unreadable> {
        let mut env = Self::empty(field, true);
        env.read(field, false)?;
        env.refuse_unsafe()?;
        Ok(env)
    }

    fn empty(field: &Field<'_>, complete: bool) -> Self {
        Self {
            path: field.path().to_owned(),
            settings: BTreeMap::new(),
            complete,
            told: RefCell::default(),
        }
    }

    /// Adds a list of variables. For duplicate names, the last one wins.
    fn read(&mut self, field: &Field<'_>, inherited: bool) -> Result<(), Unreadable> {
        for item in field.items()? {
            let name = item.get("name").required_text()?;
            let value = written(&item)?;
            let setting = Setting { value, inherited };
            self.settings.insert(name.to_owned(), setting);
        }
        Ok(())
    }

    fn refuse_unsafe(&self) -> Result<(), Unreadable> {
        for (name, setting) in &self.settings {
            if IDENTITY.contains(&name.as_str()) {
                let accepted = "no such variable: it prevents the experiment from being stopped with the engine";
                return Err(self.unreadable(name, accepted));
            }
            let Some(grammar) = grammar(name) else {
                continue;
            };
            let text = match &setting.value {
                Written::Text(text) => Some(text.as_str()),
                Written::Elsewhere => None,
            };
            let safe = text.is_some_and(|text| text.is_empty() || (grammar.accepts)(text));
            if safe {
                continue;
            }
            let refusal = self.unreadable(name, grammar.accepted);
            // A malformed number like this is harmless in a shell, and is still parsed as some
            // number.
            if !is_number(name) || !text.is_some_and(is_harmless) {
                return Err(refusal);
            }
            self.tell(name, None, Some(refusal));
        }
        Ok(())
    }

    /// Adds a note for the author about a variable.
    pub(super) fn note(&self, name: &str, message: &str) {
        let mut told = self.told.borrow_mut();
        told.entry(name.to_owned()).or_default().note = Some(message.to_owned());
    }

    fn tell(&self, name: &str, note: Option<String>, refusal: Option<Unreadable>) {
        let told = Told { note, refusal };
        self.told.borrow_mut().insert(name.to_owned(), told);
    }

    /// Records an error for a variable without stopping the read.
    pub(super) fn refuse(&self, name: &str, accepted: &str) {
        let refusal = self.unreadable(name, accepted);
        let mut told = self.told.borrow_mut();
        told.entry(name.to_owned()).or_default().refusal = Some(refusal);
    }

    /// Returns the notes and errors about the variables read so far.
    pub(super) fn told(&self) -> (Vec<Note>, Vec<Unreadable>) {
        let (mut notes, mut refusals) = (Vec::new(), Vec::new());
        for (name, told) in self.told.borrow().iter() {
            notes.extend(told.note.as_ref().map(|message| Note {
                field: self.path(name),
                message: message.clone(),
            }));
            refusals.extend(told.refusal.clone());
        }
        (notes, refusals)
    }

    /// Returns the field path of a variable, as shown in denials.
    pub(super) fn path(&self, name: &str) -> String {
        format!("{}[{name}]", self.path)
    }

    /// Builds an error about a variable.
    pub(super) fn unreadable(&self, name: &str, accepted: impl Into<String>) -> Unreadable {
        let setting = self.settings.get(name);
        let mut found = match setting.map(|setting| &setting.value) {
            None => "missing".to_owned(),
            Some(Written::Elsewhere) => "a valueFrom reference".to_owned(),
            Some(Written::Text(text)) => format!("\"{}\"", text.escape_debug()),
        };
        if setting.is_some_and(|setting| setting.inherited) {
            found += " in its ChaosExperiment";
        }
        Unreadable::new(self.path(name), found, accepted)
    }

    /// Whether the engine or its ChaosExperiment sets the variable, even to an empty value.
    pub(super) fn sets(&self, name: &str) -> bool {
        self.settings.contains_key(name)
    }

    /// Whether the variable may have the default of the published ChaosExperiment.
    pub(super) fn may_be_published(&self, name: &str) -> bool {
        !self.complete && !self.sets(name)
    }

    /// Returns the names of all variables that are set.
    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.settings.keys().map(String::as_str)
    }

    /// Returns the value of a variable, or an empty string if it is unset.
    pub(super) fn text(&self, name: &str) -> Result<&str, Unreadable> {
        let accepted = "a literal value: a referenced value may change after admission";
        match self.settings.get(name).map(|setting| &setting.value) {
            None => Ok(""),
            Some(Written::Text(text)) if !text.contains("$(") => Ok(text),
            Some(Written::Text(_) | Written::Elsewhere) => Err(self.unreadable(name, accepted)),
        }
    }

    /// Parses a boolean as Go does. Returns `default` if the variable is unset or empty.
    pub(super) fn is_on(&self, name: &str, default: bool) -> Result<bool, Unreadable> {
        const TRUE: [&str; 3] = ["1", "t", "true"];
        let text = self.text(name)?;
        let says = TRUE.iter().any(|it| text.eq_ignore_ascii_case(it));
        Ok(says || text.is_empty() && default)
    }

    /// Returns the trimmed, non-empty items of a comma-separated list.
    pub(super) fn list(&self, name: &str) -> Result<Vec<String>, Unreadable> {
        let items = self.text(name)?.split(',').map(str::trim);
        Ok(items
            .filter(|item| !item.is_empty())
            .map(str::to_owned)
            .collect())
    }

    /// Returns the range of numbers that Litmus may parse from a variable. Adds a diagnostic if
    /// that differs from how a person would read the value.
    pub(super) fn number(&self, knob: Knob) -> Result<Span, Unreadable> {
        let text = self.text(knob.name)?;
        if self.may_be_published(knob.name) {
            return Ok(Span {
                least: knob.chart.min(knob.program),
                most: knob.chart.max(knob.program),
            });
        }
        if text.is_empty() {
            self.tell_default(knob);
            return Ok(Span::only(knob.program));
        }
        let reading = number::read(text, knob.ranged);
        let mut note = format!("\"{}\" {}", text.escape_debug(), reading.told());
        if knob.at_least_one && reading.span.most == 0 {
            note += ", but at least one target is hit";
        } else if reading.plain {
            return Ok(reading.span);
        }
        let refusal = (!reading.plain).then(|| self.unreadable(knob.name, knob.accepted()));
        self.tell(knob.name, Some(note), refusal);
        Ok(reading.span)
    }

    /// Adds a note for an empty value, whose default may differ from that of the published
    /// ChaosExperiment.
    fn tell_default(&self, knob: Knob) {
        let own = self.settings.get(knob.name);
        if own.is_none_or(|setting| setting.inherited) {
            return;
        }
        let note = match (knob.program, knob.chart == knob.program) {
            (0, true) if knob.at_least_one => {
                "\"\" is read as 0, but at least one target is hit".to_owned()
            }
            (0, true) => return,
            (_, true) => format!("\"\" is read as {}, the default", knob.program),
            (_, false) => format!(
                "\"\" is read as {}, the default of the Litmus binary, not as {}, the default of the published ChaosExperiment",
                knob.program, knob.chart
            ),
        };
        self.tell(knob.name, Some(note), None);
    }
}

/// Returns a value as Kubernetes would pass it to the container. Unquoted numbers, which occur in
/// embedded manifests, are taken as written.
fn written(item: &Field<'_>) -> Result<Written, Unreadable> {
    if item.get("valueFrom").is_set() {
        return Ok(Written::Elsewhere);
    }
    let value = item.get("value");
    match value.value() {
        None => Ok(Written::Text(String::new())),
        Some(Value::Number(number)) => Ok(Written::Text(number.to_string())),
        Some(Value::Bool(truth)) => Ok(Written::Text(truth.to_string())),
        Some(_) => Ok(Written::Text(value.required_text()?.to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const LOAD: Knob = Knob::new("LOAD", 1).program(4).ranged();

    fn layered(own: &Value, definition: Option<&Value>) -> Env {
        let experiment = json!({"spec": {"components": {"env": own}}});
        let definition = definition.map(|list| Field::at("definition", list));
        Env::of(&Field::at("", &experiment), definition.as_ref()).unwrap()
    }

    fn env(value: &Value) -> Env {
        layered(&json!([{"name": "LOAD", "value": value}]), None)
    }

    fn most(value: &Value) -> u32 {
        env(value).number(LOAD).unwrap().most
    }

    #[test]
    fn what_go_misreads_is_read_so_and_refused() {
        let env = env(&json!("50%"));
        assert_eq!(env.number(LOAD), Ok(Span::only(0)));
        let (notes, refusals) = env.told();
        assert_eq!(notes[0].message, "\"50%\" is read as 0");
        assert_eq!(refusals[0].found, "\"50%\"");
        assert_eq!(refusals[0].field, "spec.components.env[LOAD]");
        assert_eq!(most(&json!("+60")), 60);
        assert_eq!(most(&json!("20-40")), 40);
        assert_eq!(most(&json!(60)), 60);
    }

    #[test]
    fn nothing_is_the_default_of_the_program_and_absence_either_default() {
        assert_eq!(most(&json!("")), 4);
        let absent = layered(&json!([]), None);
        assert_eq!(absent.number(LOAD), Ok(Span { least: 1, most: 4 }));
    }

    #[test]
    fn the_engine_counts_over_its_definition_and_what_neither_sets_is_the_programs() {
        let definition = json!([{"name": "LOAD", "value": "2"}]);
        let number = |own: Value, definition: &Value| {
            let env = layered(&own, Some(definition));
            env.number(LOAD).unwrap()
        };
        assert_eq!(number(json!([]), &definition), Span::only(2));
        let own = json!([{"name": "LOAD", "value": "3"}]);
        assert_eq!(number(own, &definition), Span::only(3));
        let empty = json!([{"name": "LOAD", "value": ""}]);
        assert_eq!(number(empty, &definition), Span::only(4));
        assert_eq!(number(json!([]), &json!([])), Span::only(4));
    }

    #[test]
    fn a_value_from_elsewhere_is_refused() {
        let list = json!([{"name": "LOAD", "valueFrom": {"configMapKeyRef": {}}}]);
        assert!(layered(&list, None).number(LOAD).is_err());
        assert!(env(&json!("$(X)")).number(LOAD).is_err());
    }

    #[test]
    fn an_empty_value_is_told_unless_it_is_zero_and_hits_nobody() {
        let notes = |knob: Knob| {
            let env = env(&json!(""));
            env.number(knob).unwrap();
            env.told().0.len()
        };
        assert_eq!(notes(Knob::new("LOAD", 0)), 0);
        assert_eq!(notes(Knob::share("LOAD", 0)), 1);
        assert_eq!(notes(Knob::new("LOAD", 1)), 1);
    }
}
