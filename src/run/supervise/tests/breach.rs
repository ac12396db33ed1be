//! Breaches of live chaos.

use serde_json::{Value, json};

use super::{
    Cluster, FIREBREAK, condition, database, engine, failure, labelled, members, merged,
    network_policy, network_rules, now, object, partition, paused, recorded, resource, step,
    with_labels, with_spec, with_status, workflow,
};
use crate::api::policy::BreachAction;
use crate::base::request::{Request, User};
use crate::guard::judge::{Decision, judge};
use crate::guard::policy::PolicySet;
use crate::model::inventory::Inventory;
use crate::run::pin::RUN_UID_LABEL;
use crate::run::supervise::breach::{Breach, breaches};

pub(super) const NONE: [&str; 0] = [];

fn policy(spec: &Value) -> Value {
    json!({"apiVersion": FIREBREAK, "kind": "BlastRadiusPolicy", "metadata": {"name": "p"}, "spec": spec})
}

pub(super) fn limits(limits: &Value) -> Value {
    policy(&json!({"limits": limits}))
}

/// Returns a policy that lets a database of three members lose one replica.
pub(super) fn strict() -> Value {
    limits(&json!({"minHealthy": 2, "maxConcurrent": 1,
        "database": {"primary": "Never", "quorum": "Keep", "state": "Healthy"}}))
}

fn compile(rules: &[Value]) -> PolicySet {
    PolicySet::compile(&rules.iter().map(object).collect::<Vec<_>>()).unwrap()
}

pub(super) fn find(cluster: &Cluster, rules: &[Value]) -> Vec<Breach> {
    breaches(&cluster.chaos(), &cluster.inventory, &compile(rules), now())
}

pub(super) fn reasons(cluster: &Cluster, rules: &[Value]) -> Vec<&'static str> {
    assert!(!cluster.inventory.active().is_empty(), "no chaos is live");
    let found = find(cluster, rules).into_iter();
    found.map(|it| it.violation.reason.name()).collect()
}

/// Builds a pod-failure that is in effect on `pg-1`, until 10:03.
pub(super) fn live_failure() -> Value {
    recorded(&failure("drill"), &[1], "Injected")
}

/// Builds a cluster in which the victim has become the primary.
fn failed_over() -> Cluster {
    Cluster::new(&database("RPR"), &[live_failure()])
}

/// Builds a CloudNativePG cluster that needs one standby and reports that it is not healthy.
pub(super) fn degraded_cnpg(states: &str) -> Vec<Value> {
    let spec =
        json!({"instances": 3, "postgresql": {"synchronous": {"method": "any", "number": 1}}});
    let status = json!({"phase": "Waiting for the instances to become active", "readyInstances": 2,
        "currentPrimary": "pg-0", "targetPrimary": "pg-0"});
    let cluster = with_status(&resource("postgresql.cnpg.io/v1", "Cluster", "pg", &spec), &status);
    let labels = json!({"cnpg.io/cluster": "pg", "cnpg.io/podRole": "instance"});
    let pods = members(states, &cluster).into_iter();
    pods.map(|it| with_labels(&it, &labels)).chain([cluster]).collect()
}

/// Builds an Exemption of PodChaos from `primary: Never`, between two times of day.
fn exemption(from: &str, until: &str) -> Value {
    let [from, until] = [from, until].map(|it| format!("2026-11-21T{it}:00Z"));
    json!({"apiVersion": FIREBREAK, "kind": "Exemption", "metadata": {"name": "e"}, "spec": {
        "reason": "drill", "approvedBy": "dba", "policies": ["p"], "permits": ["PrimaryAtRisk"],
        "primary": "Allowed", "objects": {"kinds": ["PodChaos"]}, "from": from, "until": until}})
}

#[test]
fn own_effect_of_a_fault_is_no_breach() {
    let partition = labelled(&network_policy("cut"));
    for (chaos, states) in [
        (live_failure(), &["PRR", "PrR"][..]),
        (engine("drill", "role=replica"), &["PRR", "PrR", "P-R", "PnR"]),
        (partition, &["PRR", "PrR"]),
    ] {
        for states in states {
            let cluster = Cluster::new(&database(states), std::slice::from_ref(&chaos));
            assert_eq!(reasons(&cluster, &[strict()]), NONE, "{} {states}", chaos["kind"]);
        }
    }
}

/// A kubelet reports `Succeeded` for a terminating pod whose containers have exited with 0.
#[test]
fn victim_that_exits_cleanly_is_no_breach() {
    for chaos in [live_failure(), engine("drill", "role=replica")] {
        let mut members = database("PrR");
        members[1]["status"]["phase"] = json!("Succeeded");
        members[1]["metadata"]["deletionTimestamp"] = json!("2026-11-21T10:00:30Z");
        assert_eq!(reasons(&Cluster::new(&members, &[chaos]), &[strict()]), NONE);
    }
}

#[test]
fn step_of_a_workflow_that_has_ended_is_no_breach() {
    let rules = [limits(&json!({"maxDuration": "10m"}))];
    let ended = with_status(&workflow("w"), &condition("Accomplished"));
    let [node, chaos] = step("a", "w", 1);
    let deletion = json!({"metadata": {"deletionTimestamp": "2026-11-21T10:00:00Z"}});
    for step in [merged(&chaos, &deletion), chaos] {
        let cluster = Cluster::with(&[ended.clone(), node.clone(), step]);
        assert_eq!(find(&cluster, &rules), []);
    }
}

#[test]
fn rules_of_a_partition_are_not_experiments_of_their_own() {
    let [left, right] = ["pg-1", "pg-2"].map(|pod| network_rules(pod, &["cut"]));
    let cluster = Cluster::with(&[partition("cut"), left, right]);
    assert_eq!(cluster.inventory.active().len(), 1);
    assert_eq!(reasons(&cluster, &[limits(&json!({"maxConcurrent": 1}))]), NONE);
}

#[test]
fn failure_of_another_member_is_a_breach() {
    for (chaos, states) in [
        (live_failure(), &["PRr", "Prr", "Pr-"][..]),
        (engine("drill", "role=replica"), &["Prr", "Pnr", "P-r"]),
        (labelled(&network_policy("cut")), &["PRr", "Prr"]),
    ] {
        for states in states {
            let cluster = Cluster::new(&database(states), std::slice::from_ref(&chaos));
            let found = reasons(&cluster, &[strict()]);
            assert!(found.contains(&"MinHealthyBreached"), "{} {states}: {found:?}", chaos["kind"]);
        }
    }
}

#[test]
fn database_without_an_operator_is_unhealthy_once_another_member_fails() {
    let rules = [limits(&json!({"database": {"state": "Healthy"}}))];
    let found = |states| reasons(&Cluster::new(&database(states), &[live_failure()]), &rules);
    assert_eq!(found("PrR"), NONE);
    assert_eq!(found("Prr"), ["DatabaseUnhealthy"]);
    assert_eq!(found("PrrRR"), ["DatabaseUnhealthy"]);
}

/// `pg-2` still has its labels, so it is not a replacement. The next round would leave one member.
#[test]
fn pod_delete_does_not_account_for_a_member_that_it_cannot_select() {
    let cluster = Cluster::new(&database("PRr"), &[engine("drill", "pod=pg-1")]);
    let found = reasons(&cluster, &[strict()]);
    assert!(found.contains(&"MinHealthyBreached"), "{found:?}");
}

#[test]
fn unhealthy_operator_status_is_a_breach_only_with_another_failure() {
    let found =
        |states| reasons(&Cluster::new(&degraded_cnpg(states), &[live_failure()]), &[strict()]);
    assert_eq!(found("PrR"), NONE);
    assert_eq!(found("PRR"), NONE);
    for reason in ["DatabaseUnhealthy", "QuorumLost"] {
        assert!(found("Prr").contains(&reason), "{:?}", found("Prr"));
    }
}

#[test]
fn parallel_workflow_steps_are_judged_together_and_end_with_their_workflow() {
    let chaos = [&[workflow("w")][..], &step("a", "w", 1), &step("b", "w", 2)].concat();
    let rules = [limits(&json!({"minHealthy": 2, "maxConcurrent": 1, "maxDuration": "10m"}))];
    let found = |states| reasons(&Cluster::new(&database(states), &chaos), &rules);
    assert_eq!(found("PRRR"), NONE);
    assert_eq!(found("PrrR"), NONE);
    assert_eq!(found("Prrr"), ["MinHealthyBreached"; 2]);
}

#[test]
fn target_that_becomes_the_primary_is_a_breach() {
    for states in ["RPR", "RpR"] {
        let cluster = Cluster::new(&database(states), &[live_failure()]);
        assert_eq!(reasons(&cluster, &[strict()]), ["PrimaryAtRisk"], "{states}");
    }
}

#[test]
fn tightened_limit_is_a_breach_unless_it_only_governs_the_start() {
    let cluster =
        Cluster::new(&database("PrrR"), &[recorded(&failure("drill"), &[1, 2], "Injected")]);
    for (tightened, expected) in [
        (json!({"protected": true}), Some("ProtectedTarget")),
        (json!({"maxPods": 1}), Some("MaxPodsExceeded")),
        (json!({"maxSharePercent": 25}), Some("MaxShareExceeded")),
        (json!({"minHealthy": 3}), Some("MinHealthyBreached")),
        (json!({"maxDuration": "1m"}), Some("DurationExceeded")),
        (json!({"accounts": {"allow": ["group:sre"]}}), None),
        (json!({"minInterval": "1h"}), None),
    ] {
        assert_eq!(reasons(&cluster, &[limits(&tightened)]), expected.as_slice(), "{tightened}");
    }
}

#[test]
fn blackout_is_a_breach_once_it_has_started_if_it_halts_running_chaos() {
    let cluster = Cluster::with(&[live_failure()]);
    let blackout = |from: &str, halts: bool| {
        json!({"blackouts": [{"name": "sale", "haltRunning": halts,
            "from": format!("2026-11-21T{from}:00Z"), "to": "2026-11-21T12:00:00Z"}]})
    };
    for (windows, expected) in [
        (blackout("09:59", true), Some("Blackout")),
        (blackout("09:59", false), None),
        (blackout("10:01", true), None),
        (json!({"allow": [{"from": "09:00", "to": "09:59"}]}), None),
    ] {
        let rules = [policy(&json!({"windows": windows}))];
        assert_eq!(reasons(&cluster, &rules), expected.as_slice(), "{windows}");
    }
}

#[test]
fn policy_chooses_the_action_and_only_a_denying_policy_is_breached() {
    for (spec, expected) in [
        (json!({}), Some(BreachAction::Abort)),
        (json!({"onBreach": "Report"}), Some(BreachAction::Report)),
        (json!({"onBreach": "Abort"}), Some(BreachAction::Abort)),
        (json!({"onBreach": "Abort", "enforcement": "Warn"}), None),
        (json!({"onBreach": "Abort", "enforcement": "Audit"}), None),
    ] {
        let found = find(&failed_over(), &[with_spec(&strict(), &spec)]);
        let actions: Vec<_> = found.iter().map(|it| it.action).collect();
        assert_eq!(actions, expected.as_slice(), "{spec}");
        assert!(found.iter().all(|it| it.object.name == "drill"));
    }
}

#[test]
fn exemption_lifts_a_breach_if_it_covers_the_fault_to_its_end() {
    let whole_day = exemption("09:00", "18:00");
    for (exemption, is_lifted) in [
        (with_spec(&whole_day, &json!({"accounts": {"allow": ["group:dba"]}})), true),
        (with_spec(&whole_day, &json!({"objects": {"names": ["other"]}})), false),
        (whole_day, true),
        (exemption("09:00", "10:04"), true),
        (exemption("09:00", "10:01"), false),
        (exemption("09:00", "09:59"), false),
    ] {
        let found = reasons(&failed_over(), &[strict(), exemption.clone()]);
        assert_eq!(found.is_empty(), is_lifted, "{exemption}");
    }
}

#[test]
fn exemption_that_is_newer_than_the_chaos_object_lifts_a_breach_near_its_end() {
    let rules = [strict(), exemption("09:59", "10:04")];
    assert_eq!(reasons(&failed_over(), &rules), NONE);
}

#[test]
fn recovered_chaos_and_chaos_of_a_run_have_no_breach() {
    for chaos in [
        paused(&recorded(&failure("drill"), &[1], "Not Injected")),
        with_labels(&live_failure(), &json!({RUN_UID_LABEL: "run"})),
    ] {
        let cluster = Cluster::new(&database("RPR"), &[chaos]);
        assert_eq!(find(&cluster, &[strict()]), []);
    }
}

#[test]
fn unavailable_inventory_has_no_breach() {
    let cluster = failed_over();
    let active = cluster.inventory.active().to_vec();
    let stale = Inventory::new_unavailable("the cache is stale").with_active(active);
    let policies = compile(&[limits(&json!({"maxDuration": "1m"}))]);
    assert_eq!(breaches(&cluster.chaos(), &stale, &policies, now()), []);
}

/// A linear congruential generator.
struct Random(u64);

impl Random {
    fn pick<T: Copy>(&mut self, values: &[T]) -> T {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        values[usize::try_from(self.0 >> 33).unwrap() % values.len()]
    }
}

#[test]
fn admitted_chaos_has_no_breach_before_or_after_its_victims_fail() {
    let mut random = Random(30);
    let mut admitted = 0;
    for _ in 0..300 {
        let states = random.pick(&["PR", "PRR", "RPRR", "PRRRR", "PRRr", "PrRRR"]);
        let count = random.pick(&[1_usize, 1, 2]);
        let role = random.pick(&[Some("replica"), None]);
        let rules = [limits(&json!({
            "minHealthy": random.pick(&[1, 2]), "maxSharePercent": random.pick(&[50, 100]), "maxDuration": "5m",
            "database": {"primary": random.pick(&["Never", "WithHealthyStandby"]), "state": "Any"}}))];
        let spec = json!({"mode": "fixed", "value": count.to_string(), "selector": {"labelSelectors": {"role": role}}});
        let chaos = with_spec(&failure("drill"), &spec);
        let new = merged(&chaos, &json!({"metadata": {"creationTimestamp": null}}));
        let request = Request::create(object(&new), User::named("jane"));
        let idle = Cluster::new(&database(states), &[]).inventory;
        if judge(&idle, &compile(&rules), &request, now()).decision == Decision::Deny {
            continue;
        }
        admitted += 1;
        let candidates = states.char_indices().filter(|it| role.is_none() || it.1 != 'P');
        let mut victims: Vec<usize> = candidates.map(|it| it.0).collect();
        while victims.len() > count {
            let spared = random.pick(&victims);
            victims.retain(|it| *it != spared);
        }
        let mut after = states.to_owned();
        for victim in &victims {
            after[*victim..=*victim].make_ascii_lowercase();
        }
        let injected = recorded(&chaos, &victims, "Injected");
        for (current, chaos) in [(states, &chaos), (states, &injected), (after.as_str(), &injected)]
        {
            let cluster = Cluster::new(&database(current), std::slice::from_ref(chaos));
            assert_eq!(
                reasons(&cluster, &rules),
                NONE,
                "{states} to {current}, {victims:?}: {}",
                rules[0]
            );
        }
    }
    assert!(admitted >= 50, "only {admitted} cases were admitted");
}
