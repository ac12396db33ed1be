//! `firebreak snapshot`: saves the cluster state that verdicts depend on, as files for `--world`.

use std::cell::RefCell;
use std::fs::{self, DirBuilder, OpenOptions};
use std::io::Write;
use std::os::unix::fs::{DirBuilderExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};
use clap::Args;
use jiff::Timestamp;

use super::hash_names::{PseudonymizeArgs, print_warnings, pseudonymize};
use crate::base::object::Object;
use crate::base::pseudonymize::Pseudonymizer;
use crate::chaos::{self, ReferencedObjects};
use crate::cli::inputs::files;
use crate::cli::inputs::list_errors;
use crate::cli::inputs::live::LiveClusterArgs;
use crate::cli::inputs::time::{SNAPSHOT_HEADER, recorded_at};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::output::directory_or_format;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::watch::{ListedKind, ServedKind};
use crate::model::inventory::{OPTIONAL_KINDS, RESTORE_TEST, trim_for_recording};
use crate::model::redact::Redactor;

use crate::cli::terminal::yaml_text::to_yaml;

/// Arguments of `snapshot`.
#[derive(Debug, Clone, Args)]
pub(crate) struct SnapshotArgs {
    #[command(flatten)]
    live: LiveClusterArgs,
    #[command(flatten)]
    pseudonyms: PseudonymizeArgs,
    /// Directory to write to, with one file per kind. Created if it does not exist, and must not
    /// contain manifests other than an earlier snapshot, which is replaced. If omitted, or if it is `yaml`, writes one YAML stream to standard output
    #[arg(long, short, value_name = "FOLDER")]
    output: Option<PathBuf>,
    /// Leave out the chaos that is live or scheduled, so that later checks do not count it
    #[arg(long)]
    without_chaos: bool,
}

/// The recorded objects of one kind.
struct KindSnapshot {
    resource: String,
    objects: usize,
    documents: Vec<String>,
    warnings: Vec<String>,
}

impl SnapshotArgs {
    /// Records the cluster. Writes a complete snapshot or nothing, because the files would not show
    /// what is missing.
    ///
    /// # Errors
    /// Fails if the cluster is unreachable, a kind cannot be listed, or the output cannot be
    /// written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let (directory, _) = directory_or_format(self.output.as_deref(), &["yaml"])?;
        if let Some(dir) = directory {
            earlier_snapshot(dir)?;
        }
        let pseudonymizer = self.pseudonyms.pseudonymizer()?;

        // What may stay of an object depends on the policies and profiles, so all are listed first.
        let redactor = RefCell::new(Redactor::default());
        let put = |listed: &mut ListedObjects, object| {
            let is_fault = |object| {
                (chaos::is_tool_object(object) || chaos::is_labelled_as_chaos(object))
                    && !ReferencedObjects::stores_kind_of(object)
            };
            if self.without_chaos && is_fault(&object) {
                return;
            }
            if let Some(trimmed) = trim_for_recording(&object) {
                redactor.borrow_mut().add(&trimmed);
                listed.push(trimmed.value().to_string());
            }
        };
        let lists = self.live.lists(|_| true, put)?;
        let now = Timestamp::now();

        let redactor = redactor.into_inner();
        let mut parts = Vec::new();
        for (served, objects) in require_all_kinds(lists)? {
            let part = kind_snapshot(&served, objects, &redactor, pseudonymizer.as_ref())?;
            print_warnings(&part.warnings);
            if !part.documents.is_empty() {
                parts.push(part);
            }
        }

        let hash_note = pseudonymizer.map_or("", |_| "; names are hashed");
        let header = format!(
            "{SNAPSHOT_HEADER}{now:.0} by firebreak {}: use `--now {now:.0}` to judge as of that time{hash_note}\n",
            env!("CARGO_PKG_VERSION")
        );
        match directory {
            Some(dir) => write_directory(dir, &header, &parts, out)?,
            None => write_stream(&header, &parts, out)?,
        }
        Ok(Outcome::Fine)
    }
}

/// The trimmed objects of one kind. As JSON, they take a fraction of the memory.
type ListedObjects = Vec<String>;

fn require_all_kinds(
    lists: Vec<ListedKind<ListedObjects>>,
) -> anyhow::Result<Vec<(ServedKind, ListedObjects)>> {
    let mut parts = Vec::new();
    let mut missing = Vec::new();
    for ListedKind { served, objects } in lists {
        match objects {
            // Without them, verdicts can only be stricter.
            Err(error) if served.kind == RESTORE_TEST => {
                print_diagnostic(&format!("{error}; the snapshot has no restore tests"));
            }
            Err(error) if OPTIONAL_KINDS.contains(&served.kind.as_str()) => {
                print_diagnostic(&format!("{error}; the snapshot has no {} objects", served.kind));
            }
            Err(error) => missing.push(error),
            Ok(objects) => parts.push((served, objects)),
        }
    }
    if !missing.is_empty() {
        let missing = list_errors::shorten(missing).join("\n  ");
        bail!("the snapshot would be incomplete, so nothing was written:\n  {missing}");
    }
    Ok(parts)
}

fn kind_snapshot(
    served: &ServedKind,
    listed: ListedObjects,
    redactor: &Redactor,
    pseudonymizer: Option<&Pseudonymizer>,
) -> anyhow::Result<KindSnapshot> {
    let mut documents = Vec::new();
    let mut warnings = Vec::new();
    for json in listed {
        let object = redactor.object(&Object::new(serde_json::from_str(&json)?)?);
        let (document, doubts) = match pseudonymizer {
            Some(pseudonymizer) => pseudonymize(pseudonymizer, &object)?,
            None => (to_yaml(&object)?, Vec::new()),
        };
        documents.push(document);
        warnings.extend(doubts);
    }

    let objects = documents.len();
    let kind = (served.group.as_str(), served.kind.as_str());
    let is_referenced = ReferencedObjects::kinds().any(|it| it == kind);
    let placeholder =
        (objects == 0 && is_referenced).then(|| empty_list(&served.api_version(), &served.kind));
    Ok(KindSnapshot {
        resource: served.resource(),
        objects,
        documents: documents.into_iter().chain(placeholder).collect(),
        warnings,
    })
}

/// Returns an empty List, which records that a kind has no objects. Without it, a referenced object
/// that is missing from the snapshot could still exist.
#[must_use]
pub(crate) fn empty_list(version: &str, kind: &str) -> String {
    format!("apiVersion: {version}\nkind: {kind}List\nitems: []\n")
}

/// Returns the files of the snapshot in a directory. Fails if it has other manifests, which would later be read as part of the cluster.
fn earlier_snapshot(dir: &Path) -> anyhow::Result<Vec<PathBuf>> {
    if !dir.exists() {
        return Ok(Vec::new());
    }
    let existing = files::find_manifests(dir);
    let failure = existing.failures.into_iter().next();
    if let Some((path, error)) = failure {
        return Err(error).with_context(|| path.display().to_string());
    }
    match existing
        .files
        .iter()
        .find(|file| file.parent() != Some(dir) || recorded_at(file).is_none())
    {
        Some(file) => bail!(
            "{:?} already exists: --output must be a directory without manifests, or with only a snapshot",
            file.display().to_string()
        ),
        None => Ok(existing.files),
    }
}

/// Writes one file per kind and then lists the files. On failure, removes the files that it
/// created.
fn write_directory(
    dir: &Path,
    header: &str,
    parts: &[KindSnapshot],
    out: &mut dyn Write,
) -> anyhow::Result<()> {
    let display = |path: &Path| path.display().to_string();

    // A snapshot shows what runs where, which takes permissions to read in the cluster.
    DirBuilder::new().recursive(true).mode(0o700).create(dir).with_context(|| display(dir))?;
    let mut created: Vec<PathBuf> = Vec::new();
    for part in parts {
        let path = dir.join(format!("{}.new", part.resource));
        let result = OpenOptions::new()
            .write(true)
            .create(true)
            .truncate(true)
            .mode(0o600)
            .open(&path)
            .map_err(anyhow::Error::from);
        let result = result.and_then(|mut file| {
            created.push(path.clone());
            write_stream(header, std::slice::from_ref(part), &mut file)
        });
        if result.is_err() {
            for path in &created {
                // Cleanup is best effort. The write error is reported either way.
                let _ = fs::remove_file(path);
            }
        }
        result.with_context(|| display(&path))?;
    }
    let mut outdated = earlier_snapshot(dir)?;
    for path in &mut created {
        let written = std::mem::replace(path, path.with_extension("yaml"));
        fs::rename(written, &path).with_context(|| display(path))?;
    }
    outdated.retain(|file| !created.contains(file));
    for file in outdated {
        fs::remove_file(&file).with_context(|| display(&file))?;
    }
    for (path, part) in created.iter().zip(parts) {
        writeln!(out, "{}: {}", display(path), part.objects)?;
    }
    Ok(())
}

fn write_stream(header: &str, parts: &[KindSnapshot], out: &mut dyn Write) -> anyhow::Result<()> {
    let mut out = std::io::BufWriter::new(out);
    out.write_all(header.as_bytes())?;
    for document in parts.iter().flat_map(|part| &part.documents) {
        write!(out, "---\n{document}")?;
    }
    out.flush()?;
    Ok(())
}
