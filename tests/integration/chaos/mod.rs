//! The readers of chaos objects.

mod long;
