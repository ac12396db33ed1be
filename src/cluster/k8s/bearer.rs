//! Adds a bearer token that firebreak itself obtains to each request.

use futures::future::BoxFuture;
use http::header::AUTHORIZATION;
use http::{HeaderValue, Request};
use kube::Client;
use kube::client::Body;

/// Returns a client that asks for a token before each request of `inner`.
pub(super) fn with_token(
    inner: Client,
    token: impl Fn() -> BoxFuture<'static, anyhow::Result<String>> + Send + 'static,
) -> Client {
    let namespace = inner.default_namespace().to_owned();
    let service = tower::service_fn(move |mut request: Request<Body>| {
        let token = token();
        let inner = inner.clone();
        async move {
            let header =
                async { anyhow::Ok(HeaderValue::try_from(format!("Bearer {}", token.await?))?) };
            let header = header.await;
            let mut header =
                header.map_err(|error| kube::Error::Service(format!("{error:#}").into()))?;
            header.set_sensitive(true);
            request.headers_mut().insert(AUTHORIZATION, header);
            inner.send(request).await
        }
    });
    Client::new(service, namespace)
}
