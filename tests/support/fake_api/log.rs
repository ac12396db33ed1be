//! The log of requests, and of the writes that were stored.

use http::Method;
use serde_json::Value;

use super::{FakeApi, Request};

#[derive(Default)]
pub(super) struct Log {
    pub(super) requests: Vec<Request>,
    pub(super) writes: Vec<Write>,
}

/// A client's write that was stored: neither rejected nor a dry run.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Write {
    /// An eviction is a `DELETE`, with its DeleteOptions as the body.
    pub(crate) method: Method,
    /// The path of the object, even if the request went to its collection or to a subresource.
    pub(crate) path: String,
    pub(crate) body: Value,
}

impl FakeApi {
    /// Returns the requests since the last call, whatever their answers.
    pub(crate) fn take_requests(&self) -> Vec<Request> {
        std::mem::take(&mut self.state().log.requests)
    }

    /// Returns the paths and queries of the requests since the last call.
    pub(crate) fn take_uris(&self) -> Vec<String> {
        self.take_requests().iter().map(|request| request.uri.to_string()).collect()
    }

    /// Returns all writes so far.
    pub(crate) fn writes(&self) -> Vec<Write> {
        self.state().log.writes.clone()
    }
}
