//! PersistentVolumes: whose claim each has, whether it outlives that, and what it needs to be mounted.

use std::collections::BTreeMap;
use std::sync::Arc;

use jiff::Timestamp;

use super::lenient::text;
use super::scheduling::{NodeAffinity, NodeLabels, StoredScheduling, ZONE};
use crate::base::object::Object;
use crate::base::selector::{LabelSelector, Operator, Requirement};
use crate::model::inventory::cache::intern::SharedStr;
use crate::model::inventory::data::storage::Backend;
use crate::model::inventory::{Inventory, Pod, World};

/// Annotation of a volume that firebreak has set to `Retain`, with the policy that it had.
pub(crate) const FIRST_POLICY: &str = "firebreak.dev/first-reclaim-policy";

/// Label of a claim that `undelete` has created, with the creation time of its volume in seconds since 1970.
pub(crate) const VOLUME_CREATED: &str = "firebreak.dev/volume-created";

/// Start of the names of the claims and pods with which `undelete` reads a volume. The rest is the name of its old claim.
pub(crate) const INSPECTION_PREFIX: &str = "firebreak-inspect-";

/// A volume that has outlived its claim.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct ReleasedVolume {
    pub(crate) name: SharedStr,
    pub(crate) namespace: SharedStr,
    pub(crate) claim: SharedStr,
    pub(crate) since: Option<Timestamp>,
    pub(crate) is_kept: bool,
}

/// Who has decided what becomes of a volume without its claim.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub(crate) enum Keeping {
    /// Its class or its owner.
    #[default]
    Untouched,
    /// firebreak has set it to `Retain`.
    Kept,
    /// Something has changed that again.
    Reset,
    /// It is retained, but its PersistentVolume is being deleted, and goes with its claim.
    Terminating,
}

/// A PersistentVolume.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Volume {
    /// Namespace and name of the PVC that it is bound to.
    claim: Option<(SharedStr, SharedStr)>,
    pub(super) affinity: NodeAffinity,
    /// The Secret without which it cannot be mounted, if that is in the namespace of its claim.
    pub(crate) secret: Option<SharedStr>,
    pub(crate) bytes: Option<u64>,
    pub(crate) name: SharedStr,
    pub(in crate::model::inventory) keeping: Keeping,
    pub(crate) created: Option<Timestamp>,
    released: Option<Box<ReleasedVolume>>,
    /// Its name, if its owner has chosen that it outlives its claim.
    pub(in crate::model::inventory) retained_as: Option<SharedStr>,
    pub(in crate::model::inventory) backend: Option<Box<Backend>>,
}

impl Volume {
    pub(crate) fn from_object(object: &Object) -> Self {
        let volume = object.value();
        let claim = &volume["spec"]["claimRef"];

        // An inspection only borrows a volume, which stays that of the deleted database.
        let inspected_claim = text(claim, "/name").strip_prefix(INSPECTION_PREFIX);
        let is_bound = claim.is_object()
            && volume["status"]["phase"] != "Released"
            && inspected_claim.is_none();
        let mut affinity = NodeAffinity::read(&volume["spec"]["nodeAffinity"]["required"]);
        // Older volumes have only a label, which lists their zones.
        if let Some(zones) = object.label(ZONE).filter(|_| affinity.0.is_empty()) {
            let values = zones.split("__").map(str::to_owned).collect();
            let in_zones = Requirement { key: ZONE.to_owned(), operator: Operator::In, values };
            affinity.0.push(Some(LabelSelector { requirements: vec![in_zones] }));
        }
        let name: SharedStr = object.reference().name.as_str().into();
        let is_retained = volume["spec"]["persistentVolumeReclaimPolicy"] == "Retain";
        let keeping = match object.annotation(FIRST_POLICY) {
            _ if is_retained && object.is_terminating() => Keeping::Terminating,
            None => Keeping::Untouched,
            Some(_) if is_retained => Keeping::Kept,
            Some(_) => Keeping::Reset,
        };
        let released = (is_retained && claim.is_object() && !is_bound).then(|| ReleasedVolume {
            name: name.clone(),
            namespace: text(claim, "/namespace").into(),
            claim: inspected_claim.unwrap_or(text(claim, "/name")).into(),
            since: super::lenient::timestamp(volume, "/status/lastPhaseTransitionTime"),
            is_kept: keeping == Keeping::Kept,
        });
        Self {
            keeping,
            created: super::lenient::timestamp(volume, "/metadata/creationTimestamp"),
            released: released.map(Box::new),
            claim: is_bound
                .then(|| (text(claim, "/namespace").into(), text(claim, "/name").into())),
            affinity,
            secret: mount_secret(object),
            backend: Backend::of(object).map(Box::new),
            bytes: super::claims::storage_bytes(&volume["spec"]["capacity"]),
            retained_as: (is_retained && keeping == Keeping::Untouched).then(|| name.clone()),
            name,
        }
    }
}

/// The volumes of an inventory.
#[derive(Debug, Default)]
pub(in crate::model::inventory) struct Volumes {
    /// By the namespace and name of their PVCs.
    bound: BTreeMap<(SharedStr, SharedStr), Arc<Volume>>,
    released: Vec<ReleasedVolume>,
}

impl Volumes {
    /// Returns the namespace of each claim that has another volume in `other`, or none.
    pub(in crate::model::inventory) fn not_in<'v>(
        &'v self,
        other: &'v Self,
    ) -> impl Iterator<Item = &'v SharedStr> {
        self.bound
            .iter()
            .filter(|(claim, volume)| {
                other.bound.get(*claim).is_none_or(|same| !Arc::ptr_eq(same, volume))
            })
            .map(|((namespace, _), _)| namespace)
    }

    pub(crate) fn of(stored: &StoredScheduling) -> Self {
        let bound = |volume: &Arc<Volume>| Some((volume.claim.clone()?, Arc::clone(volume)));
        Self {
            bound: stored.volumes.values().filter_map(bound).collect(),
            released: stored
                .volumes
                .values()
                .filter_map(|volume| volume.released.as_deref().cloned())
                .collect(),
        }
    }
}

impl Inventory {
    pub(crate) fn bound_volume(&self, namespace: &str, claim: &str) -> Option<&Volume> {
        let volumes = &self.resources.volumes.bound;
        volumes.get(&(namespace.into(), claim.into())).map(Arc::as_ref)
    }

    /// Returns the volumes that claims of a namespace have, or that are reserved for them, each with the claim's name.
    pub(crate) fn claimed_volumes_in<'i>(
        &'i self,
        namespace: &'i str,
    ) -> impl Iterator<Item = (&'i SharedStr, &'i Volume)> {
        let from = self.resources.volumes.bound.range((namespace.into(), SharedStr::default())..);
        from.take_while(move |((own, _), _)| *own == namespace)
            .map(|((_, claim), volume)| (claim, &**volume))
    }

    /// Returns when the volume of a claim was created.
    pub(crate) fn volume_created(&self, namespace: &str, claim: &str) -> Option<Timestamp> {
        self.bound_volume(namespace, claim)?.created
    }

    pub(crate) fn released_volumes(&self) -> &[ReleasedVolume] {
        &self.resources.volumes.released
    }

    /// Returns the name of the volume of a claim, and whether firebreak keeps it.
    pub(crate) fn volume_of(&self, namespace: &str, claim: &str) -> Option<(&SharedStr, Keeping)> {
        self.bound_volume(namespace, claim).map(|volume| (&volume.name, volume.keeping))
    }

    /// Whether the volume of a claim is known to outlive it.
    pub(crate) fn retains_volume_of(&self, namespace: &str, claim: &str) -> bool {
        self.bound_volume(namespace, claim).is_some_and(|volume| volume.retained_as.is_some())
    }
}

impl Inventory {
    /// Whether a volume is on a node that the cluster no longer has.
    pub(crate) fn lacks_node_of(&self, volume: &Volume) -> bool {
        // An autoscaler can add a node to a zone, but not the one that had a local disk.
        let mut keys = volume.affinity.0.iter().flatten().flat_map(|term| &term.requirements);
        if keys.all(|required| required.key.ends_with("zone") || required.key.ends_with("region")) {
            return false;
        }
        let mut nodes = self.nodes().map(|(_, node)| node).peekable();
        // A node that was not read may have any labels.
        nodes.peek().is_some()
            && nodes.all(|node| {
                node.known && !volume.affinity.matches(&NodeLabels { node, is_new: false })
            })
    }
}

impl World<'_> {
    /// Returns the age of the data of a database that `undelete` created at a time. On its old volumes, it continues the
    /// deleted one, whose backups still count.
    pub(crate) fn continued_since(
        &self,
        created: Option<Timestamp>,
        members: &[&Pod],
    ) -> Option<Timestamp> {
        let is_mounted = |(namespace, claim): &(SharedStr, SharedStr)| {
            members.iter().any(|pod| pod.namespace == *namespace && pod.claims.contains(claim))
        };
        let volumes = self.store.scheduling.volumes.values();
        let mounted = volumes.filter(|volume| volume.claim.as_ref().is_some_and(is_mounted));
        let mut times: Vec<Timestamp> = mounted.filter_map(|volume| volume.created).collect();
        // A team may read its claims, but not their volumes.
        if times.is_empty() {
            for pod in members {
                let of_claim = |claim| self.labelled_volume_creation(&pod.namespace, claim);
                times.extend(pod.claims.iter().filter_map(of_claim));
            }
        }
        times.into_iter().chain([created?]).min()
    }

    fn labelled_volume_creation(
        &self,
        namespace: &SharedStr,
        claim: &SharedStr,
    ) -> Option<Timestamp> {
        let claim = self.store.claims.get(namespace)?.get(claim)?;
        Timestamp::from_second(claim.labels.get(VOLUME_CREATED)?.parse().ok()?).ok()
    }
}

/// Returns the Secret in the namespace of its claim that a driver needs to mount a volume, as for an encrypted one.
fn mount_secret(volume: &Object) -> Option<SharedStr> {
    let spec = &volume.value()["spec"];
    let references =
        ["nodeStageSecretRef", "nodePublishSecretRef"].map(|field| &spec["csi"][field]);
    let own = references.into_iter().find(|secret| {
        secret["name"].is_string() && secret["namespace"] == spec["claimRef"]["namespace"]
    })?;
    Some(text(own, "/name").into())
}
