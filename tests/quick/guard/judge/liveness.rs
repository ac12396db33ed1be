//! The warning that a network fault also fails a liveness probe, on both sides of its limits and for each tool.

use serde_json::{Value, json};

use crate::support::objects::resource;
use crate::support::world::World;

/// Its members have a probe over HTTPS, which waits three times for a delay, for 5 s in all. They restart after 30 s.
const STATE: &str = "crunchy/healthy";
const LABEL: (&str, &str) = ("postgres-operator.crunchydata.com/role", "replica");

fn chaos_mesh(milliseconds: u32, seconds: u32) -> Value {
    let spec = json!({"action": "delay", "mode": "one", "duration": format!("{seconds}s"),
        "delay": {"latency": format!("{milliseconds}ms")},
        "selector": {"namespaces": ["shop"], "labelSelectors": {LABEL.0: LABEL.1}}});
    resource("chaos-mesh.org/v1alpha1", "NetworkChaos", "shop/slow", &json!({"spec": spec}))
}

fn litmus(milliseconds: u32, seconds: u32) -> Value {
    let env = json!([
        {"name": "NETWORK_LATENCY", "value": milliseconds.to_string()},
        {"name": "TOTAL_CHAOS_DURATION", "value": seconds.to_string()},
    ]);
    let spec = json!({
        "appinfo": {"appns": "shop", "applabel": format!("{}={}", LABEL.0, LABEL.1), "appkind": "statefulset"},
        "experiments": [{"name": "pod-network-latency", "spec": {"components": {"env": env}}}],
    });
    resource("litmuschaos.io/v1alpha1", "ChaosEngine", "shop/slow", &json!({"spec": spec}))
}

fn chaos_blade(milliseconds: u32, seconds: u32) -> Value {
    let matchers = json!([
        {"name": "namespace", "value": ["shop"]},
        {"name": "labels", "value": [format!("{}={}", LABEL.0, LABEL.1)]},
        {"name": "time", "value": [milliseconds.to_string()]},
        {"name": "offset", "value": ["0"]},
        {"name": "timeout", "value": [seconds.to_string()]},
    ]);
    let experiment =
        json!({"scope": "pod", "target": "network", "action": "delay", "matchers": matchers});
    let fields = json!({"spec": {"experiments": [experiment]}});
    resource("chaosblade.io/v1alpha1", "ChaosBlade", "slow", &fields)
}

#[test]
fn delay_that_outlasts_the_probe_gets_a_warning_in_every_tool() {
    let directory = World::recorded(STATE, "shop").directory();

    for delay in [chaos_mesh, litmus, chaos_blade] {
        for (milliseconds, seconds, is_warned) in
            [(1_700, 30, true), (1_600, 30, false), (1_700, 29, false), (9_000, 30, true)]
        {
            let chaos = delay(milliseconds, seconds);
            directory.add("chaos.json", &chaos.to_string());
            let output = directory.run(&["check", "chaos.json", "--world=world.json"]).describe();
            assert_eq!(output.contains("liveness probe"), is_warned, "{chaos}: {output}");
        }
    }
}
