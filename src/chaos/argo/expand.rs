//! Expands a workflow: each template once for each distinct call, in whichever object it is
//! defined, with the number of times it may run.
//!
//! Templates without callers are expanded too, so their faults are reported early and an
//! unrecognized form of call cannot hide them. Sequential steps are treated as concurrent, because
//! the chaos of a step may outlast it.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use serde_json::Value;

use super::calls::{self, Call, Callee, TemplateRef};
use super::fragment::{Fragment, FragmentLocation, PartialFragment, assign_paths};
use super::library::{LibraryCache, TemplateLibrary};
use super::runs::{self, Edge};
use super::scope::{ByteBudget, Scope, Values};
use crate::base::object::{Field, Object};
use crate::chaos::shell::RUNTIME_VALUE;
use crate::chaos::{Overlap, ReferencedObjects};

/// Maximum number of fragments that a workflow may expand to.
const MAX_FRAGMENTS: usize = 2_000;

/// Maximum total size of the strings in all fragments.
const MAX_EXPANDED_BYTES: usize = 8 << 20;

/// A called template that cannot be resolved.
pub(super) struct MissingTemplate {
    pub(super) path: String,
    pub(super) reason: String,
}

/// An expanded workflow.
pub(super) struct ExpandedWorkflow {
    pub(super) fragments: Vec<Fragment>,
    pub(super) missing: Vec<MissingTemplate>,
    /// Number of leading fragments that are workflow specs without their templates.
    pub(super) spec_count: usize,
    /// Cluster scope and name of each referenced object that was loaded.
    pub(super) sources: Vec<(bool, String)>,
    /// True if expansion stopped at a size limit.
    pub(super) too_large: bool,
}

/// Expands a workflow with the given spec.
pub(super) fn expand(
    workflow: &Object,
    spec: &Field<'_>,
    referenced: &ReferencedObjects,
) -> ExpandedWorkflow {
    let mut expander = Expander {
        libraries: LibraryCache::new(referenced, workflow),
        globals: Scope::default(),
        fragments: Vec::new(),
        indices: BTreeMap::new(),
        edges: Vec::new(),
        pending: VecDeque::new(),
        budget: ByteBudget(MAX_EXPANDED_BYTES),
        missing: Vec::new(),
        too_large: false,
        has_base: false,
    };
    let namespace = &workflow.reference().namespace;
    let value = spec.value().unwrap_or(&Value::Null);
    expander.run(value, spec.path(), namespace);
    expander.finish()
}

/// Identity of an expanded template: library index, path and variables.
type FragmentKey = (usize, String, Values);

struct Expander<'a> {
    libraries: LibraryCache<'a>,
    globals: Scope,
    fragments: Vec<PartialFragment>,
    indices: BTreeMap<FragmentKey, usize>,
    edges: Vec<Edge>,
    pending: VecDeque<usize>,
    budget: ByteBudget,
    missing: Vec<MissingTemplate>,
    too_large: bool,
    /// True if the second fragment is the spec that `workflowTemplateRef` references.
    has_base: bool,
}

impl Expander<'_> {
    fn run(&mut self, spec: &Value, path: &str, namespace: &str) {
        let own = self.libraries.add(TemplateLibrary::new(None, spec, path));
        let origin = format!("{path}.workflowTemplateRef");
        let base = spec.get("workflowTemplateRef").and_then(TemplateRef::read);
        let base = base.and_then(|reference| self.find(&reference, origin.clone()));
        let settings_of = |library: Option<usize>| {
            let library = library.and_then(|library| self.libraries.library(library));
            library.map_or(Value::Null, |library| library.settings.clone())
        };
        let specs = [settings_of(Some(own)), settings_of(base)];
        let lists =
            [0, 1].map(|origin: usize| specs[origin].get("arguments").unwrap_or(&Value::Null));
        self.globals = Scope::of_workflow(namespace, lists, &mut self.budget);
        let arguments = self.globals.substitute_all(&merge_arguments(lists), &mut self.budget);
        let mut locations =
            vec![FragmentLocation { library: own, chain: String::new(), path: path.to_owned() }];
        locations.extend(base.map(|library| FragmentLocation {
            library,
            chain: format!("{origin}: "),
            path: self.libraries.library(library).map_or_else(String::new, |it| it.path.clone()),
        }));
        self.has_base = base.is_some();
        for (location, spec) in locations.iter().zip(&specs) {
            self.add_spec(location.clone(), spec);
        }
        let entry = |it: &Value| Some(it.get("entrypoint")?.as_str()?.to_owned());
        if let Some(entry) = specs.iter().find_map(entry) {
            self.call_entrypoint(&entry, &arguments);
        }
        self.drain_pending();
        self.expand_uncalled(&locations[0]);
    }

    /// Adds a spec without its templates as a fragment. The first one is the root of the call
    /// graph.
    fn add_spec(&mut self, location: FragmentLocation, spec: &Value) {
        let globals = self.globals.clone();
        let content = globals.substitute_all(spec, &mut self.budget);
        let calls = calls::of_spec(spec, &location.path, &globals, &mut self.budget);
        let fragment = self.push(PartialFragment {
            location,
            site: String::new(),
            template: None,
            scope: globals,
            content,
        });
        self.follow(fragment, &calls);
    }

    /// Calls the entrypoint. The Argo controller rejects a workflow whose entrypoint is missing.
    fn call_entrypoint(&mut self, entry: &str, arguments: &Value) {
        let call = Call::entrypoint(arguments.clone());
        for fragment in self.same_workflow(0) {
            let location = self.fragments[fragment].location.clone();
            let library = self.libraries.library(location.library);
            if let Some(index) = library.and_then(|library| library.index_of(entry)) {
                return self.call_template(0, &call, location, index);
            }
        }
    }

    /// Returns the fragments whose templates this fragment can call by name. A workflow and its
    /// `workflowTemplateRef` count as one.
    fn same_workflow(&self, from: usize) -> Vec<usize> {
        let last_spec = usize::from(self.has_base);
        if from == 0 { (0..=last_spec).collect() } else { vec![from] }
    }

    /// Expands the templates that have no caller.
    fn expand_uncalled(&mut self, own: &FragmentLocation) {
        let library = self.libraries.library(own.library);
        for index in 0..library.map_or(0, |library| library.templates.len()) {
            if self.is_full() {
                return;
            }
            let path = format!("{}.templates[{index}]", own.path);
            let is_here = |it: &PartialFragment| {
                it.location.library == own.library && it.location.path == path
            };
            if !self.fragments.iter().any(is_here) {
                let call = Call::entrypoint(Value::Null);
                self.call_template(0, &call, own.clone(), index);
                self.drain_pending();
            }
        }
    }

    /// Follows the calls of all pending fragments.
    fn drain_pending(&mut self) {
        while let Some(fragment) = self.pending.pop_front() {
            let Some(partial) = self.fragments.get(fragment) else {
                return;
            };
            let Some(template) = partial.template.clone() else {
                continue;
            };
            let scope = partial.scope.clone();
            let path = partial.location.path.clone();
            let calls = calls::of_template(&template, &path, &scope, &mut self.budget);
            self.follow(fragment, &calls);
        }
    }

    fn follow(&mut self, from: usize, calls: &[Call]) {
        for call in calls {
            if self.is_full() {
                return;
            }
            self.add_arguments(from, call);
            match &call.callee {
                Callee::Local(name) => self.call_local(from, call, name),
                Callee::External(reference) => self.call_external(from, call, reference),
                Callee::Inline(template, scope) => self.call_inline(from, call, template, scope),
            }
        }
    }

    /// Adds the arguments of a call as a separate fragment, because they may contain a manifest.
    fn add_arguments(&mut self, from: usize, call: &Call) {
        let location = self.fragments[from].location.clone();
        if call.arguments.is_null() {
            return;
        }
        let fragment = self.push(PartialFragment {
            location: FragmentLocation { path: format!("{}.arguments", call.site), ..location },
            site: self.fragments[from].site.clone(),
            template: None,
            scope: Scope::default(),
            content: call.arguments.clone(),
        });
        self.edges.push((from, fragment, call.copies));
    }

    /// Calls a template of the same spec, or all of them if the name is only known at run time.
    fn call_local(&mut self, from: usize, call: &Call, name: &str) {
        let unresolved = name.contains(RUNTIME_VALUE);
        let mut callees = Vec::new();
        for entry in self.same_workflow(from) {
            let location = &self.fragments[entry].location;
            let Some(library) = self.libraries.library(location.library) else {
                continue;
            };
            let matching = (0..library.templates.len())
                .filter(|index| unresolved || library.index_of(name) == Some(*index));
            callees.extend(matching.map(|index| (location.clone(), index)));
        }
        if callees.is_empty() {
            let path = format!("{}{}", self.fragments[from].location.chain, call.site);
            let reason =
                format!("template \"{name}\" does not exist, so its effect cannot be determined");
            self.missing.push(MissingTemplate { path, reason });
        }
        for (location, index) in callees {
            self.call_template(from, call, location, index);
        }
    }

    /// Calls a template of another object.
    fn call_external(&mut self, from: usize, call: &Call, reference: &TemplateRef) {
        let ref_path = format!("{}{}.templateRef", self.fragments[from].location.chain, call.site);
        let Some(library) = self.find(reference, ref_path.clone()) else {
            return;
        };
        let loaded = self.libraries.library(library);
        match loaded.and_then(|loaded| loaded.index_of(&reference.template)) {
            Some(index) => {
                let location = FragmentLocation {
                    library,
                    chain: format!("{ref_path}: "),
                    path: String::new(),
                };
                self.call_template(from, call, location, index);
            }
            None => self.missing.push(MissingTemplate {
                path: ref_path,
                reason: format!(
                    "{reference} has no template \"{}\", so its effect cannot be determined",
                    reference.template
                ),
            }),
        }
    }

    fn find(&mut self, reference: &TemplateRef, path: String) -> Option<usize> {
        match self.libraries.find(reference) {
            Ok(library) => Some(library),
            Err(reason) => {
                self.missing.push(MissingTemplate { path, reason });
                None
            }
        }
    }

    fn call_inline(&mut self, from: usize, call: &Call, template: &Value, outer: &Scope) {
        let inner = self.globals.for_template(template, &call.arguments, &mut self.budget);
        let location = FragmentLocation {
            path: format!("{}.inline", call.site),
            ..self.fragments[from].location.clone()
        };
        let site = self.fragments[from].site.clone();
        self.add_edge(
            from,
            call.copies,
            PartialFragment {
                location,
                site,
                template: Some(Rc::new(template.clone())),
                scope: outer.for_inline(inner),
                content: Value::Null,
            },
        );
    }

    /// Calls the template at this index of a library.
    fn call_template(
        &mut self,
        from: usize,
        call: &Call,
        location: FragmentLocation,
        index: usize,
    ) {
        let Some(library) = self.libraries.library(location.library) else {
            return;
        };
        let Some(template) = library.templates.get(index).cloned() else {
            return;
        };
        let path = format!("{}.templates[{index}]", library.path);
        let same_library = location.library == self.fragments[from].location.library;
        let site = if same_library { call.site.clone() } else { String::new() };
        let scope = self.globals.for_template(&template, &call.arguments, &mut self.budget);
        self.add_edge(
            from,
            call.copies,
            PartialFragment {
                location: FragmentLocation { path, ..location },
                site,
                template: Some(template),
                scope,
                content: Value::Null,
            },
        );
    }

    /// Adds a call edge to a template, and expands the template unless it was already expanded with
    /// the same variables.
    fn add_edge(&mut self, from: usize, copies: Overlap, partial: PartialFragment) {
        let key =
            (partial.location.library, partial.location.path.clone(), partial.scope.local.clone());
        let existing = self.indices.get(&key).copied();
        let fragment = existing.unwrap_or_else(|| {
            let template = partial.template.as_deref().unwrap_or(&Value::Null);
            let own = without(template, &["steps", "dag"]);
            let content = partial.scope.substitute_all(&own, &mut self.budget);
            let fragment = self.push(PartialFragment { content, ..partial });
            self.indices.insert(key, fragment);
            self.pending.push_back(fragment);
            fragment
        });
        self.edges.push((from, fragment, copies));
    }

    /// Returns true if a size limit is reached, and marks the workflow as too large.
    fn is_full(&mut self) -> bool {
        self.too_large |= self.fragments.len() >= MAX_FRAGMENTS || self.budget.0 == 0;
        self.too_large
    }

    fn push(&mut self, partial: PartialFragment) -> usize {
        self.fragments.push(partial);
        self.fragments.len().saturating_sub(1)
    }

    /// Assigns each fragment its path and counts its runs.
    fn finish(self) -> ExpandedWorkflow {
        let retries = self.fragments.iter().map(|partial| runs::attempts(&partial.content));
        let runs = runs::count(&retries.collect::<Vec<_>>(), &self.edges);
        ExpandedWorkflow {
            fragments: assign_paths(self.fragments, runs),
            sources: self.libraries.sources(),
            missing: self.missing,
            spec_count: usize::from(self.has_base).saturating_add(1),
            too_large: self.too_large || self.budget.0 == 0,
        }
    }
}

/// Concatenates two sets of arguments, the workflow's own first.
fn merge_arguments(lists: [&Value; 2]) -> Value {
    let list = |key: &str| {
        let items = lists.into_iter().filter_map(|it| it.get(key)?.as_array());
        Value::Array(items.flatten().cloned().collect())
    };
    serde_json::json!({"parameters": list("parameters"), "artifacts": list("artifacts")})
}

/// Returns a copy of a map without the given keys.
pub(super) fn without(value: &Value, keys: &[&str]) -> Value {
    let members = value.as_object().into_iter().flatten();
    let retained = members.filter(|(key, _)| !keys.contains(&key.as_str()));
    Value::Object(retained.map(|(key, it)| (key.clone(), it.clone())).collect())
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn expansion_stops_at_the_fragment_limit() {
        let is_too_large = |templates: usize| {
            let templates = vec![json!({"name": "t", "suspend": {}}); templates];
            let workflow = json!({
                "apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow",
                "metadata": {"name": "x"}, "spec": {"templates": templates}
            });
            let workflow = Object::new(workflow).unwrap();
            expand(&workflow, &workflow.spec(), ReferencedObjects::NONE).too_large
        };
        // The spec without its templates is also a fragment.
        assert!(!is_too_large(MAX_FRAGMENTS - 1));
        assert!(is_too_large(MAX_FRAGMENTS));
    }
}
