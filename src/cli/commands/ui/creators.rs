//! Finds the creator of a chaos object. Kubernetes does not record the user, but a reservation does. Without
//! one, the `managedFields`, which watches drop, name the client.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use kube::api::ListParams;
use serde_json::{Value, json};

use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::dynamic::{DynamicClient, with_timeout};
use crate::cluster::k8s::watch::Mirror;
use crate::guard::ledger::ADMITTED_USER;

#[derive(Clone)]
pub(super) struct Creators {
    client: DynamicClient,
    ledgers: Arc<Mirror>,
    /// Field managers by UID. `None` while one is requested, or if there is none.
    managers: Arc<Mutex<BTreeMap<String, Option<String>>>>,
}

impl Creators {
    pub(super) fn new(client: DynamicClient, ledgers: Arc<Mirror>) -> Self {
        Self { client, ledgers, managers: Arc::default() }
    }

    /// Returns the user for whom the webhook last admitted an object, if it holds a reservation.
    pub(super) fn user(&self, object: &Object) -> Option<String> {
        let uid = object.uid()?;
        let ledgers = self.ledgers.last_known()?;
        let reservation = ledgers
            .iter()
            .filter_map(|ledger| ledger.at(&["spec", "reservations"])?.as_array())
            .flatten()
            .find(|reservation| reservation["holder"]["uid"] == uid)?;
        let user = reservation["object"]["metadata"][ADMITTED_USER].as_str();
        user.map(str::to_owned)
    }

    /// Returns the field manager of an object if it is cached, and otherwise requests it.
    pub(super) fn manager(&self, object: &Object) -> Option<String> {
        let uid = object.uid()?.to_owned();
        let mut managers = self.managers.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(manager) = managers.get(&uid) {
            return manager.clone();
        }
        managers.insert(uid.clone(), None);
        let this = self.clone();
        let reference = object.reference().clone();
        tokio::spawn(async move {
            let fields = this.fetch(&reference).await;
            let mut managers = this.managers.lock().unwrap_or_else(PoisonError::into_inner);
            match fields {
                Some(fields) => managers.insert(uid, spec_manager(&fields)),
                None => managers.remove(&uid),
            };
        });
        None
    }

    /// Lists instead of getting, because the console's role allows only that.
    async fn fetch(&self, object: &ObjectRef) -> Option<Value> {
        let by_name = ListParams::default().fields(&format!("metadata.name={}", object.name));
        let api = self.client.api(object).ok()?;
        let list = with_timeout(api.list(&by_name)).await.ok()?;
        Some(json!(list.items.first()?.metadata.managed_fields))
    }
}

/// Returns the manager that wrote most of the spec. A controller may add defaults to it.
pub(super) fn spec_manager(managed_fields: &Value) -> Option<String> {
    let entries = managed_fields.as_array()?.iter();
    let specs = entries.filter_map(|entry| Some((entry, entry["fieldsV1"].get("f:spec")?)));
    let (entry, _) = specs.max_by_key(|(_, spec)| spec.to_string().len())?;
    entry["manager"].as_str().map(str::to_owned)
}
