//! HTTP handlers of the validating webhook.

use std::pin::pin;
use std::sync::Arc;

use axum::Router;
use axum::body::Bytes;
use axum::extract::rejection::BytesRejection;
use axum::extract::{DefaultBodyLimit, State};
use axum::response::Response;
use axum::routing::post;
use tokio::time::Instant;

use super::bodies::{error_response, invalid_review, parse_review, reply};
use super::denials::Denials;
use super::exemption_usage::ExemptionUsage;
use super::lookups::{ClusterLookups, Lookups};
use super::middleware::{Deadline, TRUNCATED_BODY_BYTES, TraceParent};
use super::removals::count_held_eviction;
use super::reservations::{JudgedRequest, Ledgers};
use super::run::{Fence, access_denial};
use super::stops::{self};
use super::{deadline, harms, members};
use crate::admit::access::{changes_probes, requirements};
use crate::admit::guard_removal::{GuardRemoval, may_remove_guard};
use crate::admit::identities::{identities, is_from_suite};
use crate::admit::view::View;
use crate::admit::{Context, Occasion, admit, own_object};
use crate::api::history::intervention::Intervention;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::advice::Advice;
use crate::base::request::Request;
use crate::cluster::k8s::view::ViewSource;
use crate::cluster::k8s::{Clock, probe_secrets, review};
use crate::cluster::telemetry::metrics::{Family, metrics};
use crate::cluster::telemetry::{logging, metrics, traces};
use crate::guard::judge::{Decision, Guard, Verdict, deny_under_policies};
use crate::guard::ledger::Reservation;
use crate::guard::policy::Reason;
use crate::server::recording::{JudgeInputs, Recorder, VerdictInputs};

/// State of the validating webhook.
pub struct ValidatingWebhook {
    /// Source of the cached cluster state and policies.
    pub outlook: Arc<dyn ViewSource>,
    /// Ledgers of reservations. If `None`, nothing is reserved.
    pub ledgers: Option<Ledgers>,
    /// Counts uses of Exemptions, if set.
    pub uses: Option<ExemptionUsage>,
    /// Verifies objects that claim to belong to a run, if set.
    pub fence: Option<Fence>,
    /// Records reviews and their verdicts, if set.
    pub recorder: Option<Recorder>,
    /// Emits Events for denials, if set.
    pub denials: Option<Denials>,
    /// Source of the current time.
    pub now: Clock,
}

impl ValidatingWebhook {
    /// Creates a webhook that only judges, with all optional parts disabled.
    #[must_use]
    pub fn new(views: Arc<dyn ViewSource>, now: Clock) -> Self {
        Self {
            outlook: views,
            ledgers: None,
            uses: None,
            fence: None,
            recorder: None,
            denials: None,
            now,
        }
    }

    /// Returns the verdict on a request and its inputs. If an experiment is admitted, its possible
    /// targets are reserved.
    async fn verdict(
        &self,
        request: &Request,
        lookups: Option<&ClusterLookups>,
        deadline: Instant,
    ) -> (Verdict, VerdictInputs) {
        let (verdict, inputs) = match self.special_verdict(request, lookups).await {
            Some((verdict, validator)) => {
                let now = (self.now)();
                let judge_inputs = Err(validator);
                (verdict, VerdictInputs { now, judged: judge_inputs })
            }
            None => self.judge_and_reserve(request, lookups, deadline).await,
        };
        if let Some(uses) = &self.uses {
            uses.count(request, &verdict, inputs.now);
        }
        if request.subresource == "eviction"
            && verdict.decision == Decision::Deny
            && !request.dry_run
        {
            count_held_eviction(request, &verdict, &self.outlook.view(inputs.now));
        }
        if let Some(denials) = &self.denials {
            denials.report(request, &verdict, inputs.now);
        }
        if let Some(lookups) = lookups.filter(|_| verdict.decision != Decision::Deny) {
            self.record_interventions(request, &verdict, lookups, inputs.now);
        }
        (verdict, inputs)
    }

    /// Records an admitted request that creates or uses an override, stops chaos, or removes a guard.
    fn record_interventions(
        &self,
        request: &Request,
        verdict: &Verdict,
        lookups: &ClusterLookups,
        now: jiff::Timestamp,
    ) {
        lookups.interventions.write(Vec::from_iter(Intervention::of(request, now)));

        if !verdict.exemptions().is_empty() {
            let policies = self.outlook.view(now).policies;
            lookups.record_uses(request, Intervention::of_uses(request, verdict, &policies, now));
        }

        if !request.dry_run
            && may_remove_guard(request)
            && let Some(removal) = guard_removal(&self.outlook.view(now), request)
        {
            lookups.record_removal(request, removal.record(request, now));
        }
    }

    /// Returns the verdict on a request that reserves nothing and cannot be replayed, with the reason
    /// for its recording.
    async fn special_verdict(
        &self,
        request: &Request,
        lookups: Option<&ClusterLookups>,
    ) -> Option<(Verdict, &'static str)> {
        let inventory = || self.outlook.view((self.now)()).inventory;
        let ports = || lookups.map(|lookups| lookups.ports.report());
        if let Some(verdict) = crate::admit::ping::verdict(request, inventory, ports) {
            return Some((verdict, "the request only checked that the webhook responds"));
        }
        if let Some(object) = own_object(request) {
            let mut verdict = own_verdict(request, &*self.outlook, (self.now)());
            if let Some(lookups) = lookups
                && verdict.decision != Decision::Deny
                && !is_from_suite(request, &lookups.account)
            {
                let view = self.outlook.view((self.now)());
                let mut required = requirements(request, &view.inventory);
                required.extend(
                    identities(request, &view, &lookups.account).unwrap_or_default().deferred,
                );
                let denial = access_denial(request, &required, &lookups.controllers.authorizer);
                verdict = Box::pin(denial).await.unwrap_or(verdict);
                // Whoever changes the probes has just been found to be allowed to read their Secrets.
                if verdict.decision != Decision::Deny && changes_probes(request) {
                    let missing = probe_secrets::missing(&lookups.client, object, &view.inventory);
                    verdict.warnings.extend(Box::pin(missing).await.into_iter().map(Advice::from));
                }
            }
            // A policy without warnings does not depend on the cluster, so its recording can be replayed.
            let is_policy = object.is(GROUP, POLICY) || object.is(GROUP, EXEMPTION);
            return (!is_policy || !verdict.warnings.is_empty())
                .then_some((verdict, "the request was compared with the whole cluster"));
        }
        let fenced = self.fence.as_ref()?.verdict(request).await?;
        Some((fenced, "the object claims to belong to a run"))
    }

    async fn judge_and_reserve(
        &self,
        request: &Request,
        lookups: Option<&ClusterLookups>,
        deadline: Instant,
    ) -> (Verdict, VerdictInputs) {
        let now = (self.now)();
        let mut view = self.outlook.view(now);
        if let Some(verdict) = self.denial_if_not_cached(request, lookups, &mut view, now).await {
            return (verdict, VerdictInputs { now, judged: Err("the cache lacked the pod") });
        }
        view.inventory = view.inventory.or_last_known();
        let mut verdict = first_verdict(request, lookups, &mut view, now).await;
        if verdict.is_by(Guard::Data) {
            let judged =
                JudgedRequest { instead: None, view: &view, request, verdict: &verdict, now };
            let verdict = Box::pin(self.reserve_and_record(judged, lookups, deadline)).await;
            let judged = Err("the verdict depends on volumes, which are not recorded");
            return (verdict, VerdictInputs { now, judged });
        }
        let is_update = verdict.is_by(Guard::Updates) || !verdict.to_reserve.is_empty();
        if is_update && verdict.assessment.is_none() || verdict.is_by(Guard::Installation) {
            let (verdict, _) = self.reserve(&view, request, verdict, now, deadline).await;
            let judged =
                Err("the verdict depends on nodes, volumes and backups, which are not recorded");
            return (verdict, VerdictInputs { now, judged });
        }
        if let Some(fence) = self.fence.as_ref().filter(|_| verdict.decision == Decision::Deny)
            && let Some(verdict) = Box::pin(fence.removal_verdict(request)).await
        {
            let judged = Err("the pod is removed by a run");
            return (verdict, VerdictInputs { now, judged });
        }
        let is_chaos = verdict.assessment.iter().any(|it| it.experiment.declared);
        if let Some(lookups) = lookups.filter(|_| is_chaos && verdict.decision != Decision::Deny)
            && let Some(inventory) = lookups.stops.with_missed(&view.inventory).await
        {
            view.inventory = Arc::new(inventory);
            verdict = view.admit(request, now);
        }
        if is_chaos && let Some(verdict) = stops::denial_if_unknown(request, &view.inventory) {
            return (verdict, VerdictInputs { now, judged: Err("the stops could not be listed") });
        }
        // The reservation of a run covers the pods that firebreak removes for it.
        let is_of_run =
            !is_chaos && lookups.is_some_and(|lookups| lookups.account == request.user.name);
        let (verdict, others) = if is_of_run {
            (verdict, Vec::new())
        } else {
            self.reserve(&view, request, verdict, now, deadline).await
        };
        let judge_inputs = Ok(JudgeInputs { view, others });
        (verdict, VerdictInputs { now, judged: judge_inputs })
    }

    /// Completes the verdict on a request that concerns data, and records the request if it is admitted.
    async fn reserve_and_record(
        &self,
        judged: JudgedRequest<'_>,
        lookups: Option<&ClusterLookups>,
        deadline: Instant,
    ) -> Verdict {
        let JudgedRequest { request, now, .. } = judged;
        let (mut view, mut verdict) = (judged.view.clone(), judged.verdict.clone());
        if let Some(lookups) = lookups.filter(|_| verdict.decision != Decision::Deny)
            && let Some(current) = lookups.data.with_current_claims(request, &view).await
        {
            view = current;
            verdict = view.admit(request, now);
        }
        let (verdict, others) = self.reserve(&view, request, verdict, now, deadline).await;
        if let Some(lookups) = lookups {
            let view = view.with_reservations(&others);
            lookups.data.record(request, &verdict, &view, &lookups.outcomes, now);
        }
        verdict
    }

    /// Waits for the cache to have a member that is being removed. Asks for a retry if it does not, and
    /// the database can spare no other.
    async fn denial_if_not_cached(
        &self,
        request: &Request,
        lookups: Option<&ClusterLookups>,
        view: &mut View,
        now: jiff::Timestamp,
    ) -> Option<Verdict> {
        let lookups = lookups.filter(|_| members::may_remove_member(request, &view.inventory))?;
        let other =
            Box::pin(members::catch_up(&lookups.client, &*self.outlook, request, view, now))
                .await?;
        let verdict = Box::pin(lookups.controllers.judge(view, &other, now)).await;
        (verdict.decision == Decision::Deny).then(|| {
            deny_under_policies(
                &view.policies,
                request,
                Reason::InventoryUnavailable,
                members::NOT_CACHED,
            )
        })
    }

    /// Reserves what a request may hit. Returns its verdict with the other reservations, and those.
    async fn reserve(
        &self,
        view: &View,
        request: &Request,
        verdict: Verdict,
        now: jiff::Timestamp,
        deadline: Instant,
    ) -> (Verdict, Vec<Reservation>) {
        let Some(ledgers) = &self.ledgers else {
            return (verdict, Vec::new());
        };
        let admitted = JudgedRequest { instead: None, view, request, verdict: &verdict, now };
        if ledgers.is_uncontested_dry_run(admitted) {
            return (verdict, Vec::new());
        }
        let limit = deadline.saturating_duration_since(Instant::now());
        Box::pin(ledgers.admit_within(admitted, limit)).await
    }
}

/// Judges a request before any reservation. Adds to `view` what only the API server knows.
async fn first_verdict(
    request: &Request,
    lookups: Option<&ClusterLookups>,
    view: &mut View,
    now: jiff::Timestamp,
) -> Verdict {
    let warning = match lookups.filter(|_| request.object.is_none()) {
        Some(lookups) => Box::pin(lookups.data.add_departed(request, view, now)).await,
        None => None,
    };
    let started = Instant::now();
    let mut verdict = match lookups {
        Some(it) => it.controllers.judge(view, request, now).await,
        None => view.admit(request, now),
    };
    metrics().observe(Family::Decisions, &[], started.elapsed());
    if let Some(lookups) = lookups
        && let Some(completed) =
            Box::pin(harms::completed_view(&lookups.client, request, &verdict, view)).await
    {
        *view = completed;
        verdict = view.admit(request, now);
    }
    verdict.warnings.extend(warning.map(Advice::from));
    verdict
}

fn guard_removal(view: &View, request: &Request) -> Option<GuardRemoval> {
    GuardRemoval::of(Context::new(Occasion::Apply, &view.inventory, &view.policies), request)
}

/// Decides on one of firebreak's own objects.
fn own_verdict(request: &Request, views: &dyn ViewSource, now: jiff::Timestamp) -> Verdict {
    let view = views.view(now);
    let backups = views.beside();
    let context = Context {
        alongside: &backups.defaults_objects().collect::<Vec<_>>(),
        ..Context::new(Occasion::Apply, &view.inventory, &view.policies)
    };
    admit(context, request, now)
}

/// Returns the router for `POST /validate`.
pub fn validate_router(webhook: Arc<ValidatingWebhook>) -> Router {
    Router::new()
        .route("/validate", post(validate))
        .layer(DefaultBodyLimit::max(TRUNCATED_BODY_BYTES))
        .with_state(webhook)
}

async fn validate(
    State(webhook): State<Arc<ValidatingWebhook>>,
    TraceParent(trace_parent): TraceParent,
    Deadline(deadline): Deadline,
    lookups: Lookups,
    body: Result<Bytes, BytesRejection>,
) -> Response {
    let body = match body {
        Ok(body) => body,
        Err(rejection) => return error_response(rejection.status(), &rejection.body_text()),
    };
    match parse_review(&body) {
        // Judging takes microseconds of CPU, less than a handoff to a blocking thread would.
        Ok((uid, request)) => {
            let started = Instant::now();
            let lookups = lookups.as_ref().map(|it| &*it.0);
            let judging = pin!(webhook.verdict(&request, lookups, deadline));
            let (verdict, inputs) = deadline::scope(deadline, judging).await;
            let elapsed = started.elapsed();
            logging::log_verdict(&uid, &request, &verdict, elapsed);
            let trace_id = traces::trace_verdict((trace_parent, &uid, &request), &verdict, elapsed);
            metrics::record_verdict(&request, &verdict, elapsed, trace_id);
            let reply = reply(&review::verdict_response(uid, &verdict));
            if let Some(recorder) = &webhook.recorder {
                recorder.record(body.into(), verdict, inputs);
            }
            reply
        }
        Err(problem) => {
            metrics().count(Family::Refused, &["validate"]);
            match review::uid(&body) {
                Some(uid) => reply(&review::deny_unparsed(uid, &problem)),
                None => invalid_review(&problem),
            }
        }
    }
}
