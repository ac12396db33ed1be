//! Pairs the objects of two revisions, to find those that a sync would delete or update.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::path::Path;

use super::placed::{Deployer, Placed, Pruning, identity, is_reinstalled};
use crate::base::object::Object;
use crate::base::source::normalize;
use crate::guard::update;

const WITHOUT_DEPLOYER: &str = "so a tool that prunes would delete it";

/// What has become of an object of the base revision.
pub(super) enum Change<'p> {
    /// Its deployer still applies it.
    Kept(&'p Placed),
    /// Another workload runs its database, on the same claims. The object is the old workload with the pods of that one.
    TakenOver(&'p Placed, Object),
    Removed(Removal),
}

impl Change<'_> {
    pub(super) fn keeps_spec_of(&self, old: &Placed) -> bool {
        matches!(self, Self::Kept(new) if new.object.value()["spec"] == old.object.value()["spec"])
    }
}

#[derive(Clone)]
pub(super) struct Removal {
    pub(super) pruning: Pruning,
    /// Whether another deployer applies the object from now on.
    pub(super) is_handed_over: bool,
    /// Names what is removed.
    pub(super) subject: String,
    /// The parts of the cause before and after that name.
    pub(super) phrases: [String; 2],
}

pub(super) fn is_same_file(one: &str, other: &str) -> bool {
    normalize(Path::new(one)) == normalize(Path::new(other))
}

/// Where an object or a deployer is in a repository, which is all that tells it from its namesake in another cluster.
#[derive(Clone, Copy)]
struct Place<'p> {
    part: &'p Path,
    /// The file of the deployer.
    file: &'p str,
}

impl<'p> Place<'p> {
    fn of(placed: &'p Placed) -> Self {
        let file = placed.deployer.as_ref().map_or(&placed.source.file, |deployer| &deployer.file);
        Self { part: &placed.part, file }
    }

    /// Returns a key that is greater the more two places have in common.
    fn closeness(self, other: Place<'_>) -> (bool, bool, usize) {
        let directories = self.part.parent().into_iter().flatten();
        let shared = directories.filter(|name| other.part.iter().any(|own| own == *name));
        (self.part == other.part, is_same_file(self.file, other.file), shared.count())
    }

    /// Whether what is here continues what was at `old`, and not one of its namesakes.
    fn continues(self, old: Place<'_>, namesakes: &[Place<'_>]) -> bool {
        namesakes.iter().all(|namesake| self.closeness(*namesake) <= self.closeness(old))
    }
}

/// The deployers of both revisions, once for each part that has them.
struct Deployers<'p> {
    /// Those that apply an object of the base.
    applying: Vec<(Deployer, Place<'p>)>,
    /// Those that are objects of the base themselves.
    declared: Vec<(Deployer, Place<'p>)>,
    head: Vec<(Deployer, Place<'p>)>,
}

impl<'p> Deployers<'p> {
    fn of(base: &[&'p Placed], head: &[&'p Placed]) -> Self {
        let applying = |all: &[&'p Placed]| {
            let with_place = |own: &'p Placed| Some((own.deployer.clone()?, Place::of(own)));
            let mut found: Vec<_> = all.iter().copied().filter_map(with_place).collect();
            found.dedup_by(|(one, here), (other, there)| {
                here.part == there.part && here.file == there.file && one.is_same(other)
            });
            found
        };
        let declared = |all: &[&'p Placed]| {
            let with_place = |own: &'p Placed| {
                Some((
                    Deployer::from_placed(own)?,
                    Place { part: &own.part, file: &own.source.file },
                ))
            };
            all.iter().copied().filter_map(with_place).collect::<Vec<_>>()
        };
        Self {
            applying: applying(base),
            declared: declared(base),
            head: [applying(head), declared(head)].concat(),
        }
    }

    /// Returns the new version of a deployer, unless the change removes it from its cluster.
    fn successor(&self, old: &Deployer, place: Place<'_>) -> Option<&Deployer> {
        let elsewhere = self.declared.iter().filter(|(_, own)| !is_same_file(own.file, place.file));
        let namesakes = self.applying.iter().chain(elsewhere).filter(|(own, _)| own.is_same(old));
        let namesakes: Vec<Place<'_>> = namesakes.map(|(_, place)| *place).collect();
        let candidates = self.head.iter().filter(|(new, _)| new.is_same(old));
        candidates
            .filter(|(_, new)| new.continues(place, &namesakes))
            .min_by_key(|(_, new)| Reverse(new.closeness(place)))
            .map(|(new, _)| new)
    }
}

/// Whether the deployer of `old` applies `new`. Repositories use one name for a deployer in several
/// clusters, so the closest match is in the same file.
fn is_successor(old: &Placed, new: &Placed, needs_same_file: bool) -> bool {
    let has_same_deployer = match (&old.deployer, &new.deployer) {
        (Some(old), Some(new)) => {
            old.is_same(new) && (!needs_same_file || is_same_file(&old.file, &new.file))
        }
        (Some(_), None) => false,
        (None, _) => true,
    };
    // What was applied by hand stays when the repository gets its first deployer.
    let is_applied = new.is_applied || old.deployer.is_none() && old.part == new.part;
    has_same_deployer
        && is_applied
        && (!needs_same_file || old.part == new.part)
        && !is_reinstalled(&old.object, &new.object)
}

pub(crate) fn removes_anything(base: &[Placed], head: &[Placed]) -> bool {
    let head: Vec<&Placed> = head.iter().collect();
    between(base, &head).iter().any(|(_, change)| matches!(change, Change::Removed(_)))
}

pub(super) fn between<'p>(
    base: &'p [Placed],
    head: &[&'p Placed],
) -> Vec<(&'p Placed, Change<'p>)> {
    let mut unmatched = BTreeMap::<_, Vec<&Placed>>::new();
    for &new in head {
        unmatched.entry(identity(&new.object)).or_default().push(new);
    }
    let mut changes = Vec::new();
    let mut missing: Vec<&Placed> = base.iter().filter(|old| old.is_applied).collect();
    for needs_same_file in [true, false] {
        let mut places = BTreeMap::<_, Vec<Place<'_>>>::new();
        if !needs_same_file {
            for old in &missing {
                places.entry(identity(&old.object)).or_default().push(Place::of(old));
            }
        }

        missing.retain(|old| {
            let key = identity(&old.object);
            let namesakes = places.get(&key).map_or(&[][..], Vec::as_slice);
            let candidates = unmatched.entry(key).or_default();
            let found = candidates.iter().position(|new| {
                is_successor(old, new, needs_same_file)
                    && Place::of(new).continues(Place::of(old), namesakes)
            });
            changes.extend(found.map(|position| (*old, Change::Kept(candidates.remove(position)))));
            found.is_none()
        });
    }
    if missing.is_empty() {
        return changes;
    }

    // Only an added object of the same kind or the same namespace can stand for a missing one.
    let mut by_kind = BTreeMap::<&str, Vec<&Placed>>::new();
    let mut by_namespace = BTreeMap::<&str, Vec<&Placed>>::new();
    for new in unmatched.into_values().flatten() {
        let reference = new.object.reference();
        by_kind.entry(&reference.kind).or_default().push(new);
        if reference.group == "apps" {
            by_namespace.entry(&reference.namespace).or_default().push(new);
        }
    }

    let deployers = Deployers::of(&base.iter().collect::<Vec<_>>(), head);
    for old in missing {
        let reference = old.object.reference();
        let of_kind = by_kind.get(reference.kind.as_str()).map_or(&[][..], Vec::as_slice);
        if of_kind.iter().any(|new| is_rendering_of(old, new)) {
            continue;
        }

        let workloads = by_namespace.get(reference.namespace.as_str()).into_iter().flatten();
        let takeover = workloads.copied().find_map(|new| takeover(old, new));
        let change = takeover.unwrap_or_else(|| Change::Removed(removal(old, of_kind, &deployers)));
        changes.push((old, change));
    }
    changes
}

/// Whether an object may be what kustomize makes of one that it could not build at the base. It may have got a
/// namespace, a prefix or a suffix.
fn is_rendering_of(old: &Placed, new: &Placed) -> bool {
    old.is_unrendered
        && new.is_applied
        && new.object.reference().name.contains(&old.object.reference().name)
}

fn takeover<'p>(old: &Placed, new: &'p Placed) -> Option<Change<'p>> {
    // With another deployer or overlay, it may be in another cluster, and the claim may be deleted on the way.
    let is_in_same_place = match (&old.deployer, &new.deployer) {
        (Some(before), Some(after)) => before.is_same(after) && old.part == new.part,
        (None, None) => old.part.parent() == new.part.parent(),
        _ => false,
    };
    if !new.is_applied || !is_in_same_place {
        return None;
    }
    Some(Change::TakenOver(new, update::as_update(&old.object, &new.object)?))
}

fn removal(old: &Placed, added: &[&Placed], deployers: &Deployers<'_>) -> Removal {
    let kind = &old.object.reference().kind;
    let moved = added.iter().find(|new| identity(&new.object) == identity(&old.object));
    let renamed = added.iter().find(|new| {
        new.is_applied
            && new.object.reference().kind == *kind
            && is_same_file(&new.source.file, &old.source.file)
    });
    let (verb, detail) =
        match (moved.map(|new| &new.deployer), renamed.map(|new| new.object.reference())) {
            (Some(_), _) if moved.is_some_and(|new| is_reinstalled(&old.object, &new.object)) => {
                ("gives", " a chart of another name".to_owned())
            }
            (Some(Some(other)), _) => ("moves", format!(" to {other}")),
            (Some(None), _) => ("no longer deploys", String::new()),
            (None, Some(new)) if new == old.object.reference() => {
                ("gives", " another release name or namespace".to_owned())
            }
            (None, Some(new)) => {
                ("renames", format!(" to {}", new.to_string().trim_start_matches(kind).trim()))
            }
            (None, None) => ("removes", String::new()),
        };

    // Helm's controller uninstalls the old release, whether or not anything prunes.
    let is_retargeted = |new: &&Placed| {
        new.is_applied
            && new.object.reference() == old.object.reference()
            && (identity(&new.object) != identity(&old.object)
                || is_reinstalled(&old.object, &new.object))
    };
    if added.iter().any(is_retargeted) {
        let outcome = "and Flux uninstalls the old release";
        return Removal::new(verb, &detail, Pruning::Automatic, outcome);
    }
    let Some(deployer) = &old.deployer else {
        let pruning =
            if deployers.applying.is_empty() { Pruning::Automatic } else { Pruning::Manual };
        return Removal::new(verb, &detail, pruning, WITHOUT_DEPLOYER);
    };

    let successor = deployers.successor(deployer, Place::of(old));
    let (pruning, outcome) = outcome_of(old, deployer, successor);
    let is_handed_over = moved.is_some_and(|new| new.is_applied);
    Removal { is_handed_over, ..Removal::new(verb, &detail, pruning, &outcome) }
}

/// Returns what a deployer does with an object that it no longer finds, and the words for that.
fn outcome_of(
    old: &Placed,
    deployer: &Deployer,
    successor: Option<&Deployer>,
) -> (Pruning, String) {
    let pruning = deployer.pruning(&old.object, successor);
    let who = match (pruning, successor) {
        (Pruning::Automatic, Some(_)) => format!("{deployer} deletes it"),
        (Pruning::Automatic, None) => format!("it is deleted with {deployer}"),
        (Pruning::Manual, _) => format!("{deployer} deletes it once a user prunes"),
        (Pruning::Never, _) => format!("{deployer} leaves it in the cluster"),
    };
    (pruning, format!("and {who}"))
}

impl Removal {
    fn new(verb: &str, detail: &str, pruning: Pruning, outcome: &str) -> Self {
        Self {
            pruning,
            is_handed_over: false,
            subject: "it".to_owned(),
            phrases: [format!("the commit {verb} "), format!("{detail}, {outcome}")],
        }
    }

    /// Returns the removal of an object whose files go to another cluster, with those of its deployer.
    pub(super) fn by_move(old: &Placed, cluster: &str) -> Self {
        let (pruning, outcome) = match &old.deployer {
            Some(deployer) => outcome_of(old, deployer, None),
            None => (Pruning::Automatic, WITHOUT_DEPLOYER.to_owned()),
        };
        Self::new("moves", &format!(" to the cluster {cluster}"), pruning, &outcome)
    }

    /// Says what the commit does, and what follows from that.
    pub(super) fn cause(&self) -> String {
        self.phrases.join(&self.subject)
    }
}
