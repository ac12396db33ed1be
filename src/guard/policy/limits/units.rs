//! The limit on how many units of one resource, such as shards, may be hit at once.

use std::collections::BTreeMap;

use crate::guard::policy::context::{LimitContext, ReachedGroup};
use crate::guard::policy::remedy::LargestFault;
use crate::guard::policy::{Reason, Violation};
use crate::model::inventory::Quorum;

pub(super) fn max_units(context: &LimitContext<'_>) -> Vec<Violation> {
    let limits = context.policy.limits.database.as_ref();
    let Some(limit) = limits.and_then(|it| it.max_units) else {
        return Vec::new();
    };
    let mut resources = BTreeMap::<[&str; 4], Vec<ReachedGroup<'_>>>::new();
    for reached in context.reached.iter().filter(|it| is_unit(it)) {
        let key = reached.group.resource();
        resources.entry(key).or_default().push(*reached);
    }
    let exceeding = |units: &Vec<ReachedGroup<'_>>| max_units_hit(context, units) > limit;
    let exceeding = resources.into_values().filter(exceeding);
    exceeding.map(|units| violation(context, &units, limit)).collect()
}

/// Members that no quorum needs, such as non-voting ones, do not count as a unit.
fn is_unit(reached: &ReachedGroup<'_>) -> bool {
    let group = reached.group;
    let needed = |quorum| quorum != Quorum::None;
    let database = group.database.as_ref();
    let counts = !group.unit.is_empty() && database.is_some_and(|it| needed(it.quorum));
    counts && reached.impact.hits > 0
}

/// Returns the maximum number of units that are hit at once, which cannot exceed the number of pods
/// hit.
fn max_units_hit(context: &LimitContext<'_>, units: &[ReachedGroup<'_>]) -> u32 {
    let units = u32::try_from(units.len()).unwrap_or(u32::MAX);
    units.min(context.case.blast.pods)
}

fn violation(context: &LimitContext<'_>, units: &[ReachedGroup<'_>], limit: u32) -> Violation {
    let measured = max_units_hit(context, units);
    let names = units.iter().map(|reached| reached.group.unit.as_str());
    let names = names.collect::<Vec<_>>().join(", ");
    let first = units.first().map(|reached| reached.group);
    let resource = first.map(|it| format!("{} {}/{}", it.kind, it.namespace, it.name));
    let faults: Vec<usize> =
        units.iter().flat_map(|reached| reached.impact.faults.clone()).collect();
    let largest = LargestFault::of(context, &faults);
    Violation {
        measured: measured.to_string(),
        permitted: limit.to_string(),
        message: format!(
            "hitting {measured} units of {} at once ({names}) exceeds the limit of {limit}",
            resource.unwrap_or_default()
        ),
        field: largest.map(|it| it.selector_field()).unwrap_or_default(),
        remedy: format!("select members of at most {limit} of these units").into(),
        group: units.first().map(|reached| reached.impact.group),
        ..context.violation(Reason::MaxUnitsExceeded, "database.maxUnits")
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use crate::guard::policy::Reason;
    use crate::guard::policy::fixture::Fixture;
    use crate::model::inventory::Quorum;

    #[test]
    fn unsharded_database_has_no_units() {
        let limits = json!({"database": {"maxUnits": 1}});
        let mut fixture = Fixture::database(3, 2);
        fixture.database_mut().quorum = Quorum::Majority(3);
        fixture.assert_satisfies(&limits);
    }

    #[test]
    fn unit_without_hits_does_not_count() {
        let limits = json!({"database": {"maxUnits": 1}});
        let mut fixture = Fixture::database(3, 2);
        fixture.database_mut().quorum = Quorum::Majority(3);
        fixture.group.unit = "shard-0".into();
        let second = fixture.impact().clone();
        fixture.blast.impacts.push(second);
        assert_eq!(fixture.single_violation(&limits).reason, Reason::MaxUnitsExceeded);
        fixture.impact().hits = 0;
        fixture.assert_satisfies(&limits);
    }
}
