//! The commands of the guides.

pub(crate) mod long;
