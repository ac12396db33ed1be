//! Compares the members with their state when the targets were selected. The same comparison is
//! used before, during and after the fault.

use super::transition::Transition;
use crate::api::experiment::status::{MemberStatus, PinnedPod};
use crate::chaos::run_job::REPLICA_CLUSTER_ANNOTATION;
use crate::run::observed::{Member, RunSubject};

/// Returns the pinned pods.
pub(super) fn targets<'r>(transition: &Transition<'r>) -> impl Iterator<Item = &'r PinnedPod> {
    transition.run.status.pinned.iter().flatten()
}

/// Whether a recorded member is a target.
pub(super) fn is_target(transition: &Transition<'_>, recorded: &MemberStatus) -> bool {
    targets(transition).any(|pod| pod.uid == recorded.uid)
}

/// Returns the targets that the API server shows as hit. A report by the chaos tool alone is not
/// evidence.
pub(super) fn hit_targets(transition: &Transition<'_>) -> Vec<String> {
    let Some(subject) = transition.subject() else {
        return Vec::new();
    };
    let before = transition.run.status.before.iter();
    let hit =
        before.filter(|recorded| is_target(transition, recorded) && is_hit(subject, recorded));
    hit.map(|recorded| recorded.name.clone()).collect()
}

/// Returns the members that have changed, including those that only a chaos tool reports as
/// failing.
pub(super) fn changed_members<'r>(
    transition: &Transition<'r>,
    subject: &RunSubject,
) -> Vec<&'r MemberStatus> {
    let fails = |recorded: &MemberStatus| {
        let now = subject.member(&recorded.namespace, &recorded.name);
        recorded.ready && now.is_some_and(|now| now.hidden)
    };
    let before = transition.run.status.before.iter();
    let changed = before.filter(|recorded| is_hit(subject, recorded) || fails(recorded));
    changed.collect()
}

/// Whether a member is gone, was replaced, has restarted, or no longer reports itself as ready.
fn is_hit(subject: &RunSubject, recorded: &MemberStatus) -> bool {
    let now = subject.member(&recorded.namespace, &recorded.name);
    now.is_none_or(|now| {
        let unready = recorded.ready && !now.ready && !now.hidden;
        recorded.uid != now.uid || now.restarts > recorded.restarts || unready
    })
}

/// Describes the first member that has changed since the targets were selected. Non-targets count
/// too, because their changes would be attributed to the fault.
pub(super) fn drift(transition: &Transition<'_>, subject: &RunSubject) -> Option<String> {
    let target_drift = |pod: &PinnedPod| match subject.member(&pod.namespace, &pod.name) {
        None => Some(format!("{} no longer exists", pod.name)),
        Some(it) if it.uid != pod.uid => Some(format!("{} was replaced", pod.name)),
        Some(it) if it.primary && !pod.primary => Some(format!("{} became the primary", pod.name)),
        Some(_) => None,
    };
    targets(transition).find_map(target_drift).or_else(|| {
        let changed = changed_members(transition, subject);
        let first = changed.first()?;
        Some(format!("{} changed after the targets were selected", first.name))
    })
}

/// Describes a target that has become the primary since it was selected. The fault may keep it from
/// being ready, and then it is only the probable primary.
pub(super) fn promoted_target(transition: &Transition<'_>, subject: &RunSubject) -> Option<String> {
    let was_replica =
        |it: &&Member| targets(transition).any(|pod| pod.uid == it.uid && !pod.primary);
    subject.members.iter().filter(was_replica).find_map(|it| {
        if subject.has_primary && it.primary {
            return Some(format!("{} became the primary", it.name));
        }
        let is_probable = subject.probable_primary.as_ref() == Some(&it.name);
        is_probable.then(|| format!("{} may have become the primary", it.name))
    })
}

/// Says so if a region drill ends with its replica cluster as the primary.
pub(super) fn failover_left_in_place(transition: &Transition<'_>) -> Option<String> {
    let job = &transition.run.status.chaos_object.as_ref()?.object;
    let replica = job["metadata"]["annotations"][REPLICA_CLUSTER_ANNOTATION].as_str()?;
    let primary = transition.subject()?.members.iter().find(|member| member.primary)?;
    targets(transition).all(|target| target.name != primary.name)
        .then(|| format!("{replica} is STILL THE PRIMARY; to switch back, see docs/guides/region-drills.md#after-an-abort"))
}

/// Whether all pinned pods are gone, by UID. False if the status no longer lists them.
pub(super) fn targets_are_gone(transition: &Transition<'_>) -> bool {
    let has_targets = targets(transition).next().is_some();
    transition.subject().filter(|_| has_targets).is_some_and(|subject| {
        let mut members = subject.members.iter();
        members.all(|it| targets(transition).all(|pod| pod.uid != it.uid))
    })
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{observed, run};
    use super::*;
    use crate::run::observed::{Member, Observation};

    #[test]
    fn replaced_target_is_reported_as_drift() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let mut observed = observed(Observation::Seen(false));
        if let Observation::Seen(subject) = &mut observed.subject {
            subject.members[0].uid = "uid-2".to_owned();
        }
        let transition = Transition::new(&run, &observed, Timestamp::UNIX_EPOCH);
        let message = transition.subject().and_then(|it| drift(&transition, it));
        assert_eq!(message.as_deref(), Some("pg-1 was replaced"));
    }

    #[test]
    fn restarted_or_unready_target_counts_as_hit() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let mut observed = observed(Observation::Seen(false));
        let recorded = observed.subject.value().unwrap().members[0].clone();
        let restarted = Member { restarts: 1, ..recorded.clone() };
        let unready = Member { ready: false, ..recorded.clone() };
        // Only a chaos tool reports this one as failing.
        let hidden = Member { hidden: true, ..unready.clone() };
        let hits = [recorded, restarted, unready, hidden].map(|member| {
            if let Observation::Seen(subject) = &mut observed.subject {
                subject.members = vec![member];
            }
            let transition = Transition::new(&run, &observed, Timestamp::UNIX_EPOCH);
            hit_targets(&transition).len()
        });
        assert_eq!(hits, [0, 1, 1, 0]);
    }
}
