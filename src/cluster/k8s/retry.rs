//! Retries the reads that the API server throttles. It answers 429 while it fills its cache of a kind, as it does
//! for the first request after a restart, and a command has no later reconcile to make up for that.

use std::time::Duration;

use http::{Method, Request, Response, StatusCode};
use kube::Client;
use kube::client::Body;

const MAX_RETRIES: usize = 3;
const RETRY_DELAY: Duration = Duration::from_secs(1);

/// Time after which a read counts as slow. A write may be waiting for a webhook instead.
const SLOW_AFTER: Duration = Duration::from_secs(3);

/// Returns a client that sends a throttled GET again, and calls `on_slow` while one takes long. Writes are not retried:
/// 429 also denies an eviction.
pub fn retrying_client(inner: Client, on_slow: fn()) -> Client {
    let namespace = inner.default_namespace().to_owned();
    let service = tower::service_fn(move |request| send(inner.clone(), request, on_slow));
    Client::new(service, namespace)
}

async fn send(
    client: Client,
    request: Request<Body>,
    on_slow: fn(),
) -> kube::Result<Response<Body>> {
    if request.method() != Method::GET {
        return client.send(request).await;
    }
    let request = request.map(drop);
    let attempt = || {
        let sent = client.send(request.clone().map(|()| Body::empty()));
        async move {
            let mut sent = std::pin::pin!(sent);
            if let Ok(response) = tokio::time::timeout(SLOW_AFTER, &mut sent).await {
                return response;
            }
            on_slow();
            sent.await
        }
    };
    for _ in 0..MAX_RETRIES {
        let response = attempt().await?;
        if response.status() != StatusCode::TOO_MANY_REQUESTS {
            return Ok(response);
        }
        tokio::time::sleep(RETRY_DELAY).await;
    }
    attempt().await
}

#[cfg(test)]
mod tests {
    use std::convert::Infallible;
    use std::sync::Arc;
    use std::sync::atomic::{AtomicUsize, Ordering};

    use super::*;

    /// Returns the last status and the number of requests, from a server that throttles the first ones.
    async fn exchange(method: Method, throttled: usize) -> (u16, usize) {
        let count = Arc::new(AtomicUsize::new(0));
        let counter = Arc::clone(&count);
        let server = tower::service_fn(move |request: Request<Body>| {
            assert_eq!(request.uri(), "/api/v1/pods?limit=1");
            let is_throttled = counter.fetch_add(1, Ordering::Relaxed) < throttled;
            let response = Response::builder().status(if is_throttled { 429 } else { 200 });
            std::future::ready(Ok::<_, Infallible>(response.body(Body::empty()).unwrap()))
        });
        let client =
            retrying_client(Client::new(server, "default"), || panic!("no response was slow"));
        let request = Request::builder().method(method).uri("/api/v1/pods?limit=1");
        let response = client.send(request.body(Body::empty()).unwrap()).await;
        let status = response.unwrap().status().as_u16();
        (status, count.load(Ordering::Relaxed))
    }

    #[tokio::test(start_paused = true)]
    async fn only_reads_are_retried_and_only_three_times() {
        assert_eq!(exchange(Method::GET, 0).await, (200, 1));
        assert_eq!(exchange(Method::GET, 3).await, (200, 4));
        assert_eq!(exchange(Method::GET, 9).await, (429, 4));
        assert_eq!(exchange(Method::POST, 1).await, (429, 1));
    }
}
