//! Starts a watch for every served kind, and stops it when the kind is no longer served.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use anyhow::bail;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep, timeout_at};

use super::backoff;
use super::discover::{self, Found, Known};
use super::health::{Sign, Signs};
use super::list_watch::{Change, Feed, Shared};
use super::served::Served;
use super::wire::Trouble;
use crate::policy::spec::{GROUP, VERSION};

/// Range of the interval between two runs of API discovery.
const ROUND: (Duration, Duration) = (Duration::from_mins(3), Duration::from_mins(5));
/// Delays at which discovery is repeated after a CRD changes. Each API server updates its discovery
/// data independently, a little after the change.
const ECHOES: [Duration; 3] = [
    Duration::from_secs(1),
    Duration::from_secs(5),
    Duration::from_secs(20),
];

/// Runs API discovery and manages the watch tasks.
pub(super) struct Kinds {
    shared: Shared,
    signs: Arc<Signs>,
    running: BTreeMap<Served, Running>,
    /// Whether the last discovery failed.
    lost: bool,
}

struct Running {
    sign: Arc<Sign>,
    /// `None` for a kind that cannot be watched.
    feed: Option<JoinHandle<()>>,
}

impl Drop for Running {
    fn drop(&mut self) {
        if let Some(feed) = &self.feed {
            feed.abort();
        }
    }
}

impl Kinds {
    pub(super) fn new(shared: Shared, signs: Arc<Signs>) -> Self {
        Self {
            shared,
            signs,
            running: BTreeMap::new(),
            lost: false,
        }
    }

    /// Repeats discovery and updates the watches, until a fatal error.
    pub(super) async fn run(mut self) -> anyhow::Result<()> {
        let mut failures = 0;
        let mut echoes = Vec::new();
        loop {
            let found = discover::discover(&self.shared.client, &self.known()).await;
            self.heard(&found);
            failures = match found {
                Ok(found) => {
                    // Retry soon: an incomplete discovery can by itself cause chaos to be denied.
                    let is_whole = found.silent.is_empty();
                    self.follow(found).await?;
                    if is_whole { 0 } else { failures + 1 }
                }
                Err(_) => failures + 1,
            };
            let pause = match failures {
                0 => backoff::between(ROUND.0, ROUND.1),
                _ => backoff::after(failures),
            };
            self.rest(Instant::now() + pause, &mut echoes).await?;
        }
    }

    /// Returns the group versions that are watched. The group of policies is included from the
    /// start, because without policies everything is allowed.
    fn known(&self) -> Known {
        let defined = self.running.keys().filter(|it| !it.names_only);
        let watched = defined.map(|it| (it.group.clone(), it.version.clone()));
        let policies = (GROUP.to_owned(), VERSION.to_owned());
        // The core group never comes or goes, and a group whose discovery failed has no known
        // version.
        let whole = |(group, version): &(String, String)| !group.is_empty() && !version.is_empty();
        watched.chain([policies]).filter(whole).collect()
    }

    /// Waits until the next discovery is due, or a CRD changes.
    async fn rest(&self, until: Instant, echoes: &mut Vec<Instant>) -> anyhow::Result<()> {
        let wake = echoes.last().copied().map_or(until, |echo| echo.min(until));
        let changed = self.shared.rediscover.notified();
        if timeout_at(wake, changed).await.is_ok() {
            let now = Instant::now();
            *echoes = ECHOES.iter().rev().map(|echo| now + *echo).collect();
            sleep(ECHOES[0]).await;
        }
        let now = Instant::now();
        echoes.retain(|echo| *echo > now);
        for (served, running) in &self.running {
            if running.feed.as_ref().is_some_and(JoinHandle::is_finished) {
                bail!("watch task for {} exited unexpectedly", served.resource());
            }
        }
        Ok(())
    }

    fn heard(&mut self, found: &Result<Found, Trouble>) {
        match found {
            Ok(_) if self.lost => tracing::info!("API discovery recovered"),
            Err(why) if !self.lost => tracing::warn!(%why, "API discovery failed"),
            Ok(_) | Err(_) => {}
        }
        self.lost = found.is_err();
    }

    /// Starts and stops watches to match the discovered kinds.
    async fn follow(&mut self, mut found: Found) -> anyhow::Result<()> {
        for group in std::mem::take(&mut found.silent) {
            let untold = self.of_silent(&group).into_iter();
            // A kind that is watched twice would be removed from the cache when either watch stops.
            let untold: Vec<Served> = untold.filter(|it| !found.has(it)).collect();
            found.kinds.extend(untold);
        }
        let gone = |served: &&Served| !found.kinds.contains(*served);
        let gone: Vec<Served> = self.running.keys().filter(gone).cloned().collect();
        let ended: Vec<Running> = gone
            .iter()
            .filter_map(|it| self.running.remove(it))
            .collect();
        let fresh = found.kinds.into_iter();
        let fresh: Vec<Served> = fresh.filter(|it| !self.running.contains_key(it)).collect();
        for running in ended {
            let stays = fresh.iter().any(|it| it.is_kind_of(&running.sign.served));
            self.end(running, stays).await?;
        }
        for served in fresh {
            self.begin(served).await?;
        }
        let signs = self.running.values().map(|it| Arc::clone(&it.sign));
        self.signs.set(signs.collect());
        Ok(())
    }

    /// Returns the kinds to assume for a group whose discovery failed: those that it served before,
    /// and the other wanted kinds of the group, marked as not watchable.
    fn of_silent(&self, group: &str) -> Vec<Served> {
        let before = self.running.keys().filter(|it| it.group == group);
        let before: Vec<Served> = before.cloned().collect();
        let seen = |kind: &str| before.iter().any(|it| it.kind == kind);
        let unseen = discover::unseen(group).filter(|it| !seen(&it.kind));
        let unseen: Vec<Served> = unseen.collect();
        before.into_iter().chain(unseen).collect()
    }

    async fn begin(&mut self, served: Served) -> anyhow::Result<()> {
        let sign = Sign::new(served.clone());
        let feed = if served.watchable {
            self.tell(Change::Appeared(Arc::clone(&sign))).await?;
            let feed = Feed::new(self.shared.clone(), Arc::clone(&sign));
            Some(tokio::spawn(feed.run()))
        } else {
            let why = served.out_of_reach();
            sign.unlisted(&why);
            self.tell(Change::Marked(Arc::clone(&sign), Some(why)))
                .await?;
            None
        };
        self.running.insert(served, Running { sign, feed });
        Ok(())
    }

    /// Stops a watch. If the kind is `still_served` in another form, its objects stay in the cache.
    /// Otherwise it would appear to have no objects until it is relisted.
    async fn end(&self, mut running: Running, stays: bool) -> anyhow::Result<()> {
        if let Some(feed) = running.feed.take() {
            feed.abort();
            // Wait for the task, so that its last changes arrive before `Change::Gone`.
            let _ = feed.await;
        }
        if stays {
            return Ok(());
        }
        tracing::info!(
            resource = running.sign.served.resource(),
            "resource is no longer served; watch stopped"
        );
        self.tell(Change::Gone(Arc::clone(&running.sign))).await
    }

    async fn tell(&self, change: Change) -> anyhow::Result<()> {
        if self.shared.keeper.send(change).await.is_err() {
            bail!("the cache writer has stopped");
        }
        Ok(())
    }
}
