//! Classifies RBAC rules by the damage that they allow to databases.

use std::fmt;

use crate::fault::{Action, Effect, Permission};
use crate::object::{Field, Object};

/// API group of RBAC.
pub(super) const GROUP: &str = "rbac.authorization.k8s.io";

/// Damage that an RBAC permission allows to databases, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Harm {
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
pub(super) struct Permitted {
    pub(super) harm: Harm,
    verb: String,
    resource: String,
}

impl Permitted {
    /// Returns true if `resourceNames` of this resource are pod names.
    pub(super) fn is_of_pods(&self) -> bool {
        ["pods", "pods/eviction"].contains(&self.resource.as_str())
    }
}

impl fmt::Display for Permitted {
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
struct Row {
    group: &'static str,
    resources: &'static [&'static str],
    verbs: &'static [&'static str],
    harm: Harm,
}

const fn row(
    group: &'static str,
    resources: &'static [&'static str],
    verbs: &'static [&'static str],
    harm: Harm,
) -> Row {
    Row {
        group,
        resources,
        verbs,
        harm,
    }
}

/// Read-only verbs.
const READING: &[&str] = &["get", "list", "watch"];
const ANY: &[&str] = &["*"];
const WRITING: &[&str] = &["create", "update", "patch", "delete", "deletecollection"];
const MAKING: &[&str] = &["create", "update", "patch"];
const TAKING: &[&str] = &["delete", "deletecollection"];

const WORKLOADS: &[&str] = &["daemonsets", "deployments", "replicasets", "statefulsets"];
const SCALES: &[&str] = &[
    "deployments/scale",
    "replicasets/scale",
    "statefulsets/scale",
];

/// Risk of each known permission. A user who can create a workload chooses its ServiceAccount,
/// volumes and node, and so can do anything. Writing to a resource that is not in this table may
/// damage data.
const ROWS: &[Row] = &[
    row("", &["pods"], MAKING, Harm::Anything),
    row("", &["pods"], TAKING, Harm::Pods),
    row("", &["pods/eviction"], &["create"], Harm::Pods),
    // With the older protocol, these are requested with a read verb.
    row(
        "",
        &[
            "pods/attach",
            "pods/exec",
            "pods/portforward",
            "pods/proxy",
            "services/proxy",
        ],
        ANY,
        Harm::Data,
    ),
    row(
        "",
        &["nodes/proxy", "serviceaccounts/token"],
        ANY,
        Harm::Anything,
    ),
    row(
        "",
        &["pods/log", "pods/status", "events"],
        WRITING,
        Harm::None,
    ),
    row("events.k8s.io", &["events"], WRITING, Harm::None),
    row("", &["replicationcontrollers"], MAKING, Harm::Anything),
    row("", &["replicationcontrollers"], TAKING, Harm::Pods),
    row("", &["replicationcontrollers/scale"], MAKING, Harm::Pods),
    row("apps", WORKLOADS, MAKING, Harm::Anything),
    row("apps", WORKLOADS, TAKING, Harm::Pods),
    row("apps", SCALES, MAKING, Harm::Pods),
    row("batch", &["cronjobs", "jobs"], MAKING, Harm::Anything),
    row("batch", &["cronjobs", "jobs"], TAKING, Harm::None),
    row("", &["nodes", "nodes/status"], WRITING, Harm::Nodes),
    row("", &["endpoints", "services"], WRITING, Harm::Network),
    row(
        "discovery.k8s.io",
        &["endpointslices"],
        WRITING,
        Harm::Network,
    ),
    row(
        "networking.k8s.io",
        &["networkpolicies"],
        WRITING,
        Harm::Network,
    ),
    row("authorization.k8s.io", ANY, WRITING, Harm::None),
    row(
        "authentication.k8s.io",
        &["selfsubjectreviews", "tokenreviews"],
        WRITING,
        Harm::None,
    ),
    row(
        "authentication.k8s.io",
        &["userextras", "uids"],
        &["impersonate"],
        Harm::Anything,
    ),
    row(
        "",
        &["groups", "serviceaccounts", "users"],
        &["impersonate"],
        Harm::Anything,
    ),
    row(
        GROUP,
        ANY,
        &["bind", "create", "escalate", "patch", "update"],
        Harm::Anything,
    ),
    row(GROUP, ANY, TAKING, Harm::None),
    row("admissionregistration.k8s.io", ANY, WRITING, Harm::Anything),
    row("apiextensions.k8s.io", ANY, WRITING, Harm::Anything),
    row("certificates.k8s.io", ANY, WRITING, Harm::Anything),
    row("chaos-mesh.org", ANY, WRITING, Harm::None),
    row("litmuschaos.io", ANY, WRITING, Harm::None),
];

/// A rule of a Role or ClusterRole.
#[derive(Debug, Clone, Default)]
pub(super) struct Rule {
    groups: Vec<String>,
    resources: Vec<String>,
    verbs: Vec<String>,
    /// `resourceNames`; if empty, the rule applies to all objects.
    pub(super) names: Vec<String>,
}

/// Returns a rule that permits everything.
pub(super) fn everything() -> Vec<Rule> {
    let all = || vec!["*".to_owned()];
    vec![Rule {
        groups: all(),
        resources: all(),
        verbs: all(),
        names: Vec::new(),
    }]
}

/// Returns the rules of a role, without aggregation. Malformed rules permit everything.
pub(super) fn rules(role: &Object) -> Vec<Rule> {
    let rules = role.root().get("rules");
    let read = |rule: &Field<'_>| -> Option<Rule> {
        let texts = |key: &str| rule.get(key).texts().ok().map(Option::unwrap_or_default);
        Some(Rule {
            groups: texts("apiGroups")?,
            resources: texts("resources")?,
            verbs: texts("verbs")?,
            names: texts("resourceNames")?,
        })
    };
    let rules = rules.items().ok();
    let all: Option<Vec<Rule>> = rules.and_then(|rules| rules.iter().map(read).collect());
    all.unwrap_or_else(everything)
}

impl Rule {
    /// Returns true if the rule grants a permission on every object of its resource, as the RBAC authorizer decides.
    pub(super) fn grants(&self, permission: &Permission) -> bool {
        let has = |list: &[String], wanted: &str| list.iter().any(|it| it == wanted || it == "*");
        let subresource = permission.resource.split_once('/');
        let on_any_resource =
            subresource.is_some_and(|it| has(&self.resources, &format!("*/{}", it.1)));
        self.names.is_empty()
            && has(&self.verbs, permission.verb)
            && has(&self.groups, permission.group)
            && (has(&self.resources, &permission.resource) || on_any_resource)
    }

    /// Returns the worst risk of each verb on each resource, omitting the harmless ones.
    pub(super) fn harms(&self) -> Vec<Permitted> {
        let mut found = Vec::new();
        for group in &self.groups {
            for resource in &self.resources {
                let harm = |verb: &String| Permitted {
                    harm: self.harm(group, resource, verb),
                    verb: verb.clone(),
                    resource: resource.clone(),
                };
                found.extend(self.verbs.iter().map(harm));
            }
        }
        found.retain(|permitted| permitted.harm != Harm::None);
        found
    }

    fn harm(&self, group: &str, resource: &str, verb: &str) -> Harm {
        // These requests carry no object name, so `resourceNames` never matches them.
        let unnamed = verb == "create" && !resource.contains('/') || verb == "deletecollection";
        if unnamed && !self.names.is_empty() {
            return Harm::None;
        }
        let listed = || {
            ROWS.iter().filter(|row| {
                fits(row.group, group) && row.resources.iter().any(|it| resource_fits(it, resource))
            })
        };
        let done = listed().filter(|row| row.verbs.iter().any(|it| fits(it, verb)));
        let worst = done.map(|row| row.harm).min().unwrap_or(Harm::None);
        let writes = !READING.contains(&verb);
        // A wildcard includes the resources of databases, and a resource missing from the table may
        // be one.
        let whole = |row: &Row| row.group == group && row.resources == ANY;
        let told = listed().any(whole) || (resource != "*" && listed().next().is_some());
        if writes && !told {
            worst.min(Harm::Data)
        } else {
            worst
        }
    }
}

/// Returns true if a table entry and a rule entry match. Either may be `*`.
fn fits(row: &str, rule: &str) -> bool {
    row == rule || row == "*" || rule == "*"
}

/// Matches resources, where a rule may also use a wildcard for one part: `*/scale`, `pods/*`.
fn resource_fits(row: &str, rule: &str) -> bool {
    if fits(row, rule) {
        return true;
    }
    match (row.split_once('/'), rule.split_once('/')) {
        (Some(row), Some(rule)) => fits(row.0, rule.0) && fits(row.1, rule.1),
        _ => false,
    }
}

impl Harm {
    /// Returns the action and effect of the corresponding fault.
    pub(super) fn kind(self) -> (Action, Effect) {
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

    fn harm((group, resource): (&str, &str), verb: &str, names: &[&str]) -> Harm {
        let rule = Rule {
            names: names.iter().map(|name| (*name).to_owned()).collect(),
            ..Rule::default()
        };
        rule.harm(group, resource, verb)
    }

    #[test]
    fn a_rule_with_names_permits_only_what_is_asked_for_by_name() {
        for (verb, resource, expected) in [
            ("create", "pods", Harm::None),
            ("deletecollection", "pods", Harm::None),
            ("delete", "pods", Harm::Pods),
            ("create", "pods/exec", Harm::Data),
        ] {
            let found = harm(("", resource), verb, &["pg-0"]);
            assert_eq!(found, expected, "{verb} {resource}");
        }
    }

    #[test]
    fn among_all_resources_of_a_group_there_may_be_databases_unless_all_are_told() {
        assert_eq!(harm(("apps", "deployments"), "delete", &[]), Harm::Pods);
        assert_eq!(harm(("apps", "*"), "delete", &[]), Harm::Data);
        assert_eq!(harm((GROUP, "*"), "delete", &[]), Harm::None);
    }

    #[test]
    fn every_verb_on_one_resource_is_told_in_words() {
        let permitted = Permitted {
            harm: Harm::Data,
            verb: "*".to_owned(),
            resource: "pods".to_owned(),
        };
        assert_eq!(permitted.to_string(), "do anything to pods");
    }
}
