//! Credentials in the objects of a real cluster reach nothing that firebreak writes. `grep` is the witness.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::json;

use super::cli_reads::firebreak;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};
use crate::support::guarded::{GuardedCluster, chaos};
use crate::support::sandbox::ensure;

const MARKER: &str = "zqxwvk";

const DATABASE: &str = r#"
apiVersion: v1
kind: Namespace
metadata: {name: books, annotations: {example.com/dsn: zqxwvk0003}}
---
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: ledger, namespace: books}
spec:
  instances: 3
  storage: {size: 5Gi}
  env: [{name: AWS_SECRET_ACCESS_KEY, value: zqxwvk0001}, {name: PIN, value: "8642013579"}]
  bootstrap: {initdb: {postInitSQL: ["CREATE ROLE app LOGIN PASSWORD 'zqxwvk0002'"]}}
"#;

/// Returns the lines below a path that have one of the patterns.
fn grep(patterns: &[&str], path: &Path) -> String {
    let mut command = Command::new("grep");
    command.args(patterns.iter().flat_map(|pattern| ["-e", pattern])).arg("-r").arg(path);
    String::from_utf8(command.output().unwrap().stdout).unwrap()
}

pub(crate) fn nothing_that_is_written_holds_a_credential(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let written = cluster.dir().join("written");
        let path = |name: &str| written.join(name).display().to_string();
        let record = format!("--record={}", path("recordings"));
        let flags = [record.as_str()];
        let settings = ReplicaSettings { flags: &flags, ..ReplicaSettings::default() };
        let guarded = GuardedCluster::start(cluster, 1, &settings);
        cluster.apply(DATABASE);
        guarded.wait_synced();

        // The first one is admitted and reserved, and the second one denied.
        for (name, duration, code) in [("valid", "5m", Some(0)), ("invalid", "soon", Some(1))] {
            let mut object = chaos(name, 1);
            object["spec"]["duration"] = duration.into();
            object["kind"] = "HTTPChaos".into();
            object["spec"].as_object_mut().unwrap().remove("action");
            let fault = json!({"target": "Request", "port": 80, "replace": {"headers": {"Authorization": "Bearer zqxwvk0004"}}});
            json_patch::merge(&mut object["spec"], &fault);

            let output = cluster.kubectl(&["apply", "-f", "-"]).input(object.to_string()).run();
            assert_eq!(output.code, code, "{}", output.describe());
            fs::create_dir_all(&written).unwrap();
            fs::write(written.join(name), output.describe()).unwrap();
        }
        fs::write(written.join("ledgers"), guarded.ledgers().to_string()).unwrap();
        assert_ne!(grep(&["Authorization"], &written.join("ledgers")), "");

        until("a recording has the database and the chaos", || {
            let has = |text: &str| !grep(&[text], &written.join("recordings")).is_empty();
            ensure(has("postInitSQL") && has("Authorization"), "none has")
        });

        let kubeconfig = cluster.kubeconfig().display().to_string();
        for (name, option) in [("snapshot", "--without-chaos"), ("hashed", "--hash-names")] {
            let (code, out, err) =
                firebreak(&["snapshot", option, "--output", &path(name), "--kubeconfig", &kubeconfig]);
            assert_eq!(code, Some(0), "{out}{err}");
            assert_ne!(grep(&["postInitSQL"], &written.join(name)), "");
        }

        let pages = cluster.kubectl(&["get", "historypages,events", "-A", "-o", "json"]).succeeds();
        fs::write(written.join("history"), pages).unwrap();
        fs::write(written.join("log"), guarded.guards.all[0].process.log()).unwrap();
        assert_eq!(grep(&[MARKER, "8642013579"], &written), "");

        let (code, out, err) = firebreak(&["replay", &path("recordings")]);
        assert_eq!(code, Some(0), "{out}{err}");

        // The witness does find them where they are.
        let stored = cluster.kubectl(&["get", "clusters.postgresql.cnpg.io", "-A", "-o", "json"]);
        fs::write(written.join("stored"), stored.succeeds()).unwrap();
        assert_ne!(grep(&[MARKER], &written), "");
    });
}
