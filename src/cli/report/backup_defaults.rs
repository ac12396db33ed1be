//! Previews what the mutating webhook would add to database manifests from BackupDefaults.

use std::io::Write;

use jiff::Timestamp;
use serde::Serialize;
use similar::algorithms::{Capture, Replace, lcs};
use similar::group_diff_ops;
use similar::udiff::UnifiedHunkHeader;

use super::ReportedObject;
use crate::backup::{self, BackupSkip, BackupSkipReason, Companions, Injection, additions};
use crate::base::advice::{Advice, Destination, advice, command};
use crate::base::object::{Object, ObjectRef};
use crate::base::request::Request;
use crate::base::source::SourceLocation;
use crate::cli::inputs::databases::DatabaseQuery;
use crate::cli::inputs::manifest_lookup::database_kind;
use crate::cli::terminal::style::Paint;
use crate::cli::terminal::yaml_text::to_yaml;
use crate::cluster::k8s::backup::BackupCoverage;
use crate::model::inventory::Inventory;
use crate::model::redact;

/// Number of context lines around each change in a diff.
const DIFF_CONTEXT_LINES: usize = 3;

/// The backup configuration that one database would receive.
pub struct BackupPreview {
    source: SourceLocation,
    before: Object,
    after: Object,
    injection: Injection,
    companions: Companions,
    /// Reason that the database has no backups as submitted.
    missing_before: Option<String>,
    /// Reason that it still has no backups after the defaults are applied.
    missing_after: Option<String>,
    /// Additional notes for the user.
    notes: Vec<Advice>,
    assumed: Vec<String>,
}

/// A database without backups.
#[derive(Debug, Clone, Serialize)]
pub(crate) struct UnprotectedDatabase {
    /// Location of the manifest.
    pub(crate) source: SourceLocation,
    /// Identity of the database.
    pub(crate) object: ReportedObject,
    /// Reason that it has no backups.
    pub(crate) reason: String,
    /// Name of the BackupDefaults that would add backups when it is applied, or `null` if none
    /// would.
    pub(crate) defaults: Option<String>,
    /// Reason that no backups would be added. Empty if they would.
    pub(crate) left: String,
}

impl UnprotectedDatabase {
    /// Returns the message that follows "NAME has".
    #[must_use]
    pub(crate) fn message(&self) -> String {
        let detail = match &self.defaults {
            Some(name) => format!("BackupDefaults {name} would add them"),
            None => self.left.clone(),
        };
        format!("no backups: {}; {detail}", self.reason)
    }
}

/// Computes the backups that a database would receive. Returns `None` if the subject is not a
/// database.
#[must_use]
pub fn preview(input: &DatabaseQuery<'_>) -> Option<BackupPreview> {
    let request = &input.subject.request;
    let defaults = input.defaults;
    let context = input.known;
    let before = request.object.clone()?;
    database_kind(&before)?;
    let injection = backup::inject(request, defaults, context);
    let mut notes = Vec::new();
    let after = patched(request, &injection).unwrap_or_else(|| before.clone());
    let companions = backup::companions(&after, defaults, context);
    let companions = companions.unwrap_or_else(|skipped| {
        if !was_skipped_for(&injection, skipped.why) && injection.left.is_none()
            || was_skipped_for(&injection, BackupSkipReason::Companions)
        {
            notes.push(skipped.describe().into());
        }
        Companions::default()
    });
    let missing_after = backup::unprotected_reason(&after, context.around);
    Some(BackupPreview {
        source: input.subject.source.clone(),
        missing_before: backup::unprotected_reason(&before, context.around),
        missing_after: missing_after.filter(|_| companions.objects.is_empty()),
        assumed: input.assumptions(),
        before,
        after,
        injection,
        companions,
        notes,
    })
}

/// Formats the location and name of an object.
#[must_use]
pub(crate) fn title(source: &SourceLocation, it: &ReportedObject) -> String {
    format!("{}{it}", source.prefix())
}

fn was_skipped_for(injection: &Injection, reason: BackupSkipReason) -> bool {
    injection.left.as_ref().is_some_and(|left| left.why == reason)
}

/// Returns the patched object, as the API server would store it.
fn patched(request: &Request, injection: &Injection) -> Option<Object> {
    let before = request.object.as_ref()?;
    let after = Object::new(injection.applied(before)?).ok()?;
    Some(after.in_namespace(&request.target.namespace))
}

impl BackupPreview {
    /// Returns a line that is equal for previews which say the same.
    pub(crate) fn outline(&self) -> String {
        format!("{} {}", self.title(), self.summary())
    }

    /// Goes by the backups that an existing database has, instead of by its settings.
    pub(crate) fn assess(&mut self, inventory: &Inventory, now: Timestamp) {
        let configured =
            self.missing_before.clone().map_or(BackupCoverage::Yes, BackupCoverage::No);
        match configured.assessed(&self.before, inventory, now) {
            BackupCoverage::Yes | BackupCoverage::Unknown(_) => self.missing_before = None,
            BackupCoverage::No(reason) => {
                // Defaults would add nothing to a database that has settings.
                if self.missing_before.replace(reason.clone()).is_none() {
                    let ObjectRef { namespace, name, .. } = self.before.reference();
                    self.missing_after = Some(reason);
                    self.injection.left = None;
                    self.notes =
                        vec![advice!["see ", command!("firebreak risks {}/{}", namespace, name)]];
                }
            }
        }
    }

    /// Returns the database as submitted.
    #[must_use]
    pub fn object(&self) -> &Object {
        &self.before
    }

    /// Whether the database is patched or gets companion objects.
    #[must_use]
    pub(crate) fn has_additions(&self) -> bool {
        !self.injection.patch.is_empty() || !self.companions.objects.is_empty()
    }

    fn title(&self) -> String {
        title(&self.source, &ReportedObject::from(self.before.reference()))
    }

    /// Explains why no backups are added.
    fn skip_reason(&self, destination: &Destination) -> String {
        let skipped = self.injection.left.as_ref();
        let message = skipped.filter(|it| it.why != BackupSkipReason::Companions);
        let message = message.map(BackupSkip::describe);
        let no_effect = || "the added settings would not take any backups".to_owned();
        let message = message.or_else(|| self.has_additions().then(no_effect));
        let notes = self.notes.iter().map(|note| note.sentence(destination));
        message.into_iter().chain(notes).collect::<Vec<_>>().join("; ")
    }

    /// Returns a short summary: the JSON pointers and kinds that are added, or the reason that
    /// nothing is.
    #[must_use]
    pub fn summary(&self) -> String {
        let pointers = additions(&self.injection.patch).map(|(pointer, _)| pointer);
        let pointers = pointers.filter(|it| it.starts_with("/spec"));
        let companions = self.companions.objects.iter();
        let kinds = companions.filter_map(|it| it.get("kind")?.as_str().map(str::to_owned));
        let mut added: Vec<String> = pointers.chain(kinds).collect();
        added.dedup();
        match &self.injection.left {
            Some(skipped) if added.is_empty() => format!("Leave {}", skipped.why.name()),
            Some(_) | None => format!("Add {}", added.join(", ")),
        }
    }

    /// Returns the report entry for the database if it has no backups as submitted.
    #[must_use]
    pub(crate) fn unprotected(&self, destination: &Destination) -> Option<UnprotectedDatabase> {
        let reason = self.missing_before.clone()?;
        let gets_backups = self.missing_after.is_none();
        Some(UnprotectedDatabase {
            source: self.source.clone(),
            object: ReportedObject::from(self.before.reference()),
            reason,
            defaults: gets_backups.then(|| self.defaults_name()).flatten(),
            left: if gets_backups { String::new() } else { self.skip_reason(destination) },
        })
    }

    /// Returns the name of the BackupDefaults that applies.
    fn defaults_name(&self) -> Option<String> {
        self.injection.defaults.clone().or_else(|| self.companions.defaults.clone())
    }

    /// Writes the additions as a diff of the stored object.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub(crate) fn write_diff(
        &self,
        out: &mut dyn Write,
        destination: &Destination,
    ) -> anyhow::Result<()> {
        let title = self.title();
        match (self.defaults_name().filter(|_| self.has_additions()), &self.missing_after) {
            (Some(name), None) => {
                writeln!(out, "{title} gets backups from BackupDefaults {name}")?;
            }
            (Some(name), Some(reason)) => {
                writeln!(out, "{title} still has no backups with BackupDefaults {name}: {reason}")?;
            }
            (None, _) => writeln!(out, "{title} is unchanged: {}", self.skip_reason(destination))?,
        }
        self.write_warnings(out)?;
        if !self.injection.patch.is_empty() {
            let name = self.defaults_name().unwrap_or_default();
            write_object_diff(out, &self.source, &name, &self.before, &self.after)?;
        }
        for object in &self.companions.objects {
            let object = Object::new(object.clone())?;
            let titles = ("/dev/null".to_owned(), object.reference().to_string());
            write_unified_diff(out, "", &to_yaml(&object)?, &titles)?;
        }
        writeln!(out)?;
        Ok(())
    }

    fn write_warnings(&self, out: &mut dyn Write) -> anyhow::Result<()> {
        let skip_message = self.injection.left.as_ref().map(BackupSkip::describe);
        let warnings = self.injection.warnings.iter().chain(&self.companions.warnings);
        for warning in warnings.filter(|warning| Some(*warning) != skip_message.as_ref()) {
            writeln!(out, "  {}", Paint::warning(&format!("warning: {warning}")))?;
        }
        for assumed in &self.assumed {
            writeln!(out, "  assumed: {assumed}")?;
        }
        Ok(())
    }
}

/// Writes a diff of a database before and after the BackupDefaults `name` is applied.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn write_object_diff(
    out: &mut dyn Write,
    source: &SourceLocation,
    name: &str,
    before: &Object,
    after: &Object,
) -> anyhow::Result<()> {
    let titles = (source.to_string(), format!("with BackupDefaults {name}"));
    let [before, after] = [before, after].map(backup::abbreviated);
    let [before, after] = redact::for_diff(&before, &after);
    write_unified_diff(out, &to_yaml(&before)?, &to_yaml(&after)?, &titles)
}

fn write_unified_diff(
    out: &mut dyn Write,
    before: &str,
    after: &str,
    (old, new): &(String, String),
) -> anyhow::Result<()> {
    // `TextDiff` would compile every algorithm several times, which adds half a megabyte to the binary.
    let [before, after] = [before, after].map(|text| text.lines().collect::<Vec<_>>());
    let mut edits = Replace::new(Capture::new());
    lcs::diff_deadline_raw(&mut edits, &before, 0..before.len(), &after, 0..after.len(), None)?;

    let hunks = group_diff_ops(edits.into_inner().into_ops(), DIFF_CONTEXT_LINES);
    if !hunks.is_empty() {
        writeln!(out, "--- {old}\n+++ {new}")?;
    }
    for hunk in hunks {
        writeln!(out, "{}", UnifiedHunkHeader::new(&hunk))?;
        for line in hunk.iter().flat_map(|edit| edit.iter_changes(&before, &after)) {
            writeln!(out, "{}{}", line.tag(), line.value())?;
        }
    }
    Ok(())
}

/// Writes a warning for each database without backups, naming the BackupDefaults that would add
/// them.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn write_notices(
    out: &mut dyn Write,
    previews: &[BackupPreview],
    destination: &Destination,
) -> anyhow::Result<()> {
    let mut any = false;
    for preview in previews {
        let Some(unprotected) = preview.unprotected(destination) else {
            continue;
        };
        let text = format!("{} has {}", preview.title(), unprotected.message());
        writeln!(out, "{}", Paint::warning(&text))?;
        any = true;
    }
    if any {
        writeln!(out)?;
    }
    Ok(())
}
