//! The sources of a release's values, in the order in which Flux, Argo CD and k3s apply them. Charts that are
//! rendered and charts that are only declared both get their values from here.

use serde_json::{Value, json};

use crate::base::yaml;
use crate::model::inventory::objects::lenient::{list, text};

/// One source of values. A later one takes precedence.
#[derive(Debug, Clone, Copy)]
pub(crate) enum ValuesLayer<'v> {
    /// A path as the release names it.
    File(&'v str),
    /// A reference to a ConfigMap or Secret, with its position in the release's list.
    Reference(usize, &'v Value),
    /// A map, or a string with YAML.
    Inline(&'v Value),
    /// One value, as `helm --set` takes it.
    Parameter { path: &'v str, value: &'v Value, is_string: bool },
}

impl<'v> ValuesLayer<'v> {
    /// Takes the spec of a HelmRelease, and that of its chart.
    pub(crate) fn of_flux(spec: &'v Value, chart: &'v Value) -> Vec<Self> {
        let files = [&chart["valuesFile"]].into_iter().chain(list(chart, "/valuesFiles"));
        let references = |has_target: bool| {
            let all = list(spec, "/valuesFrom").iter().enumerate();
            all.filter(move |(_, entry)| entry["targetPath"].is_string() == has_target)
                .map(|(position, entry)| Self::Reference(position, entry))
        };
        files
            .filter_map(Value::as_str)
            .map(Self::File)
            .chain(references(false))
            .chain(Self::inline(&spec["values"]))
            .chain(references(true))
            .collect()
    }

    /// Takes the `helm` options of a source. Argo CD ignores `values` if there is a `valuesObject`.
    pub(crate) fn of_argo(helm: &'v Value) -> Vec<Self> {
        let parameters = list(helm, "/parameters").iter().map(|parameter| Self::Parameter {
            path: text(parameter, "/name"),
            value: &parameter["value"],
            is_string: parameter["forceString"] == true,
        });
        list(helm, "/valueFiles")
            .iter()
            .filter_map(Value::as_str)
            .map(Self::File)
            .chain(Self::inline(&helm["valuesObject"]).or(Self::inline(&helm["values"])))
            .chain(parameters)
            .collect()
    }

    /// Takes the spec of a HelmChart of k3s.
    pub(super) fn of_helm_chart(spec: &'v Value) -> Vec<Self> {
        let secrets = list(spec, "/valuesSecrets").iter().enumerate();
        let parameters = spec["set"].as_object().into_iter().flatten();
        ["values", "valuesContent"]
            .into_iter()
            .filter_map(|key| Self::inline(&spec[key]))
            .chain(secrets.map(|(position, entry)| Self::Reference(position, entry)))
            .chain(parameters.map(|(path, value)| Self::Parameter {
                path,
                value,
                is_string: false,
            }))
            .collect()
    }

    fn inline(values: &'v Value) -> Option<Self> {
        (!values.is_null()).then_some(Self::Inline(values))
    }
}

/// The values of a release, without the defaults of its chart.
#[derive(Debug, Clone)]
pub(crate) struct HelmValues {
    pub(crate) values: Value,
    /// Whether every source was read, so that the chart's defaults apply to the rest.
    pub(crate) is_complete: bool,
}

impl HelmValues {
    /// `contents` has the `files` by path and the `references` by position, as far as they are known.
    pub(crate) fn merge(layers: &[ValuesLayer<'_>], contents: &Value) -> Self {
        let mut merged = Self { values: json!({}), is_complete: true };
        for layer in layers {
            match *layer {
                ValuesLayer::File(path) => merged.add(&contents["files"][path]),
                ValuesLayer::Reference(position, entry) => {
                    let content = &contents["references"][position];
                    match entry["targetPath"].as_str() {
                        // A single value that is not in the repository is nearly always a password.
                        Some(_) if content.is_null() => {}
                        Some(path) => merged.set(path, content, false),
                        None => merged.add(content),
                    }
                }
                ValuesLayer::Inline(values) => merged.add(values),
                ValuesLayer::Parameter { path, value, is_string } => {
                    merged.set(path, value, is_string);
                }
            }
        }
        merged
    }

    fn add(&mut self, values: &Value) {
        let parse =
            |source| yaml::read(source, yaml::MAX_DOCUMENT_BYTES).into_iter().next().transpose();
        match values.as_str().map(parse) {
            Some(Ok(Some(document))) if document.value.is_object() => self.add(&document.value),
            Some(Ok(None)) => {}
            None if values.is_object() => json_patch::merge(&mut self.values, values),
            Some(_) | None => self.is_complete = false,
        }
    }

    fn set(&mut self, path: &str, value: &Value, is_string: bool) {
        const MAX_DEPTH: usize = 32;
        let written = value.as_str().filter(|_| !is_string);
        let typed = written.and_then(|written| serde_json::from_str(written).ok());
        let value = typed.unwrap_or_else(|| value.clone());
        self.add(&path.rsplitn(MAX_DEPTH, '.').fold(value, |inner, key| json!({key: inner})));
    }
}
