//! A request, as hooks and the log see it.

use http::request::Parts;
use http::{HeaderMap, Method, Uri};
use serde_json::Value;

use super::path::ApiPath;

/// A request to the fake API server.
#[derive(Debug, Clone)]
pub(crate) struct Request {
    pub(crate) method: Method,
    pub(crate) uri: Uri,
    pub(crate) headers: HeaderMap,
    /// Null if there is no body.
    pub(crate) body: Value,
}

impl Request {
    pub(super) fn new(parts: Parts, body: &[u8]) -> Self {
        let body = serde_json::from_slice(body).unwrap_or_default();
        Self { method: parts.method, uri: parts.uri, headers: parts.headers, body }
    }

    pub(crate) fn path(&self) -> &str {
        self.uri.path()
    }

    /// Returns the decoded value of a query parameter.
    pub(crate) fn parameter(&self, name: &str) -> Option<String> {
        let query = self.uri.query().unwrap_or_default();
        let mut parameters = form_urlencoded::parse(query.as_bytes());
        parameters.find(|(key, _)| key == name).map(|(_, value)| value.into_owned())
    }

    /// Returns every value of a header.
    pub(crate) fn header(&self, name: &str) -> Vec<&str> {
        self.headers.get_all(name).iter().map(|value| value.to_str().unwrap()).collect()
    }

    /// Whether the request is about a resource such as `pods`, with any verb and in any namespace.
    pub(crate) fn is_for(&self, resource: &str) -> bool {
        ApiPath::parse(self.path()).is_some_and(|target| target.key.resource == resource)
    }

    /// Whether the request lists a collection, and does not watch it.
    pub(crate) fn is_list(&self) -> bool {
        let is_collection =
            ApiPath::parse(self.path()).is_some_and(|target| target.key.name.is_empty());
        is_collection && !self.is_write() && !self.is_watch()
    }

    pub(crate) fn is_watch(&self) -> bool {
        self.parameter("watch").is_some()
    }

    /// Whether the request creates, changes or deletes something, even as a dry run.
    pub(crate) fn is_write(&self) -> bool {
        self.method != Method::GET
    }
}
