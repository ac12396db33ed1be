//! Locates the control plane binaries. They are taken from `KUBEBUILDER_ASSETS`, or built from
//! source once.

use std::collections::BTreeMap;
use std::env;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

/// Names of the binaries that a control plane needs.
const BINARIES: [&str; 6] =
    ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubectl", "kwok"];

/// Paths of the control plane binaries, by name.
#[derive(Clone)]
pub(crate) struct Binaries(BTreeMap<&'static str, PathBuf>);

impl Binaries {
    /// Finds all binaries, and builds those that are missing.
    ///
    /// # Errors
    /// Returns a message that says what is missing and how to provide it.
    pub(crate) fn find() -> Result<Self, String> {
        let mut found = assets();
        let missing: Vec<&str> =
            BINARIES.into_iter().filter(|name| !found.contains_key(name)).collect();
        if missing.is_empty() {
            return Ok(Self(found));
        }
        if !found.is_empty() {
            println!("KUBEBUILDER_ASSETS has no {}; building from source", missing.join(", no "));
        }
        let version = env::var("FIREBREAK_KUBERNETES").ok();
        let dir = build(version.as_deref())?;
        found.extend(missing.into_iter().map(|name| (name, dir.join(name))));
        Ok(Self(found))
    }

    /// Returns the path of a binary.
    pub(crate) fn path(&self, name: &str) -> &Path {
        &self.0[name]
    }
}

/// Returns the firebreak binary under test: the one built with the tests, unless
/// `FIREBREAK_PROGRAM` names another, such as the static binary of the image.
pub(crate) fn firebreak() -> PathBuf {
    let configured = env::var_os("FIREBREAK_PROGRAM");
    configured.map_or_else(|| env!("CARGO_BIN_EXE_firebreak").into(), PathBuf::from)
}

/// Returns the path of `helm`, which is built on first use.
pub(crate) fn helm() -> PathBuf {
    let dir = build(Some("helm")).unwrap_or_else(|error| panic!("{error}"));
    dir.join("helm")
}

fn assets() -> BTreeMap<&'static str, PathBuf> {
    let Some(dir) = env::var_os("KUBEBUILDER_ASSETS").map(PathBuf::from) else {
        return BTreeMap::new();
    };
    let candidates = BINARIES.map(|name| (name, dir.join(name)));
    candidates.into_iter().filter(|(_, path)| path.is_file()).collect()
}

fn build(target: Option<&str>) -> Result<PathBuf, String> {
    let go = Command::new("go").arg("version").output();
    if !go.is_ok_and(|output| output.status.success()) {
        return Err("Go is required to build the control plane; install Go 1.24 or later, or set \
             KUBEBUILDER_ASSETS to a directory with its binaries"
            .to_owned());
    }
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cluster/controlplane/build");
    let output = Command::new(&script)
        .args(target)
        .stderr(Stdio::inherit())
        .output()
        .map_err(|error| format!("{}: {error}", script.display()))?;
    let dir = String::from_utf8_lossy(&output.stdout).trim().to_owned();
    if output.status.success() {
        Ok(dir.into())
    } else {
        Err(format!("{} failed: {}", script.display(), output.status))
    }
}
