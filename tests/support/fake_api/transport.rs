//! The ways to reach the server: a client in this process, and a port on loopback for commands.

use std::convert::Infallible;
use std::net::Ipv4Addr;
use std::ops::Deref;
use std::process::Stdio;
use std::time::Duration;

use axum::Router;
use axum::body::Bytes;
use http::request::Parts;
use http_body_util::BodyExt as _;
use hyper::upgrade::OnUpgrade;
use kube::Client;
use serde_json::{Value, json};
use tokio::net::{TcpListener, TcpSocket};

use super::{Action, FakeApi, Request};
use crate::support::command::{CommandOutput, TempDir, firebreak_command};

impl FakeApi {
    /// Returns a client that uses no socket, and so works with Tokio's paused clock.
    pub(crate) fn client(&self) -> Client {
        let api = self.clone();
        let service = tower::service_fn(move |request: http::Request<kube::client::Body>| {
            let api = api.clone();
            async move {
                let (parts, body) = request.into_parts();
                let body = body.collect().await.unwrap().to_bytes();
                Ok::<_, Infallible>(api.handle(Request::new(parts, &body)).await)
            }
        });
        Client::new(service, "default")
    }

    /// Serves on a loopback port for as long as the test's runtime lives, and returns the URL.
    pub(crate) async fn listen(&self) -> String {
        let api = self.clone();
        let handler = move |mut parts: Parts, body: Bytes| async move {
            let upgrade = parts.extensions.remove::<OnUpgrade>();
            let request = Request::new(parts, &body);

            // An administrator tells firebreak's requests from others by this header.
            let agent = request.header("user-agent").join(" ");
            assert!(agent.starts_with("firebreak/") || agent.starts_with("kubectl/"), "{agent}");

            match upgrade {
                Some(upgrade) if api.can_exec(&request) => api.exec(&request, upgrade),
                Some(_) | None => api.handle(request).await,
            }
        };

        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        tokio::spawn(async { axum::serve(listener, Router::new().fallback(handler)).await });
        url
    }
}

/// Returns a kubeconfig whose only context, `here`, is for the server at a URL.
pub(crate) fn kubeconfig(url: &str) -> Value {
    json!({"apiVersion": "v1", "kind": "Config", "current-context": "here",
        "clusters": [{"name": "here", "cluster": {"server": url}}],
        "contexts": [{"name": "here", "context": {"cluster": "here", "user": "me"}}],
        "users": [{"name": "me", "user": {}}]})
}

/// A loopback port that refuses connections, as a server that is gone does. No other process can
/// take it until this is dropped.
pub(crate) struct ClosedPort(TcpSocket);

impl ClosedPort {
    pub(crate) fn reserve() -> Self {
        let socket = TcpSocket::new_v4().unwrap();
        socket.bind((Ipv4Addr::LOCALHOST, 0).into()).unwrap();
        Self(socket)
    }

    pub(crate) fn url(&self) -> String {
        format!("http://{}", self.0.local_addr().unwrap())
    }
}

/// A fake API server on loopback, and a directory in which the file `kubeconfig` points to it.
///
/// Running a command blocks the test's thread, so the test needs `flavor = "multi_thread"`.
pub(crate) struct LiveCluster {
    api: FakeApi,
    pub(crate) url: String,
    pub(crate) dir: TempDir,
}

impl LiveCluster {
    pub(crate) async fn start(api: FakeApi) -> Self {
        let url = api.listen().await;
        let dir = TempDir::with(&[("kubeconfig", &kubeconfig(&url).to_string())]);
        Self { api, url, dir }
    }

    /// Runs firebreak against the server.
    pub(crate) fn run(&self, arguments: &[&str]) -> CommandOutput {
        self.dir.run(&[arguments, &["--kubeconfig", "kubeconfig"]].concat())
    }

    /// Runs a command line whose arguments have no spaces.
    pub(crate) fn run_line(&self, line: &str) -> CommandOutput {
        self.run(&line.split(' ').collect::<Vec<_>>())
    }

    /// Runs a command line that must succeed, and returns how often it has waited for the server.
    ///
    /// Every request is held until the command has been silent for a while, and then all are answered at once.
    pub(crate) async fn count_round_trips(&self, line: &str) -> usize {
        const SILENCE: Duration = Duration::from_secs(1);

        let arguments: Vec<&str> = line.split(' ').chain(["--kubeconfig", "kubeconfig"]).collect();
        let mut command = firebreak_command(&arguments);
        command.current_dir(self.dir.path()).stdout(Stdio::null());
        let mut hold = self.hook(|_, _| Action::Hold);
        let mut child = command.spawn().unwrap();

        let (mut rounds, mut is_waiting) = (0, false);
        while child.try_wait().unwrap().is_none() {
            tokio::time::sleep(SILENCE).await;
            if !self.take_requests().is_empty() {
                is_waiting = true;
            } else if is_waiting {
                hold.remove();
                hold = self.hook(|_, _| Action::Hold);
                (rounds, is_waiting) = (rounds + 1, false);
            }
        }
        assert!(child.wait().unwrap().success(), "{line}");
        rounds
    }
}

impl Deref for LiveCluster {
    type Target = FakeApi;

    fn deref(&self) -> &FakeApi {
        &self.api
    }
}
