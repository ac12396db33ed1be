//! Semantic versions, as defined by semver.org. The comparison functions are shared with quantities
//! and declared in `quantity`.

use std::cmp::Ordering;
use std::sync::Arc;

use super::opaque::Opaque;
use super::{Function, LiteralHandling, function};
use crate::cel::budget::eval_error;
use crate::cel::{CostBudget, EvalError, EvalResult, Value};

/// A semantic version. Build metadata, after the `+`, is ignored in comparisons.
#[derive(Debug, Clone)]
pub struct Version(semver::Version);

impl PartialEq for Version {
    fn eq(&self, other: &Self) -> bool {
        self.precedence(other).is_eq()
    }
}

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &["semver(string) -> Semver", "semver(string, bool) -> Semver"],
        "Parses a semantic version. With `true`, the string may have a `v` prefix and leading \
         zeros, and may omit the patch or the minor and patch numbers.",
        semver,
    )
    .with_examples(&[
        ("semver('1.0.0') == semver('1.0.0+build.5')", "true"),
        ("semver('0.1.0-alpha.1').minor()", "1"),
        ("semver('v1.0.0', true) == semver('1.0.0')", "true"),
        ("semver('1.0', true) == semver('1.0.0')", "true"),
        ("semver('01.01.01', true) == semver('1.1.1')", "true"),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["isSemver(string) -> bool", "isSemver(string, bool) -> bool"],
        "Whether `semver` accepts the string.",
        is_semver,
    )
    .with_examples(&[
        ("isSemver('1.0.0')", "true"),
        ("isSemver('hello')", "false"),
        ("isSemver('200K')", "false"),
        ("isSemver('v1.0')", "false"),
        ("isSemver('v1.0', true)", "true"),
        ("isSemver('1.0', true)", "true"),
        ("isSemver('01.01.01', true)", "true"),
    ])
    .literal(LiteralHandling::Folded),
    function(&["<Semver>.major() -> int"], "The major version.", major)
        .with_examples(&[("semver('1.2.3').major()", "1")]),
    function(&["<Semver>.minor() -> int"], "The minor version.", minor)
        .with_examples(&[("semver('1.2.3').minor()", "2")]),
    function(&["<Semver>.patch() -> int"], "The patch version.", patch)
        .with_examples(&[("semver('1.2.3').patch()", "3")]),
];

impl Version {
    fn parse(text: &str) -> Option<Self> {
        let version = semver::Version::parse(text).ok()?;
        // The `semver` crate accepts numeric pre-release identifiers of any length; Kubernetes
        // limits them to 64 bits.
        let numeric = |part: &str| part.bytes().all(|c| c.is_ascii_digit());
        let mut parts = version.pre.split('.').filter(|part| !part.is_empty());
        let valid = parts.all(|part| !numeric(part) || part.parse::<u64>().is_ok());
        valid.then_some(Self(version))
    }

    /// Compares by semver precedence.
    fn precedence(&self, other: &Self) -> Ordering {
        self.0.cmp_precedence(&other.0)
    }

    /// Compares by semver precedence and charges for it.
    pub(super) fn order(
        &self,
        other: &Self,
        budget: &mut CostBudget,
    ) -> Result<Ordering, EvalError> {
        budget.charge_bytes(self.0.pre.len().min(other.0.pre.len()))?;
        Ok(self.precedence(other))
    }
}

/// Normalizes a version string: strips the `v` prefix and leading zeros, and fills in missing
/// numbers.
fn normalize(text: &str) -> Option<String> {
    let text = text.strip_prefix('v').unwrap_or(text);
    let mut parts: Vec<String> = text.splitn(3, '.').map(strip_leading_zeros).collect();
    let short = parts.len() < 3;
    if short && parts.last().is_some_and(|last| last.contains(['+', '-'])) {
        return None;
    }
    parts.resize(3, "0".to_owned());
    Some(parts.join("."))
}

fn strip_leading_zeros(part: &str) -> String {
    let rest = part.trim_start_matches('0');
    let starts_with_digit = rest.starts_with(|c: char| c.is_ascii_digit());
    let zero = if part.is_empty() || starts_with_digit { "" } else { "0" };
    format!("{zero}{rest}")
}

fn semver<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let (text, version) = parse_args(args, budget)?;
    let error =
        || eval_error(format!("'{text}' is not a semantic version such as 1.2.3 or 1.2.3-rc.1"));
    let version = version.ok_or_else(error)?;
    Ok(Value::Opaque(Arc::new(Opaque::Version(version))))
}

fn is_semver<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let (_, version) = parse_args(args, budget)?;
    Ok(Value::Bool(version.is_some()))
}

fn major<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    component(args, budget, |version| version.major)
}

fn minor<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    component(args, budget, |version| version.minor)
}

fn patch<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    component(args, budget, |version| version.patch)
}

/// Returns the string argument and, if it is valid, the parsed version.
fn parse_args<'v>(
    args: &'v [Value<'_>],
    budget: &mut CostBudget,
) -> Result<(&'v str, Option<Version>), EvalError> {
    let (text, lenient) = match args {
        [Value::String(text)] => (text, false),
        [Value::String(text), Value::Bool(lenient)] => (text, *lenient),
        _ => return Err(EvalError::Unfit),
    };
    budget.charge_bytes(text.len())?;
    let version = if lenient {
        normalize(text).as_deref().and_then(Version::parse)
    } else {
        Version::parse(text)
    };
    Ok((text, version))
}

/// Returns one number of the version argument. As in Kubernetes, a number above 63 bits wraps to
/// negative.
fn component<'a>(
    args: &[Value<'a>],
    budget: &mut CostBudget,
    get: fn(&semver::Version) -> u64,
) -> EvalResult<'a> {
    let [value] = args else {
        return Err(EvalError::Unfit);
    };
    let Version(version) = as_version(value, budget)?;
    Ok(Value::Int(get(version).cast_signed()))
}

/// Extracts the version from a value and charges one step.
fn as_version<'v>(value: &'v Value<'_>, budget: &mut CostBudget) -> Result<&'v Version, EvalError> {
    let Value::Opaque(opaque) = value else {
        return Err(EvalError::Unfit);
    };
    let Opaque::Version(version) = &**opaque else {
        return Err(EvalError::Unfit);
    };
    budget.charge(1)?;
    Ok(version)
}

#[cfg(test)]
mod tests {
    use super::*;

    const COST_LIMIT: u64 = 10_000;

    fn parsed(text: &str, lenient: bool) -> Option<Version> {
        let args = [Value::text(text), Value::Bool(lenient)];
        let (_, version) = parse_args(&args, &mut CostBudget::new(COST_LIMIT)).unwrap();
        version
    }

    #[test]
    fn versions_are_parsed_strictly() {
        for text in [
            "0.0.1",
            "1.2.3-alpha.1",
            "1.2.3+b",
            "1.2.3-rc.1+b.007",
            "1.2.3--",
            "1.2.3-0a",
            "18446744073709551615.0.0",
        ] {
            assert!(parsed(text, false).is_some(), "{text:?} should parse");
        }
        for text in [
            "",
            "1",
            "1.2",
            "v1.2.3",
            "01.2.3",
            "1.2.3-",
            "1.2.3+",
            "1.2.3-a..b",
            "1.2.3-01",
            "1.2.3 ",
            "1.2.3.4",
            "99999999999999999999.0.0",
            "1.2.3-99999999999999999999",
            "1.2.-1",
            "1..3",
            "1.2.3-é",
        ] {
            assert!(parsed(text, false).is_none(), "{text:?} should not parse");
        }
    }

    #[test]
    fn lenient_mode_normalizes_versions() {
        for (text, normal) in [
            ("v1.2.3", "1.2.3"),
            ("1", "1.0.0"),
            ("v1.2", "1.2.0"),
            ("001.000.03", "1.0.3"),
            ("1.2.003-rc.1+b", "1.2.3-rc.1"),
            ("1.2.00-rc", "1.2.0-rc"),
        ] {
            assert_eq!(
                parsed(text, true),
                parsed(normal, false),
                "{text} should normalize to {normal}"
            );
            assert!(parsed(text, true).is_some(), "{text} should parse");
        }
        for text in
            ["", "v", "vv1.2.3", "1.2-rc", "1+b", " 1.2.3", "1.2.3.4", "V1.2.3", ".1", "1.2.3-01"]
        {
            assert!(parsed(text, true).is_none(), "{text:?} should not parse");
        }
    }

    #[test]
    fn versions_follow_semver_precedence() {
        let ordered = [
            "0.0.1",
            "1.0.0-1",
            "1.0.0-2",
            "1.0.0-10",
            "1.0.0-alpha",
            "1.0.0-alpha.1",
            "1.0.0-alpha.beta",
            "1.0.0-beta",
            "1.0.0-beta.2",
            "1.0.0-beta.11",
            "1.0.0-rc.1",
            "1.0.0",
            "1.0.1",
            "1.2.0",
            "1.10.0",
            "2.0.0",
        ];
        let versions = ordered.map(|text| parsed(text, false).unwrap());
        for (a, x) in versions.iter().enumerate() {
            for (b, y) in versions.iter().enumerate() {
                assert_eq!(x.precedence(y), a.cmp(&b), "{} and {}", ordered[a], ordered[b]);
            }
        }
        assert_eq!(parsed("1.0.0+a", false), parsed("1.0.0+b", false));
    }

    #[test]
    fn number_above_63_bits_wraps_to_negative() {
        let mut budget = CostBudget::new(COST_LIMIT);
        let version = semver(&[Value::text("18446744073709551615.2.3")], &mut budget).unwrap();
        assert!(matches!(major(&[version], &mut budget), Ok(Value::Int(-1))));
    }
}
