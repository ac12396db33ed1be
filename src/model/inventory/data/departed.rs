//! Remembers the databases whose StatefulSet or Deployment is gone while their claims remain.
//!
//! Helm and syncs delete a workload a moment before its claims, and nothing on a claim says that it
//! holds a database. So the server carries these over from each inventory to the next. After a restart, and for
//! the resources of operators, the webhook adds them from their records.

use std::collections::BTreeMap;
use std::sync::Arc;

use serde_json::{Value, json};

use crate::base::object::Object;
use crate::model::inventory::cache::kinds::CLAIM;
use crate::model::inventory::cache::store::Store;
use crate::model::inventory::{
    DatabaseData, FIRST_POLICY, Group, Inventory, Keeping, Labels, Origin, Owner, SharedStr,
};

/// The departed databases of each namespace.
pub(in crate::model::inventory) type Departures = BTreeMap<SharedStr, Vec<Departed>>;

#[derive(Debug, Clone)]
pub(crate) struct Departed {
    pub(crate) resource: Owner,
    pub(crate) labels: Value,
    pub(crate) annotations: Value,
    /// The name and size of each claim whose deletion would destroy its data.
    pub(crate) claims: Vec<(SharedStr, Option<u64>)>,
    /// The other claims, whose volumes would be retained. A new workload can still mount them.
    pub(crate) retained_claims: Vec<SharedStr>,
    /// The objects whose deletion would delete its last backup.
    pub(crate) backup_holders: Vec<Owner>,
    /// The image of its server, if a member was seen.
    pub(crate) image: Option<String>,
}

fn to_json(labels: &Labels) -> Value {
    Value::Object(labels.iter().map(|(key, value)| (key.to_owned(), json!(value))).collect())
}

fn has_workload(store: &Store, namespace: &str, owner: &Owner) -> bool {
    let find = || {
        let of_kind = store.workloads.get(owner.api_group.as_str())?.get(owner.kind.as_str())?;
        of_kind.get(namespace)?.get(owner.name.as_str())
    };
    find().is_some()
}

impl Departed {
    fn of(group: &Group, data: &DatabaseData, inventory: &Inventory) -> Option<Self> {
        let database = group.database.as_ref()?;
        let mut annotations = to_json(&group.annotations);
        annotations["firebreak.dev/database"] = json!(database.engine);
        if let Some(time) = database.last_backup_time() {
            annotations["firebreak.dev/last-backup-time"] = json!(time);
        }
        let (retained, others): (Vec<_>, Vec<_>) =
            data.volumes.iter().partition(|volume| volume.retained_as.is_some());
        Some(Self {
            resource: data.resource.clone(),
            labels: to_json(&group.labels),
            annotations,
            backup_holders: Vec::new(),
            image: group
                .members
                .iter()
                .find_map(|member| Some(inventory.pod(*member).server()?.1.to_owned())),
            claims: others.iter().map(|volume| (volume.claim.clone(), volume.bytes)).collect(),
            retained_claims: retained.iter().map(|volume| volume.claim.clone()).collect(),
        })
    }

    pub(crate) fn all_claims(&self) -> impl Iterator<Item = &str> {
        self.claims.iter().map(|(name, _)| name).chain(&self.retained_claims).map(SharedStr::as_str)
    }

    /// Returns its claims, and its workload as if that were scaled to zero.
    fn objects(&self, namespace: &str) -> impl Iterator<Item = Value> {
        let mount = |(claim, _): &(SharedStr, _)| json!({"persistentVolumeClaim": {"claimName": claim.as_str()}});
        let volumes: Vec<Value> = self.claims.iter().map(mount).collect();
        let workload = json!({
            "apiVersion": "apps/v1", "kind": "StatefulSet",
            "metadata": {"namespace": namespace, "name": self.resource.name.as_str(), "labels": self.labels, "annotations": self.annotations},
            "spec": {"replicas": 0, "template": {"metadata": {"labels": self.labels}, "spec": {"volumes": volumes}}},
        });
        let claims = self.claims.iter().map(move |(name, bytes)| {
            json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": namespace, "name": name.as_str()},
                "status": {"phase": "Bound", "capacity": {"storage": bytes}}})
        });
        claims.chain([workload])
    }
}

impl Inventory {
    /// Takes over the departed databases of the `previous` inventory, and adds those that have left since.
    pub(in crate::model::inventory) fn remember_departed(
        &mut self,
        previous: &Self,
        store: &Store,
    ) {
        let mut all = Departures::clone(&previous.departed);
        for (id, group) in
            previous.changed_groups(&self.revision()).filter(|(_, group)| !group.is_scratch)
        {
            // An operator may delete the claims after its resource, and must not be held up.
            let has_left = |data: &&DatabaseData| {
                data.has_resource
                    && data.resource.api_group == "apps"
                    && !has_workload(store, &group.namespace, &data.resource)
            };
            let data = previous.data(id).filter(has_left);
            if let Some(departed) = data.and_then(|data| Departed::of(group, data, previous)) {
                all.entry(group.namespace.clone()).or_default().push(departed);
            }
        }
        all.retain(|namespace, databases| {
            let stored = store.claims.get(namespace);
            // The watch on claims starts only once a policy guards deletions.
            let may_be_unread = stored.is_none()
                && !store.is_listed(CLAIM)
                && store.namespaces.contains_key(namespace);
            let remains = |name: &SharedStr| {
                let claim = stored.and_then(|all| all.get(name));
                claim.map_or(may_be_unread, |claim| !claim.is_terminating)
            };
            databases.retain_mut(|database| {
                database.claims.retain(|(name, _)| remains(name));
                database.retained_claims.retain(remains);
                database.all_claims().next().is_some()
                    && !has_workload(store, namespace, &database.resource)
            });
            !databases.is_empty()
        });
        self.departed = Arc::new(all);
    }

    pub(crate) fn departed_in(&self, namespace: &str) -> &[Departed] {
        self.departed.get(namespace).map_or(&[], Vec::as_slice)
    }

    /// Returns a copy that also has these departed databases of a namespace.
    pub(crate) fn with_departed(&self, namespace: &str, added: Vec<Departed>) -> Self {
        let mut own = self.departed.get(namespace).cloned().unwrap_or_default();
        for departed in added {
            // What the server remembers is newer than a record.
            match own.iter_mut().find(|known| known.resource == departed.resource) {
                Some(known) => {
                    known.backup_holders.extend(departed.backup_holders);
                    let unknown: Vec<_> = departed
                        .claims
                        .into_iter()
                        .filter(|(name, _)| known.claims.iter().all(|(other, _)| other != name))
                        .collect();
                    known.claims.extend(unknown);
                }
                None => own.push(departed),
            }
        }
        Self { departed: Arc::new([(namespace.into(), own)].into()), ..self.clone() }
    }

    /// Returns an inventory of the departed databases of a namespace, if one has a claim or a backup of this name or,
    /// without a name, if there are any.
    pub(crate) fn departed(&self, namespace: &str, claim: Option<&str>) -> Option<Self> {
        let is_concerned = |database: &&Departed| {
            database
                .backup_holders
                .iter()
                .any(|holder| claim.is_none_or(|name| holder.name == name))
                || database.claims.iter().any(|(name, _)| {
                    claim.is_none_or(|claim| name == claim)
                        && self.database_with_claim(namespace, name).is_none()
                })
        };
        let databases = self.departed.get(namespace)?.iter().filter(is_concerned);
        let mut objects: Vec<Value> =
            databases.clone().flat_map(|database| database.objects(namespace)).collect();
        objects.first()?;
        for (claim, _) in databases.clone().flat_map(|database| &database.claims) {
            if let Some((volume, Keeping::Kept)) = self.volume_of(namespace, claim) {
                objects.push(json!({
                    "apiVersion": "v1", "kind": "PersistentVolume",
                    "metadata": {"name": volume.as_str(), "annotations": {FIRST_POLICY: "Delete"}},
                    "spec": {"persistentVolumeReclaimPolicy": "Retain", "claimRef": {"namespace": namespace, "name": claim.as_str()}},
                }));
            }
        }
        let own = self.namespace(namespace).filter(|own| !own.is_terminating())?;
        let metadata =
            json!({"name": namespace, "labels": own.labels, "annotations": own.annotations});
        objects.push(json!({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}));
        let objects: Vec<Object> =
            objects.into_iter().filter_map(|object| Object::new(object).ok()).collect();
        let mut inventory = Self::from_objects(&objects, Origin::Recorded);
        let contents = inventory.contents_mut().next()?;
        for (id, data) in &mut contents.data.databases {
            let group = &mut contents.groups[id.position()];
            if let Some(departed) = databases.clone().find(|own| own.resource.name == group.name) {
                group.api_group = departed.resource.api_group.clone();
                group.kind = departed.resource.kind.clone();
                data.has_resource = false;
                data.backup_holders.clone_from(&departed.backup_holders);
            }
        }
        Some(inventory)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::inventory::ClusterCache;

    #[test]
    fn database_that_leaves_before_claims_are_listed_is_remembered_until_they_are() {
        let spec = json!({"containers": [{"name": "main", "image": "postgres:17"}],
            "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "pgdata"}}]});
        let owner = json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "controller": true});
        let objects = [
            json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}),
            json!({"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"namespace": "shop", "name": "db"},
                "spec": {"template": {"spec": spec}}}),
            json!({"apiVersion": "v1", "kind": "Pod", "spec": spec,
                "metadata": {"namespace": "shop", "name": "db-0", "ownerReferences": [owner]}}),
        ]
        .map(|object| Object::new(object).unwrap());
        let mut cluster = ClusterCache::default();
        for object in &objects {
            cluster.put_borrowed(object);
        }
        let next = |cluster: &ClusterCache, previous: &Inventory| {
            let mut inventory = cluster.inventory();
            cluster.remember_departed(&mut inventory, previous);
            inventory
        };
        let running = cluster.inventory();

        for object in &objects[1..] {
            cluster.remove(object.reference());
        }
        let gone = next(&cluster, &running);
        assert!(gone.departed("shop", Some("pgdata")).is_some());

        cluster.replace_kind(CLAIM.group(), CLAIM.name(), ClusterCache::default());
        assert!(next(&cluster, &gone).departed("shop", None).is_none());
    }
}
