//! Reports the databases that were created under BackupDefaults and have not got their backups.

use std::sync::Arc;

use jiff::Timestamp;
use kube::Client;

use crate::api::notification::{Notification, NotificationEvent};
use crate::base::object::Object;
use crate::cluster::k8s::events::OnceEmitter;
use crate::cluster::telemetry::metrics::Family;
use crate::cluster::telemetry::metrics::metrics;
use crate::server::controller::notify::Announcements;

/// The API server keeps an Event for an hour, so one that still holds is emitted again.
const EVENT_INTERVAL_SECONDS: i64 = 1_800;

/// A database, the name of its BackupDefaults, and what has to happen.
pub(super) struct PendingDatabase<'c> {
    pub(super) database: &'c Object,
    pub(super) defaults: String,
    pub(super) reason: String,
}

pub(super) struct PendingReporter {
    events: OnceEmitter,
    announcements: Arc<Announcements>,
}

impl PendingReporter {
    pub(super) fn new(client: Client, announcements: Arc<Announcements>) -> Self {
        Self { events: OnceEmitter::new(client, Arc::new(Timestamp::now)), announcements }
    }

    /// Emits an Event and a notification for each database, and replaces the metric.
    pub(super) fn report(&self, all: &[PendingDatabase<'_>], now: Timestamp) {
        let mut series = Vec::new();
        for PendingDatabase { database, defaults, reason } in all {
            let reference = database.reference();
            let message = format!(
                "{reference} has not got the backups of BackupDefaults {defaults}: {reason}"
            );
            let key = (reason, now.as_second() / EVENT_INTERVAL_SECONDS);
            self.events.emit(database, "BackupsPending", key, &message);
            let cause = format!("{} {reason}", database.uid().unwrap_or_default());
            self.announcements.add(
                Notification::new(NotificationEvent::BackupStale, reference, cause, now, message)
                    .in_namespaces([reference.namespace.as_str()]),
            );
            let label = format!("{} {}/{}", reference.kind, reference.namespace, reference.name);
            series.push(vec![reference.namespace.clone(), label]);
        }
        metrics().replace_with_ones(Family::BackupsPending, &series);
    }
}
