//! The project file, `.firebreak.yaml`: default arguments for a repository. Each command takes its
//! inputs from its flags, then from this file, and then, if it needs a cluster, from the current context.

use std::path::{Path, PathBuf};

use anyhow::{anyhow, bail, ensure};
use jiff::Timestamp;
use serde_json::Value;

use super::InputArgs;
use super::cluster::ClusterArgs;
use super::files::read_file;
use super::live::LiveClusterArgs;
use super::project_lookup::ProjectArgs;
use super::repository::RepositoryArgs;
use crate::api::policy::edition::Edition;
use crate::base::source::normalize;
use crate::base::yaml::{self, Document};
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::risk::AcceptedRisk;

const KEYS: [&str; 14] = [
    "edition",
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
    "relaxedBecause",
];

/// Settings of a project. Paths are relative to the working directory.
#[derive(Debug, Clone, Default)]
pub(crate) struct Project {
    pub(crate) file: Option<PathBuf>,
    /// Directory that the exclude patterns are relative to.
    pub(crate) dir: PathBuf,
    /// The valid keys of its file, as they are written.
    pub(crate) written: serde_json::Map<String, Value>,
    /// Why the change that sets this allows more.
    pub(crate) relaxed_because: Option<String>,
    pub(crate) paths: Vec<String>,
    pub(crate) world: Vec<String>,
    pub(crate) policies: Vec<String>,
    pub(crate) exclude: Vec<String>,
    values: Vec<String>,
    release: Option<String>,
    namespace: Option<String>,
    now: Option<Timestamp>,
    require_rendered: bool,
    /// The kubeconfig contexts of the fleet.
    pub(super) contexts: Vec<String>,
    accepted_risks: Vec<AcceptedRisk>,
    /// Whether it is from another revision, whose paths need not exist in the working tree.
    is_of_revision: bool,
}

/// The arguments of a command that the project file can supply.
#[derive(Default)]
pub(crate) struct Inputs<'a> {
    pub(crate) paths: Option<&'a mut Vec<String>>,
    pub(crate) policies: Option<&'a mut Vec<String>>,
    /// Receives the path of the project file, for a command that also reads it in other revisions.
    pub(crate) project_file: Option<&'a mut Option<PathBuf>>,
    /// Receives all settings of the project.
    pub(crate) project: Option<&'a mut Project>,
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
        self.fill_unconditional(&mut inputs);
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

    /// Supplies what a command gets even if it ignores the project's world.
    fn fill_unconditional(&self, inputs: &mut Inputs<'_>) {
        if let Some(project_file) = inputs.project_file.as_deref_mut() {
            project_file.clone_from(&self.file);
        }
        if let Some(project) = inputs.project.as_deref_mut() {
            project.clone_from(self);
        }
        if let Some(repository) = inputs.repository.as_deref_mut() {
            repository.project_world.clone_from(&self.world);
        }
    }

    /// Reads the text that a project file has in another revision, without its invalid keys.
    pub(crate) fn of_revision(file: &Path, text: &str) -> Self {
        let mut project = Self::whole(file.parent().unwrap_or(Path::new(".")));
        project.file = Some(file.to_owned());
        project.is_of_revision = true;
        let documents = yaml::read(text, yaml::MAX_DOCUMENT_BYTES);
        if let [Ok(Document { value: Value::Object(fields), .. })] = documents.as_slice() {
            for (key, value) in fields {
                if project.set(key, value).is_ok() {
                    project.written.insert(key.clone(), value.clone());
                }
            }
        }
        project
    }

    /// Returns the project that checks all of a directory.
    pub(super) fn whole(dir: &Path) -> Self {
        let mut project = Self { dir: dir.to_owned(), ..Self::default() };
        project.paths.push(project.resolve("."));
        project
    }

    pub(super) fn read(file: &Path) -> anyhow::Result<Self> {
        let text = read_file(file).map_err(|error| anyhow!("{}: {error}", file.display()))?;
        Self::parse(file, &text, |_| true)
    }

    /// Parses the wanted keys in the text of a project file.
    pub(super) fn parse(
        file: &Path,
        text: &str,
        is_wanted: fn(&str) -> bool,
    ) -> anyhow::Result<Self> {
        let name = file.display();
        let documents = yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter();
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
            project.written.insert(key.clone(), value.clone());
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
            // There is one edition, so the key only says what the file was written for.
            "edition" => {
                string().unwrap_or_else(|_| value.to_string()).parse::<Edition>()?;
            }
            "relaxedBecause" => {
                self.relaxed_because = Some(string()?).filter(|reason| !reason.trim().is_empty());
            }
            "release" => self.release = Some(string()?),
            "namespace" => self.namespace = Some(string()?),
            "now" => {
                let expected = |_| format!("{value}, expected a time such as 2026-11-24T10:00:00Z");
                self.now = Some(string()?.parse().map_err(expected)?);
            }
            // Chaos whose pods are unknown always fails.
            "requireWorld" => {
                boolean()?;
            }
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
        match paths.iter().find(|path| !self.is_of_revision && !Path::new(path).exists()) {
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
pub(super) fn nearest_key(key: &str) -> Option<&'static str> {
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
