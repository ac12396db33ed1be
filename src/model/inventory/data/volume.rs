//! One claim in which a database keeps data, and its volume.

use jiff::Timestamp;

use crate::model::inventory::{Keeping, Owner, PodId, SharedStr};

/// A PersistentVolumeClaim with data of a database.
#[derive(Debug, Clone, Default)]
pub(crate) struct DataVolume {
    pub(crate) claim: SharedStr,
    /// The member that mounts it.
    pub(crate) member: Option<PodId>,
    /// Name of the member that it belongs to, also while that has no pod.
    pub(crate) member_name: SharedStr,
    pub(crate) template: Option<ClaimOrigin>,
    /// The objects whose deletion makes the garbage collector delete it. `None` if the claim was not read.
    pub(crate) collected_with: Option<Vec<Owner>>,
    pub(crate) bytes: Option<u64>,
    /// Name of its PersistentVolume, if a user has given that the reclaim policy `Retain`.
    pub(crate) retained_as: Option<SharedStr>,
    pub(crate) keeping: Keeping,
    /// When its PersistentVolume was created.
    pub(crate) created: Option<Timestamp>,
    pub(crate) state: ClaimState,
    /// Whether its PersistentVolume is gone.
    pub(crate) is_lost: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum ClaimState {
    #[default]
    InUse,
    /// It has never had a volume, and so holds nothing.
    Empty,
    /// It goes as soon as no pod mounts it.
    Terminating,
}

/// The StatefulSet from whose template a claim was created.
#[derive(Debug, Clone)]
pub(crate) struct ClaimOrigin {
    pub(crate) stateful_set: SharedStr,
    pub(crate) ordinal: u32,
    /// Whether the StatefulSet has `whenScaled: Delete`.
    pub(crate) is_deleted_when_scaled: bool,
}
