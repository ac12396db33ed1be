//! Predicts whether the members that an update restarts are admitted again, and find a node.

use serde_json::{Value, json};

use super::change::Affected;
use super::fields::Field;
use super::harm::Harm;
use crate::guard::policy::Reason;
use crate::model::inventory::{Inventory, Placing, PodId, quantity_bytes, to_u32};
use crate::operators::DatabaseOperator;

/// Annotation by which kubectl and its plugins ask for a rolling restart.
pub(crate) const RESTARTED_AT: &str = "kubectl.kubernetes.io/restartedAt";

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";

/// The template of the members, before and after an update.
pub(super) struct Restart {
    old: Value,
    new: Value,
    /// Whether the pods have nothing but these templates, as those of a workload do.
    is_whole: bool,
}

impl Restart {
    pub(super) fn of_workload(old: &Value, new: &Value) -> Self {
        Self { is_whole: true, ..Self::of_templates(old, new) }
    }

    /// Takes templates to which an operator adds its own fields.
    pub(super) fn of_templates(old: &Value, new: &Value) -> Self {
        Self { old: old.clone(), new: new.clone(), is_whole: false }
    }

    /// Takes the part of a custom resource that describes the members. Operators use the names of a pod's fields
    /// there, at one level or another.
    pub(super) fn of_members(
        old: &Value,
        new: &Value,
        operator: Option<&DatabaseOperator>,
    ) -> Self {
        let [old, new] = [old, new].map(|members| {
            let affinity = &members["affinity"];
            let places = [members, affinity, &affinity["advanced"]];
            let find = |field: &str| places.iter().find_map(|place| place.get(field));

            // An operator writes the rule itself if it is asked to keep the members apart.
            let written = find("podAntiAffinity").or(find("additionalPodAntiAffinity"));
            let mut terms: Vec<Value> = written.and_then(|rules| rules[REQUIRED].as_array()).cloned().unwrap_or_default();
            if terms.is_empty() && operator.is_some_and(|operator| (operator.settings.separates)(members) == Some(true)) {
                let key = find("topologyKey").or(find("antiAffinityTopologyKey")).and_then(Value::as_str);
                terms.push(json!({"labelSelector": {}, "topologyKey": key.unwrap_or("kubernetes.io/hostname")}));
            }

            json!({"spec": {
                "nodeSelector": find("nodeSelector"),
                "tolerations": find("tolerations"),
                "priorityClassName": find("priorityClassName").or(find("podPriorityClassName")),
                "affinity": {"nodeAffinity": find("nodeAffinity"), "podAntiAffinity": {REQUIRED: terms}},
                "containers": [{"resources": members["resources"]}],
            }})
        });
        Self { old, new, is_whole: false }
    }

    /// Whether the prediction covers all that a field of the placement can do. Manifests have no nodes, and only the
    /// server knows how much memory it needs.
    pub(super) fn is_predicted(field: &Field<'_>, inventory: &Inventory) -> bool {
        let changed = &field.changed;
        let is_memory_limit = matches!(changed.path[..], [.., part, resource] if (part.text(), resource.text()) == ("limits", "memory"));
        let [old, new] =
            [changed.old, changed.new].map(|limit| quantity_bytes(limit).unwrap_or(u64::MAX));

        let lowers_memory = is_memory_limit && new < old;
        !inventory.is_from_manifests() && !lowers_memory
    }

    /// Returns the harm to the first of these members that would not come back.
    pub(super) fn harm(
        &self,
        affected: Affected<'_>,
        members: &[PodId],
        inventory: &Inventory,
    ) -> Option<Harm> {
        let health = affected.database.health();
        let running: Vec<PodId> =
            members.iter().copied().filter(|member| health.is_up(*member)).collect();

        let harm = self.of_namespace(affected, &running, inventory);
        Some(harm.or_else(|| self.of_nodes(affected, &running, inventory))?.to(affected.id))
    }

    fn of_namespace(
        &self,
        affected: Affected<'_>,
        members: &[PodId],
        inventory: &Inventory,
    ) -> Option<Harm> {
        let pod = inventory.pod(*members.last()?);
        let admission = &inventory.definition(affected.id)?.pod_admission;
        let refusal = |template: &Value| {
            let of_whole = if self.is_whole {
                admission.refusal_of_whole(template, &pod.namespace, inventory)
            } else {
                None
            };
            of_whole.or_else(|| admission.refusal(&self.old, template, to_u32(members.len())))
        };

        let cause = refusal(&self.new)?;
        let is_cause = refusal(&self.old).is_none();
        if affected.database.health().lacks_members() && !is_cause {
            return None;
        }

        let effect = format!("restarts {}, whose new pod would be refused: {cause}", pod.name);
        let harm = Harm::surprise(
            Reason::MemberUnschedulable,
            effect,
            "first change that rule, or make the pod meet it in the same update",
        );
        // A commit may change the rule too.
        Some(harm.doubtful_if(inventory.is_from_manifests()))
    }

    fn of_nodes(
        &self,
        affected: Affected<'_>,
        members: &[PodId],
        inventory: &Inventory,
    ) -> Option<Harm> {
        let [old, new] = [&self.old, &self.new].map(Placing::of_template);

        members.iter().find_map(|member| {
            let pod = inventory.pod(*member);
            let misfit = inventory.misfit(*member, &Placing::of(pod).changed(&old, &new))?;
            let is_cause = inventory.misfit(*member, &Placing::of(pod)).is_none();

            // While a member is down, the update may be its repair, which must not wait for an older problem.
            if affected.database.health().lacks_members() && !is_cause {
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
            Some(harm.doubtful_if(inventory.may_get_new_node(pod)))
        })
    }
}
