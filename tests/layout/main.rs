//! Tests that only read the project's files. They are a package of their own, so that they do not
//! wait for the library to compile.

#![allow(
    clippy::unwrap_used,
    clippy::expect_used,
    clippy::panic,
    reason = "tests panic on the first unexpected result"
)]
#![allow(clippy::disallowed_methods, reason = "tests read files")]

mod architecture;
mod code_paths;
mod directories;
mod embedded;
mod fuzz_targets;
mod operators;
mod site;
mod tiers;
#[path = "../support/source.rs"]
mod source;

impl source::ProjectFile {
    /// Returns the parent directory, which is empty or ends in `/`.
    fn dir(&self) -> &str {
        let end = self.path.rfind('/').map_or(0, |slash| slash + 1);
        &self.path[..end]
    }
}
