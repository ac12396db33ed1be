//! Extracts the UID from a review that cannot be parsed because it is nested too deeply or was
//! truncated.

use std::fmt;

use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, Visitor};

/// Returns the UID of a review that is otherwise invalid. The API server writes it before the
/// objects, so the start of the body is enough.
#[must_use]
pub(crate) fn uid(body: &[u8]) -> Option<String> {
    let mut found = None;
    let seeker = PathSeeker { path: &["request", "uid"], found: &mut found };
    // Ignore errors: the rest of the body may be invalid or missing.
    let _ = seeker.deserialize(&mut serde_json::Deserializer::from_slice(body));
    found
}

/// Finds the string at a path, and retains it even if parsing fails later. Values off the path are
/// skipped at any depth.
struct PathSeeker<'a> {
    path: &'a [&'a str],
    found: &'a mut Option<String>,
}

impl<'de> DeserializeSeed<'de> for PathSeeker<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        if self.path.is_empty() {
            *self.found = Some(Deserialize::deserialize(deserializer)?);
            return Ok(());
        }
        deserializer.deserialize_map(self)
    }
}

impl<'de> Visitor<'de> for PathSeeker<'_> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let Some((wanted, path)) = self.path.split_first() else {
            return Ok(());
        };
        while let Some(key) = map.next_key::<String>()? {
            if key == *wanted {
                let found = &mut *self.found;
                map.next_value_seed(PathSeeker { path, found })?;
            } else {
                map.next_value::<IgnoredAny>()?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn uid_is_found_in_deeply_nested_and_truncated_bodies() {
        let deep = "[".repeat(100_000) + &"]".repeat(100_000);
        let nested = format!(r#"{{"kind":{deep},"request":{{"object":{deep},"uid":"a"}}}}"#);
        assert_eq!(uid(nested.as_bytes()).as_deref(), Some("a"));
        let truncated = r#"{"kind":"AdmissionReview","request":{"uid":"a","object":{"spec":"#;
        assert_eq!(uid(truncated.as_bytes()).as_deref(), Some("a"));
        let none = [
            "",
            "[]",
            r#"{"uid":"a"}"#,
            r#"{"request":null}"#,
            r#"{"request":{"uid":null}}"#,
            r#"{"request":{"uid":"a"#,
        ];
        for body in none {
            assert_eq!(uid(body.as_bytes()), None, "{body}");
        }
    }
}
