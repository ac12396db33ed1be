//! Validation against the OpenAPI schema of a served CRD version.
//!
//! The API server silently prunes fields that are not in the schema, but first sends them to the
//! operator's own webhook, which may reject the user's object because of them. So only fields that
//! the schema declares are injected.

use serde_json::{Map, Value};

/// Maximum nesting depth that is validated.
const MAX_DEPTH: usize = 64;

/// An `openAPIV3Schema`.
#[derive(Debug, Clone, PartialEq)]
pub struct Schema(Value);

impl Schema {
    /// Wraps the `openAPIV3Schema` value of a CRD.
    #[must_use]
    pub fn new(schema: Value) -> Self {
        Self(schema)
    }

    /// Stands in for the CRD of a current operator, which has every field that firebreak writes.
    pub(crate) fn assumed() -> Self {
        Self(Value::Bool(true))
    }

    pub(crate) fn is_assumed(&self) -> bool {
        self.0 == true
    }

    /// Returns the schema of `version` in a CRD, or `None` if the CRD does not serve that version.
    #[must_use]
    pub(crate) fn of(crd: &Value, version: &str) -> Option<Self> {
        let versions = crd.get("spec")?.get("versions")?.as_array()?;
        let is_version = |it: &&Value| it.get("name").and_then(Value::as_str) == Some(version);
        let found = versions.iter().find(is_version)?;
        if found.get("served") != Some(&Value::Bool(true)) {
            return None;
        }
        let schema = found.get("schema")?.get("openAPIV3Schema")?;
        Some(Self(schema.clone()))
    }

    /// Whether the schema declares a field, such as `spec.backup.schedule[].retention`. `{}` stands
    /// for any key of a map. Fields that are merely preserved as unknown do not count.
    #[must_use]
    pub(crate) fn has(&self, path: &str) -> bool {
        self.is_assumed() || self.find(path).is_some()
    }

    fn find(&self, path: &str) -> Option<&Value> {
        let mut schema = &self.0;
        for part in path.split('.') {
            let key = part.trim_end_matches("[]").trim_end_matches("{}");
            schema = schema.get("properties")?.get(key)?;
            if part.ends_with("[]") {
                schema = schema.get("items")?;
            } else if part.ends_with("{}") {
                schema = schema.get("additionalProperties")?;
            }
        }
        Some(schema)
    }

    /// Validates `value` as if it were stored at `path`. Returns each violation as `path: message`.
    #[must_use]
    pub(crate) fn violations(&self, path: &[String], value: &Value) -> Vec<String> {
        if self.is_assumed() {
            return Vec::new();
        }
        let mut schema = &self.0;
        for (depth, key) in path.iter().enumerate() {
            match property_schema(schema, key) {
                Some(inner) => schema = inner,
                None => {
                    return vec![format!("{}: not in the CRD schema", path[..=depth].join("."))];
                }
            }
        }
        let mut validator = Validator { violations: Vec::new(), remaining_depth: MAX_DEPTH };
        validator.validate(schema, value, &path.join("."));
        validator.violations
    }
}

fn property_schema<'s>(schema: &'s Value, key: &str) -> Option<&'s Value> {
    let properties = schema.get("properties");
    let declared = properties.and_then(|properties| properties.get(key));
    let additional =
        || schema.get("additionalProperties").filter(|additional| additional.is_object());
    declared.or_else(additional)
}

/// Collects violations while descending through a value and its schema.
struct Validator {
    violations: Vec<String>,
    remaining_depth: usize,
}

impl Validator {
    fn validate(&mut self, schema: &Value, value: &Value, path: &str) {
        if self.remaining_depth == 0 {
            self.violations.push(format!("{path}: nested too deeply"));
            return;
        }
        if !has_type(schema, value) {
            self.violations.push(format!("{path}: invalid type"));
            return;
        }
        let allowed = schema.get("enum").and_then(Value::as_array);
        if allowed.is_some_and(|allowed| !allowed.contains(value)) {
            self.violations.push(format!("{path}: unsupported value {value}"));
        }
        self.remaining_depth -= 1;
        match value {
            Value::Object(map) => self.validate_properties(schema, map, path),
            Value::Array(items) => {
                let schema = schema.get("items").unwrap_or(&Value::Null);
                for (index, item) in items.iter().enumerate() {
                    self.validate(schema, item, &format!("{path}[{index}]"));
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => {}
        }
        self.remaining_depth += 1;
    }

    fn validate_properties(&mut self, schema: &Value, map: &Map<String, Value>, path: &str) {
        for (key, inner) in map {
            let path = format!("{path}.{key}");
            match property_schema(schema, key) {
                Some(schema) => self.validate(schema, inner, &path),
                None => self.violations.push(format!("{path}: not in the CRD schema")),
            }
        }
        let required = schema.get("required").and_then(Value::as_array);
        let required = required.into_iter().flatten().filter_map(Value::as_str);
        for key in required.filter(|key| !map.contains_key(*key)) {
            let default = property_schema(schema, key).and_then(|it| it.get("default"));
            if default.is_none() {
                self.violations.push(format!("{path}.{key}: required"));
            }
        }
    }
}

fn has_type(schema: &Value, value: &Value) -> bool {
    if schema.get("x-kubernetes-int-or-string") == Some(&Value::Bool(true)) {
        return value.is_i64() || value.is_string();
    }
    match schema.get("type").and_then(Value::as_str) {
        Some("object") => value.is_object(),
        Some("array") => value.is_array(),
        Some("string") => value.is_string(),
        Some("boolean") => value.is_boolean(),
        Some("integer") => value.is_i64() || value.is_u64(),
        Some("number") => value.is_number(),
        Some(_) | None => false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn schema() -> Schema {
        Schema::new(json!({"type": "object", "properties": {"spec": {
            "type": "object",
            "properties": {
                "list": {"type": "array", "items": {"type": "object", "required": ["name"],
                    "properties": {"name": {"type": "string", "enum": ["a", "b"]}}}},
                "map": {"type": "object", "additionalProperties": {"type": "object",
                    "properties": {"on": {"type": "boolean"}}}},
                "any": {"type": "object", "x-kubernetes-preserve-unknown-fields": true},
            },
        }}}))
    }

    #[test]
    fn fields_are_found_inside_lists_and_maps() {
        let schema = schema();
        for path in ["spec.list", "spec.list[].name", "spec.map{}.on", "spec.any"] {
            assert!(schema.has(path), "{path}");
        }
        for path in ["spec.list[].on", "spec.map.on", "spec.any.x", "status"] {
            assert!(!schema.has(path), "{path}");
        }
    }

    #[test]
    fn pruned_and_rejected_fields_are_violations() {
        let violations = |key: &str, value: &Value| {
            schema().violations(&["spec".to_owned(), key.to_owned()], value)
        };
        let cases = [
            ("list", json!([{"name": "a", "x": 1}]), "spec.list[0].x: not in the CRD schema"),
            ("list", json!([{}]), "spec.list[0].name: required"),
            ("list", json!([{"name": "c"}]), "spec.list[0].name: unsupported value \"c\""),
            ("list", json!({}), "spec.list: invalid type"),
            ("map", json!({"k": {"on": 1}}), "spec.map.k.on: invalid type"),
            ("any", json!({"x": 1}), "spec.any.x: not in the CRD schema"),
            ("none", json!(1), "spec.none: not in the CRD schema"),
        ];
        for (key, value, expected) in cases {
            assert_eq!(violations(key, &value), [expected]);
        }
        assert!(violations("map", &json!({"k": {"on": true}})).is_empty());
    }

    #[test]
    fn integer_may_be_negative_or_large() {
        let schema = json!({"type": "integer"});
        for (value, is_valid) in [(json!(-1), true), (json!(u64::MAX), true), (json!(1.5), false)] {
            assert_eq!(has_type(&schema, &value), is_valid, "{value}");
        }
    }

    #[test]
    fn int_or_string_accepts_both() {
        let schema = json!({"x-kubernetes-int-or-string": true});
        for (value, is_valid) in [(json!(1), true), (json!("50%"), true), (json!(1.5), false)] {
            assert_eq!(has_type(&schema, &value), is_valid, "{value}");
        }
    }

    #[test]
    fn nesting_beyond_max_depth_is_a_violation() {
        for (levels, is_valid) in [(MAX_DEPTH, true), (MAX_DEPTH + 1, false)] {
            let mut schema = json!({"type": "object"});
            let mut value = json!({});
            for _ in 1..levels {
                schema = json!({"type": "object", "properties": {"a": schema}});
                value = json!({"a": value});
            }
            let violations = Schema::new(schema).violations(&[], &value);
            assert_eq!(violations.is_empty(), is_valid, "{levels}: {violations:?}");
        }
    }

    #[test]
    fn only_a_served_version_has_a_schema() {
        let crd = json!({"spec": {"versions": [
            {"name": "v1", "served": true, "schema": {"openAPIV3Schema": {"type": "object"}}},
            {"name": "v0", "served": false, "schema": {"openAPIV3Schema": {"type": "object"}}},
        ]}});
        assert!(Schema::of(&crd, "v1").is_some());
        assert!(Schema::of(&crd, "v0").is_none());
        assert!(Schema::of(&crd, "v2").is_none());
    }

    #[test]
    fn unknown_type_matches_nothing() {
        for schema in [json!({}), json!({"type": "text"})] {
            assert!(!has_type(&schema, &json!("a")), "{schema}");
        }
    }
}
