//! Checks that the author of a restore drill can already read the database. A drill runs the
//! author's queries and pods on a copy of its data, with firebreak's permissions.

use std::time::Duration;

use tokio::time::Instant;

use crate::admit::own_object;
use crate::fault::Permission;
use crate::judge::{self, Verdict};
use crate::policy::Reason;
use crate::policy::spec::GROUP;
use crate::request::Request;
use crate::run::sanctioned::{KIND, is_restore_drill};
use crate::webhook::recognition::Authorizer;

const FIELD: &str = "spec.native.restore";
const REVIEW_TIMEOUT: Duration = Duration::from_secs(2);

/// Fields that decide what a drill reads, and what it does with that.
const SENSITIVE_FIELDS: [&str; 3] = ["database", "native", "recovery"];

/// Returns a denial if a request writes a drill that its user may not write, or if that is unknown.
pub(crate) async fn drill_denial(request: &Request, authorizer: &Authorizer) -> Option<Verdict> {
    let object =
        own_object(request).filter(|object| object.is(GROUP, KIND) && is_restore_drill(object))?;
    let is_same = |field: &&str| {
        let path = ["spec", *field];
        request
            .old_object
            .iter()
            .any(|old| old.at(&path) == object.at(&path))
    };
    if SENSITIVE_FIELDS.iter().all(is_same) {
        return None;
    }
    let namespace = request.target.namespace.as_str();
    let needed = [("get", "secrets"), ("create", "pods")]
        .map(|(verb, resource)| Permission::new(verb, "", resource, Some(namespace)));
    let deadline = Instant::now() + REVIEW_TIMEOUT;
    let decisions = authorizer
        .decide(&request.user, needed.iter().collect(), deadline)
        .await;
    let cause = decisions.into_iter().find_map(|(it, decision)| {
        let permission = format!("{} {} in namespace {namespace}", it.verb, it.resource);
        match decision {
            Ok(true) => None,
            Ok(false) => Some(format!(
                "a restore drill reads the database's data, so its author must be allowed to {permission}"
            )),
            Err(error) => Some(format!("failed to check whether you may {permission}: {error}")),
        }
    })?;
    Some(judge::forbid(request, Reason::AccountDenied, FIELD, &cause))
}
