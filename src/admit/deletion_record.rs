//! Builds the records of an admitted request that deletes databases or destroys their data.

use std::collections::BTreeSet;

use jiff::Timestamp;
use serde_json::Value;

use super::view::View;
use crate::api::common::values::Rfc3339Time;
use crate::api::history::deletion::{DeletionRecord, RecordedBackup};
use crate::base::address::without_credentials;
use crate::base::object::ObjectRef;
use crate::base::request::{Operation, Request};
use crate::guard::case;
use crate::guard::deletion::confirmation::Confirmation;
use crate::guard::deletion::{self, DataLoss, Effect};
use crate::guard::judge::Verdict;
use crate::model::assessment::Assessment;
use crate::model::inventory::{
    BackupSource, BackupStore, Definition, Group, Inventory, RestorePoint,
};
use crate::operators::BackupTool;
use crate::operators::DatabaseOperator;
use crate::operators::Undelete;
use crate::recover::recipe;

/// Returns a record for each database that a request removes or damages, protected or not.
pub(crate) fn records(
    request: &Request,
    verdict: &Verdict,
    view: &View,
    now: Timestamp,
) -> Vec<DeletionRecord> {
    let inventory = &*deletion::inventory_for(request, &view.inventory);
    let verb = match request.operation {
        Operation::Delete => "delete",
        Operation::Create => "create",
        Operation::Update | Operation::Connect => "update",
    };
    let record = |loss: &DataLoss<'_>| {
        let group = loss.group;
        let lifted = verdict.violations.iter().filter(|violation| violation.group == Some(loss.id));
        DeletionRecord {
            time: Rfc3339Time(now),
            user: request.user.name.clone(),
            request: format!("{verb} {}", case::subject(request)),
            kind: group.kind.to_string(),
            namespace: group.namespace.to_string(),
            name: group.name.to_string(),
            uid: group.identity().map(|identity| identity.uid.clone()).unwrap_or_default(),
            effect: loss.describe(),
            data_kept: loss.keeps_data() || loss.is_kept_by_firebreak(),
            confirmed_by: Confirmation::of(Some(request), loss.id, inventory)
                .users
                .into_iter()
                .collect(),
            exemptions: lifted.filter_map(|violation| violation.exempted_by.clone()).collect(),
            backup: backup(loss, inventory, now),
        }
    };
    let losses = deletion::losses(request, inventory);
    losses.iter().filter(|loss| loss.is_serious()).map(record).collect()
}

/// Returns the workloads and pods of the databases that a request deletes. The references have no version.
pub(crate) fn dependents(request: &Request, inventory: &Inventory) -> Vec<ObjectRef> {
    let mut dependents = Vec::new();
    for loss in deletion::losses(request, inventory) {
        let reference = |group: &str, kind: &str, name: &str| ObjectRef {
            group: group.to_owned(),
            version: String::new(),
            kind: kind.to_owned(),
            namespace: loss.group.namespace.to_string(),
            name: name.to_owned(),
        };

        let owners = loss.data.owners.iter();
        dependents
            .extend(owners.map(|owner| reference(&owner.api_group, &owner.kind, &owner.name)));

        // A pod that was already going says nothing about this request.
        let pods = loss.group.members.iter().map(|member| inventory.pod(*member));
        dependents
            .extend(pods.filter(|pod| !pod.terminating).map(|pod| reference("", "Pod", &pod.name)));
    }
    dependents
}

pub(super) fn backup(
    loss: &DataLoss<'_>,
    inventory: &Inventory,
    now: Timestamp,
) -> Option<RecordedBackup> {
    let database = Assessment::of_data(inventory, loss.group, now)?;
    let backup = loss.backup_left(database)?;
    let point = backup.point;
    let mut left_out = Vec::new();
    let unknown = Definition::default();
    let definition = inventory.definition(loss.id).unwrap_or(&unknown);
    let settings = Value::Object(recipe::settings(definition));
    let mut secrets = BTreeSet::new();
    recipe::add_secrets("", &settings, &mut secrets);
    let is_operators = point.source.is_operators();
    let manifests =
        recipe::manifests(definition, &mut left_out).filter(|_| is_operators).unwrap_or_default();
    let operator = DatabaseOperator::of(&loss.group.api_group).filter(|_| is_operators);
    let records_settings =
        Undelete::of(&loss.group.api_group).is_some_and(|own| own.records_settings);
    let survival = database.survival(point);
    let threat = loss.event.and_then(|event| survival.cause(event));
    Some(RecordedBackup {
        time: Rfc3339Time(point.time),
        location: location(point, loss.group, definition),
        threat: threat
            .or((loss.effect == Effect::Backup).then_some("the request deleted it"))
            .map(str::to_owned),
        minutes_at_stake: Some(loss.minutes_at_stake(database, backup)),
        left_out,
        secrets: secrets.into_iter().collect(),
        method: operator.map_or("", |operator| operator.data.restored_with).to_owned(),
        settings: if (manifests.is_empty() || records_settings) && definition.resource.is_some() {
            settings.to_string()
        } else {
            String::new()
        },
        manifests: manifests.iter().map(Value::to_string).collect(),
    })
}

fn location(point: &RestorePoint, group: &Group, definition: &Definition) -> String {
    let in_stores = || {
        let mut stores = definition.stores();
        stores.retain(|(_, store)| {
            [BackupStore::Unnamed, BackupStore::of(store)].contains(&point.store)
        });
        let each = stores.iter().filter_map(|(_, store)| recipe::location(definition, store));
        each.reduce(|all, next| format!("{all}, or {next}"))
    };
    let location = match &point.source {
        BackupSource::Operator | BackupSource::Finalized { .. } => {
            point.destination.as_deref().map(without_credentials).or_else(in_stores)
        }
        BackupSource::Snapshot { name, .. } => {
            Some(format!("VolumeSnapshot {}/{name}", group.namespace))
        }
        BackupSource::Tool(tool) => Some(format!("a {tool} Backup")),
        BackupSource::Repository => {
            let tools = BackupTool::all().filter(|tool| tool.has_repository());
            let names: Vec<&str> = tools.map(|tool| tool.name).collect();
            Some(format!("the repository of {}", names.join(" or ")))
        }
        BackupSource::CronJob if point.destination.is_some() => {
            let path = point.destination.as_deref().unwrap_or_default();
            if let BackupStore::Server(endpoint) = &point.store {
                Some(format!("{path} at {endpoint}"))
            } else {
                Some(path.to_owned())
            }
        }
        BackupSource::CronJob | BackupSource::Declared => group
            .database
            .as_ref()
            .and_then(|database| database.backed_up_by.as_ref())
            .map(|(namespace, name)| format!("the store of CronJob {namespace}/{name}")),
    };
    location.unwrap_or_else(|| "an unknown place".to_owned())
}
