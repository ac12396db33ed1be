//! Finds the objects that Flux's deployers refer to: sources, and the ConfigMaps and Secrets with
//! variables and Helm values.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::Value;

use super::deployers::{UNKNOWN_VARIABLE, items};
use super::kustomization::{directory, identity};
use crate::base::object::Object;
use crate::cli::inputs::manifest::Manifest;

/// Maximum number of combinations of settings for which one deployer is rendered.
const MAX_COMBINATIONS: usize = 16;

/// The content of a ConfigMap or Secret, or `None` if the repository does not show it.
pub(super) type Data = Option<BTreeMap<String, String>>;

pub(super) struct Settings<'a> {
    /// The objects that can be referred to, each with its directory.
    objects: Vec<(&'a Object, PathBuf)>,
    /// Each reference of a deployer to a ConfigMap or Secret, with the deployer's directory.
    references: Vec<(&'a Value, PathBuf)>,
}

pub(super) fn is_setting(object: &Object) -> bool {
    object.is("", "ConfigMap")
        || object.is("", "Secret")
        || object.reference().group == "source.toolkit.fluxcd.io"
}

/// Returns the references of a Kustomization or HelmRelease to ConfigMaps and Secrets.
pub(super) fn references(deployer: &Object) -> impl Iterator<Item = &Value> {
    let spec = &deployer.value()["spec"];
    items(&spec["postBuild"]["substituteFrom"]).chain(items(&spec["valuesFrom"]))
}

/// Returns the text that each reference of a HelmRelease takes from its data.
pub(super) fn values_texts(release: &Object, data: Vec<Data>) -> Vec<Option<String>> {
    let each = references(release).zip(data);
    each.map(|(reference, data)| {
        data?.remove(reference["valuesKey"].as_str().unwrap_or("values.yaml"))
    })
    .collect()
}

/// Returns the kind and name in a reference.
pub(super) fn name_of(reference: &Value) -> String {
    ["kind", "name"].map(|key| reference[key].as_str().unwrap_or_default()).join(" ")
}

fn directory_of(manifest: &Manifest) -> PathBuf {
    directory(&identity(Path::new(&manifest.file))).to_owned()
}

impl<'a> Settings<'a> {
    pub(super) fn among(manifests: impl Iterator<Item = &'a Manifest>) -> Self {
        let mut settings = Self { objects: Vec::new(), references: Vec::new() };
        for manifest in manifests {
            if is_setting(&manifest.object) {
                settings.objects.push((&manifest.object, directory_of(manifest)));
            }
            let own = references(&manifest.object);
            settings.references.extend(own.map(|reference| (reference, directory_of(manifest))));
        }
        settings
    }

    /// Returns the objects that a reference may mean. Each cluster often has its own of one name. So
    /// those below the deployer's directory come first, and one below the directory of another
    /// deployer that refers to it is that deployer's.
    pub(super) fn find(&self, deployer: &Manifest, reference: &Value) -> Vec<&'a Object> {
        let own_namespace = deployer.object.reference().namespace.as_str();
        let namespace = reference["namespace"].as_str().unwrap_or(own_namespace);
        let is_named = |(object, _): &&(&Object, PathBuf)| {
            let found = object.reference();
            let has_namespace = object.value()["metadata"].get("namespace").is_some();
            reference["kind"] == found.kind
                && reference["name"] == found.name
                && (!has_namespace || found.namespace == namespace)
        };
        let own = directory_of(deployer);
        let is_taken = |dir: &Path| {
            self.references.iter().any(|(other, theirs)| {
                dir.starts_with(theirs)
                    && !own.starts_with(theirs)
                    && name_of(other) == name_of(reference)
            })
        };
        let named: Vec<_> = self.objects.iter().filter(is_named).collect();
        let has_own = named.iter().any(|(_, dir)| dir.starts_with(&own));
        let is_meant = |dir: &Path| if has_own { dir.starts_with(&own) } else { !is_taken(dir) };
        named.into_iter().filter(|(_, dir)| is_meant(dir)).map(|(object, _)| *object).collect()
    }

    /// Returns the data for each of a deployer's [`references`], in every combination that they may
    /// mean.
    pub(super) fn combinations(&self, deployer: &Manifest) -> Vec<Vec<Data>> {
        let mut combinations = vec![Vec::new()];
        for reference in references(&deployer.object) {
            let mut choices: Vec<Data> =
                self.find(deployer, reference).into_iter().map(data).collect();
            choices.sort();
            choices.dedup();
            if choices.is_empty() || choices.len() * combinations.len() > MAX_COMBINATIONS {
                choices = vec![None];
            }
            let extend = |earlier: &Vec<Data>| -> Vec<Vec<Data>> {
                choices
                    .iter()
                    .map(|choice| earlier.iter().chain([choice]).cloned().collect())
                    .collect()
            };
            combinations = combinations.iter().flat_map(extend).collect();
        }
        combinations
    }
}

fn data(object: &Object) -> Data {
    if object.value().get("sops").is_some() || object.annotation(UNKNOWN_VARIABLE).is_some() {
        return None;
    }
    let read = |key| object.root().get(key).string_map().ok().map(Option::unwrap_or_default);
    let mut data = read("data")?;
    if object.is("", "Secret") {
        for value in data.values_mut() {
            *value = String::from_utf8(STANDARD.decode(&value).ok()?).ok()?;
        }
        data.extend(read("stringData")?);
    }
    Some(data)
}
