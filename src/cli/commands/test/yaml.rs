//! Parses YAML tests: documents with a `tests` list. The other top-level fields apply to every test
//! in the list.

use std::rc::Rc;

use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use super::case::{LineSpan, ParsedTests, PolicyTest, TestFile, TestRequest};
use super::expected::{DECISIONS, ExpectedVerdict, WILDCARD};
use super::fixture::{Fixture, ManifestCache, require_complete};
use crate::base::request::User;
use crate::base::yaml::{self, Document, Position};
use crate::cli::inputs;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::manifest::{Manifest, ManifestSet};

/// Paths of files and directories, or inline objects.
type ManifestRefs = Vec<Value>;

/// A document that contains tests.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct TestDocument {
    #[serde(default)]
    policies: ManifestRefs,
    #[serde(default)]
    world: ManifestRefs,
    now: Option<Timestamp>,
    tests: Vec<Case>,
}

/// An item of `tests`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    name: String,
    #[serde(default)]
    policies: ManifestRefs,
    #[serde(default)]
    world: ManifestRefs,
    object: Value,
    #[serde(default)]
    user: String,
    #[serde(default)]
    groups: Vec<String>,
    now: Option<Timestamp>,
    expect: Expectation,
}

/// The `expect` field of a test.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Expectation {
    decision: String,
    reasons: Option<Vec<String>>,
}

/// Parser for a YAML test file.
pub(crate) struct YamlParser<'a> {
    /// The file.
    pub(crate) sheet: &'a TestFile,
    /// Cache through which referenced files are read.
    pub(crate) shelf: &'a ManifestCache<'a>,
    /// Default cluster and policies.
    pub(crate) base: &'a Fixture,
    /// Default time at which to judge.
    pub(crate) now: Timestamp,
}

/// Cheap check for a `tests` list. Most files next to policies have none.
fn may_have_tests(text: &str) -> bool {
    text.contains("\"tests\"")
        || text.contains("expect:")
        || text.lines().any(|line| line.starts_with("tests:"))
}

impl YamlParser<'_> {
    /// Parses the tests of the file.
    #[must_use]
    pub(crate) fn parse(&self) -> ParsedTests {
        let mut tests = ParsedTests::default();
        if !may_have_tests(&self.sheet.text) {
            return tests;
        }
        for document in yaml::read(&self.sheet.text, yaml::MAX_DOCUMENT_BYTES) {
            match document {
                Ok(document) if is_test_document(&document.value) => {
                    self.parse_document(&document, &mut tests);
                }
                Ok(_) => {}
                Err(error) => {
                    let Position { line, column } = error.position;
                    let failure = self.sheet.failure(line, error.message);
                    tests.failures.push(InputFailure { column, ..failure });
                }
            }
        }
        tests
    }

    fn parse_document(&self, document: &Document, tests: &mut ParsedTests) {
        let read = self.deserialize(document).map_err(|errors| vec![errors]);
        let shared = read.and_then(|parsed| {
            let start = self.base.without_policies();
            let fixture =
                self.build_fixture(&start, &parsed.policies, &parsed.world, document, "")?;
            Ok((parsed, fixture))
        });
        let (parsed, fixture) = match shared {
            Ok(shared) => shared,
            Err(errors) => {
                tests.failures.extend(errors);
                return;
            }
        };
        let now = parsed.now.unwrap_or(self.now);
        for (index, case) in parsed.tests.into_iter().enumerate() {
            let test_path = format!("tests[{index}]");
            match self.parse_test(case, &fixture, now, document, &test_path) {
                Ok(test) => tests.all.push(test),
                Err(errors) => tests.failures.extend(errors),
            }
        }
    }

    /// Deserializes a document. Errors have a source location.
    fn deserialize(&self, document: &Document) -> Result<TestDocument, InputFailure> {
        serde_path_to_error::deserialize(&document.value).map_err(|error| {
            let path = error.path().to_string();
            let path = path.trim_matches('.');
            let mut message = error.inner().to_string();
            if !message.contains("expected") {
                message.push_str(", expected it to be set");
            }
            let separator = if path.is_empty() { "" } else { ": " };
            self.failure_at(document, path, &format!("{path}{separator}{message}"))
        })
    }

    fn failure_at(&self, document: &Document, path: &str, message: &str) -> InputFailure {
        let Position { line, column } = document.positions.locate(path);
        InputFailure { column, ..self.sheet.failure(line, message) }
    }

    fn build_fixture(
        &self,
        outer: &Fixture,
        policies: &ManifestRefs,
        world: &ManifestRefs,
        document: &Document,
        test_path: &str,
    ) -> Result<Fixture, Vec<InputFailure>> {
        let load_all = |key: &str, refs: &ManifestRefs| {
            let refs = refs.iter().enumerate();
            let loaded = refs.map(|(index, item)| {
                let path = format!("{test_path}.{key}[{index}]");
                self.load_manifests(item, document, path.trim_start_matches('.'))
            });
            loaded.collect::<Result<Vec<Rc<ManifestSet>>, Vec<InputFailure>>>()
        };
        let policies = load_all("policies", policies)?;
        let world = load_all("world", world)?;
        Ok(outer.with_world(&world).with_policies(&policies))
    }

    /// Reads the manifests at a path, or an inline object.
    fn load_manifests(
        &self,
        item: &Value,
        document: &Document,
        path: &str,
    ) -> Result<Rc<ManifestSet>, Vec<InputFailure>> {
        match item {
            Value::String(name) => self.shelf.load(&self.sheet.resolve(name)),
            Value::Object(_) => {
                let positions = document.positions.below(path);
                let positions = positions.unwrap_or(&document.positions).clone();
                let reader = &self.shelf.reader;
                let manifest_set = reader.read_embedded(&self.sheet.file, item.clone(), positions);
                require_complete(Rc::new(manifest_set))
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::Array(_) => {
                let message = format!("{path}: {item}, expected a file name or an object");
                Err(vec![self.failure_at(document, path, &message)])
            }
        }
    }

    fn parse_test(
        &self,
        case: Case,
        outer: &Fixture,
        now: Timestamp,
        document: &Document,
        test_path: &str,
    ) -> Result<PolicyTest, Vec<InputFailure>> {
        let line = document.positions.locate(test_path).line;
        let fixture =
            self.build_fixture(outer, &case.policies, &case.world, document, test_path)?;
        let fixture = if fixture.rules.written.is_empty() {
            self.sheet.with_default_policies(&fixture, self.base, line)?
        } else {
            fixture
        };
        let path = format!("{test_path}.object");
        let loaded = self.load_manifests(&case.object, document, &path)?;
        let fail = |path: &str, message: &str| {
            let message = format!("{path}: {message}");
            vec![self.failure_at(document, path, &message)]
        };
        let [Manifest { object, .. }] = loaded.manifests.as_slice() else {
            let problem = format!("found {} objects, expected one", loaded.manifests.len());
            return Err(fail(&path, &problem));
        };
        let user = User { groups: case.groups, ..User::named(case.user) };
        let request = inputs::request(object.clone(), &user);
        let request = request.map_err(|error| fail(&path, &format!("{error:#}")))?;
        let path = format!("{test_path}.expect");
        if !DECISIONS.contains(&case.expect.decision.as_str()) {
            let problem = format!("{:?}, expected {}", case.expect.decision, DECISIONS.join(", "));
            return Err(fail(&format!("{path}.decision"), &problem));
        }
        Ok(PolicyTest {
            name: case.name,
            line,
            scene: fixture,
            asked: vec![TestRequest { request, now: case.now.unwrap_or(now) }],
            expected: vec![case.expect.into()],
            place: self.field_span(document.positions.locate(&path)),
        })
    }

    /// Returns the lines of a field: its first line and the more deeply indented ones that follow.
    fn field_span(&self, start: Position) -> LineSpan {
        let mut lines = self.sheet.text.lines().skip(start.line.saturating_sub(1));
        let depth = start.column.saturating_sub(1);
        let indent = lines.next().unwrap_or_default().chars().take(depth);
        let blank = |line: &str| line.trim().is_empty();
        let is_nested = |line: &&str| blank(line) || line.len() - line.trim_start().len() > depth;
        let nested: Vec<&str> = lines.take_while(is_nested).collect();
        // Trailing blank lines are not part of the field.
        let last = nested.iter().rposition(|line| !blank(line));
        LineSpan {
            indent: indent.collect(),
            lines: start.line..start.line + 1 + last.map_or(0, |last| last + 1),
        }
    }
}

/// Whether a document is a test list, rather than a Kubernetes object with a `tests` field.
fn is_test_document(value: &Value) -> bool {
    // Tests under a misspelled key must be reported, and not skipped.
    let mut fields = value.as_object().into_iter().flat_map(|fields| fields.values());
    let has_cases = fields.any(|list| list[0]["expect"]["decision"].is_string());
    (has_cases || value.get("tests").is_some()) && value.get("kind").is_none()
}

impl From<Expectation> for ExpectedVerdict {
    fn from(parsed: Expectation) -> Self {
        let open = parsed.reasons.is_none();
        let (others, reasons): (Vec<String>, Vec<String>) =
            parsed.reasons.unwrap_or_default().into_iter().partition(|reason| reason == WILDCARD);
        Self { decision: parsed.decision, reasons, open: open || !others.is_empty() }
    }
}

/// Formats an expectation as a one-line `expect` field.
#[must_use]
pub(crate) fn format_expect(expected: &ExpectedVerdict) -> String {
    let quote = |reason: &String| {
        let is_name = reason.chars().all(char::is_alphanumeric);
        if is_name { reason.clone() } else { Value::from(reason.as_str()).to_string() }
    };
    let others = expected.open.then(|| format!("{WILDCARD:?}"));
    let reasons: Vec<String> = expected.reasons.iter().map(quote).chain(others).collect();
    let decision = &expected.decision;
    format!("expect: {{decision: {decision}, reasons: [{}]}}", reasons.join(", "))
}
