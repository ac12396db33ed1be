//! Whether the scheduler has to keep the members of a database apart.

use super::{Domain, Subject};
use crate::model::inventory::{Pod, PodId, SpreadRule};

/// With members spread evenly over this many zones, a majority survives the loss of one.
const ENOUGH_ZONES: usize = 3;

impl Subject<'_> {
    /// Whether a rule of the scheduler separates every two members. Members that may not share a
    /// zone cannot share a node either.
    pub(super) fn is_kept_apart(&self, domain: Domain) -> bool {
        let size = self.group.size as usize;
        let has_rule = |wider: Domain| {
            let is_even_enough = wider == domain && domain != Domain::Node;
            self.has_rule(wider, Some(if is_even_enough { size.min(ENOUGH_ZONES) } else { size }))
        };
        self.required_spread >= Some(domain)
            || Domain::ALL.into_iter().any(|wider| wider >= domain && has_rule(wider))
    }

    /// Whether the volumes of the members keep them in the domains that they are in.
    pub(super) fn is_pinned(&self, domain: Domain) -> bool {
        let inventory = self.inventory;
        let is_on_its_node = |member: &PodId| inventory.is_tied_to_its_node(inventory.pod(*member));
        let is_in_its_zone = |member: &PodId| {
            is_on_its_node(member) || inventory.is_tied_to_its_zone(inventory.pod(*member))
        };
        // Members that cannot leave a zone can still share a node in it.
        let stay_apart =
            |members: &Vec<PodId>| members.len() == 1 || members.iter().all(is_on_its_node);
        self.healthy.iter().all(is_in_its_zone)
            && (domain != Domain::Node || self.split(Domain::Zone).values().all(stay_apart))
    }

    /// Returns the widest domain that a required anti-affinity keeps the members from sharing.
    pub(super) fn anti_affinity(&self) -> Option<Domain> {
        Domain::ALL.into_iter().rev().find(|domain| self.has_rule(*domain, None))
    }

    /// Whether a spread constraint still holds members apart when domains go. The skew is measured
    /// among those that are left, and other pods can even it out.
    fn binds(&self, constraint: &SpreadRule, domains: usize) -> bool {
        let selected = || self.inventory.pods_matching(&self.group.namespace, &constraint.selector);
        constraint.min_domains >= domains.max(2)
            && selected().iter().all(|pod| self.group.members.contains(pod))
    }

    /// Spread constraints count only if they require at least `min_domains`.
    fn has_rule(&self, domain: Domain, min_domains: Option<usize>) -> bool {
        let repels = |pod: &Pod, other: &Pod, is_anti_affinity: bool| {
            pod.spread.iter().any(|rule| {
                // Pods that may not share the value of any node label cannot share a node.
                let applies = domain.labels().contains(&rule.topology_key.as_str())
                    || is_anti_affinity && domain == Domain::Node;
                rule.is_anti_affinity == is_anti_affinity
                    && applies
                    && rule.selects(other)
                    && (is_anti_affinity
                        || min_domains.is_some_and(|count| self.binds(rule, count)))
            })
        };
        let mut pods: Vec<&Pod> = self.healthy.iter().map(|pod| self.inventory.pod(*pod)).collect();
        // A single member stands for those that would be added.
        if let [only] = pods[..] {
            pods.push(only);
        }
        // An anti-affinity binds both pods, and a constraint only the one that has it.
        pods.iter().enumerate().all(|(index, one)| {
            pods[..index].iter().all(|other| {
                repels(one, other, true)
                    || repels(other, one, true)
                    || repels(one, other, false) && repels(other, one, false)
            })
        })
    }
}
