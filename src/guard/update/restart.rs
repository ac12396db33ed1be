//! Predicts whether the members that an update restarts find a node again.

use serde_json::{Value, json};

use super::change::Affected;
use super::harm::Harm;
use crate::guard::policy::Reason;
use crate::model::inventory::{Inventory, Placing, PodId};

/// Annotation by which kubectl and its plugins ask for a rolling restart.
pub(crate) const RESTARTED_AT: &str = "kubectl.kubernetes.io/restartedAt";

/// What the members ask of their nodes, before and after an update.
pub(super) struct Restart {
    old: Placing,
    new: Placing,
}

impl Restart {
    pub(super) fn of_templates(old: &Value, new: &Value) -> Self {
        Self { old: Placing::of_template(old), new: Placing::of_template(new) }
    }

    /// Takes the part of a custom resource that describes the members. Operators use the names of a pod's fields
    /// there, at one level or another.
    pub(super) fn of_members(old: &Value, new: &Value) -> Self {
        let template = |members: &Value| {
            let affinity = &members["affinity"];
            let places = [members, affinity, &affinity["advanced"]];
            let find = |field: &str| places.iter().find_map(|place| place.get(field));
            json!({"spec": {
                "nodeSelector": find("nodeSelector"),
                "tolerations": find("tolerations"),
                "affinity": {"nodeAffinity": find("nodeAffinity")},
                "containers": [{"resources": members["resources"]}],
            }})
        };
        Self::of_templates(&template(old), &template(new))
    }

    pub(super) fn changes_needs(&self) -> bool {
        self.old != self.new
    }

    /// Returns the harm to the first of these members that would stay Pending.
    pub(super) fn harm(
        &self,
        affected: Affected<'_>,
        members: &[PodId],
        inventory: &Inventory,
    ) -> Option<Harm> {
        let health = affected.database.health();
        members.iter().filter(|member| health.is_up(**member)).find_map(|member| {
            let pod = inventory.pod(*member);
            let misfit = inventory.misfit(*member, &Placing::of(pod).changed(&self.old, &self.new))?;
            let is_cause = inventory.misfit(*member, &Placing::of(pod)).is_none();
            // While a member is down, the update may be its repair, which must not wait for an older problem.
            if health.lacks_members() && !is_cause {
                return None;
            }
            let safe_way = if is_cause {
                "first give it a node that fits the new settings and can reach its volume"
            } else {
                "first make that node fit again, which restarts nothing"
            };
            let effect = format!(
                "restarts {}, which would stay Pending: its node {} {misfit}, and no other node can take it",
                pod.name, pod.node_name
            );
            let harm = Harm::surprise(Reason::MemberUnschedulable, effect, safe_way);
            Some(harm.doubtful_if(inventory.may_get_new_node(pod)).to(affected.id))
        })
    }
}
