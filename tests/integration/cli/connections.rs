//! Connecting as kubectl does: through proxies, with exec credential plugins and with OIDC. The
//! servers are mocks on loopback, and only the mock proxy knows their names.

use std::fs;
use std::sync::{Arc, Mutex};

use axum::http::{HeaderMap, StatusCode};
use axum::routing::{get, post};
use base64::Engine as _;
use base64::engine::general_purpose::{STANDARD, URL_SAFE_NO_PAD};
use firebreak::cluster::k8s::client::{ClientOptions, ConfigSource, connect};
use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::read_only::read_only_api;
use crate::support::shop::assert_output;
use crate::support::source::source;
use crate::support::tls_client::TestCa;
use crate::support::world::World;

/// An HTTP proxy in front of the API server `api.test` and the OIDC issuer `idp.test`. It terminates
/// TLS on their behalf, and records what clients send.
struct Network {
    ca: TestCa,
    api: String,
    issuer: String,
    proxy: String,
    traffic: Mutex<String>,
    dir: TempDir,
}

impl Network {
    async fn start() -> Arc<Self> {
        let api = read_only_api(&World::example()).listen().await;
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let network = Arc::new(Self {
            ca: TestCa::new("network"),
            api: api.trim_start_matches("http://").to_owned(),
            issuer: start_issuer().await,
            proxy: listener.local_addr().unwrap().to_string(),
            traffic: Mutex::default(),
            dir: TempDir::with(&[("one.yaml", &source("examples/allowed/api-pod-kill.yaml").text)]),
        });
        let shared = Arc::downgrade(&network);
        tokio::spawn(async move {
            while let (Ok((stream, _)), Some(network)) = (listener.accept().await, shared.upgrade())
            {
                tokio::spawn(network.tunnel(stream));
            }
        });
        network
    }

    async fn tunnel(self: Arc<Self>, mut stream: TcpStream) -> std::io::Result<()> {
        let mut head = String::new();
        while !head.ends_with("\r\n\r\n") {
            head.push(char::from(stream.read_u8().await?));
        }
        self.traffic.lock().unwrap().push_str(&head);
        stream.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await?;
        let (name, address) = if head.starts_with("CONNECT idp.test:443 ") {
            ("idp.test", &self.issuer)
        } else {
            ("api.test", &self.api)
        };
        let (mut requests, mut responses) =
            tokio::io::split(self.acceptor(name).accept(stream).await?);
        let (mut from_server, mut to_server) = TcpStream::connect(address).await?.into_split();
        tokio::spawn(async move { tokio::io::copy(&mut from_server, &mut responses).await });
        let mut buffer = vec![0; 16 << 10];
        while let length @ 1.. = requests.read(&mut buffer).await? {
            let text = String::from_utf8_lossy(&buffer[..length]);
            self.traffic.lock().unwrap().push_str(&text);
            to_server.write_all(&buffer[..length]).await?;
        }
        Ok(())
    }

    fn acceptor(&self, name: &str) -> TlsAcceptor {
        let issued = self.ca.issue(name);
        let certificate = CertificateDer::from_pem_slice(issued.certificate.as_bytes()).unwrap();
        let key = PrivateKeyDer::from_pem_slice(issued.key.as_bytes()).unwrap();
        let config = ServerConfig::builder().with_no_client_auth();
        Arc::new(config.with_single_cert(vec![certificate], key).unwrap()).into()
    }

    /// Writes a kubeconfig for `api.test`, with these fields of the cluster and the user.
    fn configure(&self, mut cluster: Value, user: &Value) {
        let fields = cluster.as_object_mut().unwrap();
        fields.entry("server").or_insert(json!("https://api.test"));
        cluster["certificate-authority-data"] = json!(STANDARD.encode(self.ca.pem()));
        let config = json!({"current-context": "a", "clusters": [{"name": "a", "cluster": cluster}],
            "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
            "users": [{"name": "a", "user": user}]});
        self.dir.add("kubeconfig", &format!("# Mine.\n{config}"));
    }

    fn run(&self, arguments: &[&str], variables: &[(&str, &str)]) -> CommandOutput {
        let mut command = firebreak_command(&[arguments, &["--kubeconfig=kubeconfig"]].concat());
        for name in ["HTTP_PROXY", "HTTPS_PROXY", "NO_PROXY"] {
            command.env_remove(name).env_remove(name.to_lowercase());
        }
        command.envs(variables.iter().copied());
        command.current_dir(self.dir.path()).output().unwrap().into()
    }

    fn plan(&self, variables: &[(&str, &str)]) -> CommandOutput {
        self.run(&["plan", "one.yaml"], variables)
    }

    fn take_traffic(&self) -> String {
        std::mem::take(&mut self.traffic.lock().unwrap())
    }
}

fn id_token(expiry: i64) -> String {
    format!("e30.{}.c2ln", URL_SAFE_NO_PAD.encode(json!({"exp": expiry}).to_string()))
}

const FAR_FUTURE: i64 = 4_000_000_000;

/// Starts an issuer for a public client, which accepts the refresh token `first` once.
async fn start_issuer() -> String {
    let unused = Arc::new(Mutex::new(Some("refresh_token=first&client_id=cli")));
    let token = async move |headers: HeaderMap, form: String| {
        let is_valid =
            |it: &mut &str| form.ends_with(*it) && !headers.contains_key("authorization");
        if unused.lock().unwrap().take_if(is_valid).is_none() {
            return (StatusCode::BAD_REQUEST, json!({"error": "invalid_grant"}).to_string());
        }
        let tokens = json!({"id_token": id_token(FAR_FUTURE), "refresh_token": "second"});
        (StatusCode::OK, tokens.to_string())
    };
    let routes = axum::Router::new()
        .route(
            "/dex/.well-known/openid-configuration",
            get(r#"{"token_endpoint": "https://idp.test/dex/token"}"#),
        )
        .route("/dex/token", post(token));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap().to_string();
    tokio::spawn(async { axum::serve(listener, routes).await });
    address
}

#[tokio::test(flavor = "multi_thread")]
async fn https_proxy_is_used_with_its_credentials() {
    let network = Network::start().await;
    network.configure(json!({}), &json!({}));
    let proxy = format!("me:p%40ss@{}", network.proxy);
    let variables = [("HTTPS_PROXY", proxy.as_str()), ("NO_PROXY", "other.test,")];
    for command in [&["plan", "one.yaml"][..], &["check", "one.yaml"], &["snapshot"]] {
        assert_output(&network.run(command, &variables), 0, &[]);
        let traffic = network.take_traffic();
        assert!(traffic.starts_with("CONNECT api.test:443 "), "{traffic}");
        assert!(traffic.contains(&STANDARD.encode("me:p@ss")), "{traffic}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn local_cluster_is_reached_directly_despite_a_proxy() {
    let network = Network::start().await;
    network.configure(json!({"server": format!("http://{}", network.api)}), &json!({}));
    let proxy = format!("http://{}", network.proxy);
    for no_proxy in ["", "127.0.0.1"] {
        let variables = [("HTTPS_PROXY", &*proxy), ("HTTP_PROXY", &*proxy), ("NO_PROXY", no_proxy)];
        assert_output(&network.plan(&variables), 0, &["1 measured"]);
    }
    assert_eq!(network.take_traffic(), "");
}

#[tokio::test(flavor = "multi_thread")]
async fn proxy_url_overrides_the_environment() {
    let network = Network::start().await;
    network.configure(json!({"proxy-url": format!("http://{}", network.proxy)}), &json!({}));
    let variables = [("HTTPS_PROXY", "not a URL"), ("NO_PROXY", "*")];
    assert_output(&network.plan(&variables), 0, &["1 measured"]);
}

/// Uses the client of the server, which outlives a token.
#[tokio::test(flavor = "multi_thread")]
async fn exec_plugin_is_run_again_when_its_token_expires() {
    let network = Network::start().await;
    let path = |name: &str| network.dir.path().join(name);
    let issue = |token: &str| {
        let status = json!({"token": token, "expirationTimestamp": "2001-01-01T00:00:00Z"});
        network.dir.add("credential", &json!({"status": status}).to_string());
    };
    let script = r#"case "$KUBERNETES_EXEC_INFO" in *https://api.test*) cat "$FILE" ;; esac"#;
    let exec = json!({"apiVersion": "client.authentication.k8s.io/v1", "command": "sh",
        "args": ["-c", script], "env": [{"name": "FILE", "value": path("credential")}],
        "provideClusterInfo": true, "interactiveMode": "Never"});
    network.configure(json!({"proxy-url": network.proxy}), &json!({"exec": exec}));
    issue("old");
    assert_output(&network.plan(&[]), 0, &["1 measured"]);
    assert!(network.take_traffic().contains("Bearer old\r\n"));
    let place = ConfigSource::Kubeconfig { path: Some(path("kubeconfig")), context: None };
    let client = connect(&ClientOptions { place, ..ClientOptions::default() }).await.unwrap();
    issue("new");
    client.list_core_api_resources("v1").await.unwrap();
    assert!(network.take_traffic().contains("Bearer new\r\n"));
}

#[tokio::test(flavor = "multi_thread")]
async fn expired_oidc_token_is_refreshed_once_and_saved() {
    let network = Network::start().await;
    let settings = json!({"idp-issuer-url": "https://idp.test/dex", "client-id": "cli",
        "idp-certificate-authority-data": STANDARD.encode(network.ca.pem()),
        "id-token": id_token(1), "refresh-token": "first"});
    let user = json!({"auth-provider": {"name": "oidc", "config": settings}});
    network.configure(json!({}), &user);
    let read = || fs::read_to_string(network.dir.path().join("kubeconfig")).unwrap();
    let before = read();
    let fresh = id_token(FAR_FUTURE);
    let variables = [("HTTPS_PROXY", network.proxy.as_str())];
    for refreshes in [true, false] {
        // `audit` creates several clients.
        let ended = network.run(&["audit", "--format=json"], &variables);
        assert!(ended.json()["summary"]["read"].as_u64() > Some(0), "{}", ended.describe());
        assert!(!ended.describe().contains("OIDC"), "{}", ended.describe());
        let traffic = network.take_traffic();
        assert_eq!(traffic.contains("CONNECT idp.test"), refreshes);
        assert!(traffic.contains(&format!("Bearer {fresh}")) && !traffic.contains(&id_token(1)));
    }
    assert_eq!(read(), before.replace(&id_token(1), &fresh).replace("\"first\"", "\"second\""));

    network.configure(json!({}), &user);
    let expected = ["failed to refresh the expired OIDC token", "invalid_grant"];
    assert_output(&network.plan(&variables), 2, &expected);
}

#[tokio::test(flavor = "multi_thread")]
async fn exec_plugin_runs_once_for_a_command_and_its_errors_are_readable() {
    let network = Network::start().await;
    let calls = network.dir.path().join("calls");
    let configure = |command: &str, script: &str| {
        let exec = json!({"apiVersion": "client.authentication.k8s.io/v1", "command": command, "args": ["-c", script],
            "env": [{"name": "CALLS", "value": calls}], "interactiveMode": "Never", "installHint": "install it\nfirst"});
        network.configure(json!({"proxy-url": network.proxy}), &json!({"exec": exec}));
    };
    let credential =
        json!({"status": {"token": "one", "expirationTimestamp": "2999-01-01T00:00:00Z"}});
    configure("sh", &format!("echo >>\"$CALLS\"; echo '{credential}'"));
    // `audit` creates several clients.
    let ended = network.run(&["audit", "--format=json"], &[]);
    assert!(network.take_traffic().contains("Bearer one\r\n"), "{}", ended.describe());
    assert_eq!(fs::read_to_string(&calls).unwrap(), "\n");
    for (command, script, expected) in [
        (
            "sh",
            "echo 'session expired' >&2; exit 3",
            "plugin `sh` failed with exit status: 3: session expired;",
        ),
        ("sh", "echo hunter2", "plugin `sh` printed no ExecCredential"),
        ("no-such-plugin", "", "; install it first"),
    ] {
        configure(command, script);
        let ended = network.plan(&[]);
        assert_output(&ended, 2, &[expected]);
        assert!(ended.err.lines().count() == 1 && !ended.err.contains("hunter2"), "{}", ended.err);
    }
}
