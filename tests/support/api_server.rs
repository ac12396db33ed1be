//! What the fake API servers have in common: responses, and the ways to reach them.
//!
//! Each keeps its own state, because each simulates something else. `fake_api` has optimistic
//! concurrency, `server::watch::fake` discovery, pages and broken watches, `run::controller` the
//! controllers of pods, and `cli::runs` the leader.

use std::convert::Infallible;

use axum::Router;
use axum::body::Body;
use http::request::Parts;
use http::{Request, Response, StatusCode};
use http_body_util::BodyExt as _;
use kube::Client;
use serde_json::{Value, json};
use tokio::net::TcpListener;

/// Returns a client that calls `handle` with each request and its JSON body, and uses no socket.
pub(crate) fn in_process_client<F>(
    handle: impl Fn(Parts, Value) -> F + Clone + Send + 'static,
) -> Client
where
    F: Future<Output = Response<Body>> + Send + 'static,
{
    let service = tower::service_fn(move |request: Request<kube::client::Body>| {
        let handle = handle.clone();
        async move {
            let (parts, body) = request.into_parts();
            let body = body.collect().await.unwrap().to_bytes();
            let body = serde_json::from_slice(&body).unwrap_or(Value::Null);
            Ok::<_, Infallible>(handle(parts, body).await)
        }
    });
    Client::new(service, "default")
}

/// Serves `routes` on a loopback port, and returns the URL.
pub(crate) async fn serve(routes: Router) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async { axum::serve(listener, routes).await });
    url
}

pub(crate) fn json_response(status: StatusCode, body: &Value) -> Response<Body> {
    let mut response = Response::new(Body::from(format!("{body}\n")));
    *response.status_mut() = status;
    response
}

/// Returns the Status with which an API server rejects a request.
pub(crate) fn failure(status: StatusCode, reason: &str) -> (StatusCode, Value) {
    let body = json!({"apiVersion": "v1", "kind": "Status", "status": "Failure", "message": "no",
        "reason": reason, "code": status.as_u16()});
    (status, body)
}

/// Whether the object at a path belongs to a collection, which covers one namespace or all.
pub(crate) fn is_in_collection(object: &str, list: &str) -> bool {
    let Some((collection, _)) = object.rsplit_once('/') else {
        return false;
    };
    let across_namespaces = || {
        let (prefix, plural) = list.rsplit_once('/')?;
        let namespaced = collection.strip_prefix(prefix)?.strip_prefix("/namespaces/")?;
        namespaced.split_once('/').map(|(_, own)| own == plural)
    };
    collection == list || across_namespaces() == Some(true)
}
