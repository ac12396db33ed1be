//! Who may connect to the server's ports. KWOK gives each simulated pod a loopback address, from which the test connects.

use std::net::IpAddr;

use crate::cli::cli_reads::firebreak;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::{TestCluster, until};
use crate::support::caller::Caller;
use crate::support::guarded::{GuardedCluster, chaos, review};
use crate::support::runs::text;
use crate::support::sandbox::ensure;

/// Starts a pod in a namespace, and returns its address.
fn start_pod(cluster: &TestCluster, namespace: &str) -> IpAddr {
    cluster.create_stateful_set(namespace, "client", 1);
    let pod = cluster.get(&format!("/api/v1/namespaces/{namespace}/pods/client-0"));
    text(&pod, "/status/podIP").parse().unwrap()
}

/// Waits until the webhook's port and the metrics' port respond to an address as expected.
fn expect_access(guarded: &GuardedCluster<'_>, from: IpAddr, expected: [bool; 2]) {
    let (cluster, replica) = (guarded.cluster, &guarded.guards.all[0]);
    until(&format!("{from} reaches the ports: {expected:?}"), || {
        let verdict = Caller::of_webhook(cluster, from, replica)
            .and_then(|mut caller| caller.review(&review(&chaos("two", 2))));
        let metrics =
            Caller::of_metrics(cluster, from, replica).and_then(|mut caller| caller.scrape());

        // A refusal is no response at all.
        assert!(verdict.iter().all(|body| body.contains("MinHealthyBreached")), "{verdict:?}");
        assert!(metrics.iter().all(|body| body.contains("firebreak_leader")), "{metrics:?}");

        let access = [verdict.is_ok(), metrics.is_ok()];
        ensure(access == expected, format!("{access:?}"))
    });
}

fn doctor(cluster: &TestCluster) -> String {
    let live = format!("--kubeconfig={}", cluster.kubeconfig().display());
    firebreak(&["doctor", "--verbose", &live]).1
}

pub(crate) fn ordinary_pod_reaches_neither_port(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let flags = ["--client-namespaces=proxies"];
        let guarded = GuardedCluster::start(
            cluster,
            1,
            &ReplicaSettings { flags: &flags, ..ReplicaSettings::default() },
        );
        guarded.wait_synced();

        let ordinary = start_pod(cluster, "monitoring");
        expect_access(&guarded, ordinary, [false, false]);
        check_label(&guarded, ordinary);

        for namespace in ["kube-system", "proxies"] {
            expect_access(&guarded, start_pod(cluster, namespace), [true, true]);
        }

        let replica = &guarded.guards.all[0];
        let metrics = replica.probe("/metrics").unwrap();
        for port in ["webhook", "ops"] {
            assert!(
                metrics
                    .contains(&format!(r#"firebreak_refused_connections_total{{port="{port}"}}"#)),
                "{metrics}"
            );
        }
        assert!(replica.process.log().contains("refused the connection of a pod"));

        // The API server was never affected, and the address is free once its pod has gone.
        guarded.wait_synced();
        cluster.kubectl(&["delete", "statefulset/client", "--namespace=monitoring"]).succeeds();
        expect_access(&guarded, ordinary, [true, true]);

        drop(guarded);
        check_open_ports(cluster);
    });
}

/// Follows the advice of `doctor`, and takes it back while a connection is open.
fn check_label(guarded: &GuardedCluster<'_>, scraper: IpAddr) {
    let cluster = guarded.cluster;
    let findings = doctor(cluster);
    assert!(findings.contains("both ports refuse ordinary pods"), "{findings}");

    let advice = findings.lines().find(|line| line.contains("if your monitoring runs there"));
    let command = advice.expect(&findings).split('`').nth(1).unwrap();
    cluster.kubectl(&command.split(' ').skip(1).collect::<Vec<_>>()).succeeds();
    expect_access(guarded, scraper, [false, true]);
    assert!(doctor(cluster).contains("the metrics are scraped"));

    let mut caller = Caller::of_metrics(cluster, scraper, &guarded.guards.all[0]).unwrap();
    caller.scrape().unwrap();
    caller.scrape().unwrap();

    cluster.kubectl(&["label", "namespace/monitoring", "firebreak.dev/metrics-"]).succeeds();
    expect_access(guarded, scraper, [false, false]);
    assert!(caller.scrape().is_err());
}

fn check_open_ports(cluster: &TestCluster) {
    cluster.delete_leader_state();
    let flags = ["--client-namespaces=*"];
    let guarded = GuardedCluster::start(
        cluster,
        1,
        &ReplicaSettings { flags: &flags, ..ReplicaSettings::default() },
    );
    guarded.wait_synced();

    expect_access(&guarded, start_pod(cluster, "shop"), [true, true]);
    let findings = doctor(cluster);
    assert!(findings.contains("ports are open to every pod"), "{findings}");
}
