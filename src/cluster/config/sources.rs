//! Merges settings from their sources. Flags override environment variables, which override the
//! file.

use std::collections::BTreeMap;
use std::fmt;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use http::Uri;
use serde_json::Value;

use super::table::{SETTINGS, STANDARD_ENV_VARS, Setting, SettingType};
use crate::base::calendar::parse_own_duration;
use crate::base::yaml::{self, Positions};

/// Size suffixes and their multipliers.
const UNITS: &[(&str, u64)] = &[("Mi", 1 << 20), ("Gi", 1 << 30)];

/// Source of a setting's value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Origin {
    /// The built-in default.
    Default,
    /// The configuration file, with line and column.
    File(String),
    /// An environment variable.
    Env(String),
    /// A command-line flag.
    Flag(String),
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Default => f.write_str("default"),
            Self::File(location) => f.write_str(location),
            Self::Env(name) => f.write_str(name),
            Self::Flag(name) => write!(f, "--{name}"),
        }
    }
}

/// Unparsed value of a setting: one string, or several for a list.
#[derive(Debug, Clone)]
pub(super) struct RawValue {
    pub(super) values: Vec<String>,
    pub(super) origin: Origin,
}

/// Inputs from which the configuration is read.
pub struct ConfigSources<'s> {
    /// Name and contents of the configuration file.
    pub file: Option<(&'s str, &'s str)>,
    /// Environment variables, by name.
    pub variables: &'s BTreeMap<String, String>,
    /// Flag values, by setting key.
    pub flags: &'s BTreeMap<&'static str, String>,
}

/// Merged, unparsed settings and the errors found so far.
pub(super) struct RawSettings {
    pub(super) entries: BTreeMap<&'static str, RawValue>,
    pub(super) problems: Vec<String>,
}

impl RawSettings {
    /// Merges the defaults with `sources`.
    pub(super) fn merge(sources: &ConfigSources<'_>) -> Self {
        let mut raw = Self { entries: BTreeMap::new(), problems: Vec::new() };
        for setting in SETTINGS {
            raw.insert(setting, split(setting, setting.default), Origin::Default);
        }
        if let Some((name, text)) = sources.file {
            raw.read_file(name, text);
        }
        for setting in SETTINGS {
            let standard = STANDARD_ENV_VARS.iter().filter(|(key, _)| *key == setting.key);
            let standard = standard.map(|(_, name)| (*name).to_owned());
            for variable in standard.chain([setting.env_var()]) {
                if let Some(text) = sources.variables.get(&variable) {
                    raw.insert(setting, split(setting, text), Origin::Env(variable));
                }
            }
            if let Some(text) = sources.flags.get(setting.key) {
                raw.insert(setting, split(setting, text), Origin::Flag(setting.flag()));
            }
        }
        raw.reject_unknown_variables(sources.variables);
        raw
    }

    /// Records an error for each variable that starts with the same word as a setting's, but names no setting.
    ///
    /// Not every `FIREBREAK_` variable is meant for the server, because scripts have their own. But ignoring a
    /// misspelt or removed `FIREBREAK_CLIENT_…` would turn client authentication off in silence.
    fn reject_unknown_variables(&mut self, variables: &BTreeMap<String, String>) {
        let known: Vec<String> = SETTINGS.iter().map(Setting::env_var).collect();

        for name in variables.keys() {
            if known.contains(name) || is_service_link(name, variables) {
                continue;
            }

            let similar: Vec<&str> = known
                .iter()
                .map(String::as_str)
                .filter(|variable| first_word(variable) == first_word(name))
                .collect();
            if !similar.is_empty() {
                let expected = similar.join(" or ");
                self.problems.push(format!("{name}: unknown setting, expected {expected}"));
            }
        }
    }

    fn insert(&mut self, setting: &Setting, values: Vec<String>, origin: Origin) {
        self.entries.insert(setting.key, RawValue { values, origin });
    }

    fn read_file(&mut self, name: &str, text: &str) {
        let mut documents = yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter();
        match (documents.next(), documents.next()) {
            (None, _) => {}
            (Some(Err(error)), _) => self.problems.push(format!("{name}:{error}")),
            (Some(Ok(_)), Some(_)) => {
                let problem = format!("{name}: expected one YAML document, found several");
                self.problems.push(problem);
            }
            (Some(Ok(document)), None) => {
                let file = ConfigFile { name, positions: &document.positions };
                self.read_section(&file, "", &document.value);
            }
        }
    }

    fn read_section(&mut self, file: &ConfigFile<'_>, section: &str, value: &Value) {
        let Value::Object(members) = value else {
            if !value.is_null() {
                let location = file.locate(section);
                self.problems.push(format!("{location}: {value}, expected a mapping"));
            }
            return;
        };
        for (name, value) in members {
            let key = match section {
                "" => name.clone(),
                _ => format!("{section}.{name}"),
            };
            self.read_key(file, &key, value);
        }
    }

    fn read_key(&mut self, file: &ConfigFile<'_>, key: &str, value: &Value) {
        let location = file.locate(key);
        if let Some(setting) = SETTINGS.iter().find(|setting| setting.key == key) {
            match strings_from_yaml(setting, value) {
                Some(values) => self.insert(setting, values, Origin::File(location)),
                None => self.problems.push(invalid_value_message(
                    &location,
                    setting,
                    &value.to_string(),
                )),
            }
        } else if is_section(key) {
            self.read_section(file, key, value);
        } else {
            let hint = suggestion(key);
            self.problems.push(format!("{location}: unknown setting \"{key}\"{hint}"));
        }
    }

    /// Returns a string setting.
    pub(super) fn string(&self, key: &str) -> String {
        let entry = self.entries.get(key);
        entry.and_then(|entry| entry.values.first()).cloned().unwrap_or_default()
    }

    /// Returns a string setting, or `None` if it is empty.
    pub(super) fn optional(&self, key: &str) -> Option<String> {
        Some(self.string(key)).filter(|text| !text.is_empty())
    }

    /// Returns an optional path.
    pub(super) fn path(&self, key: &str) -> Option<PathBuf> {
        self.optional(key).map(PathBuf::from)
    }

    /// Parses an optional HTTP or HTTPS URL.
    pub(super) fn url(&mut self, key: &'static str) -> Option<String> {
        let is_http_url = |text: &str| {
            let address = text.parse::<Uri>().ok();
            let address = address.filter(|it| it.host().is_some_and(|host| !host.is_empty()));
            address.is_some_and(|it| matches!(it.scheme_str(), Some("http" | "https")))
        };
        let read = |text: &str| (text.is_empty() || is_http_url(text)).then(|| text.to_owned());
        self.parse_with(key, read).filter(|text| !text.is_empty())
    }

    /// Returns a list setting.
    pub(super) fn strings(&self, key: &str) -> Vec<String> {
        self.entries.get(key).map_or_else(Vec::new, |entry| entry.values.clone())
    }

    /// Returns a string setting, and records an error if it is empty.
    pub(super) fn required(&mut self, key: &'static str) -> String {
        self.parse_with(key, |text| (!text.is_empty()).then(|| text.to_owned())).unwrap_or_default()
    }

    /// Parses a socket address.
    pub(super) fn address(&mut self, key: &'static str) -> SocketAddr {
        self.parse_with(key, |text| text.parse().ok())
            .unwrap_or(SocketAddr::from(([0, 0, 0, 0], 0)))
    }

    /// Parses a duration and enforces the setting's minimum.
    pub(super) fn duration(&mut self, key: &'static str) -> Duration {
        let setting = SETTINGS.iter().find(|setting| setting.key == key);
        let minimum = match setting.map(|setting| setting.accepts) {
            Some(SettingType::AtLeast(seconds)) => seconds,
            Some(_) | None => 0,
        };
        let minimum = Duration::from_secs(minimum);
        let read =
            |text: &str| parse_own_duration(text).ok().filter(|duration| *duration >= minimum);
        self.parse_with(key, read).unwrap_or_default()
    }

    /// Parses a size in bytes.
    pub(super) fn bytes(&mut self, key: &'static str) -> u64 {
        let read = |text: &str| {
            let mut units = UNITS.iter();
            let (number, unit) =
                units.find_map(|(unit, bytes)| Some((text.strip_suffix(unit)?, bytes)))?;
            let number = number.parse::<u64>().ok().filter(|it| *it > 0)?;
            number.checked_mul(*unit)
        };
        self.parse_with(key, read).unwrap_or_default()
    }

    /// Parses an enum setting by looking it up in `choices`.
    pub(super) fn choice<T: Copy + Default>(
        &mut self,
        key: &'static str,
        choices: &[(&str, T)],
    ) -> T {
        let lookup = |text: &str| choices.iter().find(|(name, _)| *name == text);
        self.parse_with(key, |text| lookup(text).map(|(_, value)| *value)).unwrap_or_default()
    }

    fn parse_with<T>(&mut self, key: &'static str, parse: impl Fn(&str) -> Option<T>) -> Option<T> {
        let text = self.string(key);
        let parsed = parse(&text);
        if parsed.is_none() {
            self.reject(key, &format!("{text:?}"));
        }
        parsed
    }

    fn reject(&mut self, key: &str, value: &str) {
        let setting = SETTINGS.iter().find(|setting| setting.key == key);
        if let (Some(setting), Some(entry)) = (setting, self.entries.get(key)) {
            let problem = invalid_value_message(&entry.origin.to_string(), setting, value);
            self.problems.push(problem);
        }
    }
}

/// Configuration file, for error locations.
struct ConfigFile<'f> {
    name: &'f str,
    positions: &'f Positions,
}

impl ConfigFile<'_> {
    fn locate(&self, key: &str) -> String {
        format!("{}:{}", self.name, self.positions.locate(key))
    }
}

fn invalid_value_message(location: &str, setting: &Setting, value: &str) -> String {
    let key = setting.key;
    let expected = setting.accepts.describe();
    format!("{location}: {key}: {value}, expected {expected}")
}

/// Returns the word that follows `FIREBREAK_` in the name of a variable.
fn first_word(variable: &str) -> Option<&str> {
    variable.strip_prefix("FIREBREAK_")?.split('_').next()
}

/// Whether Kubernetes has set this variable for a Service in the pod's namespace, such as one named `firebreak-ops`.
fn is_service_link(name: &str, variables: &BTreeMap<String, String>) -> bool {
    variables
        .keys()
        .filter_map(|variable| variable.strip_suffix("_SERVICE_HOST"))
        .filter_map(|service| name.strip_prefix(service))
        .any(|suffix| suffix.starts_with("_SERVICE_") || suffix.starts_with("_PORT"))
}

fn is_section(key: &str) -> bool {
    SETTINGS
        .iter()
        .any(|setting| setting.key.strip_prefix(key).is_some_and(|rest| rest.starts_with('.')))
}

/// Returns a "did you mean" hint with the closest known key, or an empty string if none is close.
fn suggestion(key: &str) -> String {
    let distance = |setting: &&Setting| strsim::osa_distance(key, setting.key);
    let closest = SETTINGS.iter().min_by_key(distance);
    let near = closest.filter(|setting| distance(setting) <= key.chars().count().div_ceil(3));
    near.map_or_else(String::new, |setting| format!("; did you mean \"{}\"?", setting.key))
}

/// Converts a value from the file to strings. Returns `None` if it has the wrong type.
fn strings_from_yaml(setting: &Setting, value: &Value) -> Option<Vec<String>> {
    match (setting.accepts, value) {
        (SettingType::Texts, Value::Array(items)) => {
            let values = items.iter().map(|item| item.as_str().map(str::to_owned));
            values.collect()
        }
        (_, Value::Null) => Some(split(setting, setting.default)),
        (SettingType::Texts, _) => None,
        (_, Value::String(text)) => Some(vec![text.clone()]),
        (_, _) => None,
    }
}

/// Converts a flag, environment variable or default to strings, splitting lists at commas.
fn split(setting: &Setting, text: &str) -> Vec<String> {
    match setting.accepts {
        SettingType::Texts => {
            let values = text.split(',').map(str::trim);
            let values = values.filter(|text| !text.is_empty());
            values.map(str::to_owned).collect()
        }
        SettingType::Address
        | SettingType::Text
        | SettingType::Path
        | SettingType::Url
        | SettingType::Span
        | SettingType::AtLeast(_)
        | SettingType::Bytes
        | SettingType::Word(_) => {
            vec![text.to_owned()]
        }
    }
}
