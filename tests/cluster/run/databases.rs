//! Tests runs against operator-managed databases: a replica is deleted and the primary is not
//! touched.

use serde_json::json;

use crate::harness::{BackgroundTask, until};
use crate::support::guarded::{GUARDED_NAMESPACE, PODS};
use crate::support::operators::OPERATORS;
use crate::support::runs::{RECOVERY_DEADLINE_SECONDS, RunFixture, text};

pub(crate) fn deleted_replica_recovers_and_primary_is_untouched(runs: &RunFixture<'_>) {
    let cluster = runs.cluster();
    let name = |kind: &str| format!("db-{}", kind.to_lowercase());
    let operators = OPERATORS.iter();
    let _operators: Vec<BackgroundTask> =
        operators.map(|it| it.start(cluster, &name(it.kind))).collect();
    for it in &OPERATORS {
        let name = name(it.kind);
        let spec = json!({"database": {"kind": it.kind, "name": name}, "targets": "Replicas", "safety": {},
            "native": {"podDelete": {"count": 1}}});
        runs.create_experiment(GUARDED_NAMESPACE, &name, &spec);
        runs.create_run(GUARDED_NAMESPACE, &name, &name);
    }
    for it in &OPERATORS {
        let name = name(it.kind);
        let run = runs.assert_outcome(&name, "Passed", "Recovered");
        let recovery_seconds = run.pointer("/status/recovery/seconds/high");
        assert!(
            recovery_seconds.is_some_and(
                |recovery_seconds| recovery_seconds.as_u64() <= Some(RECOVERY_DEADLINE_SECONDS)
            ),
            "{run:#}"
        );
        let target = text(&run, "/status/pinned/0/name");
        assert_ne!(Some(target), it.primary(&name).as_deref(), "{name}");
        until(&format!("all pods of {name} are ready"), || {
            let pods = cluster.ready_pods(GUARDED_NAMESPACE, &it.selector(&name));
            if pods.len() == PODS { Ok(()) } else { Err(format!("{pods:?}")) }
        });
        // Exactly one of the original pods was replaced.
        let before = run["status"]["before"].as_array().expect("status.before lists the members");
        let now = cluster.ready_pods(GUARDED_NAMESPACE, &it.selector(&name));
        for member in before {
            let pod = text(member, "/name");
            let uid = text(member, "/uid");
            let survived = now.iter().any(|it| it.0 == pod && it.1 == uid);
            assert_eq!(survived, pod != target, "{pod}");
        }
        runs.wait_cleaned_up(&name);
    }
}
