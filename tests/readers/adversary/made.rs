//! Generates objects from the CRD of their kind. Values mostly refer to things that exist in the
//! cluster; occasionally a field is not in the CRD, or a value is nonsense.

use std::collections::BTreeMap;

use fastrand::Rng;
use firebreak::yaml;
use serde_json::{Map, Value, json};

use crate::readers::mangled::oddities;

/// Maximum nesting depth of lists and maps.
const DEPTH: usize = 9;

/// A kind of chaos object, with the schema from its CRD.
pub(super) struct Kind {
    pub(super) name: String,
    version: String,
    spec: Value,
}

impl Kind {
    /// Parses the kinds from a file of CRDs.
    pub(super) fn read(text: &str) -> Vec<Self> {
        let documents = yaml::read(text, yaml::LARGEST).into_iter();
        let definitions = documents.filter_map(|it| Some(it.ok()?.value));
        let kind = |definition: Value| {
            let spec = &definition["spec"];
            let version = &spec["versions"][0];
            Self {
                name: spec["names"]["kind"].as_str().unwrap().to_owned(),
                version: [&spec["group"], &version["name"]]
                    .map(|it| it.as_str().unwrap())
                    .join("/"),
                spec: version["schema"]["openAPIV3Schema"]["properties"]["spec"].clone(),
            }
        };
        definitions
            .filter(|it| it["kind"] == "CustomResourceDefinition")
            .map(kind)
            .collect()
    }

    /// Generates a random object of this kind.
    pub(super) fn make(&self, rng: &mut Rng) -> Value {
        json!({"apiVersion": self.version, "kind": self.name,
            "metadata": {"name": "it", "namespace": among(rng, &["db", "web"])},
            "spec": value(rng, "spec", &self.spec, 0)})
    }
}

fn among<T: Copy>(rng: &mut Rng, all: &[T]) -> T {
    all[rng.usize(..all.len())]
}

/// Returns values for the string field `name` that the cluster or a tool recognizes, including
/// spellings from older releases. The CRDs leave most of these fields unconstrained, so without
/// this nothing nested would ever be read.
fn words(name: &str) -> Option<&'static [&'static str]> {
    let words: &'static [&'static str] = match name {
        "namespaces" | "appns" => &["db", "db", "web", "gone", ""],
        "value" => &[
            "1", "2", "3", "34", "50", "100", "0", "-1", "101", "+2", "007", "half", "",
        ],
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
    Some(words)
}

/// Generates a realistic value for the map field `name`, or for the list of expressions.
fn map(rng: &mut Rng, name: &str) -> Option<Value> {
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
            let (key, value) = among(rng, &[("app", "pg"), ("role", "primary"), ("gone", "x")]);
            let operator = among(rng, &["In", "NotIn", "Exists", "DoesNotExist", "Is"]);
            let values = if rng.bool() { vec![value] } else { Vec::new() };
            return Some(json!([{"key": key, "operator": operator, "values": values}]));
        }
        "pods" => {
            let names = ["pg-0", "pg-1", "pg-1", "pg-2", "api-0", "gone"];
            let some = |rng: &mut Rng| (0..rng.usize(..4)).map(|_| among(rng, &names)).collect();
            let some: Vec<&str> = some(rng);
            return Some(json!({among(rng, &["db", "web"]): some}));
        }
        _ => return None,
    };
    let count = rng.usize(..3);
    let some = (0..count).map(|_| among(rng, pairs));
    Some(
        some.collect::<BTreeMap<_, _>>()
            .into_iter()
            .map(|(k, v)| (k.to_owned(), json!(v)))
            .collect(),
    )
}

fn value(rng: &mut Rng, name: &str, schema: &Value, depth: usize) -> Value {
    if rng.usize(..150) == 0 {
        let odd = oddities();
        return odd[rng.usize(..odd.len())].clone();
    }
    if let Some(words) = schema["enum"].as_array() {
        return words[rng.usize(..words.len())].clone();
    }
    let kind = schema["type"].as_str().unwrap_or_default();
    if let Some(words) = words(name).filter(|_| kind == "string") {
        return json!(among(rng, words));
    }
    let whole = kind == "object" || name == "expressionSelectors";
    if let Some(known) = whole.then(|| map(rng, name)).flatten() {
        return known;
    }
    match kind {
        "object" => object(rng, schema, depth),
        "array" => {
            let most = if depth < DEPTH { 3 } else { 1 };
            let count = rng.usize(..most);
            (0..count)
                .map(|_| value(rng, name, &schema["items"], depth + 1))
                .collect()
        }
        "integer" | "number" => json!(among(rng, &[0_i64, 1, 2, 5, 50, 100, -1, i64::MAX])),
        "boolean" => json!(rng.bool()),
        "string" => json!(among(rng, &["", "1", "x", "10s", "100", "db/pg-0", "10%"])),
        _ => json!(rng.u8(..)),
    }
}

fn object(rng: &mut Rng, schema: &Value, depth: usize) -> Value {
    let mut made = Map::new();
    let required = schema["required"].as_array().into_iter().flatten();
    let required: Vec<&str> = required.filter_map(Value::as_str).collect();
    for (name, field) in schema["properties"].as_object().into_iter().flatten() {
        // Optional fields become less likely with depth, or workflows would nest without end.
        let told = if required.contains(&name.as_str()) {
            rng.usize(..60) > 0
        } else {
            depth < DEPTH && rng.usize(..3 + depth) == 0
        };
        if told {
            made.insert(name.clone(), value(rng, name, field, depth + 1));
        }
    }
    if rng.usize(..80) == 0 {
        let name = among(rng, &["scheduler", "Selector", "selector ", "podsSelector"]);
        made.insert(name.to_owned(), json!({"cron": "@every 1m"}));
    }
    made.into()
}
