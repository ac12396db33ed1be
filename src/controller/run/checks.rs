//! Pre-flight checks other than those of the database: the run's spec still compiles, its chaos
//! tool is available, and the local clock is accurate.

use jiff::SignedDuration;

use super::skew::TOO_FAR;
use crate::inventory::{Inventory, Pod};
use crate::k8s::stored_runs::Open;
use crate::run::observed::Check;
use crate::run::spec::status::ResultWord;

/// API group of a chaos tool, and a predicate that matches its controller pods.
type Tool = (&'static str, fn(&Pod) -> bool);

const TOOLS: [Tool; 2] = [
    ("chaos-mesh.org", |pod| {
        pod.service_account == "chaos-controller-manager"
    }),
    ("litmuschaos.io", |pod| {
        pod.labels.get("name") == Some("chaos-operator")
    }),
];

pub(super) fn checks(
    open: &Open,
    inventory: &Inventory,
    ahead: Option<SignedDuration>,
) -> Vec<Check> {
    let wrong = open.sanctioned.as_ref().err().map(|why| Check {
        name: "Invalid".to_owned(),
        result: ResultWord::Bad,
        seen: why.clone(),
    });
    wrong
        .into_iter()
        .chain(tool(open, inventory))
        .chain(ahead.map(clock))
        .collect()
}

/// Checks that a controller of the run's chaos tool is ready. Returns `None` if no pod is
/// recognized as one, since the controller may have another name.
fn tool(open: &Open, inventory: &Inventory) -> Option<Check> {
    let template = open.sanctioned.as_ref().ok()?.template.as_ref()?;
    let group = template.reference().group.as_str();
    let (_, is_of) = TOOLS.iter().find(|(of, _)| *of == group)?;
    let pods = inventory
        .pods()
        .map(|(_, pod)| pod)
        .filter(|pod| is_of(pod));
    let (mut all, mut healthy) = (0, 0);
    for pod in pods {
        all += 1;
        healthy += usize::from(pod.healthy);
    }
    let result = if healthy == 0 {
        ResultWord::Waiting
    } else {
        ResultWord::Good
    };
    (all > 0).then(|| Check {
        name: "ToolAway".to_owned(),
        result,
        seen: format!("{healthy} of {all} controllers of {group} are ready"),
    })
}

/// Checks the clock skew. A wrong clock would make all timing of the run wrong.
fn clock(ahead: SignedDuration) -> Check {
    let result = if ahead.abs() > TOO_FAR {
        ResultWord::Bad
    } else {
        ResultWord::Good
    };
    Check {
        name: "ClockSkew".to_owned(),
        result,
        seen: format!(
            "the local clock is {}s ahead of the API server's",
            ahead.as_secs()
        ),
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::fault::Surroundings;
    use crate::inventory::Origin;
    use crate::k8s::stored_runs::Stored;
    use crate::object::Object;

    fn open() -> Open {
        let template = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
            "spec": {"action": "pod-kill", "mode": "one", "selector": {"namespaces": ["db"]}}});
        let value = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": "drill-1", "namespace": "db", "uid": "u"},
            "spec": {"experiment": "drill", "frozen": {"hypothesis": "it holds",
                "workload": {"kind": "StatefulSet", "name": "ledger"}, "template": template}}});
        let stored = Stored::read(Object::new(value).unwrap()).unwrap();
        Open::of(stored, Surroundings::NONE).unwrap()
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
    fn a_tool_whose_controllers_are_away_is_waited_for() {
        let result = |controllers: &[&str]| {
            let found = checks(&open(), &world(controllers), None);
            found.first().map(|it| (it.name.clone(), it.result))
        };
        let told = |result| Some(("ToolAway".to_owned(), result));
        assert_eq!(result(&["True", "False"]), told(ResultWord::Good));
        assert_eq!(result(&["False"]), told(ResultWord::Waiting));
        assert_eq!(result(&[]), None);
    }

    #[test]
    fn nothing_is_begun_by_a_clock_that_is_wrong() {
        let result = |seconds| clock(SignedDuration::from_secs(seconds)).result;
        assert_eq!(result(30), ResultWord::Good);
        assert_eq!(result(31), ResultWord::Bad);
        assert_eq!(result(-31), ResultWord::Bad);
    }
}
