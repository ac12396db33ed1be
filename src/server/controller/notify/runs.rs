//! The notifications about a run.

use std::time::Duration;

use jiff::Timestamp;

use super::events::MAX_AGE;
use crate::api::experiment::sanctioned::SubjectSpec;
use crate::api::experiment::status::{RunOutcome, RunPhase};
use crate::api::history::ReportedRun;
use crate::api::notification::{Notification, NotificationEvent, NotifiedRun};
use crate::base::advice::command;
use crate::base::identity;
use crate::cluster::k8s::stored_runs::StoredRun;
use crate::run::advance::DURATION_OVER;
use crate::run::availability;
use crate::run::history::first_action;
use crate::run::outcome::{EXTERNAL_ABORTS, INTENDED_ABORTS};

pub(super) fn of_run(run: &StoredRun, now: Timestamp) -> [Option<Notification>; 3] {
    let it = run.object.reference();
    let status = &run.status;
    let frozen = run.experiment();
    let since = status.since.map_or(now, |it| it.0);
    let is_closed = status.phase == RunPhase::Closed;
    if run.spec.dry_run || is_closed && now.duration_since(since).unsigned_abs() > MAX_AGE {
        return [None, None, None];
    }
    let name = format!("{}/{}", it.namespace, it.name);
    let new = |event, time, message| about_run(event, run, time, message);
    let hypothesis = frozen.map_or("unknown", |it| &it.hypothesis);
    let approval = run.approval_request().map(|request| {
        let approve = command!("firebreak approve {}", name).for_any_reader();
        let message = format!("Approve it with: {approve}\n{request}\nHypothesis: {hypothesis}");
        new(NotificationEvent::ApprovalNeeded, now, message)
    });
    let is_breach = |reason: &str| {
        let mut others = INTENDED_ABORTS.iter().chain(&EXTERNAL_ABORTS);
        status.restore.is_none()
            && ![DURATION_OVER, "InjectionUnconfirmed"].contains(&reason)
            && others.all(|it| *it != reason)
    };
    let revert = status.revert.as_ref().filter(|it| is_breach(&it.reason));
    let breach = revert.map(|revert| {
        let mut breaches = status.watch.iter().flat_map(|it| &it.breaches);
        let seen = breaches.find(|it| it.reason == revert.reason);
        let seen = seen.map(|it| format!(": {}", it.seen)).unwrap_or_default();
        let message = format!("The fault is ended early ({}){seen}", revert.reason);
        new(NotificationEvent::Breach, revert.requested_at.0, message)
    });
    let finished = (is_closed && status.outcome.is_some()).then(|| {
        let summary = run.summary();
        let message = format!(
            "{}\nReport: {}\n{}Hypothesis: {hypothesis}",
            describe_outcome(run, &summary),
            command!("firebreak report {}", name).for_any_reader(),
            accountability(run)
        );
        with_result(new(NotificationEvent::RunFinished, since, message), run, &summary)
    });
    [approval, breach, finished]
}

fn about_run(
    event: NotificationEvent,
    run: &StoredRun,
    time: Timestamp,
    message: String,
) -> Notification {
    let target = run.experiment().and_then(|frozen| frozen.subject());
    let namespace = target.and_then(|target| target.namespace.as_deref());
    let namespace = namespace.unwrap_or(run.namespace());
    Notification {
        run: Some(NotifiedRun {
            target: target.map(|target| SubjectSpec {
                namespace: Some(namespace.to_owned()),
                ..target.clone()
            }),
            fault: run.experiment().and_then(first_action).map(str::to_owned),
            ..NotifiedRun::default()
        }),
        ..Notification::new(event, run.object.reference(), run.uid(), time, message)
            .in_namespaces([run.namespace(), namespace])
    }
}

fn describe_outcome(run: &StoredRun, summary: &ReportedRun) -> String {
    let outcome = summary.outcome.map(|outcome| format!("{outcome:?}"));
    let message = availability::message(&run.spec, &run.status).unwrap_or_default();
    let is_unverified = run.status.injection.iter().any(|injection| !injection.verified)
        || summary.outcome == Some(RunOutcome::Passed) && !summary.conclusive;
    let doubt = if is_unverified { ". The fault was not verified." } else { "" };
    format!("{} ({}): {message}{doubt}", outcome.unwrap_or_default(), summary.reason)
}

fn with_result(
    mut notification: Notification,
    stored: &StoredRun,
    summary: &ReportedRun,
) -> Notification {
    let took = summary.recovery_milliseconds.map(Duration::from_millis);
    notification.outcome = summary.outcome;
    notification.run = notification.run.map(|run| NotifiedRun {
        reason: Some(summary.reason.clone()),
        conclusive: Some(summary.conclusive),
        recovered: (took.is_some() || summary.not_recovered).then_some(took.is_some()),
        recovery_seconds: took.map(|took| took.div_duration_f64(Duration::from_secs(1))),
        downtime_seconds: stored
            .status
            .metrics
            .as_ref()
            .and_then(|metrics| metrics.downtime_seconds),
        restore_seconds: summary.restore_seconds,
        availability_not_measured: Some(summary.availability_not_measured),
        ..run
    });
    notification
}

/// Returns a line each for the requester, the approver and the Exemptions of a run, if it has them.
fn accountability(run: &StoredRun) -> String {
    let requester = identity::requester(&run.object).map(|user| format!("Requested by: {user}\n"));
    let approver = run.approver().map(|user| format!("Approved by: {user}\n"));
    let exemptions = run.exemptions().into_iter().map(|name| format!("Exemption: {name}\n"));
    requester.into_iter().chain(approver).chain(exemptions).collect()
}
