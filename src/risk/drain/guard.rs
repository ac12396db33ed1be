//! Asks for the verdicts that the eviction webhook would give during a drain.

use jiff::Timestamp;

use super::DrainCheck;
use crate::base::advice::{Advice, advice};
use crate::base::request::Request;
use crate::guard::judge::judge;
use crate::guard::policy::{Enforcement, PolicySet};
use crate::model::assessment::Assessment;
use crate::model::inventory::{Inventory, PodId};
use crate::risk::Subject;
use crate::risk::scheduler::Moves;

pub(super) struct Guard<'i> {
    /// The cluster after every primary has been switched over to a standby on another node.
    switched: Inventory,
    /// The cluster as an eviction meets it once its node is cordoned.
    draining: Inventory,
    policies: &'i PolicySet,
    now: Timestamp,
}

impl<'i> Guard<'i> {
    pub(super) fn new(inventory: &Inventory, policies: &'i PolicySet, now: Timestamp) -> Self {
        let subjects = inventory.groups().filter_map(|(id, _)| Subject::of(id, inventory));
        let pairs: Vec<(PodId, PodId)> = subjects
            .filter_map(|subject| {
                let &[primary] = subject.primaries() else { return None };
                let successor = Assessment::of(inventory, subject.group, now)?
                    .without(&[primary])
                    .successor()?;
                (inventory.pod(successor).node != inventory.pod(primary).node)
                    .then_some((primary, successor))
            })
            .collect();
        let switched = inventory.after_switchovers(&pairs);
        Self { switched, draining: inventory.assuming_drains(), policies, now }
    }

    /// Adds an obstacle if the eviction of one of these members would be denied, after a switchover if
    /// one is done first.
    pub(super) fn check(
        &self,
        subject: &Subject<'_>,
        pods: &[PodId],
        moves: &Moves,
        is_switched_first: bool,
        check: &mut DrainCheck,
    ) {
        let primary = subject.primaries().iter().find(|pod| pods.contains(pod));
        let database = Assessment::of(subject.inventory, subject.group, self.now);
        let successor = database.and_then(|database| database.without(pods).successor());
        let switchover = primary.and(successor);
        let is_switched = switchover.is_some() && is_switched_first;
        let inventory = if is_switched { &self.switched } else { &self.draining };
        if let Some(denial) = pods.iter().find_map(|pod| self.denial(*pod, inventory)) {
            let message = match switchover.filter(|_| !is_switched) {
                Some(standby) => advice![denial, ": ", subject.health.switchover(standby)],
                None => denial,
            };
            return check.block(message, true);
        }
        if let Some(primary) = primary
            && switchover.is_some()
            && !is_switched
        {
            let name = &inventory.pod(*primary).name;
            check
                .notes
                .push(format!("{} fails over when its primary {name} is evicted", subject.group));
        }

        // The first eviction is admitted, and the others wait until that member is back.
        let pending = pods.iter().copied().find(|pod| moves.is_pending(*pod));
        let next = pods.iter().copied().find(|pod| Some(*pod) != pending);
        if let Some((pending, next)) = pending.zip(next) {
            let mut after = inventory.clone();
            after.mark_unhealthy(&[pending]);
            if let Some(denial) = self.denial(next, &after) {
                check.block(
                    advice![
                        format!(
                            "no other node can take {}, and then ",
                            inventory.pod(pending).name
                        ),
                        denial
                    ],
                    false,
                );
            }
        }
    }

    fn denial(&self, pod: PodId, inventory: &Inventory) -> Option<Advice> {
        let pod = inventory.pod(pod);
        let request = Request::eviction(&pod.namespace, &pod.name)?;
        let verdict = judge(inventory, self.policies, &request, self.now);
        let violation = verdict.enforced(Enforcement::Deny).next()?;
        let denial = format!(
            "the eviction of {}/{} is denied as {}: {}",
            pod.namespace,
            pod.name,
            violation.reason.name(),
            violation.message
        );
        Some(Advice::from(denial).and(violation.remedy.gist()))
    }
}
