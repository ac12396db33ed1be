//! Finds what a change weakens: a policy, the installation, the world or the retention of backups. Each later change
//! would be judged by the result, so an edit counts unless it is known to allow no more.

use std::collections::{BTreeMap, BTreeSet};

use super::changes::Change;
use super::weakened_policies::{self, WeakenedPolicy, as_enforced, with_reason};
use super::world::counterparts;
use super::{Commit, Finding, Located, Placed, Revision, World};
use super::{permissions, redirected, retention, weakened_installation, weakened_world};
use crate::api::policy::{GROUP, POLICY};
use crate::base::object::Object;
use crate::base::source::{PolicySource, SourceLocation};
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
    found.extend_from_slice(commit.project_findings);
    apply_project_reason(commit, &mut found);
    found
}

fn of_policies(commit: &Commit<'_>, pairs: &[(&World<'_>, &World<'_>)]) -> Vec<Finding> {
    let mut policies = Vec::new();
    for (before, after) in pairs {
        policies.extend(weakened_policies::find(&before.written, &after.written));
    }
    if !commit.has_failures {
        policies
            .extend(weakened_policies::as_deployed(commit.before.objects, commit.after.objects));
    }
    for (before, after) in pairs {
        policies.extend(of_applied(before, after));
        policies.extend(of_drafts(before, after));
    }

    let mut names = BTreeSet::new();
    policies.retain(|policy| names.insert((policy.name().to_owned(), policy.reason.clone())));
    let report = |weakened: WeakenedPolicy| {
        let violation = weakened.violation(Enforcement::Deny);
        Finding::of(weakened.source, &weakened.policy, violation)
    };
    policies.into_iter().map(report).collect()
}

/// Compares the policies that apply, with those of the snapshot and the built-in ones.
fn of_applied(before: &World<'_>, after: &World<'_>) -> Vec<WeakenedPolicy> {
    let [old, new]: [Vec<Located<'_>>; 2] = [&before.applied, &after.applied]
        .map(|applied| applied.iter().map(|policy| policy.located.clone()).collect());

    let mut found = weakened_policies::find(&old, &new);
    for weakened in &mut found {
        let earlier = before.applied.iter().find(|old| *old.located.0 == weakened.policy);
        weakened.fate = match earlier.map(|old| old.source) {
            Some(PolicySource::BuiltIn) => "is built in, and no longer applies",
            Some(PolicySource::Cluster) => "of the snapshot no longer applies",
            Some(PolicySource::Named | PolicySource::Repository) | None => "no longer applies",
        };
    }
    found
}

/// Compares the drafts of the built-in policies as if they were enforced. Otherwise one could be relaxed in Audit
/// mode and then enforced, and the cluster would allow more than the gate without anyone giving a reason.
fn of_drafts(before: &World<'_>, after: &World<'_>) -> Vec<WeakenedPolicy> {
    let [old, new] = [&before.written, &after.written].map(|written| {
        let drafts = written.iter().filter(|(object, _)| {
            object.is(GROUP, POLICY) && after.unrelaxed.contains(&object.reference().name)
        });
        let enforced = drafts.map(|(object, source)| (as_enforced(object), source.clone()));
        enforced.collect::<Vec<(Object, SourceLocation)>>()
    });
    if new.is_empty() {
        // The laxer policy is in the snapshot, which is compared apart.
        return Vec::new();
    }

    let [old, new]: [Vec<Located<'_>>; 2] = [&old, &new]
        .map(|drafts| drafts.iter().map(|(object, source)| (object, source.clone())).collect());
    weakened_policies::find(&old, &new)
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
        let earlier: BTreeMap<_, _> =
            before.written.iter().map(|(object, _)| (object.reference(), *object)).collect();
        for new in &after.written {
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
    for (object, source) in after.worlds.iter().flat_map(|world| &world.written) {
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
