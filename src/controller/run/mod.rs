//! The ExperimentRun controller. The state machine in `crate::run` decides what happens next. This
//! module gathers its inputs (`observe` and its helpers) and executes its `effects`, in an order
//! that does nothing twice (`reconcile`).
//!
//! The leader creates runs from ticks and reconciles them (`control_loop`, `ticks`, `history`), and
//! cleans up after runs that no longer exist (`sweep`). Every replica monitors active runs: any
//! replica may stop a fault, but only the leader may start one. A chaos object that claims to
//! belong to a run is admitted only while that run is injecting (the fence).

// Control loops of the leader and of all replicas: create runs from ticks, and reconcile each run.
mod control_loop;
mod due;
mod ticks;
mod windows;
mod history;
mod reconcile;
mod sweep;

// Inputs of the state machine.
mod observe;
mod sanction;
mod stopped;
mod checks;
mod skew;
mod permitted;

// Target selection and reservations.
mod choose;
mod native;
mod deed;
mod reservation;
mod refusals;

// Effects, Events and metrics.
mod effects;
mod backups;
mod backup_objects;
mod backup_jobs;
mod backup_manual;
mod changes;
mod removal;
mod events;
mod measure;
mod metrics;

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};

use kube::Client;

pub use windows::shut;

use crate::k8s::dynamic::Reach;
use crate::k8s::ledger_store::Store;
use crate::k8s::view::Outlook;
use crate::k8s::{Clock, account};
use crate::object::Object;
use crate::probe::Prober;
use crate::run::sanctioned::KIND;
use reconcile::Unanswered;
use refusals::Refusals;
use reservation::Promises;
use skew::Skew;

/// Role in which a replica reconciles a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Who {
    /// The leader, which may start and stop faults.
    Leader,
    /// Any replica, which may only stop faults.
    Any,
}

/// Controller that schedules and executes sanctioned experiments.
pub struct Scheduler {
    reach: Reach,
    outlook: Arc<dyn Outlook>,
    promises: Promises,
    /// Permanent error from requesting a backup, by run.
    unmade: Refusals,
    /// Error of the last attempt to reserve victims or inject a fault, by run.
    last_failure: Refusals,
    /// Status writes whose outcome is unknown.
    unanswered: Unanswered,
    prober: Prober,
    now: Clock,
    /// Username of firebreak's ServiceAccount, as the validating webhook sees it.
    account: String,
    skew: Skew,
    /// Names of the Events that have been emitted.
    told: Arc<Mutex<BTreeSet<String>>>,
}

/// Drop guard that stops all probes when leadership ends. The next leader restarts them.
struct Asking<'s>(&'s Prober);

impl Drop for Asking<'_> {
    fn drop(&mut self) {
        self.0.forget_all();
    }
}

/// Returns the group and kind of the backup objects that are created before runs.
pub(crate) fn backup_kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    backups::kinds()
}

/// Lists all SanctionedExperiments.
///
/// # Errors
/// Returns the API server's message if the list fails.
pub async fn experiments(client: Client) -> Result<Vec<Object>, String> {
    let found = crate::k8s::stored_runs::all(&Reach::new(client), KIND).await;
    found.map_err(|failure| failure.to_string())
}

impl Scheduler {
    /// Creates the controller. `namespace` is the namespace in which firebreak runs.
    #[must_use]
    pub fn new(
        client: Client,
        (outlook, store): (Arc<dyn Outlook>, Arc<dyn Store>),
        namespace: &str,
        now: Clock,
    ) -> Self {
        let account = account(namespace);
        Self {
            prober: Prober::new(client.clone(), Arc::clone(&now)),
            promises: Promises::new(store, &account),
            unmade: Refusals::default(),
            last_failure: Refusals::default(),
            unanswered: Unanswered::default(),
            reach: Reach::new(client),
            outlook,
            now,
            account,
            skew: Skew::default(),
            told: Arc::default(),
        }
    }

    /// Runs the leader's control loops until cancelled.
    pub async fn lead(&self) {
        let _asking = Asking(&self.prober);
        control_loop::lead(self).await;
    }

    /// Runs the loop that every replica runs, which stops faults that must not continue.
    pub async fn watch(&self) {
        control_loop::watch(self).await;
    }
}
