//! Tests that CI leaves out.

pub(crate) mod client_auth;
