//! Notices a new, empty database in the place of a deleted one whose volumes are kept. Clients would write to it, and
//! those writes could not be merged with the old data.

use super::change::Change;
use super::harm::Harm;
use crate::base::advice::{Advice, advice, command};
use crate::base::glob::Syntax;
use crate::base::object::Object;
use crate::guard::deletion::{self, name_list};
use crate::guard::policy::Reason;
use crate::model::assessment::{split_ordinal, starts_from_data};
use crate::model::inventory::{DataLayout, owner_kinds};
use crate::operators::DatabaseOperator;

/// How far the name of a claim shows that a new database would have one of that name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Likeness {
    Similar,
    Same,
}

/// Whether a new database would have a claim of this name.
pub(super) fn has_name_of_claim(new: &Object, claim: &str) -> bool {
    likeness(new, claim) == Some(Likeness::Same)
}

fn likeness(new: &Object, claim: &str) -> Option<Likeness> {
    let reference = new.reference();
    let name = &reference.name;
    if let Some(operator) = DatabaseOperator::of_resource(new) {
        let pattern = operator.data.claim_names.replace("{name}", name);
        let stem = claim.trim_end_matches(|letter: char| letter.is_ascii_digit());
        return Syntax::Star.matches(&pattern, stem).then_some(Likeness::Same);
    }
    if reference.group == "apps" {
        let layout = DataLayout::of(new)?;
        let is_of_template = |template: &str| {
            let ordinal = claim
                .strip_prefix(&format!("{template}-{name}-"))
                .and_then(|rest| rest.parse().ok());
            ordinal.is_some_and(|ordinal| deletion::ordinals(new, 0).contains(&ordinal))
        };
        return (layout.claim_templates().any(is_of_template)
            || layout.shared_claims().contains(claim))
        .then_some(Likeness::Same);
    }
    // Other operators put the name of the resource somewhere into that of a claim.
    let is_database = owner_kinds().contains_key(&(&reference.group, &reference.kind));
    (is_database && format!("-{claim}-").contains(&format!("-{name}-")))
        .then_some(Likeness::Similar)
}

pub(super) fn harm(change: &Change<'_>) -> Option<Harm> {
    let new = change.new.filter(|_| change.old.is_none())?;
    let inventory = change.inventory;
    let namespace = &change.subject.namespace;
    let kept = inventory.kept_volumes_in(namespace);
    let mut kept: Vec<_> =
        kept.filter_map(|volume| Some((likeness(new, &volume.claim)?, volume))).collect();
    // Several lives of a database may have left volumes. The last one is what a user misses.
    kept.sort_by_key(|(_, volume)| std::cmp::Reverse(volume.since));
    let (likeness, latest) = *kept.first()?;
    if starts_from_data(new) || !change.databases().is_empty() {
        return None;
    }
    // `undelete` has given the first member its data back, and the volumes of the others are spare.
    let has_old_data = inventory.claimed_volumes_in(namespace).any(|(claim, volume)| {
        let starts_first = split_ordinal(claim).is_none_or(|(_, ordinal)| ordinal == 0);
        let is_old = volume.created.is_some() && volume.created <= latest.since;
        starts_first && is_old && self::likeness(new, claim).is_some()
    });
    if has_old_data {
        return None;
    }
    let recorded = inventory.former_database_of(latest);
    let name = recorded.unwrap_or(&change.subject.name);
    let command = command!("firebreak undelete {}/{}", namespace, name);
    if inventory.was_given_up(name, latest) {
        let safe_way = advice![command, " could still bring back the deleted one"];
        return Some(Harm { safe_way, ..Harm::intent("creates an empty database") });
    }
    let volumes = name_list(kept.iter().map(|(_, volume)| volume.name.as_str()));
    let harm = Harm::surprise(
        Reason::EmptySuccessor,
        format!(
            "creates an empty database in the place of a deleted one, whose data is in the kept volumes {volumes}"
        ),
        Advice::run("to get that data back, run this instead", command),
    );
    Some(harm.doubtful_if(likeness == Likeness::Similar && recorded != Some(&change.subject.name)))
}
