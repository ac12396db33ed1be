//! `firebreak snapshot`: saves the cluster state that verdicts depend on, as files for `--world`.

use std::fs;
use std::io::Write;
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
use crate::model::inventory::{RESTORE_TEST, STORAGE_KINDS, trim_for_recording};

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
        let put = |recorded: &mut RecordedObjects, object| {
            let is_fault = |object| {
                (chaos::is_tool_object(object) || chaos::is_labelled_as_chaos(object))
                    && !ReferencedObjects::stores_kind_of(object)
            };
            if self.without_chaos && is_fault(&object) {
                return;
            }
            recorded.extend(record(&object, pseudonymizer.as_ref()).transpose());
        };
        let lists = self.live.lists(|_| true, put)?;
        let now = Timestamp::now();
        let parts = require_all_kinds(lists)?;
        for part in &parts {
            print_warnings(&part.warnings);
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

/// For each object, its YAML and pseudonymization warnings, or the error that prevented recording
/// it.
type RecordedObjects = Vec<anyhow::Result<(String, Vec<String>)>>;

fn record(
    object: &Object,
    pseudonymizer: Option<&Pseudonymizer>,
) -> anyhow::Result<Option<(String, Vec<String>)>> {
    let Some(trimmed) = trim_for_recording(object) else {
        return Ok(None);
    };
    let recorded = match pseudonymizer {
        Some(pseudonymizer) => pseudonymize(pseudonymizer, &trimmed)?,
        None => (to_yaml(&trimmed)?, Vec::new()),
    };
    Ok(Some(recorded))
}

fn require_all_kinds(lists: Vec<ListedKind<RecordedObjects>>) -> anyhow::Result<Vec<KindSnapshot>> {
    let mut parts = Vec::new();
    let mut missing = Vec::new();
    for ListedKind { served, objects } in lists {
        match objects {
            // Without them, verdicts can only be stricter.
            Err(error) if served.kind == RESTORE_TEST => {
                print_diagnostic(&format!("{error}; the snapshot has no restore tests"));
            }
            Err(error) if STORAGE_KINDS.contains(&served.kind.as_str()) => {
                print_diagnostic(&format!("{error}; the snapshot has no {}s", served.kind));
            }
            Err(error) => missing.push(error),
            Ok(documents) => parts.push(kind_snapshot(&served, documents)?),
        }
    }
    if !missing.is_empty() {
        let missing = list_errors::shorten(missing).join("\n  ");
        bail!("the snapshot would be incomplete, so nothing was written:\n  {missing}");
    }
    parts.retain(|part| !part.documents.is_empty());
    Ok(parts)
}

fn kind_snapshot(served: &ServedKind, documents: RecordedObjects) -> anyhow::Result<KindSnapshot> {
    let recorded = documents.into_iter().collect::<Result<Vec<_>, _>>()?;
    let (documents, warnings): (Vec<String>, Vec<Vec<String>>) = recorded.into_iter().unzip();
    let objects = documents.len();
    let kind = (served.group.as_str(), served.kind.as_str());
    let is_referenced = ReferencedObjects::kinds().any(|it| it == kind);
    let placeholder =
        (objects == 0 && is_referenced).then(|| empty_list(&served.api_version(), &served.kind));
    Ok(KindSnapshot {
        resource: served.resource(),
        objects,
        documents: documents.into_iter().chain(placeholder).collect(),
        warnings: warnings.concat(),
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
    fs::create_dir_all(dir).with_context(|| display(dir))?;
    let mut created: Vec<PathBuf> = Vec::new();
    for part in parts {
        let path = dir.join(format!("{}.new", part.resource));
        let result = fs::File::create(&path).map_err(anyhow::Error::from);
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
