//! Values and schema helpers that several custom resources share.

pub(crate) mod condition;
pub(crate) mod namespaces;
pub mod values;
