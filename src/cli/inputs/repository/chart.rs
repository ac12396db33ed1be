//! Helm charts: their templates, and the template that each rendered object comes from.

use std::path::{Path, PathBuf};

use super::kustomization::directory;
use super::recognize::looks_like_chaos;
use super::unrendered::Problem;
use crate::cli::inputs::files::{find_by_extension, read_file};

/// Directories of a chart whose files only Helm can read.
const TEMPLATE_DIRS: [&str; 2] = ["templates", "charts"];

/// Whether a file is the `Chart.yaml` of a chart that has something to render.
pub(crate) fn is_chart(file: &Path) -> bool {
    let has_templates = || TEMPLATE_DIRS.iter().any(|it| file.with_file_name(it).is_dir());
    file.file_name().is_some_and(|it| it == "Chart.yaml") && has_templates()
}

/// A chart in a directory.
pub(crate) struct Chart<'a> {
    /// Path of `Chart.yaml`.
    pub(crate) file: &'a Path,
}

impl Chart<'_> {
    /// Whether the chart only provides templates to other charts.
    pub(crate) fn is_library(&self) -> bool {
        let text = read_file(self.file).unwrap_or_default();
        let mut types = text.lines().filter_map(|it| it.strip_prefix("type:"));
        types.any(|it| it.trim_start_matches([' ', '"', '\'']).starts_with("library"))
    }

    /// Returns the templates and the files of subcharts.
    pub(crate) fn templates(&self) -> Vec<PathBuf> {
        let dirs = TEMPLATE_DIRS.iter().map(|it| self.file.with_file_name(it));
        dirs.flat_map(|it| find_by_extension(&it, &["yaml", "yml", "json", "tpl"]).files).collect()
    }

    /// Fails if Helm would download a schema to validate the values, and may not.
    pub(super) fn require_local_schema(&self, remote_bases: bool) -> Result<(), Problem> {
        if !remote_bases && self.has_remote_schema() {
            return Err(Problem::remote("a reference in values.schema.json"));
        }
        Ok(())
    }

    fn has_remote_schema(&self) -> bool {
        let files = find_by_extension(directory(self.file), &["json"]).files;
        let schemas = files.iter().filter(|it| it.ends_with("values.schema.json"));
        schemas.filter_map(|it| read_file(it).ok()).any(|text| {
            let mut references = text.split("\"$ref\"").skip(1);
            references.any(|it| it.trim_start_matches([':', ' ', '\n', '"']).starts_with("http"))
        })
    }

    /// Returns the line of each `# Source:` comment in Helm's output, and the file that it names.
    /// The templates of a packaged subchart have no file, and are located at `Chart.yaml`.
    pub(crate) fn sources(&self, output: &str) -> Vec<(usize, PathBuf)> {
        let comments = output.lines().zip(1..).filter_map(|(text, line)| {
            let (_chart, name) = text.strip_prefix("# Source: ")?.split_once('/')?;
            let template = self.file.with_file_name(name);
            Some((line, if template.is_file() { template } else { self.file.to_owned() }))
        });
        comments.collect()
    }
}

/// Whether a file seems to contain chaos.
pub(crate) fn has_chaos(file: &Path) -> bool {
    read_file(file).is_ok_and(|it| looks_like_chaos(&it))
}
