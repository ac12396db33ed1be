//! Old methods of the types in `cel`.

use jiff::civil::DateTime;

use crate::cel::{CivilTime, CostBudget, EvalError, Instant, Map, MapKey, Value};

impl CostBudget {
    deprecated! {
        pub fn left(&self) -> u64 { self.remaining() }
        pub fn charge_text(&mut self, length: usize) -> Result<(), EvalError> { self.charge_bytes(length) }
    }
}

impl Instant {
    deprecated! {
        pub fn of(seconds: i64, nanos: i32) -> Option<Self> { Self::from_unix(seconds, nanos) }
        pub fn first() -> Self { Self::earliest() }
        pub fn written_at(self, offset: i32) -> Self { self.with_offset(offset) }
        pub fn shown_at(self, offset: i32) -> CivilTime { self.to_civil(offset) }
    }
}

impl<'a> MapKey<'a> {
    deprecated! {
        pub fn of(value: Value<'a>) -> Option<Self> { Self::new(value) }
    }
}

impl<'a> Map<'a> {
    deprecated! {
        pub fn latest(entries: Vec<(MapKey<'a>, Value<'a>)>) -> Self { Self::last_wins(entries) }
    }
}

impl<'a> Value<'a> {
    deprecated! {
        pub fn of(json: &'a serde_json::Value) -> Self { Self::from_json(json) }
    }
}

impl CivilTime {
    deprecated! {
        pub fn in_its_year(&self) -> DateTime { self.shifted() }
    }
}
