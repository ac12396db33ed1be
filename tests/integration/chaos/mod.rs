//! The readers of chaos objects.

pub(crate) mod mangled;
