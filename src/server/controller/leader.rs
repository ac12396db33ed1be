//! Leader election on a Lease.
//!
//! Updates carry the `resourceVersion` that was read. Expiry is measured locally, from when this
//! process last saw the Lease change, so clock skew between replicas does not matter. The election
//! only avoids duplicate work: every leader task is safe to run on two replicas at once.

use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

use futures::FutureExt as _;
use k8s_openapi::api::coordination::v1::{Lease, LeaseSpec};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::MicroTime;
use kube::api::{ObjectMeta, PostParams};
use kube::{Api, Client};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout, timeout_at};

use crate::cluster::k8s::{Clock, Task};
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::server::connections::ListenerPhase;

/// A leader-only task. Started on acquiring leadership and cancelled on losing it.
pub type LeaderTask = Box<dyn Fn() -> Task + Send + Sync>;

/// Returns the leader task that calls `run` with a copy of `state`.
pub(crate) fn task<S, F>(state: S, run: impl Fn(S) -> F + Send + Sync + 'static) -> LeaderTask
where
    S: Clone + Send + Sync + 'static,
    F: Future<Output = ()> + Send + 'static,
{
    Box::new(move || Box::pin(run(state.clone())))
}

/// Delay before a failed leader task is restarted.
const RESTART_DELAY: Duration = Duration::from_secs(10);

/// Timing of the leader election.
#[derive(Debug, Clone, Copy)]
pub struct LeaseConfig {
    /// Time after the last renewal before another replica may take over, in whole seconds.
    pub lease: Duration,
    /// Renew deadline: the leader steps down after this long without a renewal. Less than `lease`.
    pub(crate) renewal: Duration,
    /// Interval between attempts to acquire or renew the Lease.
    pub(crate) retry: Duration,
}

impl Default for LeaseConfig {
    fn default() -> Self {
        Self {
            lease: Duration::from_secs(15),
            renewal: Duration::from_secs(10),
            retry: Duration::from_secs(2),
        }
    }
}

/// One replica's part in the leader election.
pub struct LeaderElector {
    leases: Api<Lease>,
    name: String,
    identity: String,
    config: LeaseConfig,
    clock: Clock,
    /// Last observed spec of the Lease, and when it was seen to change.
    observed: Option<(LeaseSpec, Instant)>,
    /// Start time of the last successful renewal.
    last_renewal: Instant,
}

impl LeaderElector {
    /// Creates an elector for the Lease `name` in `namespace`.
    #[must_use]
    pub fn for_lease(
        client: Client,
        namespace: &str,
        name: &str,
        identity: &str,
        config: LeaseConfig,
        clock: Clock,
    ) -> Self {
        Self {
            leases: Api::namespaced(client, namespace),
            name: name.to_owned(),
            identity: identity.to_owned(),
            config,
            clock,
            observed: None,
            last_renewal: Instant::now(),
        }
    }

    /// Runs `tasks` whenever this replica is the leader. Releases the Lease and returns on
    /// shutdown.
    pub async fn run(mut self, tasks: Vec<LeaderTask>, phase: watch::Receiver<ListenerPhase>) {
        let tasks: Vec<Arc<LeaderTask>> = tasks.into_iter().map(Arc::new).collect();
        let shutdown = wait_for_shutdown(phase);
        tokio::pin!(shutdown);
        loop {
            tokio::select! {
                () = &mut shutdown => return,
                () = self.acquire() => tracing::info!(identity = self.identity, "acquired leader Lease"),
            }
            metrics().set(Family::Leader, &[], 1.0);
            let supervised = tasks.iter().map(|task| supervise(Arc::clone(task)));
            let mut running: JoinSet<()> = supervised.collect();
            let shutting_down = tokio::select! {
                () = &mut shutdown => true,
                () = self.renew_until_lost() => false,
            };
            running.shutdown().await;
            metrics().set(Family::Leader, &[], 0.0);
            metrics().clear_leader_gauges();
            if let Err(error) = self.release().await {
                tracing::warn!(error, "failed to release leader Lease");
            }
            tracing::info!(identity = self.identity, "stepped down as holder of the leader Lease");
            if shutting_down {
                return;
            }
        }
    }

    async fn acquire(&mut self) {
        loop {
            match timeout(self.config.renewal, self.try_acquire_or_renew()).await {
                Ok(Ok(true)) => return,
                Ok(Ok(false)) => {}
                Ok(Err(error)) => tracing::debug!(error, "failed to acquire leader Lease"),
                Err(_) => tracing::debug!("timed out acquiring leader Lease"),
            }
            sleep(self.config.retry).await;
        }
    }

    /// Renews the Lease until another replica holds it or the renew deadline passes.
    async fn renew_until_lost(&mut self) {
        loop {
            let deadline = self.last_renewal + self.config.renewal;
            let renewal = async {
                sleep(self.config.retry).await;
                self.try_acquire_or_renew().await
            };
            match timeout_at(deadline, renewal).await {
                Ok(Ok(true)) => {}
                Ok(Ok(false)) => return,
                Ok(Err(error)) => tracing::warn!(error, "failed to renew leader Lease"),
                Err(_) => {
                    tracing::warn!("timed out renewing leader Lease");
                    return;
                }
            }
        }
    }

    /// Acquires or renews the Lease. Returns false while another replica holds it.
    async fn try_acquire_or_renew(&mut self) -> Result<bool, String> {
        let started = Instant::now();
        let found = self.leases.get_opt(&self.name).await;
        let Some(lease) = found.map_err(|error| error.to_string())? else {
            let lease = self.lease(ObjectMeta::default(), &LeaseSpec::default());
            let created = self.leases.create(&PostParams::default(), &lease).await;
            return self.record_write(created, started);
        };
        let spec = lease.spec.unwrap_or_default();
        if self.observed.as_ref().is_none_or(|(observed_spec, _)| *observed_spec != spec) {
            self.observed = Some((spec.clone(), Instant::now()));
        }
        if self.is_held_by_other(&spec) {
            return Ok(false);
        }
        let lease = self.lease(lease.metadata, &spec);
        let params = PostParams::default();
        let replaced = self.leases.replace(&self.name, &params, &lease).await;
        self.record_write(replaced, started)
    }

    fn record_write(
        &mut self,
        response: kube::Result<Lease>,
        started: Instant,
    ) -> Result<bool, String> {
        match response {
            Ok(lease) => {
                self.observed = Some((lease.spec.unwrap_or_default(), started));
                self.last_renewal = started;
                Ok(true)
            }
            // Another replica wrote first. The next attempt reads its update.
            Err(kube::Error::Api(status)) if status.code == 409 => {
                Err("the Lease was modified concurrently".to_owned())
            }
            Err(error) => Err(error.to_string()),
        }
    }

    fn is_held_by_other(&self, spec: &LeaseSpec) -> bool {
        let holder = spec.holder_identity.as_deref().unwrap_or_default();
        if holder.is_empty() || holder == self.identity {
            return false;
        }
        let duration = spec.lease_duration_seconds.unwrap_or_default();
        let duration = Duration::from_secs(u64::try_from(duration).unwrap_or_default());
        let observed_at = self.observed.as_ref().map(|(_, observed_at)| *observed_at);
        observed_at.is_none_or(|observed_at| observed_at.elapsed() < duration)
    }

    /// Builds the Lease with this replica as its holder.
    fn lease(&self, metadata: ObjectMeta, before: &LeaseSpec) -> Lease {
        let now = Some(MicroTime((self.clock)()));
        let held = before.holder_identity.as_ref() == Some(&self.identity);
        let transitions = before.lease_transitions.unwrap_or_default();
        let lease = self.config.lease.as_secs();
        let spec = LeaseSpec {
            holder_identity: Some(self.identity.clone()),
            lease_duration_seconds: Some(i32::try_from(lease).unwrap_or(i32::MAX)),
            acquire_time: if held { before.acquire_time.clone() } else { now.clone() },
            lease_transitions: Some(transitions.saturating_add(i32::from(!held))),
            renew_time: now,
            ..LeaseSpec::default()
        };
        Lease {
            metadata: ObjectMeta { name: Some(self.name.clone()), ..metadata },
            spec: Some(spec),
        }
    }

    /// Releases the Lease, so that other replicas need not wait for it to expire.
    async fn release(&mut self) -> Result<(), String> {
        let release = async {
            let lease = self.leases.get(&self.name).await?;
            let spec = lease.spec.unwrap_or_default();
            if spec.holder_identity.as_ref() != Some(&self.identity) {
                return Ok(());
            }
            let mut vacated = self.lease(lease.metadata, &spec);
            if let Some(spec) = &mut vacated.spec {
                spec.holder_identity = Some(String::new());
                spec.lease_duration_seconds = Some(1);
            }
            let params = PostParams::default();
            let replaced = self.leases.replace(&self.name, &params, &vacated);
            replaced.await.map(drop)
        };
        let released = timeout(self.config.retry, release).await;
        let released = released.map_err(|_| "request timed out".to_owned())?;
        released.map_err(|error: kube::Error| error.to_string())
    }
}

/// Runs a task for as long as this replica is the leader. A task that exits has failed and is
/// restarted after a delay. The other tasks keep running meanwhile, most importantly the one that
/// ends faults.
async fn supervise(task: Arc<LeaderTask>) {
    loop {
        let done = AssertUnwindSafe(async { task().await }).catch_unwind();
        let failed = done.await.is_err();
        tracing::error!(failed, "leader task exited unexpectedly, restarting");
        sleep(RESTART_DELAY).await;
    }
}

/// Waits until the process starts to shut down.
async fn wait_for_shutdown(mut phase: watch::Receiver<ListenerPhase>) {
    // A dropped sender also means shutdown.
    let _ = phase.wait_for(|phase| *phase > ListenerPhase::Serving).await;
}

/// Returns a holder identity that is unique to this process.
#[must_use]
pub(crate) fn identity(host: &str, clock: &Clock) -> Arc<str> {
    let pid = std::process::id();
    let nanos = clock().as_nanosecond();
    format!("{host}-{pid:x}-{nanos:x}").into()
}
