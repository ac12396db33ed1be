//! Finds chaos in the Helm values of a HelmRelease or an Application. Charts such as `raw` deploy
//! the objects in their values as they are.

use serde_json::Value;

use super::recognize::{is_chaos_kind, looks_like_chaos, looks_like_manifest};
use crate::base::object::Object;
use crate::base::yaml;
use crate::model::inventory::RELEASE_KINDS;

const VALUES_FIELDS: [&str; 3] = ["values", "valuesContent", "valuesObject"];
/// Maximum number of times that YAML is parsed out of a string within a string.
const MAX_QUOTING: usize = 4;

/// The chaos in the values of a release.
#[derive(Default)]
pub(super) struct EmbeddedChaos {
    pub(super) objects: Vec<Value>,
    /// Whether there is more, which only the chart can turn into objects.
    pub(super) is_incomplete: bool,
}

impl EmbeddedChaos {
    pub(super) fn of(release: &Object) -> Self {
        let mut found = Self::default();
        if RELEASE_KINDS.iter().any(|(group, kind)| release.is(group, kind)) {
            found.find_values(&release.value()["spec"]);
        }
        found
    }

    fn find_values(&mut self, value: &Value) {
        for (key, child) in value.as_object().into_iter().flatten() {
            if VALUES_FIELDS.contains(&key.as_str()) {
                self.search(child, 0);
            } else {
                self.find_values(child);
            }
        }
        for item in value.as_array().into_iter().flatten() {
            self.find_values(item);
        }
    }

    fn search(&mut self, value: &Value, quoting: usize) {
        match value {
            Value::Object(fields) if value["kind"].is_string() && value["spec"].is_object() => {
                let text = value.to_string();
                if fields.contains_key("apiVersion")
                    && looks_like_chaos(&text)
                    && !text.contains("{{")
                {
                    self.objects.push(value.clone());
                } else {
                    self.is_incomplete |= value["kind"].as_str().is_some_and(is_chaos_kind)
                        || looks_like_manifest(&text) && looks_like_chaos(&text);
                }
            }
            Value::Object(fields) => fields.values().for_each(|child| self.search(child, quoting)),
            Value::Array(items) => items.iter().for_each(|item| self.search(item, quoting)),
            Value::String(text) if looks_like_chaos(text) => {
                for document in yaml::read(text, yaml::MAX_DOCUMENT_BYTES) {
                    match document {
                        Ok(document) if quoting < MAX_QUOTING => {
                            self.search(&document.value, quoting + 1);
                        }
                        Ok(_) | Err(_) => self.is_incomplete = true,
                    }
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
        }
    }
}

/// Returns the namespace that a release is installed in.
pub(super) fn namespace(release: &Object) -> &str {
    ["/spec/targetNamespace", "/spec/destination/namespace"]
        .iter()
        .find_map(|path| release.value().pointer(path)?.as_str())
        .unwrap_or(&release.reference().namespace)
}
