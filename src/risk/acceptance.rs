//! Marks the findings that a user has accepted.

use std::collections::BTreeMap;

use jiff::Timestamp;

use super::Reason;
use super::finding::{Finding, Findings};
use crate::guard::policy::accepted_risks::annotated;
pub(crate) use crate::guard::policy::accepted_risks::{Acceptance, AcceptedRisk, is_accepted};
use crate::model::inventory::{ACCEPT_RISK, Group, Inventory};

impl AcceptedRisk {
    /// Accepts a finding of a database, if it is one of those meant.
    pub(crate) fn apply(
        &self,
        finding: &mut Finding,
        group: &Group,
        inventory: &Inventory,
        now: Timestamp,
    ) {
        if finding.reason != self.finding && finding.accepted_with != Some(self.finding)
            || finding.accepted.is_some()
            || !self.covers(group, inventory)
        {
            return;
        }
        if now < self.acceptance.until {
            finding.accepted = Some(self.acceptance.clone());
        } else {
            finding.evidence.push(format!("its acceptance expired at {}", self.acceptance.until));
        }
    }
}

pub(super) fn accept(
    findings: &mut Findings,
    own: &BTreeMap<String, String>,
    group: &Group,
    inventory: &Inventory,
    now: Timestamp,
) {
    for risk in annotated(own, group, inventory) {
        match risk {
            Err(problem) => findings
                .add(Reason::AcceptanceInvalid, problem)
                .fix(format!("write it as `{ACCEPT_RISK}REASON: YYYY-MM-DD why it is acceptable`")),
            Ok(risk) => {
                for finding in findings.by_reason.values_mut() {
                    risk.apply(finding, group, inventory, now);
                }
            }
        }
    }
}
