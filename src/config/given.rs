//! Merges settings from their sources. Flags override environment variables, which override the
//! file.

use std::collections::BTreeMap;
use std::fmt;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use http::Uri;
use serde_json::Value;

use super::table::{Accepts, SETTINGS, STANDARD, Setting};
use crate::calendar::parse_duration;
use crate::yaml::{self, Positions};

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
    Variable(String),
    /// A command-line flag.
    Flag(String),
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Default => f.write_str("default"),
            Self::File(place) => f.write_str(place),
            Self::Variable(name) => f.write_str(name),
            Self::Flag(name) => write!(f, "--{name}"),
        }
    }
}

/// Unparsed value of a setting: one string, or several for a list.
#[derive(Debug, Clone)]
pub(super) struct Set {
    pub(super) texts: Vec<String>,
    pub(super) origin: Origin,
}

/// Inputs from which the configuration is read.
pub struct Sources<'s> {
    /// Name and contents of the configuration file.
    pub file: Option<(&'s str, &'s str)>,
    /// Looks up an environment variable.
    pub variable: &'s dyn Fn(&str) -> Option<String>,
    /// Flag values, by setting key.
    pub flags: &'s BTreeMap<&'static str, String>,
}

/// Merged, unparsed settings and the errors found so far.
pub(super) struct Given {
    pub(super) set: BTreeMap<&'static str, Set>,
    pub(super) problems: Vec<String>,
}

impl Given {
    /// Merges the defaults with `sources`.
    pub(super) fn of(sources: &Sources<'_>) -> Self {
        let mut given = Self {
            set: BTreeMap::new(),
            problems: Vec::new(),
        };
        for setting in SETTINGS {
            given.put(setting, split(setting, setting.default), Origin::Default);
        }
        if let Some((name, text)) = sources.file {
            given.read_file(name, text);
        }
        for setting in SETTINGS {
            let standard = STANDARD.iter().filter(|(key, _)| *key == setting.key);
            let standard = standard.map(|(_, name)| (*name).to_owned());
            for variable in standard.chain(setting.spellings().map(|it| it.variable())) {
                if let Some(text) = (sources.variable)(&variable) {
                    given.put(setting, split(setting, &text), Origin::Variable(variable));
                }
            }
            for spelling in setting.spellings() {
                if let Some(text) = sources.flags.get(spelling.key) {
                    given.put(setting, split(setting, text), Origin::Flag(spelling.flag()));
                }
            }
        }
        given
    }

    fn put(&mut self, setting: &Setting, texts: Vec<String>, origin: Origin) {
        self.set.insert(setting.key, Set { texts, origin });
    }

    /// Sets a value from the file, which may have it under two keys. Of those, an empty value is
    /// ignored, and two different values are an error.
    fn put_from_file(&mut self, setting: &Setting, texts: Vec<String>, location: String) {
        let is_empty = |texts: &[String]| texts.iter().all(String::is_empty);
        let earlier = self.set.get(setting.key);
        match earlier.filter(|it| it.origin != Origin::Default && !is_empty(&it.texts)) {
            None => self.put(setting, texts, Origin::File(location)),
            Some(earlier) if is_empty(&texts) || earlier.texts == texts => {}
            Some(earlier) => self.problems.push(format!(
                "{location}: {} is set to another value at {}, expected only one",
                setting.key, earlier.origin
            )),
        }
    }

    fn read_file(&mut self, name: &str, text: &str) {
        let mut documents = yaml::read(text, yaml::LARGEST).into_iter();
        match (documents.next(), documents.next()) {
            (None, _) => {}
            (Some(Err(error)), _) => self.problems.push(format!("{name}:{error}")),
            (Some(Ok(_)), Some(_)) => {
                let problem = format!("{name}: expected one YAML document, found several");
                self.problems.push(problem);
            }
            (Some(Ok(document)), None) => {
                let file = File {
                    name,
                    positions: &document.positions,
                };
                self.read_section(&file, "", &document.value);
            }
        }
    }

    fn read_section(&mut self, file: &File<'_>, section: &str, value: &Value) {
        let Value::Object(members) = value else {
            if !value.is_null() {
                let here = file.at(section);
                self.problems
                    .push(format!("{here}: {value}, expected a mapping"));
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

    fn read_key(&mut self, file: &File<'_>, key: &str, value: &Value) {
        let place = file.at(key);
        let has_key = |setting: &&Setting| setting.spellings().any(|it| it.key == key);
        if let Some(setting) = SETTINGS.iter().find(has_key) {
            match texts(setting, value) {
                Some(texts) => self.put_from_file(setting, texts, place),
                None => self
                    .problems
                    .push(refusal(&place, setting, &value.to_string())),
            }
        } else if is_section(key) {
            self.read_section(file, key, value);
        } else {
            let near = nearest(key);
            self.problems
                .push(format!("{place}: unknown setting \"{key}\"{near}"));
        }
    }

    /// Returns a string setting.
    pub(super) fn text(&self, key: &str) -> String {
        let set = self.set.get(key);
        set.and_then(|set| set.texts.first())
            .cloned()
            .unwrap_or_default()
    }

    /// Returns a string setting, or `None` if it is empty.
    pub(super) fn optional(&self, key: &str) -> Option<String> {
        Some(self.text(key)).filter(|text| !text.is_empty())
    }

    /// Returns an optional path.
    pub(super) fn path(&self, key: &str) -> Option<PathBuf> {
        self.optional(key).map(PathBuf::from)
    }

    /// Parses an optional HTTP or HTTPS URL.
    pub(super) fn url(&mut self, key: &'static str) -> Option<String> {
        let is_one = |text: &str| {
            let address = text.parse::<Uri>().ok();
            let address = address.filter(|it| it.host().is_some_and(|host| !host.is_empty()));
            address.is_some_and(|it| matches!(it.scheme_str(), Some("http" | "https")))
        };
        let read = |text: &str| (text.is_empty() || is_one(text)).then(|| text.to_owned());
        self.parsed(key, read).filter(|text| !text.is_empty())
    }

    /// Returns a list setting.
    pub(super) fn texts(&self, key: &str) -> Vec<String> {
        self.set
            .get(key)
            .map_or_else(Vec::new, |set| set.texts.clone())
    }

    /// Returns a string setting, and records an error if it is empty.
    pub(super) fn name(&mut self, key: &'static str) -> String {
        self.parsed(key, |text| (!text.is_empty()).then(|| text.to_owned()))
            .unwrap_or_default()
    }

    /// Parses a socket address.
    pub(super) fn address(&mut self, key: &'static str) -> SocketAddr {
        self.parsed(key, |text| text.parse().ok())
            .unwrap_or(SocketAddr::from(([0, 0, 0, 0], 0)))
    }

    /// Parses a duration and enforces the setting's minimum.
    pub(super) fn span(&mut self, key: &'static str) -> Duration {
        let setting = SETTINGS.iter().find(|setting| setting.key == key);
        let least = match setting.map(|setting| setting.accepts) {
            Some(Accepts::AtLeast(seconds)) => seconds,
            Some(_) | None => 0,
        };
        let least = Duration::from_secs(least);
        let read = |text: &str| parse_duration(text).ok().filter(|span| *span >= least);
        self.parsed(key, read).unwrap_or_default()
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
        self.parsed(key, read).unwrap_or_default()
    }

    /// Parses an enum setting by looking it up in `choices`.
    pub(super) fn word<T: Copy + Default>(&mut self, key: &'static str, words: &[(&str, T)]) -> T {
        let meant = |text: &str| words.iter().find(|(word, _)| *word == text);
        self.parsed(key, |text| meant(text).map(|(_, meaning)| *meaning))
            .unwrap_or_default()
    }

    fn parsed<T>(&mut self, key: &'static str, parse: impl Fn(&str) -> Option<T>) -> Option<T> {
        let text = self.text(key);
        let parsed = parse(&text);
        if parsed.is_none() {
            self.refuse(key, &format!("{text:?}"));
        }
        parsed
    }

    fn refuse(&mut self, key: &str, written: &str) {
        let setting = SETTINGS.iter().find(|setting| setting.key == key);
        if let (Some(setting), Some(set)) = (setting, self.set.get(key)) {
            let problem = refusal(&set.origin.to_string(), setting, written);
            self.problems.push(problem);
        }
    }
}

/// Configuration file, for error locations.
struct File<'f> {
    name: &'f str,
    positions: &'f Positions,
}

impl File<'_> {
    fn at(&self, key: &str) -> String {
        format!("{}:{}", self.name, self.positions.locate(key))
    }
}

fn refusal(place: &str, setting: &Setting, written: &str) -> String {
    let (key, words) = (setting.key, setting.accepts.words());
    format!("{place}: {key}: {written}, expected {words}")
}

fn is_section(key: &str) -> bool {
    SETTINGS.iter().any(|setting| {
        setting
            .key
            .strip_prefix(key)
            .is_some_and(|rest| rest.starts_with('.'))
    })
}

/// Returns a "did you mean" hint with the closest known key, or an empty string if none is close.
fn nearest(key: &str) -> String {
    let far = |known: &&Setting| strsim::osa_distance(key, known.key);
    let found = SETTINGS.iter().min_by_key(far);
    let near = found.filter(|known| far(known) <= key.chars().count().div_ceil(3));
    near.map_or_else(String::new, |known| {
        format!("; did you mean \"{}\"?", known.key)
    })
}

/// Converts a value from the file to strings. Returns `None` if it has the wrong type.
fn texts(setting: &Setting, value: &Value) -> Option<Vec<String>> {
    match (setting.accepts, value) {
        (Accepts::Texts, Value::Array(items)) => {
            let texts = items.iter().map(|item| item.as_str().map(str::to_owned));
            texts.collect()
        }
        (_, Value::Null) => Some(split(setting, setting.default)),
        (Accepts::Texts, _) => None,
        (_, Value::String(text)) => Some(vec![text.clone()]),
        (_, _) => None,
    }
}

/// Converts a flag, environment variable or default to strings, splitting lists at commas.
fn split(setting: &Setting, text: &str) -> Vec<String> {
    match setting.accepts {
        Accepts::Texts => {
            let texts = text.split(',').map(str::trim);
            let texts = texts.filter(|text| !text.is_empty());
            texts.map(str::to_owned).collect()
        }
        Accepts::Address
        | Accepts::Text
        | Accepts::Path
        | Accepts::Url
        | Accepts::Span
        | Accepts::AtLeast(_)
        | Accepts::Bytes
        | Accepts::Word(_) => {
            vec![text.to_owned()]
        }
    }
}
