//! Old methods of the types in `webhook`.

use crate::backup::InjectionContext;
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::chaos::Accounts;
use crate::cluster::config::RecordingConfig;
use crate::cluster::k8s::backup::{Injector, QuerySource};
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::guard::judge::Verdict;
use crate::guard::ledger::Reservation;
use crate::server::connections::ListenerPhase;
use crate::server::recording::{RecordedReview, Recorder, ReplayInputs};
use crate::server::webhook::denials::Denials;
use crate::server::webhook::exemption_usage::ExemptionUsage;
use crate::server::webhook::middleware::Middleware;
use crate::server::webhook::reservations::{JudgedRequest, Ledgers};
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
