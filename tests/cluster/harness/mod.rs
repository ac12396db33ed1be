//! A real control plane for tests: etcd, the API server, the controller manager, the scheduler, and
//! nodes simulated by KWOK.
//!
//! A test run starts only one or two, because each takes seconds to start and a gigabyte of memory.
//! Tests use a cluster one at a time and clean up after themselves.

pub(crate) mod access;
mod api;
pub(crate) mod audit;
pub(crate) mod ca;
pub(crate) mod balancer;
mod control_plane;
pub(crate) mod crds;
mod kubectl;
pub(crate) mod load;
pub(crate) mod nodes;
#[path = "../../support/ports.rs"]
mod ports;
pub(crate) mod process;
mod binaries;
pub(crate) mod replicas;
mod until;
pub(crate) mod webhook;
mod world;
pub(crate) mod self_tests;

use std::fs;
use std::future::Future;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, Once, OnceLock};

use kube::config::{KubeConfigOptions, Kubeconfig};
use serde_json::Value;
use tokio::runtime::Runtime;
use tokio::signal::unix::{SignalKind, signal};

pub(crate) use api::{BackgroundTask, api_request};
pub(crate) use binaries::{Binaries, firebreak, helm};
pub(crate) use control_plane::{ControlPlane, lock};
pub(crate) use kubectl::{Kubectl, KubectlOutput};
pub(crate) use process::Process;
pub(crate) use until::{WAIT_TIMEOUT, assert_stays, is_timeout, retry_timeouts, until, within};

/// Number of the next cluster of this test run.
static NEXT_NUMBER: AtomicUsize = AtomicUsize::new(0);

/// A running control plane, with helpers for tests.
pub(crate) struct TestCluster {
    dir: PathBuf,
    control_plane: ControlPlane,
    admin_kubeconfig: PathBuf,
    /// Guards the installation of third-party CRDs, which is slow enough to do only once.
    third_party_crds: Once,
    /// Whether the third-party CRDs are stubs even if the upstream ones are available.
    prefers_stub_crds: bool,
    /// Revisions of firebreak's own CRDs after they were last applied.
    own_crds: Mutex<Vec<String>>,
    /// The part of the API server's audit log that has been read.
    audit_log: Mutex<audit::AuditLog>,
    /// Cached admin client.
    api: OnceLock<kube::Client>,
    runtime: Runtime,
}

impl TestCluster {
    /// Starts a cluster and waits until it is ready.
    pub(crate) fn start(binaries: Binaries) -> Self {
        let dir = create_cluster_dir(NEXT_NUMBER.fetch_add(1, Ordering::Relaxed));
        let control_plane = ControlPlane::start(&dir, binaries);
        let admin = control_plane.cert_kubeconfig("admin", Some("system:masters"));
        let cluster = Self {
            admin_kubeconfig: access::write_file(&dir, "admin.kubeconfig", admin.to_string()),
            dir,
            control_plane,
            third_party_crds: Once::new(),
            prefers_stub_crds: false,
            own_crds: Mutex::default(),
            audit_log: Mutex::default(),
            api: OnceLock::new(),
            runtime: Runtime::new().expect("the Tokio runtime should start"),
        };
        cluster.wait_ready();
        cluster.control_plane.start_workers();
        until("the `default` ServiceAccount exists", || {
            cluster.control_plane.assert_running();
            let account = ["get", "serviceaccount", "default", "--namespace=default"];
            cluster.kubectl_output(&account)
        });
        cluster
    }

    /// Runs `test` on a new cluster, which is then discarded with everything in it. Starting a
    /// cluster is faster than cleaning up a full one. The upstream CRDs cost the API server half a
    /// minute of CPU time, so the short tier uses stubs here.
    pub(crate) fn with_temporary_cluster(&self, test: impl FnOnce(&Self)) {
        let mut temporary = Self::start(self.control_plane.binaries().clone());
        temporary.prefers_stub_crds = crate::tiers::by_tier(true, false);
        let result = catch_unwind(AssertUnwindSafe(|| test(&temporary)));
        temporary.shutdown(result.is_err());
        if let Err(failure) = result {
            resume_unwind(failure);
        }
    }

    /// Waits until the API server is ready.
    pub(crate) fn wait_ready(&self) {
        until("the API server is ready", || {
            self.control_plane.assert_running();
            self.kubectl_output(&["get", "--raw", "/readyz"])
        });
    }

    /// Creates an admin client.
    pub(crate) fn admin_client(&self) -> kube::Client {
        let text = fs::read_to_string(&self.admin_kubeconfig).expect("the kubeconfig should exist");
        self.client(&serde_json::from_str(&text).expect("the kubeconfig should be JSON"))
    }

    fn kubectl_output(&self, arguments: &[&str]) -> Result<String, String> {
        let result = self.kubectl(arguments).run();
        match result.code {
            Some(0) => Ok(result.stdout),
            _ => Err(result.describe()),
        }
    }

    /// Directory that holds the cluster's files, including logs.
    pub(crate) fn dir(&self) -> &Path {
        &self.dir
    }

    /// The control plane processes.
    pub(crate) fn control_plane(&self) -> &ControlPlane {
        &self.control_plane
    }

    /// Path of the admin kubeconfig.
    pub(crate) fn kubeconfig(&self) -> &Path {
        &self.admin_kubeconfig
    }

    /// Builds a `kubectl` command that runs as admin.
    pub(crate) fn kubectl(&self, arguments: &[&str]) -> Kubectl {
        let binary = self.control_plane.binary("kubectl");
        Kubectl::new(binary, &self.admin_kubeconfig, arguments)
    }

    /// Applies manifests as admin.
    pub(crate) fn apply(&self, manifests: impl Into<String>) {
        let apply = ["apply", "--server-side", "--force-conflicts", "-f", "-"];
        self.kubectl(&apply).input(manifests).succeeds();
    }

    /// Grants a user all RBAC permissions.
    pub(crate) fn grant_cluster_admin(&self, user: &str) {
        self.apply(format!(
            "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRoleBinding\n\
             metadata: {{name: everything-{user}}}\n\
             roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}}\n\
             subjects: [{{apiGroup: rbac.authorization.k8s.io, kind: User, name: {user}}}]\n"
        ));
    }

    /// Deletes a namespace and everything in it.
    pub(crate) fn delete_namespace(&self, namespace: &str) {
        let delete = ["delete", "namespace", namespace, "--ignore-not-found", "--timeout=5m"];
        self.kubectl(&delete).succeeds();
    }

    /// Compacts etcd up to the current revision, as otherwise happens every few minutes.
    pub(crate) fn compact_etcd(&self) {
        let etcd = self.control_plane.etcd_address();
        let range = balancer::post(etcd, "/v3/kv/range", r#"{"key": "AA=="}"#).expect("etcd");
        let revision =
            range.split_once("\"revision\":").expect("the etcd response should have a revision").1;
        let compaction =
            format!("{{\"revision\": {}, \"physical\": true}}", first_quoted(revision));
        let response = balancer::post(etcd, "/v3/kv/compaction", &compaction).expect("etcd");
        assert!(response.starts_with("HTTP/1.1 200"), "{response}");
    }

    /// Applies several objects as admin, as YAML documents. A `List` would make kubectl fetch the
    /// schemas of all kinds, and kubectl 1.30 reads input that starts with a brace as a single JSON
    /// object.
    pub(crate) fn apply_all(&self, objects: impl IntoIterator<Item = Value>) {
        let documents: Vec<String> = objects.into_iter().map(|it| it.to_string()).collect();
        self.apply(format!("---\n{}", documents.join("\n---\n")));
    }

    /// Returns a kubeconfig with a new token for a ServiceAccount, which is created if it does not
    /// exist.
    pub(crate) fn service_account_kubeconfig(&self, namespace: &str, name: &str) -> Value {
        self.apply(format!(
            "apiVersion: v1\nkind: Namespace\nmetadata: {{name: {namespace}}}\n---\n\
             apiVersion: v1\nkind: ServiceAccount\nmetadata: {{name: {name}, namespace: {namespace}}}\n"
        ));
        let namespace_flag = format!("--namespace={namespace}");
        // The longest test outlasts the default of one hour.
        let create = ["create", "token", name, &namespace_flag, "--duration=24h"];
        let token = self.kubectl(&create).succeeds();
        let credential = access::Credential::Token(token.trim());
        self.control_plane.endpoint().kubeconfig(&credential)
    }

    /// Creates a client from a kubeconfig.
    pub(crate) fn client(&self, kubeconfig: &Value) -> kube::Client {
        self.connect(
            serde_json::from_value(kubeconfig.clone()).expect("the kubeconfig should parse"),
            true,
        )
    }

    /// Creates a client for admin that does not repeat a refused eviction.
    pub(crate) fn client_without_retries(&self) -> kube::Client {
        self.connect(
            Kubeconfig::read_from(&self.admin_kubeconfig).expect("the kubeconfig should parse"),
            false,
        )
    }

    fn connect(&self, kubeconfig: Kubeconfig, retries: bool) -> kube::Client {
        self.block_on(async {
            let options = KubeConfigOptions::default();
            let mut config = kube::Config::from_custom_kubeconfig(kubeconfig, &options)
                .await
                .expect("the kubeconfig should be valid");
            config.default_retry = retries;
            kube::Client::try_from(config).expect("the client should build")
        })
    }

    /// Runs a future to completion.
    pub(crate) fn block_on<T>(&self, future: impl Future<Output = T>) -> T {
        self.runtime.block_on(future)
    }

    /// Waits for Ctrl-C or SIGTERM.
    pub(crate) async fn interrupted() {
        let mut terminated =
            signal(SignalKind::terminate()).expect("the SIGTERM handler should install");
        tokio::select! {
            _ = tokio::signal::ctrl_c() => {}
            _ = terminated.recv() => {}
        }
    }

    /// On Ctrl-C or SIGTERM, calls `cleanup` and exits the process.
    pub(crate) fn on_interrupt(&self, cleanup: impl FnOnce() + Send + 'static) {
        self.runtime.spawn(async {
            Self::interrupted().await;
            cleanup();
            std::process::exit(130);
        });
    }

    /// Kills all processes. Removes the cluster's directory unless a test failed.
    pub(crate) fn shutdown(&self, failed: bool) {
        self.control_plane.shutdown();
        if failed {
            println!("control plane logs: {}", self.dir.display());
        } else {
            drop(fs::remove_dir_all(&self.dir));
        }
    }
}

/// Creates an empty directory for one cluster of this test run.
fn create_cluster_dir(number: usize) -> PathBuf {
    let name = format!("cluster-{}-{number}", std::process::id());
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    drop(fs::remove_dir_all(&dir));
    fs::create_dir_all(&dir).expect("the cluster directory should be created");
    dir
}

/// Returns the first double-quoted substring.
fn first_quoted(text: &str) -> &str {
    text.split('"').nth(1).unwrap_or_default()
}
