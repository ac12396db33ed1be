//! Replicas of `firebreak serve`, behind a balancer that stands in for the Service.

use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::authority::{Authority, Issued};
use super::balancer::{Backend, Balancer, get};
use super::process::Process;
use super::webhook::HOST;
use super::{Bed, LONGEST, access, firebreak, ports, until, within};

/// Overrides of the default replica settings.
#[derive(Default)]
pub(crate) struct Settings<'a> {
    /// CA that issues the serving certificates. Without one, the replicas generate their own.
    pub(crate) servers: Option<&'a Authority>,
    /// CA certificate, in PEM, that authenticates clients.
    pub(crate) client_authority: Option<&'a str>,
    /// Port of a proxy through which the replicas reach the API server.
    pub(crate) through: Option<u16>,
    /// Time that a replica keeps serving after SIGTERM. Defaults to zero.
    pub(crate) drain_delay: Option<&'a str>,
    /// Additional flags.
    pub(crate) flags: &'a [&'a str],
    /// `sh` script that wraps each replica. It gets the binary and its flags as `"$@"`.
    pub(crate) script: Option<&'a str>,
}

/// One `firebreak serve` process.
pub(crate) struct Replica {
    pub(crate) process: Process,
    /// Address that receives admission requests.
    pub(crate) listen: SocketAddr,
    /// Address of the probe endpoints.
    pub(crate) ops: SocketAddr,
    name: String,
    folder: PathBuf,
    /// The binary and its arguments.
    command: Vec<String>,
}

/// All replicas and their balancer.
pub(crate) struct Replicas {
    pub(crate) balancer: Balancer,
    pub(crate) each: Vec<Replica>,
}

impl Replica {
    fn start(name: String, folder: &Path, flags: &[String], script: Option<&str>) -> Self {
        let [listen, ops] = ports::free().map(|port| SocketAddr::from((Ipv4Addr::LOCALHOST, port)));
        let own = [format!("--listen={listen}"), format!("--ops={ops}")];
        let program = [firebreak().display().to_string(), "serve".to_owned()];
        let shell = script.into_iter().flat_map(|it| ["sh", "-c", it, "sh"]);
        let shell: Vec<String> = shell.map(str::to_owned).collect();
        let command = [&shell[..], &program, flags, &own].concat();
        Self {
            process: process(&name, folder, &command),
            listen,
            ops,
            name,
            folder: folder.to_owned(),
            command,
        }
    }

    /// Requests a probe endpoint and returns the raw response, including headers.
    pub(crate) fn probe(&self, path: &str) -> Result<String, String> {
        get(self.ops, path).map_err(|error| error.to_string())
    }

    /// Waits until a probe endpoint returns 200.
    pub(crate) fn answers(&mut self, path: &str) {
        within(
            LONGEST,
            &format!("{} returns 200 for {path}", self.name),
            || {
                self.process.must_run();
                let answer = self.probe(path)?;
                if answer.starts_with("HTTP/1.1 200") {
                    Ok(())
                } else {
                    Err(answer)
                }
            },
        );
    }

    /// Sends SIGTERM, waits for a clean exit, and starts the replica again.
    pub(crate) fn replace(&mut self) {
        self.process.signal("TERM");
        let ended = within(LONGEST, "the guard exits after SIGTERM", || {
            self.process.ended().ok_or("still running")
        });
        assert!(ended.success(), "{ended}:\n{}", self.process.log());
        self.start_again();
    }

    /// Starts the replica again after it has exited, and waits until it is ready.
    pub(crate) fn start_again(&mut self) {
        self.process = process(&self.name, &self.folder, &self.command);
        self.answers("/readyz");
    }

    /// Kills the replica and starts it again, without waiting for it to be ready.
    pub(crate) fn kill(&mut self) {
        self.process.signal("KILL");
        within(LONGEST, "the guard exits after SIGKILL", || {
            self.process.ended().ok_or("still running")
        });
        self.process = process(&self.name, &self.folder, &self.command);
    }

    /// Whether the replica's metrics report it as the leader.
    fn leads(&self) -> bool {
        let page = self.probe("/metrics").unwrap_or_default();
        page.lines().any(|it| it == "firebreak_leader 1")
    }

    pub(crate) fn backend(&self) -> Backend {
        Backend {
            address: self.listen,
            probe: Some(self.ops),
        }
    }
}

impl Replicas {
    /// Waits until every replica is ready.
    pub(crate) fn ready(&mut self) {
        for replica in &mut self.each {
            replica.answers("/readyz");
        }
    }

    /// Waits until a replica is the leader, and returns its index.
    pub(crate) fn leader(&self) -> usize {
        until("a replica is the leader", || {
            self.each.iter().position(Replica::leads).ok_or("no leader")
        })
    }
}

impl Bed {
    /// Starts replicas as the ServiceAccount `firebreak/firebreak`, and waits until all are ready.
    /// The balancer forwards only to ready replicas.
    pub(crate) fn serve(&self, count: usize, settings: &Settings<'_>) -> Replicas {
        self.serve_behind(Balancer::new(Vec::new()), count, settings)
    }

    /// Like [`Self::serve`], but uses an existing balancer.
    pub(crate) fn serve_behind(
        &self,
        balancer: Balancer,
        count: usize,
        settings: &Settings<'_>,
    ) -> Replicas {
        let flags = self.flags(settings);
        let name = |at: usize| format!("firebreak-{at}");
        let start = |at: usize| Replica::start(name(at), self.folder(), &flags, settings.script);
        let mut replicas = Replicas {
            balancer,
            each: (0..count).map(start).collect(),
        };
        let backends = replicas.each.iter().map(Replica::backend);
        replicas.balancer.set(backends.collect());
        replicas.ready();
        replicas
    }

    /// Deletes the certificate Secret and the Lease that a leader leaves behind.
    pub(crate) fn forget_leader(&self) {
        let secret = "/api/v1/namespaces/firebreak/secrets/firebreak-tls";
        // The leader may not have created the Secret yet.
        drop(self.request(("DELETE", secret), None));
        self.forget_lease();
    }

    /// Deletes the Lease. A killed leader does not release it, so other replicas would wait for it
    /// to expire.
    pub(crate) fn forget_lease(&self) {
        let lease = "/apis/coordination.k8s.io/v1/namespaces/firebreak/leases/firebreak";
        drop(self.request(("DELETE", lease), None));
    }

    fn flags(&self, settings: &Settings<'_>) -> Vec<String> {
        let kubeconfig = self.guard_account(settings.through);
        let mut flags = vec![
            flag(
                "kubeconfig",
                &self.keep("guard.kubeconfig", &kubeconfig.to_string()),
            ),
            format!("--drain-delay={}", settings.drain_delay.unwrap_or("0s")),
        ];
        if let Some(servers) = settings.servers {
            let [certificate, key] = self.present(&servers.server(&[HOST]));
            flags.push("--certificates-mode=Files".to_owned());
            flags.push(flag("certificates-certificate", &certificate));
            flags.push(flag("certificates-key", &key));
        }
        if let Some(authority) = settings.client_authority {
            let callers = self.keep("callers.crt", authority);
            flags.push(flag("client-authority", &callers));
        }
        flags.extend(settings.flags.iter().map(|&it| it.to_owned()));
        flags
    }

    /// Writes a certificate and its key to the files that the replicas read.
    pub(crate) fn present(&self, issued: &Issued) -> [PathBuf; 2] {
        [
            self.keep("guard.crt", &issued.certificate),
            self.keep("guard.key", &issued.key),
        ]
    }

    /// Returns a kubeconfig for the shipped ServiceAccount, and applies the shipped RBAC rules.
    fn guard_account(&self, through: Option<u16>) -> Value {
        let mut kubeconfig = self.account("firebreak", "firebreak");
        if let Some(port) = through {
            kubeconfig["clusters"][0]["cluster"]["server"] =
                json!(format!("https://127.0.0.1:{port}"));
        }
        let rights = Path::new(env!("CARGO_MANIFEST_DIR")).join("manifests/rbac.yaml");
        let file = rights.to_str().expect("the path should be UTF-8");
        let apply = ["apply", "--server-side", "--force-conflicts", "-f", file];
        self.kubectl(&apply).succeeds();
        until("the ClusterRole has aggregated its rules", || {
            let role = self.get("/apis/rbac.authorization.k8s.io/v1/clusterroles/firebreak");
            let filled = role["rules"]
                .as_array()
                .is_some_and(|rules| !rules.is_empty());
            if filled { Ok(()) } else { Err(role) }
        });
        kubeconfig
    }

    fn keep(&self, name: &str, text: &str) -> PathBuf {
        access::file(self.folder(), name, text)
    }
}

fn process(name: &str, folder: &Path, command: &[String]) -> Process {
    Process::start(name, folder, Path::new(&command[0]), &command[1..])
}

fn flag(name: &str, path: &Path) -> String {
    format!("--{name}={}", path.display())
}
