//! Warns of native faults that will fail or prove nothing, for a cause that is known beforehand.

use super::target;
use crate::api::experiment::sanctioned::{SanctionedExperimentSpec, TargetRole};
use crate::base::calendar::format_duration;
use crate::base::object::Object;
use crate::model::inventory::Inventory;
use crate::operators::DatabaseOperator;

pub(crate) fn warning(
    experiment: &Object,
    spec: &SanctionedExperimentSpec,
    inventory: &Inventory,
) -> Option<String> {
    let native = spec.native.as_ref()?;
    let id = target::find(spec, &experiment.reference().namespace, inventory).ok()?;
    let group = inventory.group(id);
    if native.partition.is_some() && group.database.is_some() && group.size > 1 {
        return Some("runs are inconclusive if the network plugin leaves established connections alone, as many do; a partition by Chaos Mesh also cuts replication".to_owned());
    }
    let deletion = native.pod_delete.as_ref().filter(|_| spec.targets == TargetRole::Primary)?;
    let resource = inventory.definition(id)?.resource.as_deref()?;
    let shutdown = DatabaseOperator::of_resource(resource)?.settings.smart_shutdown.as_ref()?;
    let timeout = shutdown.timeout(Some(resource));
    let refusal = deletion.grace.map_or(timeout, |grace| grace.0.min(timeout));
    let objective = spec.objectives?.max_downtime?.0;
    (refusal >= objective).then(|| format!(
        "runs will miss the objective of {} if a client holds a connection, because {group} then refuses new ones for {}; lower its {}",
        format_duration(objective), format_duration(refusal), shutdown.field
    ))
}
