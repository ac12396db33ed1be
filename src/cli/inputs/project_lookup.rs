//! Finds the project file, in the working tree or in another revision.

use std::path::{Path, PathBuf};

use anyhow::Context as _;

use super::files::read_file;
use super::project::{Project, nearest_key};
use super::repository::revision::Checkout;
use crate::base::source::normalize;
use crate::base::yaml;

pub(crate) const FILE_NAMES: [&str; 2] = [".firebreak.yaml", ".firebreak.yml"];

/// Arguments that select the project file.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ProjectArgs {
    /// Project file, or a directory that is checked as its .firebreak.yaml says, or else as a whole.
    /// Defaults to the nearest .firebreak.yaml from the working directory up to the repository root
    #[arg(long, global = true, value_name = "PATH")]
    project: Option<PathBuf>,
    /// Ignore the project file
    #[arg(long, global = true, conflicts_with = "project")]
    no_project: bool,
}

impl ProjectArgs {
    /// Returns these arguments as they were given.
    pub(crate) fn flags(&self) -> Vec<String> {
        let project = self.project.iter().map(|path| format!("--project={}", path.display()));
        project.chain(self.no_project.then(|| "--no-project".to_owned())).collect()
    }

    /// Reads the project. Without one, all settings are empty.
    ///
    /// # Errors
    /// Fails if the project file is invalid, listing every problem.
    pub(crate) fn load(&self) -> anyhow::Result<Project> {
        self.load_with(Project::read)
    }

    /// Reads only the contexts, so that a mistake in another key does not block an emergency stop.
    pub(super) fn load_contexts(&self) -> anyhow::Result<Project> {
        let project = self.load_with(|file| {
            let text =
                read_file(file).map_err(|error| anyhow::anyhow!("{}: {error}", file.display()))?;

            let mentions_contexts = text.to_lowercase().contains("context");
            if !mentions_contexts
                && yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).iter().any(Result::is_err)
            {
                return Ok(Project::default());
            }

            Project::parse(file, &text, |key| nearest_key(&key.to_lowercase()) == Some("contexts"))
        });
        project.context(
            "failed to read the project's contexts; specify --context, --contexts or --no-project",
        )
    }

    /// Reads the project file as a revision has it, with the names that its paths have in the working tree.
    /// The change may be the one that repairs it, so what is invalid counts as unset.
    pub(crate) fn load_at(&self, revision: &Checkout) -> Option<Project> {
        // A file outside the repository is the same for every revision.
        let place = |file: &Path| revision.place_of(file).unwrap_or_else(|| file.to_owned());
        let exists = |file: &Path| place(file).exists();
        let file = match &self.project {
            Some(dir) if dir.is_dir() => file_in(dir, &exists)?,
            Some(file) => file.clone(),
            None if self.no_project => return None,
            None => discover(&exists)?,
        };
        Some(Project::of_revision(&file, &read_file(&place(&file)).ok()?))
    }

    fn load_with(
        &self,
        read: impl Fn(&Path) -> anyhow::Result<Project>,
    ) -> anyhow::Result<Project> {
        let file = match &self.project {
            Some(dir) if dir.is_dir() => match file_in(dir, &Path::exists) {
                Some(file) => Some(file),
                None => return Ok(Project::whole(dir)),
            },
            Some(file) => Some(file.clone()),
            None if self.no_project => None,
            None => discover(&Path::exists),
        };
        file.map_or_else(|| Ok(Project::default()), |file| read(&file))
    }
}

fn file_in(dir: &Path, exists: &dyn Fn(&Path) -> bool) -> Option<PathBuf> {
    FILE_NAMES.iter().map(|it| normalize(&dir.join(it))).find(|file| exists(file))
}

/// Searches the working directory, and its parents within the same repository.
fn discover(exists: &dyn Fn(&Path) -> bool) -> Option<PathBuf> {
    let working_dir = std::env::current_dir().ok()?;
    let depth = working_dir.ancestors().position(|it| it.join(".git").exists());
    (0..=depth.unwrap_or(0)).find_map(|levels| file_in(Path::new(&"../".repeat(levels)), exists))
}
