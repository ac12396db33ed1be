//! Reads manifests like kubectl does: from files, directories and standard input, with lists
//! flattened.
//!
//! No document is dropped silently. Each becomes a [`Manifest`], a [`ReadFailure`] or, only in a
//! directory, a [`SkippedDocument`]: one without `kind`, such as the values of a Helm chart. As
//! with `kubectl apply`, a file named on the command line must contain only objects, and a
//! directory must contain at least one file.

use std::fmt;
use std::io::Read;
use std::path::Path;

use serde_json::Value;

use super::files;
use super::scope::is_cluster_scoped;
use crate::object::Object;
use crate::policy::spec::GROUP;
use crate::yaml::{self, Document, Position, Positions, SyntaxError};

pub use crate::compat::cli_paths::cli_inputs_manifest::*;

/// A Kubernetes object with its source location.
#[derive(Debug, Clone)]
pub struct Manifest {
    /// Path of the file, as given or as found in a given directory; `-` for standard input.
    pub file: String,
    /// 1-based line on which the object starts.
    pub line: usize,
    /// The object, with the default namespace applied if it specifies none.
    pub object: Object,
    /// Positions of its fields.
    pub positions: Positions,
}

/// An input that could not be read and was therefore not checked.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReadFailure {
    /// Path of the file.
    pub file: String,
    /// Position in the file, or `None` if the failure concerns the whole file.
    pub position: Option<Position>,
    /// Message that describes what was found and what is accepted.
    pub message: String,
}

impl fmt::Display for ReadFailure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.position {
            Some(position) => write!(f, "{}:{position}: {}", self.file, self.message),
            None => write!(f, "{}: {}", self.file, self.message),
        }
    }
}

impl std::error::Error for ReadFailure {}

/// A document in a directory that is not a Kubernetes object.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SkippedDocument {
    /// Path of the file.
    pub file: String,
    /// Line on which the document starts.
    pub line: usize,
}

/// Result of reading a set of path arguments.
#[derive(Debug, Default)]
pub struct ManifestSet {
    /// The objects, ordered by argument, then by path, then by position in the file.
    pub manifests: Vec<Manifest>,
    /// API group and kind of each typed list without items, which declares that no such objects
    /// exist.
    pub none: Vec<(String, String)>,
    /// Documents that are not objects and were not checked.
    pub skipped: Vec<SkippedDocument>,
    /// Inputs that could not be read.
    pub failures: Vec<ReadFailure>,
}

impl ManifestSet {
    /// Returns `self` if every input could be read.
    ///
    /// # Errors
    /// Returns the first failure.
    pub fn into_result(mut self) -> Result<Self, ReadFailure> {
        match std::mem::take(&mut self.failures).into_iter().next() {
            Some(failure) => Err(failure),
            None => Ok(self),
        }
    }
}

/// Reads manifests.
#[derive(Debug, Clone, Copy)]
pub struct ManifestReader<'a> {
    /// Namespace for namespaced objects that do not specify one.
    pub namespace: &'a str,
    /// Maximum size of a document in bytes.
    pub largest: usize,
}

impl Default for ManifestReader<'_> {
    fn default() -> Self {
        Self {
            namespace: "default",
            largest: yaml::MAX_DOCUMENT_BYTES,
        }
    }
}

/// Error for a directory without manifests.
const NO_FILES: &str = "directory contains no manifests, expected a .yaml, .yml or .json file";

/// Whether a file was named explicitly or found in a directory.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    Named,
    Directory,
}

impl<'a> ManifestReader<'a> {
    /// Creates a reader with this default namespace.
    #[must_use]
    pub fn with_namespace(namespace: &'a str) -> Self {
        Self {
            namespace,
            ..Self::default()
        }
    }

    /// Removes the document size limit. In a recorded world, one list may hold all objects of a
    /// kind.
    #[must_use]
    pub fn without_size_limit(self) -> Self {
        Self {
            largest: usize::MAX,
            ..self
        }
    }

    /// Reads files and directories. `-` reads from `stdin`.
    #[must_use]
    pub fn read(&self, inputs: &[String], stdin: &mut dyn Read) -> ManifestSet {
        let mut output = ManifestSet::default();
        for input in inputs {
            let path = Path::new(input);
            if input == "-" {
                let text = files::read_stream(&mut *stdin);
                self.parser(input, &mut output).read_named(text);
            } else if path.is_dir() {
                self.directory(path, &mut output);
            } else {
                self.parser(input, &mut output)
                    .read_named(files::read_file(path));
            }
        }
        output
    }

    /// Parses `text` as the content of `file`, which must contain only objects.
    #[must_use]
    pub fn read_text(&self, file: &str, text: &str) -> ManifestSet {
        let mut output = ManifestSet::default();
        self.parser(file, &mut output)
            .read_named(Ok(text.to_owned()));
        output
    }

    /// Parses `text` as the content of a file found in a directory. Documents that are not objects
    /// are skipped.
    #[must_use]
    pub fn read_discovered(&self, file: &str, text: &str) -> ManifestSet {
        let mut output = ManifestSet::default();
        self.parser(file, &mut output)
            .read_discovered(Ok(text.to_owned()));
        output
    }

    /// Reads an object or a list of objects that is embedded in a document of `file`.
    #[must_use]
    pub fn read_embedded(&self, file: &str, value: Value, positions: Positions) -> ManifestSet {
        let mut output = ManifestSet::default();
        let line = positions.start().line;
        let part = Document {
            value,
            line,
            positions,
        };
        self.parser(file, &mut output).document(part, Origin::Named);
        output
    }

    fn directory(&self, directory: &Path, output: &mut ManifestSet) {
        let listing = files::find_manifests(directory);
        if listing.files.is_empty() && listing.failures.is_empty() {
            let file = directory.display().to_string();
            self.parser(&file, output).fail(None, NO_FILES);
        }
        for path in listing.files {
            let file = path.display().to_string();
            self.parser(&file, output)
                .read_discovered(files::read_file(&path));
        }
        for (path, error) in listing.failures {
            let file = path.display().to_string();
            self.parser(&file, output).fail(None, error.to_string());
        }
    }

    fn parser<'s>(&'s self, file: &'s str, output: &'s mut ManifestSet) -> FileParser<'s> {
        FileParser {
            file,
            reader: self,
            output,
        }
    }
}

/// Parser state for one file.
struct FileParser<'a> {
    file: &'a str,
    reader: &'a ManifestReader<'a>,
    output: &'a mut ManifestSet,
}

impl FileParser<'_> {
    /// Reads an explicitly named file, which must contain at least one object and nothing else.
    fn read_named(&mut self, text: Result<String, String>) {
        if self.documents(text, Origin::Named) == 0 {
            self.fail(None, "no objects found, expected at least one");
        }
    }

    /// Reads a file that was found in a directory.
    fn read_discovered(&mut self, text: Result<String, String>) {
        self.documents(text, Origin::Directory);
    }

    /// Reads all documents of a file. Returns their number, including those that failed.
    fn documents(&mut self, text: Result<String, String>, origin: Origin) -> usize {
        let text = match text {
            Ok(text) => text,
            Err(message) => {
                self.fail(None, message);
                return 1;
            }
        };
        let documents = yaml::read(&text, self.reader.largest);
        let count = documents.len();
        for document in documents {
            match document {
                Ok(document) => self.document(document, origin),
                Err(SyntaxError { position, message }) => self.fail(Some(position), message),
            }
        }
        count
    }

    fn fail(&mut self, position: Option<Position>, message: impl Into<String>) {
        self.output.failures.push(ReadFailure {
            file: self.file.to_owned(),
            position,
            message: message.into(),
        });
    }

    /// Flattens a document. Lists may be nested, and items keep their order.
    fn document(&mut self, document: Document, origin: Origin) {
        let mut pending = vec![(document.value, document.positions, origin)];
        while let Some((value, positions, origin)) = pending.pop() {
            match classify_list(value) {
                ListShape::Items(items) => {
                    let item_positions = positions.below("items").map_or(&[][..], Positions::items);
                    let position_of =
                        |index| item_positions.get(index).unwrap_or(&positions).clone();
                    let items = items.into_iter().enumerate().rev();
                    // A list item must be an object, even if the list was found in a directory.
                    pending.extend(
                        items.map(|(index, item)| (item, position_of(index), Origin::Named)),
                    );
                }
                ListShape::Empty(api_version, kind) => {
                    let group = api_version.split_once('/').map_or("", |(group, _)| group);
                    self.output.none.push((group.to_owned(), kind));
                }
                ListShape::NotAList(value) => self.object(value, positions, origin),
                ListShape::Malformed => {
                    let position = positions.locate("items");
                    self.fail(
                        Some(position),
                        "items is not a list, expected a list of objects",
                    );
                }
            }
        }
    }

    fn object(&mut self, value: Value, positions: Positions, origin: Origin) {
        let start = positions.start();
        if origin == Origin::Directory
            && value.get("kind").is_none()
            && !is_firebreak_object(&value)
        {
            self.output.skipped.push(SkippedDocument {
                file: self.file.to_owned(),
                line: start.line,
            });
            return;
        }
        match parse_object(value) {
            Ok(object) => self.output.manifests.push(Manifest {
                file: self.file.to_owned(),
                line: start.line,
                object: self.apply_namespace(object),
                positions,
            }),
            Err((field, message)) => self.fail(Some(positions.locate(&field)), message),
        }
    }

    fn apply_namespace(&self, object: Object) -> Object {
        if is_cluster_scoped(object.reference()) {
            object
        } else {
            object.in_namespace(self.reader.namespace)
        }
    }
}

/// Whether a document is in firebreak's API group. Such a document is never skipped, because a
/// skipped policy would allow what it forbids.
fn is_firebreak_object(value: &Value) -> bool {
    let version = value.get("apiVersion").and_then(Value::as_str);
    let group = version.and_then(|it| it.split_once('/'));
    group.is_some_and(|(group, _)| group == GROUP)
}

/// Converts a value to an object, or returns the offending field and a message. A name that is not
/// a string is usually one that YAML parses as another type, such as `n` or `007`.
fn parse_object(value: Value) -> Result<Object, (String, String)> {
    let object = Object::new(value).map_err(|error| {
        let field = error.field.trim_start_matches('/').to_owned();
        let message = format!("{field}: {}, expected a Kubernetes object", error.problem);
        (field, message)
    })?;
    for key in ["name", "namespace"] {
        let field = object.root().get("metadata").get(key);
        let text = field.string().map(drop);
        text.map_err(|error| (error.field.clone(), error.to_string()))?;
    }
    Ok(object)
}

/// A value, classified by whether it is a list of objects.
enum ListShape {
    Items(Vec<Value>),
    /// An empty typed list, with its API version and item kind.
    Empty(String, String),
    NotAList(Value),
    Malformed,
}

/// Extracts the items of `List`, `PodChaosList` and so on, and of any other kind with `items`,
/// because kubectl applies those regardless of the kind. Items without a kind get the kind that the
/// list is named after.
fn classify_list(mut value: Value) -> ListShape {
    let text = |key: &str| value.get(key).and_then(Value::as_str).map(str::to_owned);
    let kind = text("kind").unwrap_or_default();
    let item_kind = match kind.strip_suffix("List") {
        None if kind.is_empty() || value.get("items").is_none() => {
            return ListShape::NotAList(value);
        }
        item_kind => item_kind.unwrap_or_default(),
    };
    let api_version = text("apiVersion");
    match value.get_mut("items").map(Value::take) {
        Some(Value::Array(mut items)) if !items.is_empty() => {
            for item in &mut items {
                set_missing_kind(item, item_kind, api_version.as_deref());
            }
            ListShape::Items(items)
        }
        Some(Value::Null | Value::Array(_)) => match api_version {
            Some(api_version) if !item_kind.is_empty() => {
                ListShape::Empty(api_version, item_kind.to_owned())
            }
            Some(_) | None => ListShape::Items(Vec::new()),
        },
        None if !item_kind.is_empty() => ListShape::NotAList(value),
        Some(_) | None => ListShape::Malformed,
    }
}

fn set_missing_kind(item: &mut Value, kind: &str, api_version: Option<&str>) {
    let (Value::Object(item), Some(api_version)) = (item, api_version) else {
        return;
    };
    if !kind.is_empty() && !item.contains_key("kind") {
        item.insert("kind".to_owned(), Value::from(kind));
        item.insert("apiVersion".to_owned(), Value::from(api_version));
    }
}
