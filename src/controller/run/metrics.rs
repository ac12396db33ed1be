//! Prometheus metrics of sanctioned experiments. `telemetry::metrics` defines the series; this
//! module passes it the current objects and their transitions.

use std::collections::BTreeSet;

use super::control_loop::Seen;
use super::sweep::Left;
use super::{Scheduler, Who};
use crate::inventory::{Backup, Inventory};
use crate::k8s::stored_runs::{Open, Stored, created};
use crate::k8s::{run_target, stored_runs};
use crate::object::Object;
use crate::run::disaster::SCENARIO;
use crate::run::observed::Observed;
use crate::run::spec::sanctioned::{SanctionedExperimentSpec, SanctionedExperimentStatus};
use crate::run::spec::status::{ExperimentRunStatus, PhaseWord};
use crate::telemetry::metrics::gauges::{Kept, Standing, Target, standing, stops};
use crate::telemetry::metrics::runs::{Change, counted, ticked};
use crate::telemetry::metrics::{Family, Sample, Whose, gauges, metrics, zero_init};
use crate::telemetry::traces;

/// Records the metrics and trace spans for a status transition of a run, after the status is
/// stored.
pub(super) fn count(run: &Stored, after: &ExperimentRunStatus) {
    let whose = kept(run).whose();
    let name = run.object.reference().to_string();
    let said = [
        ("run", name.as_str()),
        ("experiment", whose.experiment.as_str()),
        ("database", whose.database.as_str()),
        ("fault", whose.fault.as_str()),
    ];
    traces::run((run.uid(), run.created()), &said, (&run.status, after));
    let change = Change {
        whose: &whose,
        made: run.created(),
        before: &run.status,
        after,
    };
    metrics().tell(&counted(&change));
}

/// Records the tick metrics of an experiment, after its status is stored.
pub(super) fn count_ticks(
    experiment: &Object,
    before: &SanctionedExperimentStatus,
    after: &SanctionedExperimentStatus,
) {
    let it = experiment.reference();
    metrics().tell(&ticked((&it.namespace, &it.name), before, after));
}

/// Publishes the number of leftover objects, by kind.
pub(super) fn orphans(left: &Left) {
    let one = |(kind, count): (&String, &u32)| Sample {
        family: Family::Orphans,
        labels: vec![kind.clone()],
        number: f64::from(*count),
    };
    let told: Vec<Sample> = left.iter().map(one).collect();
    metrics().replace(&[Family::Orphans], &told);
}

/// Initializes all counters to zero. Every replica does this, because any of them may end a run.
pub(super) fn introduce(experiments: &[Object], seen: &Seen) {
    metrics().tell(&zero_init::of_all());
    let mut there = BTreeSet::new();
    for object in experiments {
        let whose = whose(object, spec(object).as_ref());
        metrics().tell(&zero_init::of(&whose));
        there.insert((whose.namespace, whose.experiment));
    }
    let runs = seen.runs.iter();
    there.extend(runs.map(|run| (run.namespace().to_owned(), run.spec.experiment.clone())));
    metrics().keep(&there);
}

impl Scheduler {
    /// Publishes the gauges of experiments, runs and EmergencyStops.
    pub(super) fn tell_standing(&self, experiments: &[Object], seen: &Seen) {
        let inventory = self.outlook.view((self.now)()).inventory;
        let experiments = experiments.iter().map(|it| stands(it, &inventory));
        let experiments: Vec<Standing> = experiments.collect();
        let mut runs: Vec<&Stored> = seen.runs.iter().collect();
        runs.sort_by_key(|run| std::cmp::Reverse(run.created()));
        let kept: Vec<Kept<'_>> = runs.into_iter().map(kept).collect();
        let made = seen.stops.as_ref().ok();
        let made = made.map(|all| all.iter().filter_map(created).collect::<Vec<_>>());
        let mut told = standing(&experiments, &kept);
        told.extend(stops(made.as_deref()));
        metrics().replace(gauges::FAMILIES, &told);
        metrics().keep_runs(|namespace, name| {
            let mut open = kept
                .iter()
                .filter(|it| it.status.phase != PhaseWord::Closed);
            open.any(|it| (it.namespace, it.name) == (namespace, name))
        });
    }

    /// Publishes the probe metrics of a run. Only the leader runs probes.
    pub(super) fn tell_probes(&self, open: &Open, seen: &Observed, who: Who) {
        if who == Who::Leader {
            let whose = kept(&open.stored).whose();
            let news = self.prober.news(&open.run.uid);
            metrics().tell_probes((&whose, &open.run.name), &seen.probes, &news);
        }
    }
}

fn kept(run: &Stored) -> Kept<'_> {
    Kept {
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

fn whose(object: &Object, spec: Option<&SanctionedExperimentSpec>) -> Whose {
    let it = object.reference();
    Whose::of((&it.namespace, &it.name), spec)
}

fn stands(object: &Object, inventory: &Inventory) -> Standing {
    let spec = spec(object);
    let place = &object.reference().namespace;
    Standing {
        whose: whose(object, spec.as_ref()),
        made: created(object).unwrap_or_default(),
        suspended: spec.as_ref().is_some_and(|it| it.suspend),
        scenario: object.annotation(SCENARIO).map(str::to_owned),
        status: stored_runs::status(object),
        target: spec.and_then(|spec| target(&spec, place, inventory)),
    }
}

fn target(
    spec: &SanctionedExperimentSpec,
    namespace: &str,
    inventory: &Inventory,
) -> Option<Target> {
    let id = run_target::find(spec, namespace, inventory).ok()?;
    let group = inventory.group(id);
    let members = group.members.iter();
    let healthy = members.filter(|id| inventory.pod(**id).healthy).count();
    let database = group.database.as_deref();
    Some(Target {
        healthy: u32::try_from(healthy).unwrap_or(u32::MAX),
        minimum: run_target::minimum(spec, group),
        desired: group.size,
        lag: database.and_then(|it| it.lag).map(|it| it.as_secs_f64()),
        backup: database.and_then(|it| match it.backup {
            Backup::At(finished) => Some(finished),
            Backup::Never | Backup::Unknown(_) => None,
        }),
    })
}
