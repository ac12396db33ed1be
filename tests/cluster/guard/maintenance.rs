//! Concurrent removals of pods and claims behind a real API server, with every guard on.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use futures::StreamExt as _;
use futures::future::join_all;
use kube::Api;
use kube::api::{ApiResource, DynamicObject, GroupVersionKind, WatchEvent, WatchParams};
use serde_json::{Value, json};

use crate::guard::deletions::Fixture;
use crate::harness::audit::ACCOUNT;
use crate::harness::nodes::{NODES, stateful_set};
use crate::harness::webhook::{webhook_configurations, with_max_timeouts};
use crate::harness::{BackgroundTask, TestCluster, api_request, until};
use crate::support::guarded::{GUARDED_NAMESPACE, chaos};
use crate::support::sandbox::ensure;
use crate::tiers::by_tier;

pub(crate) const POLICY: &str = "
apiVersion: firebreak.dev/v1alpha1
kind: BlastRadiusPolicy
metadata: {name: keep}
spec:
  protects: {databases: ['*']}
  drains: {judgeAs: Maintenance}
  deletions: {require: Backup}
  limits: {database: {quorum: Keep, primary: WithHealthyStandby}}
";
pub(super) const MEMBERS: usize = 3;

#[derive(Debug, Clone, Copy)]
pub(super) enum Removal {
    Deletion,
    Eviction,
    Claim,
}

impl Removal {
    /// Sends a request for each of these members at once. Returns the errors.
    pub(super) fn send(
        self,
        cluster: &TestCluster,
        namespace: &str,
        ordinals: &[usize],
    ) -> Vec<String> {
        let client = cluster.client_without_retries();
        let requests = ordinals.iter().map(async |ordinal| {
            let name = format!("etcd-{ordinal}");
            let eviction =
                json!({"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": name}});
            let (method, path, body) = match self {
                Self::Deletion => ("DELETE", format!("pods/{name}"), None),
                Self::Eviction => ("POST", format!("pods/{name}/eviction"), Some(&eviction)),
                Self::Claim => ("DELETE", format!("persistentvolumeclaims/data-{name}"), None),
            };
            api_request(&client, method, &format!("/api/v1/namespaces/{namespace}/{path}"), body)
                .await
                .err()
        });
        cluster.block_on(join_all(requests)).into_iter().flatten().collect()
    }

    /// Tries to remove all members at once, until at least one request is admitted.
    fn race(self, cluster: &TestCluster, namespace: &str) {
        until("one of the requests is admitted", || {
            let errors = self.send(cluster, namespace, &[0, 1, 2]);
            ensure(errors.len() < MEMBERS, errors.join("\n"))
        });
    }
}

/// Watches the pods or the claims of a namespace, independently of firebreak.
pub(super) struct Witness {
    /// Each number of intact objects that it has seen.
    counts: Arc<Mutex<Vec<usize>>>,
    _task: BackgroundTask,
}

impl Witness {
    pub(super) fn start(cluster: &TestCluster, namespace: &str, kind: &'static str) -> Self {
        let resource = ApiResource::from_gvk(&GroupVersionKind::gvk("", "v1", kind));
        let api: Api<DynamicObject> =
            Api::namespaced_with(cluster.admin_client(), namespace, &resource);
        let counts = Arc::new(Mutex::new(Vec::new()));
        let task = cluster.spawn(count_intact(api, kind, Arc::clone(&counts)));
        let witness = Self { counts, _task: task };
        witness.assert_quorum_through(1);
        witness
    }

    /// Waits until it has seen this many counts, each of which must be a majority.
    pub(super) fn assert_quorum_through(&self, changes: usize) {
        until("the watch has seen every change", || {
            let counts = self.counts.lock().unwrap().clone();
            assert!(
                counts.iter().all(|count| *count > MEMBERS / 2),
                "the quorum was lost: {counts:?}"
            );
            ensure(counts.len() >= changes, format!("{counts:?}"))
        });
    }
}

/// Records each change in the number of intact objects, from the time when all are.
async fn count_intact(api: Api<DynamicObject>, kind: &str, seen: Arc<Mutex<Vec<usize>>>) {
    let is_intact = |object: &DynamicObject| {
        let mut conditions = object.data["status"]["conditions"].as_array().into_iter().flatten();
        let is_ready = conditions
            .any(|condition| condition["type"] == "Ready" && condition["status"] == "True");
        object.metadata.deletion_timestamp.is_none() && (is_ready || kind != "Pod")
    };

    let mut intact = BTreeSet::new();
    let mut version = "0".to_owned();
    loop {
        let mut events = api.watch(&WatchParams::default(), &version).await.unwrap().boxed();
        while let Some(event) = events.next().await {
            let (object, exists) = match event.unwrap() {
                WatchEvent::Added(object) | WatchEvent::Modified(object) => (object, true),
                WatchEvent::Deleted(object) => (object, false),
                WatchEvent::Bookmark(_) => continue,
                WatchEvent::Error(error) => panic!("the watch failed: {error:?}"),
            };
            version = object.metadata.resource_version.clone().unwrap();
            let has_changed = if exists && is_intact(&object) {
                intact.insert(object.metadata.uid)
            } else {
                intact.remove(&object.metadata.uid)
            };
            let mut seen = seen.lock().unwrap();
            if has_changed && (intact.len() == MEMBERS || !seen.is_empty()) {
                seen.push(intact.len());
            }
        }
    }
}

/// Creates etcd, and waits until it is guarded.
pub(crate) fn add_guarded_etcd(fixture: &Fixture<'_>, namespace: &str) {
    fixture.add_etcd(namespace);
    fixture.expect("ann", namespace, "delete statefulset/etcd", false);
}

pub(crate) fn concurrent_removals_never_add_up_to_a_breach(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let rounds = by_tier(5, 100);
        // The short tier shares its cores, where the shipped second can pass before firebreak gets the request.
        let read = by_tier::<fn(&str) -> Vec<Value>>(with_max_timeouts, webhook_configurations);
        let fixture = Fixture::with_replicas(cluster, 2, read);
        cluster.apply(POLICY);
        add_guarded_etcd(&fixture, "votes");
        let namespaces: Vec<String> = (0..rounds).map(|round| format!("claims-{round}")).collect();
        for batch in namespaces.chunks(20) {
            std::thread::scope(|scope| {
                for namespace in batch {
                    scope.spawn(|| fixture.add_etcd(namespace));
                }
            });
        }
        for removal in [Removal::Deletion, Removal::Eviction] {
            let witness = Witness::start(cluster, "votes", "Pod");
            for round in 1..=rounds {
                removal.race(cluster, "votes");
                cluster.wait_pods_ready("votes", "etcd", MEMBERS);
                witness.assert_quorum_through(1 + 2 * round);
            }
        }
        for namespace in &namespaces {
            let witness = Witness::start(cluster, namespace, "PersistentVolumeClaim");
            Removal::Claim.race(cluster, namespace);
            let claims =
                cluster.list(&format!("/api/v1/namespaces/{namespace}/persistentvolumeclaims"));
            let deleted =
                claims.iter().filter(|claim| claim["metadata"]["deletionTimestamp"].is_string());
            witness.assert_quorum_through(1 + deleted.count().max(1));
        }
    });
}

pub(crate) fn reservations_do_not_hold_up_ordinary_work(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture = Fixture::start(cluster);
        cluster.apply(POLICY);
        add_guarded_etcd(&fixture, "votes");
        check_requests_without_reservation(&fixture);
        check_refused_eviction(&fixture);
        check_unwritable_ledger(&fixture);
    });
}

fn check_requests_without_reservation(fixture: &Fixture<'_>) {
    let cluster = fixture.cluster;
    let before = cluster.audit_events().len();
    cluster
        .kubectl(&["delete", "pod/ledger-0", "--wait=false", "-n", GUARDED_NAMESPACE])
        .succeeds();
    let resources = ["pods", "blastledgers", "subjectaccessreviews"];
    let calls: Vec<String> = cluster
        .audit_events()
        .into_iter()
        .skip(before)
        .filter(|event| event.user == ACCOUNT && resources.contains(&event.resource.as_str()))
        .map(|event| format!("{} {}", event.verb, event.resource))
        .collect();
    assert_eq!(calls, [""; 0]);
    fixture.expect("ann", "votes", "delete pod/etcd-0 pod/etcd-1 pvc/data-etcd-2", true);
    assert_eq!(fixture.guarded.ledgers(), json!([]));
}

fn check_refused_eviction(fixture: &Fixture<'_>) {
    let cluster = fixture.cluster;
    let budget = "create poddisruptionbudget all --selector=app=etcd --min-available=3";
    assert_eq!(fixture.send("ann", "votes", budget).code, Some(0));
    let mut failure = chaos("other-member", 1);
    failure["spec"]["selector"] = json!({"pods": {"votes": ["etcd-1"]}});
    let try_chaos = || {
        let path = format!(
            "/apis/chaos-mesh.org/v1alpha1/namespaces/{GUARDED_NAMESPACE}/podchaos?dryRun=All"
        );
        cluster.request("POST", &path, Some(&failure))
    };
    until("chaos alone is admitted", try_chaos);
    until("the reservation holds off chaos", || {
        for _attempt in 0..2 {
            let error = Removal::Eviction.send(cluster, "votes", &[0]).concat();
            assert!(error.contains("disruption budget"), "{error}");
        }
        ensure(try_chaos().is_err_and(|denial| denial.contains("QuorumLost")), "it is admitted")
    });
    until("the reservation has lapsed", || {
        let ledgers = fixture.guarded.ledgers();
        assert!(!ledgers.to_string().contains("Confirmed"), "{ledgers}");
        ensure(ledgers == json!([]), ledgers)
    });
    until("chaos is admitted again", try_chaos);
}

fn check_unwritable_ledger(fixture: &Fixture<'_>) {
    let cluster = fixture.cluster;
    cluster.kubectl(&["delete", "rolebinding/firebreak", "-n", "firebreak"]).succeeds();
    // No replacement can start.
    cluster.kubectl(&["cordon", "--selector=kubernetes.io/hostname"]).succeeds();
    until("the permission is gone", || {
        let output = fixture.send(ACCOUNT, "firebreak", "auth can-i create blastledgers");
        ensure(output.stdout.starts_with("no"), output.describe())
    });
    for removal in [Removal::Deletion, Removal::Eviction, Removal::Claim] {
        let errors = removal.send(cluster, "votes", &[0, 1, 2]);
        let retries = errors.iter().filter(|error| error.contains("ReservationFailed"));
        assert_eq!(retries.count(), MEMBERS, "{removal:?}: {errors:?}");
    }
    let metrics = fixture.guarded.guards.all[0].probe("/metrics").unwrap();
    assert!(metrics.contains("\nfirebreak_reservation_failures_total 9\n"), "{metrics}");
    cluster
        .kubectl(&["delete", "pod/ledger-1", "--wait=false", "-n", GUARDED_NAMESPACE])
        .succeeds();

    let created = fixture.command(&[
        "exempt",
        "--override",
        "--database=votes/etcd",
        "--for=5m",
        "--reason=no ledger",
    ]);
    until("the override admits it", || {
        let errors = Removal::Deletion.send(cluster, "votes", &[0]);
        ensure(errors.is_empty(), errors.concat())
    });
    cluster.kubectl(&["delete", "exemption", created.split(' ').next().unwrap()]).succeeds();
    assert_eq!(fixture.guarded.ledgers(), json!([]));
    assert!(fixture.expect("ann", "votes", "delete pod/etcd-1", false).contains("QuorumLost"));
    until("the member that is down can be repaired", || {
        let errors = Removal::Deletion.send(cluster, "votes", &[0]);
        ensure(errors.is_empty(), errors.concat())
    });
}

/// Measures the drain of a node with 100 pods, ten of them members of different databases.
pub(crate) fn benchmark(cluster: &TestCluster) {
    const ROUNDS: usize = 3;
    let fixture = Fixture::with_replicas(cluster, 2, webhook_configurations);
    cluster.apply(POLICY);
    let node = NODES[0].0;
    let drain = ["drain", node, "--timeout=5m"];
    cluster.kubectl(&drain).succeeds();
    let mut totals = [Duration::ZERO; 2];
    for round in 0..ROUNDS * 2 {
        let is_guarded = round % 2 == 0;
        cluster.kubectl(&["uncordon", node]).succeeds();
        fill_node(cluster, node, round == 0);
        fixture.command(&["exempt", "--webhooks", if is_guarded { "restore" } else { "lift" }]);
        until("the API server has the configuration", || {
            let report = fixture.command(&["doctor", "--verbose"]);
            ensure(report.contains("denied a dry run") == is_guarded, report)
        });
        let started = Instant::now();
        let output = cluster.kubectl(&drain).succeeds();
        let elapsed = started.elapsed();
        assert_eq!(output.matches(" evicted").count(), 100, "{output}");
        println!("firebreak {}: {elapsed:.1?}", if is_guarded { "on" } else { "off" });
        totals[usize::from(is_guarded)] += elapsed;
    }
    println!(
        "with firebreak, a drain takes {:.2} times as long",
        totals[1].div_duration_f64(totals[0])
    );
}

/// Waits for 90 ordinary pods, and one member of each of ten databases, that can run on no other node.
fn fill_node(cluster: &TestCluster, node: &str, is_first: bool) {
    let host = "kubernetes.io/hostname";
    let apart = json!({"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution":
        [{"topologyKey": host, "labelSelector": {"matchLabels": {"app": "etcd"}}}]}}});
    let databases = (0..10).map(|index| (format!("votes-{index}"), "etcd", MEMBERS, apart.clone()));
    let others = ("web".to_owned(), "web", 90, json!({"nodeSelector": {host: node}}));
    for (namespace, name, replicas, placement) in databases.chain([others]) {
        if is_first {
            let mut set = stateful_set(&namespace, name, replicas);
            json_patch::merge(&mut set["spec"]["template"]["spec"], &placement);
            cluster.ensure_namespace(&namespace);
            cluster.apply_all([set]);
        }
        cluster.wait_pods_ready(&namespace, name, replicas);
    }
}
