//! Commands on several contexts, against fake API servers. `tests/cluster/cli/long/fleet.rs` uses real ones.

use std::io::{BufRead as _, BufReader};
use std::net::TcpListener;
use std::process::Stdio;

use firebreak::base::object::Object;
use serde_json::{Value, json};

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::examples::example_objects;
use crate::support::fake_api::{Action, FakeApi};
use crate::support::objects::{FIREBREAK, namespace, resource};
use crate::support::read_only::read_only_api;
use crate::support::world::World;

/// The contexts `eu` and `us`, and `frozen`, which accepts connections and never responds.
pub(super) struct Fleet {
    pub(super) dir: TempDir,
    pub(super) us: FakeApi,
    _frozen: TcpListener,
}

impl Fleet {
    pub(super) async fn start(eu: &[Object], us: &[Object]) -> Self {
        let eu = read_only_api(&World::from_objects(eu));
        let us = read_only_api(&World::from_objects(us));
        let frozen = TcpListener::bind("127.0.0.1:0").unwrap();
        let mut clusters = vec![
            json!({"name": "frozen", "cluster": {"server": format!("http://{}", frozen.local_addr().unwrap())}}),
        ];
        for (name, fake) in [("eu", &eu), ("us", &us)] {
            for kind in ["ExperimentRun", "SanctionedExperiment", "HistoryPage", "EmergencyStop"] {
                fake.install_crd(FIREBREAK, kind);
            }

            clusters.push(json!({"name": name, "cluster": {"server": fake.listen().await}}));
        }
        let contexts =
            ["frozen", "eu", "us"].map(|name| json!({"name": name, "context": {"cluster": name}}));
        let config = json!({"current-context": "eu", "clusters": clusters, "contexts": contexts});
        Self { dir: TempDir::with(&[("kubeconfig", &config.to_string())]), us, _frozen: frozen }
    }

    async fn of_examples() -> Self {
        Self::start(&example_objects(), &example_objects()).await
    }

    pub(super) fn command(&self, line: &str) -> std::process::Command {
        let mut command = firebreak_command(&line.split(' ').collect::<Vec<_>>());
        command.current_dir(self.dir.path()).env("KUBECONFIG", "kubeconfig");
        command
    }

    #[track_caller]
    pub(super) fn run(&self, line: &str, code: i32) -> CommandOutput {
        let output = CommandOutput::from(self.command(line).output().unwrap());
        assert_eq!(output.code, Some(code), "{line}: {}", output.describe());
        output
    }

    /// Asserts the exit code, and texts in either output stream. Runs of spaces count as one.
    #[track_caller]
    pub(super) fn prints(&self, line: &str, code: i32, texts: &[&str]) {
        let output = self.run(line, code).describe();
        let words: Vec<_> = output.split(' ').filter(|word| !word.is_empty()).collect();
        for text in texts {
            assert!(words.join(" ").contains(text), "{line}: no {text:?} in {output}");
        }
    }
}

/// Returns a cluster in one region, with one CloudNativePG Cluster.
pub(super) fn postgres(region: &str, name: &str, spec: &Value, system_id: &str) -> [Object; 4] {
    let ready = json!([{"type": "Ready", "status": "True"}]);
    [
        namespace("shop"),
        json!({"apiVersion": "v1", "kind": "Node", "status": {"conditions": ready},
            "metadata": {"name": "n1", "labels": {"topology.kubernetes.io/region": region}}}),
        json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster", "spec": spec,
            "metadata": {"name": name, "namespace": "shop"},
            "status": {"systemID": system_id, "phase": "Cluster in healthy state", "readyInstances": 1, "conditions": ready}}),
        json!({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": format!("{name}-1"), "namespace": "shop",
            "labels": {"cnpg.io/cluster": name, "cnpg.io/podRole": "instance", "cnpg.io/instanceRole": "primary"}},
            "spec": {"nodeName": "n1"}, "status": {"phase": "Running", "conditions": ready}}),
    ].map(|value| Object::new(value).unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn records_are_those_of_each_cluster_with_its_name() {
    let fleet = Fleet::start(&example_objects(), &postgres("us", "orders", &json!({}), "")).await;
    let at = "2026-11-21T09:00:00Z";
    let denial = json!({"first": at, "last": at, "count": 3, "kind": "PodChaos", "name": "kill",
        "user": "alice", "reasons": ["QuorumLost"], "policies": ["default"]});
    fleet.us.put(resource(
        FIREBREAK,
        "HistoryPage",
        "denials",
        &json!({"spec": {"denials": [denial]}}),
    ));
    for (command, list, code) in [
        ("databases --now=2026-11-21T10:00:00Z", "databases", 0),
        ("backups --now=2026-11-21T10:00:00Z", "databases", 1),
        ("denials --now=2026-11-21T10:00:00Z", "denials", 0),
        ("report --since=7d --now=2026-11-21T10:00:00Z", "databases", 0),
    ] {
        let mut expected = Vec::new();
        for cluster in ["us", "eu"] {
            let single = fleet.run(&format!("{command} -o json --context={cluster}"), code).json();
            for mut record in single[list].as_array().unwrap().clone() {
                assert!(record.get("cluster").is_none());
                record["cluster"] = json!(cluster);
                expected.push(record);
            }
        }
        let merged = fleet.run(&format!("{command} -o json --contexts=us,eu,us"), code).json();
        assert!(!expected.is_empty() && merged["complete"] == true, "{command}");
        assert_eq!(merged[list], json!(expected), "{command}");
    }
    fleet.prints(
        "backups --contexts=eu,us",
        1,
        &["CLUSTER NAMESPACE", "\neu databases pg-eu", "\nus databases with problems: 1 of 1"],
    );
    fleet.prints(
        &format!("denials --contexts=eu,us --now={at}"),
        0,
        &[&format!("\nus {at} 3 Denied alice")],
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn name_has_to_exist_in_only_one_cluster() {
    let fleet = Fleet::start(&example_objects(), &postgres("us", "orders", &json!({}), "")).await;
    fleet.prints("databases orders --contexts=eu,us", 0, &["\nus Primary: orders-1"]);
    fleet.prints(
        "databases order --contexts=eu,us",
        2,
        &["us: database \"order\" not found; did you mean"],
    );
    fleet.prints("risks -n shop --contexts=eu,us", 1, &["orders"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn rows_are_printed_while_a_frozen_cluster_is_awaited() {
    let fleet = Fleet::of_examples().await;
    let mut command = fleet.command("databases --all-contexts --cluster-timeout=1h");
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let rows = BufReader::new(child.stdout.as_mut().unwrap()).lines().map(Result::unwrap);
    let count = rows.filter(|row| row.contains(" pg-eu ")).take(2).count();
    let has_progress = BufReader::new(child.stderr.as_mut().unwrap())
        .lines()
        .any(|line| line.unwrap().contains("frozen: waiting"));
    let is_waiting = child.try_wait().unwrap().is_none();
    child.kill().unwrap();
    child.wait().unwrap();
    assert_eq!((count, has_progress, is_waiting), (2, true, true));
}

#[tokio::test(flavor = "multi_thread")]
async fn frozen_cluster_fails_every_command() {
    let fleet = Fleet::start(&[], &[]).await;
    for command in [
        "status",
        "databases",
        "backups",
        "risks",
        "denials",
        "report --since=1d",
        "doctor",
        "stop --all",
        "resume",
    ] {
        let output = fleet.run(&format!("{command} --contexts=frozen --cluster-timeout=100ms"), 2);
        assert!(
            output.err.contains("frozen: no response within") && output.out.contains("frozen"),
            "{command}: {}",
            output.describe()
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn refusing_and_unknown_contexts_are_shown_with_the_others() {
    let fleet = Fleet::of_examples().await;
    fleet.us.on(|request| request.is_for("pods"), Action::fail(403, "pods is forbidden"));
    fleet.prints(
        "databases --contexts=frozn,us,eu",
        2,
        &[
            "\neu databases pg-eu",
            "did you mean `frozen`",
            "2 of 3 clusters: frozn (Failed), us (Refused)",
        ],
    );
    let report = fleet.run("databases --contexts=us,eu -o json", 2).json();
    assert!(report["complete"] == false && report["clusters"][0]["state"] == "Refused", "{report}");
    for (format, texts, once) in [
        ("html", ["<h1>eu: Resilience", "</strong> &lt;b&gt;: the kubeconfig"], "</html>"),
        ("markdown", ["\n## eu: Resilience", "| us | Incomplete |"], "# Fleet report"),
        ("junit", ["<testsuite name=\"eu\"", "<error type=\"Failed\""], "<?xml"),
    ] {
        let line = format!("report --since=7d --contexts=eu,us,<b> -o {format}");
        fleet.prints(&line, 2, &texts);
        assert_eq!(fleet.run(&line, 2).out.matches(once).count(), 1);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn project_file_selects_the_fleet_unless_a_flag_does() {
    let fleet = Fleet::of_examples().await;
    let single = fleet.run("databases", 0).out;
    fleet.dir.add(".firebreak.yaml", "contexts: [eu, us]");
    fleet.prints("databases", 0, &["\neu databases", "\nus databases", "the project's contexts"]);
    for flag in ["--context=eu", "--no-project", "--kubeconfig=kubeconfig"] {
        assert_eq!(fleet.run(&format!("databases {flag}"), 0).out, single);
    }
    for (project, code, text) in [
        ("contexts: us\npolicies: missing", 0, "\nus no EmergencyStop"),
        ("paths: [", 0, "\nno EmergencyStop"),
        ("contexts: [eu", 2, "failed to read the project's contexts"),
        ("contexts: []", 2, "expected at least one context"),
        ("contxts: [eu]", 2, "did you mean contexts?"),
    ] {
        fleet.dir.add(".firebreak.yaml", project);
        fleet.prints("resume", code, &[text]);
    }
    for (line, text) in [
        ("status --contexts=eu,", "expected the name of a context"),
        ("stop --all-contexts --context=eu", "cannot be used with"),
        ("backups --all-contexts --world=.", "cannot be combined"),
        ("risks . --all-contexts", "cannot be combined"),
        ("doctor --cluster-timeout=0s", "expected more than 0s"),
    ] {
        fleet.prints(line, 2, &[text]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn replica_cluster_is_linked_only_on_evidence() {
    let store = |endpoint: &str| json!({"barmanObjectStore": {"destinationPath": "s3://backups", "endpointURL": endpoint}});
    let replica = |mut external: Value| {
        external["name"] = json!("orders");
        json!({"replica": {"enabled": true, "source": "orders"}, "externalClusters": [external]})
    };
    let streaming = replica(json!({"connectionParameters": {"host": "orders-rw.shop.svc"}}));
    let distributed = |source| json!({"replica": {"primary": "orders", "source": source}});
    let shared = store("");
    let local = store("http://minio:9000");
    for (source, copy, copy_id, is_linked) in [
        (json!({"backup": shared}), replica(shared.clone()), "", true),
        (json!({"backup": shared}), replica(shared), "2", false),
        (json!({"backup": local}), replica(local), "", false),
        (json!({}), streaming.clone(), "", false),
        (json!({}), streaming, "1", true),
        (distributed("copy"), distributed("orders"), "", true),
    ] {
        let fleet = Fleet::start(
            &postgres("eu", "orders", &source, "1"),
            &postgres("us", "copy", &copy, copy_id),
        )
        .await;
        let source =
            if is_linked { "shop/orders in eu" } else { "unknown (external cluster orders)" };
        for command in ["databases", "databases copy"] {
            fleet.prints(
                &format!("{command} --contexts=eu,us"),
                0,
                &[&format!("SOURCE\nus shop/copy {source}\n")],
            );
        }
        let report = fleet.run("report --since=1d --contexts=eu,us", 0).out;
        assert_eq!(report.contains("every known copy is in region"), !is_linked);
        let risks = fleet.run("risks --contexts=eu,us -o json", 1).json();
        let is_in_one_region = risks["findings"].as_array().unwrap().iter().any(|finding| {
            finding["cluster"] == "eu" && finding["reason"] == "NoCopyOutsideRegion"
        });
        assert_eq!(is_in_one_region, !is_linked, "{risks:#}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn error_advises_a_command_for_the_context_that_was_read() {
    let fleet = Fleet::of_examples().await;
    for flag in ["--context=us", "--contexts=us"] {
        let advice = "`firebreak backups --deleted --context us` lists all";
        fleet.prints(&format!("backups --deleted shop/db {flag}"), 2, &[advice]);
    }
}
