//! Old methods of the types in `config`.

use crate::cluster::config::{Setting, SettingType};

impl SettingType {
    deprecated! {
        pub fn words(self) -> String { self.describe() }
    }
}

impl Setting {
    deprecated! {
        pub fn variable(&self) -> String { self.env_var() }
    }
}
