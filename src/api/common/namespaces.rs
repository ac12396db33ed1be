//! Fields that select namespaces, with either a label selector or a list of names.

use schemars::{JsonSchema as _, Schema, SchemaGenerator};
use serde::de::Error as _;
use serde::{Deserialize as _, Deserializer};
use serde_json::{Value, json};

use crate::api::policy::{Selector, SelectorOperator, SelectorRequirement};
use crate::base::selector_text::NAMESPACE_NAME_LABEL;

/// Returns the schema of such a field. A structural schema cannot list two types, and may omit the
/// type only if it preserves unknown fields. The API server still validates a map against
/// `properties` and a list against `items`; the webhook rejects unknown keys and scalars.
pub(crate) fn schema(generator: &mut SchemaGenerator) -> Schema {
    let mut schema = Selector::json_schema(generator);
    schema.remove("type");
    schema.remove("additionalProperties");
    let name = json!({"type": "string", "minLength": 1, "maxLength": 63});
    schema.insert("items".to_owned(), name);
    let preserve = "x-kubernetes-preserve-unknown-fields";
    schema.insert(preserve.to_owned(), true.into());
    schema
}

/// Deserializes such a field. A list of names becomes a selector for the name label.
pub(crate) fn deserialize<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<Selector>, D::Error> {
    parse(&Value::deserialize(deserializer)?).map_err(D::Error::custom)
}

/// Like [`deserialize`], but an invalid value selects every namespace. An EmergencyStop does not
/// pass through the webhook, and has to take effect even if it is misspelled.
pub(crate) fn deserialize_or_all<'de, D: Deserializer<'de>>(
    deserializer: D,
) -> Result<Option<Selector>, D::Error> {
    Ok(parse(&Value::deserialize(deserializer)?).unwrap_or_default())
}

fn parse(value: &Value) -> serde_json::Result<Option<Selector>> {
    if !value.is_array() {
        return Option::deserialize(value);
    }
    let names = SelectorRequirement {
        key: NAMESPACE_NAME_LABEL.to_owned(),
        operator: SelectorOperator::In,
        values: Vec::deserialize(value)?,
    };
    Ok(Some(Selector { match_expressions: vec![names], ..Selector::default() }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn list_of_names_equals_a_selector_for_the_name_label() {
        let selector = json!({"matchExpressions": [
            {"key": "kubernetes.io/metadata.name", "operator": "In", "values": ["a", "b"]}]});
        assert_eq!(deserialize(json!(["a", "b"])).unwrap(), deserialize(selector).unwrap());
    }

    #[test]
    fn invalid_value_is_an_error_or_selects_everything() {
        for invalid in [json!("shop"), json!([1]), json!({"matchLabel": {"a": "b"}})] {
            deserialize(&invalid).unwrap_err();
            assert_eq!(deserialize_or_all(&invalid).unwrap(), None);
        }
    }
}
