//! `doctor --upgrade`: lists what this release would deny among the live objects of a cluster. It judges them here, so
//! it works while the cluster still runs the previous release, or none.

use super::baseline;
use super::coverage::VIEWER;
use super::observation::Observation;
use super::report::{Check, Finding, Status, counted};
use crate::admit::audit::{AuditContext, select_chaos};
use crate::admit::view::View;
use crate::admit::{Context, account, admit};
use crate::api::history::intervention::Area;
use crate::base::advice::{Advice, advice, command};
use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Request, User};
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::watch;
use crate::guard::judge::Verdict;
use crate::guard::policy::{Enforcement, Policy, PolicySet};
use crate::model::inventory::{Group, Inventory};
use crate::server::controller::run::author::unauthorized_experiments;

fn watch_first() -> Advice {
    advice![
        "to only watch at first, run ",
        command!("firebreak init policy --audit | kubectl apply --filename -"),
        " before the upgrade"
    ]
}

pub(super) fn check(observed: &Observation) -> Vec<Finding> {
    let errors: Vec<String> = observed.list_errors().map(str::to_owned).collect();
    if let Some(error) = errors.first() {
        let message = "the cluster could be read only in part, so what would be denied is unknown";
        return vec![Check::Upgrade.not_verified(message, error, VIEWER)];
    }

    let policies = watch::policies(&observed.cluster);
    let inventory = observed.cluster.inventory();
    let inventory = policies.isolate(&inventory);

    let mut findings = baseline::check(observed, &inventory, &policies);
    findings.extend(denied_chaos(observed, &inventory, &policies));
    findings.extend(denied_evictions(observed, &inventory, &policies));
    findings.extend(guarded_databases(&inventory, &policies));
    findings
}

/// Lists the experiments that would no longer run, because their authors may not do what they ask for.
pub(super) fn check_authors(
    observed: &Observation,
    live: &LiveClusterArgs,
) -> anyhow::Result<Vec<Finding>> {
    if !observed.experiments.as_ref().is_ok_and(|experiments| !experiments.is_empty()) {
        return Ok(Vec::new());
    }

    let view = View {
        inventory: observed.cluster.inventory().into(),
        policies: watch::policies(&observed.cluster).into(),
    };
    let unauthorized = live.with_client(async |client| {
        let client = DynamicClient::new(client);
        Box::pin(unauthorized_experiments(&client, &view, observed.now)).await
    })?;

    let unauthorized = match unauthorized {
        Ok(unauthorized) => unauthorized,
        Err(error) => {
            let message = "it is unknown whether the authors of the experiments may run them";
            let permission = "list experiments and suites, and create SubjectAccessReviews";
            return Ok(vec![Check::Upgrade.not_verified(message, &error.to_string(), permission)]);
        }
    };
    let describe = |(experiment, reason): (ObjectRef, String)| {
        let message = format!("the runs of {experiment} would be skipped");
        Check::Upgrade.finding(Status::Problem, message).fix(reason)
    };
    Ok(unauthorized.into_iter().map(describe).collect())
}

fn denials(verdict: &Verdict) -> Vec<String> {
    let violations = verdict.enforced(Enforcement::Deny);
    violations.map(|found| format!("{}: {}", found.reason_name(), found.message)).collect()
}

/// Judges the chaos objects that can still inject, and the sanctioned experiments.
fn denied_chaos(
    observed: &Observation,
    inventory: &Inventory,
    policies: &PolicySet,
) -> Vec<Finding> {
    let mut findings = Vec::new();
    let mut objects: Vec<&Object> =
        select_chaos(observed.cluster.full_objects(), |object| object, inventory);
    match &observed.experiments {
        Ok(experiments) => objects.extend(experiments),
        // Without the CRD, there are none.
        Err(_) if !observed.is_installed() => {}
        Err(error) => findings.push(Check::Upgrade.not_verified(
            "the sanctioned experiments could not be listed",
            error,
            VIEWER,
        )),
    }

    let account = account(&observed.namespace);
    let audit = AuditContext { inventory, policies, account: &account, now: observed.now };
    for object in &objects {
        let reasons = denials(&audit.judge(object, &User::default()));
        if reasons.is_empty() {
            continue;
        }

        let message = format!("{} would be denied", object.reference());
        let fix = advice![
            "change it as ",
            command!("firebreak audit --context"),
            " says; or ",
            watch_first()
        ];
        findings.push(Check::Upgrade.finding(Status::Problem, message).details(reasons).fix(fix));
    }

    if findings.is_empty() {
        let message =
            format!("no live chaos object or experiment would be denied, of {}", objects.len());
        findings.push(Check::Upgrade.finding(Status::Ok, message));
    }
    findings
}

/// Lists the members that a drain would have to wait for at this moment.
fn denied_evictions(
    observed: &Observation,
    inventory: &Inventory,
    policies: &PolicySet,
) -> Option<Finding> {
    let mut denied = Vec::new();
    for member in databases(inventory).flat_map(|group| &group.members) {
        let pod = inventory.pod(*member);
        let Some(request) = Request::eviction(&pod.namespace, &pod.name) else {
            continue;
        };

        let verdict = admit(Context::preview(inventory, policies), &request, observed.now);
        denied.extend(denials(&verdict).into_iter().next());
    }
    if denied.is_empty() {
        return None;
    }

    let message = format!(
        "the eviction or deletion of {} would be denied now, also by an autoscaler",
        counted(denied.len(), "member")
    );
    let fix = advice![
        "drain nodes in the order of ",
        command!("firebreak risks --drain-order"),
        ", which names each switchover"
    ];
    Some(Check::Upgrade.finding(Status::Warning, message).details(denied).fix(fix))
}

fn databases(inventory: &Inventory) -> impl Iterator<Item = &Group> {
    let groups = inventory.groups().map(|(_, group)| group);
    groups.filter(|group| group.database.is_some() && !group.is_scratch)
}

/// Lists the databases whose deletion needs a confirmation, and those whose volumes are kept.
fn guarded_databases(inventory: &Inventory, policies: &PolicySet) -> Vec<Finding> {
    let covered_by = |has_guard: fn(&Policy) -> bool| -> Vec<String> {
        let is_covered = |group: &&Group| {
            let mut guarding = policies.policies().iter().filter(|policy| has_guard(policy));
            guarding.any(|policy| policy.protects.covers(group, &[], inventory))
        };
        databases(inventory).filter(is_covered).map(ToString::to_string).collect()
    };
    let leave_out = advice![
        "to leave out throwaway namespaces, run ",
        command!(
            "firebreak init policy --except-label environment=preview | kubectl apply --filename -"
        ),
        " with their label"
    ];

    let mut findings = Vec::new();
    let guarded = covered_by(|policy| policy.enforcement_in(Area::Data) == Some(Enforcement::Deny));
    if !guarded.is_empty() {
        let message = format!(
            "deleting {} or its namespace would be denied until it is confirmed",
            if guarded.len() == 1 { "this database" } else { "one of these databases" }
        );
        findings
            .push(Check::Upgrade.finding(Status::Note, message).details(guarded).fix(leave_out));
    }

    let kept = covered_by(Policy::keeps_volumes);
    if !kept.is_empty() {
        let message = format!(
            "the volumes of {} would be set to Retain, and cost storage after a deletion until you free them",
            counted(kept.len(), "database")
        );
        findings.push(Check::Upgrade.finding(Status::Note, message).details(kept));
    }
    findings
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::data_guard::tests::database;
    use super::super::observation::policy;
    use super::*;

    /// Returns what is found in a cluster with a database and a schedule that kills its only member.
    fn findings(stored: Option<Value>) -> Vec<Finding> {
        let mut objects = database("Delete").to_vec();
        objects[0] = json!({
            "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "Schedule",
            "metadata": {"namespace": "db", "name": "nightly"},
            "spec": {"schedule": "0 3 * * *", "type": "PodChaos",
                "podChaos": {"action": "pod-kill", "mode": "all", "selector": {"namespaces": ["db"]}}},
        });
        objects.extend(stored);
        check(&Observation::with(objects))
    }

    fn messages(findings: &[Finding], status: Status) -> Vec<&str> {
        let wanted = findings.iter().filter(|finding| finding.status == status);
        wanted.map(|finding| finding.message.as_str()).collect()
    }

    #[test]
    fn chaos_that_the_built_in_policies_deny_is_a_problem() {
        let found = findings(None);

        assert_eq!(messages(&found, Status::Problem), ["Schedule db/nightly would be denied"]);
        let notes = messages(&found, Status::Note).join("\n");
        assert!(notes.contains("until it is confirmed") && notes.contains("Retain"), "{notes}");
    }

    #[test]
    fn watching_first_denies_nothing_and_still_keeps_volumes() {
        let found = findings(Some(policy(&json!({"edition": 2027, "enforcement": "Audit"}))));

        assert_eq!(messages(&found, Status::Problem), [""; 0]);
        let notes = messages(&found, Status::Note).join("\n");
        assert!(!notes.contains("until it is confirmed") && notes.contains("Retain"), "{notes}");
    }
}
