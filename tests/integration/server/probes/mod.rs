//! Runs the prober against servers on loopback: small fakes, and real databases.

mod databases;
pub(crate) mod engines;
mod kubernetes;
mod relay;
mod replication;
mod web;

use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use firebreak::api::experiment::probe::{BreakerSpec, ProbeSpec};
use firebreak::api::experiment::sanctioned::SubjectSpec;
use firebreak::api::experiment::status::CheckOutcome;
use firebreak::cluster::telemetry::metrics::probes::ProbeTraffic;
use firebreak::run::observed::{Member, ProbeResult};
use firebreak::server::probes::{FaultStage, Prober, RunProbes};
use jiff::Timestamp;
use kube::Client;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use crate::support::fake_api::FakeApi;

/// Maximum time to wait for an expected result.
const WAIT_TIMEOUT: Duration = Duration::from_mins(5);

/// A run with its probes and the prober that executes them.
struct ProbeHarness {
    prober: Prober,
    probes: Vec<ProbeSpec>,
    breakers: Vec<BreakerSpec>,
    members: Vec<Member>,
    database: Option<SubjectSpec>,
}

impl ProbeHarness {
    fn new(api: &FakeApi, probes: &[Value]) -> Self {
        Self::with_client(api.client(), probes)
    }

    fn with_client(client: Client, probes: &[Value]) -> Self {
        let probes = probes.iter().map(|it| serde_json::from_value(it.clone()));
        Self {
            prober: Prober::new(client, Arc::new(Timestamp::now)),
            probes: probes.collect::<Result<_, _>>().unwrap(),
            breakers: Vec::new(),
            members: Vec::new(),
            database: None,
        }
    }

    /// Returns the current result of every probe.
    async fn results(&self) -> Vec<ProbeResult> {
        let run = RunProbes {
            uid: "0b5c",
            namespace: "shop",
            probes: self.probes.iter().collect(),
            breakers: self.breakers.iter().collect(),
            members: &self.members,
            database: self.database.as_ref(),
        };
        self.prober.results(&run).await
    }

    /// Waits until the first probe has the given result.
    async fn wait_for_result(&self, result: CheckOutcome) -> ProbeResult {
        self.wait_until(|it| it.result == result).await
    }

    /// Waits until the first probe has the given result, with a message that contains the given
    /// string.
    async fn wait_for_message(&self, result: CheckOutcome, substring: &str) -> ProbeResult {
        self.wait_until(|it| it.result == result && it.seen.contains(substring)).await
    }

    /// Waits until the result of the first probe satisfies the predicate.
    async fn wait_until(&self, predicate: impl Fn(&ProbeResult) -> bool) -> ProbeResult {
        let started = Instant::now();
        loop {
            let latest = self.results().await.remove(0);
            if predicate(&latest) {
                return latest;
            }
            assert!(started.elapsed() < WAIT_TIMEOUT, "timed out; last result: {latest:?}");
            sleep(Duration::from_millis(10)).await;
        }
    }

    fn traffic(&self) -> ProbeTraffic {
        self.prober.traffic("0b5c")
    }

    /// Waits until the traffic statistics satisfy the predicate.
    async fn wait_for_traffic(&self, predicate: impl Fn(&ProbeTraffic) -> bool) -> ProbeTraffic {
        let started = Instant::now();
        loop {
            let traffic = self.traffic();
            if predicate(&traffic) {
                return traffic;
            }
            assert!(started.elapsed() < WAIT_TIMEOUT, "timed out; last statistics: {traffic:?}");
            self.results().await;
            sleep(Duration::from_millis(10)).await;
        }
    }
}

/// Returns a probe with a short interval.
fn probe(kind: &str, spec: Value) -> Value {
    let mut probe = json!({"name": kind, "interval": "200ms", "over": "2s"});
    probe[kind] = spec;
    probe
}

/// Creates a Secret in the namespace of the experiment.
fn put_secret(api: &FakeApi, name: &str, values: &[(&str, &str)]) {
    let data = values.iter().map(|(key, value)| ((*key).to_owned(), json!(STANDARD.encode(value))));
    let data: serde_json::Map<String, Value> = data.collect();
    let secret = json!({"apiVersion": "v1", "kind": "Secret",
        "metadata": {"name": name, "namespace": "shop"}, "data": data});
    api.put(secret);
}

#[tokio::test]
async fn prober_that_takes_over_mid_run_marks_traffic_as_unobserved() {
    let rows = [
        ([FaultStage::Before, FaultStage::During, FaultStage::After], false),
        ([FaultStage::During, FaultStage::During, FaultStage::After], true),
        ([FaultStage::After, FaultStage::After, FaultStage::After], true),
    ];
    for (stages, unobserved) in rows {
        let harness = ProbeHarness::new(&FakeApi::default(), &[]);
        harness.results().await;
        for stage in stages {
            harness.prober.enter_stage("0b5c", stage);
        }
        assert_eq!(harness.traffic().unseen, unobserved, "{stages:?}");
    }
}
