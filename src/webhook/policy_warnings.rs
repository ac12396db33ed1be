//! Warns on apply about a policy that selects nothing, and an Exemption with an unknown name in it.

use crate::judge::Verdict;
use crate::k8s::Clock;
use crate::k8s::view::ViewSource;
use crate::policy::lint;
use crate::policy::spec::GROUP;
use crate::request::{Operation, Request};

/// Returns the verdict on a valid policy or Exemption with likely mistakes, which is admitted with
/// warnings. Returns `None` for any other request.
pub(super) fn verdict(request: &Request, views: &dyn ViewSource, now: &Clock) -> Option<Verdict> {
    let writes = [Operation::Create, Operation::Update].contains(&request.operation);
    if request.target.group != GROUP || !writes || !request.subresource.is_empty() {
        return None;
    }
    let object = request.object.as_ref().filter(|it| !it.is_terminating())?;
    let view = views.view(now());
    let lints = lint(object, &[&view.policies], &view.inventory);
    (!lints.is_empty()).then(|| Verdict {
        warnings: lints.into_iter().map(|it| it.message).collect(),
        ..Verdict::of(request, Vec::new())
    })
}
