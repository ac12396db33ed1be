//! Environment variables of a Litmus fault: their effective values, and diagnostics for values that
//! Litmus does not parse as the author intended.

use std::cell::RefCell;
use std::collections::BTreeMap;

use serde_json::Value;

use super::number::{self, NumberRange};
use super::release::Release;
use super::shell_safety::{grammar, is_free_text, is_harmless, is_number};
use super::variables::ReleasedFault;
use crate::base::object::Field;
use crate::chaos::{Note, Unreadable};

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
    diagnostics: RefCell<BTreeMap<String, Diagnostic>>,
}

struct Setting {
    value: EnvValue,
    /// Whether the value comes from the ChaosExperiment and not from the engine.
    inherited: bool,
}

enum EnvValue {
    Literal(String),
    /// A `valueFrom` reference to a Secret, ConfigMap or field, whose value is not in this object.
    Reference,
}

/// The note and the error for one variable.
#[derive(Default)]
struct Diagnostic {
    note: Option<String>,
    error: Option<Unreadable>,
}

/// A numeric environment variable and its defaults.
#[derive(Clone, Copy)]
pub(super) struct NumericVar {
    pub(super) name: &'static str,
    /// Default in the published ChaosExperiment.
    pub(super) chart_default: u32,
    /// Default that the binary uses for an empty value.
    pub(super) binary_default: u32,
    /// Whether `20-40` means a random number in that range.
    pub(super) ranged: bool,
    /// Whether 0 still selects one target.
    pub(super) at_least_one: bool,
}

impl NumericVar {
    /// Creates a variable whose two defaults are equal.
    pub(super) const fn new(name: &'static str, default: u32) -> Self {
        Self {
            name,
            chart_default: default,
            binary_default: default,
            ranged: false,
            at_least_one: false,
        }
    }

    /// Creates a percentage of a list, from which at least one item is selected.
    pub(super) const fn percentage(name: &'static str, default: u32) -> Self {
        Self { at_least_one: true, ..Self::new(name, default) }
    }

    /// Sets a default for the binary that differs from the chart's.
    pub(super) const fn with_binary_default(mut self, default: u32) -> Self {
        self.binary_default = default;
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
const IDENTITY_VARS: &[&str] = &["CHAOSENGINE", "CHAOS_UID", "EXPERIMENT_NAME"];

impl Env {
    /// Reads the variables of an engine's experiment, layered over those of its `definition`.
    pub(super) fn for_fault(
        experiment: &Field<'_>,
        definition: Option<&Field<'_>>,
        fault: Option<ReleasedFault>,
    ) -> Result<Self, Unreadable> {
        let own = experiment.get("spec").get("components").get("env");
        let mut env = Self::empty(&own, definition.is_some());
        if let Some(definition) = definition {
            env.add_variables(definition, true)?;
        }
        env.add_variables(&own, false)?;
        env.drop_unread(fault);
        env.reject_unsafe_values()?;
        Ok(env)
    }

    /// Reads the variables for a fault that reads all of them.
    #[cfg(test)]
    pub(super) fn for_experiment(
        experiment: &Field<'_>,
        definition: Option<&Field<'_>>,
    ) -> Result<Self, Unreadable> {
        Self::for_fault(experiment, definition, None)
    }

    /// Reads the variables at `field`, with no inherited values.
    pub(super) fn from_list(
        field: &Field<'_>,
        fault: Option<ReleasedFault>,
    ) -> Result<Self, Unreadable> {
        let mut env = Self::empty(field, true);
        env.add_variables(field, false)?;
        env.drop_unread(fault);
        env.reject_unsafe_values()?;
        Ok(env)
    }

    fn empty(field: &Field<'_>, complete: bool) -> Self {
        Self {
            path: field.path().to_owned(),
            settings: BTreeMap::new(),
            complete,
            diagnostics: RefCell::default(),
        }
    }

    /// Adds a list of variables. For duplicate names, the last one wins.
    fn add_variables(&mut self, field: &Field<'_>, inherited: bool) -> Result<(), Unreadable> {
        for item in field.items()? {
            let name = item.get("name").required_string()?;
            let value = read_value(&item)?;
            let setting = Setting { value, inherited };
            self.settings.insert(name.to_owned(), setting);
        }
        Ok(())
    }

    /// Removes the variables that the fault never reads, with a note for each that has a value here.
    fn drop_unread(&mut self, fault: Option<ReleasedFault>) {
        let Some(fault) = fault else {
            return;
        };
        let unread = self.settings.extract_if(.., |name, _| !fault.reads(name));
        for (name, setting) in unread.collect::<Vec<_>>() {
            let is_empty = matches!(&setting.value, EnvValue::Literal(text) if text.is_empty());
            if setting.inherited || is_empty {
                continue;
            }
            let latest = ReleasedFault { release: Release::LATEST, ..fault };
            let scope = if latest.reads(&name) { " in the release of this image" } else { "" };
            let fault = fault.hub.name;
            self.note(&name, &format!("{fault} does not read this variable{scope}"));
        }
    }

    fn reject_unsafe_values(&self) -> Result<(), Unreadable> {
        for (name, setting) in &self.settings {
            if IDENTITY_VARS.contains(&name.as_str()) {
                let accepted = "no such variable: it prevents the experiment from being stopped with the engine";
                return Err(self.unreadable(name, accepted));
            }
            let Some(grammar) = grammar(name) else {
                continue;
            };
            let text = match &setting.value {
                EnvValue::Literal(text) => Some(text.as_str()),
                EnvValue::Reference => None,
            };
            let safe = text.is_some_and(|text| text.is_empty() || (grammar.accepts)(text));
            if safe {
                continue;
            }
            let error = self.unreadable(name, grammar.accepted);
            // A malformed number like this is harmless in a shell, and is still parsed as some
            // number.
            if !is_number(name) || !text.is_some_and(is_harmless) {
                return Err(error);
            }
            self.set_diagnostic(name, None, Some(error));
        }
        Ok(())
    }

    /// Adds a note for the author about a variable.
    pub(super) fn note(&self, name: &str, message: &str) {
        let mut diagnostics = self.diagnostics.borrow_mut();
        diagnostics.entry(name.to_owned()).or_default().note = Some(message.to_owned());
    }

    fn set_diagnostic(&self, name: &str, note: Option<String>, error: Option<Unreadable>) {
        let diagnostic = Diagnostic { note, error };
        self.diagnostics.borrow_mut().insert(name.to_owned(), diagnostic);
    }

    /// Records an error for a variable without stopping the read.
    pub(super) fn reject(&self, name: &str, accepted: &str) {
        let error = self.unreadable(name, accepted);
        let mut diagnostics = self.diagnostics.borrow_mut();
        diagnostics.entry(name.to_owned()).or_default().error = Some(error);
    }

    /// Returns the notes and errors about the variables read so far.
    pub(super) fn diagnostics(&self) -> (Vec<Note>, Vec<Unreadable>) {
        let mut notes = Vec::new();
        let mut errors = Vec::new();
        for (name, diagnostic) in self.diagnostics.borrow().iter() {
            notes.extend(
                diagnostic
                    .note
                    .as_ref()
                    .map(|message| Note { field: self.path(name), message: message.clone() }),
            );
            errors.extend(diagnostic.error.clone());
        }
        (notes, errors)
    }

    /// Returns the field path of a variable, as shown in denials.
    pub(super) fn path(&self, name: &str) -> String {
        format!("{}[{name}]", self.path)
    }

    /// Builds an error about a variable.
    pub(super) fn unreadable(&self, name: &str, accepted: impl Into<String>) -> Unreadable {
        let setting = self.settings.get(name);
        let mut actual = match setting.map(|setting| &setting.value) {
            None => "missing".to_owned(),
            Some(EnvValue::Reference) => "a valueFrom reference".to_owned(),
            Some(EnvValue::Literal(_)) if is_free_text(name) => "another value".to_owned(),
            Some(EnvValue::Literal(text)) => format!("\"{}\"", text.escape_debug()),
        };
        if setting.is_some_and(|setting| setting.inherited) {
            actual += " in its ChaosExperiment";
        }
        Unreadable::new(self.path(name), actual, accepted)
    }

    /// Whether the engine or its ChaosExperiment sets the variable, even to an empty value.
    pub(super) fn is_set(&self, name: &str) -> bool {
        self.settings.contains_key(name)
    }

    /// Whether the variable may have the default of the published ChaosExperiment.
    pub(super) fn may_be_published(&self, name: &str) -> bool {
        !self.complete && !self.is_set(name)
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
            Some(EnvValue::Literal(text)) if !text.contains("$(") => Ok(text),
            Some(EnvValue::Literal(_) | EnvValue::Reference) => {
                Err(self.unreadable(name, accepted))
            }
        }
    }

    /// Parses a boolean as Go does. Returns `default` if the variable is unset or empty.
    pub(super) fn is_on(&self, name: &str, default: bool) -> Result<bool, Unreadable> {
        const TRUE: [&str; 3] = ["1", "t", "true"];
        let text = self.text(name)?;
        let is_true = TRUE.iter().any(|it| text.eq_ignore_ascii_case(it));
        Ok(is_true || text.is_empty() && default)
    }

    /// Returns the trimmed, non-empty items of a comma-separated list.
    pub(super) fn list(&self, name: &str) -> Result<Vec<String>, Unreadable> {
        let items = self.text(name)?.split(',').map(str::trim);
        Ok(items.filter(|item| !item.is_empty()).map(str::to_owned).collect())
    }

    /// Returns the range of numbers that Litmus may parse from a variable. Adds a diagnostic if
    /// that differs from how a person would read the value.
    pub(super) fn number(&self, var: NumericVar) -> Result<NumberRange, Unreadable> {
        let text = self.text(var.name)?;
        if self.may_be_published(var.name) {
            return Ok(NumberRange {
                min: var.chart_default.min(var.binary_default),
                max: var.chart_default.max(var.binary_default),
            });
        }
        if text.is_empty() {
            self.note_empty_value(var);
            return Ok(NumberRange::exact(var.binary_default));
        }
        let parsed = number::parse(text, var.ranged);
        let mut note = format!("\"{}\" {}", text.escape_debug(), parsed.describe());
        if var.at_least_one && parsed.range.max == 0 {
            note += ", but at least one target is hit";
        } else if parsed.well_formed {
            return Ok(parsed.range);
        }
        let error = (!parsed.well_formed).then(|| self.unreadable(var.name, var.accepted()));
        self.set_diagnostic(var.name, Some(note), error);
        Ok(parsed.range)
    }

    /// Adds a note for an empty value, whose default may differ from that of the published
    /// ChaosExperiment.
    fn note_empty_value(&self, var: NumericVar) {
        let own = self.settings.get(var.name);
        if own.is_none_or(|setting| setting.inherited) {
            return;
        }
        let note = match (var.binary_default, var.chart_default == var.binary_default) {
            (0, true) if var.at_least_one => {
                "\"\" is read as 0, but at least one target is hit".to_owned()
            }
            (0, true) => return,
            (_, true) => format!("\"\" is read as {}, the default", var.binary_default),
            (_, false) => format!(
                "\"\" is read as {}, the default of the Litmus binary, not as {}, the default of the published ChaosExperiment",
                var.binary_default, var.chart_default
            ),
        };
        self.set_diagnostic(var.name, Some(note), None);
    }
}

/// Returns a value as Kubernetes would pass it to the container. Unquoted numbers, which occur in
/// embedded manifests, are taken as written.
fn read_value(item: &Field<'_>) -> Result<EnvValue, Unreadable> {
    if item.get("valueFrom").is_set() {
        return Ok(EnvValue::Reference);
    }
    let value = item.get("value");
    match value.value() {
        None => Ok(EnvValue::Literal(String::new())),
        Some(Value::Number(number)) => Ok(EnvValue::Literal(number.to_string())),
        Some(Value::Bool(flag)) => Ok(EnvValue::Literal(flag.to_string())),
        Some(_) => Ok(EnvValue::Literal(value.required_string()?.to_owned())),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    const LOAD: NumericVar = NumericVar::new("LOAD", 1).with_binary_default(4).ranged();

    fn layered(own: &Value, definition: Option<&Value>) -> Env {
        let experiment = json!({"spec": {"components": {"env": own}}});
        let definition = definition.map(|list| Field::at("definition", list));
        Env::for_experiment(&Field::at("", &experiment), definition.as_ref()).unwrap()
    }

    fn env(value: &Value) -> Env {
        layered(&json!([{"name": "LOAD", "value": value}]), None)
    }

    fn parsed_max(value: &Value) -> u32 {
        env(value).number(LOAD).unwrap().max
    }

    #[test]
    fn malformed_number_is_parsed_like_go_and_rejected() {
        let env = env(&json!("50%"));
        assert_eq!(env.number(LOAD), Ok(NumberRange::exact(0)));
        let (notes, errors) = env.diagnostics();
        assert_eq!(notes[0].message, "\"50%\" is read as 0");
        assert_eq!(errors[0].found, "\"50%\"");
        assert_eq!(errors[0].field, "spec.components.env[LOAD]");
        assert_eq!(parsed_max(&json!("+60")), 60);
        assert_eq!(parsed_max(&json!("20-40")), 40);
        assert_eq!(parsed_max(&json!(60)), 60);
    }

    #[test]
    fn empty_uses_binary_default_and_unset_uses_either() {
        assert_eq!(parsed_max(&json!("")), 4);
        let absent = layered(&json!([]), None);
        assert_eq!(absent.number(LOAD), Ok(NumberRange { min: 1, max: 4 }));
    }

    #[test]
    fn engine_overrides_chaos_experiment_then_binary_default() {
        let definition = json!([{"name": "LOAD", "value": "2"}]);
        let number = |own: Value, definition: &Value| {
            let env = layered(&own, Some(definition));
            env.number(LOAD).unwrap()
        };
        assert_eq!(number(json!([]), &definition), NumberRange::exact(2));
        let own = json!([{"name": "LOAD", "value": "3"}]);
        assert_eq!(number(own, &definition), NumberRange::exact(3));
        let empty = json!([{"name": "LOAD", "value": ""}]);
        assert_eq!(number(empty, &definition), NumberRange::exact(4));
        assert_eq!(number(json!([]), &json!([])), NumberRange::exact(4));
    }

    #[test]
    fn referenced_value_is_rejected() {
        let list = json!([{"name": "LOAD", "valueFrom": {"configMapKeyRef": {}}}]);
        assert!(layered(&list, None).number(LOAD).is_err());
        assert!(env(&json!("$(X)")).number(LOAD).is_err());
    }

    #[test]
    fn empty_value_is_noted_unless_it_is_plain_zero() {
        let notes = |var: NumericVar| {
            let env = env(&json!(""));
            env.number(var).unwrap();
            env.diagnostics().0.len()
        };
        assert_eq!(notes(NumericVar::new("LOAD", 0)), 0);
        assert_eq!(notes(NumericVar::percentage("LOAD", 0)), 1);
        assert_eq!(notes(NumericVar::new("LOAD", 1)), 1);
    }
}
