//! Background audit. Judges existing objects again after policies change, and periodically.
//!
//! Only the leader audits. `evaluate` selects the objects and judges them with the webhook's judge;
//! the CLI uses it too. The `results` are rendered as a `report` per object, and `sync` writes the
//! reports that have changed.

mod due;
mod judged;
mod kept;
mod report;
mod results;
mod status;

pub use judged::{Court, Judged, chaos, has_open_run, is_database};
pub use report::{DIALECTS, Dialect, MOST, RESULTS, Report, bounded, name};
pub use results::{PolicyResult, Word, of_backups, results};
pub use status::Told;

use std::sync::Arc;
use std::time::Duration;

use kube::Client;
use tokio::time::{Instant, sleep};

use super::leader::Duty;
use super::run::experiments;
use crate::config::Config;
use crate::k8s::view::{Outlook, View};
use crate::k8s::{Clock, account};
use crate::object::Object;
use crate::request::User;
use crate::webhook::backup::{Backed, Injector, lacking};
use due::Due;
use kept::Wanted;
use status::Last;

/// Interval at which the loop checks whether an audit is due.
const LOOK: Duration = Duration::from_secs(2);
/// Delay before retrying to delete reports when audits are disabled.
const AGAIN: Duration = Duration::from_mins(1);

/// Audits existing objects and maintains their reports.
pub struct Auditor {
    client: Client,
    outlook: Arc<dyn Outlook>,
    injector: Arc<Injector>,
    now: Clock,
    account: String,
    every: Duration,
    last: Last,
}

/// An object to audit, with the results that are already known for it.
type Subject = (Arc<Object>, Vec<PolicyResult>);

impl Auditor {
    /// Creates an auditor from the server configuration.
    #[must_use]
    pub fn new(
        config: &Config,
        (client, now): (Client, Clock),
        outlook: Arc<dyn Outlook>,
        injector: Arc<Injector>,
    ) -> Self {
        Self {
            client,
            outlook,
            injector,
            now,
            account: account(&config.namespace),
            every: config.audit,
            last: Last::default(),
        }
    }

    /// Returns the audit state to report in the status of `policy`.
    #[must_use]
    pub fn told(&self, policy: &str) -> Told {
        self.last.told(policy)
    }

    /// Returns the leader task that runs the audits.
    #[must_use]
    pub fn duty(self: &Arc<Self>) -> Duty {
        let auditor = Arc::clone(self);
        Box::new(move || {
            let auditor = Arc::clone(&auditor);
            Box::pin(async move { auditor.keep().await })
        })
    }

    /// Audits and writes reports until cancelled.
    pub async fn keep(&self) {
        if self.every.is_zero() {
            self.end().await;
            return std::future::pending().await;
        }
        let (mut due, mut said) = (Due::new(self.every), None);
        loop {
            let view = self.outlook.view((self.now)());
            // Existing reports are left alone while the inventory is unavailable.
            let seen = view.inventory.unavailable().is_none();
            if seen && due.is_now(&self.outlook.whole()) {
                let written = self.round(view).await;
                due.done(written.is_ok());
                let problem = match written {
                    Ok(true) => None,
                    Ok(false) => Some(status::nowhere()),
                    Err(why) => Some(why),
                };
                // Log a problem only when it changes, not on every audit.
                if let Some(problem) = problem.as_ref().filter(|_| problem != said) {
                    tracing::warn!(problem, "failed to write audit reports");
                }
                said = problem;
            }
            sleep(LOOK).await;
        }
    }

    /// Deletes the reports left from when audits were enabled, since nothing keeps them current.
    async fn end(&self) {
        self.last.set_off();
        while let Err(why) = kept::keep(&self.client, &Wanted::default(), (self.now)()).await {
            tracing::debug!(why, "failed to delete audit reports");
            sleep(AGAIN).await;
        }
    }

    /// Runs one audit and writes its reports. Returns whether a report API is installed.
    async fn round(&self, view: View) -> Result<bool, String> {
        let (begun, now) = (Instant::now(), (self.now)());
        let mut wanted = Wanted::default();
        let subjects = self.subjects(&view, &mut wanted).await?;
        let count = subjects.len();
        let mut reports = Vec::with_capacity(count);
        for subject in subjects {
            reports.extend(self.report(&view, subject).await?);
        }
        let counts = status::counts(&reports);
        let (reports, left_out) = bounded(reports);
        status::measure(&counts, left_out, now);
        wanted.reports = reports;
        let written = kept::keep(&self.client, &wanted, now).await;
        self.last.set(counts, written.clone());
        let took = begun.elapsed().as_secs_f64();
        let reports = wanted.reports.len();
        tracing::info!(
            objects = count,
            reports,
            left_out,
            took,
            "finished audit of existing objects"
        );
        written.map(|it| it.is_some())
    }

    /// Collects the objects to audit.
    async fn subjects(&self, view: &View, wanted: &mut Wanted) -> Result<Vec<Subject>, String> {
        let (whole, inventory) = (self.outlook.whole(), Arc::clone(&view.inventory));
        let looking = tokio::task::spawn_blocking(move || {
            let chaos = chaos(whole.iter().cloned(), Arc::as_ref, &inventory);
            chaos.into_iter().map(|it| (it, Vec::new())).collect()
        });
        let looked = looking.await.map_err(|error| error.to_string());
        let mut subjects: Vec<Subject> = looked?;
        match experiments(self.client.clone()).await {
            Ok(found) => {
                let (open, rest): (Vec<Object>, Vec<Object>) =
                    found.into_iter().partition(has_open_run);
                let open = open.iter().filter_map(Object::uid);
                wanted.stay.extend(open.map(name));
                subjects.extend(rest.into_iter().map(|it| (Arc::new(it), Vec::new())));
            }
            Err(why) => {
                tracing::warn!(why, "failed to list SanctionedExperiments for the audit");
                wanted.partial = true;
            }
        }
        let beside = self.outlook.beside();
        match lacking(&self.injector, &beside).await {
            Some(databases) => {
                let said = |(database, backed): (Object, Backed)| {
                    let said = vec![of_backups(&backed)];
                    (Arc::new(database), said)
                };
                subjects.extend(databases.into_iter().map(said));
            }
            None => wanted.partial = true,
        }
        subjects.retain(|(object, _)| !object.is_leaving());
        Ok(subjects)
    }

    /// Builds the report for an object. Returns `None` if the object has no UID and so cannot own a
    /// report.
    async fn report(
        &self,
        view: &View,
        (object, mut said): Subject,
    ) -> Result<Option<Report>, String> {
        let Some(uid) = object.uid().map(str::to_owned) else {
            return Ok(None);
        };
        let (view, account, now) = (view.clone(), self.account.clone(), (self.now)());
        let begun = Instant::now();
        let subject = object.reference().clone();
        let judging = tokio::task::spawn_blocking(move || {
            let court = Court {
                inventory: &view.inventory,
                policies: &view.policies,
                account: &account,
                now,
            };
            results(&court.judge(&object, &User::default()))
        });
        said.extend(judging.await.map_err(|error| error.to_string())?);
        said.sort();
        // Admission requests compete for the same CPUs, so use at most half of one.
        sleep(begun.elapsed()).await;
        Ok(Some(Report {
            subject,
            uid,
            results: said,
        }))
    }
}
