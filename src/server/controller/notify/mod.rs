//! Sends notifications. The leader derives them from its caches (`events`), queues them in the status
//! of each NotificationRoute (`outbox`), and only then delivers them (`request`). No other controller
//! waits for it.

mod events;
mod delivery;
mod removed_guards;
mod runs;
mod request;
mod outbox;
mod risks;
mod deletions;

use std::sync::Arc;
use std::time::Duration;

use futures::future::join_all;
use kube::Client;
use serde_json::json;
use tokio::time::Instant;

use super::leader::{LeaderTask, task};
use super::passes::{Pace, Passes};
use super::queue::Requeue;
use super::run::RunCaches;
use crate::api::notification::{
    Notification, NotificationEvent, NotificationRouteSpec, NotificationRouteStatus,
    TEST_ANNOTATION,
};
use crate::base::object::Object;
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient};
use crate::cluster::k8s::stored_runs::{self, created};
use crate::cluster::k8s::view::ViewSource;
use crate::cluster::k8s::watch::Mirror;
use crate::cluster::telemetry::metrics::{Family, Sample, metrics};
use deletions::DeletionPages;
pub(crate) use delivery::Courier;
pub(crate) use events::Announcements;
use events::Sources;
use risks::RiskMonitor;

pub(crate) const ROUTE: &str = "NotificationRoute";
/// The Secret that firebreak may read by default.
pub(crate) const DEFAULT_SECRET: &str = "firebreak-notifications";

/// Time between passes. A pass sends one request per route, which is Slack's rate limit. It reads
/// only caches unless there is something to send.
const PASS_INTERVAL: Duration = Duration::from_secs(1);
/// Time that a new leader's supervisor gets to report the breaches that still hold.
const WARM_UP: Duration = Duration::from_mins(2);
/// Maximum time between passes in which nothing has changed, for events that time alone causes.
const RESYNC_INTERVAL: Duration = Duration::from_secs(5);

pub(crate) struct Notifier {
    pub(crate) client: Client,
    pub(crate) views: Arc<dyn ViewSource>,
    pub(crate) caches: Arc<RunCaches>,
    pub(crate) announcements: Arc<Announcements>,
    pub(crate) courier: Courier,
    pub(crate) now: Clock,
}

impl Notifier {
    pub(crate) fn leader_task(self) -> LeaderTask {
        task(Arc::new(self), |this| async move {
            let routes = Mirror::new(this.client.clone(), ROUTE, "notificationroutes");
            let risks = RiskMonitor::default();
            let deletions = DeletionPages::new(&this);
            tokio::join!(
                routes.run(),
                Box::pin(deletions.run(&this)),
                Box::pin(risks.run(&this)),
                Box::pin(this.run(&routes, &risks, &deletions))
            );
        })
    }

    async fn run(&self, routes: &Mirror, risks: &RiskMonitor, deletions: &DeletionPages) {
        let started = Instant::now();
        let triggers = [routes, &self.caches.runs, &self.caches.stops, deletions.mirror()]
            .map(Mirror::changes);
        let mut passes = Passes::new(Pace::new("notifications", PASS_INTERVAL), triggers);
        let mut stops = Vec::new();
        loop {
            let pass = async {
                self.announce_released(&mut stops);
                let all = routes.last_known().unwrap_or_default();
                let failures: Vec<Sample> = all.iter().map(|route| failures(route)).collect();
                metrics().replace(&[Family::NotificationFailures], &failures);
                if all.is_empty() {
                    return Requeue::Never;
                }
                if let Some(sources) = self.sources(risks, deletions) {
                    let is_available = sources.view.inventory.unavailable().is_none();
                    let is_complete = started.elapsed() > WARM_UP && is_available;
                    self.reconcile_all(&all, &sources, is_complete).await;
                }
                Requeue::After(RESYNC_INTERVAL)
            };
            passes.on_change(pass).await;
        }
    }

    /// Announces the stops of the previous pass that are gone, and replaces them with the current ones.
    fn announce_released(&self, previous: &mut Vec<Arc<Object>>) {
        let Some(current) = self.caches.stops.last_known() else {
            return;
        };
        let now = (self.now)();
        for stop in
            previous.iter().filter(|stop| current.iter().all(|other| other.uid() != stop.uid()))
        {
            self.announcements.add(events::released(stop, &self.views.view(now).inventory, now));
        }
        *previous = current;
    }

    async fn reconcile_all(&self, routes: &[Arc<Object>], sources: &Sources, is_complete: bool) {
        let results = routes.iter().map(|it| self.reconcile(it, sources, is_complete));
        for (route, result) in routes.iter().zip(join_all(results).await) {
            if let Err(error) = result {
                let route = &route.reference().name;
                tracing::warn!(route, %error, "failed to reconcile NotificationRoute");
            }
        }
    }

    fn sources(&self, risks: &RiskMonitor, deletions: &DeletionPages) -> Option<Sources> {
        let now = (self.now)();
        Some(Sources {
            view: self.views.view(now),
            runs: self.caches.snapshot()?.runs,
            experiments: self.caches.experiments.last_known()?,
            stops: self.caches.stops.last_known()?,
            announcements: self
                .announcements
                .all()
                .into_iter()
                .chain(risks.notifications(now))
                .chain(deletions.notifications())
                .collect(),
            now,
        })
    }

    async fn reconcile(
        &self,
        cached: &Object,
        sources: &Sources,
        is_complete: bool,
    ) -> Result<(), ApiError> {
        let parsed =
            serde_json::from_value::<NotificationRouteSpec>(cached.value()["spec"].clone())
                .map_err(|error| ApiError::Unavailable(format!("spec: {error}")))?;
        let current = sources.for_route(&parsed, created(cached).unwrap_or_default());
        let plan = |route: &Object| {
            let stored: NotificationRouteStatus = stored_runs::status(route);
            let mut status = stored.clone();
            status.enqueue(&current, is_complete, sources.now);
            (status != stored, next_to_send(route, &status, sources), status)
        };
        if matches!(plan(cached), (false, None, _)) {
            return Ok(());
        }
        // The cache may not show the last delivery yet.
        let client = DynamicClient::new(self.client.clone());
        let Some(mut route) = client.get(cached.reference()).await? else {
            return Ok(());
        };
        let (has_changed, next, mut status) = plan(&route);
        if has_changed {
            route = client.write_status(&route, &json!(status)).await?;
        }
        let Some(notification) = next else {
            return Ok(());
        };
        let result = self.courier.deliver(&parsed, &notification).await;
        if let Err(error) = &result {
            tracing::warn!(
                route = route.reference().name,
                error = error.message,
                "failed to deliver notification"
            );
        }
        if notification.event == NotificationEvent::Test {
            status.tested = route.annotation(TEST_ANNOTATION).map(str::to_owned);
            status.test_error = result.as_ref().err().map(|it| it.message.clone());
        }
        // A test that succeeds ends the backoff, and one that fails does not start it.
        if result.is_ok() || notification.event != NotificationEvent::Test {
            status.record(&notification.id, result, (self.now)());
        }
        match client.write_status(&route, &json!(status)).await {
            // A user has edited the route during the request.
            Err(error) if error.is_conflict() => match client.get(route.reference()).await? {
                Some(edited) => client.write_status(&edited, &json!(status)).await.map(drop),
                None => Ok(()),
            },
            other => other.map(drop),
        }
    }
}

fn failures(route: &Object) -> Sample {
    let status: NotificationRouteStatus = stored_runs::status(route);
    Sample {
        family: Family::NotificationFailures,
        labels: vec![route.reference().name.clone()],
        number: status.failures.into(),
    }
}

/// Returns the test that a user has asked for, or else the notification that is due.
fn next_to_send(
    route: &Object,
    status: &NotificationRouteStatus,
    sources: &Sources,
) -> Option<Notification> {
    let asked = route.annotation(TEST_ANNOTATION);
    let test = asked.filter(|_| asked != status.tested.as_deref()).map(|cause| {
        let message = "This route works.".to_owned();
        Notification::new(NotificationEvent::Test, route.reference(), cause, sources.now, message)
    });
    test.or_else(|| status.due(sources.now).cloned())
}
