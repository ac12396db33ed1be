//! Extracts the objects of a list, as kubectl does.

use serde_json::Value;

/// A value, classified by whether it is a list of objects.
pub(super) enum ListShape {
    Items(Vec<Value>),
    /// An empty typed list, with its API version and item kind.
    Empty(String, String),
    NotAList(Value),
    Malformed,
}

/// Extracts the items of `List`, `PodChaosList` and so on, and of any other kind with `items`,
/// because kubectl applies those regardless of the kind. Items without a kind get the kind that the
/// list is named after.
pub(super) fn classify_list(mut value: Value) -> ListShape {
    if value.get("items").is_none() {
        return ListShape::NotAList(value);
    }
    let text = |key: &str| value.get(key).and_then(Value::as_str).map(str::to_owned);
    let kind = text("kind").unwrap_or_default();
    let item_kind = match kind.strip_suffix("List") {
        None if kind.is_empty() => {
            return ListShape::NotAList(value);
        }
        item_kind => item_kind.unwrap_or_default(),
    };
    let api_version = text("apiVersion");
    match value.get_mut("items").map(Value::take) {
        Some(Value::Array(mut items)) if !items.is_empty() => {
            for item in &mut items {
                set_missing_kind(item, item_kind, api_version.as_deref());
            }
            ListShape::Items(items)
        }
        Some(Value::Null | Value::Array(_)) => match api_version {
            Some(api_version) if !item_kind.is_empty() => {
                ListShape::Empty(api_version, item_kind.to_owned())
            }
            Some(_) | None => ListShape::Items(Vec::new()),
        },
        Some(_) | None => ListShape::Malformed,
    }
}

fn set_missing_kind(item: &mut Value, kind: &str, api_version: Option<&str>) {
    let (Value::Object(item), Some(api_version)) = (item, api_version) else {
        return;
    };
    if !kind.is_empty() && !item.contains_key("kind") {
        item.insert("kind".to_owned(), Value::from(kind));
        item.insert("apiVersion".to_owned(), Value::from(api_version));
    }
}
