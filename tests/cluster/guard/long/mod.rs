//! Tests that CI leaves out.

pub(crate) mod peers;
