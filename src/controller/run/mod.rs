//! Sanctioned experiments, carried out. The core (`schedule`) decides what is next; here it is looked at what it
//! decides by (`look` and those it asks), and done what it asks for (`carry_out`), in an order in which nothing
//! is done twice (`turn`).
//!
//! The leader makes runs of ticks and takes them on (`rounds`, `ticks`, `history`), and removes what runs have
//! left that are no more (`sweep`). Every replica watches what runs, and may end it: any may stop, only the
//! leader may start. A chaos object that says that it is a run's is admitted only while that run is injecting
//! (`fence`).

// The rounds of a leader and of everybody: ticks become runs, and each run is taken on in turns.
mod control_loop;
mod due;
mod ticks;
mod windows;
mod history;
mod reconcile;
mod sweep;

// What a run depends on.
mod observe;
mod sanction;
mod stopped;
mod checks;
mod skew;
mod permitted;

// Who is hit, and what is promised of them.
mod choose;
mod native;
mod deed;
mod reservation;
mod refusals;

// What is done, and what is told of it.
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

/// Who takes a run on.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Who {
    /// The leader, who may start and stop.
    Leader,
    /// Any replica, which may only stop.
    Any,
}

/// Carries sanctioned experiments out.
pub struct Scheduler {
    reach: Reach,
    outlook: Arc<dyn Outlook>,
    promises: Promises,
    /// Why no backup is made for a run.
    unmade: Refusals,
    /// Why the last try to reserve victims, or to inject a fault, came to nothing.
    last_failure: Refusals,
    /// What may be stored of runs.
    unanswered: Unanswered,
    prober: Prober,
    now: Clock,
    /// Who we are to the guard.
    account: String,
    skew: Skew,
    /// What people were told, by the names of its Events.
    told: Arc<Mutex<BTreeSet<String>>>,
}

/// The probes that a leader asks, until it leads no longer: whoever leads then asks them anew.
struct Asking<'s>(&'s Prober);

impl Drop for Asking<'_> {
    fn drop(&mut self) {
        self.0.forget_all();
    }
}

/// The kinds of which backups are made before experiments, group and kind.
pub(crate) fn backup_kinds() -> impl Iterator<Item = (&'static str, &'static str)> {
    backups::kinds()
}

/// Every sanctioned experiment there is.
///
/// # Errors
/// When they cannot be listed; what the API server said.
pub async fn experiments(client: Client) -> Result<Vec<Object>, String> {
    let found = crate::k8s::stored_runs::all(&Reach::new(client), KIND).await;
    found.map_err(|failure| failure.to_string())
}

impl Scheduler {
    /// One on this cluster, in this namespace of ours.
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

    /// Everything that only the leader does, until it is cancelled.
    pub async fn lead(&self) {
        let _asking = Asking(&self.prober);
        control_loop::lead(self).await;
    }

    /// What every replica does: it ends what must not go on.
    pub async fn watch(&self) {
        control_loop::watch(self).await;
    }
}
