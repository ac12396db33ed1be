//! Waits for the cluster, and says for what, why, and how long that can take.

use std::time::Duration;

use anyhow::bail;
use tokio::time::{Instant, sleep};

use super::{Stop, Undeleter};
use crate::api::history::database_record::DatabaseRecord;
use crate::base::advice::command;
use crate::base::calendar::format_duration;
use crate::base::object::{Object, ObjectRef};
use crate::recover::undelete::found::is_going;

const POLL_INTERVAL: Duration = Duration::from_millis(300);
/// A wait that is shorter is not worth a line.
const SILENT_WAIT: Duration = Duration::from_secs(1);

/// What an object is waited for.
#[derive(Clone, Copy)]
pub(super) enum Goal {
    Deleted,
    Released,
    Available,
    Bound,
    Ready,
    Finished,
}

impl Goal {
    fn phrase(self) -> &'static str {
        match self {
            Self::Deleted => "to finish being deleted",
            Self::Released => "to be released",
            Self::Available => "to be available",
            Self::Bound => "to be bound",
            Self::Ready => "to be ready",
            Self::Finished => "to finish",
        }
    }

    fn explanation(self) -> &'static str {
        match self {
            Self::Deleted => {
                "no old member may run beside the new ones; one that waits for its clients takes minutes to stop, at most its pod's grace period"
            }
            Self::Released | Self::Available | Self::Bound => {
                "Kubernetes looks at each volume within about 15 seconds"
            }
            Self::Ready => {
                "it has to pull its image, attach its volumes and replay its log, which takes from seconds to many minutes"
            }
            Self::Finished => {
                "it has to pull its image and attach the volume, which takes up to a few minutes"
            }
        }
    }
}

impl Undeleter<'_, '_> {
    /// Waits until an object, or its absence, meets a condition, and returns it.
    pub(super) async fn wait_for(
        &self,
        object: &ObjectRef,
        goal: Goal,
        is_met: impl Fn(Option<&Object>) -> bool,
    ) -> anyhow::Result<Option<Object>> {
        let started = Instant::now();
        let limit = format_duration(self.args.timeout);
        let waiting = format!("waiting for {object} {}", goal.phrase());
        let mut shown_phase = None;
        loop {
            let current = self.get(object).await?;
            if is_met(current.as_ref()) {
                return Ok(current);
            }
            if started.elapsed() >= self.args.timeout {
                bail!(Stop(vec![
                    format!("Still {waiting} after {limit}. See why, and run this again:"),
                    self.session.line(&command!("kubectl describe").object(object)),
                ]));
            }
            if started.elapsed() > SILENT_WAIT {
                let phase = current
                    .as_ref()
                    .and_then(|stored| stored.value()["status"]["phase"].as_str())
                    .unwrap_or_default();
                if shown_phase.is_none() {
                    self.say(&format!("{waiting}, for up to {limit}: {}", goal.explanation()))?;
                }
                if !phase.is_empty() && shown_phase.as_deref() != Some(phase) {
                    self.say(&format!("  its phase: {phase}"))?;
                }
                shown_phase = Some(phase.to_owned());
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Waits until no old object of this name is left. Returns a new one, if there is one.
    pub(super) async fn wait_until_settled(
        &self,
        object: &ObjectRef,
        record: &DatabaseRecord,
    ) -> anyhow::Result<Option<Object>> {
        self.wait_for(object, Goal::Deleted, |stored| {
            stored.is_none_or(|stored| !is_going(stored, record))
        })
        .await
    }
}
