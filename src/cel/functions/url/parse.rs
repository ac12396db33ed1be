//! URL parsing.

use std::net::Ipv6Addr;

use super::escape;
use crate::cel::budget::{CostBudget, EvalError};

/// A URL.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Url {
    pub(super) scheme: String,
    /// The text after the scheme, if it does not start with `/`.
    opaque: String,
    user: Option<User>,
    /// The host and port, as bytes because an escape may decode to any byte.
    pub(super) host: Vec<u8>,
    /// Whether the scheme is followed by a path without `//` in between.
    omit_host: bool,
    /// The percent-encoded path.
    pub(super) path: String,
    /// The percent-encoded query.
    pub(super) query: String,
    /// Whether the URL has a `?` with an empty query.
    force_query: bool,
    fragment: String,
}

/// A user name and an optional password.
type User = (Vec<u8>, Option<Vec<u8>>);

/// Reason why a string is not a URL.
type ParseError = &'static str;

/// Whether `text` is a URL. Here a fragment is treated as part of the path or query.
pub(super) fn is_url(text: &str) -> bool {
    parse_request_uri(text).is_ok()
}

fn parse_request_uri(text: &str) -> Result<Url, ParseError> {
    match text {
        "" => Err("empty string"),
        text => parse_without_fragment(text, true),
    }
}

impl Url {
    /// Parses a URL.
    pub(super) fn parse(text: &str) -> Result<Self, ParseError> {
        parse_request_uri(text)?;
        let (before, fragment) = text.split_once('#').unwrap_or((text, ""));
        Ok(Self {
            fragment: escape::FRAGMENT.encode(fragment).ok_or(INVALID_ESCAPE)?,
            ..parse_without_fragment(before, false)?
        })
    }

    /// Whether two URLs are equal after their escapes are normalized.
    pub(in crate::cel::functions) fn equal(
        &self,
        other: &Self,
        budget: &mut CostBudget,
    ) -> Result<bool, EvalError> {
        for part in [&self.scheme, &self.opaque, &self.path, &self.query, &self.fragment] {
            budget.charge_bytes(part.len())?;
        }
        budget.charge_bytes(self.host.len())?;
        if let Some((name, password)) = &self.user {
            budget.charge_bytes(name.len())?;
            budget.charge_bytes(password.as_ref().map_or(0, Vec::len))?;
        }
        Ok(self == other)
    }

    /// The host without its port, and without the brackets around an IPv6 address.
    pub(super) fn hostname(&self) -> &[u8] {
        let host = self.split_host_port().0;
        let bare = host.strip_prefix(b"[").and_then(|host| host.strip_suffix(b"]"));
        bare.unwrap_or(host)
    }

    pub(super) fn port(&self) -> &[u8] {
        self.split_host_port().1
    }

    /// Splits the host from the port.
    fn split_host_port(&self) -> (&[u8], &[u8]) {
        let colon = self.host.iter().rposition(|byte| *byte == b':');
        let parts = colon.and_then(|colon| self.host.split_at_checked(colon));
        match parts {
            Some((host, [_, port @ ..])) if port.iter().all(u8::is_ascii_digit) => (host, port),
            _ => (&self.host, b""),
        }
    }
}

const INVALID_ESCAPE: ParseError = "`%` must be followed by two hexadecimal digits";

/// Parses everything except the fragment. A request URI has a host only if it has a scheme.
fn parse_without_fragment(text: &str, request: bool) -> Result<Url, ParseError> {
    if text.chars().any(|c| c.is_ascii_control()) {
        return Err("control characters are not allowed");
    }
    if text == "*" {
        return Ok(Url { path: text.into(), ..Url::default() });
    }
    let (scheme, rest) = split_scheme(text)?;
    let (rest, query) = rest.split_once('?').unwrap_or((rest, ""));
    let mut url = Url {
        scheme: scheme.to_ascii_lowercase(),
        query: query.into(),
        force_query: query.is_empty() && text.ends_with('?'),
        ..Url::default()
    };
    if !rest.starts_with('/') {
        if scheme.is_empty() {
            return Err("expected a scheme or an absolute path");
        }
        url.opaque = rest.into();
        return Ok(url);
    }
    let path = url.parse_authority(rest, request)?;
    url.path = escape::PATH.encode(path).ok_or(INVALID_ESCAPE)?;
    Ok(url)
}

/// Splits off the scheme, which is empty if there is none.
fn split_scheme(text: &str) -> Result<(&str, &str), ParseError> {
    let allowed = |c: char| c.is_ascii_alphanumeric() || matches!(c, '+' | '-' | '.');
    match text.split_once(':') {
        Some(("", _)) => Err("missing scheme before `:`"),
        Some((scheme, rest))
            if scheme.starts_with(|c: char| c.is_ascii_alphabetic())
                && scheme.chars().all(allowed) =>
        {
            Ok((scheme, rest))
        }
        _ => Ok(("", text)),
    }
}

impl Url {
    /// Parses the userinfo and host, if present, and returns the path that follows.
    fn parse_authority<'t>(&mut self, text: &'t str, request: bool) -> Result<&'t str, ParseError> {
        let has_scheme = !self.scheme.is_empty();
        let allows_authority = has_scheme || !request && !text.starts_with("///");
        let Some(after) = text.strip_prefix("//").filter(|_| allows_authority) else {
            self.omit_host = has_scheme;
            return Ok(text);
        };
        let (authority, path) = after.split_at(after.find('/').unwrap_or(after.len()));
        let (user, host) = match authority.rsplit_once('@') {
            Some((user, host)) => (Some(user), host),
            None => (None, authority),
        };
        self.host = parse_host(host)?;
        self.user = user.map(parse_userinfo).transpose()?;
        Ok(path)
    }
}

/// Parses a user name and password.
fn parse_userinfo(text: &str) -> Result<User, ParseError> {
    let allowed = |c: char| c.is_ascii_alphanumeric() || "-._:~!$&'()*+,;=%@".contains(c);
    if !text.chars().all(allowed) {
        return Err("userinfo contains characters that must be escaped");
    }
    let (name, password) = match text.split_once(':') {
        Some((name, password)) => (name, Some(password)),
        None => (text, None),
    };
    let password = password.map(|password| escape::decode(password).ok_or(INVALID_ESCAPE));
    Ok((escape::decode(name).ok_or(INVALID_ESCAPE)?, password.transpose()?))
}

const INVALID_HOST: ParseError = "invalid character in host";

/// Parses a host and port.
fn parse_host(text: &str) -> Result<Vec<u8>, ParseError> {
    match text.rfind('[') {
        Some(0) => return parse_ipv6_host(text),
        Some(_) => return Err("brackets must enclose the entire IPv6 address"),
        None => {}
    }
    match text.rfind(':').and_then(|colon| text.get(colon..)) {
        Some(port) if !is_port(port) => Err("port is not a number"),
        _ => escape::decode_host(text).ok_or(INVALID_HOST),
    }
}

/// Whether `text` is empty, or a colon followed by zero or more digits.
fn is_port(text: &str) -> bool {
    let digits = text.strip_prefix(':').unwrap_or(text);
    let has_colon_or_empty = text.is_empty() || digits.len() < text.len();
    has_colon_or_empty && digits.bytes().all(|byte| byte.is_ascii_digit())
}

/// Parses a bracketed IPv6 address and its port.
fn parse_ipv6_host(text: &str) -> Result<Vec<u8>, ParseError> {
    let inside = text.strip_prefix('[').and_then(|text| text.rsplit_once(']'));
    let (address, port) = inside.ok_or("missing closing `]`")?;
    if !is_port(port) {
        return Err("port is not a number");
    }
    let (address, zone) = address.split_at(address.find("%25").unwrap_or(address.len()));
    let zone = escape::decode_zone(zone).ok_or(INVALID_HOST)?;
    let parsed: Result<Ipv6Addr, _> = address.parse();
    if parsed.is_err() || zone == b"%" {
        return Err("invalid IPv6 address in brackets");
    }
    Ok([b"[", address.as_bytes(), &zone, b"]", port.as_bytes()].concat())
}
