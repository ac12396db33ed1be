//! Sends admission reviews over TLS to the binary's webhooks, which guard the demo's shop.

use std::io::{BufRead as _, BufReader};
use std::net::SocketAddr;
use std::process::{Child, Stdio};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use firebreak::base::yaml;
use serde_json::{Value, json};

use crate::support::command::{TempDir, firebreak_command};
use crate::support::source::source;
use crate::support::tls_client::TlsClient;

/// A process that is killed on drop.
struct Process(Child);

impl Drop for Process {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

struct Webhooks {
    address: SocketAddr,
    client: TlsClient,
    _process: Process,
    _files: TempDir,
}

impl Webhooks {
    fn start() -> Self {
        let files = TempDir::with(&[]);
        let mut command = firebreak_command(&["demo", "--serve"]);
        command.env("TMPDIR", files.path()).stdout(Stdio::piped());
        let mut process = Process(command.spawn().unwrap());
        let curl = BufReader::new(process.0.stdout.as_mut().unwrap())
            .lines()
            .map(Result::unwrap)
            .find(|line| line.contains("--cacert"))
            .expect("the demo prints a curl command");
        let between = |start, end| curl.split_once(start).unwrap().1.split_once(end).unwrap().0;
        let ca = std::fs::read_to_string(between("--cacert ", " --header")).unwrap();
        Self {
            address: between("https://", "/").parse().unwrap(),
            client: TlsClient::trusting(&ca),
            _process: process,
            _files: files,
        }
    }

    /// Returns the response to the creation of an object.
    async fn create(&self, path: &str, object: &Value) -> Value {
        let (group, version) = object["apiVersion"].as_str().unwrap().split_once('/').unwrap();
        let review = json!({"apiVersion": "admission.k8s.io/v1", "kind": "AdmissionReview", "request": {
            "uid": "1",
            "operation": "CREATE",
            "kind": {"group": group, "version": version, "kind": object["kind"]},
            "namespace": object["metadata"]["namespace"],
            "name": object["metadata"]["name"],
            "userInfo": {"username": "engineer"},
            "object": object,
        }});
        let (status, body) =
            self.client.post(self.address, path, review.to_string()).await.unwrap();
        assert!(status.is_success(), "{body}");
        serde_json::from_str::<Value>(&body).unwrap()["response"].take()
    }
}

#[tokio::test]
async fn kill_is_denied_until_it_spares_the_primary() {
    let webhooks = Webhooks::start();
    let manifest = source("docs/examples/chaos/kill-one.yaml").text;
    let mut kill = yaml::read(&manifest, yaml::MAX_DOCUMENT_BYTES).remove(0).unwrap().value;
    let denied = webhooks.create("/validate", &kill).await;
    assert_eq!(denied["allowed"], false, "{denied}");
    let message = denied["status"]["message"].as_str().unwrap();
    assert!(message.contains("PrimaryAtRisk"), "{message}");
    assert!(message.contains("cnpg.io/instanceRole: replica"), "{message}");

    kill["spec"]["selector"]["labelSelectors"]["cnpg.io/instanceRole"] = json!("replica");
    let allowed = webhooks.create("/validate", &kill).await;
    assert_eq!(allowed["allowed"], true, "{allowed}");
}

#[tokio::test]
async fn database_without_backups_gets_the_defaults() {
    let webhooks = Webhooks::start();
    let written = json!({
        "apiVersion": "pxc.percona.com/v1", "kind": "PerconaXtraDBCluster",
        "metadata": {"name": "invoices", "namespace": "payments"},
        "spec": {"crVersion": "1.19.0", "pxc": {"size": 3, "image": "percona/percona-xtradb-cluster:8.4.7-7.1"}},
    });
    let response = webhooks.create("/mutate", &written).await;
    let patch = STANDARD.decode(response["patch"].as_str().expect("there is a patch")).unwrap();
    let patch: json_patch::Patch = serde_json::from_slice(&patch).unwrap();
    let mut stored = written.clone();
    json_patch::patch(&mut stored, &patch).unwrap();

    let backup = &stored["spec"]["backup"];
    let storage = backup["schedule"][0]["storageName"].as_str().expect("there is a schedule");
    assert_eq!(backup["storages"][storage]["type"], "s3", "{backup}");
    assert_eq!(stored["spec"]["pxc"], written["spec"]["pxc"]);
}
