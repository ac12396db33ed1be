//! The ExperimentRun controller. The state machine in `crate::run` decides what happens next. This
//! module gathers its inputs (`observe` and its helpers) and executes its `effects`, in an order
//! that does nothing twice (`reconcile`).
//!
//! The leader creates runs from ticks and reconciles them (`control_loop`, `ticks`, `history`), and
//! cleans up after runs that no longer exist (`sweep`). Every replica monitors active runs: any
//! replica may stop a fault, but only the leader may start one. A chaos object that claims to
//! belong to a run is admitted only while that run is injecting (the fence).

// Control loops of the leader and of all replicas: create runs from ticks, and reconcile each run.
mod caches;
mod control_loop;
mod triggers;
mod ticks;
mod history;
mod reconcile;
mod recovery;
mod replication;
mod undo_job;
mod region;
mod clients;
mod default_probe;
mod sweep;

// ExperimentSuites.
mod suite_alerts;
mod suite_facts;
mod suites;

// Restore drills.
mod drill;
mod drill_network;
mod drill_observe;
mod drill_prepare;

// Inputs of the state machine.
mod evidence;
mod observe;
mod pending_rules;
mod sanction;
mod approval;
mod emergency_stop;
mod checks;
mod permissions;
pub(crate) mod author;
mod skew;
mod policy_recheck;

// Target selection and reservations.
mod choose;
mod native;
mod native_fault;
mod reservation;
mod run_errors;

// Effects, Events and metrics.
mod effects;
mod backups;
mod backup_objects;
mod backup_jobs;
mod backup_manual;
pub(crate) mod changes;
mod removal;
mod measure;
mod denials;
mod metrics;

use std::sync::{Arc, OnceLock};

use kube::Client;

pub(crate) use caches::{RunCaches, STOP_POLL_INTERVAL};
pub(crate) use suites::SuiteController;

use crate::admit::account;
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::events::OnceEmitter;
use crate::cluster::k8s::ledger_store::LedgerStore;
use crate::cluster::k8s::view::ViewSource;
use crate::server::probes::Prober;
use crate::server::webhook::denial_history::DenialHistory;
use crate::server::webhook::exemption_usage::ExemptionUsage;
use reconcile::UnackedWrites;
use reservation::RunReservations;
use run_errors::RunErrors;
use skew::ClockSkew;

/// Role in which a replica reconciles a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ReplicaRole {
    /// The leader, which may start and stop faults.
    Leader,
    /// Any replica, which may only stop faults.
    Any,
}

/// Controller that schedules and executes sanctioned experiments.
pub struct Scheduler {
    client: DynamicClient,
    views: Arc<dyn ViewSource>,
    reservations: RunReservations,
    denials: denials::RunDenials,
    /// Permanent error from requesting a backup, by run.
    backup_errors: RunErrors,
    /// Error of the last attempt to reserve victims or inject a fault, by run.
    last_failure: RunErrors,
    /// Status writes whose outcome is unknown.
    unacked_writes: UnackedWrites,
    prober: Prober,
    now: Clock,
    /// Username of firebreak's ServiceAccount, as the validating webhook sees it.
    account: String,
    skew: ClockSkew,
    events: OnceEmitter,
    caches: Arc<RunCaches>,
    recovery_samples: recovery::RecoverySamples,
    logins: clients::KnownLogins,
    regions: region::RegionGauges,
    /// Started on first use, because it needs a runtime.
    exemption_usage: OnceLock<ExemptionUsage>,
}

/// Drop guard that stops all probes when leadership ends. The next leader restarts them.
struct ProbeGuard<'s>(&'s Prober);

impl Drop for ProbeGuard<'_> {
    fn drop(&mut self) {
        self.0.stop_all();
    }
}

/// Returns the group and kind of the backup objects that are created before runs.
pub(crate) fn backup_kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    backups::kinds()
}

impl Scheduler {
    /// Creates the controller. `namespace` is the namespace in which firebreak runs.
    #[must_use]
    pub fn for_namespace(
        client: Client,
        views: Arc<dyn ViewSource>,
        store: Arc<dyn LedgerStore>,
        namespace: &str,
        now: Clock,
    ) -> Self {
        let account = account(namespace);
        Self {
            prober: Prober::new(client.clone(), Arc::clone(&now)),
            reservations: RunReservations::new(store, &account),
            denials: denials::RunDenials::default(),
            backup_errors: RunErrors::default(),
            last_failure: RunErrors::default(),
            unacked_writes: UnackedWrites::default(),
            logins: clients::KnownLogins::default(),
            regions: region::RegionGauges::default(),
            events: OnceEmitter::new(client.clone(), Arc::clone(&now)),
            caches: Arc::new(RunCaches::new(&client)),
            client: DynamicClient::new(client),
            views,
            now,
            account,
            skew: ClockSkew::default(),
            recovery_samples: recovery::RecoverySamples::default(),
            exemption_usage: OnceLock::new(),
        }
    }

    /// Also stores the runs that a policy denies in `history`.
    pub(crate) fn with_history(self, history: Option<DenialHistory>) -> Self {
        Self { denials: denials::RunDenials(history), ..self }
    }

    /// Runs the leader's control loops until cancelled.
    pub async fn run_leader(&self) {
        let _probe_guard = ProbeGuard(&self.prober);
        tokio::join!(
            self.caches.run(),
            Box::pin(self.run_loop()),
            self.poll_stops(),
            Box::pin(self.experiment_loop()),
            Box::pin(self.sweep_loop()),
        );
    }

    /// Runs the loop that every replica runs, which stops faults that must not continue.
    pub async fn run_monitor(&self) {
        tokio::join!(self.caches.run(), Box::pin(self.monitor_loop()));
    }

    pub(crate) fn caches(&self) -> Arc<RunCaches> {
        Arc::clone(&self.caches)
    }
}
