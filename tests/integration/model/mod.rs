//! The inventory and the assessment.

pub(crate) mod assessment;
pub(crate) mod inventory;
