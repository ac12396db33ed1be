//! The ledger of reservations. Pods that an admitted experiment may still hit are not available to
//! another experiment.

pub mod spec;

mod reservation;
mod settle;

pub use reservation::{
    Ledger, Reservation, State, healthy_of, ledgers_about, ledgers_of, promised, reservation,
};
pub use settle::{PATIENCE, settle};
