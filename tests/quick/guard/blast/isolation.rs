//! NetworkPolicies, compared with brute force: isolated pods are found by checking connectivity
//! between every pair of pods, with and without the new policy.

use std::collections::BTreeSet;

use fastrand::Rng;
use firebreak::base::object::Object;
use firebreak::chaos;
use firebreak::chaos::ReferencedObjects;
use firebreak::guard::blast::measure;
use firebreak::model::inventory::{Inventory, Origin};
use serde_json::{Value, json};

use crate::support::objects::object;
use crate::support::seeds::cases;

const MEMBERS: usize = 3;

/// A test pod. The database members come first in `PODS`.
struct Pod {
    namespace: &'static str,
    app: &'static str,
    index: usize,
}

const PODS: [Pod; 6] = [
    pod("db", "mongodb", 0),
    pod("db", "mongodb", 1),
    pod("db", "mongodb", 2),
    pod("db", "tool", 0),
    pod("web", "api", 0),
    pod("web", "mongodb", 1),
];

const fn pod(namespace: &'static str, app: &'static str, index: usize) -> Pod {
    Pod { namespace, app, index }
}

/// A selector over pods.
#[derive(Debug, Clone, Copy)]
enum PodSelector {
    All,
    App(&'static str),
    Index(usize),
}

/// Namespaces that a peer selects.
#[derive(Debug, Clone, Copy)]
enum NamespaceScope {
    Own,
    Any,
    Named(&'static str),
}

/// A peer that a rule allows.
#[derive(Debug, Clone, Copy)]
struct Peer {
    namespace: NamespaceScope,
    pods: PodSelector,
}

/// An ingress or egress rule. `port`, if set, is whether the rule names the database's port.
#[derive(Debug, Clone)]
struct Rule {
    peers: Vec<Peer>,
    port: Option<bool>,
}

#[derive(Debug, Clone)]
struct Policy {
    pods: PodSelector,
    ingress: Option<Vec<Rule>>,
    egress: Option<Vec<Rule>>,
}

impl PodSelector {
    fn random(rng: &mut Rng) -> Self {
        match rng.u8(..4) {
            0 => Self::All,
            1 => Self::App("mongodb"),
            2 => Self::App(if rng.bool() { "api" } else { "tool" }),
            _ => Self::Index(rng.usize(..MEMBERS)),
        }
    }

    fn matches(self, pod: &Pod) -> bool {
        match self {
            Self::All => true,
            Self::App(app) => pod.app == app,
            Self::Index(index) => pod.index == index,
        }
    }

    fn json(self) -> Value {
        match self {
            Self::All => json!({}),
            Self::App(app) => json!({"matchLabels": {"app": app}}),
            Self::Index(index) => {
                let value = index.to_string();
                json!({"matchExpressions": [{"key": "index", "operator": "In", "values": [value]}]})
            }
        }
    }
}

impl Peer {
    fn random(rng: &mut Rng) -> Self {
        let namespace = match rng.u8(..4) {
            0 | 1 => NamespaceScope::Own,
            2 => NamespaceScope::Any,
            _ => NamespaceScope::Named(if rng.bool() { "web" } else { "db" }),
        };
        Self { namespace, pods: PodSelector::random(rng) }
    }

    fn admits(self, pod: &Pod) -> bool {
        let in_namespace = match self.namespace {
            NamespaceScope::Own => pod.namespace == "db",
            NamespaceScope::Any => true,
            NamespaceScope::Named(name) => name == pod.namespace,
        };
        in_namespace && self.pods.matches(pod)
    }

    fn json(self) -> Value {
        let mut peer = json!({"podSelector": self.pods.json()});
        match self.namespace {
            NamespaceScope::Own => {}
            NamespaceScope::Any => peer["namespaceSelector"] = json!({}),
            NamespaceScope::Named(name) => {
                let labels = json!({"kubernetes.io/metadata.name": name});
                peer["namespaceSelector"] = json!({"matchLabels": labels});
            }
        }
        peer
    }
}

impl Rule {
    fn random(rng: &mut Rng) -> Self {
        let peers = (0..rng.usize(..3)).map(|_| Peer::random(rng)).collect();
        let port = (rng.u8(..3) == 0).then(|| rng.u8(..4) != 0);
        Self { peers, port }
    }

    fn admits(&self, pod: &Pod) -> bool {
        let any_peer = self.peers.is_empty();
        self.port != Some(false) && (any_peer || self.peers.iter().any(|peer| peer.admits(pod)))
    }

    fn json(&self, peers: &str) -> Value {
        let listed: Vec<Value> = self.peers.iter().map(|peer| peer.json()).collect();
        let mut rule = json!({ peers: listed });
        if let Some(is_db_port) = self.port {
            rule["ports"] = json!([{"port": if is_db_port { 27017 } else { 1 }}]);
        }
        rule
    }
}

impl Policy {
    fn random(rng: &mut Rng) -> Self {
        let mut rules = || {
            let rules = (0..rng.usize(..3)).map(|_| Rule::random(rng));
            Some(rules.collect::<Vec<_>>())
        };
        let ingress = rules();
        let egress = rules();
        let types = rng.u8(..3);
        Self {
            pods: PodSelector::random(rng),
            ingress: ingress.filter(|_| types != 1),
            egress: egress.filter(|_| types != 2),
        }
    }

    fn object(&self, name: &str) -> Object {
        let mut spec = json!({"podSelector": self.pods.json()});
        let mut types = Vec::new();
        for (direction, key, peers, rules) in [
            ("Ingress", "ingress", "from", &self.ingress),
            ("Egress", "egress", "to", &self.egress),
        ] {
            if let Some(rules) = rules {
                types.push(direction);
                let rules: Vec<Value> = rules.iter().map(|rule| rule.json(peers)).collect();
                spec[key] = json!(rules);
            }
        }
        spec["policyTypes"] = json!(types);
        object(json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
            "metadata": {"name": name, "namespace": "db"}, "spec": spec}))
    }

    fn selects(&self, pod: &Pod) -> bool {
        pod.namespace == "db" && self.pods.matches(pod)
    }
}

/// Whether the policies allow traffic between `own` and `other`, in the direction that `rules`
/// selects.
fn allows(
    policies: &[Policy],
    rules: fn(&Policy) -> Option<&Vec<Rule>>,
    own: &Pod,
    other: &Pod,
) -> bool {
    let governing = policies.iter().filter(|policy| policy.selects(own));
    let governing: Vec<&Vec<Rule>> = governing.filter_map(rules).collect();
    let admits = |rules: &&Vec<Rule>| rules.iter().any(|rule| rule.admits(other));
    governing.is_empty() || governing.iter().any(admits)
}

fn allows_ingress(policies: &[Policy], own: &Pod, other: &Pod) -> bool {
    allows(policies, |policy| policy.ingress.as_ref(), own, other)
}

fn allows_traffic(policies: &[Policy], from: &Pod, to: &Pod) -> bool {
    let egress_allowed = allows(policies, |policy| policy.egress.as_ref(), from, to);
    egress_allowed && allows_ingress(policies, to, from)
}

fn is_reachable(policies: &[Policy], member: &Pod) -> bool {
    let mut outside = PODS.iter().skip(MEMBERS);
    outside.any(|pod| allows_ingress(policies, member, pod))
}

/// Returns the sets of members that may count as lost: the selected members that lose a connection
/// or, if one member is at an end of every newly blocked link and only it lacks clients, that one.
fn isolated_members(before: &[Policy], policy: &Policy) -> Vec<BTreeSet<String>> {
    let mut after = before.to_vec();
    after.push(policy.clone());
    let is_newly_blocked = |passes: &dyn Fn(&[Policy]) -> bool| passes(before) && !passes(&after);
    let members = || PODS.iter().take(MEMBERS);
    let is_cut = |one: &Pod, other: &Pod| {
        one.index != other.index
            && (is_newly_blocked(&|all| allows_traffic(all, one, other))
                || is_newly_blocked(&|all| allows_traffic(all, other, one)))
    };
    let is_affected = |own: &&Pod| {
        let loses_clients = is_newly_blocked(&|all| is_reachable(all, own));
        policy.selects(own) && (loses_clients || members().any(|other| is_cut(own, other)))
    };
    let affected: Vec<&Pod> = members().filter(is_affected).collect();
    let spares_the_rest = |lost: &&Pod| {
        let rest = || members().filter(|it| it.index != lost.index);
        let serves = |own: &&Pod| own.index == lost.index || is_reachable(&after, own);
        !affected.is_empty()
            && affected.iter().all(serves)
            && rest().all(|one| rest().all(|other| !is_cut(one, other)))
    };
    let name = |pod: &Pod| format!("mongo-{}", pod.index);
    let single = members().filter(spares_the_rest);
    let single: Vec<BTreeSet<String>> = single.map(|it| BTreeSet::from([name(it)])).collect();
    if single.is_empty() { vec![affected.into_iter().map(name).collect()] } else { single }
}

fn world(policies: &[Policy]) -> Inventory {
    let mut objects: Vec<Object> = ["db", "web"]
        .map(|name| {
            object(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}))
        })
        .into();
    objects.push(object(json!({"apiVersion": "apps/v1", "kind": "StatefulSet",
        "metadata": {"name": "mongo", "namespace": "db"},
        "spec": {"replicas": MEMBERS, "volumeClaimTemplates": [{"metadata": {"name": "data"}}]}})));
    let ports = json!([{"containerPort": 27017}]);
    for (at, pod) in PODS.iter().enumerate() {
        let index = pod.index.to_string();
        let mut metadata = json!({"namespace": pod.namespace, "name": format!("other-{at}"),
            "labels": {"app": pod.app, "index": index}});
        if at < MEMBERS {
            metadata["name"] = json!(format!("mongo-{at}"));
            metadata["ownerReferences"] = json!([{"apiVersion": "apps/v1", "kind": "StatefulSet",
                "name": "mongo", "controller": true}]);
        }
        let spec = json!({"containers": [{"name": "main", "ports": ports}]});
        let ready = json!([{"type": "Ready", "status": "True"}]);
        objects.push(object(json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata,
            "spec": spec, "status": {"phase": "Running", "conditions": ready}})));
    }
    let named = policies.iter().enumerate();
    objects.extend(named.map(|(at, policy)| policy.object(&format!("policy-{at}"))));
    Inventory::from_objects(&objects, Origin::Recorded)
}

#[test]
fn network_policy_isolation_matches_brute_force() {
    let cases = cases() / 20;
    let mut rng = Rng::with_seed(5);
    let mut isolating = 0;
    for _ in 0..cases {
        let before: Vec<Policy> = (0..rng.usize(..3)).map(|_| Policy::random(&mut rng)).collect();
        let policy = Policy::random(&mut rng);
        let inventory = world(&before);
        let read = chaos::read(&policy.object("new"), ReferencedObjects::NONE).unwrap();
        let found: BTreeSet<String> = read.map_or_else(BTreeSet::new, |experiment| {
            let blast = measure(&experiment, &inventory);
            let pods = blast.faults[0].candidates.iter();
            pods.map(|id| inventory.pod(*id).name.to_string()).collect()
        });
        let expected = isolated_members(&before, &policy);
        assert!(
            expected.contains(&found),
            "found {found:?}, expected one of {expected:?}\n{policy:#?}\nexisting policies: {before:#?}"
        );
        isolating += u64::from(!found.is_empty());
    }
    assert!((cases / 10..cases - cases / 10).contains(&isolating), "{isolating}");
}
