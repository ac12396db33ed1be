//! Pre-flight checks other than those of the database: the run's spec still compiles, its chaos
//! tool is available, and the local clock is accurate.

use jiff::SignedDuration;

use super::skew::MAX_SKEW;
use crate::admit::obstacles::{ineffective_fault, missing_tool};
use crate::api::experiment::status::CheckOutcome;
use crate::base::calendar::format_age;
use crate::cluster::k8s::stored_runs::LoadedRun;
use crate::model::inventory::Inventory;
use crate::run::observed::Check;
use crate::run::target;

pub(super) fn preflight_checks(
    loaded: &LoadedRun,
    inventory: &Inventory,
    ahead: Option<SignedDuration>,
) -> Vec<Check> {
    let invalid = loaded.sanctioned.as_ref().err().map(|error| Check {
        name: "Invalid".to_owned(),
        result: CheckOutcome::Bad,
        seen: error.clone(),
    });
    invalid
        .into_iter()
        .chain(check_daemons(loaded, inventory).or_else(|| check_tool(loaded, inventory)))
        .chain(check_fault(loaded, inventory))
        .chain(ahead.map(check_clock))
        .collect()
}

/// Checks that a controller of the run's chaos tool is ready. Returns `None` if no pod is
/// recognized as one, since the controller may have another name.
fn check_tool(loaded: &LoadedRun, inventory: &Inventory) -> Option<Check> {
    let sanctioned = loaded.sanctioned.as_ref().ok()?;
    if let Some(obstacle) = missing_tool(sanctioned, inventory) {
        let name = "ToolAway".to_owned();
        return Some(Check { name, result: CheckOutcome::Bad, seen: obstacle.message });
    }
    let group = sanctioned.template.as_ref()?.reference().group.as_str();
    let (_, pods) = inventory.chaos_controllers(group)?;
    let all = pods.len();
    let healthy = pods.iter().filter(|pod| pod.healthy).count();
    let result = if healthy == 0 { CheckOutcome::Waiting } else { CheckOutcome::Good };
    (all > 0).then(|| Check {
        name: "ToolAway".to_owned(),
        result,
        seen: format!("{healthy} of {all} controllers of {group} are ready"),
    })
}

/// Returns a check that waits, if the fault needs Chaos Mesh's daemon and a member's node has none.
fn check_daemons(loaded: &LoadedRun, inventory: &Inventory) -> Option<Check> {
    let template = loaded.sanctioned.as_ref().ok()?.template.as_ref()?;
    // The controller injects these through the API server.
    let action = template.value()["spec"]["action"].as_str();
    let needs_daemon = !matches!(action, Some("pod-kill" | "pod-failure"));
    if template.reference().group != "chaos-mesh.org" || !needs_daemon {
        return None;
    }
    let group = target::find(&loaded.spec, &loaded.run.namespace, inventory).ok()?;
    let members = inventory.group(group).members.iter();
    let nodes = inventory.nodes_without_chaos_daemon(members.map(|id| inventory.pod(*id)));
    Some(Check {
        name: "ToolAway".to_owned(),
        result: CheckOutcome::Waiting,
        seen: format!("no chaos-daemon of Chaos Mesh is ready on node {}", nodes.first()?),
    })
}

/// Returns a failed check if the fault cannot work on its target.
fn check_fault(loaded: &LoadedRun, inventory: &Inventory) -> Option<Check> {
    let obstacle = ineffective_fault(loaded.sanctioned.as_ref().ok()?, inventory)?;
    Some(Check {
        name: obstacle.kind.name().to_owned(),
        result: CheckOutcome::Bad,
        seen: obstacle.message,
    })
}

/// Checks the clock skew. A wrong clock would make all timing of the run wrong.
fn check_clock(ahead: SignedDuration) -> Check {
    let result = if ahead.abs() > MAX_SKEW { CheckOutcome::Bad } else { CheckOutcome::Good };
    Check {
        name: "ClockSkew".to_owned(),
        result,
        seen: format!(
            "the local clock is {} {} the API server's",
            format_age(ahead.unsigned_abs()),
            if ahead.is_negative() { "behind" } else { "ahead of" }
        ),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::base::object::Object;
    use crate::chaos::ReferencedObjects;
    use crate::cluster::k8s::stored_runs::StoredRun;
    use crate::model::inventory::Origin;

    fn loaded_run() -> LoadedRun {
        let template = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["db"]}}});
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "uid": "u"},
            "spec": {"experiment": "drill", "frozen": {"hypothesis": "it holds",
                "workload": {"kind": "StatefulSet", "name": "ledger"}, "template": template}}});
        let stored = StoredRun::read(Object::new(value).unwrap()).unwrap();
        LoadedRun::load(stored, ReferencedObjects::NONE).unwrap()
    }

    fn world(controllers: &[&str]) -> Inventory {
        let pod = |(at, ready): (usize, &&str)| {
            let value = json!({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": format!("controller-{at}"), "namespace": "chaos-mesh"},
                "spec": {"serviceAccountName": "chaos-controller-manager", "containers": []},
                "status": {"phase": "Running", "conditions": [{"type": "Ready", "status": ready}]}});
            Object::new(value).unwrap()
        };
        let pods: Vec<Object> = controllers.iter().enumerate().map(pod).collect();
        Inventory::from_objects(&pods, Origin::Recorded)
    }

    #[test]
    fn run_waits_while_no_tool_controller_is_ready() {
        let result = |controllers: &[&str]| {
            let found = preflight_checks(&loaded_run(), &world(controllers), None);
            found.first().map(|it| (it.name.clone(), it.result))
        };
        let expected = |result| Some(("ToolAway".to_owned(), result));
        assert_eq!(result(&["True", "False"]), expected(CheckOutcome::Good));
        assert_eq!(result(&["False"]), expected(CheckOutcome::Waiting));
        assert_eq!(result(&[]), None);
    }

    #[test]
    fn clock_skew_over_the_limit_fails_preflight() {
        let result = |seconds| check_clock(SignedDuration::from_secs(seconds)).result;
        assert_eq!(result(30), CheckOutcome::Good);
        assert_eq!(result(31), CheckOutcome::Bad);
        assert_eq!(result(-31), CheckOutcome::Bad);
    }
}
