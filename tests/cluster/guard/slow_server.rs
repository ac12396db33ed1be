//! The guard and the commands of on-call, while a proxy delays every response of the API server.

use std::thread;
use std::time::{Duration, Instant};

use serde_json::{Value, json};

use crate::cli::cli_reads::firebreak;
use crate::guard::deletions::Fixture;
use crate::guard::maintenance::{MEMBERS, POLICY, Removal, Witness, add_guarded_etcd};
use crate::harness::balancer::{Backend, Balancer};
use crate::harness::webhook::webhook_configurations;
use crate::harness::{TestCluster, until};
use crate::support::sandbox::ensure;

const NAMESPACE: &str = "votes";
const DELAYS: [Duration; 3] =
    [Duration::from_millis(500), Duration::from_secs(3), Duration::from_secs(10)];
const ROUNDS: usize = 50;

fn proxy_of(cluster: &TestCluster) -> Balancer {
    Balancer::new(vec![Backend { address: cluster.control_plane().address(), probe: None }])
}

/// Returns the API server's own count of the calls to webhooks for pods that it gave up on.
fn calls_that_failed_open(cluster: &TestCluster) -> Vec<String> {
    let metrics = cluster.kubectl(&["get", "--raw=/metrics"]).succeeds();
    let counts = metrics
        .lines()
        .filter(|line| line.starts_with("apiserver_admission_webhook_fail_open_count"));
    counts.filter(|line| line.contains(".pod.firebreak.dev")).map(str::to_owned).collect()
}

pub(crate) fn quorum_holds_while_the_api_server_is_slow(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let proxy = proxy_of(cluster);
        let fixture = Fixture::behind_proxy(cluster, 2, webhook_configurations, Some(proxy.port()));
        cluster.apply(POLICY);
        add_guarded_etcd(&fixture, NAMESPACE);
        let witness = Witness::start(cluster, NAMESPACE, "Pod");
        let failed_open = calls_that_failed_open(cluster);
        for delay in DELAYS {
            proxy.set_delay(delay);
            println!("with a delay of {delay:?}:");
            race(cluster, &witness);
        }
        assert_eq!(calls_that_failed_open(cluster), failed_open);
        check_drain(cluster, &proxy);
        witness.assert_quorum_through(3);
    });
}

pub(crate) fn on_call_can_work_while_the_api_server_is_slow(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let proxy = proxy_of(cluster);
        let fixture = Fixture::behind_proxy(cluster, 1, webhook_configurations, Some(proxy.port()));
        cluster.apply(POLICY);
        add_guarded_etcd(&fixture, NAMESPACE);
        let kubeconfig = format!("--kubeconfig={}", on_call_kubeconfig(&fixture, proxy.port()));
        let run = |command: &str| {
            let arguments: Vec<&str> = command.split(' ').chain([kubeconfig.as_str()]).collect();
            let (code, out, err) = firebreak(&arguments);
            println!("$ firebreak {command}\n{out}{err}");
            (code, out + &err)
        };
        let commands = [
            "status",
            "doctor",
            "databases",
            "backups",
            "backups --volumes",
            "risks",
            "denials",
            "undelete votes/other",
        ];
        let prompt = commands.map(|command| run(command).0);

        // The server's own requests end after four seconds.
        proxy.set_delay(Duration::from_secs(5));
        let slow_since = Instant::now();
        let check = |command: &str, expected: Option<i32>| {
            let (code, output) = run(command);
            assert!(
                output.contains("the API server is slow") && !output.contains("timed out after"),
                "{command}"
            );
            assert_eq!(code, expected, "{command}");
        };
        thread::scope(|scope| {
            for (command, expected) in commands.into_iter().zip(prompt) {
                scope.spawn(move || check(command, expected));
            }
        });
        let (code, output) = run("databases --request-timeout=1s");
        assert!(code == Some(2) && output.contains("raise --request-timeout"));

        // By then, every watch has had to be refreshed through the proxy.
        thread::sleep(Duration::from_mins(4).saturating_sub(slow_since.elapsed()));
        let denial = Removal::Deletion.send(cluster, NAMESPACE, &[0]).concat();
        let advice = denial
            .lines()
            .find_map(|line| line.trim().strip_prefix("firebreak exempt"))
            .unwrap_or_else(|| panic!("no denial with an override: {denial:?}"));
        assert_eq!(run(&format!("exempt{}", advice.replace("TEXT", "incident"))).0, Some(0));
        until("the override admits it", || {
            let errors = Removal::Deletion.send(cluster, NAMESPACE, &[0]);
            ensure(errors.is_empty(), errors.concat())
        });
        for command in ["stop --all --reason=incident", "resume"] {
            assert_eq!(run(command).0, Some(0), "{command}");
        }
    });
}

/// Deletes all members at once, and then evicts them, each in many rounds.
fn race(cluster: &TestCluster, witness: &Witness) {
    for removal in [Removal::Deletion, Removal::Eviction] {
        let mut admitted = 0;
        for _ in 0..ROUNDS {
            admitted += MEMBERS - removal.send(cluster, NAMESPACE, &[0, 1, 2]).len();
            cluster.wait_pods_ready(NAMESPACE, "etcd", MEMBERS);
            witness.assert_quorum_through(1);
        }
        println!("  {removal:?}: {admitted} of {} admitted", ROUNDS * MEMBERS);
    }
}

/// A drain waits while the delay lasts, and ends after it.
fn check_drain(cluster: &TestCluster, proxy: &Balancer) {
    let pod = cluster.get(&format!("/api/v1/namespaces/{NAMESPACE}/pods/etcd-0"));
    let drain = [
        "drain",
        pod["spec"]["nodeName"].as_str().unwrap(),
        "--pod-selector=app=etcd",
        "--timeout=5m",
    ];
    thread::scope(|scope| {
        let draining = scope.spawn(|| cluster.kubectl(&drain).run());
        thread::sleep(Duration::from_secs(12));
        assert!(!draining.is_finished());
        proxy.set_delay(Duration::ZERO);
        let output = draining.join().unwrap();
        assert_eq!(output.code, Some(0), "{}", output.describe());
        // A reservation that timed out in the last round can still land, and then counts as a removal.
        let has = |text| output.stderr.contains(text);
        assert!(
            has("will retry") && (has("ReservationFailed") || has("QuorumLost")),
            "{}",
            output.describe()
        );
    });
}

/// Returns the path of a kubeconfig that has only the role of on-call, and goes through the proxy.
fn on_call_kubeconfig(fixture: &Fixture<'_>, port: u16) -> String {
    let mut config: Value = fixture.cluster.service_account_kubeconfig("firebreak", "pager");
    for binding in ["clusterrolebinding pager --clusterrole", "rolebinding pager --role"] {
        let command =
            format!("create {binding}=firebreak-on-call --serviceaccount=firebreak:pager");
        assert_eq!(fixture.send("ann", "firebreak", &command).code, Some(0));
    }
    config["clusters"][0]["cluster"]["server"] = json!(format!("https://127.0.0.1:{port}"));
    let path = fixture.cluster.dir().join("pager.kubeconfig");
    std::fs::write(&path, config.to_string()).unwrap();
    path.display().to_string()
}
