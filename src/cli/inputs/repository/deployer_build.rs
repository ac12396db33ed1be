//! Runs kustomize or Helm with the options of a deployer.

use std::io;
use std::path::{Path, PathBuf};

use serde_json::{Map, Value, json};

use super::chart::Chart;
use super::deployers::{Deployment, RENDER_IT, Source, not_applied, strings};
use super::flux_settings::name_of;
use super::kustomization::{self, Kustomization, directory, identity};
use super::recognize::looks_like_chaos;
use super::renderer::Renderer;
use super::rendering;
use super::scratch::Scratch;
use super::tools::HelmOptions;
use super::unrendered::{CORRECT_OR_EXCLUDE, Problem};
use crate::base::object::Object;
use crate::cli::inputs::files::read_file;
use crate::cli::inputs::manifest::ManifestReader;
use crate::model::inventory::{HelmValues, ValuesLayer};

/// Annotation in which kustomize names the file of an object.
const ORIGIN: &str = "config.kubernetes.io/origin";

/// Charts often render their chaos only if the cluster serves its API.
const CHAOS_APIS: [&str; 3] =
    ["chaos-mesh.org/v1alpha1", "firebreak.dev/v1alpha1", "litmuschaos.io/v1alpha1"];

#[derive(Debug)]
pub(super) enum Build {
    /// The objects are those that the directory gives without the deployer.
    AsRead,
    Kustomize(Edits),
    Helm(Release),
}

/// Changes to the kustomization of a directory. Both controllers edit that file, and wrapping it in
/// an overlay would apply them in another order.
#[derive(Debug, Default)]
pub(super) struct Edits {
    pub(super) fields: Map<String, Value>,
}

#[derive(Debug, Default)]
pub(super) struct Release {
    pub(super) name: String,
    /// Later ones take precedence.
    pub(super) values: Vec<Values>,
    /// All of its values together, for the subcharts that are not at hand.
    pub(super) merged: Value,
    pub(super) replaces_default_values: bool,
    /// Further flags of `helm template`.
    pub(super) flags: Vec<String>,
}

#[derive(Debug)]
pub(super) enum Values {
    File(PathBuf),
    Text(String),
}

/// An object that a tool rendered.
pub(super) struct Built {
    pub(super) object: Object,
    /// The [`identity`] of the file that it comes from, if that is in the repository.
    pub(super) origin: Option<PathBuf>,
}

impl Build {
    /// Returns the kustomization files of the components that the deployer adds.
    pub(super) fn components(&self, source: &Source) -> impl Iterator<Item = PathBuf> {
        let listed = match self {
            Self::Kustomize(edits) => edits.fields.get("components"),
            Self::AsRead | Self::Helm(_) => None,
        };
        let paths = listed.into_iter().flat_map(strings);
        paths.filter_map(|path| kustomization::find_in(&source.dir.join(path)))
    }
}

impl Edits {
    /// Adds the components of a deployer's `options`, which both controllers name alike.
    pub(super) fn add_components(
        fields: &mut Map<String, Value>,
        options: &Value,
        source: &Source,
    ) {
        let is_optional = options["ignoreMissingComponents"] == true;
        let components: Vec<&str> = strings(&options["components"])
            .filter(|path| !is_optional || source.dir.join(path).exists())
            .collect();
        if !components.is_empty() {
            fields.insert("components".to_owned(), components.into());
        }
    }

    /// Lists are extended, and an image or a replica count replaces the one with the same name.
    fn apply(&self, mut written: Map<String, Value>, entries: &[PathBuf]) -> Value {
        for (key, change) in &self.fields {
            let field = written.entry(key).or_insert(Value::Null);
            if let (Some(entries), Some(added)) = (field.as_array_mut(), change.as_array()) {
                let is_replaced = |old: &Value| {
                    old["name"].is_string() && added.iter().any(|new| new["name"] == old["name"])
                };
                entries.retain(|entry| !is_replaced(entry));
                entries.extend(added.iter().cloned());
            } else {
                json_patch::merge(field, change);
            }
        }
        written.entry("resources").or_insert_with(|| json!(entries));
        written.insert("buildMetadata".to_owned(), json!(["originAnnotations"]));
        Value::Object(written)
    }
}

impl Release {
    /// Adds the values of a deployer. `find_file` returns the place of a file, and whether it may be missing.
    pub(super) fn add_values(
        &mut self,
        layers: &[ValuesLayer<'_>],
        find_file: &dyn Fn(&str) -> (Option<PathBuf>, bool),
        references: &[Option<String>],
    ) -> Result<(), Problem> {
        let mut contents = json!({"references": references});
        for layer in layers {
            match *layer {
                ValuesLayer::File(path) => match find_file(path) {
                    (Some(file), _) => {
                        contents["files"][path] = read_file(&file).ok().into();
                        self.values.push(Values::File(file));
                    }
                    (None, true) => {}
                    (None, false) => {
                        return Err(Problem::new(
                            format!("the values file {path} is not in the repository"),
                            RENDER_IT,
                        ));
                    }
                },
                ValuesLayer::Reference(position, reference) => {
                    let text = references.get(position).cloned().flatten().ok_or_else(|| {
                        let cause = format!(
                            "the repository has no readable {} with its values",
                            name_of(reference)
                        );
                        Problem::new(cause, format!("add it, or {RENDER_IT}"))
                    })?;
                    match reference["targetPath"].as_str() {
                        Some(path) => self.flags.push(format!("--set={path}={text}")),
                        None => self.values.push(Values::Text(text)),
                    }
                }
                ValuesLayer::Inline(values) => self.values.push(Values::Text(as_text(values))),
                ValuesLayer::Parameter { path, value, is_string } => {
                    self.flags.push(set_flag(path, as_text(value), is_string)?);
                }
            }
        }
        self.merged = HelmValues::merge(layers, &contents).values;
        Ok(())
    }
}

fn as_text(value: &Value) -> String {
    value.as_str().map_or_else(|| value.to_string(), str::to_owned)
}

fn set_flag(path: &str, value: String, is_string: bool) -> Result<String, Problem> {
    if value.contains('$') {
        return Err(not_applied(&format!("the variable in the Helm parameter {path}")));
    }
    let flag = if is_string { "--set-string" } else { "--set" };
    // Helm would split the value at a comma, unless it is a list.
    let is_list = value.starts_with('{') && value.ends_with('}');
    let value = if is_list { value } else { value.replace("\\,", ",").replace(',', "\\,") };
    Ok(format!("{flag}={path}={value}"))
}

/// Returns the objects of a deployment that needs a tool.
pub(super) fn run(deployment: &Deployment, renderer: Renderer<'_>) -> Result<Vec<Built>, Problem> {
    let scratch = Scratch::new().map_err(|error| scratch_problem(&error))?;
    let built = match deployment.build.as_ref().map_err(Problem::clone)? {
        Build::AsRead => Ok(Vec::new()),
        Build::Kustomize(edits) => kustomize(deployment, edits, &scratch, renderer),
        Build::Helm(release) => helm(deployment, release, &scratch, renderer),
    };
    built.map_err(|problem| problem.without_prefix(&scratch.root()))
}

fn scratch_problem(error: &io::Error) -> Problem {
    Problem::new(format!("cannot write temporary files: {error}"), "set TMPDIR")
}

fn kustomize(
    deployment: &Deployment,
    edits: &Edits,
    scratch: &Scratch,
    renderer: Renderer<'_>,
) -> Result<Vec<Built>, Problem> {
    let source = &deployment.source;
    let own = kustomization::find_in(&source.dir);
    let documents = own.as_deref().map(|file| kustomization::parse(&read_file(file)?)).transpose();
    let documents = documents.map_err(|error| Problem::new(error, CORRECT_OR_EXCLUDE))?;
    let written =
        documents.into_iter().flatten().find_map(|document| document.as_object().cloned());
    let name = own.as_deref().and_then(Path::file_name).unwrap_or("kustomization.yaml".as_ref());
    let text = edits.apply(written.unwrap_or_default(), &deployment.entries).to_string();
    let file =
        scratch.mirror(source, Path::new(name), &text).map_err(|error| scratch_problem(&error))?;
    let tree = Kustomization::read_with_bases(&file);
    rendering::require_inside(&source.root, &tree)?;
    // The links lead out of the directory, and Flux allows that anyway.
    let output = renderer.kustomize(&tree, true, &source.dir, Some(scratch))?;
    let built = read_output(&output, renderer.reader)?.map(|(object, _)| {
        let origin = object.annotation(ORIGIN).filter(|origin| !origin.contains("repo: "));
        let mut lines = origin.into_iter().flat_map(str::lines);
        let path = lines.find_map(|line| line.strip_prefix("path: "));
        let origin = path.map(|path| identity(&source.dir.join(path)));
        Built { object: without_origin(object), origin }
    });
    Ok(built.collect())
}

fn without_origin(object: Object) -> Object {
    let mut value = object.value().clone();
    let annotations = value["metadata"]["annotations"].as_object();
    let is_alone =
        annotations.is_none_or(|annotations| annotations.keys().all(|key| key == ORIGIN));
    let removal = if is_alone { Value::Null } else { json!({ORIGIN: null}) };
    json_patch::merge(&mut value, &json!({"metadata": {"annotations": removal}}));
    match Object::new(value) {
        Ok(cleaned) if object.reference().namespace.is_empty() => cleaned,
        Ok(cleaned) => cleaned.in_namespace(&object.reference().namespace),
        Err(_) => object,
    }
}

fn helm(
    deployment: &Deployment,
    release: &Release,
    scratch: &Scratch,
    renderer: Renderer<'_>,
) -> Result<Vec<Built>, Problem> {
    let Renderer { args, reader, .. } = renderer;
    let source = &deployment.source;
    let file = source.dir.join("Chart.yaml");
    if !super::chart::is_chart(&file) {
        return Ok(Vec::new());
    }
    let chart = Chart { file: &file };
    chart.require_local_schema(args.remote_bases)?;
    let mut values = Vec::new();
    for (index, entry) in release.values.iter().enumerate() {
        values.push(match entry {
            Values::File(file) => file.clone(),
            Values::Text(text) => scratch
                .write(&format!("values-{index}.yaml"), text)
                .map_err(|error| scratch_problem(&error))?,
        });
    }
    values.extend(args.values.iter().cloned());
    let mut defaults = source.dir.join("values.yaml");
    if release.replaces_default_values {
        let emptied = scratch.mirror(source, Path::new("values.yaml"), "");
        defaults = emptied.map_err(|error| scratch_problem(&error))?;
    }
    let served = CHAOS_APIS.iter().map(|version| format!("--api-versions={version}"));
    let flags: Vec<String> = served.chain(release.flags.iter().cloned()).collect();
    let options = HelmOptions {
        release: Some(args.release.as_deref().unwrap_or(&release.name)),
        namespace: deployment.target.namespace.as_deref().unwrap_or(reader.namespace),
        values: &values,
        flags: &flags,
    };
    let output = renderer.helm(&source.dir, directory(&defaults), &options, Some(scratch))?;
    let templates = chart.sources(&output);
    require_independence(&chart, &templates)?;
    let built = read_output(&output, reader)?.map(|(object, line)| {
        let template = templates.iter().rev().find(|(start, _)| *start <= line);
        Built { object, origin: template.map(|(_, file)| identity(file)) }
    });
    Ok(built.collect())
}

/// Fails if the chaos of a chart may be different in a cluster, or in an upgrade.
fn require_independence(chart: &Chart<'_>, rendered: &[(usize, PathBuf)]) -> Result<(), Problem> {
    for file in chart.templates() {
        let text = read_file(&file).unwrap_or_default();
        let is_empty = !rendered.iter().any(|(_, source)| *source == file);
        let mut words =
            [".Release.Is", "lookup \""].into_iter().chain(is_empty.then_some(".Capabilities"));
        if let Some(word) = words.find(|word| text.contains(word))
            && looks_like_chaos(&text)
        {
            let name = file.file_name().unwrap_or_default().to_string_lossy();
            let word = word.trim_end_matches([' ', '"']).trim_end_matches(".Is");
            let cause = format!("its template {name} depends on the cluster, through `{word}`");
            return Err(Problem::new(cause, RENDER_IT));
        }
    }
    Ok(())
}

/// Returns the objects in a tool's output, with their lines.
fn read_output(
    output: &str,
    reader: &ManifestReader<'_>,
) -> Result<impl Iterator<Item = (Object, usize)> + use<>, Problem> {
    let set = reader.read_discovered("", output).into_result().map_err(|failure| {
        Problem::new(format!("in the rendered output: {}", failure.message), CORRECT_OR_EXCLUDE)
    })?;
    Ok(set.manifests.into_iter().map(|manifest| (manifest.object, manifest.line)))
}
