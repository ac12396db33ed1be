//! Where an operator's resource shows the commonest outages, and the settings that lead to them.

use jiff::Timestamp;
use serde_json::Value;

#[derive(Debug)]
pub(crate) struct Vitals {
    /// Whether the operator says that a volume is full.
    pub(crate) is_disk_full: fn(&Value) -> bool,
    /// The annotation with which a user stops the servers, and leaves their pods.
    pub(crate) fence: Option<&'static str>,
    /// Path of the memory limit of the members.
    pub(crate) memory_limit: Option<&'static str>,
    /// The certificates whose end the operator publishes.
    pub(crate) certificates: fn(&Value) -> Vec<Certificate>,
    pub(crate) wal: Option<WalSettings>,
}

#[derive(Debug)]
pub(crate) struct Certificate {
    pub(crate) secret: String,
    pub(crate) expires: Timestamp,
    /// Whether the operator has issued it, and renews it.
    pub(crate) is_renewed: bool,
}

/// The settings of PostgreSQL's write-ahead log.
#[derive(Debug)]
pub(crate) struct WalSettings {
    /// Paths of the server's parameters. The first that has a parameter decides.
    pub(crate) parameters: &'static [&'static str],
    /// Paths, for `values_at`, of the size of the volume that has the log. The first that is set decides.
    pub(crate) volume_size: &'static [&'static str],
    /// Whether each standby has a replication slot, which keeps the log while it is away.
    pub(crate) has_slots: fn(&Value) -> bool,
}

impl Vitals {
    pub(crate) const NONE: Self = Self {
        is_disk_full: |_| false,
        fence: None,
        memory_limit: None,
        certificates: |_| Vec::new(),
        wal: None,
    };
}
