//! Tests that the documentation matches the product.

pub(crate) mod annotations;
pub(crate) mod chart_values;
pub(crate) mod fields;
pub(crate) mod pages;
pub(crate) mod readme;
pub(crate) mod report;
pub(crate) mod rules;
mod tested_with;
