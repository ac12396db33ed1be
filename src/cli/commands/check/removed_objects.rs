//! Pairs the objects of two revisions, to find those that a sync would delete or update.

use std::collections::BTreeMap;
use std::path::Path;

use crate::cli::inputs::repository::pruning::{
    Deployer, Placed, Pruning, identity, is_reinstalled,
};
use crate::cli::inputs::repository::walk::normalize;

/// What has become of an object of the base revision.
pub(super) enum Change<'p> {
    /// Its deployer still applies it.
    Kept(&'p Placed),
    Removed(Removal),
}

#[derive(Clone)]
pub(super) struct Removal {
    pub(super) pruning: Pruning,
    /// Names what is removed.
    pub(super) subject: String,
    /// The parts of the cause before and after that name.
    pub(super) phrases: [String; 2],
}

fn is_same_file(one: &str, other: &str) -> bool {
    normalize(Path::new(one)) == normalize(Path::new(other))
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

pub(super) fn changes<'p>(base: &'p [Placed], head: &'p [Placed]) -> Vec<(&'p Placed, Change<'p>)> {
    let mut unmatched = BTreeMap::<_, Vec<&Placed>>::new();
    for new in head {
        unmatched.entry(identity(&new.object)).or_default().push(new);
    }
    let mut changes = Vec::new();
    let mut missing: Vec<&Placed> = base.iter().filter(|old| old.is_applied).collect();
    for needs_same_file in [true, false] {
        missing.retain(|old| {
            let candidates = unmatched.entry(identity(&old.object)).or_default();
            let found = candidates.iter().position(|new| is_successor(old, new, needs_same_file));
            changes.extend(found.map(|position| (*old, Change::Kept(candidates.remove(position)))));
            found.is_none()
        });
    }
    let added: Vec<&Placed> = unmatched.into_values().flatten().collect();
    let declared = head.iter().filter_map(Deployer::from_placed);
    let deployers: Vec<Deployer> =
        head.iter().filter_map(|new| new.deployer.clone()).chain(declared).collect();
    let has_deployers = base.iter().any(|old| old.deployer.is_some());
    for old in missing {
        changes.push((old, Change::Removed(removal(old, &added, &deployers, has_deployers))));
    }
    changes
}

fn removal(
    old: &Placed,
    added: &[&Placed],
    deployers: &[Deployer],
    has_deployers: bool,
) -> Removal {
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
    let ending_with = |pruning, outcome: &str| Removal {
        pruning,
        subject: "it".to_owned(),
        phrases: [format!("the commit {verb} "), format!("{detail}, {outcome}")],
    };
    // Helm's controller uninstalls the old release, whether or not anything prunes.
    let is_retargeted = |new: &&Placed| {
        new.is_applied
            && new.object.reference() == old.object.reference()
            && (identity(&new.object) != identity(&old.object)
                || is_reinstalled(&old.object, &new.object))
    };
    if added.iter().any(is_retargeted) {
        return ending_with(Pruning::Automatic, "and Flux uninstalls the old release");
    }
    let Some(deployer) = &old.deployer else {
        let pruning = if has_deployers { Pruning::Manual } else { Pruning::Automatic };
        return ending_with(pruning, "so a tool that prunes would delete it");
    };
    let successors = || deployers.iter().filter(|new| new.is_same(deployer));
    let successor = successors()
        .find(|new| is_same_file(&new.file, &deployer.file))
        .or_else(|| successors().next());
    let pruning = deployer.pruning(&old.object, successor);
    let who = match (pruning, successor) {
        (Pruning::Automatic, Some(_)) => format!("{deployer} deletes it"),
        (Pruning::Automatic, None) => format!("it is deleted with {deployer}"),
        (Pruning::Manual, _) => format!("{deployer} deletes it once a user prunes"),
        (Pruning::Never, _) => format!("{deployer} leaves it in the cluster"),
    };
    ending_with(pruning, &format!("and {who}"))
}

impl Removal {
    /// Says what the commit does, and what follows from that.
    pub(super) fn cause(&self) -> String {
        self.phrases.join(&self.subject)
    }
}
