//! A verdict says what it rests on.

use serde_json::{Value, json};

use crate::support::objects::resource;
use crate::support::topology::{CNPG, NOW};
use crate::support::world::World;

fn check(object: &Value) -> Value {
    let dir = World::with_postgres(&[0, 1, 2]).directory();
    dir.add("object.json", &object.to_string());
    dir.run(&["check", "object.json", "--world=world.json", "--format=json", NOW]).json()
}

fn kill(labels: &Value) -> Value {
    let spec = json!({"action": "pod-kill", "mode": "one", "selector": {"labelSelectors": labels}});
    resource("chaos-mesh.org/v1alpha1", "PodChaos", "db/kill", &json!({"spec": spec}))
}

#[test]
fn allowed_chaos_names_its_guard_and_the_policy_that_protects_its_target() {
    let result = &check(&kill(&json!({"cnpg.io/instanceRole": "replica"})))["results"][0];

    assert_eq!(result["guards"], json!(["chaos"]));
    assert_eq!(result["policies"], json!(["baseline"]));
    assert_eq!(result["notChecked"], json!([]));
}

#[test]
fn only_what_is_known_to_concern_no_database_is_counted_so() {
    let one_instance = json!({"spec": {"instances": 1}});
    for (object, expected) in [
        (resource("v1", "ConfigMap", "db/settings", &json!({})), "noDatabase"),
        (resource("cilium.io/v2", "CiliumNetworkPolicy", "db/closed", &json!({})), "notChecked"),
        (resource(CNPG, "Cluster", "db/pg", &one_instance), "notChecked"),
        (resource("v1", "Pod", "db/pg-0", &json!({})), "notChecked"),
    ] {
        let report = check(&object);
        assert_eq!(report["summary"]["passed"][expected], 1, "{object}: {report}");
    }
}

#[test]
fn database_is_recognized_although_it_is_called_metrics() {
    for (image, expected) in [("timescale/timescaledb:2.17.2-pg16", 1), ("prom/mysqld-exporter", 0)]
    {
        let mut world = World::with_zones(&[0]);
        world.workload("StatefulSet", "metrics", &[0]);
        world.mount("metrics-0", None);

        let claim = json!({"metadata": {"name": "data"}});
        let template = json!({"spec": {"containers": [{"name": "main", "image": image}]}});
        let spec = json!({"template": template, "volumeClaimTemplates": [claim]});
        world.patch("metrics", &json!({"spec": spec}));

        let report = world.directory().run(&["databases", "--world=world.json", "-ojson"]).json();
        assert_eq!(report["databases"].as_array().unwrap().len(), expected, "{image}");
    }
}
