//! The charts that HelmReleases, Applications and HelmCharts install, with their values.

use serde_json::Value;

use super::helm_values::{HelmValues, ValuesLayer};
use crate::base::object::Object;
use crate::model::inventory::cache::world::{World, namespace};
use crate::model::inventory::objects::lenient::{list, text};

/// API group and kind of the objects that install a chart.
pub(crate) const RELEASE_KINDS: [(&str, &str); 4] = [
    ("argoproj.io", "Application"),
    ("argoproj.io", "ApplicationSet"),
    ("helm.cattle.io", "HelmChart"),
    ("helm.toolkit.fluxcd.io", "HelmRelease"),
];

/// The field in which the reader of a repository gives a release the contents that [`HelmValues::merge`] needs. It
/// has `rendered: true` if the objects of its chart are among the manifests.
pub(crate) const RELEASE_CONTENTS: &str = "firebreak.dev/contents";

/// A chart as one object installs it.
pub(crate) struct Release<'w> {
    pub(crate) object: &'w Object,
    pub(crate) chart: &'w str,
    /// The version of the chart, or a range. Empty if it is unknown.
    pub(super) version: &'w str,
    /// The URL that Argo CD fetches the chart from. Empty for the other tools, which run Helm against the cluster.
    pub(super) argo_repository: &'w str,
    pub(crate) name: String,
    pub(crate) namespace: &'w str,
    pub(crate) values: Value,
    /// Whether it has no other values, so that the chart's defaults apply to the rest.
    pub(in crate::model::inventory) is_complete: bool,
}

/// Whether the objects of a release's chart are among the manifests.
pub(crate) fn is_rendered(release: &Object) -> bool {
    release.value()[RELEASE_CONTENTS]["rendered"] == true
}

pub(crate) fn releases<'w>(world: &World<'w>) -> Vec<Release<'w>> {
    let objects = RELEASE_KINDS.iter().flat_map(|(group, kind)| world.store.all(group, kind));
    let of_object = |object: &'w Object| match object.reference().kind.as_str() {
        "HelmRelease" | "HelmChart" if is_rendered(object) => Vec::new(),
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
    fn new(
        object: &'w Object,
        chart: &'w str,
        name: Option<&str>,
        target: &'w Value,
        layers: &[ValuesLayer<'_>],
    ) -> Self {
        let HelmValues { values, is_complete } =
            HelmValues::merge(layers, &object.value()[RELEASE_CONTENTS]);
        Self {
            object,
            chart: chart_name(chart),
            version: "",
            argo_repository: "",
            name: name.unwrap_or(&object.reference().name).to_owned(),
            namespace: target.as_str().unwrap_or(namespace(object)),
            values,
            is_complete,
        }
    }

    /// Returns the major version of the chart, unless its range allows several.
    pub(super) fn major_version(&self) -> Option<u64> {
        let version = self.version.trim_start_matches(['v', '^', '~', '=', ' ']);
        version.split('.').next()?.parse().ok().filter(|_| !version.contains([' ', '|']))
    }
}

/// Returns the name under which Flux installs a HelmRelease.
pub(crate) fn flux_release_name(release: &Object) -> String {
    let own_name = &release.reference().name;
    match ["/spec/releaseName", "/spec/targetNamespace"].map(|field| text(release.value(), field)) {
        ["", ""] => own_name.clone(),
        ["", namespace] => format!("{namespace}-{own_name}"),
        [name, _] => name.to_owned(),
    }
}

fn of_flux<'w>(object: &'w Object, world: &World<'w>) -> Release<'w> {
    let spec = &object.value()["spec"];
    let reference = &spec["chartRef"];
    let of_source = || {
        let kinds = world.store.objects.get("source.toolkit.fluxcd.io")?;
        let sources = kinds.get(text(reference, "/kind"))?;
        let own = reference["namespace"].as_str().unwrap_or(namespace(object));
        Some(&sources.get(own)?.get(text(reference, "/name"))?.value()["spec"])
    };
    let source = of_source().unwrap_or(&spec["chart"]["spec"]);
    let chart = source["url"].as_str().or(source["chart"].as_str());
    let chart = chart.unwrap_or(text(reference, "/name"));
    let versions = [&source["version"], &source["ref"]["semver"], &source["ref"]["tag"]];
    let layers = ValuesLayer::of_flux(spec, &spec["chart"]["spec"]);
    let name = flux_release_name(object);
    Release {
        version: versions.into_iter().find_map(Value::as_str).unwrap_or_default(),
        ..Release::new(object, chart, Some(&name), &spec["targetNamespace"], &layers)
    }
}

fn of_helm_chart(object: &Object) -> Release<'_> {
    let spec = &object.value()["spec"];
    let layers = ValuesLayer::of_helm_chart(spec);
    let name = spec["releaseName"].as_str();
    Release {
        version: text(spec, "/version"),
        ..Release::new(object, text(spec, "/chart"), name, &spec["targetNamespace"], &layers)
    }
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
        let packaged = source["chart"].as_str().or(url);
        let chart = packaged.or_else(|| chart_in_git(source))?;
        let target = &spec["destination"]["namespace"];
        let layers = ValuesLayer::of_argo(helm);
        Some(Release {
            // The revision of a Git repository is no version of the chart.
            version: if packaged.is_some() { text(source, "/targetRevision") } else { "" },
            argo_repository: text(source, "/repoURL"),
            ..Release::new(object, chart, helm["releaseName"].as_str(), target, &layers)
        })
    };
    let several = list(spec, "/sources");
    let single = several.is_empty().then_some(&spec["source"]);
    several.iter().chain(single).filter_map(of_source).collect()
}
