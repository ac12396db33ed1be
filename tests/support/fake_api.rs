//! An in-memory API server that is complete enough for optimistic concurrency. It stores objects by
//! path, each with a `resourceVersion`.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::sync::{Arc, Mutex, MutexGuard};

use axum::body::Body;
use axum::http::{Method, Request, Response, StatusCode};
use http_body_util::BodyExt as _;
use kube::Client;
use serde_json::{Value, json};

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
        let service = tower::service_fn(move |request: Request<kube::client::Body>| {
            let api = api.clone();
            async move {
                let (parts, body) = request.into_parts();
                let body = body.collect().await.unwrap().to_bytes();
                let body = serde_json::from_slice(&body).unwrap_or(Value::Null);
                if api.state().unresponsive {
                    std::future::pending::<()>().await;
                }
                // Yield so that other clients can run between a read and the write that depends on
                // it.
                tokio::task::yield_now().await;
                let (status, response_body) = api.handle(&parts.method, parts.uri.path(), body);
                let response_body = Body::from(response_body.to_string());
                let mut response = Response::new(response_body);
                *response.status_mut() = status;
                Ok::<_, Infallible>(response)
            }
        });
        Client::new(service, "default")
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
                merge(&mut old, &body);
                old
            }
            (&Method::PATCH, Some(mut old)) => {
                if !apply(&mut old, &body) {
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

/// Whether an object belongs to a collection, which may span all namespaces.
fn is_in_collection(object: &str, list: &str) -> bool {
    let Some((collection, _)) = object.rsplit_once('/') else {
        return false;
    };
    let across_namespaces = || {
        let (prefix, plural) = list.rsplit_once('/')?;
        let namespaced = collection.strip_prefix(prefix)?.strip_prefix("/namespaces/")?;
        namespaced.split_once('/').map(|(_, it)| it == plural)
    };
    collection == list || across_namespaces() == Some(true)
}

/// Applies a merge patch.
fn merge(object: &mut Value, patch: &Value) {
    let Some(fields) = patch.as_object() else {
        *object = patch.clone();
        return;
    };
    for (name, field) in fields {
        merge(&mut object[name], field);
    }
}

/// Applies a JSON Patch of `test` and `add` operations atomically.
fn apply(object: &mut Value, patch: &Value) -> bool {
    let mut patched = object.clone();
    for operation in patch.as_array().unwrap() {
        let path = operation["path"].as_str().unwrap();
        if operation["op"] == "test" {
            if patched.pointer(path) != Some(&operation["value"]) {
                return false;
            }
            continue;
        }
        let (parent, name) = path.rsplit_once('/').unwrap();
        let Some(parent) = patched.pointer_mut(parent) else {
            return false;
        };
        parent[name] = operation["value"].clone();
    }
    *object = patched;
    true
}

fn failure(status: StatusCode, reason: &str) -> (StatusCode, Value) {
    let body = json!({
        "apiVersion": "v1",
        "kind": "Status",
        "status": "Failure",
        "message": reason,
        "reason": reason,
        "code": status.as_u16(),
    });
    (status, body)
}
