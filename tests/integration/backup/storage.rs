//! Storage reachability probes, against a real S3 server on loopback.

use firebreak::api::backup_defaults::S3Spec;
use firebreak::cluster::tls::EphemeralCa;
use firebreak::server::controller::backup::{BucketError, S3Credentials, probe};

use crate::support::s3::{ID, S3Server, SECRET};

fn spec(store: &S3Server) -> S3Spec {
    S3Spec {
        bucket: "backups".to_owned(),
        endpoint_url: Some(store.url.clone()),
        credentials_secret: "keys".to_owned(),
        ..S3Spec::default()
    }
}

async fn run_probe(spec: &S3Spec, secret: &str) -> Result<(), BucketError> {
    let keys = S3Credentials { id: ID.to_owned(), secret: secret.to_owned() };
    probe(spec, keys, "minio-backup", None).await
}

/// Returns the reason and message of a failed probe, and asserts that the message leaks no
/// credentials.
async fn probe_error(spec: &S3Spec, secret: &str) -> (&'static str, String) {
    let error = run_probe(spec, secret).await.unwrap_err();
    assert!(!error.message.contains(secret), "{}", error.message);
    assert!(!error.message.contains("Signature="), "{}", error.message);
    (error.reason, error.message)
}

#[tokio::test]
async fn bucket_that_allows_put_and_delete_is_reachable() {
    let store = S3Server::start("good", None);
    assert_eq!(run_probe(&spec(&store), SECRET).await, Ok(()));
    assert!(!store.has_objects());
}

#[tokio::test]
async fn failed_probe_reports_a_reason() {
    let store = S3Server::start("bad", None);
    let (reason, message) = probe_error(&spec(&store), "another").await;
    assert_eq!(reason, "WriteRefused", "{message}");
    assert!(message.contains("SignatureDoesNotMatch"), "{message}");
    let unknown_keys = S3Credentials { id: "missing".to_owned(), secret: SECRET.to_owned() };
    let error = probe(&spec(&store), unknown_keys, "minio-backup", None).await;
    let error = error.unwrap_err();
    assert_eq!(error.reason, "WriteRefused", "{}", error.message);
    assert!(error.message.contains("NotSignedUp"), "{}", error.message);
    let closed_port =
        S3Spec { endpoint_url: Some("http://127.0.0.1:1".to_owned()), ..spec(&store) };
    let (reason, message) = probe_error(&closed_port, SECRET).await;
    assert_eq!(reason, "NoAnswer");
    assert!(message.contains("add 1 to the chart value networkPolicy.egressPorts"), "{message}");
    assert!(!store.has_objects());
}

#[tokio::test]
async fn self_signed_certificate_is_rejected_unless_verify_tls_is_false() {
    let certificate = EphemeralCa::new(&["127.0.0.1"]).unwrap();
    let store = S3Server::start("tls", Some(&certificate));
    let (reason, message) = probe_error(&spec(&store), SECRET).await;
    assert_eq!(reason, "NoAnswer");
    assert!(message.contains("certificate"), "{message}");
    let unverified = S3Spec { verify_tls: Some(false), ..spec(&store) };
    assert_eq!(run_probe(&unverified, SECRET).await, Ok(()));
}
