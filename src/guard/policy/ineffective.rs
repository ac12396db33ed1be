//! Finds a fault that its tool cannot inject into its target.

use super::PolicyCase;
use crate::base::object::Object;
use crate::chaos::{Action, Tool};
use crate::model::inventory::{Inventory, Pod, PodId, Traffic, TrafficDirection};

/// Warns of a fault that can work on none of its candidates.
pub(super) fn warning(case: &PolicyCase<'_>) -> Option<String> {
    let object = case.request.object.as_ref()?;
    let mut faults = case.experiment.faults.iter().zip(&case.blast.faults);
    faults.find_map(|(fault, reach)| {
        for_all(&reach.candidates, |pod| {
            of_tool(case.experiment.tool, fault.action, object, case.inventory.pod(pod))
        })
    })
}

/// Returns the cause for the first of these pods, if each has one.
pub(crate) fn for_all(pods: &[PodId], cause: impl Fn(PodId) -> Option<String>) -> Option<String> {
    let (first, others) = pods.split_first()?;
    cause(*first).filter(|_| others.iter().all(|pod| cause(*pod).is_some()))
}

/// Says why the fault of a chaos object cannot work on a pod, and what would.
pub(crate) fn of_tool(tool: Tool, action: Action, object: &Object, pod: &Pod) -> Option<String> {
    let name = &pod.name;
    let is_io_chaos = tool == Tool::ChaosMesh
        && [Action::IoDelay, Action::IoFault].contains(&action)
        && object.reference().kind != "BlockChaos";
    let is_disk_fill = tool == Tool::Litmus && action == Action::DiskFill;
    let wanted =
        object.value()["spec"]["containerNames"].as_array().filter(|names| !names.is_empty());
    let lacks_container = wanted.is_some_and(|names| {
        names.iter().all(|name| pod.containers.iter().all(|own| name != own.as_str()))
    });
    if lacks_container
        && !pod.assumed
        && let Some((server, _)) = pod.server()
    {
        Some(format!("{name} has none of the containers in containerNames; name {server}"))
    } else if is_io_chaos && pod.root.is_read_only {
        Some(format!(
            "IOChaos cannot be injected into {name}, which has a read-only root file system; load its volume from a Job instead"
        ))
    } else if is_disk_fill && pod.root.is_read_only {
        Some(format!(
            "disk-fill cannot write to the read-only root file system of {name}; fill its volume from a Job instead"
        ))
    } else if is_disk_fill
        && !pod.assumed
        && !pod.root.is_limited
        && !object.value().to_string().contains("EPHEMERAL_STORAGE_MEBIBYTES")
    {
        Some(format!(
            "disk-fill fills a share of the ephemeral-storage limit, and {name} has none; set one, or set EPHEMERAL_STORAGE_MEBIBYTES in place of FILL_PERCENTAGE"
        ))
    } else {
        None
    }
}

/// Says why a NetworkPolicy that blocks these directions would not cut a pod off from its peers.
pub(crate) fn of_partition(
    directions: &[TrafficDirection],
    id: PodId,
    inventory: &Inventory,
) -> Option<String> {
    let pod = inventory.pod(id);
    let traffic = Traffic::new(inventory, inventory.network_policies_in(&pod.namespace).iter());
    let peers = || inventory.group(pod.group).members.iter().filter(|peer| **peer != id);
    let allowing = |direction: &TrafficDirection| {
        traffic.rules(*direction, id)?.into_iter().find(|(policy, rule)| {
            let is_open = rule.ports.is_empty()
                || !pod.ports.is_empty()
                    && pod.ports.iter().all(|port| rule.matches_port(Some(port)));
            is_open && peers().any(|peer| traffic.admits(policy, rule, *peer))
        })
    };
    let rules: Vec<_> = directions.iter().map(allowing).collect::<Option<_>>()?;
    let (policy, _) = rules.first()?;
    Some(format!(
        "NetworkPolicy {} allows the traffic of {}, and no other can take that back; use a NetworkChaos of Chaos Mesh with action: partition",
        policy.name, pod.name
    ))
}
