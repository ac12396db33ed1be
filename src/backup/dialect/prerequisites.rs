//! What a user must provide before BackupDefaults apply to a kind of database.

use super::{ALL, innodb_cluster, percona};

const IMAGE: &str = "set spec.images to the backup image for your server or operator release";
const TLS_STORAGE: &str = "use an https endpoint, which pgBackRest needs, and verify the storage: PostgreSQL gets no backups before the condition StorageReachable is True";

/// The prerequisites of one kind.
pub(crate) struct Prerequisites {
    /// Keys of the storage Secret. One that starts with `*` is a suffix.
    pub(crate) secret_keys: &'static [&'static str],
    /// Anything else, as an instruction.
    pub(crate) step: Option<&'static str>,
}

impl Prerequisites {
    /// Returns `None` if BackupDefaults do not support the kind.
    pub(crate) fn of(group: &str, kind: &str) -> Option<Self> {
        let dialect = ALL.iter().find(|dialect| dialect.group == group && dialect.kind == kind)?;
        let (secret_keys, step): (&[&str], _) = match kind {
            "Cluster" => (
                percona::SECRET_KEYS,
                Some(
                    "install the Barman Cloud plugin, and verify the storage: PostgreSQL gets no backups before the condition StorageReachable is True",
                ),
            ),
            "PostgresCluster" | "PerconaPGCluster" => (&["*.conf"], Some(TLS_STORAGE)),
            "postgresql" => (
                &[],
                Some(
                    "give the operator a bucket for logical backups, and declare it in spec.overrides",
                ),
            ),
            "InnoDBCluster" => (innodb_cluster::SECRET_KEYS, None),
            _ => (percona::SECRET_KEYS, dialect.backup_image.and(Some(IMAGE))),
        };
        Some(Self { secret_keys, step })
    }
}
