//! Measures the skew between the local clock and the API server's, from the write times in
//! `managedFields`.

use std::sync::{Mutex, PoisonError};

use jiff::{SignedDuration, Timestamp};

use crate::base::object::Object;
use crate::cluster::telemetry::metrics::{Family, metrics};

/// Skew above which a warning is logged. Above `MAX_SKEW`, no run starts.
const WARN_SKEW: SignedDuration = SignedDuration::from_secs(5);
pub(super) const MAX_SKEW: SignedDuration = SignedDuration::from_secs(30);

/// Resolution of the API server's timestamps.
const TIMESTAMP_RESOLUTION: SignedDuration = SignedDuration::from_secs(1);

/// Last measured offset of the local clock. Positive if it is ahead.
#[derive(Default)]
pub(super) struct ClockSkew(Mutex<Option<SignedDuration>>);

impl ClockSkew {
    /// Measures the skew from an object that this replica has just written.
    pub(super) fn record(&self, written: &Object, now: Timestamp) {
        let Some(ahead) = measure_skew(written, now) else {
            return;
        };
        metrics().set(Family::ClockSkew, &[], ahead.as_secs_f64());
        let mut last = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let notable = |it: SignedDuration| it.abs() > WARN_SKEW;
        if notable(ahead) && !last.is_some_and(notable) {
            tracing::warn!(%ahead, "detected clock skew between this replica and the API server");
        }
        *last = Some(ahead);
    }

    /// Returns how far the local clock is ahead, or `None` if that has not been measured.
    pub(super) fn ahead(&self) -> Option<SignedDuration> {
        *self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns how far `now` is ahead of the newest write of an object, beyond what the timestamp
/// resolution explains.
fn measure_skew(written: &Object, now: Timestamp) -> Option<SignedDuration> {
    let fields = written.root().get("metadata").get("managedFields");
    let fields = fields.items().ok()?;
    let times = fields.iter().filter_map(|it| it.get("time").string().ok()?);
    let newest = times.filter_map(|it| it.parse::<Timestamp>().ok()).max()?;
    let offset = now.duration_since(newest);
    let explained = offset.clamp(SignedDuration::ZERO, TIMESTAMP_RESOLUTION);
    Some(offset.saturating_sub(explained))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn skew_is_measured_from_the_newest_write() {
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "managedFields": [
                {"time": "2026-10-01T10:00:00Z"}, {"time": "2026-10-01T09:00:00Z"}, {}]}});
        let written = Object::new(value).unwrap();
        let seconds = |at: &str| {
            let ahead = measure_skew(&written, at.parse().unwrap());
            ahead.map(|it| it.as_secs())
        };
        assert_eq!(seconds("2026-10-01T10:00:00.9Z"), Some(0));
        assert_eq!(seconds("2026-10-01T10:00:41Z"), Some(40));
        assert_eq!(seconds("2026-10-01T09:59:20Z"), Some(-40));
        let skew = ClockSkew::default();
        assert_eq!(skew.ahead(), None);
        skew.record(&written, "2026-10-01T10:00:41Z".parse().unwrap());
        assert_eq!(skew.ahead(), Some(SignedDuration::from_secs(40)));
    }
}
