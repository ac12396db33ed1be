//! Judges the updates that give up a kept volume. They delete no object, but the driver then destroys the disk, or any
//! claim can take it.

use jiff::Timestamp;

use super::advice::annotate;
use super::confirmation::{APPROVE, CONFIRM, Confirmation};
use super::verdict::{REQUIRE, SECOND_PERSON};
use crate::api::common::added::DeletionsSpec;
use crate::base::object::Object;
use crate::base::request::Request;
use crate::base::shell::shell_quote;
use crate::guard::judge::{self, ImpactSummary, Verdict};
use crate::guard::policy::{PolicySet, ReasonCode, Violation};
use crate::model::assessment::age_of;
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
    let freeing = Freeing { request, old, new, claim, now };
    let mut violations = Vec::new();
    // The database is gone, so only its namespace can show that a policy was not for it.
    for (policy, rule) in policies.deletion_policies() {
        if policy.protects.covers_namespace(inventory.namespace(namespace))
            && let Some(violation) = freeing.violation(rule)
        {
            violations.push(Violation {
                policy: policy.name.clone(),
                enforcement: policy.deletion_enforcement(),
                ..violation
            });
        }
    }
    let effect = if is_retained(new) { "lets another claim overwrite" } else { "destroys" };
    let headline = format!(
        "it {effect} the data of the deleted claim {namespace}/{claim}; `firebreak backups --volumes` says whether that is the only copy"
    );
    let verdict = Verdict {
        headline: vec![ImpactSummary::from(headline.as_str())],
        ..Verdict::of(request, violations)
    };
    Some(Verdict { warnings: judge::violation_warnings(&verdict), ..verdict })
}

struct Freeing<'f> {
    request: &'f Request,
    old: &'f Object,
    new: &'f Object,
    claim: &'f str,
    now: Timestamp,
}

impl Freeing<'_> {
    fn violation(&self, rule: &DeletionsSpec) -> Option<Violation> {
        let confirmation = Confirmation::of_volume(self.new);
        let value = self.new.annotation(CONFIRM).unwrap_or(self.claim);
        let annotation = shell_quote(&format!("{CONFIRM}={value}"));
        let confirm = if rule.second_person {
            format!(
                "if the data may be lost, two people must agree: the sender of the request counts as one, and each other runs\n  {}",
                annotate(self.request, &format!("{annotation} {APPROVE}=true"))
            )
        } else {
            format!(
                "if the data may be lost, confirm that and retry\n  {}",
                annotate(self.request, &annotation)
            )
        };
        let (limit, message, remedy) = if !confirmation.is_given {
            (REQUIRE, "the loss is not confirmed", confirm)
        } else if self.has_lapsed(&confirmation, rule) {
            let removal = annotate(self.request, &format!("{CONFIRM}-"));
            (
                REQUIRE,
                "the confirmation has lapsed",
                format!("first remove the old confirmation\n  {removal}\n{confirm}"),
            )
        } else if rule.second_person && confirmation.people(&self.request.user).len() < 2 {
            (SECOND_PERSON, "two people must agree to the loss", confirm)
        } else {
            return None;
        };
        Some(Violation {
            limit: limit.to_owned(),
            permitted: format!("{:?}", rule.require),
            message: message.to_owned(),
            remedy,
            ..Violation::new(ReasonCode::DeletionUnconfirmed)
        })
    }

    fn has_lapsed(&self, confirmation: &Confirmation, rule: &DeletionsSpec) -> bool {
        let Some(limit) = rule.max_confirmation_age else { return false };
        let is_in_request = self.new.annotation(CONFIRM) != self.old.annotation(CONFIRM);
        !is_in_request
            && confirmation.time.is_none_or(|time| age_of(time, self.now) > Some(limit.0))
    }
}
