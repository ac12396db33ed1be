//! Tests runs against operator-managed databases: a replica is deleted and the primary is not
//! touched.

use serde_json::json;

use crate::harness::{Beside, until};
use crate::support::guarded::{PLACE, PODS};
use crate::support::operators::OPERATORS;
use crate::support::runs::{DEADLINE, Runs, text};

pub(crate) fn a_replica_dies_and_comes_back_and_the_primary_stays(runs: &Runs<'_>) {
    let bed = runs.bed();
    let name = |kind: &str| format!("db-{}", kind.to_lowercase());
    let each = OPERATORS.iter();
    let _operators: Vec<Beside> = each.map(|it| it.runs(bed, &name(it.kind))).collect();
    for it in &OPERATORS {
        let name = name(it.kind);
        let spec = json!({"database": {"kind": it.kind, "name": name}, "targets": "Replicas", "safety": {},
            "native": {"podDelete": {"count": 1}}});
        runs.experiment((PLACE, &name), &spec);
        runs.run((PLACE, &name), &name);
    }
    for it in &OPERATORS {
        let name = name(it.kind);
        let run = runs.ends(&name, ("Passed", "Recovered"));
        let took = run.pointer("/status/recovery/seconds/high");
        assert!(
            took.is_some_and(|took| took.as_u64() <= Some(DEADLINE)),
            "{run:#}"
        );
        let hit = text(&run, "/status/pinned/0/name");
        assert_ne!(Some(hit), it.primary(&name).as_deref(), "{name}");
        until(&format!("all pods of {name} are ready"), || {
            let pods = bed.pods(PLACE, &it.selector(&name));
            if pods.len() == PODS {
                Ok(())
            } else {
                Err(format!("{pods:?}"))
            }
        });
        // Exactly one of the original pods was replaced.
        let before = run["status"]["before"]
            .as_array()
            .expect("status.before lists the members");
        let now = bed.pods(PLACE, &it.selector(&name));
        for member in before {
            let (pod, uid) = (text(member, "/name"), text(member, "/uid"));
            let stayed = now.iter().any(|it| it.0 == pod && it.1 == uid);
            assert_eq!(stayed, pod != hit, "{pod}");
        }
        runs.leaves_nothing(&name);
    }
}
