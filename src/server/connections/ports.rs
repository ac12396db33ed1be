//! The checks of both ports, and what `doctor` learns about them.

use std::sync::{Arc, Mutex, PoisonError};

use tokio::time::Instant;

use super::callers::{CallerCheck, Port};
use crate::admit::ping::{Callers, PortReport};
use crate::cluster::config::Config;
use crate::cluster::k8s::watch::AddressBook;

pub(crate) struct Ports {
    /// `None` if the webhook requires a client certificate. That is better proof, and its holder may be any pod.
    pub(crate) webhook: Option<Arc<CallerCheck>>,
    pub(crate) ops: Arc<CallerCheck>,
    started: Instant,
    last_scrape: Mutex<Option<Instant>>,
}

impl Ports {
    pub(crate) fn new(config: &Config, addresses: &Arc<AddressBook>) -> Self {
        let check = |port| {
            Arc::new(CallerCheck::new(
                port,
                Arc::clone(addresses),
                config.client_namespaces.clone(),
            ))
        };
        Self {
            webhook: config.client_ca_file.is_none().then(|| check(Port::Webhook)),
            ops: check(Port::Ops),
            started: Instant::now(),
            last_scrape: Mutex::default(),
        }
    }

    pub(crate) fn record_scrape(&self) {
        *self.last_scrape.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    }

    pub(crate) fn report(&self) -> PortReport {
        let callers = if self.ops.admits_every_pod() {
            Callers::Admitted
        } else if self.ops.knows_pods() {
            Callers::Refused
        } else {
            Callers::Unknown
        };

        let last_scrape = *self.last_scrape.lock().unwrap_or_else(PoisonError::into_inner);
        PortReport {
            callers,
            requires_certificate: self.webhook.is_none(),
            seconds_without_scrape: last_scrape.unwrap_or(self.started).elapsed().as_secs(),
            was_scraped: last_scrape.is_some(),
            refused_scraper: self.ops.last_refused_namespace(),
        }
    }
}
