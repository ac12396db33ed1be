//! Collects the objects that a workflow applies, deletes or passes as values.

use serde_json::Value;

use super::commands;
use super::manifests::{about_chaos, held};
use super::piece::Piece;
use super::scope::UNTOLD;
use super::walk::texts;
use super::{DEEPEST, is_one};
use crate::fault::{Overlap, Unreadable, is_of_a_tool};
use crate::object::Object;

/// An object embedded in a workflow.
pub(super) struct Found {
    /// Path of the string that contains the object.
    pub(super) path: String,
    pub(super) object: Object,
    /// True if a field that affects the verdict is only known at run time.
    pub(super) untold: bool,
    pub(super) verb: Verb,
    pub(super) runs: Overlap,
    /// True if the step lasts at least as long as the chaos it applies.
    pub(super) waits: bool,
    /// Nesting depth in strings.
    pub(super) depth: usize,
    /// True if the object is a parameter value for another step to apply.
    handed: bool,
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
pub(super) struct Gathered {
    pub(super) found: Vec<Found>,
    /// Paths of the strings that mention chaos but cannot be parsed.
    pub(super) unread: Vec<String>,
}

/// Context shared by all strings of a fragment.
#[derive(Clone, Copy)]
struct Piecewise<'a> {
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
pub(super) fn gather(
    pieces: &[Piece],
    namespace: &str,
    depth: usize,
) -> Result<Gathered, Unreadable> {
    let mut gathered = Gathered::default();
    for piece in pieces {
        let named = commands::namespace(&piece.content, namespace);
        let around = Piecewise {
            runs: piece.runs,
            waits: waits(&piece.content),
            namespace: named.as_deref(),
            verb: Verb::Apply,
            depth,
        };
        let verb = Verb::of(piece.content.get("resource").unwrap_or(&Value::Null));
        for (path, text) in texts(&piece.content, &piece.path) {
            let is_manifest = path.ends_with(".resource.manifest");
            let verb = if is_manifest { verb } else { Verb::Apply };
            gathered.text(&path, text, Piecewise { verb, ..around })?;
        }
    }
    gathered.leave_out_twins();
    Ok(gathered)
}

/// Returns true if a step waits for the chaos it applies, as `litmus-checker` does. The condition
/// of a resource template may be met much earlier.
fn waits(template: &Value) -> bool {
    let image = template.pointer("/container/image").and_then(Value::as_str);
    image.is_some_and(|image| image.contains("litmus-checker"))
}

impl Gathered {
    fn text(&mut self, path: &str, text: &str, around: Piecewise<'_>) -> Result<(), Unreadable> {
        let held = match around.depth {
            DEEPEST.. if about_chaos(text) => return Err(too_deep(path)),
            DEEPEST.. => return Ok(()),
            _ => held(text),
        };
        if held.too_deep {
            return Err(too_deep(path));
        }
        if held.unread {
            self.unread.push(path.to_owned());
        }
        for (index, value) in held.objects.into_iter().enumerate() {
            let path = match index {
                0 => path.to_owned(),
                _ => format!("{path}[{index}]"),
            };
            self.object(path, value, around)?;
        }
        Ok(())
    }

    fn object(
        &mut self,
        path: String,
        value: Value,
        around: Piecewise<'_>,
    ) -> Result<(), Unreadable> {
        let Ok(object) = Object::new(value) else {
            return Ok(());
        };
        if around.depth > DEEPEST {
            return Err(too_deep(&path));
        }
        let placeless = object.reference().namespace.is_empty() && around.namespace.is_none();
        let untold = placeless || is_untold(object.value());
        let object = object.in_namespace(around.namespace.unwrap_or(UNTOLD));
        let of_tool = is_of_a_tool(&object) || is_one(&object);
        // Objects nested in a tool's object are left to that tool's reader.
        if around.verb == Verb::Apply && !of_tool {
            let deeper = Piecewise {
                depth: around.depth.saturating_add(1),
                ..around
            };
            for (inner, value) in within(object.value()) {
                self.object(format!("{path}: {inner}"), value.clone(), deeper)?;
            }
            for (inner, text) in texts(object.value(), "") {
                let inner = format!("{path}: {}", inner.trim_start_matches('.'));
                self.text(&inner, text, deeper)?;
            }
        }
        self.found.push(Found {
            handed: path.contains(".parameters["),
            path,
            object,
            untold,
            verb: around.verb,
            runs: around.runs,
            waits: around.waits,
            depth: around.depth,
        });
        Ok(())
    }

    /// Drops manifests passed as parameters that were also found where they are used.
    fn leave_out_twins(&mut self) {
        let used: Vec<Object> = {
            let used = self.found.iter().filter(|it| !it.handed);
            used.map(|it| it.object.clone()).collect()
        };
        self.found
            .retain(|it| !it.handed || !used.contains(&it.object));
    }
}

fn too_deep(path: &str) -> Unreadable {
    let accepted = "chaos objects that are nested less deeply, in a string of less than 1 MiB";
    Unreadable::new(
        path,
        "a chaos object in a deeply nested or oversized string",
        accepted,
    )
}

/// Returns the outermost objects that are nested in a value as structured data, not as strings.
fn within(value: &Value) -> Vec<(String, &Value)> {
    let mut found = Vec::new();
    let mut pending = members(value);
    while let Some((path, value)) = pending.pop() {
        let has = |key: &str| value.get(key).is_some();
        if has("apiVersion") && has("kind") && has("spec") {
            found.push((path, value));
        } else {
            let below = members(value).into_iter();
            pending.extend(below.map(|(key, it)| (join(&path, &key), it)));
        }
    }
    found
}

fn join(path: &str, key: &str) -> String {
    if key.starts_with('[') {
        format!("{path}{key}")
    } else {
        format!("{path}.{key}")
    }
}

fn members(value: &Value) -> Vec<(String, &Value)> {
    match value {
        Value::Object(map) => map.iter().map(|(key, it)| (key.clone(), it)).collect(),
        Value::Array(items) => {
            let items = items.iter().enumerate();
            items
                .map(|(index, it)| (format!("[{index}]"), it))
                .collect()
        }
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Vec::new(),
    }
}

/// Returns true if a field that affects the verdict is only known at run time. Names and labels do
/// not affect it.
fn is_untold(value: &Value) -> bool {
    let rest = value.as_object().into_iter().flatten();
    let rest = rest.filter(|(key, _)| !["metadata", "status"].contains(&key.as_str()));
    let namespace = value.pointer("/metadata/namespace");
    let deciding = rest.map(|(_, value)| value).chain(namespace);
    let mut texts = deciding.flat_map(|value| texts(value, ""));
    texts.any(|(_, text)| text.contains(UNTOLD))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn pod(spec: &Value) -> Value {
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "x"}, "spec": spec})
    }

    #[test]
    fn what_lies_too_deep_is_left_out_where_it_is_no_chaos() {
        let found = |manifest: &Value, depth: usize| {
            let piece = Piece {
                path: String::new(),
                content: json!({"resource": {"manifest": manifest.to_string()}}),
                runs: Overlap::AtMost(1),
            };
            gather(&[piece], "db", depth).map(|it| it.found.len())
        };
        let plain = pod(&json!({}));
        assert_eq!(found(&plain, DEEPEST - 1), Ok(1));
        assert_eq!(found(&plain, DEEPEST), Ok(0));
        let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos"});
        assert!(found(&chaos, DEEPEST).is_err());
        // A structurally nested object is one level deeper.
        let two = pod(&json!({"inner": plain}));
        assert_eq!(found(&two, DEEPEST - 1), Ok(2));
        let three = pod(&json!({"inner": two}));
        assert!(found(&three, DEEPEST - 1).is_err());
    }

    #[test]
    fn an_object_in_another_has_a_version_a_kind_and_a_spec() {
        let value = json!({
            "a": {"apiVersion": "v1", "kind": "Pod"},
            "b": {"kind": "Pod", "spec": {}},
            "c": [{"apiVersion": "v1", "kind": "Pod", "spec": {}}]
        });
        let found: Vec<String> = within(&value).into_iter().map(|it| it.0).collect();
        assert_eq!(found, ["c[0]"]);
    }

    #[test]
    fn chaos_in_too_many_texts_is_refused_and_what_has_no_kind_is_no_object() {
        let found = |manifest: String| {
            let piece = Piece {
                path: String::new(),
                content: json!({"resource": {"manifest": manifest}}),
                runs: Overlap::AtMost(1),
            };
            gather(&[piece], "db", 0).map(|it| it.found.len())
        };
        let chaos = "{apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos}".to_owned();
        let wrapped = (0..=DEEPEST).fold(chaos, |text, _| json!([text]).to_string());
        assert!(found(wrapped).is_err());
        assert_eq!(found("{apiVersion: v1, kind: ''}".to_owned()), Ok(0));
    }
}
