//! The public paths that differ from the directories of `src`, and the deprecated aliases that keep
//! the paths of release 0.1.0 working.
//!
//! A module with such names re-exports them from here in one line. New code must not use them.
//! `make compat` checks that none is missing.

#![allow(
    deprecated,
    clippy::must_use_candidate,
    clippy::return_self_not_must_use,
    reason = "aliases only forward to the documented items"
)]

/// Marks each item as deprecated, and hides it from the documentation.
macro_rules! deprecated {
    ($($item:item)*) => {
        $(#[deprecated = "renamed or moved"] #[doc(hidden)] $item)*
    };
}

/// Declares, for each module of the library, a module with its deprecated items.
macro_rules! aliases {
    ($($module:ident { $($item:item)* })*) => {
        $(pub(crate) mod $module { deprecated! { $($item)* } })*
    };
}

mod methods;
mod verdicts;
pub(crate) mod api_paths;
pub(crate) mod cli_paths;
pub(crate) mod core_paths;
pub(crate) mod modules;
pub(crate) mod root_paths;
pub(crate) mod server_paths;
