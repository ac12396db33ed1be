//! Corrects the webhook's verdict on an object for what files show and a cluster does not, and the other way round.

use std::collections::{BTreeMap, BTreeSet};

use super::{ClusterIdentity, Finding};
use crate::base::advice::Advice;
use crate::base::request::Request;
use crate::chaos;
use crate::guard::judge::{Decision, Verdict};
use crate::guard::policy::Reason;
use crate::model::inventory::{Group, Inventory};

/// Whether a group of another world is a database that a cluster does not show as one.
pub(super) fn is_missing_from(cluster: &Inventory, group: &Group) -> bool {
    let mut others = cluster.groups_in(&group.namespace);
    group.database.is_some()
        && !others
            .any(|(_, other)| other.resource() == group.resource() && other.database.is_some())
}

/// Whether files declare a database that a cluster lacks, or that will have fewer members than it has there.
pub(crate) fn is_ahead_of(cluster: &Inventory, declared: &Group) -> bool {
    let is_larger = |other: &Group| {
        other.resource() == declared.resource()
            && other.unit == declared.unit
            && other.size > declared.size
    };
    is_missing_from(cluster, declared)
        || declared.database.is_some()
            && cluster.groups_in(&declared.namespace).any(|(_, other)| is_larger(other))
}

/// Returns the verdict in the world of the inputs, if it is worse for a database that only they have, or that they shrink.
/// A snapshot that is older than a database must not hide it.
pub(crate) fn with_declared(
    in_cluster: Verdict,
    mut own: Verdict,
    declared: &Inventory,
    cluster: &Inventory,
) -> Verdict {
    let is_ahead = |group| is_ahead_of(cluster, declared.group(group));
    let mut impacts = own.assessment.iter().flat_map(|assessed| &assessed.blast.impacts);
    let Some(impact) = impacts.find(|impact| is_ahead(impact.group)) else {
        return in_cluster;
    };
    let database = declared.group(impact.group);
    let mut violations = std::mem::take(&mut own.violations);
    violations.retain(|violation| violation.group.is_none_or(is_ahead));
    own.set_violations(violations);
    // That the cluster has no target for it is no finding, if the files bring one.
    let lacks_only_targets =
        in_cluster.assessment.iter().all(|assessed| assessed.blast.candidates.is_empty())
            && in_cluster.violations.iter().all(|violation| violation.reason == Reason::NoTarget);
    if own.decision <= in_cluster.decision && !lacks_only_targets {
        return in_cluster;
    }
    // The ids of these groups would mean others in the cluster.
    own.assessment.iter_mut().for_each(|assessed| assessed.blast.impacts.clear());
    own.violations.iter_mut().for_each(|violation| violation.group = None);
    own.warnings.push(
        format!(
            "the cluster lacks {database} as the files declare it, so it was judged by the files"
        )
        .into(),
    );
    own
}

/// Turns the denial of a NetworkPolicy that does not declare itself as chaos into warnings. Files show neither all
/// labels of the pods nor the other NetworkPolicies of a cluster, so no cut is certain.
pub(crate) fn only_warn_of_network_policy(verdict: &mut Verdict, request: &Request) {
    let is_ordinary = request.object.as_ref().is_some_and(|object| {
        object.is("networking.k8s.io", "NetworkPolicy") && !chaos::is_declared(object)
    });
    if is_ordinary && verdict.decision == Decision::Deny {
        verdict.decision = Decision::Warn;
        verdict.suggestion = None;
        for violation in verdict.violations.drain(..) {
            verdict.warnings.push(Advice::from(violation.message).and(violation.remedy));
        }
    }
}

/// Drops the verdicts on an object in the clusters that lack its targets, if another has them. A cluster that nothing
/// deploys counts only if no other has them.
pub(crate) fn keep_best_informed(clusters: &mut [(&ClusterIdentity, &mut Vec<Finding>)]) {
    if clusters.len() == 1 {
        return;
    }

    let all = clusters.iter().flat_map(|(_, findings)| findings.iter());
    let fully_judged: BTreeSet<_> =
        all.filter(|finding| !finding.is_unjudged()).map(Finding::place).collect();
    for finding in clusters.iter_mut().flat_map(|(_, findings)| findings.iter_mut()) {
        if finding.failing_gap().is_some() && fully_judged.contains(&finding.place()) {
            finding.verdict.gap = None;
        }
    }

    let mut best = BTreeMap::new();
    for (cluster, findings) in &*clusters {
        for finding in findings.iter() {
            let rank = (finding.verdict.lacks_pods(), cluster.is_manual);
            let known = best.entry(finding.place()).or_insert(rank);
            *known = rank.min(*known);
        }
    }

    for (cluster, findings) in clusters {
        findings.retain(|finding| {
            // An overlay may have made it worse for its own cluster.
            let subject = &finding.verdict.subject;
            let is_own_denial = finding.verdict.decision == Decision::Deny
                && !cluster.is_manual
                && cluster.is_specific(&subject.namespace, &subject.name);

            let rank = (finding.verdict.lacks_pods(), cluster.is_manual);
            is_own_denial || best.get(&finding.place()) == Some(&rank)
        });
    }
}
