//! Old methods of the types in `backup`.

use crate::backup::{CompiledDefaults, Defaults, DefaultsError, Schema};
use crate::base::object::Object;
use serde_json::Value;

impl Defaults {
    deprecated! {
        pub fn in_force<'a>(objects: impl IntoIterator<Item = &'a Object>) -> (Self, Vec<DefaultsError>) { Self::compile_lenient(objects) }
    }
}

impl CompiledDefaults {
    deprecated! {
        pub fn notes(&self) -> Vec<String> { self.caveats() }
    }
}

impl Schema {
    deprecated! {
        pub fn misfits(&self, path: &[String], value: &Value) -> Vec<String> { self.violations(path, value) }
    }
}
