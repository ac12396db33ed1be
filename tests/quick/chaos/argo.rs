//! Oversized and recursive Argo Workflows: reading always terminates, and never overlooks chaos.

use firebreak::base::object::Object;
use firebreak::chaos;
use firebreak::chaos::{Experiment, ReferencedObjects, Unreadable};
use serde_json::{Value, json};

const KILL: &str = "{apiVersion: chaos-mesh.org/v1alpha1, kind: PodChaos, \
    metadata: {name: k, namespace: db}, \
    spec: {action: pod-kill, mode: one, selector: {namespaces: [db]}}}";

fn read(spec: &Value) -> Result<Option<Experiment>, Unreadable> {
    let object = Object::new(json!({
        "apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow",
        "metadata": {"name": "x", "namespace": "db"}, "spec": spec
    }));
    chaos::read(&object.unwrap(), ReferencedObjects::NONE)
}

fn kill(name: &str) -> Value {
    json!({"name": name, "resource": {"action": "create", "manifest": KILL}})
}

#[test]
fn chaos_after_too_many_templates_is_rejected() {
    let suspend = |index| json!({"name": format!("t{index}"), "suspend": {}});
    let mut templates: Vec<Value> = (0..20_000).map(suspend).collect();
    assert_eq!(read(&json!({"templates": templates})), Ok(None));
    templates.push(kill("last"));
    let error = read(&json!({"templates": templates})).unwrap_err();
    assert_eq!(error.found, "too large to analyze");
}

#[test]
fn chaos_is_found_deep_inside_another_object() {
    let deep = (0..100).fold(json!(KILL), |inner, _| json!([inner]));
    let manifest = json!({
        "apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "c"}, "data": deep
    });
    let apply = json!({"action": "create", "manifest": manifest.to_string()});
    let spec = json!({"templates": [{"name": "a", "resource": apply}]});
    let experiment = read(&spec).unwrap().unwrap();
    assert_eq!(experiment.faults.len(), 1);
}

#[test]
fn nested_loops_are_rejected_as_too_large() {
    let items: Vec<u32> = (0..60).collect();
    let level = |index: u32| {
        let parameters = json!([{"name": "p", "value": "{{inputs.parameters.p}}-{{item}}"}]);
        json!({
            "name": format!("t{index}"),
            "inputs": {"parameters": [{"name": "p", "default": "x"}]},
            "steps": [[{
                "name": "s", "template": format!("t{}", index + 1), "withItems": items,
                "arguments": {"parameters": parameters}
            }]]
        })
    };
    let mut templates: Vec<Value> = (0..4).map(level).collect();
    templates.push(kill("t4"));
    let error = read(&json!({"entrypoint": "t0", "templates": templates})).unwrap_err();
    assert_eq!(error.found, "too large to analyze");
}

#[test]
fn exponential_parameter_expansion_is_rejected() {
    let doubled = |index: u32| {
        let before = format!("{{{{workflow.parameters.p{index}}}}}");
        json!({"name": format!("p{}", index + 1), "value": before.repeat(2)})
    };
    let mut parameters = vec![json!({"name": "p0", "value": "0123456789"})];
    parameters.extend((0..200).map(doubled));
    let templates = [kill("k")];
    let spec = json!({"arguments": {"parameters": parameters}, "templates": templates});
    assert!(read(&spec).is_err());
}

#[test]
fn recursion_with_growing_arguments_is_rejected_as_too_large() {
    let arguments = json!([{"name": "p", "value": "{{inputs.parameters.p}}x"}]);
    let templates = json!([
        {
            "name": "main", "inputs": {"parameters": [{"name": "p", "default": "x"}]},
            "steps": [[{"name": "k", "template": "k"}],
                [{"name": "again", "template": "main", "arguments": {"parameters": arguments}}]]
        },
        kill("k")
    ]);
    let error = read(&json!({"entrypoint": "main", "templates": templates})).unwrap_err();
    assert_eq!(error.found, "too large to analyze");
}
