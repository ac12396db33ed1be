//! Adds the databases that only their records still know to the view of a deletion, so that what they have left stays
//! guarded across restarts.

use std::sync::Arc;
use std::time::Duration;

use jiff::Timestamp;
use serde_json::json;

use super::deadline::within;
use super::deletions::{DataGuard, LIST_TIMEOUT};
use crate::admit::view::View;
use crate::api::history::database_record::DatabaseRecord;
use crate::base::gitops;
use crate::base::object::Object;
use crate::base::request::{Operation, Request};
use crate::cluster::k8s::database_records::{claim_ref, in_namespace};
use crate::cluster::k8s::dynamic::{Consistency, DynamicClient};
use crate::guard::deletion;
use crate::guard::judge::controller;
use crate::model::assessment::age_of;
use crate::model::inventory::{CLAIM, Departed, Inventory, Owner};

/// Time in which an operator deletes the claims and backups of a deleted resource.
const CLEAN_UP_PERIOD: Duration = Duration::from_hours(1);

/// Returns the namespace whose records matter to a request, if any do.
fn namespace_of<'r>(request: &'r Request, inventory: &Inventory) -> Option<&'r str> {
    let old = request
        .old_object
        .as_ref()
        .filter(|old| request.operation == Operation::Delete && !old.is_terminating())?;
    let reference = old.reference();
    match reference.kind.as_str() {
        "Namespace" => Some(&reference.name),
        "PersistentVolume" => old.value()["spec"]["claimRef"]["namespace"].as_str(),
        CLAIM if inventory.database_with_claim(&reference.namespace, &reference.name).is_some() => {
            None
        }
        kind => (kind == CLAIM || kind == "VolumeSnapshot" || kind.ends_with("Backup"))
            .then_some(&reference.namespace),
    }
}

impl DataGuard {
    /// Adds the databases that the cache lacks, if they have left something that the request may delete. Returns a warning
    /// if that is unknown.
    pub(super) async fn add_departed(
        &self,
        request: &Request,
        view: &mut View,
        now: Timestamp,
    ) -> Option<String> {
        let inventory = &view.inventory;
        (view.policies.guards_deletions()
            && inventory.unavailable().is_none()
            && !deletion::HOUSEKEEPERS.contains(&request.user.name.as_str()))
        .then_some(())?;
        let namespace = namespace_of(request, inventory)?;
        let client = DynamicClient::new(self.client.clone());
        let may_be_operator = request.target.kind != "Namespace"
            && controller::is_long_running(&request.user, inventory)
            && !gitops::is_controller(&request.user.name);
        let is_departed = |record: &DatabaseRecord| {
            let is_operated = record.api_version != "apps/v1" || record.operated_by.is_some();
            let is_cleaned_up = may_be_operator
                && is_operated
                && record.gone_at.is_none_or(|time| age_of(time.0, now) < Some(CLEAN_UP_PERIOD));
            let mut identities =
                inventory.groups_in(namespace).filter_map(|(_, group)| group.identity());
            !record.restored
                && !is_cleaned_up
                && identities.all(|identity| identity.uid != record.uid)
        };
        let read = async {
            let mut records = in_namespace(&client, namespace, Consistency::Cached).await.ok()?;
            records.retain(is_departed);
            if records.is_empty() {
                return Some(Vec::new());
            }
            let claims =
                client.list(&claim_ref(namespace, ""), "", Consistency::Latest).await.ok()?;
            Some(records.iter().map(|record| departed(record, &claims, inventory)).collect())
        };
        let Ok(Some(all)) = within(LIST_TIMEOUT, read).await else {
            return Some("firebreak could not read its records, so it did not check whether a deleted database needs this".to_owned());
        };
        if !all.is_empty() {
            view.inventory = Arc::new(inventory.with_departed(namespace, all));
        }
        None
    }
}

fn departed(record: &DatabaseRecord, claims: &[Object], inventory: &Inventory) -> Departed {
    let is_left = |name: &str| {
        let is_recorded = |claim: &Object| {
            record
                .volumes
                .iter()
                .all(|own| own.claim != name || claim.uid() == Some(&own.claim_uid))
        };
        claims.iter().any(|claim| {
            claim.reference().name == name && !claim.is_terminating() && is_recorded(claim)
        }) && !inventory.retains_volume_of(&record.namespace, name)
    };
    let holder = |written: &String| {
        let mut parts = written.splitn(3, '/');
        Some(Owner {
            api_group: parts.next()?.into(),
            kind: parts.next()?.into(),
            name: parts.next()?.into(),
        })
    };
    let mut annotations = record.confirmation.clone();
    annotations.insert("firebreak.dev/database".to_owned(), record.engine.clone());
    annotations.extend(
        record
            .backup
            .iter()
            .map(|backup| ("firebreak.dev/last-backup-time".to_owned(), backup.time.0.to_string())),
    );
    let resource = Owner {
        api_group: record.reference().group.into(),
        kind: record.kind.as_str().into(),
        name: record.database.as_str().into(),
    };
    Departed {
        image: None,
        retained_claims: Vec::new(),
        labels: record
            .resource()
            .map_or(json!({}), |own| own.value()["metadata"]["labels"].clone()),
        annotations: json!(annotations),
        claims: record
            .volumes
            .iter()
            .filter(|own| !own.member.is_empty() && is_left(&own.claim))
            .map(|own| (own.claim.as_str().into(), None))
            .collect(),
        backup_holders: record
            .backup_holders
            .iter()
            .filter_map(holder)
            .filter(|own| own.kind != CLAIM || is_left(&own.name))
            .collect(),
        resource,
    }
}
