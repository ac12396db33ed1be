//! The public modules, at the paths that they were released with.
//!
//! Most directories of `src` are private, so that code can move between them without adding or
//! breaking a public path. firebreak's own code names the directory, and never a path from here.

pub use crate::base::{calendar, object, pseudonymize, request, selector, selector_text, yaml};
pub use crate::cluster::{config, k8s, telemetry, tls};
pub use crate::guard::{blast, judge, ledger, policy};
pub use crate::model::inventory;

// A `pub mod` inside the public `server` would be a second public path, so these modules are
// private and only their items are exported.

/// The readers, which parse chaos objects into experiments.
pub mod fault {
    pub use crate::chaos::*;
}

/// Probes of running experiments.
pub mod probe {
    pub use crate::server::probes::*;
}

/// The admission webhooks.
pub mod webhook {
    pub use crate::server::webhook::*;
}

/// Leader election and the controllers.
pub mod controller {
    pub use crate::server::controller::*;
}

/// The generated webhook configurations and RBAC objects.
pub mod manifests {
    pub use crate::server::manifests::*;
}
