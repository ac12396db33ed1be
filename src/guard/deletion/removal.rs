//! Finds what the deletion of an object destroys.

use serde_json::Value;

use super::{CRD, DataLoss, Effect, Guarded, writes};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::model::assessment::{Assessment, Loss};
use crate::model::inventory::{
    BackupSource, CLAIM, DataVolume, FIRST_POLICY, GroupId, Inventory, Owner, Pod,
};
use crate::operators::{ClaimDeletion, DatabaseOperator, LogicalDatabase};

const SNAPSHOT: (&str, &str) = ("snapshot.storage.k8s.io", "VolumeSnapshot");

/// Fields and values with which the resources of other operators keep their volumes.
const KEEPING_FIELDS: [&str; 3] =
    ["deletionPolicy", "terminationPolicy", "volumeClaimDeletePolicy"];
const KEEPING_VALUES: [&str; 3] = ["DeleteOnScaledownOnly", "DoNotTerminate", "Halt"];

/// Custom resources that only run pods, as a StatefulSet does.
const POD_SETS: [&str; 1] = ["StrimziPodSet"];

/// The deletion of a workload or custom resource.
#[derive(Clone, Copy)]
struct Removal<'r> {
    owner: &'r Owner,
    /// The object, unless it is stored only as facts.
    object: Option<&'r Object>,
    orphans: bool,
}

pub(super) fn losses<'i>(
    request: &Request,
    old: &Object,
    inventory: &'i Inventory,
) -> Vec<DataLoss<'i>> {
    let mut losses = direct_losses(request, old, inventory);
    // An S3 server such as MinIO is a database itself, and takes the backups of others with it.
    let destroyed: Vec<GroupId> = losses
        .iter()
        .filter(|loss| [Effect::AllData, Effect::LastCopy, Effect::Quorum].contains(&loss.effect))
        .map(|loss| loss.id)
        .collect();
    if !destroyed.is_empty() {
        let dependents: Vec<DataLoss<'i>> =
            of_backup_server(|pod| destroyed.contains(&pod.group), inventory)
                .filter(|dependent| losses.iter().all(|loss| loss.id != dependent.id))
                .collect();
        losses.extend(dependents);
    }
    losses
}

fn direct_losses<'i>(
    request: &Request,
    old: &Object,
    inventory: &'i Inventory,
) -> Vec<DataLoss<'i>> {
    let reference = old.reference();
    let namespace = reference.namespace.as_str();
    let spec = &old.value()["spec"];
    match (reference.group.as_str(), reference.kind.as_str()) {
        ("", "Pod") => Vec::new(),
        ("", "Namespace") => Guarded::all_in(&reference.name, inventory)
            .filter_map(Guarded::with_namespace)
            .chain(
                of_backup_server(|pod| pod.namespace == reference.name, inventory)
                    .filter(|loss| loss.group.namespace != reference.name),
            )
            .collect(),
        ("", "PersistentVolumeClaim") => of_claim(namespace, &reference.name, inventory),
        // The disk outlives a volume that is retained, and the claim of one that is released is gone.
        ("", "PersistentVolume")
            if spec["persistentVolumeReclaimPolicy"] == "Retain"
                && old.annotation(FIRST_POLICY).is_none()
                || old.value()["status"]["phase"] == "Released" =>
        {
            Vec::new()
        }
        ("", "PersistentVolume") => {
            let claim = &spec["claimRef"];
            of_claim(text(&claim["namespace"]), text(&claim["name"]), inventory)
        }
        CRD => of_crd(text(&spec["group"]), text(&spec["names"]["kind"]), inventory),
        (group, LogicalDatabase::KIND) if DatabaseOperator::of(group).is_some() => {
            writes::of_deleted_logical_database(old, inventory)
        }
        (group, kind) => {
            let owner = Owner {
                api_group: group.into(),
                kind: kind.into(),
                name: reference.name.as_str().into(),
            };
            let removal =
                Removal { owner: &owner, object: Some(old), orphans: orphans(request, old) };
            Guarded::all_in(namespace, inventory)
                .filter_map(|database| {
                    if database.data.owners.contains(&owner) {
                        return database.without(removal);
                    }
                    (database.is_latest_backup(group, kind, Some(old), removal.orphans)
                        || database.backup_needs(&owner))
                    .then(|| database.loss(Effect::Backup))
                })
                .collect()
        }
    }
}

pub(super) fn exposure(database: Guarded<'_>) -> Vec<DataLoss<'_>> {
    let removal =
        Removal { owner: &database.data.resource, object: database.resource(), orphans: false };
    database.without(removal).into_iter().chain(database.with_namespace()).collect()
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

pub(super) fn has_finalizer(object: &Object, names: &[&str]) -> bool {
    let finalizers = object.value()["metadata"]["finalizers"].as_array();
    finalizers.into_iter().flatten().any(|finalizer| names.contains(&text(finalizer)))
}

/// Whether the dependents of an object are kept, in the API server's order of precedence.
pub(crate) fn orphans(request: &Request, object: &Object) -> bool {
    let options = &request.wording.options;
    let by_policy = || options["propagationPolicy"].as_str().map(|policy| policy == "Orphan");
    (options["orphanDependents"].as_bool())
        .or_else(by_policy)
        .unwrap_or_else(|| has_finalizer(object, &["orphan"]))
}

/// Returns the losses of the databases whose backups are all with the pods that `is_lost` selects.
fn of_backup_server(
    is_lost: impl Fn(&Pod) -> bool,
    inventory: &Inventory,
) -> impl Iterator<Item = DataLoss<'_>> {
    inventory
        .groups()
        .filter_map(|(id, _)| Guarded::of(id, inventory))
        .filter(move |database| {
            Assessment::lasting(inventory, database.group)
                .is_some_and(|own| own.has_backups_only_in(&is_lost))
        })
        .map(|database| database.loss(Effect::Backup))
}

fn of_claim<'i>(namespace: &str, claim: &str, inventory: &'i Inventory) -> Vec<DataLoss<'i>> {
    if inventory.database_with_claim(namespace, claim).is_some()
        || inventory.retains_volume_of(namespace, claim)
    {
        return Vec::from_iter(of_own_claim(namespace, claim, inventory));
    }
    let object = Owner { api_group: "".into(), kind: CLAIM.into(), name: claim.into() };
    Guarded::all_in(namespace, inventory)
        .filter(|database| database.backup_needs(&object))
        .map(|database| database.loss(Effect::Backup))
        .chain(of_backup_server(
            |pod| pod.namespace == namespace && pod.claims.iter().any(|own| own == claim),
            inventory,
        ))
        .collect()
}

fn of_own_claim<'i>(
    namespace: &str,
    claim: &str,
    inventory: &'i Inventory,
) -> Option<DataLoss<'i>> {
    let database = Guarded::of(inventory.database_with_claim(namespace, claim)?, inventory)?;
    if database.data.repositories.iter().any(|name| name == claim) {
        let is_only_store =
            !Assessment::lasting(inventory, database.group)?.has_backup_outside(claim);
        let is_retained = inventory.retains_volume_of(namespace, claim);
        return (is_only_store && !is_retained).then(|| database.loss(Effect::Backup));
    }
    Some(database.without_claims(|volume| volume.claim == claim, None))
}

/// The API server deletes all objects of a CRD without admission. Their finalizers still run.
fn of_crd<'i>(group: &str, kind: &str, inventory: &'i Inventory) -> Vec<DataLoss<'i>> {
    let databases = inventory.groups().filter_map(|(id, _)| Guarded::of(id, inventory));
    databases
        .filter_map(|database| {
            let mut owners = database.data.owners.iter();
            if let Some(owner) = owners.find(|own| own.api_group == group && own.kind == kind) {
                return database.without(Removal {
                    owner,
                    object: database.resource(),
                    orphans: false,
                });
            }
            let logical = database.operator().and_then(|own| own.data.logical_database.as_ref());
            if (group, kind) == (database.group.api_group.as_str(), LogicalDatabase::KIND)
                && logical.is_some_and(|logical| logical.drops_by_default)
            {
                return Some(database.loss(Effect::Drop("of each Database object".to_owned())));
            }
            database
                .is_latest_backup(group, kind, None, false)
                .then(|| database.loss(Effect::Backup))
        })
        .collect()
}

impl<'i> Guarded<'i> {
    /// Whether it runs without any volume, so that a restart loses as much as a deletion.
    fn is_ephemeral(self) -> bool {
        let is_observed = |pod| !self.inventory.pod(pod).assumed;
        self.data.volumes.is_empty()
            && !self.data.is_storage_system()
            && (self.group.members.iter().copied().any(is_observed)
                || self.operator().is_none() && !self.group.members.is_empty())
    }

    fn backup_needs(self, object: &Owner) -> bool {
        self.data.backup_holders.contains(object)
            || Assessment::lasting(self.inventory, self.group)
                .is_some_and(|database| database.backup_needs(object))
    }

    fn with_namespace(self) -> Option<DataLoss<'i>> {
        let event = Some(Loss::Namespace);
        if !self.data.backup_holders.is_empty() {
            return Some(DataLoss { event, ..self.loss(Effect::Backup) });
        }
        if self.data.volumes.is_empty() {
            return (!self.is_ephemeral())
                .then(|| DataLoss { event, ..self.loss(Effect::AllData) });
        }
        Some(self.without_claims(|_| true, event))
    }

    /// Returns what the deletion of one of its workloads or resources does to its data.
    fn without(self, removal: Removal<'_>) -> Option<DataLoss<'i>> {
        // The pods of such a StatefulSet go on serving. It is the only way to change its claim templates.
        let leaves_pods = removal.orphans && removal.owner.resource() == ("apps", "StatefulSet");
        if self.is_ephemeral() || leaves_pods {
            return None;
        }

        let is_whole = *removal.owner == self.data.resource;
        let event = is_whole.then_some(Loss::Resource);
        let operator = self.operator().filter(|operator| removal.owner.kind == operator.kind);
        let deletes_all =
            operator.is_some_and(|operator| self.operator_deletes_claims(operator, removal));
        let owns_all =
            operator.is_some_and(|operator| matches!(operator.data.claims, ClaimDeletion::Owned));
        let is_deleted = |volume: &DataVolume| deletes_all || removal.collects(volume, owns_all);
        let mut loss = self.without_claims(is_deleted, event);

        // Manifests and a cache without claims show no volume, and the database has some all the same.
        let is_unread = self.data.volumes.is_empty();
        if is_unread && (deletes_all || owns_all && !removal.orphans) {
            loss.effect = Effect::AllData;
        } else if !loss.is_destructive() && operator.is_none() && is_up_to_operator(removal) {
            // An operator whose rules are unknown may delete every claim.
            loss = self.without_claims(|_| true, event);
            if loss.is_destructive() || is_unread {
                loss.effect = Effect::UpToOperator;
            }
        } else if is_whole && !loss.is_destructive() && self.loses_backups(removal.orphans) {
            // The data stays, but the backups do not.
            loss.effect = Effect::Backup;
        }
        (is_whole || loss.is_destructive()).then_some(loss)
    }

    /// Whether the operator deletes all claims with its resource, besides those that the garbage collector does.
    fn operator_deletes_claims(self, operator: &DatabaseOperator, removal: Removal<'_>) -> bool {
        match operator.data.claims {
            ClaimDeletion::Owned => false,
            ClaimDeletion::RetentionPolicy(pointer) => {
                !removal.orphans && removal.has_deleting_policy(pointer)
            }
            // A finalizer that was added in the cluster is not in a manifest.
            ClaimDeletion::Finalizers(names) => removal
                .object
                .into_iter()
                .chain(self.resource())
                .any(|own| has_finalizer(own, names)),
            ClaimDeletion::ByOperator => !self.claims_outlive_operator(),
        }
    }

    /// Whether the operator keeps the claims. It still deletes the StatefulSet, and so any claim which that owns.
    fn claims_outlive_operator(self) -> bool {
        let volumes = &self.data.volumes;
        self.data.keeps_claims
            && !volumes.is_empty()
            && volumes
                .iter()
                .all(|volume| volume.collected_with.as_ref().is_some_and(Vec::is_empty))
    }

    fn loses_backups(self, orphans: bool) -> bool {
        Assessment::lasting(self.inventory, self.group)
            .is_some_and(|database| database.loses_backups_with_resource(orphans))
    }

    /// Whether the deletion of an object of this kind deletes the data of its latest backup. Without
    /// the `object`, all objects of the kind are deleted.
    fn is_latest_backup(
        self,
        group: &str,
        kind: &str,
        object: Option<&Object>,
        orphans: bool,
    ) -> bool {
        let Some(database) = Assessment::lasting(self.inventory, self.group) else {
            return false;
        };
        let is_named = |name: &str| object.is_none_or(|object| object.reference().name == name);
        let backup = self.operator().and_then(|operator| operator.backup.as_ref());
        let is_operators =
            self.group.api_group == group && backup.is_some_and(|own| own.kind == kind);
        database.relied_on().any(|backup| match &backup.point.source {
            BackupSource::Finalized { name, .. } => {
                // The finalizer may have been removed since the object was cached.
                let is_finalized = |own| BackupSource::is_finalized(own);
                is_operators && is_named(name) && object.is_none_or(is_finalized)
            }
            BackupSource::Snapshot { name, is_retained, .. } if *is_retained != Some(true) => {
                let owned = self.operator().zip(self.resource());
                let is_owner = is_operators
                    && !orphans
                    && owned.is_some_and(|(operator, resource)| {
                        (operator.data.backups_own_snapshots)(resource)
                    });
                ((group, kind) == SNAPSHOT || is_owner) && is_named(name)
            }
            BackupSource::Snapshot { .. }
            | BackupSource::Operator
            | BackupSource::Tool(_)
            | BackupSource::Repository
            | BackupSource::CronJob
            | BackupSource::Declared => false,
        })
    }
}

impl Removal<'_> {
    /// Whether the retention policy at this JSON pointer has claims deleted with their StatefulSet.
    fn has_deleting_policy(self, pointer: &str) -> bool {
        let policy = self.object.and_then(|object| object.value().pointer(pointer));
        policy.is_some_and(|policy| policy["whenDeleted"] == "Delete")
    }

    /// Whether the garbage collector deletes a claim. `owns_unread` stands in for owners that were not read.
    fn collects(self, volume: &DataVolume, owns_unread: bool) -> bool {
        if self.orphans {
            return false;
        }
        // The policy in the request may be newer than the owners of the claim.
        let is_own =
            volume.template.as_ref().is_some_and(|own| own.stateful_set == self.owner.name);
        is_own && self.has_deleting_policy("/spec/persistentVolumeClaimRetentionPolicy")
            || volume
                .collected_with
                .as_ref()
                .map_or(owns_unread, |owners| owners.contains(self.owner))
    }
}

/// Whether the operator of a profile's resource gets to decide on the volumes. Many delete them in a
/// finalizer, and their own requests are admitted by then.
fn is_up_to_operator(Removal { owner, object, orphans }: Removal<'_>) -> bool {
    let spec = object.map_or(&Value::Null, |object| &object.value()["spec"]);
    let keeps = KEEPING_FIELDS.iter().any(|field| KEEPING_VALUES.contains(&text(&spec[field])));
    let is_finalized =
        object.is_some_and(|own| !own.value()["metadata"]["finalizers"][0].is_null());
    let mut kinds = DatabaseOperator::all().flat_map(|operator| operator.kinds);
    let is_supported = kinds.any(|kind| owner.api_group == kind.row.kind.group());
    owner.api_group.contains('.')
        && !is_supported
        && !POD_SETS.contains(&owner.kind.as_str())
        && !keeps
        && (!orphans || is_finalized)
}
