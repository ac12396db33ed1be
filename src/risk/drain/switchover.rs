//! Checks that the switchover which a drain counts on can happen.

use super::{Drains, Obstacle};
use crate::base::advice::advice;
use crate::model::assessment::Assessment;
use crate::model::inventory::{DependencyRole, PodId};
use crate::risk::Subject;
use crate::risk::dependencies::left_after;
use crate::risk::scheduler::Moves;

impl Drains<'_> {
    /// Returns what keeps an operator from moving a primary off a drained node. `evicted` are the members on such nodes.
    pub(super) fn switchover_obstacle(
        &self,
        subject: &Subject<'_>,
        primary: PodId,
        evicted: &[PodId],
        moves: &Moves,
    ) -> Option<Obstacle> {
        let inventory = self.inventory;
        let database = Assessment::of(inventory, subject.group, self.now)?;
        let standbys = subject.healthy_standbys();
        // An evicted standby starts on a node that stays, and can then take over.
        let moves_away =
            |standby: &PodId| evicted.contains(standby) && !database.is_doomed(*standby);
        if !standbys.is_empty()
            && database.automatic_successor(primary).is_none()
            && !standbys.iter().any(moves_away)
        {
            let describe = |standby: &PodId| {
                let pod = inventory.pod(*standby);
                if database.is_doomed(*standby) {
                    format!("the claim of {} is being deleted", pod.name)
                } else {
                    format!("{} is on the cordoned node {}", pod.name, pod.node_name)
                }
            };
            let causes: Vec<String> = standbys.iter().map(describe).collect();
            let message = format!(
                "{}: no standby can take over from {}, because {}; first delete the pod of one standby, so that it starts again on a node that stays, or uncordon its node",
                subject.group,
                inventory.pod(primary).name,
                causes.join(", and ")
            );
            return Some(Obstacle { message: message.into(), is_passing: true });
        }
        let mut dependencies = subject.dependencies().map(|(_, dependency, _)| dependency);
        let plugin = dependencies.find(|own| {
            own.role == DependencyRole::Plugin
                && left_after(own, inventory, |node| moves.is_drained(node)).is_some()
        })?;
        let pod = inventory.pod(*plugin.parts.first()?.pods.first()?);
        let standby = database.without(evicted).successor().or(standbys.first().copied())?;
        let message = advice![
            format!(
                "{}: its switchover needs {}, which the drain takes too; first switch over with ",
                subject.group, plugin.name
            ),
            subject.health.switchover(standby),
            format!(", or move the pod {}/{} to another node", pod.namespace, pod.name)
        ];
        Some(Obstacle { message, is_passing: false })
    }
}
