//! Workloads that a fault does not match now but may hit later, because it stays armed while it
//! matches nothing or repeats on its own.

use super::draw::sorted;
use super::radius::FaultReach;
use crate::base::selector::LabelSelector;
use crate::chaos::{FaultTarget, Namespaces, OwnerQuery, PodQuery, Scaling, Selection, Target};
use crate::model::inventory::{EmptyWorkload, GroupId, Inventory, PodId, SelectionTime};

/// Marks a fault that matches nothing as armed and records what it could hit. An empty selection is
/// not harmless, because matching pods may appear.
pub(super) fn arm(
    targets: &[&Target],
    inventory: &Inventory,
    summary: &mut FaultReach,
    empty: bool,
) {
    if !empty || targets.iter().all(|target| spares_future_pods(target)) {
        return;
    }
    summary.armed = true;
    for target in targets {
        summary.addressable.extend(addressable(&target.selection, inventory));
        summary.addressable.extend(with_missing_member(&target.selection, inventory));
        summary.empty.extend(empty_workloads_in_scope(&target.selection, inventory));
    }
    summary.addressable = sorted(std::mem::take(&mut summary.addressable));
    summary.empty = sorted(std::mem::take(&mut summary.empty));
}

/// Whether the target spares all future pods. A pod is not scheduled onto a node whose taint it
/// does not tolerate.
fn spares_future_pods(target: &Target) -> bool {
    let queries = &target.selection.queries;
    !queries.is_empty() && queries.iter().all(|query| query.expelled_by.is_some())
}

/// Returns the groups within the scope of the selection. Labels and states may change, but
/// namespaces and names do not. Scaling a workload up never removes a pod.
fn addressable(selection: &Selection, inventory: &Inventory) -> Vec<GroupId> {
    let any = |owner: &OwnerQuery| {
        let scaled = owner.scaled.as_ref()?;
        Some(OwnerQuery {
            kind: owner.kind.clone(),
            scaled: Some(Scaling { labels: LabelSelector::default(), ..scaled.clone() }),
            names: None,
        })
    };
    let widened = |query: &PodQuery| PodQuery {
        namespaces: query.namespaces.clone(),
        names: query.names.clone(),
        owner: query.owner.as_ref().and_then(any),
        ..PodQuery::default()
    };
    let queries = selection.queries.iter().map(widened).collect();
    let wide = Selection { queries, list: selection.list };
    let found = inventory.select(&wide, SelectionTime::Later).pods;
    let found = found.iter().map(|pod| inventory.pod(*pod).group);
    let paused = inventory.paused_databases().iter();
    let paused = paused.filter(|(_, it)| inventory.could_match(selection, &it.group));
    found.chain(paused.map(|(id, _)| *id)).collect()
}

/// Returns the groups that lack a member which the selection names, such as `etcd-2` while that is being replaced.
fn with_missing_member(selection: &Selection, inventory: &Inventory) -> Vec<GroupId> {
    let mut groups = Vec::new();

    for query in &selection.queries {
        let (Namespaces::Named(namespaces), Some(names)) = (&query.namespaces, &query.names) else {
            continue;
        };
        let wanted: Vec<&str> = names.iter().filter_map(|name| without_ordinal(name)).collect();
        let is_sibling = |member: &PodId| {
            without_ordinal(&inventory.pod(*member).name).is_some_and(|stem| wanted.contains(&stem))
        };

        for (id, group) in namespaces.iter().flat_map(|namespace| inventory.groups_in(namespace)) {
            if group.lacks_a_member() && group.members.iter().any(is_sibling) {
                groups.push(id);
            }
        }
    }
    groups
}

fn without_ordinal(pod_name: &str) -> Option<&str> {
    pod_name.rsplit_once('-').map(|(stem, _)| stem)
}

/// Records the workloads without pods that a self-repeating fault would match, even if it already
/// matches others. No admission request is made when they get pods.
pub(super) fn record_empty_workloads(
    fault_target: &FaultTarget,
    inventory: &Inventory,
    summary: &mut FaultReach,
) {
    let (FaultTarget::Pods(target) | FaultTarget::Each { target, .. }) = fault_target else {
        return;
    };
    if summary.armed {
        return;
    }
    let would_match = |workload: &EmptyWorkload| inventory.would_match(&target.selection, workload);
    let paused = inventory.paused_databases().iter();
    let paused = paused.filter(|(_, it)| would_match(it));
    summary.addressable = paused.map(|(id, _)| *id).collect();
    let empty = inventory.empty_workloads().iter().enumerate();
    let empty = empty.filter(|(_, workload)| would_match(workload));
    summary.empty = empty.map(|(at, _)| at).collect();
}

/// Returns the indexes of the workloads without pods that are within the scope of the selection.
fn empty_workloads_in_scope(selection: &Selection, inventory: &Inventory) -> Vec<usize> {
    let all = inventory.empty_workloads().iter().enumerate();
    let found = all.filter(|(_, it)| inventory.could_match(selection, &it.group));
    found.map(|(at, _)| at).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::base::object::Object;
    use crate::base::selector::Requirement;
    use crate::chaos::{Mode, NodeTarget, Taint};
    use crate::model::inventory::Origin;

    #[test]
    fn empty_inventory_has_no_future_matches() {
        let found = empty_workloads_in_scope(&Selection::default(), &Inventory::default());
        assert!(found.is_empty(), "{found:?}");
    }

    #[test]
    fn no_execute_taint_is_not_armed() {
        let is_armed = |expelled_by| {
            let query = PodQuery { expelled_by, ..PodQuery::default() };
            let target = Target {
                selection: Selection { queries: vec![query], ..Selection::default() },
                mode: Mode::All,
                mode_field: String::new(),
                value_field: String::new(),
                selector_field: String::new(),
            };
            let mut summary = FaultReach::default();
            arm(&[&target], &Inventory::default(), &mut summary, true);
            summary.armed
        };
        let taint = Taint { key: "maintenance".to_owned(), value: String::new() };
        assert!(is_armed(None));
        assert!(!is_armed(Some(taint)));
    }

    /// Builds an inventory with a single Deployment.
    fn with_deployment(replicas: u32) -> Inventory {
        let api = json!({"apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": "api", "namespace": "web"},
            "spec": {"replicas": replicas, "template": {"metadata": {"labels": {"app": "api"}}}}});
        Inventory::from_objects(&[Object::new(api).unwrap()], Origin::Manifests)
    }

    #[test]
    fn scaling_addresses_workloads_it_would_shrink_regardless_of_labels() {
        let requirements = vec![Requirement::equals("app", "other")];
        let owner = OwnerQuery {
            kind: "deployment".to_owned(),
            names: None,
            scaled: Some(Scaling {
                labels: LabelSelector { requirements },
                percent: 100,
                keeps: Some(2),
            }),
        };
        let query = PodQuery { owner: Some(owner), ..PodQuery::default() };
        let selection = Selection { queries: vec![query], ..Selection::default() };
        assert_eq!(sorted(addressable(&selection, &with_deployment(3))), [GroupId(0)]);
        assert!(addressable(&selection, &with_deployment(2)).is_empty());
    }

    #[test]
    fn node_fault_records_no_empty_workloads() {
        let fault_target = FaultTarget::Nodes(NodeTarget {
            nodes: None,
            hosting: None,
            mode: Mode::One,
            field: String::new(),
        });
        let mut summary = FaultReach::default();
        record_empty_workloads(&fault_target, &with_deployment(0), &mut summary);
        assert_eq!(summary, FaultReach::default());
    }
}
