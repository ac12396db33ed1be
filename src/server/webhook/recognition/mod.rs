//! Recognizes controllers for the webhooks, and breaks the loop of one that is not recognized.
//!
//! Chaos Mesh injects again each time it cannot save its records. So if a user's status updates
//! keep being denied, or its permissions cannot be checked, the updates that only save records are
//! admitted, and an Event and a metric name the user.

mod authorizer;

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use jiff::Timestamp;
use kube::Client;
use tokio::time::Instant;

use super::deadline::end_of;
use super::denials::Denials;
use crate::admit::view::View;
use crate::base::request::{Request, User};
use crate::chaos::{self, Recognition};
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::guard::judge::controller::{self, Check};
use crate::guard::judge::{Decision, Verdict};
use crate::operators::DatabaseOperator;
pub(crate) use authorizer::{Authorizer, resource_attributes};

/// A user counts as looping after this many denied status updates.
const LOOP_DENIAL_THRESHOLD: u32 = 2;
/// A user's denials are forgotten after this long without a status update from it.
const DENIAL_TTL: Duration = Duration::from_hours(1);
/// Maximum number of users that are tracked. Beyond it, the least recent is dropped.
const MAX_TRACKED_USERS: usize = 256;
/// Timeout of the SubjectAccessReviews of one request. The shortest webhook timeout is one second.
const REVIEW_TIMEOUT: Duration = Duration::from_millis(600);

/// Reason for reporting a user.
#[derive(Clone, Copy)]
enum Cause<'a> {
    RepeatedDenials,
    AuthorizationFailed(&'a str),
}

/// Recent status updates of a user that is not recognized.
struct Suspect {
    denials: u32,
    last: Instant,
}

/// Recognizes the controllers among the senders of admission requests.
pub(crate) struct ControllerRecognizer {
    pub(crate) authorizer: Authorizer,
    events: Denials,
    suspects: Mutex<BTreeMap<String, Suspect>>,
}

impl ControllerRecognizer {
    pub(crate) fn new(client: Client, events: Denials) -> Self {
        Self { authorizer: Authorizer::new(client), events, suspects: Mutex::default() }
    }

    /// Judges a request, with its sender recognized by authorization. Updates `view` with that recognition.
    pub(crate) async fn judge(
        &self,
        view: &mut View,
        request: &Request,
        now: Timestamp,
    ) -> Verdict {
        let is_service_account = request.user.as_service_account().is_some();
        let policies = Arc::clone(&view.policies);
        let judge_as = |view: &mut View, recognition| {
            view.policies = Arc::new(policies.with_recognition(recognition));
            view.admit(request, now)
        };
        let mut verdict = if is_service_account {
            judge_as(view, Recognition::Unrecognized)
        } else {
            view.admit(request, now)
        };
        if verdict.passed.is_some() {
            return verdict;
        }
        let checks = controller::checks(request, &view.inventory);
        let recognition = match self.recognize(&request.user, &checks).await {
            Ok(Recognition::Unrecognized) if self.is_looping(request) => Recognition::Looping,
            Ok(recognition) => recognition,
            Err(error) => self.without_reviews(view, request, &error, now),
        };
        if recognition != Recognition::Unrecognized {
            verdict = judge_as(view, recognition);
        }
        let is_denied = verdict.decision == Decision::Deny;
        if is_status_update(request) && !request.dry_run {
            let is_looping = is_denied && self.track(&request.user, 1) >= LOOP_DENIAL_THRESHOLD;
            if is_looping || recognition == Recognition::Looping && self.is_looping(request) {
                self.report(request, Cause::RepeatedDenials, now);
            }
        }
        verdict
    }

    /// Returns true if a database's operator writes its custom resource.
    pub(crate) async fn is_operator(&self, request: &Request) -> bool {
        let user = &request.user;
        let target = &request.target;
        let resources = DatabaseOperator::by_group().filter(|it| it.group == target.group);
        let checks =
            resources.flat_map(|it| controller::operator_checks(it, &target.namespace, user));
        let checks: Vec<Check> = checks.collect();
        user.as_service_account().is_some()
            && self.recognize(user, &checks).await == Ok(Recognition::Operator)
    }

    async fn recognize(&self, user: &User, checks: &[Check]) -> Result<Recognition, String> {
        let permissions = checks.iter().flat_map(Check::permissions).collect();
        let deadline = end_of(REVIEW_TIMEOUT);
        let decisions = self.authorizer.decide(user, permissions, deadline).await;
        let recognition = controller::recognize(checks, |it| decisions.get(it)?.clone().ok());
        recognition.ok_or_else(|| decisions.into_values().find_map(Result::err).unwrap_or_default())
    }

    /// Recognizes the sender by the cached RBAC objects, or else by name, after a SubjectAccessReview failed.
    fn without_reviews(
        &self,
        view: &View,
        request: &Request,
        error: &str,
        now: Timestamp,
    ) -> Recognition {
        let user = &request.user;
        tracing::warn!(user = user.name, error, "failed to create SubjectAccessReview");
        let cached = controller::recognize_by_rbac(request, &view.inventory);
        if !is_status_update(request) {
            return cached.unwrap_or(Recognition::ByName);
        }
        self.report(request, Cause::AuthorizationFailed(error), now);
        match cached {
            Some(Recognition::Tool) => Recognition::Tool,
            None if chaos::has_tool_name(user) => Recognition::ByName,
            Some(_) | None => Recognition::Looping,
        }
    }

    fn is_looping(&self, request: &Request) -> bool {
        let suspects = self.suspects();
        let suspect = suspects.get(&request.user.name).filter(|_| is_status_update(request));
        suspect
            .is_some_and(|it| it.denials >= LOOP_DENIAL_THRESHOLD && it.last.elapsed() < DENIAL_TTL)
    }

    /// Adds denials to the record of a user, and returns their total.
    fn track(&self, user: &User, denials: u32) -> u32 {
        let mut suspects = self.suspects();
        suspects.retain(|_, it| it.last.elapsed() < DENIAL_TTL);
        if suspects.len() >= MAX_TRACKED_USERS && !suspects.contains_key(&user.name) {
            let oldest = suspects.values().map(|it| it.last).min();
            suspects.retain(|_, it| Some(it.last) != oldest);
        }
        let before = suspects.get(&user.name).map_or(0, |it| it.denials);
        let denials = before.saturating_add(denials);
        let last = Instant::now();
        suspects.insert(user.name.clone(), Suspect { denials, last });
        denials
    }

    fn suspects(&self) -> MutexGuard<'_, BTreeMap<String, Suspect>> {
        self.suspects.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Emits the Event and sets the metric behind the alert.
    fn report(&self, request: &Request, cause: Cause<'_>, now: Timestamp) {
        if request.dry_run {
            return;
        }
        self.track(&request.user, 0);
        let user_name = &request.user.name;
        let (label, problem) = match cause {
            Cause::RepeatedDenials => {
                ("RepeatedDenials", "its status updates keep being denied".to_owned())
            }
            Cause::AuthorizationFailed(error) => {
                ("AuthorizationFailed", format!("the SubjectAccessReview failed: {error}"))
            }
        };
        let note = format!(
            "if {user_name} is a chaos tool's controller, add it to the setting accounts.tools; \
             until then its updates that only save records are admitted, because {problem}"
        );
        let seconds = now.as_duration().as_secs_f64();
        metrics().set(Family::UnrecognizedController, &[user_name, label], seconds);
        self.events.unrecognized_controller(request, note, now);
    }
}

/// Returns true for an update of nothing but the status and the finalizers of a chaos tool's object.
fn is_status_update(request: &Request) -> bool {
    let objects = request.old_object.as_ref().zip(request.object.as_ref());
    objects
        .is_some_and(|(old, new)| chaos::is_tool_object(new) && chaos::writes_only_status(old, new))
}
