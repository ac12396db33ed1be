//! Recognizes the users of controllers: system components, chaos tools and database operators.
//!
//! In a cluster, a controller is recognized by its permissions. The names here are a fallback for
//! when nothing is known about RBAC, as in `check` against files without RoleBindings.

use super::{CHAOS_MESH, CHAOSBLADE, LITMUS, ReferencedObjects, TOOL_GROUPS, argo};
use crate::base::request::{User, matches_glob};
use crate::operators::{DatabaseOperator, OPERATORS};

/// The ServiceAccount with which Chaos Mesh creates the runs of Schedules and the steps of
/// workflows.
pub(super) const CHAOS_MESH_CONTROLLER: &str =
    "system:serviceaccount:chaos-mesh:chaos-controller-manager";

/// ServiceAccounts of the tools' controllers in their documented installations, each with the API
/// group of the objects in which it stores its state.
pub const TOOLS: &[(&str, &str)] = &[
    (CHAOS_MESH_CONTROLLER, CHAOS_MESH),
    ("system:serviceaccount:chaosblade:chaosblade", CHAOSBLADE),
    ("system:serviceaccount:kube-system:chaosblade", CHAOSBLADE),
    ("system:serviceaccount:litmus:litmus", LITMUS),
    ("system:serviceaccount:litmus:litmus-admin", LITMUS),
    // Starts the engines of ChaosSchedules.
    ("system:serviceaccount:litmus:scheduler", LITMUS),
    ("system:serviceaccount:argo:argo", argo::GROUP),
];

/// Result of checking the permissions of the sender of a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum Recognition {
    /// Not checked yet. The RBAC objects in the inventory decide, or the name if there are none.
    #[default]
    Unchecked,
    /// Authorization is unknown, so the usual names of controllers are trusted.
    ByName,
    /// The controller of a chaos tool.
    Tool,
    /// The operator of a database.
    Operator,
    /// Not a controller, whatever its name.
    Unrecognized,
    /// Not a controller, but its status updates keep being denied as a controller's would be.
    Looping,
}

/// An RBAC permission.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Permission {
    pub(crate) verb: &'static str,
    pub(crate) group: String,
    /// The resource, with `/subresource` if there is one.
    pub(crate) resource: String,
    /// `None` means cluster-wide.
    pub(crate) namespace: Option<String>,
    /// `None` means all objects.
    pub(crate) name: Option<String>,
}

impl std::fmt::Display for Permission {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{} {}", self.verb, self.resource)?;
        if let Some(name) = &self.name {
            write!(f, "/{name}")?;
        }
        if let Some(namespace) = &self.namespace {
            write!(f, " in namespace {namespace}")?;
        }
        Ok(())
    }
}

impl Permission {
    pub(crate) fn new(
        verb: &'static str,
        group: &str,
        resource: &str,
        namespace: Option<&str>,
    ) -> Self {
        Self {
            verb,
            group: group.to_owned(),
            resource: resource.to_owned(),
            namespace: namespace.map(str::to_owned),
            name: None,
        }
    }

    /// Limits the permission to one object.
    pub(crate) fn on(self, name: &str) -> Self {
        Self { name: Some(name.to_owned()), ..self }
    }

    pub(crate) fn delete_pods(namespace: Option<&str>) -> Self {
        Self::new("delete", "", "pods", namespace)
    }
}

/// Decides whether the sender of a request is a controller: by the settings, then by authorization, then by name.
#[derive(Debug, Clone, Copy)]
pub(crate) struct ControllerTrust<'a> {
    pub(crate) accounts: &'a Accounts,
    pub(crate) recognition: Recognition,
}

impl ControllerTrust<'_> {
    pub(crate) fn is_tool(self, user: &User) -> bool {
        self.recognition == Recognition::Tool
            || self.accounts.is_added_tool(user)
            || self.trusts_names() && has_tool_name(user)
    }

    pub(crate) fn is_operator(self, user: &User) -> bool {
        self.recognition == Recognition::Operator
            || self.accounts.is_added_operator(user)
            || self.trusts_names() && has_operator_name(user)
    }

    /// Returns true if the user is the controller of this API group, by the settings or by name.
    pub(crate) fn is_named_controller(self, user: &User, group: &str) -> bool {
        (self.trusts_names() || self.accounts.is_added_tool(user))
            && self.accounts.is_controller_of(user, group)
    }

    /// Returns true if the user is the controller of this API group.
    pub(crate) fn is_controller(self, user: &User, group: &str) -> bool {
        self.is_named_controller(user, group)
            || self.recognition == Recognition::Tool && is_tool_group(group)
    }

    fn trusts_names(self) -> bool {
        [Recognition::Unchecked, Recognition::ByName].contains(&self.recognition)
    }
}

/// Returns true if a user has the name of a chaos tool's controller in its default installation.
pub(crate) fn has_tool_name(user: &User) -> bool {
    TOOLS.iter().any(|row| row.0 == user.name)
}

/// Returns true if a user has a name that an operator's manifest or chart gives its ServiceAccount.
pub(crate) fn has_operator_name(user: &User) -> bool {
    let name = user.as_service_account().map_or("", |(_, name)| name);
    OPERATORS.contains(&name)
        || DatabaseOperator::by_group()
            .filter_map(|operator| operator.chart)
            .any(|chart| name.ends_with(chart))
}

fn is_tool_group(group: &str) -> bool {
    group == argo::GROUP || TOOL_GROUPS.contains(&group)
}

/// Recognized controller users: the built-in lists plus those added in the settings. In added
/// names, `*` matches any string.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Accounts {
    /// Full usernames of the controllers of chaos tools.
    pub tools: Vec<String>,
    /// ServiceAccounts of database operators, by name in any namespace or by full username.
    pub operators: Vec<String>,
}

impl Accounts {
    /// Only the built-in lists.
    pub const BUILT_IN: &'static Self = &Self { tools: Vec::new(), operators: Vec::new() };

    /// Whether the user is a controller that stores its state in objects of this API group. An
    /// added user is not tied to one tool, so it counts for all of them.
    #[must_use]
    pub(crate) fn is_controller_of(&self, user: &User, group: &str) -> bool {
        let recognized = TOOLS.iter().any(|row| row.0 == user.name && row.1 == group);
        recognized || is_tool_group(group) && self.is_added_tool(user)
    }

    fn is_added_tool(&self, user: &User) -> bool {
        let mut added = self.tools.iter();
        added.any(|pattern| matches_glob(pattern, &user.name))
    }

    fn is_added_operator(&self, user: &User) -> bool {
        let Some((_, name)) = user.as_service_account() else {
            return false;
        };
        let mut added = self.operators.iter();
        added.any(|pattern| matches_glob(pattern, name) || matches_glob(pattern, &user.name))
    }
}

/// Whether the user is a system component: a controller, a scheduler or a node.
#[must_use]
pub(crate) fn is_system_account(user: &User) -> bool {
    let name = user.name.as_str();
    let controller = name.starts_with("system:serviceaccount:kube-system:");
    controller || name.starts_with("system:kube-") || name.starts_with("system:node:")
}

/// Parts of the names of the ServiceAccounts that evict pods to remove, rebalance or update nodes.
/// A chart puts the name of its release in front.
const AUTOSCALERS: [&str; 9] = [
    "karpenter",
    "cluster-autoscaler",
    "descheduler",
    "vpa-updater",
    "vertical-pod-autoscaler-updater",
    "aws-node-termination-handler",
    // OpenShift
    "machine-api-controllers",
    "machine-config-controller",
    "machine-config-daemon",
];
/// The user with which EKS updates managed node groups.
const EKS_NODE_MANAGER: &str = "eks:node-manager";

/// Whether the user is an autoscaler or a node manager, in any namespace. Anyone can give a
/// ServiceAccount such a name, so it must not be known to lack the permission to evict everywhere.
pub(crate) fn is_autoscaler(user: &User, referenced: &ReferencedObjects) -> bool {
    let Some((namespace, name)) = user.as_service_account() else {
        return user.name == EKS_NODE_MANAGER;
    };
    let evict = || Permission::new("create", "", "pods/eviction", None);
    namespace == "kube-system"
        || AUTOSCALERS.iter().any(|part| name.contains(part))
            && super::is_granted(user, &evict(), referenced) != Some(false)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn user(name: &str) -> User {
        User::named(name)
    }

    fn trust(accounts: &Accounts) -> ControllerTrust<'_> {
        ControllerTrust { accounts, recognition: Recognition::Unchecked }
    }

    #[test]
    fn operator_is_recognized_by_service_account_name_in_any_namespace() {
        let recognized = |name| trust(Accounts::BUILT_IN).is_operator(&user(name));
        assert!(recognized("system:serviceaccount:pxc:percona-xtradb-cluster-operator"));
        assert!(recognized("system:serviceaccount:cnpg-system:cnpg-manager"));
        assert!(!recognized("cnpg-manager"));
        assert!(!recognized("system:serviceaccount:cnpg-manager:default"));
    }

    #[test]
    fn accounts_can_be_added_by_patterns() {
        let tool = user("system:serviceaccount:litmus-staging:runner");
        let operator = user("system:serviceaccount:db:our-operator");
        let recognized = |accounts: &Accounts| {
            let built_in = user("system:serviceaccount:litmus:litmus");
            assert!(trust(accounts).is_tool(&built_in) && !trust(accounts).is_operator(&built_in));
            [trust(accounts).is_tool(&tool), trust(accounts).is_operator(&operator)]
        };
        assert_eq!(recognized(Accounts::BUILT_IN), [false, false]);
        let strings = |strings: &[&str]| strings.iter().map(|&text| text.to_owned()).collect();
        let added = Accounts {
            tools: strings(&["system:serviceaccount:litmus*:*"]),
            operators: strings(&["our-*"]),
        };
        assert_eq!(recognized(&added), [true, true]);
        assert!(added.is_controller_of(&tool, "chaos-mesh.org"));
        assert!(!added.is_controller_of(&tool, "networking.k8s.io"));
        assert!(!trust(&added).is_operator(&user("our-operator")));
        assert!(!trust(&added).is_tool(&operator));
    }
}
