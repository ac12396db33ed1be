//! The runs of a live cluster, and the user who acts on them.

use anyhow::Context as _;
use k8s_openapi::api::authentication::v1::SelfSubjectReview;
use kube::api::{Patch, PostParams};
use kube::{Api, Client};
use serde_json::Value;

use super::lookup::{NamespacedName, has_status, list_visible, with_timeout};
use crate::api::experiment::ExperimentRun;
use crate::api::experiment::status::RunPhase;
use crate::cluster::k8s::dynamic::patch_params;

/// Applies a merge patch to a run and returns the updated run.
pub(crate) async fn patch_run(
    client: &Client,
    run: &NamespacedName,
    body: Value,
) -> anyhow::Result<ExperimentRun> {
    let runs: Api<ExperimentRun> = Api::namespaced(client.clone(), &run.namespace);
    let patch = Patch::Merge(body);
    let patched = with_timeout(runs.patch(&run.name, &patch_params(), &patch)).await;
    let is_missing = |error: &anyhow::Error| has_status(error, &[404]);
    if !patched.as_ref().is_err_and(is_missing) {
        return patched;
    }
    Err(run.not_found("run", unfinished_runs(client, &run.namespace).await?))
}

/// Lists the unfinished runs that the user can see.
pub(crate) async fn unfinished_runs(
    client: &Client,
    namespace: &str,
) -> anyhow::Result<Vec<NamespacedName>> {
    let existing: Vec<ExperimentRun> = list_visible(client, namespace).await?;
    let unfinished = existing.iter().filter(|it| !is_finished(it));
    Ok(unfinished.map(NamespacedName::from_object).collect())
}

pub(crate) fn is_finished(run: &ExperimentRun) -> bool {
    let status = run.status.as_ref();
    status.is_some_and(|it| it.phase == RunPhase::Closed)
}

/// Returns the current user name from a SelfSubjectReview.
pub(crate) async fn whoami(client: Client) -> anyhow::Result<String> {
    let reviews: Api<SelfSubjectReview> = Api::all(client);
    let request = SelfSubjectReview::default();
    let review = with_timeout(reviews.create(&PostParams::default(), &request)).await;
    let review = review.context("failed to determine your user name; specify --by")?;
    let user = review.status.and_then(|it| it.user_info);
    let name = user.and_then(|it| it.username);
    name.context("failed to determine your user name; specify --by")
}
