//! Prometheus metrics of sanctioned experiments. `telemetry::metrics` defines the series; this
//! module passes it the current objects and their transitions.

use std::collections::BTreeSet;
use std::sync::Arc;

use jiff::Timestamp;

use super::caches::RunSnapshot;
use super::sweep::LeftoverCounts;
use super::{ReplicaRole, Scheduler};
use crate::api::experiment::sanctioned::{SanctionedExperimentSpec, SanctionedExperimentStatus};
use crate::api::experiment::status::{ExperimentRunStatus, RunPhase};
use crate::base::object::Object;
use crate::cluster::k8s::stored_runs;
use crate::cluster::k8s::stored_runs::{LoadedRun, StoredRun, created};
use crate::cluster::telemetry::metrics::gauges::{
    ExperimentGaugeInput, RunGaugeInput, TargetGaugeInput, emergency_stop_gauges, experiment_gauges,
};
use crate::cluster::telemetry::metrics::runs::{RunStatusChange, change_samples, tick_samples};
use crate::cluster::telemetry::metrics::{
    ExperimentLabels, Family, Sample, gauges, metrics, zero_init,
};
use crate::cluster::telemetry::traces;
use crate::model::assessment::Assessment;
use crate::model::inventory::Inventory;
use crate::run::disaster::SCENARIO;
use crate::run::observed::Observed;
use crate::run::target;

/// Records the metrics and trace spans for a status transition of a run, after the status is
/// stored.
pub(super) fn record_transition(run: &StoredRun, after: &ExperimentRunStatus) {
    let labels = gauge_run(run).labels();
    let name = run.object.reference().to_string();
    let attributes = [
        ("run", name.as_str()),
        ("experiment", labels.experiment.as_str()),
        ("database", labels.database.as_str()),
        ("fault", labels.fault.as_str()),
    ];
    traces::trace_run(run.uid(), run.created(), &attributes, &run.status, after);
    let change =
        RunStatusChange { whose: &labels, made: run.created(), before: &run.status, after };
    let samples = change_samples(&change);
    metrics().record(&samples);
    let is_missed = samples.iter().any(|sample| {
        sample.family == Family::Faults
            && sample.labels.last().is_some_and(|outcome| outcome != "Confirmed")
    });
    // Only a failure adds a series with the name of a pod, so their number stays small.
    for pod in after.pinned.iter().flatten().filter(|_| is_missed) {
        metrics().count(Family::MissedTargets, &[&pod.namespace, &pod.name, &labels.fault]);
    }
}

/// Records the tick metrics of an experiment, after its status is stored.
pub(super) fn record_ticks(
    experiment: &Object,
    before: &SanctionedExperimentStatus,
    after: &SanctionedExperimentStatus,
) {
    let it = experiment.reference();
    metrics().record(&tick_samples((&it.namespace, &it.name), before, after));
}

/// Publishes the number of leftover objects, by kind.
pub(super) fn record_orphans(leftovers: &LeftoverCounts) {
    let one = |(kind, count): (&String, &u32)| Sample {
        family: Family::Orphans,
        labels: vec![kind.clone()],
        number: f64::from(*count),
    };
    let samples: Vec<Sample> = leftovers.iter().map(one).collect();
    metrics().replace(&[Family::Orphans], &samples);
}

/// Leaves out a suite's experiments that have no runs, which would use up the limit on series.
fn exported<'a>(
    experiments: &'a [Arc<Object>],
    snapshot: &'a RunSnapshot,
) -> impl Iterator<Item = &'a Arc<Object>> {
    let index = snapshot.by_experiment();
    experiments.iter().filter(move |object| {
        crate::run::suite::owner_of(object).is_none() || !index.of(object).is_empty()
    })
}

/// Initializes all counters to zero. Every replica does this, because any of them may end a run.
pub(super) fn init_metrics(experiments: &[Arc<Object>], snapshot: &RunSnapshot) {
    metrics().record(&zero_init::global_zeros());
    let mut existing = BTreeSet::new();
    for object in exported(experiments, snapshot) {
        let labels = experiment_labels(object, spec(object).as_ref());
        metrics().record(&zero_init::experiment_zeros(&labels));
        existing.insert((labels.namespace, labels.experiment));
    }
    let runs = snapshot.runs.iter();
    existing.extend(runs.map(|run| (run.namespace().to_owned(), run.spec.experiment.clone())));
    metrics().retain_experiments(&existing);
}

impl Scheduler {
    /// Publishes the gauges of experiments, runs and EmergencyStops.
    pub(super) fn record_gauges(&self, experiments: &[Arc<Object>], snapshot: &RunSnapshot) {
        let inventory = self.views.view((self.now)()).inventory;
        let experiments = exported(experiments, snapshot)
            .map(|it| gauge_experiment(it, &inventory, (self.now)()));
        let experiments: Vec<ExperimentGaugeInput> = experiments.collect();
        let mut runs: Vec<&StoredRun> = snapshot.runs.iter().map(Arc::as_ref).collect();
        runs.sort_by_key(|run| std::cmp::Reverse(run.created()));
        let gauge_runs: Vec<RunGaugeInput<'_>> = runs.into_iter().map(gauge_run).collect();
        let stop_times = snapshot.stops.as_ref().ok();
        let stop_times =
            stop_times.map(|all| all.iter().filter_map(|it| created(it)).collect::<Vec<_>>());
        let mut samples = experiment_gauges(&experiments, &gauge_runs);
        samples.extend(emergency_stop_gauges(stop_times.as_deref()));
        metrics().replace(gauges::FAMILIES, &samples);
        metrics().retain_runs(|namespace, name| {
            let mut open_runs = gauge_runs.iter().filter(|it| it.status.phase != RunPhase::Closed);
            open_runs.any(|it| (it.namespace, it.name) == (namespace, name))
        });
    }

    /// Publishes the probe metrics of a run. Only the leader runs probes.
    pub(super) fn record_probes(&self, loaded: &LoadedRun, observed: &Observed, role: ReplicaRole) {
        if role == ReplicaRole::Leader {
            let labels = gauge_run(&loaded.stored).labels();
            let updates = self.prober.take_traffic_delta(&loaded.run.uid);
            metrics().record_probes((&labels, &loaded.run.name), &observed.probes, &updates);
        }
    }
}

fn gauge_run(run: &StoredRun) -> RunGaugeInput<'_> {
    RunGaugeInput {
        namespace: run.namespace(),
        name: run.name(),
        spec: &run.spec,
        status: &run.status,
    }
}

/// Returns the spec of an experiment, if it can be parsed.
fn spec(object: &Object) -> Option<SanctionedExperimentSpec> {
    let spec = object.value().get("spec").cloned();
    serde_json::from_value(spec?).ok()
}

fn experiment_labels(object: &Object, spec: Option<&SanctionedExperimentSpec>) -> ExperimentLabels {
    let it = object.reference();
    ExperimentLabels::new(&it.namespace, &it.name, spec)
}

fn gauge_experiment(
    object: &Object,
    inventory: &Inventory,
    now: Timestamp,
) -> ExperimentGaugeInput {
    let spec = spec(object);
    let namespace = &object.reference().namespace;
    ExperimentGaugeInput {
        whose: experiment_labels(object, spec.as_ref()),
        made: created(object).unwrap_or_default(),
        suspended: spec.as_ref().is_some_and(|it| it.suspend),
        scenario: object.annotation(SCENARIO).map(str::to_owned),
        status: stored_runs::status(object),
        target: spec.and_then(|spec| target(&spec, namespace, inventory, now)),
    }
}

fn target(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
    now: Timestamp,
) -> Option<TargetGaugeInput> {
    let id = target::find(spec, namespace, inventory).ok()?;
    let group = inventory.group(id);
    let members = group.members.iter();
    let healthy = members.filter(|id| inventory.pod(**id).healthy).count();
    let database = group.database.as_deref();
    Some(TargetGaugeInput {
        healthy: u32::try_from(healthy).unwrap_or(u32::MAX),
        minimum: target::min_healthy(spec, group),
        desired: group.size,
        lag: database.and_then(|it| it.lag).map(|it| it.as_secs_f64()),
        backup: Assessment::of(inventory, group, now)
            .and_then(|database| database.backed_up_at().or(database.last_recorded())),
    })
}
