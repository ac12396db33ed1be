//! What the gate is given of a revision, and what it finds.

use std::collections::BTreeSet;

use jiff::Timestamp;

use super::{Behavior, ClusterIdentity, Placed};
use crate::base::object::{Object, ObjectRef};
use crate::base::request::{Request, User};
use crate::base::source::{PolicySource, SourceLocation};
use crate::guard::judge::{Decision, Gap, Verdict};
use crate::guard::policy::{PolicySet, Violation};
use crate::model::inventory::Inventory;

/// A policy or an Exemption, and where it was found.
pub(crate) type Located<'o> = (&'o Object, SourceLocation);

/// A policy or an Exemption that applies in a cluster.
pub(crate) struct AppliedPolicy<'w> {
    pub(crate) located: Located<'w>,
    pub(crate) source: PolicySource,
}

/// The policies of one cluster, as objects.
#[derive(Default)]
pub(crate) struct PolicyDocuments<'w> {
    pub(crate) applied: Vec<AppliedPolicy<'w>>,
    /// The policies, Exemptions and BackupDefaults that are named or among the files, whether or not they apply.
    pub(crate) written: Vec<Located<'w>>,
}

/// One cluster in one revision.
pub(crate) struct World<'w> {
    pub(crate) identity: &'w ClusterIdentity,
    pub(crate) inventory: &'w Inventory,
    /// The world of the files alone, if they declare a database that a given cluster lacks.
    pub(crate) declared: Option<&'w Inventory>,
    pub(crate) policies: &'w PolicySet,
    pub(crate) documents: PolicyDocuments<'w>,
    /// The verdicts on its objects, each by itself.
    pub(crate) verdicts: &'w [Finding],
    pub(crate) now: Timestamp,
}

/// A repository before or after a commit.
pub(crate) struct Revision<'r> {
    /// As the user named it.
    pub(crate) name: &'r str,
    pub(crate) objects: &'r [Placed],
    /// Those of the base are in the snapshot of the commit, so that both are judged alike. There are none if the base
    /// could not be judged.
    pub(crate) worlds: Vec<World<'r>>,
    /// The worlds of the base with its own snapshot and policies, if the commit names others.
    pub(crate) own_worlds: Option<Vec<World<'r>>>,
    /// The files that could not be read or rendered.
    pub(crate) unread: BTreeSet<&'r str>,
    /// Whether its project or the command names a snapshot.
    pub(crate) has_snapshot: bool,
    /// The `relaxedBecause` of its project file.
    pub(crate) reason: Option<&'r str>,
}

/// A verdict and the location of its object.
#[derive(Clone)]
pub(crate) struct Finding {
    pub(crate) source: SourceLocation,
    pub(crate) verdict: Verdict,
    /// What the object does, if it is compared with another revision.
    pub(crate) behavior: Option<Behavior>,
}

impl Finding {
    /// Returns a verdict on something other than chaos.
    pub(crate) fn at(source: SourceLocation, verdict: Verdict) -> Self {
        Self { source, verdict, behavior: None }
    }

    /// Returns a finding with one violation that depends on no policy.
    pub(crate) fn of(source: SourceLocation, object: &Object, violation: Violation) -> Self {
        Self::at(source, verdict_with(object, violation))
    }

    /// Returns what tells its object from all others of a repository.
    pub(crate) fn place(&self) -> (String, usize, ObjectRef) {
        (self.source.file.clone(), self.source.line, self.verdict.subject.clone())
    }

    pub(crate) fn is_unjudged(&self) -> bool {
        self.verdict.lacks_pods() || self.failing_gap().is_some()
    }

    /// Returns its gap, unless a cluster would close that, or it is denied anyway.
    pub(crate) fn failing_gap(&self) -> Option<&Gap> {
        let gap = self.verdict.gap.as_ref()?;
        (!gap.lacks_pods() && self.verdict.decision != Decision::Deny).then_some(gap)
    }
}

pub(super) fn verdict_with(object: &Object, violation: Violation) -> Verdict {
    Verdict::of(&Request::create(object.clone(), User::default()), vec![violation])
}

impl<'r> Revision<'r> {
    /// Returns its worlds with its own snapshot and policies.
    pub(super) fn own_worlds(&self) -> &[World<'r>] {
        self.own_worlds.as_deref().unwrap_or(&self.worlds)
    }
}

pub(super) fn identities<'w>(worlds: &[World<'w>]) -> Vec<&'w ClusterIdentity> {
    worlds.iter().map(|world| world.identity).collect()
}

/// Returns the worlds of another revision that stand for the one at `position`. There are several only if its cluster
/// has another name there, and it is not known which.
pub(super) fn counterparts<'o, 'w>(
    position: usize,
    worlds: &[World<'_>],
    others: &'o [World<'w>],
) -> Vec<&'o World<'w>> {
    let identity = worlds[position].identity;
    let found = identity.counterparts(&identities(worlds), &identities(others));
    let found: Vec<&World<'w>> = found.into_iter().map(|other| &others[other]).collect();
    if found.first().is_none_or(|first| !first.identity.is_namesake(identity)) {
        return found;
    }

    // Variants of one cluster have one name, and keep their order.
    let earlier = worlds[..position].iter().filter(|other| other.identity.is_namesake(identity));
    vec![found.get(earlier.count()).unwrap_or(&found[0])]
}
