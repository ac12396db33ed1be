//! The clients of an SQL safety probe: one that connects for each statement, one that holds its
//! connection, and those of `spec.load`. They see different things: a server that shuts down refuses
//! new connections and serves open ones, and one that has vanished leaves open ones hanging.
//!
//! A statement that is given up keeps its session on a server whose commits stall. So the first client
//! waits twice as long each time, and the others wait until it has been served.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::join_all;
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, sleep, sleep_until, timeout};

use super::downtime::{Downtime, STALL};
use super::latency::LatencyShift;
use super::rule::MAX_BACKOFF;
use super::session::Session;
use super::sql::SqlProbe;
use crate::api::experiment::clients::LoadSpec;

/// Time between the statements of a client, from injection on.
const PACE: Duration = Duration::from_millis(250);
/// The same before injection, when only the held connection is used.
const IDLE_PACE: Duration = Duration::from_secs(1);

/// Time for which a connection is held before injection.
const IDLE_LIFETIME: Duration = Duration::from_secs(5);

/// What an experiment asks of its clients.
#[derive(Debug, Clone, Copy, Default)]
pub(crate) struct ClientSettings {
    pub(crate) load: Option<LoadSpec>,
    /// Outage of new connections after which none is held any longer, because an open connection can keep
    /// a server from shutting down.
    pub(crate) patience: Duration,
    pub(crate) max_data_loss: Option<Duration>,
}

pub(super) struct Clients {
    settings: ClientSettings,
    login_timeout: Duration,
    is_faulted: watch::Sender<bool>,
    seen: Mutex<Seen>,
    /// Signals that a new connection was served after one was not.
    pub(super) served_again: Notify,
}

/// What the clients have seen.
#[derive(Clone)]
pub(super) struct Seen {
    pub(super) new_connections: Downtime,
    pub(super) held_connection: Downtime,
    pub(super) latency: LatencyShift,
}

impl Clients {
    pub(super) fn new(settings: ClientSettings, probe_timeout: Duration) -> Self {
        let downtime = Downtime::new(Instant::now());
        Self {
            settings,
            login_timeout: probe_timeout.max(STALL),
            is_faulted: watch::Sender::new(false),
            served_again: Notify::new(),
            seen: Mutex::new(Seen {
                new_connections: downtime,
                held_connection: downtime,
                latency: LatencyShift::default(),
            }),
        }
    }

    pub(super) fn seen(&self) -> MutexGuard<'_, Seen> {
        self.seen.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Starts to measure, unless that has happened.
    pub(super) fn start_fault(&self) {
        if !*self.is_faulted.borrow() {
            let mut seen = self.seen();
            seen.new_connections.reset(Instant::now());
            seen.held_connection.reset(Instant::now());
            seen.latency.start_fault();
            self.is_faulted.send_replace(true);
        }
    }

    /// Runs all clients until it is dropped.
    pub(super) async fn run(&self, probe: &SqlProbe) {
        if let Some(mut writes) = probe.writes() {
            writes.max_data_loss = self.settings.max_data_loss;
        }
        let load = self.settings.load.filter(|_| probe.writes().is_some());
        let connections = load.iter().flat_map(|load| {
            let step = Duration::from_secs(1) / load.writes_per_second.max(1);
            (0..load.connections)
                .map(move |index| self.add_load(probe, step * index, step * load.connections))
        });
        tokio::join!(self.reconnect(probe), self.hold(probe), join_all(connections));
    }

    async fn fault(&self) {
        // The sender lives as long as this does.
        self.is_faulted.subscribe().wait_for(|is_faulted| *is_faulted).await.ok();
    }

    async fn connect(&self, probe: &SqlProbe) -> Option<Session> {
        timeout(self.login_timeout, probe.connect()).await.ok()?
    }

    async fn reconnect(&self, probe: &SqlProbe) {
        self.fault().await;
        let mut limit = STALL;
        let mut was_interrupted = false;
        loop {
            let started = Instant::now();
            let mut is_served = false;
            if let Some(mut session) = self.connect(probe).await {
                self.seen().new_connections.send(Instant::now());
                let answer = timeout(limit, probe.serve_client(&mut session)).await;
                limit = if answer.is_err() { (limit * 2).min(MAX_BACKOFF) } else { STALL };
                is_served = answer == Ok(true);
                if is_served {
                    self.seen().new_connections.answer(Instant::now());
                    session.close().await;
                } else {
                    self.seen().new_connections.fail();
                }
            } else {
                self.seen().new_connections.fail();
            }
            was_interrupted |= !is_served || started.elapsed() >= STALL;
            if is_served && std::mem::take(&mut was_interrupted) {
                self.served_again.notify_one();
            }
            sleep_until(started + PACE).await;
        }
    }

    async fn hold(&self, probe: &SqlProbe) {
        let mut session = None;
        let mut opened = Instant::now();
        loop {
            self.renew_before_fault(&mut session, &mut opened).await;
            let started = Instant::now();
            let is_faulted = *self.is_faulted.borrow();
            let on_send = |now| self.seen().held_connection.send(now);
            if self.send_on(&mut session, probe, on_send).await {
                self.seen().held_connection.answer(Instant::now());
            } else {
                self.seen().held_connection.fail();
            }
            tokio::select! {
                () = sleep_until(started + if is_faulted { PACE } else { IDLE_PACE }) => {}
                () = self.fault(), if !is_faulted => {}
            }
        }
    }

    async fn add_load(&self, probe: &SqlProbe, offset: Duration, pace: Duration) {
        sleep(offset).await;
        let mut session = None;
        let mut opened = Instant::now();
        loop {
            self.renew_before_fault(&mut session, &mut opened).await;
            let started = Instant::now();
            let is_served = self.send_on(&mut session, probe, |_| {}).await;
            // A server that is starting should not meet a storm of logins.
            sleep_until(started + if is_served { pace } else { pace.max(IDLE_PACE) }).await;
        }
    }

    /// Before the fault, no client notices a server that waits for its connections to close. So none is held for long.
    async fn renew_before_fault(&self, held: &mut Option<Session>, opened: &mut Instant) {
        let is_due = !*self.is_faulted.borrow() && opened.elapsed() >= IDLE_LIFETIME;
        if let Some(session) = held.take_if(|_| is_due) {
            session.close().await;
            *opened = Instant::now();
        }
    }

    /// Sends one statement on a held connection, which it opens if there is none. Returns whether it
    /// succeeded.
    async fn send_on(
        &self,
        held: &mut Option<Session>,
        probe: &SqlProbe,
        on_send: impl FnOnce(Instant),
    ) -> bool {
        let session = match held.take() {
            Some(session) => Some(session),
            None => self.connect(probe).await,
        };
        let Some(mut session) = session else {
            return false;
        };
        let sent = Instant::now();
        on_send(sent);
        let is_served = tokio::select! {
            biased;
            is_served = probe.serve_client(&mut session) => is_served,
            () = self.overtaken(sent) => false,
        };
        let mut seen = self.seen();
        if is_served || sent.elapsed() > STALL {
            seen.latency.record(sent.elapsed());
        }
        if is_served && seen.new_connections.ongoing(Instant::now()) <= self.settings.patience {
            *held = Some(session);
        }
        is_served
    }

    /// Waits until a statement has stalled, and a later one on a new connection has not.
    async fn overtaken(&self, sent: Instant) {
        sleep_until(sent + STALL).await;
        while !self.seen().new_connections.was_served_after(sent) {
            sleep(PACE / 4).await;
        }
    }
}
