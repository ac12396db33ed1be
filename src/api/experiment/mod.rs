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

/// Kind of the runs of an experiment.
pub(crate) const RUN_KIND: &str = "ExperimentRun";
/// Label with the run's name, set on every object that a run creates.
pub const RUN_LABEL: &str = "firebreak.dev/run";
/// Label set on every object that firebreak creates.
pub(crate) const MANAGED_BY: (&str, &str) = ("app.kubernetes.io/managed-by", "firebreak");

/// Schema of another tool's object, which is stored verbatim.
fn verbatim(_: &mut SchemaGenerator) -> Schema {
    json_schema!({
        "type": "object",
        "x-kubernetes-preserve-unknown-fields": true,
    })
}
