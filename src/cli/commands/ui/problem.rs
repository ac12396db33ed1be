//! The reasons for which the data of a page is incomplete.

use serde::Serialize;

#[derive(Clone, Serialize)]
pub(super) struct Problem {
    pub(super) kind: ProblemKind,
    pub(super) message: String,
}

impl Problem {
    pub(super) fn disconnected(message: String) -> Self {
        Self { kind: ProblemKind::Disconnected, message }
    }

    pub(super) fn connecting() -> Self {
        Self { kind: ProblemKind::Loading, message: "connecting to the API server".to_owned() }
    }

    /// Whether the data is missing or stale as a whole.
    pub(super) fn is_outage(&self) -> bool {
        matches!(self.kind, ProblemKind::Disconnected | ProblemKind::Loading)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub(super) enum ProblemKind {
    Disconnected,
    Forbidden,
    NotInstalled,
    Unreadable,
    Loading,
}
