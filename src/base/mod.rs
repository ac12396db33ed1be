//! Objects, selectors, YAML, time and advice. Nothing here knows what a database is.

pub mod object;
pub(crate) mod source;
pub mod selector;
pub(crate) mod selector_text;
pub(crate) mod glob;
pub(crate) mod changes;
pub mod request;
pub mod advice;
pub(crate) mod address;
pub(crate) mod words;
pub(crate) mod stable_hash;
pub(crate) mod backoff;
pub(crate) mod gitops;
pub(crate) mod identity;
pub mod calendar;
pub mod yaml;
pub mod pseudonymize;
