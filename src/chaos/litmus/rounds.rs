//! Rounds of the faults that delete pods repeatedly, and whether a round waits for the previous one.
//!
//! After each round, the fault sleeps for the interval. It then waits until every pod of the
//! victims' workloads that is not terminating is ready, and fails if one is not.

use std::time::Duration;

use serde_json::Value;

use super::engine::ENGINE;
use super::env::{Env, NumericVar};
use crate::base::object::Field;
use crate::chaos::{Experiment, Fault, FaultTarget, Overlap, Target, Unreadable};

/// Note for a random interval without a lower bound.
const RANDOM_INTERVAL_NOTE: &str = "with RANDOMNESS, a single number is the maximum wait and the minimum is 0; use a range such as 60-90 to set both";

/// The field below an experiment that only [`NO_WAIT_NOTE`] is about, and by which [`waits_for_recovery`] finds it.
pub(super) const WAIT_FIELD: &str = ".spec.components";

/// Note for rounds that do not wait.
pub(super) const NO_WAIT_NOTE: &str = "rounds do not wait for deleted pods to be replaced if CHAOS_INTERVAL can be 0, or if statusCheckTimeouts has a timeout below its delay";

/// An experiment's `statusCheckTimeouts`, in seconds. They override the `STATUS_CHECK_*` variables.
#[derive(Debug, Clone, Copy)]
pub(crate) struct StatusCheck {
    pub(super) timeout: i64,
    delay: i64,
}

impl StatusCheck {
    const DEFAULT: Self = Self { timeout: 180, delay: 2 };

    /// Reads the timeouts of the first experiment in the manifest of an engine.
    pub(crate) fn of_engine(engine: &Value) -> Self {
        let components = &engine["spec"]["experiments"][0]["spec"]["components"];
        Self::read(&Field::at("components", components)).unwrap_or(Self::DEFAULT)
    }

    /// Returns the time that Litmus takes to check `pods` healthy pods. It checks each one twice, and
    /// sleeps for the delay after every check.
    pub(crate) fn time_for(self, pods: u32) -> Duration {
        Duration::from_secs(self.delay.unsigned_abs()).saturating_mul(pods.saturating_mul(2))
    }

    /// Returns the time after which Litmus gives up on one check.
    pub(crate) fn limit(self) -> Duration {
        Duration::from_secs(self.timeout.unsigned_abs())
    }

    /// Reads the timeouts from an experiment's `components`. 0 selects the default.
    pub(super) fn read(components: &Field<'_>) -> Result<Self, Unreadable> {
        let timeouts = components.get("statusCheckTimeouts");
        let seconds = |name: &'static str, default: i64| {
            let value = timeouts.get(name).integer()?;
            Ok(value.filter(|it| *it != 0).unwrap_or(default))
        };
        Ok(Self {
            timeout: seconds("timeout", Self::DEFAULT.timeout)?,
            delay: seconds("delay", Self::DEFAULT.delay)?,
        })
    }

    /// Whether anything is checked. With `timeout / delay` at 0 attempts, every check passes.
    fn runs(self) -> bool {
        self.delay > 0 && self.timeout >= self.delay
    }
}

/// The rounds of a fault.
#[derive(Debug, Clone, Copy)]
pub(super) struct Rounds {
    /// Maximum number of rounds.
    pub(super) count: u32,
    /// Whether each round waits for the pods that have been created to replace its victims.
    pub(super) waits: bool,
}

impl Rounds {
    /// The rounds of a fault that selects once.
    pub(super) const ONE: Self = Self { count: 1, waits: false };

    /// Reads the rounds that start within `duration`.
    pub(super) fn read(
        env: &Env,
        duration: Duration,
        check: StatusCheck,
    ) -> Result<Self, Unreadable> {
        let interval = NumericVar::new("CHAOS_INTERVAL", 5).with_binary_default(10);
        let random = env.is_on("RANDOMNESS", false)?;
        let interval = if random { interval.ranged() } else { interval };
        let mut min_interval = env.number(interval)?.min;
        if random && !env.text(interval.name)?.contains('-') {
            env.note(interval.name, RANDOM_INTERVAL_NOTE);
            min_interval = 0;
        }
        let count = duration.as_secs().div_ceil(u64::from(min_interval).max(1));
        Ok(Self {
            count: u32::try_from(count).unwrap_or(u32::MAX).max(1),
            // Without an interval, the check may run before the replacement exists.
            waits: min_interval > 0 && check.runs(),
        })
    }
}

/// Whether a kind of workload replaces a pod as soon as it is terminating. A StatefulSet or a
/// DaemonSet does so only when the pod is gone, so there may be nothing to wait for.
pub(super) fn recreates_at_once(kind: &str) -> bool {
    let mut kinds = ["deployment", "deploymentconfig", "rollout"].into_iter();
    kinds.any(|it| it.eq_ignore_ascii_case(kind))
}

/// Whether the overlapping rounds of a ChaosEngine's fault do wait for each other, given the owner
/// kinds of the pods that a target selects. Releases before 3.0 wait only for pods with a label.
pub(crate) fn waits_for_recovery<'k, K: Iterator<Item = Option<&'k str>>>(
    experiment: &Experiment,
    fault: &Fault,
    owner_kinds: impl FnOnce(&Target) -> K,
) -> bool {
    let FaultTarget::Pods(target) = &fault.aim else {
        return false;
    };
    let object = &experiment.object;
    let mut notes = experiment.notes.iter();
    let mut queries = target.selection.queries.iter();
    fault.overlap != Overlap::AtMost(1)
        && (object.group.as_str(), object.kind.as_str()) == ENGINE
        && !notes.any(|note| note.field.strip_suffix(WAIT_FIELD) == Some(&fault.field))
        && queries.all(|it| !it.labels.is_empty() || it.names.is_some())
        && owner_kinds(target).all(|kind| kind.is_some_and(recreates_at_once))
}

/// Whether a manifest turns `RANDOMNESS` on, with which an interval is only a maximum.
pub(crate) fn has_random_interval(manifest: &Value) -> bool {
    match manifest {
        Value::Object(_) if manifest["name"] == "RANDOMNESS" => {
            manifest["value"].as_str().is_some_and(|value| value.starts_with(['1', 't', 'T']))
        }
        Value::Object(fields) => fields.values().any(has_random_interval),
        Value::Array(entries) => entries.iter().any(has_random_interval),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => false,
    }
}
