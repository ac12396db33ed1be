//! Sanctioned experiments and their runs, as tests need them: guards that may inject, something to inject into,
//! and what became of each run.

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

/// How long a run may take. Some of them are told to hold out for minutes; one that never ends must not hold up all others.
pub(crate) const LONGEST: Duration = Duration::from_mins(8);

/// By when what was hit has to have recovered, in seconds.
pub(crate) const DEADLINE: u64 = 300;

/// How often it is looked whether runs that await recovery are to be looked at.
const LOOK: Duration = Duration::from_secs(2);

/// What lets the account of the program inject anything, where it is bound.
const ROLE: &str = "firebreak-injections";

/// The label of everything that a run makes.
pub(crate) const RUN_UID: &str = "firebreak.dev/run-uid";

/// Guards that may inject, and what there is to inject into.
pub(crate) struct Runs<'a> {
    pub(crate) guarded: Guarded<'a>,
    pub(crate) followed: Arc<Followed>,
    pub(crate) tools: Tools,
    _following: [Beside; 2],
}

impl<'a> Runs<'a> {
    /// So many guards, which may inject everywhere, or in one namespace alone.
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

    /// Makes a StatefulSet, and an experiment on it that says this besides what all say, and runs that. All have
    /// the same name.
    pub(crate) fn begin(&self, name: &str, spec: &Value) {
        self.begin_in((PLACE, name), spec);
    }

    /// The same in another namespace.
    pub(crate) fn begin_in(&self, (place, name): (&str, &str), spec: &Value) {
        self.make(&stateful_set(place, name, PODS), "statefulsets");
        let mut spec = spec.clone();
        spec["workload"] = json!({"kind": "StatefulSet", "name": name});
        self.experiment((place, name), &spec);
        self.run((place, name), name);
    }

    /// Makes an experiment that says this besides what all say.
    pub(crate) fn experiment(&self, (place, name): (&str, &str), spec: &Value) {
        let mut whole = json!({
            "hypothesis": "it gets over it",
            "targets": "Any",
            "preflight": {"stableFor": "3s"},
            "safety": {"minHealthy": 1},
            "recovery": recovery("2s"),
        });
        let said = spec.as_object().expect("a map").clone();
        whole.as_object_mut().expect("a map").extend(said);
        let object = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "SanctionedExperiment",
            "metadata": {"name": name, "namespace": place}, "spec": whole});
        self.make(&object, "sanctionedexperiments");
    }

    /// Makes a run of an experiment.
    pub(crate) fn run(&self, (place, experiment): (&str, &str), name: &str) {
        let run = json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "ExperimentRun",
            "metadata": {"name": name, "namespace": place}, "spec": {"experiment": experiment}});
        self.make(&run, "experimentruns");
    }

    fn make(&self, object: &Value, plural: &str) {
        let made = self.bed().create(object, plural);
        made.unwrap_or_else(|why| panic!("{plural} {}: {why}", object["metadata"]["name"]));
    }

    /// Waits until a run is as `look` wants it. What it is then.
    pub(crate) fn until(&self, name: &str, what: &str, look: impl Fn(&Story) -> bool) -> Story {
        self.followed.until((name, what), LONGEST, look)
    }

    /// Waits until a run was in one of these phases. What it is now.
    pub(crate) fn reaches(&self, name: &str, phases: &[&str]) -> Value {
        let what = format!("has been {phases:?}");
        let has = |story: &Story| phases.iter().any(|phase| story.has_been(phase));
        self.until(name, &what, has).run
    }

    /// Waits until a run is over, which ended so. What it was in the end.
    pub(crate) fn ends(&self, name: &str, (outcome, reason): (&str, &str)) -> Value {
        let run = self.reaches(name, &["Closed"]);
        let ended = (text(&run, "/status/outcome"), text(&run, "/status/reason"));
        assert_eq!(ended, (outcome, reason), "{name}: {:#}", run["status"]);
        run
    }

    /// Waits until nothing is left of a run that is over: nothing that bears its label, nothing that is promised to
    /// it, and nothing that keeps it from being deleted.
    pub(crate) fn leaves_nothing(&self, name: &str) {
        let is_free = |story: &Story| story.gone || story.run["metadata"]["finalizers"].is_null();
        let story = self.until(name, "is let go", is_free);
        let uid = text(&story.run, "/metadata/uid");
        until(&format!("nothing of {name} is left"), || {
            let made = self.made(uid);
            let promised = self.promised(name);
            if made.is_empty() && promised.is_empty() {
                Ok(())
            } else {
                Err(format!("{made:?} {promised:?}"))
            }
        });
    }

    /// What there is that bears the label of a run.
    pub(crate) fn made(&self, uid: &str) -> Vec<Value> {
        self.labelled(&format!("{RUN_UID}={uid}"))
    }

    /// What there is that runs could have made, with this label.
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

    /// What is promised to a run, one reservation a ledger.
    pub(crate) fn promised(&self, name: &str) -> Vec<Value> {
        let ledgers = self.guarded.ledgers();
        let ledgers = ledgers.as_array().into_iter().flatten();
        let all = ledgers.filter_map(|it| it["spec"]["reservations"].as_array());
        let own = all.flatten().filter(|it| it["holder"]["name"] == name);
        own.cloned().collect()
    }

    /// Changes something in the namespace, by a merge patch.
    pub(crate) fn patch(&self, path: &str, patch: &Value) {
        let path = format!("/apis/{path}");
        until(&path, || self.bed().request(("PATCH", &path), Some(patch)));
    }

    /// Has a run ended, as its user would.
    pub(crate) fn abort(&self, name: &str) {
        self.wish(name, &json!({"abort": true}));
    }

    /// Agrees to a run.
    pub(crate) fn approve(&self, name: &str) {
        self.wish(name, &json!({"approvedBy": "somebody"}));
    }

    fn wish(&self, name: &str, spec: &Value) {
        let path = format!("firebreak.dev/v1alpha1/namespaces/{PLACE}/experimentruns/{name}");
        self.patch(&path, &json!({"spec": spec}));
    }

    /// Lets go what a test that failed has left open, or nobody could remove it any more.
    fn let_go(&self) {
        let free = json!({"metadata": {"finalizers": null}});
        for kind in [
            "firebreak.dev/v1alpha1/experimentruns",
            "chaos-mesh.org/v1alpha1/podchaos",
            "litmuschaos.io/v1alpha1/chaosengines",
        ] {
            let path = format!("/apis/{kind}");
            let left = self.bed().request(("GET", &path), None).unwrap_or_default();
            let (version, plural) = kind.rsplit_once('/').expect("a plural");
            for it in left["items"].as_array().into_iter().flatten() {
                let (place, name) = (text(it, "/metadata/namespace"), text(it, "/metadata/name"));
                let path = format!("/apis/{version}/namespaces/{place}/{plural}/{name}");
                drop(self.bed().request(("PATCH", &path), Some(&free)));
            }
        }
    }

    /// Name and uid of each pod of a StatefulSet that is ready.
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

/// A recovery that may take long, and is stable once all was well for so long. It is looked at every minute: what nobody has
/// seen for two of these is no evidence, and a busy machine may stand still for half a minute.
pub(crate) fn recovery(stable: &str) -> Value {
    json!({"deadline": format!("{DEADLINE}s"), "stableFor": stable, "poll": "60s"})
}

/// Has runs that await recovery looked at sooner than they say, until what is given back is dropped: whoever changes a run has
/// it looked at.
pub(crate) fn looked_at(bed: &Bed, followed: &Arc<Followed>) -> Beside {
    let (client, followed) = (bed.admin_client(), Arc::clone(followed));
    bed.beside(async move {
        let mut last = BTreeMap::new();
        loop {
            for (name, Story { run, gone, .. }) in followed.all() {
                let look = text(&run, "/status/recovery/lastSample").to_owned();
                let waits = !gone && !look.is_empty() && text(&run, "/status/phase") == "Verifying";
                // One that is being looked at is let alone.
                if !waits || last.get(&name) == Some(&look) {
                    continue;
                }
                let place = text(&run, "/metadata/namespace");
                let path = format!(
                    "/apis/firebreak.dev/v1alpha1/namespaces/{place}/experimentruns/{name}"
                );
                let note = json!({"metadata": {"annotations": {"looked-at": look}}});
                if ask(&client, ("PATCH", &path), Some(&note)).await.is_ok() {
                    last.insert(name, look);
                }
            }
            tokio::time::sleep(LOOK).await;
        }
    })
}

/// What is granted by whoever wants experiments to run: everywhere, or in one namespace alone.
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

/// A text of an object, empty where there is none.
pub(crate) fn text<'v>(value: &'v Value, path: &str) -> &'v str {
    value
        .pointer(path)
        .and_then(Value::as_str)
        .unwrap_or_default()
}
