//! Workloads that a fault does not match now but may hit later, because it stays armed while it
//! matches nothing or repeats on its own.

use super::draw::sorted;
use super::radius::FaultReach;
use crate::fault::{Aim, OwnerQuery, PodQuery, Scaling, Selection, Target};
use crate::inventory::{EmptyWorkload, GroupId, Inventory, View};
use crate::selector::LabelSelector;

/// Marks a fault that matches nothing as armed and records what it could hit. An empty selection is
/// not harmless, because matching pods may appear.
pub(super) fn arm(targets: &[&Target], inventory: &Inventory, told: &mut FaultReach, empty: bool) {
    if !empty || targets.iter().all(|target| is_spent(target)) {
        return;
    }
    told.armed = true;
    for target in targets {
        told.addressable
            .extend(addressable(&target.selection, inventory));
        told.empty
            .extend(without_pods(&target.selection, inventory));
    }
    told.addressable = sorted(std::mem::take(&mut told.addressable));
    told.empty = sorted(std::mem::take(&mut told.empty));
}

/// Whether the target spares all future pods. A pod is not scheduled onto a node whose taint it
/// does not tolerate.
fn is_spent(target: &Target) -> bool {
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
            scaled: Some(Scaling {
                labels: LabelSelector::default(),
                ..scaled.clone()
            }),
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
    let wide = Selection {
        queries,
        list: selection.list,
    };
    let found = inventory.select(&wide, View::Later).pods;
    let found = found.iter().map(|pod| inventory.pod(*pod).group);
    let paused = inventory.paused_databases().iter();
    let paused = paused.filter(|(_, it)| inventory.could_match(selection, &it.group));
    found.chain(paused.map(|(id, _)| *id)).collect()
}

/// Records the workloads without pods that a self-repeating fault would match, even if it already
/// matches others. No admission request is made when they get pods.
pub(super) fn await_pods(aim: &Aim, inventory: &Inventory, told: &mut FaultReach) {
    let (Aim::Pods(target) | Aim::Each { target, .. }) = aim else {
        return;
    };
    if told.armed {
        return;
    }
    let finds = |workload: &EmptyWorkload| inventory.would_match(&target.selection, workload);
    let paused = inventory.paused_databases().iter();
    let paused = paused.filter(|(_, it)| finds(it));
    told.addressable = paused.map(|(id, _)| *id).collect();
    let empty = inventory.empty_workloads().iter().enumerate();
    let empty = empty.filter(|(_, workload)| finds(workload));
    told.empty = empty.map(|(at, _)| at).collect();
}

/// Returns the indexes of the workloads without pods that are within the scope of the selection.
fn without_pods(selection: &Selection, inventory: &Inventory) -> Vec<usize> {
    let all = inventory.empty_workloads().iter().enumerate();
    let found = all.filter(|(_, it)| inventory.could_match(selection, &it.group));
    found.map(|(at, _)| at).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::fault::{Mode, NodeTarget, Taint};
    use crate::inventory::Origin;
    use crate::object::Object;
    use crate::selector::Requirement;

    #[test]
    fn where_there_is_no_workload_none_is_awaited() {
        let found = without_pods(&Selection::default(), &Inventory::default());
        assert!(found.is_empty(), "{found:?}");
    }

    #[test]
    fn what_expels_pods_waits_for_none() {
        let waits = |expelled_by| {
            let query = PodQuery {
                expelled_by,
                ..PodQuery::default()
            };
            let target = Target {
                selection: Selection {
                    queries: vec![query],
                    ..Selection::default()
                },
                mode: Mode::All,
                mode_field: String::new(),
                value_field: String::new(),
                selector_field: String::new(),
            };
            let mut told = FaultReach::default();
            arm(&[&target], &Inventory::default(), &mut told, true);
            told.armed
        };
        let taint = Taint {
            key: "maintenance".to_owned(),
            value: String::new(),
        };
        assert!(waits(None));
        assert!(!waits(Some(taint)));
    }

    /// Builds an inventory with a single Deployment.
    fn deployed(replicas: u32) -> Inventory {
        let api = json!({"apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": "api", "namespace": "web"},
            "spec": {"replicas": replicas, "template": {"metadata": {"labels": {"app": "api"}}}}});
        Inventory::from_objects(&[Object::new(api).unwrap()], Origin::Manifests)
    }

    #[test]
    fn a_scaling_waits_for_workloads_that_it_would_shrink_whatever_their_labels() {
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
        let query = PodQuery {
            owner: Some(owner),
            ..PodQuery::default()
        };
        let selection = Selection {
            queries: vec![query],
            ..Selection::default()
        };
        assert_eq!(sorted(addressable(&selection, &deployed(3))), [GroupId(0)]);
        assert!(addressable(&selection, &deployed(2)).is_empty());
    }

    #[test]
    fn what_takes_nodes_waits_for_no_workload() {
        let aim = Aim::Nodes(NodeTarget {
            nodes: None,
            hosting: None,
            mode: Mode::One,
            field: String::new(),
        });
        let mut told = FaultReach::default();
        await_pods(&aim, &deployed(0), &mut told);
        assert_eq!(told, FaultReach::default());
    }
}
