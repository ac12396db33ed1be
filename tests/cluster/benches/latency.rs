//! Latency benchmark: `cargo test --release --test cluster -- latency`.
//!
//! Measures how long the API server takes to create a chaos object with no admission check, with a
//! ValidatingAdmissionPolicy that checks as much as one can, and with firebreak. The arms are
//! interleaved, so that the reported ratios compare measurements taken close together.
//!
//! A second comparison has one client and at most two live experiments, as in most clusters.
//! `FIREBREAK_LATENCY=few` runs only that one.

use std::thread::sleep;
use std::time::{Duration, Instant};

use futures::future::join_all;
use kube::Error;
use kube::api::{Api, DeleteParams, DynamicObject, ListParams, PostParams};
use kube::core::{ApiResource, GroupVersionKind};
use serde_json::{Value, json};

use crate::harness::balancer::Balancer;
use crate::harness::ca::TestCa;
use crate::harness::nodes::stateful_set;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::webhook_configurations;
use crate::harness::{TestCluster, within};
use crate::support::guarded::SYNC_TIMEOUT;
use crate::support::sandbox::ensure;

/// Number of rounds per arm. The next constants give the objects that each client creates per
/// round, alone and as one of many.
const ROUNDS: usize = 3;
const OBJECTS_SINGLE_CLIENT: usize = 100;
const OBJECTS_PER_CLIENT: usize = 20;
const MAX_CLIENTS: usize = 50;

/// Rounds per arm, and creations per round, in the comparison with few live experiments.
const FEW_ROUNDS: usize = 4;
const FEW_OBJECTS: usize = 10;

/// Pause before each creation in that comparison, so that both arms start on an idle API server.
const FEW_PAUSE: Duration = Duration::from_millis(250);

/// Port of the webhook, and the CA of its serving certificates.
type Endpoint = (u16, String);

/// Contents of the admission chain.
#[derive(Clone, Copy, PartialEq)]
enum Chain {
    Empty,
    Policy,
    Guard,
}

/// Benchmark arms: name, admission chain, and whether the objects are stored.
const ARMS: [(&str, Chain, bool); 5] = [
    ("no admission, dry run", Chain::Empty, false),
    ("ValidatingAdmissionPolicy, dry run", Chain::Policy, false),
    ("firebreak, dry run", Chain::Guard, false),
    ("no admission, stored", Chain::Empty, true),
    ("firebreak, stored and reserved", Chain::Guard, true),
];

/// Limits the duration of experiments in the benchmark's namespaces, which both kinds of policy can
/// express.
const BLAST_RADIUS_POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: latency}
spec:
  protects: {namespaces: {matchLabels: {latency: measured}}}
  limits: {maxDuration: 1h}
";
const ADMISSION_POLICY: &str = r#"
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
const FIREBREAK_DENIAL: &str = "DurationExceeded";
const ADMISSION_POLICY_DENIAL: &str = "longer than an hour";

/// Runs the benchmark and prints the results.
pub(crate) fn run(cluster: &TestCluster) {
    let only_few = std::env::var("FIREBREAK_LATENCY").is_ok_and(|it| it == "few");
    let namespaces = if only_few { 1 } else { MAX_CLIENTS };
    cluster.install_crds();
    cluster.ensure_nodes();
    cluster.apply_all((0..namespaces).map(|client| {
        json!({"apiVersion": "v1", "kind": "Namespace",
            "metadata": {"name": client_namespace(client), "labels": {"latency": "measured"}}})
    }));
    cluster.apply_all(
        (0..namespaces).map(|client| stateful_set(&client_namespace(client), "ledger", 2)),
    );
    for client in 0..namespaces {
        cluster.wait_pods_ready(&client_namespace(client), "ledger", 2);
    }
    cluster.apply(BLAST_RADIUS_POLICY);
    // firebreak backs off from restoring a CA bundle that keeps being removed, so each registration
    // includes it.
    let server_ca = TestCa::new("firebreak test: webhook CA");
    let settings = ReplicaSettings { server_ca: Some(&server_ca), ..ReplicaSettings::default() };
    let guards = cluster.serve_behind(Balancer::new(Vec::new()), 2, &settings);
    let endpoint = (guards.balancer.port(), server_ca.pem());
    println!("clients | arm | median | p99 | per second | median vs. no admission | denied");
    compare_few(cluster, &endpoint);
    if !only_few {
        for clients in [1, MAX_CLIENTS] {
            compare(cluster, &endpoint, clients);
        }
    }
    drop(guards);
}

/// Returns the namespace of a client.
fn client_namespace(client: usize) -> String {
    format!("latency-{client}")
}

/// Measurements of one arm: the latency of each creation and the total time.
#[derive(Default)]
struct Measurements {
    latencies: Vec<Duration>,
    /// Number of requests that were denied because their reservation timed out.
    denied: usize,
    total: Duration,
}

impl Measurements {
    /// Returns a latency percentile in milliseconds.
    fn percentile(&self, percent: usize) -> f64 {
        let index = (self.latencies.len() * percent / 100).min(self.latencies.len() - 1);
        self.latencies[index].as_secs_f64() * 1e3
    }

    fn per_second(&self) -> f64 {
        let count = u32::try_from(self.latencies.len()).expect("the count fits in a u32");
        f64::from(count) / self.total.as_secs_f64()
    }
}

fn compare(cluster: &TestCluster, endpoint: &Endpoint, clients: usize) {
    let mut measured = ARMS.map(|_| Measurements::default());
    for round in 0..ROUNDS {
        for ((_, chain, stored), measured) in ARMS.iter().zip(&mut measured) {
            let result = chain
                .during(cluster, endpoint, || measure_creations(cluster, clients, *stored, round));
            measured.latencies.extend(result.latencies);
            measured.denied += result.denied;
            measured.total += result.total;
        }
    }
    print_rows(&clients.to_string(), &ARMS, &mut measured);
}

/// Compares the arms that store objects, with one client and at most two live experiments.
fn compare_few(cluster: &TestCluster, endpoint: &Endpoint) {
    let [.., empty, guard] = ARMS;
    let arms = [empty, guard];
    let mut measured = arms.map(|_| Measurements::default());
    for round in 0..FEW_ROUNDS {
        for ((_, chain, _), measured) in arms.iter().zip(&mut measured) {
            let latencies = chain.during(cluster, endpoint, || measure_few(cluster, round));
            measured.total += latencies.iter().sum::<Duration>();
            measured.latencies.extend(latencies);
        }
    }
    print_rows("1, at most 2 live", &arms, &mut measured);
}

/// Creates objects one by one. After each, deletes the previous one and waits until its reservation
/// is released. Only the creations are timed, except the first, which opens the connection.
fn measure_few(cluster: &TestCluster, round: usize) -> Vec<Duration> {
    let apis = apis(cluster, 1);
    let name = |number: usize| format!("few-{round}-{number}");
    let wait_for_none = |condition: &str, matches: &dyn Fn(&Value) -> bool| {
        let path = "/apis/firebreak.dev/v1alpha1/namespaces/firebreak/blastledgers";
        within(SYNC_TIMEOUT, condition, || {
            let ledgers = cluster.list(path);
            let all = ledgers.iter().filter_map(|it| it["spec"]["reservations"].as_array());
            ensure(!all.flatten().any(matches), json!(ledgers))
        });
    };
    let mut latencies = Vec::new();
    for number in 0..=FEW_OBJECTS {
        let object = serde_json::from_value(chaos(&name(number), 0, "5m"));
        let object = object.expect("the object is valid");
        sleep(FEW_PAUSE);
        let started = Instant::now();
        let created = cluster.block_on(apis[0].create(&PostParams::default(), &object));
        let latency = started.elapsed();
        created.expect("the object is admitted");
        wait_for_none("all reservations are confirmed", &|it| it["state"] != "Confirmed");
        if let Some(previous) = number.checked_sub(1).map(name) {
            latencies.push(latency);
            let deleted = cluster.block_on(apis[0].delete(&previous, &DeleteParams::default()));
            deleted.expect("the object is deleted");
            wait_for_none("the reservation is released", &|it| it["holder"]["name"] == previous);
        }
    }
    clean_up(cluster, &apis);
    latencies
}

/// Prints one row per arm. Each ratio is relative to the last arm without admission before it.
fn print_rows(clients: &str, arms: &[(&str, Chain, bool)], measured: &mut [Measurements]) {
    let mut baseline = 0.0;
    for ((name, chain, _), measured) in arms.iter().zip(measured) {
        measured.latencies.sort_unstable();
        let median = measured.percentile(50);
        if *chain == Chain::Empty {
            baseline = median;
        }
        println!(
            "{clients} | {name} | {median:.2} ms | {:.2} ms | {:.0} | {:.2} | {}",
            measured.percentile(99),
            measured.per_second(),
            median / baseline,
            measured.denied
        );
    }
}

impl Chain {
    /// Runs `work` with this admission chain in effect.
    fn during<T>(
        self,
        cluster: &TestCluster,
        (port, ca): &Endpoint,
        work: impl FnOnce() -> T,
    ) -> T {
        let files = || webhook_configurations("webhooks.yaml");
        let registered = (self == Self::Guard).then(|| cluster.register(files(), *port, Some(ca)));
        if self == Self::Policy {
            cluster.apply(ADMISSION_POLICY);
        }
        within(SYNC_TIMEOUT, "the admission chain is in effect", || {
            let create = ["create", "--dry-run=server", "-f", "-"];
            let output = cluster.kubectl(&create).input(chaos("long", 0, "2h").to_string()).run();
            // The previous chain may stay in effect briefly.
            let denied = [ADMISSION_POLICY_DENIAL, FIREBREAK_DENIAL]
                .map(|marker| output.stderr.contains(marker));
            let expected = [self == Self::Policy, self == Self::Guard];
            if denied == expected && (output.code == Some(0)) == (self == Self::Empty) {
                Ok(())
            } else {
                Err(output.describe())
            }
        });
        let work = work();
        drop(registered);
        if self == Self::Policy {
            cluster.kubectl(&["delete", "-f", "-"]).input(ADMISSION_POLICY).succeeds();
        }
        work
    }
}

/// Returns a pod-failure in the namespace of a client.
fn chaos(name: &str, client: usize, duration: &str) -> Value {
    let namespace = client_namespace(client);
    json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"action": "pod-failure", "mode": "one", "duration": duration,
            "selector": {"namespaces": [namespace], "labelSelectors": {"app": "ledger"}}}})
}

/// Runs all clients concurrently, each creating its objects sequentially, then deletes the objects.
fn measure_creations(
    cluster: &TestCluster,
    clients: usize,
    stored: bool,
    round: usize,
) -> Measurements {
    let apis = apis(cluster, clients);
    let count = if clients == 1 { OBJECTS_SINGLE_CLIENT } else { OBJECTS_PER_CLIENT };
    let started = Instant::now();
    let start_client = |(client, api)| run_client(api, client, count, stored, round);
    let latencies = cluster.block_on(join_all(apis.iter().enumerate().map(start_client)));
    let total = started.elapsed();
    if stored {
        clean_up(cluster, &apis);
    }
    let denied = latencies.iter().map(|it| it.1).sum();
    let latencies: Vec<Vec<Duration>> = latencies.into_iter().map(|it| it.0).collect();
    Measurements { latencies: latencies.concat(), denied, total }
}

async fn run_client(
    api: &Api<DynamicObject>,
    client: usize,
    count: usize,
    stored: bool,
    round: usize,
) -> (Vec<Duration>, usize) {
    let params = PostParams { dry_run: !stored, ..PostParams::default() };
    let mut latencies = Vec::with_capacity(count);
    let mut denied = 0;
    for number in 0..count {
        let object = chaos(&format!("sample-{round}-{number}"), client, "5m");
        let object = serde_json::from_value(object).expect("the object is valid");
        let started = Instant::now();
        match api.create(&params, &object).await {
            Ok(_) => latencies.push(started.elapsed()),
            // With 50 clients on a busy machine, reservations can time out. Those denials are
            // counted and reported.
            Err(Error::Api(status)) if status.message.contains("ReservationFailed") => denied += 1,
            Err(error) => panic!("failed to create PodChaos: {error}"),
        }
    }
    (latencies, denied)
}

/// Returns the PodChaos API for each client's namespace.
fn apis(cluster: &TestCluster, clients: usize) -> Vec<Api<DynamicObject>> {
    let kind = GroupVersionKind::gvk("chaos-mesh.org", "v1alpha1", "PodChaos");
    let resource = ApiResource::from_gvk_with_plural(&kind, "podchaos");
    let api =
        |client| Api::namespaced_with(cluster.admin_client(), &client_namespace(client), &resource);
    (0..clients).map(api).collect()
}

/// Deletes the created objects and waits until all reservations are released.
///
/// Waits first until every object has been observed, because one that comes and goes between two
/// observations stays reserved until its reservation expires. Deletes whole collections, because
/// kubectl would delete a thousand objects one by one, at five per second.
fn clean_up(cluster: &TestCluster, apis: &[Api<DynamicObject>]) {
    let ledgers = || {
        let get = ["get", "blastledgers", "--namespace=firebreak"];
        let list = cluster.kubectl(&get).json();
        list["items"].as_array().cloned().unwrap_or_default()
    };
    let has_pending = |ledger: &Value| {
        let all = ledger["spec"]["reservations"].as_array();
        all.is_some_and(|all| all.iter().any(|it| it["state"] != "Confirmed"))
    };
    within(SYNC_TIMEOUT, "all reservations are confirmed", || {
        match ledgers().iter().filter(|it| has_pending(it)).count() {
            0 => Ok(()),
            waiting => Err(waiting),
        }
    });
    cluster.block_on(join_all(apis.iter().map(|api| async {
        let all = DeleteParams::default();
        let list_params = ListParams::default();
        let deleted = api.delete_collection(&all, &list_params).await;
        deleted.expect("the objects are deleted");
    })));
    within(SYNC_TIMEOUT, "all reservations are released", || match ledgers().len() {
        0 => Ok(()),
        remaining => Err(remaining),
    });
}
