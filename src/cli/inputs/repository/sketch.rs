//! A *sketch* stands in for the output of kustomize until that is known to be needed. It has the objects as they are
//! written, with the names and namespaces that kustomize would give them. No command ever gets a sketch.

use std::path::Path;
use std::sync::LazyLock;

use serde_json::{Value, json};

use super::deployer_build::ORIGIN;
use super::deployers::{is_deployer, items, strings};
use super::flux_settings::is_setting;
use super::inflation::field;
use super::kustomization::{Kustomization, identity, parse};
use super::recognize::{is_chaos_or_policy, looks_like_chaos};
use crate::base::object::Object;
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::manifest::ManifestReader;
use crate::cli::inputs::scope::is_cluster_scoped;

/// The field that marks the objects of a sketch. It is random, so that no manifest has it.
static MARK: LazyLock<String> = LazyLock::new(|| format!("sketch-{:x}", fastrand::u64(..)));

/// Maximum number of bases that are followed, which ends a cycle.
const MAX_BASES: usize = 200;

/// Fields that only list other files.
const LISTS: [&str; 3] = ["bases", "components", "resources"];

/// Fields that can copy anything to anywhere, or change what the other fields do.
const UNPREDICTABLE_FIELDS: [&str; 5] =
    ["configurations", "crds", "openapi", "replacements", "vars"];

/// Text with which a kustomization or a patch could rename or remove an object, turn it into chaos, or change a release.
const UNPREDICTABLE_EDITS: [&str; 13] = [
    "$patch",
    "allowkindchange",
    "allownamechange",
    "args",
    "chaos",
    "command",
    "config.kubernetes.io",
    "gitrepository",
    "kube-monkey",
    "kubectl",
    "pumba",
    "sourceref",
    "values",
];

/// Text by which an object instructs kustomize or its deployer.
const INSTRUCTIONS: [&str; 3] = ["config.kubernetes.io", "/substitute", "valuesFrom"];

/// The parts of an object in which a JSON patch cannot change its identity.
const PATCHABLE: [&str; 4] = ["/data/", "/metadata/annotations", "/metadata/labels", "/spec/"];

/// Returns the fingerprint of the run that an object of a sketch stands in for.
pub(super) fn key(object: &Object) -> Option<&str> {
    object.value().get(&*MARK)?["key"].as_str()
}

/// Whether an object is of a sketch that has the identities of the real objects, and all strings that they can contain.
pub(super) fn is_faithful(object: &Object) -> bool {
    object.value().get(&*MARK).is_some_and(|mark| mark["isFaithful"] == true)
}

/// Whether an object is the one that was `read`, which in a sketch lacks the hash that a generator adds to a name.
pub(super) fn is_same(read: &Object, object: &Object) -> bool {
    let (own, other) = (read.reference(), object.reference());
    own == other
        || own.kind == other.kind
            && own.namespace == other.namespace
            && read.value().get(&*MARK).is_some_and(|mark| mark["files"].is_array())
            && is_setting(object)
            && other.name.rsplit_once('-').is_some_and(|(name, _)| name == own.name)
}

/// Returns the sketch of a tree, in the format of kustomize. There is none of chaos, policies and the deployers of
/// directories, which are always needed. Only a sketch that `may_stay` has to be faithful, which makes it much larger.
pub(super) fn of(
    tree: &[Kustomization],
    key: &str,
    reader: &ManifestReader<'_>,
    may_stay: bool,
) -> Option<String> {
    tree.iter().all(Kustomization::has_known_inputs).then_some(())?;
    let top = tree.first()?;
    let mut sketch = Sketch {
        tree,
        reader,
        has_origins: !field(&top.document, "buildMetadata").is_null(),
        bases: 0,
        edits: Vec::new(),
        is_faithful: may_stay,
    };
    let mut objects = sketch.objects(top)?;
    let edits = if sketch.is_faithful { Value::from(sketch.edits) } else { Value::Null };
    let text = edits.to_string().to_lowercase();
    let is_faithful = sketch.is_faithful && !UNPREDICTABLE_EDITS.iter().any(|it| text.contains(it));
    let mark = json!({&*MARK: {"key": key, "isFaithful": is_faithful, "edits": edits}});
    let mut output = String::new();
    for (value, _) in &mut objects {
        json_patch::merge(value, &mark);
        output.extend(["---\n", &value.to_string(), "\n"]);
    }
    let read = reader.read_discovered("", &output);
    (!objects.is_empty() && read.manifests.len() == objects.len()).then_some(output)
}

struct Sketch<'s> {
    tree: &'s [Kustomization],
    reader: &'s ManifestReader<'s>,
    has_origins: bool,
    bases: usize,
    /// The fields and patches of all kustomizations.
    edits: Vec<Value>,
    is_faithful: bool,
}

impl Sketch<'_> {
    /// Returns the objects of a kustomization, each with whether it has a namespace.
    fn objects(&mut self, member: &Kustomization) -> Option<Vec<(Value, bool)>> {
        self.bases += 1;
        (self.bases <= MAX_BASES).then_some(())?;
        let mut objects = generated(member, self.is_faithful)?;
        for file in &member.resources {
            objects.extend(self.written(file)?);
        }
        for base in &member.bases {
            let base = identity(base);
            objects.extend(self.objects(self.tree.iter().find(|it| identity(&it.file) == base)?)?);
        }
        self.add_edits(member)?;
        let [namespace, prefix, suffix] = ["namespace", "namePrefix", "nameSuffix"]
            .map(|key| field(&member.document, key).as_str().unwrap_or_default());
        // A component also renames the objects of the kustomization that includes it.
        self.is_faithful &= !member.is_component || [namespace, prefix, suffix] == [""; 3];
        for (value, is_namespaced) in &mut objects {
            let mut name = value["metadata"]["name"].as_str()?.to_owned();
            if value["kind"] != "Namespace" {
                name = format!("{prefix}{name}{suffix}");
            } else if !namespace.is_empty() {
                namespace.clone_into(&mut name);
            }
            value["metadata"]["name"] = name.into();
            if *is_namespaced && !namespace.is_empty() {
                value["metadata"]["namespace"] = namespace.into();
            }
        }
        Some(objects)
    }

    fn written(&mut self, file: &Path) -> Option<Vec<(Value, bool)>> {
        let text = read_file(file).ok().filter(|text| !looks_like_chaos(text))?;
        self.is_faithful &= !INSTRUCTIONS.iter().any(|it| text.contains(it));
        let set = self.reader.read_discovered("", &text).into_result().ok()?;
        set.skipped.is_empty().then_some(())?;
        let mut objects = Vec::new();
        for object in set.manifests.into_iter().map(|manifest| manifest.object) {
            let deploys_directory =
                is_deployer(&object) && object.reference().kind != "HelmRelease";
            if deploys_directory || is_chaos_or_policy(&object) {
                return None;
            }
            let is_namespaced = !is_cluster_scoped(object.reference());
            let mut value = object.into_value();
            if self.has_origins {
                let origin = format!("path: {}", file.canonicalize().ok()?.display());
                json_patch::merge(
                    &mut value,
                    &json!({"metadata": {"annotations": {ORIGIN: origin}}}),
                );
            }
            objects.push((value, is_namespaced));
        }
        Some(objects)
    }

    fn add_edits(&mut self, member: &Kustomization) -> Option<()> {
        let mut patches = Vec::new();
        for file in &member.patches {
            patches.push(read_file(file).ok()?);
        }
        for (key, value) in member.document.as_object()? {
            let key = key.to_lowercase();
            self.is_faithful &= !UNPREDICTABLE_FIELDS.contains(&key.as_str());
            if key.starts_with("patches") {
                let inline = items(value).filter_map(|entry| field(entry, "patch").as_str());
                patches.extend(inline.chain(strings(value)).map(str::to_owned));
            }
            if !LISTS.contains(&key.as_str()) {
                self.edits.push(json!({key: value}));
            }
        }
        for text in patches {
            (!looks_like_chaos(&text)).then_some(())?;
            for patch in parse(&text).ok()? {
                self.is_faithful &= items(&patch).all(keeps_identity);
                self.edits.push(patch);
            }
        }
        Some(())
    }
}

/// Takes an operation of a JSON patch.
fn keeps_identity(operation: &Value) -> bool {
    let path = operation["path"].as_str().unwrap_or_default();
    operation.get("from").is_none() && PATCHABLE.iter().any(|part| path.starts_with(part))
}

/// Returns the ConfigMaps and Secrets of a kustomization's generators. The first can have the content of all.
fn generated(member: &Kustomization, has_content: bool) -> Option<Vec<(Value, bool)>> {
    let mut files = Vec::new();
    for file in member.generator_files.iter().filter(|_| has_content) {
        files.push(read_file(file).ok()?);
    }
    let mut objects = Vec::new();
    for kind in ["ConfigMap", "Secret"] {
        for entry in items(field(&member.document, &format!("{kind}Generator"))) {
            let mut value = json!({"apiVersion": "v1", "kind": kind,
                "metadata": {"name": field(entry, "name")},
                &*MARK: {"files": std::mem::take(&mut files)}});
            json_patch::merge(
                &mut value["metadata"],
                &json!({"namespace": field(entry, "namespace")}),
            );
            objects.push((value, true));
        }
    }
    Some(objects)
}
