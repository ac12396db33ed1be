//! Starts, follows and stops chaos in a live cluster, with the caller's credentials.

#![allow(clippy::disallowed_methods, reason = "this module does I/O and reads the clock")]

pub mod runs;
