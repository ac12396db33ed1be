//! Findings that are warnings unless a policy makes them limits: write stalls, lost dependencies,
//! and StatefulSets that are not recognized.

use super::database::{primary, quorum};
use super::stalls::write_stalls;
use crate::api::policy::Strictness;
use crate::api::policy::limits::Primary;
use crate::base::advice::{Advice, advice, command};
use crate::guard::policy::context::LimitContext;
use crate::guard::policy::{Policy, PolicyCase, PolicySet, Reason, Violation};
use crate::model::assessment::Health;
use crate::model::inventory::{Group, PodId, SoleWriter, Writer};

pub(super) fn stalls(context: &LimitContext<'_>) -> Vec<Violation> {
    let limits = context.policy.database_limits();
    if limits.is_none_or(|limits| limits.write_stalls == Some(Strictness::Warn)) {
        return Vec::new();
    }
    let mut stalls = write_stalls(context.case);
    stalls.retain(|stall| stall.is_certain && context.has(stall.group));
    if !stalls.is_empty() {
        // These already say that writes stop, and an Exemption from them accepts that.
        let outages = [primary(context), quorum(context)].concat();
        stalls.retain(|stall| outages.iter().all(|outage| outage.group != Some(stall.group)));
    }
    stalls
        .into_iter()
        .map(|stall| Violation {
            measured: "writes can stall".to_owned(),
            permitted: "no stall".to_owned(),
            message: stall.message,
            remedy: stall.remedy.into(),
            field: stall.field,
            group: Some(stall.group),
            ..context.violation(Reason::WritesCanStall, "database.writeStalls")
        })
        .collect()
}

pub(super) fn recognition(context: &LimitContext<'_>) -> Vec<Violation> {
    if !context.policy.limits.require_recognition {
        return Vec::new();
    }
    context
        .reached
        .iter()
        .filter(|reached| context.inventory().is_unrecognized(reached.impact.group))
        .map(|reached| Violation {
            measured: "not recognized".to_owned(),
            permitted: "recognized".to_owned(),
            message: unrecognized_message(reached.group),
            remedy: unrecognized_remedy(reached.group),
            group: Some(reached.impact.group),
            ..context.violation(Reason::WorkloadUnrecognized, "requireRecognition")
        })
        .collect()
}

fn unrecognized_message(group: &Group) -> String {
    format!("{group} has volumes but is not recognized, so no quorum is checked")
}

fn unrecognized_remedy(group: &Group) -> Advice {
    advice![
        "if it is a database, run ",
        command!("firebreak init profile {}/{}", group.namespace, group.name),
        "; only if it is not, annotate it with firebreak.dev/database=none"
    ]
}

/// Says that a policy with `primary: Never` checks only the quorum of a database, although one
/// member takes its writes.
fn sole_writer_warning(
    case: &PolicyCase<'_>,
    policies: &PolicySet,
    group: &Group,
) -> Option<String> {
    let database = group.database.as_ref().filter(|_| case.experiment.declared)?;
    let is_candidate = |pod: &PodId| case.blast.candidates.binary_search(pod).is_ok();
    let detail = match (database.replication.sole_writer?, &database.writer) {
        (SoleWriter::Routed, Writer::Any { .. }) => {
            let writers = database.routed_writers();
            let name = &case.inventory.pod(writers.iter().copied().find(is_candidate)?).name;
            let are = if writers.len() == 1 { "are" } else { "may be" };
            format!(
                "the experiment can hit {name}, to which the writes of {group} {are} sent, and interrupt them until they go to another member"
            )
        }
        (SoleWriter::Routed | SoleWriter::Unmarked, _) => {
            group.members.iter().find(|member| is_candidate(member))?;
            format!("the experiment can hit the primary of {group}, which no label marks")
        }
    };
    let forbids_primary = |policy: &Policy| {
        policy.primary_for(case.request) == Some(Primary::Never)
            && policy.protects.covers(group, &[], case.inventory)
    };
    policies
        .policies()
        .iter()
        .any(forbids_primary)
        .then(|| format!("{detail}; `primary: Never` protects only its quorum"))
}

/// Returns warnings about what an allowed verdict does not rule out, unless one of its violations
/// already reports it.
pub(crate) fn caveats(
    case: &PolicyCase<'_>,
    policies: &PolicySet,
    violations: &[Violation],
) -> Vec<Advice> {
    let is_reported = |code: Reason, group| {
        violations.iter().any(|found| found.reason == code && found.group == Some(group))
    };
    let mut warnings: Vec<Advice> = write_stalls(case)
        .into_iter()
        .filter(|stall| !is_reported(Reason::WritesCanStall, stall.group))
        .map(|stall| stall.message.into())
        .collect();
    warnings.extend(crate::guard::policy::ineffective::warning(case).map(Advice::from));
    if violations.iter().all(|found| found.reason != Reason::DependencyLost) {
        warnings.extend(super::dependencies::warnings(case).into_iter().map(Advice::from));
    }
    for id in case.blast.impacts.iter().map(|impact| impact.group) {
        let group = case.inventory.group(id);
        if let Some(database) = &group.database {
            let former = Health::of(case.inventory, group).and_then(Health::former_members);
            warnings.extend(former.map(|clause| Advice::from(format!("{group}: {clause}"))));
            warnings.extend(sole_writer_warning(case, policies, group).map(Advice::from));
            warnings.extend(
                database.assumptions().iter().map(|clause| {
                    Advice::from(format!("{group}: the verdict assumes that {clause}"))
                }),
            );
        } else if case.experiment.declared
            && case.inventory.is_unrecognized(id)
            && !is_reported(Reason::WorkloadUnrecognized, id)
        {
            warnings
                .push(Advice::from(unrecognized_message(group)).and(unrecognized_remedy(group)));
        }
    }
    warnings
}
