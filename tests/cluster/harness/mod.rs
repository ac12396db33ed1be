//! A real control plane for tests: etcd, the API server, the controller manager, the scheduler, and
//! nodes simulated by KWOK.
//!
//! A test run starts only one or two, because each takes seconds to start and a gigabyte of memory.
//! Tests use a cluster one at a time and clean up after themselves.

mod access;
mod api;
pub(crate) mod audit;
pub(crate) mod authority;
pub(crate) mod balancer;
mod control_plane;
pub(crate) mod crds;
mod kubectl;
pub(crate) mod load;
pub(crate) mod nodes;
#[path = "../../support/ports.rs"]
mod ports;
mod process;
mod programs;
pub(crate) mod replicas;
mod until;
pub(crate) mod webhook;
mod world;

use std::fs;
use std::future::Future;
use std::panic::{AssertUnwindSafe, catch_unwind, resume_unwind};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, Once, OnceLock};
use std::time::Instant;

use kube::config::{KubeConfigOptions, Kubeconfig};
use serde_json::Value;
use tokio::runtime::Runtime;
use tokio::signal::unix::{SignalKind, signal};

pub(crate) use api::{Beside, ask};
pub(crate) use control_plane::{ControlPlane, lock};
pub(crate) use kubectl::{Ended, Kubectl};
pub(crate) use process::Process;
pub(crate) use programs::{Programs, firebreak, helm};
pub(crate) use until::{LONGEST, is_late, patiently, stays, until, within};

/// Number of the temporary cluster that a single test may start. Pooled clusters have lower
/// numbers.
const ANOTHER: usize = 99;

/// A running control plane, with helpers for tests.
pub(crate) struct Bed {
    folder: PathBuf,
    control_plane: ControlPlane,
    admin: PathBuf,
    /// Guards the installation of third-party CRDs, which is slow enough to do only once.
    kinds: Once,
    /// Revisions of firebreak's own CRDs after they were last applied.
    ours: Mutex<Vec<String>>,
    /// The part of the API server's audit log that has been read.
    noted: Mutex<audit::Noted>,
    /// Cached admin client.
    api: OnceLock<kube::Client>,
    runtime: Runtime,
}

impl Bed {
    /// Starts a cluster and waits until it is ready. `number` distinguishes the clusters of one
    /// test run.
    pub(crate) fn start(programs: Programs, number: usize) -> Self {
        let begun = Instant::now();
        let folder = run_folder(number);
        let control_plane = ControlPlane::start(&folder, programs);
        let admin = control_plane.certified("admin", Some("system:masters"));
        let bed = Self {
            admin: access::file(&folder, "admin.kubeconfig", admin.to_string()),
            folder,
            control_plane,
            kinds: Once::new(),
            ours: Mutex::default(),
            noted: Mutex::default(),
            api: OnceLock::new(),
            runtime: Runtime::new().expect("the Tokio runtime should start"),
        };
        bed.ready();
        bed.control_plane.start_workers();
        until("the `default` ServiceAccount exists", || {
            bed.control_plane.must_run();
            let account = ["get", "serviceaccount", "default", "--namespace=default"];
            bed.answer(&account)
        });
        let version = bed.version();
        println!("control plane {version} ready in {:.1?}", begun.elapsed());
        bed
    }

    /// Runs `test` on a new cluster, which is then discarded with everything in it. Starting a
    /// cluster is faster than cleaning up a full one.
    pub(crate) fn leaving_another(&self, done: impl FnOnce(&Self)) {
        let another = Self::start(self.control_plane.programs().clone(), ANOTHER);
        let ended = catch_unwind(AssertUnwindSafe(|| done(&another)));
        another.end(ended.is_err());
        if let Err(failure) = ended {
            resume_unwind(failure);
        }
    }

    /// Waits until the API server is ready.
    pub(crate) fn ready(&self) {
        until("the API server is ready", || {
            self.control_plane.must_run();
            self.answer(&["get", "--raw", "/readyz"])
        });
    }

    /// Creates an admin client.
    pub(crate) fn admin_client(&self) -> kube::Client {
        let text = fs::read_to_string(&self.admin).expect("the kubeconfig should exist");
        self.client(&serde_json::from_str(&text).expect("the kubeconfig should be JSON"))
    }

    fn answer(&self, arguments: &[&str]) -> Result<String, String> {
        let ended = self.kubectl(arguments).run();
        match ended.code {
            Some(0) => Ok(ended.out),
            _ => Err(ended.told()),
        }
    }

    fn version(&self) -> String {
        let version = self.kubectl(&["version"]).json();
        let text = version["serverVersion"]["gitVersion"].as_str();
        text.unwrap_or_default().to_owned()
    }

    /// Directory that holds the cluster's files, including logs.
    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }

    /// The control plane processes.
    pub(crate) fn control_plane(&self) -> &ControlPlane {
        &self.control_plane
    }

    /// Path of the admin kubeconfig.
    pub(crate) fn kubeconfig(&self) -> &Path {
        &self.admin
    }

    /// Builds a `kubectl` command that runs as admin.
    pub(crate) fn kubectl(&self, arguments: &[&str]) -> Kubectl {
        let program = self.control_plane.program("kubectl");
        Kubectl::new(program, &self.admin, arguments)
    }

    /// Applies manifests as admin.
    pub(crate) fn apply(&self, manifests: impl Into<String>) {
        let apply = ["apply", "--server-side", "--force-conflicts", "-f", "-"];
        self.kubectl(&apply).input(manifests).succeeds();
    }

    /// Grants a user all RBAC permissions.
    pub(crate) fn may_do_everything(&self, user: &str) {
        self.apply(format!(
            "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRoleBinding\n\
             metadata: {{name: everything-{user}}}\n\
             roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}}\n\
             subjects: [{{apiGroup: rbac.authorization.k8s.io, kind: User, name: {user}}}]\n"
        ));
    }

    /// Deletes a namespace and everything in it.
    pub(crate) fn forget(&self, namespace: &str) {
        let delete = [
            "delete",
            "namespace",
            namespace,
            "--ignore-not-found",
            "--timeout=5m",
        ];
        self.kubectl(&delete).succeeds();
    }

    /// Compacts etcd up to the current revision, as otherwise happens every few minutes.
    pub(crate) fn compact(&self) {
        let etcd = self.control_plane.etcd_address();
        let range = balancer::post(etcd, "/v3/kv/range", r#"{"key": "AA=="}"#).expect("etcd");
        let revision = range
            .split_once("\"revision\":")
            .expect("the etcd response should have a revision")
            .1;
        let compaction = format!("{{\"revision\": {}, \"physical\": true}}", quoted(revision));
        let answer = balancer::post(etcd, "/v3/kv/compaction", &compaction).expect("etcd");
        assert!(answer.starts_with("HTTP/1.1 200"), "{answer}");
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
    pub(crate) fn account(&self, namespace: &str, name: &str) -> Value {
        self.apply(format!(
            "apiVersion: v1\nkind: Namespace\nmetadata: {{name: {namespace}}}\n---\n\
             apiVersion: v1\nkind: ServiceAccount\nmetadata: {{name: {name}, namespace: {namespace}}}\n"
        ));
        let place = format!("--namespace={namespace}");
        // The longest test outlasts the default of one hour.
        let create = ["create", "token", name, &place, "--duration=24h"];
        let token = self.kubectl(&create).succeeds();
        let proof = access::Proof::Token(token.trim());
        self.control_plane.door().kubeconfig(&proof)
    }

    /// Creates a client from a kubeconfig.
    pub(crate) fn client(&self, kubeconfig: &Value) -> kube::Client {
        let kubeconfig: Kubeconfig =
            serde_json::from_value(kubeconfig.clone()).expect("the kubeconfig should parse");
        self.wait(async {
            let options = KubeConfigOptions::default();
            let config = kube::Config::from_custom_kubeconfig(kubeconfig, &options);
            kube::Client::try_from(config.await.expect("the kubeconfig should be valid"))
                .expect("the client should build")
        })
    }

    /// Runs a future to completion.
    pub(crate) fn wait<T>(&self, future: impl Future<Output = T>) -> T {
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
    pub(crate) fn when_interrupted(&self, end: impl FnOnce() + Send + 'static) {
        self.runtime.spawn(async {
            Self::interrupted().await;
            end();
            std::process::exit(130);
        });
    }

    /// Kills all processes. Removes the cluster's directory unless a test failed.
    pub(crate) fn end(&self, failed: bool) {
        self.control_plane.end();
        if failed {
            println!("control plane logs: {}", self.folder.display());
        } else {
            drop(fs::remove_dir_all(&self.folder));
        }
    }
}

/// Creates an empty directory for one cluster of this test run.
fn run_folder(number: usize) -> PathBuf {
    let name = format!("cluster-{}-{number}", std::process::id());
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).expect("the cluster directory should be created");
    folder
}

/// Returns the first double-quoted substring.
fn quoted(text: &str) -> &str {
    text.split('"').nth(1).unwrap_or_default()
}
