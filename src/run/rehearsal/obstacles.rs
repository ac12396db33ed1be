//! What keeps a twin from counting as settled, and after how long each obstacle ends a rehearsal.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use serde_json::Value;

use super::Conclusion;
use super::client::Attempt;
use crate::base::object::Object;
use crate::model::inventory::{START_FAILURES, quantity_bytes, serves};
use crate::recover::fields::{condition, items};
use crate::recover::progress::text;
use crate::recover::reason::UNSCHEDULABLE;
use crate::recover::twin::{Twin, Unfinished};

/// Time after which an error counts that a restart or a reload would have ended.
const ERROR_TIMEOUT: Duration = Duration::from_secs(30);
/// The same for what an autoscaler, a provisioner or Patroni's loop may still bring about.
const SLOW_TIMEOUT: Duration = Duration::from_mins(2);
const MAX_RESTARTS: u64 = 3;

const MEMBER_FAILED: &str = "MemberFailed";
const SETTING_NOT_APPLIED: &str = "SettingNotApplied";

/// Returns what a server knows about itself, as JSON.
pub(crate) const SERVER_QUERY: &str = "SELECT json_build_object(
    'isPrimary', NOT pg_is_in_recovery(),
    'isStreaming', EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'),
    'isSilent', EXISTS (SELECT FROM pg_stat_wal_receiver WHERE last_msg_receipt_time < now() - interval '10 s'),
    'startedAt', extract(epoch FROM pg_postmaster_start_time()),
    'majorVersion', current_setting('server_version_num')::int / 10000,
    'hasMarker', current_setting('firebreak.rehearsal', true) = 'changed',
    'needsRestart', EXISTS (SELECT FROM pg_settings WHERE pending_restart),
    'settings', (SELECT json_object_agg(lower(name), setting) FROM pg_file_settings WHERE applied),
    'error', (SELECT concat_ws(': ', name, error) FROM pg_file_settings WHERE error IS NOT NULL
        UNION ALL SELECT 'pg_hba: ' || error FROM pg_hba_file_rules WHERE error IS NOT NULL LIMIT 1))";

/// One observation of a twin.
#[derive(Debug, Clone)]
pub(crate) struct Sample {
    pub(crate) resource: Object,
    /// Those of its members and of its Jobs.
    pub(crate) pods: Vec<Object>,
    pub(crate) claims: Vec<Object>,
    /// The answers to [`SERVER_QUERY`], by the name of the pod.
    pub(crate) servers: BTreeMap<String, Value>,
}

/// What a twin must show, besides working members.
#[derive(Debug, Clone, Default)]
pub(crate) struct Goal {
    pub(crate) has_marker: bool,
    pub(crate) parameters: Vec<(String, String)>,
    /// Sizes of volumes that only the changed spec has, in bytes.
    pub(crate) volume_sizes: BTreeSet<u64>,
    /// The UIDs of pods that must go.
    pub(crate) deleted_pods: Vec<String>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Obstacle {
    /// Tells it from other obstacles, whatever becomes of its message.
    pub(crate) key: String,
    pub(crate) message: String,
    /// The time after which it ends the rehearsal, and how. `None` if a large database may need any time.
    pub(crate) limit: Option<(Duration, Conclusion)>,
    pub(crate) log: Option<LogOf>,
}

/// The container whose log explains an obstacle.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct LogOf {
    pub(crate) pod: String,
    pub(crate) container: String,
    /// Whether the obstacle ends the rehearsal only if the log has a fatal error.
    pub(crate) decides: bool,
}

impl Obstacle {
    fn waiting(message: String) -> Self {
        Self { key: message.clone(), message, limit: None, log: None }
    }

    fn failing(after: Duration, reason: &'static str, subject: &str, message: String) -> Self {
        Self {
            key: format!("{reason} {subject}"),
            limit: Some((after, Conclusion::failed(reason, &message))),
            message,
            log: None,
        }
    }

    fn explained_by(self, pod: &Object, status: &Value, decides: bool) -> Self {
        let log =
            LogOf { pod: pod.reference().name.clone(), container: text(&status["name"]), decides };
        Self { key: format!("{} {decides}", self.key), log: Some(log), ..self }
    }
}

impl Sample {
    /// Returns the pods of the members: the primary, and then the others by name.
    pub(crate) fn members(&self, twin: &Twin) -> Vec<&Object> {
        let (key, value) = twin.member_label;
        let mut members: Vec<&Object> =
            self.pods.iter().filter(|pod| pod.label(key) == Some(value)).collect();
        members.sort_by_key(|pod| (!self.is_primary(pod), &pod.reference().name));
        members
    }

    pub(crate) fn is_primary(&self, pod: &Object) -> bool {
        self.servers.get(&pod.reference().name).is_some_and(|server| server["isPrimary"] == true)
    }

    /// Returns the name of the primary, for a twin that has settled.
    pub(crate) fn primary(&self) -> Option<&str> {
        let (name, _) = self.servers.iter().find(|(_, server)| server["isPrimary"] == true)?;
        Some(name)
    }

    /// Returns the major version that the primary runs.
    pub(crate) fn major_version(&self) -> Option<u64> {
        self.servers[self.primary()?]["majorVersion"].as_u64()
    }

    /// Whether any of its servers has started since an earlier sample.
    pub(crate) fn has_restarted_since(&self, earlier: &Self) -> bool {
        self.servers.iter().any(|(name, server)| {
            let before = earlier.servers.get(name);
            before.is_none_or(|before| before["startedAt"] != server["startedAt"])
        })
    }

    /// Returns a standby that has heard nothing from its primary for a while. It still reports that it streams until
    /// `wal_receiver_timeout`, but while the client writes, that silence shows a partition.
    pub(crate) fn silent_standby(&self) -> Option<&str> {
        let (name, _) = self.servers.iter().find(|(_, server)| server["isSilent"] == true)?;
        Some(name)
    }

    /// Returns all that keeps the twin from serving as the goal asks.
    pub(crate) fn obstacles(&self, twin: &Twin, goal: &Goal) -> Vec<Obstacle> {
        let members = self.members(twin);
        let mut obstacles: Vec<Obstacle> =
            self.pods.iter().filter_map(|pod| self.of_start(pod)).collect();

        match (twin.unfinished)(&self.resource, &members, goal.has_marker) {
            Some(Unfinished::InProgress(work)) => obstacles.push(Obstacle::waiting(work)),
            Some(Unfinished::Stuck(report)) => {
                obstacles.push(Obstacle::failing(ERROR_TIMEOUT, "OperatorStuck", "", report));
            }
            None => {}
        }
        obstacles.extend(members.iter().filter_map(|member| self.of_member(member, goal)));
        obstacles.extend(self.of_version(twin));

        let size = (twin.size)(&self.resource.value()["spec"]);
        if members.len() as u64 != size {
            obstacles
                .push(Obstacle::waiting(format!("it has {} of {size} members", members.len())));
        }
        let primaries = members.iter().filter(|member| self.is_primary(member)).count();
        if primaries != 1 {
            obstacles.push(Obstacle::waiting(format!("it has {primaries} primaries")));
        }

        let sizes: BTreeSet<u64> = self
            .claims
            .iter()
            .filter_map(|claim| {
                quantity_bytes(&claim.value()["spec"]["resources"]["requests"]["storage"])
            })
            .collect();
        if !goal.volume_sizes.is_subset(&sizes) {
            let message =
                "its claims do not get the new size; their storage class may not allow that";
            obstacles.push(Obstacle::failing(
                SLOW_TIMEOUT,
                SETTING_NOT_APPLIED,
                "",
                message.to_owned(),
            ));
        }
        obstacles
    }

    /// A twin has a PATH of its own. In an image with several servers, that can lead to another one than the original's
    /// would, and an upgrade would seem to work that has not taken place.
    fn of_version(&self, twin: &Twin) -> Option<Obstacle> {
        // An operator that names no version is too old to upgrade in place, and refuses such an image itself.
        let expected = (twin.major_version)(&self.resource)?;
        let (name, server) =
            self.servers.iter().find(|(_, server)| server["majorVersion"] != expected)?;

        let message = format!(
            "{name} runs PostgreSQL {}, although its operator expects {expected}; a twin has its own PATH, so it needs an image with only one server",
            server["majorVersion"]
        );
        let limit = Some((ERROR_TIMEOUT, Conclusion::inconclusive("OtherVersion", &message)));
        Some(Obstacle { limit, ..Obstacle::waiting(message) })
    }

    /// Returns what keeps the pod of a member or of a Job from running.
    fn of_start(&self, pod: &Object) -> Option<Obstacle> {
        if pod.is_terminating() {
            return None;
        }
        let (name, status) = (&pod.reference().name, &pod.value()["status"]);

        let scheduled = condition(pod.value(), "PodScheduled");
        if scheduled["status"] == "False" {
            let message = format!("{name} cannot be scheduled: {}", text(&scheduled["message"]));
            let mut obstacle = Obstacle::failing(SLOW_TIMEOUT, UNSCHEDULABLE, name, message);
            // The original would not have the twin beside it.
            if obstacle.message.contains("Insufficient") {
                obstacle.limit = Some((
                    SLOW_TIMEOUT,
                    Conclusion::inconclusive(UNSCHEDULABLE, &obstacle.message),
                ));
            }
            return Some(obstacle);
        }

        for container in
            items(&status["initContainerStatuses"]).chain(items(&status["containerStatuses"]))
        {
            let waiting = &container["state"]["waiting"];
            if START_FAILURES.iter().any(|reason| waiting["reason"] == *reason) {
                let message = format!("{name} cannot start: {}", text(&waiting["message"]));
                return Some(Obstacle::failing(ERROR_TIMEOUT, MEMBER_FAILED, name, message));
            }

            let restarts = container["restartCount"].as_u64().unwrap_or_default();
            if restarts >= MAX_RESTARTS && waiting["reason"] == "CrashLoopBackOff" {
                let cause = text(&container["lastState"]["terminated"]["reason"]);
                let container_name = text(&container["name"]);
                let message = format!(
                    "the container {container_name} of {name} has stopped {restarts} times ({cause})"
                );
                let obstacle = Obstacle::failing(Duration::ZERO, MEMBER_FAILED, name, message);
                return Some(obstacle.explained_by(pod, container, false));
            }

            let code = container["state"]["terminated"]["exitCode"].as_i64();
            if status["phase"] == "Failed"
                && code.is_some_and(|code| code != 0)
                && !self.is_retried(pod)
            {
                let obstacle = Obstacle::failing(
                    ERROR_TIMEOUT,
                    "JobFailed",
                    name,
                    format!("{name} has failed"),
                );
                return Some(obstacle.explained_by(pod, container, false));
            }
        }
        None
    }

    /// Whether the Job of a failed pod has another that may still succeed, or has done so.
    fn is_retried(&self, failed: &Object) -> bool {
        self.pods.iter().any(|other| {
            let phase = &other.value()["status"]["phase"];
            other.controller() == failed.controller()
                && (phase == "Succeeded" || phase == "Running")
        })
    }

    fn of_member(&self, pod: &Object, goal: &Goal) -> Option<Obstacle> {
        let name = &pod.reference().name;
        if pod.is_terminating() || goal.deleted_pods.iter().any(|uid| pod.uid() == Some(uid)) {
            return Some(Obstacle::waiting(format!("{name} is stopping")));
        }

        let server = if serves(pod.value()) { self.servers.get(name) } else { None };
        let Some(server) = server else {
            let statuses = &pod.value()["status"]["containerStatuses"];
            let first = &pod.value()["spec"]["containers"][0]["name"];
            let status =
                items(statuses).find(|status| status["name"] == *first).unwrap_or(&Value::Null);
            let obstacle = Obstacle::failing(
                ERROR_TIMEOUT,
                MEMBER_FAILED,
                name,
                format!("{name} is not ready"),
            );
            return Some(obstacle.explained_by(pod, status, true));
        };

        // The file of settings shows an error for each that needs a restart.
        if server["needsRestart"] == true {
            return Some(Obstacle::waiting(format!("{name} needs a restart")));
        }
        if let Some(error) = server["error"].as_str() {
            let message =
                format!("{name} rejects its configuration, and would not start again: {error}");
            return Some(Obstacle::failing(ERROR_TIMEOUT, SETTING_NOT_APPLIED, name, message));
        }
        if goal.has_marker && server["hasMarker"] != true {
            return Some(Obstacle::waiting(format!("{name} has not read the new configuration")));
        }
        if let Some((parameter, _)) =
            goal.parameters.iter().find(|(name, value)| server["settings"][name] != *value)
        {
            let message = format!(
                "{name} does not use the new value of {parameter}; its operator, or ALTER SYSTEM, overrules that"
            );
            return Some(Obstacle::failing(ERROR_TIMEOUT, SETTING_NOT_APPLIED, name, message));
        }
        if server["isPrimary"] != true && server["isStreaming"] != true {
            let message = format!("{name} does not replicate");
            return Some(Obstacle::failing(SLOW_TIMEOUT * 2, "ReplicationBroken", name, message));
        }
        None
    }
}

/// Returns the obstacle of a twin whose members work, and whose client is not served.
pub(crate) fn of_client(new_attempts: &[Attempt]) -> Option<Obstacle> {
    let Some(last) = new_attempts.last() else {
        let message = "its client has not written".to_owned();
        let limit = Some((SLOW_TIMEOUT, Conclusion::inconclusive("ClientStopped", &message)));
        return Some(Obstacle { limit, ..Obstacle::waiting(message) });
    };

    // psql puts its own name and the address before the server's words.
    let error = last.error.as_deref()?;
    let message =
        format!("its client cannot write: {}", &error[error.rfind("FATAL:").unwrap_or(0)..]);
    Some(Obstacle::failing(ERROR_TIMEOUT, "ClientLockedOut", "", message))
}
