//! Code that knows no database.

pub(crate) mod calendar;
