//! Advice in an object of the cluster. It keeps its parts there, because only its reader knows the cluster's context.

use std::borrow::Cow;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::Value;

use super::{Advice, Part};

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct StoredAdvice {
    #[serde(default, deserialize_with = "known_parts")]
    parts: Vec<Part>,
}

/// Advice that was pseudonymized, or that has a part of a later release, must not make its object unreadable.
fn known_parts<'de, D: Deserializer<'de>>(deserializer: D) -> Result<Vec<Part>, D::Error> {
    Ok(serde_json::from_value(Value::deserialize(deserializer)?).unwrap_or_default())
}

impl StoredAdvice {
    pub(crate) fn advice(&self) -> Advice {
        Advice(self.parts.clone())
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.parts.is_empty()
    }
}

impl From<Advice> for StoredAdvice {
    fn from(advice: Advice) -> Self {
        Self { parts: advice.0 }
    }
}

impl JsonSchema for StoredAdvice {
    fn schema_name() -> Cow<'static, str> {
        "Advice".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({"type": "object", "x-kubernetes-preserve-unknown-fields": true})
    }
}

pub(super) mod words {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use crate::base::advice::Command;

    pub(in crate::base::advice) fn serialize<S: Serializer>(
        command: &Command,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        command.0.serialize(serializer)
    }

    pub(in crate::base::advice) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Command, D::Error> {
        Vec::deserialize(deserializer).map(Command)
    }
}
