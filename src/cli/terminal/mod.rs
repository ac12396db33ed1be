//! What every command needs to print: styles, columns, safe text, and the exit code.

pub(crate) mod style;
pub(crate) mod sanitize;
pub(crate) mod columns;
pub mod yaml_text;
pub(crate) mod output;

use crate::base::advice::{AdvisedError, Destination};
use clap::ValueEnum;

/// Output format.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, ValueEnum)]
pub(crate) enum Format {
    /// Human-readable text.
    #[default]
    Text,
    /// JSON with a versioned schema.
    Json,
}

/// Result of a command. Determines the exit code.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outcome {
    /// Nothing was denied.
    Fine,
    /// An object was denied, or a result did not match its expectation.
    Denied,
    /// An input could not be read.
    Failed,
    /// Exit code of `run --wait`, which has its own set of codes.
    Ended(u8),
}

impl Outcome {
    /// Returns the outcome for the given numbers of denials and unreadable inputs.
    #[must_use]
    pub(crate) fn from_counts(denied: usize, failed: usize) -> Self {
        match (denied, failed) {
            (_, 1..) => Self::Failed,
            (1.., 0) => Self::Denied,
            (0, 0) => Self::Fine,
        }
    }
}

/// Returns an error and its causes, with the commands that they advise written for a cluster.
pub(crate) fn error_text(error: &anyhow::Error, destination: &Destination) -> String {
    let causes = error.chain().map(|cause| match cause.downcast_ref::<AdvisedError>() {
        Some(AdvisedError(advice)) => advice.text(destination),
        None => cause.to_string(),
    });
    causes.collect::<Vec<_>>().join(": ")
}

/// Whether the reader closed our output. This needs no error message, but it is not a success
/// either, because a denial may not have been written.
pub(crate) fn is_broken_pipe(error: &anyhow::Error) -> bool {
    let broken = |error: &std::io::Error| error.kind() == std::io::ErrorKind::BrokenPipe;
    error.chain().any(|cause| cause.downcast_ref::<std::io::Error>().is_some_and(broken))
}
