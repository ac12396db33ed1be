//! The rounds of whoever leads, and of everybody else.
//!
//! What there is, is listed once a round from what the API server has at hand. A run is taken on when it has
//! changed, when its time has come, and when somebody stops something; what it is then is read anew. Ticks, and what
//! was left behind, are seen to beside that: however long they take, the next look at runs does not wait for them.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt as _;
use futures::future::{BoxFuture, join_all};
use futures::stream::FuturesUnordered;
use jiff::Timestamp;
use tokio::sync::watch::{Receiver, Sender, channel};
use tokio::time::{Instant, sleep, timeout};

use super::due::Due;
use super::metrics::introduce;
use super::reconcile::{IN_EFFECT, Turned};
use super::stopped::Stops;
use super::{Scheduler, Who};
use crate::k8s::stored_runs;
use crate::k8s::stored_runs::{RUN, STOP, Stored};
use crate::object::Object;
use crate::run::sanctioned::KIND;
use crate::run::spec::status::PhaseWord;

/// How often it is looked whether anything is new, while something runs and while nothing does.
const BUSY: Duration = Duration::from_secs(1);
const IDLE: Duration = Duration::from_secs(2);
/// The same where nothing has ever run.
const EMPTY: Duration = Duration::from_secs(5);
/// The same at most where they have never been readable, as without the right to list them.
const ABSENT: Duration = Duration::from_secs(15);
/// How often who does not lead looks at what runs.
const BESIDE: Duration = Duration::from_secs(15);
/// How long one turn of a run may take.
const TURN: Duration = Duration::from_secs(20);
/// After how long without sight of emergency stops one is taken to be there.
const BLIND: Duration = Duration::from_secs(30);
/// How often it is looked for what was left behind.
const SWEEP: Duration = Duration::from_mins(1);

/// The runs at one instant, and what stops them.
pub(super) struct Seen {
    /// When this look was begun.
    begun: Instant,
    pub(super) runs: Vec<Stored>,
    pub(super) stops: Stops,
}

/// Emergency stops as they were last seen, and when; before they were seen at all, since when it is looked for them.
struct LastStops {
    seen: Option<Vec<Object>>,
    at: Instant,
}

impl LastStops {
    fn none() -> Self {
        Self {
            seen: None,
            at: Instant::now(),
        }
    }

    /// What is known of them now. Soon after they were last seen they are what they were; who has just begun to look
    /// knows nothing yet, and does nothing.
    fn now(&mut self, listed: Result<Vec<Object>, String>) -> Option<Stops> {
        match listed {
            Ok(stops) => {
                (self.seen, self.at) = (Some(stops.clone()), Instant::now());
                Some(Ok(stops))
            }
            Err(_) if self.at.elapsed() < BLIND => self.seen.clone().map(Ok),
            Err(why) => Some(Err(why)),
        }
    }
}

impl Scheduler {
    /// What runs, and what is stopped; nothing where that cannot be read.
    async fn seen(&self, last: &mut LastStops) -> Option<Seen> {
        let begun = Instant::now();
        let (runs, stops) = tokio::join!(
            stored_runs::all(&self.reach, RUN),
            stored_runs::all(&self.reach, STOP)
        );
        let stops = last.now(stops.map_err(|failure| failure.to_string()))?;
        let runs = runs.inspect_err(|failure| tracing::warn!(%failure, "runs cannot be read"));
        let runs = runs.ok()?.into_iter().filter_map(|it| {
            let name = it.reference().to_string();
            let read = Stored::read(it);
            read.inspect_err(|error| tracing::error!(name, error, "a run cannot be read"))
                .ok()
        });
        Some(Seen {
            begun,
            runs: runs.collect(),
            stops,
        })
    }

    /// Every sanctioned experiment; nothing where they cannot be read.
    async fn experiments(&self) -> Option<Vec<Object>> {
        let all = stored_runs::all(&self.reach, KIND).await;
        all.inspect_err(|failure| tracing::warn!(%failure, "experiments cannot be read"))
            .ok()
    }

    /// Has everything counted from nothing on.
    async fn introduce(&self, seen: &Seen) {
        if let Some(experiments) = self.experiments().await {
            introduce(&experiments, seen);
        }
    }
}

/// The turns of runs that are under way, one a run at most. They outlast their round where they have to: a run that waits
/// for slow answers must not keep the fault of another from being watched, or ended.
#[derive(Default)]
struct Turns<'a> {
    /// Each tells the uid of its run, when it was begun, and what came of it.
    going: FuturesUnordered<BoxFuture<'a, (String, Timestamp, Turned)>>,
    /// The uids of their runs.
    of: BTreeSet<String>,
    due: Due,
}

impl<'a> Turns<'a> {
    /// Takes those of the runs on whose time has come.
    fn begin(&mut self, scheduler: &'a Scheduler, seen: &Arc<Seen>) {
        let now = (scheduler.now)();
        let is_due = |run: &&Stored| {
            !run.is_over() && self.due.is(run.uid(), run.version(), now)
                || stops_some(&seen.stops) && is_live(run)
        };
        let due = seen.runs.iter().filter(is_due);
        for run in due.filter(|run| self.of.insert(run.uid().to_owned())) {
            let [namespace, name, uid] =
                [run.namespace(), run.name(), run.uid()].map(str::to_owned);
            let seen = Arc::clone(seen);
            self.going.push(Box::pin(async move {
                let turn = scheduler.turn((&namespace, &name), &seen.stops, Who::Leader);
                let turned = timeout(TURN, turn).await;
                // What took too long is taken on once more.
                (uid, now, turned.unwrap_or((Some(now), String::new())))
            }));
        }
    }

    /// Goes on with them until none is left. Who stops waiting for that loses none.
    async fn finish(&mut self) {
        while let Some((uid, begun, (wake, version))) = self.going.next().await {
            self.of.remove(&uid);
            self.due.set(&uid, &version, (begun, wake));
        }
    }

    /// Waits for something else, and goes on with them meanwhile.
    async fn beside<T>(&mut self, other: impl Future<Output = T>) -> T {
        let mut other = Box::pin(other);
        tokio::select! {
            done = &mut other => done,
            () = self.finish() => other.await,
        }
    }

    /// Forgets the runs that are over or gone, and in no turn; their uids.
    fn forget(&mut self, seen: &Seen) -> Vec<String> {
        let is_open = |uid: &str| seen.runs.iter().any(|it| it.uid() == uid && !it.is_over());
        self.due.keep(|uid| self.of.contains(uid) || is_open(uid))
    }
}

/// Whether anything is stopped, or nobody knows.
fn stops_some(stops: &Stops) -> bool {
    stops.as_ref().map_or(true, |stops| !stops.is_empty())
}

/// Whether a run may have something in effect, or is about to.
fn is_live(run: &Stored) -> bool {
    run.status.phase < PhaseWord::Reverting
}

/// Whether every replica looks at a run, by the runs of its last round. Whoever leads stores each look at a fault, and what is
/// being looked at is left to them: by a clock of ours that is wrong nobody would have looked at it for long.
fn is_for_all(run: &Stored, stops: &Stops, before: &[Stored]) -> bool {
    let mut before = before.iter();
    let is_left = before.any(|it| it.uid() == run.uid() && it.version() == run.version());
    let in_effect = IN_EFFECT.contains(&run.status.phase);
    in_effect && (is_left || !is_live(run) || stops_some(stops))
}

/// The rounds of the leader.
pub(super) async fn lead(scheduler: &Scheduler) {
    let nothing = Seen {
        begun: Instant::now(),
        runs: Vec::new(),
        stops: Ok(Vec::new()),
    };
    let (tell, told) = channel(Arc::new(nothing));
    tokio::join!(
        Box::pin(see_to_runs(scheduler, &tell)),
        Box::pin(see_to_experiments(scheduler, told)),
    );
}

/// Takes runs on, and tells what was seen of them.
async fn see_to_runs(scheduler: &Scheduler, tell: &Sender<Arc<Seen>>) {
    let mut last = LastStops::none();
    let mut turns = Turns::default();
    let mut pause = BUSY;
    let mut has_seen = false;
    loop {
        let Some(seen) = turns.beside(scheduler.seen(&mut last)).await else {
            // Something may be in effect, also of whoever led before: one look that fails does not put off the next.
            turns.beside(sleep(pause)).await;
            if !has_seen {
                pause = pause.saturating_mul(2).min(ABSENT);
            }
            continue;
        };
        has_seen = true;
        let seen = Arc::new(seen);
        tell.send_replace(Arc::clone(&seen));
        turns.begin(scheduler, &seen);
        // The pause begins behind them: who asks to be looked at in a second is due at the next round.
        drop(timeout(BUSY, turns.finish()).await);
        for uid in turns.forget(&seen) {
            // Nobody takes it on any more, and nobody may have said yet that its end is stored.
            if let Some(run) = seen.runs.iter().find(|it| it.uid() == uid) {
                scheduler.catch_up(run);
            }
            scheduler.forget(&uid);
        }
        let idle = seen.runs.iter().all(Stored::is_over);
        pause = match (idle, seen.runs.is_empty()) {
            (false, _) => BUSY,
            (true, false) => IDLE,
            (true, true) => EMPTY,
        };
        turns.beside(sleep(pause)).await;
    }
}

/// Deals with ticks, and with what was left behind, by what was last seen of runs.
async fn see_to_experiments(scheduler: &Scheduler, mut told: Receiver<Arc<Seen>>) {
    let mut due = Due::default();
    let mut swept: Option<Instant> = None;
    let mut over = told.borrow().begun;
    loop {
        // A look that was begun before the last round was over may lack the runs that it has made.
        let newer = told.wait_for(|seen| seen.begun > over);
        let newer = newer.await.map(|seen| Arc::clone(&seen));
        let Ok(seen) = newer else {
            return;
        };
        if let Some(experiments) = scheduler.experiments().await {
            scheduler.tell_standing(&experiments, &seen);
            due.keep(|uid| experiments.iter().any(|it| it.uid() == Some(uid)));
            scheduler.tick_all((&experiments, &seen), &mut due).await;
        }
        if swept.is_none_or(|at| at.elapsed() >= SWEEP) {
            swept = Some(Instant::now());
            scheduler.sweep(&seen).await;
        }
        over = Instant::now();
    }
}

/// The rounds of everybody: what runs is looked at, and ended where it must not go on.
pub(super) async fn watch(scheduler: &Scheduler) {
    let mut last = LastStops::none();
    let mut before: Vec<Stored> = Vec::new();
    loop {
        // Not all at the same time.
        sleep(BESIDE.mul_f64(0.75 + fastrand::f64() / 2.0)).await;
        let Some(seen) = scheduler.seen(&mut last).await else {
            continue;
        };
        let runs = seen.runs.iter();
        let runs = runs.filter(|run| is_for_all(run, &seen.stops, &before));
        let turns = runs.map(|run| async {
            let place = (run.namespace(), run.name());
            let turn = Box::pin(scheduler.turn(place, &seen.stops, Who::Any));
            // What was not done now is done at the next round.
            drop(timeout(TURN, turn).await);
        });
        tokio::join!(join_all(turns), scheduler.introduce(&seen));
        before = seen.runs;
    }
}

impl Scheduler {
    /// Forgets what is remembered of a run that is over or gone.
    fn forget(&self, uid: &str) {
        self.promises.forget(uid);
        self.unmade.forget(uid);
        self.last_failure.forget(uid);
        self.unanswered.forget(uid);
        self.prober.forget(uid);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn stops_that_are_out_of_sight_for_too_long_are_not_known() {
        let mut last = LastStops::none();
        let failed = || Err("no answer".to_owned());
        assert_eq!(last.now(failed()), None);
        assert_eq!(last.now(Ok(Vec::new())), Some(Ok(Vec::new())));
        assert_eq!(last.now(failed()), Some(Ok(Vec::new())));
        tokio::time::advance(BLIND).await;
        assert_eq!(last.now(failed()), Some(failed()));
        let mut never = LastStops::none();
        tokio::time::advance(BLIND).await;
        assert_eq!(never.now(failed()), Some(failed()));
    }
}
