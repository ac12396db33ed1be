//! The areas of the quick tier. The integration tests include them, to run them optimized and with
//! more random cases.

pub(crate) mod backup;
pub(crate) mod base;
pub(crate) mod chaos;
pub(crate) mod cli;
pub(crate) mod guard;
pub(crate) mod model;
pub(crate) mod risk;
