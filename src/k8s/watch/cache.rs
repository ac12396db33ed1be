//! Applies watch events to the cluster state and publishes views. Only the cache writer touches the
//! state, so it needs no lock: changes arrive on a channel, and queue there while a view is built.

use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::Context as _;
use arc_swap::ArcSwap;
use tokio::sync::{Notify, mpsc};
use tokio::time::{Instant, timeout_at};

use super::health::{Sign, Signs};
use super::list_watch::{Change, empty};
use super::served::Served;
use crate::fault::Accounts;
use crate::inventory::Cluster;
use crate::k8s::backup_cache::Beside;
use crate::k8s::view::View;
use crate::object::{Object, ObjectRef};
use crate::policy::PolicySet;
use crate::policy::spec::{EXEMPTION, GROUP, POLICY};

/// Maximum number of changes received at once.
const BATCH: usize = 256;
/// After building a view, pause for this multiple of the build time. This limits building to a
/// tenth of a core.
const REST: u32 = 9;
/// Maximum pause between two builds.
const LONGEST_REST: Duration = Duration::from_secs(2);
/// Interval of the cache writer's heartbeat.
const BEAT: Duration = Duration::from_secs(5);

/// Owns the cluster state and the compiled policies.
pub(super) struct Keeper {
    cluster: Cluster,
    policies: Arc<PolicySet>,
    /// Whether there are changes that the published view lacks.
    behind: bool,
    amended: Amended,
    ready: bool,
    changes: mpsc::Receiver<Change>,
    desk: Desk,
}

/// Parts of the view that must be rebuilt.
#[derive(Default)]
struct Amended {
    policies: bool,
    /// Objects that backups depend on.
    beside: bool,
}

/// Shared state and settings of the cache writer.
pub(super) struct Desk {
    pub(super) signs: Arc<Signs>,
    /// The published view.
    pub(super) view: Arc<ArcSwap<View>>,
    /// The published objects that backups depend on.
    pub(super) beside: Arc<ArcSwap<Beside>>,
    /// The published objects that are cached in full.
    pub(super) whole: Arc<ArcSwap<Vec<Arc<Object>>>>,
    /// Triggers API discovery.
    pub(super) rediscover: Arc<Notify>,
    /// Configured ServiceAccounts of chaos tools and database operators.
    pub(super) accounts: Accounts,
    /// Whether to retain trimmed objects for recordings.
    pub(super) recording: bool,
}

impl Keeper {
    pub(super) fn new(changes: mpsc::Receiver<Change>, desk: Desk) -> Self {
        Self {
            cluster: empty(desk.recording),
            policies: Arc::default(),
            behind: true,
            amended: Amended {
                policies: true,
                beside: true,
            },
            ready: false,
            changes,
            desk,
        }
    }

    /// Applies changes and publishes views until all senders are dropped.
    pub(super) async fn run(mut self) -> anyhow::Result<()> {
        let mut batch = Vec::with_capacity(BATCH);
        let mut due = Instant::now();
        loop {
            self.desk.signs.keeper.alive();
            let now = Instant::now();
            let wanted = self.behind && self.is_ready();
            if wanted && now >= due {
                self.behind = false;
                self.build().await?;
                let rest = now.elapsed().saturating_mul(REST).min(LONGEST_REST);
                due = Instant::now() + rest;
                continue;
            }
            let wake = now + BEAT;
            let wake = if wanted { due.min(wake) } else { wake };
            match timeout_at(wake, self.changes.recv_many(&mut batch, BATCH)).await {
                Ok(0) => return Ok(()),
                Ok(_) => batch.drain(..).for_each(|change| self.apply(change)),
                Err(_) => {}
            }
        }
    }

    /// Whether every kind has been listed once or found to be unlistable.
    fn is_ready(&mut self) -> bool {
        self.ready = self.ready
            || self
                .desk
                .signs
                .unsettled()
                .is_some_and(|all| all.is_empty());
        self.ready
    }

    fn apply(&mut self, change: Change) {
        let served = &change.sign().served;
        if served.names_only {
            self.definitions(&change);
            return;
        }
        self.behind = true;
        self.amended.policies |= served.group == GROUP;
        self.amended.beside |= Beside::depends_on(&served.group, &served.kind);
        self.keep(change);
    }

    fn keep(&mut self, change: Change) {
        let cluster = &mut self.cluster;
        match change {
            Change::Put(_, object) => cluster.put(object),
            Change::Removed(_, reference) => cluster.remove(&reference),
            Change::Listed(sign, list) => {
                cluster.adopt(&sign.served.group, &sign.served.kind, list);
                sign.settle();
            }
            Change::Marked(sign, why) => {
                cluster.mark(&sign.served.group, &sign.served.kind, why);
                sign.settle();
            }
            Change::Appeared(sign) => {
                let why = Some(not_yet(&sign));
                cluster.mark(&sign.served.group, &sign.served.kind, why);
            }
            Change::Gone(sign) => {
                cluster.adopt(&sign.served.group, &sign.served.kind, Cluster::default());
            }
        }
    }

    /// Handles a change to CRDs, which may change the kinds that are served.
    fn definitions(&mut self, change: &Change) {
        match change {
            Change::Put(_, object) => self.defined(object.reference()),
            Change::Removed(_, reference) => self.defined(reference),
            Change::Listed(sign, _) => {
                sign.settle();
                self.desk.rediscover.notify_one();
            }
            Change::Marked(sign, _) => sign.settle(),
            Change::Appeared(_) | Change::Gone(_) => {}
        }
    }

    fn defined(&self, definition: &ObjectRef) {
        let group = definition.name.split_once('.').map(|(_, group)| group);
        if group.is_some_and(super::discover::is_watched) {
            self.desk.rediscover.notify_one();
        }
    }

    /// Builds a view and publishes it in place of the previous one.
    async fn build(&mut self) -> anyhow::Result<()> {
        let cluster = std::mem::take(&mut self.cluster);
        let amended = std::mem::take(&mut self.amended);
        let making = tokio::task::spawn_blocking(move || {
            let inventory = cluster.inventory();
            let policies = amended.policies.then(|| policies(&cluster));
            let beside = amended.beside.then(|| Beside::of(&cluster));
            (cluster, inventory, policies, beside)
        });
        let (cluster, inventory, policies, beside) =
            making.await.context("failed to build the inventory")?;
        self.cluster = cluster;
        if let Some(beside) = beside {
            beside.told(&self.desk.beside.load());
            self.desk.beside.store(Arc::new(beside));
        }
        if let Some(policies) = policies {
            told(&policies);
            let accounts = self.desk.accounts.clone();
            self.policies = Arc::new(policies.with_accounts(accounts));
        }
        self.desk.whole.store(Arc::new(self.cluster.whole_shared()));
        for sign in self.desk.signs.all().iter() {
            let Served { group, kind, .. } = &sign.served;
            let count = self.cluster.count(group, kind);
            sign.objects.store(count, Ordering::Relaxed);
        }
        self.desk.view.store(Arc::new(View {
            inventory: Arc::new(inventory),
            policies: Arc::clone(&self.policies),
        }));
        Ok(())
    }
}

fn not_yet(sign: &Sign) -> String {
    format!("{} has not been listed yet", sign.served.resource())
}

/// Compiles the policies and exemptions of a cluster. If policies cannot be listed, the result
/// permits nothing.
#[must_use]
pub fn policies(cluster: &Cluster) -> PolicySet {
    let kinds = [POLICY, EXEMPTION];
    let objects = kinds.into_iter().flat_map(|kind| cluster.all(GROUP, kind));
    match cluster.unlisted(GROUP, POLICY) {
        Some(why) => PolicySet::unknown(why),
        None => PolicySet::in_force(objects),
    }
}

fn told(policies: &PolicySet) {
    for problem in policies.broken() {
        tracing::error!(%problem, "failed to compile policy; chaos is denied until it is fixed");
    }
}
