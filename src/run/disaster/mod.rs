//! Validates JSON lists of disaster-recovery scenarios, as teams keep them alongside their tests,
//! and converts them to sanctioned experiments.
//!
//! A list is an array of objects, or an object that contains such an array. Strings are free-form
//! unless this module lists their values. A scenario that is not automated states why.

mod experiment;
mod fields;
mod text;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde_json::Value;

use super::sanctioned::CompiledExperiment;
use crate::base::object::Object;
use crate::chaos::ReferencedObjects;
pub(crate) use experiment::PROBE_SECRET;
use fields::{AUTOMATED_FIELDS, FieldType, REQUIRED_FIELDS};
use text::{level, parse_loose_duration, without_remark};

/// Annotation of an experiment that names the scenario it exercises.
pub(crate) const SCENARIO: &str = "firebreak.dev/scenario";

/// Maps fields of the generated experiment to the scenario fields they come from. Errors in any
/// other field are attributed to `chaos_type`.
const FIELD_ORIGINS: [(&str, &str); 4] = [
    ("applabel", "target_label"),
    ("appkind", "app_kind"),
    ("recovery", "mttr_seconds"),
    ("metadata", "scenario"),
];

/// Severity of a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum FindingLevel {
    /// The list violates a rule.
    Error,
    /// Suspicious, but possibly intended.
    Warning,
}

/// A problem found in a scenario list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioFinding {
    /// Severity of the problem.
    pub level: FindingLevel,
    /// Path of the field, such as `[3].poll_interval`.
    pub(crate) field: String,
    /// Description of the problem and of the accepted values.
    pub(crate) message: String,
}

/// One disaster-recovery scenario.
#[derive(Debug, Clone, PartialEq)]
pub struct Scenario {
    /// Name as written in the list.
    pub(crate) name: String,
    /// The name in lower case, with words joined by `_`.
    pub(crate) slug: String,
    /// Whether the scenario is automated.
    pub(crate) enabled: bool,
    /// Path of the scenario in the document, such as `[3]`.
    pub(crate) field: String,
    /// All fields of the scenario.
    pub(crate) said: BTreeMap<String, Value>,
}

/// A parsed scenario list and its findings.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ScenarioList {
    /// Scenarios, in document order.
    pub scenarios: Vec<Scenario>,
    /// Findings, in document order.
    pub findings: Vec<ScenarioFinding>,
}

/// Parses and validates a list. If `tests` is given, the list is also checked against these names
/// of existing test files.
#[must_use]
pub fn read(document: &Value, tests: Option<&BTreeSet<String>>) -> ScenarioList {
    let mut list = ScenarioList::default();
    let Some((path, items)) = items(document) else {
        list.add(
            FindingLevel::Error,
            "",
            "expected an array of scenarios, or an object that contains one".to_owned(),
        );
        return list;
    };
    for (at, item) in items.iter().enumerate() {
        let field = format!("{path}[{at}]");
        list.add_scenario(field, item);
    }
    list.check_duplicates();
    list.check_unique_object_names();
    list.check_experiments();
    if let Some(tests) = tests {
        list.check_test_files(tests);
    }
    list
}

/// Returns the path and the items of the scenario array.
fn items(document: &Value) -> Option<(String, &Vec<Value>)> {
    if let Some(items) = document.as_array() {
        return Some((String::new(), items));
    }
    let mut lists = document.as_object()?.iter();
    lists.find_map(|(key, value)| Some((key.clone(), value.as_array()?)))
}

/// Converts a name to lower case and joins its words with `_`. Other punctuation is dropped.
#[must_use]
pub(crate) fn slug(name: &str) -> String {
    let mut slug = String::new();
    for letter in name.chars().flat_map(char::to_lowercase) {
        if letter.is_alphanumeric() {
            slug.push(letter);
        } else if (letter.is_whitespace() || letter == '-' || letter == '_') && !slug.ends_with('_')
        {
            slug.push('_');
        }
    }
    slug.trim_matches('_').to_owned()
}

impl ScenarioList {
    fn add(&mut self, level: FindingLevel, field: &str, message: String) {
        let field = field.to_owned();
        self.findings.push(ScenarioFinding { level, field, message });
    }

    fn add_scenario(&mut self, field: String, item: &Value) {
        let Some(map) = item.as_object() else {
            return self.add(FindingLevel::Error, &field, "expected an object".to_owned());
        };
        let enabled = map.get("test_enabled").and_then(Value::as_bool).unwrap_or(false);
        let automated: &[(&str, FieldType)] = if enabled { &AUTOMATED_FIELDS } else { &[] };
        for (name, field_type) in REQUIRED_FIELDS.iter().chain(automated) {
            let path = format!("{field}.{name}");
            match map.get(*name) {
                None => {
                    self.add(FindingLevel::Error, &path, "required field is missing".to_owned());
                }
                Some(value) => {
                    if let Some(error) = field_type.validate(value) {
                        self.add(FindingLevel::Error, &path, error);
                    }
                }
            }
        }
        let is_known = |key: &str| {
            REQUIRED_FIELDS.iter().chain(&AUTOMATED_FIELDS).any(|(name, _)| *name == key)
        };
        for key in map.keys().filter(|key| !is_known(key)) {
            let path = format!("{field}.{key}");
            self.add(FindingLevel::Warning, &path, "unknown field".to_owned());
        }
        let name = map.get("scenario").and_then(Value::as_str).unwrap_or_default();
        let scenario = Scenario {
            name: name.to_owned(),
            slug: slug(name),
            enabled,
            field,
            said: map.iter().map(|(key, value)| (key.clone(), value.clone())).collect(),
        };
        self.check_consistency(&scenario);
        self.scenarios.push(scenario);
    }

    /// Checks that the fields of a scenario are consistent with each other.
    fn check_consistency(&mut self, it: &Scenario) {
        let path = |name: &str| format!("{}.{name}", it.field);
        let file = it.text("test_file");
        match (it.enabled, file) {
            (true, None) => self.add(
                FindingLevel::Error,
                &path("test_file"),
                "required when test_enabled is true".to_owned(),
            ),
            (false, Some(_)) => self.add(
                FindingLevel::Error,
                &path("test_file"),
                "must be null when test_enabled is false".to_owned(),
            ),
            (true, Some(file)) => self.check_test_file_name(it, file),
            (false, None) => {}
        }
        if let (Some(poll), Some(total)) = (it.number("poll_interval"), it.number("mttr_seconds"))
            && poll >= total
        {
            let message = format!("{poll}, expected less than mttr_seconds ({total})");
            self.add(FindingLevel::Error, &path("poll_interval"), message);
        }
        if let (Some(interval), Some(total)) =
            (it.number("chaos_interval"), it.number("total_chaos_duration"))
            && interval > total
        {
            let message = format!("{interval}, expected at most total_chaos_duration ({total})");
            self.add(FindingLevel::Error, &path("chaos_interval"), message);
        }
        if let (Some(expected), Some(seconds)) = (
            it.text("mttr_expected")
                .filter(|text| !text.contains(['–', '—', '-']))
                .and_then(parse_loose_duration),
            it.number("mttr_seconds"),
        ) && expected != Duration::from_secs(seconds)
        {
            let message =
                format!("{}s differs from mttr_expected ({}s)", seconds, expected.as_secs());
            self.add(FindingLevel::Warning, &path("mttr_seconds"), message);
        }
        for name in ["rto_target", "rpo_target"] {
            if let Some(text) = it.text(name)
                && parse_loose_duration(text).is_none()
                && without_remark(text) != "N/A"
            {
                let message =
                    format!("{text:?} is not a duration, so results cannot be compared with it");
                self.add(FindingLevel::Warning, &path(name), message);
            }
        }
    }

    fn check_test_file_name(&mut self, it: &Scenario, file: &str) {
        let path = format!("{}.test_file", it.field);
        let expected = format!("test_dr_{}.py", it.slug);
        let middle = file.strip_prefix("test_dr_").and_then(|it| it.strip_suffix(".py"));
        if middle.is_none() {
            let message =
                format!("{file:?}, expected the form test_dr_<scenario>.py, here {expected}");
            self.add(FindingLevel::Error, &path, message);
        } else if !middle.is_some_and(|name| it.is_named(name)) {
            let message = format!("{file:?} does not match the scenario name, expected {expected}");
            self.add(FindingLevel::Warning, &path, message);
        }
    }

    fn check_duplicates(&mut self) {
        let mut seen: BTreeMap<String, String> = BTreeMap::new();
        for it in self.scenarios.clone() {
            if let Some(other) = seen.insert(it.slug.clone(), it.field.clone()) {
                let path = format!("{}.scenario", it.field);
                self.add(
                    FindingLevel::Error,
                    &path,
                    format!("{:?} duplicates the scenario at {other}", it.name),
                );
            }
        }
    }

    /// Checks that object names are unique. They keep less of a name than slugs do, and one
    /// experiment must not overwrite another.
    fn check_unique_object_names(&mut self) {
        let mut seen: BTreeMap<String, String> = BTreeMap::new();
        for it in self.scenarios.clone() {
            if !it.enabled || self.first_error(&it).is_some() {
                continue;
            }
            let name = it.object_name();
            let error = match seen.insert(name.clone(), it.field.clone()) {
                _ if name.is_empty() => {
                    "expected at least one letter from a to z or a digit".to_owned()
                }
                Some(other) => format!("its experiment name {name} collides with that of {other}"),
                None => continue,
            };
            let path = format!("{}.scenario", it.field);
            self.add(FindingLevel::Error, &path, format!("{:?}, {error}", it.name));
        }
    }

    /// Checks that each automated scenario compiles to a valid experiment, using a placeholder
    /// target.
    fn check_experiments(&mut self) {
        for it in self.scenarios.clone() {
            if !it.enabled || self.first_error(&it).is_some() {
                continue;
            }
            // The target is a placeholder.
            let object = Object::new(it.to_experiment("default", "database", "Cluster", "any"));
            let Ok(object) = object else {
                continue;
            };
            let errors = CompiledExperiment::compile(&object, ReferencedObjects::NONE).err();
            for problem in errors.into_iter().flatten() {
                let origin = FIELD_ORIGINS.iter().find(|(to, _)| problem.field.contains(to));
                let from = origin.map_or("chaos_type", |(_, from)| from);
                let path = format!("{}.{from}", it.field);
                self.add(FindingLevel::Error, &path, problem.to_string());
            }
        }
    }

    /// Returns the first error of a scenario.
    #[must_use]
    pub(crate) fn first_error(&self, scenario: &Scenario) -> Option<&ScenarioFinding> {
        let own = format!("{}.", scenario.field);
        let mut errors = self.findings.iter().filter(|it| it.level == FindingLevel::Error);
        errors.find(|it| it.field.starts_with(&own))
    }

    /// Checks that every referenced test file exists, and that every existing one is referenced.
    fn check_test_files(&mut self, tests: &BTreeSet<String>) {
        let named: BTreeSet<String> = self
            .scenarios
            .iter()
            .filter_map(|it| it.text("test_file").map(str::to_owned))
            .collect();
        for it in self.scenarios.clone() {
            if let Some(file) = it.text("test_file").filter(|file| !tests.contains(*file)) {
                let path = format!("{}.test_file", it.field);
                self.add(FindingLevel::Error, &path, format!("{file:?} does not exist"));
            }
        }
        let ours = tests.iter().filter(|file| file.starts_with("test_dr_"));
        for file in ours.filter(|file| !named.contains(*file)) {
            let message = format!("test file {file:?} is not referenced by any scenario");
            self.add(FindingLevel::Error, "", message);
        }
    }
}

impl Scenario {
    /// Whether this is its slug, with or without the remark at the end of its name.
    pub(crate) fn is_named(&self, name: &str) -> bool {
        self.slug == name || slug(without_remark(&self.name)) == name
    }

    pub(crate) fn text(&self, name: &str) -> Option<&str> {
        self.said.get(name).and_then(Value::as_str)
    }

    fn number(&self, name: &str) -> Option<u64> {
        self.said.get(name).and_then(Value::as_u64)
    }

    /// Returns likelihood times impact, for sorting. Higher means riskier.
    #[must_use]
    pub(crate) fn risk(&self) -> u32 {
        let rank = |name: &str, levels: &[&str]| {
            let level = level(self.text(name).unwrap_or_default());
            let at = levels.iter().position(|it| *it == level);
            at.map_or(0, |at| u32::try_from(at).unwrap_or(0) + 1)
        };
        rank("likelihood", &["Low", "Medium", "High"])
            * rank("business_impact", &["Low", "Medium", "High", "Critical"])
    }

    /// Returns the reason the scenario is not automated.
    #[must_use]
    pub(crate) fn manual_reason(&self) -> &str {
        self.text("test_description").unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Returns a valid scenario that is not automated.
    fn manual_scenario(name: &str) -> Value {
        json!({"scenario": name, "primary_recovery_method": "restart",
            "alternate_fallback": "restore", "detection_signals": "alerts", "rto_target": "15m",
            "rpo_target": "5m", "mttr_expected": "10m", "expected_data_loss": "none",
            "likelihood": "Low", "business_impact": "High", "affected_components": "all",
            "notes_assumptions": "none", "test_enabled": false, "test_file": null,
            "test_description": "it needs a person"})
    }

    #[test]
    fn manual_scenarios_are_not_checked_as_experiments() {
        // Both would get the same object name.
        let list = json!([manual_scenario("Outage α"), manual_scenario("Outage β")]);
        let findings = read(&list, None).findings;
        assert!(findings.is_empty(), "{findings:?}");
    }

    #[test]
    fn chaos_interval_may_not_exceed_total_duration() {
        let error_field = |interval: u64| {
            let mut scenario = manual_scenario("Outage");
            scenario["chaos_interval"] = json!(interval);
            scenario["total_chaos_duration"] = json!(60);
            let list = read(&json!([scenario]), None);
            let error = list.first_error(&list.scenarios[0]);
            error.map(|it| it.field.clone())
        };
        assert_eq!(error_field(60), None);
        assert_eq!(error_field(61).as_deref(), Some("[0].chaos_interval"));
    }

    #[test]
    fn durations_accept_spelled_out_units() {
        for (text, expected) in [
            ("2 days", Duration::from_hours(48)),
            ("90 seconds", Duration::from_secs(90)),
            ("< 30 sec", Duration::from_secs(30)),
        ] {
            assert_eq!(parse_loose_duration(text), Some(expected), "{text}");
        }
    }

    #[test]
    fn risk_is_likelihood_times_impact() {
        let list = json!([{"likelihood": "High", "business_impact": "Medium"}]);
        assert_eq!(read(&list, None).scenarios[0].risk(), 6);
    }

    #[test]
    fn document_must_be_an_array_of_objects() {
        for (document, field, message) in [
            (
                json!({"scenario": "Outage"}),
                "",
                "expected an array of scenarios, or an object that contains one",
            ),
            (json!(["Outage"]), "[0]", "expected an object"),
        ] {
            let expected = ScenarioFinding {
                level: FindingLevel::Error,
                field: field.to_owned(),
                message: message.to_owned(),
            };
            assert_eq!(read(&document, None).findings, [expected]);
        }
    }
}
