//! Runs the injection of backups on a test world, and checks what holds for every injection.

use std::fmt::Write as _;

use firebreak::backup::{
    self, ClusterLookup, Defaults, Injection, InjectionContext, MAX_WARNING_LEN, SecretState,
};
use firebreak::base::object::Object;
use firebreak::base::request::Request;
use serde_json::{Map, Value, json};

use super::objects::{namespace, object};
use super::world::World;

/// Answers what injection looks up, from a world.
#[derive(Debug, Clone, Default)]
pub(crate) struct Lookup {
    pub(crate) world: World,
    /// Whether the storage of the BackupDefaults has not been verified.
    pub(crate) unreached: bool,
}

impl Lookup {
    pub(crate) fn new(world: World) -> Self {
        Self { world, unreached: false }
    }

    fn of_kind(&self, group: &str, kind: &str) -> Vec<Object> {
        let values = self.world.objects.iter().filter(|value| value["kind"] == kind);
        values.cloned().map(object).filter(|found| found.is(group, kind)).collect()
    }
}

impl ClusterLookup for Lookup {
    /// A namespace that the world lacks exists too, without labels.
    fn namespace(&self, name: &str) -> Option<Object> {
        let mut namespaces = self.of_kind("", "Namespace").into_iter();
        let found = namespaces.find(|found| found.reference().name == name);
        Some(found.unwrap_or_else(|| object(namespace(name))))
    }

    fn objects(&self, group: &str, kind: &str, namespace: &str) -> Option<Vec<Object>> {
        let mut objects = self.of_kind(group, kind);
        objects.retain(|found| namespace.is_empty() || found.reference().namespace == namespace);
        Some(objects)
    }

    /// A Secret without a namespace is in every namespace.
    fn secret(&self, namespace: &str, name: &str) -> SecretState {
        let found = self.of_kind("", "Secret").into_iter().find(|secret| {
            let reference = secret.reference();
            reference.name == name && ["", namespace].contains(&reference.namespace.as_str())
        });
        let Some(secret) = found else {
            return SecretState::Absent;
        };

        let data = secret.value()["data"].as_object();
        SecretState::Present(data.into_iter().flat_map(Map::keys).cloned().collect())
    }

    fn is_reachable(&self, _: &str) -> bool {
        !self.unreached
    }
}

/// Returns the patterns that match operator ServiceAccounts.
pub(crate) fn operator_accounts() -> Vec<String> {
    vec!["system:serviceaccount:*:*-operator".to_owned()]
}

/// Builds a JSON schema from lines of the form `path: type`.
pub(crate) fn schema_from_lines(text: &str) -> Option<Value> {
    if text.trim() == "none" {
        return None;
    }
    let mut root = json!({"type": "object"});
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        let (path, kind) = line.split_once(": ").unwrap_or_else(|| panic!("{line}"));
        let mut at = &mut root;
        for part in path.trim().split('.') {
            let name = part.trim_end_matches(['!', '[', ']', '{', '}']);
            if part.ends_with('!') {
                let required = at.as_object_mut().unwrap().entry("required");
                required.or_insert(json!([])).as_array_mut().unwrap().push(json!(name));
            }
            at = &mut at["properties"][name];
            if part.ends_with("[]") {
                at["type"] = json!("array");
                at = &mut at["items"];
            } else if part.ends_with("{}") {
                at["type"] = json!("object");
                at = &mut at["additionalProperties"];
            }
            if at["type"].is_null() {
                *at = json!({"type": "object"});
            }
        }
        let (kind, variants) = kind.split_once('=').unwrap_or((kind, ""));
        at["type"] = json!(kind.trim());
        if !variants.is_empty() {
            at["enum"] = variants.split_whitespace().collect();
        }
    }
    Some(root)
}

/// Renders the patch and messages in the format of `text expected`.
pub(crate) fn render_injection(injection: &Injection) -> String {
    let mut text = String::new();
    for operation in json!(injection.patch).as_array().unwrap() {
        let [op, path] = ["op", "path"].map(|key| operation[key].as_str().unwrap());
        writeln!(text, "{op} {path}").unwrap();
        let yaml = operation.get("value").map(without_recorded_values);
        let yaml = yaml.map(|it| serde_saphyr::to_string(&it).unwrap());
        let yaml = yaml.unwrap_or_default();
        for line in yaml.trim_end().lines() {
            writeln!(text, "  {line}").unwrap();
        }
    }
    for warning in &injection.warnings {
        assert!(warning.len() <= MAX_WARNING_LEN && !warning.contains('\n'), "{warning}");
        writeln!(text, "warning: {warning}").unwrap();
    }
    if let Some(left) = &injection.left {
        writeln!(text, "left: {}", left.why.name()).unwrap();
    }
    text
}

/// Shortens firebreak's annotation, which repeats the injected values. Other values are unchanged.
fn without_recorded_values(value: &Value) -> Value {
    let record = value.as_str().map(serde_json::from_str::<Map<_, _>>);
    let Some(Ok(mut record)) = record else {
        return value.clone();
    };
    record.remove("spec");
    json!(json!(record).to_string())
}

/// Runs injection, and asserts that it is deterministic, idempotent, and changes only missing
/// fields and those that were injected earlier.
pub(crate) fn inject_checked(
    request: &Request,
    defaults: &Defaults,
    context: &InjectionContext<'_>,
) -> Injection {
    let injection = backup::inject(request, defaults, context);
    assert_eq!(
        injection,
        backup::inject(request, defaults, context),
        "injection is not deterministic"
    );
    let object = request.object.as_ref().unwrap();
    let after = injection.applied(object).expect("patch should apply");
    let earlier = injected_pointers(request.old_object.as_ref().unwrap_or(object));
    assert_only_adds(object.value(), &after, "", &earlier);
    let mut again = request.clone();
    again.object = Some(Object::new(after).unwrap());
    let again = backup::inject(&again, defaults, context);
    assert!(again.patch.is_empty(), "injection is not idempotent: {}", render_injection(&again));
    injection
}

fn injected_pointers(database: &Object) -> Vec<String> {
    let record = database.annotation(backup::ANNOTATION).unwrap_or_default();
    let record: Value = serde_json::from_str(record).unwrap_or_default();
    serde_json::from_value(record["added"].clone()).unwrap_or_default()
}

/// Asserts that every value in `before` is unchanged in `after`, except empty ones, firebreak's
/// annotation, and the fields at the pointers `injected`.
fn assert_only_adds(before: &Value, after: &Value, path: &str, injected: &[String]) {
    match before {
        _ if injected.iter().any(|it| it == path) => {}
        Value::Null => {}
        _ if [json!([]), json!({})].contains(before) && (after.is_array() || after.is_object()) => {
        }
        Value::Object(map) if !map.is_empty() => {
            for (key, value) in map.iter().filter(|(key, _)| *key != backup::ANNOTATION) {
                assert_only_adds(value, &after[key], &format!("{path}/{key}"), injected);
            }
        }
        Value::Bool(_)
        | Value::Number(_)
        | Value::String(_)
        | Value::Array(_)
        | Value::Object(_) => {
            assert_eq!(before, after, "{path}");
        }
    }
}
