//! Reads what Flux and Argo CD deploy from a repository, and how they change it on the way.
//!
//! A *deployer* is a Flux Kustomization or HelmRelease, or an Argo CD Application or ApplicationSet.
//! Each directory that one of them deploys is a [`Deployment`].

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde_json::{Map, Value};

use super::deployer_build::Build;
use super::flux_settings::{Data, Settings};
use super::flux_variables::Variables;
use super::kustomization::{self, Kustomization, directory, git_root, identity};
use super::recognize::{looks_like_chaos, looks_like_manifest};
use super::unrendered::{Inputs, Problem};
use super::walk::PathFilter;
use super::{application_set, argo, chart, flux};
use crate::base::object::Object;
use crate::base::selector_text::is_dns_label;
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::manifest::Manifest;

pub(super) const ARGO: &str = "argoproj.io";
pub(super) const RENDER_IT: &str = "render what the controller would apply before and after the change, and compare that with `firebreak check AFTER --base BEFORE`";

/// Annotation that firebreak gives to a deployer or setting in which it could not expand a variable.
pub(super) const UNKNOWN_VARIABLE: &str = "firebreak.dev/unknown-variable";

/// A directory of a repository. Both paths are canonical.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Source {
    pub(super) root: PathBuf,
    pub(super) dir: PathBuf,
}

/// The namespace that a deployer gives to objects.
#[derive(Debug, Clone, Default)]
pub(super) struct Target {
    pub(super) namespace: Option<String>,
    /// Whether it also replaces the one that an object names, as Flux's does.
    overrides: bool,
}

/// A directory, and what one deployer does with it.
pub(super) struct Deployment {
    pub(super) deployer: Manifest,
    pub(super) source: Source,
    pub(super) target: Target,
    /// The cluster that the deployer names.
    pub(super) destination: Option<String>,
    pub(super) build: Result<Build, Problem>,
    pub(super) variables: Option<Variables>,
    /// The ConfigMaps and Secrets that the deployer refers to.
    pub(super) settings: Vec<Data>,
    /// Labels and annotations that every object gets last.
    pub(super) common_metadata: Value,
    /// What is deployed from a directory without a kustomization or chart, relative to it.
    pub(super) entries: Vec<PathBuf>,
    /// The [`identity`] of each file that is deployed, wherever it is.
    pub(super) included: BTreeSet<PathBuf>,
}

/// The name of the cluster in which Argo CD runs.
pub(super) const IN_CLUSTER: &str = "in-cluster";

/// Returns the cluster that a deployer names.
pub(super) fn destination(deployer: &Value) -> Option<String> {
    let fields =
        ["/spec/destination/name", "/spec/destination/server", "/spec/kubeConfig/secretRef/name"];
    let named = fields
        .iter()
        .filter_map(|field| deployer.pointer(field)?.as_str())
        .find(|name| !name.is_empty())?;
    let name = if named.contains("kubernetes.default") {
        IN_CLUSTER
    } else {
        named.trim_start_matches("https://")
    };
    (!name.contains('{')).then(|| name.to_owned())
}

/// Returns the deployments that a deployer declares in this repository.
pub(super) fn declared(deployer: &Manifest, settings: &Settings<'_>) -> Vec<Deployment> {
    match deployer.object.reference().kind.as_str() {
        "Kustomization" => flux::kustomization(deployer, settings),
        "HelmRelease" => flux::release(deployer, settings),
        "ApplicationSet" => application_set::deployments(deployer),
        _ => argo::deployments(deployer, deployer.object.value()),
    }
}

impl Source {
    /// Resolves a path from the root of the deployer's repository, or else from the nearest directory
    /// above the deployer that has it. `.` exists in every repository, so it counts only if the
    /// deployer is known to mean this one.
    pub(super) fn resolve(
        path: &str,
        deployer: &Manifest,
        is_this_repository: bool,
    ) -> Option<Self> {
        let path = Path::new(path.trim_start_matches('/'));
        let file = identity(Path::new(&deployer.file));
        let root = git_root(directory(&file));
        if path.file_name().is_none() {
            let root = root.filter(|_| is_this_repository)?;
            return Some(Self { dir: root.clone(), root });
        }
        let above = file
            .ancestors()
            .skip(1)
            .take_while(|dir| root.as_ref().is_none_or(|root| dir.starts_with(root)));
        let base =
            root.as_deref().into_iter().chain(above).find(|base| base.join(path).is_dir())?;
        let dir = base.join(path).canonicalize().ok()?;
        let root = root.clone().unwrap_or_else(|| base.to_owned());
        dir.starts_with(&root).then_some(Self { root, dir })
    }

    /// Like [`Self::resolve`], for the directory that precedes the first placeholder of a path.
    pub(super) fn before(
        placeholder: &str,
        path: &str,
        deployer: &Manifest,
        is_this_repository: bool,
    ) -> Option<Self> {
        let known = match path.split_once(placeholder) {
            Some((start, _)) => start.rsplit_once('/').map_or(".", |(dir, _)| dir),
            None => path,
        };
        Self::resolve(known, deployer, is_this_repository)
    }

    /// Lists what is deployed without a kustomization: each manifest that `is_deployed` accepts, except
    /// that a directory with a kustomization stands for all that it holds.
    fn entries(&self, is_deployed: &dyn Fn(&Path) -> bool) -> Vec<PathBuf> {
        let entry = |file: &Path| {
            let parents = || file.ancestors().skip(1).take_while(|parent| *parent != self.dir);
            let base = parents().filter(|parent| kustomization::find_in(parent).is_some()).last();
            let is_manifest = || {
                !parents().any(|parent| chart::is_chart(&parent.join("Chart.yaml")))
                    && read_file(file).is_ok_and(|text| looks_like_manifest(&text))
            };
            is_deployed(file.strip_prefix(&self.dir).ok()?).then_some(())?;
            let entry = base.or_else(|| is_manifest().then_some(file))?;
            Some(Path::new(".").join(entry.strip_prefix(&self.dir).ok()?))
        };
        let files = PathFilter::everything().walk_with_hidden(&self.dir).files;
        let mut entries: Vec<PathBuf> = files.iter().filter_map(|file| entry(file)).collect();
        entries.dedup();
        entries
    }

    pub(super) fn is_chart(&self) -> bool {
        self.dir.join("Chart.yaml").is_file()
    }

    /// Returns the canonical path of a file or directory, if it exists inside the repository.
    pub(super) fn inside(&self, path: &Path) -> Option<PathBuf> {
        path.canonicalize().ok().filter(|path| path.starts_with(&self.root))
    }
}

impl Target {
    pub(super) fn new(namespace: &Value, overrides: bool) -> Self {
        // Anything else is a variable.
        let namespace = namespace.as_str().filter(|name| is_dns_label(name));
        Self { namespace: namespace.map(str::to_owned), overrides }
    }

    /// Moves an object into the namespace that it is deployed in.
    pub(super) fn place(&self, object: Object) -> Object {
        let own = &object.reference().namespace;
        let written = object.value()["metadata"]["namespace"].as_str();
        let is_replaced = self.overrides || written.is_none_or(str::is_empty);
        let Some(namespace) = &self.namespace else {
            return object;
        };
        if own.is_empty() || own == namespace || !is_replaced {
            return object;
        }
        let mut value = object.value().clone();
        if let Some(written) = value.pointer_mut("/metadata/namespace") {
            *written = namespace.as_str().into();
        }
        Object::new(value).map_or(object, |moved| moved.in_namespace(namespace))
    }
}

impl Deployment {
    /// `is_deployed` selects among the files of a directory that has no kustomization or chart.
    pub(super) fn new(
        deployer: &Manifest,
        source: Source,
        target: Target,
        build: Result<Build, Problem>,
        is_deployed: &dyn Fn(&Path) -> bool,
    ) -> Self {
        let chart_file = source.dir.join("Chart.yaml");
        let mut entries = Vec::new();
        let mut included = BTreeSet::new();
        if is_chart_build(&source, &build) {
            // A subchart may be behind a symbolic link.
            let templates = chart::Chart { file: &chart_file }.templates();
            included.extend(templates.iter().map(|file| identity(file)));
            included.insert(chart_file);
        } else if let Some(own) = kustomization::find_in(&source.dir) {
            included.extend(listed_files(&own));
        } else {
            entries = source.entries(is_deployed);
        }
        for path in entries.iter().map(|entry| source.dir.join(entry)) {
            let base = kustomization::find_in(&path);
            included.extend(base.map_or_else(|| vec![identity(&path)], |file| listed_files(&file)));
        }
        if let Ok(build) = &build {
            included.extend(build.components(&source).flat_map(|file| listed_files(&file)));
        }
        Self {
            deployer: deployer.clone(),
            source,
            target,
            build,
            destination: destination(deployer.object.value()),
            variables: None,
            settings: Vec::new(),
            common_metadata: Value::Null,
            entries,
            included,
        }
    }

    pub(super) fn is_of_chart(&self) -> bool {
        is_chart_build(&self.source, &self.build)
    }

    /// Whether any of its files, or the deployer itself, seems to hold chaos.
    pub(super) fn has_chaos(&self) -> bool {
        self.included.iter().any(|file| chart::has_chaos(file))
            || looks_like_chaos(&self.deployer.object.value().to_string())
    }

    pub(super) fn inputs(&self) -> Inputs {
        let Source { root, dir } = &self.source;
        let deployer = self.deployer.object.value();
        let mut inputs = Inputs::of([self.deployer.file.clone().into(), dir.clone()]);
        // The build may have failed before it knew which strings name values files or components.
        let mut pending = vec![&deployer["spec"]];
        while let Some(value) = pending.pop() {
            pending.extend(items(value).chain(value.as_object().into_iter().flat_map(Map::values)));
            let name = value.as_str().unwrap_or_default();
            let named = [argo::values_file(name, &self.source), root.join(name)];
            inputs.paths.extend(named.into_iter().filter(|file| file.is_file()));
        }
        let components = strings(&deployer["spec"]["components"]).map(|path| dir.join(path));
        let entries = self.entries.iter().map(|entry| dir.join(entry));
        let dirs = components.chain(entries).chain([dir.clone()]);
        let added = self.build.iter().flat_map(|build| build.components(&self.source));
        for file in dirs.filter_map(|dir| kustomization::find_in(&dir)).chain(added) {
            inputs.paths.extend(Inputs::of_tree(&Kustomization::read_with_bases(&file)).paths);
        }
        inputs.settings.insert(format!(
            "{deployer} {:?} {:?}",
            dir.strip_prefix(root),
            self.settings
        ));
        inputs
    }

    /// Gives up on chaos whose deployer has an unknown variable. Other objects get the best guess.
    pub(super) fn require_certain_variables(&mut self) {
        let deployer = &self.deployer.object;
        let spec = &deployer.value()["spec"];
        let places = ["path", "targetNamespace"].map(|key| spec[key].as_str().unwrap_or_default());
        let left = places.into_iter().find(|text| text.contains("${"));
        if let Some(variable) = deployer.annotation(UNKNOWN_VARIABLE).or(left)
            && self.has_chaos()
        {
            self.build = Err(Problem::new(
                format!("the variable {variable} in this deployer is unknown"),
                "set it in spec.postBuild.substitute of the Kustomization that deploys it",
            ));
        }
    }

    /// Applies what comes after kustomize or Helm: variables, common metadata and the namespace.
    pub(super) fn finish(
        &self,
        object: &Object,
        default_namespace: &str,
    ) -> Result<Object, Problem> {
        let mut value = object.value().clone();
        if let Some(variables) = &self.variables {
            variables.substitute(object, &mut value)?;
        }
        for key in ["labels", "annotations"] {
            if let Some(pairs) = self.common_metadata.get(key).filter(|pairs| pairs.is_object()) {
                json_patch::merge(&mut value, &serde_json::json!({"metadata": {key: pairs}}));
            }
        }
        let changed = Object::new(value).map_err(|error| Problem::new(error.problem, RENDER_IT))?;
        if object.reference().namespace.is_empty() {
            return Ok(changed);
        }
        Ok(self.target.place(changed.in_namespace(default_namespace)))
    }
}

fn is_chart_build(source: &Source, build: &Result<Build, Problem>) -> bool {
    match build {
        Ok(Build::Helm(_)) => source.is_chart(),
        Ok(Build::AsRead | Build::Kustomize(_)) => false,
        Err(_) => source.is_chart() && kustomization::find_in(&source.dir).is_none(),
    }
}

/// Returns the [`identity`] of a kustomization, and of the resources and bases that it includes.
pub(super) fn listed_files(file: &Path) -> Vec<PathBuf> {
    let tree = Kustomization::read_with_bases(file);
    let files = tree.iter().flat_map(|member| member.resources.iter().chain([&member.file]));
    files.map(|file| identity(file)).collect()
}

/// Fails if a map has a field that is not `known`, because that could change the objects.
pub(super) fn require_known(map: &Value, path: &str, known: &[&str]) -> Result<(), Problem> {
    let fields = map.as_object().into_iter().flatten();
    let mut unknown = fields.filter(|(key, value)| !known.contains(&key.as_str()) && is_set(value));
    unknown.next().map_or(Ok(()), |(key, _)| Err(not_applied(&format!("{path}.{key}"))))
}

pub(super) fn not_applied(field: &str) -> Problem {
    Problem::new(format!("firebreak does not apply {field}"), RENDER_IT)
}

pub(super) fn is_set(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(flag) => *flag,
        Value::Number(_) | Value::Object(_) => true,
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => !items.is_empty(),
    }
}

pub(super) fn items(list: &Value) -> impl Iterator<Item = &Value> {
    list.as_array().into_iter().flatten()
}

pub(super) fn strings(list: &Value) -> impl Iterator<Item = &str> {
    items(list).filter_map(Value::as_str)
}
