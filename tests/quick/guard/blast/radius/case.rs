//! Random cases, and shrinking of failing ones.

use std::sync::Arc;

use fastrand::Rng;
use firebreak::chaos::Experiment;
use firebreak::model::inventory::{ActiveExperiment, Inventory};

use super::cluster::RandomCluster;
use super::faults;

/// A live experiment. Its records are pod names and may contain duplicates.
#[derive(Debug, Clone)]
pub(super) struct LiveExperiment {
    experiment: Experiment,
    records: Option<Vec<(String, String)>>,
}

/// A cluster and its live experiments.
#[derive(Debug, Clone)]
pub(super) struct Scenario {
    pub(super) cluster: RandomCluster,
    pub(super) live: Vec<LiveExperiment>,
}

impl Scenario {
    /// Generates a random scenario and its inventory.
    pub(super) fn random(rng: &mut Rng) -> (Self, Inventory) {
        let (cluster, inventory) = RandomCluster::random(rng);
        let live = [0, 0, 1, 1, 2][rng.usize(..5)];
        let live = (0..live).map(|_| LiveExperiment::random(rng, &inventory)).collect();
        let scenario = Self { cluster, live };
        let inventory = scenario.with_live(inventory);
        (scenario, inventory)
    }

    pub(super) fn inventory(&self) -> Inventory {
        self.with_live(self.cluster.inventory())
    }

    /// Adds the live experiments to `inventory`.
    fn with_live(&self, inventory: Inventory) -> Inventory {
        let live = self.live.iter().map(|live| live.active(&inventory)).collect();
        inventory.with_active(live)
    }

    fn simpler(&self) -> Vec<Self> {
        let objects = (0..self.cluster.world.objects.len()).map(|at| {
            let mut smaller = self.clone();
            smaller.cluster.world.objects.remove(at);
            smaller
        });
        let live = (0..self.live.len()).map(|at| {
            let mut smaller = self.clone();
            smaller.live.remove(at);
            smaller
        });
        objects.chain(live).collect()
    }
}

impl LiveExperiment {
    fn random(rng: &mut Rng, inventory: &Inventory) -> Self {
        let experiment = faults::experiment(rng, 2);
        let name = |rng: &mut Rng| {
            let pod = inventory.pods().nth(rng.usize(..inventory.pods().len()));
            pod.map(|(_, pod)| (pod.namespace.to_string(), pod.name.to_string()))
        };
        let records = rng.bool().then(|| (0..rng.usize(..4)).filter_map(|_| name(rng)).collect());
        Self { experiment, records }
    }

    fn active(&self, inventory: &Inventory) -> ActiveExperiment {
        let find = |(namespace, name): &(String, String)| inventory.find_pod(namespace, name);
        let records = self.records.as_ref();
        ActiveExperiment {
            experiment: Arc::new(self.experiment.clone()),
            records: records.map(|names| names.iter().filter_map(find).collect()),
            started: None,
            workflow: None,
        }
    }
}

/// A scenario and the experiment to measure in it.
#[derive(Debug, Clone)]
pub(super) struct Case {
    pub(super) scenario: Scenario,
    pub(super) experiment: Experiment,
}

impl Case {
    /// Shrinks the case by removing one element at a time for as long as it still fails.
    pub(super) fn shrink(mut self, fails: impl Fn(&Self) -> bool) -> Self {
        while let Some(smaller) = self.simpler().into_iter().find(|smaller| fails(smaller)) {
            self = smaller;
        }
        self
    }

    fn simpler(&self) -> Vec<Self> {
        let faults = (0..self.experiment.faults.len()).map(|at| {
            let mut smaller = self.clone();
            smaller.experiment.faults.remove(at);
            smaller
        });
        let scenarios = self
            .scenario
            .simpler()
            .into_iter()
            .map(|scenario| Self { scenario, experiment: self.experiment.clone() });
        faults.chain(scenarios).collect()
    }

    /// Describes the case in enough detail to reproduce it.
    pub(super) fn describe(&self) -> String {
        let objects = self.scenario.cluster.world.objects.iter();
        let objects: Vec<String> = objects.map(ToString::to_string).collect();
        format!(
            "{}\n{:?}\nlive: {:?}\n{:?}",
            objects.join("\n"),
            self.scenario.cluster.origin,
            self.scenario.live,
            self.experiment.faults
        )
    }
}
