//! Latency benchmark: `cargo test --release --test cluster -- latency`.
//!
//! Measures how long the API server takes to create a chaos object with no admission check, with a
//! ValidatingAdmissionPolicy that checks as much as one can, and with firebreak. The arms are
//! interleaved, so that the reported ratios compare measurements taken close together.

use std::time::{Duration, Instant};

use futures::future::join_all;
use kube::Error;
use kube::api::{Api, DeleteParams, DynamicObject, ListParams, PostParams};
use kube::core::{ApiResource, GroupVersionKind};
use serde_json::{Value, json};

use crate::harness::authority::Authority;
use crate::harness::balancer::Balancer;
use crate::harness::nodes::stateful_set;
use crate::harness::replicas::Settings;
use crate::harness::webhook::registrations;
use crate::harness::{Bed, within};
use crate::support::guarded::LONG;

/// Number of rounds per arm. The next constants give the objects that each client creates per
/// round, alone and as one of many.
const TURNS: usize = 3;
const BY_ONE: usize = 100;
const BY_EACH_OF_MANY: usize = 20;
const MANY: usize = 50;

/// Port of the webhook, and the CA of its serving certificates.
type Way = (u16, String);

/// Contents of the admission chain.
#[derive(Clone, Copy, PartialEq)]
enum Chain {
    Nobody,
    Policy,
    Guard,
}

/// Benchmark arms: name, admission chain, and whether the objects are stored.
const ARMS: [(&str, Chain, bool); 5] = [
    ("no admission, dry run", Chain::Nobody, false),
    ("ValidatingAdmissionPolicy, dry run", Chain::Policy, false),
    ("firebreak, dry run", Chain::Guard, false),
    ("no admission, stored", Chain::Nobody, true),
    ("firebreak, stored and reserved", Chain::Guard, true),
];

/// Limits the duration of experiments in the benchmark's namespaces, which both kinds of policy can
/// express.
const OURS: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: latency}
spec:
  protects: {namespaces: {matchLabels: {latency: measured}}}
  limits: {maxDuration: 1h}
";
const THEIRS: &str = r#"
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: latency}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - {apiGroups: [chaos-mesh.org], apiVersions: ["*"], operations: [CREATE], resources: ["*"]}
  validations:
    - expression: "has(object.spec.duration) && duration(object.spec.duration) <= duration('1h')"
      message: longer than an hour
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: latency}
spec:
  policyName: latency
  validationActions: [Deny]
  matchResources: {namespaceSelector: {matchLabels: {latency: measured}}}
"#;

/// Substrings that identify which of the two policies denied a request.
const OUR_WORD: &str = "DurationExceeded";
const OTHERS_WORD: &str = "longer than an hour";

/// Runs the benchmark and prints the results.
pub(crate) fn run(bed: &Bed) {
    bed.define_kinds();
    bed.nodes();
    bed.apply_all((0..MANY).map(|client| {
        json!({"apiVersion": "v1", "kind": "Namespace",
            "metadata": {"name": place(client), "labels": {"latency": "measured"}}})
    }));
    bed.apply_all((0..MANY).map(|client| stateful_set(&place(client), "ledger", 2)));
    for client in 0..MANY {
        bed.all_ready(&place(client), "ledger", 2);
    }
    bed.apply(OURS);
    // firebreak backs off from restoring a CA bundle that keeps being removed, so each registration
    // includes it.
    let servers = Authority::new("firebreak test: webhook CA");
    let settings = Settings {
        servers: Some(&servers),
        ..Settings::default()
    };
    let guards = bed.serve_behind(Balancer::new(Vec::new()), 2, &settings);
    let way = (guards.balancer.port(), servers.pem());
    println!("clients | arm | median | p99 | per second | median vs. no admission | denied");
    for clients in [1, MANY] {
        compare(bed, &way, clients);
    }
    drop(guards);
}

/// Returns the namespace of a client.
fn place(client: usize) -> String {
    format!("latency-{client}")
}

/// Measurements of one arm: the latency of each creation and the total time.
#[derive(Default)]
struct Measured {
    each: Vec<Duration>,
    /// Number of requests that were denied because their reservation timed out.
    refused: usize,
    all: Duration,
}

impl Measured {
    /// Returns a latency percentile in milliseconds.
    fn percentile(&self, percent: usize) -> f64 {
        let at = (self.each.len() * percent / 100).min(self.each.len() - 1);
        self.each[at].as_secs_f64() * 1e3
    }

    fn a_second(&self) -> f64 {
        let count = u32::try_from(self.each.len()).expect("the count fits in a u32");
        f64::from(count) / self.all.as_secs_f64()
    }
}

fn compare(bed: &Bed, way: &Way, clients: usize) {
    let mut measured = ARMS.map(|_| Measured::default());
    for turn in 0..TURNS {
        for ((_, chain, stored), measured) in ARMS.iter().zip(&mut measured) {
            let took = chain.during(bed, way, || creations(bed, clients, (*stored, turn)));
            measured.each.extend(took.each);
            measured.refused += took.refused;
            measured.all += took.all;
        }
    }
    let mut alone = 0.0;
    for ((name, chain, _), measured) in ARMS.iter().zip(&mut measured) {
        measured.each.sort_unstable();
        let median = measured.percentile(50);
        if *chain == Chain::Nobody {
            alone = median;
        }
        println!(
            "{clients} | {name} | {median:.2} ms | {:.2} ms | {:.0} | {:.2} | {}",
            measured.percentile(99),
            measured.a_second(),
            median / alone,
            measured.refused
        );
    }
}

impl Chain {
    /// Runs `work` with this admission chain in effect.
    fn during<T>(self, bed: &Bed, (port, authority): &Way, done: impl FnOnce() -> T) -> T {
        let files = || registrations("webhooks.yaml");
        let registered =
            (self == Self::Guard).then(|| bed.register(files(), *port, Some(authority)));
        if self == Self::Policy {
            bed.apply(THEIRS);
        }
        within(LONG, "the admission chain is in effect", || {
            let create = ["create", "--dry-run=server", "-f", "-"];
            let ended = bed
                .kubectl(&create)
                .input(chaos("long", 0, "2h").to_string())
                .run();
            // The previous chain may stay in effect briefly.
            let denied = [OTHERS_WORD, OUR_WORD].map(|word| ended.err.contains(word));
            let expected = [self == Self::Policy, self == Self::Guard];
            if denied == expected && (ended.code == Some(0)) == (self == Self::Nobody) {
                Ok(())
            } else {
                Err(ended.told())
            }
        });
        let done = done();
        drop(registered);
        if self == Self::Policy {
            bed.kubectl(&["delete", "-f", "-"]).input(THEIRS).succeeds();
        }
        done
    }
}

/// Returns a pod-failure in the namespace of a client.
fn chaos(name: &str, client: usize, duration: &str) -> Value {
    let place = place(client);
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": place},
        "spec": {"action": "pod-failure", "mode": "one", "duration": duration,
            "selector": {"namespaces": [place], "labelSelectors": {"app": "ledger"}}}})
}

/// Runs all clients concurrently, each creating its objects sequentially, then deletes the objects.
fn creations(bed: &Bed, clients: usize, (stored, turn): (bool, usize)) -> Measured {
    let apis = apis(bed, clients);
    let count = if clients == 1 {
        BY_ONE
    } else {
        BY_EACH_OF_MANY
    };
    let begun = Instant::now();
    let by_one = |(client, api)| one_client(api, client, (count, stored, turn));
    let each = bed.wait(join_all(apis.iter().enumerate().map(by_one)));
    let all = begun.elapsed();
    if stored {
        forget(bed, &apis);
    }
    let refused = each.iter().map(|it| it.1).sum();
    let each: Vec<Vec<Duration>> = each.into_iter().map(|it| it.0).collect();
    Measured {
        each: each.concat(),
        refused,
        all,
    }
}

async fn one_client(
    api: &Api<DynamicObject>,
    client: usize,
    (count, stored, turn): (usize, bool, usize),
) -> (Vec<Duration>, usize) {
    let how = PostParams {
        dry_run: !stored,
        ..PostParams::default()
    };
    let mut each = Vec::with_capacity(count);
    let mut refused = 0;
    for number in 0..count {
        let object = chaos(&format!("turn-{turn}-{number}"), client, "5m");
        let object = serde_json::from_value(object).expect("the object is valid");
        let begun = Instant::now();
        match api.create(&how, &object).await {
            Ok(_) => each.push(begun.elapsed()),
            // With 50 clients on a busy machine, reservations can time out. Those denials are
            // counted and reported.
            Err(Error::Api(status)) if status.message.contains("ReservationFailed") => refused += 1,
            Err(error) => panic!("failed to create PodChaos: {error}"),
        }
    }
    (each, refused)
}

/// Returns the PodChaos API for each client's namespace.
fn apis(bed: &Bed, clients: usize) -> Vec<Api<DynamicObject>> {
    let kind = GroupVersionKind::gvk("chaos-mesh.org", "v1alpha1", "PodChaos");
    let resource = ApiResource::from_gvk_with_plural(&kind, "podchaos");
    let api = |client| Api::namespaced_with(bed.admin_client(), &place(client), &resource);
    (0..clients).map(api).collect()
}

/// Deletes the created objects and waits until all reservations are released.
///
/// Waits first until every object has been observed, because one that comes and goes between two
/// observations stays reserved until its reservation expires. Deletes whole collections, because
/// kubectl would delete a thousand objects one by one, at five per second.
fn forget(bed: &Bed, apis: &[Api<DynamicObject>]) {
    let ledgers = || {
        let get = ["get", "blastledgers", "--namespace=firebreak"];
        let list = bed.kubectl(&get).json();
        list["items"].as_array().cloned().unwrap_or_default()
    };
    let waits = |ledger: &Value| {
        let all = ledger["spec"]["reservations"].as_array();
        all.is_some_and(|all| all.iter().any(|it| it["state"] != "Confirmed"))
    };
    within(LONG, "all reservations are confirmed", || {
        match ledgers().iter().filter(|it| waits(it)).count() {
            0 => Ok(()),
            waiting => Err(waiting),
        }
    });
    bed.wait(join_all(apis.iter().map(|api| async {
        let (all, every) = (DeleteParams::default(), ListParams::default());
        let deleted = api.delete_collection(&all, &every).await;
        deleted.expect("the objects are deleted");
    })));
    within(LONG, "all reservations are released", || {
        match ledgers().len() {
            0 => Ok(()),
            left => Err(left),
        }
    });
}
