//! Fixture for SanctionedExperiments and their runs: guard replicas that may inject faults,
//! workloads to target, and the history of each run.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use serde_json::{Value, json};

use crate::harness::nodes::stateful_set;
use crate::harness::replicas::Settings;
use crate::harness::{Bed, Beside, ask, until};
use crate::support::guarded::{Guarded, PLACE, PODS};
use crate::support::run_history::{Followed, Story};
use crate::support::tools::Tools;

/// Time limit for a run. Some runs last minutes by design, but one that never ends must not block
/// all other tests.
pub(crate) const LONGEST: Duration = Duration::from_mins(8);

/// Recovery deadline of the experiments, in seconds.
pub(crate) const DEADLINE: u64 = 300;

/// Interval between checks for runs that are waiting for recovery.
const LOOK: Duration = Duration::from_secs(2);

/// ClusterRole that lets firebreak's ServiceAccount inject any fault, where it is bound.
const ROLE: &str = "firebreak-injections";

/// Label on every object that a run creates.
pub(crate) const RUN_UID: &str = "firebreak.dev/run-uid";

/// Guard replicas that may inject faults, with fake chaos controllers and a watch on runs.
pub(crate) struct Runs<'a> {
    pub(crate) guarded: Guarded<'a>,
    pub(crate) followed: Arc<Followed>,
    pub(crate) tools: Tools,
    _following: [Beside; 2],
}

impl<'a> Runs<'a> {
    /// Starts `count` replicas that may inject in one namespace, or in all if `namespace` is
    /// `None`.
    pub(crate) fn start(bed: &'a Bed, count: usize, place: Option<&str>) -> Self {
        let guarded = Guarded::start(bed, count, &Settings::default());
        let (followed, following) = Followed::start(bed);
        bed.apply(binding(place).to_string());
        guarded.judges();
        Self {
            guarded,
            tools: Tools::start(bed),
            _following: [following, looked_at(bed, &followed)],
            followed,
        }
    }

    pub(crate) fn bed(&self) -> &'a Bed {
        self.guarded.bed
    }

    /// Creates a StatefulSet, an experiment on it with `spec` merged over the defaults, and a run.
    /// All three have the same name.
    pub(crate) fn begin(&self, name: &str, spec: &Value) {
        self.begin_in((PLACE, name), spec);
    }

    /// Like [`Self::launch`], but in another namespace.
    pub(crate) fn begin_in(&self, (place, name): (&str, &str), spec: &Value) {
        self.make(&stateful_set(place, name, PODS), "statefulsets");
        let mut spec = spec.clone();
        spec["workload"] = json!({"kind": "StatefulSet", "name": name});
        self.experiment((place, name), &spec);
        self.run((place, name), name);
    }

    /// Creates an experiment with `spec` merged over the defaults.
    pub(crate) fn experiment(&self, (place, name): (&str, &str), spec: &Value) {
        let mut whole = json!({
            "hypothesis": "the workload recovers",
            "targets": "Any",
            "preflight": {"stableFor": "3s"},
            "safety": {"minHealthy": 1},
            "recovery": recovery("2s"),
        });
        let said = spec
            .as_object()
            .expect("the spec should be an object")
            .clone();
        whole
            .as_object_mut()
            .expect("the defaults should be an object")
            .extend(said);
        let object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"name": name, "namespace": place}, "spec": whole});
        self.make(&object, "sanctionedexperiments");
    }

    /// Creates a run of an experiment.
    pub(crate) fn run(&self, (place, experiment): (&str, &str), name: &str) {
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": name, "namespace": place}, "spec": {"experiment": experiment}});
        self.make(&run, "experimentruns");
    }

    fn make(&self, object: &Value, plural: &str) {
        let made = self.bed().create(object, plural);
        made.unwrap_or_else(|why| panic!("{plural} {}: {why}", object["metadata"]["name"]));
    }

    /// Waits until a run's history satisfies `predicate`, and returns it.
    pub(crate) fn until(&self, name: &str, what: &str, look: impl Fn(&Story) -> bool) -> Story {
        self.followed.until((name, what), LONGEST, look)
    }

    /// Waits until a run has been in one of these phases, and returns its current state.
    pub(crate) fn reaches(&self, name: &str, phases: &[&str]) -> Value {
        let what = format!("has reached one of {phases:?}");
        let has = |story: &Story| phases.iter().any(|phase| story.has_been(phase));
        self.until(name, &what, has).run
    }

    /// Waits until a run is closed, asserts its outcome and reason, and returns its final state.
    pub(crate) fn ends(&self, name: &str, (outcome, reason): (&str, &str)) -> Value {
        let run = self.reaches(name, &["Closed"]);
        let ended = (text(&run, "/status/outcome"), text(&run, "/status/reason"));
        assert_eq!(ended, (outcome, reason), "{name}: {:#}", run["status"]);
        run
    }

    /// Waits until a closed run has no finalizer, no labelled objects and no reservations left.
    pub(crate) fn leaves_nothing(&self, name: &str) {
        let is_free = |story: &Story| story.gone || story.run["metadata"]["finalizers"].is_null();
        let story = self.until(name, "has no finalizer", is_free);
        let uid = text(&story.run, "/metadata/uid");
        until(
            &format!("{name} has no objects or reservations left"),
            || {
                let made = self.made(uid);
                let promised = self.promised(name);
                if made.is_empty() && promised.is_empty() {
                    Ok(())
                } else {
                    Err(format!("{made:?} {promised:?}"))
                }
            },
        );
    }

    /// Returns the objects that are labelled with a run's UID.
    pub(crate) fn made(&self, uid: &str) -> Vec<Value> {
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
        let list = |path: &str| {
            self.bed()
                .list(&format!("/apis/{path}?labelSelector={label}"))
        };
        paths.into_iter().flat_map(list).collect()
    }

    /// Returns the reservations of a run, one per ledger.
    pub(crate) fn promised(&self, name: &str) -> Vec<Value> {
        let ledgers = self.guarded.ledgers();
        let ledgers = ledgers.as_array().into_iter().flatten();
        let all = ledgers.filter_map(|it| it["spec"]["reservations"].as_array());
        let own = all.flatten().filter(|it| it["holder"]["name"] == name);
        own.cloned().collect()
    }

    /// Applies a merge patch to the object at `/apis/<path>`.
    pub(crate) fn patch(&self, path: &str, patch: &Value) {
        let path = format!("/apis/{path}");
        until(&path, || self.bed().request(("PATCH", &path), Some(patch)));
    }

    /// Aborts a run, as its user would.
    pub(crate) fn abort(&self, name: &str) {
        self.wish(name, &json!({"abort": true}));
    }

    /// Approves a run.
    pub(crate) fn approve(&self, name: &str) {
        self.wish(name, &json!({"approvedBy": "approver"}));
    }

    fn wish(&self, name: &str, spec: &Value) {
        let path = format!("firebreak.dev/v1alpha1/namespaces/{PLACE}/experimentruns/{name}");
        self.patch(&path, &json!({"spec": spec}));
    }

    /// Removes the finalizers that a failed test has left, which would block deletion forever.
    fn let_go(&self) {
        let free = json!({"metadata": {"finalizers": null}});
        for kind in [
            "firebreak.dev/v1alpha1/experimentruns",
            "chaos-mesh.org/v1alpha1/podchaos",
            "litmuschaos.io/v1alpha1/chaosengines",
        ] {
            let path = format!("/apis/{kind}");
            let left = self.bed().request(("GET", &path), None).unwrap_or_default();
            let (version, plural) = kind
                .rsplit_once('/')
                .expect("the path should end in a resource name");
            for it in left["items"].as_array().into_iter().flatten() {
                let (place, name) = (text(it, "/metadata/namespace"), text(it, "/metadata/name"));
                let path = format!("/apis/{version}/namespaces/{place}/{plural}/{name}");
                drop(self.bed().request(("PATCH", &path), Some(&free)));
            }
        }
    }

    /// Returns the name and UID of each ready pod of a StatefulSet.
    pub(crate) fn pods(&self, name: &str) -> Vec<(String, String)> {
        self.bed().pods(PLACE, &format!("app={name}"))
    }
}

impl Drop for Runs<'_> {
    fn drop(&mut self) {
        let place = format!("--namespace={PLACE}");
        let kinds = "sanctionedexperiments,experimentruns";
        let others = "--field-selector=metadata.name!=ledger";
        let deletions: [&[&str]; 4] = [
            &["delete", "emergencystops", "--all"],
            &["delete", kinds, "--all", &place, "--timeout=60s"],
            &["delete", "statefulsets", others, &place, "--wait=false"],
            &[
                "delete",
                "clusterrolebinding,rolebinding",
                ROLE,
                &place,
                "--ignore-not-found",
            ],
        ];
        for delete in deletions {
            drop(self.bed().kubectl(delete).run());
        }
        self.let_go();
    }
}

/// Returns a recovery spec with a long deadline and the given `stableFor`. It polls every minute,
/// because a gap of two poll intervals invalidates the evidence, and a busy host may stall for 30
/// seconds.
pub(crate) fn recovery(stable: &str) -> Value {
    json!({"deadline": format!("{DEADLINE}s"), "stableFor": stable, "poll": "60s"})
}

/// Makes the leader sample recovering runs sooner than their poll interval, until the returned task
/// is dropped. It annotates each run, because any change triggers a reconcile.
pub(crate) fn looked_at(bed: &Bed, followed: &Arc<Followed>) -> Beside {
    let (client, followed) = (bed.admin_client(), Arc::clone(followed));
    bed.beside(async move {
        let mut last = BTreeMap::new();
        loop {
            for (name, Story { run, gone, .. }) in followed.all() {
                let look = text(&run, "/status/recovery/lastSample").to_owned();
                let waits = !gone && !look.is_empty() && text(&run, "/status/phase") == "Verifying";
                // Skip runs that have not been sampled since the last annotation.
                if !waits || last.get(&name) == Some(&look) {
                    continue;
                }
                let place = text(&run, "/metadata/namespace");
                let path = format!(
                    "/apis/firebreak.dev/v1alpha1/namespaces/{place}/experimentruns/{name}"
                );
                let note = json!({"metadata": {"annotations": {"last-sample": look}}});
                if ask(&client, ("PATCH", &path), Some(&note)).await.is_ok() {
                    last.insert(name, look);
                }
            }
            tokio::time::sleep(LOOK).await;
        }
    })
}

/// Returns the binding that a user creates to enable experiments, in one namespace or cluster-wide.
pub(crate) fn binding(place: Option<&str>) -> Value {
    let kind = place.map_or("ClusterRoleBinding", |_| "RoleBinding");
    let mut binding = json!({
        "apiVersion": "rbac.authorization.k8s.io/v1",
        "kind": kind,
        "metadata": {"name": ROLE},
        "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": ROLE},
        "subjects": [{"kind": "ServiceAccount", "name": "firebreak", "namespace": "firebreak"}],
    });
    if let Some(place) = place {
        binding["metadata"]["namespace"] = json!(place);
    }
    binding
}

/// Returns the string at a JSON pointer, or an empty string if there is none.
pub(crate) fn text<'v>(value: &'v Value, path: &str) -> &'v str {
    value
        .pointer(path)
        .and_then(Value::as_str)
        .unwrap_or_default()
}
