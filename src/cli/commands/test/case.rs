//! A policy test: the requests, the fixture to judge them with, and the expected verdicts.

use std::ops::Range;
use std::path::PathBuf;
use std::rc::Rc;

use jiff::Timestamp;

use super::coverage::Coverage;
use super::expected::{ActualVerdict, ExpectedVerdict};
use super::fixture::Fixture;
use crate::admit::{Context, admit};
use crate::base::request::Request;
use crate::base::source::SourceLocation;
use crate::cli::inputs::location::InputFailure;
use crate::guard::judge::Decision;

/// Error for a test without a policy.
const NO_POLICY: &str = "test has no policy, expected `policy` in the test, a policy file with the same base name as \
 the Markdown file, or --policy";

/// A file that contains tests.
pub(crate) struct TestFile {
    /// Path of the file.
    pub(crate) path: PathBuf,
    /// Path as shown in messages.
    pub(crate) file: String,
    /// Content of the file.
    pub(crate) text: String,
}

/// Result of parsing a test file.
#[derive(Default)]
pub(crate) struct ParsedTests {
    /// The tests, in file order.
    pub(crate) all: Vec<PolicyTest>,
    /// Parse errors. The affected tests are missing from `all`.
    pub(crate) failures: Vec<InputFailure>,
    /// Line that shows that the file is not about policies, if any.
    pub(crate) skipped: Option<usize>,
}

/// A policy test.
pub(crate) struct PolicyTest {
    /// Name of the test.
    pub(crate) name: String,
    /// Line on which the test starts.
    pub(crate) line: usize,
    /// Cluster and policies to judge with.
    pub(crate) scene: Fixture,
    /// Requests to judge, in order.
    pub(crate) asked: Vec<TestRequest>,
    /// Expected verdict for each request.
    pub(crate) expected: Vec<ExpectedVerdict>,
    /// Location of the expectations in the file.
    pub(crate) place: LineSpan,
}

/// A request and the time at which to judge it.
pub(crate) struct TestRequest {
    /// The request.
    pub(crate) request: Request,
    /// Time at which to judge.
    pub(crate) now: Timestamp,
}

/// A range of whole lines in a file, with their indentation.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct LineSpan {
    /// 1-based line numbers, with an exclusive end.
    pub(crate) lines: Range<usize>,
    /// Prefix of each line: spaces or a list marker.
    pub(crate) indent: String,
}

impl TestFile {
    /// Resolves `name` relative to the directory of this file.
    #[must_use]
    pub(crate) fn resolve(&self, name: &str) -> PathBuf {
        self.path.with_file_name("").join(name)
    }

    /// Returns `fixture` with the default policies from `base`, for a test that specifies none.
    ///
    /// # Errors
    /// Fails if there are no default policies.
    pub(crate) fn with_default_policies(
        &self,
        fixture: &Fixture,
        base: &Fixture,
        line: usize,
    ) -> Result<Fixture, Vec<InputFailure>> {
        if base.rules.written.is_empty() {
            return Err(vec![self.failure(line, NO_POLICY)]);
        }
        Ok(Fixture { rules: Rc::clone(&base.rules), ..fixture.clone() })
    }

    /// Creates a failure at a line of this file.
    #[must_use]
    pub(crate) fn failure(&self, line: usize, message: impl Into<String>) -> InputFailure {
        InputFailure::at(self.source(line), message)
    }

    /// Returns the source location of a line of this file.
    #[must_use]
    pub(crate) fn source(&self, line: usize) -> SourceLocation {
        SourceLocation { file: self.file.clone(), line }
    }
}

impl PolicyTest {
    /// Whether chaos is allowed in a world without any pod, which says nothing about the limits on pods.
    pub(super) fn allows_for_lack_of_world(&self) -> bool {
        let inventory = self.scene.world.inventory();
        if inventory.pods().len() > 0 {
            return false;
        }
        let Ok(policies) = self.scene.rules.compiled() else {
            return false;
        };
        self.asked.iter().any(|asked| {
            let verdict = admit(Context::preview(inventory, policies), &asked.request, asked.now);
            let mut faults =
                verdict.assessment.iter().flat_map(|assessed| &assessed.experiment.faults);
            verdict.decision != Decision::Deny && faults.any(|fault| fault.pod_target().is_some())
        })
    }

    /// Judges each request and records coverage.
    ///
    /// # Errors
    /// Fails if the policies do not compile.
    pub(crate) fn run(
        &self,
        coverage: &mut Coverage,
    ) -> Result<Vec<ActualVerdict>, Vec<InputFailure>> {
        let policies = self.scene.rules.compiled()?;
        let inventory = self.scene.world.inventory();
        coverage.register(&self.scene.rules);
        let verdicts = self.asked.iter().map(|test_request| {
            let verdict = admit(
                Context::preview(inventory, policies),
                &test_request.request,
                test_request.now,
            );
            coverage.record(&self.scene, test_request, &verdict);
            ActualVerdict::from(&verdict)
        });
        Ok(verdicts.collect())
    }
}
