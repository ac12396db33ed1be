//! Self-signed certificates are created and rotated, and their CA is injected into `caBundle`
//! before they are served.

use std::sync::Arc;
use std::time::Duration;

use firebreak::cluster::k8s::Clock;
use firebreak::cluster::tls::ServingCert;
use firebreak::cluster::tls::cert_info::CertInfo;
use firebreak::cluster::tls::rotation::RotationConfig;
use firebreak::cluster::tls::secret::{CertSecretConfig, reconcile_loop, reload_serving_cert};
use jiff::{SignedDuration, Timestamp};
use rustls::RootCertStore;
use rustls::client::WebPkiServerVerifier;
use rustls::client::danger::ServerCertVerifier as _;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, ServerName, UnixTime};
use serde_json::{Value, json};
use tokio::time::sleep;

use crate::server::leader::clock;
use crate::support::fake_api::FakeApi;
use crate::support::tls_client::TestCa;

const SECRET: &str = "/api/v1/namespaces/firebreak/secrets/firebreak-tls";
const WEBHOOK_CONFIG: &str =
    "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/firebreak";
const HOST: &str = "firebreak.firebreak.svc";
const HOUR: Duration = Duration::from_hours(1);
const MINUTE: Duration = Duration::from_mins(1);

const ROTATION: RotationConfig = RotationConfig {
    authority: Duration::from_hours(100),
    certificate: Duration::from_hours(20),
    renewal: Duration::from_hours(5),
    settling: Duration::from_mins(10),
    overlap: Duration::from_hours(6),
};

fn secret_config(api: &FakeApi) -> CertSecretConfig {
    CertSecretConfig {
        client: api.client(),
        namespace: "firebreak".to_owned(),
        secret: "firebreak-tls".to_owned(),
        service: "firebreak".to_owned(),
        webhooks: vec!["firebreak".to_owned(), "firebreak-deletions".to_owned()],
    }
}

fn to_base64(pem: &str) -> Value {
    serde_json::to_value(k8s_openapi::ByteString(pem.as_bytes().to_vec())).unwrap()
}

fn from_base64(value: &Value) -> String {
    let bytes: k8s_openapi::ByteString = serde_json::from_value(value.clone()).unwrap();
    String::from_utf8(bytes.0).unwrap()
}

/// Returns a configuration with two webhooks that point to firebreak and one that points to another
/// Service.
fn configuration(bundle: &str) -> Value {
    let webhook = |name: &str, service: &str| {
        json!({
            "name": name,
            "clientConfig": {
                "service": {"name": service, "namespace": "firebreak", "path": "/validate"},
                "caBundle": to_base64(bundle),
            },
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
        })
    };
    json!({
        "apiVersion": "admissionregistration.k8s.io/v1",
        "kind": "ValidatingWebhookConfiguration",
        "metadata": {"name": "firebreak", "labels": {"kept": "by-others"}},
        "webhooks": [
            webhook("create.firebreak.dev", "firebreak"),
            webhook("other.example.com", "other"),
            webhook("update.firebreak.dev", "firebreak"),
        ],
    })
}

fn ca_bundle(api: &FakeApi, index: usize) -> String {
    let configuration = api.get(WEBHOOK_CONFIG).unwrap();
    from_base64(&configuration["webhooks"][index]["clientConfig"]["caBundle"])
}

fn secret_entry(api: &FakeApi, name: &str) -> Option<String> {
    let secret = api.get(SECRET)?;
    secret["data"].get(name).map(from_base64)
}

/// Verifies `certificate` as an API server that trusts `bundle` would.
fn verify(bundle: &str, certificate: &str, now: Timestamp) -> Result<(), String> {
    let mut roots = RootCertStore::empty();
    for ca in CertificateDer::pem_slice_iter(bundle.as_bytes()) {
        roots.add(ca.unwrap()).unwrap();
    }
    let provider = Arc::new(rustls::crypto::ring::default_provider());
    let verifier = WebPkiServerVerifier::builder_with_provider(roots.into(), provider);
    let verifier = verifier.build().map_err(|error| error.to_string())?;
    let leaf = CertificateDer::from_pem_slice(certificate.as_bytes()).unwrap();
    let name = ServerName::try_from(HOST).unwrap();
    let seconds = u64::try_from(now.as_second()).unwrap();
    let now = UnixTime::since_unix_epoch(Duration::from_secs(seconds));
    let verified = verifier.verify_server_cert(&leaf, &[], &name, &[], now);
    verified.map(drop).map_err(|error| error.to_string())
}

/// Starts the leader's certificate controller.
fn start_leader(api: &FakeApi, interval: Duration) -> Clock {
    let now = clock(SignedDuration::ZERO);
    tokio::spawn(reconcile_loop(secret_config(api), ROTATION, Arc::clone(&now), interval));
    now
}

#[tokio::test(start_paused = true)]
async fn missing_certificate_is_created_injected_and_served() {
    let api = FakeApi::default();
    // The Helm chart installs a placeholder instead of a certificate.
    api.put(configuration("\n"));
    let cert = Arc::new(ServingCert::new(false));
    let now = clock(SignedDuration::ZERO);
    let reloader =
        reload_serving_cert(secret_config(&api), Arc::clone(&cert), Arc::clone(&now), MINUTE);
    tokio::spawn(reloader);
    sleep(MINUTE).await;
    let reason = cert.unready_reason(now()).unwrap();
    assert_eq!(reason, "certificate: Secret \"firebreak-tls\" not found");
    start_leader(&api, MINUTE);
    sleep(MINUTE / 2).await;
    assert_eq!(cert.unready_reason(now()), None);
    let remaining = cert.info().unwrap().until.duration_since(now());
    assert!(remaining.as_hours() < 24, "{remaining:?}");
    let leaf = secret_entry(&api, "tls.crt").unwrap();
    for index in [0, 2] {
        verify(&ca_bundle(&api, index), &leaf, now()).unwrap();
    }
    assert_eq!(ca_bundle(&api, 1), "\n", "the webhook of another Service must not be changed");
    let mut expected = configuration("\n");
    let stored = api.get(WEBHOOK_CONFIG).unwrap();
    expected["metadata"]["resourceVersion"] = stored["metadata"]["resourceVersion"].clone();
    for index in [0, 2] {
        let bundle = &stored["webhooks"][index]["clientConfig"]["caBundle"];
        expected["webhooks"][index]["clientConfig"]["caBundle"] = bundle.clone();
    }
    assert_eq!(stored, expected, "only caBundle may change");
}

#[tokio::test(start_paused = true)]
async fn ca_bundle_is_injected_into_the_mutating_webhook() {
    let api = FakeApi::default();
    let mutating = WEBHOOK_CONFIG.replace("validating", "mutating");
    api.put(configuration("\n"));
    let mut mutating_config = configuration("\n");
    mutating_config["kind"] = json!("MutatingWebhookConfiguration");
    api.put(mutating_config);
    start_leader(&api, MINUTE);
    sleep(MINUTE / 2).await;
    let stored = api.get(&mutating).unwrap();
    let injected = from_base64(&stored["webhooks"][0]["clientConfig"]["caBundle"]);
    assert_eq!(injected, ca_bundle(&api, 0));
    assert!(injected.contains("BEGIN CERTIFICATE"), "{injected}");
}

#[tokio::test(start_paused = true)]
async fn unreadable_secret_is_reported_once_and_certificate_is_retained() {
    let api = FakeApi::default();
    api.put(configuration("\n"));
    let cert = Arc::new(ServingCert::new(false));
    let now = start_leader(&api, MINUTE);
    let reloader =
        reload_serving_cert(secret_config(&api), Arc::clone(&cert), Arc::clone(&now), MINUTE);
    tokio::spawn(reloader);
    sleep(2 * MINUTE).await;
    let served = cert.info().unwrap();
    let changes = cert.changes();
    let before = *changes.borrow();
    let original = api.get(SECRET).unwrap();
    api.patch(SECRET, &json!({"data": 5}));
    sleep(HOUR).await;
    assert_eq!(*changes.borrow(), before + 1);
    assert_eq!(cert.info(), Some(served));
    api.put(original);
    sleep(2 * MINUTE).await;
    assert_eq!(*changes.borrow(), before + 2);
}

/// Happens during a rolling update from certificate files to self-signed certificates: an old pod
/// is the leader, and only terminates once a new pod is ready.
#[tokio::test(start_paused = true)]
async fn follower_creates_the_certificate_if_no_leader_does() {
    let api = FakeApi::default();
    api.put(configuration("\n"));
    let now = clock(SignedDuration::ZERO);
    let certs: Vec<Arc<ServingCert>> = (0..2).map(|_| Arc::new(ServingCert::new(false))).collect();
    for cert in &certs {
        tokio::spawn(reload_serving_cert(
            secret_config(&api),
            Arc::clone(cert),
            Arc::clone(&now),
            MINUTE,
        ));
    }
    sleep(3 * MINUTE).await;
    let leaf = secret_entry(&api, "tls.crt").unwrap();
    for cert in &certs {
        assert_eq!(cert.unready_reason(now()), None);
    }
    verify(&ca_bundle(&api, 0), &leaf, now()).unwrap();
    sleep(HOUR).await;
    assert_eq!(secret_entry(&api, "tls.crt").unwrap(), leaf);
}

#[tokio::test(start_paused = true)]
async fn new_ca_does_not_sign_until_it_stays_in_the_ca_bundle() {
    let api = FakeApi::default();
    api.put(configuration("\n"));
    let now = start_leader(&api, MINUTE);
    sleep(MINUTE).await;
    let old = ca_bundle(&api, 0);
    let mut introduced = 0;
    for _ in 0..(80 * 30) {
        api.put(configuration(&old));
        sleep(2 * MINUTE).await;
        introduced += u32::from(secret_entry(&api, "next-ca.crt").is_some());
        verify(&old, &secret_entry(&api, "tls.crt").unwrap(), now()).unwrap();
    }
    assert!(introduced > 0);
    sleep(HOUR).await;
    assert!(secret_entry(&api, "next-ca.crt").is_none());
    verify(&ca_bundle(&api, 0), &secret_entry(&api, "tls.crt").unwrap(), now()).unwrap();
}

#[tokio::test(start_paused = true)]
async fn injection_backs_off_when_reverted_and_preserves_other_cas() {
    let api = FakeApi::default();
    let other_ca = TestCa::new("others").pem();
    api.put(configuration(&other_ca));
    start_leader(&api, Duration::from_secs(10));
    sleep(MINUTE).await;
    assert!(ca_bundle(&api, 0).contains(other_ca.trim_end()));
    for _ in 0..360 {
        api.put(configuration(&other_ca));
        sleep(Duration::from_secs(10)).await;
    }
    let writes = api.writes();
    let writes = writes.iter().filter(|write| write.path == WEBHOOK_CONFIG);
    let writes = writes.count();
    assert!((6..=14).contains(&writes), "{writes} writes in an hour");
    sleep(HOUR).await;
    assert!(ca_bundle(&api, 0).len() > other_ca.len());
}

/// Helm deletes and creates a configuration each time its guard is turned off and on.
#[tokio::test(start_paused = true)]
async fn recreated_configuration_gets_the_ca_without_a_backoff() {
    let api = FakeApi::default();
    let interval = Duration::from_secs(10);
    let now = start_leader(&api, interval);
    sleep(MINUTE).await;
    let leaf = secret_entry(&api, "tls.crt").unwrap();
    for round in 0..10 {
        let mut recreated = configuration("\n");
        recreated["metadata"]["uid"] = json!(format!("uid-{round}"));
        api.put(recreated);
        sleep(2 * interval).await;
        assert_eq!(verify(&ca_bundle(&api, 0), &leaf, now()), Ok(()), "round {round}");
    }
}

#[tokio::test(start_paused = true)]
async fn deleted_or_corrupted_secret_is_restored() {
    let api = FakeApi::default();
    api.put(configuration("\n"));
    start_leader(&api, MINUTE);
    sleep(MINUTE).await;
    let leaf = secret_entry(&api, "tls.crt").unwrap();
    api.remove(SECRET);
    sleep(2 * MINUTE).await;
    assert_eq!(secret_entry(&api, "tls.crt").as_ref(), Some(&leaf));
    let mut corrupted = api.get(SECRET).unwrap();
    corrupted["data"]["tls.key"] = to_base64("not a key");
    api.put(corrupted);
    sleep(2 * MINUTE).await;
    assert_eq!(secret_entry(&api, "tls.crt").as_ref(), Some(&leaf));
    assert!(secret_entry(&api, "tls.key").unwrap().contains("PRIVATE KEY"));
}

/// Happens when the leader's clock was ahead and has been corrected.
#[tokio::test(start_paused = true)]
async fn not_yet_valid_certificate_is_reissued() {
    let api = FakeApi::default();
    api.put(configuration("\n"));
    let ahead = clock(SignedDuration::from_hours(16));
    let leader = tokio::spawn(reconcile_loop(secret_config(&api), ROTATION, ahead, MINUTE));
    sleep(MINUTE).await;
    leader.abort();
    let early = secret_entry(&api, "tls.crt").unwrap();
    let now = start_leader(&api, MINUTE);
    assert!(verify(&ca_bundle(&api, 0), &early, now()).is_err());
    sleep(5 * MINUTE).await;
    verify(&ca_bundle(&api, 0), &secret_entry(&api, "tls.crt").unwrap(), now()).unwrap();
    sleep(HOUR).await;
    let ca = secret_entry(&api, "ca.crt").unwrap();
    let ca = CertificateDer::from_pem_slice(ca.as_bytes()).unwrap();
    assert!(CertInfo::from_der(&ca).unwrap().from <= now());
}

#[tokio::test(start_paused = true)]
async fn nothing_is_written_in_steady_state() {
    let api = FakeApi::default();
    api.put(configuration("\n"));
    start_leader(&api, MINUTE);
    sleep(2 * MINUTE).await;
    let before = api.writes().len();
    sleep(10 * HOUR).await;
    assert_eq!(api.writes().len(), before);
}

mod long {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn no_handshake_fails_during_ca_and_certificate_rotation() {
        let api = FakeApi::default();
        api.put(configuration("\n"));
        let now = start_leader(&api, MINUTE);
        // A second concurrent leader is harmless.
        start_leader(&api, MINUTE + Duration::from_secs(7));
        sleep(MINUTE).await;
        let mut leaves = Vec::new();
        let mut cas = Vec::new();
        let mut bundles = vec![ca_bundle(&api, 0)];
        for _ in 0..(400 * 60 / 3) {
            sleep(3 * MINUTE).await;
            let leaf = secret_entry(&api, "tls.crt").unwrap();
            // A replica may still serve the certificate of three minutes ago, and an API server may
            // still use the bundle of that time.
            let before = leaves.last().cloned().unwrap_or_else(|| leaf.clone());
            let trusted = [ca_bundle(&api, 0), bundles.last().cloned().unwrap()];
            for (bundle, leaf) in trusted.iter().flat_map(|it| [(it, &leaf), (it, &before)]) {
                verify(bundle, leaf, now()).unwrap();
            }
            if leaves.last() != Some(&leaf) {
                leaves.push(leaf);
            }
            bundles.push(trusted[0].clone());
            let ca = secret_entry(&api, "ca.crt").unwrap();
            if cas.last() != Some(&ca) {
                cas.push(ca);
            }
        }
        assert!(leaves.len() >= 26, "{}", leaves.len());
        // `ca.crt` takes two values per CA: the CA alone, and together with its predecessor.
        assert!(cas.len() >= 9, "{}", cas.len());
        assert!(secret_entry(&api, "next-ca.key").is_none());
    }
}
