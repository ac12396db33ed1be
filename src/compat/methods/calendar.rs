//! Old methods of the types in `calendar`.

use crate::base::calendar::Schedule;

impl Schedule {
    deprecated! {
        pub fn is_beat(&self) -> bool { self.is_interval() }
        pub fn is_adrift(&self) -> bool { self.is_unanchored() }
    }
}
