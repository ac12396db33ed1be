//! Interleaves every kind of removal on an etcd, with two replicas whose caches lag. The model in
//! `cluster` counts the votes by itself.

mod cluster;

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use firebreak::admit::view::{View, judge_with_reservations};
use firebreak::cluster::k8s::ledger_store::{LedgerStore, VersionedLedger};
use firebreak::guard::judge::{Decision, Verdict};
use firebreak::guard::ledger::{Reservation, settle};
use firebreak::model::inventory::Inventory;
use firebreak::server::webhook::reservations::{JudgedRequest, Ledgers};
use serde_json::json;

use super::reservations::MemoryStore;
use crate::support::objects::blast_radius_policy;
use crate::support::seeds::{cases, seeds};
use crate::support::world::World;
use cluster::{Action, Claims, Cluster, time_of};

/// The most seconds by which a cache is behind.
const MAX_LAG: usize = 6;
/// The most seconds for which another webhook holds an eviction.
const MAX_DELAY: usize = 10;

struct Simulation {
    rng: fastrand::Rng,
    cluster: Cluster,
    /// The cluster at each second so far.
    history: Vec<View>,
    store: Arc<MemoryStore>,
    replicas: [Ledgers; 2],
    /// The second that each replica's cache shows.
    seen: [usize; 2],
    /// Admitted actions, by the second in which the API server carries them out.
    pending: Vec<(usize, Action)>,
    log: Vec<String>,
}

impl Simulation {
    fn new(seed: u64) -> Self {
        let mut rng = fastrand::Rng::with_seed(seed);
        let cluster = Cluster::new(rng.choice([3, 5]).unwrap(), rng.bool());
        Self::of(cluster, rng, seed)
    }

    /// Returns that of a seed, whose members leave no claims.
    fn without_kept_claims(seed: u64) -> Self {
        let Self { mut cluster, mut rng, .. } = Self::new(seed);
        cluster.claims = rng.choice([Claims::DeletedWhenScaled, Claims::None]).unwrap();
        Self::of(cluster, rng, seed)
    }

    fn of(cluster: Cluster, rng: fastrand::Rng, seed: u64) -> Self {
        let store = Arc::new(MemoryStore::default());
        let replicas = [(); 2].map(|()| Ledgers::new(store.clone()));

        let log = vec![format!("seed {seed}")];
        let mut simulation = Self {
            rng,
            cluster,
            history: Vec::new(),
            store,
            replicas,
            seen: [0; 2],
            pending: Vec::new(),
            log,
        };
        simulation.record();
        simulation
    }

    fn record(&mut self) {
        let policies = if let Some(first) = self.history.first() {
            Arc::clone(&first.policies)
        } else {
            let spec =
                json!({"drains": {}, "updates": {}, "limits": {"database": {"quorum": "Keep"}}});
            Arc::new(World::new([blast_radius_policy("keep", &spec)]).policies())
        };
        self.history
            .push(View { inventory: Arc::new(self.cluster.world().live_inventory()), policies });
    }

    /// Lets a second pass.
    async fn step(&mut self) {
        tokio::time::advance(Duration::from_secs(1)).await;
        let second = self.history.len();

        for (_, action) in self.pending.extract_if(.., |(due, _)| *due <= second) {
            self.cluster.carry_out(action);
        }
        self.cluster.step(&mut self.rng);
        self.record();

        for seen in &mut self.seen {
            if self.rng.bool() {
                *seen = second;
            }
            *seen = second.saturating_sub(MAX_LAG).max(*seen);
        }

        for (name, stored) in self.store.all().await.unwrap() {
            let age = |reservation: &Reservation| {
                time_of(second).duration_since(reservation.since.parse().unwrap()).unsigned_abs()
            };
            let ledger = settle(&stored.ledger, &self.history[self.seen[0]].inventory, age);
            self.store.write(&name, &VersionedLedger { ledger, ..stored }).await.unwrap();
        }
    }

    /// Returns the verdict of one of the replicas, unless that asks for a retry.
    async fn ask(&mut self, action: Action) -> Option<Verdict> {
        let replica = self.rng.usize(..2);
        let view = &self.history[self.seen[replica]];

        // The webhook reads the pod that is being removed or edited, and waits until its cache has that.
        if let Action::Evict(ordinal) | Action::Delete(ordinal) | Action::Edit(ordinal) = action
            && self.cluster.is_ready(ordinal)
            && !shows_present_pod(&view.inventory, &self.history[self.seen[replica]..], ordinal)
        {
            return None;
        }

        let request = self.cluster.request(action)?;
        // A replica tells its own reservation from that of an equal request by their times.
        let order = Duration::from_nanos(self.log.len().try_into().unwrap());
        let now = time_of(self.history.len() - 1) + order;
        let verdict = judge_with_reservations(view, &request, now, &[]);
        let judged =
            JudgedRequest { instead: None, view, request: &request, verdict: &verdict, now };
        let verdict = self.replicas[replica].admit(judged).await;

        self.log.push(format!(
            "{now} as of {}: {action:?}: {:?} {:?}",
            self.seen[replica], verdict.decision, verdict.warnings
        ));
        Some(verdict)
    }

    fn assert_quorum(&self) {
        assert!(self.cluster.has_quorum(), "{}\n{:?}", self.log.join("\n"), self.cluster);
    }
}

/// Whether the pod is Ready in a cache, and has been so ever since.
fn shows_present_pod(cached: &Inventory, since: &[View], ordinal: usize) -> bool {
    let is_healthy = |inventory: &Inventory| {
        let pod = inventory.find_pod("kv", &format!("etcd-{ordinal}"));
        pod.is_some_and(|pod| inventory.pod(pod).healthy)
    };
    is_healthy(cached) && since.iter().all(|view| is_healthy(&view.inventory))
}

/// Whether a verdict admits a request without announcing an outage. A database without a spare member gets only a warning.
fn is_called_safe(verdict: &Verdict) -> bool {
    verdict.decision == Decision::Allow
        && verdict.warnings.iter().all(|warning| !warning.plain().contains("no quorum"))
}

/// Carries a request out if it is called safe, and then counts it by its kind.
async fn send_random_request(simulation: &mut Simulation, admitted: &mut BTreeMap<&str, usize>) {
    let action = simulation.cluster.random_action(&mut simulation.rng);
    if !simulation.ask(action).await.is_some_and(|verdict| is_called_safe(&verdict)) {
        return;
    }

    *admitted.entry(action.kind()).or_default() += 1;

    // No webhook can keep a rollout from going on when a member recovers while its eviction is held up.
    // The manual names that limit.
    let may_be_held =
        matches!(action, Action::Evict(ordinal) if simulation.cluster.is_ready(ordinal));
    if may_be_held && simulation.rng.bool() {
        let due = simulation.history.len() + simulation.rng.usize(..MAX_DELAY);
        simulation.pending.push((due, action));
    } else {
        simulation.cluster.carry_out(action);
    }
}

/// Asks to evict each of these members, and keeps those that are denied.
async fn retry_evictions(simulation: &mut Simulation, waiting: &mut Vec<usize>) {
    for ordinal in waiting.clone() {
        let verdict = simulation.ask(Action::Evict(ordinal)).await;
        if verdict.is_some_and(|verdict| verdict.decision != Decision::Deny) {
            simulation.cluster.carry_out(Action::Evict(ordinal));
            waiting.retain(|other| *other != ordinal);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn no_admitted_sequence_takes_the_quorum() {
    assert_random_requests_keep_the_quorum(Simulation::new).await;
}

#[tokio::test(start_paused = true)]
async fn no_admitted_sequence_takes_the_quorum_of_members_that_leave_no_claims() {
    assert_random_requests_keep_the_quorum(Simulation::without_kept_claims).await;
}

#[tokio::test(start_paused = true)]
async fn members_that_left_no_claims_count_after_their_pods_are_gone() {
    for claims in [Claims::DeletedWhenScaled, Claims::None] {
        let mut cluster = Cluster::new(5, true);
        cluster.claims = claims;
        let mut simulation = Simulation::of(cluster, fastrand::Rng::with_seed(1), 1);

        for _ in 0..2 {
            let verdict = simulation.ask(Action::ScaleDown).await.unwrap();
            assert_eq!(verdict.decision, Decision::Allow, "{claims:?}");
            simulation.cluster.carry_out(Action::ScaleDown);

            // This is longer than any removal is reserved.
            for _ in 0..120 {
                simulation.step().await;
            }
        }

        for action in [Action::ScaleDown, Action::Evict(0), Action::Restart] {
            let verdict = simulation.ask(action).await.unwrap();
            assert!(!is_called_safe(&verdict), "{claims:?}: {action:?}");
        }
    }
}

async fn assert_random_requests_keep_the_quorum(simulation_of: fn(u64) -> Simulation) {
    let mut admitted = BTreeMap::<&str, usize>::new();

    for seed in seeds((cases() / 5).clamp(40, 2_000)) {
        let mut simulation = simulation_of(seed);
        for _ in 0..90 {
            // Requests come in bursts, between which the database can recover.
            let burst = if simulation.rng.u8(..8) == 0 { 3 } else { 0 };
            for _ in 0..burst {
                send_random_request(&mut simulation, &mut admitted).await;
            }

            simulation.step().await;
            simulation.assert_quorum();
        }
    }

    // A guard that denied everything would keep the quorum too.
    assert_eq!(admitted.len(), Action::KINDS, "{admitted:?}");
    assert!(admitted.values().all(|count| *count >= 5), "{admitted:?}");
}

#[tokio::test(start_paused = true)]
async fn first_member_of_a_rollout_is_not_evicted_while_it_runs() {
    let mut simulation = Simulation::new(1);
    let first = simulation.cluster.size() - 1;

    let rollout = simulation.ask(Action::Restart).await.unwrap();
    assert_eq!(rollout.decision, Decision::Allow);

    let eviction = simulation.ask(Action::Evict(first)).await.unwrap();
    assert_eq!(eviction.decision, Decision::Deny);
    assert!(eviction.violations[0].message.contains("a rollout is about to restart this member"));
}

#[tokio::test(start_paused = true)]
async fn eviction_that_another_has_overtaken_still_counts_for_the_replacement() {
    let mut simulation = Simulation::of(Cluster::new(3, false), fastrand::Rng::with_seed(1), 1);

    // Another webhook holds the first eviction up, and the second is carried out.
    for _ in 0..2 {
        let verdict = simulation.ask(Action::Evict(1)).await.unwrap();
        assert_eq!(verdict.decision, Decision::Allow);
    }
    simulation.cluster.carry_out(Action::Evict(1));

    // By now the replacement is Ready in every cache.
    for _ in 0..20 {
        simulation.step().await;
    }
    for action in [Action::Evict(0), Action::Restart] {
        assert!(!is_called_safe(&simulation.ask(action).await.unwrap()), "{action:?}");
    }

    for _ in 0..30 {
        simulation.step().await;
    }
    assert!(is_called_safe(&simulation.ask(Action::Evict(0)).await.unwrap()));
}

#[tokio::test(start_paused = true)]
async fn every_drain_of_a_healthy_database_ends() {
    for seed in seeds(10) {
        let mut simulation = Simulation::new(seed);
        let mut waiting: Vec<usize> = (0..simulation.cluster.size()).collect();

        // All nodes are drained at once, and each drain retries every five seconds.
        for second in 0..200 {
            if second % 5 == 0 {
                retry_evictions(&mut simulation, &mut waiting).await;
            }

            simulation.step().await;
            simulation.assert_quorum();
            if waiting.is_empty() {
                break;
            }
        }
        assert!(waiting.is_empty(), "{}", simulation.log.join("\n"));
    }
}

#[tokio::test(start_paused = true)]
async fn eviction_that_a_budget_refuses_does_not_starve_the_others() {
    for seed in seeds(10) {
        let mut cluster = Cluster::new(3, true);
        cluster.holds_first_member = true;
        let mut simulation = Simulation::of(cluster, fastrand::Rng::with_seed(seed), seed);
        let mut waiting = vec![1, 2];

        for _ in 0..40 {
            // The drain always asks for the held member first.
            simulation.ask(Action::Evict(0)).await;
            retry_evictions(&mut simulation, &mut waiting).await;

            for _ in 0..5 {
                simulation.step().await;
                simulation.assert_quorum();
            }
            release_refused_eviction(&simulation, "etcd-0").await;
        }
        assert!(waiting.is_empty(), "{}", simulation.log.join("\n"));
    }
}

/// Does what the leader does once it has found that the pod is still there.
async fn release_refused_eviction(simulation: &Simulation, pod: &str) {
    for (name, mut stored) in simulation.store.all().await.unwrap() {
        stored.ledger.reservations.retain(|reservation| reservation.holder().name != pod);
        simulation.store.write(&name, &stored).await.unwrap();
    }
}
