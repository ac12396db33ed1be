//! Sources of templates: the workflow itself and the objects that it references.

use std::rc::Rc;

use serde_json::{Map, Value};

use super::GROUP;
use super::calls::Reference;
use super::scope::UNTOLD;
use super::unfold::without;
use crate::fault::Surroundings;
use crate::object::Object;

/// A workflow spec with its templates.
pub(super) struct Library {
    /// Cluster scope and name of the referenced object; `None` for the workflow's own spec.
    found_as: Option<(bool, String)>,
    /// The path of the spec in its object.
    pub(super) path: String,
    /// The spec without its templates.
    pub(super) rest: Value,
    pub(super) templates: Vec<Rc<Value>>,
}

impl Library {
    pub(super) fn new(found_as: Option<(bool, String)>, spec: &Value, path: &str) -> Self {
        let mut defaults = spec.get("templateDefaults").cloned().unwrap_or_default();
        if let Some(retries) = spec.get("retryStrategy") {
            defaults = completed(&defaults, &serde_json::json!({"retryStrategy": retries}));
        }
        let templates = spec.get("templates").and_then(Value::as_array);
        let templates = templates.into_iter().flatten();
        Self {
            found_as,
            path: path.to_owned(),
            rest: without(spec, &["templates", "templateDefaults", "retryStrategy"]),
            templates: templates
                .map(|it| Rc::new(completed(it, &defaults)))
                .collect(),
        }
    }

    /// Returns the index of the template with this name.
    pub(super) fn named(&self, name: &str) -> Option<usize> {
        let is_named = |it: &Rc<Value>| it.get("name").and_then(Value::as_str) == Some(name);
        self.templates.iter().position(is_named)
    }
}

/// The template libraries that have been loaded for a workflow.
pub(super) struct Shelf<'a> {
    surroundings: &'a Surroundings,
    workflow: &'a Object,
    libraries: Vec<Library>,
}

impl<'a> Shelf<'a> {
    pub(super) fn new(surroundings: &'a Surroundings, workflow: &'a Object) -> Self {
        Self {
            surroundings,
            workflow,
            libraries: Vec::new(),
        }
    }

    pub(super) fn add(&mut self, library: Library) -> usize {
        self.libraries.push(library);
        self.libraries.len().saturating_sub(1)
    }

    pub(super) fn library(&self, index: usize) -> Option<&Library> {
        self.libraries.get(index)
    }

    /// Returns the index of the referenced library, or the reason why it cannot be resolved.
    pub(super) fn find(&mut self, reference: &Reference) -> Result<usize, String> {
        let key = Some((reference.cluster, reference.name.clone()));
        if let Some(known) = self.libraries.iter().position(|it| it.found_as == key) {
            return Ok(known);
        }
        if let Some((spec, path)) = self.stored(reference) {
            return Ok(self.add(Library::new(key, &spec, path)));
        }
        let namespace = self.workflow.reference().namespace.as_str();
        let kind = (GROUP, reference.kind());
        let found = if reference.cluster {
            let mut all = self.surroundings.all(kind);
            all.find(|it| it.reference().name == reference.name)
        } else {
            self.surroundings.find(kind, namespace, &reference.name)
        };
        if let Some(object) = found {
            let spec = object.value().get("spec").unwrap_or(&Value::Null);
            return Ok(self.add(Library::new(key, spec, "spec")));
        }
        let somewhere = !reference.cluster && namespace.is_empty();
        let open = somewhere || reference.name.contains(UNTOLD);
        Err(match (open, self.surroundings.knows(kind)) {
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

impl Shelf<'_> {
    /// Returns the copy of a referenced object that a running workflow stores in its status. The
    /// Argo controller does not read the object again.
    fn stored(&self, reference: &Reference) -> Option<(Value, &'static str)> {
        let status = self.workflow.value().get("status")?;
        if reference.template.is_empty() {
            let spec = status.get("storedWorkflowTemplateSpec")?;
            let path = "status.storedWorkflowTemplateSpec";
            return spec.is_object().then(|| (spec.clone(), path));
        }
        let scope = if reference.cluster {
            "cluster"
        } else {
            "namespaced"
        };
        let prefix = format!("{scope}/{}/", reference.name);
        let kept = status.get("storedTemplates")?.as_object()?.iter();
        let templates = kept.filter_map(|(key, template)| {
            let mut template = template.as_object()?.clone();
            template.insert("name".to_owned(), Value::from(key.strip_prefix(&prefix)?));
            Some(Value::Object(template))
        });
        let templates: Vec<Value> = templates.collect();
        let named =
            |it: &Value| it.get("name").and_then(Value::as_str) == Some(&reference.template);
        let kept = templates.iter().any(named);
        let spec = || serde_json::json!({"templates": templates});
        kept.then(|| (spec(), "status.storedTemplates"))
    }

    /// Returns the cluster scope and name of each referenced object that was loaded.
    pub(super) fn uses(&self) -> Vec<(bool, String)> {
        let found = self.libraries.iter().filter_map(|it| it.found_as.clone());
        found.collect()
    }
}

/// Merges defaults into a template. Lists are concatenated. Recursion is bounded by the nesting
/// limit of the parser that read the template.
fn completed(own: &Value, defaults: &Value) -> Value {
    match (own, defaults) {
        (Value::Object(own), Value::Object(defaults)) => {
            let mut all: Map<String, Value> = defaults.clone();
            for (key, value) in own {
                let default = defaults.get(key).unwrap_or(&Value::Null);
                let value = completed(value, default);
                all.insert(key.clone(), value);
            }
            Value::Object(all)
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
    fn a_running_workflow_has_the_templates_that_it_has_kept() {
        let workflow = workflow("db");
        let shelf = Shelf::new(Surroundings::NONE, &workflow);
        for (template, kept) in [("kill", true), ("other", false)] {
            let reference = Reference {
                cluster: false,
                name: "kept".to_owned(),
                template: template.to_owned(),
            };
            assert_eq!(shelf.stored(&reference).is_some(), kept, "{template}");
        }
    }

    #[test]
    fn a_template_that_is_not_there_is_missed_where_it_is_known_which_is_meant() {
        for (namespace, cluster, name, open) in [
            ("db", false, "t", false),
            ("db", false, UNTOLD, true),
            ("", false, "t", true),
            ("", true, "t", false),
        ] {
            let workflow = workflow(namespace);
            let reference = Reference {
                cluster,
                name: name.to_owned(),
                template: "kill".to_owned(),
            };
            let mut shelf = Shelf::new(Surroundings::NONE, &workflow);
            let why = shelf.find(&reference).unwrap_err();
            assert_eq!(why.contains("cannot be resolved"), open, "{why}");
        }
    }

    #[test]
    fn a_template_has_the_retries_of_its_workflow_and_the_default_lists_beside_its_own() {
        let spec = json!({
            "retryStrategy": {"limit": 2},
            "templateDefaults": {"sidecars": [{"name": "b"}]},
            "templates": [{"sidecars": [{"name": "a"}]}]
        });
        let expected = json!({
            "retryStrategy": {"limit": 2}, "sidecars": [{"name": "a"}, {"name": "b"}]
        });
        assert_eq!(*Library::new(None, &spec, "spec").templates[0], expected);
    }
}
