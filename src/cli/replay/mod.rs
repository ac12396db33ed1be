//! `firebreak replay`: reviews that `serve --record` wrote down, judged again: with the policies that were in
//! force, which has to give the same answers, or with others.

pub mod case;
pub mod report;

use std::io::Write;
use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};
use clap::Args;

use super::inputs::files;
use super::inputs::policies::{Instead, Permitted, Rules};
use super::report::{Failure, Source};
use super::shown::shown;
use super::{Format, Outcome};
use crate::policy::PolicySet;
use crate::webhook::record::Page;
use report::{ReplayReport, Replayed, Summary};

/// How files with reviews end.
const ENDINGS: &[&str] = &["json"];

/// Arguments of `replay`.
#[derive(Debug, Clone, Args)]
pub struct Replaying {
    /// Files that `serve --record` wrote, or folders with them
    #[arg(required = true)]
    paths: Vec<String>,
    /// Policies and exemptions in place of those that were in force: files or directories
    #[arg(long)]
    policy: Vec<String>,
    /// Write a test of policies that expects what was said of the review with this uid, for `firebreak test`
    #[arg(long, value_name = "UID", conflicts_with_all = ["policy", "format"])]
    case: Option<String>,
    /// How it is written
    #[arg(
        long,
        short = 'o',
        visible_alias = "output",
        value_enum,
        default_value_t
    )]
    format: Format,
}

impl Replaying {
    /// Judges everything again, and writes what is different.
    ///
    /// # Errors
    /// When there is no review, the policies cannot be read, or something cannot be written.
    pub fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        let files = self.files()?;
        if let Some(uid) = &self.case {
            let page = find(&files, uid)?;
            out.write_all(case::case(&page)?.as_bytes())?;
            return Ok(Outcome::Fine);
        }
        let policies = if self.policy.is_empty() {
            None
        } else {
            let instead = Instead::read(&self.policy)?;
            Some(Rules::choose(instead, Permitted::default())?.set)
        };
        let mut report = ReplayReport::default();
        for path in &files {
            match replayed(path, policies.as_ref()) {
                Ok(Some(result)) => report.add(result),
                Ok(None) => {}
                Err(failure) => report.failures.push(failure),
            }
        }
        match self.format {
            Format::Text => shown(out, |out| report.text(out))?,
            Format::Json => super::report::write(out, &report)?,
        }
        let Summary {
            same, different, ..
        } = report.summary;
        // Where nothing was judged again, nothing is shown by that no answer is another.
        let unshown = usize::from(same + different == 0);
        Ok(Outcome::of(different, report.failures.len() + unshown))
    }

    /// The files, oldest first within each folder.
    fn files(&self) -> anyhow::Result<Vec<PathBuf>> {
        // Only what was there can make way for others.
        if let Some(path) = self.paths.iter().find(|it| !Path::new(it).exists()) {
            bail!(
                "{path:?} is not there, expected files that `firebreak serve --record` wrote, or folders with them"
            );
        }
        let all = files::given(&self.paths, ENDINGS)?;
        if all.is_empty() {
            let paths = self.paths.join(", ");
            bail!("no review in {paths}, expected files that `firebreak serve --record` wrote");
        }
        Ok(all)
    }
}

/// A recorded review; `None` where its file has made way for others meanwhile.
fn read(path: &Path) -> Result<Option<Page>, String> {
    match files::text(path) {
        Ok(text) => Page::read(&text).map(Some),
        Err(_) if path.symlink_metadata().is_err() && path.parent().is_some_and(Path::is_dir) => {
            Ok(None)
        }
        Err(why) => Err(why),
    }
}

fn replayed(path: &Path, policies: Option<&PolicySet>) -> Result<Option<Replayed>, Failure> {
    let file = path.display().to_string();
    let replayed = read(path).and_then(|page| {
        let replay = |page: Page| Replayed::of(file.clone(), &page, policies);
        page.map(replay).transpose()
    });
    replayed.map_err(|message| Failure::at(Source::whole(file), message))
}

/// The review with this uid; the newest, where a request was tried again.
fn find(files: &[PathBuf], uid: &str) -> anyhow::Result<Page> {
    for path in files.iter().rev() {
        let page = read(path).map_err(anyhow::Error::msg);
        let page = page.with_context(|| path.display().to_string())?;
        if let Some(page) = page.filter(|page| page.uid == uid) {
            return Ok(page);
        }
    }
    bail!(
        "--case {uid:?}, expected the uid of a review that is there; `firebreak replay` lists them"
    )
}
