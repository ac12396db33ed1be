//! Shipped manifests: CRDs, RBAC, webhook configurations, the image and monitoring.

pub(crate) mod image;
pub(crate) mod install;
pub(crate) mod monitoring;
pub(crate) mod webhook_config;
