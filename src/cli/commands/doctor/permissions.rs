//! Checks that firebreak's ServiceAccount may watch the cluster, stop chaos and run experiments.

use std::collections::{BTreeMap, BTreeSet};

use super::access::{Access, Purpose};
use super::coverage::VIEWER;
use super::observation::Observation;
use super::report::{Check, Finding, Status, counted};
use super::webhook::reinstall;
use crate::api::policy::edition::effective_spec;
use crate::api::policy::{GROUP, POLICY};
use crate::base::advice::{Advice, advice, command};
use crate::base::request::User;
use crate::chaos::{self, Permission, Rule};
use crate::guard::policy::with_built_in;
use crate::model::inventory::Inventory;
use crate::run::enabling;
use crate::run::sanctioned::is_restore_drill;
use crate::server::manifests::NAME;
use crate::server::manifests::rbac::{AGGREGATE_LABEL, WATCH_VERBS};

/// Ports of PostgreSQL and MySQL.
const SQL_PORTS: [u32; 2] = [5432, 3306];

type Granted = BTreeMap<Access, bool>;

pub(super) fn check(observed: &Observation, inventory: &Inventory) -> Vec<Finding> {
    let granted = match &observed.granted {
        Ok(granted) => granted,
        Err(error) => {
            let message =
                "firebreak's permissions, also those for stops and runs, were not checked";
            return vec![Check::Permissions.not_verified(
                message,
                error,
                "create subjectaccessreviews",
            )];
        }
    };
    let runs = runs(observed, granted, inventory);
    let are_enabled = [Status::Ok, Status::Warning].contains(&runs.status);
    let mut findings = vec![core(granted), stops(observed, granted), runs];
    let restores = restores(granted);
    let are_enabled = are_enabled || restores.as_ref().is_some_and(|it| it.status == Status::Ok);
    findings.extend(restores);
    findings.extend(unbound_namespaces(observed, inventory));
    if are_enabled {
        findings.extend(secrets(observed, granted));
        findings.extend(egress(observed, inventory));
    }
    findings
}

fn missing(granted: &Granted, purpose: Purpose) -> Vec<String> {
    let denied = granted.iter().filter(|(access, allowed)| access.purpose == purpose && !**allowed);
    denied.map(|(access, _)| format!("cannot {access}")).collect()
}

fn core(granted: &Granted) -> Finding {
    let missing = missing(granted, Purpose::Core);
    if missing.is_empty() {
        return Check::Permissions
            .finding(Status::Ok, "firebreak may watch every kind that verdicts depend on");
    }
    let lacking = Check::Permissions
        .finding(Status::Problem, "firebreak lacks permissions that it always needs");
    let denied =
        granted.iter().filter(|(access, allowed)| access.purpose == Purpose::Core && !**allowed);
    let (reads, others): (Vec<&Access>, Vec<&Access>) = denied
        .map(|(access, _)| access)
        .partition(|access| WATCH_VERBS.contains(&access.verb.as_str()));
    lacking.details(missing).fix(if others.is_empty() {
        grant_watches(&reads)
    } else {
        reinstall()
    })
}

/// Returns the commands that let firebreak watch more kinds. No reinstallation would do that for the
/// kinds of a user's own profile.
fn grant_watches(missing: &[&Access]) -> Advice {
    let resource = |access: &&Access| {
        format!("{}.{}", access.resource, access.group).trim_end_matches('.').to_owned()
    };
    let resources = Vec::from_iter(missing.iter().map(resource).collect::<BTreeSet<_>>());
    let role = format!("firebreak-watch-{}", resources.first().map_or("", String::as_str));
    let create = command!(
        "kubectl create clusterrole {} --verb list,watch --resource {}",
        role,
        resources.join(",")
    );
    advice![
        "run ",
        create.append(command!("&& kubectl label clusterrole {} {}=true", role, AGGREGATE_LABEL))
    ]
}

/// Leaving out the role is supported, so it is a problem only if a policy relies on it.
fn stops(observed: &Observation, granted: &Granted) -> Finding {
    let missing = missing(granted, Purpose::Stops);
    if missing.is_empty() {
        return super::stops::check_dry_runs(observed);
    }
    let fix = "set the chart value rbac.stopChaos=true, or copy the ClusterRole and ClusterRoleBinding firebreak-stops from manifests/rbac.yaml into your own manifests";
    let message =
        "an EmergencyStop would deny new chaos, but firebreak could not end all live chaos";
    let mut policies = with_built_in(observed.cluster.all(GROUP, POLICY)).into_iter();
    let finding = match policies.find(|policy| effective_spec(policy)["onBreach"] == "Abort") {
        Some(policy) => Check::Stops
            .finding(
                Status::Problem,
                format!(
                    "{message}, which `onBreach: Abort` in policy {} needs",
                    policy.reference().name
                ),
            )
            .fix(format!("{fix}; or set `onBreach: Report`")),
        None => Check::Stops.finding(Status::Warning, message).fix(fix),
    };
    finding.details(missing)
}

fn runs(observed: &Observation, granted: &Granted, inventory: &Inventory) -> Finding {
    let check = Check::Runs;
    let missing = missing(granted, Purpose::Runs);
    if missing.is_empty() {
        let message = "firebreak may inject faults in all namespaces, so its token gives full control of the cluster";
        let fix =
            "enable runs only in the namespaces that need them; docs/upgrading.md has the steps";
        return check.finding(Status::Warning, message).fix(fix);
    }
    let mut granted_for_runs =
        granted.iter().filter(|(access, allowed)| access.purpose == Purpose::Runs && **allowed);
    if granted_for_runs.any(|(it, _)| it.verb == "delete" && it.resource == "pods") {
        let partial =
            check.finding(Status::Warning, "firebreak may inject only some kinds of faults");
        return partial
            .details(missing)
            .fix(advice![reinstall(), ", to update the ClusterRole firebreak-injections"]);
    }
    runs_without_cluster_role_binding(observed, inventory)
}

fn runs_without_cluster_role_binding(observed: &Observation, inventory: &Inventory) -> Finding {
    let check = Check::Runs;
    if let Some(error) = observed.list_errors().next() {
        return check.not_verified(
            "runs are not enabled cluster-wide, but may be in some namespaces",
            error,
            VIEWER,
        );
    }
    let user = User::service_account(&observed.namespace, NAME);
    let may_inject = |namespace: &&str| {
        let permission = Permission::delete_pods(Some(namespace));
        chaos::is_granted(&user, &permission, inventory.referenced_objects()) == Some(true)
    };
    let namespaces = inventory.namespaces().map(|(name, _)| name).filter(may_inject);
    let namespaces: Vec<&str> = namespaces.collect();
    let finding = match (namespaces.as_slice(), &observed.experiments) {
        ([_, ..], _) => {
            return check.finding(
                Status::Ok,
                format!("firebreak may inject faults only in {}", namespaces.join(", ")),
            );
        }
        ([], Err(error)) => {
            return check.not_verified(
                "runs are not enabled, and it is unknown whether an experiment needs them",
                error,
                VIEWER,
            );
        }
        ([], Ok(experiments)) if experiments.iter().all(is_restore_drill) => {
            check.finding(Status::Note, "runs are not enabled: firebreak may not inject faults")
        }
        ([], Ok(experiments)) => {
            let faults = experiments.iter().filter(|it| !is_restore_drill(it));
            let count = counted(faults.count(), "SanctionedExperiment");
            check.finding(
                Status::Problem,
                format!("{count} cannot run: firebreak may not inject faults"),
            )
        }
    };
    finding.fix(enabling::advice("NAMESPACE"))
}

/// Reports the namespaces whose label has not enabled runs.
fn unbound_namespaces(observed: &Observation, inventory: &Inventory) -> Option<Finding> {
    let namespaces = enabling::to_bind(inventory);
    if namespaces.is_empty() || observed.list_errors().next().is_some() {
        return None;
    }

    let fix = if enabling::may_bind(inventory) {
        "try again in a few seconds; if it stays, read the log of firebreak's leader".to_owned()
    } else {
        "set the chart value runs.byLabel=true, or apply your manifests with manifests/run-access.yaml and manifests/run-bindings.yaml".to_owned()
    };
    let message = format!("runs are not enabled in {}, despite the label", namespaces.join(", "));
    Some(Check::Runs.finding(Status::Problem, message).fix(fix))
}

/// Returns nothing unless there is a restore drill.
fn restores(granted: &Granted) -> Option<Finding> {
    granted.keys().find(|it| it.purpose == Purpose::Restores)?;
    let missing = missing(granted, Purpose::Restores);
    if missing.is_empty() {
        return Some(Check::Runs.finding(Status::Ok, "firebreak may run every restore drill"));
    }
    let fix = enabling::advice("NAMESPACE");
    let unbound = Check::Runs.finding(Status::Problem, "restore drills cannot run");
    Some(unbound.details(missing).fix(fix))
}

fn secrets(observed: &Observation, granted: &Granted) -> Option<Finding> {
    if let Err(error) = &observed.experiments {
        return Some(Check::Probes.not_verified(
            "the Secrets of probes were not checked",
            error,
            VIEWER,
        ));
    }
    granted.keys().find(|it| it.purpose == Purpose::Probes)?;
    let missing = missing(granted, Purpose::Probes);
    if missing.is_empty() {
        return Some(
            Check::Probes
                .finding(Status::Ok, "RBAC lets firebreak read the credentials that probes name; whether they exist was not checked"),
        );
    }
    let fix =
        enabling::advice("NAMESPACE").and("if runs.probeSecrets is set, add the Secret to it");
    let unreadable = Check::Probes
        .finding(Status::Problem, "firebreak may not read credentials that probes name");
    Some(unreadable.details(missing).fix(fix))
}

/// Warns if the NetworkPolicies in firebreak's namespace restrict egress and open no SQL port.
fn egress(observed: &Observation, inventory: &Inventory) -> Option<Finding> {
    let policies = inventory.network_policies_in(&observed.namespace);
    policies.iter().find(|it| it.name == NAME && it.egress.is_some())?;
    let mut rules = policies.iter().flat_map(|it| it.egress.iter().flatten());
    let message = "the NetworkPolicy firebreak blocks probes of databases, and the confirmation of partitions";
    (!rules.any(opens_sql_port))
        .then(|| Check::Probes.finding(Status::Warning, message).fix(enabling::advice("NAMESPACE")))
}

fn opens_sql_port(rule: &Rule) -> bool {
    rule.ports.is_empty()
        || rule
            .ports
            .iter()
            .any(|port| SQL_PORTS.iter().any(|number| port.number.includes(*number)))
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::access::needed;
    use super::super::observation::{grant, pod, policy};
    use super::*;
    use crate::base::object::Object;
    use crate::base::yaml;

    fn set(observed: &mut Observation, purpose: Purpose, allowed: bool) {
        let all = observed.granted.as_mut().unwrap().iter_mut();
        all.filter(|(it, _)| it.purpose == purpose).for_each(|(_, it)| *it = allowed);
    }

    fn documents(text: &str) -> Vec<Value> {
        let all = yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter();
        all.map(|it| it.unwrap().value).collect()
    }

    #[test]
    fn missing_stop_role_is_a_problem_only_if_a_policy_aborts() {
        for (action, status) in [("Report", Status::Warning), ("Abort", Status::Problem)] {
            let baseline = policy(&json!({"onBreach": action}));
            let mut system = baseline.clone();
            system["metadata"]["name"] = json!("baseline-system");

            let mut observed = Observation::with([baseline, system]);
            set(&mut observed, Purpose::Stops, false);
            observed.assert_finds(Check::Stops, status, "cannot patch jobs (batch)");
        }
    }

    #[test]
    fn missing_watch_permission_is_a_problem_and_a_failed_review_is_not_verified() {
        let mut observed = Observation::with([]);
        set(&mut observed, Purpose::Core, false);
        observed.assert_finds(Check::Permissions, Status::Problem, "cannot watch pods");
        observed.granted = Err("forbidden".to_owned());
        observed.assert_finds(Check::Permissions, Status::NotVerified, "forbidden");
    }

    #[test]
    fn restore_drills_need_only_their_own_role() {
        let drill = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"namespace": "shop", "name": "drill"}, "spec": {"native": {"restore": {}}}});
        let mut observed = Observation::with([]);
        let drills = vec![Object::new(drill).unwrap()];
        let needed = needed(&observed.served, &drills).into_iter();
        observed.granted = Ok(needed.map(|it| (it, false)).collect());
        observed.experiments = Ok(drills);
        let statuses = |observed: &Observation| {
            let all = check(observed, &Inventory::default()).into_iter();
            let runs = all.filter(|it| it.check == Check::Runs);
            runs.map(|it| it.status).collect::<Vec<_>>()
        };
        assert_eq!(statuses(&observed), [Status::Note, Status::Problem]);
        set(&mut observed, Purpose::Restores, true);
        assert_eq!(statuses(&observed), [Status::Note, Status::Ok]);
    }

    #[test]
    fn experiments_need_the_binding_and_their_secrets() {
        let mut observed = Observation::with([]);
        observed.assert_finds(Check::Runs, Status::Note, "firebreak.dev/runs=enabled");
        let experiment = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"namespace": "shop", "name": "drill"},
            "spec": {"recovery": {"probes": [{"sql": {"credentialsSecret": "app"}}]}}});
        let experiments = vec![Object::new(experiment).unwrap()];
        let needed = needed(&observed.served, &experiments).into_iter();
        observed.granted = Ok(needed.map(|it| (it, false)).collect());
        observed.experiments = Ok(experiments);
        observed.assert_finds(Check::Runs, Status::Problem, "1 SanctionedExperiment cannot run");
        set(&mut observed, Purpose::Runs, true);
        observed.assert_finds(Check::Runs, Status::Warning, "all namespaces");
        observed.assert_finds(Check::Probes, Status::Problem, "cannot get secrets shop/app");
        set(&mut observed, Purpose::Probes, true);
        observed.assert_finds(Check::Probes, Status::Ok, "lets firebreak read");
    }

    #[test]
    fn label_without_a_binding_is_a_problem() {
        let observed = Observation::with([json!({"apiVersion": "v1", "kind": "Namespace",
            "metadata": {"name": "shop", "labels": {"firebreak.dev/runs": "enabled"}}})]);
        observed.assert_finds(Check::Runs, Status::Problem, "runs.byLabel=true");
    }

    #[test]
    fn role_binding_enables_runs_in_its_namespace() {
        let [role, mut binding] = grant("firebreak", "firebreak", &[""]);
        binding["kind"] = json!("RoleBinding");
        binding["metadata"]["namespace"] = json!("shop");
        let observed =
            Observation::with([role, binding, pod("shop", "a", "a"), pod("bank", "b", "b")]);
        observed.assert_finds(Check::Runs, Status::Ok, "only in shop\"");
    }

    #[test]
    fn shipped_network_policy_blocks_probes_until_runs_are_enabled() {
        let is_blocked = |objects: Vec<Value>| {
            let observed = Observation::with(objects);
            egress(&observed, &observed.cluster.inventory()).is_some()
        };
        let network = documents(include_str!("../../../../manifests/network.yaml"));
        let runs = documents(include_str!("../../../../manifests/run-access.yaml"));
        assert!(is_blocked(network.clone()));
        assert!(!is_blocked([network, runs].concat()));
        assert!(!is_blocked(Vec::new()));
    }
}
