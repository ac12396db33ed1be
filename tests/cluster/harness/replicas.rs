//! Replicas of `firebreak serve`, behind a balancer that stands in for the Service.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::balancer::{Backend, Balancer, get};
use super::ca::{IssuedCert, TestCa};
use super::process::Process;
use super::webhook::HOST;
use super::{TestCluster, WAIT_TIMEOUT, access, firebreak, ports, until, within};

/// Overrides of the default replica settings.
#[derive(Default)]
pub(crate) struct ReplicaSettings<'a> {
    /// CA that issues the serving certificates. Without one, the replicas generate their own.
    pub(crate) server_ca: Option<&'a TestCa>,
    /// CA certificate, in PEM, that authenticates clients.
    pub(crate) client_ca: Option<&'a str>,
    /// Port of a proxy through which the replicas reach the API server.
    pub(crate) proxy_port: Option<u16>,
    /// Time that a replica keeps serving after SIGTERM. Defaults to zero.
    pub(crate) drain_delay: Option<&'a str>,
    /// Additional flags.
    pub(crate) flags: &'a [&'a str],
    /// `sh` script that wraps each replica. It gets the binary and its flags as `"$@"`.
    pub(crate) script: Option<&'a str>,
    /// Whether the test has installed firebreak, whose roles the replicas then use as they are.
    pub(crate) is_installed: bool,
}

/// One `firebreak serve` process.
pub(crate) struct Replica {
    pub(crate) process: Process,
    /// Address that receives admission requests.
    pub(crate) listen: SocketAddr,
    /// Address of the probe endpoints.
    pub(crate) ops: SocketAddr,
    name: String,
    dir: PathBuf,
    /// The binary and its arguments.
    command: Vec<String>,
}

/// All replicas and their balancer.
pub(crate) struct Replicas {
    pub(crate) balancer: Balancer,
    pub(crate) all: Vec<Replica>,
}

impl Replica {
    fn start(name: String, dir: &Path, flags: &[String], script: Option<&str>) -> Self {
        let [listen, ops] = ports::free().map(|port| SocketAddr::from((Ipv4Addr::LOCALHOST, port)));
        let address_flags = [format!("--listen={listen}"), format!("--ops={ops}")];
        let serve = [firebreak().display().to_string(), "serve".to_owned()];
        let shell = script.into_iter().flat_map(|it| ["sh", "-c", it, "sh"]);
        let shell: Vec<String> = shell.map(str::to_owned).collect();
        let command = [&shell[..], &serve, flags, &address_flags].concat();
        Self {
            process: start_process(&name, dir, &command),
            listen,
            ops,
            name,
            dir: dir.to_owned(),
            command,
        }
    }

    /// Requests a probe endpoint and returns the raw response, including headers.
    pub(crate) fn probe(&self, path: &str) -> Result<String, String> {
        get(self.ops, path).map_err(|error| error.to_string())
    }

    /// Waits until a probe endpoint returns 200.
    pub(crate) fn wait_probe_ok(&mut self, path: &str) {
        within(WAIT_TIMEOUT, &format!("{} returns 200 for {path}", self.name), || {
            self.process.assert_running();
            let response = self.probe(path)?;
            if response.starts_with("HTTP/1.1 200") { Ok(()) } else { Err(response) }
        });
    }

    /// Sends SIGTERM, waits for a clean exit, and starts the replica again.
    pub(crate) fn restart(&mut self) {
        self.process.signal("TERM");
        let status = within(WAIT_TIMEOUT, "the guard exits after SIGTERM", || {
            self.process.exit_status().ok_or("still running")
        });
        assert!(status.success(), "{status}:\n{}", self.process.log());
        self.start_again();
    }

    /// Starts the replica again after it has exited, and waits until it is ready.
    pub(crate) fn start_again(&mut self) {
        self.process = start_process(&self.name, &self.dir, &self.command);
        self.wait_probe_ok("/readyz");
    }

    /// Kills the replica and starts it again, without waiting for it to be ready.
    pub(crate) fn kill(&mut self) {
        self.take_down();
        self.process = start_process(&self.name, &self.dir, &self.command);
    }

    /// Kills the replica, and leaves it down.
    pub(crate) fn take_down(&mut self) {
        self.process.signal("KILL");
        within(WAIT_TIMEOUT, "the guard exits after SIGKILL", || {
            self.process.exit_status().ok_or("still running")
        });
    }

    /// Whether the replica's metrics report it as the leader.
    fn is_leader(&self) -> bool {
        let metrics = self.probe("/metrics").unwrap_or_default();
        metrics.lines().any(|it| it == "firebreak_leader 1")
    }

    pub(crate) fn backend(&self) -> Backend {
        Backend { address: self.listen, probe: Some(self.ops) }
    }
}

impl Replicas {
    /// Waits until every replica is ready.
    pub(crate) fn wait_ready(&mut self) {
        for replica in &mut self.all {
            replica.wait_probe_ok("/readyz");
        }
    }

    /// Waits until a replica is the leader, and returns its index.
    pub(crate) fn leader(&self) -> usize {
        until("a replica is the leader", || {
            self.all.iter().position(Replica::is_leader).ok_or("no leader")
        })
    }
}

impl TestCluster {
    /// Starts replicas as the ServiceAccount `firebreak/firebreak`, and waits until all are ready.
    /// The balancer forwards only to ready replicas.
    pub(crate) fn serve(&self, count: usize, settings: &ReplicaSettings<'_>) -> Replicas {
        self.serve_behind(Balancer::new(Vec::new()), count, settings)
    }

    /// Like [`Self::serve`], but uses an existing balancer.
    pub(crate) fn serve_behind(
        &self,
        balancer: Balancer,
        count: usize,
        settings: &ReplicaSettings<'_>,
    ) -> Replicas {
        self.narrow_baseline();

        let flags = self.replica_flags(settings);
        let name = |index: usize| format!("firebreak-{index}");
        let start = |index: usize| Replica::start(name(index), self.dir(), &flags, settings.script);
        let mut replicas = Replicas { balancer, all: (0..count).map(start).collect() };
        let backends = replicas.all.iter().map(Replica::backend);
        replicas.balancer.set_backends(backends.collect());
        replicas.wait_ready();
        replicas
    }

    /// Replaces the built-in policy with one for an unused namespace, so that a test meets only its own limits.
    ///
    /// A test of an installation keeps the built-in policy: its webhook is registered already, and rejects every policy
    /// until a replica runs. So does a test that has stored a `baseline` of its own.
    pub(crate) fn narrow_baseline(&self) {
        let policy = json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "baseline"},
            "spec": {"edition": 2027, "protects": {"namespaces": ["unused"]}},
        });
        let file = self.write_file("narrow-baseline.json", &policy.to_string());
        let file = file.to_str().expect("the path should be UTF-8");
        self.kubectl(&["create", "--save-config", "--filename", file]).run_once();
    }

    /// Deletes the certificate Secret and the Lease that a leader leaves behind.
    pub(crate) fn delete_leader_state(&self) {
        let secret = "/api/v1/namespaces/firebreak/secrets/firebreak-tls";
        // The leader may not have created the Secret yet.
        drop(self.request("DELETE", secret, None));
        self.delete_lease();
    }

    /// Deletes the Lease. A killed leader does not release it, so other replicas would wait for it
    /// to expire.
    pub(crate) fn delete_lease(&self) {
        let lease = "/apis/coordination.k8s.io/v1/namespaces/firebreak/leases/firebreak";
        drop(self.request("DELETE", lease, None));
    }

    fn replica_flags(&self, settings: &ReplicaSettings<'_>) -> Vec<String> {
        let kubeconfig = self.guard_kubeconfig(settings);
        let mut flags = vec![
            flag("kubeconfig", &self.write_file("guard.kubeconfig", &kubeconfig.to_string())),
            format!("--drain-delay={}", settings.drain_delay.unwrap_or("0s")),
        ];
        if let Some(server_ca) = settings.server_ca {
            let [certificate, key] = self.write_serving_cert(&server_ca.issue_server(&[HOST]));
            flags.push("--certificates-mode=Files".to_owned());
            flags.push(flag("certificates-certificate", &certificate));
            flags.push(flag("certificates-key", &key));
        }
        if let Some(ca) = settings.client_ca {
            let ca_file = self.write_file("callers.crt", ca);
            flags.push(flag("client-ca-file", &ca_file));
        }
        flags.extend(settings.flags.iter().map(|&it| it.to_owned()));
        flags
    }

    /// Writes a certificate and its key to the files that the replicas read.
    pub(crate) fn write_serving_cert(&self, cert: &IssuedCert) -> [PathBuf; 2] {
        [self.write_file("guard.crt", &cert.certificate), self.write_file("guard.key", &cert.key)]
    }

    /// Returns a kubeconfig for the shipped ServiceAccount, and applies its RBAC rules and confinement.
    fn guard_kubeconfig(&self, settings: &ReplicaSettings<'_>) -> Value {
        let mut kubeconfig = self.service_account_kubeconfig("firebreak", "firebreak");
        if let Some(port) = settings.proxy_port {
            kubeconfig["clusters"][0]["cluster"]["server"] =
                json!(format!("https://127.0.0.1:{port}"));
        }
        let files: &[&str] = if settings.is_installed { &[] } else { &["confinement", "rbac"] };
        for name in files {
            let file = format!("{}/manifests/{name}.yaml", env!("CARGO_MANIFEST_DIR"));
            let apply = ["apply", "--server-side", "--force-conflicts", "-f", &file];
            self.kubectl(&apply).succeeds();
        }
        until("the ClusterRole has aggregated its rules", || {
            let role = self.get("/apis/rbac.authorization.k8s.io/v1/clusterroles/firebreak");
            let has_rules = role["rules"].as_array().is_some_and(|rules| !rules.is_empty());
            if has_rules { Ok(()) } else { Err(role) }
        });
        kubeconfig
    }

    fn write_file(&self, name: &str, text: &str) -> PathBuf {
        access::write_file(self.dir(), name, text)
    }
}

fn start_process(name: &str, dir: &Path, command: &[String]) -> Process {
    Process::start(name, dir, Path::new(&command[0]), &command[1..])
}

fn flag(name: &str, path: &Path) -> String {
    format!("--{name}={}", path.display())
}
