//! Reads of one object, and lists with their selectors and pages.

use serde_json::{Value, json};

use super::path::{ApiPath, Key};
use super::{Reply, Request, State};

/// The objects that a list or a watch asks for.
pub(super) struct Selection {
    pub(super) target: ApiPath,
    labels: String,
    fields: String,
}

impl Selection {
    pub(super) fn new(target: ApiPath, request: &Request) -> Self {
        Self {
            target,
            labels: request.parameter("labelSelector").unwrap_or_default(),
            fields: request.parameter("fieldSelector").unwrap_or_default(),
        }
    }

    pub(super) fn includes(&self, key: &Key, object: &Value) -> bool {
        let labels = &object["metadata"]["labels"];
        let field = |path: &str| path.split('.').fold(object, |value, name| &value[name]);

        self.target.key.contains(key)
            && matches_selector(&self.labels, |name| &labels[name])
            && matches_selector(&self.fields, field)
    }
}

/// Whether each `KEY`, `!KEY`, `KEY=VALUE` and `KEY!=VALUE` of a selector holds.
fn matches_selector<'v>(selector: &str, value_of: impl Fn(&str) -> &'v Value) -> bool {
    assert!(!selector.contains('('), "the fake API server has no set-based selectors: {selector}");

    selector.split_terminator(',').all(|term| {
        if let Some((key, value)) = term.split_once("!=") {
            value_of(key) != value
        } else if let Some((key, value)) = term.split_once('=') {
            value_of(key) == value
        } else if let Some(key) = term.strip_prefix('!') {
            value_of(key).is_null()
        } else {
            !value_of(term).is_null()
        }
    })
}

impl State {
    /// Answers a GET that is not a watch.
    pub(super) fn read(&self, target: &ApiPath, request: &Request) -> Reply {
        if target.key.name.is_empty() {
            return self.list(&Selection::new(target.clone(), request), request);
        }

        // Other subresources, such as a pod's log, exist only if a hook provides them.
        let is_stored = ["", "status"].contains(&target.subresource.as_str());
        match self.store.objects.get(&target.key) {
            Some(object) if is_stored => Reply::ok(&in_version(object, target)),
            _ => Reply::not_found(),
        }
    }

    /// Returns the stored objects of a selection.
    pub(super) fn selected(&self, selection: &Selection) -> Vec<&Value> {
        let objects = self.store.objects.iter();
        let selected = objects.filter(|(key, object)| selection.includes(key, object));
        selected.map(|(_, object)| object).collect()
    }

    /// Returns one page. Its `continue` token is the number of objects up to its end.
    fn list(&self, selection: &Selection, request: &Request) -> Reply {
        let selected = self.selected(selection);
        let start = request.parameter("continue").map_or(0, |token| token.parse().unwrap());
        let page = selected.iter().skip(start).take(self.settings.page_size);
        let items: Vec<Value> = page.map(|object| list_item(object, &selection.target)).collect();

        let mut metadata = json!({"resourceVersion": self.store.version.to_string()});
        let end = start + items.len();
        if end < selected.len() {
            metadata["continue"] = json!(end.to_string());
        }
        Reply::ok(&json!({"kind": "List", "metadata": metadata, "items": items}))
    }
}

/// Returns an object in the version that was asked for. No field is converted.
pub(super) fn in_version(object: &Value, target: &ApiPath) -> Value {
    let mut object = object.clone();
    object["apiVersion"] = json!(target.api_version);
    object
}

/// Returns an object as a list has it. Those of a built-in kind lack `apiVersion` and `kind`.
fn list_item(object: &Value, target: &ApiPath) -> Value {
    let mut item = in_version(object, target);
    if target.is_built_in() {
        item.as_object_mut().unwrap().retain(|field, _| field != "apiVersion" && field != "kind");
    }
    item
}
