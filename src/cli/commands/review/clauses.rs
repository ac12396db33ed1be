//! Policies in source form. Compiles them with source locations for errors, and splits them into
//! the limits, windows and rules that violations refer to.

use serde_json::Value;

use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::object::Object;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::Manifest;
use crate::guard::policy::PolicySet;

/// Fields of `limits` that contain nested limits.
const NESTED_LIMITS: [&str; 4] = ["database", "database.backup", "intensity", "maxDurations"];

/// Fields of a policy that list expressions, each with the singular name of an item.
const EXPRESSIONS: [(&str, &str); 3] =
    [("matchConditions", "condition"), ("rules", "rule"), ("variables", "variable")];

/// Limit values, as JSON, that impose no restriction.
const PERMISSIVE: [(&str, &str); 10] = [
    ("database.primaryInRuns", "\"WithHealthyStandby\""),
    ("requireRecognition", "false"),
    ("database.writeStalls", "\"Warn\""),
    ("database.dependencies", "\"Warn\""),
    ("protected", "false"),
    ("respectBudgets", "false"),
    ("database.quorum", "\"Ignore\""),
    ("database.state", "\"Any\""),
    ("database.backup.requirePointInTime", "false"),
    ("database.backup.onUnknown", "\"Allow\""),
];

/// Pairs of a declared limit and a companion limit under whose name its violations can be reported.
const COMPANIONS: [(&str, &str); 9] = [
    ("database.primaryInRuns", "database.primary"),
    ("deletions", "deletions.require"),
    ("deletions", "deletions.secondPerson"),
    ("database", "database.primary"),
    ("database", "database.quorum"),
    ("database.primary", "database.minStandbys"),
    ("database.backup.maxAge", "database.backup.onUnknown"),
    ("database.backup.maxArchiveLag", "database.backup.requirePointInTime"),
    ("database.backup.maxRestoreTestAge", "database.backup.onUnknown"),
];

/// One limit, window, rule or other field of a policy.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Clause {
    /// Name as used in violations: `maxSharePercent`, `windows.allow`, `rule owner`.
    pub(crate) name: String,
    /// Path of the field.
    pub(crate) field: String,
    /// Value of the field.
    pub(crate) value: Value,
}

impl Clause {
    /// Whether the clause can cause a violation.
    #[must_use]
    pub(crate) fn is_restrictive(&self) -> bool {
        let json = self.value.to_string();
        let permits = PERMISSIVE.contains(&(self.name.as_str(), json.as_str()));
        let limit = self.field.starts_with("spec.limits.") && !permits;
        let window = ["windows.allow", "windows.blackouts"].contains(&self.name.as_str());
        limit || window || self.name == "deletions" || self.field.starts_with("spec.rules[")
    }

    /// Whether a violation of `limit` is a violation of this clause.
    #[must_use]
    pub(crate) fn covers(&self, limit: &str) -> bool {
        self.name == limit || COMPANIONS.contains(&(self.name.as_str(), limit))
    }

    /// Returns the type and name of the clause, as shown in violations.
    #[must_use]
    pub(crate) fn title(&self) -> String {
        if self.field.starts_with("spec.limits.") || self.name.starts_with("windows.") {
            limit_title(&self.name)
        } else {
            self.name.clone()
        }
    }
}

/// Prefixes a name from a violation with `limit`, unless it already includes its type, as the names
/// of rules do.
#[must_use]
pub(crate) fn limit_title(limit: &str) -> String {
    let prefix = if limit.contains(' ') { "" } else { "limit " };
    format!("{prefix}{limit}")
}

/// Returns the clauses of a policy in field order. For any other object, returns each field of its
/// `spec`.
#[must_use]
pub(crate) fn clauses(object: &Object) -> Vec<Clause> {
    let mut found = Vec::new();
    let spec = object.value().get("spec").and_then(Value::as_object);
    for (key, value) in spec.into_iter().flatten() {
        let field = format!("spec.{key}");
        let named = EXPRESSIONS.iter().find(|(list, _)| list == key);
        if let (Some((_, prefix)), Value::Array(items)) = (named, value) {
            found.extend(expressions(&field, prefix, items));
        } else if key == "limits" {
            collect_limits("", value, &mut found);
        } else if let ("windows", Value::Object(parts)) = (key.as_str(), value) {
            let parts = parts.iter();
            found.extend(parts.map(|(part, value)| clause(&format!("windows.{part}"), "", value)));
        } else {
            found.push(clause(key, "", value));
        }
    }
    found
}

fn clause(name: &str, parent: &str, value: &Value) -> Clause {
    Clause { name: name.to_owned(), field: format!("spec.{parent}{name}"), value: value.clone() }
}

/// Collects the limits under `parent`, which is a path with a trailing dot.
fn collect_limits(parent: &str, value: &Value, found: &mut Vec<Clause>) {
    for (key, value) in value.as_object().into_iter().flatten() {
        let name = format!("{parent}{key}");
        let empty = value.as_object().is_none_or(serde_json::Map::is_empty);
        if NESTED_LIMITS.contains(&name.as_str()) && !empty {
            collect_limits(&format!("{name}."), value, found);
        } else {
            found.push(clause(&name, "limits.", value));
        }
    }
}

fn expressions(field: &str, prefix: &str, items: &[Value]) -> Vec<Clause> {
    let named = items.iter().enumerate().map(|(index, item)| {
        let name = item.get("name").and_then(Value::as_str).unwrap_or_default();
        let mut value = item.clone();
        if let Some(fields) = value.as_object_mut() {
            fields.remove("name");
        }
        Clause { name: format!("{prefix} {name}"), field: format!("{field}[{index}]"), value }
    });
    named.collect()
}

/// Returns the policies and Exemptions among `manifests`. Identical objects in two files count
/// once, since one file may be a symlink to the other.
#[must_use]
pub(crate) fn select_policies(manifests: &[Manifest]) -> Vec<Manifest> {
    let mut found: Vec<Manifest> = Vec::new();
    for manifest in manifests {
        let object = &manifest.object;
        let is_policy = object.is(GROUP, POLICY) || object.is(GROUP, EXEMPTION);
        if is_policy && found.iter().all(|it| it.object != *object) {
            found.push(manifest.clone());
        }
    }
    found
}

/// Compiles the policies and Exemptions among `manifests`.
///
/// # Errors
/// Returns every problem with its source location.
pub(crate) fn compile(manifests: &[Manifest]) -> Result<PolicySet, Vec<InputFailure>> {
    PolicySet::compile(manifests.iter().map(|it| &it.object)).map_err(|errors| {
        let failures = errors.into_iter().map(|error| {
            // Of two objects with the same name, the second is rejected.
            let mut backwards = manifests.iter().rev();
            let rejected = backwards.find(|it| *it.object.reference() == error.object);
            let position = rejected.map(|it| it.positions.locate(&error.problem.field));
            InputFailure {
                file: rejected.map_or_else(String::new, |it| it.file.clone()),
                line: position.map_or(0, |position| position.line),
                column: position.map_or(0, |position| position.column),
                message: error.to_string(),
            }
        });
        failures.collect()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cli::inputs::manifest::ManifestReader;

    const POLICY: &str = "apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: production}
spec:
  enforcement: Warn
  protects: {databases: ['*']}
  limits:
    maxPods: 3
    respectBudgets: false
    maxDurations: {PodFailure: 5m}
    database: {primary: WithHealthyStandby, backup: {maxAge: 26h}}
  windows: {timeZone: UTC, allow: [{from: '09:00', to: '16:00'}]}
  rules: [{name: owner, expression: 'true'}]
";

    fn parse(text: &str) -> Vec<Manifest> {
        let reading = ManifestReader::default().read_text("policy.yaml", text);
        assert_eq!(reading.failures, []);
        reading.manifests
    }

    #[test]
    fn clause_names_match_violation_names() {
        let clauses = clauses(&parse(POLICY)[0].object);
        let mut restrictive: Vec<String> =
            clauses.iter().filter(|it| it.is_restrictive()).map(Clause::title).collect();
        restrictive.sort();
        let expected = [
            "limit database.backup.maxAge",
            "limit database.primary",
            "limit maxDurations.PodFailure",
            "limit maxPods",
            "limit windows.allow",
            "rule owner",
        ];
        assert_eq!(restrictive, expected);
        let others = clauses.iter().filter(|it| !it.is_restrictive());
        let mut others: Vec<&str> = others.map(|it| it.name.as_str()).collect();
        others.sort_unstable();
        let expected = ["enforcement", "protects", "respectBudgets", "windows.timeZone"];
        assert_eq!(others, expected);
    }

    #[test]
    fn companion_violation_counts_for_the_declared_limit() {
        let clauses = clauses(&parse(POLICY)[0].object);
        let covering = |limit: &str| {
            let found = clauses.iter().filter(|it| it.covers(limit));
            found.map(|it| it.name.clone()).collect::<Vec<_>>()
        };
        assert_eq!(covering("database.minStandbys"), ["database.primary"]);
        assert_eq!(covering("database.backup.onUnknown"), ["database.backup.maxAge"]);
        assert_eq!(covering("maxDuration"), Vec::<String>::new());
    }

    #[test]
    fn compile_errors_have_source_locations() {
        let twice = format!("{POLICY}---\n{}", POLICY.replace("maxPods: 3", "maxPods: many"));
        let failures = compile(&parse(&twice)).unwrap_err();
        assert_eq!(failures[0].line, 22, "{failures:?}");
        let failures = compile(&parse(&format!("{POLICY}---\n{POLICY}"))).unwrap_err();
        assert!(failures[0].to_string().starts_with("policy.yaml:17:"));
        assert_eq!(select_policies(&parse(&format!("{POLICY}---\n{POLICY}"))).len(), 1);
    }
}
