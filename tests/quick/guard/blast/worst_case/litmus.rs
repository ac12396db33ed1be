//! The blast radius of ChaosEngines, compared with a step-by-step simulation of Litmus: list the
//! candidates, take a window of the list, and hit those pods in every round.
//!
//! The simulation shares nothing with the reader except the ChaosEngine itself.

use std::collections::{BTreeMap, BTreeSet};

use fastrand::Rng;
use firebreak::base::object::Object;
use firebreak::chaos;
use firebreak::chaos::ReferencedObjects;
use firebreak::guard::blast::measure;
use firebreak::model::inventory::Inventory;
use serde_json::{Value, json};

use crate::support::world::World;

/// A pod of a small cluster.
#[derive(Debug, Clone)]
struct Pod {
    namespace: &'static str,
    name: String,
    owner: &'static str,
    labels: BTreeMap<&'static str, &'static str>,
    node: &'static str,
}

const NODES: [(&str, &str); 3] = [("n1", "a"), ("n2", "a"), ("n3", "b")];

/// Pods that an engine targets.
#[derive(Debug, Clone)]
enum EngineTarget {
    /// `TARGET_PODS`, in this namespace.
    Named(&'static str, Vec<String>),
    /// Labels, each of which is listed separately.
    Labels(&'static str, Vec<(&'static str, &'static str)>),
    /// The pods of one StatefulSet.
    Workload(&'static str, &'static str),
    /// Every pod of a namespace.
    Namespace(&'static str),
}

/// Parameters of a ChaosEngine.
#[derive(Debug, Clone)]
struct Engine {
    target: EngineTarget,
    percent: &'static str,
    /// Required value of the `zone` label on the victims' nodes.
    zone: Option<&'static str>,
    fault: Fault,
}

#[derive(Debug, Clone)]
enum Fault {
    /// Pod deletion in rounds: the duration and the interval.
    Delete(u32, u32),
    /// Packet loss, with the value of `SEQUENCE`.
    Loss(&'static str),
}

fn one_of<T: Copy>(rng: &mut Rng, of: &[T]) -> T {
    of[rng.usize(..of.len())]
}

fn cluster(rng: &mut Rng) -> Vec<Pod> {
    let sets = [("db", "pg"), ("db", "my"), ("web", "pg")];
    let pods = sets.into_iter().flat_map(|(namespace, owner)| {
        let size = rng.usize(0..=4);
        let pods = (0..size).map(|index| Pod {
            namespace,
            name: format!("{owner}-{index}"),
            owner,
            labels: BTreeMap::from([
                ("app", owner),
                ("role", one_of(rng, &["primary", "standby"])),
            ]),
            node: one_of(rng, &NODES).0,
        });
        pods.collect::<Vec<_>>()
    });
    pods.collect()
}

fn engine(rng: &mut Rng, pods: &[Pod]) -> Engine {
    let namespace = one_of(rng, &["db", "web"]);
    let label = |rng: &mut Rng| {
        one_of(rng, &[("app", "pg"), ("app", "my"), ("role", "primary"), ("role", "standby")])
    };
    let target = match rng.u8(..4) {
        0 => {
            let here = pods.iter().filter(|pod| pod.namespace == namespace);
            let named = here.filter(|_| rng.bool()).map(|pod| pod.name.clone());
            EngineTarget::Named(namespace, named.collect())
        }
        1 => {
            let count = rng.usize(1..=2);
            EngineTarget::Labels(namespace, (0..count).map(|_| label(rng)).collect())
        }
        2 => EngineTarget::Workload(namespace, one_of(rng, &["pg", "my"])),
        _ => EngineTarget::Namespace(namespace),
    };
    Engine {
        target,
        percent: one_of(rng, &["", "0", "1", "33", "34", "50", "67", "99", "100"]),
        zone: one_of(rng, &[None, None, Some("a"), Some("b")]),
        fault: match rng.u8(..3) {
            0 => Fault::Loss(one_of(rng, &["parallel", "serial", "random", "SERIAL"])),
            _ => Fault::Delete(rng.u32(1..=30), rng.u32(5..=20)),
        },
    }
}

/// Returns the candidates in the order in which Litmus lists them.
fn candidates<'p>(engine: &Engine, pods: &'p [Pod]) -> Vec<&'p Pod> {
    let within = |namespace: &'static str| pods.iter().filter(move |it| it.namespace == namespace);
    let mut list: Vec<&Pod> = match &engine.target {
        // Named pods are not filtered by node.
        EngineTarget::Named(namespace, names) => {
            return within(namespace).filter(|pod| names.contains(&pod.name)).collect();
        }
        EngineTarget::Labels(namespace, labels) => {
            let each = labels.iter();
            each.flat_map(|(key, value)| {
                within(namespace).filter(move |pod| pod.labels.get(key) == Some(value))
            })
            .collect()
        }
        EngineTarget::Workload(namespace, owner) => {
            within(namespace).filter(|pod| pod.owner == *owner).collect()
        }
        EngineTarget::Namespace(namespace) => within(namespace).collect(),
    };
    if let Some(zone) = engine.zone {
        list.retain(|pod| NODES.contains(&(pod.node, zone)));
    }
    let mut unique = BTreeSet::new();
    list.retain(|pod| unique.insert(&pod.name));
    list
}

/// Returns the sets of pods that one round may hit: a window of the list at every offset.
fn rounds<'p>(engine: &Engine, list: &[&'p Pod]) -> Vec<BTreeSet<&'p str>> {
    let percent: usize = engine.percent.parse().unwrap_or(0);
    let named = matches!(engine.target, EngineTarget::Named(..));
    let count = percent.min(100) * list.len() / 100;
    let taken = if named { list.len() } else { count.max(1) };
    let window = |start: usize| {
        let taken = (0..taken).map(|step| list[(start + step) % list.len()]);
        taken.map(|pod| pod.name.as_str()).collect()
    };
    (0..list.len()).map(window).collect()
}

/// Returns the maximum number of pods that are down or isolated at once, over all possible runs.
fn max_hits(engine: &Engine, list: &[&Pod]) -> usize {
    let once = rounds(engine, list);
    let single = once.iter().map(BTreeSet::len).max().unwrap_or(0);
    match engine.fault {
        // Each pod recovers before the next one is hit.
        Fault::Loss(sequence) if sequence.eq_ignore_ascii_case("serial") => single.min(1),
        Fault::Loss(_) => single,
        // Litmus does not wait for a victim to recover.
        Fault::Delete(duration, interval) => {
            let mut runs: BTreeSet<BTreeSet<&str>> = BTreeSet::from([BTreeSet::new()]);
            for _ in 0..duration.div_ceil(interval) {
                let more = |run: &BTreeSet<_>| once.iter().map(|round| run | round).collect();
                runs = runs.iter().flat_map(|run| -> Vec<_> { more(run) }).collect();
            }
            runs.iter().map(BTreeSet::len).max().unwrap_or(0)
        }
    }
}

impl Engine {
    fn object(&self) -> Object {
        let mut env = json!({});
        let mut spec = json!({});
        let name = match self.fault {
            Fault::Delete(duration, interval) => {
                env["TOTAL_CHAOS_DURATION"] = json!(duration.to_string());
                env["CHAOS_INTERVAL"] = json!(interval.to_string());
                "pod-delete"
            }
            Fault::Loss(sequence) => {
                env["SEQUENCE"] = json!(sequence);
                "pod-network-loss"
            }
        };
        env["PODS_AFFECTED_PERC"] = json!(self.percent);
        if let Some(zone) = self.zone {
            env["NODE_LABEL"] = json!(format!("zone={zone}"));
        }
        match &self.target {
            EngineTarget::Named(namespace, names) => {
                env["TARGET_PODS"] = json!(names.join(","));
                spec["appinfo"] = json!({"appns": namespace, "applabel": "app=x",
                                         "appkind": "statefulset"});
            }
            EngineTarget::Labels(namespace, labels) => {
                let labels: Vec<String> = labels.iter().map(|(k, v)| format!("{k}={v}")).collect();
                spec["appinfo"] = json!({"appns": namespace, "applabel": labels.join(","),
                                         "appkind": "statefulset"});
            }
            EngineTarget::Workload(namespace, owner) => {
                let workload =
                    json!({"kind": "statefulset", "namespace": namespace, "names": owner});
                spec["selectors"] = json!({"workloads": [workload]});
            }
            EngineTarget::Namespace(namespace) => spec["appinfo"] = json!({"appns": namespace}),
        }
        let env = env.as_object().into_iter().flatten();
        let env: Vec<Value> =
            env.map(|(name, value)| json!({"name": name, "value": value})).collect();
        let components = json!({"components": {"env": env}});
        spec["experiments"] = json!([{"name": name, "spec": components}]);
        let metadata = json!({"name": "x", "namespace": "db"});
        Object::new(json!({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine",
                           "metadata": metadata, "spec": spec}))
        .unwrap()
    }
}

fn inventory(pods: &[Pod]) -> Inventory {
    let nodes = NODES.map(|(name, zone)| {
        json!({"apiVersion": "v1", "kind": "Node",
               "metadata": {"name": name, "labels": {"zone": zone}}})
    });
    let pods = pods.iter().map(|pod| {
        let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": pod.owner,
                           "uid": "1", "controller": true});
        let metadata = json!({"name": pod.name, "namespace": pod.namespace, "labels": pod.labels,
                              "ownerReferences": [owner]});
        let ready = json!({"type": "Ready", "status": "True"});
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
               "spec": {"nodeName": pod.node},
               "status": {"phase": "Running", "conditions": [ready]}})
    });
    World::new(nodes.into_iter().chain(pods)).inventory()
}

/// Compares one random engine with the simulation. Returns whether it hits any pod, or the
/// difference.
fn compare(rng: &mut Rng) -> Result<bool, String> {
    let pods = cluster(rng);
    let engine = engine(rng, &pods);
    let with_context = |message: String| format!("{message}\n{engine:#?}\n{pods:#?}");
    let list = candidates(&engine, &pods);
    let inventory = inventory(&pods);
    let experiment = match chaos::read(&engine.object(), ReferencedObjects::NONE) {
        Ok(experiment) => {
            experiment.ok_or_else(|| with_context("not a chaos object".to_owned()))?
        }
        // An empty list of names counts as unset, so the engine has no target.
        Err(_) if list.is_empty() => return Ok(false),
        Err(error) => return Err(with_context(error.to_string())),
    };
    let has_no_names = matches!(&engine.target, EngineTarget::Named(_, names) if names.is_empty());
    if has_no_names {
        return Ok(false);
    }
    let blast = measure(&experiment, &inventory);
    let reached: BTreeSet<&str> =
        blast.candidates.iter().map(|id| inventory.pod(*id).name.as_str()).collect();
    let expected: BTreeSet<&str> = list.iter().map(|pod| pod.name.as_str()).collect();
    // Rounds run later, and by then a pod may be on another node.
    let moved = engine.zone.is_some() && experiment.faults.iter().any(|fault| fault.later);
    if !(reached == expected || moved && reached.is_superset(&expected)) {
        return Err(with_context(format!("candidates are {reached:?}, Litmus has {expected:?}")));
    }
    let found = blast.pods as usize;
    let max = max_hits(&engine, &list);
    if !(found == max || moved && found >= max) {
        return Err(with_context(format!("hits {found} pods, Litmus hits {max}")));
    }
    Ok(max > 0)
}

#[test]
fn blast_radius_of_engines_matches_simulated_litmus() {
    let cases = super::cases() / 10;
    let mut hitting = 0;
    for seed in super::seeds(cases) {
        match compare(&mut Rng::with_seed(seed)) {
            Ok(hits) => hitting += u64::from(hits),
            Err(difference) => panic!("seed {seed}: {difference}"),
        }
    }
    assert!(hitting >= cases / 2, "only {hitting} of {cases} cases hit any pod");
}
