//! The charts that HelmReleases, Applications and HelmCharts install, with their values.

use serde_json::Value;

use super::lenient::{list, text};
use super::world::{World, namespace};
use crate::object::Object;
use crate::yaml;

/// API group and kind of the objects that install a chart.
pub(crate) const RELEASE_KINDS: [(&str, &str); 4] = [
    ("argoproj.io", "Application"),
    ("argoproj.io", "ApplicationSet"),
    ("helm.cattle.io", "HelmChart"),
    ("helm.toolkit.fluxcd.io", "HelmRelease"),
];

/// A chart as one object installs it.
pub(super) struct Release<'w> {
    pub(super) object: &'w Object,
    pub(super) chart: &'w str,
    pub(super) name: &'w str,
    pub(super) namespace: &'w str,
    pub(super) values: Value,
    /// Whether it has no other values, so that the chart's defaults apply to the rest.
    pub(super) is_complete: bool,
}

pub(super) fn releases<'w>(world: &World<'w>) -> Vec<Release<'w>> {
    let objects = RELEASE_KINDS.iter().flat_map(|(group, kind)| world.store.all(group, kind));
    let of_object = |object: &'w Object| match object.reference().kind.as_str() {
        "HelmRelease" => vec![of_flux(object, world)],
        "HelmChart" => vec![of_helm_chart(object)],
        "ApplicationSet" => of_argo(object, &object.value()["spec"]["template"]["spec"]),
        _ => of_argo(object, &object.value()["spec"]),
    };
    objects.flat_map(|object| of_object(object)).collect()
}

/// Returns the last part of the path or the URL of a chart.
fn chart_name(path: &str) -> &str {
    path.trim_end_matches('/').rsplit('/').next().unwrap_or_default()
}

impl<'w> Release<'w> {
    fn new(object: &'w Object, chart: &'w str, name: &'w Value, target: &'w Value) -> Self {
        Self {
            object,
            chart: chart_name(chart),
            name: name.as_str().unwrap_or(&object.reference().name),
            namespace: target.as_str().unwrap_or(namespace(object)),
            values: Value::Null,
            is_complete: true,
        }
    }

    /// Adds values, which may be a string with YAML.
    fn with(mut self, values: &Value) -> Self {
        let parsed = values
            .as_str()
            .map(|text| yaml::read(text, yaml::MAX_DOCUMENT_BYTES).into_iter().next().transpose());
        match parsed {
            Some(Ok(Some(document))) => json_patch::merge(&mut self.values, &document.value),
            Some(Err(_)) => self.is_complete = false,
            None if values.is_object() => json_patch::merge(&mut self.values, values),
            Some(Ok(None)) | None => {}
        }
        self
    }

    /// Adds a value as `helm --set` does.
    fn with_parameter(self, path: &str, value: &Value) -> Self {
        let typed = value.as_str().and_then(|text| serde_json::from_str(text).ok());
        let value = typed.unwrap_or_else(|| value.clone());
        self.with(&path.rsplit('.').fold(value, |inner, key| serde_json::json!({key: inner})))
    }
}

fn of_flux<'w>(object: &'w Object, world: &World<'w>) -> Release<'w> {
    let spec = &object.value()["spec"];
    let reference = &spec["chartRef"];
    let of_source = || {
        let kinds = world.store.objects.get("source.toolkit.fluxcd.io")?;
        let sources = kinds.get(text(reference, "/kind"))?;
        let own = reference["namespace"].as_str().unwrap_or(namespace(object));
        let source = &sources.get(own)?.get(text(reference, "/name"))?.value()["spec"];
        source["url"].as_str().or(source["chart"].as_str())
    };
    let chart = spec["chart"]["spec"]["chart"].as_str().or_else(of_source);
    let chart = chart.unwrap_or(text(reference, "/name"));
    let release = Release::new(object, chart, &spec["releaseName"], &spec["targetNamespace"]);
    // An entry with a `targetPath` sets one value, which is nearly always a password.
    let is_complete = list(spec, "/valuesFrom").iter().all(|entry| entry["targetPath"].is_string())
        && list(spec, "/chart/spec/valuesFiles").is_empty();
    Release { is_complete, ..release }.with(&spec["values"])
}

fn of_helm_chart(object: &Object) -> Release<'_> {
    let spec = &object.value()["spec"];
    let release =
        Release::new(object, text(spec, "/chart"), &Value::Null, &spec["targetNamespace"]);
    let is_complete = list(spec, "/valuesSecrets").is_empty();
    let release =
        Release { is_complete, ..release }.with(&spec["values"]).with(&spec["valuesContent"]);
    let parameters = spec["set"].as_object().into_iter().flatten();
    parameters.fold(release, |release, (path, value)| release.with_parameter(path, value))
}

/// Returns the chart of an Argo CD source that is a chart's own Git repository, or a collection of charts.
fn chart_in_git(source: &Value) -> Option<&str> {
    let repository = chart_name(text(source, "/repoURL")).trim_end_matches(".git");
    match text(source, "/path") {
        _ if !source["helm"].is_object() => None,
        "" | "." | "./" => Some(repository.trim_end_matches("-helm").trim_end_matches("-chart")),
        path => (repository.ends_with("charts") || chart_name(path) == repository).then_some(path),
    }
}

fn of_argo<'w>(object: &'w Object, spec: &'w Value) -> Vec<Release<'w>> {
    let of_source = |source: &'w Value| {
        let helm = &source["helm"];
        let url = Some(text(source, "/repoURL")).filter(|url| url.starts_with("oci://"));
        let chart = source["chart"].as_str().or(url).or_else(|| chart_in_git(source))?;
        let target = &spec["destination"]["namespace"];
        let release = Release::new(object, chart, &helm["releaseName"], target);
        let is_complete = list(helm, "/valueFiles").is_empty();
        let release =
            Release { is_complete, ..release }.with(&helm["values"]).with(&helm["valuesObject"]);
        Some(list(helm, "/parameters").iter().fold(release, |release, parameter| {
            release.with_parameter(text(parameter, "/name"), &parameter["value"])
        }))
    };
    list(spec, "/sources").iter().chain([&spec["source"]]).filter_map(of_source).collect()
}
