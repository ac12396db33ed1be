//! Recognizes the files of the tools that firebreak does not imitate. It takes their rendered output instead.

use std::path::{Path, PathBuf};

use ignore::WalkBuilder;

use super::Scan;
use super::kustomization::directory;
use super::unrendered::{Inputs, OtherTool, Problem};
use crate::cli::inputs::files::{has_extension, read_file};
use crate::model::inventory::mentions_database;

/// The extensions of the files from which such a tool may take values or templates.
const INPUT_EXTENSIONS: &[&str] = &["gotmpl", "json", "jsonnet", "libsonnet", "tpl", "yaml", "yml"];

#[derive(Debug, Clone, Copy)]
pub(crate) enum Tool {
    Helmfile,
    Fleet,
    Jsonnet,
}

impl Tool {
    /// Returns the tool that starts from a file with this text. A manifest may well be called `fleet.yaml`.
    pub(crate) fn of_file(file: &Path, text: &str) -> Option<Self> {
        let tool = Self::of_name(file)?;
        if has_kind(text) { None } else { Some(tool) }
    }

    pub(super) fn of_name(file: &Path) -> Option<Self> {
        let name = file.file_name()?.to_str()?;
        let name = name.strip_suffix(".gotmpl").unwrap_or(name);
        let yaml = name.strip_suffix(".yaml").or(name.strip_suffix(".yml"));

        if yaml == Some("helmfile") || yaml.is_some() && directory(file).ends_with("helmfile.d") {
            Some(Self::Helmfile)
        } else if yaml == Some("fleet") {
            Some(Self::Fleet)
        } else if name == "jsonnetfile.json" || has_extension(file, &["jsonnet"]) {
            // Libraries bring their own examples and tests.
            (!file.iter().any(|name| name == "vendor")).then_some(Self::Jsonnet)
        } else {
            None
        }
    }

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Helmfile => "helmfile",
            Self::Fleet => "Fleet",
            Self::Jsonnet => "jsonnet",
        }
    }
}

/// Whether a file has objects that need no tool. Those are judged themselves.
fn is_plain_manifest(text: &str) -> bool {
    has_kind(text) && !text.contains("{{")
}

fn has_kind(text: &str) -> bool {
    text.lines().any(|line| line.starts_with("kind:"))
}

/// Returns the files that a tool may read. Which of those it does read, only the tool knows.
fn inputs_of(tool: Tool, file: &Path) -> Inputs {
    let dir = directory(file);
    let dir = if dir.ends_with("helmfile.d") { directory(dir) } else { dir };

    let mut paths: Vec<PathBuf> = Vec::new();
    let mut may_hold_database = false;
    for entry in WalkBuilder::new(dir).git_global(false).build().flatten() {
        let path = entry.path();
        if !has_extension(path, INPUT_EXTENSIONS) {
            continue;
        }
        let Ok(text) = read_file(path) else { continue };
        let is_plain = is_plain_manifest(&text);
        // Fleet also decides where the plain manifests of its directory go.
        if !is_plain || matches!(tool, Tool::Fleet) {
            may_hold_database = may_hold_database || mentions_database(&text);
        }
        if !is_plain {
            paths.push(entry.into_path());
        }
    }

    // A file that a change removes is among the inputs of the base only, so their names are compared.
    let relative = paths.iter().filter_map(|path| path.strip_prefix(dir).ok());
    let settings = relative.map(|path| path.display().to_string()).collect();
    Inputs { paths, settings, tool: Some(OtherTool { may_hold_database }) }
}

impl Scan<'_> {
    pub(super) fn report_other_tool(&mut self, tool: Tool, file: &Path) {
        let problem = Problem::new(
            format!("firebreak does not render {}", tool.name()),
            "give it the rendered output, with the lines that `firebreak init` prints",
        );
        self.not_rendered(file, problem, false, inputs_of(tool, file));
    }
}
