//! Parses YAML tests: documents with a `tests` list. The other top-level fields apply to every test
//! in the list.

use std::rc::Rc;

use jiff::Timestamp;
use serde::Deserialize;
use serde_json::Value;

use super::case::{Asked, Place, Sheet, Test, Tests};
use super::expected::{DECISIONS, Expected, OTHERS};
use super::scene::{Scene, Shelf, whole};
use crate::cli::inputs;
use crate::cli::inputs::manifest::{Manifest, Reading};
use crate::cli::report::Failure;
use crate::request::User;
use crate::yaml::{self, Document, Position};

/// Paths of files and directories, or inline objects.
type Things = Vec<Value>;

/// A document that contains tests.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    #[serde(default)]
    policies: Things,
    #[serde(default)]
    world: Things,
    now: Option<Timestamp>,
    tests: Vec<Case>,
}

/// An item of `tests`.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Case {
    name: String,
    #[serde(default)]
    policies: Things,
    #[serde(default)]
    world: Things,
    object: Value,
    #[serde(default)]
    user: String,
    #[serde(default)]
    groups: Vec<String>,
    now: Option<Timestamp>,
    expect: Verdict,
}

/// The `expect` field of a test.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
struct Verdict {
    decision: String,
    reasons: Option<Vec<String>>,
}

/// Parser for a YAML test file.
pub struct List<'a> {
    /// The file.
    pub sheet: &'a Sheet,
    /// Cache through which referenced files are read.
    pub shelf: &'a Shelf<'a>,
    /// Default cluster and policies.
    pub base: &'a Scene,
    /// Default time at which to judge.
    pub now: Timestamp,
}

/// Cheap check for a `tests` list. Most files next to policies have none.
fn may_have_tests(text: &str) -> bool {
    text.contains("\"tests\"") || text.lines().any(|line| line.starts_with("tests:"))
}

impl List<'_> {
    /// Parses the tests of the file.
    #[must_use]
    pub fn tests(&self) -> Tests {
        let mut tests = Tests::default();
        if !may_have_tests(&self.sheet.text) {
            return tests;
        }
        for document in yaml::read(&self.sheet.text, yaml::LARGEST) {
            match document {
                Ok(document) if is_list(&document.value) => self.document(&document, &mut tests),
                Ok(_) => {}
                Err(error) => {
                    let Position { line, column } = error.position;
                    let failure = self.sheet.failure(line, error.message);
                    tests.failures.push(Failure { column, ..failure });
                }
            }
        }
        tests
    }

    fn document(&self, document: &Document, tests: &mut Tests) {
        let read = self.read(document).map_err(|wrong| vec![wrong]);
        let around = read.and_then(|written| {
            let start = self.base.without_rules();
            let scene = self.scene(&start, (&written.policies, &written.world), (document, ""))?;
            Ok((written, scene))
        });
        let (written, scene) = match around {
            Ok(around) => around,
            Err(wrong) => {
                tests.failures.extend(wrong);
                return;
            }
        };
        let now = written.now.unwrap_or(self.now);
        for (index, case) in written.tests.into_iter().enumerate() {
            let own = format!("tests[{index}]");
            match self.test(case, (&scene, now), (document, &own)) {
                Ok(test) => tests.all.push(test),
                Err(wrong) => tests.failures.extend(wrong),
            }
        }
    }

    /// Deserializes a document. Errors have a source location.
    fn read(&self, document: &Document) -> Result<Written, Failure> {
        serde_path_to_error::deserialize(&document.value).map_err(|error| {
            let path = error.path().to_string();
            let path = path.trim_matches('.');
            let mut message = error.inner().to_string();
            if !message.contains("expected") {
                message.push_str(", expected it to be set");
            }
            let place = if path.is_empty() { "" } else { ": " };
            self.wrong((document, path), &format!("{path}{place}{message}"))
        })
    }

    fn wrong(&self, (document, path): (&Document, &str), message: &str) -> Failure {
        let Position { line, column } = document.positions.locate(path);
        Failure {
            column,
            ..self.sheet.failure(line, message)
        }
    }

    fn scene(
        &self,
        outer: &Scene,
        (policies, world): (&Things, &Things),
        (document, own): (&Document, &str),
    ) -> Result<Scene, Vec<Failure>> {
        let of = |key: &str, things: &Things| {
            let things = things.iter().enumerate();
            let given = things.map(|(index, thing)| {
                let path = format!("{own}.{key}[{index}]");
                self.given(thing, (document, path.trim_start_matches('.')))
            });
            given.collect::<Result<Vec<Rc<Reading>>, Vec<Failure>>>()
        };
        let (policies, world) = (of("policies", policies)?, of("world", world)?);
        Ok(outer.with_world(&world).with_rules(&policies))
    }

    /// Reads the manifests at a path, or an inline object.
    fn given(
        &self,
        thing: &Value,
        (document, path): (&Document, &str),
    ) -> Result<Rc<Reading>, Vec<Failure>> {
        match thing {
            Value::String(name) => self.shelf.file(&self.sheet.beside(name)),
            Value::Object(_) => {
                let positions = document.positions.below(path);
                let positions = positions.unwrap_or(&document.positions).clone();
                let reader = &self.shelf.reader;
                let reading = reader.read_part(&self.sheet.file, thing.clone(), positions);
                whole(Rc::new(reading))
            }
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::Array(_) => {
                let message = format!("{path}: {thing}, expected a file name or an object");
                Err(vec![self.wrong((document, path), &message)])
            }
        }
    }

    fn test(
        &self,
        case: Case,
        (around, now): (&Scene, Timestamp),
        (document, own): (&Document, &str),
    ) -> Result<Test, Vec<Failure>> {
        let line = document.positions.locate(own).line;
        let scene = self.scene(around, (&case.policies, &case.world), (document, own))?;
        let scene = if scene.rules.written.is_empty() {
            self.sheet.policed(&scene, self.base, line)?
        } else {
            scene
        };
        let path = format!("{own}.object");
        let given = self.given(&case.object, (document, &path))?;
        let wrong = |path: &str, message: &str| {
            let message = format!("{path}: {message}");
            vec![self.wrong((document, path), &message)]
        };
        let [Manifest { object, .. }] = given.manifests.as_slice() else {
            let found = format!("found {} objects, expected one", given.manifests.len());
            return Err(wrong(&path, &found));
        };
        let user = User {
            groups: case.groups,
            ..User::named(case.user)
        };
        let request = inputs::request(object.clone(), &user);
        let request = request.map_err(|error| wrong(&path, &format!("{error:#}")))?;
        let path = format!("{own}.expect");
        if !DECISIONS.contains(&case.expect.decision.as_str()) {
            let found = format!(
                "{:?}, expected {}",
                case.expect.decision,
                DECISIONS.join(", ")
            );
            return Err(wrong(&format!("{path}.decision"), &found));
        }
        Ok(Test {
            name: case.name,
            line,
            scene,
            asked: vec![Asked {
                request,
                now: case.now.unwrap_or(now),
            }],
            expected: vec![case.expect.into()],
            place: self.place(document.positions.locate(&path)),
        })
    }

    /// Returns the lines of a field: its first line and the more deeply indented ones that follow.
    fn place(&self, start: Position) -> Place {
        let mut lines = self.sheet.text.lines().skip(start.line.saturating_sub(1));
        let before = start.column.saturating_sub(1);
        let indent = lines.next().unwrap_or_default().chars().take(before);
        let blank = |line: &str| line.trim().is_empty();
        let further = |line: &&str| blank(line) || line.len() - line.trim_start().len() > before;
        let below: Vec<&str> = lines.take_while(further).collect();
        // Trailing blank lines are not part of the field.
        let last = below.iter().rposition(|line| !blank(line));
        Place {
            indent: indent.collect(),
            lines: start.line..start.line + 1 + last.map_or(0, |last| last + 1),
        }
    }
}

/// Whether a document is a test list, rather than a Kubernetes object with a `tests` field.
fn is_list(value: &Value) -> bool {
    value.get("tests").is_some() && value.get("kind").is_none()
}

impl From<Verdict> for Expected {
    fn from(written: Verdict) -> Self {
        let open = written.reasons.is_none();
        let (others, reasons): (Vec<String>, Vec<String>) = written
            .reasons
            .unwrap_or_default()
            .into_iter()
            .partition(|reason| reason == OTHERS);
        Self {
            decision: written.decision,
            reasons,
            open: open || !others.is_empty(),
        }
    }
}

/// Formats an expectation as a one-line `expect` field.
#[must_use]
pub fn field(expected: &Expected) -> String {
    let written = |reason: &String| {
        let word = reason.chars().all(char::is_alphanumeric);
        if word {
            reason.clone()
        } else {
            Value::from(reason.as_str()).to_string()
        }
    };
    let others = expected.open.then(|| format!("{OTHERS:?}"));
    let reasons: Vec<String> = expected.reasons.iter().map(written).chain(others).collect();
    let decision = &expected.decision;
    format!(
        "expect: {{decision: {decision}, reasons: [{}]}}",
        reasons.join(", ")
    )
}
