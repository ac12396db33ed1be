//! Reads from the objects and pods of a scratch instance how far its restore is.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::Value;

use super::fields::{condition, items, time};
use super::follow::Replay;
use super::reason::{
    Ending, POD_NOT_STARTED, POINT_IN_TIME_NOT_REACHED, RESTORE_FAILED, UNSCHEDULABLE, one_line,
};
use super::{Drill, job};
use crate::api::experiment::restore::{RestoreMethod, RestoreSpec};
use crate::base::object::Object;
use crate::model::inventory::START_FAILURES;

/// Number of failed pods after which a Job with the default `backoffLimit` has given up. Not every
/// operator reports that.
const MAX_FAILED_PODS: usize = 7;
/// Number of failed pods after which a cause that their log shows is taken to be permanent.
const MAX_DIAGNOSED_PODS: usize = 3;

/// Time within which a commit is archived. The operator whose restore retries takes a minute by default.
const ARCHIVE_DELAY: Duration = Duration::from_secs(90);

/// What exists of a scratch instance.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct Instance {
    /// The objects that the drill created, in the order of the method's kinds.
    pub(crate) objects: Vec<Object>,
    pub(crate) pods: Vec<Object>,
    /// PersistentVolumeClaims. Listed only while the instance is deleted.
    pub(crate) claims: Vec<Object>,
    /// The first time and the message of each Event in which a controller failed to create a pod
    /// or volume. Listed only while no pod is running.
    pub(crate) refusals: Vec<(Timestamp, String)>,
    /// The cause that the log of `suspect` shows.
    pub(crate) diagnosis: Option<Ending>,
    pub(crate) replay: Replay,
    /// Its NetworkPolicies. Listed only while the instance is deleted.
    pub(crate) policies: Vec<Object>,
}

/// The pod in which the restored server runs.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct ServerPod {
    pub(crate) name: String,
    pub(crate) uid: String,
    pub(crate) ip: String,
    pub(crate) container: String,
}

/// State of a restore.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Progress {
    /// The next object must be created.
    NeedsObject,
    /// The restore continues, and waits for this.
    Waiting(String),
    /// The instance is up.
    Up {
        /// Time since which it is up, if its objects show that.
        since: Option<Timestamp>,
        /// Its pod. `None` for a Job without a server.
        server: Option<ServerPod>,
    },
    /// The restore cannot succeed.
    Ended(Ending),
}

impl Instance {
    /// Returns the object that is created first and runs the server.
    pub(crate) fn database(&self, method: RestoreMethod) -> Option<&Object> {
        let (group, _, kind) = method.kinds().first()?;
        self.objects.iter().find(|it| it.is(group, kind))
    }

    pub(crate) fn progress(
        &self,
        method: RestoreMethod,
        spec: &RestoreSpec,
        now: Timestamp,
    ) -> Progress {
        let Some(first) = self.database(method).map(Object::value) else {
            return Progress::NeedsObject;
        };
        let progress = match method.drill() {
            Some(drill) => (drill.progress)(self, first),
            None => self.job(first),
        };
        let failed = self.pods().filter(|pod| pod["status"]["phase"] == "Failed");
        let failed: Vec<&Value> = failed.collect();
        let detail = match (progress, &self.diagnosis) {
            (Progress::Ended(_), Some(cause)) => return Progress::Ended(cause.clone()),
            (Progress::Waiting(_), Some(cause)) if failed.len() >= MAX_DIAGNOSED_PODS => {
                return Progress::Ended(cause.clone());
            }
            (Progress::Waiting(_), Some(cause))
                if cause.reason == POINT_IN_TIME_NOT_REACHED && self.retrying(now).is_some() =>
            {
                return Progress::Ended(cause.clone());
            }
            (Progress::Waiting(detail), _) => detail,
            (other, _) => return other,
        };
        if let (Some(pod), true) = (failed.last(), failed.len() >= MAX_FAILED_PODS) {
            let cause = failed_container(pod).unwrap_or_else(|| text(&pod["status"]["message"]));
            return failure(&format!("{} pods failed; {cause}", failed.len()));
        }
        match self.obstacle() {
            Some((since, ending))
                if now.duration_since(since).unsigned_abs() >= spec.time_to_schedule()
                    || Ending::of_quota(&ending.message).is_some() =>
            {
                Progress::Ended(ending)
            }
            Some((_, ending)) => Progress::Waiting(ending.message),
            None => Progress::Waiting(one_line(&detail)),
        }
    }

    /// Returns the names of the pod and the containers whose logs may show why the restore fails.
    /// A backup plugin may restore in a sidecar.
    pub(crate) fn suspect(&self, now: Timestamp) -> Option<(&str, Vec<&str>)> {
        let failed = self.pods().filter_map(|pod| Some((pod, failed_status(pod)?)));
        let last_failed = failed.max_by_key(|(pod, _)| last_exit(pod));
        let (pod, container) = self.retrying(now).or(last_failed)?;
        let containers = sidecars(pod).chain([container]);
        let names = containers.filter_map(|container| container["name"].as_str());
        Some((pod["metadata"]["name"].as_str()?, names.collect()))
    }

    /// Returns the names of the pods that have completed, each with those of its containers. One of them has replayed the log.
    pub(crate) fn completed(&self) -> impl Iterator<Item = (&str, Vec<&str>)> {
        let completed =
            self.pods.iter().filter(|pod| pod.value()["status"]["phase"] == "Succeeded");
        completed.map(|pod| {
            let containers = items(&pod.value()["spec"]["containers"]);
            let names = containers.filter_map(|container| container["name"].as_str());
            (pod.reference().name.as_str(), names.collect())
        })
    }

    /// Returns the pod and container of a restore Job that has run for a while, and that would restart
    /// the server forever if it cannot reach its point in time.
    fn retrying(&self, now: Timestamp) -> Option<(&Value, &Value)> {
        let mut pods = self.pods();
        let pod = pods.find(|pod| {
            let mut labels = Drill::all().filter_map(|drill| drill.retrying_label);
            labels.any(|label| pod["metadata"]["labels"][label].is_string())
                && pod["status"]["phase"] == "Running"
        })?;
        let container = &pod["status"]["containerStatuses"][0];
        let started = time(&container["state"]["running"]["startedAt"])?;
        (started + ARCHIVE_DELAY < now).then_some((pod, container))
    }

    fn pods(&self) -> impl Iterator<Item = &Value> {
        let live = self.pods.iter().filter(|it| !it.is_terminating());
        live.map(Object::value)
    }

    /// Returns what keeps a pod from starting, and since when.
    fn obstacle(&self) -> Option<(Timestamp, Ending)> {
        let of_pod = |pod: &Value| {
            let name = text(&pod["metadata"]["name"]);
            let scheduled = condition(pod, "PodScheduled");
            let since = time(&scheduled["lastTransitionTime"])?;
            if scheduled["status"] == "False" {
                let cause = text(&scheduled["message"]);
                let message = format!("Pod {name} cannot be scheduled: {cause}");
                return Some((since, Ending::new(UNSCHEDULABLE, message)));
            }
            let mut waiting = statuses(pod).map(|it| &it["state"]["waiting"]);
            let error = waiting.find(|it| START_FAILURES.iter().any(|of| it["reason"] == *of))?;
            let message = format!("Pod {name} cannot start: {}", text(&error["message"]));
            // A long init container is not a delay in starting the others.
            let since = last_exit(pod).unwrap_or(since);
            Some((since, Ending::new(POD_NOT_STARTED, message)))
        };
        let refusals = self.refusals.iter().map(|(since, message)| {
            let other = || Ending::new(POD_NOT_STARTED, message);
            (*since, Ending::of_quota(message).unwrap_or_else(other))
        });
        self.pods().filter_map(of_pod).chain(refusals).next()
    }

    /// Returns `Up` if a pod with this label is ready.
    pub(crate) fn ready_server(
        &self,
        (key, value): (&str, &str),
        after: Option<Timestamp>,
    ) -> Progress {
        let mut servers = self.pods().filter(|it| it["metadata"]["labels"][key] == value);
        match servers.find(|it| condition(it, "Ready")["status"] == "True") {
            Some(pod) => Progress::Up {
                since: time(&condition(pod, "Ready")["lastTransitionTime"]).max(after),
                server: Some(server_pod(pod, &pod["spec"]["containers"][0])),
            },
            None => Progress::Waiting("the restored server is not ready".to_owned()),
        }
    }

    fn job(&self, job: &Value) -> Progress {
        let pod = self.pods().next();
        let failed = condition(job, "Failed");
        let cause = pod.and_then(failed_container);
        let cause =
            cause.or_else(|| (failed["status"] == "True").then(|| text(&failed["message"])));
        if let Some(cause) = cause {
            return failure(&cause);
        }
        let Some(pod) = pod else {
            return Progress::Waiting("the Job has no pod".to_owned());
        };
        let containers = || items(&pod["spec"]["containers"]);
        for container in containers() {
            let status = statuses(pod).find(|it| it["name"] == container["name"]);
            let status = status.unwrap_or(&Value::Null);
            let name = text(&container["name"]);
            let has_exited = status["state"]["terminated"].is_object();
            match (job::is_server(container), has_exited) {
                (true, true) => return failure(&format!("server container {name} exited")),
                (true, false) if status["ready"] != true => {
                    return Progress::Waiting(format!("container {name} is not ready"));
                }
                (false, false) => {
                    let detail =
                        format!("container {name} has no readinessProbe and has not exited");
                    return Progress::Waiting(detail);
                }
                (true, false) | (false, true) => {}
            }
        }
        // Kubernetes records when a pod became ready, but not when one of its containers did.
        let since = match condition(pod, "Ready") {
            ready if ready["status"] == "True" => time(&ready["lastTransitionTime"]),
            _ => last_exit(pod),
        };
        let server = containers().find(|it| job::is_server(it));
        Progress::Up { since, server: server.map(|container| server_pod(pod, container)) }
    }
}

pub(crate) fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

pub(crate) fn failure(cause: &str) -> Progress {
    let message = format!("the restore failed: {cause}");
    Progress::Ended(Ending::new(RESTORE_FAILED, message))
}

pub(crate) fn reported(kind: &str, state: &str) -> Progress {
    Progress::Waiting(match state.trim() {
        "" => format!("the operator has not reported on the {kind}"),
        state => format!("the {kind} reports: {state}"),
    })
}

/// Returns the statuses of a pod's init containers and containers.
fn statuses(pod: &Value) -> impl Iterator<Item = &Value> {
    let status = &pod["status"];
    items(&status["initContainerStatuses"]).chain(items(&status["containerStatuses"]))
}

fn last_exit(pod: &Value) -> Option<Timestamp> {
    let exits = statuses(pod).filter_map(|it| time(&it["state"]["terminated"]["finishedAt"]));
    exits.max()
}

fn sidecars(pod: &Value) -> impl Iterator<Item = &Value> {
    items(&pod["spec"]["initContainers"]).filter(|container| container["restartPolicy"] == "Always")
}

/// Returns the status of the first container of a pod that failed. Sidecars are killed when the pod
/// ends, so their exit codes do not count.
fn failed_status(pod: &Value) -> Option<&Value> {
    let is_sidecar = |name: &Value| sidecars(pod).any(|sidecar| sidecar["name"] == *name);
    statuses(pod).find(|status| {
        let code = status["state"]["terminated"]["exitCode"].as_i64();
        !is_sidecar(&status["name"]) && code.is_some_and(|code| code != 0)
    })
}

/// Describes the first container of a pod that failed.
fn failed_container(pod: &Value) -> Option<String> {
    let status = failed_status(pod)?;
    let name = text(&status["name"]);
    let exit = &status["state"]["terminated"];
    let detail = text(exit.get("message").unwrap_or(&exit["reason"]));
    Some(format!("container {name} exited with {}: {detail}", exit["exitCode"]))
}

fn server_pod(pod: &Value, container: &Value) -> ServerPod {
    ServerPod {
        name: text(&pod["metadata"]["name"]),
        uid: text(&pod["metadata"]["uid"]),
        ip: text(&pod["status"]["podIP"]),
        container: text(&container["name"]),
    }
}
