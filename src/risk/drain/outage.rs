//! Says whether a drain takes a database down. The answer is the one that its evictions get.

use super::{DrainCheck, Drains, Outage};
use crate::base::advice::{advice, command};
use crate::guard::members::with_live_chaos;
use crate::model::assessment::{self, Assessment};
use crate::model::inventory::{ACCEPT_RISK, PodId, Quorum};
use crate::risk::loss::Harm;
use crate::risk::scheduler::Moves;
use crate::risk::{Domain, Subject, acceptance};

/// How a database is down without some of its members.
struct Downtime {
    harm: Harm,
    description: String,
}

impl Drains<'_> {
    fn downtime(&self, subject: &Subject<'_>, evicted: &[PodId]) -> Option<Downtime> {
        let inventory = self.inventory;
        let gone = with_live_chaos(subject.id, evicted, inventory);
        let outlook = Assessment::of(inventory, subject.group, self.now)?.without(&gone);
        let harm = match outlook.outage()? {
            assessment::Outage::NoMember => Harm::TakesAllMembers,
            assessment::Outage::NoQuorum => Harm::TakesQuorum,
            assessment::Outage::NoSuccessor => Harm::TakesPrimary,
        };
        let (voters, left, needed) = outlook.tally();
        let description = format!(
            "losing {} {} (healthy {voters} left: {left}, needed: {needed})",
            subject.names(&gone),
            harm.phrase()
        );
        Some(Downtime { harm, description })
    }

    fn is_accepted(&self, subject: &Subject<'_>, harm: Harm) -> bool {
        let accepts = |harm: Harm| {
            acceptance::is_accepted(self.inventory, subject.id, harm.reason(Domain::Node), self.now)
        };
        // `risks` reports a lack of synchronous standbys under either name.
        let lacks_standbys =
            harm == Harm::TakesQuorum && matches!(subject.database.quorum, Quorum::Standbys(_));
        accepts(harm) || lacks_standbys && accepts(Harm::BlocksWrites)
    }

    /// Adds the outage of a database, or the obstacle that prevents it. Returns whether the drain can go on.
    pub(super) fn check_outage(
        &self,
        subject: &Subject<'_>,
        evicted: &[PodId],
        moves: &Moves,
        check: &mut DrainCheck,
    ) -> bool {
        let Some(Downtime { harm, description }) = self.downtime(subject, evicted) else {
            return true;
        };
        let loses_data = evicted.iter().all(|pod| self.inventory.pod(*pod).claims.is_empty());
        if subject.is_degraded() || !self.is_accepted(subject, harm) {
            let way_out = if subject.is_degraded() {
                "repair its other members first".into()
            } else if evicted.len() > 1 {
                advice![
                    "have only one of them on the nodes that you drain; ",
                    command!("firebreak risks --explain"),
                    " says how to spread them"
                ]
            } else {
                format!(
                    "first add members that replicate, with an operator or a chart, or accept its downtime with the annotation `{ACCEPT_RISK}{}: YYYY-MM-DD REASON`",
                    harm.reason(Domain::Node).name()
                ).into()
            };
            let message = advice![format!("{}: {description}; ", subject.group), way_out];
            check.block(message, subject.is_degraded());
            return false;
        }
        let mut extent = self.extent(evicted, moves);
        if loses_data {
            extent += "; it has no PersistentVolumeClaim, so its data may be LOST";
        }
        check.outages.push(Outage { group: subject.id, extent, is_bare: false, is_proxy: false });
        true
    }
}
