//! Notifications through a CONNECT proxy on loopback. Only the proxy knows the receiver's host name.

use std::sync::Arc;

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use serde_json::json;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;

use crate::cli::cli_reads::firebreak;
use crate::harness::TestCluster;
use crate::harness::ca::TestCa;
use crate::harness::replicas::ReplicaSettings;
use crate::support::guarded::GuardedCluster;
use crate::support::receiver::Receiver;
use crate::support::sandbox::Sandbox;

const HOST: &str = "receiver.test";

/// Terminates TLS in front of a receiver.
async fn serve_tls(listener: TcpListener, config: ServerConfig, receiver: String) {
    let acceptor = TlsAcceptor::from(Arc::new(config));
    while let Ok((client, _)) = listener.accept().await {
        if let Ok(mut client) = acceptor.accept(client).await {
            let mut receiver = TcpStream::connect(&receiver).await.unwrap();
            tokio::spawn(async move { copy_bidirectional(&mut client, &mut receiver).await });
        }
    }
}

/// Tunnels to one port of [`HOST`], for one user.
async fn serve_proxy(listener: TcpListener, port: u16) {
    while let Ok((mut client, _)) = listener.accept().await {
        let mut head = String::new();
        while !head.ends_with("\r\n\r\n") {
            head.push(client.read_u8().await.unwrap().into());
        }
        let is_allowed = head.starts_with(&format!("CONNECT {HOST}:{port} "))
            && head.contains(&format!("Basic {}", BASE64_STANDARD.encode("firebreak:pass.word")));
        let status = if is_allowed { "200 OK" } else { "403 Forbidden" };
        let response = format!("HTTP/1.1 {status}\r\n\r\n");
        client.write_all(response.as_bytes()).await.unwrap();
        if is_allowed {
            let mut receiver = TcpStream::connect(("127.0.0.1", port)).await.unwrap();
            tokio::spawn(async move { copy_bidirectional(&mut client, &mut receiver).await });
        }
    }
}

fn tls_config(ca: &TestCa) -> ServerConfig {
    let issued = ca.issue_server(&[HOST]);
    let certificate = CertificateDer::from_pem_slice(issued.certificate.as_bytes()).unwrap();
    let key = PrivateKeyDer::from_pem_slice(issued.key.as_bytes()).unwrap();
    ServerConfig::builder_with_provider(rustls::crypto::ring::default_provider().into())
        .with_safe_default_protocol_versions()
        .unwrap()
        .with_no_client_auth()
        .with_single_cert(vec![certificate], key)
        .unwrap()
}

pub(crate) fn notifications_go_through_https_proxy(cluster: &TestCluster) {
    let ca = TestCa::new("receiver");
    let receiver = Receiver::start(cluster, "never busy");
    let [tls, proxy] =
        [(); 2].map(|()| cluster.block_on(TcpListener::bind("127.0.0.1:0")).unwrap());
    let port = tls.local_addr().unwrap().port();
    let address = proxy.local_addr().unwrap();
    let _tasks = [
        cluster.spawn(serve_tls(tls, tls_config(&ca), receiver.url.replace("http://", ""))),
        cluster.spawn(serve_proxy(proxy, port)),
    ];
    let script = format!(
        "HTTPS_PROXY=http://firebreak:pass%2Eword@{address} NO_PROXY=other.test exec \"$@\""
    );
    let settings = ReplicaSettings { script: Some(&script), ..ReplicaSettings::default() };
    let guarded = GuardedCluster::start(cluster, 1, &settings);
    guarded.wait_synced();
    let sandbox = Sandbox::new(cluster);
    let data = json!({"ca": ca.pem(), "proxied": format!("https://{HOST}:{port}/proxied"),
        "refused": format!("https://{HOST}:1/secret-path"), "plain": format!("{}/plain", receiver.url)});
    sandbox.create(&json!({"apiVersion": "v1", "kind": "Secret", "stringData": data,
        "metadata": {"name": "firebreak-notifications", "namespace": "firebreak"}}));
    let live = format!("--kubeconfig={}", cluster.kubeconfig().display());
    for (route, code, expected) in [
        ("proxied", 0, "delivered"),
        ("plain", 0, "delivered"),
        ("refused", 1, "failed to reach the receiver through HTTPS_PROXY"),
    ] {
        sandbox.create(&json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "NotificationRoute",
            "metadata": {"name": route},
            "spec": {"format": "Slack", "url": {"key": route}, "ca": {"key": "ca"}, "events": ["Test"]}}));
        let (actual, out, err) = firebreak(&["notify", "test", route, "--timeout=5m", &live]);
        let output = out + &err;
        assert!(actual == Some(code) && output.contains(expected), "{route}: {output}");
        assert!(!output.contains("word") && !output.contains("secret-path"), "{output}");
        let received = receiver.requests(&format!("/{route}"), "firebreak: Test");
        assert_eq!(received.len(), usize::from(code == 0), "{route}");
    }
}
