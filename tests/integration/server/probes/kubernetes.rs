//! Condition probes and exec probes.

use std::sync::{Arc, Mutex};

use firebreak::api::experiment::status::CheckOutcome;
use firebreak::run::observed::Member;
use futures::{SinkExt as _, StreamExt as _};
use kube::{Client, Config};
use serde_json::{Value, json};
use tokio::net::{TcpListener, TcpStream};
use tokio_tungstenite::accept_hdr_async;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::handshake::server::{
    Callback, ErrorResponse, Request, Response,
};

use super::{ProbeHarness, probe};
use crate::support::fake_api::FakeApi;
use crate::support::objects::resource;

fn put_cluster(api: &FakeApi, status: &str, reason: &str) {
    let condition = json!({"type": "Ready", "status": status, "reason": reason});
    let object = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
        "metadata": {"name": "pg", "namespace": "shop"}, "status": {"conditions": [condition]}});
    api.put(object);
}

#[tokio::test]
async fn condition_probe_reads_any_kind() {
    let api = FakeApi::default();
    let spec = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "pg", "type": "Ready"});
    let harness = ProbeHarness::new(&api, &[probe("condition", spec)]);
    harness
        .wait_for_message(
            CheckOutcome::Bad,
            "failed to discover postgresql.cnpg.io/v1 Cluster: 404 NotFound",
        )
        .await;

    // A Cluster of another name makes the kind known, with its scope.
    api.put(resource("postgresql.cnpg.io/v1", "Cluster", "shop/other", &json!({})));
    let is_get_error =
        |message: &str| message.contains("failed to get Cluster \"pg\": 404 NotFound");
    harness.wait_until(|it| is_get_error(&it.seen)).await;

    put_cluster(&api, "True", "");
    harness.prober.reset("0b5c");
    assert_eq!(harness.wait_for_result(CheckOutcome::Good).await.seen, "Ready is True");
    put_cluster(&api, "False", "Failover");
    harness.wait_for_message(CheckOutcome::Bad, "Ready is False: Failover").await;
}

/// Fake API server for `pods/exec`. Records the request URIs, and returns a configurable exit
/// status.
struct ExecServer {
    url: String,
    requests: Arc<Mutex<Vec<String>>>,
    status: Arc<Mutex<Value>>,
}

impl ExecServer {
    async fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let requests = Arc::new(Mutex::new(Vec::new()));
        let status = Arc::new(Mutex::new(json!({"status": "Success"})));
        let shared = (requests.clone(), status.clone());
        tokio::spawn(async move {
            loop {
                let (stream, _) = listener.accept().await.unwrap();
                let (requests, status) = shared.clone();
                tokio::spawn(serve_exec(stream, requests, status));
            }
        });
        Self { url, requests, status }
    }

    fn client(&self) -> Client {
        Client::try_from(Config::new(self.url.parse().unwrap())).unwrap()
    }
}

/// WebSocket handshake callback that records the URI and selects the exec subprotocol.
struct ExecHandshake(Arc<Mutex<Vec<String>>>);

impl Callback for ExecHandshake {
    fn on_request(
        self,
        request: &Request,
        mut response: Response,
    ) -> Result<Response, ErrorResponse> {
        self.0.lock().unwrap().push(request.uri().to_string());
        let protocol = "v5.channel.k8s.io".parse().unwrap();
        response.headers_mut().insert("sec-websocket-protocol", protocol);
        Ok(response)
    }
}

/// Simulates a command that prints more output than the probe retains, then exits with `status`.
async fn serve_exec(
    stream: TcpStream,
    requests: Arc<Mutex<Vec<String>>>,
    status: Arc<Mutex<Value>>,
) {
    let Ok(mut socket) = accept_hdr_async(stream, ExecHandshake(requests)).await else {
        return;
    };
    for channel in [1_u8, 2] {
        let output = [vec![channel], vec![b'x'; 5000]].concat();
        socket.send(Message::binary(output)).await.ok();
    }
    let status = status.lock().unwrap().to_string();
    let status_frame = [vec![3], status.into_bytes()].concat();
    socket.send(Message::binary(status_frame)).await.ok();
    while let Some(Ok(_)) = socket.next().await {}
}

fn member(name: &str, ready: bool, primary: bool) -> Member {
    Member {
        namespace: "db".to_owned(),
        name: name.to_owned(),
        ready,
        primary,
        ..Member::default()
    }
}

#[tokio::test]
async fn exec_probe_succeeds_only_on_exit_code_zero() {
    let server = ExecServer::start().await;
    let mut spec = probe(
        "exec",
        json!({"command": ["pg_isready", "-U", "postgres"], "container": "postgres"}),
    );
    // Each exec response takes several WebSocket messages.
    spec["interval"] = json!("500ms");
    let mut harness = ProbeHarness::with_client(server.client(), &[spec]);
    harness.wait_for_message(CheckOutcome::Bad, "no replica is ready").await;

    harness.members =
        vec![member("pg-0", true, true), member("pg-2", true, false), member("pg-1", false, false)];
    harness.results().await;
    harness.prober.reset("0b5c");
    assert_eq!(harness.wait_for_result(CheckOutcome::Good).await.seen, "exit code 0 in pg-2");
    let path = server.requests.lock().unwrap()[0].clone();
    assert!(path.starts_with("/api/v1/namespaces/db/pods/pg-2/exec?"), "{path}");
    assert!(path.contains("command=pg_isready&command=-U&command=postgres"), "{path}");
    assert!(path.contains("container=postgres"), "{path}");

    *server.status.lock().unwrap() = json!({"status": "Failure", "reason": "NonZeroExitCode",
        "details": {"causes": [{"reason": "ExitCode", "message": "2"}]}});
    harness.wait_until(|it| it.seen.ends_with("exit code 2 in pg-2")).await;
}

#[tokio::test]
async fn exec_probe_defaults_to_the_member_container() {
    let server = ExecServer::start().await;
    let mut spec = probe("exec", json!({"command": ["true"], "member": "Any"}));
    spec["interval"] = json!("500ms");
    let mut harness = ProbeHarness::with_client(server.client(), &[spec]);
    harness.members =
        vec![Member { container: "postgres".to_owned(), ..member("pg-0", true, true) }];
    harness.wait_for_result(CheckOutcome::Good).await;
    let path = server.requests.lock().unwrap()[0].clone();
    assert!(path.contains("container=postgres"), "{path}");
}
