//! Finds out why a database that was created under BackupDefaults has not got their backups.

use super::record::Record;
use super::{BackupSkipReason, DatabaseKind, Defaults, InjectionContext, inject, kinds};
use crate::base::advice::{Advice, command};
use crate::base::object::Object;
use crate::base::request::{Operation, Request, User};

/// Whether a reason for skipping a database can end without a change to the database itself.
pub(crate) fn may_pass(reason: BackupSkipReason) -> bool {
    [
        BackupSkipReason::Unknown,
        BackupSkipReason::Restoring,
        BackupSkipReason::Secret,
        BackupSkipReason::Storage,
        BackupSkipReason::Image,
        BackupSkipReason::Impossible,
    ]
    .contains(&reason)
}

/// Returns what has to happen for a stored database to get its backups. Returns `None` if it has
/// them, or if its own settings rule them out.
pub(crate) fn pending_reason(
    database: &Object,
    defaults: &Defaults,
    context: &InjectionContext<'_>,
) -> Option<String> {
    if Record::of(database).is_some() {
        return None;
    }
    let mut request = Request::create(database.clone(), User::default());
    request.operation = Operation::Update;
    request.old_object = Some(database.clone());
    let reference = database.reference();
    match inject(&request, defaults, context).left {
        None => {
            let kind = kinds().find(|kind| database.is(kind.group, kind.kind));
            let resource = kind.map(DatabaseKind::resource)?;
            let update = command!("kubectl patch {} {}", resource, reference.name)
                .namespace(&reference.namespace)
                .args(["--type", "merge", "--patch", "{}"]);
            let step = Advice::run("its next update adds them; to send one now, run", update);
            Some(step.for_any_reader())
        }
        Some(skip) if skip.why == BackupSkipReason::Update => Some(format!(
            "{}; when a restart is acceptable, run the commands that this prints for this database: {}",
            skip.message,
            command!("firebreak plan --backup").for_any_reader()
        )),
        Some(skip) => may_pass(skip.why).then_some(skip.message),
    }
}
