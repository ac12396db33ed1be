//! Taking the guard away, behind a real API server.

use crate::cli::cli_reads::firebreak;
use crate::guard::deletions::{Fixture, subscribe};
use crate::guard::maintenance::{POLICY, add_guarded_etcd};
use crate::harness::{TestCluster, until};
use crate::support::sandbox::ensure;

pub(crate) fn removal_of_a_guard_warns_notifies_and_fails_the_doctor(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::start(cluster);
        cluster.apply(include_str!("../../../manifests/volumes.yaml"));
        cluster.apply(POLICY);
        add_guarded_etcd(&fixture, "votes");
        let receiver = subscribe(cluster);
        let live = format!("--kubeconfig={}", cluster.kubeconfig().display());
        let doctor = |expected_code: i32, expected: &str| {
            until(&format!("the doctor prints {expected}"), || {
                let (code, out, _) = firebreak(&["doctor", &live]);
                ensure(code == Some(expected_code) && out.contains(expected), &out).map(|()| out)
            })
        };
        let healthy = doctor(0, "enforced for 1 of 1 database");
        assert!(healthy.lines().count() <= 24, "{healthy}");
        for object in [
            "namespace/firebreak",
            "crd/blastradiuspolicies.firebreak.dev",
            "crd/historypages.firebreak.dev",
        ] {
            assert!(
                fixture
                    .expect("ann", "votes", &format!("delete {object}"), true)
                    .contains("votes/etcd"),
                "{object}"
            );
        }
        assert!(receiver.requests("/slack", "Guard removed").is_empty());

        let deletion = fixture.send("ann", "votes", "delete blastradiuspolicy/keep");
        assert!(deletion.stderr.contains("and data for votes/etcd"), "{}", deletion.describe());
        until("the notification", || {
            receiver.requests("/slack", "By ann: its deletion ends").pop().ok_or("none was sent")
        });
        let advice = doctor(1, "next step     apply BlastRadiusPolicy keep again");
        let (_, command) = advice.split_once("`echo '").unwrap();
        let create = format!("' | kubectl {} create --filename -`", live.replacen('=', " ", 1));
        let (policy, _) = command.split_once(&create).unwrap();
        cluster.kubectl(&["create", "--filename=-"]).input(policy).succeeds();
        doctor(0, "data          enforced for 1 of 1 database");
        assert_eq!(receiver.requests("/slack", "Guard removed").len(), 1);
    });
}
