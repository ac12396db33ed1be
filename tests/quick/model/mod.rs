//! The inventory and the assessment.

pub(crate) mod inventory;
mod redact;
