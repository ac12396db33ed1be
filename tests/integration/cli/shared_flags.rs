//! The flags, output formats and completion that all commands share, against fake API servers.

use std::os::unix::fs::symlink;
use std::time::{Duration, Instant};

use firebreak::base::yaml;
use serde_json::{Value, json};

use super::fleet::{Fleet, postgres};
use crate::support::command::{CommandOutput, TempDir};
use crate::support::examples::example_objects;
use crate::support::objects::{FIREBREAK, resource};
use crate::support::shop::assert_output;
use crate::support::source::source;

const NOW: &str = "2026-11-21T10:00:00Z";

/// The current context `eu` has the examples. `us` has the database `shop/orders`, an experiment, two runs
/// and a denial.
async fn fleet() -> Fleet {
    let fleet = Fleet::start(&example_objects(), &postgres("us", "orders", &json!({}), "")).await;
    let put = |kind: &str, name: &str, fields: Value| {
        fleet.us.put(resource(FIREBREAK, kind, name, &fields));
    };
    put("SanctionedExperiment", "shop/drill", json!({"spec": {"hypothesis": "it holds"}}));
    for (name, phase) in [("shop/drill-1", "Closed"), ("shop/drill-2", "Active")] {
        let status = json!({"phase": phase, "message": "a remark"});
        put("ExperimentRun", name, json!({"spec": {"experiment": "drill"}, "status": status}));
    }
    let denial = json!({"first": NOW, "last": NOW, "count": 1, "user": "alice", "kind": "PodChaos",
        "namespace": "shop", "name": "kill", "message": "too many pods"});
    put("HistoryPage", "denials", json!({"spec": {"denials": [denial]}}));
    fleet
}

fn read_yaml(text: &str) -> Value {
    let mut documents = yaml::read(text, usize::MAX);
    assert!(documents.len() == 1 && !text.starts_with('{'), "{text}");
    documents.remove(0).unwrap().value
}

#[tokio::test(flavor = "multi_thread")]
async fn shared_flags_work_before_the_subcommand() {
    let fleet = fleet().await;
    let expected = fleet.run("databases --context us", 0).out;
    assert!(expected.contains("orders"), "{expected}");
    for line in [
        "--context us databases",
        "--kubeconfig kubeconfig --context=us -n shop databases",
        "-n nowhere --context us databases -A",
        "-A --context us databases -n nowhere",
    ] {
        assert_eq!(fleet.run(line, 0).out, expected, "{line}");
    }
    fleet.prints("-n nowhere databases", 2, &["namespace \"nowhere\" not found"]);
    fleet.prints("--context us -n shop init policy", 0, &["namespaces: [shop]"]);
    fleet.prints("--contexts eu,us databases", 0, &["us shop orders"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn bare_context_takes_no_subcommand_and_no_path() {
    let fleet = fleet().await;
    fleet.dir.add("one.yaml", &source("examples/allowed/api-pod-kill.yaml").text);
    for (line, same) in [
        ("--context databases", "databases --context eu"),
        ("--context -A databases", "databases --context eu"),
        ("check --context one.yaml", "check one.yaml --context eu"),
    ] {
        let [output, expected] =
            [line, same].map(|line| CommandOutput::from(fleet.command(line).output().unwrap()));
        assert_ne!(output.code, Some(2), "{line}: {}", output.describe());
        assert_eq!(output.describe(), expected.describe(), "{line}");
    }
    // A mistyped context must never select the current one.
    fleet.prints("databases --context uss", 2, &["--context took \"uss\"", "did you mean `us`?"]);
    fleet.prints("run --context drill", 2, &["--context took \"drill\"", "put --context last"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn context_may_have_the_name_of_a_subcommand_or_file() {
    let fleet = fleet().await;
    let kubeconfig = std::fs::read_to_string(fleet.dir.path().join("kubeconfig")).unwrap();
    fleet.dir.add("us.prod", "not a manifest");
    for (name, line, code) in
        [("test", "--context test databases", 0), ("us.prod", "audit --context us.prod", 1)]
    {
        fleet.dir.add("kubeconfig", &kubeconfig.replace("\"us\"", &format!("{name:?}")));
        fleet.prints(line, code, &["orders"]);
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn listings_print_yaml_and_more_columns() {
    let fleet = fleet().await;
    for (command, code, added) in [
        ("databases".to_owned(), 0, " n1"),
        (format!("backups --now={NOW}"), 1, " postgresql "),
        (format!("risks --now={NOW}"), 1, " FIX"),
        (format!("denials --now={NOW}"), 0, " too many pods"),
        ("status".to_owned(), 0, " a remark"),
    ] {
        for cluster in ["--context=us", "--contexts=us"] {
            let run = |format: &str| fleet.run(&format!("{command} {cluster} -o {format}"), code);
            assert_eq!(read_yaml(&run("yaml").out), run("json").json(), "{command}");
            let text = run("text").out;
            let wide = run("wide").out;
            assert!(wide.contains(added) && !text.contains(added), "{text}{wide}");
        }
    }
}

#[test]
fn format_is_never_taken_for_a_directory() {
    let dir = TempDir::with(&[]);
    let schema = dir.run(&["schema", "Exemption"]).json();
    assert_eq!(dir.run(&["schema", "Exemption", "-o", "json"]).json(), schema);
    assert_eq!(read_yaml(&dir.run(&["-o", "yaml", "schema", "Exemption"]).out), schema);
    assert_output(&dir.run(&["schema", "-o", "wide"]), 2, &["expected json or yaml"]);
    assert_output(&dir.run(&["snapshot", "-o", "json"]), 2, &["expected yaml", "./json"]);
    assert_eq!(std::fs::read_dir(dir.path()).unwrap().count(), 0);
    assert_output(&dir.run(&["schema", "-o", "./json"]), 0, &["json/exemption_v1alpha1.json"]);
}

#[test]
fn client_version_needs_no_cluster() {
    let dir = TempDir::with(&[(".firebreak.yaml", "contexts: [eu, us]")]);
    let line = format!("Client Version: {}\n", env!("CARGO_PKG_VERSION"));
    assert_eq!(dir.run(&["version", "--client"]).describe(), format!("Some(0)\n{line}"));
    assert_output(&dir.run(&["version", "--no-project"]), 2, &[&line, "kubeconfig"]);
}

/// Calls the completion function as bash does at the end of `line`, and returns all that it prints.
fn complete_in_bash(fleet: &Fleet, line: &str) -> String {
    let script = r#"source <(firebreak completions bash)
        COMP_LINE=$1 COMP_POINT=${#1} COMP_WORDS=($1) COMP_CWORD=1
        _firebreak firebreak "${1##*[ =:]}" firebreak; echo -n "${COMPREPLY[*]}""#;
    let binary = std::path::Path::new(env!("CARGO_BIN_EXE_firebreak"));
    let path = format!("{}:/usr/bin:/bin", binary.parent().unwrap().display());
    let mut bash = fleet.dir.command("bash");
    bash.args(["-c", script, "bash", &format!("firebreak {line}")]);
    let output = bash.env("PATH", path).env("KUBECONFIG", "kubeconfig").output();
    let output = CommandOutput::from(output.unwrap());
    output.out + &output.err
}

#[tokio::test(flavor = "multi_thread")]
async fn bash_completes_contexts_and_names() {
    let fleet = fleet().await;
    for (line, expected) in [
        ("sta", "status"),
        ("--context ", "eu frozen us"),
        ("status --context=u", "us"),
        ("status --contexts eu,u", "eu,us"),
        ("--context us -n ", "shop"),
        ("--context us databases ", "orders"),
        ("--context us backups shop/", "shop/orders"),
        ("run --context us ", "shop/drill"),
        ("run --context us -n shop ", "drill"),
        ("run --context us -n other ", ""),
        ("report --context us ", "shop/drill-1 shop/drill-2"),
        ("stop --context us ", "shop/drill-2"),
    ] {
        assert_eq!(complete_in_bash(&fleet, line), expected, "{line}");
    }
    let kubeconfig = std::fs::read_to_string(fleet.dir.path().join("kubeconfig")).unwrap();
    fleet.dir.add("kubeconfig", &kubeconfig.replace("\"us\"", "\"arn:aws:my $(prod)\""));
    assert_eq!(complete_in_bash(&fleet, "--context arn:a"), r"aws:my\ \$\(prod\)");
}

#[tokio::test(flavor = "multi_thread")]
async fn completion_is_silent_and_ends_without_a_cluster() {
    let fleet = fleet().await;
    fleet.us.set_down(true);
    for flags in ["--context frozen", "--context us", "--context none", "--kubeconfig none"] {
        for command in ["run", "databases"] {
            let started = Instant::now();
            assert_eq!(complete_in_bash(&fleet, &format!("{flags} {command} ")), "");
            // Without the limit of 2 seconds, a request to `frozen` takes 30.
            assert!(started.elapsed() < Duration::from_secs(15), "{flags} {command}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs kubectl"]
async fn kubectl_runs_and_completes_the_plugin() {
    let fleet = fleet().await;
    for name in ["kubectl-firebreak", "kubectl_complete-firebreak"] {
        symlink(env!("CARGO_BIN_EXE_firebreak"), fleet.dir.path().join(name)).unwrap();
    }
    let path = format!("{}:{}", fleet.dir.path().display(), std::env::var("PATH").unwrap());
    for (line, expected) in [
        ("firebreak --context us -n shop databases", "orders"),
        ("firebreak --help", "Usage: kubectl firebreak <COMMAND>"),
        ("__complete firebreak sta", "status\n:4\n"),
        ("__complete firebreak status --wa", "--watch\n:4\n"),
        ("__complete firebreak status -o y", "yaml\n:4\n"),
        ("__complete firebreak run --context us sh", "shop/drill\n:4\n"),
        ("__complete firebreak check exp", ":0\n"),
    ] {
        let mut kubectl = fleet.dir.command("kubectl");
        kubectl.args(line.split(' ')).env("PATH", &path).env("KUBECONFIG", "kubeconfig");
        assert_output(&kubectl.output().unwrap().into(), 0, &[expected]);
    }
}
