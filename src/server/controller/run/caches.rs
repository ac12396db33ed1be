//! The watched ExperimentRuns, SanctionedExperiments and EmergencyStops.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use kube::Client;

use super::emergency_stop::Stops;
use crate::base::object::Object;
use crate::cluster::k8s::stored_runs::{EMERGENCY_STOP, StoredRun};
use crate::cluster::k8s::watch::{Mirror, Objects};
use crate::run::sanctioned::KIND;
use crate::run::sanctioned::RUN_KIND;

/// Interval at which EmergencyStops are listed while a fault may be in effect, so that a stop takes
/// effect even if the watch is silent.
pub(crate) const STOP_POLL_INTERVAL: Duration = Duration::from_secs(2);

/// A cached object, and the run that it parses to.
type ParsedRun = (Arc<Object>, Option<Arc<StoredRun>>);

pub(crate) struct RunCaches {
    pub(crate) runs: Mirror,
    pub(crate) experiments: Mirror,
    pub(crate) stops: Mirror,
    /// The runs of the last snapshot by UID, so that only changed ones are parsed again.
    parsed: Mutex<BTreeMap<String, ParsedRun>>,
}

/// The ExperimentRuns and EmergencyStops at one point in time.
pub(crate) struct RunSnapshot {
    pub(crate) runs: Vec<Arc<StoredRun>>,
    pub(crate) stops: Stops,
}

/// Runs by the namespace and name of their experiment, newest first.
pub(super) struct RunIndex<'s>(BTreeMap<&'s str, BTreeMap<&'s str, Vec<&'s StoredRun>>>);

impl<'s> RunIndex<'s> {
    pub(super) fn of(&self, experiment: &Object) -> &[&'s StoredRun] {
        let reference = experiment.reference();
        self.0
            .get(&*reference.namespace)
            .and_then(|names| names.get(&*reference.name))
            .map_or(&[], Vec::as_slice)
    }
}

impl RunSnapshot {
    pub(super) fn by_experiment(&self) -> RunIndex<'_> {
        let mut runs: Vec<&StoredRun> = self.runs.iter().map(Arc::as_ref).collect();
        runs.sort_by_cached_key(|run| std::cmp::Reverse((run.created(), run.name().to_owned())));
        let mut index = RunIndex(BTreeMap::new());
        for run in runs {
            index
                .0
                .entry(run.namespace())
                .or_default()
                .entry(&run.spec.experiment)
                .or_default()
                .push(run);
        }
        index
    }
}

impl RunCaches {
    pub(super) fn new(client: &Client) -> Self {
        Self {
            runs: Mirror::new(client.clone(), RUN_KIND, "experimentruns"),
            experiments: Mirror::new(client.clone(), KIND, "sanctionedexperiments"),
            stops: Mirror::new(client.clone(), EMERGENCY_STOP, "emergencystops"),
            parsed: Mutex::default(),
        }
    }

    /// Keeps the caches current until cancelled.
    pub(super) async fn run(&self) {
        tokio::join!(self.runs.run(), self.experiments.run(), self.stops.run());
    }

    /// Returns the cached runs and stops, or `None` until both have been listed.
    pub(crate) fn snapshot(&self) -> Option<RunSnapshot> {
        Some(RunSnapshot {
            runs: self.parse(self.runs.last_known()?),
            stops: self.stops.objects()?,
        })
    }

    /// Lists the runs and stops from the API server.
    pub(super) async fn fresh_snapshot(&self) -> Result<RunSnapshot, String> {
        let (runs, stops) = tokio::try_join!(self.runs.refresh(), self.stops.refresh())?;
        Ok(RunSnapshot { runs: self.parse(runs), stops: Ok(stops) })
    }

    fn parse(&self, objects: Objects) -> Vec<Arc<StoredRun>> {
        let mut parsed = self.parsed.lock().unwrap_or_else(PoisonError::into_inner);
        let mut before = std::mem::take(&mut *parsed);
        for object in objects {
            let uid = object.uid().unwrap_or_default().to_owned();
            let known = before.remove(&uid).filter(|it| Arc::ptr_eq(&it.0, &object));
            let entry = known.unwrap_or_else(|| {
                let name = object.reference().to_string();
                let run = StoredRun::read(Arc::clone(&object));
                let run = run.inspect_err(|error| {
                    tracing::error!(name, error, "failed to parse ExperimentRun");
                });
                (object, run.ok().map(Arc::new))
            });
            parsed.insert(uid, entry);
        }
        parsed.values().filter_map(|it| it.1.clone()).collect()
    }
}
