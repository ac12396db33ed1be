//! Expands ApplicationSets whose generators need nothing but the repository: `list`, `git`, and a
//! `matrix` of those.

use std::collections::BTreeMap;
use std::path::Path;

use ignore::WalkBuilder;
use serde_json::Value;

use super::argo;
use super::deployers::{Deployment, RENDER_IT, Source, Target, is_set, items, not_applied};
use super::kustomization::{directory, git_root};
use super::unrendered::Problem;
use crate::base::glob::Syntax;
use crate::base::yaml;
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::manifest::Manifest;
use crate::gate::argo_sources;

/// The parameters of one Application, by their path, such as `path.basename`.
type Parameters = BTreeMap<String, String>;

/// Maximum number of Applications that a matrix generates.
const MAX_APPLICATIONS: usize = 1_000;

pub(super) fn deployments(set: &Manifest) -> Vec<Deployment> {
    let spec = &set.object.value()["spec"];
    let mut all = Vec::new();
    for generator in items(&spec["generators"]) {
        let is_overridden = generator
            .as_object()
            .into_iter()
            .flatten()
            .any(|(_, options)| options["template"].get("spec").is_some());
        let patch = match (is_set(&spec["templatePatch"]), is_overridden) {
            (true, _) => Some("spec.templatePatch"),
            (false, true) => Some("the template of a generator"),
            (false, false) => None,
        };
        for parameters in generate(generator, set) {
            let mut application = spec["template"].clone();
            fill(&mut application, &parameters);
            // Only a chart's release is named after it.
            if application.pointer("/metadata/name").and_then(placeholder).is_some() {
                application["metadata"]["name"] = set.object.reference().name.as_str().into();
            }
            let sources = argo_sources(&application["spec"]).into_iter();
            all.extend(sources.filter_map(|source| deployment(set, &application, source, patch)));
        }
    }
    all
}

/// Returns the deployment of one source. If placeholders are left in its options, it stands for
/// the directory that precedes the first placeholder of the path, and cannot be rendered.
fn deployment(
    set: &Manifest,
    application: &Value,
    source: &Value,
    patch: Option<&str>,
) -> Option<Deployment> {
    let options = ["helm", "kustomize", "plugin"].map(|key| &source[key]);
    let path = source["path"].as_str()?;
    let unknown = options.iter().find_map(|options| placeholder(options)).or_else(|| {
        placeholder(&source["path"]).filter(|_| options.iter().any(|options| is_set(options)))
    });
    let problem = match (patch, unknown) {
        (Some(field), _) => not_applied(field),
        (None, Some(text)) => Problem::new(format!("the value of {text} is unknown"), RENDER_IT),
        (None, None) => return argo::deployment(set, application, source),
    };
    let is_here = argo::is_this_repository(set, &source["repoURL"]);
    let source = Source::before("{{", path, set, is_here)?;
    let target = Target::new(&application["spec"]["destination"]["namespace"], false);
    Some(Deployment::new(set, source, target, Err(problem), &|_| true))
}

/// Returns the first placeholder in a value.
fn placeholder(value: &Value) -> Option<String> {
    let text = value.to_string();
    let (_, rest) = text.split_once("{{")?;
    Some(format!("{{{{{}}}}}", rest.split_once("}}")?.0))
}

/// Replaces each `{{name}}` or `{{ .name }}` that has a parameter.
fn fill(value: &mut Value, parameters: &Parameters) {
    match value {
        Value::String(text) => {
            let mut parts = text.split("{{");
            let mut filled = parts.next().unwrap_or_default().to_owned();
            for part in parts {
                let known = part.split_once("}}").and_then(|(name, rest)| {
                    Some([parameters.get(name.trim().trim_start_matches('.'))?.as_str(), rest])
                });
                filled.extend(known.unwrap_or(["{{", part]));
            }
            *text = filled;
        }
        Value::Array(items) => {
            for item in items {
                fill(item, parameters);
            }
        }
        Value::Object(fields) => {
            for field in fields.values_mut() {
                fill(field, parameters);
            }
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

/// Returns the parameters of each Application. A generator that needs more than the repository
/// gives one Application without parameters.
fn generate(generator: &Value, set: &Manifest) -> Vec<Parameters> {
    let list = &generator["list"];
    if list["elements"].is_array() && !is_set(&list["elementsYaml"]) {
        return items(&list["elements"]).map(flatten).collect();
    }
    if let Some([first, second]) = generator["matrix"]["generators"].as_array().map(Vec::as_slice) {
        let combine = |outer: Parameters| {
            let mut second = second.clone();
            fill(&mut second, &outer);
            let inner = generate(&second, set).into_iter();
            inner.map(move |inner| inner.into_iter().chain(outer.clone()).collect())
        };
        let all: Vec<Parameters> =
            generate(first, set).into_iter().flat_map(combine).take(MAX_APPLICATIONS + 1).collect();
        if all.len() <= MAX_APPLICATIONS {
            return all;
        }
    }
    let root = git_root(directory(Path::new(&set.file)));
    let found = root.map(|root| from_git(&generator["git"], &root)).unwrap_or_default();
    if found.is_empty() { vec![Parameters::new()] } else { found }
}

fn from_git(generator: &Value, root: &Path) -> Vec<Parameters> {
    let wants_files = is_set(&generator["files"]);
    let patterns = &generator[if wants_files { "files" } else { "directories" }];
    let compile = |is_exclusion: bool| -> Vec<String> {
        let entries = items(patterns).filter(|entry| (entry["exclude"] == true) == is_exclusion);
        entries
            .filter_map(|entry| Some(entry["path"].as_str()?.trim_start_matches("./").to_owned()))
            .collect()
    };
    let syntax = if wants_files { Syntax::Shell } else { Syntax::Path };
    let included = compile(false);
    let excluded = compile(true);
    if included.is_empty() || is_set(&generator["pathParamPrefix"]) {
        return Vec::new();
    }
    let mut all = Vec::new();
    for entry in WalkBuilder::new(root).sort_by_file_path(Path::cmp).build().flatten() {
        let path = entry.path().strip_prefix(root).unwrap_or(entry.path());
        let matches = |patterns: &[String]| {
            patterns.iter().any(|pattern| syntax.matches(pattern, &path.to_string_lossy()))
        };
        if entry.path().is_file() != wants_files || !matches(&included) || matches(&excluded) {
            continue;
        }
        if wants_files {
            all.extend(from_file(entry.path(), path));
        } else {
            all.push(path_parameters(path));
        }
    }
    for parameters in &mut all {
        let mut values = serde_json::json!({"values": generator["values"]});
        fill(&mut values, parameters);
        parameters.extend(flatten(&values));
    }
    all
}

fn from_file(file: &Path, relative: &Path) -> Vec<Parameters> {
    let text = read_file(file).unwrap_or_default();
    let document = yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).into_iter().flatten().next();
    let content = document.map(|document| document.value).unwrap_or_default();
    let entries = content.as_array().map_or(std::slice::from_ref(&content), Vec::as_slice);
    let mut own = path_parameters(directory(relative));
    let name = relative.file_name().unwrap_or_default().to_string_lossy();
    own.insert("path.filename".to_owned(), name.into_owned());
    entries.iter().map(|entry| flatten(entry).into_iter().chain(own.clone()).collect()).collect()
}

fn path_parameters(dir: &Path) -> Parameters {
    let path = dir.to_string_lossy().into_owned();
    let name = dir.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let is_foreign = |letter: char| !letter.is_ascii_alphanumeric() && letter != '.';
    let normalized = name.to_lowercase().replace(is_foreign, "-");
    let segments = path.split('/').enumerate().flat_map(|(index, segment)| {
        [format!("path[{index}]"), format!("index .path.segments {index}")]
            .map(|key| (key, segment.to_owned()))
    });
    let named = [
        ("path", path.clone()),
        ("path.path", path.clone()),
        ("path.basename", name),
        ("path.basenameNormalized", normalized),
    ];
    named.into_iter().map(|(key, value)| (key.to_owned(), value)).chain(segments).collect()
}

/// Returns the scalars of nested maps, by their path.
fn flatten(map: &Value) -> Parameters {
    let mut flat = Parameters::new();
    for (key, value) in map.as_object().into_iter().flatten() {
        match value {
            Value::Object(_) => {
                let nested = flatten(value).into_iter();
                flat.extend(nested.map(|(path, text)| (format!("{key}.{path}"), text)));
            }
            Value::String(text) => drop(flat.insert(key.clone(), text.clone())),
            Value::Bool(_) | Value::Number(_) => drop(flat.insert(key.clone(), value.to_string())),
            Value::Null | Value::Array(_) => {}
        }
    }
    flat
}
