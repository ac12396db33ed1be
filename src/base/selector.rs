//! Kubernetes label selectors: matching, reading from objects and formatting as strings.

use std::collections::BTreeMap;
use std::fmt;

use crate::base::object::{Field, Unreadable};

/// A set of labels, independent of how it is stored.
pub(crate) trait Labelled {
    /// Returns the value of the label `key`, if present.
    fn value_of(&self, key: &str) -> Option<&str>;
}

impl Labelled for BTreeMap<String, String> {
    fn value_of(&self, key: &str) -> Option<&str> {
        self.get(key).map(String::as_str)
    }
}

/// Operator of a label selector requirement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Operator {
    /// The label is one of the values.
    In,
    /// The label is absent or none of the values.
    NotIn,
    /// The label is present.
    Exists,
    /// The label is absent.
    DoesNotExist,
}

/// One condition on one label.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct Requirement {
    /// Label key.
    pub(crate) key: String,
    /// Comparison operator.
    pub(crate) operator: Operator,
    /// Values to compare with; empty for `Exists` and `DoesNotExist`.
    pub(crate) values: Vec<String>,
}

impl Requirement {
    /// Creates the requirement `key=value`.
    #[must_use]
    pub fn equals(key: impl Into<String>, value: impl Into<String>) -> Self {
        Self { key: key.into(), operator: Operator::In, values: vec![value.into()] }
    }

    /// Whether the labels satisfy this requirement.
    #[must_use]
    pub(crate) fn matches(&self, labels: &impl Labelled) -> bool {
        let found = labels.value_of(&self.key);
        let listed = || found.is_some_and(|found| self.values.iter().any(|value| value == found));
        match self.operator {
            Operator::In => listed(),
            Operator::NotIn => !listed(),
            Operator::Exists => found.is_some(),
            Operator::DoesNotExist => found.is_none(),
        }
    }
}

impl fmt::Display for Requirement {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let values = || self.values.join(",");
        match (self.operator, self.values.as_slice()) {
            (Operator::In, [value]) => write!(f, "{}={value}", self.key),
            (Operator::In, _) => write!(f, "{} in ({})", self.key, values()),
            (Operator::NotIn, [value]) => write!(f, "{}!={value}", self.key),
            (Operator::NotIn, _) => write!(f, "{} notin ({})", self.key, values()),
            (Operator::Exists, _) => f.write_str(&self.key),
            (Operator::DoesNotExist, _) => write!(f, "!{}", self.key),
        }
    }
}

/// Label requirements that must all hold. An empty selector matches everything.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Default)]
pub struct LabelSelector {
    /// The requirements.
    pub requirements: Vec<Requirement>,
}

impl LabelSelector {
    /// Creates a selector that requires every label in the map, like `matchLabels`.
    #[must_use]
    pub(crate) fn equalities(labels: &BTreeMap<String, String>) -> Self {
        let requirements = labels.iter().map(|(key, value)| Requirement::equals(key, value));
        Self { requirements: requirements.collect() }
    }

    /// Whether the labels satisfy every requirement.
    #[must_use]
    pub(crate) fn matches(&self, labels: &impl Labelled) -> bool {
        self.requirements.iter().all(|requirement| requirement.matches(labels))
    }

    /// Whether the selector has no requirements and so matches everything.
    #[must_use]
    pub(crate) fn is_empty(&self) -> bool {
        self.requirements.is_empty()
    }

    /// Reads a standard Kubernetes `{matchLabels, matchExpressions}` selector.
    ///
    /// # Errors
    /// Fails if a field has the wrong type, or if the values are invalid for their operator.
    pub(crate) fn read(field: &Field<'_>) -> Result<Self, Unreadable> {
        let labels = field.get("matchLabels").string_map()?.unwrap_or_default();
        let mut selector = Self::equalities(&labels);
        selector.requirements.extend(expressions(&field.get("matchExpressions"))?);
        Ok(selector)
    }
}

impl fmt::Display for LabelSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts: Vec<String> = self.requirements.iter().map(ToString::to_string).collect();
        f.write_str(&parts.join(","))
    }
}

/// Reads a list of `{key, operator, values}`.
///
/// # Errors
/// Fails if a field has the wrong type, or if the values are invalid for their operator.
pub(crate) fn expressions(field: &Field<'_>) -> Result<Vec<Requirement>, Unreadable> {
    field.items()?.iter().map(expression).collect()
}

fn expression(field: &Field<'_>) -> Result<Requirement, Unreadable> {
    let key = field.get("key").required_string()?.to_owned();
    let values = field.get("values").strings()?.unwrap_or_default();
    let operator = match field.get("operator").required_string()? {
        "In" => Operator::In,
        "NotIn" => Operator::NotIn,
        "Exists" => Operator::Exists,
        "DoesNotExist" => Operator::DoesNotExist,
        _ => {
            let accepted = "one of In, NotIn, Exists, DoesNotExist";
            return Err(field.get("operator").unreadable(accepted));
        }
    };
    match operator {
        Operator::In | Operator::NotIn if values.is_empty() => {
            Err(field.get("values").unreadable("at least one value for this operator"))
        }
        Operator::Exists | Operator::DoesNotExist if !values.is_empty() => {
            Err(field.get("values").unreadable("no value for this operator"))
        }
        Operator::In | Operator::NotIn | Operator::Exists | Operator::DoesNotExist => {
            Ok(Requirement { key, operator, values })
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn read(operator: &str, values: &[&str]) -> Result<LabelSelector, Unreadable> {
        let expression = json!({"key": "app", "operator": operator, "values": values});
        let selector = json!({"matchExpressions": [expression]});
        LabelSelector::read(&Field::at("selector", &selector))
    }

    #[test]
    fn operators_distinguish_matching_other_and_absent_labels() {
        let rows: [(&str, &[&str], [bool; 3]); 4] = [
            ("In", &["a", "c"], [true, false, false]),
            ("NotIn", &["a", "c"], [false, true, true]),
            ("Exists", &[], [true, true, false]),
            ("DoesNotExist", &[], [false, false, true]),
        ];
        for (operator, values, expected) in rows {
            let selector = read(operator, values).unwrap();
            let found = [Some("a"), Some("b"), None].map(|value| {
                let labels = value.map(|it| ("app".to_owned(), it.to_owned()));
                selector.matches(&labels.into_iter().collect::<BTreeMap<_, _>>())
            });
            assert_eq!(found, expected, "{operator}");
        }
    }

    #[test]
    fn invalid_operator_or_values_are_rejected() {
        let rows: [(&str, &[&str]); 5] = [
            ("In", &[]),
            ("NotIn", &[]),
            ("Exists", &["a"]),
            ("DoesNotExist", &["a"]),
            ("in", &["a"]),
        ];
        for (operator, values) in rows {
            assert!(read(operator, values).is_err(), "{operator} {values:?}");
        }
    }

    #[test]
    fn not_in_is_formatted_in_kubectl_syntax() {
        let selector = read("NotIn", &["a", "c"]).unwrap();
        assert_eq!(selector.requirements[0].to_string(), "app notin (a,c)");
    }
}
