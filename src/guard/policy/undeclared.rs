//! Applies policies to objects that are not declared as chaos. Only databases are protected from
//! those.

use std::collections::BTreeSet;

use super::{Evaluation, Policy, PolicyCase, PolicySet, Reason, Violation, exemption};
use crate::model::inventory::GroupId;

/// Returns the violations that the evidence in an object causes for protected databases.
pub(crate) fn evaluate_evidence(policies: &PolicySet, case: &PolicyCase<'_>) -> Evaluation {
    let is_database = |id: GroupId| case.inventory.group(id).database.is_some();
    let all = policies.policies().iter();
    let concerned = all
        .filter(|policy| !policy.has_only_deletions && protects_reachable_database(policy, case));
    let concerned: Vec<&str> = concerned.map(|policy| policy.name.as_str()).collect();

    let Evaluation { mut violations, policies: mut applied } = Evaluation::of(policies, case);
    applied.retain(|name| concerned.contains(&name.as_str()));
    violations
        .retain(|it| concerned.contains(&it.policy.as_str()) && it.group.is_none_or(is_database));
    super::drains::resolve(policies, case, &mut violations);
    Evaluation { violations, policies: applied }
}

/// Returns one `SuspectedChaos` for each policy that the worst case of an object would violate.
pub(crate) fn evaluate_suspicion(policies: &PolicySet, case: &PolicyCase<'_>) -> Vec<Violation> {
    let worst_case = evaluate_evidence(policies, case).violations;
    let finding = |policy: &Policy| {
        let own = worst_case.iter().filter(|it| it.policy == policy.name);
        let own: Vec<&Violation> = own.filter(|it| it.exempted_by.is_none()).collect();
        let mut finding = summarize(policy, &own, case)?;
        exemption::lift(&mut finding, policies, case, None);
        Some(finding)
    };
    policies.policies().iter().filter_map(finding).collect()
}

/// Returns true if the policy protects a database within reach. A fault without a known target can reach any.
fn protects_reachable_database(policy: &Policy, case: &PolicyCase<'_>) -> bool {
    let inventory = case.inventory;
    let blast = case.blast;
    let protects = |id: GroupId| {
        let group = inventory.group(id);
        group.database.is_some() && policy.protects.covers(group, &[], inventory)
    };
    let is_unbounded = blast.unknown.iter().any(|it| it.fault.is_some());
    blast.impacts.iter().any(|it| protects(it.group))
        || is_unbounded && inventory.groups().any(|(id, _)| protects(id))
}

fn summarize(
    policy: &Policy,
    violations: &[&Violation],
    case: &PolicyCase<'_>,
) -> Option<Violation> {
    let first = violations.first()?;
    let reasons: BTreeSet<&str> = violations.iter().map(|it| it.reason_name()).collect();
    let measured = Vec::from_iter(reasons).join(", ");
    let group = violations.iter().find_map(|it| it.group);
    let victim =
        group.map_or_else(|| "any database".to_owned(), |it| case.inventory.group_name(it));
    Some(Violation {
        policy: policy.name.clone(),
        limit: "suspectedChaos".to_owned(),
        message: format!(
            "its effect cannot be determined from the manifest; in the worst case it reaches {victim} ({measured})"
        ),
        measured,
        permitted: "no violation in the worst case".to_owned(),
        field: first.field.clone(),
        remedy:
            "specify its targets as literal values, or restrict its RBAC permissions and its access to the node"
                .into(),
        enforcement: policy.enforcement.min(policy.suspected_chaos),
        group,
        ..Violation::new(Reason::SuspectedChaos)
    })
}
