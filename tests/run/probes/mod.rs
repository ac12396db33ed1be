//! Runs the prober against servers on loopback: small fakes, and real databases.

mod databases;
mod engines;
mod kubernetes;
mod relay;
mod web;

use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use firebreak::probe::{Probed, Prober, Stage};
use firebreak::run::observed::{Answers, Member};
use firebreak::run::spec::probe::{BreakerSpec, ProbeSpec};
use firebreak::run::spec::status::ResultWord;
use firebreak::telemetry::metrics::probes::Traffic;
use jiff::Timestamp;
use kube::Client;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep};

use crate::support::fake_api::FakeApi;

/// Maximum time to wait for an expected result.
const PATIENCE: Duration = Duration::from_mins(5);

/// A run with its probes and the prober that executes them.
struct Asked {
    prober: Prober,
    probes: Vec<ProbeSpec>,
    breakers: Vec<BreakerSpec>,
    members: Vec<Member>,
}

impl Asked {
    fn new(api: &FakeApi, probes: &[Value]) -> Self {
        Self::with(api.client(), probes)
    }

    fn with(client: Client, probes: &[Value]) -> Self {
        let probes = probes.iter().map(|it| serde_json::from_value(it.clone()));
        Self {
            prober: Prober::new(client, Arc::new(Timestamp::now)),
            probes: probes.collect::<Result<_, _>>().unwrap(),
            breakers: Vec::new(),
            members: Vec::new(),
        }
    }

    /// Returns the current result of every probe.
    async fn says(&self) -> Vec<Answers> {
        let run = Probed {
            uid: "0b5c",
            namespace: "shop",
            probes: self.probes.iter().collect(),
            breakers: self.breakers.iter().collect(),
            members: &self.members,
        };
        self.prober.answers(&run).await
    }

    /// Waits until the first probe has the given result.
    async fn until(&self, result: ResultWord) -> Answers {
        self.once(|it| it.result == result).await
    }

    /// Waits until the first probe has the given result, with a message that contains the given
    /// string.
    async fn seen(&self, result: ResultWord, words: &str) -> Answers {
        self.once(|it| it.result == result && it.seen.contains(words))
            .await
    }

    /// Waits until the result of the first probe satisfies the predicate.
    async fn once(&self, is: impl Fn(&Answers) -> bool) -> Answers {
        let begun = Instant::now();
        loop {
            let says = self.says().await.remove(0);
            if is(&says) {
                return says;
            }
            assert!(
                begun.elapsed() < PATIENCE,
                "timed out; last result: {says:?}"
            );
            sleep(Duration::from_millis(10)).await;
        }
    }

    fn traffic(&self) -> Traffic {
        self.prober.traffic("0b5c")
    }

    /// Waits until the traffic statistics satisfy the predicate.
    async fn measured(&self, is: impl Fn(&Traffic) -> bool) -> Traffic {
        let begun = Instant::now();
        loop {
            let traffic = self.traffic();
            if is(&traffic) {
                return traffic;
            }
            assert!(
                begun.elapsed() < PATIENCE,
                "timed out; last statistics: {traffic:?}"
            );
            self.says().await;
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
    let data = values
        .iter()
        .map(|(key, value)| ((*key).to_owned(), json!(STANDARD.encode(value))));
    let data: serde_json::Map<String, Value> = data.collect();
    let secret = json!({"apiVersion": "v1", "kind": "Secret",
        "metadata": {"name": name, "namespace": "shop"}, "data": data});
    api.put(
        &format!("/api/v1/namespaces/shop/secrets/{name}"),
        Some(secret),
    );
}

#[tokio::test]
async fn who_takes_a_run_over_does_not_know_what_was_written_before() {
    let rows = [
        ([Stage::Before, Stage::During, Stage::After], false),
        ([Stage::During, Stage::During, Stage::After], true),
        ([Stage::After, Stage::After, Stage::After], true),
    ];
    for (stages, unseen) in rows {
        let asked = Asked::new(&FakeApi::default(), &[]);
        asked.says().await;
        for stage in stages {
            asked.prober.enter("0b5c", stage);
        }
        assert_eq!(asked.traffic().unseen, unseen, "{stages:?}");
    }
}
