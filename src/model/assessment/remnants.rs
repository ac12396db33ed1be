//! What a deletion would leave of a database that still exists, for the planner of the way back.

use std::collections::BTreeSet;

use serde_json::Value;

use super::way_back::{Layout, Remnants, WayBack, whole_members};
use super::{Assessment, Loss};
use crate::model::inventory::{
    ClaimState, DataVolume, DatabaseData, Keeping, Need, PodId, Purpose, Writer,
};
use crate::operators::{BackupPlugin, DatabaseOperator, Undelete};

/// The member that takes the writes, by the name that its claims have too.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub(crate) enum Primary {
    Settled(String),
    Changing,
    Unknown,
}

impl<'a> Assessment<'a> {
    pub(crate) fn recorded_primary(self) -> Primary {
        let resource = self.definition().and_then(|definition| definition.resource.as_deref());
        if let Some(resource) = resource
            && let Some(settled) =
                Undelete::of_resource(resource).and_then(|own| own.settled_primary)
        {
            return settled(resource)
                .map_or(Primary::Changing, |name| Primary::Settled(name.to_owned()));
        }
        let Writer::Known(primaries) = &self.database.writer else { return Primary::Unknown };
        match primaries[..] {
            [] => Primary::Unknown,
            [only] => {
                let pod = self.inventory.pod(only);
                let labelled = Undelete::member_labels().find_map(|key| pod.labels.get(key));
                Primary::Settled(labelled.unwrap_or(&pod.name).to_owned())
            }
            _ => Primary::Changing,
        }
    }

    /// Returns the member that takes its writes, if that is known and works.
    pub(crate) fn working_primary(self) -> Option<PodId> {
        let is_alone = self.group.members.len() == 1;
        self.health().members_up().find(|member| is_alone || self.is_primary(*member))
    }

    /// Returns the volumes of the members that work and follow a primary that works. Their data is on that primary too.
    pub(crate) fn standby_volumes(self) -> Vec<&'a DataVolume> {
        let health = self.health();
        let Writer::Known(primaries) = &self.database.writer else { return Vec::new() };
        let &[primary] = primaries.as_slice() else { return Vec::new() };
        if !health.is_up(primary) || self.recorded_primary() == Primary::Changing {
            return Vec::new();
        }

        let data = self.id().and_then(|id| self.inventory.data(id));
        let follows = |member: PodId| member != primary && health.is_up(member);
        data.into_iter()
            .flat_map(|data| &data.volumes)
            .filter(|volume| volume.member.is_some_and(follows))
            .collect()
    }

    /// Returns the Secrets without which its volumes or its backups cannot be read.
    pub(crate) fn vital_secrets(self) -> BTreeSet<String> {
        let data = self.id().and_then(|id| self.inventory.data(id));
        let needs = data.map(|data| self.needs(data)).unwrap_or_default();
        let mut names: BTreeSet<String> = needs
            .into_iter()
            .filter(|need| matches!(need.purpose, Purpose::Key | Purpose::Passwords))
            .map(|need| need.name)
            .collect();

        if let Some(resource) =
            self.definition().and_then(|definition| definition.resource.as_deref())
            && let Some(operator) = DatabaseOperator::of_resource(resource)
        {
            names.extend((operator.data.backup_keys)(resource));
        }
        names
    }

    /// Plans the way back after a loss that deletes the claims which `is_deleted` selects.
    pub(crate) fn way_back(
        self,
        loss: Loss,
        is_deleted: impl Fn(&DataVolume) -> bool,
    ) -> Option<WayBack> {
        let data = self.inventory.data(self.id()?)?;
        let is_left = |volume: &DataVolume| {
            let outlives_claim = volume.retained_as.is_some() || volume.keeping == Keeping::Kept;
            (outlives_claim || !is_deleted(volume))
                && !volume.is_lost
                && !self.lacks_node_of(volume)
        };
        let holding = data.volumes.iter().filter(|volume| volume.state == ClaimState::InUse);
        let members =
            whole_members(holding.map(|volume| (volume.member_name.as_str(), is_left(volume))));
        let recorded = self.recorded_primary();
        let primary =
            if let Primary::Settled(name) = &recorded { Some(name.as_str()) } else { None };
        let resource = self.definition().and_then(|definition| definition.resource.as_deref());
        let spec = resource.map_or(&Value::Null, |resource| &resource.value()["spec"]);
        let layout = Layout {
            engine: self.engine(),
            kind: &data.resource.kind,
            operator: DatabaseOperator::of_database(self.group).map(|operator| (operator, spec)),
            is_operated: data.resource.api_group != "apps",
            profile_rule: self.group.profile().and_then(|facts| facts.profile.start_rule),
            primary,
        };
        let mut missing = self.needs(data);
        missing.retain(|need| loss > Loss::Resource || need.goes_with_resource);
        let rule = layout.start_rule(&members);
        let primary = layout.last_primary(&members, primary);
        let is_tested = layout.is_tested();
        Some(Remnants { rule, members, primary, chosen: None, missing, is_tested }.plan())
    }

    /// Whether a volume is on a node that is gone.
    pub(crate) fn lacks_node_of(self, volume: &DataVolume) -> bool {
        let bound = self.inventory.bound_volume(&self.group.namespace, &volume.claim);
        bound.is_some_and(|bound| self.inventory.lacks_node_of(bound))
    }

    fn needs(self, data: &DatabaseData) -> BTreeSet<Need> {
        let mut needs = data.needs.clone();
        if let Some(definition) = self.definition()
            && DatabaseOperator::of_database(self.group).is_some()
        {
            let stores = definition.backup_objects.iter();
            let stores = stores.filter(|store| BackupPlugin::is_store(&store.reference().kind));
            let objects = definition.resource.iter().chain(stores).chain(&definition.companions);
            needs.extend(objects.flat_map(|object| Need::all_of(object)));
        }
        for volume in &data.volumes {
            let bound = self.inventory.bound_volume(&self.group.namespace, &volume.claim);
            if let Some(secret) = bound.and_then(|bound| bound.secret.as_deref()) {
                needs.insert(Need::secret(secret, Purpose::Key, false));
            }
        }
        needs
    }
}
