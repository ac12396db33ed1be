//! Measures what stopped nodes do to one database.

use super::impact::FaultSet;
use super::{BlastRadius, Impact, StallCause, nearby_experiments, reach, stalls};
use crate::base::object::ObjectRef;
use crate::chaos::{
    Action, Effect, Experiment, Fault, FaultTarget, Intensity, Lifetime, Listing, Mode, Namespaces,
    Overlap, PodQuery, Selection, Target, Tool,
};
use crate::model::inventory::{GroupId, Inventory, PodId};

/// Returns what [`measure`](super::measure) and [`stalls()`] find for a group if the members that
/// each of the `draws` picks stop with their nodes. The other pods of those nodes are left out, so
/// the cost does not depend on the size of the cluster.
pub(crate) fn measure_outage(
    group: GroupId,
    draws: &[(Vec<PodId>, Mode)],
    inventory: &Inventory,
) -> (Impact, Option<StallCause>) {
    let fault = |(pods, mode): &(Vec<PodId>, Mode)| {
        let query = PodQuery {
            namespaces: Namespaces::Named(vec![inventory.group(group).namespace.to_string()]),
            names: Some(pods.iter().map(|pod| inventory.pod(*pod).name.to_string()).collect()),
            ..PodQuery::default()
        };
        node_stop(query, *mode)
    };
    let experiment = Experiment {
        object: ObjectRef::default(),
        tool: Tool::Kubernetes,
        faults: draws.iter().map(fault).collect(),
        schedule: None,
        notes: Vec::new(),
        refusals: Vec::new(),
        dormant: false,
        declared: true,
    };
    let own = reach::resolve_experiment(&experiment, inventory);
    let live: Vec<_> = nearby_experiments(&[group], inventory)
        .into_iter()
        .filter_map(|index| Some(reach::resolve_live(inventory.active().get(index)?, inventory)))
        .collect();
    let impact = FaultSet::new(inventory, &own, &live).impact(group);
    let blast = BlastRadius { impacts: vec![impact.clone()], ..BlastRadius::default() };
    (impact, stalls(&experiment, &blast, inventory).pop().map(|stall| stall.cause))
}

fn node_stop(query: PodQuery, mode: Mode) -> Fault {
    Fault {
        action: Action::NodeStop,
        effect: Effect::Down,
        aim: FaultTarget::Pods(Target {
            selection: Selection { queries: vec![query], list: Listing::WithRepeats },
            mode,
            mode_field: String::new(),
            value_field: String::new(),
            selector_field: String::new(),
        }),
        lifetime: Lifetime::Forever,
        overlap: Overlap::AtMost(1),
        intensity: Intensity::default(),
        field: String::new(),
        duration_field: String::new(),
        later: false,
    }
}
