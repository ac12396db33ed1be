//! An in-memory API server that is complete enough for optimistic concurrency. It stores objects by
//! path, each with a `resourceVersion`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard};

use http::{Method, StatusCode};
use kube::Client;
use serde_json::{Value, json};

use super::api_server::{failure, in_process_client, is_in_collection, json_response};

/// An in-memory API server.
#[derive(Clone, Default)]
pub(crate) struct FakeApi {
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
struct State {
    objects: BTreeMap<String, Value>,
    version: u64,
    unresponsive: bool,
    /// Collection paths that can be listed even when they are empty.
    defined: BTreeSet<String>,
    forbidden: BTreeSet<String>,
    writes: Vec<(String, Value)>,
}

impl FakeApi {
    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    /// Returns a client for this server.
    pub(crate) fn client(&self) -> Client {
        let api = self.clone();
        in_process_client(move |request, body| {
            let api = api.clone();
            async move {
                if api.state().unresponsive {
                    std::future::pending::<()>().await;
                }
                // Yield so that other clients can run between a read and the write that depends on
                // it.
                tokio::task::yield_now().await;
                let (status, body) = api.handle(&request.method, request.uri.path(), body);
                json_response(status, &body)
            }
        })
    }

    /// Sets whether requests hang without a response.
    pub(crate) fn set_unresponsive(&self, unresponsive: bool) {
        self.state().unresponsive = unresponsive;
    }

    /// Rejects requests for exactly this path.
    pub(crate) fn forbid(&self, path: &str) {
        self.state().forbidden.insert(path.to_owned());
    }

    /// Registers a kind by its collection path, or removes it with all its objects.
    pub(crate) fn define(&self, path: &str, exists: bool) {
        let mut state = self.state();
        if exists {
            state.defined.insert(path.to_owned());
        } else {
            state.defined.remove(path);
            state.objects.retain(|it, _| !is_in_collection(it, path));
        }
    }

    /// Returns the object stored at this path.
    pub(crate) fn get(&self, path: &str) -> Option<Value> {
        self.state().objects.get(path).cloned()
    }

    /// Stores an object at a path unconditionally. `None` deletes it.
    pub(crate) fn put(&self, path: &str, object: Option<Value>) {
        let mut state = self.state();
        match object {
            Some(object) => drop(state.store(path, object)),
            None => drop(state.objects.remove(path)),
        }
    }

    /// Returns the path and body of each successful write by a client.
    pub(crate) fn writes(&self) -> Vec<(String, Value)> {
        self.state().writes.clone()
    }

    fn handle(&self, method: &Method, path: &str, body: Value) -> (StatusCode, Value) {
        let mut state = self.state();
        if state.forbidden.contains(path) {
            return failure(StatusCode::FORBIDDEN, "Forbidden");
        }
        if *method == Method::GET {
            return match state.objects.get(path) {
                Some(object) => (StatusCode::OK, object.clone()),
                None => state.list(path),
            };
        }
        if *method == Method::DELETE {
            return match state.objects.remove(path) {
                Some(object) => (StatusCode::OK, object),
                None => failure(StatusCode::NOT_FOUND, "NotFound"),
            };
        }
        let path = match body["metadata"]["name"].as_str() {
            Some(name) if *method == Method::POST => format!("{path}/{name}"),
            _ => path.trim_end_matches("/status").to_owned(),
        };
        let old = state.objects.get(&path).cloned();
        let new = match (method, old) {
            (&Method::POST, Some(_)) => return failure(StatusCode::CONFLICT, "AlreadyExists"),
            (&Method::POST, None) => body.clone(),
            (_, None) => return failure(StatusCode::NOT_FOUND, "NotFound"),
            (&Method::PATCH, Some(mut old)) if body.is_object() => {
                let version = &body["metadata"]["resourceVersion"];
                if !version.is_null() && *version != old["metadata"]["resourceVersion"] {
                    return failure(StatusCode::CONFLICT, "Conflict");
                }
                json_patch::merge(&mut old, &body);
                old
            }
            (&Method::PATCH, Some(mut old)) => {
                let patch: json_patch::Patch = serde_json::from_value(body.clone()).unwrap();
                if json_patch::patch(&mut old, &patch).is_err() {
                    return failure(StatusCode::UNPROCESSABLE_ENTITY, "Invalid");
                }
                old
            }
            (_, Some(old)) => {
                let version = &body["metadata"]["resourceVersion"];
                if !version.is_null() && *version != old["metadata"]["resourceVersion"] {
                    return failure(StatusCode::CONFLICT, "Conflict");
                }
                body.clone()
            }
        };
        state.writes.push((path.clone(), body));
        (StatusCode::OK, state.store(&path, new))
    }
}

impl State {
    /// Lists the objects of a collection.
    fn list(&self, path: &str) -> (StatusCode, Value) {
        let members = self.objects.iter().filter(|(it, _)| is_in_collection(it, path));
        let items: Vec<&Value> = members.map(|(_, object)| object).collect();
        if items.is_empty() && !self.defined.contains(path) {
            return failure(StatusCode::NOT_FOUND, "NotFound");
        }
        let version = json!({"resourceVersion": self.version.to_string()});
        (StatusCode::OK, json!({"metadata": version, "items": items}))
    }

    fn store(&mut self, path: &str, mut object: Value) -> Value {
        self.version += 1;
        object["metadata"]["resourceVersion"] = self.version.to_string().into();
        self.objects.insert(path.to_owned(), object.clone());
        object
    }
}
