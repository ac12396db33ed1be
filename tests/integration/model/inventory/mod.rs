//! The tests of the inventory that take too long for the quick tier.

mod mangled;
mod unlistable;
