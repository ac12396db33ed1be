//! Labels that declare a workflow as chaos, and names that suggest it.

use serde_json::Value;

use crate::fault::labels::{PROGRAM_LABELS, declares_chaos};
use crate::fault::litmus;
use crate::object::{Field, Object};

/// Substrings of names that suggest chaos.
const SIGNS: &[&str] = &["chaos", "litmus"];

/// Fields whose items have user-chosen names.
const NAMED: &[&str] = &["templates", "steps", "tasks"];

/// Fields that reference a template of another object.
const REFERENCES: &[&str] = &["templateRef", "workflowTemplateRef"];

/// Returns true if a label declares the workflow as chaos, or a step runs Litmus' launcher of experiments.
pub(super) fn is_declared(object: &Object, workflow: &Field<'_>) -> bool {
    let holders = [
        object.at(&["metadata"]),
        object.at(&["spec", "workflowMetadata"]),
    ];
    let is_launcher = |name: &String| name.contains("/litmus-checker");
    holders
        .into_iter()
        .any(|it| declares_chaos(it, PROGRAM_LABELS))
        || workflow
            .value()
            .is_some_and(|it| names(it).iter().any(is_launcher))
}

/// Returns true if a name in the workflow or in its spec suggests chaos.
pub(super) fn is_suspicious(object: &Object, workflow: &Field<'_>) -> bool {
    let reference = object.reference();
    let metadata = object.root().get("metadata");
    let labels = metadata.get("labels").text_map().ok().flatten();
    let text = |field: Field<'_>| field.text().ok().flatten().unwrap_or_default().to_owned();
    let mut words = vec![
        reference.name.clone(),
        reference.namespace.clone(),
        text(metadata.get("generateName")),
        text(workflow.get("serviceAccountName")),
    ];
    let labels = labels.unwrap_or_default().into_iter();
    words.extend(labels.flat_map(|(key, value)| [key, value]));
    words.extend(workflow.value().map(names).unwrap_or_default());
    words.iter().any(|word| is_sign(word))
}

fn is_sign(word: &str) -> bool {
    let lower = word.to_ascii_lowercase();
    SIGNS.iter().any(|sign| lower.contains(sign)) || litmus::is_fault(&lower)
}

/// Returns the names of templates, steps, tasks, referenced templates and images.
fn names(spec: &Value) -> Vec<String> {
    let mut found = Vec::new();
    let mut pending = vec![(spec, false)];
    while let Some((value, named)) = pending.pop() {
        match value {
            Value::Array(items) => pending.extend(items.iter().map(|it| (it, named))),
            Value::Object(map) => {
                let own = ["name", "template"].iter().filter(|_| named);
                let own = own.filter_map(|key| map.get(*key)?.as_str());
                let image = map.get("image").and_then(Value::as_str);
                found.extend(own.chain(image).map(str::to_owned));
                let tells = |key: &String| {
                    let known = NAMED.iter().chain(REFERENCES);
                    known.into_iter().any(|it| it == key)
                };
                pending.extend(map.iter().map(|(key, it)| (it, tells(key))));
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
    fn names_of_anything_but_templates_and_their_steps_are_no_sign() {
        let spec = json!({"templates": [{"name": "main"}], "volumes": [{"name": "chaos"}]});
        assert_eq!(names(&spec), ["main"]);
    }
}
