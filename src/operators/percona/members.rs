//! Fields and states shared by the resources of Percona's operators.

use serde_json::Value;

use crate::base::words::quotable_error;
use crate::model::inventory::BackupSchedule;
use crate::model::inventory::backups::records::OperationSchema;
use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{count, is_true, list, text};

/// States in which the operator is stopping, or has stopped, the database.
const PAUSED: &[&str] = &["paused", "stopping"];

/// States in which the database is up, or is replacing missing members.
pub(in crate::operators) const RUNNING: &[&str] = &["ready", "initializing"];

/// Busy reason of a database with missing members.
pub(in crate::operators) const INITIALIZING: &str = "it is initializing";

/// Whether the database is intentionally stopped.
pub(crate) fn paused(resource: &Value) -> bool {
    is_true(resource, "/spec/pause") || PAUSED.contains(&text(resource, "/status/state"))
}

/// Whether the status reports the database as running. It does not name the primary.
pub(in crate::operators) fn is_running(evidence: &Evidence<'_>) -> bool {
    RUNNING.contains(&text(evidence.value(), "/status/state"))
}

/// Describes the state in the status, unless it is `ready`.
pub(in crate::operators) fn not_ready(evidence: &Evidence<'_>) -> Option<String> {
    if !evidence.has_status() {
        return None;
    }
    let resource = evidence.value();
    let state = text(resource, "/status/state");
    if state != "ready" {
        let message = match text(resource, "/status/message") {
            "" => text(resource, "/status/message/0"),
            message => message,
        };
        let message = quotable_error(message);
        let colon = if message.is_empty() { "" } else { ": " };
        return Some(format!("its state is \"{state}\"{colon}{message}"));
    }
    None
}

/// Like [`not_ready`], for an operator that always reports the generation that it has observed.
pub(crate) fn unhealthy(evidence: &Evidence<'_>) -> Option<String> {
    not_ready(evidence).or_else(|| stale_status(evidence))
}

/// Returns a reason if the status is not about the current spec.
pub(in crate::operators) fn stale_status(evidence: &Evidence<'_>) -> Option<String> {
    let generation = count(evidence.value(), "/metadata/generation")?;
    let observed = count(evidence.value(), "/status/observedGeneration");
    let is_stale = evidence.has_status() && observed != Some(generation);
    is_stale.then(|| "its operator has not observed the current generation yet".to_owned())
}

/// Returns why the database is busy: an unfinished restore, members being added, or a
/// rollout of one of the StatefulSets `sets`.
pub(crate) fn busy(
    evidence: &Evidence<'_>,
    restores: &OperationSchema,
    sets: &[String],
) -> Option<String> {
    let unfinished = restores.unfinished(evidence);
    let initializing = text(evidence.value(), "/status/state") == "initializing";
    let initializing = || initializing.then(|| INITIALIZING.to_owned());
    let mut sets = sets.iter();
    let rollout = || sets.find_map(|set| evidence.rollout(set));
    unfinished.or_else(initializing).or_else(rollout)
}

/// Whether the database is busy only replacing missing members, with no rollout of any of `sets`.
pub(in crate::operators) fn is_recovering(
    evidence: &Evidence<'_>,
    busy: Option<&str>,
    sets: &[String],
) -> bool {
    busy == Some(INITIALIZING) && sets.iter().all(|set| evidence.rollout(set).is_none())
}

/// Returns the schedules at a pointer. They use the operator's time zone.
pub(crate) fn schedules(
    resource: &Value,
    pointer: &str,
    is_enabled: impl Fn(&Value) -> bool,
) -> Vec<BackupSchedule> {
    let read = |schedule: &Value| {
        let storage = schedule["storageName"].as_str();
        let missing = storage.filter(|name| resource["spec"]["backup"]["storages"][name].is_null());
        BackupSchedule::new(text(schedule, "/schedule"), "")
            .paused_if(!is_enabled(schedule))
            .with_mismatch(
                missing.map(|name| {
                    format!("a schedule names the storage {name}, which is not defined")
                }),
            )
    };
    list(resource, pointer).iter().map(read).collect()
}
