//! The supervisor: the leader's controller for chaos that has been admitted, whoever created it.
//!
//! `stops` enforces EmergencyStops. `breaches` judges live chaos again whenever the cluster changes,
//! and aborts it once `confirm` has checked the cache against the API server.

mod stops;
mod repair;
mod resume;
mod breaches;
mod confirm;

use std::sync::Arc;

use kube::Client;

use super::audit::Auditor;
use super::leader::{LeaderTask, task};
use super::notify::Announcements;
use super::run::{RunCaches, Scheduler};
use crate::cluster::k8s::Clock;
use crate::cluster::k8s::dynamic::DynamicClient;
use crate::cluster::k8s::events::OnceEmitter;
use crate::cluster::k8s::view::ViewSource;

pub(crate) struct Supervisor {
    client: DynamicClient,
    views: Arc<dyn ViewSource>,
    caches: Arc<RunCaches>,
    auditor: Arc<Auditor>,
    announcements: Arc<Announcements>,
    events: OnceEmitter,
    now: Clock,
}

impl Supervisor {
    /// Returns the leader task. It shares the watches of the scheduler.
    pub(crate) fn leader_task(
        client: Client,
        views: Arc<dyn ViewSource>,
        scheduler: &Scheduler,
        auditor: Arc<Auditor>,
        announcements: Arc<Announcements>,
        now: Clock,
    ) -> LeaderTask {
        let supervisor = Arc::new(Self {
            events: OnceEmitter::new(client.clone(), Arc::clone(&now)),
            client: DynamicClient::new(client),
            views,
            caches: scheduler.caches(),
            auditor,
            announcements,
            now,
        });
        task(supervisor, |this| async move {
            tokio::join!(this.stop_loop(), this.poll_stops(), this.breach_loop());
        })
    }
}
