//! The results of a command in the clusters of a fleet, and its exit code.

use serde::Serialize;

use crate::base::advice::Destination;
use crate::base::object::escape_to_one_line;
use crate::cli::inputs::lookup::{NoResponse, NotFound, has_status, quotes_refusal};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::error_text;
use crate::cli::terminal::sanitize::print_diagnostic;

pub(crate) struct Responses<T> {
    /// The name and result of each cluster that has one.
    pub(crate) results: Vec<(String, T)>,
    /// Every cluster of the fleet.
    pub(crate) clusters: Vec<ClusterStatus>,
}

/// A cluster in the JSON output of a fleet, which is a stable API.
#[derive(Serialize)]
pub(crate) struct ClusterStatus {
    pub(crate) cluster: String,
    pub(crate) state: ClusterState,
    pub(crate) error: Option<String>,
    warnings: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
pub(crate) enum ClusterState {
    Answered,
    /// The cluster does not have the object or namespace that the command names.
    NotFound,
    Unreachable,
    /// The API server rejected the credentials, or RBAC denied a request.
    Refused,
    Failed,
}

impl ClusterStatus {
    pub(super) fn new(cluster: &str) -> Self {
        Self {
            cluster: cluster.to_owned(),
            state: ClusterState::Unreachable,
            error: None,
            warnings: Vec::new(),
        }
    }

    pub(super) fn warn(&mut self, text: String) {
        self.print(&text);
        if !self.warnings.contains(&text) {
            self.warnings.push(text);
        }
    }

    pub(super) fn fail(&mut self, error: &anyhow::Error, destination: &Destination) {
        let message = error_text(error, destination);
        self.state = if error.is::<NotFound>() {
            ClusterState::NotFound
        } else if has_status(error, &[401, 403]) || quotes_refusal(&message) {
            ClusterState::Refused
        } else if error.is::<NoResponse>() {
            ClusterState::Unreachable
        } else {
            ClusterState::Failed
        };
        if self.state != ClusterState::NotFound {
            self.print(&message);
        }
        self.error = Some(message);
    }

    fn print(&self, text: &str) {
        print_diagnostic(&escape_to_one_line(&format!("{}: {text}", self.cluster)));
    }
}

impl<T> Responses<T> {
    pub(super) fn new(calls: impl Iterator<Item = (ClusterStatus, Option<T>)>) -> Self {
        let mut results = Vec::new();
        let mut clusters = Vec::new();
        for (status, value) in calls {
            results.extend(value.map(|value| (status.cluster.clone(), value)));
            clusters.push(status);
        }
        let responses = Self { results, clusters };
        for status in responses.failures().filter(|status| status.state == ClusterState::NotFound) {
            status.print(status.error.as_deref().unwrap_or_default());
        }
        responses
    }

    /// Returns the clusters that failed. A named object has to exist in only one cluster.
    pub(crate) fn failures(&self) -> impl Iterator<Item = &ClusterStatus> {
        self.clusters.iter().filter(|status| match status.state {
            ClusterState::Answered => false,
            ClusterState::NotFound => self.results.is_empty(),
            ClusterState::Unreachable | ClusterState::Refused | ClusterState::Failed => true,
        })
    }

    /// Returns the worst outcome of any cluster.
    pub(crate) fn outcome(&self, of_result: impl Fn(&T) -> Outcome) -> Outcome {
        let count = |outcome| {
            self.results.iter().filter(|(_, result)| of_result(result) == outcome).count()
        };
        Outcome::from_counts(
            count(Outcome::Denied),
            count(Outcome::Failed) + self.failures().count(),
        )
    }
}
