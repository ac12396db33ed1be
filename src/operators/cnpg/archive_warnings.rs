//! Warnings about the WAL archive that a request gives to a CloudNativePG Cluster.

use super::OBJECT_STORE;
use super::archive::{changes_archive, other_archive_writer, starts_archiving};
use crate::backup::context::ClusterLookup;
use crate::backup::injection::Injection;
use crate::backup::record::Record;
use crate::base::object::Object;
use crate::base::request::Request;

/// Adds the warnings about a database as it will be stored, with the patch of `injection`.
pub(super) fn warn(request: &Request, cluster: &dyn ClusterLookup, injection: &mut Injection) {
    let patched = request.object.as_ref().and_then(|sent| injection.applied(sent));
    let Some(Ok(after)) = patched.map(Object::new) else {
        return;
    };
    let after = after.in_namespace(&request.target.namespace);
    let stored = request.old_object.as_ref();
    let is_moved = stored.is_some_and(|stored| changes_archive(stored, &after));
    let is_started = starts_archiving(stored, &after);
    if is_moved {
        injection.warn(
            "WAL now goes to another archive, so earlier backups cannot be rolled forward and no longer count; take a new backup".to_owned(),
        );
    }
    // An injected archive has a path of its own, and a first backup from the primary.
    if !is_moved && (!is_started || Record::of(&after).is_some()) {
        return;
    }
    let has_standbys = after.spec().get("instances").integer().ok().flatten() > Some(1);
    if stored.is_some() && has_standbys {
        injection.warn(
            "take the first backup into this archive with `target: primary`; one from a standby can need WAL from before archiving began".to_owned(),
        );
    }
    let reference = after.reference();
    let others = cluster.objects(&reference.group, &reference.kind, "").unwrap_or_default();
    let stores = cluster.objects(OBJECT_STORE.group(), OBJECT_STORE.name(), "").unwrap_or_default();
    if let Some(other) = other_archive_writer(&after, &others, &stores) {
        injection.warn(format!(
            "{other} uses the same WAL archive, so the backups of both may be lost; give this Cluster a serverName of its own"
        ));
    }
}
