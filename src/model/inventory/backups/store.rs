//! The stores that operators keep backups in.

use serde_json::Value;

use crate::base::address::without_credentials;
use crate::model::inventory::Definition;
use crate::model::inventory::objects::lenient::text;
use crate::operators::{DatabaseOperator, values_at};

/// Paths in a store at which the operators have the address of its server.
const ENDPOINTS: [&str; 3] = ["endpointURL", "*.endpointUrl", "*.endpoint"];
const VOLUMES: [&str; 3] = ["volume", "persistentVolumeClaim", "filesystem"];

/// Where a backup is, as far as that decides what it outlives.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum BackupStore {
    /// Its record does not say which of the operator's stores it is in.
    Unnamed,
    /// Its record names a store that no object describes.
    Unknown,
    /// A volume in the database's namespace, with the name of its pgBackRest repository if it is one.
    Volume(String),
    /// The server at this address.
    Server(String),
    /// A cloud provider's bucket, or an NFS share.
    External,
}

impl BackupStore {
    /// Reads the settings of a store, which are null if they were not found.
    pub(crate) fn of(settings: &Value) -> Self {
        if settings.is_null() {
            return Self::Unknown;
        }
        if VOLUMES.iter().any(|key| settings[key].is_object() && settings[key]["nfs"].is_null()) {
            return Self::Volume(text(settings, "/name").to_owned());
        }
        ENDPOINTS
            .iter()
            .flat_map(|path| values_at(settings, path))
            .find_map(Value::as_str)
            .map_or(Self::External, |address| Self::Server(without_credentials(address)))
    }
}

impl Definition {
    /// Returns the backup stores in use, each with its path.
    pub(crate) fn stores(&self) -> Vec<(&'static str, &Value)> {
        let group = self.resource.as_ref().map(|resource| resource.reference().group.as_str());
        let operator = group.and_then(DatabaseOperator::of);
        let paths = operator.map_or(&[][..], |operator| operator.settings.stores);
        let names_stores = operator.is_none_or(|operator| operator.settings.resource_names_stores);
        let resource = if names_stores { self.resource.as_ref() } else { None };
        let mut stores = Vec::new();
        for object in resource.into_iter().chain(&self.backup_objects) {
            // A resource may define storages that no schedule uses.
            let backup = &object.value()["spec"]["backup"];
            let scheduled: Vec<&Value> = values_at(backup, "*.*")
                .into_iter()
                .filter(|schedule| schedule["enabled"] != false)
                .filter_map(|schedule| backup["storages"].get(schedule["storageName"].as_str()?))
                .collect();
            for path in paths {
                stores.extend(
                    values_at(object.value(), path)
                        .into_iter()
                        .filter(|store| scheduled.is_empty() || scheduled.contains(store))
                        .map(|store| (*path, store)),
                );
            }
        }
        stores
    }
}
