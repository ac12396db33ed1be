//! Checks the author of an experiment again when a run would hit another team's pods. The webhook did so
//! only if teams were isolated when the experiment was written, and permissions may have been withdrawn.

use std::time::Duration;

use tokio::time::Instant;

use super::Scheduler;
use crate::admit::access::of_new_experiment;
use crate::admit::reach::{foreign_namespace, unwilling_namespace};
use crate::admit::view::View;
use crate::api::experiment::status::{CheckOutcome, RunPhase};
use crate::base::gitops;
use crate::base::identity::{self, AUTHOR};
use crate::base::object::Object;
use crate::base::request::User;
use crate::cluster::k8s::stored_runs::{LoadedRun, firebreak_ref, list_all};
use crate::guard::policy::consent_remedy;
use crate::model::inventory::TRUSTED_NAMESPACES;
use crate::run::observed::{Check, TargetingErrorReason};
use crate::run::sanctioned::KIND;
use crate::run::suite;
use crate::server::webhook::recognition::Authorizer;

const REVIEW_TIMEOUT: Duration = Duration::from_secs(10);

impl Scheduler {
    /// Returns a failed check if a run that has just started leaves its namespace without the right to.
    pub(super) async fn check_author(&self, loaded: &LoadedRun, view: &View) -> Option<Check> {
        let status = &loaded.run.status;
        let is_starting = status.phase == RunPhase::Preflight && status.checks.is_empty();
        let policies = &view.policies;
        (is_starting && (policies.isolates_teams() || policies.requires_consent())).then_some(())?;
        let frozen = loaded.stored.frozen_object().ok()?;
        let denied = |seen| Check {
            name: TargetingErrorReason::Denied.name().to_owned(),
            result: CheckOutcome::Bad,
            seen,
        };
        let own = &loaded.run.namespace;
        if let Some(target) = unwilling_namespace(&frozen, policies, &view.inventory) {
            let remedy = consent_remedy(target, own);
            return Some(denied(format!(
                "namespace {target} has not consented to this experiment; {remedy}"
            )));
        }
        let foreign = foreign_namespace(&frozen, view, (self.now)())?;
        let needs_person = policies.lacks_consent(&foreign, own, &view.inventory);
        let problem = self.authorize(&frozen, needs_person).await.err()?;
        Some(denied(format!(
            "the run can hit namespace {foreign}, which is isolated, and {problem}; a user who may inject the fault \
             there must change the experiment's spec, or the owner of {foreign} must add {own} to its annotation {TRUSTED_NAMESPACES}"
        )))
    }

    async fn authorize(&self, frozen: &Object, needs_person: bool) -> Result<(), String> {
        let author = self.author_of(frozen).await?;
        if needs_person && gitops::is_controller(&author.name) {
            return Err(
                "its author is a GitOps controller, whose permissions prove nothing".to_owned()
            );
        }
        let requirements = of_new_experiment(frozen);
        let permissions = requirements.iter().flat_map(|required| &required.any_of).collect();
        let authorizer = Authorizer::new(self.client.client());
        let decisions =
            authorizer.decide(&author, permissions, Instant::now() + REVIEW_TIMEOUT).await;
        let is_granted = |permission| decisions.get(permission) == Some(&Ok(true));
        let unmet = requirements.iter().find(|required| !required.any_of.iter().any(is_granted));
        let Some(permission) = unmet.and_then(|required| required.any_of.first()) else {
            return Ok(());
        };
        let name = &author.name;
        Err(match decisions.get(permission) {
            Some(Err(error)) => {
                format!("it is unknown whether its author {name} may {permission}: {error}")
            }
            Some(Ok(_)) | None => format!("its author {name} may not {permission}"),
        })
    }

    /// Returns the recorded author. The groups of a suite's author are only on the suite.
    async fn author_of(&self, frozen: &Object) -> Result<User, String> {
        let unknown = |error| format!("its author is unknown: {error}");
        let reference = frozen.reference();
        let reference = firebreak_ref(KIND, &reference.namespace, &reference.name);
        let experiment = self.client.get(&reference).await.map_err(unknown)?;
        let experiment = experiment.ok_or("its experiment is gone")?;
        let suites = match suite::owner_of(&experiment) {
            Some(_) => list_all(&self.client, suite::KIND).await.map_err(unknown)?,
            None => Vec::new(),
        };
        let suite = suites.iter().find(|suite| {
            suite.uid() == suite::owner_of(&experiment)
                && suite.annotation(AUTHOR) == experiment.annotation(AUTHOR)
        });
        identity::author(suite.unwrap_or(&experiment))
            .ok_or_else(|| "its author was not recorded".to_owned())
    }
}
