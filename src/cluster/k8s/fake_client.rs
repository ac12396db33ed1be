//! A client for unit tests, which talks to no server.

use std::convert::Infallible;

use http::{Request, Response};
use kube::Client;
use kube::client::Body;
use serde_json::Value;

/// Returns a client whose every request succeeds with what `answer` returns at that time.
pub(crate) fn answering(answer: impl Fn() -> Value + Send + 'static) -> Client {
    let server = tower::service_fn(move |_: Request<Body>| {
        let body = Body::from(answer().to_string().into_bytes());
        std::future::ready(Ok::<_, Infallible>(Response::new(body)))
    });
    Client::new(server, "default")
}
