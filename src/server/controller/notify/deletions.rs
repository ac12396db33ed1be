//! Derives notifications from the records of deletions, which any replica may have written.

use std::time::Duration;

use tokio::time::sleep;

use super::Notifier;
use super::events::MAX_AGE;
use crate::api::history::HistoryPageSpec;
use crate::api::history::deletion::DeletionRecord;
use crate::api::notification::{Notification, NotificationEvent};
use crate::base::advice::{Destination, command};
use crate::cluster::k8s::record_pages::selector_after;
use crate::cluster::k8s::watch::Mirror;
use crate::run::history::HISTORY_PAGE;

/// Interval at which the cached policies are checked for one that guards deletions.
const POLICY_INTERVAL: Duration = Duration::from_secs(2);

/// The recent pages with records. They are watched only while a policy guards deletions.
pub(super) struct DeletionPages(Mirror);

impl DeletionPages {
    pub(super) fn new(notifier: &Notifier) -> Self {
        let now = (notifier.now)();
        let selector =
            selector_after::<DeletionRecord>(now.checked_sub(MAX_AGE * 2).unwrap_or(now));
        Self(
            Mirror::new(notifier.client.clone(), HISTORY_PAGE, "historypages")
                .with_selector(selector),
        )
    }

    pub(super) fn mirror(&self) -> &Mirror {
        &self.0
    }

    pub(super) async fn run(&self, notifier: &Notifier) {
        let until = async |is_wanted: bool| {
            while notifier.views.view((notifier.now)()).policies.guards_deletions() != is_wanted {
                sleep(POLICY_INTERVAL).await;
            }
        };
        loop {
            until(true).await;
            tokio::select! {
                () = self.0.run() => {}
                () = until(false) => {}
            }
        }
    }

    pub(super) fn notifications(&self) -> Vec<Notification> {
        let pages = self.0.last_known().unwrap_or_default();
        // Pages are sorted by their dates, and those of more than two days ago have expired.
        let recent = pages.iter().rev().take(8);
        let records = recent.filter_map(|page| HistoryPageSpec::read(page).ok());
        records.flat_map(|records| records.deletions).map(|record| notification(&record)).collect()
    }
}

fn notification(record: &DeletionRecord) -> Notification {
    let DeletionRecord { kind, namespace, name, time, .. } = record;
    let mut lines = record.summary(Destination::UNKNOWN);
    let details = command!("firebreak backups --deleted {}/{}", namespace, name);
    lines.push(format!("Details: {}", details.for_any_reader()));

    let subject = format!("{kind} {namespace}/{name}");
    let cause = format!("{} {}", time.0, record.effect);
    Notification::new(NotificationEvent::DatabaseDeleted, subject, cause, time.0, lines.join("\n"))
        .in_namespaces([namespace.as_str()])
}
