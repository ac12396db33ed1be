//! The guard on deletions: judges the first request that would destroy a database's data.
//!
//! [`losses`] finds what a request destroys: `removal` for deletions, and `writes` for updates and
//! restores. `verdict` evaluates that against the policies, and `advice` says how to go on.

pub(crate) mod confirmation;
mod copies;
mod removal;
mod writes;
mod describe;
mod advice;
mod verdict;
mod unseen;
mod freeing;
mod promise;

use std::borrow::Cow;

use jiff::Timestamp;

use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Operation, Request, User};
use crate::guard::case::{Case, subject};
use crate::guard::judge::{Decision, Guard, Verdict};
use crate::guard::policy::PolicySet;
use crate::model::assessment::{Loss, WayBack};
use crate::model::inventory::owner_kinds;
use crate::model::inventory::{
    DataVolume, DatabaseData, Group, GroupId, Inventory, Keeping, Namespace, Need, Origin, Owner,
    is_scratch_resource,
};
use crate::operators::DatabaseOperator;
pub(crate) use advice::{annotate, annotate_object, helm_rollback};
pub(crate) use describe::{format_size, name_list};
pub(crate) use promise::saved_file_name;
pub(crate) use removal::orphans;
pub(crate) use verdict::backup_gap;
pub(crate) use writes::ordinals;

/// The controllers of Kubernetes that only finish what an earlier request began.
pub(crate) const HOUSEKEEPERS: [&str; 7] = [
    "system:apiserver",
    "system:kube-controller-manager",
    "system:serviceaccount:kube-system:ephemeral-volume-controller",
    "system:serviceaccount:kube-system:generic-garbage-collector",
    "system:serviceaccount:kube-system:namespace-controller",
    "system:serviceaccount:kube-system:persistent-volume-binder",
    "system:serviceaccount:kube-system:statefulset-controller",
];

pub(crate) const CRD: (&str, &str) = ("apiextensions.k8s.io", "CustomResourceDefinition");

/// What a request does to the data of one database.
#[derive(Debug, Clone)]
pub(crate) struct DataLoss<'i> {
    pub(crate) id: GroupId,
    pub(crate) group: &'i Group,
    pub(crate) data: &'i DatabaseData,
    pub(crate) effect: Effect,
    /// The volumes whose data is destroyed.
    pub(crate) volumes: Vec<&'i DataVolume>,
    /// The event that a backup has to outlive, if the database itself goes.
    pub(crate) event: Option<Loss>,
    /// How it would come back from its volumes after that event, if any of them are retained or stay.
    pub(crate) way_back: Option<WayBack>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Effect {
    /// Its data stays in volumes that are retained or orphaned.
    Kept,
    /// The database stays, and loses a claim that it cannot do without. The owner of the volume retains it.
    Detached,
    /// Only copies go that the database can rebuild.
    SpareCopy,
    AllData,
    /// An operator whose rules firebreak does not know may delete its volumes.
    UpToOperator,
    Primary,
    LastCopy,
    Quorum,
    Overwrite,
    /// This database inside the server is dropped.
    Drop(String),
    /// The data of its latest backup is deleted.
    Backup,
}

impl DataLoss<'_> {
    /// Whether the data stays in volumes that firebreak keeps. That is never a reason to allow it.
    pub(crate) fn is_kept_by_firebreak(&self) -> bool {
        !self.volumes.is_empty()
            && self.volumes.iter().all(|volume| volume.keeping == Keeping::Kept)
            && self.lost_key().is_none()
    }

    /// Returns the key of its volumes, if that goes too.
    fn lost_key(&self) -> Option<&Need> {
        self.way_back.as_ref()?.lost_key()
    }

    /// Whether a policy requires a backup or a confirmation for it.
    pub(crate) fn is_destructive(&self) -> bool {
        ![Effect::Kept, Effect::Detached, Effect::SpareCopy].contains(&self.effect)
    }

    /// Whether the database loses its data or the use of it. Only such a loss is judged and recorded.
    pub(crate) fn is_serious(&self) -> bool {
        self.is_destructive() || self.event.is_some() || self.effect == Effect::Detached
    }

    /// Whether the data stays because of a choice of its owner, and not of firebreak.
    pub(crate) fn keeps_data(&self) -> bool {
        [Effect::Kept, Effect::Detached].contains(&self.effect)
    }
}

/// A database that the guard looks after.
#[derive(Clone, Copy)]
struct Guarded<'i> {
    inventory: &'i Inventory,
    id: GroupId,
    group: &'i Group,
    data: &'i DatabaseData,
}

impl<'i> Guarded<'i> {
    /// Returns `None` for a workload, a scratch instance, and a database that is already being deleted.
    fn of(id: GroupId, inventory: &'i Inventory) -> Option<Self> {
        let group = inventory.group(id);
        let data = inventory.data(id)?;
        let namespace = inventory.namespace(&group.namespace);
        let is_going = data.is_terminating || namespace.is_some_and(Namespace::is_terminating);
        (!is_going && !group.is_scratch).then_some(Self { inventory, id, group, data })
    }

    fn all_in(namespace: &str, inventory: &'i Inventory) -> impl Iterator<Item = Self> {
        inventory.groups_in(namespace).filter_map(|(id, _)| Self::of(id, inventory))
    }

    /// Returns the units of an operator's database.
    fn named(
        operator: &DatabaseOperator,
        namespace: &str,
        name: &str,
        inventory: &'i Inventory,
    ) -> Vec<Self> {
        let resource = [operator.group, operator.kind, namespace, name];
        Self::all_in(namespace, inventory)
            .filter(|database| database.group.resource() == resource)
            .collect()
    }

    fn operator(self) -> Option<&'static DatabaseOperator> {
        DatabaseOperator::of(&self.group.api_group)
    }

    /// Returns its custom resource, as it is cached.
    fn resource(self) -> Option<&'i Object> {
        self.inventory.definition(self.id)?.resource.as_deref()
    }

    fn loss(self, effect: Effect) -> DataLoss<'i> {
        let Self { id, group, data, .. } = self;
        DataLoss { id, group, data, effect, volumes: Vec::new(), event: None, way_back: None }
    }
}

/// Returns what a request does to the data of each database that it concerns.
pub(crate) fn losses<'i>(request: &Request, inventory: &'i Inventory) -> Vec<DataLoss<'i>> {
    match (request.operation, &request.old_object, &request.object) {
        (Operation::Delete, Some(old), _) if !old.is_terminating() => {
            removal::losses(request, old, inventory)
        }
        (Operation::Create, _, Some(new)) => writes::of_creation(new, inventory),
        (Operation::Update, Some(old), Some(new)) if !new.is_terminating() => {
            writes::of_update(request, old, new, inventory)
        }
        _ => Vec::new(),
    }
}

/// Returns what the deletion of a database's resource, and that of its namespace, would do to it.
pub(crate) fn exposure(id: GroupId, inventory: &Inventory) -> Vec<DataLoss<'_>> {
    Guarded::of(id, inventory).map(removal::exposure).unwrap_or_default()
}

/// Returns the inventory by which a request is judged. A database that the cache lacks, because that
/// is stale or behind, is still known from the request that deletes it. One whose workload is gone is
/// known from the memory of the server.
pub(crate) fn inventory_for<'i>(request: &Request, inventory: &'i Inventory) -> Cow<'i, Inventory> {
    let deleted = request.old_object.as_ref().filter(|old| {
        let reference = old.reference();
        let is_cached = || {
            inventory.groups_in(&reference.namespace).any(|(_, group)| group.is_resource(reference))
        };
        request.operation == Operation::Delete
            && DatabaseOperator::of(&reference.group).is_some_and(|own| own.kind == reference.kind)
            && !is_scratch_resource(old)
            && !is_cached()
    });
    match deleted {
        Some(old) => {
            Cow::Owned(Inventory::from_objects(std::slice::from_ref(old), Origin::Manifests))
        }
        None => departed(request, inventory)
            .filter(|_| losses(request, inventory).is_empty())
            .map_or(Cow::Borrowed(inventory), Cow::Owned),
    }
}

/// Returns the databases without a workload whose claims a request would delete.
fn departed(request: &Request, inventory: &Inventory) -> Option<Inventory> {
    let old = request.old_object.as_ref().filter(|_| request.operation == Operation::Delete)?;
    let reference = old.reference();
    match (reference.group.as_str(), reference.kind.as_str()) {
        ("", "Namespace") => inventory.departed(&reference.name, None),
        ("", "PersistentVolume") => {
            let claim = &old.value()["spec"]["claimRef"];
            inventory.departed(claim["namespace"].as_str()?, Some(claim["name"].as_str()?))
        }
        ("", "Pod") | ("apps", _) => None,
        _ => inventory.departed(&reference.namespace, Some(&reference.name)),
    }
}

/// Judges a request that concerns the data of a database. Returns `None` for any other request, and
/// if no policy guards deletions.
pub(crate) fn judge(
    inventory: &Inventory,
    policies: &PolicySet,
    request: &Request,
    now: Timestamp,
) -> Option<Verdict> {
    if !policies.guards_deletions() || is_housekeeper(&request.user) {
        return None;
    }

    let verdict = freeing::judge(request, inventory, policies, now)
        .or_else(|| judge_losses(inventory, policies, request, now))?;
    Some(if verdict.passed.is_some() { verdict } else { verdict.by(Guard::Data) })
}

fn judge_losses(
    inventory: &Inventory,
    policies: &PolicySet,
    request: &Request,
    now: Timestamp,
) -> Option<Verdict> {
    // A backup or a spare copy that was last seen minutes ago is no reason to let data go.
    if inventory.stale_for().is_some() {
        return unseen::judge(request, inventory, policies);
    }

    let isolated = policies.isolate(inventory);
    let case = Case::of_request(request, inventory, policies, now);
    let judge_by = |known: &Inventory| {
        let losses = losses(request, known);
        (!losses.is_empty()).then(|| Case { inventory: known, ..case }.verdict_on_losses(&losses))
    };
    let Some(verdict) = judge_by(&inventory_for(request, &isolated)) else {
        return unseen::judge(request, inventory, policies);
    };
    if verdict.decision == Decision::Deny {
        return Some(verdict);
    }
    // A namespace can have databases, and the claims of departed ones beside them.
    let of_departed = departed(request, inventory).and_then(|known| judge_by(&known));
    Some(of_departed.filter(|other| other.decision == Decision::Deny).unwrap_or(verdict))
}

/// Whether a request on an object can destroy data, judging by its kind.
pub(crate) fn may_hold_data(object: &Object) -> bool {
    let reference = object.reference();
    let kinds = [
        "Namespace",
        "PersistentVolume",
        "PersistentVolumeClaim",
        "StatefulSet",
        "VolumeSnapshot",
        CRD.1,
    ];
    kinds.contains(&reference.kind.as_str())
        || DatabaseOperator::of(&reference.group).is_some()
        || is_owner_kind(reference)
}

fn is_owner_kind(object: &ObjectRef) -> bool {
    object.group.contains('.') && owner_kinds().contains_key(&(&object.group, &object.kind))
}

/// Returns the owners of a database whose deletion does not reach the webhook. `sent` has the API group and name of each
/// resource that does. Without it, the webhooks are taken to be as shipped.
pub(crate) fn unguarded_owners<'d>(
    data: &'d DatabaseData,
    sent: Option<&[(String, String)]>,
) -> impl Iterator<Item = &'d Owner> {
    let is_sent = move |owner: &Owner| {
        let Some(sent) = sent else { return owner_kinds().contains_key(&owner.resource()) };
        let names = ["*".to_owned(), owner_plural(owner), owner.kind.to_lowercase()];
        sent.iter().any(|(group, name)| owner.api_group == *group && names.contains(name))
    };
    data.owners.iter().filter(move |owner| {
        owner.api_group.contains('.')
            && DatabaseOperator::of(&owner.api_group).is_none()
            && !is_sent(owner)
    })
}

pub(crate) fn owner_plural(owner: &Owner) -> String {
    owner_kinds()
        .get(&owner.resource())
        .cloned()
        .unwrap_or_else(|| crate::model::inventory::usual_plural(&owner.kind))
}

fn is_housekeeper(user: &User) -> bool {
    HOUSEKEEPERS.contains(&user.name.as_str())
}
