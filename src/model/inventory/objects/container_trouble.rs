//! What the kubelet says about a container that has stopped, restarted or cannot start.

use jiff::Timestamp;
use serde_json::Value;

use super::lenient::{count, list, text, timestamp};

/// The fields of a container's status that are read.
pub(in crate::model::inventory) const FIELDS: &[&str] = &[
    "name",
    "restartCount",
    "state/waiting/reason",
    "state/terminated/reason",
    "state/terminated/exitCode",
    "state/terminated/finishedAt",
    "lastState/terminated/reason",
    "lastState/terminated/exitCode",
    "lastState/terminated/finishedAt",
];
pub(in crate::model::inventory) const STATUS_LISTS: [&str; 2] =
    ["containerStatuses", "initContainerStatuses"];

/// Every container waits for these reasons when its pod starts.
const STARTING: [&str; 2] = ["ContainerCreating", "PodInitializing"];

/// Reasons for which a container waits and will not start by itself soon.
pub(crate) const START_FAILURES: [&str; 6] = [
    "CreateContainerConfigError",
    "CreateContainerError",
    "ErrImageNeverPull",
    "ErrImagePull",
    "ImagePullBackOff",
    "InvalidImageName",
];

#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ContainerTrouble {
    pub(crate) container: String,
    pub(crate) restarts: u32,
    /// Why it does not run, such as `CrashLoopBackOff`.
    pub(crate) waiting: Option<String>,
    pub(crate) exit: Option<Exit>,
    /// Whether it has stopped or waits now. Otherwise it has only restarted.
    pub(crate) is_stopped: bool,
}

/// The last time that a container stopped.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Exit {
    pub(crate) code: u32,
    pub(crate) is_out_of_memory: bool,
    pub(crate) time: Option<Timestamp>,
}

impl ContainerTrouble {
    /// Returns the trouble of each container of a pod. Most pods have none.
    pub(super) fn of_pod(pod: &Value) -> Box<[Self]> {
        let statuses = STATUS_LISTS.iter().flat_map(|name| list(&pod["status"][name], ""));
        statuses.filter_map(Self::from_status).collect()
    }

    pub(in crate::model::inventory) fn from_status(status: &Value) -> Option<Self> {
        let waiting = text(status, "/state/waiting/reason");
        let is_waiting = !waiting.is_empty() && !STARTING.contains(&waiting);
        let restarts = count(status, "/restartCount").unwrap_or(0);

        // An init container that has done its work is no trouble, however often it had to try.
        let current = Exit::read(&status["state"]["terminated"]);
        let is_completed = current.as_ref().is_some_and(|exit| exit.code == 0);
        let is_stopped = is_waiting || current.is_some();
        if is_completed || (!is_stopped && restarts == 0) {
            return None;
        }

        Some(Self {
            container: text(status, "/name").to_owned(),
            restarts,
            waiting: is_waiting.then(|| waiting.to_owned()),
            exit: current.or_else(|| Exit::read(&status["lastState"]["terminated"])),
            is_stopped,
        })
    }

    pub(crate) fn is_out_of_memory(&self) -> bool {
        self.exit.as_ref().is_some_and(|exit| exit.is_out_of_memory)
    }
}

impl Exit {
    fn read(terminated: &Value) -> Option<Self> {
        Some(Self {
            code: count(terminated, "/exitCode")?,
            is_out_of_memory: terminated["reason"] == "OOMKilled",
            time: timestamp(terminated, "/finishedAt"),
        })
    }
}
