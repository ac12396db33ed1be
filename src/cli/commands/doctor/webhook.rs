//! Checks that the API server calls the validating webhook, and trusts its certificate.

use jiff::SignedDuration;

use super::observation::{DryRun, Observation, Webhook};
use super::report::{Check, Finding, Status};
use crate::base::advice::{Advice, advice, command};
use crate::cli::inputs::webhook_state::CallFailure;
use crate::model::inventory::Inventory;
use crate::server::manifests::NAME;
use crate::server::manifests::entries::ENTRIES;
use crate::server::manifests::webhooks::DOMAIN;
use crate::server::process::webhook_configurations::restore_command;

/// A CA that expires sooner than this gets a warning.
const MIN_CA_VALIDITY: SignedDuration = SignedDuration::from_hours(30 * 24);
pub(super) fn reinstall() -> Advice {
    advice![
        "apply your installation again the way you made it: ",
        command!("helm upgrade RELEASE CHART --reuse-values"),
        " in its namespace, your own manifests, or a GitOps sync; after `helm uninstall`, install it again (docs/install.md)"
    ]
}
pub(super) const GET_CONFIGURATIONS: &str = "get validatingwebhookconfigurations";

pub(super) fn check(observed: &Observation, inventory: &Inventory) -> Vec<Finding> {
    if !observed.is_installed() {
        let missing = Check::Webhook
            .finding(Status::Problem, "firebreak is not installed: its CRDs are missing");
        return vec![
            missing.fix("check the kubeconfig context, or install firebreak as in docs/install.md"),
        ];
    }
    if observed.webhooks.as_ref().is_ok_and(Vec::is_empty) {
        let message =
            "the ValidatingWebhookConfiguration firebreak does not exist, so nothing is judged";
        return vec![Check::Webhook.finding(Status::Problem, message).fix(reinstall())];
    }
    if is_lifted(observed) {
        let lifted = Check::Webhook.finding(
            Status::Problem,
            "an administrator has lifted the webhooks, so nothing is judged",
        );
        let lifted = lifted.fix(advice![
            "once firebreak's pods are ready, an administrator runs ",
            restore_command()
        ]);
        return [lifted].into_iter().chain(replicas(observed, inventory)).collect();
    }
    let mut findings = vec![reachability(observed)];
    findings.extend(replicas(observed, inventory));
    match &observed.webhooks {
        Ok(webhooks) => {
            findings.extend(configuration(webhooks));
            findings.push(certificate(observed, webhooks));
        }
        Err(error) => {
            let message = "the webhook configuration and its CA could not be read";
            findings.push(Check::Certificate.not_verified(message, error, GET_CONFIGURATIONS));
        }
    }
    findings
}

fn is_lifted(observed: &Observation) -> bool {
    let configurations = [&observed.webhooks, &observed.deletion_webhooks, &observed.data_webhooks];
    configurations.into_iter().flatten().flatten().any(|webhook| webhook.is_lifted)
}

/// Returns the fix for an optional guard that has admitted a dry run.
pub(super) fn fix_guard(observed: &Observation) -> &'static str {
    if observed.policy_dry_run == DryRun::Denied && !is_lifted(observed) {
        "compare this configuration's caBundle with that of firebreak, and look for a stale cache in firebreak's log"
    } else {
        "resolve the finding on the webhook"
    }
}

fn reachability(observed: &Observation) -> Finding {
    match &observed.policy_dry_run {
        DryRun::Denied => Check::Webhook
            .finding(Status::Ok, "the webhook responds: it denied a dry run, as it must"),
        DryRun::DeniedByEarlierRelease => Check::Webhook
            .finding(
                Status::Problem,
                "the server is of an earlier release, which applies no built-in policy and has other defaults",
            )
            .fix(advice!["see what would change with ", command!("firebreak doctor --upgrade"), ", and then upgrade it as in docs/upgrading.md"]),
        DryRun::Admitted => Check::Webhook
            .finding(
                Status::Problem,
                "a dry run that the webhook must deny was admitted, so chaos may be admitted too",
            )
            .fix(advice![check_pods(observed), "; if they are ready, ", reinstall()]),
        DryRun::CallFailed(cause, error) => Check::Webhook
            .finding(
                Status::Problem,
                "the API server cannot call the webhook, so it rejects chaos and policies",
            )
            .details([error.clone()])
            .fix(fix_failed_call(observed, *cause)),
        DryRun::NotSent(error) => Check::Webhook.not_verified(
            "the dry run did not reach the webhook",
            error,
            "create blastradiuspolicies",
        ),
    }
}

fn check_pods(observed: &Observation) -> Advice {
    advice!["check the pods with ", command!("kubectl get pods --namespace {}", observed.namespace)]
}

fn fix_failed_call(observed: &Observation, cause: CallFailure) -> Advice {
    match cause {
        CallFailure::Certificate => fix_certificate(observed),
        CallFailure::MissingService => reinstall(),
        CallFailure::Connection => check_pods(observed).and(
            "if they are ready, let the API server reach their port 9443 (docs/install.md#managed-clusters)",
        ),
    }
}

fn fix_certificate(observed: &Observation) -> Advice {
    advice![
        "renew the certificate and set caBundle to its CA; if firebreak issues its own, see why it cannot in ",
        command!("kubectl logs deployment/firebreak --namespace {}", observed.namespace)
    ]
}

fn replicas(observed: &Observation, inventory: &Inventory) -> Option<Finding> {
    let mut groups = inventory.groups_in(&observed.namespace);
    let Some((_, group)) = groups
        .find(|(_, group)| group.kind == "Deployment" && group.name == NAME && group.size > 0)
    else {
        let is_silent = matches!(
            observed.policy_dry_run,
            DryRun::Admitted | DryRun::CallFailed(CallFailure::Connection, _)
        );
        return (is_silent && inventory.unavailable().is_none()).then(|| {
            Check::Webhook
                .finding(Status::Warning, "firebreak has no pod, so no policy is enforced")
                .fix(advice![
                    "an administrator runs ",
                    command!(
                        "kubectl scale deployment firebreak --namespace {} --replicas 2",
                        observed.namespace
                    ),
                    "; if no pod appears, describe that Deployment"
                ])
        });
    };
    let ready = group.members.iter().filter(|it| inventory.pod(**it).is_ready()).count();
    let message = format!("{ready} of {} replicas are ready", group.size);
    Some(if ready < usize::try_from(group.size).ok()? {
        Check::Webhook.finding(Status::Warning, message).fix(check_pods(observed))
    } else {
        Check::Webhook.finding(Status::Ok, message)
    })
}

/// Compares the webhooks with the shipped ones. Without match conditions, their names have a prefix.
fn configuration(webhooks: &[Webhook]) -> Option<Finding> {
    let mut differences = Vec::new();
    let mut status = Status::Warning;
    for entry in ENTRIES {
        let name = format!("{}.{DOMAIN}", entry.name);
        match webhooks.iter().find(|it| it.name.ends_with(&name)) {
            None => {
                status = if entry.closed { Status::Problem } else { status };
                differences.push(format!("{name} is missing"));
            }
            Some(found) if entry.closed && !found.fails_closed => {
                differences.push(format!("{name} admits everything while firebreak is down"));
            }
            Some(_) => {}
        }
    }
    (!differences.is_empty()).then(|| {
        Check::Webhook
            .finding(status, "the webhook configuration guards less than the shipped one")
            .details(differences)
            .fix(advice![reinstall(), "; the chart needs webhooks.failurePolicy=Fail"])
    })
}

fn certificate(observed: &Observation, webhooks: &[Webhook]) -> Finding {
    let bad = |status, message: String| {
        Check::Certificate.finding(status, message).fix(fix_certificate(observed))
    };
    let Some(expiry) = webhooks.iter().map(|it| it.ca_expiry).min().flatten() else {
        return bad(Status::Problem, "a webhook has no CA certificate in its caBundle".to_owned());
    };
    let date = expiry.strftime("%F");
    let remaining = expiry.duration_since(observed.now);
    match &observed.policy_dry_run {
        _ if remaining.is_negative() => bad(Status::Problem, format!("the CA expired on {date}")),
        DryRun::CallFailed(CallFailure::Certificate, _) => bad(
            Status::Problem,
            "the API server does not accept the serving certificate".to_owned(),
        ),
        _ if remaining < MIN_CA_VALIDITY => {
            bad(Status::Warning, format!("the CA expires on {date}"))
        }
        DryRun::Denied | DryRun::DeniedByEarlierRelease => Check::Certificate.finding(
            Status::Ok,
            format!("the API server accepts the serving certificate; its CA is valid until {date}"),
        ),
        DryRun::Admitted | DryRun::CallFailed(..) | DryRun::NotSent(_) => Check::Certificate
            .finding(
                Status::NotVerified,
                "only a response of the webhook shows that its certificate is valid",
            )
            .fix("resolve the finding above"),
    }
}

pub(super) fn check_deletions(observed: &Observation) -> Finding {
    let check = Check::Deletions;
    let unknown = "it is unknown whether pod deletions are judged";
    match (&observed.eviction_dry_run, &observed.deletion_webhooks) {
        (DryRun::Denied | DryRun::DeniedByEarlierRelease, _) => check.finding(
            Status::Ok,
            "deletions and evictions of pods are judged: the webhook denied a dry run of an eviction",
        ),
        (_, Err(error)) => check.not_verified(unknown, error, GET_CONFIGURATIONS),
        (_, Ok(webhooks)) if webhooks.is_empty() => check
            .finding(Status::Note, "deletions and evictions of pods are not judged")
            .fix("set the chart value webhooks.guardPods=true, or apply your manifests with manifests/guard-pods.yaml"),
        (DryRun::NotSent(error), Ok(_)) => check.not_verified(unknown, error, "create pods/eviction"),
        (DryRun::Admitted | DryRun::CallFailed(..), Ok(_)) => check
            .finding(Status::Problem, "firebreak-deletions exists, but the webhook did not deny a dry run of an eviction")
            .fix(fix_guard(observed)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn failed_call(cause: &str) -> DryRun {
        let error = format!("failed calling webhook \"policy.firebreak.dev\": {cause}");
        DryRun::classify(Some(error))
    }

    #[test]
    fn webhook_that_does_not_deny_the_dry_run_is_never_ok() {
        let mut observed = Observation::with([]);
        observed.assert_finds(Check::Webhook, Status::Ok, "responds");
        observed.policy_dry_run = DryRun::Admitted;
        observed.assert_finds(Check::Webhook, Status::Problem, "was admitted");
        observed.assert_finds(Check::Certificate, Status::NotVerified, "");
        observed.policy_dry_run = failed_call("i/o timeout");
        observed.assert_finds(Check::Webhook, Status::Problem, "port 9443");
        observed.policy_dry_run = DryRun::NotSent("forbidden".to_owned());
        observed.assert_finds(Check::Webhook, Status::NotVerified, "forbidden");
    }

    #[test]
    fn missing_installation_or_weakened_configuration_is_found() {
        let mut observed = Observation::with([]);
        observed.webhooks.as_mut().unwrap()[0].fails_closed = false;
        observed.assert_finds(Check::Webhook, Status::Warning, "admits everything");
        observed.webhooks.as_mut().unwrap().remove(0);
        observed.assert_finds(
            Check::Webhook,
            Status::Problem,
            "create.chaos.firebreak.dev is missing",
        );
        observed.webhooks = Ok(Vec::new());
        observed.assert_finds(Check::Webhook, Status::Problem, "does not exist");
        observed.served.clear();
        observed.assert_finds(Check::Webhook, Status::Problem, "not installed");
    }

    #[test]
    fn rejected_expiring_or_missing_certificate_is_found() {
        let mut observed = Observation::with([]);
        observed.now = "2029-12-20T00:00:00Z".parse().unwrap();
        observed.assert_finds(Check::Certificate, Status::Warning, "expires on 2030-01-01");
        observed.policy_dry_run = failed_call("x509: unknown authority");
        observed.assert_finds(Check::Certificate, Status::Problem, "does not accept");
        observed.now = "2030-01-02T00:00:00Z".parse().unwrap();
        observed.assert_finds(Check::Certificate, Status::Problem, "expired");
        observed.webhooks.as_mut().unwrap()[3].ca_expiry = None;
        observed.assert_finds(Check::Certificate, Status::Problem, "no CA certificate");
    }

    #[test]
    fn deletions_count_as_guarded_only_after_a_denial() {
        let mut observed = Observation::with([]);
        observed.assert_finds(Check::Deletions, Status::Note, "not judged");
        observed.deletion_webhooks = observed.webhooks.clone();
        observed.assert_finds(Check::Deletions, Status::Problem, "did not deny");
        observed.policy_dry_run = DryRun::DeniedByEarlierRelease;
        observed.assert_finds(Check::Webhook, Status::Problem, "earlier release");
        observed.eviction_dry_run = DryRun::Denied;
        observed.assert_finds(Check::Deletions, Status::Ok, "are judged");
    }
}
