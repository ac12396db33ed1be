//! Limits on how much may be hit at once, and on how much must remain.

use crate::guard::blast::BudgetImpact;
use crate::guard::policy::context::{LimitContext, ReachedGroup};
use crate::guard::policy::remedy::{LargestFault, Remedy};
use crate::guard::policy::violation::quantity;
use crate::guard::policy::{Reason, Violation};
use crate::model::inventory::DisruptionBudget;

/// Adds the remedy of hitting fewer pods to a violation.
fn with_fewer_pods_remedy(
    context: &LimitContext<'_>,
    faults: &[usize],
    permitted: u32,
    size: u32,
    violation: Violation,
) -> Violation {
    let largest = LargestFault::of(context, faults);
    let remedy = largest.map(|it| it.reduce_pods(context, permitted, size)).unwrap_or_default();
    Violation { field: remedy.field, remedy: remedy.advice, ..violation }
}

pub(super) fn min_healthy(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(limit) = context.policy.limits.min_healthy else {
        return Vec::new();
    };
    let violations = context.reached.iter().filter_map(|reached| {
        let minimum = limit.of(reached.impact.size);
        // A workload whose pods have all finished has nothing to lose.
        let counts = reached.impact.size > 0;
        (counts && reached.impact.remaining < minimum)
            .then(|| min_healthy_violation(context, *reached, minimum))
    });
    let unlisted = super::unlisted::min_healthy(context, limit.of(1));
    violations.chain(unlisted).collect()
}

fn min_healthy_violation(
    context: &LimitContext<'_>,
    reached: ReachedGroup<'_>,
    minimum: u32,
) -> Violation {
    let impact = reached.impact;
    let group = reached.group;
    let healthy = impact.healthy;
    let left = impact.remaining;
    let limit = context.policy.limits.min_healthy;
    let limit_text = limit.map(|limit| limit.to_string()).unwrap_or_default();
    let percentage = if limit_text.ends_with('%') {
        format!(" ({limit_text} of {})", impact.size)
    } else {
        String::new()
    };
    let message = format!(
        "{left} of {healthy} healthy pods of {group} would remain in the worst case, below the minimum of {minimum}{percentage}"
    );
    let violation = Violation {
        measured: left.to_string(),
        permitted: minimum.to_string(),
        message,
        group: Some(impact.group),
        ..context.violation(Reason::MinHealthyBreached, "minHealthy")
    };
    let spare = healthy.saturating_sub(minimum);
    if healthy < minimum {
        let missing = minimum - healthy;
        let remedy =
            format!("retry when at least {minimum} pods are healthy ({missing} more than now)");
        return Violation { remedy: remedy.into(), ..violation };
    }
    with_remedy(context, reached, spare, impact.size, minimum, violation)
}

/// Adds the remedy: wait for another live experiment if that is what uses up the spare
/// pods, and otherwise hit fewer pods.
fn with_remedy(
    context: &LimitContext<'_>,
    reached: ReachedGroup<'_>,
    permitted: u32,
    size: u32,
    minimum: u32,
    violation: Violation,
) -> Violation {
    match context.wait_for_other_remedy(reached.impact, size.saturating_sub(minimum)) {
        None => with_fewer_pods_remedy(context, &reached.impact.faults, permitted, size, violation),
        Some(remedy) => Violation { remedy: remedy.into(), ..violation },
    }
}

pub(super) fn max_share(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(limit) = context.policy.limits.max_share_percent else {
        return Vec::new();
    };
    let exceeds = |reached: &&ReachedGroup<'_>| {
        let hits = u64::from(reached.impact.hits);
        let size = u64::from(reached.impact.size);
        hits * 100 > size * u64::from(limit)
    };
    let violation = |reached: &ReachedGroup<'_>| {
        let impact = reached.impact;
        let percent = (u64::from(impact.hits) * 100).div_ceil(u64::from(impact.size.max(1)));
        let permitted = u64::from(impact.size) * u64::from(limit) / 100;
        let permitted = u32::try_from(permitted).unwrap_or(u32::MAX);
        let message = format!(
            "{percent}% of {} ({} of {} pods) exceeds the limit of {limit}%",
            reached.group, impact.hits, impact.size
        );
        let violation = Violation {
            measured: percent.to_string(),
            permitted: limit.to_string(),
            message,
            group: Some(impact.group),
            ..context.violation(Reason::MaxShareExceeded, "maxSharePercent")
        };
        with_fewer_pods_remedy(context, &impact.faults, permitted, impact.size, violation)
    };
    context
        .reached
        .iter()
        .filter(exceeds)
        .map(violation)
        .chain(super::unlisted::max_share(context, limit))
        .collect()
}

/// Checks a limit on a count that applies to the entire experiment. `noun` is the singular of what
/// is counted.
fn check_count(
    context: &LimitContext<'_>,
    measured: u32,
    limit: Option<u32>,
    noun: &str,
    reason: Reason,
    name: &str,
) -> Option<Violation> {
    let limit = limit.filter(|limit| measured > *limit)?;
    let faults: Vec<usize> = context.faults.iter().map(|seen| seen.index).collect();
    let largest = LargestFault::of(context, &faults);
    Some(Violation {
        measured: measured.to_string(),
        permitted: limit.to_string(),
        message: format!(
            "a blast radius of {} exceeds the limit of {limit}",
            quantity(measured, noun)
        ),
        field: largest.map(|it| it.selector_field()).unwrap_or_default(),
        remedy: match limit {
            0 => format!("use a fault that affects no {noun}s").into(),
            _ => format!("narrow the target to at most {}", quantity(limit, noun)).into(),
        },
        ..context.violation(reason, name)
    })
}

pub(super) fn max_pods(context: &LimitContext<'_>) -> Vec<Violation> {
    let limit = context.policy.limits.max_pods;
    let mut exceeded = check_count(
        context,
        context.case.blast.pods,
        limit,
        "pod",
        Reason::MaxPodsExceeded,
        "maxPods",
    );
    if let (Some(violation), Some(limit)) = (&mut exceeded, limit) {
        let faults: Vec<usize> = (0..context.case.experiment.faults.len()).collect();
        let candidates = u32::try_from(context.case.blast.candidates.len()).unwrap_or(u32::MAX);
        let largest = LargestFault::of(context, &faults);
        let Remedy { field, advice: phrase } =
            largest.map(|it| it.reduce_pods(context, limit, candidates)).unwrap_or_default();
        (violation.field, violation.remedy) = (field, phrase);
    }
    exceeded.into_iter().collect()
}

pub(super) fn max_nodes(context: &LimitContext<'_>) -> Vec<Violation> {
    let limit = context.policy.limits.max_nodes;
    let violation = check_count(
        context,
        context.case.blast.nodes,
        limit,
        "node",
        Reason::MaxNodesExceeded,
        "maxNodes",
    );
    violation.into_iter().collect()
}

pub(super) fn max_namespaces(context: &LimitContext<'_>) -> Vec<Violation> {
    let reached = u32::try_from(context.case.blast.namespaces.len()).unwrap_or(u32::MAX);
    let limit = context.policy.limits.max_namespaces;
    let violation = check_count(
        context,
        reached,
        limit,
        "namespace",
        Reason::MaxNamespacesExceeded,
        "maxNamespaces",
    );
    violation.into_iter().collect()
}

pub(super) fn budgets(context: &LimitContext<'_>) -> Vec<Violation> {
    if !context.policy.limits.respect_budgets {
        return Vec::new();
    }
    if let Some(cause) = context.inventory().budgets_unavailable() {
        return unlistable_budgets_violation(context, cause).into_iter().collect();
    }
    let violated = context
        .budgets()
        .filter(|(impact, budget)| impact.lost > impact.allowed && !is_waived(context, budget));
    violated.map(|(impact, budget)| budget_violation(context, impact, budget)).collect()
}

/// Whether a budget selects only a primary that may be hit. That does not apply to an eviction,
/// which the API server refuses whatever the policies permit.
fn is_waived(context: &LimitContext<'_>, budget: &DisruptionBudget) -> bool {
    let database = budget.primary_of(context.inventory());
    context.case.request.target.kind != "Eviction"
        && database.is_some_and(|it| context.permits_failover(it))
}

/// Fails closed if PodDisruptionBudgets cannot be listed: any fault on a protected group might
/// violate one.
fn unlistable_budgets_violation(context: &LimitContext<'_>, cause: &str) -> Option<Violation> {
    let reached = context.reached.first()?;
    Some(Violation {
        measured: "unknown".to_owned(),
        permitted: "what every PodDisruptionBudget permits".to_owned(),
        message: format!(
            "cannot determine whether a PodDisruptionBudget covers {}: {cause}",
            reached.group
        ),
        remedy: "retry when PodDisruptionBudgets can be listed".into(),
        group: Some(reached.impact.group),
        ..context.violation(Reason::BudgetExceeded, "respectBudgets")
    })
}

fn budget_violation(
    context: &LimitContext<'_>,
    impact: &BudgetImpact,
    budget: &DisruptionBudget,
) -> Violation {
    let lost = impact.lost;
    let allowed = impact.allowed;
    let name = &budget.name;
    let covered = u32::try_from(budget.pods.len()).unwrap_or(u32::MAX);
    let violation = Violation {
        measured: lost.to_string(),
        permitted: allowed.to_string(),
        message: format!(
            "disrupting {} exceeds the limit of {allowed} set by PodDisruptionBudget {}/{name}",
            quantity(lost, "pod"),
            budget.namespace
        ),
        ..context.violation(Reason::BudgetExceeded, "respectBudgets")
    };
    let groups = budget.pods.iter().map(|pod| context.inventory().pod(*pod).group);
    let mut reached = context.reached.iter();
    let groups: Vec<_> = groups.collect();
    match reached.find(|reached| groups.contains(&reached.impact.group)) {
        Some(reached) => {
            let violation = Violation { group: Some(reached.impact.group), ..violation };
            let advised =
                with_remedy(context, *reached, allowed, covered, budget.min_healthy, violation);
            let largest = LargestFault::of(context, &impact.faults);
            let field = largest.filter(|_| advised.field.is_empty());
            Violation { field: field.map_or(advised.field, |it| it.selector_field()), ..advised }
        }
        None => violation,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::chaos::{Mode, Overlap, Tool};
    use crate::guard::policy::fixture::Fixture;

    #[test]
    fn share_is_relative_to_group_size() {
        Fixture::new(10, 3).assert_satisfies(&json!({"maxSharePercent": 30}));
        let violation = Fixture::new(10, 6).single_violation(&json!({"maxSharePercent": 25}));
        assert_eq!(
            violation.message,
            "60% of StatefulSet shop/ledger (6 of 10 pods) exceeds the limit of 25%"
        );
        assert_eq!((violation.measured.as_str(), violation.permitted.as_str()), ("60", "25"));
        assert_eq!(violation.field, "spec.value");
        assert_eq!(violation.remedy, "reduce the value to 20 or less".into());
    }

    #[test]
    fn one_third_exceeds_33_percent_but_not_34() {
        Fixture::new(3, 1).assert_satisfies(&json!({"maxSharePercent": 34}));
        assert_eq!(
            Fixture::new(3, 1).single_violation(&json!({"maxSharePercent": 33})).measured,
            "34"
        );
    }

    #[test]
    fn healthy_pods_are_counted_in_the_worst_case() {
        Fixture::new(3, 1).assert_satisfies(&json!({"minHealthy": 2}));
        let violation = Fixture::new(3, 2).single_violation(&json!({"minHealthy": 2}));
        assert_eq!(
            violation.message,
            "1 of 3 healthy pods of StatefulSet shop/ledger would remain in the worst case, below the minimum of 2"
        );
        assert_eq!(violation.remedy, "reduce the value to 33 or less".into());
    }

    #[test]
    fn a_percentage_of_healthy_pods_is_rounded_up() {
        Fixture::new(5, 2).assert_satisfies(&json!({"minHealthy": "60%"}));
        let violation = Fixture::new(5, 3).single_violation(&json!({"minHealthy": "60%"}));
        assert_eq!(violation.permitted, "3");
        assert!(
            violation.message.ends_with("below the minimum of 3 (60% of 5)"),
            "{}",
            violation.message
        );
    }

    #[test]
    fn remedy_for_degraded_workload_is_to_wait() {
        let mut fixture = Fixture::new(3, 1);
        fixture.impact().healthy = 1;
        fixture.impact().remaining = 0;
        let violation = fixture.single_violation(&json!({"minHealthy": 2}));
        assert_eq!(
            violation.remedy,
            "retry when at least 2 pods are healthy (1 more than now)".into()
        );
    }

    #[test]
    fn remedy_depends_on_the_mode() {
        let limits = json!({"minHealthy": 1});
        let mut fixture = Fixture::new(3, 3);
        fixture.target().mode = Mode::All;
        let violation = fixture.single_violation(&limits);
        assert_eq!(violation.remedy, "use mode fixed and set the value to \"2\" or less".into());
        assert_eq!(violation.field, "spec.mode");
        fixture.target().mode = Mode::Fixed(3);
        assert_eq!(
            fixture.single_violation(&limits).remedy,
            "reduce the value to 2 or less".into()
        );
        fixture.experiment.tool = Tool::Litmus;
        fixture.target().mode = Mode::All;
        assert_eq!(fixture.single_violation(&limits).remedy, "target at most 2 of 3 pods".into());
    }

    #[test]
    fn overlapping_draws_share_the_allowance() {
        let mut fixture = Fixture::new(10, 6);
        fixture.fault().overlap = Overlap::AtMost(2);
        let limits = json!({"minHealthy": 6});
        assert_eq!(
            fixture.single_violation(&limits).remedy,
            "reduce the value to 20 or less".into()
        );
        fixture.fault().overlap = Overlap::Unbounded;
        let violation = fixture.single_violation(&limits);
        assert_eq!(violation.field, "spec.value");
        assert!(
            violation
                .remedy
                .plain()
                .starts_with("reduce the value to 40 or less; also, at spec.duration: "),
            "{}",
            violation.remedy.plain()
        );
    }

    #[test]
    fn remedy_with_concurrent_experiment_is_to_wait() {
        let mut fixture = Fixture::new(3, 2).with_live_experiment(None);
        let alone_too_much = fixture.single_violation(&json!({"minHealthy": 2}));
        assert_eq!(alone_too_much.remedy, "reduce the value to 33 or less".into());
        fixture.impact().hits = 1;
        let violation = fixture.single_violation(&json!({"minHealthy": 2}));
        let remedy = "retry after PodChaos chaos-testing/other has ended";
        assert_eq!(violation.remedy, remedy.into());
    }

    #[test]
    fn pod_node_and_namespace_counts_are_limited() {
        let mut fixture = Fixture::new(10, 6);
        (fixture.blast.nodes, fixture.blast.pods) = (2, 6);
        fixture.blast.namespaces.push("till".to_owned());
        for (limit, allowed) in [("maxPods", 6), ("maxNodes", 2), ("maxNamespaces", 2)] {
            fixture.assert_satisfies(&json!({limit: allowed}));
            let violation = fixture.single_violation(&json!({limit: allowed - 1}));
            assert_eq!(
                (violation.limit.as_str(), violation.permitted),
                (limit, (allowed - 1).to_string())
            );
        }
        assert_eq!(
            fixture.single_violation(&json!({"maxPods": 5})).remedy,
            "reduce the value to 50 or less".into()
        );
    }
}
