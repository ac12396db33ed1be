//! Finds a node for each member under a plan, and what has to be done before they can get there.

use super::Plan;
use crate::model::inventory::{NodeId, PodId};
use crate::risk::loss::Place;
use crate::risk::scheduler::Scheduler;
use crate::risk::{Domain, Subject};

/// The scheduler chooses among the nodes that a rule allows, so both extremes are tried.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lean {
    /// Towards the zone with the most members.
    Gather,
    Scatter,
}

pub(super) struct Layout {
    /// The place of each member: the primaries, the others, then the new ones.
    pub(super) places: Vec<Place>,
    pub(super) prerequisites: Vec<String>,
}

struct Arranger<'a, 'i> {
    subject: &'a Subject<'i>,
    scheduler: &'a Scheduler<'i>,
    domain: Domain,
    lean: Lean,
    /// The places that are settled, in the order of [`Layout::places`].
    places: Vec<Option<Place>>,
}

impl Layout {
    /// Puts each member in a domain of its own, if the plan asks for that. Fails if that is no
    /// sensible advice. `restarts` says whether the plan makes members be scheduled again.
    pub(super) fn arrange<'i>(
        subject: &Subject<'i>,
        scheduler: &Scheduler<'i>,
        plan: Plan,
        lean: Lean,
        restarts: bool,
    ) -> Option<Self> {
        let members = subject.primaries_first();
        let mut places: Vec<Place> =
            members.iter().map(|member| subject.places[member].clone()).collect();
        let Some(wanted) = plan.spread else {
            return Some(Self { places, prerequisites: Vec::new() });
        };
        // A rule that is there already binds new members too.
        let domain = subject.anti_affinity().map_or(wanted, |own| own.max(wanted));
        if subject.is_assumed {
            let name = domain.name();
            places.resize(plan.size as usize, Place::default());
            let prerequisite = format!(
                "make sure that {} {name}s can each take a member with its volume",
                plan.size
            );
            return Some(Self { places, prerequisites: vec![prerequisite] });
        }
        places.iter().all(|place| place.name(domain).is_some()).then_some(())?;
        let mut arranger = Arranger { subject, scheduler, domain, lean, places: Vec::new() };
        for place in places {
            let is_free = !arranger.is_taken(&place);
            arranger.places.push(is_free.then_some(place));
        }
        arranger.places.resize(plan.size as usize, None);
        arranger.fill(&members, restarts)
    }
}

impl Arranger<'_, '_> {
    fn count_in(&self, domain: Domain, place: &Place) -> usize {
        self.places
            .iter()
            .flatten()
            .filter(|other| other.name(domain) == place.name(domain))
            .count()
    }

    fn is_taken(&self, place: &Place) -> bool {
        self.count_in(self.domain, place) > 0
    }

    /// Returns a free place for a pod like this member, that its volumes reach if they have to.
    fn find(&self, member: PodId, with_volumes: bool) -> Option<Place> {
        let inventory = self.subject.inventory;
        let pod = inventory.pod(member);
        let place_of = |node: &NodeId| Place::of(inventory.node(*node));
        let first_of_zone = |nodes: &Vec<NodeId>| {
            let is_open = self.domain == Domain::Node || !self.is_taken(&place_of(nodes.first()?));
            let usable = nodes.iter().take_while(|_| is_open).filter(|node| {
                self.scheduler.has_room(**node, pod)
                    && (!with_volumes || inventory.volumes_reach(**node, pod) == Some(true))
            });
            usable
                .map(place_of)
                .find(|place| place.name(self.domain).is_some() && !self.is_taken(place))
        };
        let places = self.scheduler.zones.values().filter_map(first_of_zone);
        let neighbours = |place: &Place| {
            [Domain::Zone, Domain::Region].map(|domain| self.count_in(domain, place))
        };
        match self.lean {
            Lean::Gather => places.max_by_key(neighbours),
            Lean::Scatter => places.min_by_key(neighbours),
        }
    }

    /// Finds places for the members that have to move, and for the new ones.
    fn fill(mut self, members: &[PodId], restarts: bool) -> Option<Layout> {
        let subject = self.subject;
        let domain = self.domain;
        let model = *members.last()?;
        let mut prerequisites = if restarts { self.before_restart(members) } else { Vec::new() };
        let mut missing = 0;
        for index in 0..self.places.len() {
            if self.places[index].is_some() {
                continue;
            }
            let member = members.get(index).copied();
            let with_volumes = member.and_then(|member| self.find(member, true));
            if let Some(member) = member {
                prerequisites.extend(self.move_first(member, with_volumes.is_some(), restarts));
            }
            let found = with_volumes.or_else(|| self.find(member.unwrap_or(model), false));
            missing += usize::from(found.is_none());
            self.places[index] =
                found.or_else(|| Some(subject.places[&model].beside(domain, missing)));
        }
        // Few regions have more than three zones.
        (missing == 0 || domain == Domain::Node || self.places.len() <= 3).then_some(())?;
        let plural = if missing == 1 { "" } else { "s" };
        let nodes = match domain {
            Domain::Node => format!("add {missing} node{plural} that can take a member"),
            Domain::Zone | Domain::Region => format!(
                "add a node that can take a member in {missing} more {}{plural}",
                domain.name()
            ),
        };
        prerequisites.splice(..0, (missing > 0).then_some(nodes));
        Some(Layout { places: self.places.into_iter().flatten().collect(), prerequisites })
    }

    /// Returns what has to be done so that the database survives a restart of each member.
    fn before_restart(&self, members: &[PodId]) -> Vec<String> {
        let inventory = self.subject.inventory;
        if self.subject.is_degraded() {
            return vec!["repair the members that are down".to_owned()];
        }
        let stranded = |member: &PodId| {
            let pod = inventory.pod(*member);
            let is_stuck = !inventory.accepts(pod.node?, pod) && self.find(*member, true).is_none();
            is_stuck.then(|| {
                format!(
                    "let node/{} take pods again, because {} could not start anywhere after its restart",
                    pod.node_name, pod.name
                )
            })
        };
        members.iter().filter_map(stranded).collect()
    }

    /// Returns the step that moves a member out of a domain that it shares, unless the restart does.
    /// That may begin with any of the members there, so each must be able to leave.
    fn move_first(&self, member: PodId, can_leave: bool, restarts: bool) -> Option<String> {
        let subject = self.subject;
        let inventory = subject.inventory;
        let pod = inventory.pod(member);
        let kind = self.domain.name();
        let place = subject.place(member, self.domain);
        let mut sharing =
            subject.healthy.iter().filter(|other| subject.place(**other, self.domain) == place);
        if restarts && sharing.all(|other| self.find(*other, true).is_some())
            || restarts && pod.claims.is_empty() && !can_leave
        {
            return None;
        }
        let name = &pod.name;
        let place = place.unwrap_or_default();
        Some(match inventory.volumes_reach(pod.node?, pod) {
            _ if can_leave || pod.claims.is_empty() => format!("move {name} out of {kind}/{place}"),
            Some(_) => format!(
                "give {name} a new volume outside {kind}/{place} and let it resynchronize, because its present one cannot follow it to a free {kind}"
            ),
            None => format!(
                "move {name} out of {kind}/{place}, with a new volume if its present one cannot follow, or it would stay Pending"
            ),
        })
    }
}
