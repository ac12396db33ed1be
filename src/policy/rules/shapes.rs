//! The CEL environment of rules: the variables and their record types.

use std::sync::LazyLock;

use super::facts::VARIABLES;
use super::{asked, group, place, plan, reach};
use crate::cel::{Environment, Shape};

/// All record types, each listed after the types of its fields.
pub const SHAPES: &[Shape] = &[
    asked::KIND,
    asked::RESOURCE,
    asked::USER,
    asked::REQUEST,
    place::METADATA,
    place::SPEC,
    place::CONDITION,
    place::STATUS,
    place::NAMESPACE,
    plan::INTENSITY,
    plan::FAULT,
    plan::TARGET,
    plan::SCHEDULE,
    plan::EXPERIMENT,
    reach::POD,
    reach::NODE,
    reach::BUDGET,
    reach::CONCURRENT,
    group::QUORUM,
    group::BACKUP,
    group::DATABASE,
    group::GROUP,
    reach::BLAST,
];

static ENVIRONMENT: LazyLock<Environment> = LazyLock::new(|| Environment::new(SHAPES, VARIABLES));

/// Returns the environment for a policy's expressions, without the policy's own variables.
#[must_use]
pub fn environment() -> Environment {
    ENVIRONMENT.clone()
}
