//! Stand-ins for the controllers of chaos tools. They write what the real ones were seen to write, under their
//! accounts, and treat each chaos object in the mood that its annotation names: tools are away, late, stuck, and
//! mistaken. What the API server shows of a fault they bring about, and nothing else.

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

/// The annotation of a chaos object that names a mood.
const MOOD: &str = "mood";

/// How long who is late takes for everything.
const LATE: Duration = Duration::from_secs(4);

/// How often they look.
const LOOK: Duration = Duration::from_millis(250);

/// How a controller treats a chaos object.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Mood {
    /// It does at once what is asked for.
    Prompt,
    /// It does the same a while later.
    Late,
    /// It injects, and neither recovers anything nor lets the object go.
    Stuck,
    /// It says that it has injected, and has not.
    Lying,
    /// It is not there.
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

    /// Metadata of a chaos object, or of its template, that asks for this mood.
    pub(crate) fn metadata(self) -> Value {
        json!({"annotations": {MOOD: format!("{self:?}")}})
    }

    /// The one that an object asks for, where it does.
    fn named(object: &DynamicObject) -> Option<Self> {
        let named = object.annotations().get(MOOD)?;
        Self::ALL.into_iter().find(|it| *named == format!("{it:?}"))
    }
}

/// What the controllers were refused: nobody may stand in the way of their bookkeeping.
type Refused = Arc<Mutex<Vec<String>>>;

/// The kinds of Chaos Mesh, as paths have them.
const KINDS: [(&str, &str); 6] = [
    ("PodChaos", "podchaos"),
    ("NetworkChaos", "networkchaos"),
    ("StressChaos", "stresschaos"),
    ("IOChaos", "iochaos"),
    ("DNSChaos", "dnschaos"),
    ("TimeChaos", "timechaos"),
];

/// The controllers, at work until they are dropped.
pub(crate) struct Tools {
    refused: Refused,
    _work: [Beside; 2],
}

impl Tools {
    /// For tests, where somebody is there for those that name a mood alone.
    pub(crate) fn start(bed: &Bed) -> Self {
        bed.apply(litmus::POD_DELETE);
        let runner = format!("{PLACE}:{RUNNER}");
        Self::at_work(bed, (&KINDS[..1], &runner), Mood::Away)
    }

    /// For people, who get what they ask for.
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

    /// Fails when anything that they wrote was refused.
    pub(crate) fn were_let_be(&self) {
        let refused = lock(&self.refused);
        assert!(refused.is_empty(), "{refused:?}");
    }
}

/// Notes down a refusal. Whoever finds that an object has changed, or is gone, looks again, and so does who got no answer.
fn note(refused: &Refused, done: kube::Result<()>) {
    match done {
        Err(kube::Error::Api(status)) if [404, 409].contains(&status.code) => {}
        Err(error) if is_late(&error.to_string()) => {}
        Err(error) => lock(refused).push(error.to_string()),
        Ok(()) => {}
    }
}

/// What a controller does it with.
struct Hands {
    client: kube::Client,
    /// Of who tells how a pod is, which is its node.
    node: kube::Client,
    resource: ApiResource,
    /// How it treats what names no mood.
    otherwise: Mood,
    /// Since when something is to be done, by uid and what it is.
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

    /// The chaos objects that somebody is there for.
    async fn objects(&self) -> Vec<DynamicObject> {
        let all: Api<DynamicObject> = Api::all_with(self.client.clone(), &self.resource);
        let list = all.list(&ListParams::default()).await;
        let items = list.map(|it| it.items).unwrap_or_default().into_iter();
        items.filter(|it| self.mood(it) != Mood::Away).collect()
    }

    /// Whether something that an object asks for has been due for so many seconds, and longer by who is late.
    fn is_time(&self, object: &DynamicObject, (what, seconds): (&'static str, u64)) -> bool {
        let late = self.mood(object) == Mood::Late;
        let wait = Duration::from_secs(seconds) + if late { LATE } else { Duration::ZERO };
        let uid = object.metadata.uid.clone().unwrap_or_default();
        let mut since = lock(&self.since);
        let begun = since.entry((uid, what)).or_insert_with(Instant::now);
        begun.elapsed() >= wait
    }

    /// Whether the run that has made an object has not seen its effect yet. It is given a while longer: a machine that stands
    /// still for as long as a fault lasts would have nobody find any of it.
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

    /// Replaces the object in the version that was read, as all controllers do.
    async fn save(&self, object: &DynamicObject) -> kube::Result<()> {
        let place = object.namespace().unwrap_or_default();
        let own: Api<DynamicObject> =
            Api::namespaced_with(self.client.clone(), &place, &self.resource);
        let how = PostParams::default();
        own.replace(&object.name_any(), &how, object)
            .await
            .map(drop)
    }

    /// Has a pod be ready or not, as its node would tell once its image was replaced.
    async fn is_ready(&self, pod: (&str, &str), ready: bool) -> kube::Result<()> {
        let status = if ready { "True" } else { "False" };
        let conditions = json!([{"type": "Ready", "status": status}]);
        self.tell(pod, json!({"conditions": conditions})).await
    }

    /// Has the containers of a pod begin anew, as its node would tell.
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
            // A pod that is gone has taken its fault with it.
            Err(kube::Error::Api(status)) if status.code == 404 => Ok(()),
            other => other.map(drop),
        }
    }
}

/// A client of a service account that may do everything.
fn client(bed: &Bed, account: &str) -> kube::Client {
    let name = format!("system:serviceaccount:{account}");
    bed.client(&bed.control_plane().certified(&name, Some("system:masters")))
}

/// Whether somebody has deleted it.
fn is_deleted(object: &DynamicObject) -> bool {
    object.metadata.deletion_timestamp.is_some()
}
