//! The options of Argo CD's Applications.

use std::path::{Path, PathBuf};

use serde_json::{Map, Value, json};

use super::deployer_build::{Build, Edits, Release};
use super::deployers::{
    Deployment, Source, Target, is_set, items, not_applied, require_known, strings,
};
use super::kustomization::{self, directory, git_root};
use super::unrendered::Problem;
use crate::base::glob::Syntax;
use crate::base::yaml;
use crate::cli::inputs::files::{find_by_extension, read_file};
use crate::cli::inputs::manifest::Manifest;
use crate::gate::argo_sources;
use crate::model::inventory::ValuesLayer;

const SOURCE_FIELDS: [&str; 8] =
    ["directory", "helm", "kustomize", "name", "path", "ref", "repoURL", "targetRevision"];

/// Options that mean the same in a kustomization.
const COPIED_FIELDS: [&str; 4] = ["commonAnnotations", "namePrefix", "nameSuffix", "patches"];

const KUSTOMIZE_FIELDS: [&str; 11] = [
    "commonLabels",
    "components",
    "forceCommonAnnotations",
    "forceCommonLabels",
    "ignoreMissingComponents",
    "images",
    "labelIncludeTemplates",
    "labelWithoutSelector",
    "namespace",
    "replicas",
    "version",
];

const HELM_FIELDS: [&str; 14] = [
    "apiVersions",
    "ignoreMissingValueFiles",
    "kubeVersion",
    "namespace",
    "parameters",
    "passCredentials",
    "releaseName",
    "skipCrds",
    "skipSchemaValidation",
    "skipTests",
    "valueFiles",
    "values",
    "valuesObject",
    "version",
];

/// Returns the deployments of an Application, which `deployer` is or generates.
pub(super) fn deployments(deployer: &Manifest, application: &Value) -> Vec<Deployment> {
    let sources = argo_sources(&application["spec"]).into_iter();
    sources.filter_map(|source| deployment(deployer, application, source)).collect()
}

pub(super) fn deployment(
    deployer: &Manifest,
    application: &Value,
    written: &Value,
) -> Option<Deployment> {
    if is_other_repository(deployer, &written["repoURL"]) {
        return None;
    }
    let is_here = is_this_repository(deployer, &written["repoURL"]);
    let source = Source::resolve(written["path"].as_str()?, deployer, is_here)?;
    let name = application["metadata"]["name"].as_str().unwrap_or_default();
    let options = with_overrides(written, &source.dir, name);
    let target = match options.pointer("/kustomize/namespace") {
        Some(namespace) => Target::new(namespace, true),
        None => Target::new(&application["spec"]["destination"]["namespace"], false),
    };
    let build = build(&options, &source, name);
    let is_deployed = file_filter(&options["directory"]);
    let mut deployment = Deployment::new(deployer, source, target, build, &is_deployed);
    deployment.destination = super::deployers::destination(application);
    let dir = &deployment.source.dir;
    if !deployment.source.is_chart() && kustomization::find_in(dir).is_none() {
        let mut programs = find_by_extension(dir, &["jsonnet"]).files;
        programs.retain(|file| file.strip_prefix(dir).is_ok_and(&is_deployed));
        if let Some(program) = programs.first().and_then(|file| file.file_name()) {
            deployment.build = Err(not_applied(&program.to_string_lossy()));
        }
        deployment.included.extend(programs);
    }
    Some(deployment)
}

/// Returns whether Argo CD reads a file, by its path in a directory with these options.
fn file_filter(options: &Value) -> impl Fn(&Path) -> bool + use<> {
    let patterns = |key: &str| -> Vec<String> {
        let list = options[key].as_str().unwrap_or_default().trim_matches(['{', '}']);
        list.split_terminator(',')
            .map(|pattern| pattern.trim().trim_start_matches("./").to_owned())
            .collect()
    };
    let included = patterns("include");
    let excluded = patterns("exclude");
    let recurses = options["recurse"] == true;
    // Braces within a pattern are not understood, so everything counts as included.
    let includes_all = options["include"]
        .as_str()
        .is_none_or(|list| list.trim_matches(['{', '}']).contains(['{', '}', '[']));
    move |file| {
        let matches = |patterns: &[String]| {
            patterns.iter().any(|pattern| Syntax::Shell.matches(pattern, &file.to_string_lossy()))
        };
        (recurses || file.components().count() == 1)
            && (includes_all || included.is_empty() || matches(&included))
            && !matches(&excluded)
    }
}

/// Returns the name and the owner in the URL of a repository.
fn name_and_owner(url: &str) -> Vec<String> {
    let url = url.trim().trim_end_matches('/').trim_end_matches(".git").to_lowercase();
    url.rsplit(['/', ':']).take(2).map(str::to_owned).collect()
}

fn remotes(deployer: &Manifest) -> Vec<String> {
    let root = git_root(directory(Path::new(&deployer.file)));
    let config = root.map(|root| super::git::config_of(&root)).unwrap_or_default();
    config
        .lines()
        .filter_map(|line| line.trim().strip_prefix("url = "))
        .map(str::to_owned)
        .collect()
}

/// Whether a URL has the owner and name of a remote of the deployer's repository.
pub(super) fn is_this_repository(deployer: &Manifest, url: &Value) -> bool {
    url.as_str().is_some_and(|url| {
        remotes(deployer).iter().any(|remote| name_and_owner(remote) == name_and_owner(url))
    })
}

/// Whether a URL is known to name another repository. A fork has another owner, so only the name counts.
pub(super) fn is_other_repository(deployer: &Manifest, url: &Value) -> bool {
    let Some(url) = url.as_str().filter(|url| url.contains(':') && !url.contains(['$', '{', '<']))
    else {
        return false;
    };
    let mut remotes = remotes(deployer);
    remotes.retain(|remote| remote.contains(':'));
    !remotes.is_empty()
        && remotes
            .iter()
            .all(|remote| name_and_owner(remote).first() != name_and_owner(url).first())
}

/// Returns the place of a values file. `$name/` stands for the root of another source, which is taken to be this repository.
pub(super) fn values_file(path: &str, source: &Source) -> PathBuf {
    let in_source = path.strip_prefix('$').and_then(|rest| Some(rest.split_once('/')?.1));
    let from_root = in_source.or(path.strip_prefix('/'));
    from_root.map_or_else(|| source.dir.join(path), |path| source.root.join(path))
}

/// Merges the override files of a directory into a source, as Argo CD does.
fn with_overrides(source: &Value, dir: &Path, application: &str) -> Value {
    let mut merged = source.clone();
    for name in [".argocd-source.yaml".to_owned(), format!(".argocd-source-{application}.yaml")] {
        let text = read_file(&dir.join(name)).unwrap_or_default();
        for document in yaml::read(&text, yaml::MAX_DOCUMENT_BYTES).into_iter().flatten() {
            json_patch::merge(&mut merged, &document.value);
        }
    }
    merged
}

fn build(options: &Value, source: &Source, application: &str) -> Result<Build, Problem> {
    require_known(options, "source", &SOURCE_FIELDS)?;
    let files = &options["directory"];
    if files["jsonnet"].as_object().is_some_and(|jsonnet| !jsonnet.is_empty()) {
        return Err(not_applied("source.directory.jsonnet"));
    }
    require_known(files, "source.directory", &["exclude", "include", "jsonnet", "recurse"])?;

    // Unless the Application names a tool, a kustomization wins over a chart.
    let prefers_helm = is_set(&options["helm"]) || kustomization::find_in(&source.dir).is_none();
    if source.is_chart() && prefers_helm && !is_set(&options["kustomize"]) && !is_set(files) {
        return helm_build(&options["helm"], source, application).map(Build::Helm);
    }
    if kustomization::find_in(&source.dir).is_none() {
        return Ok(Build::AsRead);
    }
    kustomize_build(&options["kustomize"], source)
}

fn kustomize_build(options: &Value, source: &Source) -> Result<Build, Problem> {
    require_known(options, "source.kustomize", &[&COPIED_FIELDS[..], &KUSTOMIZE_FIELDS].concat())?;
    let labels = &options["commonLabels"];
    let labels = is_set(labels).then(|| {
        json!([{"pairs": labels, "includeSelectors": options["labelWithoutSelector"] != true,
            "includeTemplates": options["labelIncludeTemplates"] == true}])
    });
    let replicas = items(&options["replicas"]).map(|entry| {
        let written = entry["count"].as_str().and_then(|count| count.parse::<u32>().ok());
        json!({"name": entry["name"], "count": written.map_or_else(|| entry["count"].clone(), Value::from)})
    });
    let converted = [
        ("images", strings(&options["images"]).map(image).collect()),
        ("labels", labels.unwrap_or_default()),
        ("replicas", replicas.collect()),
    ];
    let mut fields: Map<String, Value> = COPIED_FIELDS
        .map(|key| (key, options[key].clone()))
        .into_iter()
        .chain(converted)
        .filter(|(_, value)| is_set(value))
        .map(|(key, value)| (key.to_owned(), value))
        .collect();
    Edits::add_components(&mut fields, options, source);
    if fields.is_empty() {
        return Ok(Build::AsRead);
    }
    if is_set(&options["namespace"]) {
        fields.insert("namespace".to_owned(), options["namespace"].clone());
    }
    Ok(Build::Kustomize(Edits { fields }))
}

/// Converts an argument of `kustomize edit set image`: `[name=]image[:tag][@digest]`.
fn image(argument: &str) -> Value {
    let (old, new) =
        argument.split_once('=').map_or((None, argument), |(old, new)| (Some(old), new));
    let (new, digest) = new.split_once('@').unwrap_or((new, ""));
    let (new, tag) =
        new.rsplit_once(':').filter(|(_, tag)| !tag.contains('/')).unwrap_or((new, ""));
    json!({"name": old.unwrap_or(new), "newName": new, "newTag": tag, "digest": digest})
}

fn helm_build(options: &Value, source: &Source, application: &str) -> Result<Release, Problem> {
    require_known(options, "source.helm", &HELM_FIELDS)?;
    let name = options["releaseName"].as_str().unwrap_or(application).to_owned();
    let mut release = Release { name, ..Release::default() };
    let find_file = |path: &str| {
        let is_optional =
            !path.contains(['$', ':', '*']) && options["ignoreMissingValueFiles"] == true;
        (source.inside(&values_file(path, source)), is_optional)
    };
    release.add_values(&ValuesLayer::of_argo(options), &find_file, &[])?;
    for (field, flag) in [("namespace", "--namespace"), ("kubeVersion", "--kube-version")] {
        let value = options[field].as_str().filter(|value| !value.is_empty());
        release.flags.extend(value.map(|value| format!("{flag}={value}")));
    }
    let versions = strings(&options["apiVersions"]);
    release.flags.extend(versions.map(|version| format!("--api-versions={version}")));
    for (field, flag) in
        [("skipTests", "--skip-tests"), ("skipSchemaValidation", "--skip-schema-validation")]
    {
        release.flags.extend((options[field] == true).then(|| flag.to_owned()));
    }
    Ok(release)
}
