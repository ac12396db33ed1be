//! The stamp that makes a backup path unique to one database.
//!
//! A database that is recreated under its old name must not write to its predecessor's archive:
//! pgBackRest and Barman reject it, and the WAL then fills the disk. The stamp is derived from the
//! creation date and UID. The API server assigns both only after mutating admission, so the webhook
//! supplies its own for a new database.

use jiff::Timestamp;
use serde_json::{Value, json};

use super::defaults::opts_out;
use super::dialect::Dialect;
use super::injection::{BackupSkip, BackupSkipReason, Injection};
use super::merge::replace_text;
use super::ownership;
use super::record::{ANNOTATION, Record};
use crate::base::object::Object;
use crate::base::request::{Operation, Request};
use crate::base::stable_hash::stable_hash;

/// Stamp of a database that has no UID, in a dry run or a preview of a manifest.
pub(super) const PLACEHOLDER: &str = "YYYYMMDD-xxxxxxxx";

/// Returns the stamp of a database, such as `20261121-1a2b3c4d`.
pub(crate) fn of(database: &Object) -> String {
    let Some(uid) = database.uid().filter(|it| !it.is_empty()) else {
        return PLACEHOLDER.to_owned();
    };
    let created = database.at(&["metadata", "creationTimestamp"]);
    let created: Option<Timestamp> = created.and_then(|it| it.as_str()?.parse().ok());
    let created = created.unwrap_or_default().strftime("%Y%m%d");
    format!("{created}-{:08x}", stable_hash(uid.bytes()) & 0xffff_ffff)
}

/// Gives the object of a CREATE request a provisional UID and creation time, which are never stored.
/// A dry run gets neither, so that its result is always the same.
pub(crate) fn assign_provisional_identity(request: &mut Request, uid: &str, now: Timestamp) {
    let is_create = request.operation == Operation::Create;
    let Some(object) = request.object.take_if(|_| is_create) else {
        return;
    };
    let mut value = object.into_value();
    if let Some(metadata) = value.get_mut("metadata").and_then(Value::as_object_mut) {
        let uid = (!request.dry_run).then_some(uid);
        metadata.insert("uid".to_owned(), json!(uid));
        metadata.insert("creationTimestamp".to_owned(), json!(now.to_string()));
    }
    let object = Object::new(value).ok();
    request.object = object.map(|it| it.in_namespace(&request.target.namespace));
}

/// Gives a new path to a database that is created from an export of another one, including the
/// injected settings, and keeps that path when the export is applied again. Returns `None` for any
/// other request.
pub(super) fn renew_copied(
    request: &Request,
    object: &Object,
    dialect: &Dialect,
) -> Option<Injection> {
    let copied = Record::of(object).filter(|_| !opts_out(object))?;
    let pointers = copied.pointers();
    if let Some(stored) = &request.old_object {
        let record = Record::of(stored)?;
        return restamp(object, &pointers, &record);
    }
    let has_settings = pointers.iter().any(|it| object.value().pointer(it).is_some());
    // When the webhook is reinvoked, the annotation is its own and has no field manager.
    if !has_settings || !ownership::manages_annotation(object, ANNOTATION) {
        return None;
    }
    // A standby reads the archive that it names.
    if copied.stamp().is_some() && (dialect.inactive_reason)(object).is_none() {
        return restamp(object, &pointers, &copied.renewed(&of(object))?);
    }
    let warning = format!(
        "the annotation {ANNOTATION} was copied from another database; make sure that the two do not write to the same backup path"
    );
    let skip = BackupSkip::new(BackupSkipReason::Complete, warning.clone());
    Some(Injection::skipped(skip, vec![warning]))
}

/// Replaces the copied stamp of `record` with its own, in the fields at `pointers`.
fn restamp(object: &Object, pointers: &[String], record: &Record) -> Option<Injection> {
    let (old, new) = record.copied_stamp().zip(record.stamp())?;
    let mut after = object.value().clone();
    for pointer in pointers {
        if let Some(value) = after.pointer_mut(pointer) {
            replace_text(value, old, new);
        }
    }
    if after == *object.value() {
        return None;
    }
    record.store(&mut after);
    let warning = format!(
        "the backup settings were copied from another database, so {old} in their path is replaced with {new}; to keep the path, remove the annotation {ANNOTATION}"
    );
    Some(Injection::changed(object, &after, vec![warning], None))
}
