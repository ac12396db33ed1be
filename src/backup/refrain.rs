//! Conditions under which injection is skipped, regardless of the defaults.

use super::defaults::opts_out;
use super::dialect::{self, Dialect};
use super::injection::{Left, Why};
use super::known::Known;
use crate::object::Object;
use crate::request::{Request, fits};

/// Returns why a request must pass unmodified: no fields are injected, and no previously injected
/// ones are restored.
pub(super) fn untouched(
    request: &Request,
    object: &Object,
    dialect: &Dialect,
    known: &Known<'_>,
) -> Option<Left> {
    let version = &object.reference().version;
    if object.is_leaving() {
        return Some(Left::new(Why::Deleted, "the database is being deleted"));
    }
    let user = &request.user.name;
    if known.operators.iter().any(|account| fits(account, user)) {
        return Some(Left::new(
            Why::Operator,
            format!("the request comes from the operator {user}"),
        ));
    }
    if let Some(owner) = maker(object, dialect) {
        return Some(Left::new(
            Why::Owned,
            format!("the database is owned by {owner}"),
        ));
    }
    if opts_out(object) {
        return Some(Left::new(
            Why::OptedOut,
            "the database has opted out of backup defaults",
        ));
    }
    if !dialect.versions.contains(&version.as_str()) {
        let supported = dialect.versions.join(" or ");
        let message = format!(
            "apiVersion {:?}: unsupported, expected {supported} for {}; no backups are added",
            object.reference().api_version(),
            dialect.kind
        );
        return Some(Left::new(Why::Unreadable, message));
    }
    let spec = object.spec();
    spec.value().is_none_or(|it| !it.is_object()).then(|| {
        let problem = spec.unreadable("a map");
        Left::new(Why::Unreadable, format!("{problem}; no backups are added"))
    })
}

/// Returns the kind and name of the database that controls this one as a component.
fn maker(object: &Object, dialect: &Dialect) -> Option<String> {
    let (kind, name) = object.controller()?;
    let known = dialect::ALL.iter().any(|it| it.kind == kind);
    (known || dialect.makers.contains(&kind)).then(|| format!("{kind} {name}"))
}

/// Returns why injection is skipped for now: the database is inactive or is being restored.
pub(super) fn waiting(
    object: &Object,
    (namespace, name): (&str, &str),
    dialect: &Dialect,
    known: &Known<'_>,
) -> Option<Left> {
    if let Some(why) = (dialect.rests)(object) {
        let message = format!("{why}; no backups are added");
        return Some(Left::new(Why::Resting, message));
    }
    let restores = dialect.restores?;
    let Some(all) = known
        .around
        .objects(dialect.group, restores.kind, namespace)
    else {
        let message = format!(
            "cannot determine whether a {} is in progress; no backups are added",
            restores.kind
        );
        return Some(Left::new(Why::Unknown, message));
    };
    let of_it = |restore: &&Object| {
        let database = restore.value().pointer(restores.database);
        database.and_then(|it| it.as_str()) == Some(name)
    };
    let mut running = all
        .iter()
        .filter(of_it)
        .filter(|it| !(restores.is_over)(it));
    running.next().map(|restore| {
        let message = format!(
            "{} {} is in progress; no backups are added",
            restores.kind,
            restore.reference().name
        );
        Left::new(Why::Restoring, message)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_database_made_by_another_is_a_part_of_it() {
        let made_by = |kind: &str| {
            let owner = json!({"kind": kind, "name": "whole", "controller": true});
            let object = Object::new(json!({
                "apiVersion": "pxc.percona.com/v1",
                "kind": "PerconaXtraDBCluster",
                "metadata": {"name": "part", "namespace": "shop", "ownerReferences": [owner]},
            }))
            .unwrap();
            maker(&object, Dialect::of(&object).unwrap())
        };
        let whole = made_by("PerconaServerMySQL");
        assert_eq!(whole.as_deref(), Some("PerconaServerMySQL whole"));
        assert_eq!(made_by("Application"), None);
    }
}
