//! The types of the CRDs.

pub(crate) mod long;
