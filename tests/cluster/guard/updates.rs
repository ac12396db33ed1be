//! The guard on updates behind a real API server, with the shipped webhooks and their match conditions.

use serde_json::json;

use crate::guard::deletions::Fixture;
use crate::harness::nodes::NODES;
use crate::harness::{TestCluster, until};
use crate::support::sandbox::ensure;

const VOLUME_RIGHTS: &str = include_str!("../../../manifests/volumes.yaml");
const CLUSTER: &str = "clusters.postgresql.cnpg.io/orders";

fn assert_warns(fixture: &Fixture<'_>, namespace: &str, request: &str, expected: &str) {
    until(&format!("`{request}` gets a warning"), || {
        let warnings = fixture.expect("ann", namespace, request, true);
        ensure(warnings.contains(expected), warnings)
    });
}

pub(crate) fn every_kind_of_request_reaches_the_guard_on_updates(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::start(cluster);
        cluster.apply(VOLUME_RIGHTS);
        fixture.add_database("shop", "recent");
        fixture.add_etcd("votes");
        let spec = json!({"edition": 2027, "protects": {"databases": ["*"]}});
        cluster.apply_all([json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "keep"}, "spec": spec})]);

        let denial = fixture.expect("ann", "votes", "scale statefulset/etcd --replicas=1", false);
        assert!(denial.contains("QuorumLost"), "{denial}");
        assert_eq!(fixture.expect("ann", "votes", "scale statefulset/etcd --replicas=2", true), "");
        let denial = fixture.expect("ann", "shop", &format!("delete node/{}", NODES[0].0), false);
        assert!(denial.contains("kubectl drain"), "{denial}");
        assert_warns(&fixture, "shop", &format!("annotate {CLUSTER} cnpg.io/hibernation=on"), "pauses its postgresql database");
        // The stand-in for the operator's CRD lacks its subresource.
        let scale = json!({"specReplicasPath": ".spec.instances", "statusReplicasPath": ".status.instances"});
        let patch = json!([{"op": "add", "path": "/spec/versions/0/subresources/scale", "value": scale}]).to_string();
        cluster.kubectl(&["patch", "crd/clusters.postgresql.cnpg.io", "--type=json", "--patch", &patch]).succeeds();
        assert_warns(&fixture, "shop", &format!("scale {CLUSTER} --replicas=1"), "with one member");

        let schedule = json!({"spec": {"cluster": {"name": "orders"}, "schedule": "0 0 2 * * *"}});
        fixture.create("shop", "postgresql.cnpg.io/v1", "ScheduledBackup", "nightly", schedule);
        let suspend = r#"patch scheduledbackup/nightly --type=merge --patch={"spec":{"suspend":true}}"#;
        assert_warns(&fixture, "shop", suspend, "without scheduled backups");
        assert_warns(&fixture, "shop", "delete scheduledbackup/nightly", "without scheduled backups");
        let denial = fixture.expect("ann", "shop", &format!(r#"patch {CLUSTER} --type=merge --patch={{"spec":{{"backup":null}}}}"#), false);
        assert!(denial.contains("BackupsStopped"), "{denial}");

        check_successor(&fixture);
    });
}

/// Only the history says that a deletion was confirmed, and the webhook has to read it.
fn check_successor(fixture: &Fixture<'_>) {
    let cluster = fixture.cluster;
    until("the volumes are kept", || {
        let volumes = cluster.list("/api/v1/persistentvolumes");
        let own = volumes.iter().filter(|volume| volume["spec"]["claimRef"]["namespace"] == "shop");
        ensure(
            own.filter(|volume| volume["spec"]["persistentVolumeReclaimPolicy"] == "Retain")
                .count()
                == 2,
            "shop",
        )
    });
    fixture.confirm_and_finish("shop", &format!("delete {CLUSTER}"), "pvc/orders-1");
    let successor = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "metadata": {"name": "orders", "namespace": "shop"},
        "spec": {"instances": 1, "storage": {"size": "1Gi"}}});
    until("the warning names undelete", || {
        let create = cluster.kubectl(&["create", "--dry-run=server", "--filename=-"]);
        let output = create.input(successor.to_string()).run();
        let names_undelete = output.code == Some(0)
            && output.stderr.contains("`firebreak undelete shop/orders` could still");
        ensure(names_undelete, output.describe())
    });
}
