//! `firebreak snapshot`: saves the cluster state that verdicts depend on, as files for `--world`.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};
use clap::Args;
use jiff::Timestamp;

use super::Outcome;
use super::hash_names::{Naming, hashed, tell};
use super::inputs::files;
use super::inputs::live::Live;
use crate::fault::Surroundings;
use crate::hashed::Hashing;
use crate::inventory::excerpt;
use crate::k8s::watch::{Seen, Served};
use crate::object::Object;

/// Arguments of `snapshot`.
#[derive(Debug, Clone, Args)]
pub struct Snapshot {
    #[command(flatten)]
    live: Live,
    #[command(flatten)]
    naming: Naming,
    /// Directory to write to, with one file per kind. Created if it does not exist, and must not
    /// contain manifests. If omitted, writes one YAML stream to standard output
    #[arg(long, short, value_name = "FOLDER")]
    output: Option<PathBuf>,
}

/// The recorded objects of one kind.
struct Part {
    resource: String,
    objects: usize,
    documents: Vec<String>,
    doubts: Vec<String>,
}

impl Snapshot {
    /// Records the cluster. Writes a complete snapshot or nothing, because the files would not show
    /// what is missing.
    ///
    /// # Errors
    /// Fails if the cluster is unreachable, a kind cannot be listed, or the output cannot be
    /// written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        if let Some(folder) = &self.output {
            must_be_free(folder)?;
        }
        let hashing = self.naming.hashing()?;
        let put = |recorded: &mut Recorded, object| {
            recorded.extend(record(&object, hashing.as_ref()).transpose());
        };
        let seen = self.live.lists(|_| true, put)?;
        let now = Timestamp::now();
        let parts = whole(seen)?;
        for part in &parts {
            tell(&part.doubts);
        }
        let names = hashing.map_or("", |_| "; names are hashed");
        let head = format!(
            "# recorded at {now:.0} by firebreak {}: use `--now {now:.0}` to judge as of that time{names}\n",
            env!("CARGO_PKG_VERSION")
        );
        match &self.output {
            Some(folder) => write(folder, &head, &parts, out)?,
            None => stream(&head, &parts, out)?,
        }
        Ok(Outcome::Fine)
    }
}

/// For each object, its YAML and pseudonymization warnings, or the error that prevented recording
/// it.
type Recorded = Vec<anyhow::Result<(String, Vec<String>)>>;

fn record(
    object: &Object,
    hashing: Option<&Hashing>,
) -> anyhow::Result<Option<(String, Vec<String>)>> {
    let Some(excerpt) = excerpt(object) else {
        return Ok(None);
    };
    let recorded = match hashing {
        Some(hashing) => hashed(hashing, &excerpt)?,
        None => (document(&excerpt)?, Vec::new()),
    };
    Ok(Some(recorded))
}

/// Serializes an object as a YAML document.
///
/// # Errors
/// Fails if the object cannot be serialized.
pub fn document(object: &Object) -> anyhow::Result<String> {
    let text = serde_saphyr::to_string(object.value());
    text.with_context(|| format!("failed to serialize {}", object.reference()))
}

fn whole(seen: Vec<Seen<Recorded>>) -> anyhow::Result<Vec<Part>> {
    let (mut parts, mut missing) = (Vec::new(), Vec::new());
    for Seen { served, objects } in seen {
        match objects {
            Err(why) => missing.push(why),
            Ok(documents) => parts.push(part(&served, documents)?),
        }
    }
    if !missing.is_empty() {
        let missing = missing.join("\n  ");
        bail!("the snapshot would be incomplete, so nothing was written:\n  {missing}");
    }
    parts.retain(|part| !part.documents.is_empty());
    Ok(parts)
}

fn part(served: &Served, documents: Recorded) -> anyhow::Result<Part> {
    let recorded = documents.into_iter().collect::<Result<Vec<_>, _>>()?;
    let (documents, doubts): (Vec<String>, Vec<Vec<String>>) = recorded.into_iter().unzip();
    let (objects, kind) = (
        documents.len(),
        (served.group.as_str(), served.kind.as_str()),
    );
    let matters = Surroundings::kinds().any(|it| it == kind);
    let nothing = (objects == 0 && matters).then(|| nothing(&served.api_version(), &served.kind));
    Ok(Part {
        resource: served.resource(),
        objects,
        documents: documents.into_iter().chain(nothing).collect(),
        doubts: doubts.concat(),
    })
}

/// Returns an empty List, which records that a kind has no objects. Without it, a referenced object
/// that is missing from the snapshot could still exist.
#[must_use]
pub fn nothing(version: &str, kind: &str) -> String {
    format!("apiVersion: {version}\nkind: {kind}List\nitems: []\n")
}

/// Fails if the directory contains manifests, which would later be read as part of the cluster.
fn must_be_free(folder: &Path) -> anyhow::Result<()> {
    if !folder.exists() {
        return Ok(());
    }
    let there = files::below(folder);
    let failure = there.failures.into_iter().next();
    if let Some((path, error)) = failure {
        return Err(error).with_context(|| path.display().to_string());
    }
    match there.files.first() {
        Some(file) => bail!(
            "{:?} already exists: --output must be a directory without manifests",
            file.display().to_string()
        ),
        None => Ok(()),
    }
}

/// Writes one file per kind and then lists the files. On failure, removes the files that it
/// created.
fn write(folder: &Path, head: &str, parts: &[Part], out: &mut dyn Write) -> anyhow::Result<()> {
    let told = |path: &Path| path.display().to_string();
    fs::create_dir_all(folder).with_context(|| told(folder))?;
    let mut made: Vec<PathBuf> = Vec::new();
    for part in parts {
        let path = folder.join(format!("{}.yaml", part.resource));
        let written = fs::File::create_new(&path).map_err(anyhow::Error::from);
        let written = written.and_then(|mut file| {
            made.push(path.clone());
            stream(head, std::slice::from_ref(part), &mut file)
        });
        if written.is_err() {
            for path in &made {
                // Cleanup is best effort. The write error is reported either way.
                let _ = fs::remove_file(path);
            }
        }
        written.with_context(|| told(&path))?;
    }
    for (path, part) in made.iter().zip(parts) {
        writeln!(out, "{}: {}", told(path), part.objects)?;
    }
    Ok(())
}

fn stream(head: &str, parts: &[Part], out: &mut dyn Write) -> anyhow::Result<()> {
    let mut out = std::io::BufWriter::new(out);
    out.write_all(head.as_bytes())?;
    for document in parts.iter().flat_map(|part| &part.documents) {
        write!(out, "---\n{document}")?;
    }
    out.flush()?;
    Ok(())
}
