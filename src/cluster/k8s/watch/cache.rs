//! Applies watch events to the cluster state and publishes views. Only the cache writer touches the
//! state, so it needs no lock: changes arrive on a channel, and queue there while a view is built.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use anyhow::Context as _;
use arc_swap::ArcSwap;
use tokio::sync::{Notify, mpsc};
use tokio::time::{Instant, timeout_at};

use super::addresses::AddressBook;
use super::discover::WantedKinds;
use super::health::{HealthRegistry, WatchHealth};
use super::list_watch::{Change, empty_cluster};
use super::served::ServedKind;
use super::subscriptions::Subscriptions;
use crate::admit::view::View;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::object::{Object, ObjectRef};
use crate::chaos::Accounts;
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::guard::policy::PolicySet;
use crate::model::inventory::{ClusterCache, PROFILE, RESTORE_TEST, Updater};

/// Maximum number of changes received at once.
const MAX_BATCH: usize = 256;
/// Pause between two builds that no verdict minds, and in which changes can gather.
const SHORT_PAUSE: Duration = Duration::from_millis(25);
/// Maximum pause between two builds.
const MAX_PAUSE: Duration = Duration::from_secs(2);
/// Interval of the cache writer's heartbeat.
const HEARTBEAT_INTERVAL: Duration = Duration::from_secs(5);

/// Owns the cluster state and the compiled policies.
pub(super) struct CacheWriter {
    cluster: ClusterCache,
    /// `None` if each inventory is built whole.
    updater: Option<Updater>,
    policies: Arc<PolicySet>,
    /// Whether there are changes that the published view lacks.
    dirty: bool,
    dirty_parts: DirtyParts,
    ready: bool,
    /// API group and kind of each running watch.
    watched: BTreeSet<(String, String)>,
    changes: mpsc::Receiver<Change>,
    context: WriterContext,
}

/// Parts of the view that must be rebuilt.
#[derive(Default)]
struct DirtyParts {
    policies: bool,
    /// Objects that backups depend on.
    backups: bool,
    full_objects: bool,
    /// API group and kind of the objects to count.
    counts: BTreeSet<(String, String)>,
}

/// Shared state and settings of the cache writer.
pub(super) struct WriterContext {
    pub(super) health_registry: Arc<HealthRegistry>,
    /// The published view.
    pub(super) view: Arc<ArcSwap<View>>,
    /// The published objects that backups depend on.
    pub(super) backups: Arc<ArcSwap<BackupCache>>,
    /// The published objects that are cached in full.
    pub(super) full_objects: Arc<ArcSwap<Vec<Arc<Object>>>>,
    pub(super) addresses: Arc<AddressBook>,
    pub(super) subscriptions: Arc<Subscriptions>,
    /// Announces each new view.
    pub(super) published: tokio::sync::watch::Sender<()>,
    /// Triggers API discovery.
    pub(super) rediscover: Arc<Notify>,
    /// Configured ServiceAccounts of chaos tools and database operators.
    pub(super) accounts: Accounts,
    /// Whether to retain trimmed objects for recordings.
    pub(super) recording_enabled: bool,
    /// Whether the inventories are also judged by policies other than the cluster's. Only a whole build can be isolated again.
    pub(super) previews_policies: bool,
}

impl CacheWriter {
    pub(super) fn new(changes: mpsc::Receiver<Change>, context: WriterContext) -> Self {
        Self {
            cluster: empty_cluster(context.recording_enabled),
            updater: (!context.previews_policies).then(Updater::default),
            policies: Arc::default(),
            dirty: true,
            dirty_parts: DirtyParts { policies: true, backups: true, ..DirtyParts::default() },
            ready: false,
            watched: BTreeSet::new(),
            changes,
            context,
        }
    }

    /// Applies changes and publishes views until all senders are dropped.
    pub(super) async fn run(mut self) -> anyhow::Result<()> {
        let mut batch = Vec::with_capacity(MAX_BATCH);
        let mut due = Instant::now();
        loop {
            self.context.health_registry.writer.touch();
            let now = Instant::now();
            let wanted = self.dirty && self.is_ready();
            if wanted && now >= due {
                self.dirty = false;
                self.publish().await?;
                due = Instant::now() + pause_after(now.elapsed(), self.updater.is_some());
                continue;
            }
            let wake = now + HEARTBEAT_INTERVAL;
            let wake = if wanted { due.min(wake) } else { wake };
            match timeout_at(wake, self.changes.recv_many(&mut batch, MAX_BATCH)).await {
                Ok(0) => return Ok(()),
                Ok(_) => batch.drain(..).for_each(|change| self.apply(change)),
                Err(_) => {}
            }
        }
    }

    /// Whether every kind has been listed once or found to be unlistable.
    fn is_ready(&mut self) -> bool {
        self.ready =
            self.ready || self.context.health_registry.unsynced().is_some_and(|all| all.is_empty());
        self.ready
    }

    fn apply(&mut self, change: Change) {
        self.context.subscriptions.notify(&change, &self.cluster);

        let served = &change.health().served;
        if served.names_only {
            self.on_crd_change(&change);
            return;
        }
        self.dirty = true;
        self.dirty_parts.policies |=
            served.group == GROUP && !["EmergencyStop", RESTORE_TEST].contains(&&*served.kind);
        self.dirty_parts.backups |= BackupCache::depends_on(&served.group, &served.kind);
        let decides_kinds = served.group == GROUP && served.kind == PROFILE;
        let kind = || (served.group.clone(), served.kind.clone());
        match change {
            Change::Appeared(_) | Change::Unlistable(..) => drop(self.watched.insert(kind())),
            Change::Gone(_) => drop(self.watched.remove(&kind())),
            Change::Put(..) | Change::Removed(..) | Change::Listed(..) => {}
        }
        self.dirty_parts.counts.insert(kind());
        let object = match &change {
            Change::Put(_, object) => Some(object.reference().clone()),
            Change::Removed(_, reference) => Some(reference.clone()),
            Change::Listed(..) | Change::Unlistable(..) | Change::Appeared(_) | Change::Gone(_) => {
                None
            }
        };
        if let (Some(updater), Some(object)) = (&mut self.updater, &object) {
            updater.note(object);
        }
        let is_full = |cluster: &ClusterCache| {
            object.as_ref().is_none_or(|object| cluster.has_full_object(object))
        };
        let was_full = is_full(&self.cluster);
        self.update_cluster(change);
        self.dirty_parts.full_objects |= was_full || is_full(&self.cluster);
        if decides_kinds {
            self.update_wanted_kinds();
        }
    }

    /// Triggers discovery if the custom resources that profiles read have changed. New
    /// custom resources count as unknown until then.
    fn update_wanted_kinds(&mut self) {
        let after = Arc::new(WantedKinds::with_profiles(self.cluster.all(GROUP, PROFILE)));
        let before = self.context.health_registry.wanted.swap(Arc::clone(&after));
        let changed = after.of_profiles.symmetric_difference(&before.of_profiles);
        for entry @ (group, kind) in changed.filter(|it| !self.watched.contains(*it)) {
            let is_new = after.of_profiles.contains(entry);
            let reason = is_new.then(|| format!("{kind} of {group} has not been discovered yet"));
            self.cluster.set_list_error(group, kind, reason);
        }
        if before != after {
            self.context.rediscover.notify_one();
        }
    }

    fn update_cluster(&mut self, change: Change) {
        let cluster = &mut self.cluster;
        let addresses = &self.context.addresses;
        let mut changed = Vec::new();
        let health = match change {
            Change::Put(_, object) => {
                return addresses
                    .follow(cluster, object.reference(), |cluster| cluster.put_borrowed(&object));
            }
            Change::Removed(_, reference) => {
                return addresses.follow(cluster, &reference, |cluster| cluster.remove(&reference));
            }
            Change::Listed(health, list) => {
                changed = cluster.replace_kind(&health.served.group, &health.served.kind, list);
                health.mark_synced();
                health
            }
            Change::Unlistable(health, reason) => {
                cluster.set_list_error(&health.served.group, &health.served.kind, reason);
                health.mark_synced();
                health
            }
            Change::Appeared(health) => {
                let reason = Some(not_listed_yet(&health));
                cluster.set_list_error(&health.served.group, &health.served.kind, reason);
                health
            }
            Change::Gone(health) => {
                changed = cluster.replace_kind(
                    &health.served.group,
                    &health.served.kind,
                    ClusterCache::default(),
                );
                health
            }
        };

        // Most relists change little, and building a large inventory whole would hold up other changes for seconds.
        if let Some(updater) = &mut self.updater {
            for key in changed {
                updater.note_at((&health.served.group, &health.served.kind), &key);
            }
        }

        addresses.reload(cluster, &health.served.group, &health.served.kind);
        if health.served.group.is_empty() && health.served.kind == "Pod" {
            addresses.set_pod_watch(health);
        }
    }

    /// Handles a change to CRDs, which may change the kinds that are served.
    fn on_crd_change(&mut self, change: &Change) {
        match change {
            Change::Put(_, object) => self.rediscover_if_watched(object.reference()),
            Change::Removed(_, reference) => self.rediscover_if_watched(reference),
            Change::Listed(health, _) => {
                health.mark_synced();
                self.context.rediscover.notify_one();
            }
            Change::Unlistable(health, _) => health.mark_synced(),
            Change::Appeared(_) | Change::Gone(_) => {}
        }
    }

    fn rediscover_if_watched(&self, crd: &ObjectRef) {
        let group = crd.name.split_once('.').map(|(_, group)| group);
        let wanted = self.context.health_registry.wanted.load();
        if group.is_some_and(|it| wanted.has_group(it)) {
            self.context.rediscover.notify_one();
        }
    }

    /// Builds a view and publishes it in place of the previous one.
    async fn publish(&mut self) -> anyhow::Result<()> {
        let mut cluster = std::mem::take(&mut self.cluster);
        let kinds = self.context.health_registry.all();
        cluster.set_served_groups(|group| kinds.iter().any(|kind| kind.served.group == group));
        drop(kinds);
        let dirty_parts = std::mem::take(&mut self.dirty_parts);
        let mut updater = self.updater.take();
        let previous = Arc::clone(&self.policies);
        let last = Arc::clone(&self.context.view.load().inventory);
        let task = tokio::task::spawn_blocking(move || {
            let policies = dirty_parts.policies.then(|| policies(&cluster));
            let in_force = policies.as_ref().unwrap_or(&previous);
            let mut inventory = match &mut updater {
                Some(updater) => updater.inventory(&cluster, |claim, inventory| {
                    in_force.excludes(&claim.target, &claim.source, inventory)
                }),
                None => in_force.isolate(&cluster.inventory()).into_owned(),
            };
            if in_force.guards_deletions() {
                cluster.remember_departed(&mut inventory, &last);
            }
            let backups = dirty_parts.backups.then(|| BackupCache::from_cluster(&cluster));
            (cluster, updater, inventory, policies, backups)
        });
        let (cluster, updater, inventory, policies, backups) =
            task.await.context("failed to build the inventory")?;
        self.cluster = cluster;
        self.updater = updater;
        if let Some(backups) = backups {
            backups.log_new_problems(&self.context.backups.load());
            self.context.backups.store(Arc::new(backups));
        }
        if let Some(policies) = policies {
            log_invalid_policies(&policies);
            let accounts = self.context.accounts.clone();
            self.policies = Arc::new(policies.with_accounts(accounts));
        }
        if dirty_parts.full_objects {
            self.context.full_objects.store(Arc::new(self.cluster.full_objects_shared()));
        }
        for health in self.context.health_registry.all().iter() {
            let ServedKind { group, kind, .. } = &health.served;
            if dirty_parts.counts.iter().any(|changed| (&changed.0, &changed.1) == (group, kind)) {
                let count = self.cluster.count(group, kind);
                health.objects.store(count, Ordering::Relaxed);
            }
        }
        self.context.view.store(Arc::new(View {
            inventory: Arc::new(inventory),
            policies: Arc::clone(&self.policies),
        }));
        self.context.published.send_replace(());
        Ok(())
    }
}

/// Returns the pause that limits quick builds to a twentieth of a core, slow whole builds to half of one, and slow
/// updates to four fifths.
///
/// An update costs as much as has changed since the last one, so a long pause saves little and only makes the next
/// update longer. Near the limit, each would then lengthen the other until verdicts are seconds behind.
fn pause_after(build: Duration, is_update: bool) -> Duration {
    let after_slow_build = if is_update { build / 4 } else { build };
    build.saturating_mul(19).min(SHORT_PAUSE).max(after_slow_build).min(MAX_PAUSE)
}

fn not_listed_yet(health: &WatchHealth) -> String {
    format!("{} has not been listed yet", health.served.resource())
}

/// Compiles the policies and exemptions of a cluster, with the built-in ones. If policies cannot be
/// listed, the result permits nothing.
#[must_use]
pub fn policies(cluster: &ClusterCache) -> PolicySet {
    let kinds = [POLICY, EXEMPTION];
    let objects = kinds.into_iter().flat_map(|kind| cluster.all(GROUP, kind));
    match cluster.list_error(GROUP, POLICY) {
        Some(reason) => PolicySet::unknown(reason),
        None => PolicySet::of_cluster(objects),
    }
}

fn log_invalid_policies(policies: &PolicySet) {
    for problem in policies.broken() {
        tracing::error!(%problem, "failed to compile policy; chaos is denied until it is fixed");
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn updates_keep_up_with_changes_that_need_most_of_a_core() {
        let mut build = Duration::from_secs(2);
        for _ in 0..100 {
            build = (build + pause_after(build, true)).mul_f64(0.6);
        }
        assert!(build < Duration::from_millis(50), "{build:?}");
    }

    #[test]
    fn whole_builds_use_at_most_half_of_a_core() {
        let build = Duration::from_millis(400);
        assert_eq!(pause_after(build, false), build);
    }
}
