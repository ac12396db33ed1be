//! Makes a suite that is not proving anything heard: notifications, and the metric for its alert.

use std::sync::Arc;

use jiff::Timestamp;
use serde_json::json;

use crate::api::experiment::suite::{DatabaseProgress, ExperimentSuiteStatus, ProofState};
use crate::api::notification::Notification;
use crate::api::notification::NotificationEvent::ScheduleStopped;
use crate::base::object::Object;
use crate::cluster::k8s::stored_runs;
use crate::cluster::telemetry::metrics::Family;
use crate::cluster::telemetry::metrics::metrics;
use crate::run::suite::plan::SUSPENDED;
use crate::server::controller::notify::Announcements;

fn name_of(row: &DatabaseProgress) -> String {
    format!("{} {}/{}", row.kind, row.namespace, row.name)
}

/// Announces each failing or overdue database, and a suite that has stopped or paused by itself.
pub(super) fn announce(
    announcements: &Announcements,
    suite: &Object,
    status: &ExperimentSuiteStatus,
    now: Timestamp,
) {
    let new = |(cause, message): (String, String)| {
        Notification::new(ScheduleStopped, suite.reference(), cause, now, message)
    };
    for row in &status.databases {
        if let Some(problem) = problem(row) {
            announcements.add(new(problem).in_namespaces([&*row.namespace]));
        }
    }
    for halt in
        status.conditions.iter().filter(|ready| ready.status != "True" && ready.reason != SUSPENDED)
    {
        let cause = format!("{} {}", halt.reason, halt.last_transition_time.0);
        let message = format!("The suite starts no more runs ({}): {}", halt.reason, halt.message);
        announcements.add(
            new((cause, message)).in_namespaces(status.databases.iter().map(|row| &*row.namespace)),
        );
    }
}

/// Returns what identifies the problem of a database, and its description.
fn problem(row: &DatabaseProgress) -> Option<(String, String)> {
    let database = name_of(row);
    let detail = row.reason.as_ref().zip(row.message.as_ref());
    let detail =
        detail.map_or_else(String::new, |(reason, message)| format!(" ({reason}): {message}"));
    if let Some(cell) = row.steps.iter().find(|cell| cell.state == ProofState::Failing) {
        let cause = format!("{} {}", cell.experiment, json!(cell.tried_at));
        return Some((cause, format!("No more runs start on {database}{detail}")));
    }
    let since = row.unproven_since.filter(|_| row.overdue)?.0;
    let cause = format!("{database} {} overdue {since}", row.unit);
    Some((cause, format!("{database} is overdue, and unproven since {since}{detail}")))
}

/// Publishes the state of every database of these suites.
pub(super) fn export(suites: &[Arc<Object>]) {
    let mut series = Vec::new();
    for suite in suites {
        let status: ExperimentSuiteStatus = stored_runs::status(suite);
        series.extend(status.databases.iter().map(|row| {
            let name = suite.reference().name.clone();
            vec![
                name,
                row.namespace.clone(),
                name_of(row),
                format!("{:?}", row.state),
                row.overdue.to_string(),
            ]
        }));
    }
    metrics().replace_with_ones(Family::SuiteDatabase, &series);
}
