//! Memory stress in a pod without a memory limit consumes the memory of its node.

use serde_json::{Value, json};

use super::{ALLOWED, Shop, blade, engine};

fn stress_chaos(stressors: &Value) -> Value {
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "StressChaos",
        "metadata": {"name": "drill", "namespace": "shop"},
        "spec": {"mode": "one", "selector": {"labelSelectors": {"app": "web"}},
            "duration": "5m", "stressors": stressors}})
}

/// Returns memory stress on one pod of `web`, for each tool.
fn drills() -> [Value; 4] {
    let matchers = [("labels", "app=web"), ("evict-count", "1"), ("timeout", "60")];
    [
        stress_chaos(&json!({"memory": {"size": "100%", "workers": 1}})),
        engine("pod-memory-hog", "app=web", "deployment", &[]),
        engine("pod-memory-hog-exec", "app=web", "deployment", &[]),
        blade("container mem load", &matchers),
    ]
}

fn limit(memory: &str) -> Value {
    json!({"limits": {"memory": memory}})
}

/// Returns a cluster in which `change` was applied to the spec of every pod.
fn shop_with(change: impl Fn(&mut Value)) -> Shop {
    let mut shop = Shop::new();
    let pods = shop.objects.iter_mut().filter(|it| it["kind"] == "Pod");
    pods.for_each(|pod| change(&mut pod["spec"]));
    shop
}

#[test]
fn stress_without_a_limit_hits_the_node() {
    let zero = shop_with(|spec| spec["containers"][0]["resources"] = limit("0"));
    for shop in [Shop::new(), zero] {
        for drill in drills() {
            assert_eq!(shop.reasons(&drill), ["PrimaryAtRisk"], "{drill}");
            let advice = "container main of web-0 has no memory limit";
            shop.assert_remedy(&drill, "PrimaryAtRisk", "", advice);
        }
    }
}

#[test]
fn limit_of_the_containers_or_of_the_pod_confines_the_stress() {
    let containers = shop_with(|spec| spec["containers"][0]["resources"] = limit("1Gi"));
    let pods = shop_with(|spec| spec["resources"] = limit("1Gi"));
    for shop in [containers, pods] {
        for drill in drills() {
            assert_eq!(shop.reasons(&drill), ALLOWED, "{drill}");
            assert_eq!(shop.pods_hit(&drill), 1, "{drill}");
        }
    }
}

#[test]
fn sidecar_without_a_limit_counts() {
    let containers = json!([{"name": "main", "resources": limit("1Gi")}, {"name": "proxy"}]);
    let shop = shop_with(|spec| spec["containers"] = containers.clone());
    shop.assert_remedy(&drills()[0], "PrimaryAtRisk", "selector", "container proxy");
}

#[test]
fn cpu_stress_reaches_the_node_only_together_with_memory_stress() {
    let cpu = json!({"workers": 1, "load": 50});
    let both = stress_chaos(&json!({"cpu": cpu, "memory": {"workers": 1}}));
    assert_eq!(Shop::new().pods_hit(&stress_chaos(&json!({"cpu": cpu}))), 1);
    assert_eq!(Shop::new().pods_hit(&both), 3);
    assert_eq!(shop_with(|spec| spec["resources"] = limit("1Gi")).pods_hit(&both), 1);
}

#[test]
fn live_stress_without_a_limit_counts_against_other_pods_of_the_node() {
    let mut live = drills()[0].clone();
    live["spec"]["selector"] = json!({"pods": {"shop": ["web-1"]}});
    let delete = blade("pod pod delete", &[("names", "pg-2")]);
    Shop::new().with(live.clone()).violation(&delete, "ConcurrencyExceeded");
    let limited = shop_with(|spec| spec["resources"] = limit("1Gi"));
    assert_eq!(limited.with(live).reasons(&delete), ALLOWED);
}
