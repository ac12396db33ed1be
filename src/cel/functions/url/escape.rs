//! Percent-encoding in URLs.

use std::fmt::Write as _;

/// The characters, besides letters and digits, that a URL component may contain.
pub(super) struct Part {
    /// Characters that are valid unescaped in the input.
    written: &'static str,
    /// Characters that stay unescaped when the component has to be re-encoded.
    kept: &'static str,
}

pub(super) const PATH: Part = Part {
    written: "-_.~$&+,/:;=@!'()*[]",
    kept: "-_.~$&+,/:;=@",
};

pub(super) const FRAGMENT: Part = Part {
    written: "-_.~$&+,/:;=@!'()*[]?",
    kept: "-_.~$&+,/:;=@!()*?",
};

/// The characters, besides letters and digits, that a host may contain.
const HOST: &str = "-_.~!$&'()*+,;=:[]<>\"";

/// Decodes percent escapes. Returns `None` if one is malformed.
pub(super) fn decode(text: &str) -> Option<Vec<u8>> {
    let mut bytes = Vec::with_capacity(text.len());
    let mut rest = text.bytes();
    while let Some(byte) = rest.next() {
        bytes.push(match byte {
            b'%' => digit(rest.next()?)? << 4 | digit(rest.next()?)?,
            byte => byte,
        });
    }
    Some(bytes)
}

fn digit(byte: u8) -> Option<u8> {
    let digit = char::from(byte).to_digit(16)?;
    u8::try_from(digit).ok()
}

impl Part {
    /// Returns `text` unchanged if it is validly encoded, and re-encodes it otherwise. Returns
    /// `None` if an escape is malformed.
    pub(super) fn escaped(&self, text: &str) -> Option<String> {
        let bytes = decode(text)?;
        let well = |c: char| c == '%' || holds(self.written, c);
        if text.chars().all(well) {
            return Some(text.to_owned());
        }
        let mut escaped = String::with_capacity(text.len());
        for byte in bytes {
            match char::from(byte) {
                c if holds(self.kept, c) => escaped.push(c),
                // Writing to a `String` cannot fail.
                _ => write!(escaped, "%{byte:02X}").ok()?,
            }
        }
        Some(escaped)
    }
}

fn holds(marks: &str, c: char) -> bool {
    c.is_ascii_alphanumeric() || marks.contains(c)
}

/// Decodes a host. Only non-ASCII bytes and the percent sign may be escaped.
pub(super) fn host(text: &str) -> Option<Vec<u8>> {
    let own = |c: char| !c.is_ascii() || c == '%' || holds(HOST, c);
    let bytes = decode(text).filter(|_| text.chars().all(own))?;
    let ascii = |escape: &str| escape < "8" && !escape.starts_with("25");
    let hidden = text.split('%').skip(1).any(ascii);
    (!hidden).then_some(bytes)
}

/// Decodes an IPv6 zone, which starts with `%25`. Valid host characters and the space may be
/// escaped.
pub(super) fn zone(text: &str) -> Option<Vec<u8>> {
    let own = |c: char| !c.is_ascii() || c == '%' || holds(HOST, c);
    let bytes = decode(text).filter(|_| text.chars().all(own))?;
    let escapes = text.split('%').skip(1);
    let may = |escape: &str| {
        let byte = decode(&format!("%{}", escape.get(..2)?))?;
        let c = char::from(*byte.first()?);
        Some(c == '%' || c == ' ' || c.is_ascii() && holds(HOST, c))
    };
    let mut well = escapes.map(|escape| may(escape).unwrap_or(false));
    well.all(|well| well).then_some(bytes)
}
