//! Old methods of the types in `ledger`.

use crate::api::ledger::BlastLedgerSpec;
use crate::guard::ledger::{Ledger, Reservation};

impl Ledger {
    deprecated! {
        pub fn read(spec: BlastLedgerSpec) -> Result<Self, String> { Self::from_spec(spec) }
        pub fn write(&self) -> BlastLedgerSpec { self.to_spec() }
        pub fn enter(&mut self, new: Reservation) { self.insert(new) }
    }
}
