//! What knows no database.

pub(crate) mod yaml;
