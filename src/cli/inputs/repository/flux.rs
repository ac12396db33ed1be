//! The options of Flux's Kustomizations and HelmReleases.

use std::path::Path;

use serde_json::{Map, Value};

use super::argo::{is_other_repository, is_this_repository};
use super::deployer_build::{Build, Edits, Release};
use super::deployers::{Deployment, Source, Target, is_set, require_known};
use super::flux_settings::{Data, Settings, values_texts};
use super::flux_variables::Variables;
use super::unrendered::Problem;
use super::walk::SourceIgnore;
use crate::cli::inputs::files::has_extension;
use crate::cli::inputs::manifest::Manifest;
use crate::model::inventory::{ValuesLayer, flux_release_name};

/// Fields that Flux copies into the kustomization.
const KUSTOMIZE_FIELDS: [&str; 4] = ["images", "namePrefix", "nameSuffix", "patches"];

/// The other fields of a Kustomization that are applied, or that change no object.
const KUSTOMIZATION_FIELDS: [&str; 24] = [
    "buildMetadata",
    "commonMetadata",
    "components",
    "decryption",
    "deletionPolicy",
    "dependsOn",
    "force",
    "healthCheckExprs",
    "healthChecks",
    "ignore",
    "ignoreMissingComponents",
    "interval",
    "kubeConfig",
    "path",
    "postBuild",
    "prune",
    "retryInterval",
    "serviceAccountName",
    "sourceRef",
    "suspend",
    "targetNamespace",
    "timeout",
    "validation",
    "wait",
];

/// The fields of a HelmRelease that are applied, or that change no object.
const RELEASE_FIELDS: [&str; 24] = [
    "chart",
    "chartRef",
    "commonMetadata",
    "dependsOn",
    "driftDetection",
    "healthCheckExprs",
    "install",
    "interval",
    "kubeConfig",
    "maxHistory",
    "persistentClient",
    "releaseName",
    "rollback",
    "serviceAccountName",
    "storageNamespace",
    "suspend",
    "targetNamespace",
    "test",
    "timeout",
    "uninstall",
    "upgrade",
    "values",
    "valuesFrom",
    "waitStrategy",
];

/// Returns a deployment for each set of variables that a Kustomization may have.
pub(super) fn kustomization(deployer: &Manifest, settings: &Settings<'_>) -> Vec<Deployment> {
    let spec = &deployer.object.value()["spec"];
    let path = spec["path"].as_str().unwrap_or_default();
    if is_other_source(&spec["sourceRef"], deployer, settings) {
        return Vec::new();
    }
    let is_here = is_own_source(&spec["sourceRef"], deployer, settings);
    let Some(source) = Source::before("${", path, deployer, is_here) else {
        return Vec::new();
    };
    let target = Target::new(&spec["targetNamespace"], true);
    let sources = settings.find(deployer, &spec["sourceRef"]);
    let patterns = sources.first().and_then(|found| found.value()["spec"]["ignore"].as_str());
    let ignored = SourceIgnore::in_repository(&source.root).with_patterns(patterns.unwrap_or(""));
    let is_yaml = |file: &Path| {
        has_extension(file, &["yaml", "yml"]) && !ignored.matches(&source.dir.join(file))
    };
    let deployment = |data: Vec<Data>| {
        let build = kustomize_build(spec, &source, &target);
        Deployment {
            variables: Variables::of(&deployer.object, data.clone()),
            settings: data,
            common_metadata: spec["commonMetadata"].clone(),
            ..Deployment::new(deployer, source.clone(), target.clone(), build, &is_yaml)
        }
    };
    let mut all: Vec<_> = settings.combinations(deployer).into_iter().map(deployment).collect();
    // A path with a variable could mean any part of the directory, which matters only for chaos.
    all.retain(|deployment| !path.contains("${") || deployment.has_chaos());
    all
}

/// Whether a source is this repository: by its URL, or by the name that `flux bootstrap` gives it.
fn is_own_source(source: &Value, deployer: &Manifest, settings: &Settings<'_>) -> bool {
    let mut found = settings.find(deployer, source).into_iter();
    source["kind"] == "GitRepository" && source["name"] == "flux-system"
        || found.any(|object| is_this_repository(deployer, &object.value()["spec"]["url"]))
}

fn is_other_source(source: &Value, deployer: &Manifest, settings: &Settings<'_>) -> bool {
    let mut found = settings.find(deployer, source).into_iter();
    source["kind"] == "GitRepository"
        && !is_own_source(source, deployer, settings)
        && found.any(|object| is_other_repository(deployer, &object.value()["spec"]["url"]))
}

fn kustomize_build(spec: &Value, source: &Source, target: &Target) -> Result<Build, Problem> {
    require_known(spec, "spec", &[&KUSTOMIZE_FIELDS[..], &KUSTOMIZATION_FIELDS].concat())?;
    let post_build = ["substitute", "substituteFrom", "substituteStrategy"];
    require_known(&spec["postBuild"], "spec.postBuild", &post_build)?;
    let mut fields: Map<String, Value> = KUSTOMIZE_FIELDS
        .iter()
        .filter(|key| is_set(&spec[key]))
        .map(|key| ((*key).to_owned(), spec[key].clone()))
        .collect();
    Edits::add_components(&mut fields, spec, source);
    if fields.is_empty() {
        return Ok(Build::AsRead);
    }
    if let Some(namespace) = &target.namespace {
        fields.insert("namespace".to_owned(), namespace.as_str().into());
    }
    Ok(Build::Kustomize(Edits { fields }))
}

/// Returns the deployments of a HelmRelease whose chart is in the repository.
pub(super) fn release(deployer: &Manifest, settings: &Settings<'_>) -> Vec<Deployment> {
    let spec = &deployer.object.value()["spec"];
    let named = settings.find(deployer, &spec["chartRef"]);
    let chart = named.first().map_or(&spec["chart"]["spec"], |chart| &chart.value()["spec"]);
    let origin = &chart["sourceRef"];
    let Some(path) = chart["chart"].as_str().filter(|_| {
        origin["kind"] != "HelmRepository" && !is_other_source(origin, deployer, settings)
    }) else {
        return Vec::new();
    };
    let is_here = is_own_source(origin, deployer, settings);
    let own_namespace = Value::from(deployer.object.reference().namespace.as_str());
    let target = Target::new(spec.get("targetNamespace").unwrap_or(&own_namespace), false);
    let deployment = |source: Source, build| Deployment {
        common_metadata: spec["commonMetadata"].clone(),
        ..Deployment::new(deployer, source, target.clone(), build, &|_| false)
    };
    if has_extension(Path::new(path), &["tgz"]) {
        let problem = Problem::new(
            format!("its chart {path} is an archive"),
            "unpack it, and deploy the directory",
        );
        let source = Source::before(".tgz", path, deployer, is_here);
        return Vec::from_iter(source.map(|source| deployment(source, Err(problem))));
    }
    let Some(source) = Source::resolve(path, deployer, is_here).filter(Source::is_chart) else {
        return Vec::new();
    };
    let builds = settings.combinations(deployer).into_iter();
    builds
        .map(|data| {
            let build = helm_build(deployer, chart, &source, data.clone()).map(Build::Helm);
            Deployment { settings: data, ..deployment(source.clone(), build) }
        })
        .collect()
}

fn helm_build(
    deployer: &Manifest,
    chart: &Value,
    source: &Source,
    data: Vec<Data>,
) -> Result<Release, Problem> {
    let spec = &deployer.object.value()["spec"];
    require_known(spec, "spec", &RELEASE_FIELDS)?;
    let layers = ValuesLayer::of_flux(spec, chart);
    let mut release = Release {
        name: flux_release_name(&deployer.object),
        replaces_default_values: matches!(layers.first(), Some(ValuesLayer::File(_))),
        ..Release::default()
    };
    let find_file = |path: &str| {
        (
            source.inside(&source.root.join(path.trim_start_matches('/'))),
            chart["ignoreMissingValuesFiles"] == true,
        )
    };
    release.add_values(&layers, &find_file, &values_texts(&deployer.object, data))?;
    Ok(release)
}
