//! Previews what the mutating webhook would add to database manifests from BackupDefaults.

use std::io::Write;

use serde::Serialize;
use similar::TextDiff;

use super::inputs::databases::Asked;
use super::inputs::vicinity::database;
use super::report::{Named, Source};
use super::snapshot::document;
use super::style::Paint;
use crate::backup::{self, Companions, Injection, Why, additions};
use crate::object::Object;
use crate::request::Request;

/// Number of context lines around each change in a diff.
const CONTEXT: usize = 3;

/// The backup configuration that one database would receive.
pub struct Answer {
    source: Source,
    before: Object,
    after: Object,
    injection: Injection,
    beside: Companions,
    /// Reason that the database has no backups as submitted.
    lacks: Option<String>,
    /// Reason that it still has no backups after the defaults are applied.
    remains: Option<String>,
    /// Additional notes for the user.
    notes: Vec<String>,
    assumed: Vec<String>,
}

/// A database without backups.
#[derive(Debug, Clone, Serialize)]
pub struct Unprotected {
    /// Location of the manifest.
    pub source: Source,
    /// Identity of the database.
    pub object: Named,
    /// Reason that it has no backups.
    pub reason: String,
    /// Name of the BackupDefaults that would add backups when it is applied, or `null` if none
    /// would.
    pub defaults: Option<String>,
    /// Reason that no backups would be added. Empty if they would.
    pub left: String,
}

impl Unprotected {
    /// Returns the message that follows "NAME has".
    #[must_use]
    pub fn sentence(&self) -> String {
        let what = match &self.defaults {
            Some(name) => format!("BackupDefaults {name} would add them"),
            None => self.left.clone(),
        };
        format!("no backups: {}; {what}", self.reason)
    }
}

/// Computes the backups that a database would receive. Returns `None` if the subject is not a
/// database.
#[must_use]
pub fn answer(asked: &Asked<'_>) -> Option<Answer> {
    let (request, defaults, known) = (&asked.subject.request, asked.defaults, asked.known);
    let before = request.object.clone()?;
    database(&before)?;
    let injection = backup::inject(request, defaults, known);
    let mut notes = Vec::new();
    if asked.is_undefined() && is(&injection, Why::Unknown) {
        notes.push(missing_definition(&before));
    }
    let after = patched(request, &injection).unwrap_or_else(|| before.clone());
    let beside = backup::companions(&after, defaults, known);
    let beside = beside.unwrap_or_else(|left| {
        if !is(&injection, left.why) && injection.left.is_none() || is(&injection, Why::Companions)
        {
            notes.push(left.message);
        }
        Companions::default()
    });
    let remains = backup::unprotected(&after, known.around);
    Some(Answer {
        source: asked.subject.source.clone(),
        lacks: backup::unprotected(&before, known.around),
        remains: remains.filter(|_| beside.objects.is_empty()),
        assumed: asked.assumed(),
        before,
        after,
        injection,
        beside,
        notes,
    })
}

/// Formats the location and name of an object.
#[must_use]
pub fn title(source: &Source, it: &Named) -> String {
    format!("{}{it}", source.place())
}

fn is(injection: &Injection, why: Why) -> bool {
    injection.left.as_ref().is_some_and(|left| left.why == why)
}

/// Returns a hint that tells the user how to supply a missing schema.
#[must_use]
pub fn missing_definition(object: &Object) -> String {
    let reference = object.reference();
    format!(
        "the schema of {} is unknown: include the CRD from {} in the inputs",
        reference.kind, reference.group
    )
}

/// Returns the patched object, as the API server would store it.
fn patched(request: &Request, injection: &Injection) -> Option<Object> {
    let before = request.object.as_ref()?;
    let after = Object::new(injection.applied(before)?).ok()?;
    Some(after.in_namespace(&request.target.namespace))
}

impl Answer {
    /// Returns the database as submitted.
    #[must_use]
    pub fn object(&self) -> &Object {
        &self.before
    }

    /// Whether the database is patched or gets companion objects.
    #[must_use]
    pub fn gets(&self) -> bool {
        !self.injection.patch.is_empty() || !self.beside.objects.is_empty()
    }

    fn title(&self) -> String {
        title(&self.source, &Named::from(self.before.reference()))
    }

    /// Explains why no backups are added.
    fn left(&self) -> String {
        let left = self.injection.left.as_ref();
        let message = left.filter(|it| it.why != Why::Companions);
        let message = message.map(|it| it.message.clone());
        let idle = || "the added settings would not take any backups".to_owned();
        let message = message.or_else(|| self.gets().then(idle));
        message
            .into_iter()
            .chain(self.notes.clone())
            .collect::<Vec<_>>()
            .join("; ")
    }

    /// Returns a short summary: the JSON pointers and kinds that are added, or the reason that
    /// nothing is.
    #[must_use]
    pub fn gist(&self) -> String {
        let pointers = additions(&self.injection.patch).map(|(pointer, _)| pointer);
        let pointers = pointers.filter(|it| it.starts_with("/spec"));
        let beside = self.beside.objects.iter();
        let kinds = beside.filter_map(|it| it.get("kind")?.as_str().map(str::to_owned));
        let mut added: Vec<String> = pointers.chain(kinds).collect();
        added.dedup();
        match &self.injection.left {
            Some(left) if added.is_empty() => format!("Leave {}", left.why.name()),
            Some(_) | None => format!("Add {}", added.join(", ")),
        }
    }

    /// Returns the report entry for the database if it has no backups as submitted.
    #[must_use]
    pub fn unprotected(&self) -> Option<Unprotected> {
        let reason = self.lacks.clone()?;
        let gets = self.remains.is_none();
        Some(Unprotected {
            source: self.source.clone(),
            object: Named::from(self.before.reference()),
            reason,
            defaults: gets.then(|| self.defaults()).flatten(),
            left: if gets { String::new() } else { self.left() },
        })
    }

    /// Returns the name of the BackupDefaults that applies.
    fn defaults(&self) -> Option<String> {
        self.injection
            .defaults
            .clone()
            .or_else(|| self.beside.defaults.clone())
    }

    /// Writes the additions as a diff of the stored object.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub fn diff(&self, out: &mut dyn Write) -> anyhow::Result<()> {
        let title = self.title();
        match (self.defaults().filter(|_| self.gets()), &self.remains) {
            (Some(name), None) => {
                writeln!(out, "{title} gets backups from BackupDefaults {name}")?;
            }
            (Some(name), Some(why)) => {
                writeln!(
                    out,
                    "{title} still has no backups with BackupDefaults {name}: {why}"
                )?;
            }
            (None, _) => writeln!(out, "{title} is unchanged: {}", self.left())?,
        }
        self.remarks(out)?;
        if !self.injection.patch.is_empty() {
            let name = self.defaults().unwrap_or_default();
            stored(out, (&self.source, &name), (&self.before, &self.after))?;
        }
        for object in &self.beside.objects {
            let object = Object::new(object.clone())?;
            let titles = ("/dev/null".to_owned(), object.reference().to_string());
            unified(out, ("", &document(&object)?), &titles)?;
        }
        writeln!(out)?;
        Ok(())
    }

    fn remarks(&self, out: &mut dyn Write) -> anyhow::Result<()> {
        let left = self.injection.left.as_ref().map(|it| &it.message);
        let warnings = self.injection.warnings.iter().chain(&self.beside.warnings);
        for warning in warnings.filter(|it| Some(*it) != left) {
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
pub fn stored(
    out: &mut dyn Write,
    (source, name): (&Source, &str),
    (before, after): (&Object, &Object),
) -> anyhow::Result<()> {
    let titles = (source.to_string(), format!("with BackupDefaults {name}"));
    unified(out, (&document(before)?, &document(after)?), &titles)
}

fn unified(
    out: &mut dyn Write,
    (before, after): (&str, &str),
    (old, new): &(String, String),
) -> anyhow::Result<()> {
    let diff = TextDiff::from_lines(before, after);
    let mut diff = diff.unified_diff();
    write!(out, "{}", diff.context_radius(CONTEXT).header(old, new))?;
    Ok(())
}

/// Writes a warning for each database without backups, naming the BackupDefaults that would add
/// them.
///
/// # Errors
/// Fails if the output cannot be written.
pub fn notices(out: &mut dyn Write, answers: &[Answer]) -> anyhow::Result<()> {
    let mut any = false;
    for answer in answers {
        let Some(found) = answer.unprotected() else {
            continue;
        };
        let text = format!("{} has {}", answer.title(), found.sentence());
        writeln!(out, "{}", Paint::warning(&text))?;
        any = true;
    }
    if any {
        writeln!(out)?;
    }
    Ok(())
}
