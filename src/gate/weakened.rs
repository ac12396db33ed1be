//! Finds what a change weakens: a policy, the installation, the world or the retention of backups. Each later change
//! would be judged by the result, so an edit counts unless it is known to allow no more.

use std::collections::BTreeMap;

use super::changes::Change;
use super::weakened_policies::{self, WeakenedPolicy, with_reason};
use super::world::counterparts;
use super::{Commit, Finding, Placed, Revision, World};
use super::{permissions, project, redirected, retention, weakened_installation, weakened_world};
use crate::api::policy::{GROUP, POLICY};
use crate::guard::policy::{Enforcement, Reason, Violation};

pub(super) fn find(commit: &Commit<'_>, changes: &[(&Placed, Change<'_>)]) -> Vec<Finding> {
    let Commit { before, after, .. } = commit;
    let mut pairs = Vec::new();
    for (position, world) in after.worlds.iter().enumerate() {
        let earlier = counterparts(position, &after.worlds, before.own_worlds());
        pairs.extend(earlier.first().map(|earlier| (*earlier, world)));
    }

    let mut found = of_policies(commit, &pairs);
    if !commit.has_failures {
        found.extend(weakened_installation::find(before.objects, after.objects));
        found.extend(weakened_world::find(commit, &pairs));
    }
    found.extend(redirected::find(before.objects, after.objects));
    found.extend(of_retention(changes));
    found.extend(of_backup_defaults(&pairs));
    found.extend(without_readable_base(before, after));
    found.extend(permissions::wider_exemptions(&before.worlds, &after.worlds));
    found.extend(project::weakenings(commit));
    apply_project_reason(commit, &mut found);
    found
}

fn of_policies(commit: &Commit<'_>, pairs: &[(&World<'_>, &World<'_>)]) -> Vec<Finding> {
    let clusters: Vec<_> =
        pairs.iter().map(|(before, after)| [&before.documents, &after.documents]).collect();

    // A policy may only seem to be gone while an input cannot be read.
    let deployed = if commit.has_failures {
        [&[][..]; 2]
    } else {
        [commit.before.objects, commit.after.objects]
    };

    let report = |weakened: WeakenedPolicy| {
        let violation = weakened.violation(Enforcement::Deny);
        Finding::of(weakened.source, &weakened.policy, violation)
    };
    weakened_policies::between(&clusters, deployed).into_iter().map(report).collect()
}

fn of_retention(changes: &[(&Placed, Change<'_>)]) -> Vec<Finding> {
    let mut found = Vec::new();
    for (old, change) in changes {
        if let Change::Kept(new) = change
            && new.object.reference().group != GROUP
            && old.object != new.object
        {
            found.extend(retention::shortened(&old.object, &(&new.object, new.source.clone())));
        }
    }
    found
}

/// BackupDefaults can be named as policies, and so be outside the checked paths.
fn of_backup_defaults(pairs: &[(&World<'_>, &World<'_>)]) -> Vec<Finding> {
    let mut found = Vec::new();
    for (before, after) in pairs {
        let earlier: BTreeMap<_, _> = before
            .documents
            .written
            .iter()
            .map(|(object, _)| (object.reference(), *object))
            .collect();
        for new in &after.documents.written {
            found.extend(
                earlier.get(new.0.reference()).and_then(|old| retention::shortened(old, new)),
            );
        }
    }
    found
}

/// Reports the policies in files that cannot be read at the base. Nothing shows that they are as strict as before.
fn without_readable_base(before: &Revision<'_>, after: &Revision<'_>) -> Vec<Finding> {
    let mut unread_files = before.unread.clone();

    let mut found = Vec::new();
    for (object, source) in after.worlds.iter().flat_map(|world| &world.documents.written) {
        // One finding for each file is enough, however many policies and clusters it has.
        if !object.is(GROUP, POLICY) || !unread_files.remove(source.file.as_str()) {
            continue;
        }

        let violation = Violation {
            message: "its file cannot be read at the base, so the change is not known to keep the policy as strict".to_owned(),
            remedy: "if that is meant, give .firebreak.yaml a new reason, as `relaxedBecause: REASON`".into(),
            enforcement: Enforcement::Deny,
            ..Violation::new(Reason::PolicyWeakened)
        };
        found.push(Finding::of(source.clone(), object, violation));
    }
    found
}

/// A new reason in the project file covers every weakening of the change.
fn apply_project_reason(commit: &Commit<'_>, found: &mut [Finding]) {
    let Some(reason) = commit.after.reason.filter(|reason| Some(*reason) != commit.before.reason)
    else {
        return;
    };

    for finding in found {
        let mut violations = std::mem::take(&mut finding.verdict.violations);
        // One that has a reason of its own has no remedy left.
        for violation in violations.iter_mut().filter(|violation| !violation.remedy.is_empty()) {
            *violation = with_reason(violation.clone(), Some(reason));
        }
        finding.verdict.set_violations(violations);
    }
}
