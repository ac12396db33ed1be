//! PodDisruptionBudgets and the number of healthy pods that they require.

use std::collections::BTreeMap;

use serde_json::Value;

use super::lenient::{count, list};
use super::workload;
use crate::base::object::Object;
use crate::base::selector::LabelSelector;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::chaos::select::label_selection;
use crate::model::inventory::{GroupId, Inventory, Owner, PodId, SelectionTime, Writer, to_u32};
use std::ops::Range;

/// A PodDisruptionBudget.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct DisruptionBudget {
    /// Namespace.
    pub namespace: String,
    /// Name.
    pub name: String,
    /// Pods that it selects, in ascending order.
    pub pods: Vec<PodId>,
    /// Number of pods that must stay healthy.
    pub min_healthy: u32,
}

impl DisruptionBudget {
    /// Returns the database whose primary is all that this budget selects, if a standby can take
    /// over. Operators create such budgets so that a drain waits for a switchover.
    pub(crate) fn primary_of(&self, inventory: &Inventory) -> Option<GroupId> {
        let id = inventory.pod(*self.pods.first()?).group;
        let database = inventory.group(id).database.as_ref()?;
        let is_primary =
            |pod| matches!(&database.writer, Writer::Known(writers) if writers.contains(pod));
        (self.pods.iter().all(is_primary) && !database.standbys.is_empty()).then_some(id)
    }
}

/// The fields of a PodDisruptionBudget that verdicts need.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct PdbSpec {
    /// Pod selector. A missing selector matches no pods; an invalid one matches all.
    selector: Option<LabelSelector>,
    min_available: Option<IntOrPercent>,
    max_unavailable: Option<IntOrPercent>,
    /// `status.disruptionsAllowed`, as last computed by the disruption controller.
    disruptions_allowed: Option<u32>,
    /// Whether a pod that is not ready can always be evicted.
    pub(crate) releases_unready_pods: bool,
    /// Whether it has an owner, which would undo a change.
    pub(crate) is_owned: bool,
}

impl Inventory {
    /// Returns the PodDisruptionBudgets, sorted by namespace and name.
    #[must_use]
    pub fn budgets(&self) -> &[DisruptionBudget] {
        self.join(&self.joined.budgets, |contents| &contents.budgets)
    }

    /// Returns the index range of a namespace in [`Inventory::budgets`].
    #[must_use]
    pub(crate) fn budgets_in(&self, namespace: &str) -> Range<usize> {
        let first = self.budget_starts()[self.sections.number_of(namespace)];
        let range = range_of(&self.contents_in(namespace).budgets, namespace);
        first + range.start..first + range.end
    }

    pub(crate) fn budgets_of(&self, namespace: &str) -> &[DisruptionBudget] {
        let budgets = &self.contents_in(namespace).budgets;
        &budgets[range_of(budgets, namespace)]
    }

    /// Returns one of [`Inventory::budgets`] without putting that list together.
    pub(crate) fn budget(&self, index: usize) -> Option<&DisruptionBudget> {
        let starts = self.budget_starts();
        let number = starts.partition_point(|start| *start <= index) - 1;
        self.sections.all[number].contents.budgets.get(index - starts[number])
    }

    fn budget_starts(&self) -> &[usize] {
        self.joined.budget_starts.get_or_init(|| {
            let mut starts = Vec::new();
            let mut total = 0;
            for contents in self.contents() {
                starts.push(total);
                total += contents.budgets.len();
            }
            starts
        })
    }

    pub(crate) fn budget_spec(&self, budget: &DisruptionBudget) -> Option<&PdbSpec> {
        let key = (&budget.namespace, &budget.name);
        let contents = self.contents_in(&budget.namespace);
        let index = contents.budgets.binary_search_by_key(&key, |own| (&own.namespace, &own.name));
        contents.budget_specs.get(index.ok()?)
    }
}

fn range_of(budgets: &[DisruptionBudget], namespace: &str) -> Range<usize> {
    let start = budgets.partition_point(|budget| budget.namespace.as_str() < namespace);
    start..budgets.partition_point(|budget| budget.namespace.as_str() <= namespace)
}

/// Value of `minAvailable` or `maxUnavailable`.
#[derive(Debug, Clone, Copy, PartialEq)]
enum IntOrPercent {
    Pods(u32),
    /// Percentage of the expected pods, rounded up as in Kubernetes.
    Percent(u64),
    /// A value that cannot be parsed.
    Invalid,
}

impl PdbSpec {
    pub(in crate::model::inventory) fn from_object(object: &Object) -> Self {
        let selector = object.spec().get("selector");
        let read = || LabelSelector::read(&selector).unwrap_or_default();
        let amount = |field: &str| object.spec().get(field).value().map(IntOrPercent::read);
        Self {
            min_available: amount("minAvailable"),
            max_unavailable: amount("maxUnavailable"),
            disruptions_allowed: count(object.value(), "/status/disruptionsAllowed"),
            selector: selector.is_set().then(read),
            releases_unready_pods: object.value()["spec"]["unhealthyPodEvictionPolicy"]
                == "AlwaysAllow",
            is_owned: !list(object.value(), "/metadata/ownerReferences").is_empty(),
        }
    }

    /// Returns how many of `expected` pods must be healthy: all of them if the value is invalid.
    pub(crate) fn desired_healthy(&self, expected: u32) -> u32 {
        match (self.min_available, self.max_unavailable) {
            (Some(amount), _) => amount.resolve(expected).unwrap_or(expected),
            (None, Some(amount)) => expected.saturating_sub(amount.resolve(expected).unwrap_or(0)),
            (None, None) => 0,
        }
    }
}

impl IntOrPercent {
    fn read(amount: &Value) -> Self {
        let percent = || amount.as_str()?.strip_suffix('%')?.parse().ok();
        match amount.as_u64() {
            Some(number) => u32::try_from(number).map_or(Self::Invalid, Self::Pods),
            None => percent().map_or(Self::Invalid, Self::Percent),
        }
    }

    fn resolve(self, expected: u32) -> Option<u32> {
        match self {
            Self::Pods(number) => Some(number),
            Self::Percent(percent) => {
                let share = u64::from(expected).saturating_mul(percent).div_ceil(100);
                u32::try_from(share).ok()
            }
            Self::Invalid => None,
        }
    }
}

/// Resolves all PodDisruptionBudgets against an inventory that already has its pods and their
/// health.
pub(in crate::model::inventory) fn budgets(
    world: &World<'_>,
    inventory: &Inventory,
) -> (Vec<DisruptionBudget>, Vec<PdbSpec>) {
    let by_namespace = world.scope.namespaces(&world.store.budgets);
    let specs = by_namespace.flat_map(|(namespace, names)| {
        let named = names.iter();
        named.map(move |(name, spec)| (namespace.as_str(), name.as_str(), spec))
    });
    specs
        .filter_map(|(namespace, name, spec)| {
            Some((budget(world, inventory, namespace, name, spec)?, spec.clone()))
        })
        .unzip()
}

fn budget(
    world: &World<'_>,
    inventory: &Inventory,
    namespace: &str,
    name: &str,
    spec: &PdbSpec,
) -> Option<DisruptionBudget> {
    let selector = spec.selector.clone()?;
    let mut pods = inventory.select(&label_selection(namespace, selector), SelectionTime::Now).pods;
    // The Job of a manifest has usually finished, and its pod then counts for nothing.
    pods.retain(|id| {
        let pod = inventory.pod(*id);
        !pod.assumed || pod.owner.as_ref().is_none_or(|owner| owner.kind != "Job")
    });
    let healthy = pods.iter().filter(|id| inventory.pod(**id).healthy).count();
    let expected = expected_pods(world, inventory, &pods);
    let allowed = spec.disruptions_allowed;
    let observed = allowed.map_or(0, |allowed| to_u32(healthy).saturating_sub(allowed));
    Some(DisruptionBudget {
        namespace: namespace.to_owned(),
        name: name.to_owned(),
        min_healthy: spec.desired_healthy(expected).max(observed),
        pods,
    })
}

/// Returns the total desired size of the workloads that own these pods.
fn expected_pods(world: &World<'_>, inventory: &Inventory, pods: &[PodId]) -> u32 {
    let mut bare: u32 = 0;
    let mut workloads = BTreeMap::<(&str, &Owner), usize>::new();
    for pod in pods.iter().map(|id| inventory.pod(*id)) {
        match &pod.owner {
            Some(owner) => *workloads.entry((&pod.namespace, owner)).or_default() += 1,
            None => bare = bare.saturating_add(1),
        }
    }
    let sizes = workloads
        .iter()
        .map(|((namespace, owner), present)| workload::size(world, namespace, owner, *present));
    sizes.fold(bare, u32::saturating_add)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn desired_healthy(spec: &Value, expected: u32) -> u32 {
        let budget = json!({
            "apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
            "metadata": {"name": "x"}, "spec": spec
        });
        PdbSpec::from_object(&Object::new(budget).unwrap()).desired_healthy(expected)
    }

    #[test]
    fn percentages_are_rounded_up_on_both_sides() {
        assert_eq!(desired_healthy(&json!({"minAvailable": "50%"}), 3), 2);
        assert_eq!(desired_healthy(&json!({"maxUnavailable": "50%"}), 3), 1);
        assert_eq!(desired_healthy(&json!({"maxUnavailable": "1%"}), 10), 9);
        assert_eq!(desired_healthy(&json!({"minAvailable": 2}), 3), 2);
        assert_eq!(desired_healthy(&json!({"maxUnavailable": 5}), 3), 0);
    }

    #[test]
    fn invalid_value_requires_every_pod() {
        for spec in [json!({"minAvailable": "x"}), json!({"maxUnavailable": -1})] {
            assert_eq!(desired_healthy(&spec, 3), 3, "{spec}");
        }
        assert_eq!(desired_healthy(&json!({}), 3), 0);
    }
}
