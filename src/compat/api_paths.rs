//! The public paths of the types in `api`, which are below the module that uses them.

pub(crate) mod backup {
    pub use crate::api::backup_defaults as spec;
}

pub(crate) mod ledger {
    pub use crate::api::ledger as spec;
}

pub(crate) mod policy {
    /// API types of BlastRadiusPolicy, Exemption, DatabaseProfile and RestoreTest.
    pub mod spec {
        pub use crate::api::common::{condition, values};
        pub use crate::api::policy::*;
        pub use crate::api::{crds, profile, restore_test};
    }
}

pub(crate) mod run {
    /// API types of experiments, their runs, stops, the history and notifications.
    pub mod spec {
        pub use crate::api::experiment::*;
        pub use crate::api::stop::EmergencyStop;
        pub use crate::api::{all_crds as crds, history, notification, stop};
    }
}
