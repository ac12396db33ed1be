//! Derives inventories from others by adding, removing or invalidating data. Unchanged parts are
//! shared.

use std::borrow::Cow;
use std::sync::Arc;

use super::active::{Actives, History};
use super::{Active, Excerpts, Inventory, Live, Pod, PodId};
use crate::fault::NetworkPolicy;
use crate::object::{Object, place};

impl Inventory {
    /// Records the effects of kinds that cannot be listed: why no fault can be bounded, and why
    /// PodDisruptionBudgets are unavailable.
    pub(super) fn with_untold(
        mut self,
        unbounded: Option<String>,
        budgets: Option<String>,
    ) -> Self {
        if budgets.is_some() {
            Arc::make_mut(&mut self.placed).budgets_untold = budgets;
        }
        self.unavailable = unbounded;
        self
    }

    /// Attaches the trimmed objects that the inventory was built from.
    #[must_use]
    pub fn made_of(mut self, excerpts: Option<Arc<Excerpts>>) -> Self {
        self.excerpts = excerpts;
        self
    }

    /// Returns the inventory with the RBAC objects and NetworkPolicies of one input, which are applied together. With
    /// `is_source`, the inventory was built from that input, whose policies are not in force yet.
    #[must_use]
    pub(crate) fn with_input(mut self, input: &[&Object], is_source: bool) -> Self {
        let placed = Arc::make_mut(&mut self.placed);
        let rbac = input
            .iter()
            .filter(|it| it.reference().group == "rbac.authorization.k8s.io");
        placed.surroundings = Arc::new(placed.surroundings.with(rbac.copied()));
        if is_source {
            placed.network_policies.clear();
        }
        let policies = input
            .iter()
            .filter(|it| it.is("networking.k8s.io", "NetworkPolicy"));
        for policy in policies.filter_map(|it| NetworkPolicy::read(it).ok()) {
            let namespace = place(&policy.namespace).to_owned();
            placed
                .pending_policies
                .entry(namespace)
                .or_default()
                .push(policy);
        }
        self
    }

    /// Returns the NetworkPolicies of a namespace that are applied together with the object being judged.
    pub(crate) fn pending_policies_in(&self, namespace: &str) -> &[NetworkPolicy] {
        let found = self.placed.pending_policies.get(namespace);
        found.map_or(&[], Vec::as_slice)
    }

    /// Replaces the active experiments.
    #[must_use]
    pub fn with_active(mut self, active: Vec<Active>) -> Self {
        let shared = &self.placed.on_node_network;
        self.active = Arc::new(Actives::new(active, &self.pods, shared));
        self
    }

    /// Returns a copy with additional active experiments, and messages about others that cannot be
    /// parsed. The cost depends on the number of active experiments, not on the cluster's size, and
    /// is negligible if none are added.
    #[must_use]
    pub fn with_reserved(&self, more: Vec<Active>, unread: Vec<String>) -> Self {
        let mut inventory = self.clone();
        inventory.unread.extend(unread);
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
    pub fn with_live(mut self, live: Live) -> Self {
        let failed: Vec<PodId> = live.experiments.iter().flat_map(Active::failing).collect();
        self.mark_unhealthy(&failed);
        self.unread = live.unread;
        self.history = Arc::new(History {
            past: live.past,
            steps: live.steps,
        });
        self.over = Arc::new(live.over);
        self.written = Arc::new(live.written);
        self.with_active(live.experiments)
    }

    /// Returns the inventory without the object's own experiment, if that is already live, so that
    /// an object that is judged again is not counted twice.
    #[must_use]
    pub fn without(&self, object: &Object) -> Cow<'_, Self> {
        self.without_those(|active| active.is(object))
    }

    /// Returns the inventory without the active experiments that match the predicate.
    #[must_use]
    pub fn without_those(&self, left_out: impl Fn(&Active) -> bool) -> Cow<'_, Self> {
        if !self.active().iter().any(&left_out) {
            return Cow::Borrowed(self);
        }
        let own = self.active().iter().filter(|active| left_out(active));
        let own: Vec<PodId> = own.flat_map(Active::failing).collect();
        let others = self.active().iter().filter(|active| !left_out(active));
        let others: Vec<Active> = others.cloned().collect();
        let mut found = self.clone();
        found.mark(&own, Pod::serves);
        let failed: Vec<PodId> = others.iter().flat_map(Active::failing).collect();
        found.mark_unhealthy(&failed);
        Cow::Owned(found.with_active(others))
    }

    /// Marks pods as unhealthy regardless of readiness, which does not reflect their active fault.
    pub fn mark_unhealthy(&mut self, pods: &[PodId]) {
        self.mark(pods, |_| false);
    }

    fn mark(&mut self, pods: &[PodId], healthy: impl Fn(&Pod) -> bool) {
        if pods.is_empty() {
            return;
        }
        let all = Arc::make_mut(&mut self.pods);
        for id in pods {
            if let Some(pod) = all.get_mut(id.0 as usize) {
                pod.healthy = healthy(pod);
            }
        }
    }
}
