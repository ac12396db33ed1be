//! The admission of firebreak's own resources.

pub(crate) mod identities;
