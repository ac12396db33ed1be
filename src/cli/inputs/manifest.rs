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
use super::list::{ListShape, classify_list};
use super::repository::recognize;
use super::scope::is_cluster_scoped;
use crate::base::object::Object;
use crate::base::yaml::{
    self, Document, DuplicateKey, ParsedDocument, Position, Positions, SyntaxError,
};
use crate::cli::terminal::sanitize::print_diagnostic;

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
    pub(crate) file: String,
    /// Position in the file, or `None` if the failure concerns the whole file.
    pub(crate) position: Option<Position>,
    /// Message that describes what was found and what is accepted.
    pub(crate) message: String,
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
#[derive(Debug, Clone, Default)]
pub struct ManifestSet {
    /// The objects, ordered by argument, then by path, then by position in the file.
    pub manifests: Vec<Manifest>,
    /// API group and kind of each typed list without items, which declares that no such objects
    /// exist.
    pub(crate) none: Vec<(String, String)>,
    /// Documents that are not objects and were not checked.
    pub skipped: Vec<SkippedDocument>,
    /// Inputs that could not be read.
    pub failures: Vec<ReadFailure>,
}

impl ManifestSet {
    /// Appends the contents of `other`.
    pub(super) fn append(&mut self, other: Self) {
        if self.manifests.is_empty() {
            self.manifests = other.manifests;
        } else {
            self.manifests.extend(other.manifests);
        }
        self.none.extend(other.none);
        self.skipped.extend(other.skipped);
        self.failures.extend(other.failures);
    }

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
        Self { namespace: "default", largest: yaml::MAX_DOCUMENT_BYTES }
    }
}

/// Error for a directory without manifests.
pub(super) const NO_FILES: &str =
    "directory contains no manifests, expected a .yaml, .yml or .json file";

/// Whether a file was named explicitly or found in a directory.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Origin {
    Named,
    Directory,
}

impl<'a> ManifestReader<'a> {
    /// Creates a reader with this default namespace.
    #[must_use]
    pub(crate) fn with_namespace(namespace: &'a str) -> Self {
        Self { namespace, ..Self::default() }
    }

    /// Removes the document size limit. In a recorded world, one list may hold all objects of a
    /// kind.
    #[must_use]
    pub(crate) fn without_size_limit(self) -> Self {
        Self { largest: usize::MAX, ..self }
    }

    /// Reads files and directories. `-` reads from `stdin`.
    #[must_use]
    pub fn read(&self, inputs: &[String], stdin: &mut dyn Read) -> ManifestSet {
        let mut output = ManifestSet::default();
        for input in inputs {
            let path = Path::new(input);
            if input == "-" {
                let text = files::read_stream(&mut *stdin);
                self.parser(input, &mut output).with_warnings().read_named(text.as_deref());
            } else if path.is_dir() {
                self.directory(path, &mut output);
            } else {
                self.parser(input, &mut output)
                    .with_warnings()
                    .read_named(files::read_file(path).as_deref());
            }
        }
        output
    }

    /// Parses `text` as the content of `file`, which must contain only objects.
    #[must_use]
    pub fn read_text(&self, file: &str, text: &str) -> ManifestSet {
        let mut output = ManifestSet::default();
        self.parser(file, &mut output).read_named(Ok(text));
        output
    }

    /// Parses `text` as the content of a file found in a directory. Documents that are not objects
    /// are skipped.
    #[must_use]
    pub fn read_discovered(&self, file: &str, text: &str) -> ManifestSet {
        let mut output = ManifestSet::default();
        self.parser(file, &mut output).read_discovered(Ok(text));
        output
    }

    /// Parses like [`Self::read_discovered`], and adds to `warnings`.
    pub(super) fn read_with_warnings(
        &self,
        file: &str,
        text: &str,
        warnings: &mut Vec<String>,
    ) -> ManifestSet {
        let mut output = ManifestSet::default();
        let mut parser = self.parser(file, &mut output);
        parser.read_discovered(Ok(text));
        warnings.append(&mut parser.warnings);
        output
    }

    /// Reads an object or a list of objects that is embedded in a document of `file`.
    #[must_use]
    pub(crate) fn read_embedded(
        &self,
        file: &str,
        value: Value,
        positions: Positions,
    ) -> ManifestSet {
        let mut output = ManifestSet::default();
        let line = positions.start().line;
        let part = Document { value, line, positions };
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
                .with_warnings()
                .read_discovered(files::read_file(&path).as_deref());
        }
        for (path, error) in listing.failures {
            let file = path.display().to_string();
            self.parser(&file, output).fail(None, error.to_string());
        }
    }

    fn parser<'s>(&'s self, file: &'s str, output: &'s mut ManifestSet) -> FileParser<'s> {
        FileParser { file, reader: self, prints_warnings: false, warnings: Vec::new(), output }
    }
}

/// Parser state for one file.
struct FileParser<'a> {
    file: &'a str,
    reader: &'a ManifestReader<'a>,
    prints_warnings: bool,
    /// Those that were not printed.
    warnings: Vec<String>,
    output: &'a mut ManifestSet,
}

impl FileParser<'_> {
    fn with_warnings(mut self) -> Self {
        self.prints_warnings = true;
        self
    }

    /// Reads an explicitly named file, which must contain at least one object and nothing else.
    fn read_named(&mut self, text: Result<&str, &String>) {
        if self.documents(text, Origin::Named) == 0 {
            self.fail(None, "no objects found, expected at least one");
        }
    }

    /// Reads a file that was found in a directory.
    fn read_discovered(&mut self, text: Result<&str, &String>) {
        self.documents(text, Origin::Directory);
    }

    /// Reads all documents of a file. Returns their number, including those that failed.
    fn documents(&mut self, text: Result<&str, &String>, origin: Origin) -> usize {
        let text = match text {
            Ok(text) => text,
            Err(message) => {
                self.fail(None, message);
                return 1;
            }
        };
        let mut count = 0;
        for document in yaml::read_with_duplicates(text, self.reader.largest) {
            count += 1;
            match document {
                Ok(ParsedDocument { document, duplicates }) => {
                    let first = self.output.manifests.len();
                    self.document(document, origin);
                    self.report_duplicates(&duplicates, first, text);
                }
                Err(SyntaxError { position, message }) => self.fail(Some(position), message),
            }
        }
        count
    }

    /// Rejects a document with duplicate keys if it has a chaos object or a policy, and warns about
    /// any other. Its objects start at index `first`.
    fn report_duplicates(&mut self, duplicates: &[DuplicateKey], first: usize, text: &str) {
        let Some(SyntaxError { position, message }) = duplicates.first().map(DuplicateKey::error)
        else {
            return;
        };
        let objects = self.output.manifests.get(first..).unwrap_or_default();
        // Without `---` between two objects, the second replaces the first.
        let may_hide_chaos =
            duplicates.iter().any(|it| it.key == "kind" && it.position.column == 1)
                && recognize::looks_like_chaos(text);
        if may_hide_chaos || objects.iter().any(|it| recognize::is_chaos_or_policy(&it.object)) {
            self.output.manifests.truncate(first);
            self.fail(Some(position), format!("{message}, expected each key once"));
        } else if !objects.is_empty() {
            let warning =
                format!("warning: {}:{position}: {message}; the last value applies", self.file);
            if self.prints_warnings {
                print_diagnostic(&warning);
            } else {
                self.warnings.push(warning);
            }
        }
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
                    self.fail(Some(position), "items is not a list, expected a list of objects");
                }
            }
        }
    }

    fn object(&mut self, value: Value, positions: Positions, origin: Origin) {
        let start = positions.start();
        if origin == Origin::Directory && value.get("kind").is_none() && !has_chaos_group(&value) {
            self.output
                .skipped
                .push(SkippedDocument { file: self.file.to_owned(), line: start.line });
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

/// Whether a document is in the API group of firebreak or a chaos tool. Such a document is never
/// skipped, because it was meant to be judged or to forbid something.
fn has_chaos_group(value: &Value) -> bool {
    let version = value.get("apiVersion").and_then(Value::as_str);
    version.is_some_and(recognize::is_chaos_group)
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
