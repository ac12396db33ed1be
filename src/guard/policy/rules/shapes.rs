//! The CEL environment of rules: the variables and their record types.

use std::sync::LazyLock;

use super::inputs::VARIABLES;
use super::{blast, experiment, group, namespace_object, request};
use crate::cel::{Environment, RecordDecl};

/// All record types, each listed after the types of its fields.
pub const SHAPES: &[RecordDecl] = &[
    request::KIND,
    request::RESOURCE,
    request::USER,
    request::REQUEST,
    namespace_object::METADATA,
    namespace_object::SPEC,
    namespace_object::CONDITION,
    namespace_object::STATUS,
    namespace_object::NAMESPACE,
    experiment::INTENSITY,
    experiment::FAULT,
    experiment::TARGET,
    experiment::SCHEDULE,
    experiment::EXPERIMENT,
    blast::POD,
    blast::NODE,
    blast::BUDGET,
    blast::CONCURRENT,
    group::QUORUM,
    group::BACKUP,
    group::DATABASE,
    group::GROUP,
    blast::BLAST,
];

static ENVIRONMENT: LazyLock<Environment> = LazyLock::new(|| Environment::new(SHAPES, VARIABLES));

/// Returns the environment for a policy's expressions, without the policy's own variables.
#[must_use]
pub fn environment() -> Environment {
    ENVIRONMENT.clone()
}
