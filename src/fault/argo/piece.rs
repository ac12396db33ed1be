//! Fragments of an expanded workflow, and their paths.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::Value;

use super::scope::Scope;
use crate::fault::Overlap;

/// A part of a workflow, as it will run.
pub(super) struct Piece {
    /// Path of the fragment.
    pub(super) path: String,
    /// Content with all variables substituted.
    pub(super) content: Value,
    /// Number of times it may run.
    pub(super) runs: Overlap,
}

/// A fragment during expansion.
pub(super) struct Open {
    pub(super) place: Place,
    /// Path of the call that reached this fragment, if that is in the same object.
    pub(super) site: String,
    /// The template before substitution, if the fragment may call others.
    pub(super) written: Option<Rc<Value>>,
    pub(super) scope: Scope,
    pub(super) content: Value,
}

/// Location of a fragment.
#[derive(Clone)]
pub(super) struct Place {
    pub(super) library: usize,
    /// Path prefix: the chain of references that leads to the fragment's object.
    pub(super) chain: String,
    pub(super) path: String,
}

/// Gives each fragment a unique path. Fragments at the same location need different paths, because
/// faults with the same path count as one draw.
pub(super) fn named(pieces: Vec<Open>, runs: Vec<Overlap>) -> Vec<Piece> {
    let mut places: BTreeMap<(usize, String), usize> = BTreeMap::new();
    for Open { place, .. } in &pieces {
        let key = (place.library, place.path.clone());
        let count = places.entry(key).or_default();
        *count = count.saturating_add(1);
    }
    let mut names: BTreeMap<String, usize> = BTreeMap::new();
    let piece = |(open, runs): (Open, Overlap)| {
        let Place {
            library,
            chain,
            path,
        } = open.place;
        let several = places
            .get(&(library, path.clone()))
            .is_some_and(|it| *it > 1);
        let name = if several && !open.site.is_empty() {
            format!("{chain}{}: {path}", open.site)
        } else {
            format!("{chain}{path}")
        };
        let before = names.entry(name.clone()).or_default();
        *before = before.saturating_add(1);
        let path = match *before {
            1 => name,
            again => format!("{name} ({again})"),
        };
        let content = open.content;
        Piece {
            path,
            content,
            runs,
        }
    };
    pieces.into_iter().zip(runs).map(piece).collect()
}
