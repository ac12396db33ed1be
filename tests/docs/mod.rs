//! Tests that the documentation matches the product.

pub(crate) mod fields;
pub(crate) mod pages;
pub(crate) mod readme;
pub(crate) mod reasons;
pub(crate) mod report;
pub(crate) mod rules;
pub(crate) mod site;
