//! Classifies RBAC rules by the damage that they allow to databases.

use std::fmt;

use crate::base::object::{Field, Object};
use crate::chaos::{Action, Effect, Permission};

/// API group of RBAC.
pub(super) const GROUP: &str = "rbac.authorization.k8s.io";

/// Damage that an RBAC permission allows to databases, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RbacRisk {
    /// Grants every permission, directly or through escalation.
    Anything,
    /// Affects data or access to it.
    Data,
    /// Affects nodes and everything that runs on them.
    Nodes,
    /// Affects pods.
    Pods,
    /// Affects traffic to pods.
    Network,
    /// Harmless.
    None,
}

/// A verb on a resource, with its risk.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RiskyPermission {
    pub(super) risk: RbacRisk,
    verb: String,
    resource: String,
}

impl RiskyPermission {
    /// Returns false if the permission is certainly of no use for this action.
    pub(super) fn may_cause(&self, action: Action) -> bool {
        let is_indirect = matches!(self.risk, RbacRisk::Data | RbacRisk::Network);
        action != Action::PodKill
            || !is_indirect
            || self.resource.starts_with("pods")
            || self.resource.starts_with('*')
    }

    /// Returns true if `resourceNames` of this resource are pod names.
    pub(super) fn targets_pods(&self) -> bool {
        ["pods", "pods/eviction"].contains(&self.resource.as_str())
    }
}

impl fmt::Display for RiskyPermission {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.verb.as_str(), self.resource.as_str()) {
            ("*", "*") => f.write_str("do anything"),
            ("*", resource) => write!(f, "do anything to {resource}"),
            (verb, "*") => write!(f, "{verb} anything"),
            (verb, resource) => write!(f, "{verb} {resource}"),
        }
    }
}

/// Risk of a set of verbs on a set of resources.
struct RiskEntry {
    group: &'static str,
    resources: &'static [&'static str],
    verbs: &'static [&'static str],
    risk: RbacRisk,
}

const fn entry(
    group: &'static str,
    resources: &'static [&'static str],
    verbs: &'static [&'static str],
    risk: RbacRisk,
) -> RiskEntry {
    RiskEntry { group, resources, verbs, risk }
}

/// Read-only verbs.
const READ_VERBS: &[&str] = &["get", "list", "watch"];
const ANY: &[&str] = &["*"];
const WRITE_VERBS: &[&str] = &["create", "update", "patch", "delete", "deletecollection"];
const CREATE_UPDATE_VERBS: &[&str] = &["create", "update", "patch"];
const DELETE_VERBS: &[&str] = &["delete", "deletecollection"];

const WORKLOADS: &[&str] = &["daemonsets", "deployments", "replicasets", "statefulsets"];
const SCALE_SUBRESOURCES: &[&str] =
    &["deployments/scale", "replicasets/scale", "statefulsets/scale"];

/// Risk of each known permission. A user who can create a workload chooses its ServiceAccount,
/// volumes and node, and so can do anything. Writing to a resource that is not in this table may
/// damage data.
const RISK_TABLE: &[RiskEntry] = &[
    entry("", &["pods"], CREATE_UPDATE_VERBS, RbacRisk::Anything),
    entry("", &["pods"], DELETE_VERBS, RbacRisk::Pods),
    entry("", &["pods/eviction"], &["create"], RbacRisk::Pods),
    // With the older protocol, these are requested with a read verb.
    entry(
        "",
        &["pods/attach", "pods/exec", "pods/portforward", "pods/proxy", "services/proxy"],
        ANY,
        RbacRisk::Data,
    ),
    entry("", &["nodes/proxy", "serviceaccounts/token"], ANY, RbacRisk::Anything),
    entry("", &["pods/log", "pods/status", "events"], WRITE_VERBS, RbacRisk::None),
    entry("events.k8s.io", &["events"], WRITE_VERBS, RbacRisk::None),
    entry("", &["replicationcontrollers"], CREATE_UPDATE_VERBS, RbacRisk::Anything),
    entry("", &["replicationcontrollers"], DELETE_VERBS, RbacRisk::Pods),
    entry("", &["replicationcontrollers/scale"], CREATE_UPDATE_VERBS, RbacRisk::Pods),
    entry("apps", WORKLOADS, CREATE_UPDATE_VERBS, RbacRisk::Anything),
    entry("apps", WORKLOADS, DELETE_VERBS, RbacRisk::Pods),
    entry("apps", SCALE_SUBRESOURCES, CREATE_UPDATE_VERBS, RbacRisk::Pods),
    entry("batch", &["cronjobs", "jobs"], CREATE_UPDATE_VERBS, RbacRisk::Anything),
    entry("batch", &["cronjobs", "jobs"], DELETE_VERBS, RbacRisk::None),
    entry("", &["nodes", "nodes/status"], WRITE_VERBS, RbacRisk::Nodes),
    entry("", &["endpoints", "services"], WRITE_VERBS, RbacRisk::Network),
    entry("discovery.k8s.io", &["endpointslices"], WRITE_VERBS, RbacRisk::Network),
    entry("networking.k8s.io", &["networkpolicies"], WRITE_VERBS, RbacRisk::Network),
    entry("authorization.k8s.io", ANY, WRITE_VERBS, RbacRisk::None),
    entry(
        "authentication.k8s.io",
        &["selfsubjectreviews", "tokenreviews"],
        WRITE_VERBS,
        RbacRisk::None,
    ),
    entry("authentication.k8s.io", &["userextras", "uids"], &["impersonate"], RbacRisk::Anything),
    entry("", &["groups", "serviceaccounts", "users"], &["impersonate"], RbacRisk::Anything),
    entry(GROUP, ANY, &["bind", "create", "escalate", "patch", "update"], RbacRisk::Anything),
    entry(GROUP, ANY, DELETE_VERBS, RbacRisk::None),
    entry("admissionregistration.k8s.io", ANY, WRITE_VERBS, RbacRisk::Anything),
    entry("apiextensions.k8s.io", ANY, WRITE_VERBS, RbacRisk::Anything),
    entry("certificates.k8s.io", ANY, WRITE_VERBS, RbacRisk::Anything),
    entry("chaos-mesh.org", ANY, WRITE_VERBS, RbacRisk::None),
    entry("litmuschaos.io", ANY, WRITE_VERBS, RbacRisk::None),
];

/// A rule of a Role or ClusterRole.
#[derive(Debug, Clone, Default)]
pub(super) struct RbacRule {
    groups: Vec<String>,
    resources: Vec<String>,
    verbs: Vec<String>,
    /// `resourceNames`; if empty, the rule applies to all objects.
    pub(super) names: Vec<String>,
}

/// Returns a rule that permits everything.
pub(super) fn allow_all() -> Vec<RbacRule> {
    let all = || vec!["*".to_owned()];
    vec![RbacRule { groups: all(), resources: all(), verbs: all(), names: Vec::new() }]
}

/// Returns the rules of a role, without aggregation. Malformed rules permit everything.
pub(super) fn rules(role: &Object) -> Vec<RbacRule> {
    let rules = role.root().get("rules");
    let read = |rule: &Field<'_>| -> Option<RbacRule> {
        let strings = |key: &str| rule.get(key).strings().ok().map(Option::unwrap_or_default);
        Some(RbacRule {
            groups: strings("apiGroups")?,
            resources: strings("resources")?,
            verbs: strings("verbs")?,
            names: strings("resourceNames")?,
        })
    };
    let rules = rules.items().ok();
    let all: Option<Vec<RbacRule>> = rules.and_then(|rules| rules.iter().map(read).collect());
    all.unwrap_or_else(allow_all)
}

impl RbacRule {
    /// Returns true if the rule grants a permission on the named object, or else on every object of its
    /// resource, as the RBAC authorizer decides.
    pub(super) fn grants(&self, permission: &Permission, name: Option<&str>) -> bool {
        let has = |list: &[String], wanted: &str| list.iter().any(|it| it == wanted || it == "*");
        let subresource = permission.resource.split_once('/');
        let on_any_resource =
            subresource.is_some_and(|it| has(&self.resources, &format!("*/{}", it.1)));
        (self.names.is_empty() || self.names.iter().any(|listed| Some(listed.as_str()) == name))
            && has(&self.verbs, permission.verb)
            && has(&self.groups, &permission.group)
            && (has(&self.resources, &permission.resource) || on_any_resource)
    }

    /// Returns the resources that it names in an API group, without their subresources.
    pub(super) fn resources_of(&self, group: &str) -> Vec<String> {
        let resources =
            self.resources.iter().filter(|_| self.groups.iter().any(|own| own == group));
        resources.filter_map(|resource| resource.split('/').next()).map(str::to_owned).collect()
    }

    /// Returns the worst risk of each verb on each resource, omitting the harmless ones.
    pub(super) fn risks(&self) -> Vec<RiskyPermission> {
        let mut found = Vec::new();
        for group in &self.groups {
            for resource in &self.resources {
                let risk = |verb: &String| RiskyPermission {
                    risk: self.risk(group, resource, verb),
                    verb: verb.clone(),
                    resource: resource.clone(),
                };
                found.extend(self.verbs.iter().map(risk));
            }
        }
        found.retain(|permission| permission.risk != RbacRisk::None);
        found
    }

    fn risk(&self, group: &str, resource: &str, verb: &str) -> RbacRisk {
        // These requests carry no object name, so `resourceNames` never matches them.
        let unnamed = verb == "create" && !resource.contains('/') || verb == "deletecollection";
        if unnamed && !self.names.is_empty() {
            return RbacRisk::None;
        }
        let entries = || {
            RISK_TABLE.iter().filter(|row| {
                wildcard_matches(row.group, group)
                    && row.resources.iter().any(|it| resource_matches(it, resource))
            })
        };
        let matching =
            entries().filter(|row| row.verbs.iter().any(|it| wildcard_matches(it, verb)));
        let worst = matching.map(|row| row.risk).min().unwrap_or(RbacRisk::None);
        let writes = !READ_VERBS.contains(&verb);
        // A wildcard includes the resources of databases, and a resource missing from the table may
        // be one.
        let covers_group = |row: &RiskEntry| row.group == group && row.resources == ANY;
        let is_classified =
            entries().any(covers_group) || (resource != "*" && entries().next().is_some());
        if writes && !is_classified { worst.min(RbacRisk::Data) } else { worst }
    }
}

/// Returns true if a table entry and a rule entry match. Either may be `*`.
fn wildcard_matches(row: &str, rule: &str) -> bool {
    row == rule || row == "*" || rule == "*"
}

/// Matches resources, where a rule may also use a wildcard for one part: `*/scale`, `pods/*`.
fn resource_matches(row: &str, rule: &str) -> bool {
    if wildcard_matches(row, rule) {
        return true;
    }
    match (row.split_once('/'), rule.split_once('/')) {
        (Some(row), Some(rule)) => {
            wildcard_matches(row.0, rule.0) && wildcard_matches(row.1, rule.1)
        }
        _ => false,
    }
}

impl RbacRisk {
    /// Returns the action and effect of the corresponding fault.
    pub(super) fn fault_kind(self) -> (Action, Effect) {
        match self {
            Self::Anything | Self::Data | Self::None => (Action::ArbitraryCode, Effect::Corrupting),
            Self::Nodes => (Action::NodeDrain, Effect::Down),
            Self::Pods => (Action::PodKill, Effect::Down),
            Self::Network => (Action::NetworkPartition, Effect::Isolated),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn risk(group: &str, resource: &str, verb: &str, names: &[&str]) -> RbacRisk {
        let rule = RbacRule {
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            ..RbacRule::default()
        };
        rule.risk(group, resource, verb)
    }

    #[test]
    fn resource_names_match_only_requests_with_a_name() {
        for (verb, resource, expected) in [
            ("create", "pods", RbacRisk::None),
            ("deletecollection", "pods", RbacRisk::None),
            ("delete", "pods", RbacRisk::Pods),
            ("create", "pods/exec", RbacRisk::Data),
        ] {
            let found = risk("", resource, verb, &["pg-0"]);
            assert_eq!(found, expected, "{verb} {resource}");
        }
    }

    #[test]
    fn wildcard_rule_risks_data_unless_its_group_is_fully_known() {
        assert_eq!(risk("apps", "deployments", "delete", &[]), RbacRisk::Pods);
        assert_eq!(risk("apps", "*", "delete", &[]), RbacRisk::Data);
        assert_eq!(risk(GROUP, "*", "delete", &[]), RbacRisk::None);
    }

    #[test]
    fn wildcard_verb_is_displayed_as_do_anything() {
        let permission = RiskyPermission {
            risk: RbacRisk::Data,
            verb: "*".to_owned(),
            resource: "pods".to_owned(),
        };
        assert_eq!(permission.to_string(), "do anything to pods");
    }
}
