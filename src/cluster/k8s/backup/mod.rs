//! Fetches the cluster state that backup defaults depend on.
//!
//! Watched objects come from the cache. Anything else is fetched when a database is written
//! (`lookup`, `crd_schemas`), and only if the core needs it: the `injector` runs the core, collects
//! the lookups that it missed (`queries`), fetches them and runs it again. A lookup that times out
//! is unknown, and nothing is injected on an unknown.

pub(crate) mod queries;
mod crd_schemas;
mod lookup;
pub(crate) mod injector;
pub(crate) mod coverage;

pub(crate) use coverage::{BackupCoverage, backup_coverage};
pub use injector::Injector;
pub(crate) use lookup::RawClient;
pub(crate) use queries::{BackupQuery, QueryFuture, QueryResult, QuerySource};
