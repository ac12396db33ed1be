//! Lists and watches one kind, and resumes after a disconnect.

use std::sync::Arc;
use std::time::Duration;

use kube::Client;
use tokio::sync::{Notify, Semaphore, mpsc, watch};
use tokio::time::{Instant, sleep, timeout};

use super::backoff::{self, Backoff};
use super::decode::{self, Event, Status};
use super::health::{Sign, Signs};
use super::served::Served;
use super::timing::{SILENCE, refresh_age, retry_after};
use super::wire::{self, Lines, Start, Trouble};
use crate::inventory::Cluster;
use crate::object::{Object, ObjectRef};

/// A watch that lasted this long does not count as a failure.
const STEADY: Duration = Duration::from_secs(15);
/// Time for which a kind may be rejected before it is marked as unlistable.
const PATIENCE: Duration = Duration::from_mins(1);
/// Number of consecutive watches that may end early without an event before the kind is relisted.
///
/// One may be cut off by chance. If the next one is too, a proxy is holding back events, or the API
/// server has not reached this `resourceVersion`, as after an etcd restore. Each new watch would
/// still look healthy.
const CUTS: u32 = 2;

/// A change that a watch sends to the cache writer.
#[derive(Debug)]
pub(super) enum Change {
    /// An object was added or modified.
    Put(Arc<Sign>, Object),
    /// An object was deleted.
    Removed(Arc<Sign>, ObjectRef),
    /// A complete list of the kind.
    Listed(Arc<Sign>, Cluster),
    /// The kind cannot be listed, with the reason. `None` clears the mark.
    Marked(Arc<Sign>, Option<String>),
    /// The kind is served, and will be listed.
    Appeared(Arc<Sign>),
    /// The kind is no longer served.
    Gone(Arc<Sign>),
}

impl Change {
    /// Returns the health of the watch that sent the change.
    pub(super) fn sign(&self) -> &Sign {
        match self {
            Self::Put(sign, _)
            | Self::Removed(sign, _)
            | Self::Listed(sign, _)
            | Self::Marked(sign, _)
            | Self::Appeared(sign)
            | Self::Gone(sign) => sign,
        }
    }
}

/// State shared by all watches.
#[derive(Clone)]
pub(super) struct Shared {
    pub(super) client: Client,
    /// Channel to the cache writer.
    pub(super) keeper: mpsc::Sender<Change>,
    /// Limits concurrent lists.
    pub(super) lists: Arc<Semaphore>,
    /// Limits how many watches are opened concurrently.
    pub(super) openings: Arc<Semaphore>,
    /// Maximum age of the cache.
    pub(super) staleness: Duration,
    /// Range of `timeoutSeconds` for watch requests.
    pub(super) lasting: (Duration, Duration),
    /// Triggers API discovery.
    pub(super) rediscover: Arc<Notify>,
    /// Notifies all watches that the API server responds again.
    pub(super) back: watch::Sender<()>,
    /// Health of all watches.
    pub(super) signs: Arc<Signs>,
    /// Whether to retain trimmed objects for recordings.
    pub(super) recording: bool,
}

/// Returns an empty cluster state.
pub(super) fn empty(recording: bool) -> Cluster {
    if recording {
        Cluster::recording()
    } else {
        Cluster::default()
    }
}

/// List and watch loop of one kind.
pub(super) struct Feed {
    shared: Shared,
    sign: Arc<Sign>,
    /// The `resourceVersion` up to which all changes were received.
    position: Option<String>,
    /// Whether the API server is assumed to support streaming lists.
    streams: bool,
    /// Number of watches that ended early since the last event or full-length watch.
    cuts: u32,
    /// The age at which the kind is relisted.
    refresh_age: Duration,
    backoff: Backoff,
    refused: Option<Instant>,
    marked: bool,
}

/// Cause of the end of a step: a retryable error, or the cache writer has stopped.
enum End {
    Trouble(Trouble),
    Deaf,
}

impl<T: Into<Trouble>> From<T> for End {
    fn from(trouble: T) -> Self {
        Self::Trouble(trouble.into())
    }
}

impl Feed {
    pub(super) fn new(shared: Shared, sign: Arc<Sign>) -> Self {
        Self {
            backoff: Backoff::new(&shared.back),
            refresh_age: refresh_age(shared.staleness),
            shared,
            sign,
            position: None,
            streams: true,
            cuts: 0,
            refused: None,
            marked: false,
        }
    }

    /// Watches until the cache writer stops.
    pub(super) async fn run(mut self) {
        loop {
            let begun = Instant::now();
            let end = match self.step().await {
                Err(End::Trouble(trouble)) => self.mourn(&trouble).await,
                Ok(()) if self.is_due() => continue,
                other => other,
            };
            if matches!(end, Err(End::Deaf)) {
                return;
            }
            if begun.elapsed() >= STEADY.min(self.shared.lasting.0) {
                self.backoff.after_success().await;
            } else {
                self.backoff.after_failure().await;
            }
        }
    }

    /// Lists if necessary, then watches until the API server ends the watch.
    async fn step(&mut self) -> Result<(), End> {
        let lines = match self.position.clone() {
            Some(position) if self.cuts < CUTS && !self.is_due() => self.resume(&position).await?,
            _ => self.list().await?,
        };
        let opened = Instant::now();
        self.found().await?;
        let end = self.follow(lines).await;
        // Half, because the API server started its timer before the response arrived.
        let lasted = end.is_ok() && opened.elapsed() >= self.shared.lasting.0 / 2;
        self.cuts = if lasted { 0 } else { self.cuts + 1 };
        end
    }

    fn served(&self) -> &Served {
        &self.sign.served
    }

    async fn open(&self, start: Start<'_>) -> Result<Lines, Trouble> {
        let _turn = self.shared.openings.acquire().await;
        let lasting = backoff::between(self.shared.lasting.0, self.shared.lasting.1);
        wire::watch(&self.shared.client, self.served(), start, lasting).await
    }

    /// Resumes the watch at this `resourceVersion`. A stale cache is relisted instead: it would
    /// count as fresh at the first event, before the rest of what it missed has arrived.
    async fn resume(&self, position: &str) -> Result<Lines, Trouble> {
        let lines = self.open(Start::After(position)).await?;
        if self.is_old() {
            return Err(Trouble::Expired);
        }
        Ok(lines)
    }

    /// Returns how long the watch may stay silent before the kind is relisted.
    fn until_due(&self) -> Duration {
        let age = self.sign.age().unwrap_or(Duration::MAX);
        self.refresh_age.saturating_sub(age)
    }

    fn is_due(&self) -> bool {
        self.until_due().is_zero()
    }

    fn is_old(&self) -> bool {
        let age = self.sign.age();
        age.is_none_or(|age| age > self.shared.staleness)
    }

    async fn tell(&self, change: Change) -> Result<(), End> {
        let told = self.shared.keeper.send(change).await;
        told.map_err(|_| End::Deaf)
    }

    /// Lists the kind, and opens a watch at the `resourceVersion` of the list.
    async fn list(&mut self) -> Result<Lines, End> {
        let lists = Arc::clone(&self.shared.lists);
        let permit = lists.acquire().await.map_err(|_| End::Deaf)?;
        if self.streams {
            match self.list_as_stream().await {
                Err(End::Trouble(trouble)) => {
                    let resource = self.served().resource();
                    tracing::debug!(resource, error = %trouble, "streaming list of resource failed, falling back to a paged list");
                    self.streams = !is_refusal_of_streams(&trouble);
                    if let Trouble::Refused(status) = &trouble {
                        sleep(retry_after(status)).await;
                    }
                }
                other => return other,
            }
        }
        let mut list = empty(self.shared.recording);
        let (client, served) = (&self.shared.client, self.served());
        let position = wire::list(client, served, |object| list.put(object)).await?;
        drop(permit);
        self.complete(list, position.clone()).await?;
        Ok(self.open(Start::After(&position)).await?)
    }

    /// Lists the kind through the initial events of a watch.
    async fn list_as_stream(&mut self) -> Result<Lines, End> {
        let mut lines = self.open(Start::Everything).await?;
        let mut list = empty(self.shared.recording);
        loop {
            let silence = backoff::between(SILENCE.0, SILENCE.1);
            let next = timeout(silence, self.next(&mut lines)).await;
            let Some(event) = next.unwrap_or(Err(Trouble::Silent(silence)))? else {
                let why = "watch ended before the initial list was complete".to_owned();
                return Err(Trouble::Broken(why).into());
            };
            match event {
                Event::Applied(object, _) => list.put(object),
                Event::Deleted(reference, _) => list.remove(&reference),
                Event::Bookmark(_, false) => {}
                Event::Bookmark(position, true) => {
                    self.complete(list, position).await?;
                    return Ok(lines);
                }
                Event::Error(status) => return Err(status.into()),
            }
        }
    }

    async fn complete(&mut self, list: Cluster, position: String) -> Result<(), End> {
        self.tell(Change::Listed(Arc::clone(&self.sign), list))
            .await?;
        self.position = Some(position);
        self.marked = false;
        self.sign.alive();
        Ok(())
    }

    /// Returns the next event, or `None` if the API server ended the watch.
    async fn next(&self, lines: &mut Lines) -> Result<Option<Event>, Trouble> {
        let line = lines.next().await?;
        let event = line.map(|line| decode::event(line, self.served()));
        Ok(event.transpose()?)
    }

    async fn follow(&mut self, mut lines: Lines) -> Result<(), End> {
        // Silence ends the watch without an error; the next step relists.
        while let Ok(next) = timeout(self.until_due(), self.next(&mut lines)).await
            && let Some(event) = next?
        {
            let sign = Arc::clone(&self.sign);
            let position = match event {
                Event::Applied(object, position) => {
                    self.tell(Change::Put(sign, object)).await?;
                    position
                }
                Event::Deleted(reference, position) => {
                    self.tell(Change::Removed(sign, reference)).await?;
                    position
                }
                Event::Bookmark(position, _) => position,
                Event::Error(status) => return Err(status.into()),
            };
            self.position = Some(position);
            self.cuts = 0;
            self.sign.alive();
        }
        Ok(())
    }

    /// Records that the watch is connected, and clears any unlistable mark.
    async fn found(&mut self) -> Result<(), End> {
        self.refused = None;
        self.backoff.answered();
        if std::mem::take(&mut self.marked) {
            self.tell(Change::Marked(Arc::clone(&self.sign), None))
                .await?;
        }
        self.sign.watching();
        Ok(())
    }

    /// Updates the state of the watch after an error.
    async fn mourn(&mut self, trouble: &Trouble) -> Result<(), End> {
        match trouble {
            Trouble::Expired => {
                self.position = None;
                self.backoff.answered();
            }
            Trouble::Refused(status) => self.refuse(status).await?,
            Trouble::Broken(_) | Trouble::Silent(_) => self.lose(&trouble.to_string()),
            Trouble::Unread(why) => {
                // Resuming at the same resourceVersion would return the same invalid event while
                // the watch looks healthy, so relist.
                self.position = None;
                self.lose(why);
            }
        }
        Ok(())
    }

    /// Records a disconnect. It is serious if there is no `resourceVersion` to resume from, or if
    /// the cache is stale.
    fn lose(&self, why: &str) {
        let grave = self.position.is_none() || self.is_old();
        self.sign.lost(why, grave);
    }

    async fn refuse(&mut self, status: &Status) -> Result<(), End> {
        let Status { code, message, .. } = status;
        let resource = self.served().resource();
        if (400..500).contains(code) && ![401, 403, 429].contains(code) {
            self.position = None;
        }
        if *code == 404 {
            self.shared.rediscover.notify_one();
        }
        let since = *self.refused.get_or_insert_with(Instant::now);
        let long = since.elapsed() >= PATIENCE;
        // An API server that has just started has not loaded RBAC yet, and forbids requests that it
        // allowed before.
        if *code == 403 && (long || self.sign.age().is_none()) {
            self.position = None;
            let why = format!(
                "firebreak is forbidden to list {resource}: grant the RBAC verbs list and watch"
            );
            self.unlisted(why).await?;
        } else if long && self.shared.signs.any_alive(SILENCE.1) {
            // Other watches work, so only this kind is failing. An API server outage would make all
            // of them stale.
            self.unlisted(format!("{resource} cannot be listed: {code}: {message}"))
                .await?;
        } else {
            self.lose(&format!("{code}: {message}"));
        }
        sleep(retry_after(status)).await;
        Ok(())
    }

    async fn unlisted(&mut self, why: String) -> Result<(), End> {
        self.sign.unlisted(&why);
        if std::mem::replace(&mut self.marked, true) {
            return Ok(());
        }
        self.tell(Change::Marked(Arc::clone(&self.sign), Some(why)))
            .await
    }
}

/// Whether the error means that the API server does not support streaming lists.
fn is_refusal_of_streams(trouble: &Trouble) -> bool {
    match trouble {
        Trouble::Refused(status) => {
            (400..500).contains(&status.code) && ![401, 403, 404, 429].contains(&status.code)
        }
        // An API server that predates streaming lists ignores the parameter, and never ends the
        // initial events.
        Trouble::Silent(_) => true,
        Trouble::Expired | Trouble::Broken(_) | Trouble::Unread(_) => false,
    }
}
