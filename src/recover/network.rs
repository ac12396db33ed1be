//! The second line of defence: NetworkPolicies that keep scratch pods from connecting to databases.
//!
//! NetworkPolicies only ever allow traffic. One that is added to a pod which another policy isolates
//! widens what that policy allows, so then none is added.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::fields::items;
use super::reason::{Ending, NOT_ISOLATED};
use super::{Kind, Scratch, strings};
use crate::api::experiment::restore::RestoreMethod;
use crate::api::experiment::status::{Check, CheckOutcome};
use crate::base::object::Object;
use crate::base::selector::LabelSelector;

pub(crate) const NETWORK_POLICY: Kind = ("networking.k8s.io", "v1", "NetworkPolicy");

/// Policies of other APIs that a NetworkPolicy can widen.
pub(crate) const NAMESPACED_PLUGIN_POLICIES: [Kind; 2] =
    [("cilium.io", "v2", "CiliumNetworkPolicy"), ("crd.projectcalico.org", "v1", "NetworkPolicy")];
pub(crate) const CLUSTER_PLUGIN_POLICIES: [Kind; 4] = [
    ("cilium.io", "v2", "CiliumClusterwideNetworkPolicy"),
    ("crd.projectcalico.org", "v1", "GlobalNetworkPolicy"),
    (ADMIN_GROUP, "v1alpha1", "BaselineAdminNetworkPolicy"),
    (ADMIN_GROUP, "v1alpha2", "ClusterNetworkPolicy"),
];
const ADMIN_GROUP: &str = "policy.networking.k8s.io";

/// Annotation on a policy of another API, by which its owner lets drills run under that policy alone.
const CONSENT_ANNOTATION: &str = "firebreak.dev/allow-drills";

/// Name of the run's check that says whether the policy was in force.
pub(crate) const ISOLATION_CHECK: &str = "NetworkIsolation";
/// Start of what that check has seen if the scratch pods were not isolated.
pub(crate) const NOT_IN_FORCE: &str = "not in force";

/// Two ports on which no scratch pod listens. The ingress policy blocks only the first, so only a
/// plugin that enforces it makes them respond differently.
pub(crate) const BLOCKED_PORT: u16 = 65535;
pub(crate) const CONTROL_PORT: u16 = 65534;

/// Usual ports of databases and their proxies, for those that run outside the cluster.
const DATABASE_PORTS: [u32; 19] = [
    1433, 1521, 3306, 4444, 4567, 4568, 5432, 5433, 6033, 6379, 6432, 6446, 9042, 25060, 26257,
    26379, 27017, 33060, 33061,
];

/// Ports that a restore needs even if some database declares them: DNS, the API server, object
/// stores, Vault and pgBackRest.
const RESTORE_PORTS: [u32; 9] = [53, 80, 443, 6443, 8200, 8333, 8432, 8443, 9000];

/// The direction of one of an instance's two policies.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Direction {
    /// Blocks the ports of databases.
    Egress,
    /// Blocks `BLOCKED_PORT`, to show whether NetworkPolicies are enforced.
    Ingress,
}

impl Direction {
    pub(crate) const BOTH: [Self; 2] = [Self::Egress, Self::Ingress];

    fn policy_type(self) -> &'static str {
        match self {
            Self::Egress => "Egress",
            Self::Ingress => "Ingress",
        }
    }

    fn field(self) -> String {
        self.policy_type().to_lowercase()
    }

    /// Whether a policy of another API may restrict any pod in this direction. Selectors are not read.
    fn may_be_restricted_by(self, policy: &Object) -> bool {
        let field = self.field();
        let mut specs = items(&policy.value()["specs"]).chain(policy.value().get("spec"));
        specs.any(|spec| {
            !spec[&field].is_null()
            || !spec[format!("{field}Deny")].is_null()
            || spec["enableDefaultDeny"][&field] == true
            || items(&spec["types"]).any(|listed| listed == self.policy_type())
            // Calico's default for a policy without rules.
            || self == Self::Ingress && spec["egress"].is_null()
        })
    }

    /// Whether a NetworkPolicy isolates a pod with these labels in this direction.
    fn isolates(self, policy: &Object, labels: &Value) -> bool {
        let selector = LabelSelector::read(&policy.spec().get("podSelector")).ok();
        items(&policy.value()["spec"]["policyTypes"]).any(|listed| listed == self.policy_type())
            && selector.is_none_or(|selector| selector.matches(&strings(labels)))
    }
}

/// The network policies that apply in an instance's namespace, its own included.
#[derive(Debug, Clone, Copy)]
pub(crate) struct NamespacePolicies<'a> {
    pub(crate) scratch: Scratch<'a>,
    pub(crate) all: &'a [Object],
}

impl<'a> NamespacePolicies<'a> {
    /// Returns the instance's own policy for a direction, if it exists.
    pub(crate) fn own(self, direction: Direction) -> Option<&'a Object> {
        let name = self.name(direction);
        let mut policies = self.all.iter();
        policies.find(|policy| is_standard(policy) && policy.reference().name == name)
    }

    /// Returns a policy that the instance's own would widen for a pod with any of these labels.
    pub(crate) fn widened(self, direction: Direction, pods: &[&Value]) -> Option<&'a Object> {
        let name = self.name(direction);
        self.all.iter().find(|policy| {
            if !is_standard(policy) {
                return direction.may_be_restricted_by(policy);
            }
            policy.reference().name != name
                && pods.iter().any(|labels| direction.isolates(policy, labels))
        })
    }

    /// Ends a drill that gets no policy because of `widened`, unless a NetworkPolicy is known to apply
    /// to its pods instead, or the owner of a policy has consented.
    pub(super) fn require_consent(self, widened: &Object, pods: &[&Value]) -> Result<(), Ending> {
        let decides = |policy: &Object| {
            if is_standard(policy) {
                pods.iter().any(|labels| Direction::Egress.isolates(policy, labels))
            } else {
                policy.annotation(CONSENT_ANNOTATION) == Some("true")
            }
        };
        if self.all.iter().any(decides) {
            return Ok(());
        }
        let message = format!(
            "the copy could connect to your databases: a NetworkPolicy for it could widen {}; to run drills without one, annotate that policy with {CONSENT_ANNOTATION}=true",
            widened.reference()
        );
        Err(Ending::new(NOT_ISOLATED, message))
    }

    /// Builds the instance's policy for a direction. `declared` has the ports that the cluster's
    /// databases declare.
    pub(super) fn build(
        self,
        direction: Direction,
        method: RestoreMethod,
        declared: &BTreeSet<u32>,
    ) -> Result<Object, Ending> {
        let (key, value) = self.scratch.label(method);
        let own_pods = json!({"matchLabels": {key: value}});
        let rules = match direction {
            Direction::Egress => {
                let declared = declared.iter().filter(|port| !RESTORE_PORTS.contains(port));
                let blocked = declared.copied().chain(DATABASE_PORTS).collect();
                json!([{"to": [{"podSelector": own_pods}]}, {"ports": all_ports_except(&blocked)}])
            }
            Direction::Ingress => {
                json!([{"ports": all_ports_except(&[BLOCKED_PORT.into()].into())}])
            }
        };
        let spec = json!({"podSelector": own_pods, "policyTypes": [direction.policy_type()],
            direction.field(): rules});
        self.scratch.named_object(NETWORK_POLICY, &self.name(direction), &spec)
    }

    fn name(self, direction: Direction) -> String {
        format!("{}-{}", self.scratch.name(), direction.field())
    }
}

fn is_standard(policy: &Object) -> bool {
    policy.is(NETWORK_POLICY.0, NETWORK_POLICY.2)
}

/// Returns the `ports` of a rule that allows all but these TCP ports.
fn all_ports_except(blocked: &BTreeSet<u32>) -> Vec<Value> {
    let end = u32::from(u16::MAX) + 1;
    let blocked = blocked.range(1..end).copied();
    let firsts = [0].into_iter().chain(blocked.clone()).map(|port| port + 1);
    firsts
        .zip(blocked.chain([end]))
        .filter(|(first, next_blocked)| first < next_blocked)
        .map(|(first, next)| json!({"protocol": "TCP", "port": first, "endPort": next - 1}))
        .chain([json!({"protocol": "UDP"})])
        .collect()
}

/// Whether an instance is kept from connecting to databases.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Isolation {
    /// It has its egress policy, and a scratch pod has shown that policies are enforced.
    Enforced,
    /// It has its egress policy, and nothing shows whether that is enforced.
    Unverified,
    /// It is not, for this reason.
    NotInForce(String),
}

impl Isolation {
    pub(crate) fn widening(policy: &Object) -> Self {
        Self::NotInForce(format!(
            "a NetworkPolicy of the run could widen {}, which decides instead",
            policy.reference()
        ))
    }

    pub(crate) fn check(&self) -> Check {
        let (result, seen) = match self {
            Self::Enforced => (
                CheckOutcome::Good,
                "in force: a NetworkPolicy blocks the ports of databases for the scratch pods".to_owned(),
            ),
            Self::Unverified => (
                CheckOutcome::Unknown,
                "not verified: a NetworkPolicy was added for the scratch pods, but none of them showed that it is enforced".to_owned(),
            ),
            Self::NotInForce(cause) => (CheckOutcome::Unknown, format!("{NOT_IN_FORCE}: {cause}")),
        };
        Check { name: ISOLATION_CHECK.to_owned(), result, seen: super::reason::one_line(&seen) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rule_allows_exactly_the_other_ports() {
        for blocked in [vec![], vec![0, 1, 2, 5432, 5433, 65535, 70000], vec![65534]] {
            let rule = all_ports_except(&blocked.iter().copied().collect());
            let ranges: Vec<_> = rule
                .iter()
                .filter_map(|entry| Some(entry["port"].as_u64()?..=entry["endPort"].as_u64()?))
                .collect();
            assert!(ranges.iter().all(|range| !range.is_empty()));
            for port in 1..=65535 {
                let is_allowed = ranges.iter().any(|range| range.contains(&port.into()));
                assert_eq!(is_allowed, !blocked.contains(&port), "{port}");
            }
        }
    }
}
