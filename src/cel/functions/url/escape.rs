//! Percent-encoding in URLs.

use std::fmt::Write as _;

/// The characters, besides letters and digits, that a URL component may contain.
pub(super) struct Charset {
    /// Characters that are valid unescaped in the input.
    valid: &'static str,
    /// Characters that stay unescaped when the component has to be re-encoded.
    unescaped: &'static str,
}

pub(super) const PATH: Charset =
    Charset { valid: "-_.~$&+,/:;=@!'()*[]", unescaped: "-_.~$&+,/:;=@" };

pub(super) const FRAGMENT: Charset =
    Charset { valid: "-_.~$&+,/:;=@!'()*[]?", unescaped: "-_.~$&+,/:;=@!()*?" };

/// The characters, besides letters and digits, that a host may contain.
const HOST_CHARS: &str = "-_.~!$&'()*+,;=:[]<>\"";

/// Decodes percent escapes. Returns `None` if one is malformed.
pub(super) fn decode(text: &str) -> Option<Vec<u8>> {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.bytes();
    while let Some(byte) = rest.next() {
        bytes.push(match byte {
            b'%' => hex_digit(rest.next()?)? << 4 | hex_digit(rest.next()?)?,
            byte => byte,
        });
    }
    Some(bytes)
}

fn hex_digit(byte: u8) -> Option<u8> {
    let digit = char::from(byte).to_digit(16)?;
    u8::try_from(digit).ok()
}

impl Charset {
    /// Returns `text` unchanged if it is validly encoded, and re-encodes it otherwise. Returns
    /// `None` if an escape is malformed.
    pub(super) fn encode(&self, text: &str) -> Option<String> {
        let bytes = decode(text)?;
        let valid = |c: char| c == '%' || is_allowed(self.valid, c);
        if text.chars().all(valid) {
            return Some(text.to_owned());
        }
        let mut escaped = String::with_capacity(text.len());
        for byte in bytes {
            match char::from(byte) {
                c if is_allowed(self.unescaped, c) => escaped.push(c),
                // Writing to a `String` cannot fail.
                _ => write!(escaped, "%{byte:02X}").ok()?,
            }
        }
        Some(escaped)
    }
}

fn is_allowed(extra: &str, c: char) -> bool {
    c.is_ascii_alphanumeric() || extra.contains(c)
}

/// Decodes a host. Only non-ASCII bytes and the percent sign may be escaped.
pub(super) fn decode_host(text: &str) -> Option<Vec<u8>> {
    let is_host_char = |c: char| !c.is_ascii() || c == '%' || is_allowed(HOST_CHARS, c);
    let bytes = decode(text).filter(|_| text.chars().all(is_host_char))?;
    let is_ascii_escape = |escape: &str| escape < "8" && !escape.starts_with("25");
    let has_ascii_escape = text.split('%').skip(1).any(is_ascii_escape);
    (!has_ascii_escape).then_some(bytes)
}

/// Decodes an IPv6 zone, which starts with `%25`. Valid host characters and the space may be
/// escaped.
pub(super) fn decode_zone(text: &str) -> Option<Vec<u8>> {
    let is_host_char = |c: char| !c.is_ascii() || c == '%' || is_allowed(HOST_CHARS, c);
    let bytes = decode(text).filter(|_| text.chars().all(is_host_char))?;
    let escapes = text.split('%').skip(1);
    let check_escape = |escape: &str| {
        let byte = decode(&format!("%{}", escape.get(..2)?))?;
        let c = char::from(*byte.first()?);
        Some(c == '%' || c == ' ' || c.is_ascii() && is_allowed(HOST_CHARS, c))
    };
    let mut valid = escapes.map(|escape| check_escape(escape).unwrap_or(false));
    valid.all(|valid| valid).then_some(bytes)
}
