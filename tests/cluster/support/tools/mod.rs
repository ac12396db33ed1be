//! Fake controllers of the chaos tools.
//!
//! They write what the real controllers were observed to write, under the same ServiceAccounts. An
//! annotation on each chaos object selects their behaviour, so that tests can simulate tools that
//! are down, slow, stuck or wrong. They produce only those effects of a fault that are visible in
//! the API server.

mod chaos_mesh;
mod litmus;

pub(crate) use litmus::RUNNER;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};

use futures::future::join_all;
use k8s_openapi::api::core::v1::Pod;
use kube::ResourceExt as _;
use kube::api::{Api, ApiResource, DynamicObject, ListParams, Patch, PatchParams, PostParams};
use kube::core::GroupVersionKind;
use serde_json::{Value, json};

use crate::harness::{Bed, Beside, ask, is_late, lock};
use crate::support::guarded::PLACE;
use crate::support::runs::RUN_UID;

/// Annotation on a chaos object that selects a [`ToolBehaviour`].
const MOOD: &str = "behaviour";

/// Delay of every action of a slow controller.
const LATE: Duration = Duration::from_secs(4);

const LOOK: Duration = Duration::from_millis(250);

/// Behaviour of a fake controller towards one chaos object.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mood {
    /// Acts immediately.
    Prompt,
    /// Acts after a delay.
    Late,
    /// Injects, but never recovers and never removes its finalizer.
    Stuck,
    /// Reports that it has injected, but has not.
    Lying,
    /// Ignores the object, as if the controller were down.
    Away,
}

impl Mood {
    const ALL: [Self; 5] = [
        Self::Prompt,
        Self::Late,
        Self::Stuck,
        Self::Lying,
        Self::Away,
    ];

    /// Returns the metadata that selects this behaviour, for a chaos object or its template.
    pub(crate) fn metadata(self) -> Value {
        json!({"annotations": {MOOD: format!("{self:?}")}})
    }

    /// Returns the behaviour that an object selects, if any.
    fn named(object: &DynamicObject) -> Option<Self> {
        let named = object.annotations().get(MOOD)?;
        Self::ALL.into_iter().find(|it| *named == format!("{it:?}"))
    }
}

/// Errors that the controllers got. The guard must never deny their bookkeeping writes.
type Refused = Arc<Mutex<Vec<String>>>;

/// Kinds of Chaos Mesh and their resource names.
const KINDS: [(&str, &str); 6] = [
    ("PodChaos", "podchaos"),
    ("NetworkChaos", "networkchaos"),
    ("StressChaos", "stresschaos"),
    ("IOChaos", "iochaos"),
    ("DNSChaos", "dnschaos"),
    ("TimeChaos", "timechaos"),
];

/// The fake controllers, which run until dropped.
pub(crate) struct Tools {
    refused: Refused,
    _work: [Beside; 2],
}

impl Tools {
    /// Starts the controllers for tests. They ignore objects that select no behaviour.
    pub(crate) fn start(bed: &Bed) -> Self {
        bed.apply(litmus::POD_DELETE);
        let runner = format!("{PLACE}:{RUNNER}");
        Self::at_work(bed, (&KINDS[..1], &runner), Mood::Away)
    }

    /// Starts the controllers for the playground. By default they act immediately.
    pub(crate) fn prompt(bed: &Bed) -> Self {
        Self::at_work(bed, (&KINDS, "litmus:litmus-admin"), Mood::Prompt)
    }

    fn at_work(bed: &Bed, (kinds, runner): (&[(&str, &str)], &str), otherwise: Mood) -> Self {
        let refused = Refused::default();
        let controller = client(bed, "chaos-mesh:chaos-controller-manager");
        let mesh: Vec<Hands> = kinds
            .iter()
            .map(|kind| Hands::new((bed, &controller), ("chaos-mesh.org", *kind), otherwise))
            .collect();
        let engines = ("litmuschaos.io", ("ChaosEngine", "chaosengines"));
        let litmus = Hands::new((bed, &client(bed, "litmus:litmus")), engines, otherwise);
        let runner = litmus::Runner(client(bed, runner));
        let (one, other) = (Arc::clone(&refused), Arc::clone(&refused));
        Self {
            refused,
            _work: [
                bed.beside(async move {
                    loop {
                        let each = mesh.iter().map(|it| chaos_mesh::look(it, &one));
                        join_all(each).await;
                        tokio::time::sleep(LOOK).await;
                    }
                }),
                bed.beside(async move {
                    loop {
                        for object in litmus.objects().await {
                            note(&other, litmus::reconcile(&litmus, &runner, object).await);
                        }
                        tokio::time::sleep(LOOK).await;
                    }
                }),
            ],
        }
    }

    /// Asserts that none of the controllers' writes was denied.
    pub(crate) fn were_let_be(&self) {
        let refused = lock(&self.refused);
        assert!(refused.is_empty(), "{refused:?}");
    }
}

/// Records an error. NotFound, conflicts and timeouts are ignored, because the next pass retries
/// them.
fn note(refused: &Refused, done: kube::Result<()>) {
    match done {
        Err(kube::Error::Api(status)) if [404, 409].contains(&status.code) => {}
        Err(error) if is_late(&error.to_string()) => {}
        Err(error) => lock(refused).push(error.to_string()),
        Ok(()) => {}
    }
}

/// Clients and state of a fake controller for one kind.
struct Hands {
    client: kube::Client,
    /// Client that writes pod statuses in place of the kubelet.
    node: kube::Client,
    resource: ApiResource,
    /// Behaviour for objects that select none.
    otherwise: Mood,
    /// Time at which each action was first requested, by object UID and action.
    since: Mutex<BTreeMap<(String, &'static str), Instant>>,
}

impl Hands {
    fn new(
        (bed, client): (&Bed, &kube::Client),
        (group, (kind, plural)): (&str, (&str, &str)),
        otherwise: Mood,
    ) -> Self {
        let kind = GroupVersionKind::gvk(group, "v1alpha1", kind);
        Self {
            client: client.clone(),
            node: bed.admin_client(),
            resource: ApiResource::from_gvk_with_plural(&kind, plural),
            otherwise,
            since: Mutex::default(),
        }
    }

    fn mood(&self, object: &DynamicObject) -> Mood {
        Mood::named(object).unwrap_or(self.otherwise)
    }

    fn pods(&self, place: &str) -> Api<Pod> {
        Api::namespaced(self.client.clone(), place)
    }

    /// Lists the chaos objects that the controller does not ignore.
    async fn objects(&self) -> Vec<DynamicObject> {
        let all: Api<DynamicObject> = Api::all_with(self.client.clone(), &self.resource);
        let list = all.list(&ListParams::default()).await;
        let items = list.map(|it| it.items).unwrap_or_default().into_iter();
        items.filter(|it| self.mood(it) != Mood::Away).collect()
    }

    /// Whether an action on an object was first requested at least `seconds` ago, plus the delay of
    /// a slow controller.
    fn is_time(&self, object: &DynamicObject, (what, seconds): (&'static str, u64)) -> bool {
        let late = self.mood(object) == Mood::Late;
        let wait = Duration::from_secs(seconds) + if late { LATE } else { Duration::ZERO };
        let uid = object.metadata.uid.clone().unwrap_or_default();
        let mut since = lock(&self.since);
        let begun = since.entry((uid, what)).or_insert_with(Instant::now);
        begun.elapsed() >= wait
    }

    /// Whether the run that created an object has not observed its effect yet. The fault is then
    /// extended, because the run would miss it entirely if the host stalled for its whole duration.
    async fn is_awaited(&self, object: &DynamicObject) -> bool {
        let Some(run) = object.labels().get(RUN_UID) else {
            return false;
        };
        let all = ("GET", "/apis/firebreak.dev/v1alpha1/experimentruns");
        let Ok(all) = ask(&self.client, all, None).await else {
            return true;
        };
        let mut all = all["items"].as_array().into_iter().flatten();
        all.any(|it| it["metadata"]["uid"] == **run && it["status"]["phase"] == "Injecting")
    }

    /// Replaces the object with a `resourceVersion` precondition, as all real controllers do.
    async fn save(&self, object: &DynamicObject) -> kube::Result<()> {
        let place = object.namespace().unwrap_or_default();
        let own: Api<DynamicObject> =
            Api::namespaced_with(self.client.clone(), &place, &self.resource);
        let how = PostParams::default();
        own.replace(&object.name_any(), &how, object)
            .await
            .map(drop)
    }

    /// Sets a pod's Ready condition, as the kubelet would after its image was replaced.
    async fn is_ready(&self, pod: (&str, &str), ready: bool) -> kube::Result<()> {
        let status = if ready { "True" } else { "False" };
        let conditions = json!([{"type": "Ready", "status": status}]);
        self.tell(pod, json!({"conditions": conditions})).await
    }

    /// Increments the restart counts of a pod's containers, as the kubelet would.
    async fn restarts(&self, pod: (&str, &str)) -> kube::Result<()> {
        let found = self.pods(pod.0).get(pod.1).await?;
        let statuses = found.status.and_then(|it| it.container_statuses);
        let statuses = statuses.into_iter().flatten();
        let again =
            statuses.map(|it| json!({"name": it.name, "restartCount": it.restart_count + 1}));
        let again: Vec<Value> = again.collect();
        self.tell(pod, json!({"containerStatuses": again})).await
    }

    async fn tell(&self, (place, name): (&str, &str), status: Value) -> kube::Result<()> {
        let node: Api<Pod> = Api::namespaced(self.node.clone(), place);
        let patch = Patch::Strategic(json!({"status": status}));
        match node
            .patch_status(name, &PatchParams::default(), &patch)
            .await
        {
            // The fault ended when the pod was deleted.
            Err(kube::Error::Api(status)) if status.code == 404 => Ok(()),
            other => other.map(drop),
        }
    }
}

/// Returns a client that authenticates as a ServiceAccount and has all permissions.
fn client(bed: &Bed, account: &str) -> kube::Client {
    let name = format!("system:serviceaccount:{account}");
    bed.client(&bed.control_plane().certified(&name, Some("system:masters")))
}

/// Whether the object has a deletion timestamp.
fn is_deleted(object: &DynamicObject) -> bool {
    object.metadata.deletion_timestamp.is_some()
}
