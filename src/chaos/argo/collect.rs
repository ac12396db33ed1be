//! Collects the objects that a workflow applies, deletes or passes as values.

use serde_json::Value;

use super::commands;
use super::fragment::Fragment;
use super::manifests::{mentions_chaos_group, scan_manifests};
use super::walk::all_strings;
use super::{MAX_DEPTH, is_argo_kind};
use crate::base::object::Object;
use crate::chaos::shell::RUNTIME_VALUE;
use crate::chaos::{Overlap, Unreadable, is_tool_object};

/// An object embedded in a workflow.
pub(super) struct EmbeddedObject {
    /// Path of the string that contains the object.
    pub(super) path: String,
    pub(super) object: Object,
    /// True if a field that affects the verdict is only known at run time.
    pub(super) unresolved: bool,
    pub(super) verb: Verb,
    pub(super) runs: Overlap,
    /// True if the step lasts at least as long as the chaos it applies.
    pub(super) waits: bool,
    /// Nesting depth in strings.
    pub(super) depth: usize,
    /// True if the object is a parameter value for another step to apply.
    is_parameter: bool,
}

/// Operation that a step performs on an object.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Verb {
    /// Create, apply or replace. Also assumed if the operation is unknown.
    Apply,
    Patch,
    Delete,
    Get,
}

impl Verb {
    fn of(resource: &Value) -> Self {
        match resource.get("action").and_then(Value::as_str) {
            Some("patch") => Self::Patch,
            Some("delete") => Self::Delete,
            Some("get") => Self::Get,
            _ => Self::Apply,
        }
    }
}

/// All objects embedded in a workflow.
#[derive(Default)]
pub(super) struct EmbeddedObjects {
    pub(super) objects: Vec<EmbeddedObject>,
    /// Paths of the strings that mention chaos but cannot be parsed.
    pub(super) unparsed: Vec<String>,
}

/// Context shared by all strings of a fragment.
#[derive(Clone, Copy)]
struct FragmentContext<'a> {
    runs: Overlap,
    waits: bool,
    /// Namespace for objects that specify none; `None` if it is only known at run time.
    namespace: Option<&'a str>,
    verb: Verb,
    /// Nesting depth in strings.
    depth: usize,
}

/// Collects the objects in the fragments of a workflow that is in `namespace` and is itself nested
/// `depth` strings deep.
pub(super) fn collect_objects(
    fragments: &[Fragment],
    namespace: &str,
    depth: usize,
) -> Result<EmbeddedObjects, Unreadable> {
    let mut collected = EmbeddedObjects::default();
    for fragment in fragments {
        let default_namespace = commands::namespace(&fragment.content, namespace);
        let context = FragmentContext {
            runs: fragment.runs,
            waits: waits(&fragment.content),
            namespace: default_namespace.as_deref(),
            verb: Verb::Apply,
            depth,
        };
        let verb = Verb::of(fragment.content.get("resource").unwrap_or(&Value::Null));
        for (path, text) in all_strings(&fragment.content, &fragment.path) {
            let is_manifest = path.ends_with(".resource.manifest");
            let verb = if is_manifest { verb } else { Verb::Apply };
            collected.add_string(&path, text, FragmentContext { verb, ..context })?;
        }
    }
    collected.drop_duplicate_parameters();
    Ok(collected)
}

/// Returns true if a step waits for the chaos it applies, as `litmus-checker` does. The condition
/// of a resource template may be met much earlier.
fn waits(template: &Value) -> bool {
    let image = template.pointer("/container/image").and_then(Value::as_str);
    image.is_some_and(|image| image.contains("litmus-checker"))
}

impl EmbeddedObjects {
    fn add_string(
        &mut self,
        path: &str,
        text: &str,
        context: FragmentContext<'_>,
    ) -> Result<(), Unreadable> {
        let scan = match context.depth {
            MAX_DEPTH.. if mentions_chaos_group(text) => return Err(too_deep(path)),
            MAX_DEPTH.. => return Ok(()),
            _ => scan_manifests(text),
        };
        if scan.too_deep {
            return Err(too_deep(path));
        }
        if scan.unparsed {
            self.unparsed.push(path.to_owned());
        }
        for (index, value) in scan.objects.into_iter().enumerate() {
            let path = match index {
                0 => path.to_owned(),
                _ => format!("{path}[{index}]"),
            };
            self.add_object(path, value, context)?;
        }
        Ok(())
    }

    fn add_object(
        &mut self,
        path: String,
        value: Value,
        context: FragmentContext<'_>,
    ) -> Result<(), Unreadable> {
        let Ok(object) = Object::new(value) else {
            return Ok(());
        };
        if context.depth > MAX_DEPTH {
            return Err(too_deep(&path));
        }
        let namespace_unknown =
            object.reference().namespace.is_empty() && context.namespace.is_none();
        let unresolved = namespace_unknown || has_runtime_value(object.value());
        let object = object.in_namespace(context.namespace.unwrap_or(RUNTIME_VALUE));
        let belongs_to_tool = is_tool_object(&object) || is_argo_kind(&object);
        // Objects nested in a tool's object are left to that tool's reader.
        if context.verb == Verb::Apply && !belongs_to_tool {
            let deeper = FragmentContext { depth: context.depth.saturating_add(1), ..context };
            for (inner, value) in nested_objects(object.value()) {
                self.add_object(format!("{path}: {inner}"), value.clone(), deeper)?;
            }
            for (inner, text) in all_strings(object.value(), "") {
                let inner = format!("{path}: {}", inner.trim_start_matches('.'));
                self.add_string(&inner, text, deeper)?;
            }
        }
        self.objects.push(EmbeddedObject {
            is_parameter: path.contains(".parameters["),
            path,
            object,
            unresolved,
            verb: context.verb,
            runs: context.runs,
            waits: context.waits,
            depth: context.depth,
        });
        Ok(())
    }

    /// Drops manifests passed as parameters that were also found where they are used.
    fn drop_duplicate_parameters(&mut self) {
        let used: Vec<Object> = {
            let used = self.objects.iter().filter(|it| !it.is_parameter);
            used.map(|it| it.object.clone()).collect()
        };
        self.objects.retain(|it| !it.is_parameter || !used.contains(&it.object));
    }
}

fn too_deep(path: &str) -> Unreadable {
    let expected = "chaos objects that are nested less deeply, in a string of less than 1 MiB";
    Unreadable::new(path, "a chaos object in a deeply nested or oversized string", expected)
}

/// Returns the outermost objects that are nested in a value as structured data, not as strings.
fn nested_objects(value: &Value) -> Vec<(String, &Value)> {
    let mut found = Vec::new();
    let mut pending = children(value);
    while let Some((path, value)) = pending.pop() {
        let has = |key: &str| value.get(key).is_some();
        if has("apiVersion") && has("kind") && has("spec") {
            found.push((path, value));
        } else {
            let nested = children(value).into_iter();
            pending.extend(nested.map(|(key, it)| (join(&path, &key), it)));
        }
    }
    found
}

fn join(path: &str, key: &str) -> String {
    if key.starts_with('[') { format!("{path}{key}") } else { format!("{path}.{key}") }
}

fn children(value: &Value) -> Vec<(String, &Value)> {
    match value {
        Value::Object(map) => map.iter().map(|(key, it)| (key.clone(), it)).collect(),
        Value::Array(items) => {
            let items = items.iter().enumerate();
            items.map(|(index, it)| (format!("[{index}]"), it)).collect()
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Vec::new(),
    }
}

/// Returns true if a field that affects the verdict is only known at run time. Names and labels do
/// not affect it.
fn has_runtime_value(value: &Value) -> bool {
    let rest = value.as_object().into_iter().flatten();
    let rest = rest.filter(|(key, _)| !["metadata", "status"].contains(&key.as_str()));
    let namespace = value.pointer("/metadata/namespace");
    let relevant = rest.map(|(_, value)| value).chain(namespace);
    let mut texts = relevant.flat_map(|value| all_strings(value, ""));
    texts.any(|(_, text)| text.contains(RUNTIME_VALUE))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn pod(spec: &Value) -> Value {
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "x"}, "spec": spec})
    }

    #[test]
    fn too_deeply_nested_object_is_ignored_unless_it_is_chaos() {
        let count_objects = |manifest: &Value, depth: usize| {
            let fragment = Fragment {
                path: String::new(),
                content: json!({"resource": {"manifest": manifest.to_string()}}),
                runs: Overlap::AtMost(1),
            };
            collect_objects(&[fragment], "db", depth).map(|it| it.objects.len())
        };
        let plain = pod(&json!({}));
        assert_eq!(count_objects(&plain, MAX_DEPTH - 1), Ok(1));
        assert_eq!(count_objects(&plain, MAX_DEPTH), Ok(0));
        let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos"});
        assert!(count_objects(&chaos, MAX_DEPTH).is_err());
        // A structurally nested object is one level deeper.
        let two = pod(&json!({"inner": plain}));
        assert_eq!(count_objects(&two, MAX_DEPTH - 1), Ok(2));
        let three = pod(&json!({"inner": two}));
        assert!(count_objects(&three, MAX_DEPTH - 1).is_err());
    }

    #[test]
    fn nested_object_needs_api_version_kind_and_spec() {
        let value = json!({
            "a": {"apiVersion": "v1", "kind": "Pod"},
            "b": {"kind": "Pod", "spec": {}},
            "c": [{"apiVersion": "v1", "kind": "Pod", "spec": {}}]
        });
        let found: Vec<String> = nested_objects(&value).into_iter().map(|it| it.0).collect();
        assert_eq!(found, ["c[0]"]);
    }

    #[test]
    fn deeply_quoted_chaos_is_rejected_and_empty_kind_is_ignored() {
        let count_objects = |manifest: String| {
            let fragment = Fragment {
                path: String::new(),
                content: json!({"resource": {"manifest": manifest}}),
                runs: Overlap::AtMost(1),
            };
            collect_objects(&[fragment], "db", 0).map(|it| it.objects.len())
        };
        let chaos = "{apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos}".to_owned();
        let wrapped = (0..=MAX_DEPTH).fold(chaos, |text, _| json!([text]).to_string());
        assert!(count_objects(wrapped).is_err());
        assert_eq!(count_objects("{apiVersion: v1, kind: ''}".to_owned()), Ok(0));
    }
}
