//! Checks that chaos can really be ended: by dry runs of firebreak's own requests, which pass through
//! the tools' webhooks, and by the presence of the daemon that recovers Chaos Mesh's faults.

use std::collections::BTreeMap;

use kube::Client;

use super::observation::{Observation, StopDryRuns};
use super::report::{Check, Finding, Status};
use super::webhook::reinstall;
use crate::base::advice::advice;
use crate::cluster::k8s::chaos;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::model::inventory::{Inventory, Origin};
use crate::run::supervise::attempt::{Attempt, StopErrorKind};
use crate::run::supervise::existing::ExistingChaos;
use crate::run::supervise::stop::{StopCause, StopMethod};

/// Dry-runs the stop of one existing object of each kind in each namespace, as firebreak's
/// ServiceAccount. The API server calls no webhook for an object that does not exist.
pub(super) async fn dry_runs(
    client: &DynamicClient,
    account: Result<Client, String>,
) -> Result<StopDryRuns, String> {
    let listing = chaos::list(client).await;
    let inventory = Inventory::from_objects(&listing.objects, Origin::Recorded);
    let existing = ExistingChaos::find(listing.objects.iter(), &inventory);
    let mut samples = BTreeMap::new();
    for chaos in existing.iter().filter(|chaos| !chaos.object.is_terminating()) {
        let reference = chaos.reference();
        let method = StopMethod::of(chaos);
        // Only `firebreak-injections` may delete pods, and a finished Job can no longer be suspended.
        let is_covered = reference.kind != "Pod" && (chaos.is_active || reference.kind != "Job");
        // firebreak sends no request for what is already paused, and may not mark it.
        let is_covered = is_covered && !method.is_requested(chaos.object);
        if is_covered && matches!(method, StopMethod::Set(_) | StopMethod::Delete) {
            let key = (
                &reference.group,
                &reference.kind,
                &reference.namespace,
                method == StopMethod::Delete,
            );
            samples.insert(key, (chaos.object, method));
        }
    }
    if samples.is_empty() {
        return Ok(Vec::new());
    }
    let client = DynamicClient::new(account?).dry_run();
    let cause = StopCause { by: "firebreak doctor".to_owned(), reason: String::new(), stop: None };
    let attempts = chaos::request_each(&client, samples.values(), &cause).await;
    let results = samples.values().zip(attempts).map(|((object, _), attempt)| {
        let error = if let Attempt::Failed(error) = attempt { Some(error) } else { None };
        (object.reference().clone(), error)
    });
    Ok(results.collect())
}

/// Returns the finding of the dry runs, for an installation whose RBAC rules allow stopping chaos.
pub(super) fn check_dry_runs(observed: &Observation) -> Finding {
    let permitted = "firebreak may end the chaos of every installed tool";
    let all = match &observed.stop_dry_runs {
        Ok(all) => all,
        Err(error) => {
            let message = format!("by RBAC, {permitted}, but no dry run has confirmed that");
            return Check::Stops.finding(Status::Note, message).details([error.clone()]).fix(
                "run this command again as a user who may impersonate firebreak's ServiceAccount",
            );
        }
    };
    let errors = || all.iter().filter_map(|(object, error)| Some((object, error.as_ref()?)));
    let details = errors().map(|(object, error)| format!("{object}: {}", error.message));
    let has = |kind| errors().any(|(_, error)| error.kind == kind);
    let (status, fix) = if errors().next().is_none() {
        let evidence = if all.is_empty() {
            "no chaos object exists to try a dry run on"
        } else {
            "dry runs confirm it for these objects"
        };
        return Check::Stops
            .finding(Status::Ok, format!("{permitted}; {evidence}"))
            .details(all.iter().map(|(object, _)| object.to_string()));
    } else if has(StopErrorKind::ToolDown) {
        (Status::Problem, "restore the tool's controller, which serves its webhook".into())
    } else if has(StopErrorKind::Permanent) || has(StopErrorKind::UpdateRefused) {
        (
            Status::Problem,
            advice![
                reinstall(),
                "; if another webhook denies it, exempt firebreak's ServiceAccount there"
            ],
        )
    } else {
        (Status::NotVerified, "run this command again".into())
    };
    let finding = Check::Stops.finding(status, "a dry run of ending chaos failed");
    finding.details(details).fix(fix)
}

/// Reports the nodes with database members on which Chaos Mesh has no daemon.
pub(super) fn check_daemons(inventory: &Inventory) -> Option<Finding> {
    let pods = || inventory.pods().map(|(_, pod)| pod);
    let members = pods().filter(|pod| inventory.group(pod.group).database.is_some());
    let controllers = pods().filter(|pod| pod.is_chaos_mesh_controller());
    let mut nodes = inventory.nodes_without_chaos_daemon(members);
    // The controller may run on a node that the DaemonSet does not tolerate, unless it has no pod at all.
    if inventory.chaos_daemon_nodes().is_empty() {
        nodes.extend(inventory.nodes_without_chaos_daemon(controllers));
    }
    let message = "no chaos-daemon is ready on some nodes, so Chaos Mesh can neither inject nor end most faults there";
    (!nodes.is_empty()).then(|| {
        Check::Tools
            .finding(Status::Problem, message)
            .details(nodes.iter().map(|node| format!("node {node}")))
            .fix("check the DaemonSet chaos-daemon, and its tolerations and node selector")
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::super::observation::pod;
    use super::*;
    use crate::base::object::ObjectRef;
    use crate::run::supervise::attempt::StopError;

    #[test]
    fn refused_dry_run_is_a_problem_although_rbac_allows_it() {
        let mut observed = Observation::with([]);
        let error = StopError {
            message: "forbidden on namespace shop".to_owned(),
            kind: StopErrorKind::UpdateRefused,
        };
        observed.stop_dry_runs = Ok(vec![(ObjectRef::default(), None)]);
        observed.assert_finds(Check::Stops, Status::Ok, "dry runs confirm");
        observed.stop_dry_runs = Ok(vec![(ObjectRef::default(), Some(error))]);
        observed.assert_finds(Check::Stops, Status::Problem, "forbidden on namespace shop");
        observed.stop_dry_runs = Err("cannot impersonate".to_owned());
        observed.assert_finds(Check::Stops, Status::Note, "no dry run has confirmed");
    }

    #[test]
    fn chaos_mesh_without_a_ready_daemon_is_a_problem() {
        let [mut controller, mut daemon] =
            ["chaos-controller-manager", "chaos-daemon"].map(|name| pod("chaos-mesh", name, name));
        controller["spec"]["nodeName"] = json!("a");
        daemon["spec"]["nodeName"] = json!("b");
        daemon["metadata"]["labels"] = json!({"app.kubernetes.io/component": "chaos-daemon"});
        Observation::with([controller.clone()]).assert_finds(
            Check::Tools,
            Status::Problem,
            "node a",
        );
        let healthy = Observation::with([controller, daemon]);
        assert_eq!(check_daemons(&healthy.cluster.inventory()), None);
    }
}
