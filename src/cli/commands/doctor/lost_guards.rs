//! Finds the guards that were enforced, and no longer are. The history shows that, and so do kept volumes.

use std::time::Duration;

use jiff::Timestamp;
use serde_json::json;

use super::observation::Observation;
use super::report::{Check, Finding, Status};
use crate::api::history::intervention::{Area, EndedGuard, Intervention};
use crate::api::policy::{GROUP, POLICY};
use crate::base::advice::{Advice, advice, command};
use crate::base::calendar::format_duration;
use crate::base::object::short_list;
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient};
use crate::cluster::k8s::record_pages::{records_of, selector_after};
use crate::cluster::k8s::stored_runs::firebreak_ref;
use crate::guard::policy::{PolicySet, built_in_policy};
use crate::model::assessment::age_of;
use crate::model::inventory::{Group, Inventory, Keeping};
use crate::run::history::HISTORY_PAGE;
use crate::server::manifests::rbac::may_keep_volumes;

/// Time after which a guard that was removed counts as given up.
const PERIOD: Duration = Duration::from_hours(7 * 24);

/// Returns the advice that guards every database. Unlike a new draft, it enforces at once, and replaces no policy.
fn guard_all(inventory: &Inventory) -> Advice {
    let mut spec = json!({"edition": 2027, "protects": {"databases": ["*"]}});
    // The edition keeps volumes, and without the permission that would be the next problem.
    if !may_keep_volumes(inventory) {
        spec["deletions"] = json!({"keepVolumes": false});
    }
    let policy = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
        "metadata": {"generateName": "databases-"}, "spec": spec});
    advice!["guard every database with ", command!("echo {} | kubectl create --filename -", policy)]
}

pub(super) async fn recent_interventions(
    client: &DynamicClient,
    now: Timestamp,
) -> Result<Vec<Intervention>, String> {
    let day_before = now.checked_sub(PERIOD + Duration::from_hours(24)).unwrap_or(now);
    let selector = selector_after::<Intervention>(day_before);
    let pages = match client
        .list(&firebreak_ref(HISTORY_PAGE, "", ""), &selector, Consistency::Cached)
        .await
    {
        Err(error) if error.is_not_found() => Vec::new(),
        listed => listed.map_err(|error| error.to_string())?,
    };
    let mut all: Vec<Intervention> = Vec::new();
    for page in pages {
        all.extend(records_of(page.value()).map_err(|error| error.to_string())?);
    }
    all.retain(|record| age_of(record.time.0, now) < Some(PERIOD));
    Ok(all)
}

pub(super) fn check(
    observed: &Observation,
    inventory: &Inventory,
    policies: &PolicySet,
) -> Vec<Finding> {
    if observed.list_errors().next().is_some() {
        return Vec::new();
    }
    let interventions = match &observed.interventions {
        Ok(interventions) => interventions.as_slice(),
        Err(error) => {
            let message =
                "the history could not be read, so it is unknown whether a guard was removed";
            return vec![Check::Guards.finding(Status::Note, message).details([error.clone()])];
        }
    };
    let is_open = |area: Area, group: &Group| {
        !policies.policies().iter().any(|policy| policy.enforces(area, group, inventory))
    };
    let still_open = |guard: &EndedGuard| {
        let groups =
            inventory.groups().map(|(_, group)| group).filter(|group| group.database.is_some());
        let open = groups
            .filter(|group| is_open(guard.area, group))
            .map(|group| format!("{}/{}", group.namespace, group.name));
        let names = short_list(open.filter(|name| guard.databases.contains(name)));
        (!names.is_empty()).then(|| format!("{}: {names}", guard.area.name()))
    };
    let guard_all = guard_all(inventory);
    let mut findings = Vec::new();
    for Intervention { time, user, object, ended_guards, .. } in interventions {
        // The guard was back before the same object went again.
        if interventions.iter().any(|later| {
            later.object == *object && later.time > *time && later.ended_guards == *ended_guards
        }) {
            continue;
        }
        // To replace a built-in policy is the way to watch first or to leave namespaces out. The stored one shows that.
        if is_unchanged_replacement(observed, object) {
            continue;
        }
        let open: Vec<String> = ended_guards.iter().filter_map(still_open).collect();
        if !open.is_empty() {
            let message = format!(
                "these are no longer guarded, since {user} changed or deleted {object} at {:.0}",
                time.0
            );
            findings.push(Check::Guards.finding(Status::Problem, message).details(open).fix(
                advice![
                    format!("apply {object} again as it was, or else "),
                    &guard_all,
                    format!(
                        "; if the change was meant, this ends {} after it",
                        format_duration(PERIOD)
                    )
                ],
            ));
        }
    }
    if findings.is_empty() {
        findings.extend(by_kept_volumes(inventory, policies));
    }
    findings.extend(unguarded_released_volumes(inventory, policies));
    findings
}

/// Whether the history's name of an object is that of a policy which replaces a built-in one, and was never updated.
fn is_unchanged_replacement(observed: &Observation, object: &str) -> bool {
    observed.cluster.all(GROUP, POLICY).any(|policy| {
        policy.reference().to_string() == object
            && built_in_policy(&policy.reference().name).is_some()
            && policy.value()["metadata"]["generation"] == 1
    })
}

fn unguarded_released_volumes(inventory: &Inventory, policies: &PolicySet) -> Option<Finding> {
    let kept = inventory.released_volumes().iter().filter(|volume| volume.is_kept);
    let names = short_list(kept.map(|volume| volume.name.to_string()));
    if names.is_empty() || policies.guards_deletions() {
        return None;
    }
    let message = format!(
        "no policy guards data, so the kept volumes {names} can be freed without a confirmation"
    );
    let guard_all = guard_all(inventory);
    Some(Check::Guards.finding(Status::Warning, message).fix(advice![
        guard_all,
        "; ",
        command!("firebreak backups --volumes"),
        " says whose data they hold"
    ]))
}

/// Only a policy that guards data has volumes kept.
fn by_kept_volumes(inventory: &Inventory, policies: &PolicySet) -> Option<Finding> {
    let lost = inventory.groups().filter(|(id, group)| {
        let mut volumes = inventory.data(*id).into_iter().flat_map(|data| &data.volumes);
        volumes.any(|volume| volume.keeping == Keeping::Kept)
            && policies.deletion_rules(group, inventory).next().is_none()
    });
    let names = Some(short_list(lost.map(|(_, group)| group.to_string())))
        .filter(|names| !names.is_empty())?;
    let message = format!("a policy has guarded the data of {names}, and none does now");
    let guard_all = guard_all(inventory);
    Some(Check::Guards.finding(Status::Problem, message).fix(advice![
        "apply that policy again, or else ",
        guard_all,
        "; if it was meant to go, run what ",
        command!("firebreak backups --volumes -o wide"),
        " prints"
    ]))
}
