//! The edits that let a drain evict one member at a time, and the budgets that result from them.

use serde_json::{Value, json};

use super::Action;
use super::edits::Edits;
use crate::base::object::ObjectRef;
use crate::model::inventory::{DisruptionBudget, PdbSpec, PodId};
use crate::operators::BudgetSetting;
use crate::risk::Subject;

/// A budget in terms that hold for any number of members.
#[derive(Clone, Copy)]
pub(super) struct Shape<'i> {
    covers: Covers,
    /// `None` if it allows one eviction, or none of a primary.
    spec: Option<&'i PdbSpec>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Covers {
    Members,
    Replicas,
    Primary,
}

const ONE_MEMBER: Shape<'_> = Shape { covers: Covers::Members, spec: None };
const PRIMARY: Shape<'_> = Shape { covers: Covers::Primary, spec: None };
const ONE_REPLICA: Shape<'_> = Shape { covers: Covers::Replicas, spec: None };

impl Covers {
    fn pods(self, subject: &Subject<'_>) -> Vec<PodId> {
        let members = subject.group.members.iter().copied();
        members
            .filter(|pod| {
                self == Self::Members
                    || subject.primaries().contains(pod) == (self == Self::Primary)
            })
            .collect()
    }

    fn of(budget: &DisruptionBudget, subject: &Subject<'_>) -> Option<Self> {
        [Self::Members, Self::Replicas, Self::Primary]
            .into_iter()
            .find(|covers| covers.pods(subject) == budget.pods)
    }
}

pub(super) fn resolve(shapes: &[Shape<'_>], subject: &Subject<'_>) -> Vec<DisruptionBudget> {
    let budget = |shape: &Shape<'_>| {
        let pods = shape.covers.pods(subject);
        let count = u32::try_from(pods.len()).unwrap_or(u32::MAX);
        let by_default = count.saturating_sub(u32::from(shape.covers != Covers::Primary));
        let min_healthy = shape.spec.map_or(by_default, |spec| spec.desired_healthy(count));
        DisruptionBudget { pods, min_healthy, ..DisruptionBudget::default() }
    };
    shapes.iter().map(budget).collect()
}

/// Whether the operator of a database maintains a budget. A snapshot of an earlier release has no owners.
fn is_managed(budget: &DisruptionBudget, subject: &Subject<'_>) -> bool {
    let has_usual_name = matches!(subject.settings().budget, BudgetSetting::Flag(_))
        && budget
            .name
            .strip_prefix(subject.group.name.as_str())
            .is_some_and(|rest| ["", "-primary"].contains(&rest));
    has_usual_name || subject.inventory.budget_spec(budget).is_some_and(|spec| spec.is_owned)
}

/// Returns the budgets that a database would have with more members, if that can be told.
pub(super) fn shapes_after_growth<'i>(
    subject: &Subject<'i>,
    budgets: &[&DisruptionBudget],
) -> Option<Vec<Shape<'i>>> {
    let is_enabled = match subject.settings().budget {
        BudgetSetting::Flag(path) => Edits::new(subject).get(path)? != false,
        BudgetSetting::Own
        | BudgetSetting::Spec(_)
        | BudgetSetting::InitialSpec(_)
        | BudgetSetting::MinAvailable(_) => false,
    };
    let others = budgets.iter().filter(|budget| !is_enabled || !is_managed(budget, subject));
    let shape = |budget: &&DisruptionBudget| {
        Some(Shape {
            covers: Covers::of(budget, subject)?,
            spec: Some(subject.inventory.budget_spec(budget)?),
        })
    };
    let managed = [PRIMARY, ONE_REPLICA].into_iter().filter(|_| is_enabled);
    others.map(shape).chain(managed.map(Some)).collect()
}

/// Adds the edits after which one eviction at a time is allowed, and returns the resulting budgets.
/// Fails if a budget would have to change that also protects other pods.
pub(super) fn allow_one_eviction<'i>(
    edits: &mut Edits<'_, 'i>,
    budgets: &[&DisruptionBudget],
    size: u32,
) -> Option<Vec<Shape<'i>>> {
    let subject = edits.subject;
    let is_own = |budget: &&DisruptionBudget| {
        budget.pods.iter().all(|pod| subject.group.members.contains(pod))
    };
    (size > 1 && budgets.iter().all(is_own)).then_some(())?;
    let (managed, mut others): (Vec<&DisruptionBudget>, Vec<_>) =
        budgets.iter().partition(|budget| is_managed(budget, subject));
    let mut shapes = vec![ONE_MEMBER];
    match subject.settings().budget {
        BudgetSetting::Flag(path) => {
            if edits.get(path)? == false {
                edits.set(path, json!(true))?;
            }
            shapes = vec![PRIMARY, ONE_REPLICA];
        }
        BudgetSetting::Spec(path) => set_spec(edits, path)?,
        BudgetSetting::InitialSpec(path) => {
            set_spec(edits, path)?;
            for budget in managed {
                patch(edits, budget, ", because the operator never updates it");
            }
        }
        BudgetSetting::MinAvailable(path) => drop(edits.set(path, json!(size - 1))?),
        BudgetSetting::Own if !managed.is_empty() => return None,
        BudgetSetting::Own => {
            match others.iter().position(|budget| budget.pods == subject.group.members) {
                Some(index) => patch(edits, others.remove(index), ""),
                None => create(edits, budgets)?,
            }
        }
    }
    for budget in others {
        edits.change(
            format!("delete PodDisruptionBudget {}", budget.name),
            reference(subject, &budget.name),
            Action::Delete,
        );
    }
    Some(shapes)
}

fn set_spec(edits: &mut Edits<'_, '_>, path: &str) -> Option<()> {
    edits.set(&format!("{path}.maxUnavailable"), json!(1))?;
    let min_available = format!("{path}.minAvailable");
    if edits.write(&min_available, Value::Null)? {
        edits.say(format!("remove `{}`", edits.display(&min_available)));
    }
    Some(())
}

fn patch(edits: &mut Edits<'_, '_>, budget: &DisruptionBudget, cause: &str) {
    let subject = edits.subject;
    let spec = subject.inventory.budget_spec(budget);
    // A number that fits only the present size would not follow a new one.
    if spec.is_some_and(|spec| (2..=9).all(|size| spec.desired_healthy(size) == size - 1)) {
        return;
    }
    let clause =
        format!("edit PodDisruptionBudget {} to have only `maxUnavailable: 1`{cause}", budget.name);
    let patch = json!({"spec": {"maxUnavailable": 1, "minAvailable": null}});
    edits.change(clause, reference(subject, &budget.name), Action::MergePatch(patch));
}

fn create(edits: &mut Edits<'_, '_>, existing: &[&DisruptionBudget]) -> Option<()> {
    let subject = edits.subject;
    let clause =
        "select all members with one PodDisruptionBudget that has `maxUnavailable: 1`".to_owned();
    let Some(selector) = edits.selector() else {
        existing.is_empty().then(|| edits.goal(clause))?;
        return Some(());
    };
    let taken = subject.inventory.budgets_of(&subject.group.namespace);
    let names = ["", "-members"].map(|suffix| format!("{}{suffix}", subject.group.name));
    let name = names.into_iter().find(|name| taken.iter().all(|budget| budget.name != *name))?;
    let manifest = json!({
        "apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
        "metadata": {"name": name, "namespace": &*subject.group.namespace},
        "spec": {"maxUnavailable": 1, "selector": selector},
    });
    edits.change(clause, reference(subject, &name), Action::Create(manifest));
    Some(())
}

fn reference(subject: &Subject<'_>, name: &str) -> ObjectRef {
    ObjectRef {
        group: "policy".to_owned(),
        version: "v1".to_owned(),
        kind: "PodDisruptionBudget".to_owned(),
        namespace: subject.group.namespace.to_string(),
        name: name.to_owned(),
    }
}
