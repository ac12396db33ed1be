//! Leader election: there is at most one leader at a time, regardless of clock skew.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use firebreak::cluster::k8s::Clock;
use firebreak::server::connections::ListenerPhase;
use firebreak::server::controller::leader::{LeaderElector, LeaderTask, LeaseConfig};
use jiff::{SignedDuration, Timestamp};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{Instant, sleep};

use crate::support::fake_api::{Action, FakeApi};

const LEASE: &str = "/apis/coordination.k8s.io/v1/namespaces/firebreak/leases/firebreak";

/// Returns a clock that follows the test's virtual time, offset by `skew`.
pub(crate) fn clock(skew: SignedDuration) -> Clock {
    let started = Instant::now();
    let start = "2026-11-21T12:00:00Z".parse::<Timestamp>();
    let start = start.unwrap() + skew;
    Arc::new(move || start + started.elapsed())
}

/// Current and peak number of concurrent leaders.
#[derive(Clone, Default)]
struct LeaderCount {
    current: Arc<AtomicUsize>,
    peak: Arc<AtomicUsize>,
}

/// Counts as one leader until dropped.
struct LeaderGuard(LeaderCount);

impl LeaderCount {
    fn enter(&self) -> LeaderGuard {
        let current = self.current.fetch_add(1, Ordering::SeqCst) + 1;
        self.peak.fetch_max(current, Ordering::SeqCst);
        LeaderGuard(self.clone())
    }

    fn count(&self) -> usize {
        self.current.load(Ordering::SeqCst)
    }
}

impl Drop for LeaderGuard {
    fn drop(&mut self) {
        self.0.current.fetch_sub(1, Ordering::SeqCst);
    }
}

struct Replica {
    phase: watch::Sender<ListenerPhase>,
    task: JoinHandle<()>,
    leaders: LeaderCount,
}

/// Starts a candidate replica whose clock is skewed by `minutes`.
fn start_replica(api: &FakeApi, name: &str, minutes: i64, all: &LeaderCount) -> Replica {
    let (phase, phases) = watch::channel(ListenerPhase::Serving);
    let now = clock(SignedDuration::from_mins(minutes));
    let candidate = LeaderElector::for_lease(
        api.client(),
        "firebreak",
        "firebreak",
        name,
        LeaseConfig::default(),
        now,
    );
    let all = all.clone();
    let leaders = LeaderCount::default();
    let own = leaders.clone();
    let leader_task: LeaderTask = Box::new(move || {
        let guards = [all.enter(), own.enter()];
        Box::pin(async move {
            let _guards = guards;
            std::future::pending::<()>().await;
        })
    });
    Replica { phase, task: tokio::spawn(candidate.run(vec![leader_task], phases)), leaders }
}

async fn wait_until(condition: impl Fn() -> bool) -> Duration {
    let started = Instant::now();
    while !condition() {
        assert!(started.elapsed() < Duration::from_mins(10), "timed out waiting for the condition");
        sleep(Duration::from_millis(100)).await;
    }
    started.elapsed()
}

#[tokio::test(start_paused = true)]
async fn expired_lease_is_taken_over_despite_clock_skew() {
    for minutes in [-5, 0, 5] {
        let api = FakeApi::default();
        let all = LeaderCount::default();
        let first = start_replica(&api, "first", 0, &all);
        wait_until(|| first.leaders.count() == 1).await;
        let second = start_replica(&api, "second", minutes, &all);
        sleep(Duration::from_mins(5)).await;
        assert_eq!(second.leaders.count(), 0, "{minutes}");
        // The leader crashes without releasing the Lease.
        first.task.abort();
        let elapsed = wait_until(|| second.leaders.count() == 1).await;
        assert!(elapsed >= Duration::from_secs(12), "{minutes}: {elapsed:?}");
        assert!(elapsed <= Duration::from_secs(18), "{minutes}: {elapsed:?}");
        assert_eq!(all.peak.load(Ordering::SeqCst), 1);
        let lease = api.get(LEASE).unwrap();
        assert_eq!(lease["spec"]["holderIdentity"], "second");
        assert_eq!(lease["spec"]["leaseTransitions"], 2);
    }
}

#[tokio::test(start_paused = true)]
async fn lease_is_released_on_shutdown() {
    let api = FakeApi::default();
    let all = LeaderCount::default();
    let first = start_replica(&api, "first", 0, &all);
    wait_until(|| first.leaders.count() == 1).await;
    let second = start_replica(&api, "second", 5, &all);
    sleep(Duration::from_secs(30)).await;
    first.phase.send_replace(ListenerPhase::Leaving);
    let elapsed = wait_until(|| second.leaders.count() == 1).await;
    assert!(elapsed <= Duration::from_secs(3), "{elapsed:?}");
    first.task.await.unwrap();
    assert_eq!(all.peak.load(Ordering::SeqCst), 1);
}

#[tokio::test(start_paused = true)]
async fn leader_that_cannot_renew_steps_down_before_the_lease_expires() {
    let api = FakeApi::default();
    let all = LeaderCount::default();
    let first = start_replica(&api, "first", 0, &all);
    wait_until(|| first.leaders.count() == 1).await;
    sleep(Duration::from_mins(1)).await;
    let unresponsive = api.on(|_| true, Action::Hang);
    let elapsed = wait_until(|| first.leaders.count() == 0).await;
    assert!(elapsed < LeaseConfig::default().lease, "{elapsed:?}");
    sleep(Duration::from_mins(1)).await;
    unresponsive.remove();
    wait_until(|| first.leaders.count() == 1).await;
}

#[tokio::test(start_paused = true)]
async fn failed_leader_task_restarts_without_affecting_others() {
    let api = FakeApi::default();
    let [failed, started] = [0, 0].map(|it| Arc::new(AtomicUsize::new(it)));
    let failures = Arc::clone(&failed);
    let starts = Arc::clone(&started);
    let failing_task: LeaderTask = Box::new(move || {
        let before = failures.fetch_add(1, Ordering::SeqCst);
        Box::pin(async move { assert!(before > 1000, "intentional panic") })
    });
    let healthy_task: LeaderTask = Box::new(move || {
        starts.fetch_add(1, Ordering::SeqCst);
        Box::pin(std::future::pending::<()>())
    });
    let (_serving, phases) = watch::channel(ListenerPhase::Serving);
    let now = clock(SignedDuration::ZERO);
    let candidate = LeaderElector::for_lease(
        api.client(),
        "firebreak",
        "firebreak",
        "first",
        LeaseConfig::default(),
        now,
    );
    tokio::spawn(candidate.run(vec![failing_task, healthy_task], phases));
    sleep(Duration::from_mins(5)).await;
    let tries = failed.load(Ordering::SeqCst);
    assert!((10..60).contains(&tries), "{tries}");
    assert_eq!(started.load(Ordering::SeqCst), 1);
    assert_eq!(api.get(LEASE).unwrap()["spec"]["leaseTransitions"], 1);
}

#[tokio::test(start_paused = true)]
async fn one_of_many_concurrent_candidates_is_elected() {
    let api = FakeApi::default();
    let all = LeaderCount::default();
    let names: Vec<String> = (0..8).map(|number| format!("replica-{number}")).collect();
    let replicas: Vec<Replica> =
        names.iter().map(|name| start_replica(&api, name, 0, &all)).collect();
    wait_until(|| all.count() == 1).await;
    for replica in &replicas {
        sleep(Duration::from_secs(20)).await;
        assert_eq!(all.count(), 1);
        replica.phase.send_replace(ListenerPhase::Leaving);
    }
    assert_eq!(all.peak.load(Ordering::SeqCst), 1);
}
