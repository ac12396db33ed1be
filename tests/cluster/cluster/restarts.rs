//! Tests that no admission review is lost while replicas are replaced and certificates are renewed
//! under continuous load.

use std::env;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use crate::harness::audit::ACCOUNT;
use crate::harness::ca::TestCa;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::HOST;
use crate::harness::{TestCluster, until, within};
use crate::support::guarded::{GuardedCluster, SYNC_TIMEOUT, review_cases};

const SECRET: &str = "firebreak-tls";
const NAMESPACE_FLAG: &str = "--namespace=firebreak";
const TRUSTED_SINCE: &str = "firebreak.dev/next-authority-trusted-since";

/// Returns settings with a drain delay, as in the Deployment: replicas keep accepting connections
/// for a while after they are signalled to stop.
fn settings(server_ca: Option<&TestCa>) -> ReplicaSettings<'_> {
    ReplicaSettings { server_ca, drain_delay: Some("1s"), ..ReplicaSettings::default() }
}

/// Returns the minimum number of reviews for each of the two tests.
fn min_reviews() -> usize {
    let configured = env::var("FIREBREAK_REVIEWS").ok();
    let configured = configured.map(|text| text.parse().expect("FIREBREAK_REVIEWS is a number"));
    configured.unwrap_or(20_000) / 2
}

/// Upper bound on a replica's memory use for a small cluster, in KiB.
const MAX_MEMORY_KIB: u64 = 256 << 10;

/// Counts how often each replica has loaded a serving certificate.
pub(crate) fn certificate_loads(guarded: &GuardedCluster) -> Vec<usize> {
    let replicas = guarded.guards.all.iter();
    replicas.map(|it| it.process.log().matches("loaded serving certificate").count()).collect()
}

/// Waits until each replica has loaded a certificate more often than in `before`.
pub(crate) fn wait_for_certificate_reload(guarded: &GuardedCluster, before: &[usize]) {
    within(SYNC_TIMEOUT, "each replica loads the new certificate", || {
        let now = certificate_loads(guarded);
        if now.iter().zip(before).all(|(now, before)| now > before) {
            Ok(())
        } else {
            Err(format!("load counts are {now:?}, were {before:?}"))
        }
    });
}

pub(crate) fn no_review_is_lost_while_replicas_and_certs_are_replaced(cluster: &TestCluster) {
    let [first, second] = ["first", "second"].map(TestCa::new);
    let mut guarded = GuardedCluster::start(cluster, 2, &settings(Some(&first)));
    guarded.wait_synced();
    let load = cluster.start_load(guarded.guards.balancer.port(), review_cases(), &first.pem());
    let requests_before = cluster.audit_events().len();
    let before = certificate_loads(&guarded);
    load.trust(&(first.pem() + &second.pem()));
    cluster.write_serving_cert(&second.issue_server(&[HOST]));
    wait_for_certificate_reload(&guarded, &before);
    load.trust(&second.pem());
    for replica in &mut guarded.guards.all {
        replica.restart();
    }
    cluster.finish_load(load, min_reviews()).assert_correct();
    for replica in &guarded.guards.all {
        let peak = replica.process.peak_memory().unwrap_or_default();
        assert!(peak < MAX_MEMORY_KIB, "{peak} KiB");
    }
    // The number of writes does not grow with the number of reviews.
    let writes = cluster
        .audit_events()
        .into_iter()
        .skip(requests_before)
        .filter(|it| it.user == ACCOUNT && it.is_write());
    let writes: Vec<String> = writes.map(|it| it.resource).filter(|it| it != "leases").collect();
    assert!(writes.len() < 5, "{writes:?}");
}

/// Gets the Secret with firebreak's own CA and serving certificate.
fn get_secret(cluster: &TestCluster) -> Value {
    cluster.kubectl(&["get", "secret", SECRET, NAMESPACE_FLAG]).json()
}

fn decode_base64(value: &Value) -> String {
    let bytes = STANDARD.decode(value.as_str().unwrap_or_default()).unwrap();
    String::from_utf8(bytes).unwrap()
}

/// Returns the CA bundle that the API server trusts, as PEM. It is empty if the webhooks' bundles
/// differ.
fn ca_bundle(cluster: &TestCluster) -> String {
    let get = ["get", "validatingwebhookconfiguration", "firebreak"];
    let configuration = cluster.kubectl(&get).json();
    let webhooks = configuration["webhooks"].as_array().unwrap();
    let bundles = webhooks.iter().map(|it| &it["clientConfig"]["caBundle"]);
    let first = &webhooks[0]["clientConfig"]["caBundle"];
    if bundles.clone().all(|it| it == first) { decode_base64(first) } else { String::new() }
}

fn patch_secret(cluster: &TestCluster, change: &str) {
    let patch = ["patch", "secret", SECRET, NAMESPACE_FLAG, "--type=merge", "-p", change];
    cluster.kubectl(&patch).succeeds();
}

/// Waits until the Secret satisfies `predicate`.
fn wait_for_secret(cluster: &TestCluster, description: &str, predicate: impl Fn(&Value) -> bool) {
    within(SYNC_TIMEOUT, description, || {
        let secret = get_secret(cluster);
        let keys: Vec<&String> = secret["data"].as_object().unwrap().keys().collect();
        if predicate(&secret) { Ok(()) } else { Err(format!("{keys:?}")) }
    });
}

pub(crate) fn no_review_is_lost_during_ca_rotation(cluster: &TestCluster) {
    let mut guarded = GuardedCluster::start(cluster, 2, &settings(None));
    guarded.wait_synced();
    let first = ca_bundle(cluster);
    assert_eq!(decode_base64(&get_secret(cluster)["data"]["ca.crt"]).trim(), first.trim());
    let load = cluster.start_load(guarded.guards.balancer.port(), review_cases(), &first);

    // A CA without its key cannot renew a certificate, so the leader introduces a new CA.
    patch_secret(cluster, r#"{"data": {"ca.key": null}}"#);
    guarded.guards.all[0].restart();
    let next = "/data/next-ca.crt";
    wait_for_secret(cluster, "the Secret has the next CA", |it| it.pointer(next).is_some());
    let second = decode_base64(&get_secret(cluster)["data"]["next-ca.crt"]);
    until("both CAs are trusted", || {
        let both = ca_bundle(cluster);
        let has_both = [&first, &second].iter().all(|it| both.contains(it.trim()));
        if has_both {
            load.trust(&both);
            Ok(())
        } else {
            Err(both)
        }
    });
    guarded.guards.all[1].restart();
    wait_for_secret(cluster, "the next CA is marked as trusted", |it| {
        !it["metadata"]["annotations"][TRUSTED_SINCE].is_null()
    });
    let before = certificate_loads(&guarded);
    let long_ago = format!(
        r#"{{"metadata": {{"annotations": {{"{TRUSTED_SINCE}": "2020-01-01T00:00:00Z"}}}}}}"#
    );
    patch_secret(cluster, &long_ago);
    wait_for_secret(cluster, "the next CA is the signing CA", |it| {
        decode_base64(&it["data"]["ca.crt"]).starts_with(second.trim())
    });
    wait_for_certificate_reload(&guarded, &before);
    load.trust(&second);
    // Reapplying the manifests does not remove the CA bundle.
    let trusted = ca_bundle(cluster);
    guarded.registration.reapply();
    assert_eq!(ca_bundle(cluster), trusted);
    guarded.wait_synced();
    cluster.finish_load(load, min_reviews()).assert_correct();
}
