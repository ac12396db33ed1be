//! The parameters of a request, from its query or its form, and pagination.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde::Serialize;
use serde_json::{Value, json};

use crate::base::calendar::parse_own_duration;

/// Rows on a page of a list. On a phone, where each is a stack of its cells, they fill about five screens.
pub(super) const PAGE_SIZE: usize = 20;
/// The same for rows that have paragraphs of text.
pub(super) const PROSE_PAGE_SIZE: usize = 10;

#[derive(Debug, Clone, Default, Serialize)]
pub(super) struct Params(BTreeMap<String, String>);

impl Params {
    pub(super) fn parse(encoded: &[u8]) -> Self {
        Self(form_urlencoded::parse(encoded).into_owned().collect())
    }

    /// Returns a parameter, or an empty string.
    pub(super) fn get(&self, key: &str) -> &str {
        self.0.get(key).map_or("", String::as_str)
    }

    pub(super) fn set(&mut self, key: &str, value: String) {
        self.0.insert(key.to_owned(), value);
    }

    pub(super) fn has(&self, key: &str) -> bool {
        self.0.contains_key(key)
    }

    /// Whether a parameter is empty or equals `value`.
    pub(super) fn allows(&self, key: &str, value: &str) -> bool {
        ["", value].contains(&self.get(key))
    }

    /// Whether any of these texts contains the search term.
    pub(super) fn finds(&self, texts: &[&str]) -> bool {
        let term = self.get("q").trim().to_lowercase();
        term.is_empty() || texts.join("/").to_lowercase().contains(&term)
    }

    /// Returns the start of the period that `since` selects.
    pub(super) fn since(&self, now: Timestamp) -> Option<Timestamp> {
        now.checked_sub(parse_own_duration(self.get("since")).ok()?).ok()
    }

    pub(super) fn to_query(&self) -> String {
        let mut query = form_urlencoded::Serializer::new(String::new());
        format!("?{}", query.extend_pairs(&self.0).finish())
    }

    /// Describes the items on the requested page, with links to its neighbours.
    pub(super) fn page<T>(&self, all: &[T], size: usize, describe: impl Fn(&T) -> Value) -> Value {
        let last = all.len().div_ceil(size).max(1);
        let number = self.get("page").parse().unwrap_or(1).clamp(1, last);
        let link = |number: usize| {
            let mut params = self.clone();
            params.0.insert("page".to_owned(), number.to_string());
            (1..=last).contains(&number).then(|| params.to_query())
        };
        let rows: Vec<Value> =
            all.iter().skip((number - 1) * size).take(size).map(describe).collect();
        json!({"rows": rows, "total": all.len(), "number": number, "pages": last,
            "previous": link(number - 1), "next": link(number + 1)})
    }
}
