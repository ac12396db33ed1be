//! Decodes list pages and watch events, one object at a time.

use std::fmt;

use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::Value;

use super::served::Served;
use crate::k8s::strip_managed_fields::Cut;
use crate::object::{Object, ObjectRef};

/// A response that does not conform to the Kubernetes API.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("failed to decode the response: {0}")]
pub(super) struct Malformed(String);

impl From<serde_json::Error> for Malformed {
    fn from(error: serde_json::Error) -> Self {
        Self(error.to_string())
    }
}

/// The `Status` of an error response from the API server.
#[derive(Debug, Clone, PartialEq, Eq, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Status {
    /// HTTP status code.
    pub code: u16,
    /// Human-readable description.
    pub message: String,
    /// Additional details.
    pub details: Option<Details>,
}

/// The `details` of a `Status`.
#[derive(Debug, Clone, PartialEq, Eq, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Details {
    /// Seconds to wait before retrying.
    pub retry_after_seconds: u64,
}

/// A watch event.
#[derive(Debug)]
pub(super) enum Event {
    /// An added or modified object, and its `resourceVersion`.
    Applied(Object, String),
    /// A deleted object, and its `resourceVersion`.
    Deleted(ObjectRef, String),
    /// The `resourceVersion` of a bookmark, and whether it marks the end of the initial events.
    Bookmark(String, bool),
    /// An error that ends the watch.
    Error(Status),
}

/// Metadata of a list page.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Page {
    /// The `resourceVersion` from which to start a watch.
    pub version: String,
    /// The `continue` token. Empty on the last page.
    pub next: String,
}

#[derive(Deserialize)]
struct Line {
    #[serde(rename = "type")]
    kind: String,
    object: Cut,
}

/// Decodes one line of a watch response.
pub(super) fn event(line: &[u8], served: &Served) -> Result<Event, Malformed> {
    let Line { kind, object } = serde_json::from_slice(line)?;
    let version = text(&object.0, "/metadata/resourceVersion");
    match kind.as_str() {
        "ADDED" | "MODIFIED" => Ok(Event::Applied(named(object, served)?, version)),
        "DELETED" => {
            let reference = named(object, served)?.reference().clone();
            Ok(Event::Deleted(reference, version))
        }
        "BOOKMARK" => {
            let end = "/metadata/annotations/k8s.io~1initial-events-end";
            Ok(Event::Bookmark(version, text(&object.0, end) == "true"))
        }
        "ERROR" => Ok(Event::Error(serde_json::from_value(object.0)?)),
        other => Err(Malformed(format!("unknown watch event type {other:?}"))),
    }
}

fn text(value: &Value, pointer: &str) -> String {
    let found = value.pointer(pointer).and_then(Value::as_str);
    found.unwrap_or_default().to_owned()
}

/// Sets `apiVersion` and `kind` to those of the watched kind. List items omit them, and
/// metadata-only responses have the kind `PartialObjectMetadata`.
fn named(Cut(mut value): Cut, served: &Served) -> Result<Object, Malformed> {
    value["apiVersion"] = Value::String(served.api_version());
    value["kind"] = Value::String(served.kind.clone());
    Object::new(value).map_err(|error| Malformed(error.to_string()))
}

/// Decodes a list page, passing each object to `each` as soon as it is parsed.
pub(super) fn page(
    body: &[u8],
    served: &Served,
    mut each: impl FnMut(Object),
) -> Result<Page, Malformed> {
    let mut wrong = None;
    let mut give = |kept| match named(kept, served) {
        Ok(object) => each(object),
        Err(problem) => wrong = Some(problem),
    };
    let mut json = serde_json::Deserializer::from_slice(body);
    let page = Reading(&mut give).deserialize(&mut json)?;
    json.end()?;
    wrong.map_or(Ok(page), Err)
}

/// Visits a list, passing its objects to a callback.
struct Reading<'f, F>(&'f mut F);

impl<'de, F: FnMut(Cut)> DeserializeSeed<'de> for Reading<'_, F> {
    type Value = Page;

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<Page, D::Error> {
        from.deserialize_map(self)
    }
}

impl<'de, F: FnMut(Cut)> Visitor<'de> for Reading<'_, F> {
    type Value = Page;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Page, A::Error> {
        let mut page = None;
        let mut listed = false;
        while let Some(key) = map.next_key::<String>()? {
            match key.as_str() {
                "metadata" => {
                    let metadata = map.next_value::<Value>()?;
                    let (version, next) = (
                        text(&metadata, "/resourceVersion"),
                        text(&metadata, "/continue"),
                    );
                    page = Some(Page { version, next });
                }
                "items" => {
                    listed = true;
                    map.next_value_seed(Items(&mut *self.0))?;
                }
                _ => drop(map.next_value::<IgnoredAny>()?),
            }
        }
        let missing = serde::de::Error::missing_field;
        if !listed {
            return Err(missing("items"));
        }
        page.ok_or_else(|| missing("metadata"))
    }
}

/// Visits the `items` of a list.
struct Items<'f, F>(&'f mut F);

impl<'de, F: FnMut(Cut)> DeserializeSeed<'de> for Items<'_, F> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, from: D) -> Result<(), D::Error> {
        from.deserialize_any(self)
    }
}

impl<'de, F: FnMut(Cut)> Visitor<'de> for Items<'_, F> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an array of objects")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        while let Some(kept) = items.next_element::<Cut>()? {
            (self.0)(kept);
        }
        Ok(())
    }

    /// Go encodes an empty list as `null`.
    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pods() -> Served {
        Served::named("", "v1", "Pod", "pods")
    }

    #[test]
    fn managed_fields_are_never_held_and_an_object_knows_what_it_is() {
        let body = br#"{"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"7","continue":"c"},
            "items":[{"metadata":{"name":"a","namespace":"db","managedFields":[{"x":1}],"labels":{"a":"b"}},
            "spec":{"managedFields":1}}]}"#;
        let mut found = Vec::new();
        let page = page(body, &pods(), |object| found.push(object)).unwrap();
        let next = "c".to_owned();
        let version = "7".to_owned();
        assert_eq!(page, Page { version, next });
        let expected = serde_json::json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "a", "namespace": "db", "labels": {"a": "b"}},
            "spec": {"managedFields": 1}});
        assert_eq!(found[0].value(), &expected);
    }

    #[test]
    fn half_a_list_is_no_list() {
        let whole = br#"{"metadata":{"resourceVersion":"7"},"items":[{"metadata":{"name":"a"}}]}"#;
        for end in 0..whole.len() {
            assert!(page(&whole[..end], &pods(), drop).is_err());
        }
        assert!(page(whole, &pods(), drop).is_ok());
        assert!(page(br#"{"metadata":{}}"#, &pods(), drop).is_err());
        assert!(page(br#"{"items":[]}"#, &pods(), drop).is_err());
        assert!(page(br#"{"metadata":{},"items":null}"#, &pods(), drop).is_ok());
    }

    #[test]
    fn a_line_says_what_happened() {
        let read = |line: &str| event(line.as_bytes(), &pods());
        let metadata = r#"{"metadata":{"name":"a","resourceVersion":"9","annotations":{"k8s.io/initial-events-end":"true"}}}"#;
        let line = |kind: &str| format!(r#"{{"type":"{kind}","object":{metadata}}}"#);
        assert!(matches!(read(&line("ADDED")), Ok(Event::Applied(_, at)) if at == "9"));
        assert!(matches!(read(&line("DELETED")), Ok(Event::Deleted(it, _)) if it.name == "a"));
        assert!(matches!(
            read(&line("BOOKMARK")),
            Ok(Event::Bookmark(_, true))
        ));
        let gone = r#"{"type":"ERROR","object":{"kind":"Status","code":410,"message":"too old"}}"#;
        assert!(matches!(read(gone), Ok(Event::Error(status)) if status.code == 410));
        assert!(read(&line("OTHER")).is_err());
        assert!(read("{").is_err());
    }
}
