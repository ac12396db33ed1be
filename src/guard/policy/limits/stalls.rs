//! Describes the databases whose writes an experiment can stall.

use crate::chaos::FaultTarget;
use crate::guard::blast::{self, Stall, StallCause};
use crate::guard::policy::PolicyCase;
use crate::guard::policy::violation::quantity;
use crate::model::inventory::{GroupId, PodId, SYNCHRONOUS};

/// A database whose writes can stall, in the words of a verdict.
pub(crate) struct WriteStall {
    pub(crate) group: GroupId,
    pub(crate) message: String,
    pub(crate) remedy: String,
    /// The field of the chaos object to change.
    pub(crate) field: String,
    /// False if it depends on settings that are not visible, or on whether the network plugin cuts
    /// established connections. That is no ground for a denial.
    pub(crate) is_certain: bool,
}

/// Returns the stalls of a case, at most one for each database.
pub(crate) fn write_stalls(case: &PolicyCase<'_>) -> Vec<WriteStall> {
    blast::stalls(case.experiment, case.blast, case.inventory)
        .into_iter()
        .filter_map(|stall| describe(stall, case))
        .collect()
}

fn describe(stall: Stall, case: &PolicyCase<'_>) -> Option<WriteStall> {
    let group = case.inventory.group(stall.group);
    let is_guess = group.database.as_ref()?.replication.is_guess;
    let fault = case.experiment.faults.get(stall.fault)?;
    let name = |pod: PodId| &case.inventory.pod(pod).name;
    let detail = match stall.cause {
        StallCause::Primary(pod) => format!(
            "{} may be the primary, and commits nothing while it is cut off or frozen",
            name(pod)
        ),
        StallCause::Standby(pod) => format!(
            "{} may be a synchronous standby, and commits wait for one that is cut off or frozen",
            name(pod)
        ),
        StallCause::Peer(pod) => format!(
            "if {} is cut off or frozen, commits wait until the other members evict it",
            name(pod)
        ),
        StallCause::TooFew { left, needs } => format!(
            "commits wait for {}, and {left} would respond in the worst case",
            quantity(needs, "standby")
        ),
    };
    let message = if is_guess {
        format!(
            "writes to {group} can stall if its replication is synchronous; declare the mode with the annotation {SYNCHRONOUS}"
        )
    } else {
        format!("writes to {group} can stall: {detail}")
    };
    let instead = match (stall.cause, &fault.aim) {
        (_, FaultTarget::Nodes(_)) => "drain the node instead",
        (StallCause::TooFew { .. }, _) => "leave enough standbys connected",
        _ => "kill the pod instead, which closes its connections",
    };
    Some(WriteStall {
        group: stall.group,
        message,
        remedy: format!("{instead}, or create an Exemption that permits WritesCanStall"),
        field: fault.field.clone(),
        is_certain: !is_guess && !matches!(fault.aim, FaultTarget::Isolation(_)),
    })
}
