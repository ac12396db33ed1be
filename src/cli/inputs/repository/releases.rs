//! Makes the charts that cannot be rendered readable as releases, so that their databases are found.
//!
//! The inventory knows a release by its object and the values in that. This adds an object for each
//! chart that only a Chart.yaml or a kustomization names, and gives each release the files that its values are in.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::{Value, json};

use super::deployer_build::Release;
use super::deployers::{Source, items};
use super::flux_settings::{Settings, values_texts};
use super::inflation::Inflation;
use super::kustomization::{Kustomization, directory, git_root, identity};
use super::recognize::is_chaos_or_policy;
use super::{argo, dependencies};
use crate::base::object::{Object, ObjectRef};
use crate::base::yaml::{self, Position, Positions};
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::manifest::Manifest;
use crate::gate::argo_sources;
use crate::model::inventory::{RELEASE_CONTENTS, RELEASE_KINDS, ValuesLayer, is_rendered};

const MAX_VALUES_DEPTH: usize = 6;

/// Returns the releases that a Chart.yaml or a kustomization names. A deployer may install that chart as `installed`.
pub(super) fn named_by(file: &Path, installed: Option<&Release>) -> Vec<Manifest> {
    let releases = if file.ends_with("Chart.yaml") {
        of_chart(file, installed)
    } else {
        of_kustomization(file)
    };
    releases
        .into_iter()
        .map(|mut release| {
            let document = read_values(file).unwrap_or_default();
            let annotations =
                document.get("annotations").or(document.pointer("/metadata/annotations"));
            json_patch::merge(&mut release["metadata"], &json!({"annotations": annotations}));
            release
        })
        .filter_map(|release| located(release, &file.display().to_string(), 1))
        .map(|release| Manifest {
            object: release.object.in_namespace(&directory_name(file)),
            ..release
        })
        .collect()
}

/// Completes the releases of one cluster, and adds the custom resources in the values of those that were not `rendered`.
pub(super) fn complete(manifests: &mut Vec<Manifest>, rendered: &BTreeSet<ObjectRef>) {
    let is_release = |manifest: &Manifest| {
        RELEASE_KINDS.iter().any(|(group, kind)| manifest.object.is(group, kind))
    };
    if !manifests.iter().any(is_release) {
        return;
    }
    let settings = Settings::among(manifests.iter());
    let completed: Vec<(usize, Value)> = manifests
        .iter()
        .enumerate()
        .filter(|(_, manifest)| is_release(manifest))
        .map(|(index, manifest)| (index, contents(manifest, &settings)))
        .collect();
    for (index, mut contents) in completed {
        let Manifest { object, file, line, .. } = &mut manifests[index];
        let mut value = object.value().clone();
        let mut embedded = Vec::new();
        if rendered.contains(object.reference()) || is_rendered(object) {
            contents["rendered"] = true.into();
        } else {
            let files = contents["files"].as_object().into_iter().flat_map(|files| files.values());
            let read = files
                .chain(items(&contents["references"]))
                .filter_map(|text| parse(text.as_str()?));
            for values in read.chain([value["spec"].clone()]) {
                find_resources(&values, 0, &mut embedded);
            }
        }
        let embedded: Vec<Manifest> = embedded
            .into_iter()
            .filter_map(|resource| located(resource, file, *line))
            .filter(|resource| !is_chaos_or_policy(&resource.object))
            .map(|own| Manifest {
                object: own.object.in_namespace(super::values::namespace(object)),
                ..own
            })
            .collect();
        value[RELEASE_CONTENTS] = contents;
        if let Ok(changed) = Object::new(value) {
            *object = changed.in_namespace(&object.reference().namespace);
        }
        manifests.extend(embedded);
    }
}

fn located(value: Value, file: &str, line: usize) -> Option<Manifest> {
    Some(Manifest {
        file: file.to_owned(),
        line,
        object: Object::new(value).ok()?,
        positions: Positions::of_scalar(Position { line, column: 1 }),
    })
}

fn parse(text: &str) -> Option<Value> {
    let first = yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter().next().transpose().ok()?;
    Some(first.map(|document| document.value).filter(Value::is_object).unwrap_or(json!({})))
}

pub(super) fn read_values(file: &Path) -> Option<Value> {
    parse(&read_file(file).ok()?)
}

/// Completes a release. One whose chart is at hand declares nothing, because its objects are rendered. It is kept so
/// that another revision, which lacks the chart, can be compared with it.
fn of_version(mut release: Value, version: &str, is_at_hand: bool) -> Value {
    release["spec"]["version"] = version.into();
    if is_at_hand {
        release[RELEASE_CONTENTS] = json!({"rendered": true});
    }
    release
}

/// Returns a release of a chart. Without `values`, they count as unknown.
fn release(name: &str, release_name: &str, chart: &str, values: Option<Value>) -> Value {
    let unread = Vec::from_iter(values.is_none().then(|| json!({})));
    let mut release = json!({
        "apiVersion": "helm.cattle.io/v1", "kind": "HelmChart",
        "metadata": {"name": name},
        "spec": {"chart": chart, "releaseName": release_name, "valuesSecrets": unread},
    });
    release["spec"]["values"] = values.unwrap_or_default();
    release
}

/// Only a deployer knows the namespace of a chart. Most use the name of its directory.
fn directory_name(file: &Path) -> String {
    directory(&identity(file)).file_name().unwrap_or_default().to_string_lossy().into_owned()
}

/// Returns the dependencies of a chart that its values enable.
fn of_chart(file: &Path, installed: Option<&Release>) -> Vec<Value> {
    let dir = directory(file);
    let mut values = read_values(&dir.join("values.yaml")).unwrap_or_default();
    if let Some(release) = installed {
        json_patch::merge(&mut values, &release.merged);
    }
    let own_name = installed.map_or_else(|| directory_name(file), |release| release.name.clone());
    let of_dependency = |dependency: &Value| {
        let name = dependency["name"].as_str()?;
        let mut conditions = dependency["condition"].as_str().unwrap_or_default().split(',');
        let is_enabled = conditions.find_map(|path| {
            values.pointer(&format!("/{}", path.trim().replace('.', "/")))?.as_bool()
        });
        let key = dependency["alias"].as_str().unwrap_or(name);
        let release_name =
            if key == own_name { key.to_owned() } else { format!("{own_name}-{key}") };
        if is_enabled == Some(false) {
            return None;
        }

        let values = values.get(key).cloned().unwrap_or(json!({}));
        let version = dependencies::text(dependency, "version");
        let is_at_hand = dependencies::find(dir, name, version).is_some();
        Some(of_version(release(&release_name, &own_name, name, Some(values)), version, is_at_hand))
    };
    dependencies::locked(dir).iter().filter_map(of_dependency).collect()
}

/// Returns the `helmCharts` of a kustomization.
fn of_kustomization(file: &Path) -> Vec<Value> {
    let kustomization = Kustomization::read(file);
    let of_inflation = |inflation: &Inflation| {
        let files = inflation.values_files().map(|name| read_values(&directory(file).join(name)));
        let values = merged(files.chain([Some(inflation.inline_values().clone())]));
        let document = read_values(file).unwrap_or_default();
        let chart = inflation.text("name");
        let name = Some(inflation.text("releaseName")).filter(|name| !name.is_empty());
        let namespace = Some(inflation.text("namespace"))
            .filter(|name| !name.is_empty())
            .or(document["namespace"].as_str());
        let name = name.unwrap_or(chart);
        let mut release = release(name, name, chart, values);
        json_patch::merge(&mut release["metadata"], &json!({"namespace": namespace}));
        of_version(release, inflation.text("version"), inflation.dir().is_dir())
    };
    kustomization.inflations.iter().map(of_inflation).collect()
}

/// Merges values, the last on top. Fails if any is unknown.
fn merged(all: impl IntoIterator<Item = Option<Value>>) -> Option<Value> {
    all.into_iter().try_fold(json!({}), |mut result, values| {
        if let values @ Value::Object(_) = values? {
            json_patch::merge(&mut result, &values);
        }
        Some(result)
    })
}

/// Returns the texts that a release takes its values from, as far as the repository has them.
fn contents(release: &Manifest, settings: &Settings<'_>) -> Value {
    let data = settings.combinations(release).into_iter().next().unwrap_or_default();
    let mut contents = json!({"references": values_texts(&release.object, data)});
    let spec = &release.object.value()["spec"];
    let sources = argo_sources(spec.pointer("/template/spec").unwrap_or(spec));
    for layer in sources.into_iter().flat_map(|source| ValuesLayer::of_argo(&source["helm"])) {
        // Any other path is inside the remote chart.
        if let ValuesLayer::File(path) = layer
            && path.starts_with('$')
        {
            let file = identity(Path::new(&release.file));
            let root = git_root(directory(&file));
            let roots = file
                .ancestors()
                .skip(1)
                .filter(|dir| root.as_ref().is_none_or(|root| dir.starts_with(root)));
            let found = roots
                .map(|root| Source { root: root.to_owned(), dir: root.to_owned() })
                .find_map(|source| source.inside(&argo::values_file(path, &source)));
            contents["files"][path] = found.and_then(|file| read_file(&file).ok()).into();
        }
    }
    contents
}

/// Finds the custom resources in the values of a release. Many charts deploy those as they are.
fn find_resources(value: &Value, depth: usize, found: &mut Vec<Value>) {
    let is_custom = value["apiVersion"].as_str().is_some_and(|version| version.contains('.'));
    let name = value["metadata"]["name"].as_str().filter(|name| !name.contains("{{"));
    if is_custom && name.is_some() && value["spec"].is_object() {
        found.push(value.clone());
    } else if depth < MAX_VALUES_DEPTH {
        let fields = value.as_object().into_iter().flat_map(|fields| fields.values());
        for inner in fields.chain(items(value)) {
            find_resources(inner, depth + 1, found);
        }
    }
}
