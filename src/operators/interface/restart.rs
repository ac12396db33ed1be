//! How an operator's database starts again on its old volumes, after its resource was deleted.

use serde_json::Value;

use crate::base::object::Object;
use crate::model::inventory::Need;

/// What it takes to start a database on its old volumes.
pub(crate) struct Restart {
    /// Takes the spec of its resource.
    pub(crate) rule: fn(&Value) -> Option<StartRule>,
    /// Takes that spec, and says what a user who applies it must do. `{ordinal}` stands for that of the primary.
    pub(crate) step: fn(&Value) -> Option<&'static str>,
    /// Returns the Secrets with its keys and passwords, above all those that the operator has generated.
    pub(crate) secrets: fn(&Object) -> Vec<Need>,
    /// The way to set new passwords, if it is not that of its engine.
    pub(crate) password_reset: Option<&'static str>,
    /// For an operator that generates its Secrets again while it deletes them, the Secret in which it keeps a copy of
    /// the new passwords. `{name}` stands for the name of the database.
    pub(crate) regenerated_copy: Option<&'static str>,
}

impl Restart {
    pub(in crate::operators) const UNKNOWN: Self = Self {
        rule: |_| None,
        step: |_| None,
        secrets: |_| Vec::new(),
        password_reset: None,
        regenerated_copy: None,
    };
}

/// Decides which member starts first. The others follow that one, and lose whatever it lacks.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum StartRule {
    /// All start together, and find the newest data by themselves.
    Together,
    /// The same, but without its volume the first member starts a new, empty database, which the others copy.
    TogetherAfterFirst,
    /// All start together, and the manifest names the primary.
    NamedPrimary,
    /// The operator makes a primary of the member whose claims it finds, and clones the standbys from it.
    PrimaryAlone,
    /// Whichever member of the StatefulSet starts first leads.
    PrimaryFirst,
}
