//! Describes the databases that depend on what an experiment can take down.

use crate::api::policy::Strictness;
use crate::guard::blast::{DependencyLoss, lost_dependencies};
use crate::guard::policy::context::LimitContext;
use crate::guard::policy::{PolicyCase, Reason, Violation};
use crate::model::inventory::{DependencyRole, GroupId, Inventory};

/// Number of losses that a verdict names. Each volume of Longhorn is one.
const MAX_NAMED: usize = 3;

/// Ordinary work, such as a drain, is left to the budgets of these pods.
fn losses<'a>(case: &PolicyCase<'a>) -> Vec<DependencyLoss<'a>> {
    if !case.experiment.declared {
        return Vec::new();
    }
    lost_dependencies(case.experiment, case.blast, case.inventory)
}

fn describe(loss: &DependencyLoss<'_>, databases: &[GroupId], inventory: &Inventory) -> String {
    let dependency = loss.dependency;
    let names = match databases {
        [only] => inventory.group(*only).to_string(),
        [first, others @ ..] => format!("{} and {} more", inventory.group(*first), others.len()),
        [] => String::new(),
    };
    let consequence = match dependency.role {
        DependencyRole::Proxy => format!("which cuts off the clients of {names}"),
        DependencyRole::Operator | DependencyRole::Plugin => {
            format!("without which {names} cannot fail over")
        }
        DependencyRole::Storage => format!("which blocks volumes of {names}"),
    };
    format!(
        "the experiment can take down {}, {consequence} {}",
        dependency.name,
        dependency.tally(loss.left)
    )
}

pub(in crate::guard::policy) fn violations(context: &LimitContext<'_>) -> Vec<Violation> {
    if context.policy.database_limits().and_then(|limits| limits.dependencies)
        != Some(Strictness::Deny)
    {
        return Vec::new();
    }
    let inventory = context.inventory();
    let is_protected =
        |id: &GroupId| context.policy.protects.covers(inventory.group(*id), &[], inventory);
    let violation = |loss: &DependencyLoss<'_>| {
        let protected: Vec<GroupId> =
            loss.dependency.databases.iter().copied().filter(is_protected).collect();
        Some(Violation {
            group: Some(*protected.first()?),
            measured: loss.left.to_string(),
            permitted: loss.dependency.needs.to_string(),
            message: describe(loss, &protected, inventory),
            remedy: "select fewer of its pods, or create an Exemption that permits DependencyLost"
                .into(),
            ..context.violation(Reason::DependencyLost, "database.dependencies")
        })
    };
    losses(context.case).iter().filter_map(violation).take(MAX_NAMED).collect()
}

pub(super) fn warnings(case: &PolicyCase<'_>) -> Vec<String> {
    let losses = losses(case);
    let warning =
        |loss: &DependencyLoss<'_>| describe(loss, &loss.dependency.databases, case.inventory);
    let others = losses.len().checked_sub(MAX_NAMED).filter(|count| *count > 0);
    let rest =
        others.map(|count| format!("it can also take down {count} more that databases depend on"));
    losses.iter().take(MAX_NAMED).map(warning).chain(rest).collect()
}
