//! Upgrades from the releases.

pub(crate) mod upgrade;
