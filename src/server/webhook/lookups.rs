//! What both webhooks ask the API server during a request.

use std::sync::Arc;

use axum::{Extension, Router};
use tokio::sync::mpsc;

use super::deletions::DataGuard;
use super::outcome::OutcomeWatch;
use super::recognition::ControllerRecognizer;
use super::records::RecordWriter;
use super::stops::StopCheck;
use crate::api::history::intervention::Intervention;
use crate::base::object::Object;
use crate::base::request::{Operation, Request};
use crate::cluster::k8s::record_pages;
use crate::cluster::k8s::stored_runs::list_all;
use crate::server::connections::ports::Ports;

/// The removal of a guard that has taken effect.
pub(crate) struct RemovedGuard {
    pub(crate) record: Intervention,
    /// The NotificationRoutes at the time of the request, if they could be listed.
    pub(crate) routes: Option<Vec<Object>>,
}

/// The checks that send requests to the API server.
pub(crate) struct ClusterLookups {
    pub(crate) controllers: ControllerRecognizer,
    pub(crate) stops: StopCheck,
    pub(crate) data: DataGuard,
    pub(crate) outcomes: OutcomeWatch,
    pub(crate) interventions: RecordWriter<Intervention>,
    /// Takes the removals of guards, to be notified of at once.
    pub(crate) removed_guards: mpsc::Sender<RemovedGuard>,
    pub(crate) ports: Arc<Ports>,
    pub(crate) client: kube::Client,
    /// User name of firebreak's ServiceAccount.
    pub(crate) account: String,
}

impl ClusterLookups {
    /// Records that overrides have admitted a request. A deletion must first be seen.
    pub(super) fn record_uses(&self, request: &Request, uses: Vec<Intervention>) {
        if request.operation == Operation::Delete
            && !uses.is_empty()
            && self.outcomes.watch.covers(&request.target)
        {
            self.interventions.write_after(self.outcomes.expect(request, Vec::new), uses);
        } else {
            self.interventions.write(uses);
        }
    }

    /// Records and announces the removal of a guard once a watch has seen it.
    pub(super) fn record_removal(&self, request: &Request, record: Intervention) {
        let outcome = self.outcomes.expect(request, Vec::new);
        let client = self.outcomes.client.clone();
        let (history, courier) = (self.interventions.clone(), self.removed_guards.clone());

        tokio::spawn(async move {
            // The request may delete the routes, so they are listed before it takes effect.
            let routes = Box::pin(list_all(&client, "NotificationRoute"));
            let (routes, has_happened) = tokio::join!(routes, Box::pin(outcome.has_happened()));

            // Another replica may have admitted the request that really did it.
            if !has_happened || record_pages::is_stored(&client, &record).await {
                return;
            }

            tracing::warn!(
                object = record.object,
                user = record.user,
                effect = record.effect,
                "a guard was removed"
            );
            history.write(vec![record.clone()]);
            if let Err(error) = courier.try_send(RemovedGuard { record, routes: routes.ok() }) {
                tracing::error!(%error, "failed to queue a notification");
            }
        });
    }
}

/// The lookups that [`with_lookups`] adds. Without them, controllers are recognized as in `check`, and only cached stops
/// count.
pub(super) type Lookups = Option<Extension<Arc<ClusterLookups>>>;

/// Makes these routes use `lookups`.
pub(crate) fn with_lookups(routes: Router, lookups: ClusterLookups) -> Router {
    routes.layer(Extension(Arc::new(lookups)))
}
