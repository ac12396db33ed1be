//! A narrower fault never gets a worse verdict, and a network fault gets the same verdict in every
//! tool.
//!
//! `FIREBREAK_CASES` and `FIREBREAK_SEED` set the number of cases and the first seed.

use fastrand::Rng;
use firebreak::guard::judge::Decision;
use firebreak::guard::policy::PolicySet;
use serde_json::{Value, json};

use super::drill::{Drill, Harm, Syntax, TOOLS};
use super::{
    GROUPS, default_policies, inventory, members, policy, reasons, synchronous_world, verdict,
    world,
};
use crate::support::seeds::{cases, seeds};

/// Policies that protect the primary also protect a majority. Without that, isolating most standbys
/// is allowed, but cutting them off from the primary puts the primary at risk.
fn policy_sets() -> [PolicySet; 4] {
    [
        default_policies(),
        policy(&json!({"maxPods": 2, "minHealthy": 2, "maxSharePercent": 40, "database": {}})),
        policy(&json!({"database": {"primary": "WithHealthyStandby", "writeStalls": "Deny"},
                "maxSharePercent": 50, "maxDuration": "5m"})),
        policy(&json!({"effects": ["Degraded"], "intensity": {"cpuPercent": 50}})),
    ]
}

/// Returns some members of `group`, and sometimes of another group too.
fn some_pods(rng: &mut Rng, group: &str) -> Vec<String> {
    let mut pods = members(group);
    rng.shuffle(&mut pods);
    let most = rng.usize(1..=pods.len());
    pods.truncate(rng.usize(1..=most));
    let other = any_group(rng);
    if other != group && rng.u8(..4) == 0 {
        pods.extend(rng.choice(members(other)));
    }
    pods
}

fn any_group(rng: &mut Rng) -> &'static str {
    GROUPS[rng.usize(..GROUPS.len())].0
}

fn random_network_drill(rng: &mut Rng) -> Drill {
    let harm = match rng.u8(..4) {
        0 => Harm::Delay(rng.u32(1..20_000)),
        1 => Harm::Loss(rng.u32(1..=100)),
        _ => Harm::Partition,
    };
    let group = any_group(rng);
    let far_end = match rng.u8(..4) {
        0 => Vec::new(),
        1 => {
            let other = any_group(rng);
            some_pods(rng, other)
        }
        _ => some_pods(rng, group),
    };
    Drill::new(harm, &some_pods(rng, group), &far_end)
}

fn random_drill(rng: &mut Rng) -> Drill {
    let mut drill = random_network_drill(rng);
    if rng.u8(..4) == 0 {
        let percent = rng.u32(1..=100);
        drill.harm = [Harm::Kill, Harm::Cpu(percent), Harm::Memory(percent)][rng.usize(..3)];
        drill.far_end.clear();
    }
    drill.count = (rng.u8(..4) == 0).then(|| rng.usize(1..=drill.pods.len()));
    drill.seconds = if rng.u8(..4) == 0 { rng.u32(2..7200) } else { 60 };
    drill
}

/// Returns drills that do strictly less: fewer pods, less traffic, a shorter time, a lower
/// intensity.
fn narrower(rng: &mut Rng, drill: &Drill) -> Vec<Drill> {
    let mut all = Vec::new();
    let mut add = |change: &mut dyn FnMut(&mut Drill)| {
        let mut narrower = drill.clone();
        change(&mut narrower);
        if narrower != *drill && !narrower.pods.is_empty() {
            all.push(narrower);
        }
    };
    add(&mut |it| drop(it.pods.remove(rng.usize(..it.pods.len()))));
    add(&mut |it| it.count = Some(rng.usize(1..=it.count.unwrap_or(it.pods.len()))));
    add(&mut |it| it.seconds = rng.u32(1..it.seconds));
    add(&mut |it| {
        it.harm = match it.harm {
            Harm::Cpu(load) => Harm::Cpu(rng.u32(1..=load)),
            Harm::Delay(millis) => Harm::Delay(rng.u32(1..=millis)),
            Harm::Loss(percent) => Harm::Loss(rng.u32(1..=percent)),
            Harm::Partition => Harm::Loss(rng.u32(1..=100)),
            Harm::Memory(size) => Harm::Memory(rng.u32(1..=size)),
            Harm::Kill => Harm::Kill,
        };
    });
    add(&mut |it| match (it.harm, it.far_end.len()) {
        (Harm::Kill | Harm::Cpu(_) | Harm::Memory(_), _) | (_, 1) => {}
        (_, 0) => {
            let own = it.pods[0].split('-').next().unwrap().to_owned();
            let group = if rng.bool() { &own } else { any_group(rng) };
            it.far_end = some_pods(rng, group);
        }
        (_, count) => drop(it.far_end.remove(rng.usize(..count))),
    });
    all
}

#[test]
fn narrower_fault_never_gets_a_worse_verdict() {
    assert_monotonic(world());
}

#[test]
fn narrower_fault_never_gets_a_worse_verdict_with_synchronous_replication() {
    assert_monotonic(synchronous_world("first 1", "any 3"));
    assert_monotonic(synchronous_world("any 1", "all"));
}

fn assert_monotonic(world: Vec<Value>) {
    let inventory = inventory(world);
    let policy_sets = policy_sets();
    let syntaxes = [&TOOLS[..], &[Syntax::NetworkPolicy]].concat();
    let mut compared = vec![0; syntaxes.len()];
    for seed in seeds((cases() / 50).max(400)) {
        let mut rng = Rng::with_seed(seed);
        let drill = random_drill(&mut rng);
        let narrower = narrower(&mut rng, &drill);
        let at = rng.usize(..policy_sets.len());
        for (syntax, compared) in syntaxes.iter().zip(&mut compared) {
            let judge =
                |it: &Drill| Some(verdict(it.written_as(*syntax)?, &inventory, &policy_sets[at]));
            if judge(&drill).is_none_or(|it| it.decision == Decision::Deny) {
                continue;
            }
            for (less, verdict) in narrower.iter().filter_map(|it| Some((it, judge(it)?))) {
                *compared += 1;
                assert!(
                    verdict.decision != Decision::Deny,
                    "seed {seed}, {syntax:?}, policy {at}: {drill:?} is allowed, but not {less:?}\n{}",
                    verdict.explain()
                );
            }
        }
    }
    assert!(compared.iter().all(|it| *it >= 50), "too few comparisons: {compared:?}");
}

#[test]
fn network_fault_gets_the_same_verdict_in_every_tool() {
    let inventory = inventory(world());
    let policy_sets = policy_sets();
    for seed in seeds((cases() / 100).max(200)) {
        let mut rng = Rng::with_seed(seed);
        let drill = random_network_drill(&mut rng);
        let policies = &policy_sets[rng.usize(..policy_sets.len())];
        let judge = |syntax| Some(verdict(drill.written_as(syntax)?, &inventory, policies));
        let expected = reasons(&judge(TOOLS[0]).unwrap());
        for (syntax, verdict) in TOOLS.iter().filter_map(|it| Some((it, judge(*it)?))) {
            let context = format!("seed {seed}, {syntax:?}: {drill:?}\n{}", verdict.explain());
            assert_eq!(reasons(&verdict), expected, "{context}");
        }
    }
}
