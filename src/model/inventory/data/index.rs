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
