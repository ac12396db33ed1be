//! An S3 server on loopback, with access to its stored objects.

use std::io::{BufRead as _, BufReader};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::Arc;

use firebreak::cluster::tls::{EphemeralCa, ServingCert};
use tokio::io::copy_bidirectional;
use tokio::net::{TcpListener, TcpStream};

/// Credentials that the server accepts.
pub(crate) const ID: &str = "AKIDEXAMPLE";
pub(crate) const SECRET: &str = "a secret that must not leak";

/// An S3 server that stores its buckets in its own directory.
pub(crate) struct S3Server {
    dir: PathBuf,
    pub(crate) url: String,
    process: Child,
}

impl S3Server {
    /// Starts a server with the bucket `backups`. It uses TLS if a certificate is given.
    pub(crate) fn start(name: &str, certificate: Option<&EphemeralCa>) -> Self {
        let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("storage-{name}"));
        drop(std::fs::remove_dir_all(&dir));
        std::fs::create_dir_all(dir.join("backups")).unwrap();

        let mut process = Command::new("cargo")
            .args(["run", "--locked", "--quiet", "--package=firebreak-s3", "--"])
            .arg(&dir)
            .args([ID, SECRET])
            .current_dir(env!("CARGO_MANIFEST_DIR"))
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .unwrap();
        let mut line = String::new();
        BufReader::new(process.stdout.take().unwrap()).read_line(&mut line).unwrap();
        let address: SocketAddr = line.trim().parse().expect("the S3 server prints its address");

        let url = match certificate {
            Some(certificate) => format!("https://{}", terminate_tls(&certificate.live, address)),
            None => format!("http://{address}"),
        };
        Self { dir, url, process }
    }

    /// Whether the bucket contains any object.
    pub(crate) fn has_objects(&self) -> bool {
        fn has_file(dir: &Path) -> bool {
            let mut entries = std::fs::read_dir(dir).unwrap().map(|it| it.unwrap().path());
            entries.any(|path| path.is_file() || has_file(&path))
        }
        has_file(&self.dir.join("backups"))
    }
}

impl Drop for S3Server {
    fn drop(&mut self) {
        // `wait` closes the server's standard input, which ends it.
        let _ = self.process.wait();
    }
}

/// Starts a proxy that accepts TLS and passes the bytes on to `server`. Returns its address.
fn terminate_tls(certificate: &Arc<ServingCert>, server: SocketAddr) -> SocketAddr {
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    listener.set_nonblocking(true).unwrap();
    let listener = TcpListener::from_std(listener).unwrap();
    let address = listener.local_addr().unwrap();

    let certificate = Arc::clone(certificate);
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            // A client that does not trust the certificate ends the handshake.
            let Ok(mut client) = certificate.accept(stream).await else {
                continue;
            };
            tokio::spawn(async move {
                let mut server = TcpStream::connect(server).await?;
                copy_bidirectional(&mut client.stream, &mut server).await
            });
        }
    });
    address
}
