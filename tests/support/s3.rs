//! An S3 server on loopback, with access to its stored objects.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use firebreak::tls::EphemeralCa;
use firebreak::webhook::listener::{ConnectionLimits, Listener, ListenerPhase};
use s3s::auth::SimpleAuth;
use s3s::service::S3ServiceBuilder;
use s3s_fs::FileSystem;
use tokio::sync::watch;
use tower::ServiceExt as _;

/// Credentials that the server accepts.
pub(crate) const ID: &str = "AKIDEXAMPLE";
pub(crate) const SECRET: &str = "a secret that must not leak";

/// An S3 server that stores its buckets in its own directory.
pub(crate) struct S3Server {
    dir: PathBuf,
    pub(crate) url: String,
    _phase: watch::Sender<ListenerPhase>,
}

impl S3Server {
    /// Starts a server with the bucket `backups`. It uses TLS if a certificate is given.
    pub(crate) fn start(name: &str, certificate: Option<&EphemeralCa>) -> Self {
        let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("storage-{name}"));
        drop(std::fs::remove_dir_all(&dir));
        std::fs::create_dir_all(dir.join("backups")).unwrap();
        let mut service = S3ServiceBuilder::new(FileSystem::new(&dir).unwrap());
        service.set_auth(SimpleAuth::from_single(ID, SECRET));
        let service = service.build();
        let routes = Router::new().fallback(move |request: Request| {
            let service = service.clone();
            async move { service.oneshot(request).await.unwrap().map(Body::new) }
        });
        let live = certificate.map(|it| Arc::clone(&it.live));
        let scheme = if live.is_some() { "https" } else { "http" };
        let listener = Listener::bind("127.0.0.1:0", live, ConnectionLimits::default()).unwrap();
        let url = format!("{scheme}://{}", listener.address().unwrap());
        let (phase, phases) = watch::channel(ListenerPhase::Serving);
        tokio::spawn(listener.serve(routes, phases, Duration::ZERO));
        Self { dir, url, _phase: phase }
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
