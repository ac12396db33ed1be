//! Checks that the two halves of the guard on deletions exist: its webhooks and a policy.

use super::observation::{DryRun, Observation, Webhook};
use super::report::{Check, Finding, Status};
use super::webhook::{GET_CONFIGURATIONS, fix_guard, reinstall};
use crate::base::advice::{advice, command};
use crate::base::object::short_list;
use crate::cluster::k8s::watch::policies;
use crate::guard::deletion::{owner_plural, unguarded_owners};
use crate::guard::policy::{Enforcement, PolicySet};
use crate::model::inventory::{
    ClaimState, DatabaseData, Group, GroupId, Inventory, Keeping, Owner,
};
use crate::server::manifests::data_guard::{NAME, validating_configuration};
use crate::server::manifests::rbac::may_keep_volumes;

const UNKNOWN: &str = "it is unknown whether deletions of databases are judged";
const REGISTER: &str = "set the chart value webhooks.guardData=true, or apply your manifests with manifests/guard-data.yaml";
const ADD_POLICY: &str = "add `deletions: {require: Confirmation, evenIfDataStays: true, keepVolumes: true}` to the spec of a policy that protects your databases";

pub(super) fn check(observed: &Observation, inventory: &Inventory) -> Finding {
    let check = Check::Data;
    let policies = policies(&observed.cluster);
    if !policies.guards_deletions()
        && let Some(finding) = leftover_volumes(&policies, inventory)
    {
        return finding;
    }
    let webhooks = match &observed.data_webhooks {
        Ok(webhooks) => webhooks,
        Err(error) => {
            return check.not_verified(UNKNOWN, error, GET_CONFIGURATIONS);
        }
    };
    match (webhooks.is_empty(), policies.guards_deletions()) {
        (true, false) => {
            let note = check.finding(Status::Note, "deletions of databases are not judged");
            return note
                .fix(format!("read docs/guides/deletions.md; then {REGISTER}, and {ADD_POLICY}"));
        }
        (true, true) => {
            let message = format!(
                "a policy has spec.deletions, but no deletion is judged, because the webhook configuration {NAME} is missing"
            );
            let status =
                if policies.denies_deletions() { Status::Problem } else { Status::Warning };
            return check.finding(status, message).fix(REGISTER);
        }
        (false, false) => {
            let message = format!(
                "{NAME} exists, but no policy has spec.deletions, so every deletion is allowed"
            );
            return check.finding(Status::Warning, message).fix(ADD_POLICY);
        }
        (false, true) => {}
    }
    if webhooks.iter().any(|webhook| webhook.ca_expiry.is_none_or(|expiry| expiry < observed.now)) {
        let message = format!("{NAME} has no valid CA certificate, so no deletion is judged");
        return check.finding(Status::Problem, message).fix(format!(
            "add {NAME} to the setting certificates.webhooks, or give it the caBundle of firebreak"
        ));
    }
    malfunction(observed, webhooks)
        .or_else(|| open_owner(webhooks, &policies, inventory))
        .or_else(|| unkept_volume(&policies, inventory))
        .or_else(|| leftover_volumes(&policies, inventory))
        .unwrap_or_else(|| coverage(&policies, inventory))
}

/// Returns a finding unless the configuration is whole, and the guard has denied a dry run through it.
fn malfunction(observed: &Observation, webhooks: &[Webhook]) -> Option<Finding> {
    let check = Check::Data;
    let shipped = validating_configuration();
    let mut names =
        shipped["webhooks"].as_array()?.iter().filter_map(|webhook| webhook["name"].as_str());
    if let Some(name) = names.find(|name| webhooks.iter().all(|webhook| webhook.name != *name)) {
        let message = format!(
            "{NAME} lacks the webhook {name}, so it is unknown whether deletions are judged"
        );
        return Some(
            check
                .finding(Status::NotVerified, message)
                .fix(advice!["with the release of this command, ", reinstall()]),
        );
    }
    match &observed.data_dry_run {
        DryRun::Denied | DryRun::DeniedByEarlierRelease => None,
        DryRun::NotSent(error) => Some(check.not_verified(UNKNOWN, error, "create emergencystops")),
        DryRun::Admitted | DryRun::CallFailed(..) => {
            let message = format!(
                "{NAME} exists, but the webhook did not deny a dry run, so databases can be deleted"
            );
            Some(check.finding(Status::Problem, message).fix(fix_guard(observed)))
        }
    }
}

fn databases(inventory: &Inventory) -> impl Iterator<Item = (GroupId, &Group, &DatabaseData)> {
    inventory
        .groups()
        .filter(|(_, group)| !group.is_scratch)
        .filter_map(|(id, group)| Some((id, group, inventory.data(id)?)))
}

/// Finds the guarded databases with an owner whose deletion does not reach the webhook.
fn open_owner(
    webhooks: &[Webhook],
    policies: &PolicySet,
    inventory: &Inventory,
) -> Option<Finding> {
    let sent = deleted_resources(webhooks);
    let open: Vec<(&Group, &Owner)> = databases(inventory)
        .filter(|(_, group, _)| policies.deletion_rules(group, inventory).next().is_some())
        .filter_map(|(_, group, data)| Some((group, unguarded_owners(data, Some(&sent)).next()?)))
        .collect();
    let (_, first) = open.first()?;
    let names =
        short_list(open.iter().map(|(group, owner)| format!("{group} through its {}", owner.kind)));
    let finding = Check::Data.finding(
        Status::Warning,
        format!(
            "these are open, because the deletion of an owner does not reach the webhook: {names}"
        ),
    );
    Some(finding.fix(format!(
        "add `{{apiGroups: [{}], resources: [{}], verbs: [list, watch]}}` to the chart value rbac.watch, or that resource to the rules of {NAME}",
        first.api_group,
        owner_plural(first)
    )))
}

/// Whether a database that a policy covers can be deleted all the same: through an owner, or because its volumes stay.
pub(super) fn is_open(
    id: GroupId,
    observed: &Observation,
    policies: &PolicySet,
    inventory: &Inventory,
) -> bool {
    let sent = deleted_resources(observed.data_webhooks.as_deref().unwrap_or_default());
    let mut rules = policies.deletion_rules(inventory.group(id), inventory);
    inventory.data(id).is_some_and(|data| {
        unguarded_owners(data, Some(&sent)).next().is_some()
            || data.has_only_retained_volumes() && rules.all(|(_, rule)| !rule.even_if_data_stays)
    })
}

fn deleted_resources(webhooks: &[Webhook]) -> Vec<(String, String)> {
    webhooks.iter().flat_map(|webhook| webhook.deleted_resources.clone()).collect()
}

fn keeps_volumes(group: &Group, policies: &PolicySet, inventory: &Inventory) -> bool {
    policies.deletion_rules(group, inventory).any(|(_, rule)| rule.keep_volumes)
}

fn unkept_volume(policies: &PolicySet, inventory: &Inventory) -> Option<Finding> {
    let (group, volume) = databases(inventory)
        .filter(|(_, group, _)| keeps_volumes(group, policies, inventory))
        .flat_map(|(_, group, data)| data.volumes.iter().map(move |volume| (group, volume)))
        .find(|(_, volume)| {
            volume.state == ClaimState::InUse
                && volume.retained_as.is_none()
                && volume.keeping != Keeping::Kept
        })?;
    if volume.keeping == Keeping::Terminating {
        let message = format!(
            "the volume of the claim {} of {group} is being deleted, and goes with that claim",
            volume.claim
        );
        let fix = "replace that member, so that it gets a new volume; if it is the primary, switch over first";
        return Some(Check::Data.finding(Status::Problem, message).fix(fix));
    }
    if volume.keeping != Keeping::Reset && may_keep_volumes(inventory) {
        let message =
            format!("the volume of the claim {} of {group} is not retained yet", volume.claim);
        let fix = "try again in a few seconds; if it stays, read the log of firebreak's leader";
        return Some(Check::Data.finding(Status::Warning, message).fix(fix));
    }
    let finding = Check::Data.finding(
        Status::Problem,
        format!(
            "a policy keeps the volumes of {group}, but that of the claim {} is not retained",
            volume.claim
        ),
    );
    Some(finding.fix(if volume.keeping == Keeping::Reset {
        "something has reset its reclaim policy, and firebreak leaves it so; set Retain in the operator's own setting, or on the volume"
    } else {
        "set the chart value rbac.keepVolumes=true, or apply your manifests with manifests/volumes.yaml"
    }))
}

fn leftover_volumes(policies: &PolicySet, inventory: &Inventory) -> Option<Finding> {
    let (_, group, _) = databases(inventory).find(|(_, group, data)| {
        data.volumes.iter().any(|volume| volume.keeping == Keeping::Kept)
            && !keeps_volumes(group, policies, inventory)
    })?;
    let finding = Check::Data.finding(
        Status::Warning,
        format!(
            "no policy keeps the volumes of {group} any more, but they are still set to Retain"
        ),
    );
    Some(finding.fix(advice![
        command!("firebreak backups --volumes -o wide"),
        " prints the commands that give each its first reclaim policy back"
    ]))
}

/// Says which databases the registered guard protects.
fn coverage(policies: &PolicySet, inventory: &Inventory) -> Finding {
    let check = Check::Data;
    let databases = || {
        inventory.groups().filter(|(id, group)| inventory.data(*id).is_some() && !group.is_scratch)
    };
    let unguarded: Vec<String> = databases()
        .filter(|(_, group)| {
            policies
                .deletion_rules(group, inventory)
                .all(|(policy, _)| policy.deletion_enforcement() != Enforcement::Deny)
        })
        .map(|(_, group)| group.to_string())
        .collect();
    let all = databases().count();
    if all == 0 {
        return check.finding(Status::Ok, "the webhook denied a dry run; no database has data yet");
    }
    let summary = format!(
        "the webhook denied a dry run, and a policy in Deny mode guards the data of {} of {all} databases",
        all - unguarded.len()
    );
    let kept = databases().filter(|(_, group)| keeps_volumes(group, policies, inventory)).count();
    let summary =
        if kept == 0 { summary } else { format!("{summary}; the volumes of {kept} are kept") };
    let retained: Vec<String> = databases()
        .filter(|(_, group)| {
            policies.deletion_rules(group, inventory).all(|(_, rule)| !rule.even_if_data_stays)
        })
        .filter(|(id, _)| inventory.data(*id).is_some_and(DatabaseData::has_only_retained_volumes))
        .map(|(_, group)| group.to_string())
        .collect();
    match (unguarded.first(), retained.first()) {
        (None, None) => check.finding(Status::Ok, summary),
        (None, Some(first)) => check
            .finding(Status::Note, format!(
                "{summary}; but {} of them, such as {first}, may be deleted without a backup or a confirmation, because their volumes have the reclaim policy Retain",
                retained.len()
            ))
            .fix("to guard them too, set deletions.evenIfDataStays in the policy"),
        (Some(first), _) => check
            .finding(Status::Note, format!("{summary}; {first} is among the others"))
            .fix("if that is not intended, check the `protects` and the `enforcement` of the policies with spec.deletions"),
    }
}

#[cfg(test)]
pub(super) mod tests {
    use serde_json::{Value, json};

    use super::*;

    pub(in crate::cli::commands::doctor) fn database(reclaim_policy: &str) -> [Value; 5] {
        let labels = json!({"cnpg.io/cluster": "pg", "cnpg.io/podRole": "instance", "cnpg.io/instanceRole": "primary"});
        let owners = json!([{"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "name": "pg", "uid": "u", "controller": true}]);
        let metadata =
            json!({"name": "pg-1", "namespace": "db", "labels": labels, "ownerReferences": owners});
        [
            json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "baseline"},
                "spec": {"deletions": {"require": "Backup", "evenIfDataStays": false, "keepVolumes": false}}}),
            json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
                "metadata": {"name": "pg", "namespace": "db", "uid": "u"}, "spec": {"instances": 1}}),
            json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "status": {"phase": "Running"},
                "spec": {"containers": [{"name": "postgres"}], "volumes": [{"name": "pgdata", "persistentVolumeClaim": {"claimName": "pg-1"}}]}}),
            json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": metadata,
                "spec": {"volumeName": "volume"}, "status": {"phase": "Bound"}}),
            json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "volume"}, "status": {"phase": "Bound"},
                "spec": {"persistentVolumeReclaimPolicy": reclaim_policy, "claimRef": {"namespace": "db", "name": "pg-1"}}}),
        ]
    }

    pub(in crate::cli::commands::doctor) fn register(observed: &mut Observation) {
        let working = &observed.webhooks.as_ref().unwrap()[0];
        let shipped = validating_configuration();
        let webhooks = shipped["webhooks"].as_array().unwrap().iter().map(|webhook| Webhook {
            name: webhook["name"].as_str().unwrap().to_owned(),
            ..working.clone()
        });
        observed.data_webhooks = Ok(webhooks.collect());
    }

    #[test]
    fn database_with_retained_volumes_is_named() {
        for (reclaim_policy, status, text) in [
            ("Delete", Status::Ok, "guards the data of 1 of 1 databases"),
            ("Retain", Status::Note, "such as Cluster db/pg, may be deleted without a backup"),
        ] {
            let mut observed = Observation::with(database(reclaim_policy));
            register(&mut observed);
            observed.assert_finds(Check::Data, status, text);
            observed.data_dry_run = DryRun::Admitted;
            observed.assert_finds(Check::Data, Status::Problem, "did not deny a dry run");
        }
    }
}
