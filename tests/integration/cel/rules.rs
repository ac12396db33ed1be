//! Variables and fields of rules: each has an example, and each example is a rule that can be
//! evaluated.

use std::collections::BTreeSet;

use firebreak::base::object::Object;
use firebreak::base::request::{Request, RequestDetails, ResourceRef, User};
use firebreak::cel::Type;
use firebreak::chaos;
use firebreak::guard::blast::measure;
use firebreak::guard::policy::PolicySet;
use firebreak::guard::policy::rules::{
    RuleInputs, SHAPES, VARIABLES, environment, evaluate_expression,
};
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

use crate::support::objects::{blast_radius_policy, object};
use crate::support::world::World;

/// Returns the parent type, name and example of every declared field and variable.
fn declared() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    let fields = SHAPES.iter().flat_map(|shape| {
        let fields = shape.fields.iter();
        fields.map(|field| (shape.name, field.name, field.example))
    });
    fields.chain(VARIABLES.iter().map(|it| ("", it.name, it.example)))
}

#[test]
fn every_example_is_a_bool_expression_that_uses_its_field() {
    let environment = environment();
    for (shape, name, example) in declared() {
        let program = environment.compile(example);
        let program = program.unwrap_or_else(|e| panic!("{shape}.{name}: {example}\n{e}"));
        assert_eq!(*program.output(), Type::Bool, "{shape}.{name}: {example}");
        assert!(example.contains(name), "{shape}.{name}: {example}");
    }
}

#[test]
fn declarations_are_unique_and_documented() {
    let mut names = BTreeSet::new();
    for (shape, name, _) in declared() {
        assert!(names.insert((shape, name)), "{shape}.{name} is declared twice");
    }
    let description = SHAPES.iter().map(|shape| (shape.name, shape.says));
    let fields = SHAPES.iter().flat_map(|shape| shape.fields).chain(VARIABLES);
    for (name, description) in description.chain(fields.map(|it| (it.name, it.says))) {
        assert!(
            description.ends_with('.') && !description.starts_with(' '),
            "{name}: {description:?}"
        );
    }
}

const NOW: &str = "2026-11-24T12:00:00Z";

/// Returns an inventory with as many fields populated as possible.
fn world() -> Inventory {
    let drills = World::from_yaml(
        r#"
- apiVersion: v1
  kind: Namespace
  metadata:
    name: drills
    labels: {team: sre}
    annotations: {on-call: sre}
    uid: 0d9ad1f3
    resourceVersion: "7"
    creationTimestamp: "2026-01-01T00:00:00Z"
  spec: {finalizers: [kubernetes]}
  status: {phase: Active, conditions: []}
- apiVersion: chaos-mesh.org/v1alpha1
  kind: PodChaos
  metadata: {name: background-load, namespace: drills}
  spec: {action: pod-failure, mode: one, selector: {namespaces: [percona]}}
"#,
    );
    World::new([World::example().objects, drills.objects].concat()).live_inventory()
}

/// Returns experiments that together populate every field.
fn experiments() -> Vec<Object> {
    World::from_yaml(r#"
- apiVersion: chaos-mesh.org/v1alpha1
  kind: Schedule
  metadata: {name: drill-1, namespace: drills, labels: {team: sre}}
  spec:
    schedule: "0 3 * * *"
    type: PodChaos
    podChaos: {action: pod-kill, mode: fixed, value: "2", gracePeriod: 5, selector: {namespaces: [percona]}}
- apiVersion: chaos-mesh.org/v1alpha1
  kind: NetworkChaos
  metadata: {name: drill-2, namespace: drills}
  spec:
    action: loss
    loss: {loss: "15"}
    mode: one
    duration: 5m
    selector: {namespaces: [percona, cnpg-test]}
- apiVersion: litmuschaos.io/v1alpha1
  kind: ChaosEngine
  metadata: {name: drill-3, namespace: drills}
  spec:
    engineState: active
    chaosServiceAccount: litmus-admin
    experiments: [{name: node-drain, spec: {components: {env: [{name: TARGET_NODE, value: worker1}]}}}]
"#).to_objects()
}

fn request(object: &Object) -> Request {
    let user = User {
        groups: vec!["sre".to_owned()],
        uid: "1".to_owned(),
        extra: [("scopes".to_owned(), vec!["all".to_owned()])].into(),
        ..User::named("engineer")
    };
    let resource = ResourceRef {
        group: "chaos-mesh.org".to_owned(),
        version: "v1alpha1".to_owned(),
        resource: "podchaos".to_owned(),
    };
    Request {
        wording: RequestDetails {
            resource: Some(resource.clone()),
            request_resource: Some(resource),
            options: json!({"kind": "CreateOptions"}),
            ..RequestDetails::default()
        },
        ..Request::create(object.clone(), user)
    }
}

/// Evaluates an expression for an object in this inventory.
fn evaluate(expression: &str, object: &Object, world: &Inventory) -> Result<Value, String> {
    let experiment = chaos::read(object, world.referenced_objects()).unwrap().unwrap();
    let blast = measure(&experiment, world);
    let request = request(object);
    let now = NOW.parse().unwrap();
    let facts = RuleInputs::for_request(&request, world, now, Ok(&experiment), Ok(&blast));
    evaluate_expression(expression, &facts)
}

#[test]
fn every_example_can_be_evaluated() {
    let world = world();
    for object in experiments() {
        for (shape, name, example) in declared() {
            match evaluate(example, &object, &world) {
                Ok(Value::Bool(_)) => {}
                // These fields are null if unknown, and their examples compare them anyway.
                Err(error)
                    if error.contains("null") && ["lag", "age", "duration"].contains(&name) => {}
                other => panic!("{}: {shape}.{name}: {example}\n{other:?}", object.reference()),
            }
        }
    }
}

#[test]
fn variables_match_their_declared_types() {
    // A record's view produces its actual fields, and its shape declares the allowed ones.
    let world = world();
    for object in experiments() {
        for variable in ["request", "namespaceObject", "experiment", "blast"] {
            let value = evaluate(variable, &object, &world).unwrap();
            let shape = VARIABLES.iter().find(|it| it.name == variable).unwrap().kind;
            assert_type(variable, shape, &value);
        }
    }
}

/// Asserts that `value` has the declared type `kind`.
fn assert_type(path: &str, kind: &str, value: &Value) {
    let inner = |constructor: &str| {
        let rest = kind.strip_prefix(constructor)?.strip_prefix('(')?;
        rest.strip_suffix(')').map(str::to_owned)
    };
    if let Some(item) = inner("list") {
        let items = value.as_array().unwrap_or_else(|| panic!("{path}: {value}"));
        return items.iter().for_each(|it| assert_type(&format!("{path}[]"), &item, it));
    }
    if let Some(entries) = inner("map") {
        let (_, kind) = entries.split_once(", ").unwrap();
        let map = value.as_object().unwrap_or_else(|| panic!("{path}: {value}"));
        return map.iter().for_each(|(key, it)| assert_type(&format!("{path}.{key}"), kind, it));
    }
    let is_valid = match kind {
        "dyn" => true,
        "bool" => value.is_boolean(),
        "int" => value.is_i64(),
        "string" => value.is_string(),
        "duration" | "timestamp" => value.is_null() || value.is_string(),
        shape => {
            let shape = SHAPES.iter().find(|it| it.name == shape);
            let shape = shape.unwrap_or_else(|| panic!("{path}: unknown type {kind}"));
            for (name, value) in value.as_object().into_iter().flatten() {
                let field = shape.fields.iter().find(|it| it.name == *name);
                let field = field.unwrap_or_else(|| panic!("{path}.{name} is not declared"));
                assert_type(&format!("{path}.{name}"), field.kind, value);
            }
            value.is_object() || value.is_null()
        }
    };
    assert!(is_valid, "{path} is not of type {kind}: {value}");
}

fn policy(spec: &Value) -> Object {
    object(blast_radius_policy("production", spec))
}

fn compile_errors(spec: &Value) -> String {
    let errors = PolicySet::compile(&[policy(spec)]).unwrap_err();
    let messages: Vec<String> = errors.iter().map(ToString::to_string).collect();
    messages.join("\n")
}

#[test]
fn expression_length_and_nesting_are_limited() {
    let rule = |expression: String| json!({"rules": [{"name": "a", "expression": expression}]});
    let long = |padding: usize| format!("true{}", " ".repeat(padding));
    PolicySet::compile(&[policy(&rule(long(16 * 1024 - 4)))]).unwrap();
    assert!(
        compile_errors(&rule(long(16 * 1024 - 3))).contains("spec.rules[0].expression: rule \"a\"")
    );
    let deep = |depth: usize| format!("{}true", "!".repeat(depth));
    compile_errors(&rule(deep(10_000)));
    compile_errors(&rule(format!("{}true{}", "(".repeat(5000), ")".repeat(5000))));
}

#[test]
fn nesting_limit_includes_referenced_variables() {
    let chain = |length: usize| {
        let step = |index: usize| {
            let before = index.checked_sub(1);
            let nested = |before| format!("[1].map(a, variables.v{before}.size() + 1)");
            let expression = before.map_or_else(|| "[1]".to_owned(), nested);
            json!({"name": format!("v{index}"), "expression": expression})
        };
        let variables: Vec<Value> = (0..length).map(step).collect();
        let last = length - 1;
        let rule = format!("variables.v{last} != []");
        json!({"variables": variables, "rules": [{"name": "a", "expression": rule}]})
    };
    PolicySet::compile(&[policy(&chain(20))]).unwrap();
    let message = compile_errors(&chain(64));
    assert!(message.contains("levels deep, including the variables it reads"), "{message}");
}

#[test]
fn policy_lists_are_limited_to_64_entries() {
    let many = |length: usize| {
        let each = (0..length).map(|it| json!({"name": format!("a{it}"), "expression": "true"}));
        json!(each.collect::<Vec<_>>())
    };
    for list in ["variables", "rules", "matchConditions"] {
        PolicySet::compile(&[policy(&json!({list: many(64)}))]).unwrap();
        let message = compile_errors(&json!({list: many(65)}));
        assert!(
            message.ends_with(&format!("spec.{list}: 65 entries, expected at most 64")),
            "{message}"
        );
    }
}

#[test]
fn rules_see_conditions_nodes_and_both_sides_of_a_partition() {
    let all = World::from_yaml(r#"
- apiVersion: v1
  kind: Namespace
  metadata: {name: drills}
  status:
    conditions: [{type: A, status: "True", reason: B, message: c, lastTransitionTime: "2026-01-01T00:00:00Z"}]
- {apiVersion: v1, kind: Node, metadata: {name: worker1, labels: {topology.kubernetes.io/zone: a}}}
- apiVersion: chaos-mesh.org/v1alpha1
  kind: NetworkChaos
  metadata: {name: cut, namespace: drills}
  spec:
    action: partition
    direction: both
    mode: one
    selector: {namespaces: [a]}
    target: {mode: all, selector: {namespaces: [b]}}
"#).to_objects();
    let world = Inventory::from_objects(&all, Origin::Recorded);
    let conditions = evaluate("namespaceObject.status.conditions", &all[2], &world).unwrap();
    assert_eq!(conditions, all[0].value()["status"]["conditions"]);
    let ends = evaluate("experiment.targets.map(it, it.namespaces)", &all[2], &world);
    assert_eq!(ends, Ok(json!([["a"], ["b"]])));
    let labels = json!({"topology.kubernetes.io/zone": "a"});
    let nodes = json!([{"name": "worker1", "zone": "a", "labels": labels}]);
    assert_eq!(evaluate("blast.nodes", &experiments()[2], &world), Ok(nodes));
}

#[test]
fn absent_is_null_and_unavailable_or_too_costly_is_an_error() {
    let node = Object::new(json!({"apiVersion": "v1", "kind": "Node"})).unwrap();
    let request = request(&node);
    let world = world();
    let reason = "not a chaos object";
    let facts = RuleInputs::for_request(
        &request,
        &world,
        NOW.parse().unwrap(),
        Err(reason.to_owned()),
        Err(reason.to_owned()),
    );
    assert_eq!(evaluate_expression("namespaceObject", &facts), Ok(Value::Null));
    let error = evaluate_expression("experiment.dormant", &facts).unwrap_err();
    assert!(error.starts_with("experiment is unavailable: not a chaos object"), "{error}");
    let slow = "lists.range(2000).all(a, lists.range(2000).all(b, a + b >= 0))";
    assert_eq!(evaluate_expression(slow, &facts).unwrap_err(), "cost limit exceeded");
}
