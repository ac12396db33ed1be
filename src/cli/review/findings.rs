//! Converts a `review` report to findings for CI systems: one entry per object, with any change
//! located at the limit or rule that causes it, and one per ineffective limit, rule or Exemption of
//! the new version.

use super::report::{Change, ReviewReport, Turned};
use super::text::{beside, counts, differing, idle, reasons, turn};
use super::version::Version;
use crate::cli::formats::place::{Place, Tree};
use crate::cli::formats::{Ending, Entry, Finding, Findings, Weight};
use crate::cli::report::Source;

/// Converts a report to findings, located in the new version `after`. `fails` selects the changes
/// that fail the command.
#[must_use]
pub fn of(report: &ReviewReport, after: &Version, fails: impl Fn(Turned) -> bool) -> Findings {
    let tree = Tree::here();
    let changes = report.changes.iter();
    let changes = changes.map(|it| changed(it, fails(it.change), (&tree, after)));
    let same = report.same.iter().map(|(source, object)| {
        let ending = Ending::Fine("unchanged");
        Entry::found(tree.start(source), &object.to_string(), ending, Vec::new())
    });
    let skipped = report.skipped.iter();
    let skipped = skipped.map(|it| Entry::skipped(&tree, it, "not a Kubernetes object"));
    let failures = report.failures.iter().map(|it| Entry::unread(&tree, it));
    let judged = changes.chain(same).chain(skipped).chain(failures);
    let mut entries: Vec<Entry> = judged.chain(useless(report, &tree)).collect();
    entries.sort_by(|a, b| a.place.cmp(&b.place));
    Findings {
        command: "firebreak review",
        entries,
        counts: counts(report),
        remarks: vec![format!("{} to {}", report.from, report.to)],
        docs: None,
    }
}

fn changed(change: &Change, fails: bool, (tree, after): (&Tree, &Version)) -> Entry {
    let word = match change.change {
        Turned::Denied => "NewlyDenied",
        Turned::Allowed => "NewlyAllowed",
        Turned::Reasons => "OtherReasons",
    };
    let (weight, ending) = match (fails, change.change) {
        (true, _) => (Weight::Error, Ending::Wrong(turn(change))),
        (false, Turned::Denied | Turned::Allowed) => (Weight::Warning, Ending::Fine(turn(change))),
        (false, Turned::Reasons) => (Weight::Note, Ending::Fine(turn(change))),
    };
    let lines = [turn(change).to_owned()].into_iter().chain(reasons(change));
    let message = lines.collect::<Vec<_>>().join("\n");
    let begins = tree.start(&change.source);
    let place = decisive(change, (tree, after)).unwrap_or_else(|| begins.clone());
    let finding = Finding::new(word, weight, place, &message);
    Entry::found(begins, &change.object.to_string(), ending, vec![finding])
}

/// Locates the limit or rule that causes a change: the first that is newly violated or no longer
/// violated. Returns `None` if its policy is not in the new version.
fn decisive(change: &Change, (tree, after): (&Tree, &Version)) -> Option<Place> {
    let sign = match change.change {
        Turned::Denied | Turned::Reasons => '+',
        Turned::Allowed => '-',
    };
    let mut differing = differing(&change.before, &change.after);
    let (_, broken) = differing.find(|(it, _)| *it == sign)?;
    let (file, position) = after.place(&broken.policy, &broken.limit)?;
    Some(tree.place(file, position))
}

/// Returns an entry for each ineffective limit, rule and Exemption of the new version.
fn useless<'a>(report: &'a ReviewReport, tree: &'a Tree) -> impl Iterator<Item = Entry> + 'a {
    let unused = report.unused.iter().map(move |it| {
        let name = format!("{} of policy {}", it.clause, it.policy);
        noted(
            tree,
            &it.source,
            &name,
            ("LimitUnused", "not violated by any object"),
        )
    });
    let shadowed = report.shadowed.iter().map(move |it| {
        let name = format!("{} of policy {}", it.clause, it.policy);
        let others = beside(it.denied, &it.beside);
        noted(tree, &it.source, &name, ("LimitShadowed", &others))
    });
    let exemptions = report.exemptions.iter().map(move |it| {
        let name = format!("Exemption {}", it.name);
        noted(tree, &it.source, &name, ("ExemptionIdle", &idle(it)))
    });
    unused.chain(shadowed).chain(exemptions)
}

fn noted(tree: &Tree, source: &Source, name: &str, (word, message): (&'static str, &str)) -> Entry {
    let place = tree.start(source);
    let finding = Finding::new(word, Weight::Note, place.clone(), message);
    Entry::found(place, name, Ending::Fine("ineffective"), vec![finding])
}
