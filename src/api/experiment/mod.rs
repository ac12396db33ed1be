//! SanctionedExperiment, ExperimentRun and ExperimentSuite.

pub(crate) mod clients;
pub mod native;
pub mod probe;
pub(crate) mod recovery;
pub(crate) mod restore;
pub mod run;
pub mod sanctioned;
pub(crate) mod series;
mod sql;
pub mod status;
pub mod suite;

pub use run::ExperimentRun;
pub use sanctioned::SanctionedExperiment;

use schemars::{Schema, SchemaGenerator, json_schema};

/// Schema of another tool's object, which is stored verbatim.
fn verbatim(_: &mut SchemaGenerator) -> Schema {
    json_schema!({
        "type": "object",
        "x-kubernetes-preserve-unknown-fields": true,
    })
}
