//! The control plane processes: etcd, the API server, the controller manager, the scheduler and
//! KWOK.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard};

use serde_json::{Value, json};

use super::access::{Door, Proof, file, user};
use super::authority::{Authority, key_pair};
use super::ports;
use super::process::Process;
use super::programs::Programs;

/// Ports of a control plane, which stay the same across restarts.
struct Ports {
    etcd: u16,
    peer: u16,
    api: u16,
    controllers: u16,
    scheduler: u16,
}

/// The processes and files of one control plane.
pub(crate) struct ControlPlane {
    folder: PathBuf,
    programs: Programs,
    ports: Ports,
    /// CA that issues client certificates for the API server.
    clients: Authority,
    /// CA that issues the client certificate which the API server presents to webhooks.
    callers: Authority,
    door: Door,
    running: Mutex<BTreeMap<&'static str, Process>>,
}

/// Components that are clients of the API server.
const WORKERS: [&str; 3] = ["kube-controller-manager", "kube-scheduler", "kwok"];

impl ControlPlane {
    /// Starts etcd and the API server, without waiting for them to be ready.
    pub(crate) fn start(folder: &Path, programs: Programs) -> Self {
        let [etcd, peer, api, controllers, scheduler] = ports::free();
        let servers = Authority::new("firebreak test: servers");
        let this = Self {
            folder: folder.to_owned(),
            programs,
            ports: Ports {
                etcd,
                peer,
                api,
                controllers,
                scheduler,
            },
            clients: Authority::new("firebreak test: clients"),
            callers: Authority::new("firebreak test: webhook clients"),
            door: Door {
                url: format!("https://127.0.0.1:{api}"),
                authority: servers.pem(),
            },
            running: Mutex::default(),
        };
        this.write_files(&servers);
        this.launch("etcd");
        this.launch("kube-apiserver");
        this
    }

    /// Starts the components that need a ready API server.
    pub(crate) fn start_workers(&self) {
        for name in WORKERS {
            self.launch(name);
        }
    }

    pub(super) fn programs(&self) -> &Programs {
        &self.programs
    }

    /// Starts a component, with the same ports and data as before.
    pub(crate) fn launch(&self, name: &'static str) {
        let arguments = match name {
            "etcd" => self.etcd(),
            "kube-apiserver" => self.api(),
            "kube-controller-manager" => self.controllers(),
            "kube-scheduler" => self.scheduler(),
            _ => self.kwok(),
        };
        let process = Process::start(name, &self.folder, self.programs.path(name), arguments);
        lock(&self.running).insert(name, process);
    }

    /// Kills a component.
    pub(crate) fn kill(&self, name: &str) {
        drop(lock(&self.running).remove(name));
    }

    /// Sends a signal to a component: `STOP` suspends it and `CONT` resumes it.
    pub(crate) fn signal(&self, name: &str, signal: &str) {
        if let Some(process) = lock(&self.running).get(name) {
            process.signal(signal);
        }
    }

    /// Returns the URL and CA certificate of the API server.
    pub(crate) fn door(&self) -> &Door {
        &self.door
    }

    /// Returns the path of a binary.
    pub(crate) fn program(&self, name: &str) -> &Path {
        self.programs.path(name)
    }

    /// Returns the address of the API server.
    pub(crate) fn address(&self) -> SocketAddr {
        SocketAddr::from((Ipv4Addr::LOCALHOST, self.ports.api))
    }

    /// Returns the client address of etcd, which serves plain HTTP.
    pub(crate) fn etcd_address(&self) -> SocketAddr {
        SocketAddr::from((Ipv4Addr::LOCALHOST, self.ports.etcd))
    }

    /// Returns a kubeconfig with a client certificate for a user and, optionally, a group.
    pub(crate) fn certified(&self, name: &str, group: Option<&str>) -> Value {
        let issued = self.clients.client(name, group);
        self.door.kubeconfig(&Proof::Certificate(&issued))
    }

    /// Returns the CA certificate, in PEM, that signs the API server's client certificate for
    /// webhooks. That certificate is issued to `kube-apiserver`.
    pub(crate) fn webhook_client_authority(&self) -> String {
        self.callers.pem()
    }

    /// Panics with the tail of the log if a started component has exited.
    pub(crate) fn must_run(&self) {
        lock(&self.running).values_mut().for_each(Process::must_run);
    }

    /// Kills all processes.
    pub(crate) fn end(&self) {
        lock(&self.running).clear();
    }

    fn write_files(&self, servers: &Authority) {
        let write = |name: &str, text: &str| file(&self.folder, name, text);
        let server = servers.server(&["localhost"]);
        write("servers.crt", &servers.pem());
        write("api.crt", &server.certificate);
        write("api.key", &server.key);
        let (private, public) = key_pair();
        write("accounts.key", &private);
        write("accounts.pub", &public);
        write("clients.crt", &self.clients.pem());
        // Newer API servers refuse to start if the client CA and the request header CA are the
        // same.
        write(
            "proxies.crt",
            &Authority::new("firebreak test: proxies").pem(),
        );
        let accounts = [
            (
                "kube-controller-manager",
                "system:kube-controller-manager",
                None,
            ),
            ("kube-scheduler", "system:kube-scheduler", None),
            ("kwok", "system:node:kwok", Some("system:masters")),
        ];
        for (program, name, group) in accounts {
            let config = self.certified(name, group);
            write(&format!("{program}.kubeconfig"), &config.to_string());
        }
        let caller = self.callers.client("kube-apiserver", None);
        let users = json!([{"name": "*", "user": user(&Proof::Certificate(&caller))}]);
        let config = json!({"apiVersion": "v1", "kind": "Config", "users": users});
        write("webhooks.kubeconfig", &config.to_string());
        write("admission.yaml", &self.admission().to_string());
        write("audit.yaml", &audit().to_string());
    }

    /// Returns the AdmissionConfiguration that gives the API server a client certificate for
    /// webhooks.
    fn admission(&self) -> Value {
        let plugin = |name: &str| {
            json!({"name": name, "configuration": {
                "apiVersion": "apiserver.config.k8s.io/v1",
                "kind": "WebhookAdmissionConfiguration",
                "kubeConfigFile": self.path("webhooks.kubeconfig"),
            }})
        };
        json!({
            "apiVersion": "apiserver.config.k8s.io/v1",
            "kind": "AdmissionConfiguration",
            "plugins": [plugin("ValidatingAdmissionWebhook"), plugin("MutatingAdmissionWebhook")],
        })
    }

    fn etcd(&self) -> Vec<String> {
        let client = format!("http://127.0.0.1:{}", self.ports.etcd);
        let peer = format!("http://127.0.0.1:{}", self.ports.peer);
        flags(&[
            ("name", "test"),
            ("data-dir", &self.path("etcd")),
            ("listen-client-urls", &client),
            ("advertise-client-urls", &client),
            ("listen-peer-urls", &peer),
            ("initial-advertise-peer-urls", &peer),
            ("initial-cluster", &format!("test={peer}")),
            ("unsafe-no-fsync", "true"),
            ("log-level", "warn"),
        ])
    }

    fn api(&self) -> Vec<String> {
        flags(&[
            (
                "etcd-servers",
                &format!("http://127.0.0.1:{}", self.ports.etcd),
            ),
            ("bind-address", "127.0.0.1"),
            ("advertise-address", "127.0.0.1"),
            ("secure-port", &self.ports.api.to_string()),
            ("endpoint-reconciler-type", "none"),
            ("tls-cert-file", &self.path("api.crt")),
            ("tls-private-key-file", &self.path("api.key")),
            ("client-ca-file", &self.path("clients.crt")),
            ("requestheader-client-ca-file", &self.path("proxies.crt")),
            ("service-account-issuer", &self.door.url),
            ("service-account-key-file", &self.path("accounts.pub")),
            (
                "service-account-signing-key-file",
                &self.path("accounts.key"),
            ),
            ("service-cluster-ip-range", "10.96.0.0/16"),
            ("authorization-mode", "RBAC"),
            ("allow-privileged", "true"),
            ("disable-admission-plugins", "ServiceAccount"),
            (
                "admission-control-config-file",
                &self.path("admission.yaml"),
            ),
            ("audit-policy-file", &self.path("audit.yaml")),
            ("audit-log-path", &self.path("audit.log")),
            // In MB. Prevents rotation, because tests read the log as one file.
            ("audit-log-maxsize", "10000"),
            ("cert-dir", &self.path("")),
        ])
    }

    fn controllers(&self) -> Vec<String> {
        flags(&[
            (
                "kubeconfig",
                &self.path("kube-controller-manager.kubeconfig"),
            ),
            ("bind-address", "127.0.0.1"),
            ("secure-port", &self.ports.controllers.to_string()),
            ("cert-dir", &self.path("controllers")),
            ("leader-elect", "false"),
            ("root-ca-file", &self.path("servers.crt")),
            (
                "service-account-private-key-file",
                &self.path("accounts.key"),
            ),
            ("use-service-account-credentials", "true"),
            // Simulated nodes send no heartbeats while the host stalls, but must stay Ready.
            ("node-monitor-grace-period", "5m"),
        ])
    }

    fn scheduler(&self) -> Vec<String> {
        flags(&[
            ("kubeconfig", &self.path("kube-scheduler.kubeconfig")),
            ("bind-address", "127.0.0.1"),
            ("secure-port", &self.ports.scheduler.to_string()),
            ("cert-dir", &self.path("scheduler")),
            ("leader-elect", "false"),
        ])
    }

    fn kwok(&self) -> Vec<String> {
        flags(&[
            ("kubeconfig", &self.path("kwok.kubeconfig")),
            ("manage-all-nodes", "true"),
            // Without node Leases, nodes flap, and so do their pods.
            ("node-lease-duration-seconds", "40"),
            // KWOK completes the pods of Jobs immediately, unless they have this annotation.
            (
                "disregard-status-with-annotation-selector",
                &format!("{}=true", super::nodes::TAKES_ITS_TIME),
            ),
        ])
    }

    fn path(&self, name: &str) -> String {
        self.folder.join(name).display().to_string()
    }
}

/// Returns the audit policy. It logs every write with its user and webhook annotations, every
/// request of the guard and the viewer, and the body of the guard's pod deletions, which has the
/// UID.
fn audit() -> Value {
    let pods = json!([{"group": "", "resources": ["pods"]}]);
    json!({
        "apiVersion": "audit.k8s.io/v1",
        "kind": "Policy",
        "omitStages": ["RequestReceived"],
        "rules": [
            {"level": "Request", "users": [super::audit::ACCOUNT], "verbs": ["delete"], "resources": pods},
            {"level": "Metadata", "users": [super::audit::ACCOUNT, super::audit::VIEWER]},
            {"level": "None", "verbs": ["get", "list", "watch"]},
            {"level": "Metadata"},
        ],
    })
}

fn flags(pairs: &[(&str, &str)]) -> Vec<String> {
    let flag = |(name, value): &(&str, &str)| format!("--{name}={value}");
    pairs.iter().map(flag).collect()
}

/// Locks a mutex, even if a failed test has poisoned it.
pub(crate) fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex
        .lock()
        .unwrap_or_else(std::sync::PoisonError::into_inner)
}
