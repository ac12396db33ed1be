//! Ledger storage: one BlastLedger object per ledger in firebreak's namespace, updated with a
//! `resourceVersion` precondition.

use futures::future::BoxFuture;
use kube::api::{Api, DeleteParams, ListParams, PostParams, Preconditions};
use kube::core::ObjectMeta;
use kube::{Client, Error, ResourceExt as _};

use crate::ledger::Ledger;
use crate::ledger::spec::BlastLedger;

/// A ledger and the `resourceVersion` at which it was read.
#[derive(Debug, Clone, Default)]
pub struct Page {
    /// Contents of the ledger.
    pub ledger: Ledger,
    /// The `resourceVersion`, or `None` if the object does not exist yet.
    pub version: Option<String>,
}

/// Error reading or writing a ledger.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum Refused {
    /// Another writer modified the ledger after it was read.
    #[error("the BlastLedger was modified concurrently")]
    Conflict,
    /// The request was rejected or got no response.
    #[error("{0}")]
    Failed(String),
}

/// Error message for a missing CRD, with the fix.
const UNDEFINED: &str = "the BlastLedger CRD is not installed; run `firebreak crds | kubectl apply --server-side \
 --filename -`";

/// Reads and writes ledgers, with optimistic concurrency.
pub trait Store: Send + Sync {
    /// Reads the latest version of a ledger, never a stale one.
    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Page, Refused>>;

    /// Lists all valid ledgers with their names, for the ledger controller.
    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, Page)>, Refused>>;

    /// Writes a ledger if it is still at the version that was read.
    fn write<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>>;

    /// Deletes a ledger if it is still at the version that was read.
    fn remove<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>>;
}

/// Ledger store backed by the API server.
pub struct Cluster {
    ledgers: Api<BlastLedger>,
}

impl Cluster {
    /// Creates a store for the ledgers in `namespace`, which is firebreak's own.
    #[must_use]
    pub fn new(client: Client, namespace: &str) -> Self {
        Self {
            ledgers: Api::namespaced(client, namespace),
        }
    }
}

impl Store for Cluster {
    fn read<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Page, Refused>> {
        Box::pin(async move {
            // Without a resourceVersion, the API server reads from etcd instead of its cache.
            let found = self.ledgers.get_opt(name).await;
            let found = found.map_err(|error| unread(&error))?;
            found.map_or_else(|| Ok(Page::default()), page)
        })
    }

    fn all(&self) -> BoxFuture<'_, Result<Vec<(String, Page)>, Refused>> {
        Box::pin(async move {
            let found = self.ledgers.list(&ListParams::default()).await;
            let found = found.map_err(|error| unread(&error))?;
            Ok(found.into_iter().filter_map(named).collect())
        })
    }

    fn write<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>> {
        Box::pin(async move {
            let mut object = BlastLedger::new(name, page.ledger.write());
            object.metadata.resource_version.clone_from(&page.version);
            let how = PostParams::default();
            let written = if page.version.is_some() {
                let replaced = self.ledgers.replace(name, &how, &object).await;
                replaced.map_err(|error| refused(&error))
            } else {
                // A 404 on create can only mean that the CRD is missing.
                let made = self.ledgers.create(&how, &object).await;
                made.map_err(|error| undefined(&error).unwrap_or_else(|| refused(&error)))
            };
            written.map(drop)
        })
    }

    fn remove<'a>(&'a self, name: &'a str, page: &'a Page) -> BoxFuture<'a, Result<(), Refused>> {
        let how = DeleteParams::default().preconditions(Preconditions {
            resource_version: page.version.clone(),
            uid: None,
        });
        Box::pin(async move {
            let removed = self.ledgers.delete(name, &how).await;
            removed.map(drop).map_err(|error| refused(&error))
        })
    }
}

/// Parses a listed ledger, or logs and skips it. An invalid ledger denies the requests that need
/// it, but must not block the reconciliation of the others.
fn named(object: BlastLedger) -> Option<(String, Page)> {
    let name = object.name_any();
    let read = page(object);
    if let Err(refused) = &read {
        tracing::warn!(ledger = name, %refused, "failed to parse BlastLedger");
    }
    Some((name, read.ok()?))
}

fn page(object: BlastLedger) -> Result<Page, Refused> {
    let ObjectMeta {
        resource_version, ..
    } = object.metadata;
    let ledger = Ledger::read(object.spec).map_err(Refused::Failed)?;
    Ok(Page {
        ledger,
        version: resource_version,
    })
}

fn unread(error: &Error) -> Refused {
    undefined(error).unwrap_or_else(|| Refused::Failed(error.to_string()))
}

/// Maps a 404 for the resource path to the error for a missing CRD.
fn undefined(error: &Error) -> Option<Refused> {
    let missing = matches!(error, Error::Api(status) if status.code == 404);
    missing.then(|| Refused::Failed(UNDEFINED.to_owned()))
}

/// Maps the error of a write. NotFound and AlreadyExists are conflicts too: both mean that another
/// writer came first.
fn refused(error: &Error) -> Refused {
    if let Error::Api(status) = error
        && [404, 409].contains(&status.code)
    {
        return Refused::Conflict;
    }
    Refused::Failed(error.to_string())
}
