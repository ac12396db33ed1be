//! Decodes list pages and watch events, one object at a time.

use std::fmt;

use serde::Deserialize;
use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};
use serde_json::Value;

use super::overwrite;
use super::served::ServedKind;
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::strip_managed_fields::TruncatedObject;

/// A response that does not conform to the Kubernetes API.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("failed to decode the response: {0}")]
pub(super) struct DecodeError(String);

impl From<serde_json::Error> for DecodeError {
    fn from(error: serde_json::Error) -> Self {
        Self(error.to_string())
    }
}

/// The `Status` of an error response from the API server.
#[derive(Debug, Clone, PartialEq, Eq, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct Status {
    /// HTTP status code.
    pub(crate) code: u16,
    /// Human-readable description.
    pub(crate) message: String,
    /// Additional details.
    pub(crate) details: Option<StatusDetails>,
}

/// The `details` of a `Status`.
#[derive(Debug, Clone, PartialEq, Eq, Default, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub(super) struct StatusDetails {
    /// Seconds to wait before retrying.
    pub(crate) retry_after_seconds: u64,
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
pub(super) struct ListMetadata {
    /// The `resourceVersion` from which to start a watch.
    pub(crate) version: String,
    /// The `continue` token. Empty on the last page.
    pub(crate) next: String,
}

#[derive(Deserialize)]
struct RawEvent {
    #[serde(rename = "type")]
    kind: String,
    object: TruncatedObject,
}

/// Decodes the events of a streaming list, reusing the memory of objects that were handed back.
#[derive(Default)]
pub(super) struct ListDecoder {
    /// An earlier event, to be overwritten.
    spare: Value,
}

impl ListDecoder {
    /// Decodes one line of a watch response. The result is the same as that of [`event`].
    pub(super) fn event(&mut self, line: &[u8], served: &ServedKind) -> Result<Event, DecodeError> {
        match self.parse(line) {
            Some(raw) => from_raw(raw, served),
            None => event(line, served),
        }
    }

    fn parse(&mut self, line: &[u8]) -> Option<RawEvent> {
        overwrite::event(line, &mut self.spare)?;
        let kind = self.spare.get("type")?.as_str()?.to_owned();
        let object = TruncatedObject(self.spare.get_mut("object")?.take());
        let has_metadata = object.0.get("metadata")?.is_object();
        has_metadata.then_some(RawEvent { kind, object })
    }

    /// Takes back a decoded object that is no longer needed.
    pub(super) fn recycle(&mut self, object: Object) {
        if let Some(spare) = self.spare.get_mut("object") {
            *spare = object.into_value();
        }
    }
}

/// Decodes one line of a watch response.
pub(super) fn event(line: &[u8], served: &ServedKind) -> Result<Event, DecodeError> {
    from_raw(serde_json::from_slice(line)?, served)
}

fn from_raw(raw: RawEvent, served: &ServedKind) -> Result<Event, DecodeError> {
    let RawEvent { kind, object } = raw;
    let version = object.0["metadata"]["resourceVersion"].as_str();
    let version = version.unwrap_or_default().to_owned();
    match kind.as_str() {
        "ADDED" | "MODIFIED" => Ok(Event::Applied(with_type_meta(object, served)?, version)),
        "DELETED" => {
            let reference = with_type_meta(object, served)?.reference().clone();
            Ok(Event::Deleted(reference, version))
        }
        "BOOKMARK" => {
            let end = "/metadata/annotations/k8s.io~1initial-events-end";
            Ok(Event::Bookmark(version, string_at(&object.0, end) == "true"))
        }
        "ERROR" => Ok(Event::Error(serde_json::from_value(object.0)?)),
        other => Err(DecodeError(format!("unknown watch event type {other:?}"))),
    }
}

fn string_at(value: &Value, pointer: &str) -> String {
    let found = value.pointer(pointer).and_then(Value::as_str);
    found.unwrap_or_default().to_owned()
}

/// Sets `apiVersion` and `kind` to those of the watched kind. List items omit them, and
/// metadata-only responses have the kind `PartialObjectMetadata`.
fn with_type_meta(
    TruncatedObject(mut value): TruncatedObject,
    served: &ServedKind,
) -> Result<Object, DecodeError> {
    value["apiVersion"] = Value::String(served.api_version());
    value["kind"] = Value::String(served.kind.clone());
    Object::new(value).map_err(|error| DecodeError(error.to_string()))
}

/// Decodes a list page, passing each object to `each` as soon as it is parsed.
pub(super) fn page(
    body: &[u8],
    served: &ServedKind,
    mut each: impl FnMut(Object),
) -> Result<ListMetadata, DecodeError> {
    let mut error = None;
    let mut emit = |item| match with_type_meta(item, served) {
        Ok(object) => each(object),
        Err(problem) => error = Some(problem),
    };
    let mut json = serde_json::Deserializer::from_slice(body);
    let page = ListVisitor(&mut emit).deserialize(&mut json)?;
    json.end()?;
    error.map_or(Ok(page), Err)
}

/// Visits a list, passing its objects to a callback.
struct ListVisitor<'f, F>(&'f mut F);

impl<'de, F: FnMut(TruncatedObject)> DeserializeSeed<'de> for ListVisitor<'_, F> {
    type Value = ListMetadata;

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<ListMetadata, D::Error> {
        deserializer.deserialize_map(self)
    }
}

impl<'de, F: FnMut(TruncatedObject)> Visitor<'de> for ListVisitor<'_, F> {
    type Value = ListMetadata;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a list")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<ListMetadata, A::Error> {
        let mut page = None;
        let mut has_items = false;
        while let Some(key) = map.next_key::<String>()? {
            match key.as_str() {
                "metadata" => {
                    let metadata = map.next_value::<Value>()?;
                    let version = string_at(&metadata, "/resourceVersion");
                    let next = string_at(&metadata, "/continue");
                    page = Some(ListMetadata { version, next });
                }
                "items" => {
                    has_items = true;
                    map.next_value_seed(ItemsVisitor(&mut *self.0))?;
                }
                _ => drop(map.next_value::<IgnoredAny>()?),
            }
        }
        let missing = serde::de::Error::missing_field;
        if !has_items {
            return Err(missing("items"));
        }
        page.ok_or_else(|| missing("metadata"))
    }
}

/// Visits the `items` of a list.
struct ItemsVisitor<'f, F>(&'f mut F);

impl<'de, F: FnMut(TruncatedObject)> DeserializeSeed<'de> for ItemsVisitor<'_, F> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de, F: FnMut(TruncatedObject)> Visitor<'de> for ItemsVisitor<'_, F> {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an array of objects")
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        while let Some(item) = items.next_element::<TruncatedObject>()? {
            (self.0)(item);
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

    fn pods() -> ServedKind {
        ServedKind::named("", "v1", "Pod", "pods")
    }

    #[test]
    fn list_items_lose_managed_fields_and_gain_type_meta() {
        let body = br#"{"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"7","continue":"c"},
            "items":[{"metadata":{"name":"a","namespace":"db","managedFields":[{"x":1}],"labels":{"a":"b"}},
            "spec":{"managedFields":1}}]}"#;
        let mut found = Vec::new();
        let page = page(body, &pods(), |object| found.push(object)).unwrap();
        let next = "c".to_owned();
        let version = "7".to_owned();
        assert_eq!(page, ListMetadata { version, next });
        let expected = serde_json::json!({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "a", "namespace": "db", "labels": {"a": "b"}},
            "spec": {"managedFields": 1}});
        assert_eq!(found[0].value(), &expected);
    }

    #[test]
    fn truncated_list_is_an_error() {
        let body = br#"{"metadata":{"resourceVersion":"7"},"items":[{"metadata":{"name":"a"}}]}"#;
        for end in 0..body.len() {
            assert!(page(&body[..end], &pods(), drop).is_err());
        }
        assert!(page(body, &pods(), drop).is_ok());
        assert!(page(br#"{"metadata":{}}"#, &pods(), drop).is_err());
        assert!(page(br#"{"items":[]}"#, &pods(), drop).is_err());
        assert!(page(br#"{"metadata":{},"items":null}"#, &pods(), drop).is_ok());
    }

    /// Returns events that differ in their fields and types, including unusual and invalid ones.
    fn varied_events() -> Vec<String> {
        let nested = |levels| format!("{}{}", "[".repeat(levels), "]".repeat(levels));
        let keys: Vec<String> = (0..200).map(|it| format!(r#""{it}":1"#)).collect();
        let specs = [
            r#"{"a":"x","b":[1,-2,0.5,null,true,"\u00e9\n"]}"#,
            r#"{"b":[{"c":1}],"a":{"managedFields":[]}}"#,
            r#"{"a":[],"c":{"metadata":{"managedFields":1}}}"#,
            r#"{"a":1,"a":2}"#,
            r#"{"\u0061":1}"#,
            "{}",
            "{",
            &nested(117),
            &nested(121),
            &format!("{{{}}}", keys.join(",")),
        ];
        let metadata = r#"{"name":"a","managedFields":[{"k:\"":{}}],"resourceVersion":"1"}"#;
        let objects = specs.map(|spec| format!(r#"{{"metadata":{metadata},"spec":{spec}}}"#));
        let others = [r#"{"metadata":{}}"#, r#"{"metadata":1}"#, "{}", "[]"];
        let objects = objects.iter().map(String::as_str).chain(others);
        let events = objects.map(|it| format!(r#"{{"type":"ADDED","object":{it}}}"#));
        let invalid = [r#"{"type":"ADDED"}"#, r#"{"object":{"metadata":{}}}"#, "1"];
        events.chain(invalid.map(str::to_owned)).collect()
    }

    #[test]
    fn list_decoder_matches_the_general_decoder_after_any_event() {
        let events = varied_events();
        let served = pods();
        let mut decoder = ListDecoder::default();
        assert!(decoder.parse(events[0].as_bytes()).is_some());
        let pairs =
            events.iter().flat_map(|first| events.iter().map(move |second| [first, second]));
        for line in pairs.flatten() {
            let actual = decoder.event(line.as_bytes(), &served);
            let expected = event(line.as_bytes(), &served);
            assert_eq!(format!("{actual:?}"), format!("{expected:?}"), "{line}");
            if let Ok(Event::Applied(object, _)) = actual {
                decoder.recycle(object);
            }
        }
    }

    #[test]
    fn watch_events_are_decoded_by_type() {
        let read = |line: &str| event(line.as_bytes(), &pods());
        let metadata = r#"{"metadata":{"name":"a","resourceVersion":"9","annotations":{"k8s.io/initial-events-end":"true"}}}"#;
        let line = |kind: &str| format!(r#"{{"type":"{kind}","object":{metadata}}}"#);
        assert!(matches!(read(&line("ADDED")), Ok(Event::Applied(_, at)) if at == "9"));
        assert!(matches!(read(&line("DELETED")), Ok(Event::Deleted(it, _)) if it.name == "a"));
        assert!(matches!(read(&line("BOOKMARK")), Ok(Event::Bookmark(_, true))));
        let gone = r#"{"type":"ERROR","object":{"kind":"Status","code":410,"message":"too old"}}"#;
        assert!(matches!(read(gone), Ok(Event::Error(status)) if status.code == 410));
        assert!(read(&line("OTHER")).is_err());
        assert!(read("{").is_err());
    }
}
