//! A policy test: the requests, the fixture to judge them with, and the expected verdicts.

use std::ops::Range;
use std::path::PathBuf;
use std::rc::Rc;

use jiff::Timestamp;

use super::coverage::Coverage;
use super::expected::{Expected, Told};
use super::scene::Scene;
use crate::cli::report::{Failure, Source};
use crate::judge::judge;
use crate::request::Request;

/// Error for a test without a policy.
const NO_POLICY: &str = "test has no policy, expected `policy` in the test, a policy file with the same base name as \
 the Markdown file, or --policy";

/// A file that contains tests.
pub struct Sheet {
    /// Path of the file.
    pub path: PathBuf,
    /// Path as shown in messages.
    pub file: String,
    /// Content of the file.
    pub text: String,
}

/// Result of parsing a test file.
#[derive(Default)]
pub struct Tests {
    /// The tests, in file order.
    pub all: Vec<Test>,
    /// Parse errors. The affected tests are missing from `all`.
    pub failures: Vec<Failure>,
    /// Line that shows that the file is not about policies, if any.
    pub skipped: Option<usize>,
}

/// A policy test.
pub struct Test {
    /// Name of the test.
    pub name: String,
    /// Line on which the test starts.
    pub line: usize,
    /// Cluster and policies to judge with.
    pub scene: Scene,
    /// Requests to judge, in order.
    pub asked: Vec<Asked>,
    /// Expected verdict for each request.
    pub expected: Vec<Expected>,
    /// Location of the expectations in the file.
    pub place: Place,
}

/// A request and the time at which to judge it.
pub struct Asked {
    /// The request.
    pub request: Request,
    /// Time at which to judge.
    pub now: Timestamp,
}

/// A range of whole lines in a file, with their indentation.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Place {
    /// 1-based line numbers, with an exclusive end.
    pub lines: Range<usize>,
    /// Prefix of each line: spaces or a list marker.
    pub indent: String,
}

impl Sheet {
    /// Resolves `name` relative to the directory of this file.
    #[must_use]
    pub fn beside(&self, name: &str) -> PathBuf {
        self.path.with_file_name("").join(name)
    }

    /// Returns `fixture` with the default policies from `base`, for a test that specifies none.
    ///
    /// # Errors
    /// Fails if there are no default policies.
    pub fn policed(&self, scene: &Scene, base: &Scene, line: usize) -> Result<Scene, Vec<Failure>> {
        if base.rules.written.is_empty() {
            return Err(vec![self.failure(line, NO_POLICY)]);
        }
        Ok(Scene {
            rules: Rc::clone(&base.rules),
            ..scene.clone()
        })
    }

    /// Creates a failure at a line of this file.
    #[must_use]
    pub fn failure(&self, line: usize, message: impl Into<String>) -> Failure {
        Failure::at(self.source(line), message)
    }

    /// Returns the source location of a line of this file.
    #[must_use]
    pub fn source(&self, line: usize) -> Source {
        Source {
            file: self.file.clone(),
            line,
        }
    }
}

impl Test {
    /// Judges each request and records coverage.
    ///
    /// # Errors
    /// Fails if the policies do not compile.
    pub fn told(&self, coverage: &mut Coverage) -> Result<Vec<Told>, Vec<Failure>> {
        let policies = self.scene.rules.set()?;
        let inventory = self.scene.world.inventory();
        coverage.know(&self.scene.rules);
        let told = self.asked.iter().map(|asked| {
            let verdict = judge(inventory, policies, &asked.request, asked.now);
            coverage.count(&self.scene, asked, &verdict);
            Told::from(&verdict)
        });
        Ok(told.collect())
    }
}
