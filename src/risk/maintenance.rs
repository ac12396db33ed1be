//! Decides whether nodes can be taken down now, in addition to the chaos that is live.

use super::{Domain, Subject, healthy};
use crate::inventory::{GroupId, Inventory, PodId};

/// Whether a database keeps serving, worst first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Safety {
    Outage,
    Unknown,
    /// It serves after a failover or a timeout, or without a standby.
    Disrupted,
    Safe,
}

/// The consequence for one database.
pub(crate) struct Consequence {
    pub(crate) group: GroupId,
    pub(crate) safety: Safety,
    pub(crate) evidence: String,
    /// Instruction that moves the primary away beforehand.
    pub(crate) switchover: Option<String>,
}

/// Returns the consequences of losing all of these domains at once, worst first.
pub(crate) fn lose(inventory: &Inventory, domains: &[(Domain, String)]) -> Vec<Consequence> {
    let is_lost = |pod: &PodId| {
        domains.iter().any(|(domain, name)| domain.of_pod(*pod, inventory) == Some(name))
    };
    let is_unplaced =
        |pod: &PodId| domains.iter().any(|(domain, _)| domain.of_pod(*pod, inventory).is_none());
    let mut all = Vec::new();
    for (id, group) in inventory.groups() {
        let (lost, kept): (Vec<PodId>, Vec<PodId>) =
            healthy(&group.members, inventory).into_iter().partition(is_lost);
        let unplaced =
            kept.iter().any(is_unplaced).then_some("the placement of some members is unknown");
        let unknown = |cause: &str| Consequence {
            group: id,
            safety: Safety::Unknown,
            evidence: cause.to_owned(),
            switchover: None,
        };
        let Some(subject) = Subject::of(id, inventory) else {
            if inventory.is_unrecognized(id) && !lost.is_empty() {
                all.push(unknown(
                    "it has volumes, and is not recognized as a database; if it is none, annotate it with `firebreak.dev/database: none`",
                ));
            }
            continue;
        };
        if lost.is_empty() {
            all.extend(unplaced.map(unknown));
            continue;
        }
        all.push(consequence(&subject, &lost, unplaced));
    }
    all.sort_by_key(|consequence| consequence.safety);
    all
}

fn consequence(subject: &Subject<'_>, lost: &[PodId], unplaced: Option<&str>) -> Consequence {
    let loss = subject.lose(lost);
    let doubt = unplaced.or(subject.doubt());
    let safety = match doubt {
        _ if loss.is_outage() => Safety::Outage,
        Some(_) => Safety::Unknown,
        None if loss.harm.is_some() || loss.impact.primary => Safety::Disrupted,
        None => Safety::Safe,
    };
    let mut evidence = vec![subject.describe(&loss)];
    evidence.extend(doubt.map(str::to_owned));
    evidence.extend(subject.database.assumptions().iter().cloned());
    if subject.database.replication.is_guess && !loss.is_outage() {
        evidence.push("writes may stall if its replication is synchronous".to_owned());
    }
    let switchover = match subject.healthy_standbys().into_iter().find(|pod| !lost.contains(pod)) {
        Some(standby) if safety == Safety::Disrupted && loss.impact.primary => {
            Some(subject.switchover(standby))
        }
        _ => None,
    };
    Consequence { group: subject.id, safety, evidence: evidence.join("; "), switchover }
}

impl Subject<'_> {
    /// Returns the instruction that promotes a standby.
    pub(super) fn switchover(&self, standby: PodId) -> String {
        // Promoting a replica that is really behind would lose data.
        if self.database.replication.doubted.contains(&standby) {
            return "cordon its node, and wait until the operator has promoted a standby that streams".to_owned();
        }
        self.settings()
            .switchover
            .replace("{namespace}", &self.group.namespace)
            .replace("{name}", &self.group.name)
            .replace("{pod}", &self.inventory.pod(standby).name)
    }
}
