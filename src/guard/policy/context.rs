//! The part of a case that concerns one policy: the groups it protects and the faults that reach
//! them.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use super::compile::{Policy, PolicySet};
use super::protects::ProtectedSelector;
use super::unlisted::{self, UnlistedTarget};
use super::{PolicyCase, Reason, Violation};
use crate::api::policy::limits::Primary;
use crate::base::object::ObjectRef;
use crate::chaos::{self, Experiment, Fault, FaultTarget, Lifetime, Target, Tool};
use crate::guard::blast::{BudgetImpact, FaultReach, Impact};
use crate::model::inventory::{
    ActiveExperiment, DisruptionBudget, EmptyWorkload, Group, GroupId, Inventory, Namespace, PodId,
    SelectionTime,
};

/// The input of an evaluation ([`PolicyCase`]) and data derived from it, computed once and shared
/// by all policies.
pub(super) struct SharedContext<'a> {
    case: &'a PolicyCase<'a>,
    policies: &'a PolicySet,
    /// The reachable databases and workloads, sorted by ID.
    victims: Vec<Victim<'a>>,
    /// Whether more may be reached later: a fault is waiting for pods, or its target cannot be
    /// resolved.
    may_reach_more: bool,
    unlisted: Vec<UnlistedTarget<'a>>,
    /// Maximum size of each fault's selection list. Every violation needs it, so it is computed
    /// once, on first use.
    list_sizes: Vec<OnceCell<usize>>,
    /// Name of the workflow that the experiment is a step of, either directly or as a run of a
    /// Schedule step.
    workflow: Option<String>,
    /// The schedule or workflow that created the requested object.
    pub(super) parent: Option<ObjectRef>,
}

/// A reachable database or workload.
struct Victim<'a> {
    reached: ReachedGroup<'a>,
    namespace: Option<&'a Namespace>,
    /// The pods of the group that can be hit.
    hit: Vec<PodId>,
}

impl Victim<'_> {
    fn id(&self) -> GroupId {
        self.reached.impact.group
    }

    fn is_covered(&self, by: &ProtectedSelector, inventory: &Inventory) -> bool {
        by.covers_in(self.reached.group, self.namespace, &self.hit, inventory)
    }
}

impl<'a> SharedContext<'a> {
    pub(super) fn of(case: &'a PolicyCase<'a>, policies: &'a PolicySet) -> Self {
        let mut hit = BTreeMap::<_, Vec<PodId>>::new();
        for pod in &case.blast.candidates {
            let group = case.inventory.pod(*pod).group;
            hit.entry(group).or_default().push(*pod);
        }
        let impacts = case.blast.impacts.iter();
        let victims = impacts.map(|impact| {
            let group = case.inventory.group(impact.group);
            Victim {
                reached: ReachedGroup { impact, group },
                namespace: case.inventory.namespace(&group.namespace),
                hit: hit.remove(&impact.group).unwrap_or_default(),
            }
        });
        let mut victims: Vec<_> = victims.collect();
        victims.sort_by_key(Victim::id);
        let faults = &case.experiment.faults;
        let waits =
            |it: &FaultReach| it.armed || !it.addressable.is_empty() || !it.empty.is_empty();
        let waits = case.blast.faults.iter().any(waits);
        let unknown = faults.iter().any(|fault| matches!(fault.aim, FaultTarget::Unknown(_)));
        let parent = parent(case, policies);
        let by_tool = parent.as_ref().filter(|_| policies.is_by_tool(case.request));
        let workflow = by_tool.map(|it| case.inventory.root_parent(it));
        let workflow = workflow.filter(|it| it.kind == "Workflow");
        Self {
            case,
            policies,
            victims,
            may_reach_more: waits || unknown || !case.blast.unknown.is_empty(),
            unlisted: unlisted::of(case),
            list_sizes: vec![OnceCell::new(); faults.len()],
            workflow: workflow.map(|it| it.name.clone()),
            parent,
        }
    }
}

/// Returns the schedule or workflow that created the requested object. The claim is trusted only if
/// it comes from the control plane or the tool's controller, or from a file, which has no user.
fn parent(case: &PolicyCase<'_>, policies: &PolicySet) -> Option<ObjectRef> {
    let user = &case.request.user;
    let by_cluster = chaos::is_system_account(user) || user.name.is_empty();
    let is_trusted = by_cluster || policies.is_by_tool(case.request);
    let object = case.request.object.as_ref().filter(|_| is_trusted)?;
    chaos::parent_of(object, case.inventory.referenced_objects())
}

impl SharedContext<'_> {
    /// Returns the pods of a group that can be hit.
    fn hit(&self, group: GroupId) -> &[PodId] {
        let position = self.victims.binary_search_by_key(&group, Victim::id).ok();
        position.map_or(&[], |at| &self.victims[at].hit)
    }
}

/// The part of a case that concerns one policy.
pub(super) struct LimitContext<'a> {
    pub(super) policy: &'a Policy,
    pub(super) case: &'a PolicyCase<'a>,
    shared: &'a SharedContext<'a>,
    /// The databases and workloads that the policy protects and the experiment can reach, sorted by
    /// ID.
    pub(super) reached: Vec<ReachedGroup<'a>>,
    /// The faults that the policy applies to.
    pub(super) faults: Vec<ApplicableFault<'a>>,
    /// Protected groups that a fault could match later, each with the index of the fault.
    pub(super) addressable: Vec<(usize, GroupId)>,
    /// Protected workloads without pods that a fault could match later, each with the index of the
    /// fault.
    pub(super) empty: Vec<(usize, &'a EmptyWorkload)>,
    /// Protected targets whose pods are not in the manifests.
    pub(super) unlisted: Vec<UnlistedTarget<'a>>,
}

/// A protected database or workload that the experiment can reach.
#[derive(Clone, Copy)]
pub(super) struct ReachedGroup<'a> {
    pub(super) impact: &'a Impact,
    pub(super) group: &'a Group,
}

/// A fault that the policy applies to.
#[derive(Clone, Copy)]
pub(super) struct ApplicableFault<'a> {
    pub(super) index: usize,
    pub(super) fault: &'a Fault,
    pub(super) armed: bool,
}

impl<'a> LimitContext<'a> {
    pub(super) fn new(policy: &'a Policy, shared: &'a SharedContext<'a>) -> Self {
        let case = shared.case;
        let victims = shared.victims.iter();
        let victims = victims.filter(|it| it.is_covered(&policy.protects, case.inventory));
        let unlisted = shared.unlisted.iter().copied();
        let unlisted = unlisted.filter(|it| it.is_protected_by(&policy.protects, case.inventory));
        let mut context = Self {
            policy,
            case,
            shared,
            reached: victims.map(|it| it.reached).collect(),
            faults: Vec::new(),
            addressable: Vec::new(),
            empty: Vec::new(),
            unlisted: unlisted.collect(),
        };
        if shared.may_reach_more {
            let inventory = case.inventory;
            let covers = |id| {
                let group = inventory.group(id);
                let hit = shared.hit(id);
                policy.protects.covers(group, hit, inventory)
            };
            context.addressable = addressable(case, covers);
            context.empty = empty(case, &policy.protects);
        }
        if shared.may_reach_more || !context.reached.is_empty() || !context.unlisted.is_empty() {
            context.faults = context.applicable_faults();
        }
        context
    }

    /// Returns the faults that reach, or might reach, something the policy protects. That includes
    /// faults with an unresolvable target, and faults that match nothing yet and never end.
    fn applicable_faults(&self) -> Vec<ApplicableFault<'a>> {
        let reaches = |index: &usize| {
            self.reached.iter().any(|reached| reached.impact.faults.contains(index))
                || self.touches(*index)
        };
        let addresses = |index: &usize| {
            let mut addressable = self.addressable.iter().map(|(fault, _)| fault);
            let mut empty = self.empty.iter().map(|(fault, _)| fault);
            addressable.any(|fault| fault == index) || empty.any(|fault| fault == index)
        };
        let faults = self.case.experiment.faults.iter().enumerate();
        faults
            .map(|(index, fault)| ApplicableFault {
                index,
                fault,
                armed: self.reach(index).is_some_and(|reach| reach.armed),
            })
            .filter(|applicable| {
                reaches(&applicable.index)
                    || addresses(&applicable.index)
                    || self.has_unknown_target(applicable)
                    || self.waits_forever(*applicable)
                    || self.unlisted.iter().any(|it| it.index == applicable.index)
            })
            .collect()
    }

    /// Returns true if a fault matches no pod of the cluster and would wait for one indefinitely.
    /// Manifests cannot show that no pod matches.
    pub(super) fn waits_forever(&self, applicable: ApplicableFault<'_>) -> bool {
        applicable.armed && is_endless(applicable.fault) && !self.inventory().is_from_manifests()
    }

    /// Returns true if a fault can hit any pod of a protected group, whether or not the pod is a
    /// member.
    fn touches(&self, fault: usize) -> bool {
        let candidates = self.reach(fault).map(|reach| reach.candidates.iter());
        let mut groups =
            candidates.into_iter().flatten().map(|pod| self.inventory().pod(*pod).group);
        !self.reached.is_empty() && groups.any(|group| self.has(group))
    }

    fn has_unknown_target(&self, applicable: &ApplicableFault<'_>) -> bool {
        let mut unknown = self.case.blast.unknown.iter();
        matches!(applicable.fault.aim, FaultTarget::Unknown(_))
            || unknown.any(|it| it.fault == Some(applicable.index))
    }

    /// Returns true if the policy applies to the case.
    pub(super) fn applies(&self) -> bool {
        !self.reached.is_empty() || !self.faults.is_empty() || !self.case.blast.unknown.is_empty()
    }

    pub(super) fn policies(&self) -> &'a PolicySet {
        self.shared.policies
    }

    pub(super) fn inventory(&self) -> &'a Inventory {
        self.case.inventory
    }

    /// Returns what messages call the cause of the faults.
    pub(super) fn cause(&self) -> &'static str {
        if self.is_removal() { "the request" } else { "the experiment" }
    }

    /// Returns true if the request evicts or deletes a pod, or takes its node out of service. It has no
    /// selector that its sender could change.
    pub(super) fn is_removal(&self) -> bool {
        let PolicyCase { request, experiment, .. } = self.case;
        let is_removal = match request.target.kind.as_str() {
            "Eviction" | "Node" => true,
            "Pod" => request.object.is_none(),
            _ => false,
        };
        is_removal && !experiment.declared
    }

    /// Returns what a fault can reach.
    pub(super) fn reach(&self, fault: usize) -> Option<&'a FaultReach> {
        self.case.blast.faults.get(fault)
    }

    /// Returns the maximum size of the list that a fault's target draws from.
    pub(super) fn list_size(&self, fault: usize, target: &Target) -> usize {
        let later = || {
            let later = self.inventory().select(&target.selection, SelectionTime::Later);
            let now = self.reach(fault).map_or(0, |reach| reach.candidates.len());
            later.listed.max(now)
        };
        let cached = self.shared.list_sizes.get(fault);
        cached.map_or_else(later, |cell| *cell.get_or_init(later))
    }

    /// Returns the pods of a group that can be hit.
    pub(super) fn hit(&self, group: GroupId) -> &[PodId] {
        self.shared.hit(group)
    }

    /// Returns true if the policy protects this group and the experiment can reach it.
    pub(super) fn has(&self, group: GroupId) -> bool {
        let group_id = |reached: &ReachedGroup<'_>| reached.impact.group;
        self.reached.binary_search_by_key(&group, group_id).is_ok()
    }

    /// Returns the PodDisruptionBudgets that cover pods the policy protects.
    pub(super) fn budgets(
        &self,
    ) -> impl Iterator<Item = (&'a BudgetImpact, &'a DisruptionBudget)> + '_ {
        let budgets = self.case.blast.budgets.iter();
        let resolved = budgets.filter_map(|impact| {
            let budget = self.inventory().budget(impact.budget)?;
            Some((impact, budget))
        });
        resolved.filter(|(_, budget)| {
            let mut groups = budget.pods.iter().map(|pod| self.inventory().pod(*pod).group);
            groups.any(|group| self.has(group))
        })
    }

    /// Returns true if the primary of a database may be hit. A policy without database limits
    /// defers to the other policies that apply to the database, unless they are less strictly
    /// enforced.
    pub(super) fn permits_failover(&self, database: GroupId) -> bool {
        let primary = |policy: &Policy| policy.primary_for(self.case.request);
        if let Some(own) = primary(self.policy) {
            return own == Primary::WithHealthyStandby;
        }
        let policies = self.shared.policies;
        policies.policies().iter().any(|other| {
            primary(other) == Some(Primary::WithHealthyStandby)
                && other.enforcement >= self.policy.enforcement
                && LimitContext::new(other, self.shared).has(database)
                && super::applicable_policies(policies, self.case).contains(&other.name.as_str())
        })
    }

    /// Returns the other live experiments that reach this group.
    pub(super) fn concurrent(
        &self,
        group: GroupId,
    ) -> impl Iterator<Item = &'a ActiveExperiment> + '_ {
        let concurrent = self.case.blast.concurrent.iter();
        concurrent
            .filter(move |other| other.group == group)
            .filter_map(|other| self.inventory().active().get(other.active))
    }

    /// Returns the remedy of waiting for another live experiment on this group to end, if there is
    /// one and that can help. `spare` pods may be lost once all are healthy.
    pub(super) fn wait_for_other_remedy(&self, impact: &Impact, spare: u32) -> Option<String> {
        if impact.hits > spare {
            return None;
        }
        let other = self.concurrent(impact.group).next()?;
        let object = &other.experiment.object;
        Some(format!("retry after {object} has ended"))
    }

    /// Returns the other live experiments on this group, except steps of the same workflow, which
    /// was admitted as one experiment.
    pub(super) fn others(&self, group: GroupId) -> impl Iterator<Item = &'a ActiveExperiment> + '_ {
        let own = self.shared.workflow.as_deref();
        let namespace = &self.case.experiment.object.namespace;
        self.concurrent(group).filter(move |other| {
            let same_namespace = other.experiment.object.namespace == *namespace;
            own.is_none() || !same_namespace || other.workflow.as_deref() != own
        })
    }

    /// Returns the schedule or workflow that created the requested object.
    pub(super) fn parent(&self) -> Option<&'a ObjectRef> {
        self.shared.parent.as_ref()
    }

    /// Returns a violation of this policy with empty details, for the caller to fill in.
    pub(super) fn violation(&self, reason: Reason, limit: &str) -> Violation {
        Violation {
            policy: self.policy.name.clone(),
            limit: limit.to_owned(),
            enforcement: self.policy.enforcement,
            ..Violation::new(reason)
        }
    }
}

/// Returns the faults that take effect now or later.
fn effective_faults<'a>(
    case: &PolicyCase<'a>,
) -> impl Iterator<Item = (usize, &'a FaultReach)> + use<'a> {
    let faults = case.experiment.faults.iter().zip(&case.blast.faults);
    let effective = faults.enumerate().filter(|(_, (fault, _))| fault.lifetime != Lifetime::Never);
    effective.map(|(index, (_, reach))| (index, reach))
}

fn addressable(case: &PolicyCase<'_>, covers: impl Fn(GroupId) -> bool) -> Vec<(usize, GroupId)> {
    effective_faults(case)
        .flat_map(|(index, reach)| reach.addressable.iter().map(move |group| (index, *group)))
        .filter(|(_, group)| covers(*group))
        .collect()
}

fn empty<'a>(
    case: &PolicyCase<'a>,
    protects: &ProtectedSelector,
) -> Vec<(usize, &'a EmptyWorkload)> {
    let inventory = case.inventory;
    let all = effective_faults(case)
        .flat_map(|(index, reach)| reach.empty.iter().map(move |at| (index, *at)))
        .filter_map(|(index, at)| Some((index, inventory.empty_workloads().get(at)?)));
    all.filter(|(_, workload)| protects.covers_empty(workload, inventory)).collect()
}

/// Returns true if an experiment starts on its schedule instead of immediately. An Argo Workflow
/// starts immediately, because it may run containers in addition to the schedules that it applies.
/// Each step of a Chaos Mesh Workflow is judged when it starts.
pub(super) fn starts_later(experiment: &Experiment) -> bool {
    let is_immediate = experiment.tool == Tool::Argo && experiment.object.kind == "Workflow";
    experiment.schedule.is_some() && !is_immediate
}

/// Returns true if the fault can wait for a matching pod forever. An instantaneous fault has no
/// duration that would end the wait.
pub(super) fn is_endless(fault: &Fault) -> bool {
    match fault.lifetime {
        Lifetime::Forever | Lifetime::Instant => true,
        Lifetime::For(_) | Lifetime::Never => false,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::super::fixture::{Fixture, every_ten_minutes, object, policy};
    use super::*;
    use crate::guard::blast::UnresolvedItem;
    use crate::model::inventory::Origin;

    /// Builds a fixture with two pods that have no owner, and one fault for each.
    fn two_pods() -> Fixture {
        let pod = |name: &str| {
            object(json!({
                "apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": name, "namespace": "shop", "labels": {"app": name}},
                "spec": {"containers": [{"name": "db"}]}, "status": {"phase": "Running"},
            }))
        };
        let mut fixture = Fixture::new(2, 1);
        fixture.inventory = Inventory::from_objects(&[pod("a"), pod("b")], Origin::Recorded);
        let fault = fixture.fault().clone();
        let second = fixture.impact().clone();
        fixture.experiment.faults.push(fault);
        fixture.blast.impacts.push(Impact { group: GroupId(1), faults: vec![1], ..second });
        let hits = |pod| FaultReach { candidates: vec![pod], ..FaultReach::default() };
        fixture.blast.faults = vec![hits(PodId(0)), hits(PodId(1))];
        fixture
    }

    /// Returns the indices of the faults that a policy with this `protects` applies to.
    fn applicable_faults(fixture: &Fixture, protects: &Value) -> Vec<usize> {
        let set = PolicySet::compile(&[policy(&json!({"protects": protects}))]).unwrap();
        let case = fixture.case();
        let shared = SharedContext::of(&case, &set);
        let context = LimitContext::new(&set.policies()[0], &shared);
        context.faults.iter().map(|it| it.index).collect()
    }

    #[test]
    fn policy_applies_to_faults_that_reach_protected_pods() {
        for (name, expected) in [("a", vec![0]), ("b", vec![1]), ("c", vec![])] {
            let protects = json!({"pods": {"matchLabels": {"app": name}}});
            assert_eq!(applicable_faults(&two_pods(), &protects), expected, "{name}");
        }
    }

    #[test]
    fn every_policy_applies_to_unresolvable_fault() {
        let mut fixture = two_pods();
        fixture.blast.unknown.push(UnresolvedItem {
            fault: Some(1),
            what: "no node of this cluster is the machine \"m1\"".to_owned(),
        });
        let others =
            json!({"namespaces": {"matchLabels": {"kubernetes.io/metadata.name": "other"}}});
        assert_eq!(applicable_faults(&fixture, &others), [1]);
    }

    #[test]
    fn scheduled_experiment_starts_later_except_argo_workflow() {
        let mut experiment = Fixture::new(3, 1).experiment;
        assert!(!starts_later(&experiment));
        experiment.schedule = Some(every_ten_minutes());
        let rows = [
            (Tool::Argo, "Workflow", false),
            (Tool::Argo, "CronWorkflow", true),
            (Tool::ChaosMesh, "Workflow", true),
        ];
        for (tool, kind, expected) in rows {
            experiment.tool = tool;
            experiment.object.kind = kind.to_owned();
            assert_eq!(starts_later(&experiment), expected, "{tool:?} {kind}");
        }
    }

    #[test]
    fn candidates_are_indexed_by_group() {
        let fixture = two_pods();
        let case = fixture.case();
        let set = PolicySet::default();
        let shared = SharedContext::of(&case, &set);
        for pod in [PodId(0), PodId(1)] {
            assert_eq!(shared.hit(fixture.inventory.pod(pod).group), [pod]);
        }
    }

    #[test]
    fn group_that_could_match_later_is_included() {
        let mut fixture = Fixture::new(3, 1);
        fixture.blast.faults[0].addressable = vec![GroupId(0)];
        let set = PolicySet::compile(&[policy(&json!({}))]).unwrap();
        let case = fixture.case();
        let shared = SharedContext::of(&case, &set);
        let context = LimitContext::new(&set.policies()[0], &shared);
        assert_eq!(context.addressable, [(0, GroupId(0))]);
    }
}
