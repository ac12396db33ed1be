//! Commands on three control planes, one of which is frozen.

use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::thread;

use serde_json::{Value, json};

use crate::harness::access::write_file;
use crate::harness::{TestCluster, firebreak, until};
use crate::support::sandbox::{PAUSE, annotation, ensure, path_of};

const STOP_PATH: &str = "/apis/firebreak.dev/v1alpha1/emergencystops/stop-all";
/// The frozen cluster is first, so that reading in order would reach no other.
const ALL: &str = "--contexts=ap,eu,us --cluster-timeout=20s";

const CNPG: [&str; 4] = ["postgresql.cnpg.io", "v1", "Cluster", "clusters"];
const POD_CHAOS: [&str; 4] = ["chaos-mesh.org", "v1alpha1", "PodChaos", "podchaos"];

/// Thaws a pooled cluster and releases its stop, also after a failure.
struct Cleanup<'a>(&'a TestCluster);

impl Drop for Cleanup<'_> {
    fn drop(&mut self) {
        self.0.control_plane().signal("kube-apiserver", "CONT");
        drop(self.0.request("DELETE", STOP_PATH, None));
    }
}

/// Installs firebreak's CRDs and these stubs. All upstream CRDs would take minutes in three clusters.
fn install_crds(cluster: &TestCluster, stubs: &[[&str; 4]]) {
    for [group, version, kind, plural] in stubs {
        let schema = json!({"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": true}});
        let crd = json!({"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
            "metadata": {"name": format!("{plural}.{group}")},
            "spec": {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural},
                "versions": [{"name": version, "served": true, "storage": true, "schema": schema}]}});
        cluster.apply_all([crd]);
    }
    let own = concat!(env!("CARGO_MANIFEST_DIR"), "/manifests/crds");
    cluster.kubectl(&["apply", "--server-side", "--force-conflicts", "-f", own]).succeeds();
    until("the CRDs are served", || {
        cluster.request("GET", "/apis/firebreak.dev/v1alpha1/sanctionedexperiments", None)
    });
}

/// A kubeconfig with several contexts.
struct Fleet(PathBuf);

impl Fleet {
    /// Writes a context for each name, whose user is in the given group.
    fn new(members: [(&str, &TestCluster, &str); 4]) -> Self {
        let mut clusters = Vec::new();
        let mut users = Vec::new();
        let mut contexts = Vec::new();
        for (name, cluster, group) in members {
            let own = cluster.control_plane().cert_kubeconfig("on-call", Some(group));
            clusters.push(json!({"name": name, "cluster": own["clusters"][0]["cluster"]}));
            users.push(json!({"name": name, "user": own["users"][0]["user"]}));
            contexts.push(json!({"name": name, "context": {"cluster": name, "user": name}}));
        }
        let config = json!({"clusters": clusters, "users": users, "contexts": contexts});
        Self(write_file(members[0].1.dir(), "fleet.kubeconfig", config.to_string()))
    }

    /// Asserts the exit code of a command and texts in its output, which it returns.
    fn run(&self, line: &str, code: i32, texts: &[&str]) -> String {
        let output = Command::new(firebreak())
            .args(line.split(' '))
            .env("KUBECONFIG", &self.0)
            .output()
            .unwrap();
        let [out, err] =
            [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        assert!(
            output.status.code() == Some(code) && texts.iter().all(|text| out.contains(text)),
            "{line}: {}, expected {code} and {texts:?}\n{out}{err}",
            output.status
        );
        out
    }
}

pub(crate) fn frozen_cluster_is_reported_and_delays_no_other(cluster: &TestCluster) {
    cluster
        .with_temporary_cluster(|us| cluster.with_temporary_cluster(|eu| check(eu, us, cluster)));
}

fn check(eu: &TestCluster, us: &TestCluster, ap: &TestCluster) {
    let admins = "system:masters";
    let fleet = Fleet::new([
        ("ap", ap, admins),
        ("eu", eu, admins),
        ("us", us, admins),
        ("guest", us, "guests"),
    ]);
    let _cleanup = Cleanup(ap);
    install_crds(ap, &[]);
    install_crds(eu, &[CNPG]);
    install_crds(us, &[CNPG, POD_CHAOS]);
    let (source, replica) =
        include_str!("../../data/replica-cluster.yaml").split_once("---\n").unwrap();
    eu.apply(source);
    us.apply(replica);
    let record = json!({"id": "default/web", "selectorKey": ".", "phase": "Injected", "injectedCount": 1, "recoveredCount": 0});
    let chaos = json!({"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
        "metadata": {"name": "failure", "namespace": "default"},
        "spec": {"action": "pod-failure", "mode": "all", "duration": "30m", "selector": {"pods": {"default": ["web"]}}},
        "status": {"experiment": {"desiredPhase": "Run", "containerRecords": [record]}}});
    us.apply_all([chaos.clone()]);

    ap.control_plane().signal("kube-apiserver", "STOP");
    check_reads(&fleet);
    check_watch(&fleet);
    thread::scope(|scope| {
        const SUMMARY: &str =
            "NOT CONFIRMED by 2 of 3 clusters: ap (Unreachable), us (chaos may still be live)";
        let stop = scope.spawn(|| {
            fleet.run(
                &format!("stop --all --timeout=2s {ALL}"),
                2,
                &["eu  no chaos is live", SUMMARY],
            )
        });
        until("the clusters that respond are stopped", || {
            eu.request("GET", STOP_PATH, None)?;
            let stored = us.request("GET", &path_of(&chaos), None)?;
            ensure(annotation(&stored, PAUSE) == "true", &stored)
        });
        assert!(!stop.is_finished(), "the stop waited for the frozen cluster");
    });
    ap.control_plane().signal("kube-apiserver", "CONT");
    ap.wait_ready();
    check_confirmation(&fleet, us);
    for cluster in [eu, us, ap] {
        assert!(cluster.request("GET", STOP_PATH, None).is_ok());
    }
    fleet.run(&format!("resume {ALL}"), 0, &["ap  EmergencyStop stop-all released"]);
    for cluster in [eu, us, ap] {
        assert!(cluster.request("GET", STOP_PATH, None).is_err());
    }
}

fn check_reads(fleet: &Fleet) {
    let check_json = |command: &str, list: &str| {
        let report: Value =
            serde_json::from_str(&fleet.run(&format!("{command} -o json {ALL}"), 2, &[])).unwrap();
        let states = [0, 1, 2].map(|index| report["clusters"][index]["state"].clone());
        assert_eq!(states, ["Unreachable", "Answered", "Answered"], "{command}");
        assert_eq!(report[list].as_array().unwrap().last().unwrap()["cluster"], "us", "{command}");
    };
    thread::scope(|scope| {
        for (command, list) in [
            ("status", "chaos"),
            ("backups", "databases"),
            ("doctor", "findings"),
            ("report --since=1d", "databases"),
        ] {
            scope.spawn(move || check_json(command, list));
        }
        for (command, text) in [
            ("databases", "default/orders-copy  default/orders in eu"),
            ("risks", "orders-copy"),
            ("denials", "1 of 3 clusters: ap (Unreachable)"),
        ] {
            scope.spawn(move || fleet.run(&format!("{command} {ALL}"), 2, &[text]));
        }
    });
}

fn check_watch(fleet: &Fleet) {
    let mut watch = Command::new(firebreak())
        .args(["status", "--watch", "-ojson", "--contexts=ap,us"])
        .env("KUBECONFIG", &fleet.0)
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let first = serde_json::Deserializer::from_reader(watch.stdout.as_mut().unwrap())
        .into_iter::<Value>()
        .next();
    watch.kill().unwrap();
    watch.wait().unwrap();
    assert_eq!(first.unwrap().unwrap()["chaos"][0]["cluster"], "us");
}

/// Checks that a stop fails while one cluster's chaos is live, or one cluster refuses.
fn check_confirmation(fleet: &Fleet, us: &TestCluster) {
    for target in ["--all", "default/failure"] {
        fleet.run(
            &format!("stop {target} --timeout=0s {ALL}"),
            1,
            &["NOT CONFIRMED by 1 of 3 clusters: us"],
        );
    }
    us.kubectl(&["delete", "podchaos", "failure"]).succeeds();
    fleet.run(
        "stop --all --all-contexts",
        2,
        &["NOT CONFIRMED by 1 of 4 clusters: guest (Refused)"],
    );
    fleet.run(
        &format!("stop --database=default/orders-copy {ALL}"),
        0,
        &["confirmed by 1 of 3 clusters"],
    );
    fleet.run("stop --database=default/orders-copy --contexts=us,guest", 2, &["guest (Refused)"]);
    fleet.run(&format!("stop --all {ALL}"), 0, &["confirmed by 3 of 3 clusters"]);
}
