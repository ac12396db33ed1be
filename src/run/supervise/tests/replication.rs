//! Breaches that depend on how a database replicates.

use serde_json::json;

use super::breach::{NONE, degraded_cnpg, find, limits, live_failure, reasons, strict};
use super::{Cluster, database, labelled, network_policy, with_status};
use crate::guard::policy::Reason;

#[test]
fn old_timeline_during_a_fault_is_no_breach() {
    let mut objects = degraded_cnpg("PrR");
    let timelines = json!({"timelineID": 2, "instancesReportedState": {"pg-2": {"timeLineID": 1}}});
    objects[3] = with_status(&objects[3], &timelines);
    assert_eq!(reasons(&Cluster::new(&objects, &[live_failure()]), &[strict()]), NONE);
}

#[test]
fn write_stall_is_a_breach_only_after_another_member_fails() {
    let rules = [limits(&json!({"database": {"writeStalls": "Deny", "state": "Any"}}))];
    for (states, expected) in [("PRR", None), ("PrR", None), ("Prr", Some("WritesCanStall"))] {
        let mut objects = database(states);
        objects[3]["metadata"]["annotations"]["firebreak.dev/synchronous"] = json!("any 1");
        let found = find(&Cluster::new(&objects, &[labelled(&network_policy("cut"))]), &rules);
        let reason = found.first().map(|breach| breach.violation.reason_name());
        assert_eq!(reason, expected, "{states}");
    }
}

#[test]
fn write_stall_is_a_breach_where_every_member_writes() {
    let rules = [limits(&json!({"database": {"writeStalls": "Deny", "state": "Any"}}))];
    for (states, is_breach) in [("RrRRR", false), ("RrrRR", true)] {
        let mut objects = database(states);
        objects[5]["metadata"]["annotations"] =
            json!({"firebreak.dev/database": "etcd", "firebreak.dev/synchronous": "all"});
        let cluster = Cluster::new(&objects, &[labelled(&network_policy("cut"))]);
        let found = find(&cluster, &rules);
        let stalls = found.iter().any(|breach| breach.violation.reason == Reason::WritesCanStall);
        assert_eq!(stalls, is_breach, "{states}: {found:?}");
    }
}
