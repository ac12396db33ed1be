//! In-process requests to the API server. Users have `kubectl`, but each call of it costs 0.1 s of
//! CPU time, which is too much for polling.

use std::time::Duration;

use http::Request;
use kube::Client;
use serde_json::Value;
use tokio::task::JoinHandle;
use tokio::time::timeout;

use super::{Bed, patiently, until};

const PATIENCE: Duration = Duration::from_secs(90);

/// Sends a request to the API server. Returns the response body or the error message.
pub(crate) async fn ask(
    client: &Client,
    (method, path): (&str, &str),
    body: Option<&Value>,
) -> Result<Value, String> {
    let kind = match method {
        "PATCH" => "application/merge-patch+json",
        _ => "application/json",
    };
    let bytes = body.map(|it| it.to_string().into_bytes());
    let request = Request::builder().method(method).uri(path);
    let request = request.header("content-type", kind);
    let request = request
        .body(bytes.unwrap_or_default())
        .expect("the request should be valid");
    let answer: Result<Value, kube::Error> = client.request(request).await;
    answer.map_err(|error| error.to_string())
}

/// A background task that is aborted on drop.
pub(crate) struct Beside(JoinHandle<()>);

impl Drop for Beside {
    fn drop(&mut self) {
        self.0.abort();
    }
}

impl Bed {
    /// Sends a request as admin. Returns the response body or the error message.
    pub(crate) fn request(
        &self,
        (method, path): (&str, &str),
        body: Option<&Value>,
    ) -> Result<Value, String> {
        let client = self.api.get_or_init(|| self.admin_client());
        let answer = async { timeout(PATIENCE, ask(client, (method, path), body)).await };
        let late = |_| Err(format!("{method} {path}: no response within {PATIENCE:?}"));
        self.wait(answer).unwrap_or_else(late)
    }

    /// Gets the object at `path`, with retries: the first request after an API server outage may
    /// still fail.
    pub(crate) fn get(&self, path: &str) -> Value {
        until(path, || self.request(("GET", path), None))
    }

    /// Returns the items of the list at `path`.
    pub(crate) fn list(&self, path: &str) -> Vec<Value> {
        let list = self.get(path);
        list["items"].as_array().cloned().unwrap_or_default()
    }

    /// Creates an object. `plural` is the name of its resource.
    pub(crate) fn create(&self, object: &Value, plural: &str) -> Result<Value, String> {
        let path = collection(object, plural);
        let name = object["metadata"]["name"].as_str().unwrap_or_default();
        let (own, mut again) = (format!("{path}/{name}"), false);
        patiently(|| match self.request(("POST", &path), Some(object)) {
            // An earlier attempt timed out but did create the object.
            Err(why) if again && why.contains("already exists") => {
                self.request(("GET", &own), None)
            }
            answer => {
                again = true;
                answer
            }
        })
    }

    /// Runs a task in the background until the returned handle is dropped.
    pub(crate) fn beside(&self, work: impl Future<Output = ()> + Send + 'static) -> Beside {
        Beside(self.runtime.spawn(work))
    }
}

/// Returns the collection path for an object's kind and namespace.
fn collection(object: &Value, plural: &str) -> String {
    let version = object["apiVersion"]
        .as_str()
        .expect("the object should have an apiVersion");
    let root = if version.contains('/') { "apis" } else { "api" };
    match object["metadata"]["namespace"].as_str() {
        Some(place) => format!("/{root}/{version}/namespaces/{place}/{plural}"),
        None => format!("/{root}/{version}/{plural}"),
    }
}
