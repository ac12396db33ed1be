//! Kubeconfigs and credentials for the API server.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use super::authority::Issued;

/// Credential that authenticates a client.
pub(crate) enum Proof<'a> {
    Certificate(&'a Issued),
    Token(&'a str),
}

/// URL and CA certificate of an API server.
#[derive(Clone)]
pub(crate) struct Door {
    pub(crate) url: String,
    pub(crate) authority: String,
}

impl Door {
    /// Returns a JSON kubeconfig that connects with this credential.
    pub(crate) fn kubeconfig(&self, proof: &Proof<'_>) -> Value {
        json!({
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "bed",
            "contexts": [{"name": "bed", "context": {"cluster": "bed", "user": "bed"}}],
            "clusters": [{"name": "bed", "cluster": {
                "server": self.url,
                "certificate-authority-data": base64(&self.authority),
            }}],
            "users": [{"name": "bed", "user": user(proof)}],
        })
    }
}

/// Returns the `user` entry of a kubeconfig.
pub(crate) fn user(proof: &Proof<'_>) -> Value {
    match proof {
        Proof::Certificate(issued) => json!({
            "client-certificate-data": base64(&issued.certificate),
            "client-key-data": base64(&issued.key),
        }),
        Proof::Token(token) => json!({"token": token}),
    }
}

/// Writes a file into `dir` and returns its path.
pub(crate) fn file(folder: &Path, name: &str, text: impl AsRef<[u8]>) -> PathBuf {
    let path = folder.join(name);
    fs::write(&path, text).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    path
}

pub(crate) fn base64(text: &str) -> String {
    use base64::Engine as _;
    base64::engine::general_purpose::STANDARD.encode(text)
}
