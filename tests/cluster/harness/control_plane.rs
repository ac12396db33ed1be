//! The control plane processes: etcd, the API server, the controller manager, the scheduler and
//! KWOK.

use std::collections::BTreeMap;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard};

use serde_json::{Value, json};

use super::access::{ApiEndpoint, Credential, kubeconfig_user, write_file};
use super::binaries::Binaries;
use super::ca::{TestCa, key_pair};
use super::ports;
use super::process::Process;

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
    dir: PathBuf,
    binaries: Binaries,
    ports: Ports,
    /// CA that issues client certificates for the API server.
    client_ca: TestCa,
    /// CA that issues the client certificate which the API server presents to webhooks.
    webhook_client_ca: TestCa,
    endpoint: ApiEndpoint,
    running: Mutex<BTreeMap<&'static str, Process>>,
}

/// Components that are clients of the API server.
const WORKERS: [&str; 3] = ["kube-controller-manager", "kube-scheduler", "kwok"];

impl ControlPlane {
    /// Starts etcd and the API server, without waiting for them to be ready.
    pub(crate) fn start(dir: &Path, binaries: Binaries) -> Self {
        let [etcd, peer, api, controllers, scheduler] = ports::free();
        let server_ca = TestCa::new("firebreak test: servers");
        let this = Self {
            dir: dir.to_owned(),
            binaries,
            ports: Ports { etcd, peer, api, controllers, scheduler },
            client_ca: TestCa::new("firebreak test: clients"),
            webhook_client_ca: TestCa::new("firebreak test: webhook clients"),
            endpoint: ApiEndpoint { url: format!("https://127.0.0.1:{api}"), ca: server_ca.pem() },
            running: Mutex::default(),
        };
        this.write_files(&server_ca);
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

    pub(crate) fn binaries(&self) -> &Binaries {
        &self.binaries
    }

    /// Starts a component, with the same ports and data as before.
    pub(crate) fn launch(&self, name: &'static str) {
        let arguments = match name {
            "etcd" => self.etcd_flags(),
            "kube-apiserver" => self.api_server_flags(),
            "kube-controller-manager" => self.controller_manager_flags(),
            "kube-scheduler" => self.scheduler_flags(),
            _ => self.kwok_flags(),
        };
        let process = Process::start(name, &self.dir, self.binaries.path(name), arguments);
        lock(&self.running).insert(name, process);
    }

    /// Kills a component other than KWOK. A new KWOK ignores pods until the node Leases of the old
    /// one expire, and can then miss for good those that were created meanwhile.
    pub(crate) fn kill(&self, name: &str) {
        assert_ne!(name, "kwok", "annotate the pod with `IGNORED_BY_KWOK` instead");
        drop(lock(&self.running).remove(name));
    }

    /// Sends a signal to a component: `STOP` suspends it and `CONT` resumes it.
    pub(crate) fn signal(&self, name: &str, signal: &str) {
        if let Some(process) = lock(&self.running).get(name) {
            process.signal(signal);
        }
    }

    /// Returns the URL and CA certificate of the API server.
    pub(crate) fn endpoint(&self) -> &ApiEndpoint {
        &self.endpoint
    }

    /// Returns the path of a binary.
    pub(crate) fn binary(&self, name: &str) -> &Path {
        self.binaries.path(name)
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
    pub(crate) fn cert_kubeconfig(&self, name: &str, group: Option<&str>) -> Value {
        let cert = self.client_ca.issue_client(name, group);
        self.endpoint.kubeconfig(&Credential::Certificate(&cert))
    }

    /// Returns the CA certificate, in PEM, that signs the API server's client certificate for
    /// webhooks. That certificate is issued to `kube-apiserver`.
    pub(crate) fn webhook_client_ca_pem(&self) -> String {
        self.webhook_client_ca.pem()
    }

    /// Panics with the tail of the log if a started component has exited.
    pub(crate) fn assert_running(&self) {
        lock(&self.running).values_mut().for_each(Process::assert_running);
    }

    /// Kills all processes.
    pub(crate) fn shutdown(&self) {
        lock(&self.running).clear();
    }

    fn write_files(&self, server_ca: &TestCa) {
        let write = |name: &str, text: &str| write_file(&self.dir, name, text);
        let server = server_ca.issue_server(&["localhost"]);
        write("servers.crt", &server_ca.pem());
        write("api.crt", &server.certificate);
        write("api.key", &server.key);
        let (private, public) = key_pair();
        write("accounts.key", &private);
        write("accounts.pub", &public);
        write("clients.crt", &self.client_ca.pem());
        // Newer API servers refuse to start if the client CA and the request header CA are the
        // same.
        write("proxies.crt", &TestCa::new("firebreak test: proxies").pem());
        let identities = [
            ("kube-controller-manager", "system:kube-controller-manager", None),
            ("kube-scheduler", "system:kube-scheduler", None),
            ("kwok", "system:node:kwok", Some("system:masters")),
        ];
        for (component, name, group) in identities {
            let config = self.cert_kubeconfig(name, group);
            write(&format!("{component}.kubeconfig"), &config.to_string());
        }
        let webhook_client = self.webhook_client_ca.issue_client("kube-apiserver", None);
        let users = json!([{"name": "*", "user": kubeconfig_user(&Credential::Certificate(&webhook_client))}]);
        let config = json!({"apiVersion": "v1", "kind": "Config", "users": users});
        write("webhooks.kubeconfig", &config.to_string());
        write("admission.yaml", &self.admission_config().to_string());
        write("audit.yaml", &audit_policy().to_string());
    }

    /// Returns the AdmissionConfiguration that gives the API server a client certificate for
    /// webhooks.
    fn admission_config(&self) -> Value {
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

    fn etcd_flags(&self) -> Vec<String> {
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

    fn api_server_flags(&self) -> Vec<String> {
        flags(&[
            ("etcd-servers", &format!("http://127.0.0.1:{}", self.ports.etcd)),
            ("bind-address", "127.0.0.1"),
            ("advertise-address", "127.0.0.1"),
            ("secure-port", &self.ports.api.to_string()),
            ("endpoint-reconciler-type", "none"),
            ("tls-cert-file", &self.path("api.crt")),
            ("tls-private-key-file", &self.path("api.key")),
            ("client-ca-file", &self.path("clients.crt")),
            ("requestheader-client-ca-file", &self.path("proxies.crt")),
            ("service-account-issuer", &self.endpoint.url),
            ("service-account-key-file", &self.path("accounts.pub")),
            ("service-account-signing-key-file", &self.path("accounts.key")),
            ("service-cluster-ip-range", "10.96.0.0/16"),
            ("authorization-mode", "RBAC"),
            ("allow-privileged", "true"),
            ("disable-admission-plugins", "ServiceAccount"),
            ("admission-control-config-file", &self.path("admission.yaml")),
            ("audit-policy-file", &self.path("audit.yaml")),
            ("audit-log-path", &self.path("audit.log")),
            // In MB. Prevents rotation, because tests read the log as one file.
            ("audit-log-maxsize", "10000"),
            ("cert-dir", &self.path("")),
        ])
    }

    fn controller_manager_flags(&self) -> Vec<String> {
        flags(&[
            ("kubeconfig", &self.path("kube-controller-manager.kubeconfig")),
            ("bind-address", "127.0.0.1"),
            ("secure-port", &self.ports.controllers.to_string()),
            ("cert-dir", &self.path("controllers")),
            ("leader-elect", "false"),
            ("root-ca-file", &self.path("servers.crt")),
            ("service-account-private-key-file", &self.path("accounts.key")),
            ("use-service-account-credentials", "true"),
            // Simulated nodes send no heartbeats while the host stalls, but must stay Ready.
            ("node-monitor-grace-period", "5m"),
        ])
    }

    fn scheduler_flags(&self) -> Vec<String> {
        flags(&[
            ("kubeconfig", &self.path("kube-scheduler.kubeconfig")),
            ("bind-address", "127.0.0.1"),
            ("secure-port", &self.ports.scheduler.to_string()),
            ("cert-dir", &self.path("scheduler")),
            ("leader-elect", "false"),
        ])
    }

    fn kwok_flags(&self) -> Vec<String> {
        flags(&[
            ("kubeconfig", &self.path("kwok.kubeconfig")),
            ("manage-all-nodes", "true"),
            // firebreak connects to the targets of a partition, and tests use only loopback.
            ("cidr", "127.1.0.1/16"),
            // Without node Leases, nodes flap, and so do their pods.
            ("node-lease-duration-seconds", "40"),
            // KWOK completes the pods of Jobs immediately, unless they have this annotation.
            (
                "disregard-status-with-annotation-selector",
                &format!("{}=true", super::nodes::IGNORED_BY_KWOK),
            ),
        ])
    }

    fn path(&self, name: &str) -> String {
        self.dir.join(name).display().to_string()
    }
}

/// Returns the audit policy. It logs every write with its user and webhook annotations, every
/// request of the guard and the viewer, and the body of the guard's pod deletions, which has the
/// UID.
fn audit_policy() -> Value {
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
    mutex.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}
