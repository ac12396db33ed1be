//! Background audit. Judges existing objects again after policies change, and periodically.
//!
//! Only the leader audits. `admit::audit` selects the objects and judges them with the webhook's judge;
//! the CLI uses it too. The `results` are rendered as a `report` per object, and `sync` writes the
//! reports that have changed.

mod sync;
mod report;
mod results;
mod status;

use crate::admit::audit::{AuditContext, has_open_run, is_database, select_chaos};
pub(crate) use report::{AuditReport, limit_reports};
pub use report::{REPORT_APIS, ReportApi, report_name};
pub(crate) use results::{PolicyResult, ResultKind, backup_result, results};
pub use status::AuditStatus;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use kube::Client;
use tokio::sync::watch;
use tokio::time::{Instant, sleep};

use super::leader::{LeaderTask, task};
use super::passes::{Pace, Passes};
use super::queue::{Requeue, hash_of};
use crate::admit::account;
use crate::admit::view::View;
use crate::api::policy::GROUP;
use crate::base::object::{Object, ObjectRef};
use crate::base::request::User;
use crate::cluster::config::Config;
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::backup::{BackupCoverage, Injector, backup_coverage};
use crate::cluster::k8s::changes::Changes;
use crate::cluster::k8s::stored_runs::list_experiments;
use crate::cluster::k8s::view::ViewSource;
use crate::guard::policy::Violation;
use crate::model::inventory::is_scratch_resource;
use status::LastAudit;
use sync::DesiredReports;

const PACE: Pace =
    Pace { timeout: Duration::from_hours(1), ..Pace::new("audit", Duration::from_secs(2)) };
/// Quiet period after a policy change. A directory of policies is applied one object at a time.
const DEBOUNCE: Duration = Duration::from_secs(5);
/// Delay before a failed audit or cleanup is retried.
const RETRY_DELAY: Duration = Duration::from_mins(1);

/// Audits existing objects and maintains their reports.
pub struct Auditor {
    client: Client,
    views: Arc<dyn ViewSource>,
    injector: Arc<Injector>,
    now: Clock,
    account: String,
    interval: Duration,
    last_audit: LastAudit,
    findings: Mutex<Findings>,
    findings_changed: watch::Sender<()>,
}

/// Breaches and stalled Schedules, by the object whose report shows them.
pub(crate) type Findings = BTreeMap<ObjectRef, Vec<Violation>>;

/// An object to audit, with the results that are already known for it.
type AuditSubject = (Arc<Object>, Vec<PolicyResult>);

impl Auditor {
    /// Creates an auditor from the server configuration.
    #[must_use]
    pub fn from_parts(
        config: &Config,
        client: Client,
        now: Clock,
        views: Arc<dyn ViewSource>,
        injector: Arc<Injector>,
    ) -> Self {
        Self {
            client,
            views,
            injector,
            now,
            account: account(&config.namespace),
            interval: config.audit,
            last_audit: LastAudit::default(),
            findings: Mutex::default(),
            findings_changed: watch::Sender::new(()),
        }
    }

    /// Returns the audit state to report in the status of `policy`.
    #[must_use]
    pub fn status_for(&self, policy: &str) -> AuditStatus {
        self.last_audit.status_for(policy)
    }

    /// Replaces the findings of the supervisor. A change triggers an audit.
    pub(crate) fn set_findings(&self, findings: Findings) {
        let hash = hash_findings(&findings);
        let before = std::mem::replace(&mut *self.findings(), findings);
        if hash != hash_findings(&before) {
            self.findings_changed.send_replace(());
        }
    }

    fn findings(&self) -> MutexGuard<'_, Findings> {
        self.findings.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the leader task that runs the audits.
    #[must_use]
    pub fn leader_task(self: &Arc<Self>) -> LeaderTask {
        task(Arc::clone(self), |auditor| async move { auditor.run().await })
    }

    /// Audits and writes reports until cancelled.
    pub(crate) async fn run(&self) {
        if self.interval.is_zero() {
            self.disable().await;
            return std::future::pending().await;
        }
        let triggers = [self.views.changes(), Changes::of(&self.findings_changed)];
        let mut passes = Passes::new(PACE, triggers);
        let specs = || hash_specs(&self.views.whole());
        let mut last_specs = None;
        let mut last_problem = None;
        loop {
            let pass = async {
                let view = self.views.view((self.now)());
                let specs = specs();
                // Existing reports are left alone while the inventory is unavailable.
                if view.inventory.unavailable().is_some() {
                    return Requeue::After(PACE.pause);
                }
                if last_specs.replace(specs).is_some_and(|last| last != specs) {
                    return Requeue::After(DEBOUNCE.min(self.interval));
                }
                let (problem, delay) = match self.audit_once(view).await {
                    Ok(true) => (None, self.interval),
                    Ok(false) => (Some(status::no_report_api_message()), self.interval),
                    Err(why) => (Some(why), self.interval.min(RETRY_DELAY)),
                };
                // Log a problem only when it changes, not on every audit.
                if problem.is_some() && problem != last_problem {
                    tracing::warn!(problem, "failed to write audit reports");
                }
                last_problem = problem;
                Requeue::After(delay)
            };
            let inputs = || hash_of((specs(), hash_findings(&self.findings())));
            passes.run(inputs, pass).await;
        }
    }

    /// Deletes the reports left from when audits were enabled, since nothing keeps them current.
    async fn disable(&self) {
        self.last_audit.set_disabled();
        while let Err(why) =
            sync::sync_reports(&self.client, &DesiredReports::default(), (self.now)()).await
        {
            tracing::debug!(why, "failed to delete audit reports");
            sleep(RETRY_DELAY).await;
        }
    }

    /// Runs one audit and writes its reports. Returns whether a report API is installed.
    async fn audit_once(&self, view: View) -> Result<bool, String> {
        let started = Instant::now();
        let now = (self.now)();
        let mut desired = DesiredReports::default();
        let subjects = self.subjects(&view, &mut desired).await?;
        let count = subjects.len();
        let mut reports = Vec::with_capacity(count);
        for subject in subjects {
            reports.extend(self.report(&view, subject).await?);
        }
        let counts = status::count_results(&reports);
        let (reports, left_out) = limit_reports(reports);
        status::record_metrics(&counts, left_out, now);
        desired.reports = reports;
        let written = sync::sync_reports(&self.client, &desired, now).await;
        self.last_audit.set(counts, written.clone());
        let took = started.elapsed().as_secs_f64();
        let reports = desired.reports.len();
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
    async fn subjects(
        &self,
        view: &View,
        desired: &mut DesiredReports,
    ) -> Result<Vec<AuditSubject>, String> {
        let full_objects = self.views.whole();
        let inventory = Arc::clone(&view.inventory);
        let task = tokio::task::spawn_blocking(move || {
            let chaos = select_chaos(full_objects.iter().cloned(), Arc::as_ref, &inventory);
            chaos.into_iter().map(|it| (it, Vec::new())).collect()
        });
        let selected = task.await.map_err(|error| error.to_string());
        let mut subjects: Vec<AuditSubject> = selected?;
        match list_experiments(self.client.clone()).await {
            Ok(found) => {
                let (open, rest): (Vec<Object>, Vec<Object>) =
                    found.into_iter().partition(has_open_run);
                let open = open.iter().filter_map(Object::uid);
                desired.untouched.extend(open.map(report_name));
                subjects.extend(rest.into_iter().map(|it| (Arc::new(it), Vec::new())));
            }
            Err(why) => {
                tracing::warn!(why, "failed to list SanctionedExperiments for the audit");
                desired.partial = true;
            }
        }
        let backup_cache = self.views.beside();
        match backup_coverage(&self.injector, &backup_cache).await {
            Some(databases) => {
                let with_backup_result = |(database, coverage): (Object, BackupCoverage)| {
                    let coverage = coverage.assessed(&database, &view.inventory, (self.now)());
                    let with_backup_result = vec![backup_result(&coverage)];
                    (Arc::new(database), with_backup_result)
                };
                subjects.extend(databases.into_iter().map(with_backup_result));
            }
            None => desired.partial = true,
        }
        let is_scratch = |it: &Object| is_database(it) && is_scratch_resource(it);
        subjects.retain(|(object, _)| !object.is_terminating() && !is_scratch(object));
        Ok(subjects)
    }

    /// Builds the report for an object. Returns `None` if the object has no UID and so cannot own a
    /// report.
    async fn report(
        &self,
        view: &View,
        (object, mut all_results): AuditSubject,
    ) -> Result<Option<AuditReport>, String> {
        let Some(uid) = object.uid().map(str::to_owned) else {
            return Ok(None);
        };
        let findings = self.findings().get(object.reference()).cloned();
        let view = view.clone();
        let account = self.account.clone();
        let now = (self.now)();
        let started = Instant::now();
        let subject = object.reference().clone();
        let task = tokio::task::spawn_blocking(move || {
            let context = AuditContext {
                inventory: &view.inventory,
                policies: &view.policies,
                account: &account,
                now,
            };
            results(&context.judge(&object, &User::default()))
        });
        all_results.extend(task.await.map_err(|error| error.to_string())?);
        for finding in findings.iter().flatten().map(results::violation_result) {
            // Admission would often deny the object for the same reason.
            let is_same = |it: &PolicyResult| {
                (it.word, &it.policy, &it.reason)
                    == (finding.word, &finding.policy, &finding.reason)
            };
            if !all_results.iter().any(is_same) {
                all_results.push(finding);
            }
        }
        // A policy that is breached has not passed.
        let breached = |policy: &str| findings.iter().flatten().any(|it| it.policy == policy);
        all_results.retain(|it| it.word != ResultKind::Pass || !breached(&it.policy));
        all_results.sort();
        all_results.dedup();
        // Admission requests compete for the same CPUs, so use at most half of one.
        sleep(started.elapsed()).await;
        Ok(Some(AuditReport { subject, uid, results: all_results }))
    }
}

/// Hashes which objects have which findings. Their messages change more often.
fn hash_findings(findings: &Findings) -> u64 {
    let each = findings.iter().flat_map(|(object, violations)| {
        violations.iter().map(move |it| (object, it.reason, &it.policy))
    });
    hash_of(each.collect::<Vec<_>>())
}

/// Hashes the specs of policies, exemptions and defaults. Status updates do not change the hash.
fn hash_specs(objects: &[Arc<Object>]) -> u64 {
    let specs: Vec<_> = objects
        .iter()
        .filter(|object| object.reference().group == GROUP && !object.is(GROUP, "EmergencyStop"))
        .map(|object| (object.reference(), object.at(&["spec"])))
        .collect();
    hash_of(specs)
}
