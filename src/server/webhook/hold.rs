//! The response of the mutating webhook to a GitOps controller that applies chaos.

use crate::base::request::Request;
use crate::cluster::k8s::review::{ReviewResponse, annotations_response, patch_response};
use crate::cluster::k8s::view::ViewSource;
use crate::run::supervise::hold::hold;

/// Admits the request, with its object stopped if the sync must not start it.
pub(super) fn response(uid: String, request: &Request, views: &dyn ViewSource) -> ReviewResponse {
    let view = views.view(jiff::Timestamp::now());
    let Some(held) = hold(request, &view.inventory) else {
        return annotations_response(uid, None);
    };
    if !request.dry_run {
        tracing::info!(object = %request.target, user = request.user.name, "kept chaos object stopped in a sync");
    }
    patch_response(uid, &held.patch, held.warning)
}
