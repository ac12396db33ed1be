//! The `helmCharts` of a kustomization. kustomize renders them only if each chart is at hand, because
//! it would download any other into the repository.

use std::path::{Path, PathBuf};

use serde_json::Value;

use super::chart::{Chart, is_chart};
use super::kustomization::Kustomization;
use super::unrendered::Problem;
use crate::base::advice::shell_quote;

const RENDER_IT: &str = "render both sides with --enable-helm, and compare them with `firebreak check AFTER --base BEFORE`";

/// One entry of `helmCharts`.
#[derive(Debug)]
pub(super) struct Inflation {
    /// The directory that kustomize looks in for the chart, or pulls it into.
    home: PathBuf,
    entry: Value,
}

impl Inflation {
    /// Returns the entries of a kustomization in `dir`.
    pub(super) fn all(dir: &Path, document: &Value) -> Vec<Self> {
        let home = dir
            .join(field(field(document, "helmGlobals"), "chartHome").as_str().unwrap_or("charts"));
        let entries = field(document, "helmCharts").as_array().into_iter().flatten();
        let inflation = |entry: &Value| {
            let text = |key| field(entry, key).as_str().unwrap_or_default();
            let is_versioned = !text("version").is_empty() && !text("repo").is_empty();
            let own = format!("{}-{}", text("name"), text("version"));
            let home = if is_versioned { home.join(own) } else { home.clone() };
            Self { home, entry: entry.clone() }
        };
        entries.map(inflation).collect()
    }

    pub(super) fn inline_values(&self) -> &Value {
        field(&self.entry, "valuesInline")
    }

    pub(super) fn text(&self, key: &str) -> &str {
        field(&self.entry, key).as_str().unwrap_or_default()
    }

    pub(super) fn dir(&self) -> PathBuf {
        self.home.join(self.text("name"))
    }

    pub(super) fn values_files(&self) -> impl Iterator<Item = &str> {
        let more = field(&self.entry, "additionalValuesFiles").as_array().into_iter().flatten();
        more.chain([field(&self.entry, "valuesFile")]).filter_map(Value::as_str)
    }

    fn require_at_hand(&self, remote_bases: bool) -> Result<(), Problem> {
        let fields = self.entry.as_object().into_iter().flatten().map(|(_, value)| value);
        let mut texts = fields.filter_map(Value::as_str);
        if let Some(flag) = texts.find(|text| text.starts_with('-')) {
            let cause = format!("Helm would take {flag:?} in helmCharts for a flag");
            return Err(Problem::new(cause, "correct it"));
        }
        let file = self.dir().join("Chart.yaml");
        if is_chart(&file) {
            return Chart { file: &file }.require_local_schema(remote_bases);
        }
        let cause = format!("the chart {} of its helmCharts is not at hand", self.text("name"));
        Err(Problem::new(cause, self.how_to_provide()))
    }

    fn how_to_provide(&self) -> String {
        let name = self.text("name");
        let chart = match self.text("repo") {
            "" => return format!("put it in {}", self.dir().display()),
            repo if repo.starts_with("oci://") => {
                shell_quote(&format!("{}/{name}", repo.trim_end_matches('/')))
            }
            repo => format!("{} --repo {}", shell_quote(name), shell_quote(repo)),
        };
        let version = match self.text("version") {
            "" => String::new(),
            version => format!(" --version {}", shell_quote(version)),
        };
        let home = shell_quote(&self.home.to_string_lossy());
        format!("run `helm pull {chart}{version} --untar --untardir {home}` first")
    }
}

/// Returns whether kustomize needs Helm for a tree, or why it must not have it.
pub(super) fn needs_helm(tree: &[Kustomization], remote_bases: bool) -> Result<bool, Problem> {
    if !tree.iter().any(|member| member.has_charts) {
        return Ok(false);
    }
    if tree.iter().any(|member| member.has_other_inflation) {
        let cause = "it has charts together with generators, or with Helm settings of its own";
        return Err(Problem::new(cause, RENDER_IT));
    }
    for inflation in tree.iter().flat_map(|member| &member.inflations) {
        inflation.require_at_hand(remote_bases)?;
    }
    Ok(true)
}

/// Returns the canonical directories of the charts that a tree inflates.
pub(super) fn chart_dirs(tree: &[Kustomization]) -> impl Iterator<Item = PathBuf> {
    let inflations = tree.iter().flat_map(|member| &member.inflations);
    inflations.filter_map(|inflation| inflation.dir().canonicalize().ok())
}

/// Looks a field up as kustomize does, in any case.
pub(super) fn field<'v>(map: &'v Value, key: &str) -> &'v Value {
    let mut fields = map.as_object().into_iter().flatten();
    fields
        .rfind(|(name, _)| name.eq_ignore_ascii_case(key))
        .map_or(&Value::Null, |(_, value)| value)
}
