//! Tests that CI leaves out.

mod mangled;
