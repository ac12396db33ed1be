//! Kubeconfigs and credentials for the API server.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::ca::IssuedCert;

/// Credential that authenticates a client.
pub(crate) enum Credential<'a> {
    Certificate(&'a IssuedCert),
    Token(&'a str),
}

/// URL and CA certificate of an API server.
#[derive(Clone)]
pub(crate) struct ApiEndpoint {
    pub(crate) url: String,
    pub(crate) ca: String,
}

impl ApiEndpoint {
    /// Returns a JSON kubeconfig that connects with this credential.
    pub(crate) fn kubeconfig(&self, credential: &Credential<'_>) -> Value {
        json!({
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "test",
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
            "clusters": [{"name": "test", "cluster": {
                "server": self.url,
                "certificate-authority-data": base64(&self.ca),
            }}],
            "users": [{"name": "test", "user": kubeconfig_user(credential)}],
        })
    }
}

/// Returns the `user` entry of a kubeconfig.
pub(crate) fn kubeconfig_user(credential: &Credential<'_>) -> Value {
    match credential {
        Credential::Certificate(cert) => json!({
            "client-certificate-data": base64(&cert.certificate),
            "client-key-data": base64(&cert.key),
        }),
        Credential::Token(token) => json!({"token": token}),
    }
}

/// Writes a file into `dir` and returns its path.
pub(crate) fn write_file(dir: &Path, name: &str, text: impl AsRef<[u8]>) -> PathBuf {
    let path = dir.join(name);
    fs::write(&path, text).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    path
}

pub(crate) fn base64(text: &str) -> String {
    use base64::Engine as _;
    base64::engine::general_purpose::STANDARD.encode(text)
}
