//! `firebreak replay`: judges the admission reviews recorded by `serve --record` again, either with
//! the policies that were in force, which must give the same responses, or with other policies.

pub mod case;
pub(crate) mod report;

use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};
use clap::Args;

use crate::base::source::SourceLocation;
use crate::cli::inputs::files;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::policies::PolicyOverride;
use crate::cli::terminal::sanitize::write_sanitized;
use crate::cli::terminal::{Format, Outcome};
use crate::guard::policy::PolicySet;
use crate::server::recording::RecordedReview;
use report::{ReplayReport, ReplayResult, ReplaySummary};

/// File extensions of recordings.
const EXTENSIONS: &[&str] = &["json"];

/// Arguments of `replay`.
#[derive(Debug, Clone, Args)]
pub(crate) struct ReplayArgs {
    /// Files written by `serve --record`, or directories that contain them
    #[arg(required = true)]
    paths: Vec<String>,
    /// Files or directories with policies and Exemptions to use instead of the recorded ones
    #[arg(long)]
    policy: Vec<String>,
    /// Print a policy test for `firebreak test` that expects the recorded verdict of the review
    /// with this UID
    #[arg(long, value_name = "UID", conflicts_with_all = ["policy", "format"])]
    case: Option<String>,
    /// Output format
    #[arg(long, short = 'o', visible_alias = "output", value_enum, default_value_t)]
    format: Format,
}

impl ReplayArgs {
    /// Replays every review and writes the differences.
    ///
    /// # Errors
    /// Fails if there are no reviews, the policies cannot be read, or the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let files = self.files()?;
        if let Some(uid) = &self.case {
            let recording = find(&files, uid)?;
            out.write_all(case::to_test(&recording)?.as_bytes())?;
            return Ok(Outcome::Fine);
        }
        let policies = if self.policy.is_empty() {
            None
        } else {
            let overrides = PolicyOverride::read(&self.policy)?;
            Some(PolicySet::of_cluster(overrides.files.objects()))
        };
        let mut report = ReplayReport::default();
        for path in &files {
            match replay_file(path, policies.as_ref()) {
                Ok(Some(result)) => report.add(result),
                Ok(None) => {}
                Err(failure) => report.failures.push(failure),
            }
        }
        match self.format {
            Format::Text => write_sanitized(out, |out| report.write_text(out))?,
            Format::Json => crate::cli::report::write(out, &report)?,
        }
        let ReplaySummary { same, different, .. } = report.summary;
        // If nothing was replayed, the absence of differences proves nothing, so fail.
        let nothing_replayed = usize::from(same + different == 0);
        Ok(Outcome::from_counts(different, report.failures.len() + nothing_replayed))
    }

    /// Returns the recordings, oldest first within each directory.
    fn files(&self) -> anyhow::Result<Vec<PathBuf>> {
        // `read` ignores files that were rotated away, so check here that each path existed.
        if let Some(path) = self.paths.iter().find(|it| !Path::new(it).exists()) {
            bail!(
                "{path:?} does not exist, expected files written by `firebreak serve --record`, or directories that contain them"
            );
        }
        let all = files::expand_paths(&self.paths, EXTENSIONS)?;
        if all.is_empty() {
            let paths = self.paths.join(", ");
            bail!(
                "no reviews found in {paths}, expected files written by `firebreak serve --record`"
            );
        }
        Ok(all)
    }
}

/// Reads a recorded review. Returns `None` if its file has since been rotated away.
fn read(path: &Path) -> Result<Option<RecordedReview>, String> {
    match files::read_file(path) {
        Ok(text) => RecordedReview::read(&text).map(Some),
        Err(_) if path.symlink_metadata().is_err() && path.parent().is_some_and(Path::is_dir) => {
            Ok(None)
        }
        Err(error) => Err(error),
    }
}

fn replay_file(
    path: &Path,
    policies: Option<&PolicySet>,
) -> Result<Option<ReplayResult>, InputFailure> {
    let file = path.display().to_string();
    let replayed = read(path).and_then(|recording| {
        let replay =
            |recording: RecordedReview| ReplayResult::replay(file.clone(), &recording, policies);
        recording.map(replay).transpose()
    });
    replayed.map_err(|message| InputFailure::at(SourceLocation::without_line(file), message))
}

/// Finds the review with this UID. If the request was retried, returns the newest.
fn find(files: &[PathBuf], uid: &str) -> anyhow::Result<RecordedReview> {
    for path in files.iter().rev() {
        let recording = read(path).map_err(anyhow::Error::msg);
        let recording = recording.with_context(|| path.display().to_string())?;
        if let Some(recording) = recording.filter(|recording| recording.uid == uid) {
            return Ok(recording);
        }
    }
    bail!("--case {uid:?}: review not found, expected a UID listed by `firebreak replay`")
}
