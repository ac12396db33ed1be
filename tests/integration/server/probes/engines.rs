//! Runs real databases from system packages, each with its own directory and port.
//!
//! Neither server runs as root. If the tests do, the servers run as the user `nobody`.

use std::net::TcpStream;
use std::os::unix::fs::{PermissionsExt, chown};
use std::os::unix::process::CommandExt as _;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::time::{Duration, Instant};

use firebreak::cluster::tls::ca::{IssuedCert, Validity, generate_ca, issue_serving_cert};
use jiff::Timestamp;

use crate::support::ports;

/// UID and GID of the user `nobody`.
const NOBODY: u32 = 65534;
/// Maximum time for a server to start.
const STARTUP_TIMEOUT: Duration = Duration::from_mins(5);

pub(crate) const USER: &str = "app-of-the-shop";
pub(crate) const PASSWORD: &str = "a password that must not leak";

/// Database engine.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Engine {
    PostgreSQL,
    MariaDB,
}

/// A database server process.
pub(crate) struct DatabaseServer {
    engine: Engine,
    binaries: Binaries,
    dir: PathBuf,
    pub(crate) ip: &'static str,
    pub(crate) port: u16,
    /// Additional command-line arguments of the server.
    pub(crate) options: Vec<String>,
    pub(crate) ca: String,
    child: Option<Child>,
}

/// Paths of the binaries that initialize and run a database.
struct Binaries {
    install: PathBuf,
    serve: PathBuf,
}

impl Engine {
    fn programs(self) -> Binaries {
        let (install, serve) = match self {
            Self::PostgreSQL => ("initdb", "postgres"),
            Self::MariaDB => ("mariadb-install-db", "mariadbd"),
        };
        let package = self.package();
        let find = |name: &str| {
            find_binary(name)
                .unwrap_or_else(|| panic!("{name} is not installed (apt-get install {package})"))
        };
        Binaries { install: find(install), serve: find(serve) }
    }

    fn package(self) -> &'static str {
        match self {
            Self::PostgreSQL => "postgresql",
            Self::MariaDB => "mariadb-server",
        }
    }
}

/// Finds a binary in `PATH` or in the directories that Debian uses.
fn find_binary(name: &str) -> Option<PathBuf> {
    let path = std::env::var_os("PATH").unwrap_or_default();
    let mut dirs: Vec<PathBuf> = std::env::split_paths(&path).collect();
    dirs.push("/usr/sbin".into());
    let versions = std::fs::read_dir("/usr/lib/postgresql").into_iter().flatten();
    dirs.extend(versions.flatten().map(|it| it.path().join("bin")));
    dirs.iter().map(|it| it.join(name)).find(|it| it.is_file())
}

impl DatabaseServer {
    /// Starts a server with an empty database (`shop` on MariaDB). Panics if the binaries are not
    /// installed.
    pub(crate) fn start(engine: Engine, name: &str) -> Self {
        let mut server = Self::install(engine, name);
        server.serve();
        server
    }

    /// Creates a server without starting it.
    pub(crate) fn install(engine: Engine, name: &str) -> Self {
        let binaries = engine.programs();
        let dir = format!("firebreak-{}-{name}", std::process::id());
        let dir = std::env::temp_dir().join(dir);
        drop(std::fs::remove_dir_all(&dir));
        std::fs::create_dir_all(&dir).unwrap();
        let [port] = ports::free();
        let mut server = Self {
            engine,
            binaries,
            dir,
            ip: "127.0.0.1",
            port,
            options: Vec::new(),
            ca: String::new(),
            child: None,
        };
        server.issue_certificate();
        chown_to_server_user(&server.dir);
        server.create_data_dir();
        server
    }

    /// Copies a stopped server to another loopback address, with the same port and certificate.
    pub(crate) fn copy_to(&self, ip: &'static str) -> Self {
        let dir = PathBuf::from(format!("{}-{ip}", self.dir.display()));
        drop(std::fs::remove_dir_all(&dir));
        let mut copy = Command::new("cp");
        let copied = copy.arg("-a").args([&self.dir, &dir]).status();
        assert!(copied.unwrap().success());
        Self {
            engine: self.engine,
            binaries: self.engine.programs(),
            dir,
            ip,
            port: self.port,
            options: Vec::new(),
            ca: self.ca.clone(),
            child: None,
        }
    }

    /// Returns the certificate of an unrelated CA.
    pub(crate) fn unrelated_ca() -> String {
        let now = Timestamp::now();
        let validity = Validity { now, until: now + Duration::from_hours(24) };
        generate_ca(validity).unwrap().certificate
    }

    pub(crate) fn data_dir(&self) -> PathBuf {
        self.dir.join("data")
    }

    /// Creates a CA, and a serving certificate for the loopback address.
    fn issue_certificate(&mut self) {
        let now = Timestamp::now();
        let validity = Validity { now, until: now + Duration::from_hours(24) };
        let issuer = generate_ca(validity).unwrap();
        let IssuedCert { certificate, key } =
            issue_serving_cert(&issuer, &["127.0.0.1".to_owned()], validity).unwrap();
        for (name, text) in [("tls.crt", &certificate), ("tls.key", &key)] {
            let path = self.dir.join(name);
            std::fs::write(&path, text).unwrap();
            std::fs::set_permissions(&path, PermissionsExt::from_mode(0o600)).unwrap();
            chown_to_server_user(&path);
        }
        self.ca = issuer.certificate;
    }

    fn command(&self, binary: &Path) -> Command {
        let mut command = Command::new(binary);
        command.current_dir(&self.dir).env("HOME", &self.dir);
        // At startup, MariaDB deletes the temporary tables of any server that shares this directory.
        command.env("TMPDIR", &self.dir);
        command.env("LC_ALL", "C").stdin(Stdio::null());
        let mut log = std::fs::File::options();
        let log = log.create(true).append(true).open(self.dir.join("log"));
        let log = log.unwrap();
        command.stdout(log.try_clone().unwrap()).stderr(log);
        if is_root() {
            command.uid(NOBODY).gid(NOBODY);
        }
        command
    }

    fn log(&self) -> String {
        std::fs::read_to_string(self.dir.join("log")).unwrap_or_default()
    }

    fn create_data_dir(&self) {
        let mut command = self.command(&self.binaries.install);
        let data = self.data_dir();
        match self.engine {
            Engine::PostgreSQL => {
                let password = self.dir.join("password");
                std::fs::write(&password, PASSWORD).unwrap();
                chown_to_server_user(&password);
                command.arg("-D").arg(data).args(["-U", USER, "-E", "UTF8", "--locale=C"]);
                command.args(["--no-sync", "--auth=scram-sha-256"]);
                command.arg(format!("--pwfile={}", password.display()));
            }
            Engine::MariaDB => {
                let created = format!(
                    "CREATE DATABASE IF NOT EXISTS shop;\n\
                     CREATE USER IF NOT EXISTS '{USER}'@'%' IDENTIFIED BY '{PASSWORD}';\n\
                     GRANT ALL ON shop.* TO '{USER}'@'%';\n"
                );
                let file = self.dir.join("created.sql");
                std::fs::write(&file, created).unwrap();
                chown_to_server_user(&file);
                command.args(["--no-defaults", "--skip-test-db"]);
                command.arg("--auth-root-authentication-method=normal");
                command.arg(format!("--datadir={}", data.display()));
            }
        }
        let status = command.status().unwrap();
        assert!(status.success(), "{:?}: {status}\n{}", self.engine, self.log());
    }

    /// Starts the server on its existing data directory.
    pub(crate) fn serve(&mut self) {
        let mut command = self.command(&self.binaries.serve);
        let data = self.data_dir();
        let file = |name: &str| self.dir.join(name).display().to_string();
        let port = self.port.to_string();
        match self.engine {
            Engine::PostgreSQL => {
                command.arg("-D").arg(data).args(["-p", &port]);
                let certificate = file("tls.crt");
                let key = file("tls.key");
                for setting in [
                    &format!("listen_addresses={}", self.ip),
                    "unix_socket_directories=",
                    "fsync=off",
                    "ssl=on",
                    &format!("ssl_cert_file={certificate}"),
                    &format!("ssl_key_file={key}"),
                ] {
                    command.args(["-c", setting]);
                }
            }
            Engine::MariaDB => {
                command.args([
                    "--no-defaults",
                    &format!("--bind-address={}", self.ip),
                    "--skip-name-resolve",
                ]);
                command.arg(format!("--port={port}"));
                command.arg(format!("--datadir={}", data.display()));
                command.arg(format!("--socket={}", file("socket")));
                command.arg(format!("--pid-file={}", file("pid")));
                command.arg(format!("--init-file={}", file("created.sql")));
                command.arg(format!("--ssl-cert={}", file("tls.crt")));
                command.arg(format!("--ssl-key={}", file("tls.key")));
            }
        }
        self.child = Some(command.args(&self.options).spawn().unwrap());
        self.await_port();
    }

    fn await_port(&mut self) {
        let started = Instant::now();
        while TcpStream::connect((self.ip, self.port)).is_err() {
            let exit_status = self.child.as_mut().and_then(|it| it.try_wait().unwrap());
            assert!(
                exit_status.is_none() && started.elapsed() < STARTUP_TIMEOUT,
                "{exit_status:?}\n{}",
                self.log()
            );
            std::thread::sleep(Duration::from_millis(20));
        }
    }

    /// Shuts the server down cleanly, so that its data directory can be copied.
    pub(crate) fn stop(&mut self) {
        self.signal("-INT", "-TERM");
    }

    /// Simulates a crash.
    pub(crate) fn crash(&mut self) {
        // SIGKILL would leave PostgreSQL child processes behind, which block the next start.
        self.signal("-QUIT", "-KILL");
    }

    fn signal(&mut self, postgres: &str, mariadb: &str) {
        let Some(mut child) = self.child.take() else {
            return;
        };
        let signal = match self.engine {
            Engine::PostgreSQL => postgres,
            Engine::MariaDB => mariadb,
        };
        let mut kill = Command::new("kill");
        let sent = kill.args([signal, &child.id().to_string()]).status();
        if !sent.is_ok_and(|it| it.success()) {
            child.kill().ok();
        }
        child.wait().unwrap();
    }

    /// Copies the data directory. The server must be stopped.
    pub(crate) fn snapshot(&self) {
        self.copy("data", "kept");
    }

    /// Replaces the data directory with the snapshot.
    pub(crate) fn restore(&self) {
        self.copy("kept", "data");
    }

    fn copy(&self, from: &str, to: &str) {
        drop(std::fs::remove_dir_all(self.dir.join(to)));
        let mut copy = self.command(Path::new("cp"));
        assert!(copy.args(["-a", from, to]).status().unwrap().success(), "{}", self.log());
    }
}

/// Changes the owner of a file to the user that the server runs as.
fn chown_to_server_user(path: &Path) {
    if is_root() {
        chown(path, Some(NOBODY), Some(NOBODY)).unwrap();
    }
}

impl Drop for DatabaseServer {
    #[expect(clippy::print_stdout, reason = "the server log helps to explain a failure")]
    fn drop(&mut self) {
        self.crash();
        if std::thread::panicking() {
            println!("{:?} log:\n{}", self.engine, self.log());
        }
        drop(std::fs::remove_dir_all(&self.dir));
    }
}

fn is_root() -> bool {
    use std::os::unix::fs::MetadataExt as _;
    std::fs::metadata("/proc/self").is_ok_and(|it| it.uid() == 0)
}
