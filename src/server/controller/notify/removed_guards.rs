//! Notifies of the removal of a guard. The replica that has admitted it sends that once it has seen it, and not the leader from its
//! outbox: with firebreak's namespace or a CRD, the leader and the outbox go too.

use std::time::Duration;

use futures::future::join_all;
use tokio::sync::mpsc;
use tokio::time::sleep;

use super::ROUTE;
use super::delivery::Courier;
use super::events::selects;
use crate::api::history::intervention::Intervention;
use crate::api::notification::{Notification, NotificationEvent, NotificationRouteSpec};
use crate::base::advice::command;
use crate::base::object::Object;
use crate::cluster::k8s::Task;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::record_pages::Record as _;
use crate::cluster::k8s::stored_runs::list_all;
use crate::server::webhook::lookups::RemovedGuard;

const QUEUE_CAPACITY: usize = 64;
const MAX_ATTEMPTS: u32 = 5;
const RETRY_DELAY: Duration = Duration::from_secs(2);

impl Courier {
    /// Returns the queue of removals, and adds the task that sends them to `tasks`.
    pub(crate) fn start(self, tasks: &mut Vec<Task>) -> mpsc::Sender<RemovedGuard> {
        let (sender, mut receiver) = mpsc::channel::<RemovedGuard>(QUEUE_CAPACITY);
        tasks.push(Box::pin(async move {
            let mut last: Option<Intervention> = None;
            while let Some(RemovedGuard { record: removal, routes }) = receiver.recv().await {
                // The API server asks again when it retries a write.
                if !last.is_some_and(|last| removal.is_same_act(&last)) {
                    Box::pin(self.announce(&removal, routes)).await;
                }
                last = Some(removal);
            }
            // The server treats the end of a task as a failure.
            std::future::pending::<()>().await;
        }));
        sender
    }

    async fn announce(&self, removal: &Intervention, routes: Option<Vec<Object>>) {
        let Intervention { object, user, effect, .. } = removal;
        let message = format!(
            "By {user}: {effect}.\nTo see what is still guarded: {}",
            command!("firebreak doctor").for_any_reader()
        );
        let notification = Notification::new(
            NotificationEvent::GuardRemoved,
            object,
            removal.time(),
            removal.time(),
            message,
        );

        let routes = match routes {
            Some(routes) => routes,
            None => self.list_routes().await,
        };
        join_all(routes.iter().map(|route| self.send(route, &notification))).await;
    }

    async fn list_routes(&self) -> Vec<Object> {
        let client = DynamicClient::new(self.client.clone());
        for _ in 0..MAX_ATTEMPTS {
            match list_all(&client, ROUTE).await {
                Ok(routes) => return routes,
                Err(error) => tracing::warn!(%error, "failed to list NotificationRoutes"),
            }
            sleep(RETRY_DELAY).await;
        }
        Vec::new()
    }

    async fn send(&self, stored: &Object, notification: &Notification) {
        let route =
            serde_json::from_value::<NotificationRouteSpec>(stored.value()["spec"].clone()).ok();
        let Some(route) = route.filter(|route| selects(route, notification)) else { return };
        for _ in 0..MAX_ATTEMPTS {
            let Err(error) = self.deliver(&route, notification).await else { return };
            tracing::warn!(
                route = stored.reference().name,
                error = error.message,
                "failed to deliver notification"
            );
            sleep(RETRY_DELAY).await;
        }
    }
}
