//! The uid of a review that cannot be read otherwise: it is nested deeper than is read, or was cut.

use std::fmt;

use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, Visitor};

/// The uid of a review that is none otherwise. The API server writes it before the objects, so that the beginning
/// of a review is enough.
#[must_use]
pub fn uid(body: &[u8]) -> Option<String> {
    let mut found = None;
    let seek = Seek {
        path: &["request", "uid"],
        found: &mut found,
    };
    // What comes after it may be anything, or be missing.
    let _ = seek.deserialize(&mut serde_json::Deserializer::from_slice(body));
    found
}

/// Looks for the text at a path, and keeps it whatever becomes of the rest. What lies beside the path is passed
/// over, however deep it is.
struct Seek<'a> {
    path: &'a [&'a str],
    found: &'a mut Option<String>,
}

impl<'de> DeserializeSeed<'de> for Seek<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
        if self.path.is_empty() {
            *self.found = Some(Deserialize::deserialize(from)?);
            return Ok(());
        }
        from.deserialize_map(self)
    }
}

impl<'de> Visitor<'de> for Seek<'_> {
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
                map.next_value_seed(Seek { path, found })?;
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
    fn it_is_found_beside_anything_and_before_a_cut() {
        let deep = "[".repeat(100_000) + &"]".repeat(100_000);
        let whole = format!(r#"{{"kind":{deep},"request":{{"object":{deep},"uid":"a"}}}}"#);
        assert_eq!(uid(whole.as_bytes()).as_deref(), Some("a"));
        let cut = r#"{"kind":"AdmissionReview","request":{"uid":"a","object":{"spec":"#;
        assert_eq!(uid(cut.as_bytes()).as_deref(), Some("a"));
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
