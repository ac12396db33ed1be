//! The Kubernetes URL library. URLs are parsed as Go's `net/url` parses request URIs.

mod escape;
pub(in crate::cel) mod parse;

use std::collections::BTreeMap;
use std::sync::Arc;

use super::opaque::Opaque;
use super::{Function, LiteralHandling, function};
use crate::cel::budget::{CostBudget, EvalError, EvalResult, eval_error};
use crate::cel::map::{Map, MapKey};
use crate::cel::value::Value;
use parse::Url;

/// Maximum number of query parameters.
const MAX_QUERY_PARAMETERS: usize = 10_000;

pub(super) const FUNCTIONS: &[Function] = &[
    function(
        &["url(string) -> URL"],
        "Parses an absolute URL or an absolute path.",
        url,
    )
    .with_examples(&[
        ("url('https://user:pass@example.com:80/path?query=val#fragment').getHost()", "\"example.com:80\""),
        ("url('/absolute-path').getEscapedPath()", "\"/absolute-path\""),
    ])
    .literal(LiteralHandling::Folded),
    function(
        &["isURL(string) -> bool"],
        "Whether the string is an absolute URL or an absolute path.",
        is_url,
    )
    .with_examples(&[
        ("isURL('https://user:pass@example.com:80/path?query=val#fragment')", "true"),
        ("isURL('/absolute-path')", "true"),
        ("isURL('https://a:b:c/')", "false"),
        ("isURL('../relative-path')", "false"),
    ]),
    function(
        &["<URL>.getScheme() -> string"],
        "The scheme in lowercase, or the empty string if there is none.",
        |args, budget| component(args, budget, |url| Some(url.scheme.clone())),
    )
    .with_examples(&[
        ("url('/path').getScheme()", "\"\""),
        ("url('HTTPS://example.com/').getScheme()", "\"https\""),
    ]),
    function(
        &["<URL>.getHost() -> string"],
        "The host and port, with an IPv6 address in brackets, or the empty string if there is no host.",
        |args, budget| component(args, budget, |url| to_utf8(&url.host)),
    )
    .with_examples(&[
        ("url('https://example.com:80/').getHost()", "\"example.com:80\""),
        ("url('https://example.com/').getHost()", "\"example.com\""),
        ("url('https://[::1]:80/').getHost()", "\"[::1]:80\""),
        ("url('https://[::1]/').getHost()", "\"[::1]\""),
        ("url('/path').getHost()", "\"\""),
    ]),
    function(
        &["<URL>.getHostname() -> string"],
        "The host without the port and without IPv6 brackets, or the empty string if there is no host.",
        |args, budget| component(args, budget, |url| to_utf8(url.hostname())),
    )
    .with_examples(&[
        ("url('https://example.com:80/').getHostname()", "\"example.com\""),
        ("url('https://127.0.0.1:80/').getHostname()", "\"127.0.0.1\""),
        ("url('https://[::1]:80/').getHostname()", "\"::1\""),
        ("url('/path').getHostname()", "\"\""),
    ]),
    function(
        &["<URL>.getPort() -> string"],
        "The port, or the empty string if none is specified.",
        |args, budget| component(args, budget, |url| to_utf8(url.port())),
    )
    .with_examples(&[
        ("url('https://example.com:80/').getPort()", "\"80\""),
        ("url('https://example.com/').getPort()", "\"\""),
        ("url('/path').getPort()", "\"\""),
    ]),
    function(
        &["<URL>.getEscapedPath() -> string"],
        "The percent-encoded path, or the empty string if there is none.",
        |args, budget| component(args, budget, |url| Some(url.path.clone())),
    )
    .with_examples(&[
        ("url('https://example.com/path').getEscapedPath()", "\"/path\""),
        ("url('https://example.com/path with spaces/').getEscapedPath()", "\"/path%20with%20spaces/\""),
        ("url('https://example.com').getEscapedPath()", "\"\""),
    ]),
    function(
        &["<URL>.getQuery() -> map(string, list(string))"],
        "The decoded query parameters, as a map from each name to its values in order.",
        query,
    )
    .with_examples(&[
        (
            "url('https://example.com/path?k1=a&k2=b&k2=c').getQuery()",
            "{\"k1\": [\"a\"], \"k2\": [\"b\", \"c\"]}",
        ),
        (
            "url('https://example.com/path?key with spaces=value with spaces').getQuery()",
            "{\"key with spaces\": [\"value with spaces\"]}",
        ),
        ("url('https://example.com/path?').getQuery()", "{}"),
        ("url('https://example.com/path').getQuery()", "{}"),
    ]),
];

fn url<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge_bytes(text.len())?;
    let url = Url::parse(text)
        .map_err(|reason| eval_error(format!("invalid URL {:?}: {reason}", &**text)))?;
    Ok(Value::Opaque(Arc::new(Opaque::Url(url))))
}

fn is_url<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let [Value::String(text)] = args else {
        return Err(EvalError::Unfit);
    };
    budget.charge_bytes(text.len())?;
    Ok(Value::Bool(parse::is_url(text)))
}

/// Returns the URL that the function is called on.
fn receiver<'v>(args: &'v [Value<'_>]) -> Result<&'v Url, EvalError> {
    match args {
        [Value::Opaque(opaque)] => match &**opaque {
            Opaque::Url(url) => Ok(url),
            _ => Err(EvalError::Unfit),
        },
        _ => Err(EvalError::Unfit),
    }
}

/// Returns a component of the URL. Fails if percent escapes in the host decode to invalid UTF-8.
fn component<'a>(
    args: &[Value<'a>],
    budget: &mut CostBudget,
    get: fn(&Url) -> Option<String>,
) -> EvalResult<'a> {
    let url = receiver(args)?;
    budget.charge_bytes(url.host.len().max(url.path.len()))?;
    get(url).map(Value::text).ok_or_else(not_utf8)
}

fn to_utf8(bytes: &[u8]) -> Option<String> {
    String::from_utf8(bytes.to_vec()).ok()
}

fn not_utf8() -> EvalError {
    eval_error("percent escapes in the URL are not valid UTF-8")
}

fn query<'a>(args: &[Value<'a>], budget: &mut CostBudget) -> EvalResult<'a> {
    let query = receiver(args)?.query.as_str();
    budget.charge_bytes(query.len())?;
    if query.matches('&').count() >= MAX_QUERY_PARAMETERS {
        return Err(eval_error("URL has more than 10,000 query parameters"));
    }
    let mut parameters: BTreeMap<String, Vec<Value<'a>>> = BTreeMap::new();
    for (name, value) in query.split('&').filter_map(parameter) {
        budget.charge(1)?;
        let value = Value::text(String::from_utf8(value).map_err(|_| not_utf8())?);
        let name = String::from_utf8(name).map_err(|_| not_utf8())?;
        parameters.entry(name).or_default().push(value);
    }
    let entry = |(name, values)| Some((MapKey::new(Value::text(name))?, Value::list(values)));
    let entries = parameters.into_iter().filter_map(entry);
    let map = Map::build(entries.collect());
    map.map(Value::Map).map_err(|_| EvalError::Unfit)
}

/// Decodes the name and value of a query parameter. A malformed one is skipped, as in Go.
fn parameter(text: &str) -> Option<(Vec<u8>, Vec<u8>)> {
    if text.is_empty() || text.contains(';') {
        return None;
    }
    let (name, value) = text.split_once('=').unwrap_or((text, ""));
    let decode = |text: &str| escape::decode(&text.replace('+', " "));
    Some((decode(name)?, decode(value)?))
}

#[cfg(test)]
mod tests;
