//! Cache of the schemas of database CRDs. A field that is not in the schema is never injected.
//!
//! CRDs are large and rarely change. So each lookup checks the `resourceVersion`, and fetches the
//! CRD only if it changed. Only the parts needed for validation are retained, and only one CRD is
//! fetched at a time.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::sync::Mutex;

use super::lookup::{Api, NAMES, one};
use crate::backup::Schema;

const PATH: &str = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

/// Maximum number of cached schemas: every version of every kind, plus some slack.
const MOST: usize = 32;

/// CRD name and version.
type Key = (String, String);

/// Cache of CRD schemas.
pub(crate) struct Definitions {
    api: Api,
    kept: Mutex<BTreeMap<Key, Kept>>,
}

/// A schema and the `resourceVersion` of its CRD.
struct Kept {
    state: String,
    schema: Arc<Schema>,
}

#[derive(Deserialize)]
struct List<T> {
    items: Vec<T>,
}

#[derive(Deserialize)]
struct Named {
    metadata: Metadata,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Metadata {
    resource_version: String,
}

#[derive(Deserialize)]
struct Definition {
    metadata: Metadata,
    spec: Spec,
}

#[derive(Serialize, Deserialize)]
struct Spec {
    versions: Vec<Version>,
}

#[derive(Serialize, Deserialize)]
struct Version {
    name: String,
    served: bool,
    schema: Option<Held>,
}

#[derive(Serialize, Deserialize)]
struct Held {
    #[serde(rename = "openAPIV3Schema")]
    schema: Root,
}

/// Root of a schema. Only `spec` is retained, since nothing else is injected into.
#[derive(Serialize, Deserialize)]
struct Root {
    #[serde(default)]
    properties: Top,
}

#[derive(Serialize, Deserialize, Default)]
struct Top {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    spec: Option<Thin>,
}

/// The keywords of a schema that determine whether a value is valid.
#[derive(Serialize, Deserialize, Default)]
#[serde(rename_all = "camelCase", default)]
struct Thin {
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    kind: Option<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    properties: BTreeMap<String, Self>,
    #[serde(skip_serializing_if = "Option::is_none")]
    items: Option<Box<Self>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    additional_properties: Option<Additional>,
    #[serde(rename = "enum", skip_serializing_if = "Option::is_none")]
    words: Option<Vec<Value>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    required: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    default: Option<Value>,
    #[serde(
        rename = "x-kubernetes-int-or-string",
        skip_serializing_if = "Option::is_none"
    )]
    int_or_string: Option<bool>,
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum Additional {
    Whether(bool),
    Of(Box<Thin>),
}

impl Definitions {
    pub(crate) fn new(api: Api) -> Self {
        Self {
            api,
            kept: Mutex::default(),
        }
    }

    /// Returns the schema of a version of the named CRD, or `None` if the CRD or the version does
    /// not exist.
    pub(crate) async fn schema(
        &self,
        name: &str,
        version: &str,
    ) -> kube::Result<Option<Arc<Schema>>> {
        let mut kept = self.kept.lock().await;
        let path = one(PATH, name);
        let listed: List<Named> = self.api.get(&path, NAMES).await?;
        let Some(Named { metadata }) = listed.items.into_iter().next() else {
            return Ok(None);
        };
        let key = (name.to_owned(), version.to_owned());
        let same = |it: &&Kept| it.state == metadata.resource_version;
        if let Some(found) = kept.get(&key).filter(same) {
            return Ok(Some(Arc::clone(&found.schema)));
        }
        let listed: List<Definition> = self.api.get(&path, "application/json").await?;
        let Some(definition) = listed.items.into_iter().next() else {
            return Ok(None);
        };
        let Some(schema) = schema(&definition.spec, version) else {
            return Ok(None);
        };
        if kept.len() >= MOST {
            kept.clear();
        }
        let schema = Arc::new(schema);
        let state = definition.metadata.resource_version;
        let fresh = Kept {
            state,
            schema: Arc::clone(&schema),
        };
        kept.insert(key, fresh);
        Ok(Some(schema))
    }
}

fn schema(spec: &Spec, version: &str) -> Option<Schema> {
    Schema::of(&json!({"spec": spec}), version)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_decides_is_kept_and_the_rest_is_not() {
        let field = json!({"type": "object", "description": "long", "required": ["a"],
            "properties": {
                "a": {"type": "string", "enum": ["x", "y"], "default": "x", "pattern": ".*"},
                "b": {"type": "array", "items": {"x-kubernetes-int-or-string": true}},
                "c": {"type": "object", "additionalProperties": {"type": "string"}},
                "d": {"type": "object", "additionalProperties": true}}});
        let spec = json!({"versions": [{"name": "v1", "served": true, "storage": true, "schema": {
            "openAPIV3Schema": {"type": "object", "properties": {"spec": field, "status": {"type": "object"}}}}}]});
        let thin: Spec = serde_json::from_value(spec).unwrap();
        let kept = json!(thin)["versions"][0]["schema"]["openAPIV3Schema"].clone();
        let expected = json!({"properties": {"spec": {"type": "object", "required": ["a"],
            "properties": {
                "a": {"type": "string", "enum": ["x", "y"], "default": "x"},
                "b": {"type": "array", "items": {"x-kubernetes-int-or-string": true}},
                "c": {"type": "object", "additionalProperties": {"type": "string"}},
                "d": {"type": "object", "additionalProperties": true}}}}});
        assert_eq!(kept, expected);
        assert!(schema(&thin, "v1").unwrap().has("spec.b[]"));
        assert!(schema(&thin, "v2").is_none());
    }
}
