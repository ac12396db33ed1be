//! Locates the upstream data: CRDs, samples and test suites that other projects publish, which are
//! not in this repository.

use std::ffi::OsString;
use std::path::{Path, PathBuf};

/// Returns the value of `FIREBREAK_UPSTREAM`, unless it is unset or empty.
pub(crate) fn configured() -> Option<OsString> {
    std::env::var_os("FIREBREAK_UPSTREAM").filter(|value| !value.is_empty())
}

/// Returns the directory of upstream data, which may not exist: `FIREBREAK_UPSTREAM`, or else
/// `../shared/upstream`. A relative path starts at the repository.
pub(crate) fn dir() -> PathBuf {
    let path = configured().unwrap_or_else(|| "../shared/upstream".into());
    Path::new(env!("CARGO_MANIFEST_DIR")).join(path)
}

/// Returns the directory of upstream data, and panics if it does not exist.
pub(crate) fn require() -> PathBuf {
    let dir = dir();
    assert!(
        dir.is_dir(),
        "this test needs upstream data, but {} is not a directory; set FIREBREAK_UPSTREAM to the \
         directory that contains it (see .github/CONTRIBUTING.md)",
        dir.display()
    );
    dir
}
