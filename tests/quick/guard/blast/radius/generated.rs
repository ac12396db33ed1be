//! Objects generated from the chaos tools' own CRDs, covering every kind and every field at any
//! depth, with valid and invalid values. Each object must get a deterministic verdict, and its
//! blast radius must match brute force where that is feasible.

use std::fs;
use std::sync::LazyLock;

use fastrand::Rng;
use firebreak::base::object::Object;
use firebreak::base::request::{Request, User};
use firebreak::base::yaml;
use firebreak::chaos::{Experiment, FaultTarget, read};
use firebreak::cli::inputs::examples::now;
use firebreak::cli::inputs::manifest::ManifestReader;
use firebreak::guard::blast::measure;
use firebreak::guard::judge::{Decision, judge};
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::Inventory;
use serde_json::{Map, Value, json};

use super::case::{Case, Scenario};
use super::compare::BruteForce;
use super::{EXPERIMENTS_PER_SCENARIO, check};
use crate::support::mangle::odd_values;
use crate::support::seeds::{cases, seeds};
use crate::support::source::source;
use crate::support::upstream;

/// A kind defined by a tool's CRD.
struct Crd {
    version: String,
    kind: String,
    /// Schema of its `spec`.
    spec: Value,
}

static CRDS: LazyLock<Vec<Crd>> = LazyLock::new(|| {
    let root = upstream::require();
    let folders = ["chaos-mesh", "litmus", "argo"].map(|tool| root.join(tool).join("crds"));
    let files = folders.iter().flat_map(|it| fs::read_dir(it).unwrap());
    let mut files: Vec<_> = files.map(|it| it.unwrap().path()).collect();
    files.sort();
    let yaml = |path: &&std::path::PathBuf| path.extension().is_some_and(|it| it == "yaml");
    let texts = files.iter().filter(yaml).map(fs::read_to_string);
    texts.flat_map(|text| parse_crds(&text.unwrap())).collect()
});

fn parse_crds(text: &str) -> Vec<Crd> {
    let documents = yaml::read(text, usize::MAX).into_iter().flatten();
    let crd = |document: yaml::Document| {
        let spec = &document.value["spec"];
        let version = &spec["versions"][0];
        let schema = version.pointer("/schema/openAPIV3Schema/properties/spec")?;
        Some(Crd {
            version: format!("{}/{}", spec["group"].as_str()?, version["name"].as_str()?),
            kind: spec["names"]["kind"].as_str()?.to_owned(),
            spec: schema.clone(),
        })
    };
    documents.filter_map(crd).collect()
}

/// Typical JSON values by field name, used most of the time. Without them few objects would hit
/// anything.
const TYPICAL_VALUES: [(&str, &[&str]); 19] = [
    ("appinfo", &[r#"{"appns": "a", "applabel": "app=x", "appkind": "statefulset"}"#]),
    ("children", &[r#"["step"]"#, r#"["step", "entry"]"#, "[]"]),
    ("chaosServiceAccount", &[r#""litmus-admin""#]),
    ("deadline", &[r#""10m""#, r#""1s""#]),
    ("duration", &[r#""30s""#, r#""5m""#, r#""0s""#, r#""""#]),
    ("engineState", &[r#""active""#, r#""active""#, r#""stop""#]),
    ("entry", &[r#""entry""#]),
    ("entrypoint", &[r#""entry""#]),
    (
        "experiments",
        &[
            r#"[{"name": "pod-delete"}]"#,
            r#"[{"name": "node-drain"}]"#,
            r#"[{"name": "pod-network-loss", "spec": {"components": {"env": [{"name": "PODS_AFFECTED_PERC", "value": "50"}]}}}]"#,
        ],
    ),
    ("labelSelectors", &[r#"{"app": "x"}"#, r#"{"app": "y"}"#, "{}"]),
    (
        "mode",
        &[r#""one""#, r#""all""#, r#""fixed""#, r#""fixed-percent""#, r#""random-max-percent""#],
    ),
    ("name", &[r#""entry""#, r#""step""#, r#""x""#]),
    ("namespaces", &[r#"["a"]"#, r#"["a", "b"]"#, "[]", r#"["a", "a"]"#]),
    ("podPhaseSelectors", &[r#"["Running"]"#, "[]"]),
    ("pods", &[r#"{"a": ["x-0", "y-1"]}"#, "{}"]),
    ("schedule", &[r#""* * * * *""#, r#""@every 1h""#, r#""0 2 * * 1""#]),
    (
        "templateType",
        &[r#""Serial""#, r#""Parallel""#, r#""PodChaos""#, r#""NetworkChaos""#, r#""Suspend""#],
    ),
    ("type", &[r#""PodChaos""#, r#""NetworkChaos""#, r#""StressChaos""#, r#""Workflow""#]),
    ("value", &[r#""1""#, r#""2""#, r#""50""#, r#""100""#]),
];

/// Values for all other string and number fields.
const STRINGS: [&str; 8] = ["", "x", "a", "app=x", "1", "10ms", "all", "100%"];
const NUMBERS: [i64; 7] = [0, 1, 2, 50, 100, -1, i64::MAX];

/// Approximate maximum number of values in an object.
const MAX_VALUES: usize = 400;

/// Fills in a schema with random values.
struct Generator<'r> {
    rng: &'r mut Rng,
    /// Number of values that may still be generated.
    budget: usize,
}

impl Generator<'_> {
    fn one_of<'a, T>(&mut self, all: &'a [T]) -> &'a T {
        &all[self.rng.usize(..all.len())]
    }

    fn value(&mut self, key: &str, schema: &Value) -> Value {
        self.budget = self.budget.saturating_sub(1);
        let kind = schema["type"].as_str().unwrap_or("object");
        let typical = TYPICAL_VALUES.iter().find(|(name, _)| *name == key);
        match (self.rng.u8(..64), typical, schema["enum"].as_array()) {
            (0, _, _) => self.one_of(&odd_values()).clone(),
            (1..56, Some((_, contents)), _) if has_type(contents[0], kind) => {
                serde_json::from_str::<Value>(self.one_of::<&str>(contents)).unwrap()
            }
            (_, _, Some(permitted)) => self.one_of(permitted).clone(),
            _ => self.any(key, kind, schema),
        }
    }

    fn any(&mut self, key: &str, kind: &str, schema: &Value) -> Value {
        match kind {
            "array" => {
                let length = self.rng.usize(..3);
                let items = (0..length).map(|_| self.value(key, &schema["items"]));
                items.collect()
            }
            "boolean" => json!(self.rng.bool()),
            "integer" | "number" => json!(self.one_of(&NUMBERS)),
            "string" => json!(self.one_of(&STRINGS)),
            _ => self.map(schema),
        }
    }

    fn map(&mut self, schema: &Value) -> Value {
        let none = Map::new();
        let fields = schema["properties"].as_object().unwrap_or(&none);
        let required = schema["required"].as_array();
        let required = |key: &String| required.is_some_and(|it| it.iter().any(|it| it == key));
        let mut map = Map::new();
        for (key, schema) in fields {
            let one_in = if fields.len() > 12 { 8 } else { 3 };
            if required(key) || self.budget > 0 && self.rng.u8(..one_in) == 0 {
                map.insert(key.clone(), self.value(key, schema));
            }
        }
        self.add_typed_field(&mut map, fields);
        if self.rng.u8(..64) == 0 {
            let unknown = *self.one_of(&["scheduler", "labelSelector", "x"]);
            map.insert(unknown.to_owned(), json!({"cron": "@every 1m"}));
        }
        Value::Object(map)
    }

    /// Adds the field that `type` or `templateType` selects in Schedules and workflow steps.
    fn add_typed_field(&mut self, map: &mut Map<String, Value>, fields: &Map<String, Value>) {
        let kind = ["type", "templateType"].iter().find_map(|key| map.get(*key));
        let Some(kind) = kind.and_then(Value::as_str) else {
            return;
        };
        let field = fields.iter().find(|(key, _)| key.eq_ignore_ascii_case(kind));
        if let (Some((key, schema)), true) = (field, self.budget > 0) {
            let value = self.value(key, schema);
            map.insert(key.clone(), value);
        }
    }
}

/// Whether the JSON in `text` has the schema type `kind`.
fn has_type(text: &str, kind: &str) -> bool {
    let first = match kind {
        "string" => '"',
        "array" => '[',
        _ => '{',
    };
    text.starts_with(first)
}

fn generate_object(rng: &mut Rng) -> Object {
    let crd = &CRDS[rng.usize(..CRDS.len())];
    let mut generator = Generator { rng, budget: MAX_VALUES };
    let spec = generator.value("spec", &crd.spec);
    let value = json!({"apiVersion": crd.version, "kind": crd.kind,
        "metadata": {"name": "chaos", "namespace": "a"}, "spec": spec});
    Object::new(value).unwrap()
}

/// Whether the experiment is simple enough for brute force.
fn is_small(experiment: &Experiment) -> bool {
    let faults = &experiment.faults;
    let is_supported = |aim: &FaultTarget| !matches!(aim, FaultTarget::Isolation(_));
    (1..=3).contains(&faults.len()) && faults.iter().all(|fault| is_supported(&fault.aim))
}

/// Returns the decision, and asserts that the verdict is deterministic.
fn judge_twice(object: &Object, inventory: &Inventory, policies: &PolicySet) -> Decision {
    let request = Request::create(object.clone(), User::default());
    let verdict = judge(inventory, policies, &request, now());
    let again = judge(inventory, policies, &request, now());
    assert_eq!(verdict, again, "{}", object.value());
    verdict.decision
}

#[test]
#[ignore = "needs upstream"]
fn generated_objects_get_a_verdict_and_match_brute_force() {
    assert!(!CRDS.is_empty(), "no upstream CRDs found");
    let policies =
        ManifestReader::default().read_text("strict", &source("policies/strict.yaml").text);
    let policies: Vec<Object> = policies.manifests.into_iter().map(|it| it.object).collect();
    let policies = PolicySet::compile(&policies).unwrap();
    let mut denied = 0;
    let mut compared = 0;
    let cases = cases() / 5;
    for seed in seeds(cases.div_ceil(EXPERIMENTS_PER_SCENARIO)) {
        let mut rng = Rng::with_seed(seed);
        let (scenario, inventory) = Scenario::random(&mut rng);
        for _ in 0..EXPERIMENTS_PER_SCENARIO {
            let object = generate_object(&mut rng);
            denied += u64::from(judge_twice(&object, &inventory, &policies) == Decision::Deny);
            let Ok(Some(experiment)) = read(&object, inventory.referenced_objects()) else {
                continue;
            };
            if is_small(&experiment) {
                compared += 1;
                let found = measure(&experiment, &inventory);
                if BruteForce::new(&experiment, &inventory).check(&found).is_err() {
                    let scenario = scenario.clone();
                    let case = Case { scenario, experiment }.shrink(|case| check(case).is_err());
                    let difference = check(&case).unwrap_err();
                    panic!("seed {seed}: {difference}\n{}\n{}", object.value(), case.describe());
                }
            }
        }
    }
    println!("{cases} objects: {denied} denied, {compared} compared with brute force");
    assert!(denied > cases / 20 && compared > cases / 20, "{denied} {compared}");
}
