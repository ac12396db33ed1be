//! Generates objects from the CRD of their kind. Values mostly refer to things that exist in the
//! cluster; occasionally a field is not in the CRD, or a value is nonsense.

use std::collections::BTreeMap;

use fastrand::Rng;
use firebreak::base::yaml;
use serde_json::{Map, Value, json};

use crate::support::mangle::odd_values;

/// Maximum nesting depth of lists and maps.
const MAX_DEPTH: usize = 9;

/// A kind of chaos object, with the schema from its CRD.
pub(super) struct Kind {
    pub(super) name: String,
    version: String,
    spec: Value,
}

impl Kind {
    /// Parses the kinds from a file of CRDs.
    pub(super) fn read(text: &str) -> Vec<Self> {
        let documents = yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter();
        let crds = documents.filter_map(|it| Some(it.ok()?.value));
        let kind = |crd: Value| {
            let spec = &crd["spec"];
            let version = &spec["versions"][0];
            Self {
                name: spec["names"]["kind"].as_str().unwrap().to_owned(),
                version: [&spec["group"], &version["name"]]
                    .map(|it| it.as_str().unwrap())
                    .join("/"),
                spec: version["schema"]["openAPIV3Schema"]["properties"]["spec"].clone(),
            }
        };
        crds.filter(|it| it["kind"] == "CustomResourceDefinition").map(kind).collect()
    }

    /// Generates a random object of this kind.
    pub(super) fn generate(&self, rng: &mut Rng) -> Value {
        json!({"apiVersion": self.version, "kind": self.name,
            "metadata": {"name": "it", "namespace": one_of(rng, &["db", "web"])},
            "spec": value(rng, "spec", &self.spec, 0)})
    }
}

fn one_of<T: Copy>(rng: &mut Rng, all: &[T]) -> T {
    all[rng.usize(..all.len())]
}

/// Returns values for the string field `name` that the cluster or a tool recognizes, including
/// spellings from older releases. The CRDs leave most of these fields unconstrained, so without
/// this nothing nested would ever be read.
fn typical_strings(name: &str) -> Option<&'static [&'static str]> {
    let choices: &'static [&'static str] = match name {
        "namespaces" | "appns" => &["db", "db", "web", "gone", ""],
        "value" => &["1", "2", "3", "34", "50", "100", "0", "-1", "101", "+2", "007", "half", ""],
        "duration" | "deadline" => &["30s", "5m", "1h30m", "90s", "2m", "0", "", "1d", "-5m"],
        "nodes" => &["node-0", "node-1", "node-2", "gone"],
        "podPhaseSelectors" => &["Running", "!Running", "Succeeded", "Pending", "running"],
        "applabel" => &["app=pg", "app=api", "role=primary", "app in (pg)", ""],
        "appkind" => &["statefulset", "statefulset", "deployment", ""],
        "engineState" => &["active", "active", "stop", ""],
        "containerNames" => &["main", "gone"],
        "schedule" => &["@every 1m", "*/5 * * * *", "0 3 * * 1", "@hourly", "* * *"],
        "type" | "templateType" => &[
            "PodChaos",
            "PodChaos",
            "NetworkChaos",
            "StressChaos",
            "IOChaos",
            "Workflow",
            "Schedule",
            "Serial",
            "Parallel",
            "Suspend",
            "podChaos",
        ],
        "entry" | "children" | "templateName" => &["a", "a", "b", "gone"],
        "name" => &[
            "a",
            "a",
            "a",
            "b",
            "pod-delete",
            "container-kill",
            "node-drain",
            "pod-network-partition",
            "generic/pod-delete",
            "TARGET_PODS",
            "TARGET_POD",
            "TARGET_NODES",
            "PODS_AFFECTED_PERC",
            "APP_AFFECT_PERC",
            "TOTAL_CHAOS_DURATION",
        ],
        _ => return None,
    };
    Some(choices)
}

/// Generates a realistic value for the map field `name`, or for the list of expressions.
fn typical_map(rng: &mut Rng, name: &str) -> Option<Value> {
    let pairs: &[(&str, &str)] = match name {
        "labelSelectors" | "annotationSelectors" => &[
            ("app", "pg"),
            ("app", "pg"),
            ("app", "api"),
            ("app", "job"),
            ("role", "primary"),
            ("role", "replica"),
            ("role", ""),
        ],
        "nodeSelectors" => &[("disk", "ssd"), ("disk", "none")],
        "fieldSelectors" => &[
            ("metadata.name", "pg-0"),
            ("metadata.namespace", "db"),
            ("spec.nodeName", "node-1"),
            ("status.phase", "Running"),
            ("spec.foo", "x"),
        ],
        "expressionSelectors" => {
            let (key, value) = one_of(rng, &[("app", "pg"), ("role", "primary"), ("gone", "x")]);
            let operator = one_of(rng, &["In", "NotIn", "Exists", "DoesNotExist", "Is"]);
            let values = if rng.bool() { vec![value] } else { Vec::new() };
            return Some(json!([{"key": key, "operator": operator, "values": values}]));
        }
        "pods" => {
            let names = ["pg-0", "pg-1", "pg-1", "pg-2", "api-0", "gone"];
            let some = |rng: &mut Rng| (0..rng.usize(..4)).map(|_| one_of(rng, &names)).collect();
            let some: Vec<&str> = some(rng);
            return Some(json!({one_of(rng, &["db", "web"]): some}));
        }
        _ => return None,
    };
    let count = rng.usize(..3);
    let some = (0..count).map(|_| one_of(rng, pairs));
    Some(
        some.collect::<BTreeMap<_, _>>()
            .into_iter()
            .map(|(k, v)| (k.to_owned(), json!(v)))
            .collect(),
    )
}

fn value(rng: &mut Rng, name: &str, schema: &Value, depth: usize) -> Value {
    if rng.usize(..150) == 0 {
        let odd = odd_values();
        return odd[rng.usize(..odd.len())].clone();
    }
    if let Some(choices) = schema["enum"].as_array() {
        return choices[rng.usize(..choices.len())].clone();
    }
    let kind = schema["type"].as_str().unwrap_or_default();
    if let Some(choices) = typical_strings(name).filter(|_| kind == "string") {
        return json!(one_of(rng, choices));
    }
    let is_composite = kind == "object" || name == "expressionSelectors";
    if let Some(typical) = is_composite.then(|| typical_map(rng, name)).flatten() {
        return typical;
    }
    match kind {
        "object" => object(rng, schema, depth),
        "array" => {
            let max = if depth < MAX_DEPTH { 3 } else { 1 };
            let count = rng.usize(..max);
            (0..count).map(|_| value(rng, name, &schema["items"], depth + 1)).collect()
        }
        "integer" | "number" => json!(one_of(rng, &[0_i64, 1, 2, 5, 50, 100, -1, i64::MAX])),
        "boolean" => json!(rng.bool()),
        "string" => json!(one_of(rng, &["", "1", "x", "10s", "100", "db/pg-0", "10%"])),
        _ => json!(rng.u8(..)),
    }
}

fn object(rng: &mut Rng, schema: &Value, depth: usize) -> Value {
    let mut fields = Map::new();
    let required = schema["required"].as_array().into_iter().flatten();
    let required: Vec<&str> = required.filter_map(Value::as_str).collect();
    for (name, field) in schema["properties"].as_object().into_iter().flatten() {
        // Optional fields become less likely with depth, or workflows would nest without end.
        let include = if required.contains(&name.as_str()) {
            rng.usize(..60) > 0
        } else {
            depth < MAX_DEPTH && rng.usize(..3 + depth) == 0
        };
        if include {
            fields.insert(name.clone(), value(rng, name, field, depth + 1));
        }
    }
    if rng.usize(..80) == 0 {
        let name = one_of(rng, &["scheduler", "Selector", "selector ", "podsSelector"]);
        fields.insert(name.to_owned(), json!({"cron": "@every 1m"}));
    }
    fields.into()
}
