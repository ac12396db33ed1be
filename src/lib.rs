//! firebreak keeps your own tools from taking down your databases on Kubernetes. It guards chaos,
//! maintenance and data.
//!
//! # API
//!
//! The library's API is its core, which is pure: it does no I/O and takes the time as an argument.
//!
//! - [`fault::read`] parses a chaos object into an experiment.
//! - [`guard::blast::measure`] computes the experiment's worst case against an [`inventory`].
//! - [`guard::policy::evaluate`] compares that with policies.
//! - [`guard::judge::judge`] does all three, and returns the verdict on a chaos object.
//! - [`backup::inject`] computes the backup defaults that a database lacks.
//! - [`run::advance()`] computes the next step of an experiment run.
//!
//! [`config`], [`k8s`], [`tls`], [`telemetry`], [`probe`], [`webhook`], [`controller`],
//! [`manifests`], [`server`] and [`cli`] make up the `firebreak` binary. They are public for its
//! tests and benchmarks.
//!
//! # Example
//!
//! ```
//! use firebreak::inventory::{Inventory, Origin};
//! use firebreak::judge::{Decision, judge};
//! use firebreak::object::Object;
//! use firebreak::policy::PolicySet;
//! use firebreak::request::{Request, User};
//! use serde_json::json;
//!
//! let pod = Object::new(json!({
//!     "apiVersion": "v1", "kind": "Pod",
//!     "metadata": {"name": "web-0", "namespace": "shop", "labels": {"app": "web"}},
//!     "status": {"phase": "Running"},
//! }))?;
//! let policy = Object::new(json!({
//!     "apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy",
//!     "metadata": {"name": "short-faults"},
//!     "spec": {"limits": {"maxDuration": "5m"}},
//! }))?;
//! let chaos = Object::new(json!({
//!     "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
//!     "metadata": {"name": "fail-web", "namespace": "shop"},
//!     "spec": {
//!         "action": "pod-failure", "mode": "one", "duration": "1h",
//!         "selector": {"labelSelectors": {"app": "web"}},
//!     },
//! }))?;
//!
//! let inventory = Inventory::from_objects(&[pod], Origin::Recorded);
//! let policies = PolicySet::compile(&[policy]).expect("the policy is valid");
//! let request = Request::create(chaos, User::named("alice"));
//! let verdict = judge(&inventory, &policies, &request, "2026-01-05T10:00:00Z".parse()?);
//!
//! assert_eq!(verdict.decision, Decision::Deny);
//! assert_eq!(verdict.violations[0].limit, "maxDuration");
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```

// The directories of `src`. Each uses only those that are declared before it.

// The core: no I/O and no clock.
mod base;
pub mod cel;
mod chaos;
mod api;
mod model;
mod guard;
pub mod backup;
pub mod run;
mod risk;
mod admit;
mod operators;
// The shell: the cluster and the network.
mod cluster;
pub mod server;
// The tools: files and the terminal.
pub mod cli;

mod compat;

pub use crate::compat::modules::*;
pub use crate::compat::root_paths::root::*;
