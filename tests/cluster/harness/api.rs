//! In-process requests to the API server. Users have `kubectl`, but each call of it costs 0.1 s of
//! CPU time, which is too much for polling.

use std::time::Duration;

use http::Request;
use kube::Client;
use serde_json::Value;
use tokio::task::JoinHandle;
use tokio::time::timeout;

use super::{TestCluster, retry_timeouts, until};

const REQUEST_TIMEOUT: Duration = Duration::from_secs(90);

/// Sends a request to the API server. Returns the response body or the error message.
pub(crate) async fn api_request(
    client: &Client,
    method: &str,
    path: &str,
    body: Option<&Value>,
) -> Result<Value, String> {
    let content_type = match method {
        "PATCH" => "application/merge-patch+json",
        _ => "application/json",
    };
    let bytes = body.map(|it| it.to_string().into_bytes());
    let request = Request::builder().method(method).uri(path);
    let request = request.header("content-type", content_type);
    let request = request.body(bytes.unwrap_or_default()).expect("the request should be valid");
    let response: Result<Value, kube::Error> = client.request(request).await;
    response.map_err(|error| error.to_string())
}

/// A background task that is aborted on drop.
pub(crate) struct BackgroundTask(JoinHandle<()>);

impl Drop for BackgroundTask {
    fn drop(&mut self) {
        self.0.abort();
    }
}

impl TestCluster {
    /// Sends a request as admin. Returns the response body or the error message.
    pub(crate) fn request(
        &self,
        method: &str,
        path: &str,
        body: Option<&Value>,
    ) -> Result<Value, String> {
        let client = self.api.get_or_init(|| self.admin_client());
        let response =
            async { timeout(REQUEST_TIMEOUT, api_request(client, method, path, body)).await };
        let timed_out = |_| Err(format!("{method} {path}: no response within {REQUEST_TIMEOUT:?}"));
        self.block_on(response).unwrap_or_else(timed_out)
    }

    /// Gets the object at `path`, with retries: the first request after an API server outage may
    /// still fail.
    pub(crate) fn get(&self, path: &str) -> Value {
        until(path, || self.request("GET", path, None))
    }

    /// Returns the items of the list at `path`.
    pub(crate) fn list(&self, path: &str) -> Vec<Value> {
        let list = self.get(path);
        list["items"].as_array().cloned().unwrap_or_default()
    }

    /// Creates an object. `plural` is the name of its resource.
    pub(crate) fn create(&self, object: &Value, plural: &str) -> Result<Value, String> {
        let path = collection_path(object, plural);
        let name = object["metadata"]["name"].as_str().unwrap_or_default();
        let object_path = format!("{path}/{name}");
        let mut is_retry = false;
        retry_timeouts(|| match self.request("POST", &path, Some(object)) {
            // An earlier attempt timed out but did create the object.
            Err(error) if is_retry && error.contains("already exists") => {
                self.request("GET", &object_path, None)
            }
            response => {
                is_retry = true;
                response
            }
        })
    }

    /// Runs a task in the background until the returned handle is dropped.
    pub(crate) fn spawn(&self, task: impl Future<Output = ()> + Send + 'static) -> BackgroundTask {
        BackgroundTask(self.runtime.spawn(task))
    }
}

/// Returns the collection path for an object's kind and namespace.
fn collection_path(object: &Value, plural: &str) -> String {
    let version = object["apiVersion"].as_str().expect("the object should have an apiVersion");
    let root = if version.contains('/') { "apis" } else { "api" };
    match object["metadata"]["namespace"].as_str() {
        Some(namespace) => format!("/{root}/{version}/namespaces/{namespace}/{plural}"),
        None => format!("/{root}/{version}/{plural}"),
    }
}
