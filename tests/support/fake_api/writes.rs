//! Creation, replacement, patches, deletion and eviction, with their preconditions and dry runs.

use http::Method;
use serde_json::{Value, json};

use super::path::{ApiPath, Key};
use super::{FakeApi, Reply, Request, State, Write};

const MAX_LABEL_VALUE_LEN: usize = 63;
/// The `deletionTimestamp` of every object that its finalizers hold. The server has no clock.
const DELETION_TIME: &str = "2026-10-01T10:00:00Z";

/// A write that has passed its checks.
struct Accepted {
    key: Key,
    write: Write,
    /// The object as it will be stored, or as it was before its deletion.
    object: Value,
}

impl FakeApi {
    /// Answers a request other than GET.
    pub(super) fn write(&self, target: &ApiPath, request: &Request) -> Reply {
        // A review is a question. Only a hook can give it an answer.
        if target.key.resource.ends_with("reviews") {
            return Reply::json(201, &request.body);
        }

        let mut state = self.state();
        let accepted = match state.check(target, request) {
            Ok(accepted) => accepted,
            Err(rejection) => return rejection,
        };

        let write = accepted.write.clone();
        let code = if write.method == Method::POST { 201 } else { 200 };
        if request.parameter("dryRun").is_some() || write.body["dryRun"].is_array() {
            return Reply::json(code, &accepted.object);
        }

        let object = state.apply(accepted);
        drop(state);
        self.run_controllers(&write);
        Reply::json(code, &object)
    }
}

impl State {
    fn check(&mut self, target: &ApiPath, request: &Request) -> Result<Accepted, Reply> {
        if has_overlong_label(&request.body) {
            return Err(Reply::failure(422, "a label must be no more than 63 characters"));
        }
        if request.method == Method::POST && target.key.name.is_empty() {
            return self.check_creation(target, request);
        }

        let mut write = Write {
            method: request.method.clone(),
            path: request.path().to_owned(),
            body: request.body.clone(),
        };
        if !target.subresource.is_empty() {
            write.path.truncate(write.path.len() - target.subresource.len() - 1);
        }

        // There are no disruption budgets, so an eviction is a deletion.
        if target.subresource == "eviction" {
            write.method = Method::DELETE;
            write.body = request.body["deleteOptions"].clone();
        }

        let old = self.store.objects.get(&target.key).ok_or_else(Reply::not_found)?;
        check_preconditions(old, &write.body)?;
        let object = match write.method {
            Method::DELETE => old.clone(),
            Method::PATCH => patched(old, &write.body)?,
            _ => replaced(old, &write.body),
        };
        Ok(Accepted { key: target.key.clone(), write, object })
    }

    fn check_creation(&mut self, target: &ApiPath, request: &Request) -> Result<Accepted, Reply> {
        let metadata = &request.body["metadata"];
        let name = match (metadata["name"].as_str(), metadata["generateName"].as_str()) {
            (Some(name), _) => name.to_owned(),
            (None, Some(prefix)) => format!("{prefix}{}", self.store.next_serial()),
            (None, None) => return Err(Reply::failure(422, "name or generateName is required")),
        };

        let path = format!("{}/{name}", request.path());
        let key = Key::at(&path);
        if self.store.objects.contains_key(&key) {
            return Err(Reply::already_exists());
        }

        let mut object = request.body.clone();
        object["metadata"]["name"] = json!(name);
        object["metadata"].as_object_mut().unwrap().remove("uid");
        if !target.key.namespace.is_empty() {
            object["metadata"]["namespace"] = json!(target.key.namespace);
        }

        let write = Write { method: Method::POST, path, body: request.body.clone() };
        Ok(Accepted { key, write, object })
    }

    /// Stores a write, and returns the object for its response.
    fn apply(&mut self, accepted: Accepted) -> Value {
        let Accepted { key, write, mut object } = accepted;
        let method = write.method.clone();
        self.log.writes.push(write);

        if method == Method::POST {
            return self.create(key, object);
        }

        let finalizers = object["metadata"]["finalizers"].as_array();
        let is_held = finalizers.is_some_and(|finalizers| !finalizers.is_empty());
        if method == Method::DELETE {
            if !is_held {
                return self.remove(&key).unwrap();
            }
            object["metadata"]["deletionTimestamp"] = json!(DELETION_TIME);
        }

        let object = self.put(key.clone(), object);
        if !is_held && !object["metadata"]["deletionTimestamp"].is_null() {
            self.remove(&key);
        }
        object
    }
}

/// Rejects a write that was meant for another version of the object, or for an earlier object.
fn check_preconditions(old: &Value, body: &Value) -> Result<(), Reply> {
    for (expected, field) in [
        (&body["metadata"]["resourceVersion"], "resourceVersion"),
        (&body["preconditions"]["resourceVersion"], "resourceVersion"),
        (&body["preconditions"]["uid"], "uid"),
    ] {
        if !expected.is_null() && *expected != old["metadata"][field] {
            return Err(Reply::failure(409, "the object has been modified"));
        }
    }
    Ok(())
}

/// Applies a JSON patch if the body is a list, and otherwise a merge patch.
fn patched(old: &Value, patch: &Value) -> Result<Value, Reply> {
    let mut object = old.clone();
    if patch.is_array() {
        let operations: json_patch::Patch = serde_json::from_value(patch.clone()).unwrap();
        json_patch::patch(&mut object, &operations)
            .map_err(|error| Reply::failure(422, &error.to_string()))?;
    } else {
        json_patch::merge(&mut object, patch);
    }
    Ok(object)
}

fn replaced(old: &Value, new: &Value) -> Value {
    let mut object = new.clone();
    if let Some(uid) = old["metadata"].get("uid") {
        object["metadata"]["uid"] = uid.clone();
    }
    object
}

fn has_overlong_label(object: &Value) -> bool {
    let Some(labels) = object["metadata"]["labels"].as_object() else {
        return false;
    };
    labels.values().filter_map(Value::as_str).any(|value| value.len() > MAX_LABEL_VALUE_LEN)
}
