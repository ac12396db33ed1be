//! What each backup would outlive: only what its own store and its key do.

use std::net::Ipv4Addr;
use std::time::Duration;

use super::{Assessment, Backup};
use crate::model::inventory::{BackupSource, BackupStore, Definition, PodId, RestorePoint};
use crate::operators::DatabaseOperator;

/// An event that destroys a database.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Loss {
    /// The deletion of its custom resource or workload.
    Resource,
    Namespace,
    /// The loss of the Kubernetes cluster, in which no finalizer runs.
    Cluster,
}

impl Loss {
    pub(crate) const ALL: [Self; 3] = [Self::Resource, Self::Namespace, Self::Cluster];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Resource => "resource",
            Self::Namespace => "namespace",
            Self::Cluster => "cluster",
        }
    }
}

/// Whether a backup outlives each [`Loss`].
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Survival([Option<Threat>; 3]);

#[derive(Debug, Clone, PartialEq, Eq)]
struct Threat {
    is_certain: bool,
    cause: String,
}

/// Where the stores of a database's backups are.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Placement {
    /// At least one is outside the cluster.
    Outside,
    /// All are in the cluster, in these pods, or in unknown ones if there are none.
    Inside(Vec<PodId>),
    /// This address of one has a variable.
    Variable(String),
    Unknown,
}

impl Survival {
    /// Returns that of a backup which goes with this loss and all larger ones.
    fn lost_with(first: Loss, cause: &str) -> Self {
        Self::threatened(|loss| loss >= first, true, cause)
    }

    fn unknown_from(first: Loss, cause: &str) -> Self {
        Self::threatened(|loss| loss >= first, false, cause)
    }

    /// Returns that of a backup which a finalizer deletes with the resource or the namespace.
    fn deleted_with(first: Loss, cause: &str) -> Self {
        Self::threatened(|loss| (first..Loss::Cluster).contains(&loss), true, cause)
    }

    fn threatened(applies: impl Fn(Loss) -> bool, is_certain: bool, cause: &str) -> Self {
        Self(
            Loss::ALL
                .map(|loss| applies(loss).then(|| Threat { is_certain, cause: cause.to_owned() })),
        )
    }

    /// Returns that of a backup which needs both.
    fn and(mut self, other: Self) -> Self {
        for (own, other) in self.0.iter_mut().zip(other.0) {
            if own.is_none() || other.as_ref().is_some_and(|threat| threat.is_certain) {
                *own = other;
            }
        }
        self
    }

    /// Returns that of a backup which is in one of two stores.
    fn either(mut self, other: Self) -> Self {
        for (own, other) in self.0.iter_mut().zip(other.0) {
            let is_certain =
                own.iter().zip(&other).any(|(own, other)| own.is_certain && other.is_certain);
            *own = own.take().or(other).map(|threat| Threat { is_certain, ..threat });
        }
        self
    }

    /// Returns `None` if it is unknown.
    pub(crate) fn outlives(&self, loss: Loss) -> Option<bool> {
        self.0[loss as usize]
            .as_ref()
            .map_or(Some(true), |threat| threat.is_certain.then_some(false))
    }

    /// Says why the backup is not known to outlive a loss.
    pub(crate) fn cause(&self, loss: Loss) -> Option<&str> {
        Some(&self.0[loss as usize].as_ref()?.cause)
    }

    /// Returns the smallest loss that the backup is not known to outlive.
    pub(crate) fn first_threat(&self) -> Option<Loss> {
        Loss::ALL.into_iter().find(|loss| self.outlives(*loss) != Some(true))
    }

    /// Orders from safe to lost.
    fn danger(&self, loss: Loss) -> Option<bool> {
        self.0[loss as usize].as_ref().map(|threat| threat.is_certain)
    }
}

impl<'a> Assessment<'a> {
    /// Returns the newest of the backups that have the best chance to outlive a loss.
    pub(crate) fn best_against(self, loss: Loss) -> Option<(Backup<'a>, Survival)> {
        let all = self.backups().map(|backup| (backup, self.survival(backup.point)));
        all.min_by_key(|(_, survival)| survival.danger(loss))
    }

    /// Returns the losses that any of its recent backups would outlive, or any of the others if none is recent.
    pub(crate) fn best_survival(self, max_age: Duration) -> Option<Survival> {
        let has_recent = self.backups().next()?.age <= max_age;
        let backups = self.backups().filter(|backup| !has_recent || backup.age <= max_age);
        let all: Vec<Survival> = backups.map(|backup| self.survival(backup.point)).collect();
        Some(Survival(Loss::ALL.map(|loss| {
            all.iter().min_by_key(|survival| survival.danger(loss))?.0[loss as usize].clone()
        })))
    }

    pub(crate) fn survival(self, point: &RestorePoint) -> Survival {
        let elsewhere = |cause| Survival::unknown_from(Loss::Namespace, cause);
        let first = |is_owned: bool| if is_owned { Loss::Resource } else { Loss::Namespace };
        let of_data = match &point.source {
            BackupSource::Operator => self.survival_in(&point.store),
            BackupSource::Finalized { name, is_owned } => {
                self.survival_in(&point.store).and(Survival::deleted_with(
                    first(*is_owned),
                    &format!("a finalizer of the Backup object {name} deletes the data with it"),
                ))
            }
            BackupSource::Snapshot { name, is_owned, is_retained, .. } => {
                let of_object = match is_retained {
                    Some(true) => Survival::default(),
                    Some(false) => Survival::deleted_with(
                        first(*is_owned),
                        &format!(
                            "VolumeSnapshot {name} goes with it, and its class has deletionPolicy: Delete"
                        ),
                    ),
                    None => Survival::unknown_from(
                        first(*is_owned),
                        &format!("the deletionPolicy of VolumeSnapshot {name} is unknown"),
                    ),
                };
                of_object.and(Survival::unknown_from(
                    Loss::Cluster,
                    "a snapshot stays in the storage system of its volume",
                ))
            }
            BackupSource::Tool(tool) => Survival::unknown_from(
                Loss::Cluster,
                &format!("{tool}'s storage may be in this cluster"),
            ),
            BackupSource::Repository => {
                elsewhere("the address and password of its repository are in the namespace")
            }
            BackupSource::CronJob
                if matches!(point.store, BackupStore::Server(_) | BackupStore::External) =>
            {
                self.survival_in(&point.store)
            }
            BackupSource::CronJob | BackupSource::Declared => {
                elsewhere("nothing says where it is stored")
            }
        };
        let of_key = point.key.as_ref().map(|key| {
            let cause = format!("it is encrypted, and its key in {} would be lost", key.holder);
            Survival::lost_with(first(key.is_owned), &cause)
        });
        of_key.unwrap_or_default().and(of_data)
    }

    /// Whether a backup that is taken now would outlive a loss.
    pub(crate) fn next_would_outlive(
        self,
        source: BackupSource,
        store: BackupStore,
        loss: Loss,
    ) -> bool {
        if source.is_operators() && self.configured_stores().next().is_none() {
            return false;
        }
        let earlier = self.facts().points.iter().find(|point| point.store == store);
        let key = earlier.and_then(|point| point.key.clone());
        let next =
            RestorePoint { store, key, ..RestorePoint::new(String::new(), self.now, source) };
        self.survival(&next).outlives(loss) == Some(true)
    }

    /// Returns the backups that are the newest, or the best against some loss.
    pub(crate) fn relied_on(self) -> impl Iterator<Item = Backup<'a>> {
        let best = Loss::ALL.into_iter().filter_map(move |loss| self.best_against(loss));
        self.backups().take(1).chain(best.map(|(backup, _)| backup))
    }

    /// Whether a backup that counts is known not to be on the claim of a repository or a CronJob.
    pub(crate) fn has_backup_outside(self, claim: &str) -> bool {
        self.backups().any(|backup| match &backup.point.store {
            BackupStore::Volume(repository) => !claim.ends_with(repository),
            BackupStore::Unnamed | BackupStore::Unknown => {
                !backup.point.source.is_operators() && backup.point.source != BackupSource::CronJob
            }
            BackupStore::Server(_) | BackupStore::External => true,
        })
    }

    /// Returns what a backup in one of the operator's stores would outlive.
    pub(super) fn survival_in(self, store: &BackupStore) -> Survival {
        let resource = self.definition().and_then(|definition| definition.resource.as_deref());
        let operator = DatabaseOperator::of_kind(&self.group.kind);
        let unknown =
            || Survival::unknown_from(Loss::Namespace, "no object that was read names its store");
        let survival = match store {
            BackupStore::Unnamed => self
                .configured_stores()
                .map(|store| self.survival_in(&store))
                .reduce(Survival::either)
                .unwrap_or_else(unknown),
            BackupStore::Unknown => unknown(),
            BackupStore::Volume(_)
                if operator
                    .is_some_and(|operator| (operator.data.deletes_repositories)(resource)) =>
            {
                Survival::lost_with(Loss::Resource, "its repository is a volume that goes with it")
            }
            BackupStore::Volume(_) => {
                Survival::lost_with(Loss::Namespace, "its store is a volume in the namespace")
            }
            BackupStore::Server(url) => self.survival_at(url),
            BackupStore::External => Survival::default(),
        };
        let Some(finalizer) = resource.and_then(DatabaseOperator::repository_finalizer_of) else {
            return survival;
        };
        let cause = format!("its finalizer {finalizer} empties the repositories");
        survival.and(Survival::deleted_with(Loss::Resource, &cause))
    }

    pub(crate) fn configured_stores(self) -> impl Iterator<Item = BackupStore> {
        let stores = self.definition().map(Definition::stores).unwrap_or_default();
        stores.into_iter().map(|(_, settings)| BackupStore::of(settings))
    }

    /// Returns where its backups are, or without any, where they would go.
    pub(crate) fn placement(self) -> Placement {
        // Zalando's operator takes its dumps with a CronJob, whose environment names their store.
        let is_own = |point: &RestorePoint| {
            point.source.is_operators()
                || point.source == BackupSource::CronJob && point.destination.is_some()
        };

        let own = self.backups().filter(|backup| is_own(backup.point));
        let mut stores: Vec<BackupStore> = own.map(|backup| backup.point.store.clone()).collect();
        if stores.is_empty() {
            stores.extend(self.configured_stores());
        }
        let mut placements: Vec<Placement> =
            stores.iter().map(|store| self.placement_of(store)).collect();
        // A store that holds nothing says nothing about the backups of another tool.
        if self.backups().next().is_some() && !self.backups().any(|backup| is_own(backup.point)) {
            placements.retain(|placement| *placement != Placement::Outside);
        }
        let best = placements.into_iter().reduce(|one, other| match (one, other) {
            (Placement::Outside, _) | (_, Placement::Outside) => Placement::Outside,
            (Placement::Inside(one), Placement::Inside(other))
                if one.is_empty() || other.is_empty() =>
            {
                Placement::Inside(Vec::new())
            }
            (Placement::Inside(one), Placement::Inside(other)) => {
                Placement::Inside([one, other].concat())
            }
            (Placement::Inside(_), unknown) | (unknown, _) => unknown,
        });
        best.unwrap_or(Placement::Unknown)
    }

    pub(super) fn placement_of(self, store: &BackupStore) -> Placement {
        let Self { inventory, group, .. } = self;
        match store {
            BackupStore::Unnamed => self
                .configured_stores()
                .map(|store| self.placement_of(&store))
                .min_by_key(|placement| *placement == Placement::Outside)
                .unwrap_or(Placement::Unknown),
            BackupStore::Unknown => Placement::Unknown,
            BackupStore::Volume(_) => {
                let repo_host =
                    inventory.find_pod(&group.namespace, &format!("{}-repo-host-0", group.name));
                Placement::Inside(repo_host.into_iter().collect())
            }
            BackupStore::Server(url) if url.contains(['$', '{']) => {
                Placement::Variable(url.clone())
            }
            BackupStore::Server(url) => {
                let domain = host_of(url).split_once('.').map(|(_, domain)| domain);
                let in_namespace = || inventory.namespace(domain?).map(|_| Vec::new());
                inventory
                    .backends_of_url(url, &group.namespace)
                    .or_else(in_namespace)
                    .map_or(Placement::Outside, Placement::Inside)
            }
            BackupStore::External => Placement::Outside,
        }
    }

    fn survival_at(self, url: &str) -> Survival {
        let host = host_of(url);
        let namespace = &self.group.namespace;
        let is_beside = |pods: &[PodId]| {
            host.split('.').nth(1).is_none_or(|name| *namespace == name)
                || pods.iter().any(|pod| self.inventory.pod(*pod).namespace == *namespace)
        };
        match self.placement_of(&BackupStore::Server(url.to_owned())) {
            Placement::Variable(_) | Placement::Unknown => {
                Survival::unknown_from(Loss::Namespace, "the endpoint of its store has a variable")
            }
            Placement::Inside(pods) if is_beside(&pods) => Survival::lost_with(
                Loss::Namespace,
                &format!("its store {host} is in the same namespace"),
            ),
            Placement::Inside(_) => {
                Survival::lost_with(Loss::Cluster, &format!("its store {host} is in this cluster"))
            }
            Placement::Outside
                if host.parse().is_ok_and(|address: Ipv4Addr| address.is_private()) =>
            {
                Survival::unknown_from(
                    Loss::Cluster,
                    &format!("its store {host} may be in this cluster"),
                )
            }
            Placement::Outside => Survival::default(),
        }
    }
}

pub(super) fn host_of(url: &str) -> &str {
    let address = url.rsplit("://").next().and_then(|rest| rest.rsplit('@').next());
    address.and_then(|address| address.split(['/', ':']).next()).unwrap_or_default()
}
