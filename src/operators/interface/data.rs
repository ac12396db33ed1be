//! The requests by which an operator's user can destroy data, as the operator's source handles them.

/// What an operator deletes, and when.
#[derive(Debug)]
pub(crate) struct DataFacts {
    pub(crate) claims: ClaimDeletion,
    /// The object that restores a backup over the live database.
    pub(crate) restore: Option<RestoreResource>,
    pub(crate) logical_database: Option<LogicalDatabase>,
    /// Whether the deletion of a backup object can delete the backup's data.
    pub(crate) deletes_backups: bool,
    /// Instruction to restore a backup whose database is gone.
    pub(crate) restored_with: &'static str,
}

impl DataFacts {
    pub(in crate::operators) const NONE: Self = Self {
        claims: ClaimDeletion::Finalizers(&[]),
        restore: None,
        logical_database: None,
        deletes_backups: false,
        restored_with: "",
    };
}

/// What becomes of the claims when the database's resource is deleted. In every case, the garbage
/// collector also deletes those that it owns.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ClaimDeletion {
    /// The resource owns them.
    Owned,
    /// Its StatefulSet owns them if the retention policy at this JSON pointer says so.
    RetentionPolicy(&'static str),
    /// The operator deletes them if the resource has one of these finalizers.
    Finalizers(&'static [&'static str]),
    /// The operator deletes them, unless its own configuration says otherwise.
    ByOperator,
}

#[derive(Debug)]
pub(crate) struct RestoreResource {
    pub(crate) kind: &'static str,
    /// JSON pointer to the name of the database.
    pub(crate) database: &'static str,
}

/// The kind `Database`, which stands for one database inside the server.
#[derive(Debug)]
pub(crate) struct LogicalDatabase {
    /// JSON pointer to the reference to the server's resource.
    pub(crate) server: &'static str,
    /// Field of the spec that decides whether a deletion drops the database.
    pub(crate) policy: &'static str,
    /// Its value that keeps the database.
    pub(crate) keep: &'static str,
    pub(crate) drops_by_default: bool,
}

impl LogicalDatabase {
    pub(crate) const KIND: &str = "Database";
}
