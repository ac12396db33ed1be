//! What a database needs besides its members: poolers, its operator, and the storage under its volumes.

use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir};
use crate::support::objects::blast_radius_policy;
use crate::support::shop::assert_output;
use crate::support::topology::NOW;
use crate::support::world::World;

impl World {
    /// Adds a workload whose pods have these labels too.
    fn labelled(&mut self, name: &str, nodes: &[usize], labels: &Value) {
        self.workload("Deployment", name, nodes);
        for index in 0..nodes.len() {
            self.patch(&format!("{name}-{index}"), &json!({"metadata": {"labels": labels}}));
        }
    }

    fn pooler(&mut self, nodes: &[usize]) {
        let labels = json!({"cnpg.io/cluster": "pg", "cnpg.io/podRole": "pooler", "cnpg.io/poolerName": "pooler"});
        self.labelled("pooler", nodes, &labels);
    }

    /// Puts the volume of a member on a CSI driver.
    fn store(&mut self, member: &str, csi: &Value) {
        self.mount(member, None);
        self.patch(&format!("data-{member}"), &json!({"spec": {"csi": csi, "nodeAffinity": null}}));
    }

    fn on_ceph(osd_nodes: &[usize], pool: &Value) -> Self {
        let mut world = Self::with_zones(&[0, 1, 2, 0, 1, 2]);
        world.postgres("pg", &[0, 1, 2]);
        let csi = json!({"driver": "db.rbd.csi.ceph.com", "volumeAttributes": {"clusterID": "db", "pool": "blocks"}});
        for member in ["pg-0", "pg-1", "pg-2"] {
            world.store(member, &csi);
        }
        world.labelled("osd", osd_nodes, &json!({"app": "rook-ceph-osd"}));
        world.add_to_db("ceph.rook.io/v1", "CephBlockPool", "blocks", json!({"spec": pool}));
        world
    }

    /// Judges the kill of all pods with a label, under a policy with these limits for databases.
    fn kill(&self, labels: &Value, limits: &Value) -> CommandOutput {
        let list = self.to_list();
        let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": {"name": "kill", "namespace": "db"},
            "spec": {"action": "pod-kill", "mode": "all", "selector": {"namespaces": ["db"], "labelSelectors": labels}}});
        // The built-in policy would also protect the dependencies themselves.
        let spec = json!({"edition": 2027, "protects": {"databases": ["*"]}, "limits": {"database": limits}});
        let mut policy = blast_radius_policy("baseline", &spec);
        policy["metadata"]["annotations"] =
            json!({"firebreak.dev/relaxed-because": "only databases"});
        let files = [
            ("world.json", &*list.to_string()),
            ("chaos.json", &*chaos.to_string()),
            ("policy.json", &*policy.to_string()),
        ];
        TempDir::with(&files).run(&[
            "check",
            "chaos.json",
            "--world=world.json",
            "--policy=policy.json",
            NOW,
        ])
    }
}

#[test]
fn last_pod_of_a_proxy_is_downtime_of_its_database() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    world.pooler(&[3]);
    assert_output(
        &world.risks(&["--may-drain=n3"]),
        1,
        &["No, and waiting alone will not change that"],
    );
    world.patch("n3", &json!({"metadata": {"labels": {"firebreak.dev/drain": "pending"}}}));
    let questions = ["--may-drain=n3", "--drain-order"];
    for question in questions {
        let refused = world.risks(&[question]);
        assert_output(&refused, 1, &["give it a pod on another node"]);
    }

    let accepted =
        json!({"firebreak.dev/accept-risk.NodeLossTakesProxy": "2026-12-31 clients retry"});
    world.patch("pg", &json!({"metadata": {"annotations": accepted}}));
    for question in questions {
        assert_output(&world.risks(&[question]), 0, &["lose it"]);
    }
}

#[test]
fn drain_waits_for_the_second_pod_of_a_proxy_and_names_one_that_is_down() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    world.pooler(&[2, 3]);
    assert_output(&world.risks(&["--may-drain=n3"]), 0, &["Yes: every database"]);
    let unready = json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}});
    world.patch("pooler-0", &unready);
    for question in ["--may-drain=n3", "--drain-order"] {
        assert_output(&world.risks(&[question]), 1, &["wait for its other pods"]);
    }
    world.patch("pooler-1", &unready);
    let expected = ["Deployment db/pooler is down already", "no further database"];
    assert_output(&world.risks(&["--may-drain=n3"]), 0, &expected);
}

#[test]
fn proxies_of_percona_server_for_mysql_are_recognized() {
    let labels = |name: &str, component: &str| {
        json!({"app.kubernetes.io/instance": "mysql", "app.kubernetes.io/name": name, "app.kubernetes.io/component": component,
            "app.kubernetes.io/managed-by": "percona-server-mysql-operator", "app.kubernetes.io/part-of": "percona-server"})
    };
    for proxy in ["haproxy", "router"] {
        let mut world = World::with_zones(&[0, 1, 2, 0]);
        let spec = json!({"spec": {"mysql": {"clusterType": "group-replication", "size": 3}}});
        world.add_to_db("ps.percona.com/v1", "PerconaServerMySQL", "mysql", spec);
        for node in 0..3 {
            world.pod(&format!("mysql-mysql-{node}"), node, &labels("mysql", "database"));
        }
        world.labelled(proxy, &[3], &labels(proxy, "proxy"));
        assert_output(&world.risks(&["--lose=node/n3"]), 1, &["its clients lose the proxy"]);
    }
}

#[test]
fn only_pooler_is_a_finding_and_an_outage_and_a_second_one_ends_both() {
    let mut world = World::with_postgres(&[0, 1, 2]);
    let mut spread = world.clone();
    world.pooler(&[3]);
    assert_eq!(world.reasons("Proxy"), "NodeLossTakesProxy ZoneLossTakesProxy");
    assert_output(&world.risks(&["--lose=node/n3"]), 1, &["the proxy Deployment db/pooler"]);
    spread.pooler(&[2, 3]);
    assert_eq!(spread.reasons("Proxy"), "");
    assert_output(&spread.risks(&["--lose=node/n3"]), 0, &["Yes: every database"]);
}

#[test]
fn operator_matters_only_together_with_the_primary() {
    for (nodes, lost, code) in [(&[0][..], "n0", 1), (&[1], "n1", 0), (&[0, 3], "n0", 0)] {
        let mut world = World::with_postgres(&[0, 1, 2]);
        world.labelled("operator", nodes, &json!({"app.kubernetes.io/name": "cloudnative-pg"}));
        let output = world.risks(&[&format!("--lose=node/{lost}")]);
        assert_eq!(output.code, Some(code), "{nodes:?}: {}", output.describe());
        assert_eq!(world.reasons("NodeLossDelaysFailover").is_empty(), code == 0, "{nodes:?}");
    }
}

#[test]
fn ceph_pool_blocks_below_its_min_size() {
    let three_copies = World::on_ceph(&[3, 4, 5], &json!({"replicated": {"size": 3}}));
    assert_eq!(three_copies.reasons("Storage"), "");
    assert_output(&three_copies.risks(&["--lose=node/n3"]), 0, &["Yes"]);
    assert_output(
        &three_copies.risks(&["--lose=node/n3,node/n4"]),
        1,
        &["the Ceph pool db/blocks"],
    );
    let one_copy = World::on_ceph(&[3, 4, 5], &json!({"replicated": {"size": 1}}));
    assert_eq!(one_copy.reasons("Storage"), "NodeLossTakesStorage ZoneLossTakesStorage");
    let two_in_a_zone = World::on_ceph(&[0, 3, 4], &json!({"replicated": {"size": 3}}));
    assert_eq!(two_in_a_zone.reasons("Storage"), "ZoneLossTakesStorage");
}

#[test]
fn zone_takes_only_its_own_copies_of_a_ceph_pool() {
    let pool = |per_zone: u32| {
        let replicated = json!({"size": 6, "replicasPerFailureDomain": per_zone});
        World::on_ceph(
            &[0, 1, 2, 3, 4, 5],
            &json!({"failureDomain": "zone", "replicated": replicated}),
        )
    };
    assert_eq!(pool(2).reasons("Storage"), "");
    assert_output(
        &pool(2).risks(&["--lose=node/n0,node/n3,node/n4"]),
        1,
        &["the Ceph pool db/blocks"],
    );
    // Three zones hold only three of the six copies, which is the minimum.
    assert_eq!(pool(1).reasons("Storage"), "NodeLossTakesStorage ZoneLossTakesStorage");
}

#[test]
fn cephfs_needs_both_of_its_pools_and_a_server_for_each_rank() {
    let on_cephfs = |[metadata, data]: [u32; 2], ranks: u32, server_nodes: &[usize]| {
        let mut world = World::with_zones(&[0, 1, 2, 0, 1, 2]);
        world.postgres("pg", &[0, 1, 2]);
        let csi = json!({"driver": "db.cephfs.csi.ceph.com", "volumeAttributes": {"clusterID": "db", "fsName": "files"}});
        for member in ["pg-0", "pg-1", "pg-2"] {
            world.store(member, &csi);
        }
        world.labelled("osd", &[3, 4, 5], &json!({"app": "rook-ceph-osd"}));
        world.labelled(
            "mds",
            server_nodes,
            &json!({"app": "rook-ceph-mds", "rook_file_system": "files"}),
        );
        let spec = json!({"metadataPool": {"replicated": {"size": metadata}},
            "dataPools": [{"replicated": {"size": data}}], "metadataServer": {"activeCount": ranks}});
        world.add_to_db("ceph.rook.io/v1", "CephFilesystem", "files", json!({"spec": spec}));
        world.risks(&["--lose=node/n3"])
    };
    assert_output(&on_cephfs([3, 3], 1, &[3, 4]), 0, &["Yes"]);
    assert_output(&on_cephfs([1, 3], 1, &[3, 4]), 1, &["the Ceph pool db/files-metadata"]);
    assert_output(&on_cephfs([3, 1], 1, &[3, 4]), 1, &["the Ceph pool db/files-data0"]);
    assert_output(&on_cephfs([3, 3], 1, &[3, 3]), 1, &["the CephFS db/files"]);
    assert_output(&on_cephfs([3, 3], 2, &[3, 4]), 1, &["the CephFS db/files"]);
}

#[test]
fn longhorn_volume_needs_one_healthy_replica_and_unread_ones_are_unknown() {
    let mut world = World::with_postgres(&[0]);
    world.store("pg-0", &json!({"driver": "driver.longhorn.io", "volumeHandle": "volume"}));
    assert_eq!(world.reasons("Dependency"), "DependencyUnknown");
    assert_output(&world.risks(&["--lose=node/n3"]), 1, &["Unknown"]);
    for (node, failed_at) in [("n2", "2026-11-20T00:00:00Z"), ("n3", "")] {
        let spec = json!({"volumeName": "volume", "nodeID": node, "healthyAt": "2026-11-01T00:00:00Z", "failedAt": failed_at});
        world.add_to_db(
            "longhorn.io/v1beta2",
            "Replica",
            &format!("on-{node}"),
            json!({"spec": spec}),
        );
    }
    assert_output(&world.risks(&["--lose=node/n2"]), 0, &["Yes"]);
    assert_output(&world.risks(&["--lose=node/n3"]), 1, &["the Longhorn volume of db/data-pg-0"]);
}

#[test]
fn chaos_on_a_dependency_warns_unless_the_policy_denies_it() {
    let mut world = World::on_ceph(&[3, 4, 5], &json!({}));
    world.pooler(&[3, 4]);
    for (app, consequence) in [
        ("pooler", "cuts off the clients of Cluster db/pg"),
        ("rook-ceph-osd", "blocks volumes of Cluster db/pg"),
    ] {
        let labels = json!({"app": app});
        assert_output(
            &world.kill(&labels, &json!({})),
            0,
            &["warning: the experiment can", consequence],
        );
        let denial = world.kill(&labels, &json!({"dependencies": "Deny"}));
        assert_output(&denial, 1, &["DependencyLost", consequence]);
    }
}

#[test]
fn proxy_or_operator_is_down_if_none_of_its_pods_is_ready() {
    let pooler = json!({"cnpg.io/cluster": "pg", "cnpg.io/podRole": "pooler", "cnpg.io/poolerName": "pooler"});
    let operator = json!({"app.kubernetes.io/name": "cloudnative-pg"});
    let unready = json!({"status": {"conditions": [{"type": "Ready", "status": "False"}]}});
    for (name, labels) in [("pooler", pooler), ("operator", operator)] {
        let mut world = World::with_postgres(&[0, 1, 2]);
        world.labelled(name, &[2, 3], &labels);
        world.patch(&format!("{name}-0"), &unready);
        assert_eq!(world.evidence("DependencyDown"), "", "{name}");
        world.patch(&format!("{name}-1"), &unready);
        let evidence = world.evidence("DependencyDown");
        assert!(evidence.contains(&format!("Deployment db/{name} is down")), "{name}: {evidence}");
    }
}

#[test]
fn storage_is_down_if_it_reports_a_failure() {
    for (health, expected) in
        [("HEALTH_ERR", "the Ceph pool db/blocks: it reports HEALTH_ERR"), ("HEALTH_WARN", "")]
    {
        let mut world = World::on_ceph(&[3, 4, 5], &json!({"replicated": {"size": 3}}));
        let status = json!({"status": {"ceph": {"health": health}}});
        world.add_to_db("ceph.rook.io/v1", "CephCluster", "ceph", status);
        assert_eq!(world.evidence("DependencyDown"), expected, "{health}");
    }
    let failed = "the Longhorn volume of db/data-pg-0: it has no healthy replica";
    for (failed_at, expected) in [("2026-11-20T00:00:00Z", failed), ("", "")] {
        let mut world = World::with_postgres(&[0]);
        world.store("pg-0", &json!({"driver": "driver.longhorn.io", "volumeHandle": "volume"}));
        let spec = json!({"volumeName": "volume", "nodeID": "n2", "healthyAt": "2026-11-01T00:00:00Z", "failedAt": failed_at});
        world.add_to_db("longhorn.io/v1beta2", "Replica", "only", json!({"spec": spec}));
        assert_eq!(world.evidence("DependencyDown"), expected, "{failed_at}");
    }
}
