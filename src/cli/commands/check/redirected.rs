//! Finds a deployer that a change points at other files or at another cluster. The gate has read only this checkout,
//! so it cannot tell what then becomes of the databases and policies that the deployer has applied.

use std::collections::BTreeSet;

use super::removals::finding;
use super::verdicts::LocatedVerdict;
use crate::api::policy::{GROUP, POLICY};
use crate::base::object::Object;
use crate::cli::commands::review::weakening::with_reason;
use crate::cli::inputs::policy_candidates::{RELAXED_BECAUSE, reason_of};
use crate::cli::inputs::repository::pruning::{Deployer, Placed};
use crate::guard::deletion::may_hold_data;
use crate::guard::policy::{Enforcement, Reason, Violation};

/// The fields that choose the source or the cluster, and whether each changes with ordinary releases too.
const FIELDS: [(&str, bool); 8] = [
    ("/sourceRef/kind", false),
    ("/sourceRef/name", false),
    ("/kubeConfig", false),
    ("/destination/server", false),
    ("/destination/name", false),
    ("/source/targetRevision", true),
    ("/sources/0/targetRevision", true),
    ("/sources/1/targetRevision", true),
];

pub(super) fn find(base: &[Placed], head: &[Placed]) -> Vec<LocatedVerdict> {
    let matters = |object: &Object| {
        object.is(GROUP, POLICY)
            || !object.reference().namespace.is_empty() && may_hold_data(object)
    };
    let at_stake: Vec<&Placed> =
        base.iter().filter(|old| old.deployer.is_some() && matters(&old.object)).collect();
    let mut found = Vec::new();
    let mut seen = BTreeSet::new();
    for old in base {
        let Some(deployer) =
            Deployer::from_placed(old).filter(|deployer| deployer.remote_chart().is_none())
        else {
            continue;
        };
        let is_its_own = |placed: &&&Placed| {
            placed
                .deployer
                .as_ref()
                .is_some_and(|own| own.is_same(&deployer) && own.file == deployer.file)
        };
        let Some(applied) = at_stake.iter().find(is_its_own) else {
            continue;
        };
        let is_successor = |new: &&Placed| {
            new.object.reference() == old.object.reference() && new.part == old.part
        };
        let Some(new) = head.iter().find(is_successor) else {
            continue;
        };
        let [before, after] = [old, new].map(|placed| &placed.object.value()["spec"]);
        let Some((field, is_ordinary)) =
            FIELDS.iter().find(|(field, _)| before.pointer(field) != after.pointer(field))
        else {
            continue;
        };
        let violation = Violation {
            message: format!(
                "the change edits spec{}, so this checkout does not show what becomes of {}",
                field.replace('/', "."),
                applied.object.reference()
            ),
            remedy: format!(
                "make sure that it stays as it is, and give the deployer the annotation `{RELAXED_BECAUSE}` with a new reason"
            ).into(),
            enforcement: if *is_ordinary { Enforcement::Warn } else { Enforcement::Deny },
            ..Violation::new(Reason::PolicyWeakened)
        };
        let reason = reason_of(&new.object).filter(|reason| reason_of(&old.object) != Some(reason));
        if seen.insert((&new.source.file, new.source.line)) {
            found.push(LocatedVerdict::at(
                new.source.clone(),
                finding(&new.object, with_reason(violation, reason)),
            ));
        }
    }
    found
}
