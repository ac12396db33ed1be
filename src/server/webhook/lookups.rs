//! What both webhooks ask the API server during a request.

use std::sync::Arc;

use axum::{Extension, Router};
use tokio::sync::mpsc;

use super::deletions::DataGuard;
use super::recognition::ControllerRecognizer;
use super::records::RecordWriter;
use super::stops::StopCheck;
use crate::api::history::intervention::Intervention;

/// The checks that send requests to the API server.
pub(crate) struct ClusterLookups {
    pub(crate) controllers: ControllerRecognizer,
    pub(crate) stops: StopCheck,
    pub(crate) data: DataGuard,
    pub(crate) interventions: RecordWriter<Intervention>,
    /// Takes the removals of guards, to be notified of at once.
    pub(crate) removed_guards: mpsc::Sender<Intervention>,
    pub(crate) client: kube::Client,
    /// User name of firebreak's ServiceAccount.
    pub(crate) account: String,
}

impl ClusterLookups {
    pub(super) fn announce(&self, removal: Intervention) {
        tracing::warn!(
            object = removal.object,
            user = removal.user,
            effect = removal.effect,
            "admitted the removal of a guard"
        );
        if let Err(error) = self.removed_guards.try_send(removal) {
            tracing::error!(%error, "failed to queue a notification");
        }
    }
}

/// The lookups that [`with_lookups`] adds. Without them, controllers are recognized as in `check`, and only cached stops
/// count.
pub(super) type Lookups = Option<Extension<Arc<ClusterLookups>>>;

/// Makes these routes use `lookups`.
pub(crate) fn with_lookups(routes: Router, lookups: ClusterLookups) -> Router {
    routes.layer(Extension(Arc::new(lookups)))
}
