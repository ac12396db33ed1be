//! Architecture rules, compatibility and releases.

pub(crate) mod architecture;
pub(crate) mod compat;
pub(crate) mod fuzz_targets;
pub(crate) mod release;
pub(crate) mod released;
