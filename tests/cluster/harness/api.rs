//! The API server asked from this process. `kubectl` is what users have, and each call of it takes a tenth of a
//! second of a processor: whoever waits asks too often for that.

use std::time::Duration;

use http::Request;
use kube::Client;
use serde_json::Value;
use tokio::task::JoinHandle;
use tokio::time::timeout;

use super::{Bed, patiently, until};

/// How long an answer may take.
const PATIENCE: Duration = Duration::from_secs(90);

/// A request to the API server: what it answers, or what it complains of.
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
    let request = request.body(bytes.unwrap_or_default()).expect("a request");
    let answer: Result<Value, kube::Error> = client.request(request).await;
    answer.map_err(|error| error.to_string())
}

/// Work that goes on until this is dropped.
pub(crate) struct Beside(JoinHandle<()>);

impl Drop for Beside {
    fn drop(&mut self) {
        self.0.abort();
    }
}

impl Bed {
    /// A request of an administrator: what is answered, or complained of.
    pub(crate) fn request(
        &self,
        (method, path): (&str, &str),
        body: Option<&Value>,
    ) -> Result<Value, String> {
        let client = self.api.get_or_init(|| self.admin_client());
        let answer = async { timeout(PATIENCE, ask(client, (method, path), body)).await };
        let late = |_| Err(format!("{method} {path}: no answer within {PATIENCE:?}"));
        self.wait(answer).unwrap_or_else(late)
    }

    /// What stands at a path. The first answer after the API server was away may be that it is.
    pub(crate) fn get(&self, path: &str) -> Value {
        until(path, || self.request(("GET", path), None))
    }

    /// The objects of a list.
    pub(crate) fn list(&self, path: &str) -> Vec<Value> {
        let list = self.get(path);
        list["items"].as_array().cloned().unwrap_or_default()
    }

    /// Makes an object, whose plural is given.
    pub(crate) fn create(&self, object: &Value, plural: &str) -> Result<Value, String> {
        let path = collection(object, plural);
        let name = object["metadata"]["name"].as_str().unwrap_or_default();
        let (own, mut again) = (format!("{path}/{name}"), false);
        patiently(|| match self.request(("POST", &path), Some(object)) {
            // It was made, and nobody could say so in time.
            Err(why) if again && why.contains("already exists") => {
                self.request(("GET", &own), None)
            }
            answer => {
                again = true;
                answer
            }
        })
    }

    /// Has something go on beside the test, until what is given back is dropped.
    pub(crate) fn beside(&self, work: impl Future<Output = ()> + Send + 'static) -> Beside {
        Beside(self.runtime.spawn(work))
    }
}

/// The path of the objects of a kind, in the namespace of one of them.
fn collection(object: &Value, plural: &str) -> String {
    let version = object["apiVersion"].as_str().expect("an API version");
    let root = if version.contains('/') { "apis" } else { "api" };
    match object["metadata"]["namespace"].as_str() {
        Some(place) => format!("/{root}/{version}/namespaces/{place}/{plural}"),
        None => format!("/{root}/{version}/{plural}"),
    }
}
