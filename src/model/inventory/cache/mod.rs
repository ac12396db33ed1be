//! The source objects of an inventory: which kinds are watched, what is stored of them, and how an
//! inventory is built from them and kept current.

pub(crate) mod kinds;
pub(super) mod watched;
pub(super) mod unlistable;
pub(super) mod cluster;
mod relist;
pub(crate) mod store;
pub(crate) mod world;
pub(crate) mod lookup;
pub(super) mod intern;
pub(super) mod section;
pub(super) mod build;
pub(super) mod updater;
pub(super) mod index;
mod derived;
pub(super) mod trim;
pub(super) mod trimmed_objects;
