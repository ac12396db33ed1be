//! Deserializes the spec of a firebreak resource, and reports all of its errors at once.

use serde::de::DeserializeOwned;
use serde_json::Value;

use super::spelling::did_you_mean;
use super::structure;
use crate::api::crds::spec_schema;
use crate::api::policy::{GROUP, VERSION};
use crate::base::object::{Object, Unreadable};

const TOP_LEVEL_FIELDS: [&str; 5] = ["apiVersion", "kind", "metadata", "spec", "status"];

/// Deserializes the `spec` of a firebreak resource. Unknown fields are errors.
///
/// # Errors
///
/// Returns the first invalid field, its value and the accepted values.
pub(crate) fn read<T: DeserializeOwned>(object: &Object) -> Result<T, Unreadable> {
    compile_spec(object, |_, spec| Ok(spec)).map_err(|errors| {
        let first = errors.into_iter().next();
        first.unwrap_or_else(|| object.spec().unreadable("a valid spec"))
    })
}

/// Deserializes the `spec` of a firebreak resource, and passes it to `compile`. If it has errors,
/// `compile` gets a repaired copy of the object, so that its own errors are reported too.
pub(crate) fn compile_spec<S: DeserializeOwned, T>(
    object: &Object,
    compile: impl FnOnce(&Object, S) -> Result<T, Vec<Unreadable>>,
) -> Result<T, Vec<Unreadable>> {
    let mut errors = header_errors(object);
    let written = object.spec().value().filter(|_| errors.is_empty());
    if let Some(spec) = written.and_then(|spec| S::deserialize(spec).ok()) {
        return compile(object, spec);
    }
    let repaired = repair(object, &mut errors);
    let spec = repaired.spec().value().unwrap_or(&Value::Null);
    let later = match serde_path_to_error::deserialize(spec) {
        Ok(spec) => match compile(&repaired, spec) {
            Ok(compiled) if errors.is_empty() => return Ok(compiled),
            result => result.err().unwrap_or_default(),
        },
        Err(error) => vec![split_serde_error(&error)],
    };
    let is_new = |it: &Unreadable| !errors.iter().any(|cause| follows_from(it, cause));
    let later: Vec<Unreadable> = later.into_iter().filter(is_new).collect();
    errors.extend(later);
    Err(errors)
}

/// Returns the errors that the schema of its CRD finds in a firebreak resource.
pub(crate) fn schema_errors(object: &Object) -> Vec<Unreadable> {
    let mut errors = header_errors(object);
    repair(object, &mut errors);
    errors
}

/// Returns the errors outside the spec.
fn header_errors(object: &Object) -> Vec<Unreadable> {
    let root = object.root();
    let reference = object.reference();
    let mut errors = Vec::new();
    if reference.version != VERSION {
        let accepted = format!("{GROUP}/{VERSION}");
        errors.push(root.get("apiVersion").unreadable(accepted));
    }
    if reference.name.is_empty() {
        errors.push(root.get("metadata").get("name").unreadable("a name"));
    }
    let entries = root.entries().unwrap_or_default().into_iter();
    for (key, field) in entries.filter(|(key, _)| !TOP_LEVEL_FIELDS.contains(key)) {
        let schema = spec_schema(&reference.kind);
        errors.push(match schema.and_then(|it| structure::path_of(it, key)) {
            Some(path) => {
                let found = format!("unknown field `{key}`{}", did_you_mean(Some(&path)));
                Unreadable::new(field.path(), found, "")
            }
            None => structure::unknown(&field, "field", key, &TOP_LEVEL_FIELDS),
        });
    }
    errors
}

/// Appends the errors that the schema finds in the spec, and returns the object without them.
fn repair(object: &Object, errors: &mut Vec<Unreadable>) -> Object {
    let Some(schema) = spec_schema(&object.reference().kind) else {
        return object.clone();
    };
    let (found, spec) = structure::validate(schema, &object.spec());
    errors.extend(found);
    let mut value = object.value().clone();
    value["spec"] = spec;
    let repaired = Object::new(value).map(|it| it.in_namespace(&object.reference().namespace));
    repaired.unwrap_or_else(|_| object.clone())
}

/// Returns true if `error` may only be a result of the repair of `cause`: one field contains the
/// other, or `error` refers to the field of `cause`.
fn follows_from(error: &Unreadable, cause: &Unreadable) -> bool {
    let contains = |outer: &str, inner: &str| {
        let rest = inner.strip_prefix(outer);
        rest.is_some_and(|it| it.is_empty() || it.starts_with(['.', '[', ':']))
    };
    let list = cause.field.split('[').next().unwrap_or_default();
    contains(&error.field, &cause.field)
        || contains(&cause.field, &error.field)
        || list.starts_with("spec.") && error.expected.contains(list)
}

/// Splits a serde error into the field, the value found and the accepted values. It only concerns
/// what a schema does not express, such as a field that is set under both of its names.
fn split_serde_error(error: &serde_path_to_error::Error<serde_json::Error>) -> Unreadable {
    let field = match error.path().to_string().as_str() {
        "." => "spec".to_owned(),
        path => format!("spec.{path}"),
    };
    let text = error.inner().to_string();
    let (found, accepted) = text.split_once(", expected ").unwrap_or((&text, ""));
    Unreadable::new(field, found, accepted)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::PolicySet;
    use super::super::fixture::{object, policy};
    use super::*;

    fn errors(object: &Object) -> Vec<String> {
        let errors = PolicySet::compile([object]).err().unwrap_or_default();
        let mut errors: Vec<String> = errors.iter().map(|it| it.problem.to_string()).collect();
        errors.sort();
        errors
    }

    #[test]
    fn each_mistake_gets_one_error_with_the_likely_fix() {
        let cases = [
            (
                json!({"limits": {"maxSharePercent": "34%"}}),
                "spec.limits.maxSharePercent: \"34%\", expected a whole number from 0 to 100; write 34",
            ),
            (
                json!({"limits": {"maxPods": -1}}),
                "spec.limits.maxPods: -1, expected a whole number, 0 or more",
            ),
            (
                json!({"limits": {"maxPods": 5_000_000_000_u64}}),
                "spec.limits.maxPods: 5000000000, expected a whole number, 0 or more and at most 4294967295",
            ),
            (
                json!({"limits": {"protected": "true"}}),
                "spec.limits.protected: \"true\", expected true or false; write true",
            ),
            (
                json!({"minHealthy": 2}),
                "spec.minHealthy: unknown field `minHealthy`; did you mean `spec.limits.minHealthy`?",
            ),
            (
                json!({"enforcement": "audit"}),
                "spec.enforcement: unknown value `audit`; did you mean `Audit`?",
            ),
            (
                json!({"limits": {"maxDurations": {"PodFailur": "5m"}}}),
                "spec.limits.maxDurations.PodFailur: unknown action `PodFailur`; did you mean `PodFailure`?",
            ),
            (
                json!({"limits": {"actions": {"alow": ["PodKill"]}}}),
                "spec.limits.actions.alow: unknown field `alow`; did you mean `allow`?",
            ),
            (
                json!({"limits": {"optIn": {"label": "chaos", "value": true}}}),
                "spec.limits.optIn.value: true, expected a string; put the value in quotes",
            ),
            (
                json!({"protects": {"databases": "*"}}),
                "spec.protects.databases: \"*\", expected a list; put the value in [ ]",
            ),
            (
                json!({"protects": {"namespaces": {"team": "shop"}}}),
                "spec.protects.namespaces.team: unknown field `team`, expected a list of namespace \
                 names, or a selector such as {matchLabels: {KEY: VALUE}}",
            ),
            (
                json!({"rules": [{"name": "a"}]}),
                "spec.rules[0].expression: missing, expected a string",
            ),
        ];
        for (spec, expected) in cases {
            assert_eq!(errors(&policy(&spec)), [expected]);
        }
    }

    #[test]
    fn errors_of_structure_and_of_meaning_are_reported_together() {
        let spec = json!({
            "enforcment": "Audit",
            "protects": {"namespaces": ["prod-*"], "databases": ["Postgres"]},
            "limits": {"minHealty": "most", "actions": {}, "optIn": {"label": "a b", "value": "c"}},
            "windows": {"timeZone": "Europe/Prag", "allow": [7, {"from": "9", "to": "10:00"}]},
            "rules": [{"name": "a", "expression": "blast.nosuch"}],
        });
        let errors = errors(&policy(&spec));
        let fields = errors.iter().map(|it| it.split_once(": ").unwrap().0);
        assert_eq!(
            fields.collect::<Vec<_>>(),
            [
                "spec.enforcment",
                "spec.limits.actions",
                "spec.limits.minHealty",
                "spec.limits.minHealty",
                "spec.limits.optIn.label",
                "spec.protects.databases[0]",
                "spec.protects.namespaces[0]",
                "spec.rules[0].expression",
                "spec.windows.allow[0]",
                "spec.windows.allow[1]",
                "spec.windows.timeZone",
            ]
        );
    }

    #[test]
    fn replaced_value_causes_no_further_errors() {
        let exemption = object(json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption", "metadata": {"name": "e"},
            "spec": {"reasn": "drill", "policies": ["p"], "objects": {"names": ["*"]},
                "permits": ["database.primry"], "primary": "Allowed",
                "from": "today", "until": "2026-11-21T17:00:00Z"},
        }));
        let errors = errors(&exemption);
        let fields = errors.iter().map(|it| it.split_once(": ").unwrap().0);
        assert_eq!(
            fields.collect::<Vec<_>>(),
            ["spec.approvedBy", "spec.from", "spec.permits[0]", "spec.reasn"]
        );
        assert!(errors[2].ends_with("did you mean `database.primary`?"));
    }

    #[test]
    fn null_field_counts_as_absent() {
        let spec = json!({"protects": null, "limits": {"protected": null}});
        assert_eq!(errors(&policy(&spec)), [""; 0]);
    }

    #[test]
    fn number_of_errors_is_bounded() {
        let spec: Value = (0..5000).map(|it| (format!("x{it}"), it)).collect();
        assert_eq!(errors(&policy(&spec)).len(), 100);
    }

    #[test]
    fn name_is_required() {
        let mut nameless = policy(&json!({})).value().clone();
        nameless["metadata"] = json!({"generateName": "production-"});
        let problem = read::<Value>(&object(nameless)).unwrap_err();
        assert_eq!(problem.field, "metadata.name");
    }
}
