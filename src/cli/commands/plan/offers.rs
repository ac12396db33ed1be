//! `firebreak plan --backup`: proposes backup configuration for existing databases, for a user to
//! apply.
//!
//! Nothing is changed. Each offer consists of a merge patch and commands to paste. The patch only
//! adds keys that are absent, so it never removes anything.

use std::fmt::Write as _;
use std::io::Write;

use serde::Serialize;
use serde_json::{Value, json};

use super::drafted_stores::WithStores;
use crate::backup::BackupSkip;
use crate::backup::{
    self, BackupSkipReason, ClusterLookup, Companions, InjectionContext, merge_patch,
};
use crate::base::advice::{Command, Destination, command};
use crate::base::gitops::FIELD_MANAGER;
use crate::base::object::Object;
use crate::base::source::SourceLocation;
use crate::cli::inputs::LoadedInputs;
use crate::cli::inputs::databases::DatabaseQuery;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest_lookup::database_kind;
use crate::cli::report::backup_defaults::title;
use crate::cli::report::footer;
use crate::cli::report::{self, ReportedObject, VERSION};
use crate::cli::terminal::Format;
use crate::cli::terminal::sanitize::write_sanitized;
use crate::cli::terminal::style::Paint;

/// Output of `plan --backup --format json`.
#[derive(Debug, Serialize)]
struct OfferReport {
    version: &'static str,
    results: Vec<DatabaseOffer>,
    skipped: Vec<SourceLocation>,
    failures: Vec<InputFailure>,
    summary: OfferSummary,
}

/// Counts over all databases.
#[derive(Debug, Default, Serialize)]
struct OfferSummary {
    read: usize,
    offered: usize,
    complete: usize,
    left: usize,
    skipped: usize,
    failed: usize,
}

/// Proposed backup configuration for one database.
#[derive(Debug, Serialize)]
pub(crate) struct DatabaseOffer {
    source: SourceLocation,
    object: ReportedObject,
    /// Reason why the database has no backups; `null` if it has backups.
    unprotected: Option<String>,
    /// Name of the BackupDefaults that the offer is based on.
    defaults: Option<String>,
    /// Merge patch for the database; `null` if the database itself does not change.
    patch: Option<Value>,
    /// Additional objects to create.
    companions: Vec<Value>,
    /// Commands that apply the patch and create the objects.
    commands: Vec<String>,
    /// The commands, until it is known which cluster they are for.
    #[serde(skip)]
    steps: Vec<Step>,
    /// Whether the patch would make the operator restart the database.
    restarts: bool,
    warnings: Vec<String>,
    assumed: Vec<String>,
    /// Reason why nothing is offered; otherwise empty.
    left: String,
}

/// A command, and the manifest that it reads from its input.
#[derive(Debug)]
struct Step {
    command: Command,
    input: Option<String>,
}

impl Step {
    fn text(&self, destination: &Destination) -> String {
        let line = self.command.line(destination);
        match &self.input {
            Some(manifest) => format!("{line} <<'EOF'\n{manifest}\nEOF"),
            None => line,
        }
    }
}

impl DatabaseOffer {
    /// Points its commands at the cluster that was read.
    pub(super) fn address(&mut self, destination: &Destination) {
        self.commands = self.steps.iter().map(|step| step.text(destination)).collect();
    }
}

/// Returns the offer for a database, or `None` if the object is not a database. `stores` were given
/// beside the BackupDefaults.
pub(super) fn offer(query: &DatabaseQuery<'_>, stores: &[Object]) -> Option<DatabaseOffer> {
    let object = query.subject.request.object.as_ref()?;
    let cluster = WithStores::new(query.known.around, stores, &object.reference().namespace);
    let context = InjectionContext { around: &cluster, ..*query.known };
    let mut result = build_offer(object, query, &context)?;
    if result.patch.is_some() {
        // A database that names a missing store cannot archive its log, and fills its disk.
        let stores = cluster.missing.iter().map(|store| apply_command(store.value()));
        result.steps.splice(0..0, stores);
    }
    if !result.has_changes() && cluster.has_unread_secret.get() {
        result.left +=
            "; run this as a user who may read that Secret, as the role edit in its namespace may";
    }
    result.assumed = query.assumptions();
    Some(result)
}

fn build_offer(
    object: &Object,
    query: &DatabaseQuery<'_>,
    context: &InjectionContext<'_>,
) -> Option<DatabaseOffer> {
    let defaults = query.defaults;
    let kind = database_kind(object)?;
    let offer = backup::offer(object, defaults, context);
    let skip = offer.injection.left.as_ref();
    let applied = offer.injection.applied(object);
    let patched = applied.and_then(|mut patched| {
        if skip.is_none() {
            patched["metadata"]["generation"] = json!(object.generation().unwrap_or(1) + 1);
        }
        Object::new(patched).ok()
    });
    let companions = backup::companions(patched.as_ref().unwrap_or(object), defaults, context);
    let companions_error = companions.as_ref().err().map(BackupSkip::describe);
    let mut companions = companions.unwrap_or_default();
    companions.objects.retain(|it| !exists(it, context.around));
    if companions.objects.is_empty() {
        companions = Companions::default();
    }
    let patch = skip.is_none().then(|| merge_patch(&offer.injection.patch));
    let reasons: Vec<String> = match skip {
        _ if !companions.objects.is_empty() => Vec::new(),
        Some(skip) if skip.why == BackupSkipReason::Companions => {
            companions_error.into_iter().collect()
        }
        Some(skip) => vec![skip.describe()],
        None => Vec::new(),
    };
    let skip_message = skip.map(BackupSkip::describe);
    let warnings = offer.injection.warnings.into_iter().chain(companions.warnings);
    Some(DatabaseOffer {
        source: query.subject.source.clone(),
        object: ReportedObject::from(object.reference()),
        unprotected: backup::unprotected_reason(object, context.around),
        defaults: offer.injection.defaults.or(companions.defaults),
        commands: Vec::new(),
        steps: commands(&kind.resource(), object, patch.as_ref(), &companions.objects),
        patch,
        companions: companions.objects,
        restarts: offer.restarts,
        warnings: warnings.filter(|it| Some(it) != skip_message.as_ref()).collect(),
        assumed: Vec::new(),
        left: reasons.join("; "),
    })
}

/// Whether a companion object already exists.
fn exists(object: &Value, lookup: &dyn ClusterLookup) -> bool {
    let Ok(object) = Object::new(object.clone()) else {
        return false;
    };
    let it = object.reference();
    let found = lookup.objects(&it.group, &it.kind, &it.namespace);
    let mut found = found.into_iter().flatten();
    found.any(|other| other.reference().name == it.name)
}

fn commands(
    resource: &str,
    object: &Object,
    patch: Option<&Value>,
    companions: &[Value],
) -> Vec<Step> {
    let (name, namespace) = (&object.reference().name, &object.reference().namespace);
    let patch = patch.map(|patch| {
        command!(
            "kubectl patch {} {} --namespace {} --field-manager {} --type merge --patch {}",
            resource,
            name,
            namespace,
            FIELD_MANAGER,
            patch
        )
    });
    let mut commands = Vec::from_iter(patch);
    if !commands.is_empty()
        && companions.iter().any(|schedule| backup::plugin_rollout(object, schedule))
    {
        // The Cluster is still ready for a moment after the patch.
        commands.push(command!("sleep 30"));
        commands.push(command!(
            "kubectl wait {} {} --namespace {} --for condition=Ready --timeout 1h",
            resource,
            name,
            namespace
        ));
    }

    let steps = commands.into_iter().map(|command| Step { command, input: None });
    // A running firebreak may have created them by then.
    steps.chain(companions.iter().map(apply_command)).collect()
}

fn apply_command(object: &Value) -> Step {
    Step {
        command: command!("kubectl apply --server-side --filename -"),
        input: Some(to_yaml(object)),
    }
}

fn to_yaml(value: &Value) -> String {
    // A value parsed from YAML or JSON can always be serialized as YAML.
    let text = serde_saphyr::to_string(value).unwrap_or_default();
    text.trim_end().to_owned()
}

/// Writes the offers.
///
/// # Errors
/// Fails if the output cannot be written.
pub(crate) fn write_offers(
    out: &mut dyn Write,
    results: Vec<DatabaseOffer>,
    loaded: LoadedInputs,
    format: Format,
) -> anyhow::Result<()> {
    let mut summary = OfferSummary {
        skipped: loaded.skipped.len(),
        failed: loaded.failures.len(),
        ..OfferSummary::default()
    };
    for offered in &results {
        summary.read += 1;
        match offered {
            it if it.has_changes() => summary.offered += 1,
            it if it.unprotected.is_none() => summary.complete += 1,
            _ => summary.left += 1,
        }
    }
    let report = OfferReport {
        version: VERSION,
        results,
        skipped: loaded.skipped,
        failures: loaded.failures,
        summary,
    };
    match format {
        Format::Json => report::write(out, &report),
        Format::Text => write_sanitized(out, |out| write_text(out, &report)),
    }
}

fn write_text(out: &mut dyn Write, report: &OfferReport) -> anyhow::Result<()> {
    for offered in &report.results {
        writeln!(out, "{}", offered.describe()?)?;
    }
    footer::write_skipped(out, &report.skipped, &report.failures)?;
    let summary = &report.summary;
    let line = footer::counts_line(
        summary.read,
        &[(summary.offered, "can have backups added")],
        &[
            (summary.complete, "already backed up"),
            (summary.left, "left unchanged"),
            (summary.skipped, "skipped"),
            (summary.failed, "unreadable"),
        ],
    );
    writeln!(out, "{line}")?;
    Ok(())
}

impl DatabaseOffer {
    fn has_changes(&self) -> bool {
        self.patch.is_some() || !self.companions.is_empty()
    }

    fn describe(&self) -> anyhow::Result<String> {
        let mut text = title(&self.source, &self.object);
        match &self.unprotected {
            Some(reason) => writeln!(text, " has no backups: {reason}")?,
            None => writeln!(text, " has backups configured")?,
        }
        if !self.has_changes() {
            writeln!(text, "  no changes proposed: {}", self.left)?;
            return Ok(text);
        }
        let name = self.defaults.as_deref().unwrap_or_default();
        let effect = match (&self.patch, self.restarts) {
            (None, _) => "the database object does not change",
            (Some(_), false) => "its operator will not restart it",
            (Some(_), true) => "its operator will RESTART it, so choose a suitable time",
        };
        writeln!(text, "  BackupDefaults {name} would add the following; {effect}")?;
        for warning in &self.warnings {
            writeln!(text, "  {}", Paint::warning(&format!("warning: {warning}")))?;
        }
        for assumed in &self.assumed {
            writeln!(text, "  assumed: {assumed}")?;
        }
        if let Some(patch) = &self.patch {
            writeln!(text, "\n    {}", to_yaml(patch).replace('\n', "\n    "))?;
        }
        for command in &self.commands {
            write!(text, "\n{command}\n")?;
        }
        Ok(text)
    }
}

#[cfg(test)]
mod tests {}
