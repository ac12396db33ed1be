//! Reads which files a kustomization refers to. Only kustomize applies it.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use serde_json::Value;

use super::deployers::items;
use super::inflation::{Inflation, field};
use crate::base::source::normalize;
use crate::base::yaml;
use crate::cli::inputs::files::read_file;

const FILE_NAMES: [&str; 3] = ["kustomization.yaml", "kustomization.yml", "Kustomization"];
/// Fields that do not change the listed resources. kustomize ignores the case of field names.
const LIST_FIELDS: [&str; 5] = ["apiversion", "kind", "metadata", "resources", "bases"];
/// Fields that name no files.
const INLINE_FIELDS: [&str; 15] = [
    "apiversion",
    "buildmetadata",
    "commonannotations",
    "commonlabels",
    "generatoroptions",
    "images",
    "imagetags",
    "labels",
    "metadata",
    "nameprefix",
    "namespace",
    "namesuffix",
    "replicas",
    "sortoptions",
    "vars",
];

/// The references of a kustomization or a component.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "independent facts about a file")]
pub(crate) struct Kustomization {
    /// Path of the kustomization file.
    pub(crate) file: PathBuf,
    /// Files with complete objects.
    pub(crate) resources: Vec<PathBuf>,
    /// Kustomization files of the bases and components.
    pub(crate) bases: Vec<PathBuf>,
    /// Patches and configuration files, which look like objects but are not applied.
    pub(crate) patches: Vec<PathBuf>,
    /// The files from which it generates ConfigMaps and Secrets.
    pub(super) generator_files: Vec<PathBuf>,
    /// Whether kustomize may read files that are not in `local`.
    may_read_more: bool,
    pub(super) document: Value,
    /// Every local file and directory that it refers to.
    pub(super) local: Vec<PathBuf>,
    /// The canonical paths of the entries that are commented out.
    pub(super) commented_out: Vec<PathBuf>,
    /// Whether it inflates Helm charts.
    pub(super) has_charts: bool,
    pub(super) inflations: Vec<Inflation>,
    /// Whether it has a field by which Helm could be run on anything else, or with plugins.
    pub(super) has_other_inflation: bool,
    /// URLs that kustomize would download.
    pub(crate) remote: Vec<String>,
    /// Whether kustomize would do more than concatenate the resources.
    pub(crate) transforms: bool,
    /// Whether it is a component, which cannot be rendered on its own.
    pub(crate) is_component: bool,
    /// Reason why the references are incomplete.
    pub(crate) error: Option<String>,
}

/// Whether kustomize would take a file with this name for a kustomization.
pub(crate) fn has_reserved_name(path: &Path) -> bool {
    path.file_name().is_some_and(|name| FILE_NAMES.iter().any(|it| name == *it))
}

/// Whether a file is a kustomization. Flux's custom resource often has the same file name.
pub(crate) fn is_kustomization(path: &Path) -> bool {
    let is_flux = |text: String| {
        // This is asked many times of each file, and parsing is slow. An escape can spell any group.
        if !text.contains("fluxcd") && !text.contains('\\') {
            return false;
        }
        let documents = parse(&text).unwrap_or_default();
        let version = documents.first().and_then(|it| it.get("apiVersion")?.as_str());
        version.is_some_and(|it| it.contains("fluxcd.io/"))
    };
    has_reserved_name(path) && path.is_file() && !read_file(path).is_ok_and(is_flux)
}

/// Returns the kustomization file of a directory.
pub(crate) fn find_in(dir: &Path) -> Option<PathBuf> {
    let mut files = FILE_NAMES.iter().map(|it| dir.join(it));
    files.find(|it| is_kustomization(it))
}

/// Returns the directory of a file, which is never empty.
pub(crate) fn directory(file: &Path) -> &Path {
    let parent = file.parent().filter(|it| !it.as_os_str().is_empty());
    parent.unwrap_or(Path::new("."))
}

/// Returns a path that is equal for all spellings of a file's directory.
pub(crate) fn identity(file: &Path) -> PathBuf {
    let resolved = directory(file).canonicalize().ok().zip(file.file_name());
    resolved.map_or_else(|| file.to_owned(), |(dir, name)| dir.join(name))
}

/// Returns the root of the Git repository that holds a directory.
pub(super) fn git_root(dir: &Path) -> Option<PathBuf> {
    let dir = dir.canonicalize().ok()?;
    dir.ancestors().find(|dir| dir.join(".git").exists()).map(Path::to_owned)
}

impl Kustomization {
    /// Returns the references that lead out of the canonical directory `root`.
    pub(super) fn outside<'k>(&'k self, root: &'k Path) -> impl Iterator<Item = &'k PathBuf> {
        let is_outside =
            move |path: &&PathBuf| path.canonicalize().is_ok_and(|path| !path.starts_with(root));
        self.local.iter().filter(is_outside)
    }

    /// Whether the output of kustomize depends only on this file and on `local`.
    pub(super) fn has_known_inputs(&self) -> bool {
        let namesakes = FILE_NAMES.iter().filter(|name| self.file.with_file_name(name).exists());
        !self.may_read_more
            && self.remote.is_empty()
            && self.error.is_none()
            && namesakes.count() == 1
    }

    /// Reads a kustomization file.
    pub(crate) fn read(file: &Path) -> Self {
        let mut this = Self { file: file.to_owned(), ..Self::default() };
        let text = read_file(file);
        this.commented_out = text
            .iter()
            .flat_map(|text| text.lines())
            .filter_map(|line| commented_entry(line, file))
            .collect();
        match text.and_then(|text| parse(&text)) {
            Ok(documents) => {
                for (key, value) in documents.iter().filter_map(Value::as_object).flatten() {
                    this.add_field(&key.to_lowercase(), value);
                }
                for document in &documents {
                    this.add_inflations(document);
                }
                this.may_read_more |= documents.len() != 1;
                this.document = documents.into_iter().next().unwrap_or_default();
            }
            Err(error) => this.error = Some(format!("{}: {error}", file.display())),
        }
        this
    }

    /// Reads a kustomization file, followed by those that it includes, directly or not.
    pub(crate) fn read_with_bases(file: &Path) -> Vec<Self> {
        let mut all = Vec::new();
        let mut visited = BTreeSet::new();
        let mut pending = vec![file.to_owned()];
        while let Some(file) = pending.pop() {
            if visited.insert(identity(&file)) {
                let next = Self::read(&file);
                pending.extend(next.bases.iter().cloned());
                all.push(next);
            }
        }
        all
    }

    fn add_field(&mut self, key: &str, value: &Value) {
        self.transforms |= !LIST_FIELDS.contains(&key);
        let entries = value.as_array().into_iter().flatten().filter_map(Value::as_str);
        // kustomize takes a number for the name of a file.
        self.may_read_more |= items(value).any(|it| it.is_number() || it.is_boolean());
        match key {
            "helmcharts" | "helmchartinflationgenerator" => {
                self.has_charts = true;
                self.may_read_more = true;
            }
            "kind" => self.is_component = value == "Component",
            "resources" | "bases" | "components" => entries.for_each(|it| self.add_resource(it)),
            "patchesstrategicmerge" | "configurations" | "crds" => {
                entries.for_each(|it| self.add_patch(it));
            }
            "transformers" | "generators" | "validators" => {
                entries.for_each(|it| self.add_plugin(it));
                self.may_read_more = true;
            }
            "patches" | "patchesjson6902" | "replacements" | "openapi" | "configmapgenerator"
            | "secretgenerator" => {
                entries.for_each(|it| self.add_patch(it));
                self.add_nested("", value);
            }
            _ => self.may_read_more |= !INLINE_FIELDS.contains(&key),
        }
    }

    fn add_inflations(&mut self, document: &Value) {
        let others = ["generators", "helmChartInflationGenerator"].map(|key| field(document, key));
        self.has_other_inflation |= others.iter().any(|value| !value.is_null())
            || !field(field(document, "helmGlobals"), "configHome").is_null();
        for inflation in Inflation::all(directory(&self.file), document) {
            for file in inflation.values_files() {
                self.add_patch(file);
            }
            self.local.push(inflation.dir());
            self.inflations.push(inflation);
        }
    }

    /// Returns the local path of a reference, or records it as remote.
    fn resolve(&mut self, reference: &str) -> Option<PathBuf> {
        let host = reference.split('/').next().unwrap_or_default().to_lowercase();
        if host.contains([':', '@']) || host == "github.com" {
            self.remote.push(reference.to_owned());
            return None;
        }
        let path = directory(&self.file).join(reference);
        self.local.push(path.clone());
        // kustomize drops a name before `..`, even if that is a symlink.
        let mut steps = reference.split('/').skip_while(|step| ["", ".", ".."].contains(step));
        self.may_read_more |= steps.any(|step| step == "..") || reference.starts_with('/');
        // `..` after a symlink cannot be removed.
        let short = normalize(&path);
        Some(if short.canonicalize().ok() == path.canonicalize().ok() { short } else { path })
    }

    fn add_resource(&mut self, reference: &str) {
        let Some(path) = self.resolve(reference) else {
            return;
        };
        if path.is_file() {
            self.resources.push(path);
        } else if let Some(base) = find_in(&path) {
            self.bases.push(base);
        } else {
            let file = self.file.display();
            self.error =
                Some(format!("{reference:?} in {file} is neither a file nor a kustomization"));
        }
    }

    fn add_patch(&mut self, reference: &str) {
        if is_inline(reference) {
            self.may_read_more |= directory(&self.file).join(reference).exists();
        } else if let Some(path) = self.resolve(reference) {
            self.patches.push(path);
        }
    }

    /// Adds the configuration of a built-in transformer or generator, and the files that it names.
    fn add_plugin(&mut self, reference: &str) {
        let mut texts = Vec::new();
        if is_inline(reference) {
            texts.push(reference.to_owned());
        } else if let Some(path) = self.resolve(reference) {
            let mut files = vec![path.clone()];
            if let Some(base) = find_in(&path) {
                let nested = Self::read(&base);
                files = nested.resources;
                self.bases.push(base);
            }
            texts.extend(files.iter().filter_map(|it| read_file(it).ok()));
            self.patches.extend(files);
        }
        for document in texts.iter().flat_map(|it| parse(it).unwrap_or_default()) {
            self.add_nested("", &document);
        }
    }

    /// Adds the files that are named anywhere in the value of `key`.
    fn add_nested(&mut self, key: &str, value: &Value) {
        match (key, value) {
            (_, Value::Array(items)) => items.iter().for_each(|it| self.add_nested(key, it)),
            // These hold paths of fields, not of files.
            ("fieldspecs" | "target" | "targets" | "source", _) => {}
            (_, Value::Object(fields)) => {
                for (key, value) in fields {
                    // Go also folds some other letters to those of ASCII.
                    self.may_read_more |= !key.is_ascii();
                    self.add_nested(&key.to_lowercase(), value);
                }
            }
            ("path" | "paths" | "targetfilepath", Value::String(path)) => self.add_patch(path),
            // The content of a generated ConfigMap may be a manifest, so it is not a patch.
            ("files" | "envs" | "env", Value::String(source)) => {
                let file = self.resolve(source.split_once('=').map_or(source, |(_, path)| path));
                self.generator_files.extend(file);
                self.may_read_more |= key != "files" && source.contains('=');
            }
            ("path" | "files" | "envs" | "env", _) => self.may_read_more = true,
            _ => {}
        }
    }
}

/// Returns the file or directory that a line such as `# - chaos.yaml` names.
fn commented_entry(line: &str, file: &Path) -> Option<PathBuf> {
    let entry =
        line.trim_start().strip_prefix('#')?.trim_start_matches(['#', ' ']).strip_prefix('-')?;
    let mut words = entry.split_whitespace();
    let name = words.next()?.trim_matches(['"', '\'']);
    words.next().is_none_or(|word| word.starts_with('#')).then_some(())?;
    directory(file).join(name).canonicalize().ok().filter(|path| !identity(file).starts_with(path))
}

/// Whether an entry is YAML or JSON instead of a path.
fn is_inline(entry: &str) -> bool {
    entry.contains('\n') || entry.starts_with(['{', '['])
}

pub(super) fn parse(text: &str) -> Result<Vec<Value>, String> {
    let documents = yaml::read_with_duplicates(text, yaml::MAX_DOCUMENT_BYTES);
    let values = documents.map(|it| it.map(|it| it.document.value).map_err(|it| it.to_string()));
    values.collect()
}
