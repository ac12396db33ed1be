//! Random cases, and shrinking of failing ones.

use std::sync::Arc;

use fastrand::Rng;
use firebreak::fault::Experiment;
use firebreak::inventory::{Active, Inventory};

use super::faults;
use super::world::World;

/// A live experiment. Its records are pod names and may contain duplicates.
#[derive(Debug, Clone)]
pub(super) struct Live {
    experiment: Experiment,
    records: Option<Vec<(String, String)>>,
}

/// A cluster and its live experiments.
#[derive(Debug, Clone)]
pub(super) struct Scene {
    pub(super) world: World,
    pub(super) live: Vec<Live>,
}

impl Scene {
    /// Generates a random scenario and its inventory.
    pub(super) fn random(rng: &mut Rng) -> (Self, Inventory) {
        let (world, inventory) = World::random(rng);
        let live = [0, 0, 1, 1, 2][rng.usize(..5)];
        let live = (0..live).map(|_| Live::random(rng, &inventory)).collect();
        let scene = Self { world, live };
        let inventory = scene.in_it(inventory);
        (scene, inventory)
    }

    pub(super) fn inventory(&self) -> Inventory {
        self.in_it(self.world.inventory())
    }

    /// Adds the live experiments to `inventory`.
    fn in_it(&self, inventory: Inventory) -> Inventory {
        let live = self
            .live
            .iter()
            .map(|live| live.active(&inventory))
            .collect();
        inventory.with_active(live)
    }

    fn simpler(&self) -> Vec<Self> {
        let objects = (0..self.world.objects.len()).map(|at| {
            let mut less = self.clone();
            less.world.objects.remove(at);
            less
        });
        let live = (0..self.live.len()).map(|at| {
            let mut less = self.clone();
            less.live.remove(at);
            less
        });
        objects.chain(live).collect()
    }
}

impl Live {
    fn random(rng: &mut Rng, inventory: &Inventory) -> Self {
        let experiment = faults::experiment(rng, 2);
        let name = |rng: &mut Rng| {
            let pod = inventory.pods().nth(rng.usize(..inventory.pods().len()));
            pod.map(|(_, pod)| (pod.namespace.to_string(), pod.name.to_string()))
        };
        let records = rng
            .bool()
            .then(|| (0..rng.usize(..4)).filter_map(|_| name(rng)).collect());
        Self {
            experiment,
            records,
        }
    }

    fn active(&self, inventory: &Inventory) -> Active {
        let find = |(place, name): &(String, String)| inventory.find_pod(place, name);
        let records = self.records.as_ref();
        Active {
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
    pub(super) scene: Scene,
    pub(super) experiment: Experiment,
}

impl Case {
    /// Shrinks the case by removing one element at a time for as long as it still fails.
    pub(super) fn shrink(mut self, fails: impl Fn(&Self) -> bool) -> Self {
        while let Some(less) = self.simpler().into_iter().find(|less| fails(less)) {
            self = less;
        }
        self
    }

    fn simpler(&self) -> Vec<Self> {
        let faults = (0..self.experiment.faults.len()).map(|at| {
            let mut less = self.clone();
            less.experiment.faults.remove(at);
            less
        });
        let scenes = self.scene.simpler().into_iter().map(|scene| Self {
            scene,
            experiment: self.experiment.clone(),
        });
        faults.chain(scenes).collect()
    }

    /// Describes the case in enough detail to reproduce it.
    pub(super) fn told(&self) -> String {
        let objects = self.scene.world.objects.iter();
        let objects: Vec<String> = objects.map(|it| it.value().to_string()).collect();
        format!(
            "{}\n{:?}\nlive: {:?}\n{:?}",
            objects.join("\n"),
            self.scene.world.origin,
            self.scene.live,
            self.experiment.faults
        )
    }
}
