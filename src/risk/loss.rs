//! What the loss of a node, a zone or a region does to a database.

use std::collections::BTreeMap;

use super::{Reason, Subject};
use crate::chaos::Mode;
use crate::guard::blast::{Impact, StallCause, measure_outage};
use crate::model::inventory::{Inventory, Node, PodId, Writer};

/// A kind of failure domain, the smallest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Domain {
    Node,
    Zone,
    Region,
}

impl Domain {
    pub(crate) const ALL: [Self; 3] = [Self::Node, Self::Zone, Self::Region];

    pub(crate) fn name(self) -> &'static str {
        ["node", "zone", "region"][self as usize]
    }

    /// Returns its node labels, the current one first.
    pub(super) fn labels(self) -> &'static [&'static str] {
        match self {
            Self::Node => &["kubernetes.io/hostname"],
            Self::Zone => {
                &["topology.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/zone"]
            }
            Self::Region => {
                &["topology.kubernetes.io/region", "failure-domain.beta.kubernetes.io/region"]
            }
        }
    }

    pub(crate) fn of_node(self, node: &Node) -> Option<&str> {
        let name = match self {
            Self::Node => node.name.as_str(),
            Self::Zone | Self::Region => {
                self.labels().iter().find_map(|key| node.labels.get(key))?
            }
        };
        (!name.is_empty()).then_some(name)
    }

    pub(super) fn of_pod(self, pod: PodId, inventory: &Inventory) -> Option<&str> {
        self.of_node(inventory.node(inventory.pod(pod).node?))
    }
}

/// The names of a node, its zone and its region, as far as they are known.
#[derive(Clone, Default)]
pub(super) struct Place([Option<String>; 3]);

impl Place {
    pub(super) fn of(node: &Node) -> Self {
        Self(Domain::ALL.map(|domain| domain.of_node(node).map(str::to_owned)))
    }

    pub(super) fn name(&self, domain: Domain) -> Option<&str> {
        self.0[domain as usize].as_deref()
    }

    /// Returns the place of a node that is added in a new domain, within the same larger ones.
    pub(super) fn beside(&self, domain: Domain, number: usize) -> Self {
        let mut place = self.clone();
        place.0[..=domain as usize].fill(Some(format!("new {number}")));
        place
    }
}

/// The worst consequence of a loss, mildest first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Harm {
    StallsWrites,
    TakesLastStandby,
    BlocksWrites,
    TakesPrimary,
    TakesQuorum,
    TakesAllMembers,
}

impl Harm {
    pub(super) fn reason(self, domain: Domain) -> Reason {
        let by_domain = match self {
            Self::StallsWrites => [
                Reason::NodeLossStallsWrites,
                Reason::ZoneLossStallsWrites,
                Reason::RegionLossStallsWrites,
            ],
            Self::TakesLastStandby => [
                Reason::NodeLossTakesLastStandby,
                Reason::ZoneLossTakesLastStandby,
                Reason::RegionLossTakesLastStandby,
            ],
            Self::BlocksWrites => [
                Reason::NodeLossBlocksWrites,
                Reason::ZoneLossBlocksWrites,
                Reason::RegionLossBlocksWrites,
            ],
            Self::TakesPrimary => [
                Reason::NodeLossTakesPrimary,
                Reason::ZoneLossTakesPrimary,
                Reason::RegionLossTakesPrimary,
            ],
            Self::TakesQuorum => [
                Reason::NodeLossTakesQuorum,
                Reason::ZoneLossTakesQuorum,
                Reason::RegionLossTakesQuorum,
            ],
            Self::TakesAllMembers => [
                Reason::NodeLossTakesAllMembers,
                Reason::ZoneLossTakesAllMembers,
                Reason::RegionLossTakesAllMembers,
            ],
        };
        by_domain[domain as usize]
    }

    pub(super) fn phrase(self) -> &'static str {
        match self {
            Self::StallsWrites => "stalls writes until a timeout",
            Self::TakesLastStandby => "takes the last standby",
            Self::BlocksWrites => "leaves too few standbys to confirm writes",
            Self::TakesPrimary => "takes the primary, and no standby can take over",
            Self::TakesQuorum => "takes the quorum",
            Self::TakesAllMembers => "takes all members",
        }
    }
}

/// The loss of some members of a database.
pub(super) struct Loss {
    pub(super) impact: Impact,
    pub(super) harm: Option<Harm>,
}

impl Loss {
    /// Whether the database takes no writes until members return.
    pub(super) fn is_outage(&self) -> bool {
        self.harm >= Some(Harm::BlocksWrites)
    }
}

impl Subject<'_> {
    /// Groups the healthy members by their domain, which is `None` if it is unknown.
    pub(super) fn split(&self, domain: Domain) -> BTreeMap<Option<&str>, Vec<PodId>> {
        let mut domains = BTreeMap::<_, Vec<PodId>>::new();
        for pod in &self.healthy {
            domains.entry(self.place(*pod, domain)).or_default().push(*pod);
        }
        domains
    }

    pub(super) fn lose(&self, pods: &[PodId]) -> Loss {
        self.lose_drawn(&[(pods.to_vec(), Mode::All)])
    }

    pub(super) fn lose_drawn(&self, draws: &[(Vec<PodId>, Mode)]) -> Loss {
        let (impact, stall) = measure_outage(self.id, draws, self.inventory);
        let stall = if self.database.replication.is_guess { None } else { stall };
        let has_primary = matches!(self.database.writer, Writer::Known(_));
        let standbys = self.healthy_standbys();
        let harm = if impact.remaining == 0 {
            Some(Harm::TakesAllMembers)
        } else if impact.quorum_kept == Some(false) {
            Some(Harm::TakesQuorum)
        } else if has_primary && impact.standbys_left == Some(0) {
            Some(Harm::TakesPrimary)
        } else if matches!(stall, Some(StallCause::TooFew { .. }))
            && !self.database.replication.is_relaxed
        {
            Some(Harm::BlocksWrites)
        } else if has_primary
            && !standbys.is_empty()
            && standbys.iter().all(|pod| impact.witness.contains(pod))
        {
            Some(Harm::TakesLastStandby)
        } else {
            stall.map(|_| Harm::StallsWrites)
        };
        Loss { impact, harm }
    }

    /// Returns a sentence that names the lost members, the harm and the members left.
    pub(super) fn describe(&self, Loss { impact, harm }: &Loss) -> String {
        let consequence = match harm {
            Some(harm) => harm.phrase(),
            None if impact.primary && self.primaries().is_empty() => "may take the primary",
            None if impact.primary => "causes a failover",
            None => "is tolerated",
        };
        let (remaining, voters, needs) = match &impact.voters_lost {
            Some(voters) => (voters.remaining, voters.name.as_str(), voters.needs),
            None => (impact.remaining, "members", self.database.quorum.needs().max(1)),
        };
        format!(
            "losing {} {consequence} (healthy {voters} left: {remaining}, needed: {needs})",
            self.names(&impact.witness)
        )
    }
}
