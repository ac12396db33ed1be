//! `firebreak stop` for one chaos object. It ends the object's family with the caller's credentials,
//! or else has the server do that.

use std::collections::BTreeSet;
use std::io::Write;

use anyhow::bail;
use jiff::Timestamp;
use tokio::time::{Instant, sleep};

use super::all::Stopping;
use super::progress::{POLL_INTERVAL, Progress, Selection};
use super::{StopArgs, by_server};
use crate::base::advice::{advice, command};
use crate::base::object::ObjectRef;
use crate::cli::inputs::live_runs::whoami;
use crate::cli::inputs::lookup::{NamespacedName, NotFound, has_status};
use crate::cli::inputs::webhook_state::WebhookState;
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::chaos;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::stored_runs;
use crate::model::inventory::{Inventory, Origin};
use crate::run::supervise::existing::{ChaosObject, ExistingChaos, pod_rules};
use crate::run::supervise::stop::StopCause;

/// The name of a chaos object, as `NAME`, `NAMESPACE/NAME` or `KIND/NAMESPACE/NAME`.
pub(in crate::cli::commands) struct ChaosName {
    /// Kind in any case, optionally with its API group.
    pub(in crate::cli::commands) kind: Option<String>,
    pub(in crate::cli::commands) name: NamespacedName,
    /// Whether the text has no namespace, so that it may name a cluster-scoped object.
    is_bare: bool,
}

impl ChaosName {
    pub(in crate::cli::commands) fn parse(
        text: &str,
        namespace: Option<&str>,
        client: &kube::Client,
    ) -> anyhow::Result<Self> {
        let (kind, rest) = match text.split_once('/') {
            Some((kind, rest)) if rest.contains('/') => (Some(kind.to_owned()), rest),
            Some(_) | None => (None, text),
        };
        Ok(Self {
            kind,
            name: NamespacedName::parse(rest, namespace, client)?,
            is_bare: !text.contains('/'),
        })
    }

    /// Returns the kind, namespace and name, for an object that no longer exists.
    pub(in crate::cli::commands) fn reference(&self) -> ObjectRef {
        let kind = self.kind.as_deref().and_then(|kind| kind.split('.').next());
        ObjectRef {
            kind: kind.unwrap_or_default().to_owned(),
            namespace: self.name.namespace.clone(),
            name: self.name.name.clone(),
            ..ObjectRef::default()
        }
    }

    /// Returns the object with this name, if there is one.
    pub(in crate::cli::commands) fn find<'c, 'a>(
        &self,
        existing: &'c ExistingChaos<'a>,
    ) -> anyhow::Result<Option<&'c ChaosObject<'a>>> {
        let full_kind = |object: &ObjectRef| format!("{}.{}", object.kind, object.group);
        let is_named = |chaos: &&ChaosObject<'_>| {
            let object = chaos.reference();
            let is_kind = |kind: &String| {
                kind.eq_ignore_ascii_case(&object.kind)
                    || kind.eq_ignore_ascii_case(&full_kind(object))
            };
            object.name == self.name.name
                && (object.namespace == self.name.namespace
                    || object.namespace.is_empty() && self.is_bare)
                && self.kind.as_ref().is_none_or(is_kind)
        };
        let mut found: Vec<_> = existing.iter().filter(is_named).collect();
        if found.iter().any(|chaos| chaos.is_active) {
            found.retain(|chaos| chaos.is_active);
        }
        let [first, rest @ ..] = found.as_slice() else {
            return Ok(None);
        };
        if rest
            .iter()
            .all(|other| existing.root(other).reference() == existing.root(first).reference())
        {
            return Ok(Some(first));
        }
        let names: Vec<String> = found
            .iter()
            .map(|chaos| format!("{}/{}", full_kind(chaos.reference()), self.name))
            .collect();
        bail!("{} is ambiguous; specify one of {}", self.name, names.join(", "))
    }

    /// Returns the error for a name that no listed object has.
    pub(in crate::cli::commands) fn not_found(
        &self,
        existing: &ExistingChaos<'_>,
        list_errors: &[String],
    ) -> anyhow::Error {
        let names = existing.iter().map(|chaos| NamespacedName {
            namespace: chaos.reference().namespace.clone(),
            name: chaos.reference().name.clone(),
        });
        let error = self.name.not_found(self.kind.as_deref().unwrap_or("chaos object"), names);
        match list_errors.first() {
            Some(cause) => anyhow::anyhow!("{error}; {cause}"),
            None => error,
        }
    }
}

/// Stops a chaos object with its family, and waits until the timeout at most. `as_run` is the error from
/// taking its name for that of a run, which is returned if no such object exists either.
pub(in crate::cli::commands) async fn stop_object(
    client: kube::Client,
    name: &ChaosName,
    as_run: Option<anyhow::Error>,
    args: &StopArgs,
    out: &mut dyn Write,
) -> anyhow::Result<Outcome> {
    let StopArgs { reason, timeout, live, .. } = args;
    let since = Timestamp::now();
    let client = DynamicClient::new(client);
    let started = Instant::now();
    let listing = chaos::list(&client).await;
    let inventory = Inventory::from_objects(&listing.objects, Origin::Recorded);
    let existing = ExistingChaos::find(listing.objects.iter(), &inventory);
    let Some(named) = name.find(&existing)? else {
        // Without firebreak's CRDs, the name cannot have been meant for a run.
        let as_run =
            as_run.filter(|error| !has_status(error, &[404]) || !listing.errors.is_empty());
        let error = as_run.unwrap_or_else(|| name.not_found(&existing, &listing.errors));
        return Err(NotFound::only_if(listing.errors.is_empty(), error));
    };
    let root = existing.root(named).reference();
    let mut objects = BTreeSet::new();
    for member in existing.iter().filter(|chaos| existing.root(chaos).reference() == root) {
        objects.extend(pod_rules(member.object).chain([member.reference().clone()]));
    }
    let cause = StopCause::of_user(whoami(client.client()).await.ok().as_deref(), reason);
    let selection = Selection::Objects(objects);
    let mut progress = Progress::default();
    Box::pin(progress.advance(&client, &selection, &cause)).await;
    if progress.is_refused()
        && let Some(stop) = by_server::stop(&client, root, reason).await
    {
        let name = &stop.reference().name;
        let announce = |_| {
            advice![
                format!("you may not stop it yourself, so EmergencyStop {name} asks the server; "),
                "it holds until you run ",
                command!("firebreak resume --stop {}", name),
                ", or resume the object"
            ]
        };
        let reported = stored_runs::status(&stop);
        let stopping = Stopping { selection, cause: StopCause::of_stop(&stop), since, reported };
        return Box::pin(stopping.follow(&client, &announce, args, out)).await;
    }
    if Box::pin(WebhookState::check(&client)).await == WebhookState::NotResponding {
        progress.is_unguarded = true;
        print_diagnostic(
            "warning: firebreak's webhook does not respond, so nothing is enforced, and the history will lack this stop",
        );
    }
    loop {
        if !progress.is_stopping() || started.elapsed() >= *timeout {
            progress.advise(&client, since).await;
            return progress.report(&live.destination(), out);
        }
        sleep(POLL_INTERVAL).await;
        Box::pin(progress.advance(&client, &selection, &cause)).await;
    }
}
