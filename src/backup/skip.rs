//! Conditions under which injection is skipped, regardless of the defaults.

use super::context::InjectionContext;
use super::defaults::opts_out;
use super::dialect::Dialect;
use super::injection::{BackupSkip, BackupSkipReason};
use crate::base::object::Object;
use crate::base::request::{Request, matches_glob};

/// Returns why a request must pass unmodified: no fields are injected, restored or removed.
pub(super) fn bypass_reason(
    request: &Request,
    object: &Object,
    dialect: &Dialect,
    context: &InjectionContext<'_>,
) -> Option<BackupSkip> {
    if object.is_terminating() {
        return Some(BackupSkip::new(BackupSkipReason::Deleted, "the database is being deleted"));
    }
    let user = &request.user.name;
    if context.operators.iter().any(|pattern| matches_glob(pattern, user)) {
        return Some(BackupSkip::new(
            BackupSkipReason::Operator,
            format!("the request comes from the operator {user}"),
        ));
    }
    if let Some(owner) = parent_database(object, dialect) {
        return Some(BackupSkip::new(
            BackupSkipReason::Owned,
            format!("the database is owned by {owner}"),
        ));
    }
    unreadable_reason(object, dialect).map(|skip| opt_out_reason(object).unwrap_or(skip))
}

fn unreadable_reason(object: &Object, dialect: &Dialect) -> Option<BackupSkip> {
    let version = &object.reference().version;
    if !dialect.versions.contains(&version.as_str()) {
        let supported = dialect.versions.join(" or ");
        let message = format!(
            "apiVersion {:?}: unsupported, expected {supported} for {}",
            object.reference().api_version(),
            dialect.kind
        );
        return Some(BackupSkip::new(BackupSkipReason::Unreadable, message));
    }
    let spec = object.spec();
    let is_map = spec.value().is_some_and(serde_json::Value::is_object);
    (!is_map).then(|| spec.unreadable("a map").into())
}

/// Returns the skip for a database that has the opt-out annotation.
pub(super) fn opt_out_reason(object: &Object) -> Option<BackupSkip> {
    let message = "the database has opted out of backup defaults";
    opts_out(object).then(|| BackupSkip::new(BackupSkipReason::OptedOut, message))
}

/// Returns the kind and name of the database that controls this one as a component.
fn parent_database(object: &Object, dialect: &Dialect) -> Option<String> {
    let (kind, name) = object.controller()?;
    let is_database = Dialect::all().any(|it| it.kind == kind);
    (is_database || dialect.parent_kinds.contains(&kind)).then(|| format!("{kind} {name}"))
}

/// Returns why injection is skipped for now: the database is inactive or is being restored.
pub(super) fn defer_reason(
    object: &Object,
    namespace: &str,
    name: &str,
    dialect: &Dialect,
    context: &InjectionContext<'_>,
) -> Option<BackupSkip> {
    if let Some(reason) = (dialect.inactive_reason)(object) {
        let message = reason.clone();
        return Some(BackupSkip::new(BackupSkipReason::Resting, message));
    }
    let restores = dialect.restores?;
    let Some(all) = context.around.objects(dialect.group, restores.kind, namespace) else {
        let message = format!("cannot determine whether a {} is in progress", restores.kind);
        return Some(BackupSkip::new(BackupSkipReason::Unknown, message));
    };
    let targets_database = |restore: &&Object| {
        let database = restore.value().pointer(restores.database_pointer);
        database.and_then(|it| it.as_str()) == Some(name)
    };
    let mut running = all.iter().filter(targets_database).filter(|it| !(restores.is_finished)(it));
    running.next().map(|restore| {
        let message = format!("{} {} is in progress", restores.kind, restore.reference().name);
        BackupSkip::new(BackupSkipReason::Restoring, message)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn database_controlled_by_another_has_a_parent() {
        let parent_of = |kind: &str| {
            let owner = json!({"kind": kind, "name": "whole", "controller": true});
            let object = Object::new(json!({
                "apiVersion": "pxc.percona.com/v1",
                "kind": "PerconaXtraDBCluster",
                "metadata": {"name": "part", "namespace": "shop", "ownerReferences": [owner]},
            }))
            .unwrap();
            parent_database(&object, Dialect::of(&object).unwrap())
        };
        let parent = parent_of("PerconaServerMySQL");
        assert_eq!(parent.as_deref(), Some("PerconaServerMySQL whole"));
        assert_eq!(parent_of("Application"), None);
    }
}
