//! Finds the member of an XtraDB cluster to which its proxy sends the writes. No label or status field names it.

use crate::model::inventory::database::{Evidence, ordinal};
use crate::model::inventory::objects::lenient::{is_true, text};
use crate::model::inventory::{PodId, parse_major_minor};

/// From this version on, the operator no longer gives member 0 a higher weight in ProxySQL, unless the scheduler is on.
const EQUAL_WEIGHTS_SINCE: (u32, u32) = (1, 19);

/// Returns the members that may be the writer, the most likely one first.
pub(super) fn possible_writers(evidence: &Evidence<'_>) -> Vec<PodId> {
    let resource = evidence.value();
    let healthy = || evidence.members().filter(|(_, pod)| pod.healthy);
    let Some((first, first_pod)) = healthy().min_by_key(|(_, pod)| ordinal(pod)) else {
        let first = evidence.members().min_by_key(|(_, pod)| ordinal(pod));
        return Vec::from_iter(first.map(|(id, _)| id));
    };
    let has_member_0 = ordinal(first_pod) == 0;
    if is_true(resource, "/spec/haproxy/enabled") {
        // The other members are its backup servers, in descending order.
        let last = healthy().max_by_key(|(_, pod)| ordinal(pod)).map_or(first, |(id, _)| id);
        return vec![if has_member_0 { first } else { last }];
    }
    // The scheduler's weights fall with the ordinal, and it fails back.
    if !is_true(resource, "/spec/proxysql/enabled")
        || is_true(resource, "/spec/proxysql/scheduler/enabled")
    {
        return vec![first];
    }
    let version = parse_major_minor(text(resource, "/spec/crVersion"));
    if has_member_0 && version.is_some_and(|version| version < EQUAL_WEIGHTS_SINCE) {
        return vec![first];
    }
    // Among equal weights, ProxySQL prefers the highest host name. Member 0 may have its weight from an earlier version.
    let last = healthy().max_by_key(|&(_, pod)| &pod.name).map_or(first, |(id, _)| id);
    if has_member_0 && last != first { vec![last, first] } else { vec![last] }
}
