//! Old methods of the types in `object`.

use crate::base::object::{Field, Object};
use crate::chaos::Unreadable;
use std::collections::BTreeMap;

impl<'a> Field<'a> {
    deprecated! {
        pub fn text(&self) -> Result<Option<&'a str>, Unreadable> { self.string() }
        pub fn required_text(&self) -> Result<&'a str, Unreadable> { self.required_string() }
        pub fn texts(&self) -> Result<Option<Vec<String>>, Unreadable> { self.strings() }
        pub fn text_map(&self) -> Result<Option<BTreeMap<String, String>>, Unreadable> { self.string_map() }
    }
}

impl Object {
    deprecated! {
        pub fn is_leaving(&self) -> bool { self.is_terminating() }
    }
}
