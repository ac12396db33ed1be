//! The backup part of `firebreak demo`: sends an example database to the mutating webhook and shows
//! the result.

use std::io::Write;
use std::sync::{Arc, Mutex, PoisonError};

use anyhow::Context as _;
use jiff::Timestamp;
use serde_json::Value;

use super::client::Client;
use crate::backup::{Around as _, applied};
use crate::cli::backups::{stored, title};
use crate::cli::examples::{databases, review, written_defaults};
use crate::cli::inputs::vicinity::Vicinity;
use crate::cli::report::Named;
use crate::cli::style::Paint;
use crate::fault::Accounts;
use crate::inventory::{Cluster, Inventory};
use crate::k8s::backup_cache::Beside;
use crate::k8s::view::{Outlook, View};
use crate::object::{Object, ObjectRef};
use crate::policy::PolicySet;
use crate::webhook::backup::{Answer, Awaited, Injector, Question, Source};
use crate::webhook::handlers::Giver;
use crate::webhook::review;

/// File of the database that the demo shows.
const SHOWN: &str = "examples/databases/percona-xtradb.yaml";

/// Stands in for the watch cache, with fixed contents for the example databases.
struct Kept(Arc<Beside>);

impl Outlook for Kept {
    fn view(&self, _: Timestamp) -> View {
        View {
            inventory: Arc::new(Inventory::unlisted("the demo does not watch a cluster")),
            policies: Arc::new(PolicySet::default()),
        }
    }

    fn beside(&self) -> Arc<Beside> {
        Arc::clone(&self.0)
    }
}

/// Serves lookups from the example manifests instead of an API server.
struct Manifests(Mutex<Vicinity>);

impl Manifests {
    fn told(&self, question: &Question) -> Answer {
        let vicinity = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        match question {
            Question::Namespace(name) => {
                Answer::Objects(vicinity.namespace(name).into_iter().collect())
            }
            Question::Plugins => {
                let found = vicinity.objects("", "Service", "");
                found.map_or(Answer::Unknown, Answer::Objects)
            }
            Question::Secret(namespace, name) => Answer::Secret(vicinity.secret(namespace, name)),
            Question::Schema(group, version, kind) => {
                let kind = ObjectRef {
                    group: group.clone(),
                    version: version.clone(),
                    kind: kind.clone(),
                    ..ObjectRef::default()
                };
                let found = vicinity.schema(&kind).map(Arc::new);
                found.map_or(Answer::Unknown, Answer::Schema)
            }
        }
    }
}

impl Source for Manifests {
    fn answer<'a>(&'a self, question: &'a Question) -> Awaited<'a> {
        Box::pin(std::future::ready(self.told(question)))
    }
}

/// Builds the mutating webhook that adds backups to the example databases.
///
/// # Errors
/// Fails if an embedded file cannot be parsed.
pub fn giver() -> anyhow::Result<Giver> {
    let mut cluster = Cluster::default();
    for object in written_defaults()? {
        cluster.put(object);
    }
    let source = Manifests(Mutex::new(databases()?.vicinity));
    Ok(Giver {
        outlook: Arc::new(Kept(Arc::new(Beside::of(&cluster)))),
        injector: Arc::new(Injector::asking(Box::new(source), Accounts::BUILT_IN)),
    })
}

/// Sends a database without backups to the webhook at `url` and shows the resulting change.
///
/// # Errors
/// Fails if the webhook does not respond or returns no patch.
pub async fn show_database(out: &mut dyn Write, client: &Client, url: &str) -> anyhow::Result<()> {
    let mut all = databases()?.subjects.into_iter();
    let shown = all.find(|it| it.source.file == SHOWN).context(SHOWN)?;
    let (source, before) = (shown.source, shown.request.object.context(SHOWN)?);
    let body = serde_json::to_vec(&review(&before, "example-database"))?;
    let answer = client.post(url, body).await?;
    let patch =
        review::patch(&answer).context("the webhook returned no patch for the example database")?;
    let after = applied(before.value(), &patch).context("failed to apply the webhook's patch")?;
    let after = Object::new(after)?.in_namespace(&before.reference().namespace);
    let name = text(&answer, "/response/auditAnnotations/defaults");
    let title = title(&source, &Named::from(before.reference()));
    writeln!(
        out,
        "\nresponse of /mutate over HTTPS for a database applied without backups:\n"
    )?;
    writeln!(out, "{title} gets backups from BackupDefaults {name}")?;
    let warnings = answer
        .pointer("/response/warnings")
        .and_then(Value::as_array);
    for warning in warnings.into_iter().flatten().filter_map(Value::as_str) {
        writeln!(out, "  {}", Paint::warning(&format!("warning: {warning}")))?;
    }
    stored(out, (&source, name), (&before, &after))?;
    writeln!(out)?;
    Ok(())
}

fn text<'v>(answer: &'v Value, pointer: &str) -> &'v str {
    let found = answer.pointer(pointer).and_then(Value::as_str);
    found.unwrap_or_default()
}
