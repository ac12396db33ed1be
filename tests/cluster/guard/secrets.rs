//! The Secrets of a database, behind a real API server: the admission policy on them, and the command that saves them.

use std::time::Duration;

use serde_json::{Value, json};

use super::deletions::Fixture;
use crate::harness::{TestCluster, within};
use crate::support::runbook::run_shell;
use crate::support::sandbox::ensure;

const POLICY: &str = include_str!("../../../manifests/guard-secrets.yaml");
const RIGHT_TO_KEEP_VOLUMES: &str = include_str!("../../../manifests/volumes.yaml");
const COLLECTOR: &str = "system:serviceaccount:kube-system:generic-garbage-collector";
const OPERATOR: &str = "system:serviceaccount:operators:pgo";
const FLUX: &str = "system:serviceaccount:flux-system:kustomize-controller";
const DATABASE: &str = "postgresclusters.postgres-operator.crunchydata.com/orders";

/// Waits until the deletion of a Secret is admitted, or is denied by the policy.
fn expect(fixture: &Fixture<'_>, user: &str, secret: &str, is_admitted: bool) {
    let condition = format!("{user} may delete the Secret {secret}: {is_admitted}");
    within(Duration::from_mins(1), &condition, || {
        let output =
            fixture.send(user, "shop", &format!("delete secret/{secret} --dry-run=server"));
        let is_denied = output.stderr.contains("cannot be read without this Secret");
        ensure(if is_admitted { output.code == Some(0) } else { is_denied }, output.describe())
    });
}

/// Returns the rights with which an operator manages its databases and their Secrets.
fn operator_rights() -> [Value; 2] {
    let rbac = "rbac.authorization.k8s.io";
    let rules = json!([
        {"apiGroups": [""], "resources": ["secrets"], "verbs": ["get", "delete"]},
        {"apiGroups": ["postgres-operator.crunchydata.com"], "resources": ["postgresclusters/status"], "verbs": ["patch"]},
    ]);
    [
        json!({"apiVersion": format!("{rbac}/v1"), "kind": "ClusterRole", "metadata": {"name": "pgo"}, "rules": rules}),
        json!({"apiVersion": format!("{rbac}/v1"), "kind": "ClusterRoleBinding", "metadata": {"name": "pgo"},
            "roleRef": {"apiGroup": rbac, "kind": "ClusterRole", "name": "pgo"},
            "subjects": [{"kind": "ServiceAccount", "namespace": "operators", "name": "pgo"}]}),
    ]
}

fn add_database(fixture: &Fixture<'_>) {
    fixture.cluster.ensure_namespace("shop");
    for name in ["cipher", "other"] {
        fixture.create("shop", "v1", "Secret", name, json!({"stringData": {"key": "hunter2"}}));
    }

    let claim =
        json!({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}});
    let backups = json!({
        "configuration": [{"secret": {"name": "cipher"}}],
        "global": {"repo1-cipher-type": "aes-256-cbc"},
        "repos": [{"name": "repo1", "s3": {"bucket": "backups", "endpoint": "s3.example.com", "region": "one"}}],
    });
    let spec = json!({"postgresVersion": 17, "instances": [{"name": "a", "dataVolumeClaimSpec": claim}], "backups": {"pgbackrest": backups}});
    fixture.create(
        "shop",
        "postgres-operator.crunchydata.com/v1beta1",
        "PostgresCluster",
        "orders",
        json!({"spec": spec}),
    );

    let labels = json!({
        "postgres-operator.crunchydata.com/cluster": "orders",
        "postgres-operator.crunchydata.com/instance": "orders-a-1",
        "postgres-operator.crunchydata.com/instance-set": "a",
        "postgres-operator.crunchydata.com/data": "postgres",
        "postgres-operator.crunchydata.com/role": "master",
    });
    fixture.add_claim("shop", "orders-a-1-pgdata", &Value::Null);
    let volumes = json!([{"name": "postgres-data", "persistentVolumeClaim": {"claimName": "orders-a-1-pgdata"}}]);
    let pod =
        json!({"containers": [{"name": "database", "image": "postgres:17"}], "volumes": volumes});
    fixture.create(
        "shop",
        "v1",
        "Pod",
        "orders-a-1-0",
        json!({"metadata": {"labels": labels}, "spec": pod}),
    );
}

pub(crate) fn key_of_a_database_stays_until_its_loss_is_confirmed(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::start(cluster);
        cluster.apply(POLICY);
        cluster.apply_all(operator_rights());
        add_database(&fixture);
        fixture.require(&json!({"require": "Confirmation"}));

        for user in ["ann", FLUX] {
            expect(&fixture, user, "cipher", false);
            expect(&fixture, user, "other", true);
        }
        for user in [COLLECTOR, OPERATOR] {
            expect(&fixture, user, "cipher", true);
        }

        let confirm = |object: &str, value: &str| {
            let request = format!("annotate {object} firebreak.dev/confirm-deletion{value}");
            assert_eq!(fixture.send("ann", "shop", &request).code, Some(0));
        };
        confirm("secret/cipher", "=orders");
        expect(&fixture, "ann", "cipher", true);
        confirm("secret/cipher", "-");
        expect(&fixture, "ann", "cipher", false);

        confirm(DATABASE, "=orders");
        expect(&fixture, FLUX, "cipher", true);
    });
}

pub(crate) fn saving_secrets_goes_on_past_one_that_a_prune_has_taken(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::start(cluster);
        cluster.apply(RIGHT_TO_KEEP_VOLUMES);
        fixture.add_database("shop", "recent");
        fixture.require(&json!({"require": "Confirmation", "keepVolumes": true}));
        let add_secret = |name| {
            fixture.create("shop", "v1", "Secret", name, json!({"stringData": {"key": "hunter2"}}))
        };
        add_secret("orders-app");

        let save =
            within(Duration::from_mins(1), "the denial says how to save the Secrets", || {
                let denial = fixture.expect(
                    "ann",
                    "shop",
                    "delete clusters.postgresql.cnpg.io/orders",
                    false,
                );
                let line =
                    denial.lines().find(|line| line.contains(".saved.json")).map(str::to_owned);
                line.ok_or(denial)
            });
        let directory = cluster.dir().display();
        let saved_names = || {
            let list =
                "kubectl create --dry-run=client --output=name --filename shop.orders.*.saved.json";
            run_shell(cluster, &format!("cd {directory} && {{ {save}; }} 2>&1 && {list}")).unwrap()
        };

        let output = saved_names();
        assert!(output.contains(r#"secrets "s3" not found"#), "{output}");
        assert!(output.ends_with("\nsecret/orders-app\n"), "{output}");

        // A second run must not lose what only the first one could save.
        add_secret("s3");
        assert_eq!(fixture.send("ann", "shop", "delete secret/orders-app").code, Some(0));
        let output = saved_names();
        assert!(output.ends_with("secret/s3\nsecret/orders-app\n"), "{output}");
    });
}
