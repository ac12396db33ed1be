//! Fixture for SanctionedExperiments and their runs: guard replicas that may inject faults,
//! workloads to target, and the history of each run.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::nodes::stateful_set;
use crate::harness::replicas::ReplicaSettings;
use crate::harness::webhook::{webhook_configurations, with_max_timeouts};
use crate::harness::{BackgroundTask, TestCluster, api_request, until};
use crate::support::guarded::{GUARDED_NAMESPACE, GuardedCluster, PODS};
use crate::support::run_history::{RunHistory, RunWatcher};
use crate::support::tools::{FakeTools, RUNNER};

/// Time limit for a run. Some runs last minutes by design, but one that never ends must not block
/// all other tests.
pub(crate) const RUN_TIMEOUT: Duration = Duration::from_mins(8);

/// Recovery deadline of the experiments, in seconds.
pub(crate) const RECOVERY_DEADLINE_SECONDS: u64 = 300;

/// Interval between checks for runs that are waiting for recovery.
const NUDGE_INTERVAL: Duration = Duration::from_secs(2);

/// ClusterRole that lets firebreak's ServiceAccount inject any fault, where it is bound.
const ROLE: &str = "firebreak-injections";

/// Label on every object that a run creates.
pub(crate) const RUN_UID: &str = "firebreak.dev/run-uid";

/// Guard replicas that may inject faults, with fake chaos controllers and a watch on runs.
pub(crate) struct RunFixture<'a> {
    pub(crate) guarded: GuardedCluster<'a>,
    pub(crate) watcher: Arc<RunWatcher>,
    pub(crate) tools: FakeTools,
    _tasks: [BackgroundTask; 2],
}

impl<'a> RunFixture<'a> {
    /// Starts `count` replicas that may inject in one namespace, or in all if `namespace` is
    /// `None`.
    pub(crate) fn start(cluster: &'a TestCluster, count: usize, namespace: Option<&str>) -> Self {
        let webhooks =
            [with_max_timeouts("backups.yaml"), webhook_configurations("webhooks.yaml")].concat();
        let guarded =
            GuardedCluster::with_webhooks(cluster, count, &ReplicaSettings::default(), webhooks);
        let (watcher, watch) = RunWatcher::start(cluster);
        cluster.apply(binding(namespace).to_string());
        let accounts = format!("firebreak.dev/run-accounts={RUNNER}");
        cluster
            .kubectl(&["annotate", "--overwrite", "namespace", GUARDED_NAMESPACE, &accounts])
            .succeeds();
        guarded.wait_synced();
        Self {
            guarded,
            tools: FakeTools::start(cluster),
            _tasks: [watch, nudge_recovering_runs(cluster, &watcher)],
            watcher,
        }
    }

    pub(crate) fn cluster(&self) -> &'a TestCluster {
        self.guarded.cluster
    }

    /// Creates a StatefulSet, an experiment on it with `spec` merged over the defaults, and a run.
    /// All three have the same name.
    pub(crate) fn launch(&self, name: &str, spec: &Value) {
        self.launch_in(GUARDED_NAMESPACE, name, spec);
    }

    /// Like [`Self::launch`], but in another namespace.
    pub(crate) fn launch_in(&self, namespace: &str, name: &str, spec: &Value) {
        self.create(&stateful_set(namespace, name, PODS), "statefulsets");
        let mut spec = spec.clone();
        spec["workload"] = json!({"kind": "StatefulSet", "name": name});
        self.create_experiment(namespace, name, &spec);
        self.create_run(namespace, name, name);
    }

    /// Creates an experiment with `spec` merged over the defaults.
    pub(crate) fn create_experiment(&self, namespace: &str, name: &str, spec: &Value) {
        let mut merged = json!({
            "hypothesis": "the workload recovers",
            "targets": "Any",
            "preflight": {"stableFor": "3s"},
            "safety": {"minHealthy": 1},
            "recovery": recovery("2s"),
        });
        let overrides = spec.as_object().expect("the spec should be an object").clone();
        merged.as_object_mut().expect("the defaults should be an object").extend(overrides);
        let object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"name": name, "namespace": namespace}, "spec": merged});
        self.create(&object, "sanctionedexperiments");
    }

    /// Creates a run of an experiment.
    pub(crate) fn create_run(&self, namespace: &str, experiment: &str, name: &str) {
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": name, "namespace": namespace}, "spec": {"experiment": experiment}});
        self.create(&run, "experimentruns");
    }

    fn create(&self, object: &Value, plural: &str) {
        let created = self.cluster().create(object, plural);
        created.unwrap_or_else(|error| panic!("{plural} {}: {error}", object["metadata"]["name"]));
    }

    /// Waits until a run's history satisfies `predicate`, and returns it.
    pub(crate) fn until(
        &self,
        name: &str,
        condition: &str,
        predicate: impl Fn(&RunHistory) -> bool,
    ) -> RunHistory {
        self.watcher.until(name, condition, RUN_TIMEOUT, predicate)
    }

    /// Waits until a run has been in one of these phases, and returns its current state.
    pub(crate) fn wait_phase(&self, name: &str, phases: &[&str]) -> Value {
        let condition = format!("has reached one of {phases:?}");
        let has_reached = |history: &RunHistory| phases.iter().any(|phase| history.has_been(phase));
        self.until(name, &condition, has_reached).run
    }

    /// Waits until a run is closed, asserts its outcome and reason, and returns its final state.
    pub(crate) fn assert_outcome(&self, name: &str, outcome: &str, reason: &str) -> Value {
        let run = self.wait_phase(name, &["Closed"]);
        let actual = (text(&run, "/status/outcome"), text(&run, "/status/reason"));
        assert_eq!(actual, (outcome, reason), "{name}: {:#}", run["status"]);
        run
    }

    /// Waits until a closed run has no finalizer, no labelled objects and no reservations left.
    pub(crate) fn wait_cleaned_up(&self, name: &str) {
        let is_released = |history: &RunHistory| {
            history.deleted || history.run["metadata"]["finalizers"].is_null()
        };
        let history = self.until(name, "has no finalizer", is_released);
        let uid = text(&history.run, "/metadata/uid");
        until(&format!("{name} has no objects or reservations left"), || {
            let created = self.created_objects(uid);
            let reservations = self.reservations(name);
            if created.is_empty() && reservations.is_empty() {
                Ok(())
            } else {
                Err(format!("{created:?} {reservations:?}"))
            }
        });
    }

    /// Returns the objects that are labelled with a run's UID.
    pub(crate) fn created_objects(&self, uid: &str) -> Vec<Value> {
        self.labelled(&format!("{RUN_UID}={uid}"))
    }

    /// Returns the objects with this label, among the kinds that runs create.
    pub(crate) fn labelled(&self, label: &str) -> Vec<Value> {
        let paths = [
            "chaos-mesh.org/v1alpha1/namespaces/guarded/podchaos",
            "litmuschaos.io/v1alpha1/namespaces/guarded/chaosengines",
            "batch/v1/namespaces/guarded/jobs",
            "networking.k8s.io/v1/namespaces/guarded/networkpolicies",
        ];
        let list = |path: &str| self.cluster().list(&format!("/apis/{path}?labelSelector={label}"));
        paths.into_iter().flat_map(list).collect()
    }

    /// Returns the reservations of a run, one per ledger.
    pub(crate) fn reservations(&self, name: &str) -> Vec<Value> {
        let ledgers = self.guarded.ledgers();
        let ledgers = ledgers.as_array().into_iter().flatten();
        let all = ledgers.filter_map(|it| it["spec"]["reservations"].as_array());
        let held = all.flatten().filter(|it| it["holder"]["name"] == name);
        held.cloned().collect()
    }

    /// Applies a merge patch to the object at `/apis/<path>`.
    pub(crate) fn patch(&self, path: &str, patch: &Value) {
        let path = format!("/apis/{path}");
        until(&path, || self.cluster().request("PATCH", &path, Some(patch)));
    }

    /// Aborts a run, as its user would.
    pub(crate) fn abort(&self, name: &str) {
        self.patch_spec(name, &json!({"abort": true}));
    }

    /// Approves a run.
    pub(crate) fn approve(&self, name: &str) {
        self.patch_spec(name, &json!({"approvedBy": "approver"}));
    }

    fn patch_spec(&self, name: &str, spec: &Value) {
        let path =
            format!("firebreak.dev/v1alpha1/namespaces/{GUARDED_NAMESPACE}/experimentruns/{name}");
        self.patch(&path, &json!({"spec": spec}));
    }

    /// Removes the finalizers that a failed test has left, which would block deletion forever.
    fn remove_finalizers(&self) {
        let patch = json!({"metadata": {"finalizers": null}});
        for kind in [
            "firebreak.dev/v1alpha1/experimentruns",
            "chaos-mesh.org/v1alpha1/podchaos",
            "litmuschaos.io/v1alpha1/chaosengines",
        ] {
            let path = format!("/apis/{kind}");
            let remaining = self.cluster().request("GET", &path, None).unwrap_or_default();
            let (version, plural) =
                kind.rsplit_once('/').expect("the path should end in a resource name");
            for it in remaining["items"].as_array().into_iter().flatten() {
                let namespace = text(it, "/metadata/namespace");
                let name = text(it, "/metadata/name");
                let path = format!("/apis/{version}/namespaces/{namespace}/{plural}/{name}");
                drop(self.cluster().request("PATCH", &path, Some(&patch)));
            }
        }
    }

    /// Returns the name and UID of each ready pod of a StatefulSet.
    pub(crate) fn pods(&self, name: &str) -> Vec<(String, String)> {
        self.cluster().ready_pods(GUARDED_NAMESPACE, &format!("app={name}"))
    }
}

impl Drop for RunFixture<'_> {
    fn drop(&mut self) {
        let namespace = format!("--namespace={GUARDED_NAMESPACE}");
        let kinds = "sanctionedexperiments,experimentruns";
        let others = "--field-selector=metadata.name!=ledger";
        let deletions: [&[&str]; 4] = [
            &["delete", "emergencystops", "--all"],
            &["delete", kinds, "--all", &namespace, "--timeout=60s"],
            &["delete", "statefulsets", others, &namespace, "--wait=false"],
            &["delete", "clusterrolebinding,rolebinding", ROLE, &namespace, "--ignore-not-found"],
        ];
        for delete in deletions {
            drop(self.cluster().kubectl(delete).run());
        }
        self.remove_finalizers();
    }
}

/// Returns a recovery spec with a long deadline and the given `stableFor`. It polls every minute,
/// because a gap of two poll intervals invalidates the evidence, and a busy host may stall for 30
/// seconds.
pub(crate) fn recovery(stable: &str) -> Value {
    json!({"deadline": format!("{RECOVERY_DEADLINE_SECONDS}s"), "stableFor": stable, "poll": "60s"})
}

/// Makes the leader sample recovering runs sooner than their poll interval, until the returned task
/// is dropped. It annotates each run, because any change triggers a reconcile.
pub(crate) fn nudge_recovering_runs(
    cluster: &TestCluster,
    watcher: &Arc<RunWatcher>,
) -> BackgroundTask {
    let client = cluster.admin_client();
    let watcher = Arc::clone(watcher);
    cluster.spawn(async move {
        let mut last = BTreeMap::new();
        loop {
            for (name, RunHistory { run, deleted, .. }) in watcher.all() {
                let sample = text(&run, "/status/recovery/lastSample").to_owned();
                let is_recovering =
                    !deleted && !sample.is_empty() && text(&run, "/status/phase") == "Verifying";
                // Skip runs that have not been sampled since the last annotation.
                if !is_recovering || last.get(&name) == Some(&sample) {
                    continue;
                }
                let namespace = text(&run, "/metadata/namespace");
                let path = format!(
                    "/apis/firebreak.dev/v1alpha1/namespaces/{namespace}/experimentruns/{name}"
                );
                let annotation = json!({"metadata": {"annotations": {"last-sample": sample}}});
                if api_request(&client, "PATCH", &path, Some(&annotation)).await.is_ok() {
                    last.insert(name, sample);
                }
            }
            tokio::time::sleep(NUDGE_INTERVAL).await;
        }
    })
}

/// Returns the binding that a user creates to enable experiments, in one namespace or cluster-wide.
pub(crate) fn binding(namespace: Option<&str>) -> Value {
    let kind = namespace.map_or("ClusterRoleBinding", |_| "RoleBinding");
    let mut binding = json!({
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": kind,
        "metadata": {"name": ROLE},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": ROLE},
        "subjects": [{"kind": "ServiceAccount", "name": "firebreak", "namespace": "firebreak"}],
    });
    if let Some(namespace) = namespace {
        binding["metadata"]["namespace"] = json!(namespace);
    }
    binding
}

/// Returns the string at a JSON pointer, or an empty string if there is none.
pub(crate) fn text<'v>(value: &'v Value, path: &str) -> &'v str {
    value.pointer(path).and_then(Value::as_str).unwrap_or_default()
}
