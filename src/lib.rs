//! The code of the `firebreak` binary.
//!
//! This library is internal, and changes freely. An item is public only if the tests, the benchmarks
//! or the fuzzers need it, so that the compiler finds the code that nothing uses.
//!
//! Each directory uses only those that are declared before it. `docs/development/architecture.md`
//! describes them.

// The core: no I/O and no clock.
pub mod base;
pub mod cel;
pub mod chaos;
pub mod api;
pub mod model;
pub mod guard;
pub mod backup;
mod recover;
pub mod run;
mod risk;
pub mod admit;
mod gate;
mod operators;

// The shell: the cluster and the network.
pub mod cluster;
pub mod server;

// The tools: files and the terminal.
pub mod cli;
