//! Reads a file of a directory that needs no rendering, and may or may not be a manifest.

use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use super::Scan;
use super::deployers::items;
use super::kustomization::{directory, identity};
use super::other_tools::Tool;
use super::recognize::{looks_like_chaos, looks_like_manifest, may_contain_objects};
use super::releases::read_values;
use super::unrendered::{CORRECT_OR_EXCLUDE, Problem};
use crate::cli::inputs::files::{self, MAX_FILE_BYTES};
use crate::cli::inputs::manifest::{ReadFailure, SkippedDocument};

/// Number of bytes that decide whether an oversized file is a manifest.
const SAMPLE_BYTES: u64 = 64 << 10;

impl Scan<'_> {
    pub(super) fn plain_file(&mut self, path: &Path) {
        let file = path.display().to_string();
        let text = match files::read_file(path) {
            Ok(text) => text,
            Err(reason) if is_oversized_data(path) => {
                return self.not_judged(path, Problem::new(reason, CORRECT_OR_EXCLUDE));
            }
            Err(reason) => return self.fail(path, reason),
        };
        if let Some(tool) = Tool::of_file(path, &text) {
            return self.report_other_tool(tool, path);
        }
        self.test_inputs.extend(inputs_of_tests(path, &text));

        if !may_contain_objects(&text) {
            return self.output.set.skipped.push(SkippedDocument { file, line: 1 });
        }
        let mut set = self.reader.read_with_warnings(&file, &text, &mut self.warnings);
        let is_incomplete = !set.failures.is_empty();
        if is_incomplete && !looks_like_chaos(&text) {
            let first = std::mem::take(&mut set.failures).into_iter().next();
            if let Some(ReadFailure { position, message, .. }) = first
                && looks_like_manifest(&text)
            {
                let cause = position.map_or(message.clone(), |at| format!("{at}: {message}"));
                self.not_judged(path, Problem::new(cause, CORRECT_OR_EXCLUDE));
            }
            set.skipped.push(SkippedDocument { file, line: 1 });
        }
        self.output.set.append(set);
    }
}

/// Returns the manifests that a file with policy tests submits, and that are kept beside it or below.
fn inputs_of_tests(file: &Path, text: &str) -> Vec<PathBuf> {
    if !text.lines().any(|line| line.starts_with("tests:")) {
        return Vec::new();
    }
    let tests = read_values(file).unwrap_or_default();

    let dir = directory(&identity(file)).to_owned();
    let named = items(&tests["tests"]).filter_map(|test| test["object"].as_str());
    named.map(|name| identity(&dir.join(name))).filter(|input| input.starts_with(&dir)).collect()
}

/// Whether a file is too large to read, and does not start like a manifest.
fn is_oversized_data(path: &Path) -> bool {
    let file = File::open(path).ok();
    let file = file.filter(|it| it.metadata().is_ok_and(|it| it.len() > MAX_FILE_BYTES));
    let sample = file.and_then(|it| files::read_stream(it.take(SAMPLE_BYTES)).ok());
    sample.is_some_and(|it| !it.contains("apiVersion") && !looks_like_chaos(&it))
}
