//! Derives inventories from others by adding, removing or invalidating data. Unchanged parts are
//! shared.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use super::section::section_number;
use crate::base::object::{Object, namespace_or_default};
use crate::chaos::NetworkPolicy;
use crate::model::inventory::ArchiveClaim;
use crate::model::inventory::chaos::active::{ActiveIndex, History};
use crate::model::inventory::chaos::traffic;
use crate::model::inventory::{ActiveExperiment, Inventory, LiveChaos, Pod, PodId, TrimmedObjects};

impl Inventory {
    /// Records the effects of kinds that cannot be listed: why no fault can be bounded, and why
    /// PodDisruptionBudgets are unavailable.
    pub(super) fn with_list_errors(
        mut self,
        unbounded: Option<String>,
        budgets: Option<String>,
    ) -> Self {
        if budgets.is_some() {
            Arc::make_mut(&mut self.resources).budgets_unavailable = budgets;
        }
        self.unavailable = unbounded;
        self
    }

    /// Attaches the trimmed objects that the inventory was built from.
    #[must_use]
    pub fn with_trimmed_objects(mut self, trimmed_objects: Option<Arc<TrimmedObjects>>) -> Self {
        self.trimmed_objects = trimmed_objects;
        self
    }

    /// Returns the inventory with the RBAC objects and NetworkPolicies of one input, which are applied together. With
    /// `is_source`, the inventory was built from that input, whose policies are not in force yet.
    #[must_use]
    pub(crate) fn with_input(mut self, input: &[&Object], is_source: bool) -> Self {
        if is_source {
            self.contents_mut().for_each(|contents| contents.network_policies.clear());
        }
        let resources = Arc::make_mut(&mut self.resources);
        let rbac = input.iter().filter(|it| it.reference().group == "rbac.authorization.k8s.io");
        resources.referenced_objects = Arc::new(resources.referenced_objects.with(rbac.copied()));
        let other_api = input
            .iter()
            .map(|object| object.reference())
            .find_map(|object| traffic::other_policy_api(&object.group, &object.kind));
        resources.other_policy_api = resources.other_policy_api.or(other_api);
        let policies = input.iter().filter(|it| it.is("networking.k8s.io", "NetworkPolicy"));
        for policy in policies.filter_map(|it| NetworkPolicy::read(it).ok()) {
            let namespace = namespace_or_default(&policy.namespace).to_owned();
            resources.pending_policies.entry(namespace).or_default().push(policy);
        }
        self
    }

    /// Returns the NetworkPolicies of a namespace that are applied together with the object being judged.
    pub(crate) fn pending_policies_in(&self, namespace: &str) -> &[NetworkPolicy] {
        let found = self.resources.pending_policies.get(namespace);
        found.map_or(&[], Vec::as_slice)
    }

    /// Replaces the active experiments.
    #[must_use]
    pub fn with_active(mut self, active: Vec<ActiveExperiment>) -> Self {
        self.active = Arc::new(ActiveIndex::new(active, &self));
        self
    }

    /// Returns a copy with additional active experiments, and messages about others that cannot be
    /// parsed. The cost depends on the number of active experiments, not on the cluster's size, and
    /// is negligible if none are added.
    #[must_use]
    pub fn with_reserved(&self, more: Vec<ActiveExperiment>, unreadable: Vec<String>) -> Self {
        let mut inventory = self.clone();
        inventory.unreadable.extend(unreadable);
        if more.is_empty() {
            return inventory;
        }
        let mut active = self.active().to_vec();
        active.extend(more);
        inventory.with_active(active)
    }

    /// Sets the live chaos. A pod under a pod-failure fault counts as unhealthy even if it is
    /// Ready.
    #[must_use]
    pub fn with_live(mut self, live: LiveChaos) -> Self {
        let failed: Vec<PodId> =
            live.experiments.iter().flat_map(ActiveExperiment::failed_pods).collect();
        self.mark_unhealthy(&failed);
        self.unreadable = live.unread;
        self.history =
            Arc::new(History { past: live.past, steps: live.steps, paused: live.paused });
        self.inactive = Arc::new(live.over);
        self.versions = Arc::new(live.written);
        self.with_active(live.experiments)
    }

    /// Returns the inventory without the object's own experiment, if that is already live, so that
    /// an object that is judged again is not counted twice.
    #[must_use]
    pub fn without(&self, object: &Object) -> Cow<'_, Self> {
        self.without_matching(|active| active.is(object))
    }

    /// Returns the inventory without the active experiments that match the predicate.
    #[must_use]
    pub(crate) fn without_matching(
        &self,
        exclude: impl Fn(&ActiveExperiment) -> bool,
    ) -> Cow<'_, Self> {
        if !self.active().iter().any(&exclude) {
            return Cow::Borrowed(self);
        }
        let own = self.active().iter().filter(|active| exclude(active));
        let own: Vec<PodId> = own.flat_map(ActiveExperiment::failed_pods).collect();
        let others = self.active().iter().filter(|active| !exclude(active));
        let others: Vec<ActiveExperiment> = others.cloned().collect();
        let mut inventory = self.clone();
        inventory.set_health(&own, Pod::serves);
        let failed: Vec<PodId> = others.iter().flat_map(ActiveExperiment::failed_pods).collect();
        inventory.mark_unhealthy(&failed);
        Cow::Owned(inventory.with_active(others))
    }

    /// Marks pods as unhealthy regardless of readiness, which does not reflect their active fault.
    pub fn mark_unhealthy(&mut self, pods: &[PodId]) {
        self.set_health(pods, |_| false);
    }

    /// Marks pods as healthy regardless of readiness.
    pub(crate) fn mark_healthy(&mut self, pods: &[PodId]) {
        self.set_health(pods, |_| true);
    }

    /// Counts the replicas of a database for its quorum, whatever timeline they report.
    pub(crate) fn ignore_timelines(&mut self, id: crate::model::inventory::GroupId) {
        let database = self.group(id).database.as_ref();
        if database.is_none_or(|database| database.replication.current_timeline.is_none()) {
            return;
        }
        let group = self.contents_of_mut(id).groups.get_mut(id.position());
        if let Some(database) = group.and_then(|group| group.database.as_mut()) {
            database.replication.current_timeline = None;
        }
    }

    /// Returns the inventory as it would be after each of these primaries had changed roles with its
    /// standby. Budgets that select by role follow.
    pub(crate) fn after_switchovers(&self, pairs: &[(PodId, PodId)]) -> Self {
        let mut inventory = self.clone();
        let other: BTreeMap<PodId, PodId> =
            pairs.iter().flat_map(|&(from, to)| [(from, to), (to, from)]).collect();
        let swap = |pods: &mut Vec<PodId>| {
            for pod in pods.iter_mut() {
                *pod = other.get(pod).copied().unwrap_or(*pod);
            }
            pods.sort_unstable();
        };
        for database in inventory
            .contents_mut()
            .flat_map(|contents| &mut contents.groups)
            .filter_map(|group| group.database.as_mut())
        {
            swap(&mut database.standbys);
            if let crate::model::inventory::Writer::Known(primaries) = &mut database.writer {
                swap(primaries);
            }
        }
        for budget in inventory.contents_mut().flat_map(|contents| &mut contents.budgets) {
            swap(&mut budget.pods);
        }
        inventory
    }

    /// Returns the inventory as it will be once live chaos and the operators' work have ended.
    pub(crate) fn at_rest(&self) -> Self {
        let mut inventory = self.without_matching(|_| true).into_owned();
        let groups = inventory.contents_mut().flat_map(|contents| &mut contents.groups);
        for database in groups.filter_map(|group| group.database.as_deref_mut()) {
            database.backup_facts.running.clear();
            if database.operation.take().is_some() {
                database.unhealthy = None;
            }
            database.lag = database.lag.map(|_| Duration::ZERO);
        }
        inventory
    }

    /// Attaches to an unavailable inventory what the watches had reported when they fell silent, `age` ago.
    #[must_use]
    pub fn with_last_known(self, known: Arc<Self>, age: Duration) -> Self {
        Self { last_known: Some(known), stale_for: Some(age), ..self }
    }

    /// Returns the last known state, if this inventory is stale. That is still unavailable, so no fault is admitted
    /// by it, but the guards that fail open have something to decide from.
    pub(crate) fn or_last_known(self: &Arc<Self>) -> Arc<Self> {
        let Some(known) = &self.last_known else { return Arc::clone(self) };
        let Self { unavailable, stale_for, .. } = &**self;
        Arc::new(Self {
            unavailable: unavailable.clone(),
            stale_for: *stale_for,
            ..Self::clone(known)
        })
    }

    pub(crate) fn stale_for(&self) -> Option<Duration> {
        self.stale_for
    }

    pub(crate) fn claim_archives(&mut self, claims: Vec<ArchiveClaim>) {
        self.claimed_archives.extend(claims);
    }

    /// Returns the archives that admitted requests are about to give to databases.
    pub(crate) fn claimed_archives(&self) -> &[ArchiveClaim] {
        &self.claimed_archives
    }

    /// Returns the inventory as far as it could be read, even if no fault can be bounded in it.
    pub(crate) fn as_far_as_read(&self) -> Self {
        Self { unavailable: None, ..self.clone() }
    }

    fn set_health(&mut self, pods: &[PodId], healthy: impl Fn(&Pod) -> bool) {
        for id in pods {
            let section = self.sections_mut().get_mut(section_number(id.0));
            if let Some(pod) =
                section.and_then(|section| Arc::make_mut(&mut section.pods).get_mut(id.position()))
            {
                pod.healthy = healthy(pod);
            }
        }
    }
}
