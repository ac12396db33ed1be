//! Sources of templates: the workflow itself and the objects that it references.

use std::rc::Rc;

use serde_json::{Map, Value};

use super::GROUP;
use super::calls::TemplateRef;
use super::expand::without;
use crate::base::object::Object;
use crate::chaos::ReferencedObjects;
use crate::chaos::shell::RUNTIME_VALUE;

/// A workflow spec with its templates.
pub(super) struct TemplateLibrary {
    /// Cluster scope and name of the referenced object; `None` for the workflow's own spec.
    source: Option<(bool, String)>,
    /// The path of the spec in its object.
    pub(super) path: String,
    /// The spec without its templates.
    pub(super) settings: Value,
    pub(super) templates: Vec<Rc<Value>>,
}

impl TemplateLibrary {
    pub(super) fn new(source: Option<(bool, String)>, spec: &Value, path: &str) -> Self {
        let mut defaults = spec.get("templateDefaults").cloned().unwrap_or_default();
        if let Some(retries) = spec.get("retryStrategy") {
            defaults = merge_defaults(&defaults, &serde_json::json!({"retryStrategy": retries}));
        }
        let templates = spec.get("templates").and_then(Value::as_array);
        let templates = templates.into_iter().flatten();
        Self {
            source,
            path: path.to_owned(),
            settings: without(spec, &["templates", "templateDefaults", "retryStrategy"]),
            templates: templates.map(|it| Rc::new(merge_defaults(it, &defaults))).collect(),
        }
    }

    /// Returns the index of the template with this name.
    pub(super) fn index_of(&self, name: &str) -> Option<usize> {
        let is_named = |it: &Rc<Value>| it.get("name").and_then(Value::as_str) == Some(name);
        self.templates.iter().position(is_named)
    }
}

/// The template libraries that have been loaded for a workflow.
pub(super) struct LibraryCache<'a> {
    referenced: &'a ReferencedObjects,
    workflow: &'a Object,
    libraries: Vec<TemplateLibrary>,
}

impl<'a> LibraryCache<'a> {
    pub(super) fn new(referenced: &'a ReferencedObjects, workflow: &'a Object) -> Self {
        Self { referenced, workflow, libraries: Vec::new() }
    }

    pub(super) fn add(&mut self, library: TemplateLibrary) -> usize {
        self.libraries.push(library);
        self.libraries.len().saturating_sub(1)
    }

    pub(super) fn library(&self, index: usize) -> Option<&TemplateLibrary> {
        self.libraries.get(index)
    }

    /// Returns the index of the referenced library, or the reason why it cannot be resolved.
    pub(super) fn find(&mut self, reference: &TemplateRef) -> Result<usize, String> {
        let key = Some((reference.cluster, reference.name.clone()));
        if let Some(index) = self.libraries.iter().position(|it| it.source == key) {
            return Ok(index);
        }
        if let Some((spec, path)) = self.stored(reference) {
            return Ok(self.add(TemplateLibrary::new(key, &spec, path)));
        }
        let namespace = self.workflow.reference().namespace.as_str();
        let kind = (GROUP, reference.kind());
        let found = if reference.cluster {
            let mut all = self.referenced.all(kind);
            all.find(|it| it.reference().name == reference.name)
        } else {
            self.referenced.find(kind, namespace, &reference.name)
        };
        if let Some(object) = found {
            let spec = object.value().get("spec").unwrap_or(&Value::Null);
            return Ok(self.add(TemplateLibrary::new(key, spec, "spec")));
        }
        let namespace_unknown = !reference.cluster && namespace.is_empty();
        let unresolved = namespace_unknown || reference.name.contains(RUNTIME_VALUE);
        Err(match (unresolved, self.referenced.knows(kind)) {
            (true, _) => format!(
                "{reference} cannot be resolved before the workflow runs; the chaos it applies is judged when it is created"
            ),
            (false, true) => {
                format!("{reference} does not exist, so its effect cannot be determined")
            }
            (false, false) => {
                format!("{reference} was not found (apply it first, or add its manifest)")
            }
        })
    }
}

impl LibraryCache<'_> {
    /// Returns the copy of a referenced object that a running workflow stores in its status. The
    /// Argo controller does not read the object again.
    fn stored(&self, reference: &TemplateRef) -> Option<(Value, &'static str)> {
        let status = self.workflow.value().get("status")?;
        if reference.template.is_empty() {
            let spec = status.get("storedWorkflowTemplateSpec")?;
            let path = "status.storedWorkflowTemplateSpec";
            return spec.is_object().then(|| (spec.clone(), path));
        }
        let scope = if reference.cluster { "cluster" } else { "namespaced" };
        let prefix = format!("{scope}/{}/", reference.name);
        let stored = status.get("storedTemplates")?.as_object()?.iter();
        let templates = stored.filter_map(|(key, template)| {
            let mut template = template.as_object()?.clone();
            template.insert("name".to_owned(), Value::from(key.strip_prefix(&prefix)?));
            Some(Value::Object(template))
        });
        let templates: Vec<Value> = templates.collect();
        let has_name =
            |it: &Value| it.get("name").and_then(Value::as_str) == Some(&reference.template);
        let stored = templates.iter().any(has_name);
        let spec = || serde_json::json!({"templates": templates});
        stored.then(|| (spec(), "status.storedTemplates"))
    }

    /// Returns the cluster scope and name of each referenced object that was loaded.
    pub(super) fn sources(&self) -> Vec<(bool, String)> {
        let found = self.libraries.iter().filter_map(|it| it.source.clone());
        found.collect()
    }
}

/// Merges defaults into a template. Lists are concatenated. Recursion is bounded by the nesting
/// limit of the parser that read the template.
fn merge_defaults(own: &Value, defaults: &Value) -> Value {
    match (own, defaults) {
        (Value::Object(own), Value::Object(defaults)) => {
            let mut merged: Map<String, Value> = defaults.clone();
            for (key, value) in own {
                let default = defaults.get(key).unwrap_or(&Value::Null);
                let value = merge_defaults(value, default);
                merged.insert(key.clone(), value);
            }
            Value::Object(merged)
        }
        (Value::Array(own), Value::Array(defaults)) => {
            Value::Array(own.iter().chain(defaults).cloned().collect())
        }
        (Value::Null, defaults) => defaults.clone(),
        (own, _) => own.clone(),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn workflow(namespace: &str) -> Object {
        Object::new(json!({
            "apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow",
            "metadata": {"name": "x", "namespace": namespace},
            "status": {"storedTemplates": {"namespaced/kept/kill": {"suspend": {}}}}
        }))
        .unwrap()
    }

    #[test]
    fn running_workflow_uses_its_stored_templates() {
        let workflow = workflow("db");
        let cache = LibraryCache::new(ReferencedObjects::NONE, &workflow);
        for (template, stored) in [("kill", true), ("other", false)] {
            let reference = TemplateRef {
                cluster: false,
                name: "kept".to_owned(),
                template: template.to_owned(),
            };
            assert_eq!(cache.stored(&reference).is_some(), stored, "{template}");
        }
    }

    #[test]
    fn template_is_reported_missing_only_if_the_reference_resolves() {
        for (namespace, cluster, name, unresolved) in [
            ("db", false, "t", false),
            ("db", false, RUNTIME_VALUE, true),
            ("", false, "t", true),
            ("", true, "t", false),
        ] {
            let workflow = workflow(namespace);
            let reference =
                TemplateRef { cluster, name: name.to_owned(), template: "kill".to_owned() };
            let mut cache = LibraryCache::new(ReferencedObjects::NONE, &workflow);
            let reason = cache.find(&reference).unwrap_err();
            assert_eq!(reason.contains("cannot be resolved"), unresolved, "{reason}");
        }
    }

    #[test]
    fn template_inherits_retry_strategy_and_appends_default_lists() {
        let spec = json!({
            "retryStrategy": {"limit": 2},
            "templateDefaults": {"sidecars": [{"name": "b"}]},
            "templates": [{"sidecars": [{"name": "a"}]}]
        });
        let expected = json!({
            "retryStrategy": {"limit": 2}, "sidecars": [{"name": "a"}, {"name": "b"}]
        });
        assert_eq!(*TemplateLibrary::new(None, &spec, "spec").templates[0], expected);
    }
}
