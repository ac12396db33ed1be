//! Edits policies at random. Whenever the webhook denies some request before an edit and admits it
//! afterwards, the gate must report a weakening.
//!
//! `FIREBREAK_CASES` and `FIREBREAK_SEED` set the number of cases and the first seed.

use fastrand::Rng;
use firebreak::admit::view::View;
use firebreak::guard::judge::Decision;
use serde_json::{Value, json};

use super::{Repository, in_shop, kill, named};
use crate::guard::deletion::world::{by, deletion, judge, request};
use crate::support::objects::merged;
use crate::support::seeds::{cases, seeds};
use crate::support::world::World;

const EDITS_OF_EACH_BASE: usize = 6;

/// Returns settings, each with its values from the laxest to the strictest, and whether they have such an order.
/// `null` leaves a setting out.
#[rustfmt::skip]
fn settings() -> Vec<(&'static str, Value, bool)> {
    let rule = |expression: &str| json!([{"name": "own", "expression": expression}]);
    let variable = |expression: &str| json!([{"name": "mode", "expression": expression}]);
    let condition = json!([{"name": "kills", "expression": "request.userInfo.username == 'engineer'"}]);
    let hours = |from: &str| json!([{"from": from, "to": "16:00"}]);
    let freeze = json!([{"name": "freeze", "from": "2026-11-01T00:00:00Z", "to": "2026-12-01T00:00:00Z"}]);
    let opt_in = |label: &str, value: &str| json!({"label": label, "value": value});
    let by_mode = "!has(object.spec) || !has(object.spec.mode) || object.spec.mode != variables.mode";
    vec![
        ("edition", json!([null, 2027]), false),
        ("enforcement", json!(["Audit", "Warn", "Deny"]), true),
        ("protects.databases", json!([["etcd"], ["etcd", "postgresql"], ["*"], null]), true),
        ("protects.namespaces", json!([["other"], ["other", "shop"], null]), true),
        ("protects.pods", json!([{"matchLabels": {"app": "web"}}, null]), true),
        ("matchConditions", json!([condition, null]), true),
        ("drains.judgeAs", json!([null, "Chaos", "Maintenance"]), false),
        ("drains.judgeAutoscalers", json!([false, true]), true),
        ("drains.whenStuck", json!(["Warn", "Deny"]), true),
        ("deletions", json!([null, {"require": "Backup", "enforcement": "Audit"}, {"require": "Backup"}, {"require": "Confirmation"}]), false),
        ("deletions", json!([{"require": "Backup", "maxBackupAge": "1w"}, {"require": "Backup"}, {"require": "Backup", "maxBackupAge": "1h"}]), true),
        ("teams", json!([null, {"requireConsent": true}, {"trustedNamespaces": ["tools"]}]), false),
        ("limits.protected", json!([false, true]), true),
        ("limits.optIn", json!([null, opt_in("chaos", "yes"), opt_in("app", "web")]), false),
        ("limits.minHealthy", json!([null, 1, "10%", 2, "70%", 3]), false),
        ("limits.minHealthy", json!([0, 1, 2, 3]), true),
        ("limits.maxPods", json!([null, 3, 2, 1]), true),
        ("limits.maxSharePercent", json!([100, 67, 34, 10]), true),
        ("limits.maxDuration", json!(["2h", "30m", "60s"]), true),
        ("limits.maxDurations.PodFailure", json!([null, "30m", "60s"]), true),
        ("limits.respectBudgets", json!([false, true]), true),
        ("limits.effects", json!([["Down", "Degraded", "Isolated", "Corrupting"], null, ["Degraded"]]), true),
        ("limits.actions", json!([null, {"deny": ["PodFailure"]}, {"allow": ["PodKill"]}, {"allow": ["PodFailure"]}]), false),
        ("limits.accounts.allow", json!([["*"], ["engineer"], ["nobody"]]), true),
        ("limits.database", json!([null, {}]), false),
        ("limits.database.primary", json!(["WithHealthyStandby", "Never"]), true),
        ("limits.database.minStandbys", json!([null, 2, 3]), true),
        ("limits.database.quorum", json!(["Ignore", "Keep"]), false),
        ("limits.database.state", json!(["Any", "Healthy"]), true),
        ("limits.database.backup.maxAge", json!([null, "1w", "1h"]), true),
        ("limits.database.backup.onUnknown", json!(["Allow", "Warn", "Deny"]), true),
        ("windows.allow", json!([null, hours("09:00"), hours("11:00")]), true),
        ("windows.timeZone", json!([null, "Asia/Tokyo"]), false),
        ("windows.blackouts", json!([null, freeze]), true),
        ("rules", json!([null, rule("true"), rule(by_mode), rule("false")]), true),
        ("variables", json!([variable("'one'"), variable("'all'")]), false),
    ]
}

fn set(spec: &mut Value, path: &str, value: &Value) {
    json_patch::merge(
        spec,
        &path.rsplit('.').fold(Value::Null, |inner, name| json!({name: inner})),
    );
    if !value.is_null() {
        json_patch::merge(
            spec,
            &path.rsplit('.').fold(value.clone(), |inner, name| json!({name: inner})),
        );
    }
}

fn random_spec(random: &mut Rng, settings: &[(&str, Value, bool)]) -> Value {
    let mut spec = json!({"variables": [{"name": "mode", "expression": "'all'"}]});
    for _ in 0..random.usize(1..6) {
        let (path, values, _) = &settings[random.usize(..settings.len())];
        set(&mut spec, path, random.choice(values.as_array().unwrap()).unwrap());
    }
    spec
}

/// Edits one policy, or adds or removes one. Returns whether the edit is meant to be stricter.
fn edit(random: &mut Rng, settings: &[(&str, Value, bool)], specs: &mut Vec<Value>) -> bool {
    let chosen = random.usize(..specs.len());
    match random.usize(..10) {
        0 => specs.push(random_spec(random, settings)),
        1 if specs.len() > 1 => {
            specs.remove(chosen);
            return false;
        }
        _ => {
            let current = |path: &str| {
                path.split('.').fold(&specs[chosen], |inner, name| &inner[name]).clone()
            };
            // An edit of what is set is the most likely to matter.
            let prefers_set = random.bool();
            let mut choices: Vec<_> = settings
                .iter()
                .filter(|(path, ..)| !prefers_set || !current(path).is_null())
                .collect();
            random.shuffle(&mut choices);
            let (path, values, is_ordered) = choices[0];
            let values = values.as_array().unwrap();
            let from = values.iter().position(|value| *value == current(path));
            let to = random.usize(..values.len());
            set(&mut specs[chosen], path, &values[to]);
            return *is_ordered && from.is_some_and(|from| to > from);
        }
    }
    true
}

fn world() -> World {
    let selector =
        json!({"matchLabels": {"cnpg.io/cluster": "orders", "cnpg.io/instanceRole": "primary"}});
    let budget = in_shop(
        "policy/v1",
        "PodDisruptionBudget",
        "primary",
        &json!({"spec": {"minAvailable": 1, "selector": selector}}),
    );
    let mut world = World::cnpg(3).backed_up("2026-11-21T02:00:00Z", &json!({})).and(budget);
    for (name, size, engine) in
        [("web", 4, "none"), ("kv", 3, "etcd"), ("lone", 1, "redis"), ("wsrep", 3, "galera")]
    {
        let declared = json!({"metadata": {"annotations": {"firebreak.dev/database": engine}}});
        world = world.with_stateful_set(name, size, &json!({"app": name}), None).with(
            "StatefulSet",
            name,
            &declared,
        );
    }
    world.without("BlastRadiusPolicy", "")
}

fn requests(world: &World) -> Vec<Value> {
    let mut chaos = Vec::new();
    let others = ["web", "kv", "wsrep"].map(|name| json!({"cnpg.io/cluster": null, "app": name}));
    for labels in [json!({}), json!({"cnpg.io/instanceRole": "replica"})].into_iter().chain(others)
    {
        let selector = json!({"selector": {"namespaces": ["shop"], "labelSelectors": labels}});
        for settings in [
            json!({"mode": "one"}),
            json!({"mode": "fixed", "value": "2"}),
            json!({}),
            json!({"mode": "one", "action": "pod-failure", "duration": "45m"}),
        ] {
            chaos.push(kill(&merged(settings, &selector)));
        }
    }
    let corruption = json!({"kind": "IOChaos", "spec": {"action": "mistake", "volumePath": "/data", "duration": "30s",
        "mistake": {"filling": "zero", "maxOccurrences": 1, "maxLength": 1}}});
    chaos.push(merged(chaos[8].clone(), &corruption));
    let foreign = merged(chaos[8].clone(), &json!({"metadata": {"namespace": "tools"}}));
    let create = |object: &Value| request("CREATE", &Value::Null, object);
    let mut requests: Vec<Value> = chaos.iter().map(create).collect();
    requests.push(by("system:serviceaccount:flux-system:kustomize-controller", create(&foreign)));
    requests.push(deletion(&world.get("Cluster", "orders")));
    for pod in ["orders-1", "orders-2", "kv-0", "lone-0"] {
        let target = json!({"name": pod, "subResource": "eviction", "resource": {"group": "", "version": "v1", "resource": "pods"}});
        let eviction = merged(create(&in_shop("policy/v1", "Eviction", pod, &json!({}))), &target);
        requests.push(by("system:serviceaccount:karpenter:karpenter", eviction.clone()));
        requests.push(eviction);
    }
    requests
}

fn policies(specs: &[Value]) -> Vec<Value> {
    specs.iter().enumerate().map(|(number, spec)| named(&format!("p{number}"), spec)).collect()
}

/// Returns for each request whether it is denied, or `None` if a policy is invalid.
fn denials(world: &View, specs: &[Value], requests: &[Value]) -> Option<Vec<bool>> {
    let objects: Vec<_> = policies(specs)
        .into_iter()
        .map(|policy| firebreak::base::object::Object::new(policy).unwrap())
        .collect();
    let view = View {
        inventory: world.inventory.clone(),
        policies: firebreak::guard::policy::PolicySet::compile(&objects).ok()?.into(),
    };
    Some(requests.iter().map(|request| judge(&view, request).decision == Decision::Deny).collect())
}

#[test]
fn gate_reports_every_edit_that_admits_a_denied_request() {
    let settings = settings();
    let world = world();
    let requests = requests(&world);
    let view = world.view();
    let repository = Repository::with(&[]);
    let write = |specs: &[Value]| {
        repository.write(
            "policy.yaml",
            &json!({"apiVersion": "v1", "kind": "List", "items": policies(specs)}),
        )
    };
    let (mut weaker, mut stricter, mut wrongly_reported) = (0, 0, 0);
    for seed in seeds(cases() / 20 + 10) {
        let mut random = Rng::with_seed(seed);
        let old: Vec<Value> =
            (0..random.usize(1..3)).map(|_| random_spec(&mut random, &settings)).collect();
        let Some(before) = denials(&view, &old, &requests) else {
            continue;
        };
        write(&old).write("seed.json", &json!({"seed": seed})).commit();
        for _ in 0..EDITS_OF_EACH_BASE {
            let mut new = old.clone();
            let is_stricter = edit(&mut random, &settings, &mut new);
            let Some(after) = denials(&view, &new, &requests) else {
                continue;
            };
            let admitted =
                (0..requests.len()).find(|position| before[*position] && !after[*position]);
            if admitted.is_none() && !is_stricter {
                continue;
            }
            let output = write(&new).check(&[]);
            let is_reported = output.code == Some(1) && output.out.contains("PolicyWeakened");
            if let Some(position) = admitted {
                weaker += 1;
                assert!(
                    is_reported,
                    "seed {seed}: from {}\nto {}\nadmits {}\n{}",
                    json!(old),
                    json!(new),
                    requests[position],
                    output.describe()
                );
            } else {
                stricter += 1;
                wrongly_reported += usize::from(is_reported);
            }
        }
    }
    println!(
        "{weaker} edits admit more, and all are reported; {wrongly_reported} of {stricter} stricter edits are reported too"
    );
    assert!(
        weaker > 0 && wrongly_reported * 3 < stricter,
        "{weaker} weaker; {wrongly_reported} of {stricter}"
    );
}
