//! Who looks at a namespace sees what was denied in it: an Event beside the chaos object, which itself is not there.
//!
//! One cause has one Event, however often it comes again: how often it did is written into it from time to time. No
//! answer waits for that, and what could not be told is told later.

use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};
use std::time::Duration;

use jiff::Timestamp;
use k8s_openapi::api::core::v1::ObjectReference;
use k8s_openapi::api::events::v1::{Event, EventSeries};
use k8s_openapi::apimachinery::pkg::apis::meta::v1::MicroTime;
use kube::api::{Api, ObjectMeta, Patch, PatchParams, PostParams};
use kube::{Client, Error};
use serde_json::json;
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout};

use crate::judge::{Decision, Verdict};
use crate::k8s::Task;
use crate::object::{ObjectRef, api_version};
use crate::policy::spec::{GROUP, VERSION};
use crate::policy::{Enforcement, Violation};
use crate::request::Request;

/// How many denials may wait to be told.
const WAITING: usize = 256;
/// How many causes are known at a time. Others are in the log alone.
const CAUSES: usize = 256;
/// How often the Event of one cause is written at most.
const AGAIN: Duration = Duration::from_secs(20);
/// How often it is looked whether one is to be written.
const EVERY: Duration = Duration::from_secs(5);
/// After how long a cause that did not come again is forgotten. The API server keeps Events for an hour.
const FORGOTTEN: Duration = Duration::from_mins(30);
/// How long one write may take.
const BUDGET: Duration = Duration::from_secs(5);
/// The longest note, in bytes.
const LONGEST: usize = 1_000;
/// Where Events of what is in no namespace are kept.
const DEFAULT: &str = "default";

/// Where it is told what was denied.
#[derive(Debug, Clone)]
pub struct Denials(mpsc::Sender<Denied>);

/// What was denied, and by which policies for which reasons.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Cause {
    /// The `reason` and the `action` of the Event.
    kind: [&'static str; 2],
    object: ObjectRef,
    reasons: Vec<(String, String)>,
}

/// One denial.
#[derive(Debug)]
struct Denied {
    cause: Cause,
    note: String,
    at: Timestamp,
}

/// What is known of a cause.
struct Known {
    /// Its Event, where one was made.
    event: Option<String>,
    note: String,
    first: Timestamp,
    last: Timestamp,
    count: u32,
    /// How many the Event tells.
    told: u32,
    seen: Instant,
    tried: Option<Instant>,
}

impl Denials {
    /// What tells denials, and the work to be done for it; `instance` is the name of this replica.
    pub fn of(client: Client, instance: &str) -> (Self, impl Future<Output = ()> + Send + use<>) {
        let (sender, denied) = mpsc::channel(WAITING);
        let teller = Teller {
            client,
            instance: instance.to_owned(),
            causes: BTreeMap::new(),
        };
        (Self(sender), teller.work(denied))
    }

    /// The same for this process; the work is one of these tasks.
    pub fn start(client: Client, tasks: &mut Vec<Task>) -> Self {
        let instance = std::env::var("HOSTNAME").unwrap_or_else(|_| "firebreak".to_owned());
        let (denials, work) = Self::of(client, &instance);
        tasks.push(Box::pin(work));
        denials
    }

    /// Has people told of a denial. Of dry runs nobody is.
    pub fn tell(&self, request: &Request, verdict: &Verdict, at: Timestamp) {
        if verdict.decision != Decision::Deny || request.dry_run {
            return;
        }
        let counting: Vec<&Violation> = verdict.counting(Enforcement::Deny).collect();
        let reason = |it: &&Violation| (it.policy.clone(), it.word().to_owned());
        let mut reasons: Vec<(String, String)> = counting.iter().map(reason).collect();
        reasons.sort();
        reasons.dedup();
        let said = counting.iter().map(|it| it.message.as_str());
        let said: Vec<&str> = said.collect();
        let denied = Denied {
            cause: Cause {
                kind: ["ChaosDenied", "Denied"],
                object: about(request),
                reasons,
            },
            note: format!("denied for {}: {}", request.user.name, said.join("; ")),
            at,
        };
        self.send(denied);
    }

    /// Emits the Event about an account that writes like a controller and is not recognized as one.
    pub(crate) fn unrecognized_controller(&self, request: &Request, note: String, at: Timestamp) {
        let cause = Cause {
            kind: ["ControllerNotRecognized", "Authorize"],
            object: about(request),
            reasons: Vec::new(),
        };
        self.send(Denied { cause, note, at });
    }

    fn send(&self, denied: Denied) {
        if self.0.try_send(denied).is_err() {
            tracing::debug!("a denial is not told as an Event: too many wait for that");
        }
    }
}

/// What people look for: the pod where its eviction was denied; where the API server would have given the name, how it
/// would have begun.
fn about(request: &Request) -> ObjectRef {
    let mut about = request.target.clone();
    if about.kind == "Eviction" {
        about = ObjectRef {
            group: String::new(),
            version: "v1".to_owned(),
            kind: "Pod".to_owned(),
            ..about
        };
    }
    if about.name.is_empty() {
        let object = request.object.as_ref();
        let begins = object.and_then(|it| it.at(&["metadata", "generateName"])?.as_str());
        begins.unwrap_or_default().clone_into(&mut about.name);
    }
    about
}

/// Whoever makes Events.
struct Teller {
    client: Client,
    instance: String,
    causes: BTreeMap<Cause, Known>,
}

impl Teller {
    /// Tells what is told to it until nobody is left.
    async fn work(mut self, mut denied: mpsc::Receiver<Denied>) {
        loop {
            let next = timeout(EVERY, denied.recv()).await;
            let ended = matches!(next, Ok(None));
            let first = next.ok().flatten();
            let more = std::iter::from_fn(|| denied.try_recv().ok());
            for next in first.into_iter().chain(more) {
                self.add(next);
            }
            self.write().await;
            if ended {
                return;
            }
        }
    }

    fn add(&mut self, Denied { cause, note, at }: Denied) {
        self.causes.retain(|_, it| it.seen.elapsed() < FORGOTTEN);
        if self.causes.len() >= CAUSES && !self.causes.contains_key(&cause) {
            return;
        }
        let known = self.causes.entry(cause).or_insert_with(|| Known {
            event: None,
            note: String::new(),
            first: at,
            last: at,
            count: 0,
            told: 0,
            seen: Instant::now(),
            tried: None,
        });
        known.note = note;
        known.last = known.last.max(at);
        known.count = known.count.saturating_add(1);
        known.seen = Instant::now();
    }

    /// Writes what is not told yet, of each cause no more often than it may be.
    async fn write(&mut self) {
        for (cause, known) in &mut self.causes {
            let rests = known.tried.is_some_and(|at| at.elapsed() < AGAIN);
            if known.told == known.count || rests {
                continue;
            }
            known.tried = Some(Instant::now());
            let writing = told(&self.client, &self.instance, (cause, &*known));
            let written = timeout(BUDGET, writing).await;
            match written.unwrap_or_else(|_| Err("no answer".to_owned())) {
                Ok(event) => {
                    known.told = if event.is_some() { known.count } else { 0 };
                    known.event = event;
                }
                Err(why) => {
                    tracing::debug!(object = %cause.object, why, "an Event was not written");
                }
            }
        }
    }
}

/// Makes the Event of a cause, or writes how often it came again. Its name; none where it is gone.
async fn told(
    client: &Client,
    instance: &str,
    (cause, known): (&Cause, &Known),
) -> Result<Option<String>, String> {
    let namespace = place(&cause.object);
    let events: Api<Event> = Api::namespaced(client.clone(), namespace);
    let Some(name) = &known.event else {
        let event = event(instance, cause, known);
        let name = event.metadata.name.clone();
        return match events.create(&PostParams::default(), &event).await {
            // An answer that was lost had it made.
            Err(Error::Api(status)) if status.code == 409 => Ok(name),
            Ok(_) => Ok(name),
            Err(error) => Err(error.to_string()),
        };
    };
    let patch = Patch::Merge(json!({"series": series(known)}));
    match events.patch(name, &PatchParams::default(), &patch).await {
        Ok(_) => Ok(Some(name.clone())),
        Err(Error::Api(status)) if status.code == 404 => Ok(None),
        Err(error) => Err(error.to_string()),
    }
}

fn event(instance: &str, cause: &Cause, known: &Known) -> Event {
    let Cause {
        kind: [reason, action],
        object,
        reasons,
    } = cause;
    let mut hasher = DefaultHasher::new();
    (instance, cause, known.first.as_nanosecond()).hash(&mut hasher);
    let policy = reasons.first().map(|(policy, _)| ObjectReference {
        api_version: Some(api_version(GROUP, VERSION)),
        kind: Some("BlastRadiusPolicy".to_owned()),
        name: Some(policy.clone()),
        ..ObjectReference::default()
    });
    let end = known.note.floor_char_boundary(LONGEST);
    Event {
        metadata: ObjectMeta {
            name: Some(format!("firebreak-{:016x}", hasher.finish())),
            namespace: Some(place(object).to_owned()),
            ..ObjectMeta::default()
        },
        regarding: Some(ObjectReference {
            api_version: Some(object.api_version()),
            kind: Some(object.kind.clone()),
            namespace: Some(object.namespace.clone()),
            name: Some(object.name.clone()),
            ..ObjectReference::default()
        }),
        related: policy,
        type_: Some("Warning".to_owned()),
        reason: Some((*reason).to_owned()),
        action: Some((*action).to_owned()),
        note: known.note.get(..end).map(str::to_owned),
        event_time: Some(MicroTime(known.first)),
        reporting_controller: Some("firebreak.dev/guard".to_owned()),
        reporting_instance: Some(instance.to_owned()),
        series: (known.count > 1).then(|| series(known)),
        ..Event::default()
    }
}

fn series(known: &Known) -> EventSeries {
    EventSeries {
        count: i32::try_from(known.count).unwrap_or(i32::MAX),
        last_observed_time: MicroTime(known.last),
    }
}

/// Where the Event about an object is kept.
fn place(object: &ObjectRef) -> &str {
    match object.namespace.as_str() {
        "" => DEFAULT,
        namespace => namespace,
    }
}
