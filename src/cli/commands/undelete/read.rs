//! Reads the cluster for the planner. Each round sends all of its requests at once.

use std::collections::BTreeSet;
use std::time::Duration;

use anyhow::anyhow;
use futures::future::{join_all, try_join_all};
use kube::api::{Api, ApiResource, DynamicObject, GroupVersionKind};
use serde_json::json;
use tokio::time::sleep;

use super::Undeleter;
use super::wait::Goal;
use crate::api::history::HistoryPageSpec;
use crate::api::history::database_record::DatabaseRecord;
use crate::api::history::deletion::DeletionRecord;
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::database_records::{
    self as records, claim_ref, namespace_ref, volume_ref,
};
use crate::cluster::k8s::dynamic::{ApiError, Consistency, kind_ref, plural_of, with_timeout};
use crate::model::inventory::{Need, Purpose};
use crate::recover::undelete::found::{Found, WORKLOADS};
use crate::recover::undelete::remains::{needs_of_record, objects_to_read};

/// How often to look whether the controller has closed the record of a database that has just gone.
const CLOSING_ATTEMPTS: u32 = 6;

impl Undeleter<'_, '_> {
    /// Reads all that is needed to choose the record of the database, in two rounds.
    pub(super) async fn read_namespace(&self) -> anyhow::Result<Found> {
        let namespace = &self.request.namespace;
        let mut kinds =
            vec![volume_ref(""), claim_ref(namespace, ""), kind_ref("", "v1", "Pod", namespace)];
        kinds.extend(WORKLOADS.map(|kind| kind_ref("apps", "v1", kind, namespace)));
        let list = async |kind: &ObjectRef| {
            let listed = self.client.list(kind, "", Consistency::Latest).await;
            listed.map_err(|error| anyhow!("failed to list {}s: {error}", kind.kind))
        };

        let (own_namespace, all_nodes) = (namespace_ref(namespace), kind_ref("", "v1", "Node", ""));
        let (history, own_namespace, lists, nodes) = tokio::join!(
            self.history(),
            self.get(&own_namespace),
            try_join_all(kinds.iter().map(list)),
            self.client.list(&all_nodes, "", Consistency::Cached),
        );

        let mut found = Found::default();
        (found.records, found.deletions) = history?;
        found.add(own_namespace?);
        found.add(lists?.into_iter().flatten());
        match nodes {
            Ok(nodes) => found.add(nodes),
            Err(error) => self.say(&format!(
                "The nodes could not be listed, so a volume below may be on one that is gone: {error}"
            ))?,
        }

        let resources = self.planner(&found).resources_to_read();
        found.add(
            try_join_all(resources.iter().map(|resource| self.get(resource)))
                .await?
                .into_iter()
                .flatten(),
        );
        Ok(found)
    }

    async fn history(&self) -> anyhow::Result<(Vec<DatabaseRecord>, Vec<DeletionRecord>)> {
        let any_page = records::page("");
        let read = tokio::try_join!(
            records::in_namespace(self.client, &self.request.namespace, Consistency::Latest),
            self.client.list(&any_page, "firebreak.dev/deletions-of", Consistency::Latest),
        );
        let (databases, pages) = read.map_err(|error: ApiError| {
            let advice = if error.has_code(403) {
                "; ask an administrator of the cluster to run this command, because it also changes PersistentVolumes"
            } else {
                ""
            };
            anyhow!("failed to read the history: {error}{advice}")
        })?;

        let pages = pages.iter().filter_map(|page| HistoryPageSpec::read(page).ok());
        Ok((databases, pages.flat_map(|page| page.deletions).collect()))
    }

    /// Reads the objects that a plan for this record may create or need, in one round.
    pub(super) async fn read_for(
        &self,
        record: &DatabaseRecord,
        found: &mut Found,
    ) -> anyhow::Result<()> {
        let needs = self.planner(found).needs_to_read(record);
        let mut objects = objects_to_read(record);
        objects.insert(record.reference());
        objects.retain(|object| plural_of(object).is_some());

        let reads =
            join_all(objects.iter().map(|object| self.client.list_one_of_served_kind(object)));
        let (reads, read_needs) = tokio::join!(reads, self.read_needs(needs, found));
        read_needs?;

        for (object, read) in objects.iter().zip(reads) {
            match read {
                Ok(present) => found.add(present),
                Err(error) if error.is_not_found() => {
                    found.unserved.insert((object.group.clone(), object.kind.clone()));
                }
                Err(error) => return Err(anyhow!("failed to read {object}: {error}")),
            }
        }
        Ok(())
    }

    /// Reads only the metadata, and so no data of a Secret.
    async fn read_needs(&self, needs: BTreeSet<Need>, found: &mut Found) -> anyhow::Result<()> {
        let read = async |need: &Need| {
            let resource = ApiResource::from_gvk(&GroupVersionKind::gvk("", "v1", need.kind));
            let namespace = &self.request.namespace;
            let api =
                Api::<DynamicObject>::namespaced_with(self.client.client(), namespace, &resource);
            with_timeout(api.get_metadata_opt(&need.name)).await
        };
        let reads = join_all(needs.iter().map(read)).await;

        for (need, read) in needs.into_iter().zip(reads) {
            match read {
                Ok(None) => {}
                Ok(Some(present)) => {
                    let object = json!({"apiVersion": "v1", "kind": need.kind, "metadata": present.metadata});
                    found.add([Object::new(object)?]);
                }
                Err(error) => {
                    self.say(&format!(
                        "Make sure that {need} exists, because it could not be read: {error}"
                    ))?;
                    found.unreadable.insert(need);
                }
            }
        }
        Ok(())
    }

    /// Waits until the database has gone, and returns its record as the controller has left it.
    pub(super) async fn closed(
        &self,
        mut record: DatabaseRecord,
        found: &mut Found,
    ) -> anyhow::Result<DatabaseRecord> {
        let resource = record.reference();
        let is_gone =
            |stored: Option<&Object>| stored.is_none_or(|stored| stored.uid() != Some(&record.uid));
        if !is_gone(found.get(&resource)) {
            // The user can look for these while the deletion finishes.
            self.read_needs(needs_of_record(&record), found).await?;
            let missing = found.missing(&record, needs_of_record(&record));
            for need in missing.iter().filter(|need| need.purpose != Purpose::ClientLogin) {
                self.say(&format!("It will need {need}, which is missing or goes with it."))?;
            }
            self.wait_for(&resource, Goal::Deleted, is_gone).await?;
        }

        for _ in 0..CLOSING_ATTEMPTS {
            if record.gone_at.is_some() {
                break;
            }
            sleep(Duration::from_millis(400)).await;
            if let Ok(Some(current)) = records::get(self.client, &record.uid).await {
                record = DatabaseRecord { backup: record.backup, ..current };
            }
        }
        Ok(record)
    }

    /// Returns `None` also for a kind that firebreak cannot address.
    pub(super) async fn get(&self, object: &ObjectRef) -> anyhow::Result<Option<Object>> {
        if object.name.is_empty() || plural_of(object).is_none() {
            return Ok(None);
        }
        self.client
            .list_one(object)
            .await
            .map_err(|error| anyhow!("failed to read {object}: {error}"))
    }
}
