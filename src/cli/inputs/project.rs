//! The project file, `.firebreak.yaml`: default arguments for a repository. Each command takes its
//! inputs from its flags, then from this file, and then, if it needs a cluster, from the current context.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, anyhow, bail, ensure};
use jiff::Timestamp;
use serde_json::Value;

use super::InputArgs;
use super::cluster::ClusterArgs;
use super::files::read_file;
use super::live::LiveClusterArgs;
use super::repository::RepositoryArgs;
use super::repository::walk::normalize;
use crate::base::yaml::{self, Document};
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::risk::AcceptedRisk;

const FILE_NAMES: [&str; 2] = [".firebreak.yaml", ".firebreak.yml"];
const KEYS: [&str; 12] = [
    "paths",
    "world",
    "policies",
    "exclude",
    "values",
    "release",
    "namespace",
    "now",
    "requireWorld",
    "requireRendered",
    "contexts",
    "acceptRisks",
];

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

/// Settings of a project. Paths are relative to the working directory.
#[derive(Debug, Default)]
pub(crate) struct Project {
    pub(crate) file: Option<PathBuf>,
    /// Directory that the exclude patterns are relative to.
    dir: PathBuf,
    paths: Vec<String>,
    world: Vec<String>,
    policies: Vec<String>,
    exclude: Vec<String>,
    values: Vec<String>,
    release: Option<String>,
    namespace: Option<String>,
    now: Option<Timestamp>,
    pub(crate) require_world: bool,
    require_rendered: bool,
    /// The kubeconfig contexts of the fleet.
    pub(super) contexts: Vec<String>,
    accepted_risks: Vec<AcceptedRisk>,
}

/// What a project checks, and by which policies.
#[derive(PartialEq)]
pub(crate) struct ProjectScope {
    pub(crate) paths: Vec<String>,
    pub(crate) policies: Vec<String>,
}

/// The arguments of a command that the project file can supply.
#[derive(Default)]
pub(crate) struct Inputs<'a> {
    pub(crate) paths: Option<&'a mut Vec<String>>,
    pub(crate) policies: Option<&'a mut Vec<String>>,
    /// Receives the path of the project file, for a command that also reads it in other revisions.
    pub(crate) project_file: Option<&'a mut Option<PathBuf>>,
    pub(crate) cluster: Option<&'a mut ClusterArgs>,
    /// Set instead of `cluster` by a command that cannot read a world.
    pub(crate) live: Option<&'a mut LiveClusterArgs>,
    pub(crate) namespace: Option<&'a mut Option<String>>,
    pub(crate) repository: Option<&'a mut RepositoryArgs>,
    pub(crate) accepted_risks: Option<&'a mut Vec<AcceptedRisk>>,
    /// The time of a command that judges objects.
    pub(crate) now: Option<&'a mut Option<Timestamp>>,
    /// The time of a command that describes a cluster. It defaults to that of a snapshot.
    pub(crate) as_of: Option<&'a mut Option<Timestamp>>,
    /// Whether the command makes no sense without paths.
    pub(crate) needs_paths: bool,
    /// Whether the command makes no sense without a cluster.
    pub(crate) needs_cluster: bool,
    /// Whether the command ignores a world that does not exist, and then also the policies.
    pub(crate) cluster_is_optional: bool,
}

impl<'a> Inputs<'a> {
    /// Returns the inputs of a command that needs a live cluster.
    pub(crate) fn of_live(live: &'a mut LiveClusterArgs) -> Self {
        Self { live: Some(live), ..Self::default() }
    }

    /// Supplies the time for files. A live cluster is always as it is now.
    fn fill_time(&mut self, of_project: Option<Timestamp>) {
        let Some(cluster) = self.cluster.as_deref().filter(|cluster| cluster.live.is_unnamed())
        else {
            return;
        };
        if let Some(now) = self.now.as_deref_mut() {
            *now = now.or(of_project);
        }
        if let Some(as_of) = self.as_of.as_deref_mut() {
            *as_of = as_of.or_else(|| cluster.snapshot_time());
        }
    }

    pub(super) fn into_live(self) -> Option<&'a mut LiveClusterArgs> {
        self.cluster.map(|cluster| &mut cluster.live).or(self.live)
    }

    /// Returns the inputs of a command that reads manifests.
    pub(crate) fn of_files(inputs: &'a mut InputArgs, repository: &'a mut RepositoryArgs) -> Self {
        Self {
            cluster: Some(&mut inputs.meant),
            namespace: Some(&mut inputs.namespace),
            now: Some(&mut inputs.now),
            repository: Some(repository),
            ..Self::default()
        }
    }

    /// Returns the inputs of a command that only reads a cluster.
    pub(crate) fn of_cluster(
        cluster: &'a mut ClusterArgs,
        policies: Option<&'a mut Vec<String>>,
    ) -> Self {
        Self { cluster: Some(cluster), policies, needs_cluster: true, ..Self::default() }
    }
}

/// The arguments of a command that uses the project file.
pub(crate) trait HasInputs {
    fn inputs(&mut self) -> Inputs<'_>;
}

/// The arguments of a command, and those that select the project file.
#[derive(Debug, clap::Args)]
pub(crate) struct InProject<T: clap::Args> {
    #[command(flatten)]
    args: T,
    #[command(flatten)]
    project: ProjectArgs,
}

impl<T: clap::Args + Clone + HasInputs> InProject<T> {
    /// Returns the arguments, completed from the project file.
    pub(crate) fn resolve(&self) -> anyhow::Result<T> {
        let mut args = self.args.clone();
        self.project.load()?.fill(args.inputs())?;
        Ok(args)
    }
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
        self.load_with(|file| Project::read(file, |_| true))
    }

    /// Reads only the contexts, so that a mistake in another key does not block an emergency stop.
    pub(super) fn load_contexts(&self) -> anyhow::Result<Project> {
        let mentions_contexts = |text: &str| text.to_lowercase().contains("context");
        let project = self.load_with(|file| match read_file(file) {
            Ok(text)
                if !mentions_contexts(&text)
                    && yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).iter().any(Result::is_err) =>
            {
                Ok(Project::default())
            }
            Ok(_) | Err(_) => {
                Project::read(file, |key| nearest_key(&key.to_lowercase()) == Some("contexts"))
            }
        });
        project.context(
            "failed to read the project's contexts; specify --context, --contexts or --no-project",
        )
    }

    fn load_with(
        &self,
        read: impl Fn(&Path) -> anyhow::Result<Project>,
    ) -> anyhow::Result<Project> {
        let file = match &self.project {
            Some(dir) if dir.is_dir() => match file_in(dir) {
                Some(file) => Some(file),
                None => return Ok(Project::whole(dir)),
            },
            Some(file) => Some(file.clone()),
            None if self.no_project => None,
            None => discover(),
        };
        file.map_or_else(|| Ok(Project::default()), |file| read(&file))
    }
}

fn file_in(dir: &Path) -> Option<PathBuf> {
    FILE_NAMES.iter().map(|it| normalize(&dir.join(it))).find(|it| it.exists())
}

/// Searches the working directory, and its parents within the same repository.
fn discover() -> Option<PathBuf> {
    let working_dir = std::env::current_dir().ok()?;
    let depth = working_dir.ancestors().position(|it| it.join(".git").exists());
    (0..=depth.unwrap_or(0)).find_map(|levels| file_in(Path::new(&"../".repeat(levels))))
}

impl Project {
    /// Supplies the arguments that were not given. Exclude patterns add up.
    ///
    /// # Errors
    /// Fails if the command needs paths, and there are none even then.
    pub(crate) fn fill(self, mut inputs: Inputs<'_>) -> anyhow::Result<()> {
        fn fill<T: From<String>>(given: &mut Vec<T>, default: Vec<String>) {
            if given.is_empty() {
                given.extend(default.into_iter().map(T::from));
            }
        }
        if let Some(project_file) = inputs.project_file.as_deref_mut() {
            project_file.clone_from(&self.file);
        }
        if let Some(repository) = inputs.repository.as_deref_mut() {
            repository.project_world.clone_from(&self.world);
        }
        if let Some(cluster) = inputs.cluster.as_deref_mut()
            && cluster.world.is_empty()
            && cluster.live.is_unnamed()
        {
            let has_world =
                !self.world.is_empty() && self.world.iter().all(|path| Path::new(path).exists());
            if inputs.cluster_is_optional && !has_world {
                return Ok(());
            } else if !inputs.needs_cluster {
                cluster.world = self.world;
            } else if has_world {
                let world = self.world.join(", ");
                print_diagnostic(&format!(
                    "note: reading the project's world, {world}; specify --context for a live cluster"
                ));
                cluster.world = self.world;
            } else {
                cluster.default_to_current_context();
            }
        }
        inputs.fill_time(self.now);
        if let Some(accepted_risks) = inputs.accepted_risks {
            *accepted_risks = self.accepted_risks;
        }
        if let Some(policies) = inputs.policies {
            fill(policies, self.policies);
        }
        if let Some(namespace) = inputs.namespace {
            *namespace = namespace.take().or(self.namespace);
        }
        if let Some(repository) = inputs.repository {
            fill(&mut repository.values, self.values);
            repository.release = repository.release.take().or(self.release);
            repository.require_rendered |= self.require_rendered;
            repository.project_excludes = (self.dir, self.exclude);
        }
        if let Some(paths) = inputs.paths {
            fill(paths, self.paths);
            ensure!(
                !paths.is_empty() || !inputs.needs_paths,
                "nothing to check, expected PATHS or a project file (.firebreak.yaml)"
            );
        }
        Ok(())
    }

    /// Reads only the exclude patterns of a project file.
    pub(super) fn read_excludes(file: &Path) -> anyhow::Result<Vec<String>> {
        Ok(Self::read(file, |key| key == "exclude")?.exclude)
    }

    /// Reads only the paths and the policies of a project file.
    pub(super) fn read_scope(file: &Path) -> anyhow::Result<ProjectScope> {
        let Self { paths, policies, .. } =
            Self::read(file, |key| ["paths", "policies"].contains(&key))?;
        Ok(ProjectScope { paths, policies })
    }

    /// Returns the policies that another revision of a project file names. There are none if it is invalid.
    pub(crate) fn policies_in_revision(file: &Path, text: &str) -> Vec<String> {
        let project = Self::whole(file.parent().unwrap_or(Path::new(".")));
        let documents = yaml::read(text, yaml::MAX_DOCUMENT_BYTES);
        let [Ok(document)] = documents.as_slice() else {
            return Vec::new();
        };
        project.resolve_all(&document.value["policies"]).unwrap_or_default()
    }

    /// Returns the project that checks all of a directory.
    fn whole(dir: &Path) -> Self {
        let mut project = Self { dir: dir.to_owned(), ..Self::default() };
        project.paths.push(project.resolve("."));
        project
    }

    fn read(file: &Path, is_wanted: fn(&str) -> bool) -> anyhow::Result<Self> {
        let name = file.display();
        let text = read_file(file).map_err(|error| anyhow!("{name}: {error}"))?;
        let documents = yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).into_iter();
        let documents: Result<Vec<Document>, _> = documents.collect();
        let documents = documents.map_err(|error| anyhow!("{name}:{error}"))?;
        let mut project = Self::whole(file.parent().unwrap_or(Path::new(".")));
        project.file = Some(file.to_owned());
        let (fields, positions) = match documents.as_slice() {
            [] => return Ok(project),
            [Document { value: Value::Object(fields), positions, .. }] => (fields, positions),
            _ => bail!("{name}: expected one map with the keys {}", KEYS.join(", ")),
        };
        let mut problems = Vec::new();
        for (key, value) in fields.iter().filter(|(key, _)| is_wanted(key)) {
            if let Err(problem) = project.set(key, value) {
                problems.push((positions.locate(key), format!("{key}: {problem}")));
            }
        }
        problems.sort();
        let lines = problems.iter().map(|(at, problem)| format!("\n  {name}:{at}: {problem}"));
        ensure!(problems.is_empty(), "invalid project file:{}", lines.collect::<Vec<_>>().concat());
        Ok(project)
    }

    fn set(&mut self, key: &str, value: &Value) -> Result<(), String> {
        let string = || {
            value.as_str().map(str::to_owned).ok_or_else(|| format!("{value}, expected a string"))
        };
        let boolean = || value.as_bool().ok_or_else(|| format!("{value}, expected true or false"));
        match key {
            _ if value.is_null() && KEYS.contains(&key) => {}
            "paths" if value.as_array().is_some_and(Vec::is_empty) => {
                return Err("empty list, expected at least one path".to_owned());
            }
            "paths" => self.paths = self.existing_paths(value)?,
            "world" => self.world = self.resolve_all(value)?,
            "policies" => self.policies = self.existing_paths(value)?,
            "values" => self.values = self.existing_paths(value)?,
            "exclude" => self.exclude = strings(value)?,
            "contexts" if value.as_array().is_some_and(Vec::is_empty) => {
                return Err("empty list, expected at least one context".to_owned());
            }
            "contexts" => self.contexts = strings(value)?,
            "acceptRisks" => self.accepted_risks = AcceptedRisk::read_all(value)?,
            "release" => self.release = Some(string()?),
            "namespace" => self.namespace = Some(string()?),
            "now" => {
                let expected = |_| format!("{value}, expected a time such as 2026-11-24T10:00:00Z");
                self.now = Some(string()?.parse().map_err(expected)?);
            }
            "requireWorld" => self.require_world = boolean()?,
            "requireRendered" => self.require_rendered = boolean()?,
            _ => {
                return Err(match nearest_key(key) {
                    Some(nearest) => format!("unknown key, did you mean {nearest}?"),
                    None => format!("unknown key, expected one of {}", KEYS.join(", ")),
                });
            }
        }
        Ok(())
    }

    /// Resolves paths that need not exist: a snapshot is often taken only in CI.
    fn resolve_all(&self, value: &Value) -> Result<Vec<String>, String> {
        Ok(strings(value)?.iter().map(|it| self.resolve(it)).collect())
    }

    fn existing_paths(&self, value: &Value) -> Result<Vec<String>, String> {
        let paths = self.resolve_all(value)?;
        match paths.iter().find(|it| !Path::new(it).exists()) {
            Some(path) => Err(format!("{path:?} does not exist, expected a file or directory")),
            None => Ok(paths),
        }
    }

    fn resolve(&self, path: &str) -> String {
        match normalize(&self.dir.join(path)).display().to_string() {
            path if path.is_empty() => ".".to_owned(),
            // `-` would mean standard input.
            path if path == "-" => "./-".to_owned(),
            path => path,
        }
    }
}

/// Returns the known key that `key` is or resembles.
fn nearest_key(key: &str) -> Option<&'static str> {
    let similarity = |known: &str| strsim::jaro_winkler(key, known);
    KEYS.into_iter()
        .max_by(|a, b| similarity(a).total_cmp(&similarity(b)))
        .filter(|known| similarity(known) > 0.8)
}

/// Reads a list of strings, or a single string.
fn strings(value: &Value) -> Result<Vec<String>, String> {
    let items = value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice);
    let string = |item: &Value| match item.as_str() {
        Some(text) if !text.trim().is_empty() => Ok(text.to_owned()),
        _ => Err(format!("{item}, expected a non-empty string or a list of them")),
    };
    items.iter().map(string).collect()
}
