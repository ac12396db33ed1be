//! Checks the permissions of authors and approvers, with concurrent SubjectAccessReviews.

use std::collections::BTreeSet;
use std::time::Duration;

use crate::admit::access::Requirement;
use crate::base::request::Request;
use crate::chaos::Permission;
use crate::guard::judge::{self, Verdict};
use crate::guard::policy::Reason;
use crate::server::webhook::deadline::end_of;
use crate::server::webhook::recognition::Authorizer;

const REVIEW_TIMEOUT: Duration = Duration::from_secs(2);

/// Returns a denial if the sender of a request does not meet a requirement, or if that is unknown.
pub(crate) async fn access_denial(
    request: &Request,
    requirements: &[Requirement],
    authorizer: &Authorizer,
) -> Option<Verdict> {
    let permissions = requirements.iter().flat_map(|required| &required.any_of).collect();
    let decisions = authorizer.decide(&request.user, permissions, end_of(REVIEW_TIMEOUT)).await;
    let is_granted = |permission| decisions.get(permission) == Some(&Ok(true));
    let mut all_unmet =
        requirements.iter().filter(|required| !required.any_of.iter().any(is_granted));
    let unmet = all_unmet.next()?;
    let needed = alternatives(unmet);
    let error =
        unmet.any_of.iter().find_map(|permission| decisions.get(permission)?.as_ref().err());
    let cause = if let Some(error) = error {
        format!("failed to check whether you may {needed}: {error}")
    } else {
        let mut others: BTreeSet<String> = all_unmet.map(alternatives).collect();
        others.remove(&needed);
        let all: Vec<String> = [needed].into_iter().chain(others).collect();
        let all = all.join("; you must also be allowed to ");
        format!("{}, so you must be allowed to {all}", unmet.cause)
    };
    Some(judge::deny_always(request, Reason::AccountDenied, unmet.field, &cause))
}

fn alternatives(required: &Requirement) -> String {
    required.any_of.iter().map(Permission::to_string).collect::<Vec<_>>().join(" or ")
}
