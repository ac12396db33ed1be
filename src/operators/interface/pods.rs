//! What an operator runs besides the members that its `Family` finds, and the labels of its pods.

use crate::base::object::Object;
use crate::base::selector::Requirement;
use crate::model::inventory::{GroupId, Inventory, Pod, World};

/// The labels that identify the proxies of a database.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct ProxyLabels {
    /// Label whose value they share with its members.
    pub(crate) database: &'static str,
    pub(crate) role: &'static str,
    /// Values of `role` that mean proxy.
    pub(crate) roles: &'static [&'static str],
}

/// The facts about an operator's pods that only some operators have.
pub(crate) struct PodHints {
    /// Whether a pod that is no member still belongs to the operator, and so is no database of its own.
    pub(crate) is_auxiliary: fn(&Pod) -> bool,
    /// Returns the pods that the operator would create for its other kinds, such as poolers.
    pub(crate) assumed: fn(&World<'_>) -> Vec<Pod>,
    /// Returns the labels of a database's proxies, if [`ProxyLabels`] cannot describe them.
    pub(crate) proxy_selector: Option<ProxySelector>,
    /// Whether a database's proxy takes the failover over from the operator.
    pub(crate) proxy_fails_over: bool,
    /// Labels of its own that identify the members, and that no failover or upgrade changes.
    pub(crate) stable_labels: &'static [&'static str],
    /// Label and value that tell the members from the other pods with the label of their database.
    pub(crate) member_role: Option<(&'static str, &'static str)>,
    /// Whether the inventory must store a pod or Job in full, and not only its facts.
    pub(crate) needs_object: fn(&Object) -> bool,
    /// Returns the database for which the operator creates a Secret of this name.
    pub(crate) database_of_secret: fn(&str) -> Option<&str>,
}

pub(crate) type ProxySelector = fn(&Inventory, GroupId, &Pod) -> Option<[Requirement; 2]>;

impl PodHints {
    pub(in crate::operators) const NONE: Self = Self {
        is_auxiliary: |_| false,
        assumed: |_| Vec::new(),
        proxy_selector: None,
        proxy_fails_over: false,
        stable_labels: &[],
        member_role: None,
        needs_object: |_| false,
        database_of_secret: |_| None,
    };
}
