//! The validators of single kinds, which `admit` has replaced.

use std::sync::Arc;

use jiff::Timestamp;

use crate::admit::{Context, Occasion, admit, own_object};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::cluster::k8s::view::ViewSource;
use crate::guard::judge::Verdict;
use crate::guard::policy::PolicySet;
use crate::model::inventory::Inventory;
use crate::run::sanctioned;

fn writes(request: &Request, kind: &str) -> bool {
    own_object(request).is_some_and(|object| object.reference().kind == kind)
}

fn without_cluster(request: &Request, alongside: &[&Object]) -> Verdict {
    let inventory = Inventory::new_unavailable("");
    let policies = PolicySet::default();
    let context = Context { alongside, ..Context::new(Occasion::Apply, &inventory, &policies) };
    let verdict = admit(context, request, Timestamp::MAX).verdict;
    Verdict { headline: Vec::new(), warnings: Vec::new(), ..verdict }
}

/// Returns the verdict on BackupDefaults, or `None` if the request writes none.
pub fn backup_defaults(
    request: &Request,
    cache: impl FnOnce() -> Arc<BackupCache>,
) -> Option<Verdict> {
    writes(request, crate::backup::KIND)
        .then(|| without_cluster(request, &cache().defaults_objects().collect::<Vec<_>>()))
}

/// Validates a SanctionedExperiment without cluster state.
pub fn offline_verdict(request: &Request) -> Option<Verdict> {
    writes(request, sanctioned::KIND).then(|| without_cluster(request, &[]))
}

/// Returns the verdict on a SanctionedExperiment, or `None` if the request writes none.
#[allow(clippy::unused_async, reason = "the released signature")]
pub async fn experiment(request: &Request, views: &dyn ViewSource, now: &Clock) -> Option<Verdict> {
    writes(request, sanctioned::KIND).then(|| views.view(now()).admit(request, now()))
}
