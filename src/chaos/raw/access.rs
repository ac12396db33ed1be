//! What RBAC lets a chaos object do, if it acts only through the API server as its own ServiceAccount.

use super::rbac::{AccountGrants, CLUSTER_ROLE_BINDING, ROLE_BINDING};
use super::workload_spec::api_only_account;
use crate::base::object::{Object, namespace_or_default};
use crate::chaos::{Fault, ReferencedObjects, is_workload};

/// The permissions of the ServiceAccount of a script or a ChaosEngine.
pub(crate) struct ApiAccess {
    grants: AccountGrants,
    /// Whether both RoleBindings and ClusterRoleBindings are known.
    pub(crate) is_complete: bool,
}

impl ApiAccess {
    /// Returns `None` if no binding is known, or if the object has other means to act.
    pub(crate) fn of(object: &Object, referenced: &ReferencedObjects) -> Option<Self> {
        let known = [ROLE_BINDING, CLUSTER_ROLE_BINDING].map(|kind| referenced.knows(kind));
        let account = if known == [false; 2] {
            return None;
        } else if object.is("litmuschaos.io", "ChaosEngine") {
            object
                .at(&["spec", "chaosServiceAccount"])
                .and_then(|name| name.as_str())
                .unwrap_or("default")
        } else if is_workload(object) {
            api_only_account(object, referenced)?
        } else {
            return None;
        };
        let namespace = namespace_or_default(&object.reference().namespace);
        Some(Self {
            grants: AccountGrants::of(namespace, account, referenced),
            is_complete: known == [true; 2],
        })
    }

    /// Returns the user name of the ServiceAccount.
    pub(crate) fn account(&self) -> &str {
        &self.grants.account
    }

    /// Whether any permission could serve to inject this fault into pods of a namespace.
    pub(crate) fn permits(&self, fault: &Fault, namespace: &str) -> bool {
        self.grants.in_namespace(namespace).any(|permission| permission.may_cause(fault.action))
    }
}
