//! Samples the replication state of all members in the background, with the logins of a run's SQL
//! probes.
//!
//! Each sample opens its own session. One that stayed open would delay the shutdown of a server,
//! and so change the experiment.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use futures::future::join_all;
use jiff::Timestamp;
use tokio::sync::Notify;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep_until, timeout};

use super::latency::LatencyShift;
use super::secrets::{Cached, Credentials, SecretReader};
use super::session::{Session, SqlError};
use super::{mysql_state, postgres_state};
use crate::api::experiment::probe::SqlEngine;
use crate::api::experiment::status::PinnedPod;
use crate::cluster::k8s::Clock;
use crate::run::observed::{Member, RunSubject};
use crate::run::replication::{
    FaultEffect, History, Link, ReplicationHealth, Round, Sample, ServerState, assess,
    fault_effect, is_same_process,
};
use crate::run::sql_endpoint::SqlEndpoint;

/// Time between the starts of two rounds.
const INTERVAL: Duration = Duration::from_secs(1);
/// Timeout of one login and its queries.
const TIMEOUT: Duration = Duration::from_secs(2);
/// Maximum number of logins that are tried on a member.
const MAX_LOGINS: usize = 3;
/// Maximum number of members that are sampled.
const MAX_MEMBERS: usize = 32;
/// Maximum pause for a member that has never been read. MySQL blocks a host after 100 failed
/// handshakes in a row.
const MAX_UNREAD_PAUSE: Duration = Duration::from_mins(2);
/// Maximum pause for a member that rejects logins, or accepts them and hangs.
const MAX_PAUSE: Duration = Duration::from_secs(8);

/// Time that a fault must add to a login and its queries, besides doubling it.
const ADDED_LATENCY: Duration = Duration::from_millis(50);

/// Handle of the background task. Dropping it stops the task.
pub(super) struct ReplicationMonitor {
    shared: Arc<Shared>,
    task: JoinHandle<()>,
}

struct Shared {
    origin: Instant,
    wake: Notify,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    members: Vec<Member>,
    history: History,
    /// Start of the latest round.
    sampled_at: Option<Timestamp>,
    /// Time that reading each member has taken, by name.
    latencies: BTreeMap<String, LatencyShift>,
}

/// The login of one SQL probe.
struct Login {
    endpoint: SqlEndpoint,
    credentials: Cached<Credentials>,
    /// Recent failures, by member name.
    failures: Mutex<BTreeMap<String, Failure>>,
}

/// Consecutive failures of a login on one member.
#[derive(Clone)]
struct Failure {
    member: Member,
    message: String,
    pause: Duration,
    retry_at: Instant,
}

impl ReplicationMonitor {
    /// Starts to sample `members`. Endpoints are tried in order.
    pub(super) fn start(
        endpoints: &[SqlEndpoint],
        members: &[Member],
        secrets: SecretReader,
        now: Clock,
    ) -> Self {
        let shared = Arc::new(Shared {
            origin: Instant::now(),
            wake: Notify::new(),
            state: Mutex::new(State { members: members.to_vec(), ..State::default() }),
        });
        let logins = endpoints.iter().take(MAX_LOGINS).map(|it| Login {
            endpoint: it.clone(),
            credentials: Cached::default(),
            failures: Mutex::default(),
        });
        let sampling = sample_forever(Arc::clone(&shared), logins.collect(), secrets, now);
        let task = tokio::spawn(sampling);
        Self { shared, task }
    }

    /// Returns the current health, and samples at once if a member has changed.
    pub(super) fn health(&self, subject: &RunSubject) -> ReplicationHealth {
        let mut state = self.shared.state();
        let is_known = |it: &Member| state.members.iter().any(|was| is_same_process(was, it));
        if !subject.members.iter().all(is_known) {
            self.shared.wake.notify_one();
        }
        state.members.clone_from(&subject.members);
        let health = assess(&state.history, subject, self.shared.origin.elapsed());
        ReplicationHealth { sampled_at: state.sampled_at.filter(|_| !health.sampling), ..health }
    }

    /// Notes that the fault may be in effect from now on.
    pub(super) fn start_fault(&self) {
        let mut state = self.shared.state();
        state.history.close_baseline();
        state.latencies.values_mut().for_each(LatencyShift::start_fault);
    }

    pub(super) fn has_read(&self, name: &str) -> bool {
        self.shared.state().history.has_answered(name)
    }

    pub(super) fn add_answered<'n>(&self, names: impl IntoIterator<Item = &'n str>) {
        self.shared.state().history.add_answered(names);
    }

    pub(super) fn effect(
        &self,
        targets: &[PinnedPod],
        active_for: Duration,
    ) -> Option<FaultEffect> {
        fault_effect(&self.shared.state().history, targets, active_for)
    }

    /// Describes a target that answers much more slowly than before the fault.
    pub(super) fn slowdown(&self, targets: &[PinnedPod]) -> Option<String> {
        let state = self.shared.state();
        targets.iter().find_map(|target| {
            let change = state.latencies.get(&target.name)?.slowdown(ADDED_LATENCY)?;
            Some(format!("the median time to read {} {change}", target.name))
        })
    }

    /// Discards the current result and samples at once.
    pub(super) fn reset(&self) {
        let now = self.shared.origin.elapsed();
        self.shared.state().history.invalidate(now);
        self.shared.wake.notify_one();
    }
}

impl Drop for ReplicationMonitor {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Shared {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn sample_forever(
    shared: Arc<Shared>,
    logins: Vec<Login>,
    secrets: SecretReader,
    now: Clock,
) {
    loop {
        let loading = logins.iter().map(|it| async {
            let read = secrets.read_credentials(&it.endpoint.login);
            it.credentials.get_or_refresh(read).await
        });
        let credentials = join_all(loading).await;
        let started = Instant::now();
        let sampled_at = now();
        let members = shared.state().members.clone();
        let samples = members.into_iter().enumerate().map(|(index, member)| {
            let was_read = shared.state().history.has_answered(&member.name);
            let logins = &logins;
            let credentials = &credentials;
            let shared = &shared;
            async move {
                let state = if index < MAX_MEMBERS {
                    read_member(logins, credentials, &member, was_read).await
                } else {
                    Err(format!("only {MAX_MEMBERS} members are read"))
                };
                if state.is_ok() {
                    let latencies = &mut shared.state().latencies;
                    latencies.entry(member.name.clone()).or_default().record(started.elapsed());
                }
                Sample { member, state }
            }
        });
        let samples = join_all(samples).await;
        {
            let mut state = shared.state();
            state.sampled_at = Some(sampled_at);
            state.history.record(Round {
                started: started.duration_since(shared.origin),
                finished: shared.origin.elapsed(),
                samples,
            });
        }
        tokio::select! {
            () = sleep_until(started + INTERVAL) => {}
            () = shared.wake.notified() => {}
        }
    }
}

/// Tries each login until one shows everything. Otherwise returns the most informative result.
async fn read_member(
    logins: &[Login],
    credentials: &[Result<Arc<Credentials>, String>],
    member: &Member,
    was_read: bool,
) -> Result<ServerState, String> {
    if member.ip.is_empty() {
        return Err("its pod has no IP address".to_owned());
    }
    let mut results = Vec::new();
    for (login, credentials) in logins.iter().zip(credentials) {
        let result = match credentials {
            Ok(credentials) => login.read(credentials, member, was_read).await,
            Err(error) => Err(error.clone()),
        };
        match result {
            Ok(state) if !matches!(state.link, Link::NeedsGrant(_)) => return Ok(state),
            partial => results.push(partial),
        }
    }
    let best = results.into_iter().min_by_key(Result::is_err);
    best.unwrap_or_else(|| Err("the run has no SQL probe".to_owned()))
}

impl Login {
    fn failures(&self) -> MutexGuard<'_, BTreeMap<String, Failure>> {
        self.failures.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Reads a member, or repeats the last error if it is too early to try again.
    async fn read(
        &self,
        credentials: &Credentials,
        member: &Member,
        was_read: bool,
    ) -> Result<ServerState, String> {
        let last = self.failures().get(&member.name).cloned();
        let last = last.filter(|it| is_same_process(&it.member, member));
        if let Some(last) = last.as_ref().filter(|it| Instant::now() < it.retry_at) {
            return Err(last.message.clone());
        }
        let port = self.endpoint.member_port.unwrap_or(self.endpoint.port);
        let endpoint = SqlEndpoint { host: member.ip.clone(), port, ..self.endpoint.clone() };
        let mut is_open = false;
        let result = timeout(TIMEOUT, query(&endpoint, credentials, &mut is_open)).await;
        let error = match result {
            Ok(Ok(state)) => {
                self.failures().remove(&member.name);
                return Ok(state);
            }
            Ok(Err(error)) => error,
            Err(_) => SqlError::new(format!("timed out after {}s", TIMEOUT.as_secs())),
        };
        if error.auth_failed {
            self.credentials.expire_soon();
        }
        let max_pause = match (was_read, is_open || error.auth_failed) {
            (false, _) => MAX_UNREAD_PAUSE,
            (true, true) => MAX_PAUSE,
            (true, false) => Duration::ZERO,
        };
        let doubled = last.map(|it| it.pause.saturating_mul(2));
        let pause = doubled.unwrap_or_default().max(INTERVAL / 2).min(max_pause);
        let reason = credentials.redact(&error.message);
        let message = format!("failed to query port {port}: {reason}");
        let failure = Failure {
            member: member.clone(),
            message: message.clone(),
            pause,
            retry_at: Instant::now() + pause,
        };
        self.failures().insert(member.name.clone(), failure);
        Err(message)
    }
}

async fn query(
    endpoint: &SqlEndpoint,
    credentials: &Credentials,
    is_open: &mut bool,
) -> Result<ServerState, SqlError> {
    let mut session = Session::open(endpoint, credentials).await?;
    *is_open = true;
    let state = match endpoint.engine {
        SqlEngine::PostgreSQL => postgres_state::read(&mut session).await,
        SqlEngine::MySQL => mysql_state::read(&mut session).await,
    };
    session.close().await;
    state
}
