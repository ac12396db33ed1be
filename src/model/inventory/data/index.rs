//! Looks up the data of a database, and the database of a claim.

use std::collections::BTreeMap;

use super::database::{DatabaseData, NamespaceData};
use super::volume::{ClaimState, DataVolume};
use crate::model::inventory::{Group, GroupId, Inventory, PodId, SharedStr, World};

/// The data of all databases.
#[derive(Debug, Clone, Default)]
pub(crate) struct DataIndex {
    pub(crate) databases: BTreeMap<GroupId, DatabaseData>,
    /// The database of each volume and repository, by namespace and claim.
    claims: BTreeMap<SharedStr, BTreeMap<SharedStr, GroupId>>,
    /// The claims with a volume that belong to no database, by namespace.
    other_claims: BTreeMap<SharedStr, Vec<SharedStr>>,
}

impl DataIndex {
    pub(crate) fn of(world: &World<'_>, inventory: &Inventory) -> Self {
        let mut index = Self::default();
        let databases: Vec<(GroupId, &Group)> = inventory
            .section_of(world.scope.first_id())
            .groups()
            .filter(|(_, group)| group.database.as_ref().is_some_and(|found| found.holds_data()))
            .collect();
        for neighbours in databases.chunk_by(|one, other| one.1.namespace == other.1.namespace) {
            if let Some((_, first)) = neighbours.first() {
                let namespace = NamespaceData::new(world, inventory, &first.namespace, neighbours);
                index.add(&first.namespace, namespace.databases);
            }
        }

        for (namespace, claims) in world.scope.namespaces(&world.store.claims) {
            let of_databases = index.claims.get(namespace);
            let others = claims.iter().filter(|(name, claim)| {
                let has_data = !claim.is_pending && !claim.is_lost && !claim.is_terminating;
                has_data && of_databases.is_none_or(|known| !known.contains_key(*name))
            });
            let names = others.map(|(name, _)| name.clone()).collect();
            index.other_claims.insert(namespace.clone(), names);
        }
        index
    }

    fn add(&mut self, namespace: &SharedStr, databases: BTreeMap<GroupId, DatabaseData>) {
        let claims = self.claims.entry(namespace.clone()).or_default();
        for (id, data) in databases {
            let names = data.volumes.iter().map(|volume| &volume.claim).chain(&data.repositories);
            claims.extend(names.map(|name| (name.clone(), id)));
            self.databases.insert(id, data);
        }
    }
}

impl Inventory {
    /// Returns where a database keeps its data, unless it has none of its own.
    pub(crate) fn data(&self, id: GroupId) -> Option<&DatabaseData> {
        self.contents_of(id).data.databases.get(&id)
    }

    /// Returns the names of the Services that route only to these members.
    pub(crate) fn services_of<'i>(&'i self, namespace: &'i str, members: &[PodId]) -> Vec<&'i str> {
        self.services_in(namespace)
            .filter(|(_, pods)| !pods.is_empty() && pods.iter().all(|pod| members.contains(pod)))
            .map(|(name, _)| name)
            .collect()
    }

    /// Returns the database that has its data or its backups in a claim.
    pub(crate) fn database_with_claim(&self, namespace: &str, claim: &str) -> Option<GroupId> {
        self.contents_in(namespace).data.claims.get(namespace)?.get(claim).copied()
    }

    /// Returns the claims of a namespace that have a volume, and belong to no database.
    pub(crate) fn claims_without_database(&self, namespace: &str) -> &[SharedStr] {
        self.contents_in(namespace).data.other_claims.get(namespace).map_or(&[], Vec::as_slice)
    }

    /// Returns a copy in which the claims of a database are in other states.
    pub(crate) fn with_claim_states(
        &self,
        id: GroupId,
        state_of: impl Fn(&DataVolume) -> ClaimState,
    ) -> Self {
        let mut data = self.data(id).cloned().unwrap_or_default();
        for volume in &mut data.volumes {
            volume.state = state_of(volume);
        }
        let mut inventory = self.clone();
        inventory.contents_of_mut(id).data.databases.insert(id, data);
        inventory
    }
}
