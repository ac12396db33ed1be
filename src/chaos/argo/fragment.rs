//! The parts of an Argo workflow after its template calls are expanded and its variables
//! substituted. Each part, or fragment, gets a unique field path.

use std::collections::BTreeMap;
use std::rc::Rc;

use serde_json::Value;

use super::scope::Scope;
use crate::chaos::Overlap;

/// A part of a workflow, as it will run.
pub(super) struct Fragment {
    /// Path of the fragment.
    pub(super) path: String,
    /// Content with all variables substituted.
    pub(super) content: Value,
    /// Number of times it may run.
    pub(super) runs: Overlap,
}

/// A fragment during expansion.
pub(super) struct PartialFragment {
    pub(super) location: FragmentLocation,
    /// Path of the call that reached this fragment, if that is in the same object.
    pub(super) site: String,
    /// The template before substitution, if the fragment may call others.
    pub(super) template: Option<Rc<Value>>,
    pub(super) scope: Scope,
    pub(super) content: Value,
}

/// Location of a fragment.
#[derive(Clone)]
pub(super) struct FragmentLocation {
    pub(super) library: usize,
    /// Path prefix: the chain of references that leads to the fragment's object.
    pub(super) chain: String,
    pub(super) path: String,
}

/// Gives each fragment a unique path. Fragments at the same location need different paths, because
/// faults with the same path count as one draw.
pub(super) fn assign_paths(fragments: Vec<PartialFragment>, runs: Vec<Overlap>) -> Vec<Fragment> {
    let mut locations: BTreeMap<(usize, String), usize> = BTreeMap::new();
    for PartialFragment { location, .. } in &fragments {
        let key = (location.library, location.path.clone());
        let count = locations.entry(key).or_default();
        *count = count.saturating_add(1);
    }
    let mut names: BTreeMap<String, usize> = BTreeMap::new();
    let fragment = |(partial, runs): (PartialFragment, Overlap)| {
        let FragmentLocation { library, chain, path } = partial.location;
        let is_shared = locations.get(&(library, path.clone())).is_some_and(|it| *it > 1);
        let name = if is_shared && !partial.site.is_empty() {
            format!("{chain}{}: {path}", partial.site)
        } else {
            format!("{chain}{path}")
        };
        let uses = names.entry(name.clone()).or_default();
        *uses = uses.saturating_add(1);
        let path = match *uses {
            1 => name,
            ordinal => format!("{name} ({ordinal})"),
        };
        let content = partial.content;
        Fragment { path, content, runs }
    };
    fragments.into_iter().zip(runs).map(fragment).collect()
}
