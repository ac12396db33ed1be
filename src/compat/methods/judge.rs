//! Old methods of the types in `judge`.

use crate::guard::judge::{Assessment, Verdict};
use crate::guard::policy::{Enforcement, Violation};
use crate::model::inventory::Inventory;

impl Assessment {
    deprecated! {
        pub fn doubts(&self, inventory: &Inventory) -> Vec<String> { self.state_warnings(inventory) }
    }
}

impl Verdict {
    deprecated! {
        pub fn judged_as(&mut self, violations: Vec<Violation>) { self.set_violations(violations) }
        pub fn counting(&self, enforcement: Enforcement) -> impl Iterator<Item = &Violation> { self.enforced(enforcement) }
    }
}
