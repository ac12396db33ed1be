//! A user's decision to live with a finding: in an annotation of a database or of its namespace, or
//! in the project file.

pub(crate) mod reason;

use std::collections::BTreeMap;

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use serde_json::Value;

use crate::base::selector::LabelSelector;
use crate::base::selector_text;
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::inventory::{ACCEPT_RISK, Group, GroupId, Inventory};
use reason::Reason;

/// Start of the annotations that narrow an acceptance on a Namespace to a label selector.
const ACCEPT_FOR: &str = "firebreak.dev/accept-risk-for.";
const KEYS: [&str; 6] = ["reason", "until", "because", "namespace", "database", "selector"];

#[derive(Debug, Clone)]
pub(crate) struct Acceptance {
    pub(crate) until: Timestamp,
    pub(crate) reason: String,
}

/// An acceptance, and the findings that it applies to.
#[derive(Debug, Clone)]
pub(crate) struct AcceptedRisk {
    pub(crate) finding: Reason,
    pub(crate) acceptance: Acceptance,
    namespace: Option<String>,
    database: Option<String>,
    selector: LabelSelector,
}

fn parse_reason(name: &str) -> Result<Reason, String> {
    Reason::named(name).ok_or_else(|| {
        let names = Reason::ALL.iter().map(|reason| reason.name());
        format!("no finding has this reason{}", did_you_mean(nearest(name, names)))
    })
}

fn parse_expiry(text: &str) -> Result<Timestamp, String> {
    text.parse::<Timestamp>()
        .or_else(|_| {
            text.parse::<Date>()?.to_zoned(TimeZone::UTC).map(|midnight| midnight.timestamp())
        })
        .map_err(|_| {
            format!("{text:?} is not a date such as 2027-03-31, or a time in RFC 3339 format")
        })
}

fn parse_selector(text: &str) -> Result<LabelSelector, String> {
    selector_text::parse(text).map_err(|error| format!("invalid selector {text:?}: {error}"))
}

impl AcceptedRisk {
    /// Reads the list in the project file.
    pub(crate) fn read_all(list: &Value) -> Result<Vec<Self>, String> {
        let entries = list.as_array().ok_or_else(|| format!("{list}, expected a list"))?;
        let read = |(index, entry)| {
            Self::read(entry).map_err(|problem| format!("entry {index}: {problem}"))
        };
        (1..).zip(entries).map(read).collect()
    }

    fn read(entry: &Value) -> Result<Self, String> {
        let expected = || format!("expected the keys {}", KEYS.join(", "));
        let fields = entry.as_object().ok_or_else(|| format!("{entry}, {}", expected()))?;
        if let Some(key) = fields.keys().find(|key| !KEYS.contains(&key.as_str())) {
            return Err(format!("unknown key {key:?}, {}", expected()));
        }
        // A key without a value must not widen the acceptance.
        let optional = |key: &str| match fields.get(key) {
            None => Ok(None),
            Some(Value::String(text)) if !text.trim().is_empty() => Ok(Some(text.trim())),
            Some(other) => Err(format!("{key} is {other}, expected a non-empty string")),
        };
        let required = |key: &str| optional(key)?.ok_or_else(|| format!("{key} is missing"));
        let reason = required("reason")?;
        let (prefix, database) =
            match optional("database")?.map(|name| name.split_once('/').ok_or(name)) {
                Some(Ok((namespace, name))) => (Some(namespace), Some(name)),
                Some(Err(name)) => (None, Some(name)),
                None => (None, None),
            };
        Ok(Self {
            finding: parse_reason(reason).map_err(|problem| format!("{reason}: {problem}"))?,
            acceptance: Acceptance {
                until: parse_expiry(required("until")?)?,
                reason: required("because")?.to_owned(),
            },
            namespace: prefix.or(optional("namespace")?).map(str::to_owned),
            database: database.map(str::to_owned),
            selector: optional("selector")?.map(parse_selector).transpose()?.unwrap_or_default(),
        })
    }

    pub(crate) fn from_annotation(
        name: &str,
        value: &str,
        selector: Option<&str>,
    ) -> Result<Self, String> {
        let finding = parse_reason(name)?;
        let (expiry, reason) = value
            .trim()
            .split_once(char::is_whitespace)
            .ok_or("expected an expiry, and then why the risk is acceptable")?;
        let until = parse_expiry(expiry.trim_end_matches([':', ',', ';']))?;
        Ok(Self {
            finding,
            acceptance: Acceptance { until, reason: reason.trim().to_owned() },
            namespace: None,
            database: None,
            selector: selector.map(parse_selector).transpose()?.unwrap_or_default(),
        })
    }

    /// Whether it applies to a database.
    pub(crate) fn covers(&self, group: &Group, inventory: &Inventory) -> bool {
        inventory.has_labels(group, &self.selector)
            && self.namespace.as_ref().is_none_or(|name| group.namespace == *name)
            && group.name_match(None, self.database.as_deref(), inventory).is_some()
    }
}

/// Returns the acceptances in the `own` annotations of a database, and then those of its namespace.
pub(crate) fn annotated(
    own: &BTreeMap<String, String>,
    group: &Group,
    inventory: &Inventory,
) -> Vec<Result<AcceptedRisk, String>> {
    let parse = |name: &str, value: &str, selector, place: &str| {
        AcceptedRisk::from_annotation(name, value, selector)
            .map_err(|problem| format!("{ACCEPT_RISK}{name}{place}: {problem}"))
    };
    let shared = inventory.namespace(&group.namespace).map(|namespace| &namespace.annotations);
    let shared = || shared.into_iter().flatten();
    let named = |prefix: &str| -> BTreeMap<&str, &str> {
        shared()
            .filter_map(|(key, value)| Some((key.strip_prefix(prefix)?, value.as_str())))
            .collect()
    };
    let accepted = named(ACCEPT_RISK);
    let selectors = named(ACCEPT_FOR);
    // A selector with a typo in its key must not leave an acceptance for the whole namespace.
    let stray = shared().map(|(key, _)| key).find(|key| {
        key.starts_with(ACCEPT_FOR.trim_end_matches('.'))
            && key.strip_prefix(ACCEPT_FOR).is_none_or(|name| !accepted.contains_key(name))
    });
    let of_namespace = accepted.iter().map(|(name, value)| match (selectors.get(name), stray) {
        (None, Some(stray)) => Err(format!(
            "{ACCEPT_RISK}{name} on its namespace: {stray} belongs to no acceptance, so correct or remove that"
        )),
        (selector, _) => parse(name, value, selector.copied(), " on its namespace"),
    });
    own.iter().map(|(name, value)| parse(name, value, None, "")).chain(of_namespace).collect()
}

/// Whether an annotation accepts a risk of a database at this time.
pub(crate) fn is_accepted(
    inventory: &Inventory,
    id: GroupId,
    reason: Reason,
    now: Timestamp,
) -> bool {
    let group = inventory.group(id);
    inventory.definition(id).is_some_and(|definition| {
        annotated(&definition.accepted_risks, group, inventory).into_iter().flatten().any(|risk| {
            risk.finding == reason && now < risk.acceptance.until && risk.covers(group, inventory)
        })
    })
}
