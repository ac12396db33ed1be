//! Validates request URIs as Go does: a URI with a scheme, or an absolute path. Rules can compare
//! and return the error messages, so they match those of Go exactly.

use std::net::IpAddr;

use super::super::format_values::escape_char;

/// Validates a URI.
pub(super) fn uri(text: &str) -> Vec<String> {
    match check_request_uri(text) {
        Ok(()) => Vec::new(),
        Err(reason) => vec![format!("parse {}: {reason}", quoted(text.as_bytes()))],
    }
}

/// The URI component being validated.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Component {
    Host,
    Zone,
    Other,
}

fn check_request_uri(text: &str) -> Result<(), String> {
    if text.bytes().any(|c| c.is_ascii_control()) {
        return Err("net/url: invalid control character in URL".to_owned());
    }
    match text {
        "" => return Err("empty url".to_owned()),
        "*" => return Ok(()),
        _ => {}
    }
    let (scheme, rest) = split_scheme(text)?;
    let rest = rest.split_once('?').map_or(rest, |(rest, _)| rest);
    match (scheme, rest.strip_prefix("//")) {
        (Some(_), Some(rest)) => {
            let end = rest.find('/').unwrap_or(rest.len());
            let (authority, path) = rest.split_at(end);
            check_authority(authority)?;
            check(path, Component::Other)
        }
        (Some(_), None) if !rest.starts_with('/') => Ok(()),
        (None, _) if !rest.starts_with('/') => Err("invalid URI for request".to_owned()),
        _ => check(rest, Component::Other),
    }
}

/// Splits off the scheme, if there is one.
fn split_scheme(text: &str) -> Result<(Option<&str>, &str), String> {
    let is_scheme_char = |c: char| c.is_ascii_alphanumeric() || "+-.".contains(c);
    match text.split_once(':') {
        Some(("", _)) => Err("missing protocol scheme".to_owned()),
        Some((scheme, rest))
            if scheme.starts_with(|c: char| c.is_ascii_alphabetic())
                && scheme.chars().all(is_scheme_char) =>
        {
            Ok((Some(scheme), rest))
        }
        _ => Ok((None, text)),
    }
}

fn check_authority(authority: &str) -> Result<(), String> {
    let (user, host) = match authority.rsplit_once('@') {
        Some((user, host)) => (Some(user), host),
        None => (None, authority),
    };
    check_host(host)?;
    let Some(user) = user else {
        return Ok(());
    };
    let is_userinfo_char = |c: char| c.is_ascii_alphanumeric() || "-._:~!$&'()*+,;=%@".contains(c);
    if !user.chars().all(is_userinfo_char) {
        return Err("net/url: invalid userinfo".to_owned());
    }
    let (name, password) = user.split_once(':').unwrap_or((user, ""));
    check(name, Component::Other)?;
    check(password, Component::Other)
}

fn check_host(host: &str) -> Result<(), String> {
    match host.rfind('[') {
        Some(0) => return check_literal(host),
        Some(_) => return Err("invalid IP-literal".to_owned()),
        None => {}
    }
    let (_, port) = host.split_at(host.rfind(':').unwrap_or(host.len()));
    check_port(port)?;
    check(host, Component::Host)
}

/// Checks a bracketed IP literal and the port after it.
fn check_literal(host: &str) -> Result<(), String> {
    let Some((address, port)) = host.rsplit_once(']') else {
        return Err("missing ']' in host".to_owned());
    };
    check_port(port)?;
    let address = address.strip_prefix('[').unwrap_or(address);
    let zone = address.find("%25");
    let (numbers, zone) = address.split_at(zone.unwrap_or(address.len()));
    check(numbers, Component::Host)?;
    check(zone, Component::Zone)?;
    let reason = match (zone, numbers.parse()) {
        ("%25", _) => "zone must be a non-empty string",
        (_, Ok(IpAddr::V6(_))) => return Ok(()),
        ("", Ok(IpAddr::V4(_))) => return Err("invalid IP-literal".to_owned()),
        _ => "unable to parse IP",
    };
    let address = quoted(address.replace("%25", "%").as_bytes());
    Err(format!("invalid host: ParseAddr({address}): {reason}"))
}

fn check_port(port: &str) -> Result<(), String> {
    let digits = port.strip_prefix(':');
    let valid = digits.is_some_and(|digits| digits.bytes().all(|digit| digit.is_ascii_digit()));
    if port.is_empty() || valid {
        return Ok(());
    }
    Err(format!("invalid port {} after host", quoted(port.as_bytes())))
}

/// Checks the characters and percent escapes of a component.
fn check(text: &str, component: Component) -> Result<(), String> {
    let mut rest = text.as_bytes();
    while let [c, more @ ..] = rest {
        rest = match c {
            b'%' => after_escape(rest, component)?,
            _ if component == Component::Other || !c.is_ascii() || is_host_byte(*c) => more,
            _ => {
                let c = quoted(&[*c]);
                return Err(format!("invalid character {c} in host name"));
            }
        };
    }
    Ok(())
}

/// Checks the percent escape at the start of `text` and returns the rest.
fn after_escape(text: &[u8], component: Component) -> Result<&[u8], String> {
    if let [_, high, low, rest @ ..] = text
        && let (Some(high), Some(low)) = (hex(*high), hex(*low))
        && may_be_escaped(high << 4 | low, component)
    {
        return Ok(rest);
    }
    let escape = text.get(..3).unwrap_or(text);
    Err(format!("invalid URL escape {}", quoted(escape)))
}

fn hex(digit: u8) -> Option<u8> {
    let value = char::from(digit).to_digit(16)?;
    u8::try_from(value).ok()
}

fn may_be_escaped(c: u8, component: Component) -> bool {
    match component {
        Component::Host => !c.is_ascii() || c == b'%',
        Component::Zone => b"% ".contains(&c) || is_host_byte(c),
        Component::Other => true,
    }
}

/// Whether a byte may appear unescaped in a host.
fn is_host_byte(c: u8) -> bool {
    c.is_ascii_alphanumeric() || b"-_.~!$&'()*+,;=:[]<>\"".contains(&c)
}

/// Quotes bytes as Go does, with invalid UTF-8 as hex escapes.
fn quoted(text: &[u8]) -> String {
    let mut out = String::from('"');
    for chunk in text.utf8_chunks() {
        out.extend(chunk.valid().chars().map(escape_char));
        let bytes = chunk.invalid().iter();
        out.extend(bytes.map(|byte| format!("\\x{byte:02x}")));
    }
    out.push('"');
    out
}
