//! Reports denials as Events in the namespace of the denied object, which itself was never stored.
//!
//! Repeated denials with one cause share one Event, whose count is updated periodically. No
//! response waits for an Event, and a failed write is retried.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use kube::Client;
use tokio::sync::mpsc;
use tokio::time::{Instant, timeout};

use super::denial_history::DenialHistory;
use crate::api::common::values::Rfc3339Time;
use crate::api::history::DenialRecord;
use crate::api::policy::{GROUP, VERSION};
use crate::base::object::ObjectRef;
use crate::base::request::Request;
use crate::cluster::k8s::Task;
use crate::cluster::k8s::events::{Event, Series, event_name};
use crate::guard::judge::{Decision, Verdict, merge_violations};
use crate::guard::policy::{Enforcement, Violation};

/// Maximum number of causes tracked at once.
const MAX_CAUSES: usize = 256;
/// Minimum time between two writes of one Event.
const MIN_WRITE_INTERVAL: Duration = Duration::from_secs(20);
/// Interval of checks for pending writes.
const FLUSH_INTERVAL: Duration = Duration::from_secs(5);
/// Time after which a cause that has not recurred is dropped. The API server retains Events for an
/// hour.
const CAUSE_TTL: Duration = Duration::from_mins(30);
const WRITE_TIMEOUT: Duration = Duration::from_secs(5);

/// Queue of denials to report as Events.
#[derive(Debug, Clone)]
pub struct Denials {
    causes: Causes,
    /// Wakes the task that writes the Events.
    wake: mpsc::Sender<()>,
    history: Option<DenialHistory>,
}

/// The recent denials. They are aggregated as they arrive, because one flood could fill a channel.
#[derive(Debug, Clone, Default)]
struct Causes(Arc<Mutex<BTreeMap<Cause, Occurrences>>>);

/// The denied object and user, with the policies and reasons that denied it.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Cause {
    /// The `reason` and the `action` of the Event.
    kind: [&'static str; 2],
    object: ObjectRef,
    user: String,
    reasons: Vec<(String, String)>,
}

#[derive(Debug)]
struct Denial {
    cause: Cause,
    note: String,
    at: Timestamp,
}

/// The denials with one cause.
#[derive(Debug, Clone)]
struct Occurrences {
    note: String,
    first: Timestamp,
    last: Timestamp,
    count: u32,
    /// The count in the stored Event; zero if there is none.
    written: u32,
    last_received: Instant,
    last_attempt: Option<Instant>,
}

impl Denials {
    /// Returns the queue and the task that drains it. `instance` is the name of this replica.
    pub fn new(client: Client, instance: &str) -> (Self, impl Future<Output = ()> + Send + use<>) {
        let (wake, receiver) = mpsc::channel(1);
        let recorder =
            EventRecorder { client, instance: instance.to_owned(), causes: Causes::default() };
        let denials = Self { causes: recorder.causes.clone(), wake, history: None };
        (denials, recorder.run(receiver))
    }

    /// Returns the queue of this replica, and adds the task that drains it to `tasks`.
    pub(crate) fn start(client: Client, tasks: &mut Vec<Task>) -> Self {
        let instance = std::env::var("HOSTNAME").unwrap_or_else(|_| "firebreak".to_owned());
        let (denials, task) = Self::new(client, &instance);
        tasks.push(Box::pin(task));
        denials
    }

    /// Also stores the denials in `history`.
    pub(crate) fn with_history(self, history: Option<DenialHistory>) -> Self {
        Self { history, ..self }
    }

    /// Queues an Event if the verdict is a denial, or would be one without Audit mode, and the
    /// request is not a dry run.
    pub fn report(&self, request: &Request, verdict: &Verdict, at: Timestamp) {
        let Some(record) = denial_record(request, verdict, at) else {
            return;
        };
        let is_deletion = verdict.violations.iter().any(Violation::is_about_deletion);
        let kind = match (is_deletion, record.audit) {
            (false, true) => ["ChaosWouldBeDenied", "Audited"],
            (false, false) => ["ChaosDenied", "Denied"],
            (true, true) => ["DeletionWouldBeDenied", "Audited"],
            (true, false) => ["DeletionDenied", "Denied"],
        };
        let reason = |it: &Violation| (it.policy.clone(), it.reason_name().to_owned());
        let mut reasons: Vec<_> = denying(verdict).into_iter().map(reason).collect();
        reasons.sort();
        reasons.dedup();
        self.send(Denial {
            cause: Cause {
                kind,
                object: regarding(request),
                user: request.user.name.clone(),
                reasons,
            },
            note: record.event_note(),
            at,
        });
        if let Some(history) = &self.history {
            history.add(record);
        }
    }

    /// Queues the Event about a user that writes like a controller and is not recognized as one.
    pub(super) fn unrecognized_controller(&self, request: &Request, note: String, at: Timestamp) {
        let cause = Cause {
            kind: ["ControllerNotRecognized", "Authorize"],
            object: regarding(request),
            user: request.user.name.clone(),
            reasons: Vec::new(),
        };
        self.send(Denial { cause, note, at });
    }

    fn send(&self, denial: Denial) {
        self.causes.add(denial);
        // If the channel is full, the task wakes anyway.
        let _ = self.wake.try_send(());
    }
}

/// Returns the violations that deny a request, or would do so without Audit mode.
fn denying(verdict: &Verdict) -> Vec<&Violation> {
    match verdict.decision {
        Decision::Deny => verdict.enforced(Enforcement::Deny).collect(),
        Decision::Allow | Decision::Warn => verdict.audited_denials().collect(),
    }
}

/// Describes a request that is denied or would be, unless it is a dry run.
pub(crate) fn denial_record(
    request: &Request,
    verdict: &Verdict,
    at: Timestamp,
) -> Option<DenialRecord> {
    let audit = verdict.would_be_denied();
    if request.dry_run || verdict.decision != Decision::Deny && !audit {
        return None;
    }
    let object = regarding(request);
    let violations = denying(verdict);
    let merged = merge_violations(violations.iter().copied());
    let messages: Vec<&str> = merged.iter().map(|it| it.violation.message.as_str()).collect();
    // The API server gives each attempt to create an object with `generateName` a new name.
    let prefix = request.object.as_ref().filter(|_| request.old_object.is_none());
    let prefix = prefix.and_then(|it| it.at(&["metadata", "generateName"])?.as_str());
    let prefix = prefix.filter(|it| !it.is_empty() && object.name.starts_with(it));
    Some(DenialRecord {
        first: Rfc3339Time(at),
        last: Rfc3339Time(at),
        count: 1,
        user: request.user.name.clone(),
        name: prefix.map_or(object.name, str::to_owned),
        kind: object.kind,
        namespace: object.namespace,
        audit,
        reasons: violations.iter().map(|it| it.reason_name().to_owned()).collect(),
        policies: violations
            .iter()
            .map(|it| it.policy.clone())
            .filter(|it| !it.is_empty())
            .collect(),
        message: messages.join("; "),
        remedy: verdict.remedy(violations).into(),
    })
}

/// Returns the object that a user would look for: the Pod for an Eviction, and the `generateName`
/// prefix for an object that has no name yet.
fn regarding(request: &Request) -> ObjectRef {
    let mut target = crate::guard::case::subject(request);
    // The Event about a Namespace is in that namespace.
    target.namespace.clone_from(&request.target.namespace);
    if target.kind == "Eviction" {
        target = ObjectRef {
            group: String::new(),
            version: "v1".to_owned(),
            kind: "Pod".to_owned(),
            ..target
        };
    }
    if target.name.is_empty() {
        let object = request.object.as_ref();
        let prefix = object.and_then(|it| it.at(&["metadata", "generateName"])?.as_str());
        prefix.unwrap_or_default().clone_into(&mut target.name);
    }
    target
}

impl Causes {
    fn lock(&self) -> MutexGuard<'_, BTreeMap<Cause, Occurrences>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn add(&self, Denial { cause, note, at }: Denial) {
        let mut causes = self.lock();
        let now = Instant::now();
        causes.retain(|_, entry| now.duration_since(entry.last_received) < CAUSE_TTL);
        let entry = causes.entry(cause.clone()).or_insert_with(|| Occurrences {
            note: String::new(),
            first: at,
            last: at,
            count: 0,
            written: 0,
            last_received: now,
            last_attempt: None,
        });
        entry.note = note;
        entry.last = entry.last.max(at);
        entry.count = entry.count.saturating_add(1);
        entry.last_received = now;
        if causes.len() > MAX_CAUSES
            && let Some(dropped) = cause_to_drop(&causes, &cause)
        {
            causes.remove(&dropped);
        }
    }
}

/// Chooses a cause of the busiest user in the busiest namespace, so that a flood silences no other user.
/// That is `new` if it is part of the flood, which limits the number of Events, or else the oldest.
fn cause_to_drop(causes: &BTreeMap<Cause, Occurrences>, new: &Cause) -> Option<Cause> {
    let mut namespaces = BTreeMap::new();
    let mut users = BTreeMap::new();
    for cause in causes.keys() {
        *namespaces.entry(&cause.object.namespace).or_insert(0) += 1;
        *users.entry(&cause.user).or_insert(0) += 1;
    }
    let busiest = causes.iter().max_by_key(|&(cause, entry)| {
        (
            namespaces.get(&cause.object.namespace),
            users.get(&cause.user),
            cause == new,
            Reverse(entry.last_received),
        )
    });
    busiest.map(|(cause, _)| cause.clone())
}

/// Writes the Events of the causes.
struct EventRecorder {
    client: Client,
    instance: String,
    causes: Causes,
}

impl EventRecorder {
    /// Runs until all senders are dropped.
    async fn run(self, mut wake: mpsc::Receiver<()>) {
        loop {
            let closed = matches!(timeout(FLUSH_INTERVAL, wake.recv()).await, Ok(None));
            self.flush().await;
            if closed {
                return;
            }
        }
    }

    /// Returns the causes whose Event is out of date and not rate-limited.
    fn due(&self) -> Vec<(Cause, Occurrences)> {
        let is_recent = |at: Instant| at.elapsed() < MIN_WRITE_INTERVAL;
        self.causes
            .lock()
            .iter()
            .filter(|(_, entry)| {
                entry.written != entry.count && !entry.last_attempt.is_some_and(is_recent)
            })
            .map(|(cause, entry)| (cause.clone(), entry.clone()))
            .collect()
    }

    async fn flush(&self) {
        for (cause, entry) in self.due() {
            let event = event(&self.instance, &cause, &entry);
            let write = async {
                let exists = match entry.written {
                    0 => event.create(self.client.clone()).await.map(|()| true),
                    _ => event.update(self.client.clone()).await,
                };
                exists.map_err(|error| error.to_string())
            };
            let result = timeout(WRITE_TIMEOUT, write).await;
            let mut causes = self.causes.lock();
            let Some(current) = causes.get_mut(&cause) else {
                continue;
            };
            current.last_attempt = Some(Instant::now());
            match result.unwrap_or_else(|_| Err("timed out".to_owned())) {
                Ok(exists) => current.written = if exists { entry.count } else { 0 },
                Err(why) => tracing::debug!(object = %cause.object, why, "failed to write Event"),
            }
        }
    }
}

fn event(instance: &str, cause: &Cause, occurrences: &Occurrences) -> Event {
    let [reason, action] = cause.kind;
    let policy = cause.reasons.first().map(|(policy, _)| ObjectRef {
        group: GROUP.to_owned(),
        version: VERSION.to_owned(),
        kind: "BlastRadiusPolicy".to_owned(),
        namespace: String::new(),
        name: policy.clone(),
    });
    Event {
        name: event_name((instance, cause, occurrences.first.as_nanosecond())),
        regarding: cause.object.clone(),
        uid: None,
        reason: reason.to_owned(),
        message: occurrences.note.clone(),
        time: occurrences.first,
        series: Some(Series {
            action,
            related: policy,
            instance: instance.to_owned(),
            count: occurrences.count,
            last: occurrences.last,
        }),
    }
}
