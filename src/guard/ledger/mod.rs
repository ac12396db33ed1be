//! The ledger of reservations. Pods that an admitted experiment may still hit are not available to
//! another experiment.

mod reservation;
mod removal;
mod update;
mod settle;

pub(crate) use removal::{REFUSAL_TIMEOUT, REMOVAL_TIMEOUT, reserve_removal};
pub(crate) use reservation::ADMITTED_USER;
pub use reservation::{
    Ledger, Reservation, State, build_reservation, ledgers_for_verdict, pod_health,
};
pub(crate) use reservation::{ledgers_for_groups, with_reservations};
pub(crate) use settle::RELEASE_TIMEOUT;
pub use settle::{TENTATIVE_TIMEOUT, settle};
pub(crate) use update::reserve_update;
