//! Checks that the API server confines firebreak's ServiceAccount, by dry runs of writes that RBAC
//! allows and the ValidatingAdmissionPolicy denies.

use k8s_openapi::api::admissionregistration::v1::ValidatingWebhookConfiguration;
use k8s_openapi::api::core::v1::Secret;
use kube::api::{Patch, PatchParams};
use kube::{Api, Client};
use serde_json::json;

use super::observation::Observation;
use super::observe::{dry_run, send};
use super::report::{Check, Finding, Status};
use super::webhook::reinstall;
use crate::admit::ping::DRY_RUN_NAME;
use crate::base::advice::advice;
use crate::server::manifests::NAME;

const DENIED_BY: &str = "ValidatingAdmissionPolicy 'firebreak-confinement'";

/// Returns whether the policy denies a write of `account`, and none is admitted. One write is not
/// enough, because an installation may lack the RBAC permission for it.
pub(super) async fn is_confined(account: &Client, namespace: &str) -> Result<bool, String> {
    let configurations: Api<ValidatingWebhookConfiguration> = Api::all(account.clone());
    let label = Patch::Merge(json!({"metadata": {"labels": {DRY_RUN_NAME: "true"}}}));
    let params = PatchParams::default().dry_run();
    let labelled = send(configurations.patch(NAME, &params, &label)).await;
    let secrets: Api<Secret> = Api::namespaced(account.clone(), namespace);
    let mut secret = Secret::default();
    secret.metadata.name = Some(DRY_RUN_NAME.to_owned());
    let created = send(secrets.create(&dry_run(), &secret)).await;
    let (Err(first), Err(second)) = (labelled, created) else {
        return Ok(false);
    };
    let is_denied = first.contains(DENIED_BY) || second.contains(DENIED_BY);
    is_denied.then_some(true).ok_or(first)
}

pub(super) fn check(observed: &Observation) -> Finding {
    let check = Check::Confinement;
    match &observed.is_confined {
        Ok(true) => check.finding(
            Status::Ok,
            "the API server limits what firebreak's ServiceAccount may write",
        ),
        Ok(false) => check
            .finding(
                Status::Problem,
                "firebreak's ServiceAccount is not confined, so its token can give full control of the cluster",
            )
            .fix(advice!["on Kubernetes 1.30 or later, which firebreak needs, ", reinstall()]),
        Err(error) => {
            let mut finding = check.not_verified(
                "no dry run has confirmed that firebreak's ServiceAccount is confined",
                error,
                "impersonate firebreak's ServiceAccount",
            );
            // As for stops, a user who lacks only impersonation gets exit code 0.
            if observed.granted.is_ok() {
                finding.status = Status::Note;
            }
            finding
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn confinement_is_ok_only_after_a_denied_dry_run() {
        let mut observed = Observation::with([]);
        for (is_confined, status, text) in [
            (Ok(true), Status::Ok, "limits"),
            (Ok(false), Status::Problem, "Kubernetes 1.30"),
            (Err("forbidden".to_owned()), Status::Note, "impersonate"),
        ] {
            observed.is_confined = is_confined;
            observed.assert_finds(Check::Confinement, status, text);
        }
    }
}
