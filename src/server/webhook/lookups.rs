//! What both webhooks ask the API server during a request.

use std::sync::Arc;

use axum::{Extension, Router};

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
    pub(crate) client: kube::Client,
    /// User name of firebreak's ServiceAccount.
    pub(crate) account: String,
}

/// The lookups that [`with_lookups`] adds. Without them, controllers are recognized as in `check`, and only cached stops
/// count.
pub(super) type Lookups = Option<Extension<Arc<ClusterLookups>>>;

/// Makes these routes use `lookups`.
pub(crate) fn with_lookups(routes: Router, lookups: ClusterLookups) -> Router {
    routes.layer(Extension(Arc::new(lookups)))
}
