//! The release files, and what the releases have installed and stored.

pub(crate) mod release;
mod released;
mod stored;
