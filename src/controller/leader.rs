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

use crate::k8s::{Clock, Task};
use crate::telemetry::metrics::{Family, metrics};
use crate::webhook::listener::Phase;

/// A leader-only task. Started on acquiring leadership and cancelled on losing it.
pub type Duty = Box<dyn Fn() -> Task + Send + Sync>;

/// Delay before a failed leader task is restarted.
const AGAIN: Duration = Duration::from_secs(10);

/// Timing of the leader election.
#[derive(Debug, Clone, Copy)]
pub struct Terms {
    /// Time after the last renewal before another replica may take over, in whole seconds.
    pub lease: Duration,
    /// Renew deadline: the leader steps down after this long without a renewal. Less than `lease`.
    pub renewal: Duration,
    /// Interval between attempts to acquire or renew the Lease.
    pub retry: Duration,
}

impl Default for Terms {
    fn default() -> Self {
        Self {
            lease: Duration::from_secs(15),
            renewal: Duration::from_secs(10),
            retry: Duration::from_secs(2),
        }
    }
}

/// One replica's part in the leader election.
pub struct Candidate {
    leases: Api<Lease>,
    name: String,
    identity: String,
    terms: Terms,
    now: Clock,
    /// Last observed spec of the Lease, and when it was seen to change.
    observed: Option<(LeaseSpec, Instant)>,
    /// Start time of the last successful renewal.
    renewed: Instant,
}

impl Candidate {
    /// Creates an elector for the Lease `name` in `namespace`.
    #[must_use]
    pub fn new(
        (client, namespace): (Client, &str),
        (name, identity): (&str, &str),
        terms: Terms,
        now: Clock,
    ) -> Self {
        Self {
            leases: Api::namespaced(client, namespace),
            name: name.to_owned(),
            identity: identity.to_owned(),
            terms,
            now,
            observed: None,
            renewed: Instant::now(),
        }
    }

    /// Runs `tasks` whenever this replica is the leader. Releases the Lease and returns on
    /// shutdown.
    pub async fn lead(mut self, duties: Vec<Duty>, phase: watch::Receiver<Phase>) {
        let duties: Vec<Arc<Duty>> = duties.into_iter().map(Arc::new).collect();
        let leaving = leaving(phase);
        tokio::pin!(leaving);
        loop {
            tokio::select! {
                () = &mut leaving => return,
                () = self.gain() => tracing::info!(identity = self.identity, "acquired leader Lease"),
            }
            metrics().set(Family::Leader, &[], 1.0);
            let each = duties.iter().map(|duty| go_on(Arc::clone(duty)));
            let mut work: JoinSet<()> = each.collect();
            let ending = tokio::select! {
                () = &mut leaving => true,
                () = self.keep() => false,
            };
            work.shutdown().await;
            metrics().set(Family::Leader, &[], 0.0);
            metrics().follow();
            if let Err(error) = self.release().await {
                tracing::warn!(error, "failed to release leader Lease");
            }
            tracing::info!(
                identity = self.identity,
                "stepped down as holder of the leader Lease"
            );
            if ending {
                return;
            }
        }
    }

    async fn gain(&mut self) {
        loop {
            match timeout(self.terms.renewal, self.attempt()).await {
                Ok(Ok(true)) => return,
                Ok(Ok(false)) => {}
                Ok(Err(error)) => tracing::debug!(error, "failed to acquire leader Lease"),
                Err(_) => tracing::debug!("timed out acquiring leader Lease"),
            }
            sleep(self.terms.retry).await;
        }
    }

    /// Renews the Lease until another replica holds it or the renew deadline passes.
    async fn keep(&mut self) {
        loop {
            let end = self.renewed + self.terms.renewal;
            let renewal = async {
                sleep(self.terms.retry).await;
                self.attempt().await
            };
            match timeout_at(end, renewal).await {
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
    async fn attempt(&mut self) -> Result<bool, String> {
        let begun = Instant::now();
        let found = self.leases.get_opt(&self.name).await;
        let Some(lease) = found.map_err(|error| error.to_string())? else {
            let lease = self.lease(ObjectMeta::default(), &LeaseSpec::default());
            let made = self.leases.create(&PostParams::default(), &lease).await;
            return self.taken(made, begun);
        };
        let spec = lease.spec.unwrap_or_default();
        if self.observed.as_ref().is_none_or(|(seen, _)| *seen != spec) {
            self.observed = Some((spec.clone(), Instant::now()));
        }
        if self.is_anothers(&spec) {
            return Ok(false);
        }
        let (lease, params) = (self.lease(lease.metadata, &spec), PostParams::default());
        let replaced = self.leases.replace(&self.name, &params, &lease).await;
        self.taken(replaced, begun)
    }

    fn taken(&mut self, answer: kube::Result<Lease>, begun: Instant) -> Result<bool, String> {
        match answer {
            Ok(lease) => {
                self.observed = Some((lease.spec.unwrap_or_default(), begun));
                self.renewed = begun;
                Ok(true)
            }
            // Another replica wrote first. The next attempt reads its update.
            Err(kube::Error::Api(status)) if status.code == 409 => {
                Err("the Lease was modified concurrently".to_owned())
            }
            Err(error) => Err(error.to_string()),
        }
    }

    fn is_anothers(&self, spec: &LeaseSpec) -> bool {
        let holder = spec.holder_identity.as_deref().unwrap_or_default();
        if holder.is_empty() || holder == self.identity {
            return false;
        }
        let lasts = spec.lease_duration_seconds.unwrap_or_default();
        let lasts = Duration::from_secs(u64::try_from(lasts).unwrap_or_default());
        let seen = self.observed.as_ref().map(|(_, seen)| *seen);
        seen.is_none_or(|seen| seen.elapsed() < lasts)
    }

    /// Builds the Lease with this replica as its holder.
    fn lease(&self, metadata: ObjectMeta, before: &LeaseSpec) -> Lease {
        let now = Some(MicroTime((self.now)()));
        let held = before.holder_identity.as_ref() == Some(&self.identity);
        let transitions = before.lease_transitions.unwrap_or_default();
        let lease = self.terms.lease.as_secs();
        let spec = LeaseSpec {
            holder_identity: Some(self.identity.clone()),
            lease_duration_seconds: Some(i32::try_from(lease).unwrap_or(i32::MAX)),
            acquire_time: if held {
                before.acquire_time.clone()
            } else {
                now.clone()
            },
            lease_transitions: Some(transitions.saturating_add(i32::from(!held))),
            renew_time: now,
            ..LeaseSpec::default()
        };
        Lease {
            metadata: ObjectMeta {
                name: Some(self.name.clone()),
                ..metadata
            },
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
            let mut given = self.lease(lease.metadata, &spec);
            if let Some(spec) = &mut given.spec {
                spec.holder_identity = Some(String::new());
                spec.lease_duration_seconds = Some(1);
            }
            let params = PostParams::default();
            let replaced = self.leases.replace(&self.name, &params, &given);
            replaced.await.map(drop)
        };
        let released = timeout(self.terms.retry, release).await;
        let released = released.map_err(|_| "request timed out".to_owned())?;
        released.map_err(|error: kube::Error| error.to_string())
    }
}

/// Runs a task for as long as this replica is the leader. A task that exits has failed and is
/// restarted after a delay. The other tasks keep running meanwhile, most importantly the one that
/// ends faults.
async fn go_on(duty: Arc<Duty>) {
    loop {
        let done = AssertUnwindSafe(async { duty().await }).catch_unwind();
        let failed = done.await.is_err();
        tracing::error!(failed, "leader task exited unexpectedly, restarting");
        sleep(AGAIN).await;
    }
}

/// Waits until the process starts to shut down.
async fn leaving(mut phase: watch::Receiver<Phase>) {
    // A dropped sender also means shutdown.
    let _ = phase.wait_for(|phase| *phase > Phase::Serving).await;
}

/// Returns a holder identity that is unique to this process.
#[must_use]
pub fn identity(host: &str, now: &Clock) -> Arc<str> {
    let (process, instant) = (std::process::id(), now().as_nanosecond());
    format!("{host}-{process:x}-{instant:x}").into()
}
