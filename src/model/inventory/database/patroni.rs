//! Patroni: the leader label, promotable replicas and synchronous replication.

use serde_json::Value;

use super::evidence::Evidence;
use super::replication::{CommitWait, exclude_old_timelines};
use super::supported::parse_major_minor;
use crate::model::inventory::objects::lenient::{count, is_true, text};
use crate::model::inventory::{Database, Pod, PodId, Quorum, Writer};

/// Role label values of the leader: before Patroni 4, since Patroni 4, and in a standby cluster.
/// Operators pin the old value.
const LEADERS: &[&str] = &["master", "primary", "standby_leader"];
/// Role label values of a running replica.
const FOLLOWERS: &[&str] = &["replica", "sync_standby", "quorum_standby"];

/// Annotation in which a member reports its status as JSON.
const STATUS: &str = "status";

/// Determines the leader from its label. Right after a failover there may be two.
pub(crate) fn writer(evidence: &Evidence<'_>, label: &str) -> Writer {
    let leaders = evidence.members_where(|pod| is_leader(pod, label));
    if leaders.is_empty() {
        return Writer::Unknown { probable: None };
    }
    Writer::Known(leaders)
}

/// Whether a member is labelled as the leader.
pub(crate) fn is_leader(pod: &Pod, label: &str) -> bool {
    LEADERS.contains(&pod.label(label))
}

/// Returns the members eligible for promotion: replicas whose tags allow it, provided that Patroni
/// is not paused.
pub(crate) fn standbys(evidence: &Evidence<'_>, label: &str) -> Vec<PodId> {
    if is_paused(evidence) {
        return Vec::new();
    }
    evidence.members_where(|pod| {
        FOLLOWERS.contains(&pod.label(label)) && !is_excluded_from_failover(pod)
    })
}

/// Returns why there would be no failover even though the pods are running.
pub(crate) fn unhealthy(evidence: &Evidence<'_>) -> Option<String> {
    let paused = is_paused(evidence);
    paused.then(|| "Patroni is paused, so there would be no failover".to_owned())
}

fn is_paused(evidence: &Evidence<'_>) -> bool {
    let mut members = evidence.members();
    members.any(|(_, pod)| is_true(&member_status(pod), "/pause"))
}

/// Whether a tag excludes a member from promotion.
fn is_excluded_from_failover(pod: &Pod) -> bool {
    let status = member_status(pod);
    is_true(&status, "/tags/nofailover") || count(&status, "/tags/failover_priority") == Some(0)
}

/// Returns the status annotation of a member, or null if there is none.
fn member_status(pod: &Pod) -> Value {
    serde_json::from_str(pod.annotation(STATUS)).unwrap_or_default()
}

/// The first release in which every member says whether it streams.
const REPORTS_STREAMING_SINCE: (u32, u32) = (3, 1);

/// Says why a member does not work by its own report, although its pod may be Ready. Spilo has no
/// readiness probe by default, and no probe shows that a standby has lost its primary.
fn reported_fault(status: &Value, is_leader: bool, has_working_leader: bool) -> Option<String> {
    let state = text(status, "/state");
    if !["", "running", "streaming"].contains(&state) {
        return Some(format!("Patroni reports \"{state}\""));
    }

    // Without a leader nothing streams, and the standbys are all that is left of the database.
    if is_leader || !has_working_leader {
        return None;
    }
    if status.is_null() {
        return Some("Patroni has not reported on it yet".to_owned());
    }

    let version = parse_major_minor(text(status, "/version"));
    let must_stream =
        version >= Some(REPORTS_STREAMING_SINCE) && !is_true(status, "/tags/nostream");
    (must_stream && text(status, "/replication_state") != "streaming")
        .then(|| "Patroni reports that it does not stream".to_owned())
}

fn apply_reported_faults(database: &mut Database, members: &[(PodId, &Pod, Value)]) {
    let is_leader =
        |id: &PodId| matches!(&database.writer, Writer::Known(leaders) if leaders.contains(id));
    let has_working_leader = members.iter().any(|(id, pod, status)| {
        is_leader(id)
            && pod.healthy
            && status["state"] == "running"
            && status["version"].is_string()
    });

    let mut faults = Vec::new();
    for (id, pod, status) in members {
        if pod.healthy
            && let Some(fault) = reported_fault(status, is_leader(id), has_working_leader)
        {
            faults.push((*id, fault));
        }
    }

    let can_take_over = |standby: &PodId| {
        let reads_archive = members
            .iter()
            .any(|(id, _, status)| id == standby && is_true(status, "/tags/nostream"));
        !reads_archive && faults.iter().all(|(id, _)| id != standby)
    };
    database.standbys.retain(can_take_over);
    database.replication.reported_faults = faults;
}

/// Applies what the members report: their state, their timelines, and the tag `nosync`.
pub(crate) fn apply_member_status<'p>(
    database: &mut Database,
    members: impl Iterator<Item = (PodId, &'p Pod)>,
) {
    let members: Vec<(PodId, &Pod, Value)> =
        members.map(|(id, pod)| (id, pod, member_status(pod))).collect();
    apply_reported_faults(database, &members);

    let statuses: Vec<(PodId, Value)> =
        members.into_iter().map(|(id, _, status)| (id, status)).collect();
    let select = |predicate: &dyn Fn(&Value) -> bool| -> Vec<PodId> {
        let matching = statuses.iter().filter(|(_, status)| predicate(status));
        matching.map(|(id, _)| *id).collect()
    };
    let timeline = |status: &Value| count(status, "/timeline");
    let is_leader =
        |id: &PodId| matches!(&database.writer, Writer::Known(leaders) if leaders.contains(id));
    let leaders = statuses.iter().filter(|(id, _)| is_leader(id));
    let older = 1..leaders.filter_map(|(_, status)| timeline(status)).max().unwrap_or(0);
    let outdated = select(&|status| timeline(status).is_some_and(|own| older.contains(&own)));
    database.replication.never_confirm = select(&|status| is_true(status, "/tags/nosync"));
    exclude_old_timelines(database, &select(&|_| true), &outdated);
}

/// Returns the standbys that a commit waits for. In synchronous mode, Patroni overrides
/// `synchronous_standby_names`.
pub(crate) fn commit_wait(
    evidence: &Evidence<'_>,
    patroni: &str,
    parameters: &[&str],
) -> CommitWait {
    let resource = evidence.value();
    let settings = resource.pointer(patroni).unwrap_or(&Value::Null);
    if text(settings, "/synchronous_mode").eq_ignore_ascii_case("quorum") {
        return CommitWait::Any(synchronous_node_count(settings));
    }
    if is_on(settings, "/synchronous_mode") {
        return CommitWait::Chosen;
    }
    let by_names = parameters.iter().rev().find_map(|pointer| {
        let names = text(resource.pointer(pointer)?, "/synchronous_standby_names");
        let is_any = names.trim().to_lowercase().starts_with("any ") && names.contains('*');
        match required_by_standby_names(resource, pointer) {
            0 => None,
            number if is_any => Some(CommitWait::Any(number)),
            _ => Some(CommitWait::Chosen),
        }
    });
    by_names.unwrap_or_default()
}

fn synchronous_node_count(settings: &Value) -> u32 {
    count(settings, "/synchronous_node_count").unwrap_or(1).max(1)
}

/// Returns how many replicas must remain, based on the Patroni settings and the PostgreSQL
/// parameters.
pub(crate) fn quorum(evidence: &Evidence<'_>, patroni: &str, parameters: &[&str]) -> Quorum {
    let resource = evidence.value();
    let by_names = parameters.iter().map(|pointer| required_by_standby_names(resource, pointer));
    let needed = by_names.chain([required_by_sync_mode(evidence, patroni)]).max();
    Quorum::Standbys(needed.unwrap_or(0))
}

/// Returns how many replicas `synchronous_mode` requires. Only synchronous replicas are promoted
/// and it is unknown which they are, so enough must remain to include one. In strict mode, commits
/// also wait for all of them.
fn required_by_sync_mode(evidence: &Evidence<'_>, patroni: &str) -> u32 {
    let Some(settings) = evidence.value().pointer(patroni) else {
        return 0;
    };
    if !is_on(settings, "/synchronous_mode") {
        return 0;
    }
    let confirming = synchronous_node_count(settings);
    let followers = evidence.size.saturating_sub(1);
    let to_promote = followers.saturating_sub(confirming);
    let strict = is_on(settings, "/synchronous_mode_strict");
    if strict { to_promote.max(confirming) } else { to_promote }
}

/// Whether a setting may be on. Any value that is not a recognised form of "off" counts as on.
fn is_on(settings: &Value, pointer: &str) -> bool {
    const OFF: &[&str] = &["", "off", "false", "no", "0"];
    match settings.pointer(pointer) {
        None | Some(Value::Null | Value::Bool(false)) => false,
        Some(Value::String(setting)) => !OFF.contains(&setting.to_lowercase().as_str()),
        Some(_) => true,
    }
}

/// Returns how many replicas must acknowledge each commit according to `synchronous_standby_names`:
/// the number in `ANY 2 (a, b, c)`, `FIRST 2 (a, b)` or `2 (a, b)`, or one for a plain list of
/// names.
fn required_by_standby_names(resource: &Value, parameters: &str) -> u32 {
    let parameters = resource.pointer(parameters).unwrap_or(&Value::Null);
    let names = text(parameters, "/synchronous_standby_names").trim();
    if names.is_empty() {
        return 0;
    }
    let listed = names.split_once('(').map_or("", |it| it.0);
    let number = listed.split_whitespace().last();
    number.and_then(|it| it.parse().ok()).unwrap_or(1)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn standby_names_give_the_number_of_synchronous_replicas() {
        let confirming = |names: &str| {
            let resource = json!({"parameters": {"synchronous_standby_names": names}});
            required_by_standby_names(&resource, "/parameters")
        };
        for (names, expected) in [
            ("", 0),
            (" ", 0),
            ("*", 1),
            ("a, b", 1),
            ("ANY 2 (a, b, c)", 2),
            ("first 3 (*)", 3),
            ("2(a,b)", 2),
            ("ANY 99999999999 (*)", 1),
        ] {
            assert_eq!(confirming(names), expected, "{names}");
        }
        assert_eq!(required_by_standby_names(&json!({"parameters": 1}), "/parameters"), 0);
    }

    #[test]
    fn unrecognised_setting_counts_as_on() {
        let on = |value: Value| is_on(&json!({"mode": value}), "/mode");
        for off in [json!(null), json!(false), json!("off"), json!("False"), json!("")] {
            assert!(!on(off.clone()), "{off}");
        }
        for maybe in [json!(true), json!("quorum"), json!(1), json!([])] {
            assert!(on(maybe.clone()), "{maybe}");
        }
        assert!(!is_on(&json!({}), "/mode"));
    }
}
