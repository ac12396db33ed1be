//! Scalar types used in policies, with their string forms and schemas.

use std::borrow::Cow;
use std::fmt;
use std::time::Duration;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::Value;

use crate::base::calendar::{format_duration, parse_own_duration};
use crate::chaos::{Action, Effect};

use crate::api::policy::permit;

/// A value that is serialized as a string.
trait StringValue: Sized {
    /// Description of the accepted values, for error messages.
    const EXPECTED: &'static str;

    fn parse(text: &str) -> Option<Self>;

    fn to_text(&self) -> Cow<'static, str>;
}

fn read<'de, W: StringValue, D: Deserializer<'de>>(deserializer: D) -> Result<W, D::Error> {
    let invalid_value =
        |found: &Value| serde::de::Error::custom(format_args!("{found}, expected {}", W::EXPECTED));
    let value = Value::deserialize(deserializer)?;
    value.as_str().and_then(W::parse).ok_or_else(|| invalid_value(&value))
}

macro_rules! words {
    ($($name:ident)+) => {$(
        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(&self.to_text())
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                read(deserializer)
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&self.to_text())
            }
        }
    )+};
}

words! { DurationString Rfc3339Time ActionName EffectName Permit }

macro_rules! schemas {
    ($($name:ident: $schema:expr;)+) => {$(
        impl JsonSchema for $name {
            fn schema_name() -> Cow<'static, str> {
                stringify!($name).into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                $schema
            }
        }
    )+};
}

const DURATION_PATTERN: &str = r"^([0-9]+(\.[0-9]+)?(ms|s|m|h|d|w))+$";
const PERMIT_PATTERN: &str = "^([A-Za-z][A-Za-z0-9.]*|rule [A-Za-z0-9_./-]+|blackout .+)$";

schemas! {
    DurationString: json_schema!({
        "type": "string",
        "maxLength": 32,
        "pattern": DURATION_PATTERN,
    });
    Rfc3339Time: json_schema!({"type": "string", "format": "date-time", "maxLength": 40});
    ActionName: json_schema!({"type": "string", "enum": names(Action::ALL, Action::name)});
    EffectName: json_schema!({"type": "string", "enum": names(&EffectName::ALL, Effect::name)});
    Permit: json_schema!({"type": "string", "maxLength": 322, "pattern": PERMIT_PATTERN});
    Count: json_schema!({
        "x-kubernetes-int-or-string": true,
        "pattern": "^([0-9]|[1-9][0-9]|100)%$",
        "minimum": 0,
    });
}

/// A type of this module whose schema is not an enum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ScalarType {
    Count,
    Duration,
    Permit,
    Time,
}

impl ScalarType {
    /// Returns the type that has this schema.
    pub(crate) fn of(schema: &Value) -> Option<Self> {
        match schema["pattern"].as_str() {
            Some(DURATION_PATTERN) => Some(Self::Duration),
            Some(PERMIT_PATTERN) => Some(Self::Permit),
            _ if schema["format"] == "date-time" => Some(Self::Time),
            _ => (schema["x-kubernetes-int-or-string"] == true).then_some(Self::Count),
        }
    }

    pub(crate) fn accepts(self, value: &Value) -> bool {
        match self {
            Self::Count => Count::deserialize(value).is_ok(),
            Self::Duration => DurationString::deserialize(value).is_ok(),
            Self::Permit => Permit::deserialize(value).is_ok(),
            Self::Time => Rfc3339Time::deserialize(value).is_ok(),
        }
    }

    /// Describes the accepted values.
    pub(crate) fn expected(self) -> &'static str {
        match self {
            Self::Count => Count::EXPECTED,
            Self::Duration => DurationString::EXPECTED,
            Self::Permit => Permit::EXPECTED,
            Self::Time => Rfc3339Time::EXPECTED,
        }
    }

    /// Returns an accepted value.
    pub(crate) fn example(self) -> &'static str {
        match self {
            Self::Count => "50%",
            Self::Duration => "1m",
            Self::Permit => "maxPods",
            Self::Time => "2000-01-01T00:00:00Z",
        }
    }
}

/// Returns the names of `all`, for an enum in a schema.
fn names<T: Copy>(all: &[T], name: fn(T) -> &'static str) -> Vec<&'static str> {
    all.iter().copied().map(name).collect()
}

/// A duration, such as `90s`, `1h30m`, `1d` or `1w`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct DurationString(pub Duration);

impl StringValue for DurationString {
    const EXPECTED: &'static str = "a duration such as \"90s\", \"10m\", \"1h30m\" or \"1d\"";

    fn parse(text: &str) -> Option<Self> {
        parse_own_duration(text).ok().map(Self)
    }

    fn to_text(&self) -> Cow<'static, str> {
        format_duration(self.0).into()
    }
}

/// An RFC 3339 timestamp.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Rfc3339Time(pub jiff::Timestamp);

impl StringValue for Rfc3339Time {
    const EXPECTED: &'static str = "a time such as \"2026-12-18T00:00:00Z\"";

    fn parse(text: &str) -> Option<Self> {
        text.parse().ok().map(Self)
    }

    fn to_text(&self) -> Cow<'static, str> {
        self.0.to_string().into()
    }
}

/// The name of an action.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ActionName(pub Action);

impl StringValue for ActionName {
    const EXPECTED: &'static str =
        "an action such as \"PodKill\" (see `docs/guides/policies.md` for the list)";

    fn parse(text: &str) -> Option<Self> {
        let matching = Action::ALL.iter().find(|action| action.name() == text);
        matching.copied().map(Self)
    }

    fn to_text(&self) -> Cow<'static, str> {
        self.0.name().into()
    }
}

/// The name of an effect.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct EffectName(pub Effect);

impl EffectName {
    const ALL: [Effect; 4] = [Effect::Degraded, Effect::Isolated, Effect::Down, Effect::Corrupting];
}

impl StringValue for EffectName {
    const EXPECTED: &'static str = "one of \"Degraded\", \"Isolated\", \"Down\", \"Corrupting\"";

    fn parse(text: &str) -> Option<Self> {
        let matching = Self::ALL.iter().find(|effect| effect.name() == text);
        matching.copied().map(Self)
    }

    fn to_text(&self) -> Cow<'static, str> {
        self.0.name().into()
    }
}

/// The violations that an exemption lifts: a reason, or the name of a limit or rule.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Permit(pub String);

impl StringValue for Permit {
    const EXPECTED: &'static str =
        "a reason or limit that can be lifted, such as \"QuorumLost\" or \"minHealthy\"";

    fn parse(text: &str) -> Option<Self> {
        permit::is_valid(text).then(|| Self(text.to_owned()))
    }

    fn to_text(&self) -> Cow<'static, str> {
        self.0.clone().into()
    }
}

/// A number of pods, or a percentage of a workload or database such as `60%`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Count {
    /// An absolute number of pods.
    Pods(u32),
    /// A percentage of the size, rounded up.
    Percent(u32),
}

impl Count {
    const EXPECTED: &'static str = "a whole number, or a percentage from \"0%\" to \"100%\"";

    /// Returns the number of pods for a group of `size` pods.
    #[must_use]
    pub(crate) fn of(self, size: u32) -> u32 {
        match self {
            Self::Pods(pods) => pods,
            Self::Percent(percent) => {
                let pods = (u64::from(size) * u64::from(percent)).div_ceil(100);
                u32::try_from(pods).unwrap_or(u32::MAX)
            }
        }
    }

    fn parse(value: &Value) -> Option<Self> {
        if let Some(pods) = value.as_u64() {
            return u32::try_from(pods).ok().map(Self::Pods);
        }
        let digits = value.as_str()?.strip_suffix('%')?;
        let is_integer = digits.bytes().all(|byte| byte.is_ascii_digit());
        let percent = digits.parse().ok().filter(|percent| *percent <= 100)?;
        is_integer.then_some(Self::Percent(percent))
    }
}

impl fmt::Display for Count {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Pods(pods) => write!(f, "{pods}"),
            Self::Percent(percent) => write!(f, "{percent}%"),
        }
    }
}

impl Serialize for Count {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Pods(pods) => serializer.serialize_u32(*pods),
            Self::Percent(_) => serializer.collect_str(self),
        }
    }
}

impl<'de> Deserialize<'de> for Count {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let value = Value::deserialize(deserializer)?;
        Self::parse(&value).ok_or_else(|| {
            let expected = Self::EXPECTED;
            serde::de::Error::custom(format_args!("{value}, expected {expected}"))
        })
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{from_value, json, to_value};

    use super::*;

    #[test]
    fn a_percentage_is_rounded_up() {
        let sixty: Count = from_value(json!("60%")).unwrap();
        assert_eq!((sixty.of(3), sixty.of(5), sixty.of(0)), (2, 3, 0));
    }

    #[test]
    fn count_must_be_an_integer_or_at_most_100_percent() {
        for invalid in [json!(-1), json!(1.5), json!("2"), json!("101%"), json!("+5%")] {
            from_value::<Count>(invalid).unwrap_err();
        }
    }

    #[test]
    fn duration_without_unit_is_rejected_with_examples() {
        let error = from_value::<DurationString>(json!("10")).unwrap_err();
        assert_eq!(
            error.to_string(),
            "\"10\", expected a duration such as \"90s\", \"10m\", \"1h30m\" or \"1d\""
        );
    }

    #[test]
    fn unconditional_reasons_cannot_be_permitted() {
        for valid in ["PrimaryAtRisk", "RuleFailed", "OwnerMissing", "minHealthy", "rule owner"] {
            let permit: Permit = from_value(json!(valid)).unwrap();
            assert_eq!(to_value(permit).unwrap(), valid);
        }
        for invalid in ["*", "InventoryUnavailable", "ForgedStatus", "ownerMissing", ""] {
            from_value::<Permit>(json!(invalid)).unwrap_err();
        }
    }

    #[test]
    fn count_round_trips() {
        for original in [json!(2), json!("60%")] {
            let count: Count = from_value(original.clone()).unwrap();
            assert_eq!(to_value(count).unwrap(), original);
        }
    }
}
