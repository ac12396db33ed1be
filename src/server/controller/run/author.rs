//! Checks the author of an experiment again before each run, whatever the policies say. Permissions may have been
//! withdrawn since admission, and releases up to 0.6.0 checked those for a fault only under some policies.

use std::time::Duration;

use jiff::Timestamp;
use tokio::time::Instant;

use super::Scheduler;
use super::sanction::matches_frozen;
use crate::admit::access::of_experiment;
use crate::admit::reach::{foreign_namespace, namespace_without_consent, unwilling_namespace};
use crate::admit::view::View;
use crate::api::experiment::status::{CheckOutcome, RunPhase};
use crate::base::gitops;
use crate::base::identity::{self, AUTHOR, EXTERNAL_IDENTITY};
use crate::base::object::{Object, ObjectRef};
use crate::base::request::User;
use crate::cluster::k8s::dynamic::{ApiError, DynamicClient};
use crate::cluster::k8s::stored_runs::{LoadedRun, firebreak_ref, list_all};
use crate::guard::policy::consent_remedy;
use crate::run::observed::{Check, TargetingErrorReason};
use crate::run::sanctioned::KIND;
use crate::run::suite;
use crate::server::webhook::recognition::Authorizer;

const REVIEW_TIMEOUT: Duration = Duration::from_secs(10);

/// Changing the spec makes a user the author, and has the webhook check that user.
const REMEDY: &str =
    "a user who may do what the experiment does must change its spec, or that of its suite";

impl Scheduler {
    /// Returns a check that keeps a run from starting, unless its author may do all that it does. This precedes the
    /// first probe, which already acts for the author.
    pub(super) async fn check_author(&self, loaded: &LoadedRun, view: &View) -> Option<Check> {
        let run = &loaded.run;
        let awaits_approval = run.unapproved && !run.spec.dry_run;
        if run.status.phase != RunPhase::Pending || !run.held || awaits_approval {
            return None;
        }

        let (result, seen) = match self.denial_of_run(loaded, view).await {
            Ok(denial) => (CheckOutcome::Bad, denial?),
            Err(error) => {
                let run = loaded.stored.object.reference();
                tracing::warn!(%run, %error, "failed to check the author of an ExperimentRun; it waits");
                (CheckOutcome::Unknown, format!("its author was not checked: {error}"))
            }
        };
        Some(Check { name: TargetingErrorReason::Denied.name().to_owned(), result, seen })
    }

    async fn denial_of_run(
        &self,
        loaded: &LoadedRun,
        view: &View,
    ) -> Result<Option<String>, ApiError> {
        // The author of another spec does not answer for this one. The next reconcile closes the run.
        let experiment = self
            .experiment_of(loaded)
            .await?
            .ok_or_else(|| ApiError::Unavailable("its experiment has changed".to_owned()))?;

        let suites = self.suites_for(&experiment).await?;
        let authorizer = Authorizer::new(self.client.client());
        denial(&experiment, &suites, view, &authorizer, (self.now)()).await
    }

    /// Returns the stored experiment of a run, if that still has the run's spec.
    pub(super) async fn experiment_of(
        &self,
        loaded: &LoadedRun,
    ) -> Result<Option<Object>, ApiError> {
        let reference = firebreak_ref(KIND, &loaded.run.namespace, &loaded.run.spec.experiment);
        let stored = self.client.get(&reference).await?;
        Ok(stored.filter(|experiment| matches_frozen(experiment, &loaded.stored)))
    }

    /// Returns all suites, if one of them owns the experiment.
    async fn suites_for(&self, experiment: &Object) -> Result<Vec<Object>, ApiError> {
        match suite::owner_of(experiment) {
            Some(_) => list_all(&self.client, suite::KIND).await,
            None => Ok(Vec::new()),
        }
    }

    /// Says which permission the author of an experiment lacks for it, if any.
    pub(super) async fn lacking_permission(
        &self,
        experiment: &Object,
        view: &View,
    ) -> Result<Option<String>, ApiError> {
        let suites = self.suites_for(experiment).await?;
        let Some(author) = author_of(experiment, &suites) else {
            return Ok(Some("its author was not recorded".to_owned()));
        };
        missing_permission(experiment, &author, view, &Authorizer::new(self.client.client())).await
    }
}

/// Returns the stored experiments whose runs are skipped because of their authors or for lack of consent, each with the
/// reason and its remedy. The client must be allowed to list experiments and suites, and to create SubjectAccessReviews.
pub(crate) async fn unauthorized_experiments(
    client: &DynamicClient,
    view: &View,
    now: Timestamp,
) -> Result<Vec<(ObjectRef, String)>, ApiError> {
    let experiments = list_all(client, KIND).await?;
    let suites = list_all(client, suite::KIND).await?;
    let authorizer = Authorizer::new(client.client());

    let mut unauthorized = Vec::new();
    for experiment in &experiments {
        if let Some(reason) = denial(experiment, &suites, view, &authorizer, now).await? {
            unauthorized.push((experiment.reference().clone(), reason));
        }
    }
    Ok(unauthorized)
}

/// Returns why firebreak must not run an experiment for its author.
async fn denial(
    experiment: &Object,
    suites: &[Object],
    view: &View,
    authorizer: &Authorizer,
    now: Timestamp,
) -> Result<Option<String>, ApiError> {
    // Consent is in the annotations of namespaces, so without those it would seem to be missing.
    let own = &experiment.reference().namespace;
    let unconsenting = namespace_without_consent(experiment, view);
    if let (Some(_), Some(cause)) = (unconsenting, view.inventory.unavailable()) {
        return Err(ApiError::Unavailable(cause.to_owned()));
    }

    if let Some(target) = unwilling_namespace(experiment, &view.policies, &view.inventory) {
        let remedy = consent_remedy(target, own);
        return Ok(Some(format!(
            "namespace {target} has not consented to this experiment; {remedy}"
        )));
    }

    let Some(author) = author_of(experiment, suites) else {
        return Ok(Some(format!("its author was not recorded; {REMEDY}")));
    };

    let isolated = foreign_namespace(experiment, view, now);
    if gitops::is_controller(&author.name) {
        let demands_consent =
            |target: &&str| view.policies.lacks_consent(target, own, &view.inventory);
        if let Some(target) = unconsenting.or(isolated.as_deref().filter(demands_consent)) {
            return Ok(Some(format!(
                "its author is a GitOps controller, whose permissions prove nothing, and namespace {target} has not consented to it; {}",
                consent_remedy(target, own)
            )));
        }
    }

    // Only admission could see all permissions of such an author. That is enough where the experiment is welcome.
    let is_external = author.groups.iter().any(|group| group == EXTERNAL_IDENTITY);
    if is_external && unconsenting.is_none() && isolated.is_none() {
        return Ok(None);
    }

    let missing = missing_permission(experiment, &author, view, authorizer).await?;
    Ok(missing.map(|missing| format!("{missing}; {REMEDY}")))
}

async fn missing_permission(
    experiment: &Object,
    author: &User,
    view: &View,
    authorizer: &Authorizer,
) -> Result<Option<String>, ApiError> {
    let own = &experiment.reference().namespace;
    let requirements = of_experiment(experiment, own, Some(&view.inventory));
    let permissions = requirements.iter().flat_map(|required| &required.any_of).collect();
    let decisions = authorizer.decide(author, permissions, Instant::now() + REVIEW_TIMEOUT).await;

    if let Some(error) = decisions.values().find_map(|decision| decision.as_ref().err()) {
        return Err(ApiError::Unavailable(format!("a SubjectAccessReview failed: {error}")));
    }

    let is_granted = |permission| decisions.get(permission) == Some(&Ok(true));
    let unmet = requirements.iter().find(|required| !required.any_of.iter().any(is_granted));
    let permission = unmet.and_then(|required| required.any_of.first());
    Ok(permission.map(|permission| format!("its author {} may not {permission}", author.name)))
}

/// Returns the recorded author. The groups of a suite's author are only on the suite.
fn author_of(experiment: &Object, suites: &[Object]) -> Option<User> {
    let suite = suites.iter().find(|suite| {
        suite.uid() == suite::owner_of(experiment)
            && suite.annotation(AUTHOR) == experiment.annotation(AUTHOR)
    });
    identity::author(suite.unwrap_or(experiment))
}
