//! The fields of a scenario and their types.

use serde_json::Value;

/// Type of a scenario field.
#[derive(Debug, Clone, Copy)]
pub(super) enum FieldType {
    Text,
    TextOrList,
    Bool,
    TextOrNull,
    OneOf(&'static [&'static str]),
    Count,
}

/// Fields required in every scenario.
pub(super) const REQUIRED_FIELDS: [(&str, FieldType); 15] = [
    ("scenario", FieldType::Text),
    ("primary_recovery_method", FieldType::Text),
    ("alternate_fallback", FieldType::Text),
    ("detection_signals", FieldType::TextOrList),
    ("rto_target", FieldType::Text),
    ("rpo_target", FieldType::Text),
    ("mttr_expected", FieldType::Text),
    ("expected_data_loss", FieldType::Text),
    ("likelihood", FieldType::OneOf(&["Low", "Medium", "High"])),
    ("business_impact", FieldType::OneOf(&["Low", "Medium", "High", "Critical"])),
    ("affected_components", FieldType::TextOrList),
    ("notes_assumptions", FieldType::TextOrList),
    ("test_enabled", FieldType::Bool),
    ("test_file", FieldType::TextOrNull),
    ("test_description", FieldType::Text),
];

/// Additional fields required in automated scenarios.
pub(super) const AUTOMATED_FIELDS: [(&str, FieldType); 8] = [
    ("chaos_type", FieldType::Text),
    ("target_label", FieldType::Text),
    ("app_kind", FieldType::Text),
    (
        "expected_recovery",
        FieldType::OneOf(&[
            "cluster_ready",
            "statefulset_ready",
            "service_endpoints",
            "pods_running",
        ]),
    ),
    ("mttr_seconds", FieldType::Count),
    ("poll_interval", FieldType::Count),
    ("total_chaos_duration", FieldType::Count),
    ("chaos_interval", FieldType::Count),
];

impl FieldType {
    /// Returns an error message if `value` does not have this type.
    pub(super) fn validate(self, value: &Value) -> Option<String> {
        let is_text = |value: &Value| value.as_str().is_some_and(|text| !text.trim().is_empty());
        let (valid, accepted) = match self {
            Self::Text => (is_text(value), "a non-empty string".to_owned()),
            Self::TextOrList => {
                let list = value.as_array().is_some_and(|all| all.iter().all(is_text));
                (value.is_string() || list, "a string or a list of strings".to_owned())
            }
            Self::Bool => (value.is_boolean(), "true or false".to_owned()),
            Self::TextOrNull => {
                (is_text(value) || value.is_null(), "a file name or null".to_owned())
            }
            Self::OneOf(allowed) => {
                let one =
                    value.as_str().is_some_and(|text| allowed.contains(&super::text::level(text)));
                (one, format!("one of {}", allowed.join(", ")))
            }
            Self::Count => {
                (value.as_u64().is_some_and(|it| it > 0), "a positive integer".to_owned())
            }
        };
        (!valid).then(|| format!("{value}, expected {accepted}"))
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn count_must_be_positive() {
        assert_eq!(FieldType::Count.validate(&json!(1)), None);
        let expected = "0, expected a positive integer";
        assert_eq!(FieldType::Count.validate(&json!(0)).as_deref(), Some(expected));
    }
}
