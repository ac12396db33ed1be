//! Span identity, as in the W3C `traceparent` header.

use std::fmt::Write as _;

/// Trace ID, span ID and sampling flag of a span.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SpanContext {
    /// Trace ID.
    pub trace: u128,
    /// Span ID.
    pub span: u64,
    /// Whether the caller that started the trace has sampled it.
    pub sampled: bool,
}

impl SpanContext {
    /// Parses a `traceparent` header. Returns `None` if it is invalid.
    #[must_use]
    pub fn parse(header: &str) -> Option<Self> {
        let mut parts = header.split('-');
        let mut part = |length: usize| {
            let digit = |it: u8| matches!(it, b'0'..=b'9' | b'a'..=b'f');
            let part = parts.next()?;
            (part.len() == length && part.bytes().all(digit)).then_some(part)
        };
        let version = part(2)?;
        let trace = part(32)?;
        let span = part(16)?;
        let flags = u8::from_str_radix(part(2)?, 16).ok()?;
        // Future versions may append fields.
        let is_supported = version != "ff" && (version != "00" || parts.next().is_none());
        let context = Self {
            trace: u128::from_str_radix(trace, 16).ok()?,
            span: u64::from_str_radix(span, 16).ok()?,
            sampled: flags & 1 == 1,
        };
        (is_supported && context.trace != 0 && context.span != 0).then_some(context)
    }

    /// Creates a child of `parent`, or the root of a new trace.
    #[must_use]
    pub fn child_of(parent: Option<Self>) -> Self {
        Self {
            trace: parent.map_or_else(|| fastrand::u128(1..), |it| it.trace),
            span: fastrand::u64(1..),
            sampled: parent.is_none_or(|it| it.sampled),
        }
    }

    /// Returns the root span of a run. The trace ID is the run's UID, so the next leader continues
    /// the same trace and users can find it. Returns `None` if `uid` is not a UUID.
    #[must_use]
    pub fn for_run(uid: &str) -> Option<Self> {
        let digits = uid.replace('-', "");
        let trace = u128::from_str_radix(&digits, 16).ok();
        let trace = trace.filter(|it| digits.len() == 32 && *it != 0)?;
        let low_bits = u64::try_from(trace & u128::from(u64::MAX)).ok()?;
        Some(Self { trace, span: low_bits.max(1), sampled: true })
    }

    /// Returns the trace ID in hexadecimal.
    #[must_use]
    pub fn trace_id(&self) -> String {
        let mut text = String::new();
        // Writing to a `String` cannot fail.
        let _ = write!(text, "{:032x}", self.trace);
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const HEADER: &str = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    #[test]
    fn w3c_example_header_is_parsed() {
        let context = SpanContext::parse(HEADER).unwrap();
        assert_eq!(context.trace_id(), "0af7651916cd43dd8448eb211c80319c");
        assert_eq!((context.span, context.sampled), (0xb7ad_6b71_6920_3331, true));
        let unsampled = SpanContext::parse(&HEADER.replace("-01", "-00")).unwrap();
        assert!(!unsampled.sampled && !SpanContext::child_of(Some(unsampled)).sampled);
        let later = HEADER.replace("00-0", "01-0") + "-more";
        assert_eq!(SpanContext::parse(&later), Some(context));
    }

    #[test]
    fn invalid_headers_are_ignored() {
        let invalid = [
            String::new(),
            HEADER.to_uppercase(),
            format!("{HEADER}-more"),
            HEADER.replace("00-0", "ff-0"),
            HEADER.replace("b7ad6b7169203331", "0000000000000000"),
            HEADER.replace("0af7", "+af7"),
        ];
        for header in invalid {
            assert_eq!(SpanContext::parse(&header), None, "{header}");
        }
    }

    #[test]
    fn trace_id_of_run_is_its_uid() {
        let uid = "0af76519-16cd-43dd-8448-eb211c80319c";
        let context = SpanContext::for_run(uid).unwrap();
        assert_eq!(context.trace_id(), uid.replace('-', ""));
        assert_eq!(SpanContext::for_run("uid-1"), None);
    }
}
