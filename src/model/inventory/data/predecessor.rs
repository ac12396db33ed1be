//! What a deleted database has left for a new one of its name: its kept volumes, and whether its loss was confirmed.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::{SignedDuration, Timestamp};
use serde_json::json;

use crate::api::history::HistoryPageSpec;
use crate::api::history::database_record::DatabaseRecord;
use crate::api::policy::GROUP;
use crate::base::object::Object;
use crate::model::inventory::objects::volumes::ReleasedVolume;
use crate::model::inventory::{Inventory, Origin};

/// Time that a deletion may take to release its volumes. An earlier confirmation was for an earlier database.
const RELEASE_DELAY: SignedDuration = SignedDuration::from_hours(24);

/// What the history says about deleted databases.
#[derive(Debug, Clone, Default)]
pub(in crate::model::inventory) struct Predecessors {
    confirmed: Vec<ConfirmedDeletion>,
    /// The name of the database that had each volume.
    by_volume: BTreeMap<String, String>,
}

#[derive(Debug, Clone)]
struct ConfirmedDeletion {
    namespace: String,
    name: String,
    time: Timestamp,
}

fn confirmed_in(page: &Object) -> Vec<ConfirmedDeletion> {
    let requests = HistoryPageSpec::read(page).unwrap_or_default().deletions.into_iter();
    // The record of the database has a confirmation that the webhook did not see being given.
    let own = DatabaseRecord::of(page.value()).filter(|record| !record.confirmation.is_empty());
    requests
        .filter(|record| !record.confirmed_by.is_empty())
        .chain(own.and_then(|record| record.deletion()))
        .map(|record| ConfirmedDeletion {
            namespace: record.namespace,
            name: record.name,
            time: record.time.0,
        })
        .collect()
}

impl Inventory {
    /// Adds what the HistoryPages among these objects say about deletions. No watch delivers those.
    pub(crate) fn with_history(self, objects: &[Object]) -> Self {
        let pages = objects.iter().filter(|object| object.is(GROUP, "HistoryPage"));
        let mut predecessors = Predecessors::default();
        for page in pages {
            predecessors.confirmed.extend(confirmed_in(page));
            if let Some(record) = DatabaseRecord::of(page.value()) {
                let volumes =
                    record.volumes.iter().map(|own| (own.volume.clone(), record.database.clone()));
                predecessors.by_volume.extend(volumes);
            }
        }
        Self { predecessors: Arc::new(predecessors), ..self }
    }

    /// Returns the name of the database that has left a volume, if its record was read.
    pub(crate) fn former_database_of(&self, volume: &ReleasedVolume) -> Option<&str> {
        self.predecessors.by_volume.get(volume.name.as_str()).map(String::as_str)
    }

    /// Returns the volumes that firebreak keeps for claims of a namespace that are gone and have no successor yet.
    pub(crate) fn kept_volumes_in(&self, namespace: &str) -> impl Iterator<Item = &ReleasedVolume> {
        self.released_volumes().iter().filter(move |volume| {
            volume.is_kept
                && volume.namespace == namespace
                && self.volume_of(namespace, &volume.claim).is_none()
        })
    }

    /// Whether someone confirmed the deletion of the database that has left this volume.
    pub(crate) fn was_given_up(&self, name: &str, volume: &ReleasedVolume) -> bool {
        self.predecessors.confirmed.iter().any(|deletion| {
            volume.namespace == deletion.namespace
                && deletion.name == name
                && volume
                    .since
                    .is_none_or(|since| since.duration_since(deletion.time) <= RELEASE_DELAY)
        })
    }

    /// Returns the inventory of a new object alone, in its namespace of this cluster.
    pub(crate) fn declaring(&self, object: &Object) -> Self {
        let name = &object.reference().namespace;
        let namespace = self.namespace(name).filter(|own| own.known).and_then(|own| {
            let metadata =
                json!({"name": name, "labels": own.labels, "annotations": own.annotations});
            Object::new(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata})).ok()
        });
        let objects: Vec<Object> = namespace.into_iter().chain([object.clone()]).collect();
        Self::from_objects(&objects, Origin::Manifests)
    }
}
