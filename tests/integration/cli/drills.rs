//! `firebreak init drill`, `init backup-defaults`, and the warnings about a drill.

use serde_json::json;

use crate::support::command::{CommandOutput, TempDir};
use crate::support::source::source;

const BINDING: &str = "
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: restores, namespace: db}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: firebreak-restores}
subjects: [{kind: ServiceAccount, name: firebreak, namespace: firebreak}]
";

/// Returns a world with firebreak's RBAC objects and a database of each kind.
fn world() -> TempDir {
    let ledger = json!({"apiVersion": "v1", "kind": "Pod", "status": {"phase": "Running"},
        "metadata": {"name": "ledger", "namespace": "db", "labels": {"firebreak.dev/database": "mysql"}}});
    TempDir::with(&[
        ("world/sources.yaml", &source("tests/data/restore-sources.yaml").text),
        ("world/rbac.yaml", &source("manifests/rbac.yaml").text),
        ("world/ledger.json", &ledger.to_string()),
    ])
}

#[track_caller]
fn assert_says(output: &CommandOutput, code: i32, present: &[&str], absent: &[&str]) {
    let printed = output.describe();
    assert_eq!(output.code, Some(code), "{printed}");
    for text in present {
        assert!(printed.contains(text), "{text}: {printed}");
    }
    for text in absent {
        assert!(!printed.contains(text), "{text}: {printed}");
    }
}

#[test]
fn initial_drill_is_admitted_with_the_warnings_that_apply_to_it() {
    let dir = world();
    let warnings = ["never run with a real database", "proves only that its Job exits"];
    for (database, expected) in [
        ("orders", [false, false]),
        ("db/hippo", [false, false]),
        ("galera", [true, false]),
        ("ledger", [false, true]),
    ] {
        let output = dir.run(&["init", "drill", database, "--world=world"]);
        assert_says(&output, 0, &["firebreak may not run drills in namespace db"], &[]);
        dir.add("drill.yaml", &output.out);
        let checked = dir.run(&["check", "drill.yaml", "--world=world"]);
        assert_says(&checked, 0, &["firebreak may not run drills"], &[]);
        assert_eq!(warnings.map(|text| checked.describe().contains(text)), expected, "{database}");
    }
    let misspelt = dir.run(&["init", "drill", "ordres", "--world=world"]);
    assert_says(&misspelt, 2, &["did you mean `orders`?"], &[]);
}

#[test]
fn initial_drill_names_only_the_roles_and_keys_that_are_missing() {
    let dir = world();
    let init = || dir.run(&["init", "drill", "orders", "--world=world"]);
    let secret = |data| {
        json!({"apiVersion": "v1", "kind": "Secret", "stringData": data,
        "metadata": {"name": "orders-app", "namespace": "db"}})
    };
    assert_says(
        &init(),
        0,
        &["may not get Secret orders-app", "check that Secret db/orders-app"],
        &[],
    );
    dir.add("world/binding.yaml", BINDING);
    dir.add("world/secret.json", &secret(json!({"username": "hunter2"})).to_string());
    assert_says(
        &init(),
        0,
        &["add password to Secret db/orders-app"],
        &["is not bound", "hunter2"],
    );
    dir.add("world/runs.yaml", &source("manifests/run-access.yaml").text);
    dir.add("world/probes.yaml", &BINDING.replace("restores", "run-probes"));
    dir.add("world/secret.json", &secret(json!({"username": "a", "password": "b"})).to_string());
    assert_says(&init(), 0, &["has-tables"], &["Before you apply this"]);
}

#[test]
fn initial_backup_defaults_are_valid_and_name_the_keys_of_each_operator() {
    let dir = world();
    let init = |database, bucket| {
        dir.run(&["init", "backup-defaults", database, "--world=world", "--bucket", bucket])
    };
    for (database, needs) in [
        ("orders", "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"),
        ("hippo", "*.conf"),
        ("galera", "set spec.images"),
    ] {
        let output = init(database, "backups");
        // The installation may already read the Secret that the draft names.
        assert_says(&output, 0, &[needs], &["backups.secrets"]);
        dir.add("defaults.yaml", &output.out);
        assert_says(&dir.run(&["check", "defaults.yaml"]), 0, &[], &[]);
    }
    let for_plugin = ["kind: ObjectStore", "Barman Cloud plugin", "verify-storage"];
    assert_says(&init("orders", "backups"), 0, &for_plugin, &["own namespace"]);
    assert_says(&init("ledger", "backups"), 2, &["firebreak.dev/backs-up"], &[]);
    assert_says(&init("orders", ""), 2, &["bucket"], &[]);
    assert_says(&init("orders", "a\nb: c"), 0, &[r#"bucket: "a\nb: c""#], &[]);
}

#[test]
fn offer_for_a_draft_applies_its_object_store_first() {
    let dir = world();
    let cluster = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
        "metadata": {"name": "bare", "namespace": "db", "uid": "u-bare"}, "spec": {"instances": 1}});
    let plugin = json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": "barman-cloud",
        "namespace": "cnpg-system", "labels": {"cnpg.io/pluginName": "barman-cloud.cloudnative-pg.io"}}});
    dir.add("bare.json", &cluster.to_string());
    dir.add("world/plugin.json", &plugin.to_string());
    let draft =
        dir.run(&["init", "backup-defaults", "orders", "--world=world", "--bucket=backups"]);
    dir.add("draft.yaml", &draft.out);
    let commands = || {
        let plan = [
            "plan",
            "--backup",
            "bare.json",
            "--world=world",
            "--backup-defaults=draft.yaml",
            "-o=json",
        ];
        let report = dir.run(&plan).json();
        let first = report["results"][0]["commands"][0].as_str();
        first.unwrap_or_else(|| panic!("{report}")).to_owned()
    };
    assert!(commands().contains("kind: ObjectStore"));
    dir.add("world/applied.yaml", &draft.out);
    assert!(commands().starts_with("kubectl patch"));
}

#[test]
fn initial_backup_defaults_name_what_the_test_of_the_storage_needs() {
    const SECRET_STEP: &str = "backups.secrets";
    const PORT_STEP: &str = "networkPolicy.egressPorts";
    let dir = world();
    let init = |endpoint: &str| {
        let options =
            ["--world=world", "--bucket=backups", "--secret=own-keys", "--endpoint-url", endpoint];
        dir.run(&[&["init", "backup-defaults", "orders"][..], &options].concat())
    };
    let grant = |role_kind: &str, name: &str, namespace: &str, resource: &str| {
        let version = "rbac.authorization.k8s.io/v1";
        let metadata = json!({"name": name, "namespace": namespace});
        let role = json!({"apiVersion": version, "kind": role_kind, "metadata": metadata,
            "rules": [{"apiGroups": [""], "resources": [resource], "verbs": ["get"]}]});
        let binding = json!({"apiVersion": version, "kind": format!("{role_kind}Binding"), "metadata": metadata,
            "roleRef": {"kind": role_kind, "name": name},
            "subjects": [{"kind": "ServiceAccount", "namespace": "firebreak", "name": "firebreak"}]});
        dir.add(&format!("world/{name}.yaml"), &format!("{role}\n---\n{binding}"));
    };
    grant("ClusterRole", "firebreak", "", "pods");
    assert_says(&init("http://s3.test:9000"), 0, &[SECRET_STEP, "add 9000 to", PORT_STEP], &[]);
    grant("Role", "of-the-database", "db", "secrets");
    assert_says(&init("https://s3.test"), 0, &[], &[SECRET_STEP, PORT_STEP]);
    let policy = json!({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy",
        "metadata": {"name": "firebreak", "namespace": "firebreak"},
        "spec": {"podSelector": {}, "egress": [{"ports": [{"port": 9000, "protocol": "TCP"}]}]}});
    dir.add("world/egress.yaml", &policy.to_string());
    assert_says(&init("http://s3.test:9000"), 0, &[], &[PORT_STEP]);
}
