//! TLS handshakes: supported protocols and cipher suites, certificate reloading, and client
//! authentication.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use axum::http::StatusCode;
use firebreak::cluster::k8s::Clock;
use firebreak::cluster::tls::cert_pair::CertPair;
use firebreak::cluster::tls::client_ca::ClientCa;
use firebreak::cluster::tls::{CertError, ServingCert, files};
use firebreak::server::connections::{ConnectionLimits, Listener, ListenerPhase};
use firebreak::server::webhook::handlers;
use firebreak::server::webhook::middleware::{Middleware, with_middleware};
use jiff::Timestamp;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::TcpStream;
use tokio::sync::watch;

use crate::server::webhook::validating::guard;
use crate::support::command::TempDir;
use crate::support::tls_client::{CertAndKey, TestCa, TlsClient};

/// Long enough for any operation on loopback; reaching it means that the test has failed.
const LONG_TIMEOUT: Duration = Duration::from_secs(20);
const POLL_INTERVAL: Duration = Duration::from_millis(5);

fn clock() -> Clock {
    Arc::new(Timestamp::now)
}

fn parse_pair(issued: &CertAndKey) -> Result<CertPair, CertError> {
    let now = Timestamp::now();
    CertPair::from_pem(issued.certificate.as_bytes(), issued.key.as_bytes(), now)
}

/// Serves the webhook with this certificate and these allowed client names, until the sender is
/// dropped.
pub(crate) fn listen(
    cert: &Arc<ServingCert>,
    names: &[&str],
) -> (SocketAddr, watch::Sender<ListenerPhase>) {
    let tls = Some(Arc::clone(cert));
    let listener = Listener::bind("127.0.0.1:0", tls, ConnectionLimits::default()).unwrap();
    let address = listener.address().unwrap();
    let (phase, phases) = watch::channel(ListenerPhase::Serving);
    let names = names.iter().map(|&name| name.to_owned()).collect();
    let middleware = Arc::new(Middleware::new(names, phases.clone()));
    let routes = with_middleware(middleware, handlers::validate_router(guard("")));
    tokio::spawn(listener.serve(routes, phases, LONG_TIMEOUT));
    (address, phase)
}

/// Returns a `ServingCert` loaded with a valid certificate.
fn serving_cert(ca: &TestCa) -> Arc<ServingCert> {
    let cert = ServingCert::new(false);
    cert.set_certificate(parse_pair(&ca.issue("localhost"))).unwrap();
    Arc::new(cert)
}

#[tokio::test]
async fn http1_and_http2_are_supported() {
    let ca = TestCa::new("test");
    let (address, _phase) = listen(&serving_cert(&ca), &[]);
    for caller in [TlsClient::trusting(&ca.pem()), TlsClient::trusting(&ca.pem()).with_http2()] {
        let (status, body) = caller.post(address, "/validate", "{").await.unwrap();
        assert_eq!(status, StatusCode::BAD_REQUEST);
        assert!(body.starts_with("request body is not valid JSON"), "{body}");
    }
}

#[tokio::test]
async fn all_aead_cipher_suites_are_supported() {
    let ca = TestCa::new("test");
    let (address, _phase) = listen(&serving_cert(&ca), &[]);
    let suites = TlsClient::trusting(&ca.pem()).suites();
    // The TLS 1.2 RSA suites do not apply, because the certificate has an elliptic-curve key.
    let suites: Vec<_> = suites.iter().filter(|it| !it.contains("_RSA_")).collect();
    assert_eq!(suites.len(), 6, "{suites:?}");
    for suite in suites {
        let caller = TlsClient::trusting(&ca.pem()).with_suite(suite);
        let response = caller.post(address, "/validate", "{").await;
        assert!(response.is_ok(), "{suite}: {response:?}");
    }
}

/// Sends a ClientHello with this version and cipher suite. Returns the type of the response record
/// and its seventh byte, which for an alert is the description.
async fn client_hello(address: SocketAddr, version: [u8; 2], suite: [u8; 2]) -> (u8, u8) {
    let mut body = version.to_vec();
    body.extend([7; 32]);
    body.push(0);
    body.extend([0, 2]);
    body.extend(suite);
    body.extend([1, 0]);
    // Groups x25519 and secp256r1, and ECDSA and RSA with SHA-256.
    let extensions = [0, 10, 0, 6, 0, 4, 0, 29, 0, 23, 0, 13, 0, 6, 0, 4, 4, 3, 4, 1];
    body.extend(u16::try_from(extensions.len()).unwrap().to_be_bytes());
    body.extend(extensions);
    let mut message = vec![1, 0];
    message.extend(u16::try_from(body.len()).unwrap().to_be_bytes());
    message.extend(body);
    let mut record = vec![22, 3, 1];
    record.extend(u16::try_from(message.len()).unwrap().to_be_bytes());
    record.extend(message);
    let mut stream = TcpStream::connect(address).await.unwrap();
    stream.write_all(&record).await.unwrap();
    let mut response = [0; 7];
    stream.read_exact(&mut response).await.unwrap();
    (response[0], response[6])
}

#[tokio::test]
async fn weak_protocols_and_cipher_suites_are_rejected() {
    const ALERT: u8 = 21;
    const HANDSHAKE: u8 = 22;
    let ca = TestCa::new("test");
    let (address, _phase) = listen(&serving_cert(&ca), &[]);
    let tls_1_1 = [3, 2];
    let tls_1_2 = [3, 3];
    let gcm = [0xc0, 0x2b];
    let cbc = [0xc0, 0x23];
    let (kind, _) = client_hello(address, tls_1_2, gcm).await;
    assert_eq!(kind, HANDSHAKE, "the ClientHello must be well-formed");
    let weak = [
        (tls_1_2, cbc, "ECDHE-ECDSA-AES128-SHA256"),
        (tls_1_2, [0, 0x9c], "AES128-GCM-SHA256, without forward secrecy"),
        (tls_1_1, gcm, "TLS 1.1"),
    ];
    for (version, suite, name) in weak {
        let (kind, description) = client_hello(address, version, suite).await;
        assert_eq!(kind, ALERT, "{name}");
        assert!([40, 70].contains(&description), "{name}: {description}");
    }
}

#[tokio::test]
async fn certificate_reload_under_load_fails_no_handshake() {
    let ca = TestCa::new("test");
    let dir = TempDir::with(&[]);
    let write = |issued: &CertAndKey| {
        dir.add("tls.crt", &issued.certificate);
        dir.add("tls.key", &issued.key);
    };
    write(&ca.issue("localhost"));
    let cert = Arc::new(ServingCert::new(false));
    let paths = ["tls.crt", "tls.key"].map(|name| dir.path().join(name));
    let mut changes = cert.changes();
    tokio::spawn(files::reload_serving_cert(Arc::clone(&cert), paths, clock(), POLL_INTERVAL));
    changes.wait_for(|count| *count > 0).await.unwrap();
    let (address, _phase) = listen(&cert, &[]);
    let done = Arc::new(AtomicBool::new(false));
    let load = (0..4).map(|_| {
        let caller = TlsClient::trusting(&ca.pem());
        let done = Arc::clone(&done);
        tokio::spawn(async move {
            let mut handshakes = 0;
            while !done.load(Ordering::Relaxed) {
                caller.connect(address).await.unwrap();
                handshakes += 1;
            }
            handshakes
        })
    });
    let load: Vec<_> = load.collect();
    let mut expiries = Vec::new();
    for day in 1..=5 {
        let expiry = Timestamp::now() + jiff::Span::new().hours(24 * day);
        write(&ca.issue_until("localhost", expiry));
        let is_served = |_: &u64| {
            let remaining = cert.info().map(|it| it.until.duration_since(Timestamp::now()));
            remaining.is_some_and(|remaining| remaining.as_hours().div_euclid(24) == day - 1)
        };
        changes.wait_for(is_served).await.unwrap();
        expiries.push(cert.info().unwrap().until);
    }
    done.store(true, Ordering::Relaxed);
    for caller in load {
        assert!(caller.await.unwrap() > 0);
    }
    expiries.dedup();
    assert_eq!(expiries.len(), 5);
}

#[tokio::test]
async fn invalid_key_pair_is_rejected_and_the_old_one_retained() {
    let ca = TestCa::new("test");
    let good = ca.issue("localhost");
    let other = ca.issue("localhost");
    let cert = serving_cert(&ca);
    let before = cert.info();
    let truncate = |text: &str| text[..text.len() / 2].to_owned();
    let expired = ca.issue_until("localhost", "2020-01-01T00:00:00Z".parse().unwrap());
    let invalid = [
        ("", good.key.as_str(), "no certificate found in PEM data"),
        (&truncate(&good.certificate), &good.key, "failed to parse certificate"),
        (&good.certificate, "", "no private key found in PEM data"),
        (&good.certificate, &truncate(&good.key), "no private key found in PEM data"),
        (&good.certificate, &other.key, "the private key does not match the certificate"),
        (&expired.certificate, &expired.key, "the certificate expired at 2020-01-01T00:00:00Z"),
    ];
    for (certificate, key, reason) in invalid {
        let certificate = certificate.to_owned();
        let key = key.to_owned();
        let result = cert.set_certificate(parse_pair(&CertAndKey { certificate, key }));
        assert_eq!(result.unwrap_err().to_string(), reason);
        assert_eq!(cert.info(), before);
    }
    assert_eq!(cert.unready_reason(Timestamp::now()), None);
}

#[tokio::test]
async fn missing_or_expired_certificate_is_reported() {
    let ca = TestCa::new("test");
    let cert = Arc::new(ServingCert::new(false));
    let now = Timestamp::now();
    assert_eq!(cert.unready_reason(now).unwrap(), "no serving certificate loaded yet");
    cert.set_certificate(Err(CertError::NoKey)).unwrap_err();
    let reason = cert.unready_reason(now).unwrap();
    assert_eq!(reason, "certificate: no private key found in PEM data");
    let (address, _phase) = listen(&cert, &[]);
    let caller = TlsClient::trusting(&ca.pem());
    assert!(caller.connect(address).await.is_err());
    cert.set_certificate(parse_pair(&ca.issue("localhost"))).unwrap();
    caller.connect(address).await.unwrap();
    let later = now + jiff::Span::new().hours(24 * 366);
    let reason = cert.unready_reason(later).unwrap();
    assert!(reason.starts_with("the certificate expired at "), "{reason}");
}

#[tokio::test]
async fn client_certificate_is_required_when_a_client_ca_is_set() {
    let ca = TestCa::new("server");
    let client_ca = TestCa::new("clients");
    let cert = Arc::new(ServingCert::new(true));
    cert.set_certificate(parse_pair(&ca.issue("localhost"))).unwrap();
    assert!(cert.unready_reason(Timestamp::now()).is_some(), "the client CA is not loaded yet");
    cert.set_client_ca(ClientCa::from_pem(client_ca.pem().as_bytes())).unwrap();
    let (address, _phase) = listen(&cert, &["kube-apiserver"]);
    let post = async |client_cert: Option<CertAndKey>| {
        let caller = TlsClient::trusting(&ca.pem());
        let caller = match client_cert {
            Some(client_cert) => caller.with_client_cert(client_cert),
            None => caller,
        };
        caller.post(address, "/validate", "{").await
    };
    let none = post(None).await.unwrap_err();
    assert!(none.contains("CertificateRequired"), "{none}");
    let untrusted = TestCa::new("others").issue("kube-apiserver");
    let untrusted = post(Some(untrusted)).await.unwrap_err();
    assert!(untrusted.contains("alert") || untrusted.contains("Alert"), "{untrusted}");
    let (status, body) = post(Some(client_ca.issue("alice"))).await.unwrap();
    assert_eq!(status, StatusCode::FORBIDDEN);
    assert_eq!(body, "firebreak: the client certificate matches no name in clientNames\n");
    let (status, _) = post(Some(client_ca.issue("kube-apiserver"))).await.unwrap();
    assert_eq!(status, StatusCode::BAD_REQUEST);
}

#[tokio::test]
async fn client_ca_is_reloaded_when_its_file_changes() {
    let ca = TestCa::new("server");
    let client_ca = TestCa::new("clients");
    let dir = TempDir::with(&[("ca.crt", "nothing")]);
    let cert = Arc::new(ServingCert::new(true));
    cert.set_certificate(parse_pair(&ca.issue("localhost"))).unwrap();
    let mut changes = cert.changes();
    let path = dir.path().join("ca.crt");
    tokio::spawn(files::reload_client_ca(Arc::clone(&cert), path, POLL_INTERVAL));
    changes.wait_for(|count| *count > 1).await.unwrap();
    let reason = cert.unready_reason(Timestamp::now()).unwrap();
    assert_eq!(reason, "clientCaFile: no certificate found in PEM data");
    dir.add("ca.crt", &client_ca.pem());
    changes.wait_for(|_| cert.info().is_some()).await.unwrap();
    let (address, _phase) = listen(&cert, &[]);
    let caller = TlsClient::trusting(&ca.pem()).with_client_cert(client_ca.issue("anybody"));
    caller.post(address, "/validate", "{").await.unwrap();
    dir.add("ca.crt", "");
    changes.wait_for(|count| *count > 3).await.unwrap();
    caller.post(address, "/validate", "{").await.unwrap();
}

#[test]
fn debug_output_omits_the_private_key() {
    let issued = TestCa::new("test").issue("localhost");
    let pair = parse_pair(&issued).unwrap();
    let cert = ServingCert::new(false);
    let debug = format!("{pair:?} {:?}", cert.set_certificate(Ok(pair.clone())));
    assert!(debug.starts_with("CertPair { facts: CertInfo {"), "{debug}");
    let secret = issued.key.lines().nth(1).unwrap();
    assert!(!debug.contains(&secret[..16]), "{debug}");
}
