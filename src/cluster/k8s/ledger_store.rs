//! Ledger storage: one BlastLedger object per ledger in firebreak's namespace, updated with a
//! `resourceVersion` precondition.

use futures::future::BoxFuture;
use k8s_openapi::apimachinery::pkg::apis::meta::v1::ManagedFieldsEntry;
use kube::api::{Api, DeleteParams, ListParams, PostParams, Preconditions};
use kube::core::ObjectMeta;
use kube::{Client, Error, ResourceExt as _};

use super::changes::Changes;
use super::watch::Mirror;
use crate::api::ledger::BlastLedger;
use crate::base::object::Object;
use crate::guard::ledger::Ledger;
use serde::Deserialize as _;

/// A ledger and the `resourceVersion` at which it was read.
#[derive(Debug, Clone, Default)]
pub struct VersionedLedger {
    /// Contents of the ledger.
    pub ledger: Ledger,
    /// The `resourceVersion`, or `None` if the object does not exist yet.
    pub version: Option<String>,
}

/// Error reading or writing a ledger.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum StoreError {
    /// Another writer modified the ledger after it was read.
    #[error("the BlastLedger was modified concurrently")]
    Conflict,
    /// The request was rejected or got no response.
    #[error("{0}")]
    Failed(String),
}

/// Error message for a missing CRD, with the fix.
const CRD_MISSING: &str = "the BlastLedger CRD is not installed; run `firebreak crds | kubectl apply --server-side \
 --filename -`";

/// Reads and writes ledgers, with optimistic concurrency.
pub trait LedgerStore: Send + Sync {
    /// Reads the latest version of a ledger, never a stale one.
    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<VersionedLedger, StoreError>>;

    /// Lists all valid ledgers with their names, for the ledger controller.
    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, VersionedLedger)>, StoreError>>;

    /// Returns a ledger from a cache, which may be stale, or `None` if there is no cache.
    fn read_cached(&self, _name: &str) -> Option<VersionedLedger> {
        None
    }

    /// Returns all valid ledgers from a cache, which may be stale, or `None` if there is no cache.
    fn all_cached(&self) -> Option<Vec<(String, VersionedLedger)>> {
        None
    }

    /// Subscribes to changes of the cache. Without notifications, subscribers poll.
    fn changes(&self) -> Changes {
        Changes::default()
    }

    /// Writes a ledger if it is still at the version that was read.
    fn write<'a>(
        &'a self,
        name: &'a str,
        versioned: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>>;

    /// Deletes a ledger if it is still at the version that was read.
    fn remove<'a>(
        &'a self,
        name: &'a str,
        versioned: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>>;
}

/// Ledger store backed by the API server.
pub struct KubeLedgerStore {
    ledgers: Api<BlastLedger>,
    /// Empty unless [`Self::watch`] is running.
    cache: Mirror,
}

impl KubeLedgerStore {
    /// Creates a store for the ledgers in `namespace`, which is firebreak's own.
    #[must_use]
    pub fn new(client: Client, namespace: &str) -> Self {
        Self {
            ledgers: Api::namespaced(client.clone(), namespace),
            cache: Mirror::new(
                client,
                "BlastLedger",
                &format!("namespaces/{namespace}/blastledgers"),
            ),
        }
    }

    /// Keeps a cache of the ledgers current until cancelled.
    pub(crate) async fn watch(&self) {
        self.cache.run().await;
    }
}

impl LedgerStore for KubeLedgerStore {
    fn read_cached(&self, name: &str) -> Option<VersionedLedger> {
        let all = self.cache.objects()?.ok()?;
        match all.iter().find(|it| it.reference().name == name) {
            Some(found) => parse(BlastLedger::deserialize(found.value()).ok()?).ok(),
            None => Some(VersionedLedger::default()),
        }
    }

    fn all_cached(&self) -> Option<Vec<(String, VersionedLedger)>> {
        let all = self.cache.objects()?.ok()?;
        let ledgers = all.iter().filter_map(|it| BlastLedger::deserialize(it.value()).ok());
        Some(ledgers.filter_map(parse_named).collect())
    }

    fn changes(&self) -> Changes {
        self.cache.changes()
    }

    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<VersionedLedger, StoreError>> {
        Box::pin(async move {
            // Without a resourceVersion, the API server reads from etcd instead of its cache.
            let found = self.ledgers.get_opt(name).await;
            let found = found.map_err(|error| read_error(&error))?;
            found.map_or_else(|| Ok(VersionedLedger::default()), parse)
        })
    }

    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, VersionedLedger)>, StoreError>> {
        Box::pin(async move {
            let found = self.ledgers.list(&ListParams::default()).await;
            let found = found.map_err(|error| read_error(&error))?;
            Ok(found.into_iter().filter_map(parse_named).collect())
        })
    }

    fn write<'a>(
        &'a self,
        name: &'a str,
        versioned: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        Box::pin(async move {
            let mut object = BlastLedger::new(name, versioned.ledger.to_spec());
            object.metadata.resource_version.clone_from(&versioned.version);
            let params = PostParams::default();
            let result = if versioned.version.is_some() {
                // An empty entry ends the tracking of field managers, which an admission would wait for.
                object.metadata.managed_fields = Some(vec![ManagedFieldsEntry::default()]);
                let replaced = self.ledgers.replace(name, &params, &object).await;
                replaced.map_err(|error| write_error(&error))
            } else {
                // A 404 on create can only mean that the CRD is missing.
                let created = self.ledgers.create(&params, &object).await;
                created.map_err(|error| missing_crd(&error).unwrap_or_else(|| write_error(&error)))
            };
            // The next admission may come before the watch event.
            let written = serde_json::to_value(result?).ok().map(Object::new);
            if let Some(Ok(written)) = written {
                self.cache.written(written, versioned.version.as_deref());
            }
            Ok(())
        })
    }

    fn remove<'a>(
        &'a self,
        name: &'a str,
        versioned: &'a VersionedLedger,
    ) -> BoxFuture<'a, Result<(), StoreError>> {
        let params = DeleteParams::default().preconditions(Preconditions {
            resource_version: versioned.version.clone(),
            uid: None,
        });
        Box::pin(async move {
            let removed = self.ledgers.delete(name, &params).await;
            removed.map(drop).map_err(|error| write_error(&error))
        })
    }
}

/// Parses a listed ledger, or logs and skips it. An invalid ledger denies the requests that need
/// it, but must not block the reconciliation of the others.
fn parse_named(object: BlastLedger) -> Option<(String, VersionedLedger)> {
    let name = object.name_any();
    let read = parse(object);
    if let Err(refused) = &read {
        tracing::warn!(ledger = name, %refused, "failed to parse BlastLedger");
    }
    Some((name, read.ok()?))
}

fn parse(object: BlastLedger) -> Result<VersionedLedger, StoreError> {
    let ObjectMeta { resource_version, .. } = object.metadata;
    let ledger = Ledger::from_spec(object.spec).map_err(StoreError::Failed)?;
    Ok(VersionedLedger { ledger, version: resource_version })
}

fn read_error(error: &Error) -> StoreError {
    missing_crd(error).unwrap_or_else(|| StoreError::Failed(error.to_string()))
}

/// Maps a 404 for the resource path to the error for a missing CRD.
fn missing_crd(error: &Error) -> Option<StoreError> {
    let missing = matches!(error, Error::Api(status) if status.code == 404);
    missing.then(|| StoreError::Failed(CRD_MISSING.to_owned()))
}

/// Maps the error of a write. NotFound and AlreadyExists are conflicts too: both mean that another
/// writer came first.
fn write_error(error: &Error) -> StoreError {
    if let Error::Api(status) = error
        && [404, 409].contains(&status.code)
    {
        return StoreError::Conflict;
    }
    StoreError::Failed(error.to_string())
}
