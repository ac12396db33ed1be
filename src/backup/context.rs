//! Cluster state that the caller supplies to the pure injection logic.

use std::collections::BTreeSet;

use super::schema::Schema;
use crate::base::object::Object;

/// Existence and keys of a Secret. Never holds its values.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum SecretState {
    /// The Secret does not exist.
    Absent,
    /// The Secret exists and has these keys.
    Present(BTreeSet<String>),
    /// The Secret exists, but its keys are unknown.
    Keyless,
    /// It is unknown whether the Secret exists.
    Unknown,
}

/// Condition type of BackupDefaults that reports whether a test object could be written to the
/// storage and deleted.
pub(crate) const STORAGE_REACHABLE: &str = "StorageReachable";

/// Condition type of BackupDefaults that lists what keeps them from adding backups.
pub(crate) const PREREQUISITES_MET: &str = "PrerequisitesMet";

/// Lookup of the cluster objects that injection depends on.
pub trait ClusterLookup {
    /// Returns a Namespace, or `None` if it is unknown.
    fn namespace(&self, name: &str) -> Option<Object>;

    /// Lists the objects of a kind in `namespace`, or in all namespaces if that is empty. Returns
    /// an empty list if the kind is not installed, and `None` if the objects are unknown.
    fn objects(&self, group: &str, kind: &str, namespace: &str) -> Option<Vec<Object>>;

    /// Returns the state of a Secret.
    fn secret(&self, namespace: &str, name: &str) -> SecretState;

    /// Whether a test object was written to and deleted from the storage of the named
    /// BackupDefaults.
    fn is_reachable(&self, defaults: &str) -> bool;
}

/// Cluster state that is available while a request is handled.
#[derive(Clone, Copy)]
pub struct InjectionContext<'a> {
    /// CRD schema of the object's API version, or `None` if it is unavailable.
    pub schema: Option<&'a Schema>,
    /// Lookup of related cluster objects.
    pub around: &'a dyn ClusterLookup,
    /// User name patterns of the database operators' ServiceAccounts. `*` matches any string.
    pub operators: &'a [String],
}
