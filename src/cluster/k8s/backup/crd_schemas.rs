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

use super::lookup::{List, METADATA_LIST, RawClient, list_by_name};
use crate::backup::Schema;

const CRDS_PATH: &str = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

/// Maximum number of cached schemas: every version of every kind, plus some slack.
const MAX_SCHEMAS: usize = 32;

/// CRD name and version.
type Key = (String, String);

/// Cache of CRD schemas.
pub(crate) struct CrdSchemas {
    api: RawClient,
    cache: Mutex<BTreeMap<Key, CachedSchema>>,
}

/// A schema and the `resourceVersion` of its CRD.
struct CachedSchema {
    resource_version: String,
    schema: Arc<Schema>,
}

#[derive(Deserialize)]
struct PartialObject {
    metadata: Metadata,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Metadata {
    resource_version: String,
}

#[derive(Deserialize)]
struct Crd {
    metadata: Metadata,
    spec: CrdSpec,
}

#[derive(Serialize, Deserialize)]
struct CrdSpec {
    versions: Vec<CrdVersion>,
}

#[derive(Serialize, Deserialize)]
struct CrdVersion {
    name: String,
    served: bool,
    schema: Option<CrdValidation>,
}

#[derive(Serialize, Deserialize)]
struct CrdValidation {
    #[serde(rename = "openAPIV3Schema")]
    schema: RootSchema,
}

/// Root of a schema. Only `spec` is retained, since nothing else is injected into.
#[derive(Serialize, Deserialize)]
struct RootSchema {
    #[serde(default)]
    properties: RootProperties,
}

#[derive(Serialize, Deserialize, Default)]
struct RootProperties {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    spec: Option<TrimmedSchema>,
}

/// The keywords of a schema that determine whether a value is valid.
#[derive(Serialize, Deserialize, Default)]
#[serde(rename_all = "camelCase", default)]
struct TrimmedSchema {
    #[serde(rename = "type", skip_serializing_if = "Option::is_none")]
    kind: Option<String>,
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    properties: BTreeMap<String, Self>,
    #[serde(skip_serializing_if = "Option::is_none")]
    items: Option<Box<Self>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    additional_properties: Option<AdditionalProperties>,
    #[serde(rename = "enum", skip_serializing_if = "Option::is_none")]
    words: Option<Vec<Value>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    required: Vec<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    default: Option<Value>,
    #[serde(rename = "x-kubernetes-int-or-string", skip_serializing_if = "Option::is_none")]
    int_or_string: Option<bool>,
}

#[derive(Serialize, Deserialize)]
#[serde(untagged)]
enum AdditionalProperties {
    Whether(bool),
    Of(Box<TrimmedSchema>),
}

impl CrdSchemas {
    pub(crate) fn new(api: RawClient) -> Self {
        Self { api, cache: Mutex::default() }
    }

    /// Returns the schema of a version of the named CRD, or `None` if the CRD or the version does
    /// not exist.
    pub(crate) async fn schema(
        &self,
        name: &str,
        version: &str,
    ) -> kube::Result<Option<Arc<Schema>>> {
        let mut cache = self.cache.lock().await;
        let path = list_by_name(CRDS_PATH, name);
        let listed: List<PartialObject> = self.api.get(&path, METADATA_LIST).await?;
        let Some(PartialObject { metadata }) = listed.into_items().next() else {
            return Ok(None);
        };
        let key = (name.to_owned(), version.to_owned());
        let is_current = |it: &&CachedSchema| it.resource_version == metadata.resource_version;
        if let Some(found) = cache.get(&key).filter(is_current) {
            return Ok(Some(Arc::clone(&found.schema)));
        }
        let listed: List<Crd> = self.api.get(&path, "application/json").await?;
        let Some(crd) = listed.into_items().next() else {
            return Ok(None);
        };
        let Some(schema) = schema(&crd.spec, version) else {
            return Ok(None);
        };
        if cache.len() >= MAX_SCHEMAS {
            cache.clear();
        }
        let schema = Arc::new(schema);
        let resource_version = crd.metadata.resource_version;
        let fresh = CachedSchema { resource_version, schema: Arc::clone(&schema) };
        cache.insert(key, fresh);
        Ok(Some(schema))
    }
}

fn schema(spec: &CrdSpec, version: &str) -> Option<Schema> {
    Schema::of(&json!({"spec": spec}), version)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn schema_retains_only_validation_keywords() {
        let field = json!({"type": "object", "description": "long", "required": ["a"],
            "properties": {
                "a": {"type": "string", "enum": ["x", "y"], "default": "x", "pattern": ".*"},
                "b": {"type": "array", "items": {"x-kubernetes-int-or-string": true}},
                "c": {"type": "object", "additionalProperties": {"type": "string"}},
                "d": {"type": "object", "additionalProperties": true}}});
        let spec = json!({"versions": [{"name": "v1", "served": true, "storage": true, "schema": {
            "openAPIV3Schema": {"type": "object", "properties": {"spec": field, "status": {"type": "object"}}}}}]});
        let trimmed: CrdSpec = serde_json::from_value(spec).unwrap();
        let retained = json!(trimmed)["versions"][0]["schema"]["openAPIV3Schema"].clone();
        let expected = json!({"properties": {"spec": {"type": "object", "required": ["a"],
            "properties": {
                "a": {"type": "string", "enum": ["x", "y"], "default": "x"},
                "b": {"type": "array", "items": {"x-kubernetes-int-or-string": true}},
                "c": {"type": "object", "additionalProperties": {"type": "string"}},
                "d": {"type": "object", "additionalProperties": true}}}}});
        assert_eq!(retained, expected);
        assert!(schema(&trimmed, "v1").unwrap().has("spec.b[]"));
        assert!(schema(&trimmed, "v2").is_none());
    }
}
