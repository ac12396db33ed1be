//! Old methods of the types in `webhook`.

use crate::backup::InjectionContext;
use crate::config::RecordingConfig;
use crate::fault::Accounts;
use crate::judge::Verdict;
use crate::k8s::backup::{Injector, QuerySource};
use crate::k8s::backup_cache::BackupCache;
use crate::ledger::Reservation;
use crate::listener::ListenerPhase;
use crate::object::ObjectRef;
use crate::recording::{RecordedReview, Recorder, ReplayInputs};
use crate::request::Request;
use crate::webhook::denials::Denials;
use crate::webhook::exemption_usage::ExemptionUsage;
use crate::webhook::middleware::Middleware;
use crate::webhook::reservations::{JudgedRequest, Ledgers};
use jiff::Timestamp;
use kube::Client;
use std::time::Duration;
use tokio::sync::watch;

impl Injector {
    deprecated! {
        pub fn asking(source: Box<dyn QuerySource>, accounts: &Accounts) -> Self { Self::with_source(source, accounts) }
        pub async fn settled<T>(&self, object: &ObjectRef, cache: &BackupCache, evaluate: impl Fn(&InjectionContext<'_>) -> T) -> T { self.with_context(object, cache, evaluate).await }
    }
}

impl Denials {
    deprecated! {
        pub fn of(client: Client, instance: &str) -> (Self, impl Future<Output = ()> + Send + use<>) { Self::new(client, instance) }
        pub fn tell(&self, request: &Request, verdict: &Verdict, at: Timestamp) { self.report(request, verdict, at) }
    }
}

impl Middleware {
    deprecated! {
        pub fn with_places(names: Vec<String>, phase: watch::Receiver<ListenerPhase>, max_in_flight: usize) -> Self { Self::with_max_in_flight(names, phase, max_in_flight) }
    }
}

impl Ledgers {
    deprecated! {
        pub async fn admit_beside(&self, judged: JudgedRequest<'_>, limit: Duration) -> (Verdict, Vec<Reservation>) { self.admit_within(judged, limit).await }
    }
}

impl RecordedReview {
    deprecated! {
        pub fn scene(&self) -> Result<ReplayInputs, String> { self.replay_inputs() }
    }
}

impl Recorder {
    deprecated! {
        pub fn of(recording: RecordingConfig) -> (Self, impl Future<Output = ()> + Send + use<>) { Self::new(recording) }
    }
}

impl ExemptionUsage {
    deprecated! {
        pub fn of(client: Client) -> (Self, impl Future<Output = ()> + Send + use<>) { Self::new(client) }
    }
}
