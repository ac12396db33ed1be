//! Judges the updates that give up a kept volume. They delete no object, but the driver then destroys the disk, or any
//! claim can take it.

use jiff::Timestamp;

use super::advice::{IF_DATA_MAY_GO, confirming_commands};
use super::confirmation::{CONFIRM, Confirmation};
use super::verdict::{REQUIRE, SECOND_PERSON};
use crate::api::policy::deletions::DeletionsSpec;
use crate::base::advice::{advice, command};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::guard::judge::{self, ImpactSummary, Verdict};
use crate::guard::policy::{PolicySet, Reason, Violation};
use crate::model::inventory::{FIRST_POLICY, Inventory};

fn is_retained(volume: &Object) -> bool {
    volume.value()["spec"]["persistentVolumeReclaimPolicy"] == "Retain"
}

/// Whether firebreak keeps a volume whose claim is gone. It may be reserved for a new one.
pub(super) fn is_kept_without_claim(volume: &Object) -> bool {
    let phase = &volume.value()["status"]["phase"];
    volume.is("", "PersistentVolume")
        && volume.annotation(FIRST_POLICY).is_some()
        && is_retained(volume)
        && volume.value()["spec"]["claimRef"].is_object()
        && (phase == "Released" || phase == "Available")
}

/// Returns `None` for any other request.
pub(super) fn judge(
    request: &Request,
    inventory: &Inventory,
    policies: &PolicySet,
    now: Timestamp,
) -> Option<Verdict> {
    let (old, new) = request.old_object.as_ref().zip(request.object.as_ref())?;
    if !is_kept_without_claim(old) {
        return None;
    }
    let claim = &old.value()["spec"]["claimRef"];
    let namespace = claim["namespace"].as_str().unwrap_or_default();
    let claim = claim["name"].as_str().unwrap_or_default();
    // `undelete` reserves it for another claim of the same namespace.
    let is_given_away = new.value()["spec"]["claimRef"]["namespace"] != namespace;
    if is_retained(new) && !is_given_away {
        return None;
    }
    let mut violations = Vec::new();
    // The database is gone, so only its namespace can show that a policy was not for it.
    for (policy, rule) in policies.deletion_policies() {
        if policy.protects.covers_namespace(inventory.namespace(namespace))
            && let Some(violation) = violation(request, new, claim, rule, now)
        {
            violations.push(Violation {
                policy: policy.name.clone(),
                exempted_by: policies.override_of_kept_data(namespace, rule, &request.user, now),
                enforcement: policy.deletion_enforcement(),
                ..violation
            });
        }
    }
    let effect = if is_retained(new) { "lets another claim overwrite" } else { "destroys" };
    let headline = format!("it {effect} the data of the deleted claim {namespace}/{claim}");
    let verdict = Verdict {
        headline: vec![ImpactSummary::from(headline.as_str())],
        ..Verdict::of(request, violations)
    };
    Some(Verdict { warnings: judge::violation_warnings(&verdict), ..verdict })
}

/// Returns what a rule misses in the confirmation of the volume of a claim.
fn violation(
    request: &Request,
    volume: &Object,
    claim: &str,
    rule: &DeletionsSpec,
    now: Timestamp,
) -> Option<Violation> {
    let confirmation = Confirmation::of_volume(volume);
    let lapse = confirmation.lapse(request, Some(rule.max_confirmation_age.0), now);
    let (limit, message) = if !confirmation.is_given {
        (REQUIRE, "the loss is not confirmed")
    } else if let Some(lapse) = &lapse {
        (REQUIRE, lapse.as_str())
    } else if rule.second_person && confirmation.people(&request.user).len() < 2 {
        (SECOND_PERSON, "two people must agree to the loss")
    } else {
        return None;
    };
    let value = volume.annotation(CONFIRM).unwrap_or(claim);
    Some(Violation {
        limit: limit.to_owned(),
        permitted: format!("{:?}", rule.require),
        message: message.to_owned(),
        remedy: advice![
            command!("firebreak backups --volumes"),
            " says whether that is the only copy"
        ]
        .next(confirming_commands(
            request,
            IF_DATA_MAY_GO,
            value,
            rule.second_person,
            lapse.is_some(),
        )),
        ..Violation::new(Reason::DeletionUnconfirmed)
    })
}
