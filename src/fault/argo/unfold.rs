//! Expands a workflow: each template once for each distinct call, in whichever object it is
//! defined, with the number of times it may run.
//!
//! Templates without callers are expanded too, so their faults are reported early and an
//! unrecognized form of call cannot hide them. Sequential steps are treated as concurrent, because
//! the chaos of a step may outlast it.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use serde_json::Value;

use super::calls::{self, Call, Callee, Reference};
use super::library::{Library, Shelf};
use super::piece::{Open, Piece, Place, named};
use super::runs::{self, Edge};
use super::scope::{Room, Scope, UNTOLD, Values};
use crate::fault::{Overlap, Surroundings};
use crate::object::{Field, Object};

/// Maximum number of fragments that a workflow may expand to.
const MOST_PIECES: usize = 2_000;

/// Maximum total size of the strings in all fragments.
const MOST_TEXT: usize = 8 << 20;

/// A called template that cannot be resolved.
pub(super) struct Missing {
    pub(super) path: String,
    pub(super) what: String,
}

/// An expanded workflow.
pub(super) struct Unfolded {
    pub(super) pieces: Vec<Piece>,
    pub(super) missing: Vec<Missing>,
    /// Number of leading fragments that are workflow specs without their templates.
    pub(super) specs: usize,
    /// Cluster scope and name of each referenced object that was loaded.
    pub(super) uses: Vec<(bool, String)>,
    /// True if expansion stopped at a size limit.
    pub(super) too_large: bool,
}

/// Expands a workflow with the given spec.
pub(super) fn unfold(workflow: &Object, spec: &Field<'_>, surroundings: &Surroundings) -> Unfolded {
    let mut unfolding = Unfolding {
        shelf: Shelf::new(surroundings, workflow),
        globals: Scope::default(),
        pieces: Vec::new(),
        known: BTreeMap::new(),
        edges: Vec::new(),
        pending: VecDeque::new(),
        room: Room(MOST_TEXT),
        missing: Vec::new(),
        too_large: false,
        has_base: false,
    };
    let namespace = &workflow.reference().namespace;
    let written = spec.value().unwrap_or(&Value::Null);
    unfolding.begin(written, spec.path(), namespace);
    unfolding.finish()
}

/// Identity of an expanded template: library index, path and variables.
type Key = (usize, String, Values);

struct Unfolding<'a> {
    shelf: Shelf<'a>,
    globals: Scope,
    pieces: Vec<Open>,
    known: BTreeMap<Key, usize>,
    edges: Vec<Edge>,
    pending: VecDeque<usize>,
    room: Room,
    missing: Vec<Missing>,
    too_large: bool,
    /// True if the second fragment is the spec that `workflowTemplateRef` references.
    has_base: bool,
}

impl Unfolding<'_> {
    fn begin(&mut self, spec: &Value, path: &str, namespace: &str) {
        let own = self.shelf.add(Library::new(None, spec, path));
        let at = format!("{path}.workflowTemplateRef");
        let base = spec.get("workflowTemplateRef").and_then(Reference::read);
        let base = base.and_then(|reference| self.find(&reference, at.clone()));
        let rest = |library: Option<usize>| {
            let library = library.and_then(|library| self.shelf.library(library));
            library.map_or(Value::Null, |library| library.rest.clone())
        };
        let specs = [rest(Some(own)), rest(base)];
        let lists = [0, 1].map(|at: usize| specs[at].get("arguments").unwrap_or(&Value::Null));
        self.globals = Scope::of_workflow(namespace, lists, &mut self.room);
        let given = self.globals.fill_all(&merged(lists), &mut self.room);
        let mut places = vec![Place {
            library: own,
            chain: String::new(),
            path: path.to_owned(),
        }];
        places.extend(base.map(|library| {
            Place {
                library,
                chain: format!("{at}: "),
                path: self
                    .shelf
                    .library(library)
                    .map_or_else(String::new, |it| it.path.clone()),
            }
        }));
        self.has_base = base.is_some();
        for (place, spec) in places.iter().zip(&specs) {
            self.rest(place.clone(), spec);
        }
        let entry = |it: &Value| Some(it.get("entrypoint")?.as_str()?.to_owned());
        if let Some(entry) = specs.iter().find_map(entry) {
            self.start(&entry, &given);
        }
        self.work();
        self.leftover(&places[0]);
    }

    /// Adds a spec without its templates as a fragment. The first one is the root of the call
    /// graph.
    fn rest(&mut self, place: Place, spec: &Value) {
        let globals = self.globals.clone();
        let content = globals.fill_all(spec, &mut self.room);
        let calls = calls::of_spec(spec, &place.path, &globals, &mut self.room);
        let at = self.push(Open {
            place,
            site: String::new(),
            written: None,
            scope: globals,
            content,
        });
        self.follow(at, &calls);
    }

    /// Calls the entrypoint. The Argo controller rejects a workflow whose entrypoint is missing.
    fn start(&mut self, entry: &str, given: &Value) {
        let call = Call::of_workflow(given.clone());
        for at in self.same_workflow(0) {
            let place = self.pieces[at].place.clone();
            let library = self.shelf.library(place.library);
            if let Some(index) = library.and_then(|library| library.named(entry)) {
                return self.enter(0, &call, (place, index));
            }
        }
    }

    /// Returns the fragments whose templates this fragment can call by name. A workflow and its
    /// `workflowTemplateRef` count as one.
    fn same_workflow(&self, from: usize) -> Vec<usize> {
        let both = usize::from(self.has_base);
        if from == 0 {
            (0..=both).collect()
        } else {
            vec![from]
        }
    }

    /// Expands the templates that have no caller.
    fn leftover(&mut self, own: &Place) {
        let library = self.shelf.library(own.library);
        for index in 0..library.map_or(0, |library| library.templates.len()) {
            if self.is_full() {
                return;
            }
            let path = format!("{}.templates[{index}]", own.path);
            let is_here = |it: &Open| it.place.library == own.library && it.place.path == path;
            if !self.pieces.iter().any(is_here) {
                let call = Call::of_workflow(Value::Null);
                self.enter(0, &call, (own.clone(), index));
                self.work();
            }
        }
    }

    /// Follows the calls of all pending fragments.
    fn work(&mut self) {
        while let Some(at) = self.pending.pop_front() {
            let Some(open) = self.pieces.get(at) else {
                return;
            };
            let Some(written) = open.written.clone() else {
                continue;
            };
            let (scope, path) = (open.scope.clone(), open.place.path.clone());
            let calls = calls::of_template(&written, &path, &scope, &mut self.room);
            self.follow(at, &calls);
        }
    }

    fn follow(&mut self, from: usize, calls: &[Call]) {
        for call in calls {
            if self.is_full() {
                return;
            }
            self.hand_on(from, call);
            match &call.callee {
                Callee::Near(name) => self.near(from, call, name),
                Callee::Far(reference) => self.far(from, call, reference),
                Callee::Inline(template, scope) => self.inline(from, call, (template, scope)),
            }
        }
    }

    /// Adds the arguments of a call as a separate fragment, because they may contain a manifest.
    fn hand_on(&mut self, from: usize, call: &Call) {
        let place = self.pieces[from].place.clone();
        if call.arguments.is_null() {
            return;
        }
        let at = self.push(Open {
            place: Place {
                path: format!("{}.arguments", call.site),
                ..place
            },
            site: self.pieces[from].site.clone(),
            written: None,
            scope: Scope::default(),
            content: call.arguments.clone(),
        });
        self.edges.push((from, at, call.copies));
    }

    /// Calls a template of the same spec, or all of them if the name is only known at run time.
    fn near(&mut self, from: usize, call: &Call, name: &str) {
        let untold = name.contains(UNTOLD);
        let mut found = Vec::new();
        for at in self.same_workflow(from) {
            let place = &self.pieces[at].place;
            let Some(library) = self.shelf.library(place.library) else {
                continue;
            };
            let named = (0..library.templates.len())
                .filter(|index| untold || library.named(name) == Some(*index));
            found.extend(named.map(|index| (place.clone(), index)));
        }
        if found.is_empty() {
            let path = format!("{}{}", self.pieces[from].place.chain, call.site);
            let what =
                format!("template \"{name}\" does not exist, so its effect cannot be determined");
            self.missing.push(Missing { path, what });
        }
        for at in found {
            self.enter(from, call, at);
        }
    }

    /// Calls a template of another object.
    fn far(&mut self, from: usize, call: &Call, reference: &Reference) {
        let at = format!("{}{}.templateRef", self.pieces[from].place.chain, call.site);
        let Some(library) = self.find(reference, at.clone()) else {
            return;
        };
        let found = self.shelf.library(library);
        match found.and_then(|found| found.named(&reference.template)) {
            Some(index) => {
                let place = Place {
                    library,
                    chain: format!("{at}: "),
                    path: String::new(),
                };
                self.enter(from, call, (place, index));
            }
            None => self.missing.push(Missing {
                path: at,
                what: format!(
                    "{reference} has no template \"{}\", so its effect cannot be determined",
                    reference.template
                ),
            }),
        }
    }

    fn find(&mut self, reference: &Reference, path: String) -> Option<usize> {
        match self.shelf.find(reference) {
            Ok(library) => Some(library),
            Err(what) => {
                self.missing.push(Missing { path, what });
                None
            }
        }
    }

    fn inline(&mut self, from: usize, call: &Call, (template, outer): (&Value, &Scope)) {
        let inner = self
            .globals
            .inside(template, &call.arguments, &mut self.room);
        let place = Place {
            path: format!("{}.inline", call.site),
            ..self.pieces[from].place.clone()
        };
        let site = self.pieces[from].site.clone();
        self.reach(
            from,
            call.copies,
            Open {
                place,
                site,
                written: Some(Rc::new(template.clone())),
                scope: outer.inline(inner),
                content: Value::Null,
            },
        );
    }

    /// Calls the template at this index of a library.
    fn enter(&mut self, from: usize, call: &Call, (place, index): (Place, usize)) {
        let Some(library) = self.shelf.library(place.library) else {
            return;
        };
        let Some(template) = library.templates.get(index).cloned() else {
            return;
        };
        let path = format!("{}.templates[{index}]", library.path);
        let near = place.library == self.pieces[from].place.library;
        let site = if near {
            call.site.clone()
        } else {
            String::new()
        };
        let scope = self
            .globals
            .inside(&template, &call.arguments, &mut self.room);
        self.reach(
            from,
            call.copies,
            Open {
                place: Place { path, ..place },
                site,
                written: Some(template),
                scope,
                content: Value::Null,
            },
        );
    }

    /// Adds a call edge to a template, and expands the template unless it was already expanded with
    /// the same variables.
    fn reach(&mut self, from: usize, copies: Overlap, open: Open) {
        let key = (
            open.place.library,
            open.place.path.clone(),
            open.scope.own.clone(),
        );
        let known = self.known.get(&key).copied();
        let at = known.unwrap_or_else(|| {
            let written = open.written.as_deref().unwrap_or(&Value::Null);
            let own = without(written, &["steps", "dag"]);
            let content = open.scope.fill_all(&own, &mut self.room);
            let at = self.push(Open { content, ..open });
            self.known.insert(key, at);
            self.pending.push_back(at);
            at
        });
        self.edges.push((from, at, copies));
    }

    /// Returns true if a size limit is reached, and marks the workflow as too large.
    fn is_full(&mut self) -> bool {
        self.too_large |= self.pieces.len() >= MOST_PIECES || self.room.0 == 0;
        self.too_large
    }

    fn push(&mut self, open: Open) -> usize {
        self.pieces.push(open);
        self.pieces.len().saturating_sub(1)
    }

    /// Assigns each fragment its path and counts its runs.
    fn finish(self) -> Unfolded {
        let retries = self.pieces.iter().map(|open| runs::attempts(&open.content));
        let runs = runs::count(&retries.collect::<Vec<_>>(), &self.edges);
        Unfolded {
            pieces: named(self.pieces, runs),
            uses: self.shelf.uses(),
            missing: self.missing,
            specs: usize::from(self.has_base).saturating_add(1),
            too_large: self.too_large || self.room.0 == 0,
        }
    }
}

/// Concatenates two sets of arguments, the workflow's own first.
fn merged(lists: [&Value; 2]) -> Value {
    let list = |key: &str| {
        let items = lists.into_iter().filter_map(|it| it.get(key)?.as_array());
        Value::Array(items.flatten().cloned().collect())
    };
    serde_json::json!({"parameters": list("parameters"), "artifacts": list("artifacts")})
}

/// Returns a copy of a map without the given keys.
pub(super) fn without(value: &Value, keys: &[&str]) -> Value {
    let members = value.as_object().into_iter().flatten();
    let kept = members.filter(|(key, _)| !keys.contains(&key.as_str()));
    Value::Object(kept.map(|(key, it)| (key.clone(), it.clone())).collect())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_workflow_unfolds_to_no_more_than_the_most_pieces() {
        let is_too_large = |templates: usize| {
            let templates = vec![json!({"name": "t", "suspend": {}}); templates];
            let workflow = json!({
                "apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow",
                "metadata": {"name": "x"}, "spec": {"templates": templates}
            });
            let workflow = Object::new(workflow).unwrap();
            unfold(&workflow, &workflow.spec(), Surroundings::NONE).too_large
        };
        // The spec without its templates is also a fragment.
        assert!(!is_too_large(MOST_PIECES - 1));
        assert!(is_too_large(MOST_PIECES));
    }
}
