//! Labels that declare a workflow as chaos, and names that suggest it.

use serde_json::Value;

use crate::base::object::{Field, Object};
use crate::chaos::labels::{PROGRAM_LABELS, declares_chaos};
use crate::chaos::litmus;

/// Substrings of names that suggest chaos.
const CHAOS_KEYWORDS: &[&str] = &["chaos", "litmus"];

/// Fields whose items have user-chosen names.
const NAMED_FIELDS: &[&str] = &["templates", "steps", "tasks"];

/// Fields that reference a template of another object.
const REFERENCE_FIELDS: &[&str] = &["templateRef", "workflowTemplateRef"];

/// Returns true if a label declares the workflow as chaos, or a step runs Litmus' launcher of experiments.
pub(super) fn is_declared(object: &Object, workflow: &Field<'_>) -> bool {
    let metadata = [object.at(&["metadata"]), object.at(&["spec", "workflowMetadata"])];
    let is_launcher = |name: &String| name.contains("/litmus-checker");
    metadata.into_iter().any(|it| declares_chaos(it, PROGRAM_LABELS))
        || workflow.value().is_some_and(|it| names(it).iter().any(is_launcher))
}

/// Returns true if a name in the workflow or in its spec suggests chaos.
pub(super) fn is_suspicious(object: &Object, workflow: &Field<'_>) -> bool {
    let reference = object.reference();
    let metadata = object.root().get("metadata");
    let labels = metadata.get("labels").string_map().ok().flatten();
    let text = |field: Field<'_>| field.string().ok().flatten().unwrap_or_default().to_owned();
    let mut candidates = vec![
        reference.name.clone(),
        reference.namespace.clone(),
        text(metadata.get("generateName")),
        text(workflow.get("serviceAccountName")),
    ];
    let labels = labels.unwrap_or_default().into_iter();
    candidates.extend(labels.flat_map(|(key, value)| [key, value]));
    candidates.extend(workflow.value().map(names).unwrap_or_default());
    candidates.iter().any(|name| suggests_chaos(name))
}

fn suggests_chaos(name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    CHAOS_KEYWORDS.iter().any(|keyword| lower.contains(keyword)) || litmus::is_fault(&lower)
}

/// Returns the names of templates, steps, tasks, referenced templates and images.
fn names(spec: &Value) -> Vec<String> {
    let mut found = Vec::new();
    let mut pending = vec![(spec, false)];
    while let Some((value, is_named)) = pending.pop() {
        match value {
            Value::Array(items) => pending.extend(items.iter().map(|it| (it, is_named))),
            Value::Object(map) => {
                let own_names = ["name", "template"].iter().filter(|_| is_named);
                let own_names = own_names.filter_map(|key| map.get(*key)?.as_str());
                let image = map.get("image").and_then(Value::as_str);
                found.extend(own_names.chain(image).map(str::to_owned));
                let has_names = |key: &String| {
                    let fields = NAMED_FIELDS.iter().chain(REFERENCE_FIELDS);
                    fields.into_iter().any(|it| it == key)
                };
                pending.extend(map.iter().map(|(key, it)| (it, has_names(key))));
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn volume_names_do_not_suggest_chaos() {
        let spec = json!({"templates": [{"name": "main"}], "volumes": [{"name": "chaos"}]});
        assert_eq!(names(&spec), ["main"]);
    }
}
