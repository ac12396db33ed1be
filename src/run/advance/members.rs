//! Compares the members with their state when the targets were selected. The same comparison is
//! used before, during and after the fault.

use super::turn::Turn;
use crate::run::observed::Subject;
use crate::run::spec::status::{MemberStatus, PinnedPod};

/// Returns the pinned pods.
pub(super) fn targets<'r>(turn: &Turn<'r>) -> impl Iterator<Item = &'r PinnedPod> {
    turn.run.status.pinned.iter().flatten()
}

/// Whether a recorded member is a target.
pub(super) fn is_target(turn: &Turn<'_>, was: &MemberStatus) -> bool {
    targets(turn).any(|pod| pod.uid == was.uid)
}

/// Returns the targets that the API server shows as hit. A report by the chaos tool alone is not
/// evidence.
pub(super) fn hit(turn: &Turn<'_>) -> Vec<String> {
    let Some(subject) = turn.subject() else {
        return Vec::new();
    };
    let before = turn.run.status.before.iter();
    let hit = before.filter(|was| is_target(turn, was) && is_hit(subject, was));
    hit.map(|was| was.name.clone()).collect()
}

/// Returns the members that have changed, including those that only a chaos tool reports as
/// failing.
pub(super) fn changed<'r>(turn: &Turn<'r>, subject: &Subject) -> Vec<&'r MemberStatus> {
    let fails = |was: &MemberStatus| {
        let now = subject.member(&was.namespace, &was.name);
        was.ready && now.is_some_and(|now| now.hidden)
    };
    let before = turn.run.status.before.iter();
    let changed = before.filter(|was| is_hit(subject, was) || fails(was));
    changed.collect()
}

/// Whether a member is gone, was replaced, has restarted, or no longer reports itself as ready.
fn is_hit(subject: &Subject, was: &MemberStatus) -> bool {
    let now = subject.member(&was.namespace, &was.name);
    now.is_none_or(|now| {
        let unready = was.ready && !now.ready && !now.hidden;
        was.uid != now.uid || now.restarts > was.restarts || unready
    })
}

/// Describes the first member that has changed since the targets were selected. Non-targets count
/// too, because their changes would be attributed to the fault.
pub(super) fn drift(turn: &Turn<'_>, subject: &Subject) -> Option<String> {
    let of_target = |pod: &PinnedPod| match subject.member(&pod.namespace, &pod.name) {
        None => Some(format!("{} no longer exists", pod.name)),
        Some(it) if it.uid != pod.uid => Some(format!("{} was replaced", pod.name)),
        Some(it) if it.primary && !pod.primary => Some(format!("{} became the primary", pod.name)),
        Some(_) => None,
    };
    targets(turn).find_map(of_target).or_else(|| {
        let changed = changed(turn, subject);
        let first = changed.first()?;
        Some(format!(
            "{} changed after the targets were selected",
            first.name
        ))
    })
}

/// Returns a target that has become the primary since it was selected.
pub(super) fn risen<'s>(turn: &Turn<'_>, subject: &'s Subject) -> Option<&'s str> {
    let mut members = subject.members.iter().filter(|_| subject.has_primary);
    let risen = members.find(|it| {
        let is_new = |pod: &PinnedPod| pod.uid == it.uid && !pod.primary;
        it.primary && it.ready && targets(turn).any(is_new)
    });
    risen.map(|it| it.name.as_str())
}

/// Whether all pinned pods are gone, by UID. False if the status no longer lists them.
pub(super) fn are_gone(turn: &Turn<'_>) -> bool {
    let known = targets(turn).next().is_some();
    turn.subject().filter(|_| known).is_some_and(|subject| {
        let mut members = subject.members.iter();
        members.all(|it| targets(turn).all(|pod| pod.uid != it.uid))
    })
}

#[cfg(test)]
mod tests {
    use jiff::Timestamp;

    use super::super::fixture::{run, seen};
    use super::*;
    use crate::run::observed::{Member, Sight};

    #[test]
    fn a_target_that_was_replaced_is_told_to_be_another_instance() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let mut seen = seen(Sight::Seen(false));
        if let Sight::Seen(subject) = &mut seen.subject {
            subject.members[0].uid = "uid-2".to_owned();
        }
        let turn = Turn::new(&run, &seen, Timestamp::UNIX_EPOCH);
        let told = turn.subject().and_then(|it| drift(&turn, it));
        assert_eq!(told.as_deref(), Some("pg-1 was replaced"));
    }

    #[test]
    fn a_target_was_hit_that_restarted_or_is_not_ready_by_its_own_word() {
        let run = run(false, Timestamp::UNIX_EPOCH);
        let mut seen = seen(Sight::Seen(false));
        let was = seen.subject.seen().unwrap().members[0].clone();
        let restarted = Member {
            restarts: 1,
            ..was.clone()
        };
        let unready = Member {
            ready: false,
            ..was.clone()
        };
        // Only a chaos tool reports this one as failing.
        let hidden = Member {
            hidden: true,
            ..unready.clone()
        };
        let hits = [was, restarted, unready, hidden].map(|member| {
            if let Sight::Seen(subject) = &mut seen.subject {
                subject.members = vec![member];
            }
            let turn = Turn::new(&run, &seen, Timestamp::UNIX_EPOCH);
            hit(&turn).len()
        });
        assert_eq!(hits, [0, 1, 1, 0]);
    }
}
