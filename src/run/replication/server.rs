//! Replication state of one SQL server, independent of its engine.

use std::time::Duration;

/// State that a server reported about itself.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) struct ServerState {
    /// Identity of the server process. Two members with the same one are reached through a proxy.
    pub(crate) instance: String,
    /// Identity of the data. Servers that replicate from each other have the same one.
    pub(crate) lineage: String,
    /// Whether it is known to accept writes, other than as a replica that is not read-only.
    pub(crate) writable: bool,
    pub(crate) link: Link,
    pub(crate) progress: Progress,
    /// Its view of a Galera or Group Replication cluster, if it is in a primary component.
    pub(crate) view: Option<View>,
    /// Connected standbys of a PostgreSQL primary.
    pub(crate) standbys: Option<Standbys>,
}

/// State of a server's replication from the others.
#[derive(Debug, Clone, PartialEq, Default)]
pub(crate) enum Link {
    /// It has no replication source.
    #[default]
    None,
    /// It receives and applies changes.
    Streaming,
    /// It is busy helping another member, as described.
    Donor(String),
    /// It does not replicate, for this reason.
    Broken(String),
    /// The SQL user lacks this privilege.
    NeedsGrant(&'static str),
}

/// Amount of the changes that a server has applied.
#[derive(Debug, Clone, Copy, PartialEq, Default)]
pub(crate) enum Progress {
    #[default]
    Unknown,
    /// Lag as computed by the server.
    Lag(Duration),
    /// Flushed WAL position of a primary, or replayed position of a standby.
    Wal {
        position: u64,
        /// Age of the last replayed transaction.
        replay_age: Option<Duration>,
    },
    /// End of the binary log of a source, or the position in it that a replica has received.
    Binlog {
        position: u64,
        /// Lag of a replica behind what it has received.
        applier_lag: Option<Duration>,
    },
}

/// Membership of a primary component.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct View {
    /// Identifier that changes with the membership.
    pub(crate) id: String,
    pub(crate) size: usize,
}

/// Standbys that are connected to a primary.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Standbys {
    pub(crate) connected: u64,
    /// Number of synchronous standbys, if the primary requires any and the user may see them.
    pub(crate) synchronous: Option<u64>,
    /// WAL position that all of them have received, if each has a replication slot.
    pub(crate) received: Option<u64>,
}
