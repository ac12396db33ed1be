//! The inventory and the assessment.

pub(crate) mod profiles;
