//! Maintains the injected backup settings when a database is updated.
//!
//! They keep their old values, even if the defaults have changed since, and are restored if the
//! update drops them. They are removed when the owner opts out or adds their own backups, and when
//! the operator would reject them together with the owner's new settings.

use serde_json::Value;

use super::context::InjectionContext;
use super::defaults::{Defaults, OPT_OUT, opts_out};
use super::dialect::{Dialect, DialectContext, Intent, OwnerSettings};
use super::injection::{BackupSkip, BackupSkipReason, Injection};
use super::merge::{self, Additions, is_within};
use super::ownership::Ownership;
use super::record::{ANNOTATION, Record};
use super::schema::Schema;
use super::skip::opt_out_reason;
use super::{matching_defaults, schema_violations};
use crate::base::object::{Field, Object};
use crate::base::request::Request;

/// The backup image, for the operators that have one.
const IMAGE: &str = "/spec/backup/image";
/// An update of a database that has injected settings.
struct Update<'a> {
    request: &'a Request,
    dialect: &'static Dialect,
    context: &'a InjectionContext<'a>,
    ownership: Ownership<'a>,
}

/// Restores, updates or removes the injected settings. Returns `None` if they need no attention.
pub(super) fn maintain_injected(
    request: &Request,
    sent: &Object,
    dialect: &'static Dialect,
    defaults: &Defaults,
    context: &InjectionContext<'_>,
) -> Option<Injection> {
    let stored = request.old_object.as_ref()?;
    let record = &Record::of(stored)?;
    if opts_out(stored) && opts_out(sent) {
        return None;
    }
    let ownership = Ownership { record, stored, sent };
    let update = Update { request, dialect, context, ownership };
    let dropped = update.dropped_fields();
    let patch = dropped.clone().patch(sent.value()).ok()?;
    let restored = merge::applied(sent.value(), &patch)?;
    let settings = update.owner_settings(&ownership, &restored)?;
    let remainder = ownership.without_injected(&restored, &settings.needs);
    match update.removal_cause(settings.intent, &restored, &remainder) {
        Some(cause) => Some(update.remove(cause, &restored, remainder, settings.needs)),
        None => update.keep(&dropped, restored, defaults),
    }
}

/// Adds a warning if an update leaves a database that had injected settings without backups.
pub(super) fn warn_of_lost_backups(
    request: &Request,
    dialect: &Dialect,
    context: &InjectionContext<'_>,
    injection: &mut Injection,
) {
    let reason = |object: &Object| (dialect.unprotected_reason)(object, context.around);
    let stored = request.old_object.as_ref();
    let stored = stored.filter(|it| Record::of(it).is_some() && !opts_out(it));
    if let (Some(stored), Some(sent)) = (stored, &request.object)
        && let Some(Ok(after)) = injection.applied(sent).map(Object::new)
        && let Some(lost) = reason(&after.in_namespace(&stored.reference().namespace))
        && reason(stored).as_ref() != Some(&lost)
    {
        injection.warn(format!("the database no longer has scheduled backups: {lost}"));
    }
}

impl Update<'_> {
    /// Returns the injected fields that the update drops or empties.
    fn dropped_fields(&self) -> Additions {
        let Ownership { stored, sent, .. } = self.ownership;
        let mut pointers = self.ownership.record.pointers();
        // The owner may remove part of an injected section, such as log archiving, if the rest works.
        let still_works = self.ownership.is_merged()
            && self.conflict(sent.value()).is_none()
            && (self.dialect.unprotected_reason)(sent, self.context.around).is_none();
        for section in ["/spec/backup", "/spec/backups"] {
            if !still_works && pointers.iter().any(|it| it == section) {
                let fields = stored.value().pointer(section).and_then(Value::as_object);
                let keys = fields.into_iter().flat_map(|it| it.keys());
                pointers.extend(keys.map(|key| format!("{section}/{key}")));
            }
        }
        merge::removed_fields(&pointers, stored.value(), sent.value())
    }

    fn owner_settings(&self, ownership: &Ownership<'_>, database: &Value) -> Option<OwnerSettings> {
        let own = Object::new(ownership.without_injected(database, &[])).ok()?;
        Some((self.dialect.owner_settings)(&own, ownership.stored))
    }

    fn conflict(&self, database: &Value) -> Option<String> {
        let conflict = (self.dialect.find_conflict)(&Field::at("", database).get("spec"))?;
        Some(format!("{conflict}, which the operator rejects"))
    }

    /// Returns why the injected settings must go, which would reduce `restored` to `remainder`.
    fn removal_cause(
        &self,
        intent: Intent,
        restored: &Value,
        remainder: &Value,
    ) -> Option<BackupSkip> {
        if let Some(skip) = opt_out_reason(self.ownership.sent) {
            return Some(skip);
        }
        // Backups that work are not given up for ones that cannot.
        if self.dialect.missing_prerequisite(self.ownership.sent, self.context.around).is_some() {
            return None;
        }
        let stored = self.ownership.stored;
        let unchanged = Ownership { sent: stored, ..self.ownership };
        // Settings may have been injected to complete the backups that the owner had all along.
        let before = self.owner_settings(&unchanged, stored.value())?.intent;
        let (reason, message) = match intent {
            Intent::Own if before != intent => {
                (BackupSkipReason::Complete, "the database now has its own backups")
            }
            Intent::Disabled if before != intent => {
                (BackupSkipReason::Off, "the database disables backups")
            }
            Intent::Own | Intent::Disabled | Intent::Unspecified => {
                let conflict = self.conflict(restored);
                let conflict = conflict.filter(|_| self.conflict(remainder).is_none())?;
                return Some(BackupSkip::new(BackupSkipReason::Incomplete, conflict));
            }
        };
        Some(BackupSkip::new(reason, message))
    }

    /// Removes the injected settings, except those at the pointers `kept`.
    fn remove(
        &self,
        cause: BackupSkip,
        restored: &Value,
        mut after: Value,
        mut kept: Vec<String>,
    ) -> Injection {
        let Ownership { record, sent, .. } = self.ownership;
        let mut warnings = Vec::new();
        if after != *restored {
            warnings.push(format!(
                "{}; the injected backup settings are removed, but no backup data",
                cause.message
            ));
        }
        let own = self.ownership.without_injected(restored, &[]);
        let injected = record.pointers();
        kept.retain(|it| injected.iter().any(|pointer| is_within(it, pointer)));
        kept.retain(|it| own.pointer(it) != after.pointer(it));
        kept.sort();
        kept.dedup();
        warnings.extend(kept.iter().map(|pointer| {
            let path = dotted_path(pointer);
            format!("{path}: injected, but not removed, because the operator or other settings of the database need it")
        }));
        if self.may_write_record() && kept.is_empty() {
            Record::erase(&mut after);
        } else if self.may_write_record() {
            record.reduced_to(&kept).store(&mut after);
        }
        Injection::changed(sent, &after, warnings, Some(cause))
    }

    /// Whether the request has no record other than the stored one.
    fn may_write_record(&self) -> bool {
        self.ownership.is_merged() || self.ownership.sent.annotation(ANNOTATION).is_none()
    }

    /// Restores the `dropped` fields, which `after` already contains, and updates the backup image.
    fn keep(
        &self,
        dropped: &Additions,
        mut after: Value,
        defaults: &Defaults,
    ) -> Option<Injection> {
        let Ownership { record, sent, .. } = self.ownership;
        let skipped = |reason, message| {
            let skip = BackupSkip::new(reason, message);
            Some(Injection::skipped(skip, Vec::new()))
        };
        let image = self.outdated_image(&after);
        if dropped.is_empty() && image.is_none() {
            let conflict = self.conflict(&after)?;
            return skipped(BackupSkipReason::Incomplete, conflict);
        }
        // The API server has stored these values, so restoring them needs no lookup of the schema.
        let violation = self
            .context
            .schema
            .and_then(|schema| schema_violations(schema, dropped).into_iter().next());
        if let Some(violation) = violation {
            let message = format!("{violation}; previously injected fields are not restored");
            return skipped(BackupSkipReason::Unknown, message);
        }
        let mut record = record.clone();
        record.mark_filled(dropped, sent.value());
        let restored = dropped.missing_from(sent.value());
        let mut warnings: Vec<String> = restored.map(|(pointer, _)| {
            let path = dotted_path(&pointer);
            format!("{path}: restored the previously injected value; the annotation {OPT_OUT}: ignore removes ALL injected backup settings and schedules")
        }).collect();
        match image.map(|old| (old, self.current_image(defaults))) {
            Some((old, Some(new))) if new != old => {
                warnings.push(format!("spec.backup.image: changed to {new} for the new version"));
                record.set_value(IMAGE, &new);
                merge::set(&mut after, IMAGE, new);
            }
            Some((old, None)) => warnings.push(format!(
                "spec.backup.image: {old} was injected for the previous version, and no BackupDefaults has an image for the new one; set it yourself"
            )),
            Some((_, Some(_))) | None => {}
        }
        if self.may_write_record() {
            record.store(&mut after);
        }
        if after == *sent.value() {
            let skip = BackupSkip::new(BackupSkipReason::Complete, "there is nothing to add");
            return (!warnings.is_empty()).then(|| Injection::skipped(skip, warnings));
        }
        Some(Injection::changed(sent, &after, warnings, None))
    }

    /// Returns the injected backup image, if the update changes a version that it depends on.
    fn outdated_image(&self, database: &Value) -> Option<Value> {
        let stored = self.ownership.stored.value();
        let versions = self.dialect.extras.image_depends_on.iter();
        let mut versions = versions.filter_map(|it| stored.pointer(it).zip(database.pointer(it)));
        let own = self.ownership.without_injected(database, &[]);
        let is_outdated = own.pointer(IMAGE).is_none() && versions.any(|(old, new)| old != new);
        database.pointer(IMAGE).filter(|_| is_outdated).cloned()
    }

    /// Returns the backup image that the defaults have for the updated database.
    fn current_image(&self, defaults: &Defaults) -> Option<Value> {
        let request = self.request;
        let sent = self.ownership.sent;
        let context = self.context;
        let selected = matching_defaults(request, sent, defaults, context).ok()?;
        let unused = Schema::new(Value::Null);
        let ctx =
            DialectContext::new(request, sent, self.dialect, selected, &unused, context.around);
        (self.dialect.backup_image?)(&ctx).ok().map(Value::from)
    }
}

/// Converts a JSON pointer to a dotted field path for messages.
fn dotted_path(pointer: &str) -> String {
    pointer.trim_start_matches('/').replace('/', ".")
}
