//! Backups that an annotation of the database requests, provided that its spec configures them.

use serde_json::{Value, json};

use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient, named_ref};
use crate::model::inventory::Group;
use crate::operators::{DatabaseOperator, ManualBackup, values_at};
use crate::run::observed::BackupState;

pub(super) fn method_for(group: &Group) -> Option<&'static ManualBackup> {
    DatabaseOperator::of_database(group)?.manual_backup.as_ref()
}

impl ManualBackup {
    pub(super) fn reference(&self, group: &Group) -> ObjectRef {
        named_ref(&group.api_group, self.version, &group.kind, &group.namespace, &group.name)
    }

    /// Requests the backup `name`, unless it has been requested already.
    pub(super) async fn request(
        &self,
        client: &DynamicClient,
        it: &ObjectRef,
        name: &str,
    ) -> Result<(), ApiError> {
        let found = client.get(it).await?;
        let found = found.ok_or_else(|| ApiError::Unavailable(format!("{it} not found")))?;
        let patch = self.request_patch(&found, name).map_err(ApiError::Unavailable)?;
        if found.annotation(self.annotation) == Some(name) {
            return Ok(());
        }
        client.patch(it, &patch).await
    }

    /// Returns the patch that requests a backup. Fails if the spec lacks the settings: the
    /// annotation would have no effect, and firebreak does not edit the user's spec.
    pub(super) fn request_patch(&self, database: &Object, name: &str) -> Result<Value, String> {
        if values_at(database.value(), self.settings).is_empty() {
            let it = database.reference();
            return Err(format!("{it} does not configure manual backups; set {}", self.settings));
        }
        Ok(json!({"metadata": {"uid": database.uid(), "annotations": {self.annotation: name}}}))
    }

    /// Returns the state of the backup that was requested as `name`.
    pub(super) fn backup_state(&self, database: &Object, name: &str) -> BackupState {
        if let Some(state) = (self.reported_state)(database, name) {
            return state;
        }
        match self.request_patch(database, name) {
            Err(message) => BackupState::Failed(message),
            Ok(_) if database.annotation(self.annotation) == Some(name) => BackupState::Running,
            Ok(_) => BackupState::Never,
        }
    }
}
