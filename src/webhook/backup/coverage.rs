//! Which databases have no backups, whatever defaults there are.

use std::collections::BTreeSet;
use std::time::Duration;

use tokio::time::Instant;

use super::injector::Injector;
use super::queries::{Answer, Asking, Question, Told};
use crate::backup::unprotected;
use crate::k8s::backup_cache::Beside;
use crate::object::Object;

/// How long all that is asked for it may take.
const BUDGET: Duration = Duration::from_secs(10);

/// Whether a database has backups.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Backed {
    /// It has.
    Yes,
    /// It has none, for this reason, a phrase.
    No(String),
    /// Nobody can tell, for this reason, a phrase.
    Unknown(String),
}

/// Whether a database has backups, by what was told so far; and what it would have been good to know.
pub(crate) fn backed(
    database: &Object,
    beside: &Beside,
    told: &Told,
) -> (Backed, BTreeSet<Question>) {
    let around = Asking::new(beside, told);
    let backed = match (unprotected(database, &around), around.unlisted()) {
        (Some(why), _) => Backed::No(why),
        (None, Some(kind)) => Backed::Unknown(format!("objects of kind {kind} cannot be listed")),
        (None, None) => Backed::Yes,
    };
    (backed, around.missed())
}

/// Every database that can be given backups, and whether it has some; nothing where something was not told that this
/// depends on.
pub async fn lacking(injector: &Injector, beside: &Beside) -> Option<Vec<(Object, Backed)>> {
    if beside.why_unknown().is_some() {
        return None;
    }
    let deadline = Instant::now() + BUDGET;
    let (mut told, mut all) = (Told::new(), Vec::new());
    for database in beside.databases() {
        let look = |told: &Told| backed(database, beside, told);
        let backed = injector.ask_while(&mut told, deadline, look).await;
        all.push((database.clone(), backed));
    }
    let untold = told.values().any(|it| matches!(it, Answer::Unknown));
    (!untold).then_some(all)
}
