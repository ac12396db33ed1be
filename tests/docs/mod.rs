//! Tests that the documentation matches the product.

pub(crate) mod pages;
pub(crate) mod policies;
pub(crate) mod readme;
pub(crate) mod report;
pub(crate) mod rules;
pub(crate) mod site;
