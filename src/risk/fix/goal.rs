//! States what a fix has to achieve, where no patch is known to do it.

use super::Need;
use crate::base::advice::Advice;
use crate::chaos::Mode;
use crate::risk::loss::Harm;
use crate::risk::{Domain, Subject};

const VOLUMES: &str = "a member whose volume cannot follow needs a new one, or it stays Pending";

pub(super) fn describe(subject: &Subject<'_>, need: &Need) -> Advice {
    let needs_members =
        subject.lose_drawn(&[(subject.healthy.clone(), Mode::One)]).harm > Some(Harm::StallsWrites);
    let goal = match need {
        Need::Survive { voters, .. } if needs_members => more_members(subject, voters.as_deref()),
        Need::OneEviction if needs_members && subject.healthy.len() < 3 => {
            return Advice::from(more_members(subject, None)).then("allow one eviction at a time");
        }
        Need::OneEviction => "have exactly one PodDisruptionBudget select each member, and allow one eviction at a time; if an operator owns a budget, change it there".to_owned(),
        Need::Survive { domain: Domain::Region, .. } => {
            "place the members in three regions, or keep a replica in another one and accept this risk".to_owned()
        }
        Need::Survive { domain, .. } => format!(
            "spread the members evenly over at least three {}s, so that it can lose any one; {VOLUMES}",
            domain.name()
        ),
        Need::KeepApart(domain) => format!(
            "have its operator or chart give the members a spread constraint with `topologyKey: {}`, `maxSkew: 1`, `minDomains: {}` and `DoNotSchedule`, if that many {}s can take one; {VOLUMES}",
            domain.labels()[0],
            if *domain == Domain::Node { subject.group.size } else { subject.group.size.min(3) },
            domain.name()
        ),
    };
    goal.into()
}

fn more_members(subject: &Subject<'_>, voters: Option<&str>) -> String {
    let is_managed = subject.operator.is_some() || subject.inventory.is_operated(subject.id);
    let members =
        voters.map_or_else(|| "members".to_owned(), |voters| format!("members to its {voters}"));
    if is_managed {
        format!(
            "have its operator add {members} on other nodes, with replication and automatic failover"
        )
    } else if subject.group.size > 1
        && subject.group.database.iter().any(|own| own.quorum.needs() > 1)
    {
        format!(
            "add {members} on other nodes, and have each join as its documentation says; or accept this risk"
        )
    } else {
        format!(
            "add {members} with an operator or a chart that sets up replication, or accept this risk; more replicas of its workload would not copy the data"
        )
    }
}
