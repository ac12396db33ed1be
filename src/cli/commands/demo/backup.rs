//! The backup part of `firebreak demo`: sends an example database to the mutating webhook and shows
//! the result.

use std::io::Write;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::Context as _;
use jiff::Timestamp;
use serde_json::Value;

use super::client::Client;
use crate::admit::view::View;
use crate::backup::{ClusterLookup as _, applied};
use crate::base::object::{Object, ObjectRef};
use crate::chaos::Accounts;
use crate::cli::inputs::examples::{backup_default_objects, databases, review};
use crate::cli::inputs::manifest_lookup::ManifestLookup;
use crate::cli::report::ReportedObject;
use crate::cli::report::backup_defaults::{title, write_object_diff};
use crate::cli::terminal::style::Paint;
use crate::cluster::k8s::backup::{BackupQuery, Injector, QueryFuture, QueryResult, QuerySource};
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::cluster::k8s::review;
use crate::cluster::k8s::view::ViewSource;
use crate::guard::policy::PolicySet;
use crate::model::inventory::{ClusterCache, Inventory};
use crate::server::webhook::mutation::MutatingWebhook;

/// File of the database that the demo shows.
const EXAMPLE_FILE: &str = "examples/databases/percona-xtradb.yaml";

/// Stands in for the watch cache, with fixed contents for the example databases.
struct StaticViewSource(Arc<BackupCache>);

impl ViewSource for StaticViewSource {
    fn view(&self, _: Timestamp) -> View {
        View {
            inventory: Arc::new(Inventory::new_unavailable("the demo does not watch a cluster")),
            policies: Arc::new(PolicySet::default()),
        }
    }

    fn beside(&self) -> Arc<BackupCache> {
        Arc::clone(&self.0)
    }
}

/// Serves lookups from the example manifests instead of an API server.
struct ManifestSource(Mutex<ManifestLookup>);

impl ManifestSource {
    fn look_up(&self, query: &BackupQuery) -> QueryResult {
        let related = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        match query {
            BackupQuery::Namespace(name) => {
                QueryResult::Objects(related.namespace(name).into_iter().collect())
            }
            BackupQuery::Plugins => {
                let found = related.objects("", "Service", "");
                found.map_or(QueryResult::Unknown, QueryResult::Objects)
            }
            BackupQuery::Secret(namespace, name) => {
                QueryResult::Secret(related.secret(namespace, name))
            }
            BackupQuery::Schema(group, version, kind) => {
                let kind = ObjectRef {
                    group: group.clone(),
                    version: version.clone(),
                    kind: kind.clone(),
                    ..ObjectRef::default()
                };
                let found = related.schema(&kind).map(Arc::new);
                found.map_or(QueryResult::Unknown, QueryResult::Schema)
            }
        }
    }
}

impl QuerySource for ManifestSource {
    fn answer<'a>(&'a self, query: &'a BackupQuery) -> QueryFuture<'a> {
        Box::pin(std::future::ready(self.look_up(query)))
    }
}

/// Builds the mutating webhook that adds backups to the example databases.
///
/// # Errors
/// Fails if an embedded file cannot be parsed.
pub(crate) fn mutating_webhook() -> anyhow::Result<MutatingWebhook> {
    let mut cluster = ClusterCache::default();
    for object in backup_default_objects()? {
        cluster.put(object);
    }
    let source = ManifestSource(Mutex::new(databases()?.vicinity));
    Ok(MutatingWebhook {
        outlook: Arc::new(StaticViewSource(Arc::new(BackupCache::from_cluster(&cluster)))),
        injector: Arc::new(Injector::with_source(Box::new(source), Accounts::BUILT_IN)),
    })
}

/// Sends a database without backups to the webhook at `url` and shows the resulting change.
///
/// # Errors
/// Fails if the webhook does not respond or returns no patch.
pub(crate) async fn show_database(
    out: &mut dyn Write,
    client: &Client,
    url: &str,
) -> anyhow::Result<()> {
    let mut all = databases()?.subjects.into_iter();
    let example = all.find(|it| it.source.file == EXAMPLE_FILE).context(EXAMPLE_FILE)?;
    let source = example.source;
    let before = example.request.object.context(EXAMPLE_FILE)?;
    let body = serde_json::to_vec(&review(&before, "example-database"))?;
    let response = client.post(url, body).await?;
    let patch = review::patch(&response)
        .context("the webhook returned no patch for the example database")?;
    let after = applied(before.value(), &patch).context("failed to apply the webhook's patch")?;
    let after = Object::new(after)?.in_namespace(&before.reference().namespace);
    let name = string_at(&response, "/response/auditAnnotations/defaults");
    let title = title(&source, &ReportedObject::from(before.reference()));
    writeln!(out, "\nresponse of /mutate over HTTPS for a database applied without backups:\n")?;
    writeln!(out, "{title} gets backups from BackupDefaults {name}")?;
    let warnings = response.pointer("/response/warnings").and_then(Value::as_array);
    for warning in warnings.into_iter().flatten().filter_map(Value::as_str) {
        writeln!(out, "  {}", Paint::warning(&format!("warning: {warning}")))?;
    }
    write_object_diff(out, &source, name, &before, &after)?;
    writeln!(out)?;
    Ok(())
}

fn string_at<'v>(response: &'v Value, pointer: &str) -> &'v str {
    let found = response.pointer(pointer).and_then(Value::as_str);
    found.unwrap_or_default()
}
