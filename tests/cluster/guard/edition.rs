//! A policy of edition 2027, as a real API server stores it.

use serde_json::json;

use crate::guard::deletions::Fixture;
use crate::harness::TestCluster;

const KARPENTER: &str = "system:serviceaccount:karpenter:karpenter";

fn policy(spec: &str) -> String {
    format!(
        "apiVersion: firebreak.dev/v1alpha1\nkind: BlastRadiusPolicy\nmetadata: {{name: keep}}\nspec: {spec}\n"
    )
}

pub(crate) fn short_policy_guards_chaos_maintenance_and_data(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::start(cluster);
        fixture.add_database("shop", "recent");
        cluster.grant_cluster_admin(KARPENTER);
        let apply = |spec: &str| cluster.kubectl(&["apply", "--filename=-"]).input(policy(spec));
        let refused = apply("{edition: 2030}").fails();
        assert!(refused.contains("2027"), "{refused}");

        let written = "protects: {databases: [postgresql]}, limits: {database: {maxUnits: 2}}";
        apply(&format!("{{edition: 2027, deletions: {{keepVolumes: false}}, {written}}}")).succeeds();
        let shown = fixture.command(&["check", "--show-policies"]);
        assert!(shown.contains("state: Healthy") && shown.contains("maxUnits: 2"), "{shown}");

        let denial = fixture.expect("ann", "shop", "delete clusters.postgresql.cnpg.io/orders", false);
        assert!(denial.contains("DeletionUnconfirmed"), "{denial}");
        let spec = json!({"action": "pod-kill", "mode": "one", "selector": {"labelSelectors": {"cnpg.io/cluster": "orders"}}});
        let kill = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos", "metadata": {"name": "kill", "namespace": "shop"}, "spec": spec});
        let denial = cluster.kubectl(&["create", "--dry-run=server", "--filename=-"]).input(kill.to_string()).fails();
        assert!(denial.contains("PrimaryAtRisk"), "{denial}");
        let evict = |pod: &str| {
            let path = format!("--raw=/api/v1/namespaces/shop/pods/{pod}/eviction?dryRun=All");
            let eviction = json!({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": pod}});
            cluster.kubectl(&["create", &path, "--filename=-"]).impersonate(KARPENTER).input(eviction.to_string())
        };
        fixture.expect("ann", "shop", "delete pod orders-2", true);
        evict("orders-2").succeeds();
        let denial = evict("orders-1").fails();
        assert!(denial.contains("switch over"), "{denial}");

        let rollback = fixture.command(&["doctor", "--rollback-to=0.6.0"]);
        assert!(rollback.contains("no stored object would stop a rollback"), "{rollback}");
    });
}
