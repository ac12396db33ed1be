//! HTTP requests for lists and watches, with buffered or line-by-line responses.

use std::fmt;
use std::io::BufRead as _;
use std::time::Duration;

use http::header::ACCEPT;
use http::{Request, Response, StatusCode};
use http_body_util::BodyExt as _;
use kube::Client;
use kube::client::Body;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use tokio::time::timeout;

use super::decode::{self, DecodeError, Status};
use super::served::ServedKind;
use crate::base::object::Object;
use crate::cluster::k8s::dynamic::innermost_cause;
use crate::cluster::k8s::request_timeout::{self, describe_timeout};

/// Timeout for the response headers of a watch.
const OPEN_TIMEOUT: Duration = Duration::from_secs(30);
/// Timeout for a complete buffered response.
const RESPONSE_TIMEOUT: Duration = Duration::from_mins(1);
/// Number of objects per list page.
const PAGE_SIZE: usize = 500;
/// Maximum length of a watch event in bytes. No object is this large.
const MAX_LINE_BYTES: usize = 64 << 20;
/// Buffer capacity that an idle watch retains.
const IDLE_BUFFER_BYTES: usize = 16 << 10;
/// Maximum size of an error response body that is read.
const MAX_ERROR_BYTES: usize = 64 << 10;

const JSON: &str = "application/json";
const METADATA: &str = "application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1";
const METADATA_LIST: &str = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";

/// Error of a list or watch request.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum WatchError {
    /// The API server rejected the request.
    Rejected(Status),
    /// The `resourceVersion` is too old, or unknown to this API server.
    Expired,
    /// The response was missing or incomplete.
    Transport(String),
    /// The response is invalid, and a retry would return the same one.
    Decode(String),
    /// Nothing was received for this long.
    Timeout(Duration),
}

impl fmt::Display for WatchError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rejected(Status { code, message, .. }) => write!(f, "{code}: {message}"),
            Self::Expired => f.write_str("resourceVersion has expired"),
            Self::Transport(reason) | Self::Decode(reason) => f.write_str(reason),
            Self::Timeout(time) => f.write_str(&describe_timeout(*time)),
        }
    }
}

impl From<DecodeError> for WatchError {
    fn from(error: DecodeError) -> Self {
        Self::Decode(error.to_string())
    }
}

impl From<Status> for WatchError {
    fn from(status: Status) -> Self {
        // An API server that lags behind the previous one reports that as a timeout.
        let behind = status.code == 504 && status.message.contains("Too large resource version");
        if status.code == 410 || behind { Self::Expired } else { Self::Rejected(status) }
    }
}

/// Lists all objects of a kind page by page, passing each to `each` as soon as it is parsed.
/// Returns the `resourceVersion` from which to watch.
pub(super) async fn list(
    client: &Client,
    served: &ServedKind,
    mut each: impl FnMut(Object),
) -> Result<String, WatchError> {
    let accept = if served.names_only { METADATA_LIST } else { JSON };
    let mut next = String::new();
    loop {
        let mut path = format!("{}?limit={PAGE_SIZE}", served.path());
        if !next.is_empty() {
            path = format!("{path}&continue={}", percent_encode(&next));
        }
        let body = get_body(client, &path, accept).await?;
        let page = decode::page(&body, served, &mut each)?;
        if page.next.is_empty() {
            return Ok(page.version);
        }
        next = page.next;
    }
}

/// Sends a GET request and returns the response body.
pub(super) async fn get(client: &Client, path: &str) -> Result<Vec<u8>, WatchError> {
    get_body(client, path, JSON).await
}

async fn get_body(client: &Client, path: &str, accept: &str) -> Result<Vec<u8>, WatchError> {
    let reading = async {
        let response = open(client, path, accept).await?;
        let body = response.into_body().collect().await;
        let body = body.map_err(|error| transport_error(&error))?;
        Ok(body.to_bytes().to_vec())
    };
    let limit = request_timeout::or(RESPONSE_TIMEOUT);
    timeout(limit, reading).await.unwrap_or(Err(WatchError::Timeout(limit)))
}

/// Starting point of a watch.
pub(super) enum WatchStart<'a> {
    /// Start with an event for every existing object.
    InitialEvents,
    /// Start after this `resourceVersion`.
    After(&'a str),
}

/// Opens a watch that the API server ends after `watch_timeout`.
pub(super) async fn watch(
    client: &Client,
    served: &ServedKind,
    start: WatchStart<'_>,
    watch_timeout: Duration,
) -> Result<Lines, WatchError> {
    watch_selected(client, served, "", start, watch_timeout).await
}

/// Returns the query parameter for a label selector after its `separator`, unless it is empty.
pub(super) fn selector_query(separator: char, selector: &str) -> String {
    match selector {
        "" => String::new(),
        _ => format!("{separator}labelSelector={}", percent_encode(selector)),
    }
}

/// Like [`watch`], for the objects that match a label selector.
pub(super) async fn watch_selected(
    client: &Client,
    served: &ServedKind,
    selector: &str,
    start: WatchStart<'_>,
    watch_timeout: Duration,
) -> Result<Lines, WatchError> {
    let start_query = match start {
        WatchStart::InitialEvents => {
            "sendInitialEvents=true&resourceVersionMatch=NotOlderThan".to_owned()
        }
        WatchStart::After(version) => format!("resourceVersion={}", percent_encode(version)),
    };
    let path = format!(
        "{}?watch=true&allowWatchBookmarks=true&timeoutSeconds={}&{start_query}{}",
        served.path(),
        watch_timeout.as_secs(),
        selector_query('&', selector),
    );
    let accept = if served.names_only { METADATA } else { JSON };
    let opening = timeout(OPEN_TIMEOUT, open(client, &path, accept)).await;
    let response = opening.unwrap_or(Err(WatchError::Timeout(OPEN_TIMEOUT)))?;
    Ok(Lines { body: response.into_body(), buffer: Vec::new(), line_start: 0, searched: 0 })
}

async fn open(client: &Client, path: &str, accept: &str) -> Result<Response<Body>, WatchError> {
    let request = Request::get(path).header(ACCEPT, accept);
    let request =
        request.body(Body::empty()).map_err(|error| WatchError::Transport(error.to_string()))?;
    let response = client.send(request).await;
    let response = response.map_err(|error| transport_error(&error))?;
    if response.status().is_success() {
        return Ok(response);
    }
    Err(error_from_response(response).await)
}

async fn error_from_response(response: Response<Body>) -> WatchError {
    let code = response.status();
    let limited = http_body_util::Limited::new(response.into_body(), MAX_ERROR_BYTES);
    let body = match limited.collect().await {
        Ok(body) => body.to_bytes().to_vec(),
        Err(_) => Vec::new(),
    };
    status(code, &body).into()
}

/// Converts an error response into a `Status`, even if it did not come from the API server.
fn status(code: StatusCode, body: &[u8]) -> Status {
    let mut status = serde_json::from_slice(body).unwrap_or_else(|_| Status {
        message: first_line(&String::from_utf8_lossy(body)),
        ..Status::default()
    });
    status.code = code.as_u16();
    if status.message.is_empty() {
        code.canonical_reason().unwrap_or("no reason given").clone_into(&mut status.message);
    }
    status
}

/// Returns the first line, truncated to 200 characters.
fn first_line(text: &str) -> String {
    const MAX_CHARS: usize = 200;
    let line = text.lines().next().unwrap_or_default();
    line.chars().take(MAX_CHARS).collect()
}

fn transport_error(error: &kube::Error) -> WatchError {
    WatchError::Transport(innermost_cause(error))
}

/// Percent-encodes a query parameter value.
pub(super) fn percent_encode(text: &str) -> String {
    const RESERVED: &AsciiSet =
        &NON_ALPHANUMERIC.remove(b'-').remove(b'_').remove(b'.').remove(b'~');
    utf8_percent_encode(text, RESERVED).to_string()
}

/// Returns the offset of the first newline. `skip_until` searches many bytes at a time.
fn find_newline(bytes: &[u8]) -> Option<usize> {
    let mut reader = bytes;
    let last = reader.skip_until(b'\n').ok()?.checked_sub(1)?;
    (bytes.get(last) == Some(&b'\n')).then_some(last)
}

/// Splits a streaming response into lines.
pub(super) struct Lines {
    body: Body,
    buffer: Vec<u8>,
    /// Offset in the buffer at which the next line starts. It has no newline before `searched`.
    line_start: usize,
    searched: usize,
}

impl Lines {
    /// Returns the next line, or `None` at the end of the response. Cancel safe.
    pub(super) async fn next(&mut self) -> Result<Option<&[u8]>, WatchError> {
        loop {
            let unsearched = self.buffer.get(self.searched..).unwrap_or_default();
            if let Some(newline) = find_newline(unsearched) {
                let line = self.line_start..self.searched + newline;
                (self.line_start, self.searched) = (line.end + 1, line.end + 1);
                return Ok(self.buffer.get(line));
            }
            self.buffer.drain(..std::mem::take(&mut self.line_start));
            self.searched = self.buffer.len();
            if self.buffer.len() > MAX_LINE_BYTES {
                return Err(WatchError::Decode(format!(
                    "watch event exceeds {MAX_LINE_BYTES} bytes"
                )));
            }
            if self.buffer.is_empty() {
                self.buffer.shrink_to(IDLE_BUFFER_BYTES);
            }
            match self.body.frame().await {
                None if self.buffer.is_empty() => return Ok(None),
                None => {
                    return Err(WatchError::Transport(
                        "response ended in the middle of a watch event".to_owned(),
                    ));
                }
                Some(Ok(frame)) => {
                    if let Some(data) = frame.data_ref() {
                        self.buffer.extend_from_slice(data);
                    }
                }
                Some(Err(error)) => return Err(transport_error(&error)),
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reserved_characters_are_percent_encoded() {
        assert_eq!(percent_encode("a-B_9.~"), "a-B_9.~");
        assert_eq!(percent_encode("a=b&c d"), "a%3Db%26c%20d");
    }

    #[test]
    fn first_newline_is_found() {
        assert_eq!(find_newline(b""), None);
        assert_eq!(find_newline(b"ab"), None);
        assert_eq!(find_newline(b"\n"), Some(0));
        assert_eq!(find_newline(b"ab\nc\n"), Some(2));
    }

    #[test]
    fn any_error_body_becomes_a_status() {
        let code = StatusCode::BAD_GATEWAY;
        assert_eq!(status(code, b"<html>\nno").message, "<html>");
        assert_eq!(status(code, b"").message, "Bad Gateway");
        let parsed = status(code, br#"{"message":"etcd is away","code":1}"#);
        assert_eq!((parsed.code, parsed.message.as_str()), (502, "etcd is away"));
    }
}
