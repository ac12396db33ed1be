//! What the status of a MariaDB says about each of its replicas.

use std::collections::BTreeMap;

use serde_json::Value;

use crate::model::inventory::database::Evidence;
use crate::model::inventory::objects::lenient::{count, is_true, text};
use crate::model::inventory::{Pod, PodId};

pub(super) const SECONDS_BEHIND: &str = "/secondsBehindMaster";

const REPLICAS: &str = "/status/replication/replicas";
const RECEIVED: &str = "/gtidIOPos";
const APPLIED: &str = "/gtidCurrentPos";

/// The last transaction of one replication domain.
struct Gtid<'r> {
    /// ID of the server that first committed it.
    server: &'r str,
    sequence: u64,
}

/// Returns a position such as `0-10-12953,1-11-7`, by domain.
fn position<'r>(replica: &'r Value, pointer: &str) -> BTreeMap<&'r str, Gtid<'r>> {
    let gtids = text(replica, pointer).split(',').filter_map(|gtid| {
        let (domain, rest) = gtid.trim().split_once('-')?;
        let (server, sequence) = rest.split_once('-')?;
        Some((domain, Gtid { server, sequence: sequence.parse().ok()? }))
    });
    gtids.collect()
}

/// Returns the replication status of a member, or null if there is none.
pub(super) fn replica_status<'e>(resource: &'e Value, pod: &Pod) -> &'e Value {
    const ABSENT: &Value = &Value::Null;
    let replicas = resource.pointer(REPLICAS);
    replicas.and_then(|replicas| replicas.get(pod.name.as_str())).unwrap_or(ABSENT)
}

/// Whether both the IO and the SQL thread of a replica are running.
pub(super) fn is_replicating(replica: &Value) -> bool {
    // The operator also calls the IO thread running while that only tries to connect.
    let fails_to_connect = count(replica, "/lastIOErrno") > Some(0);
    is_true(replica, "/slaveIORunning") && is_true(replica, "/slaveSQLRunning") && !fails_to_connect
}

/// Whether a replica lags, and has received transactions that it has not applied.
pub(super) fn has_relay_backlog(replica: &Value) -> bool {
    let applied = position(replica, APPLIED);
    let is_unapplied = |(domain, received): (&&str, &Gtid<'_>)| {
        applied.get(domain).is_none_or(|applied| applied.sequence < received.sequence)
    };
    count(replica, SECONDS_BEHIND) > Some(0) && position(replica, RECEIVED).iter().any(is_unapplied)
}

/// Whether a replica has received nothing from the new primary, although another one has.
///
/// A failover skips a replica that is not Ready. That one then follows the old primary again, which passes nothing on.
/// Its threads run, and it reports no lag.
pub(super) fn is_left_behind(replica: &Value, resource: &Value) -> bool {
    let Some(all) = resource.pointer(REPLICAS).and_then(Value::as_object) else { return false };
    let received = position(replica, RECEIVED);

    let is_ahead = |(domain, theirs): (&&str, &Gtid<'_>)| {
        received
            .get(domain)
            .is_some_and(|own| own.server != theirs.server && own.sequence < theirs.sequence)
    };
    all.values().any(|other| position(other, RECEIVED).iter().any(is_ahead))
}

/// Returns the Ready members that a failover has left behind, each with a clause that says so.
pub(super) fn left_behind(evidence: &Evidence<'_>) -> Vec<(PodId, String)> {
    let resource = evidence.value();
    let members = evidence.members_where(|pod| {
        pod.healthy && is_left_behind(replica_status(resource, pod), resource)
    });

    let clause = "has received nothing from the primary since the last failover";
    members.into_iter().map(|member| (member, clause.to_owned())).collect()
}
